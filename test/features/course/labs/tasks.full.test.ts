import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Sandbox } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { labsFolder } from './builtInLabs';

let sandbox: Sandbox | undefined;
afterEach(() => sandbox?.remove());

function textOf(lab: number): string {
  const name = namesIn(labsFolder).find((each) => new RegExp(`^${lab}-[\\w-]+\\.md$`).test(each))!;
  return readFileSync(join(labsFolder, name), 'utf8');
}

test('each track ends with a task that shows commands only in its solutions', () => {
  const { tracks } = parse(readFileSync(join(labsFolder, 'tracks.yaml'), 'utf8'));
  for (const { id, labs } of tracks) {
    const sections = textOf(labs.at(-1)).split(/^(?=##)/m);
    const headings = sections.filter((each) => each.includes('```console')).map((each) => each.split('\n')[0]);
    expect(new Set(headings), id).toEqual(new Set(['### Solution']));
  }
});

test('"True or false?" has about as many true claims as false ones', () => {
  const answers = textOf(34).match(/(?<=^- \[x\] ).*/gm)!;
  expect(answers.filter((answer) => answer === 'True').length / answers.length).toBeCloseTo(0.5, 1);
});

test.each([
  [35, 'records without a key', / --reader-property.*/, '', 'records payments-2 count at least 3'],
  [35, 'two replicas', '--replication-factor 3', '--replication-factor 2', 'payments-* isr 1,2,3'],
  [36, 'restarts before the follower has caught up', 'fault clear', 'broker stop 2', 'happened outage of orders none'],
  [
    37,
    'an unclean election for all topics',
    'kafka-lab broker start 2',
    'kafka-leader-election --bootstrap-server localhost:9092 --election-type unclean --all-topic-partitions\n$&',
    'no record of payments lost',
  ],
  [38, 'a controller of the rack without power', 'start 104', 'start 101', 'node 101 killed'],
  [39, 'no election', /^kafka-leader-election.*/, 'true', 'orders-1 leader 2'],
  [40, 'no move of the offsets', /,\{"topic":"__consumer[^}]*\}/, '', '__consumer_offsets-0 replicas without 3'],
  [40, 'no --verify', '--verify', '--help', 'topic orders config leader.replication.throttled.replicas none'],
  [
    41,
    'localhost for the containers',
    'INTERNAL://kafka-3',
    'INTERNAL://localhost',
    'brokers reachable-from inside 1,2,3',
  ],
])('task %i is not done with %s', (lab, _shortcut, part, replacement, failedCheck) => {
  sandbox = new Sandbox();
  sandbox.run(`kafka-lab lab start ${lab}`);
  const { commands } = JSON.parse(sandbox.run('kafka-lab lab solution --format json').stdout).data;
  sandbox.shell(commands.map((command) => command.replace(part, replacement)).join('\n'));
  expect(textOf(lab)).toContain(`\n${failedCheck}\n`);
  expect(sandbox.shell(`kafka-lab assert '${failedCheck}'`).stdout).toMatch(/^✗ .*(should|has happened)/);
});
