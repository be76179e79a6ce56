import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { mayHaveSecret } from '../../src/features/common/command/arguments/secretLines';
import { framed } from '../../src/features/course/share/linkText';
import { ShellHistory } from '../../src/storage/files/shellHistory';
import { helps } from '../cli/helpTexts';
import { server, User } from '../features/course/share/user';
import { isLong, printFigure } from '../long';
import { testedProfiles } from '../testedProfiles';
import { Markers } from './secretsSearch';
import { Planter } from './secretsWaysIn';

/** A user who gives made-up passwords to commands. */
class CarelessUser extends User {
  readonly markers = new Markers();
  readonly planter: Planter;

  /** @param stride the short test runs only every n-th of the commands */
  constructor(stride = 1) {
    super();
    this.planter = new Planter(this, this.markers, isLong ? 1 : stride);
  }

  /** The history may have a secret that looks like any other word. No command may copy it. */
  typeIntoShell(): void {
    const history = new ShellHistory(join(this.folder, '.kafka-lab'), mayHaveSecret);
    history.add(`echo ${this.markers.next('the history of the shell')}`);
  }

  /** Runs commands that write into files named out.*, and searches those, the output, and the cluster's folder. */
  async leaksAfter(...commands: readonly string[]): Promise<readonly string[]> {
    const places = new Map<string, string[]>();
    const search = (place: string, content: Buffer | string) => {
      for (const origin of this.markers.foundIn(content)) places.set(origin, [...(places.get(origin) ?? []), place]);
    };
    for (const command of commands) {
      const { stdout, stderr, exitCode } = await this.run(`kafka-lab ${command}`);
      expect.soft(exitCode, `${command}: ${stderr}`).toBe(0);
      search(command, stdout);
    }
    for (const name of this.files().filter((each) => /^(?:out\.|\.kafka-lab)(?!.shell-history$)/.test(each))) {
      const path = join(this.folder, name);
      if (statSync(path).isFile()) search(name, readFileSync(path));
    }
    return [...places].map(([origin, found]) => `${origin} -> ${found.join(', ')}`);
  }
}

const timeline = 'timeline --html out.html --svg out.svg';
/** Fewer successes mean that the commands of the test are outdated, and no longer store anything. */
const minSuccesses = 20;

test('the search finds a marker in every encoding', () => {
  const markers = new Markers();
  const text = `password=${markers.next('here')};`;
  const base64 = (content: Buffer | string) => Buffer.from(content).toString('base64');
  const wide = Buffer.from(text, 'utf16le');
  const hidden = [
    ...[text, wide, Buffer.from(wide).swap16(), JSON.stringify(wide.toString('latin1')), wide.toString('hex')],
    ...['', 'a', 'ab', 'abc'].map((before) => before + base64(text)),
    Buffer.concat([Buffer.from('before'), gzipSync(text), Buffer.from('after')]),
    gzipSync(JSON.stringify({ file: base64(JSON.stringify({ inner: base64(wide) })) })),
    `#${framed(JSON.stringify({ file: base64(wide) }))}`,
  ];
  expect(hidden.map((content) => markers.foundIn(content))).toEqual(hidden.map(() => ['here']));
  expect(markers.foundIn(base64('password=hidden;'))).toEqual([]);
});

test('the test knows every option of kafka-lab that takes a setting or a file', () => {
  const options = [...helps].flatMap(([command, text]) =>
    [...text.matchAll(/^ {2}(--[\w-]+) <(?:file|source|\w+=)/gm)].map(([, option]) => `${command} ${option}`),
  );
  const planted = ['init --broker-config', 'init --like', 'broker start --broker-config', 'broker add --properties'];
  planted.push('broker restart --broker-config', 'tolerance --broker-config', 'tolerance --config');
  // These have no settings, or need a real broker. test/features/otherClusters/compose/init.test.ts plants those of a
  // compose file.
  const others = /--(?:out|svg|html|exam|from|junit|setup)$|^init --(?:command-config|compose)$/;
  expect(options.filter((option) => !others.test(option)).sort()).toEqual(planted.sort());
});

describe.each(isLong ? testedProfiles : [testedProfiles[0], testedProfiles.at(-1)])('%s', (profile) => {
  test('no password is in the files, the link or the export of a cluster', async () => {
    const user = new CarelessUser();
    const { planter } = user;
    await user.ok(`kafka-lab init --profile ${profile} --seed 1 ${planter.settings('init', '--broker-config')}`);
    user.typeIntoShell();
    await planter.plantAll();
    await planter.plantInUndoneCommand();
    expect(await user.leaksAfter('snapshot save mine', 'export out.klab', 'share', timeline, 'verify')).toEqual([]);
    expect(planter.successes).toBeGreaterThan(minSuccesses);
    printFigure(`${profile}: ${user.markers.count} planted passwords`);
  });
});

test('no password is in the copy of a real cluster', async () => {
  const user = new CarelessUser();
  const setting = (name: string, value = user.markers.next(`init --like: ${name}`)) =>
    `  ${name}=${value} sensitive=false synonyms={STATIC_BROKER_CONFIG:${name}=${value}}`;
  const lines = [
    `$ kafka-topics ${server} --describe --command-property pin=${user.markers.next('init --like: command')}`,
    'Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: ',
    '\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1',
    `# ${user.markers.next('init --like: comment')}`,
    'All configs for broker 1 are:',
    setting('ssl.key.password'),
    setting('acme.vault.unseal'),
    setting('sasl.oauthbearer.jwks.endpoint.url', `https://kim:${user.markers.next('init --like: URL')}@a.invalid`),
  ];
  user.write('saved.txt', `${lines.join('\n')}\n`);
  await user.ok(`kafka-lab init --like saved.txt ${user.planter.file('init --like')}`);
  expect(await user.leaksAfter('export out.klab', timeline)).toEqual([]);
});

test('no password is in the export or the hand-in of a lab', async () => {
  const user = new CarelessUser(5);
  await user.ok('kafka-lab lab start 1', 'kafka-lab lab skip');
  user.typeIntoShell();
  await user.planter.plantAll();
  await user.planter.plantInUndoneCommand();
  expect(await user.leaksAfter('export out.klab', 'lab hand-in --name kim --out out.json')).toEqual([]);
  expect(user.planter.successes).toBeGreaterThan(minSuccesses / 10);
});

test('no password is in the hand-in of a drill, and its replay gives the same score', async () => {
  const user = new CarelessUser(7);
  await user.ok('kafka-lab drill start slow-follower --seed 3');
  user.typeIntoShell();
  await user.planter.plantAll();
  expect(await user.leaksAfter()).toEqual([]);
  const { score } = JSON.parse(await user.ok('kafka-lab drill finish --give-up --format json')).data;
  expect(await user.leaksAfter('drill hand-in --name kim --out out.json', 'export out.klab')).toEqual([]);
  const [result] = JSON.parse(await user.ok('kafka-lab lab report out.json --format json')).data;
  expect(result.drills[0].score).toEqual(score);
  expect(user.planter.successes).toBeGreaterThan(minSuccesses / 10);
});

test('no password is in the hand-in of an exam', async () => {
  const user = new CarelessUser();
  user.write(
    'exam.yaml',
    'id: quiz\ntitle: Quiz\nseed: 7\ntasks:\n  - drill: slow-follower\n  - drill: slow-follower\n',
  );
  const plant = () => user.ok(`kafka-topics ${server} --list --command-config ${user.planter.file('an exam')}`);
  await user.ok('kafka-lab exam start exam.yaml');
  await plant();
  await user.ok('kafka-lab exam next --skip');
  await plant();
  expect(await user.leaksAfter('exam hand-in --name kim --out out.json')).toEqual([]);
});
