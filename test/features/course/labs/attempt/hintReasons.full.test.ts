import '../../../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isConditionMet } from '../../../../../src/features/common/checks/check';
import { textOf } from '../../../../../src/features/course/labs/commands/labJson';
import { scenariosOf } from '../../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../../src/features/course/labs/format/readLab';
import { Sandbox } from '../../../../../src/features/course/labs/running/sandbox';
import {
  failedCheck,
  runAll,
  setupAndSolution,
  solutionOf,
} from '../../../../../src/features/course/labs/running/solutions';
import { labsFolder, originals } from '../builtInLabs';
import { host } from '../verdict/learner';

const server = '--bootstrap-server localhost:9092';
const lab = (...commands) => commands.map((command) => `kafka-lab ${command}`);
const configs = (words) => `kafka-configs ${server} --alter ${words}`;
const partitions = (count) => `kafka-topics ${server} --alter --topic orders --partitions ${count}`;
const dee = (options = '') => `kafka-lab produce orders 9 --key dee ${options}`;

/** Types commands in a step such as "7.2". Returns the first failed check, and all hints whose condition is true. */
function after(place, commandsFor) {
  const [labNumber, stepNumber] = place.split('.').map(Number);
  const name = originals.find((each) => Number.parseInt(each, 10) === labNumber)!;
  const parsed = readLab(readFileSync(join(labsFolder, name), 'utf8')).lab!;
  const { frontMatter, steps } = parsed;
  const [scenario, step] = [scenariosOf(parsed)[0]!, steps[stepNumber - 1]!];
  return Sandbox.use(host, async (sandbox) => {
    sandbox.createCluster(frontMatter, scenario.profile);
    await runAll(sandbox, [
      ...frontMatter.variants[scenario.variant]!,
      ...steps.slice(0, stepNumber - 1).flatMap((each) => setupAndSolution(each, scenario)),
      ...step.setup,
      ...commandsFor(solutionOf(step, scenario)),
    ]);
    const hints = sandbox.read((view) =>
      step.hints.filter(({ condition }) => condition && isConditionMet(view, condition)),
    );
    const text = hints.map(({ parts }) => textOf(parts)).join(' ');
    return { failed: failedCheck(sandbox, step)?.check, hints: text.replace(/\s+/g, ' ') };
  });
}

test.each([
  ['3.4', [dee('--partition 0'), dee('--partition 1')], 'in different partitions', /more partitions now/],
  ['4.2', lab('produce payments a b', 'broker start 2'), 'has copied records', /not slow when/],
  ['6.1', lab('fault slow-follower 3', 'produce orders a --acks 1', 'fault clear'), 'stay slow', /not slow yet/],
  ['7.1', lab('broker stop 3'), 'Broker 3 is stopped', /did not wait/],
  ['7.2', lab('broker stop 2', 'produce orders two --acks 1'), 'uses `acks=all`', /still in the ISR/],
  ['8.2', lab('replication settled'), 'has already risen', /too often/],
  ['9.1', lab('broker kill 3', 'clock advance 20s'), 'fewer than three records', /not noticed|not expired/],
  ['9.2', [], 'Broker 2 still runs', /is dead|does not answer/],
  ['10.1', lab('fault lose-ack payments-0', 'produce payments ann'), 'only one record', /no answer was lost/],
  ['10.2', lab('produce payments bob bob'), 'only once', /old producer/],
  ['12.2', lab('produce payments ten --acks 0'), '--acks all', /not written|session expires/],
  ['19.1', [configs('--topic clicks --add-config retention.ms=86400000')], '--entity-default', /only one broker/],
  ['19.2', [configs('--broker 2 --add-config log.retention.ms=3600000')], 'setting of the brokers', /every topic/],
  [
    '19.4',
    [configs('--entity-type brokers --entity-default --add-config unclean.leader.election.enable=true')],
    'unclean election for `orders`',
    /setting is right/,
  ],
  ['20.3', [], 'When all three replicas', /three replicas now/],
  ['21.1', [], 'Broker 1 still runs', /not noticed/],
  ['23.3', lab('broker start 2'), 'are a majority', /no majority/],
  ['27.2', [], 'A broker is still the controller', /A KRaft controller is active/],
  ['28.2', [], 'still running', /not noticed/],
  [
    '40.1',
    lab('broker stop 1', 'broker start 4', 'broker kill 3', 'clock advance 20s'),
    'no running leader',
    /3 stopped/,
  ],
])('step %s: after %j the hints say "%s", and not %s', async (place, commands, truth, falsehood) => {
  const { hints } = await after(place, () => commands);
  expect(hints).toContain(truth);
  expect(hints).not.toMatch(falsehood);
});

const withHalfAThrottle = (topic, removed) => (all) =>
  all.map((each) =>
    each.includes('--verify')
      ? configs(`--topic ${topic} --delete-config ${removed}.replication.throttled.replicas`)
      : each,
  );
const oneDayOn = (id) => configs(`--broker ${id} --add-config log.retention.ms=86400000`);

test.each([
  ['3.4', 'topic orders partitions 6', (all) => [...all, partitions(7)]],
  ['14.4', 'follower.replication', withHalfAThrottle('orders', 'leader')],
  ['19.1', 'broker 1 config', () => [oneDayOn(2), oneDayOn(3)]],
  [
    '22.1',
    'happened restart of 3',
    (all) =>
      all.map((each) =>
        each.replace('broker stop 3', 'fault pause 3; sleep 20').replace('broker start 3', 'fault resume 3'),
      ),
  ],
  ['24.1', 'key-partitions', (all) => [partitions(4), ...all]],
  ['25.3', '__consumer_offsets-', (all) => all.map((each) => each.replace('"replicas":[1,2]', '"replicas":[1]'))],
  ['27.2', 'refunds-0 replicas', (all) => all.map((each) => each.replace('assignment 2:3', 'assignment 1'))],
  ['32.4', 'leader.replication', withHalfAThrottle('audit', 'follower')],
])('step %s stays open at "%s" if that part of its task is missing', async (place, check, way) => {
  expect((await after(place, way)).failed).toContain(check);
});
