import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { maxLevel } from '../../../../src/features/course/drills/incident/scenario';
import { framed, readLink } from '../../../../src/features/course/share/linkText';
import { server, User } from './user';

const plan = {
  profile: '3.9-kraft',
  seed: '1',
  brokers: 3,
  controllers: 3,
  combined: false,
  clock: 'manual',
  timeZone: 'UTC',
  startMs: Date.UTC(2026, 0, 1),
  brokerConfigs: {},
  words: ['kafka-lab', 'init'],
};
const listTopics = `kafka-topics ${server} --list`;
const create = (topic: string) => `kafka-topics ${server} --create --topic ${topic}`;
const step = (line: string, more = {}) => ({ words: line.split(' '), ...more });

/** A link that somebody has written without `share`. */
function linkWith(steps: readonly unknown[], more = {}): string {
  return framed(JSON.stringify({ kind: 'cluster', plan, steps, endMs: plan.startMs, check: '', ...more }));
}

describe('the text of a link', () => {
  const link = linkWith([step(create('a'))]);

  test('may have any address, line breaks, and the signs that mail adds', () => {
    const wrapped = link.replace(/.{40}/g, '$&\r\n> ');
    for (const text of [`#${link}`, `<https://example.org/a%20b/?x=1#${wrapped}>.`, `"file:///C:/x.html%23${link}%0A"`])
      expect(readLink(text)).toEqual(readLink(link));
  });

  const url = `https://example.org/kafka-lab.html#${link}`;
  const encoded = encodeURIComponent(url);
  const texts: Readonly<Record<string, string>> = {
    sentences: `Hi, see #kafka and ${url} before Monday. It is 100% like #41.\n-- \nKim`,
    Korean: `링크는 ${url}입니다`,
    'no space': `see${link}thanks`,
    Markdown: `[${url.slice(0, 70)}...](${url}) or [the docs](https://example.org/#links)`,
    Slack: `<${url}|${url.slice(0, 70)}…> please`,
    'Safe Links': `https://x.safelinks.protection.outlook.com/?url=${encoded}&data=05%7C02&reserved=0`,
    'Proofpoint 2': `https://urldefense.proofpoint.com/v2/url?u=${encoded.replaceAll('%', '-')}&d=DwMFaQ&e=`,
    'Proofpoint 3': `https://urldefense.com/v3/__${url.replace('#', '*')}__;Iw!!abc$`,
    'two redirects': `https://www.google.com/url?q=${encodeURIComponent(`https://example.org/?u=${encoded}&a=1`)}&sa=D`,
    'a quoted mail': `Kim wrote:\n> > ${url.replace(/.{7}/g, '$&\n> > ')}\n> Thanks\nIt works`,
    HTML: `<p>${url.replace(/.{40}/g, '$&<br>&gt;&nbsp;')}</p>`,
  };
  test.each(Object.keys(texts))('is found in other text: %s', (name) => {
    expect(readLink(texts[name]!)).toEqual(readLink(link));
  });

  test('is still cut off if other text follows', () => {
    for (const rest of [' Thanks', ' and so on'.repeat(5000)])
      expect(() => readLink(`See ${url.slice(0, -9)}${rest}`)).toThrow('is cut off or was changed');
  });

  test('may be several words of a command line', async () => {
    await new User().ok(`kafka-lab open --yes see ${url} for details`);
  });

  test('gets one message wherever it is cut off or changed', () => {
    for (let at = 'kl1x'.length; at < link.length; at++) {
      const changed = link.slice(0, at) + (link[at] === 'a' ? 'b' : 'a') + link.slice(at + 1);
      for (const text of [link.slice(0, at), changed])
        expect(() => readLink(text)).toThrow('is cut off or was changed');
    }
    expect(() => readLink(link.replace('kl1', 'kl2'))).toThrow('is cut off or was changed');
  });
});

describe('a link from a stranger', () => {
  test('shows its commands with visible control characters, and runs nothing without consent', async () => {
    const user = new User();
    const link = linkWith([
      { words: ['kafka-lab', 'produce', 't', '\u001b[2J\u202e'] },
      step('kafka-console-producer', { input: `\u009b\n${'x\n'.repeat(11)}`, files: { 'a\nb': '\u2066' } }),
    ]);
    const { stdout, ...rest } = await user.run(`kafka-lab open ${link}`);
    expect(rest).toEqual({ stderr: 'Nothing was run. To open the link, add --yes\n', exitCode: 1 });
    expect(stdout).toContain(String.raw`$ kafka-lab produce t $'\033[2J\u202e'`);
    expect(stdout).toContain('    < \\x9b\n');
    expect(stdout).toContain('    More lines: 2\n    The file a\\nb:\n    | \\u2066\n');
    expect(user.files()).toEqual([]);
  });

  const forbidden = ['bash -c id', 'constructor', 'kafka-lab', 'kafka-lab toString', 'kafka-lab -- shell'].concat(
    [
      'shell',
      'serve',
      'web',
      'lab start',
      'init --like',
      'export a',
      'import a',
      'destroy --yes',
      'open',
      'broker x',
    ].map((command) => `kafka-lab ${command}`),
  );
  test.each(forbidden)('may not run %s', (line) => {
    expect(() => readLink(linkWith([step(line)]))).toThrow(`The link is not valid: a link may not run ${line}`);
  });

  const refused: Readonly<Record<string, () => string>> = {
    'This is not a link': () => 'https://example.org/',
    'and the limit is 30000': () => `kl1x${'a'.repeat(30_000)}`,
    'A newer kafka-lab made this link (format 2': () => framed('{}', 2),
    'or has more than 500000 bytes': () => framed(' '.repeat(500_001)),
    'more than 1000 commands': () => linkWith(Array(1001).fill(step('kafka-lab settle'))),
    'its field "link"': () => framed('['),
    'its field "of"': () => linkWith([{ of: 0 }]),
    'its field "times"': () => linkWith([step('kafka-lab settle', { times: [1] })]),
    'its field "brokers"': () => linkWith([], { plan: { ...plan, brokers: 1e6 } }),
    'its field "timeZone"': () => linkWith([], { plan: { ...plan, timeZone: 'Moon' } }),
    'kafka-lab sets node.id': () => linkWith([], { plan: { ...plan, brokerConfigs: { 'node.id': '1' } } }),
    'its field "id"': () => framed('{"kind":"lab","id":"../lab.md"}'),
    'does not have the lab': () => framed('{"kind":"lab","id":"unknown"}'),
    'does not have the drill': () => framed('{"kind":"drill","seed":1,"level":1,"key":""}'),
    'more than 500000 units of work': () => linkWith([step(create('a')), step(bigWrite)]),
    'more than 20000000 steps': () => linkWith(Array(5).fill(step(manyRecords))),
  };
  // The producer's setting is invalid, so the counted records are never written.
  const manyRecords =
    'kafka-producer-perf-test --topic a --num-records 1000000 --record-size 1 --throughput -1 ' +
    '--producer-props acks=none';
  const bigWrite =
    'kafka-producer-perf-test --topic a --num-records 100 --record-size 900000 --throughput -1 ' +
    '--producer-props bootstrap.servers=localhost:9092';
  test.each(Object.keys(refused))('is refused with "%s", and leaves nothing', async (message) => {
    const user = new User();
    const { stderr, exitCode } = await user.run(`kafka-lab open --yes ${refused[message]!()}`);
    expect([stderr, exitCode]).toEqual([expect.stringContaining(message), 1]);
    expect(stderr.trimEnd()).not.toContain('\n');
    expect(user.files()).toEqual([]);
  });

  test("reads none of the user's files, does not wait, and says that its check fails", async () => {
    const user = new User();
    user.write('own.properties', 'retention.ms=12345');
    const addConfig = `kafka-configs ${server} --alter --topic a --add-config-file`;
    const link = linkWith([
      step(create('a')),
      step(`${addConfig} own.properties`),
      step(`${addConfig} ${join(user.folder, 'own.properties')}`),
      step(`kafka-console-consumer ${server} --topic a`),
      step(`kafka-console-producer ${server} --topic a`),
      step(`kafka-replica-verification --broker-list localhost:9092`),
    ]);
    const { stderr, exitCode } = await user.run(`kafka-lab open --yes ${link}`);
    expect([stderr, exitCode]).toEqual([expect.stringContaining("This cluster differs from the sender's"), 0]);
    expect(await user.ok(`kafka-topics ${server} --describe --topic a`)).not.toContain('12345');
    expect(user.files().filter((path) => !path.startsWith('.kafka-lab'))).toEqual(['own.properties']);
  });
});

describe('an opened link', () => {
  const nameIn = (text: string) => /link-[0-9a-f]{8}/.exec(text)![0];

  test("has a place of its own, and keeps the work there and the user's", async () => {
    const user = new User();
    const link = linkWith([step(create('theirs'))]);
    await user.ok('kafka-lab init', create('mine'));
    const name = nameIn(await user.ok(`kafka-lab open --yes ${link}`));
    expect(await user.ok(create('added'), listTopics)).toBe('added\ntheirs\n');
    expect(await user.ok('kafka-lab open')).toContain(`Commands use ${name}.`);
    expect(await user.ok('kafka-lab open --back', listTopics)).toBe('mine\n');
    expect(await user.ok(`kafka-lab open ${link}`, listTopics)).toBe('added\ntheirs\n');
    expect(await user.ok('kafka-lab open --back', `kafka-lab open ${name}`, 'kafka-lab reset --yes', listTopics)).toBe(
      'theirs\n',
    );
    expect(await user.ok('kafka-lab init --force', `kafka-lab open --delete ${name}`, listTopics)).toBe('mine\n');
    expect(existsSync(join(user.folder, '.kafka-lab', 'opened'))).toBe(false);
    expect((await user.run('kafka-lab open --delete ..')).stderr).toContain('There is no opened link ..');
  });

  test("starts a lab among the user's own ones, unless it would interrupt or restart one", async () => {
    const user = new User();
    const link = await user.link('--lab 17 --seed 2');
    expect(await user.ok(`kafka-lab open --yes ${link}`)).toContain('Return to your own work: kafka-lab lab quit');
    expect(readLink(await user.link('--lab'))).toMatchObject({ kind: 'lab', seed: 2 });
    await user.ok(create('mine'));
    for (const other of ['--lab 17 --seed 3', '--lab 1']) {
      expect(await user.ok(`kafka-lab open --yes ${await user.link(other)}`)).toContain('kafka-lab open --back');
      expect(await user.ok(listTopics)).not.toContain('mine');
    }
    expect(await user.ok('kafka-lab open --back', listTopics)).toContain('mine');
  });

  test('starts the same drill without showing its cause, and keeps a running one', async () => {
    const sender = new User();
    const briefing = await sender.ok('kafka-lab drill start 5 --seed 42', 'kafka-lab drill --format json');
    const link = await sender.link();
    const data = link
      .split('#')[1]!
      .slice('kl1x'.length + 8)
      .replace(/Z(\d)/g, (_, digit) => 'Z+/'[digit]!);
    expect(String(gunzipSync(Buffer.from(data, 'base64')))).toMatch(
      /^{"kind":"drill","seed":42,"level":1,"key":"[0-9a-f]{8}","release":"[\d.]+"}$/,
    );
    expect(await sender.link('--drill 5 --seed 42')).toBe(link);

    const receiver = new User();
    const ownBriefing = await receiver.ok('kafka-lab drill start --seed 1', 'kafka-lab drill --format json');
    expect(await receiver.ok(`kafka-lab open --yes ${link}`, 'kafka-lab drill --format json')).toBe(briefing);
    await receiver.ok('kafka-lab drill finish --give-up');
    expect(await receiver.link()).toBe(link);
    expect(await receiver.ok('kafka-lab open --back', 'kafka-lab drill --format json')).toBe(ownBriefing);
  });

  test('a link can carry the highest level of a drill', async () => {
    const sender = new User();
    const start = `kafka-lab drill start 17 --seed 42 --level ${maxLevel}`;
    const briefing = await sender.ok(start, 'kafka-lab drill --format json');
    const open = `kafka-lab open --yes ${await sender.link()}`;
    expect(await new User().ok(open, 'kafka-lab drill --format json')).toBe(briefing);
  });

  test('the drill of an exam gets no link', async () => {
    const user = new User();
    user.write('exam.yaml', 'id: one\ntitle: One\nseed: 1\ntasks:\n  - drill: 1\n');
    await user.ok('kafka-lab exam start exam.yaml');
    expect(await user.run('kafka-lab share')).toEqual({
      stdout: '',
      stderr: 'The drill of an exam cannot be shared\n',
      exitCode: 1,
    });
  });
});

test('an older link keeps a command with a stray comma in its servers', async () => {
  const steps = [step(`kafka-topics ${server}, --create --topic a`)];
  const link = linkWith(steps, { plan: { ...plan, profile: '4.3-kraft' } });
  expect(await new User().ok(`kafka-lab open --yes ${link}`, listTopics)).toBe('a\n');
});
