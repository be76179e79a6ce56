import { expect, test } from 'vitest';
import { oneLine, shellIn, skips, TypedShell } from './prompt';

const server = '--bootstrap-server localhost:9092';

test('a command that loses the record gets the reason and undo, once, and costs no point', async () => {
  const shell = await shellIn(9, 5);
  const printed = await shell.type(
    `kafka-leader-election ${server} --election-type unclean --topic refunds --partition 0`,
  );
  expect(oneLine(printed)).toMatch(/✗ number of lost .* refunds is 1.*That blocks this step\. To go on, run: \$ undo/);
  expect(await shell.type('kafka-lab clock advance 1s')).not.toContain('✗ ');
  expect(await shell.type('kafka-lab undo 2')).not.toContain('✗ ');
  expect(await shell.type('kafka-lab broker start 3')).toContain('Step 5 is done.');
  expect(await shell.type('cat .kafka-lab/labs/the-last-one/progress.json')).not.toMatch(/"failedChecks": ?[1-9]/);
});

test('a step waits for the output that it explains', async () => {
  const shell = await shellIn(9, 2, 'kafka-lab lab answer 3');
  const describePayments = `kafka-topics ${server} --describe --topic payments`;
  const firstHalf = [
    describePayments,
    'kafka-lab broker kill 2',
    'kafka-lab clock advance 20s',
    'kafka-lab broker start 3',
  ];
  for (const command of [...firstHalf, 'ls']) expect(await shell.type(command), command).not.toMatch(/✗ |is done/);
  expect(oneLine(await shell.type(describePayments.replace('9092', '9093')))).toContain(
    '✗ That command has failed. localhost:9093 does not answer. Use a broker that runs, such as localhost:9092. ' +
      'To go on, run: $ kafka-topics --bootstrap-server localhost:9092',
  );
  expect(await shell.type('ls')).not.toMatch(/✗ |is done/);
  expect(await shell.type(`kafka-topics --describe --bootstrap-server=localhost:9094`)).toContain('Step 2 is done.');
});

test('a consumer that reads nothing does not finish its step, also not with lab check', async () => {
  const shell = await shellIn(3, 2, 'kafka-lab lab answer 1');
  const consumer = `kafka-console-consumer ${server} --topic orders --timeout-ms 2000`;
  expect(oneLine(await shell.type(consumer))).toContain(
    "has read no record. The step's command also has --from-beginning.",
  );
  expect(oneLine(await shell.type('kafka-lab lab check'))).toMatch(/has not worked yet.*--from-beginning/);
  expect(await shell.type(`${consumer} --from-beginning`)).toContain('Step 2 is done.');
});

test('another verb gets its reason', async () => {
  const shell = await shellIn(1, 3, 'answer 2');
  expect(oneLine(await shell.type('kafka-lab broker kill 2'))).toContain(
    '✗ You typed broker kill 2, but the step needs broker stop 2.',
  );
  await shell.type('undo');
  expect(await shell.type('kafka-lab broker stop 2')).not.toContain('✗ ');
});

test("a check that fails after the step's last command is named, without a mark", async () => {
  const shell = await shellIn(4, 1, 'answer 1', 'kafka-lab broker kill 2', 'kafka-lab clock advance 1s');
  const printed = oneLine(await shell.type(`kafka-topics ${server} --describe --topic payments`));
  expect(printed).toContain('The step is not done yet: leader of payments-0 is 2');
  expect(printed).not.toContain('✗ ');
});

test('next and check ask an open question, skip says what it takes back, and the footer appears once', async () => {
  const shell = await TypedShell.open();
  expect(await shell.type('kafka-lab lab start 1')).toContain('Stuck?');
  expect(await shell.type('kafka-lab lab skip')).not.toMatch(/Stuck\?|taken back/);
  for (const word of ['next', 'check']) expect(await shell.type(word)).toContain('Before you go on:');
  expect(await shell.typeAll('kafka-lab broker stop 1', 'kafka-lab lab skip')).toContain('taken back');
});

test('a conclusion names the commands that the learner has left out', async () => {
  const shell = await shellIn(1, 3, 'answer 2', 'kafka-lab broker stop 2');
  expect(oneLine(await shell.type('check'))).toMatch(/did not run: \$ kafka-topics [^$]* Step 3 is done/);
});

test('general advice leaves the nodes and the cluster to the lab', async () => {
  const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '' });
  await shell.typeAll('kafka-lab lab start 44', 'kafka-lab broker stop 3');
  const list = await shell.type('kafka-topics --bootstrap-server localhost:9094 --list');
  expect(oneLine(list)).toContain('broker 3 was stopped. Use: --bootstrap-server');
  await shell.type('kafka-lab zookeeper stop');
  expect(oneLine(await shell.type(`kafka-topics ${server} --create --topic a`))).not.toContain('zookeeper start');
  const start = await shell.type('zookeeper-server-start -daemon config/zookeeper.properties');
  expect(oneLine(start)).toContain('Use: kafka-lab zookeeper start');
});

test('settle in place of a wait prints no colour code as text', async () => {
  const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '', NO_COLOR: '', TERM: 'xterm' });
  const printed = await shell.typeAll('kafka-lab lab start 4', 'kafka-lab broker kill 2', 'kafka-lab settle');
  expect(printed).toContain('clean election');
  expect(printed).not.toContain('x1b[');
});

test('a number may be a word', async () => {
  const shell = await shellIn(1, 2);
  expect(oneLine(await shell.type('answer broker two'))).toContain('You said "2". That is right.');
});

test('the next lab is none that the learner has finished', async () => {
  const shell = await shellIn(2, 1, 'answer 1', 'kafka-lab produce orders one', ...skips(4), 'kafka-lab lab start 1');
  expect(await shell.typeAll(...skips(5))).toContain('The next one: kafka-lab lab start 3');
});

test('records without a key get their reason, and a failed write gets no drawing beside its verdict', async () => {
  const shell = await shellIn(3, 1);
  const write = `printf 'ann:1\\nbob\\n' | kafka-console-producer ${server} --topic orders`;
  expect(oneLine(await shell.type(write))).toMatch(/: leader \d.*✗ .* without a key.*parse\.key=true.*\$ undo/);
  await shell.type('undo');
  const failure = await shell.type(`${write} --property parse.key=true --property key.separator=:`);
  expect(failure).toContain('✗ That command has failed.');
  expect(failure).not.toMatch(/: leader \d/);
  expect(await shell.type('kafka-lab ledger orders')).toContain('1 record written');
});

test('the verdict below an error does not repeat a whole file', async () => {
  const shell = await shellIn(33, 1);
  expect(await shell.type('kafka-storage format --config server-1.properties')).toMatch(/✗ [^$]*Try again/);
});

test('a step about acks=1 refuses acks=0, and a forbidden shortcut is no possible way', async () => {
  const shell = await shellIn(7, 3, 'answer 3');
  const write = `echo three | kafka-console-producer ${server} --topic orders --request-required-acks`;
  expect(oneLine(await shell.type(`${write} 0`))).toMatch(/✗ .*needs --request-required-acks 1/);
  expect(await shell.type('kafka-lab ledger orders')).not.toContain('is done');
  expect(await shell.type("kafka-lab assert 'records orders acks-0 1' && echo counted")).toContain('counted');
  expect(await shell.typeAll(`${write} 1`, 'kafka-lab ledger orders')).toContain('Step 3 is done.');
  const shortcut = `kafka-configs ${server} --alter --topic orders --add-config min.insync.replicas=1`;
  expect(oneLine(await shell.typeAll('next', shortcut))).toMatch(/✗ .*must stay 2/);
  expect(await shell.type('check')).not.toContain('may work too');
});

test('the next command follows the output, or the request for it if it is hidden', async () => {
  const shell = await shellIn(19, 5);
  const alter = `kafka-configs ${server} --alter --topic`;
  await shell.type('kafka-lab broker start 2');
  expect(oneLine(await shell.type(`kafka-topics ${server} --describe --topic orders`))).toMatch(
    /Go on with the step: The last order [^$]*$/,
  );
  expect(oneLine(await shell.type(`${alter} orders --add-config min.insync.replicas=2`))).toMatch(
    /next command: \$ kafka-configs .*--delete-config/,
  );
  await shell.type(`${alter} clicks --add-config unclean.leader.election.enable=false`);
  expect(await shell.type('check')).toContain('✗ own settings of topic clicks');
});
