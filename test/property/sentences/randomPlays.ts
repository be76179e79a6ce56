import fc from 'fast-check';
import { profiles } from '../../../src/base/profiles/profiles';
import type { Play } from './play';

const on = (...verbs: string[]) =>
  fc
    .tuple(fc.constantFrom(...verbs), fc.constantFrom('1', '2', '3', '1', '2', '3', '1 2'))
    .map((words) => words.join(' '));

const writes = ['a x# --acks all', 'a y# z# --acks 1', 'b x#'];

const step = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom(...writes).map((rest) => `produce ${rest}`) },
  { weight: 5, arbitrary: on('broker stop', 'broker stop', 'broker kill', 'fault pause', 'fault power-off') },
  { weight: 2, arbitrary: on('fault slow-follower', 'fault lose-disk', 'fault cut', 'fault fill-disk') },
  { weight: 6, arbitrary: on('broker start', 'broker start', 'broker start', 'fault resume', 'broker restart') },
  { weight: 5, arbitrary: fc.constantFrom('1s', '10s', '20s', '1m', '6m').map((time) => `clock advance ${time}`) },
  { weight: 4, arbitrary: fc.constantFrom('fault clear', 'undo', 'undo', 'redo', 'settle', 'broker start --all') },
  { weight: 1, arbitrary: fc.constantFrom('controller kill 101', 'zookeeper stop', 'zookeeper start') },
  { weight: 1, arbitrary: fc.constantFrom('broker kill 2 --after 5s', 'replication catch-up 30s') },
);

export const randomPlays: fc.Arbitrary<Play> = fc.record({
  profile: fc.constantFrom(...Object.keys(profiles)),
  partitions: fc.constantFrom(1, 1, 2, 7),
  config: fc.constantFrom('min.insync.replicas=2', 'unclean.leader.election.enable=true'),
  steps: fc.array(step, { minLength: 12, maxLength: 20 }),
});
