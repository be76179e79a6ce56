import '../../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labsFolder, originals } from './builtInLabs';
import { needlessCommands } from './needlessCommands';

/** The other commands that a step passes without. `lab check` names them above the conclusion. */
const unchecked: Readonly<Record<string, RegExp>> = {
  // These fail on purpose, and leave nothing in the cluster.
  'finding-the-cluster 2': /--list/,
  'kraft 3': /refunds|coffee/,
  'connected-then-nothing 1': /--list/,
  // A first check would add a point to the lab's score.
  'high-watermark 4': /clock step/,
  // A later command of the step replaces their effect.
  'moving-replicas 4': /--execute(?!.*--additional)/s,
  'offsets-and-groups 4': /console-consumer/,
  'uneven-leaders 1': /broker stop [12]/,
  'stuck-reassignment 2': /--execute(?!.*--additional)/s,
};

const textOf = (name: string): string => readFileSync(join(labsFolder, name), 'utf8');

test('a write that no check sees is found', async () => {
  const text = textOf('44-zookeeper-down.md').replace('available\nrecords orders acks-all at least 2', 'available');
  expect(await needlessCommands(text, unchecked)).toEqual(['4: kafka-lab produce orders tea --acks all']);
});

test.each(originals)('no step of %s passes without a change that its conclusion needs', async (name) => {
  expect(await needlessCommands(textOf(name), unchecked)).toEqual([]);
});
