import { afterAll, describe, expect, it } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { errorIn, fieldsIn } from '../../../../../src/features/advice/explain/logLines/lines';
import { ReplayShell } from '../../../../conformance/replayShell';
import { projectFolder } from '../../../../process/sandbox';
import { testedProfiles } from '../../../../testedProfiles';

const errors = readTable(projectFolder, 'errors');
const fields = readTable(projectFolder, 'fields');
const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3';

const shell = new ReplayShell();
afterAll(() => shell.remove());

describe.each(testedProfiles)('%s', (profile) => {
  const begin = async () => {
    for (const command of [`kafka-lab init --force --seed 7 --profile ${profile}`, create])
      expect((await shell.run(command)).exitCode).toBe(0);
  };

  it.each(errors.filter((each) => each.provoke && (each.profiles?.includes(profile) ?? true)))(
    'the message "$title" gets this explanation',
    async (error) => {
      await begin();
      let lines: readonly string[] = [];
      // The commands in `provoke` reproduce the error. The last one prints it.
      for (const command of error.provoke!) {
        const { out, err } = await shell.run(command);
        lines = [...out, ...err];
      }
      expect(
        lines.map((line) => errorIn(errors, line)?.title),
        lines.join('\n'),
      ).toContain(error.title);
      // The commands in `way` help users to find the cause. They may fail, but not with a usage error (exit code 2).
      for (const command of error.way ?? []) expect((await shell.run(command)).exitCode, command).toBeLessThan(2);
    },
  );

  it('explains every field that --describe prints, with its value', async () => {
    await begin();
    const group = '--bootstrap-server localhost:9092 --group billing';
    await shell.run('kafka-lab produce orders one two');
    await shell.run(`kafka-console-consumer ${group} --topic orders --from-beginning --max-messages 1`);
    const topic = (await shell.run('kafka-topics --bootstrap-server localhost:9092 --describe --topic orders')).out;
    const quorum =
      profiles[profile].mode === 'kraft'
        ? (await shell.run('kafka-metadata-quorum --bootstrap-server localhost:9092 describe --status')).out
        : [];
    for (const line of [...topic, ...quorum]) {
      const labels = line
        .trim()
        .split('\t')
        .map((part) => part.split(':')[0]);
      expect(labels.filter((label) => label !== '').length).toBeGreaterThan(0);
      const names = fieldsIn(fields, line).map(({ name }) => name);
      expect(names, line).toEqual(quorum.includes(line) ? [labels[0]] : labels);
      expect(fieldsIn(fields, line.replaceAll('\t', ' ')).map(({ name }) => name)).toEqual(names);
    }
    const rows = (await shell.run(`kafka-consumer-groups ${group} --describe`)).out.filter((line) => line !== '');
    expect(fieldsIn(fields, rows[0]!)).toHaveLength(9);
    expect(fieldsIn(fields, rows[1]!).find(({ name }) => name === 'LAG')?.value).toBe('1');
  });
});
