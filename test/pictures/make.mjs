// npm run pictures: makes the pictures of the site and of the terminals. It needs a build, chromium, tmux and a
// font with Hangul.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { writeSite } from '../../scripts/site/writeSite.mjs';
import { animation } from './animation.mjs';

const project = resolve(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-pictures-'));
const env = { ...process.env, KAFKA_LAB_HOME: join(folder, 'home') };
const tool = (name) => join(folder, name);
for (const name of ['kafka-lab', 'kafka-topics', 'kafka-leader-election'])
  symlinkSync(join(project, 'bin/kafka-lab.cjs'), tool(name));
const run = (line) => {
  const [name, ...argv] = line.split(' ');
  execFileSync(process.execPath, [tool(name), ...argv], { env });
};

run('kafka-lab init --seed 7 --clock script');
run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2');
run('kafka-lab produce orders tea milk bread rice --partition 0');
run('kafka-lab produce orders salt eggs --partition 2');
run('kafka-lab broker kill 1');
run('kafka-lab clock advance 20s');
run('kafka-lab produce orders tofu --partition 0');

await writeSite(join(folder, 'site'));
const executablePath = execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim();
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
const viewport = { width: 1366, height: 768 };
const page = await browser.newPage({ viewport, colorScheme: 'light', locale: 'en-US', reducedMotion: 'reduce' });
await page.goto(pathToFileURL(join(folder, 'site/kafka-lab.html')).href);
const typeIntoPage = async (line) => {
  await page.locator('.site-terminal-screen:is([data-state="prompt"], [data-state="reading"]) textarea').focus();
  await page.keyboard.type(`${line}\n`);
  await page.waitForTimeout(3000);
};
// The first step of the lab about a slow follower, after its commands.
await typeIntoPage('kafka-lab lab start 6');
await page.getByRole('button', { name: 'Begin the lab' }).click();
await page.locator('.site-choice').first().click();
await page.locator('.site-answer').waitFor();
await typeIntoPage('clear');
await typeIntoPage('kafka-lab fault slow-follower 3');
await typeIntoPage('kafka-lab produce orders one two --acks 1');
await page.mouse.move(0, 0);
await page.locator('.site-guide-text').evaluate((text) => text.scrollTo(0, 0));
await page.screenshot({ path: join(project, 'docs/guide/pictures/site.png') });

const tmux = (...argv) => execFileSync('tmux', ['-u', '-L', 'kafka-lab-pictures', ...argv], { env, encoding: 'utf8' });
const path = `PATH=${folder}:$PATH`;
const type = async (line) => {
  tmux('send-keys', '-t', '0.0', line, 'Enter');
  await page.waitForTimeout(1500);
};

// A shell at the top, and kafka-lab watch below.
await openTerminal(110, 38, 'KAFKA_LAB_NO_HINTS=1');
tmux('split-window', '-l', '24', '-c', folder, `${path} kafka-lab watch`);
await type('kafka-lab broker start 1');
await type('kafka-lab broker kill 3');
await type('kafka-lab clock advance 20s');
await type('kafka-topics --bootstrap-server localhost:9092 --describe --topic orders | cut -f 2-');
await photographTerminal('terminal.png', ['0.0', '0.1']);

const orders = '--bootstrap-server localhost:9094 --topic orders';
for (const [name, locale] of [
  ['loss.svg', 'C.UTF-8'],
  ['loss.ko.svg', 'ko_KR.UTF-8'],
]) {
  run('kafka-lab init --profile 2.8-zk --clock manual --force');
  run(`kafka-topics ${orders} --create --replica-assignment 1:2:3`);
  run('kafka-lab broker stop 3');
  await openTerminal(80, 24, `LC_ALL= LANG=${locale}`);
  const frames = [];
  for (const lines of [
    ['kafka-lab produce orders paid --acks all'],
    ['kafka-lab broker stop 2 1'],
    ['kafka-lab broker start 3'],
    [`kafka-leader-election ${orders} \\`, '  --partition 0 --election-type unclean'],
    ['kafka-lab undo'],
    ['kafka-lab broker start 1 2'],
  ]) {
    await type('clear');
    for (const line of lines) await type(line);
    frames.push(tmux('capture-pane', '-e', '-p'));
  }
  tmux('kill-server');
  writeFileSync(join(project, 'docs/guide/pictures', name), animation(frames.map(asHtml)));
}
await browser.close();
rmSync(folder, { recursive: true });

async function openTerminal(columns, rows, variables) {
  const shell = `${path} ${variables} PS1='$ ' bash --norc`;
  tmux('-f', '/dev/null', 'new-session', '-d', '-x', `${columns}`, '-y', `${rows}`, '-c', folder, shell);
  tmux('set', '-g', 'status', 'off');
  await type('clear');
}

/** Also closes the terminal. */
async function photographTerminal(name, paneNames) {
  const panes = paneNames.map((pane) => `<pre>${asHtml(tmux('capture-pane', '-e', '-p', '-t', pane))}</pre>`);
  tmux('kill-server');
  const style =
    'body{margin:0}div{background:#1d2430;color:#e6e6e6;display:inline-block}' +
    'pre{font:14px/1.35 "DejaVu Sans Mono",monospace;margin:0;padding:10px 14px}pre+pre{border-top:2px solid #4a5568}' +
    'i{font-style:normal;display:inline-block;width:2ch;text-align:center}';
  const screen = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  // A terminal gives a Hangul syllable two columns, but a font may not.
  const html = panes.join('').replace(/[가-힣]/g, '<i>$&</i>');
  await screen.setContent(`<style>${style}</style><div>${html}</div>`);
  await screen.locator('div').screenshot({ path: join(project, 'docs/guide/pictures', name) });
}

/** Converts text with ANSI escape sequences for colours and styles (SGR codes) to HTML. */
function asHtml(text) {
  const styles = {
    1: 'font-weight:bold',
    2: 'opacity:.6',
    7: 'background:#e6e6e6;color:#1d2430',
    31: 'color:#ff7b72',
    32: 'color:#7ee787',
    33: 'color:#f2cc60',
    36: 'color:#79c0ff',
  };
  const activeCodes = new Set();
  const escaped = text.trimEnd().replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return escaped
    .split(/\u001b\[([\d;]*)m/)
    .map((part, index) => {
      if (index % 2 === 0)
        return `<span style="${[...activeCodes].map((code) => styles[code] ?? '').join(';')}">${part}</span>`;
      // Code 0 ends all styles, 22 ends bold and dim, 39 ends the colour, and 27 ends reverse video.
      for (const code of part.split(';').map(Number)) {
        if (code === 0) activeCodes.clear();
        else if (code === 22) for (const each of [1, 2]) activeCodes.delete(each);
        else if (code === 39) for (const each of [31, 32, 33, 36]) activeCodes.delete(each);
        else if (code === 27) activeCodes.delete(7);
        else activeCodes.add(code);
      }
      return '';
    })
    .join('');
}
