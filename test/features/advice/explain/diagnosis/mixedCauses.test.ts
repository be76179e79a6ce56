import { expect, onTestFinished, test, vi } from 'vitest';
import { ExplainPrinter } from '../../../../../src/features/advice/explain/printer';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const create = (topic: string, assignment: string) =>
  `kafka-topics ${server} --create --topic ${topic} --replica-assignment ${assignment}`;
const minimum = '--config min.insync.replicas=2';
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

async function clusterAfter(...lines: string[]) {
  const folder = terminalFolder();
  for (const line of ['init --seed 7', ...lines])
    await folder.succeed(line.startsWith('kafka-') ? line : `kafka-lab ${line}`, { isTerminal: false });
  const page = async (options = {}) => oneLine((await folder.succeed('kafka-lab explain', options)).out);
  return { ...folder, page };
}

test('an unnoticed crash gets its fix, although another of its partitions gets a leader by itself', async () => {
  const { page } = await clusterAfter(create('orders', '3:1:2'), create('solo', '3'), 'fault pause 3');
  expect(await page()).toMatch(/^orders-0 and solo-0 do not answer.* For example solo-0 .*\$ kafka-lab fault resume 3/);
});

test('a fix clears the fault of a disk only once', async () => {
  const faults = ['fault fill-disk 3', 'produce orders a', 'fault pause 2'];
  const { data } = await clusterAfter(
    `${create('pay', '3:2')} ${minimum}`,
    `${create('orders', '1:2:3')} ${minimum}`,
    ...faults,
  );
  const { diagnoses } = await data('kafka-lab explain');
  const fixes = diagnoses.flatMap(({ repairs }) => repairs).map(({ commands }) => commands.flat().join(' '));
  expect(fixes).toContain('kafka-lab fault clear kafka-lab fault resume 2 kafka-lab broker start 3');
});

test("a list names the user's partitions before Kafka's own, and no sentence appears twice", async () => {
  const read = `kafka-console-consumer ${server} --topic orders --group g --from-beginning --max-messages 1`;
  const { page } = await clusterAfter(
    'init --seed 7 --profile 2.8-zk --force',
    `${create('orders', '1:2:3,2:3:1,3:1:2')} ${minimum}`,
    create('solo', '3'),
    'produce orders a b c',
    read,
    'broker stop 3',
    'zookeeper stop',
    'broker kill 2',
  );
  const text = await page();
  expect(text).toMatch(/orders-1 leader does not answer kafka-lab explain orders-1 .*Kafka's own topics: /);
  expect(text.match(/ZooKeeper is down/g)).toHaveLength(1);
});

test('a screen names the causes of a lost quorum only once', async () => {
  const topics = [`${create('orders', '1:2:3,2:3:1,3:2:1')} ${minimum}`, create('logs', '2,3')];
  const { page } = await clusterAfter(...topics, 'broker stop 3', 'controller stop 101 102', 'broker kill 2');
  const screen = vi.spyOn(ExplainPrinter.prototype, 'answerRows', 'get').mockReturnValue(22);
  onTestFinished(() => screen.mockRestore());
  const text = await page({ showsOutput: true, shownColumns: 80, variables: { NO_COLOR: '1' } });
  expect(text.match(/controller 101/gi)).toHaveLength(1);
  expect(text).toMatch(/^4 of 5 partitions are unavailable.* More notes \(\d\) and details: kafka-lab explain/);
});
