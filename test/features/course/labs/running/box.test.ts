import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { toolsIn } from '../../../../../src/features/course/labs/running/literalCommand';
import { needBuild } from '../../../../builtPackage.mjs';
import { Sandbox } from '../../../../process/sandbox';

// The sandbox's jq is a built file.
needBuild();

let sandbox: Sandbox;
const at = (name: string) => join(sandbox.folder, name);
beforeEach(() => {
  sandbox = new Sandbox();
  fs.mkdirSync(sandbox.folder, { recursive: true });
  fs.writeFileSync(at('private.txt'), 'MARKER');
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const lab = (words: string) => sandbox.run(`kafka-lab lab ${words}`, { PRIVATE: 'MARKER' });
const block = (language: string, lines: readonly string[]) => `\`\`\`${language}\n${lines.join('\n')}\n\`\`\`\n\n`;
const step = (number: number, lines: readonly string[], check: string, setup?: readonly string[]) =>
  `## ${number}. Step\n\nDo it.\n\n${setup ? block('setup', setup) : ''}` +
  block('console', lines) +
  block('check', [check]);
function writeLab(setup: readonly string[], ...steps: readonly string[]) {
  const front = setup.length === 0 ? '' : `setup: ${JSON.stringify(setup)}\n`;
  const text = `---\nid: mine\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\n${front}---\n\n${steps.join('')}`;
  fs.writeFileSync(at('mine.md'), text);
  return text.split('\n');
}

test('without --shell, a lab has the whole language of the shell, and none of your variables', () => {
  const lines = [
    '$ BS=localhost:9092',
    '$ for t in a b; do kafka-topics --bootstrap-server "$BS" --create --topic $t --replica-assignment 1:2; done',
    'Created topic a.\nCreated topic b.',
    `$ echo 안녕 $(kafka-topics ${server} --describe | grep -c Leader) "[$PRIVATE]" $HOME`,
    '안녕 2 [] /lab',
    `$ mkdir plans && echo '{"a":[1,2]}' > plans/p.json && ln -s plans/p.json p && jq -c .a p | awk -F, '{print $2}'`,
    '2]',
    "$ kafka-lab explain --line 'Connection to node 1 (localhost/127.0.0.1:9092) could not be established.' >/dev/null",
    '$ kafka-lab init --force --quiet --time-zone Asia/Seoul && kafka-lab broker stop 1 >/dev/null',
  ];
  writeLab([], step(1, lines, 'broker 1 stopped'));
  expect(lab('run mine.md --yes').stdout).toMatch(/^ok /);
});

test.each([
  ['python3 -V', 'starts the program python3'],
  ['/usr/bin/id', 'starts the program /usr/bin/id'],
  ['echo id > s.sh; kafka-lab 1>/dev/null shell s.sh', 'starts the program id'],
  ['cat TOP/private.txt', 'reads TOP/private.txt, outside its own folder'],
  ['grep M TOP/private.txt', 'reads TOP/private.txt, outside its own folder'],
  ['ln -s TOP/private.txt p; cat p', 'reads TOP/private.txt, outside its own folder'],
  ['ls TOP', 'reads TOP, outside its own folder'],
  ['cd TOP', 'reads TOP, outside its own folder'],
  ['echo a >> TOP/private.txt', 'changes TOP/private.txt, outside its own folder'],
  [`kafka-topics ${server} --list --command-config TOP/private.txt`, 'reads TOP/private.txt, outside its own folder'],
  ['kafka-lab init --force --like=localhost:9092', 'uses the network'],
  ['kafka-lab serve', 'uses the network'],
  ['kafka-lab env --bin .', "needs the user's terminal"],
])('%s is refused with its line, the reason and advice', (typed, reason) => {
  const [command, phrase] = [typed, reason].map((text) => text.replaceAll('TOP', sandbox.folder));
  const line = writeLab([], step(1, ['$ true', `$ ${command}`], 'broker 1 stopped')).indexOf(`$ ${command}`) + 1;
  const { stdout, stderr, exitCode } = lab('run mine.md --yes --update');
  expect(stderr).toContain(`mine.md:${line}: this command ${phrase}: ${command}. `);
  expect(stderr).toMatch(/you trust the lab, add --shell/);
  expect({ stdout, exitCode }).toEqual({ stdout: '', exitCode: 1 });
  expect(fs.readFileSync(at('private.txt'), 'utf8')).toBe('MARKER');
});

test('a command with endless output ends', () => {
  const compose = 'services: {k: {image: apache/kafka:4.1.0, container_name: k}}';
  const lines = [`$ echo '${compose}' > c.yml; kafka-lab init --force --compose c.yml >/dev/null 2>&1`];
  writeLab([], step(1, [...lines, '$ docker exec k yes | head -n 1', 'y'], 'broker 1 stopped'));
  expect(lab('run mine.md --yes').stdout).toMatch(/^ok /);
});

describe('a started lab', () => {
  const stop = (id: number) => [`$ kafka-lab broker stop ${id}`];

  test('cannot change its own score or text, and a refused start keeps the earlier attempt', () => {
    writeLab([], step(1, stop(1), 'broker 1 stopped'));
    lab('start mine.md --yes');
    sandbox.run('kafka-lab broker stop 2');
    for (const name of ['progress.json', 'lab.md', 'step-1.db', '../other']) {
      const write = `echo x > "$KAFKA_LAB_HOME/${name}"`;
      writeLab([], step(1, stop(1), 'broker 1 stopped'), step(2, stop(3), 'broker 3 stopped', [write]));
      lab('start mine.md --yes --again');
      expect(lab('skip').stderr, name).toContain('outside its own folder');
    }
    writeLab(['uname'], step(1, stop(1), 'broker 1 stopped'));
    expect(lab('start mine.md --yes --again').stderr).toContain('mine.md:6: this command starts the program uname');
    expect(sandbox.run(['kafka-lab', 'assert', 'broker 1 stopped']).exitCode).toBe(0);
  });

  test('can repeat a refused set-up with --shell, and its first commands count once', () => {
    const setup = ['echo a | kafka-console-producer --bootstrap-server localhost:9093 --topic t', 'uname'];
    writeLab([], step(1, stop(1), 'broker 1 stopped'), step(2, stop(3), 'broker 3 stopped', setup));
    lab('start mine.md --yes');
    sandbox.run('kafka-lab broker stop 1');
    expect(lab('next').stderr).toMatch(/lab\.md:\d+: this command starts the program uname/);
    expect(sandbox.run('kafka-topics --bootstrap-server localhost:9093 --list').stdout.trim()).toBe('');
    expect(lab('next --shell').exitCode).toBe(0);
  });

  test('can use a container in its set-up', () => {
    const compose = 'services: {k: {image: apache/kafka:4.1.0, container_name: k}}';
    const setup = [`echo '${compose}' > c.yml`, 'kafka-lab init --force --compose c.yml', 'docker exec k ls /'];
    writeLab(setup, step(1, stop(1), 'broker 1 stopped'));
    expect(lab('start mine.md --yes')).toMatchObject({ stderr: '', exitCode: 0 });
  });

  test('has the variables and files of earlier commands in its trials', () => {
    const leader = `$ OLD=$(kafka-topics ${server} --describe | awk '/Leader/ {print $6}')`;
    const steps = [step(1, [leader, '$ kafka-lab broker stop $OLD'], 't-0 leader 3')];
    steps.push(step(2, ['$ kafka-lab broker start $OLD'], 'broker 2 alive'));
    writeLab([`kafka-topics ${server} --create --topic t --replica-assignment 2:3`], ...steps);
    lab('start mine.md --yes');
    sandbox.run('kafka-lab broker stop 2');
    expect(lab('next').exitCode).toBe(0);
    lab('skip');
    expect(sandbox.run(['kafka-lab', 'assert', 'broker 2 alive']).exitCode).toBe(0);
  });

  test("gives Kafka's tools the files of its set-up, also after an export, and lint names the other uses", () => {
    const plan = '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,3]}]}';
    const move = `kafka-reassign-partitions ${server} --reassignment-json-file move.json --execute`;
    const setup = [`kafka-topics ${server} --create --topic t --replica-assignment 1:2`, `echo '${plan}' > move.json`];
    const steps = [step(1, [`$ ${move}`, '$ kafka-lab settle'], 't-0 replicas 2,3')];
    const warnings = () => {
      lab('run mine.md --yes --update');
      return lab('lint mine.md --yes').stdout.match(/(?:the set-up writes|only the set-up has the variable) \S+/g);
    };
    writeLab(
      [...setup, 'N=1'],
      ...steps,
      step(2, ['$ cat move.json', '$ kafka-lab broker stop $N'], 'broker 1 stopped'),
    );
    expect(warnings()).toEqual(['the set-up writes move.json,', 'only the set-up has the variable N.']);
    writeLab(setup, ...steps);
    expect(warnings()).toBeNull();
    lab('start mine.md --yes');
    expect(fs.existsSync(at('move.json'))).toBe(false);
    expect(sandbox.run('kafka-lab export saved.lab').exitCode).toBe(0);
    fs.rmSync(join(sandbox.home, 'labs'), { recursive: true });
    expect(sandbox.run('kafka-lab import saved.lab').stderr).toBe('');
    expect(sandbox.run(move).stdout).toContain('Successfully started');
  });
});

test('tools are found anywhere in a command line, but not as a part of a path', () => {
  expect(toolsIn('timeout 5 kafka-topics.sh --list | xargs kafka-configs; ls /x/kafka-acls kafka-nothing')).toEqual([
    'kafka-topics',
    'kafka-configs',
  ]);
});
