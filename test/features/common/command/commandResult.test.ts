import { expect, test } from 'vitest';
import { answerCall } from '../../../../src/entry/commands';
import { problemInLab } from '../../../../src/features/common/command/toolRuns/labRun';
import { createPay, Project, server } from '../../waysIn/scripts/project';

const consumer = `kafka-console-consumer ${server} --from-beginning --timeout-ms 5000 --topic`;

// Unfinished labs have stored the texts of the last column.
test.each([
  [`kafka-topics ${server} --list`, [], undefined],
  [createPay, ['TopicExistsException'], 'exit org.apache.kafka.common.errors.TopicExistsException'],
  [`kafka-topics ${server} --create`, ['InvalidArguments'], 'exit 1'],
  [`kafka-consumer-groups ${server} --delete --group nope`, ['GroupNotDeleted'], 'logged error'],
  [`kafka-dump-log --files notes.txt`, ['FileIgnored'], 'logged error'],
  ['kafka-lab broker stop 9', ['Refused'], 'exit 1'],
  [`${consumer} pay`, [], 'no records'],
])('a lab and a test see the same problems of %s', async (line, kinds, inLab) => {
  const project = new Project({ 'a.sh': `${createPay}\n${line}\necho end\n` });
  const [{ errors }] = await project.test('a.sh');
  expect(errors.map(({ name }) => name.split(': ')[1])).toEqual(kinds);

  for (const setUp of ['kafka-lab init', createPay]) await project.run(setUp);
  const [name, ...argv] = line.split(' ');
  const result = await answerCall({ folder: project.folder, home: '', name, argv, input: new Uint8Array() });
  expect(result.problems.map(({ kind }) => kind)).toEqual(kinds);
  expect(problemInLab(result)).toBe(inLab);
});
