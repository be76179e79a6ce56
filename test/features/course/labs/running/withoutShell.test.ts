import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

const server = '--bootstrap-server localhost:9092';
let sandbox: Sandbox;

const pathOf = (name: string): string => join(sandbox.folder, name);

beforeEach(() => {
  sandbox = new Sandbox();
  mkdirSync(pathOf('programs'));
  for (const name of ['stand-in', 'docker'])
    writeFileSync(pathOf(`programs/${name}`), `#!/bin/sh\n: > '${pathOf('started')}'\n`, { mode: 0o755 });
});
afterEach(() => sandbox.remove());

/** Writes a lab with one step, whose console block begins with these lines. */
function writeLab(lines: readonly string[], setup: readonly string[] = []): void {
  const frontMatter = `id: mine\ntitle: Mine\nminutes: 5\nprofiles: [4.3-kraft]\nsetup: ${JSON.stringify(setup)}`;
  const block = [...lines, '$ kafka-lab broker stop 1'].join('\n');
  const check = '```check\nbroker 1 stopped\n```';
  const step = `## 1. Stop a broker\n\nDo it.\n\n\`\`\`console\n${block}\n\`\`\`\n\n${check}`;
  writeFileSync(pathOf('mine.md'), `---\n${frontMatter}\n---\n\n# Mine\n\nIntro.\n\n${step}\n\n## After\n\nEnd.\n`);
}

function run(command: string): { readonly output: string; readonly exitCode: number | null } {
  const { stdout, stderr, exitCode } = sandbox.run(command, { PATH: `${pathOf('programs')}:${process.env.PATH}` });
  return { output: stdout + stderr, exitCode };
}

function expectSuccess(command: string): void {
  const { output, exitCode } = run(command);
  expect(exitCode, output).toBe(0);
}

const composeLines = (more = ''): readonly string[] => [
  `echo 'services: {kafka: {image: "apache/kafka:4.1.0", container_name: kafka, ${more}}}' > compose.yaml`,
  'kafka-lab init --force --quiet --compose compose.yaml',
];
const typed = (commands: readonly string[]): readonly string[] => commands.map((command) => `$ ${command}`);

describe('a lab without --shell', () => {
  test('has variables, loops, grep and Korean words', () => {
    writeLab([
      '$ BS=localhost:9092',
      '$ for t in a b; do kafka-topics --bootstrap-server "$BS" --create --topic $t --replica-assignment 1:2:3; done',
      'Created topic a.',
      'Created topic b.',
      '$ kafka-topics --bootstrap-server "$BS" --describe | grep -c Leader',
      '2',
      '$ echo 안녕',
      '안녕',
    ]);
    expectSuccess('kafka-lab lab run mine.md --yes');
  });

  test('gives kafka-lab texts with a slash', () => {
    writeLab(
      typed([
        "kafka-lab explain --line 'Connection to node 1 (localhost/127.0.0.1:9092) could not be established.'",
        "kafka-lab assert 'znode /controller exists'",
        'kafka-lab fault fill-disk 1 --dir /var/kafka/data-1',
        'kafka-lab init --force --quiet --time-zone Asia/Seoul; echo "exit code $?"',
      ]),
    );
    expectSuccess('kafka-lab lab run mine.md --yes --update');
    expect(readFileSync(pathOf('mine.md'), 'utf8')).toContain('\nexit code 0\n');
  });

  test('gives the learner a file that its set-up has written', () => {
    const plan = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3]}]}';
    writeLab(
      [],
      [`kafka-topics ${server} --create --topic orders --replica-assignment 1:2`, `echo '${plan}' > move.json`],
    );
    expectSuccess('kafka-lab lab start mine.md --yes');
    expectSuccess(`kafka-reassign-partitions ${server} --reassignment-json-file move.json --execute`);
  });

  test.each(['', '1>/dev/null', '0</dev/null'])('starts no program with: kafka-lab %s shell', (redirection) => {
    writeLab(typed(['echo stand-in > s.sh', `kafka-lab ${redirection} shell s.sh`]));
    expectSuccess('kafka-lab lab start mine.md --yes');
    expect(run('kafka-lab lab hint')).toMatchObject({ exitCode: 0 });
    expect(run('kafka-lab lab run mine.md --yes').output).toContain('--shell');
    expect(existsSync(pathOf('started'))).toBe(false);
  });

  test('overwrites no file with docker compose cp', () => {
    writeFileSync(pathOf('target'), 'untouched');
    const copy = `cp kafka:/opt/kafka/config/server.properties '${pathOf('target')}'`;
    writeLab(typed([...composeLines(), `docker compose -p 1>/dev/null exec ${copy}`]));
    expect(run('kafka-lab lab run mine.md --yes').output).toContain('--shell');
    expect(readFileSync(pathOf('target'), 'utf8')).toBe('untouched');
  });

  test.each(['echo x > a-journal', 'ln -s a-journal l; echo x > l', 'ln -s ./a-journal l; echo x > l'])(
    'forges no journal of SQLite with: %s',
    (line) => {
      writeLab(typed([line]));
      expect(run('kafka-lab lab run mine.md --yes').output).toMatch(/changes \S*a-journal/);
    },
  );

  test('reads no file of the user after it has opened a drill', () => {
    writeFileSync(pathOf('private.txt'), 'the-secret\n');
    const link = /kl1x\w+/.exec(run('kafka-lab share --drill 1 --seed 1').output)![0];
    const commands = [
      `kafka-lab open --yes ${link}`,
      `kafka-topics ${server} --create --topic t`,
      `kafka-producer-perf-test --topic t --num-records 1 --throughput -1 --payload-file '${pathOf('private.txt')}'` +
        ' --producer-props bootstrap.servers=localhost:9092',
      `kafka-console-consumer ${server} --topic t --from-beginning --max-messages 1 --timeout-ms 100 > read.txt`,
      'cat read.txt',
    ];
    // In a set-up, the message of a failed line has its output.
    writeLab(typed(commands), [`${commands.join('; ')}; false`]);
    expect(run('kafka-lab lab start mine.md --yes').output).not.toContain('the-secret');
    writeLab(typed(commands));
    const { output } = run('kafka-lab lab run mine.md --yes');
    expect(output).toContain('--shell');
    expect(output).not.toContain('the-secret');
  });

  test('reads no other lab through a mount', () => {
    expectSuccess('kafka-lab lab start a-topic');
    expectSuccess('kafka-lab lab quit');
    expect(readFileSync(join(sandbox.home, 'labs/a-topic/progress.json'), 'utf8')).toContain('startedMs');
    const read = "docker exec kafka bash -c 'cat /m/a-topic/progress.json; false'";
    writeLab([], [...composeLines(`volumes: ["${sandbox.home}/labs:/m"]`), read]);
    const { output, exitCode } = run('kafka-lab lab start mine.md --yes');
    expect(exitCode).toBe(1);
    expect(output).not.toContain('startedMs');
  });
});
