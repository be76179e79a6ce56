import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { answerCall } from '../../../src/entry/commands';
import { runInEngine } from '../browser';

async function runWithNode(folder: string, line: string) {
  const [name, ...argv] = line.split(' ');
  const { texts, exitCode } = await answerCall({ folder, home: '', name: name!, argv, input: Buffer.from(input) });
  return { output: texts.map(({ text }) => text).join(''), exitCode };
}

/** Long enough to be compressed. */
const input = `열쇠\t${'값 '.repeat(300)}\nkey\tvalue\n`;

const commandsFor = (profile: string) => [
  `kafka-lab init --profile ${profile} --brokers 3 --seed 1 --clock script`,
  'kafka-topics SERVER --create --topic a --partitions 1 --replication-factor 3',
  ...['none', 'gzip', 'snappy', 'lz4', 'zstd'].map(
    (codec) => `kafka-console-producer SERVER --topic a --compression-codec ${codec} --property parse.key=true`,
  ),
  'kafka-console-consumer SERVER --topic a --group g --from-beginning --max-messages 10 --property print.key=true',
  'kafka-consumer-groups SERVER --describe --group g',
  'kafka-configs SERVER --alter --entity-type users --entity-name u --add-config SCRAM-SHA-256=[password=p]',
  'kafka-dump-log --files /var/kafka/data-1/a-0/00000000000000000000.log --print-data-log',
  'kafka-topics SERVER --list --topic ([a-z]+-?)+(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*',
  'kafka-lab snapshot save s',
  'kafka-lab broker kill 2',
  'kafka-lab clock advance 1m',
  'kafka-lab log 1',
  'kafka-lab explain a-0',
  'kafka-lab rehearse lose 1',
  'kafka-lab tolerance a-0 --script stop',
  'kafka-lab timeline --html film.html',
  'kafka-lab snapshot restore s',
  `kafka-lab export ${profile}.db`,
  `kafka-lab import ${profile}.db --force`,
  'kafka-lab undo',
  'kafka-lab status',
  'kafka-lab destroy --yes',
];

/** Defines a test that compares commands of every area, in two profiles. */
export function testCommands(page: () => Page): void {
  test('commands print the same as with Node', async () => {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'host-')));
    for (const line of ['2.8-zk', '4.3-kraft'].flatMap(commandsFor)) {
      const typed = line.replace('SERVER', '--bootstrap-server localhost:9092');
      const { output, exitCode } = await runWithNode(folder, typed);
      expect.soft(exitCode, output).toBe(0);
      const inBrowser = await runInEngine(page(), typed, { folder: '/tmp', input });
      expect.soft(inBrowser, typed).toEqual({ output: output.replaceAll(folder, '/tmp'), exitCode });
    }
  });
}
