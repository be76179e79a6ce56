import { expect, test } from 'vitest';
import { runCaptured } from '../../../../src/entry/commands';
import { innerInvocation } from '../../../../src/host/process/commandState';
import { signalExitCodes } from '../../../../src/host/process/exitCodes';
import { User } from '../../course/share/user';

/** Starts the node of the file `broker` in the foreground. `duringSleep` may return the exit code of a signal. */
async function startBroker(user: User, duringSleep: (count: number) => Promise<number | undefined>) {
  let sleeps = 0;
  const { isInner, ...state } = innerInvocation({ folder: user.folder, environment: {}, ownsProcess: false });
  const sleep = async (ms: number) => (ms > 0 ? duringSleep(++sleeps) : undefined);
  const call = { name: 'kafka-server-start', argv: ['broker'], input: new Uint8Array() };
  const { texts, exitCode } = await runCaptured({ ...state, sleep }, call);
  return { output: texts.map(({ text }) => text).join(''), exitCode, sleeps };
}

async function withZooKeeperFiles(): Promise<User> {
  const user = new User();
  user.write('broker', 'broker.id=0\nzookeeper.connect=localhost:2181\nzookeeper.connection.timeout.ms=1000');
  user.write('zk', 'dataDir=/z\nclientPort=2181');
  await user.ok('kafka-lab init --seed 7 --empty --profile 3.9-zk');
  return user;
}

/** Runs the command during the second sleep, and stops the broker during the third. */
const startingLate = (user: User, line: string) => async (count: number) => {
  if (count === 2) await user.ok(line);
  return count > 2 ? signalExitCodes.SIGTERM : undefined;
};

test('a broker waits for ZooKeeper, and its link opens', async () => {
  const user = await withZooKeeperFiles();
  const { output } = await startBroker(user, startingLate(user, 'zookeeper-server-start -daemon zk'));
  expect(output).toContain('[KafkaServer id=0] started');
  const opened = await new User().run('kafka-lab open - --yes', { input: await user.link() });
  expect(opened).toMatchObject({ stderr: '', exitCode: 0 });
});

test('the wait ends after zookeeper.connection.timeout.ms, or with a signal', async () => {
  const user = await withZooKeeperFiles();
  expect(await startBroker(user, async () => 130)).toEqual({ output: '', exitCode: 130, sleeps: 1 });
  const output = expect.stringContaining('ZooKeeperClientTimeoutException');
  expect(await startBroker(user, async () => undefined)).toEqual({ output, exitCode: 1, sleeps: 5 });
});

test('a broker waits for the first controller of a dynamic quorum, also after a new format', async () => {
  const user = new User();
  await user.ok('kafka-lab init --seed 7 --empty');
  for (const id of ['4L6g3nShT-eMCtKaaX86sw', '5L6g3nShT-eMCtKaaX86sw']) {
    const common = 'controller.quorum.bootstrap.servers=localhost:9093\ncontroller.listener.names=CONTROLLER';
    const file = (role: string, nodeId: number, listener: string) =>
      `${common}\nprocess.roles=${role}\nnode.id=${nodeId}\nlisteners=${listener}\nlog.dirs=/${id}/${role}`;
    user.write('controller', file('controller', 1, 'CONTROLLER://localhost:9093'));
    user.write('broker', file('broker', 2, 'PLAINTEXT://localhost:9092'));
    await user.ok(
      `kafka-storage format -t ${id} -c controller --standalone`,
      `kafka-storage format -t ${id} -c broker`,
    );
    const { output } = await startBroker(user, startingLate(user, 'kafka-server-start -daemon controller'));
    expect(output).toContain('Kafka Server started');
    await user.ok('kafka-server-stop');
  }
});
