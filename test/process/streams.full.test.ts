import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hasFullDevice } from '../machine';
import { expectRefusal } from './refusal';
import { type Answer, Sandbox } from './sandbox';

const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';
const toFailingFile = hasFullDevice ? '> /dev/full' : '1< /dev/null';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.run('kafka-lab init --seed 1');
});
afterEach(() => {
  sandbox.remove();
});

/** Runs a shell line. For a pipeline, the result has the exit code of the first command, not of the last one. */
function runPipeline(line: string): Answer {
  const answer = sandbox.shell(`${line}; echo "\${PIPESTATUS[0]}"`);
  const lines = answer.stdout.trimEnd().split('\n');
  return { stdout: lines.slice(0, -1).join('\n'), stderr: answer.stderr, exitCode: Number(lines.at(-1)) };
}

describe('standard output that cannot be written', () => {
  test.each([
    ...(hasFullDevice ? [[`${create} a > /dev/full`, 'no space left on device']] : []),
    [`${create} a >&-`, 'bad file descriptor'],
    [`${create} a 1< /dev/null`, 'bad file descriptor'],
  ])('does not undo a change, and the command reports that (%s)', (line, why) => {
    expectRefusal(
      runPipeline(line),
      new RegExp(`standard output cannot be written \\(${why}\\).*Any changes that the command made are saved`),
    );
    expect(sandbox.run(list).stdout).toBe('a\n');
  });

  test.each(['kafka-lab status', 'kafka-lab --help', 'kafka-lab env', 'kafka-lab tour', list])(
    'causes an error message from a command that only reads: %s',
    (command) => {
      for (const to of [toFailingFile, '>&-'])
        expectRefusal(runPipeline(`${command} ${to}`), /standard output cannot be written .*some of its text is lost/);
    },
  );

  test('does not stop a change in the middle', () => {
    sandbox.run(`${create} big --partitions 3000`);
    const plan = Array.from({ length: 3000 }, (_, partition) => ({ topic: 'big', partition, replicas: [1, 2] }));
    writeFileSync(join(sandbox.folder, 'plan.json'), JSON.stringify({ version: 1, partitions: plan }));
    const execute =
      'kafka-reassign-partitions --bootstrap-server localhost:9092 --reassignment-json-file plan.json --execute';
    // The tool prints the current assignment before it changes anything. That output is longer than a pipe's buffer.
    expect(runPipeline(`${execute} | true`)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
    expect(sandbox.run('kafka-lab status --all').stdout.match(/ 1,2 /g)!.length).toBeGreaterThan(2900);
  });

  test('stops a consumer that would run for ever', () => {
    sandbox.run(`${create} a`);
    sandbox.run('kafka-lab produce a one two');
    const consume = 'kafka-console-consumer --bootstrap-server localhost:9092 --topic a --from-beginning';
    // Like Kafka's real tool, the consumer checks its output after each message.
    for (const limit of ['', ' --max-messages 2']) {
      const { stderr, exitCode } = runPipeline(`${consume}${limit} ${toFailingFile}`);
      expect(stderr).toMatch(
        /\nUnable to write to standard out, closing consumer.\nProcessed a total of 1 messages\n$/,
      );
      expect(exitCode).toBe(0);
    }
  });
});

describe('standard error that cannot be written', () => {
  test.each([hasFullDevice ? '2> /dev/full' : '2< /dev/null', '2>&-', '2>&1 >/dev/null | true'])(
    'does not change the exit code: %s',
    (to) => {
      expect(runPipeline(`kafka-lab broker stop 9 ${to}`)).toEqual({ stdout: '', stderr: '', exitCode: 1 });
      expect(runPipeline(`kafka-lab nope ${to}`)).toEqual({ stdout: '', stderr: '', exitCode: 2 });
      expect(runPipeline(`kafka-topics --nope ${to}`)).toEqual({ stdout: '', stderr: '', exitCode: 1 });
    },
  );

  test('does not matter if all streams are closed', () => {
    expect(runPipeline(`${create} a <&- >&- 2>&-`).exitCode).toBe(1);
    expect(sandbox.run(list).stdout).toBe('a\n');
  });
});

describe('standard input', () => {
  const produce = 'kafka-console-producer --bootstrap-server localhost:9092 --topic a';

  test('that is closed is empty', () => {
    sandbox.run(`${create} a`);
    expect(runPipeline(`${produce} <&-`)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
  });

  test.each([
    ['2.8-zk', 'java.io.IOException: Is a directory'],
    ['3.9-kraft', 'java.io.IOException: Is a directory'],
    [
      '4.3-kraft',
      'org.apache.kafka.common.KafkaException: java.io.IOException: Is a directory\n' +
        'Caused by: java.io.IOException: Is a directory',
    ],
  ])("that is a folder causes the JVM's error (%s)", (profile, words) => {
    sandbox.run(`kafka-lab init --force --seed 1 --profile ${profile}`);
    expect(runPipeline(`${produce} < .`)).toEqual({ stdout: '', stderr: `${words}\n`, exitCode: 1 });
  });

  test("that is a folder causes the error of ZooKeeper's shell", () => {
    sandbox.run('kafka-lab init --force --seed 1 --profile 3.9-zk');
    expect(runPipeline('zookeeper-shell localhost:2181 < .')).toEqual({
      stdout: 'Connecting to localhost:2181\nWelcome to ZooKeeper!\nJLine support is disabled',
      stderr: 'Exception in thread "main" java.io.IOException: Is a directory\n',
      exitCode: 1,
    });
  });
});

describe('a disk that is full during many changes', () => {
  test('is reported with the number of written records', () => {
    sandbox.run(`${create} a`);
    const answer = sandbox.shell(
      `ulimit -f 4000; seq 200000 | kafka-console-producer --bootstrap-server localhost:9092 --topic a`,
    );
    expectRefusal(answer, /The disk is full.*: the \d+ records written earlier are kept/);
    const stored = Number(/the (\d+) records/.exec(answer.stderr)![1]);
    expect(stored).toBeGreaterThan(1000);
    expect(sandbox.run('kafka-get-offsets --bootstrap-server localhost:9092 --topic a').stdout).toBe(`a:0:${stored}\n`);
    expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  });
});
