import { expect, test } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const alter = `kafka-configs ${server} --alter`;
const consume = `kafka-console-consumer ${server} --timeout-ms 9000 --topic`;

test.each(['2.8-zk', '4.3-kraft'])('a usual slip gets one note in %s, and a right command none', async (profile) => {
  const { run, succeed } = terminalFolder();
  await succeed(`kafka-lab init --seed 7 --profile ${profile} --broker-config offsets.topic.num.partitions=1`);
  await succeed(`kafka-topics ${server} --create --topic empty`);
  await succeed('kafka-lab produce pay a');
  for (const [line, ending] of [
    [`kafka-topics ${server} --create --topic x --replicaton-factor 3`, 'Did you mean --replication-factor?'],
    [`kafka-topics ${server} --create --topic x --partition 3`, 'Did you mean --partitions?'],
    [`kafka-consumer-groups ${server} --descibe --group g`, 'Did you mean --describe?'],
    [`${alter} --topic pay --add-config min.insync.replica=2`, 'Did you mean min.insync.replicas?'],
    [`kafka-topics ${server} --create --topic=x --config=log.retention.ms=1`, 'Did you mean retention.ms?'],
    [`${alter} --broker 1 --add-config log.retension.ms=900000`, 'Did you mean log.retention.ms?'],
    [`kafka-console-producer ${server} --topic pay --producer-property ack=all`, 'Did you mean acks?'],
    [`${consume} pay`, 'ones, add --from-beginning'],
    [`${consume} pay --group g`, 'use a new group and add --from-beginning'],
    [`${consume} pay --from-beginning`],
    [`${consume} empty`, 'empty has no records. See: kafka-lab explain empty'],
    [`${alter} --topic pay --add-config cleanup.policy=[compact,delete],retention.ms=900000`],
  ]) {
    const { hints, err } = await run(line!);
    expect
      .soft(
        hints.map((hint) => hint.slice(-(ending?.length ?? 0))),
        `${line}\n${err.slice(0, 400)}`,
      )
      .toEqual(ending ? [ending] : []);
  }
});

test('a long note breaks between words, and its command gets a line of its own', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-lab broker kill 3');
  const lines = (await run(`kafka-topics ${server} --list`, { shownColumns: 50 })).err.trimEnd().split('\n');
  expect(lines.filter((line) => line.length > 50)).toEqual([]);
  expect(lines.at(-1)).toMatch(/^ {4}kafka-lab clock advance \d+s$/);
});
