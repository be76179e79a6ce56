import { expect, onTestFinished, test } from 'vitest';
import { replayWith } from './replay';
import { ReplayShell } from './replayShell';
import { recordings } from './transcript';

// A throttle and a backlog have kept the real broker out of the ISR. This replay has a time to catch up instead.
test.each(['4.3-kraft', '2.8-zk'])(
  'a time to catch up gives the answers of a real %s with a backlog',
  async (profile) => {
    const shell = new ReplayShell();
    onTestFinished(() => shell.remove());
    const recording = recordings().find((each) => each.profile === profile && each.name === 'catching-up')!;
    const { differences } = await replayWith(recording, (command, stdin) => {
      if (command.startsWith('kafka-producer-perf-test')) return shell.run('kafka-lab replication catch-up 20s');
      return shell.run(command.replace(" --config 'follower.replication.throttled.replicas=*'", ''), stdin);
    });
    expect(differences).toEqual([]);
  },
);
