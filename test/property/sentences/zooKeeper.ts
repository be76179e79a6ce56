import { type Judges, judge } from './judge';
import type { Moment } from './moment';
import { isFrozenWithoutController, runs } from './trials';
import { otherSentence } from './values';

const listBrokers = (now: Moment) => now.ask('zookeeper-shell localhost:2181 ls /brokers/ids');

const isUnreachable = (...processes: string[]) =>
  judge([], async ({ now }) => {
    const fault = now.stored.faults.find(({ kind }) => kind === 'zookeeper-down');
    return processes.includes(fault?.target ?? '') && (await listBrokers(now)).exitCode !== 0;
  });

/** The report and `status` print these. */
export const zooKeeperJudges: Judges = {
  'ZooKeeper is down': isUnreachable('stopped', 'killed'),
  'ZooKeeper is paused': isUnreachable('paused'),
  'ZooKeeper has lost its data': judge([], async ({ now }) => !/\[\d/.test((await listBrokers(now)).out)),
  '{0}. Running leaders go on, but no leader, ISR or topic can change.': judge([otherSentence], async ({ now }) => {
    const led = now.partitions.find(({ leader }) => leader !== null && now.node(leader).state === 'alive');
    const isDoubtful = now.hasFault('cut') || now.hasFault('full-disk');
    if (led && !isDoubtful && (await now.write(led.name, '1')) !== 'confirmed') return false;
    return isFrozenWithoutController(now);
  }),
  '{0} There is no safe fix without a backup. Do not restart a broker: it cannot start again.': judge(
    [otherSentence],
    async ({ now }) => {
      const broker = now.brokers.find(runs);
      const started = await now.after('kafka-lab zookeeper start');
      return broker && (await started.after(`kafka-lab broker restart ${broker.id}`)).node(broker.id).state !== 'alive';
    },
  ),
};
