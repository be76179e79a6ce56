// Short forms for the steps of a play.

import type { Play } from './play';

export const unclean = 'unclean.leader.election.enable=true';
export const settings = (...lines: string[]) => lines.map((line) => `--broker-config ${line}`).join(' ');
export const forGroups = (...lines: string[]) =>
  settings(
    'offsets.topic.num.partitions=1',
    'transaction.state.log.num.partitions=1',
    'group.initial.rebalance.delay.ms=0',
    ...lines,
  );
export const read = (count: number) =>
  `kafka-console-consumer --topic b --group g --from-beginning --timeout-ms 9000 --max-messages ${count}`;
export const commit = (group: string, offset: number, topic = 'b') =>
  `kafka-consumer-groups --group ${group} --topic ${topic} --reset-offsets --to-offset ${offset} --execute`;
export const grow = (topic: string) => `kafka-topics --alter --topic ${topic} --partitions 2`;
export const send = (...lines: string[]) =>
  ['kafka-console-producer --topic b', ...lines].join(' --producer-property ');
export const stream = (setting: string, rate = 10, count = rate) =>
  `kafka-producer-perf-test --topic b --num-records ${count} --throughput ${rate} --payload-monotonic ` +
  `--command-property ${setting}`;
export const faultsOfLeader = ['fault pause 2', 'broker kill 2', 'fault cut 2 clients', 'fault delay 2 clients 10m'];
export const eachOf = <T>(items: readonly T[], step: (item: T) => string) => items.map(step).join(';');
export const reassign = (file: string) => `kafka-reassign-partitions --execute --reassignment-json-file ${file}`;
export const fill = (topic: string) =>
  `kafka-producer-perf-test --topic ${topic} --num-records 30 --record-size 100000 --throughput -1`;
export const outrun = (seconds: number) =>
  `kafka-producer-perf-test --topic b --num-records ${seconds} --record-size 10000 --throughput 1`;
export const configure = (topic: string, setting: string) =>
  `kafka-configs --alter --topic ${topic} --add-config ${setting}`;

/** @param steps one on each line, or with semicolons between them */
export const play = (steps: string, setUp: Partial<Play> = {}): Play => ({
  ...{ profile: '4.3-kraft', partitions: 1, config: 'min.insync.replicas=2', ...setUp },
  steps: steps.split(/\s*[;\n]\s*/),
});
