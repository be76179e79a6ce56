import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import {
  type OldEffect,
  oldEffects,
  releaseHad,
  releaseOf,
  releasePattern,
  thisRelease,
} from '../../src/base/oldEffects';
import type { ClusterLink } from '../../src/features/course/share/link';
import { fragmentOf, readLink } from '../../src/features/course/share/linkText';
import { openStore } from '../../src/storage/store/sqliteStore';
import { terminalFolder } from '../features/advice/explain/terminalFolder';
import { server, User } from '../features/course/share/user';
import { planText } from '../property/commands';
import { runnerOfRelease } from './runners';

const versionIn = (folder: string): string => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).version;

const scripts = readFileSync(join(import.meta.dirname, 'oldEffects.txt'), 'utf8')
  .replaceAll('SERVER', server)
  .split(/^\[/m)
  .slice(1)
  .map((part) => part.trim().split(/]?\n/) as [OldEffect, ...string[]])
  .map(([effect, ...lines]) => ({ effect, lines }));
const linksFile = join(import.meta.dirname, 'oldEffects.json');
const links: Record<string, string> = JSON.parse(readFileSync(linksFile, 'utf8'));

/** Lets the release in KAFKA_LAB_RELEASE make the link, if it is the last one with this effect. */
function record(effect: OldEffect, lines: readonly string[]): void {
  const release = process.env.KAFKA_LAB_RELEASE;
  if (!release || versionIn(release) !== oldEffects[effect] || lines[0]!.startsWith('#')) return;
  const user = new User();
  for (const [name, ...argv] of [...lines, 'kafka-lab share'].map((line) => line.split(' '))) {
    if (name === 'file') {
      user.write(argv[0]!, argv.slice(1).join('\n'));
      continue;
    }
    for (const plan of argv.filter((word) => word.startsWith('plan:'))) user.write(plan, planText(plan));
    const call = { folder: user.folder, name: name!, argv, input: '', language: 'en' };
    links[effect] = runnerOfRelease(resolve(release))(call).stdout.trim();
  }
  writeFileSync(linksFile, `${JSON.stringify(links, undefined, 2)}\n`);
}

const open = (user: User, link: string) => user.run('kafka-lab open - --yes', { input: link });

test.each(scripts)("a link opens with $effect, and not with today's rules", async ({ effect, lines }) => {
  record(effect, lines);
  expect(await open(new User(), links[effect]!)).toMatchObject({ stderr: '', exitCode: 0 });
  const asNew = fragmentOf({ ...(readLink(links[effect]!) as ClusterLink), release: thisRelease });
  expect((await open(new User(), asNew)).stderr).toContain("differs from the sender's");
});

test("new commands on an old link's cluster follow today's rules, and its next link names both releases", async () => {
  const user = new User();
  const firstOffset = `kafka-get-offsets ${server} --topic t --time earliest`;
  await open(user, links.retentionKeepsOnlySegment!);
  expect(await user.ok(firstOffset)).toBe('t:0:0\n');
  expect(await user.ok('kafka-lab clock advance 10m', firstOffset)).toBe('t:0:1\n');
  const link = await user.link();
  const { release, steps } = readLink(link) as ClusterLink;
  expect([release, steps[0]!.release, steps.at(-1)!.release]).toEqual([thisRelease, '1.3.0', undefined]);
  expect(await open(new User(), link)).toMatchObject({ stderr: '' });
});

test('an undo does not bring back the rules of the link', async () => {
  const user = new User();
  await open(user, links.retentionKeepsOnlySegment!);
  await user.ok('kafka-lab undo');
  const store = openStore(join(user.folder, user.files().find((path) => /link-.*cluster\.db$/.test(path))!));
  expect(releaseOf(store.view)).toBe(thisRelease);
  store.close();
});

test('releases are compared by their numbers', () => {
  const releases = ['1.0.0', '1.3.0', '1.3.1', '1.9.0', '1.10.1', '1.20.0', '10.0.0', thisRelease];
  expect(releases.filter((each) => releaseHad(each, 'wokenLeaderRefusesWrites'))).toEqual(['1.0.0', '1.3.0']);
  expect(releases.filter((each) => releasePattern.test(each))).toEqual(releases);
});

test('links and hand-ins name the version of the package', () => {
  expect(thisRelease).toBe(versionIn(join(import.meta.dirname, '../..')));
});

test('a link names its release, on a terminal and in a pipe', async () => {
  const { succeed } = terminalFolder();
  const shared = async (shownColumns?: number) =>
    readLink((await succeed('kafka-lab share', { shownColumns })).out) as ClusterLink;
  await succeed('kafka-lab init --seed 7');
  const [inPipe, onTerminal] = [await shared(), await shared(80)];
  expect(inPipe.release).toBe(thisRelease);
  expect(onTerminal).toEqual(inPipe);
});
