// npm run bench -- site: measures the browser version in headless Chromium, and compares it with the command line. It
// needs a build and chromium. Run it on a quiet machine.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { browserPath } from '../site/chromium';
import { serveFolder, withoutAdvanceLoading } from '../site/staticServer';

const project = resolve(import.meta.dirname, '../..');
const work = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const site = join(work, 'site');
execFileSync(process.execPath, [join(project, 'scripts/site.mjs'), site]);
const server = await serveFolder(site);
const browser = await chromium.launch({ executablePath: browserPath!, args: ['--no-sandbox'] });

const median = (values: number[]) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;
const wordsOf = (line: string) => line.replace('SERVER', '--bootstrap-server localhost:9092').split(' ');
const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(2)} MB`;

/** The time of a command, until its changes are saved and the page has its output. `endMs` counts from the click. */
async function timeInPage(page: Page, line: string): Promise<{ ms: number; endMs: number }> {
  return page.evaluate(async ([name, ...argv]) => {
    const startMs = performance.now();
    const { exitCode, texts } = await kafkaLabEngine().run({ name: name!, argv });
    if (exitCode !== 0) throw new Error(texts.map(({ text }) => text).join(''));
    return { ms: performance.now() - startMs, endMs: performance.now() };
  }, wordsOf(line));
}

function timeOnCommandLine(line: string): number {
  const [name, ...argv] = wordsOf(line);
  const launcher = join(project, name === 'kafka-lab' ? 'bin/kafka-lab.cjs' : `dist/bin/${name}.cjs`);
  const env = { ...process.env, KAFKA_LAB_HOME: join(work, 'cluster'), XDG_DATA_HOME: work };
  const startMs = performance.now();
  execFileSync(launcher, argv, { cwd: work, env, maxBuffer: 1 << 28, stdio: 'pipe' });
  return performance.now() - startMs;
}

/** A new visitor. Returns when the page has made its first cluster, and one of Kafka's tools has described it. */
async function visit(address: string, prepare = () => {}): Promise<{ page: Page; firstCommandMs: number }> {
  const page = await browser.newPage();
  await page.addInitScript(prepare);
  await page.addInitScript(() => {
    const blocks: number[] = [];
    Object.assign(globalThis, { blocks });
    new PerformanceObserver((list) => blocks.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    });
  });
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForSelector('[data-replica^="orders-0"]', { state: 'attached', timeout: 120_000 });
  return { page, firstCommandMs: (await timeInPage(page, 'kafka-topics SERVER --describe')).endMs };
}

/** The longest task of the page's main thread since the last call. A browser reports only those above 50 ms. */
async function longestBlock(page: Page): Promise<string> {
  const blocks = await page.evaluate(() => (Reflect.get(globalThis, 'blocks') as number[]).splice(0));
  return blocks.length === 0 ? 'under 50 ms' : `${Math.max(...blocks).toFixed(0)} ms`;
}

async function measureStart(title: string, address: string): Promise<void> {
  const times = [];
  for (let round = 0; round < 5; round++) {
    const { page, firstCommandMs } = await visit(address);
    times.push(firstCommandMs);
    await page.close();
  }
  console.log(`first command, ${title}: ${median(times).toFixed(0)} ms after the click (goal: under 2000)`);
}

async function measureSize(): Promise<void> {
  const { page } = await visit(server.address, withoutAdvanceLoading);
  await page.close();
  const sizes = new Map(server.requests.map(({ path, bytes }) => [/([^/]*?)(?:-\w+\.js)?$/.exec(path)![1], bytes]));
  const total = [...sizes.values()].reduce((sum, bytes) => sum + bytes);
  console.log(`loaded until the first command, with gzip: ${megabytes(total)} (goal: at most 1.5)`);
  console.log(`  ${[...sizes].map(([name, bytes]) => `${name || 'index'} ${Math.round(bytes / 1000)} KB`).join(', ')}`);
  console.log(`kafka-lab.html: ${megabytes(statSync(join(site, 'kafka-lab.html')).size)}`);
}

/** Runs the lines in turn in both places. The first round only warms up, unless it is the only one. */
async function compare(page: Page, rounds: number, lines: string[]): Promise<void> {
  const times = lines.map(() => ({ inPage: [] as number[], onCommandLine: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    for (const [index, line] of lines.entries()) {
      const [inPage, onCommandLine] = [(await timeInPage(page, line)).ms, timeOnCommandLine(line)];
      if (round === 0 && rounds > 1) continue;
      times[index]!.inPage.push(inPage);
      times[index]!.onCommandLine.push(onCommandLine);
    }
  }
  for (const [index, { inPage, onCommandLine }] of times.entries()) {
    const [ours, theirs] = [median(inPage), median(onCommandLine)];
    const figures = `${ours.toFixed(0)} ms against ${theirs.toFixed(0)} ms, ratio ${(ours / theirs).toFixed(2)}`;
    console.log(`  ${lines[index]}: ${figures}`);
  }
}

async function measureCommands(): Promise<void> {
  const { page } = await visit(server.address);
  console.log(`longest block of the page during the start: ${await longestBlock(page)}`);
  const everyday = ['kafka-topics SERVER --describe', 'kafka-lab status', 'kafka-lab broker stop 2'];
  const create = (topic: string, partitions: number) =>
    `kafka-topics SERVER --create --topic ${topic} --partitions ${partitions} --replication-factor 3`;
  const init = 'kafka-lab init --force --seed 1 --clock script';
  console.log('3 partitions, in the page against the command line (goal for warm commands: a ratio of at most 1)');
  await compare(page, 1, [init, create('orders', 3)]);
  await compare(page, 10, [...everyday, 'kafka-lab broker start 2', 'kafka-lab produce orders value']);
  await longestBlock(page);
  console.log('10,000 partitions');
  // Kafka refuses to create them in one request.
  await compare(page, 1, [init, create('orders', 5000), create('payments', 5000)]);
  await compare(page, 4, [...everyday, 'kafka-lab broker start 2']);
  console.log(`longest block of the page with 10,000 partitions: ${await longestBlock(page)}`);
}

try {
  await measureSize();
  await measureStart('from a server on this computer', server.address);
  await measureStart('from the single file', pathToFileURL(join(site, 'kafka-lab.html')).href);
  await measureCommands();
} finally {
  await browser.close();
  server.close();
  rmSync(work, { recursive: true });
}
