import type { ProfileId } from '../../../../base/profiles/profile';
import { CliRefusal } from '../../../common/command/context';
import { readNothing } from '../../../common/command/toolRuns/labRun';
import type { Sandbox } from '../../labs/running/sandbox';
import type { Exercise } from '../format/exercise';
import { type Start, startOf } from '../verdict/verdict';

const commonConfig = {
  // Otherwise waiting would do the job of a preferred election.
  'auto.leader.rebalance.enable': 'false',
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '1',
};

/** Creates the cluster of an exercise whose placeholders are filled. @throws CliRefusal if a command fails */
export async function setUp(sandbox: Sandbox, exercise: Exercise, profile: ProfileId): Promise<Start> {
  const { brokers, setup } = exercise;
  const config = { ...commonConfig, ...exercise.config };
  sandbox.createCluster(
    { id: 'practice', brokers, controllers: 1, combined: false, seed: 7, clock: 'manual', config },
    profile,
  );
  for (const command of setup) {
    await sandbox.runSilently(command);
    if (![undefined, readNothing].includes(sandbox.lastProblem))
      throw new CliRefusal(['This command of the set-up has failed: {0}', command]);
  }
  return sandbox.read((view) => startOf(view, exercise));
}
