import { fileSystem } from '../../host/host';
import { asCommand, runUnseen } from '../worker/serviceCommand';

const setUp = [
  'kafka-lab init --seed 7',
  'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2',
  'kafka-lab produce orders tea milk rice --partition 0',
  'kafka-lab produce orders salt eggs --partition 1',
  'kafka-lab produce orders tofu --partition 2',
];

/** Gives a user who has no cluster and no lab yet a cluster with some records. */
export async function makeFirstCluster(): Promise<void> {
  await asCommand(undefined, async ({ home }) => {
    if (fileSystem().exists(home)) return;
    for (const line of setUp) await runUnseen(line.split(' '));
  });
}
