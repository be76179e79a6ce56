import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { projectFolder, Sandbox } from '../process/sandbox';
import { withSimulatedClock } from '../readmeStory.mjs';
import { linesOf, vitestTimeouts } from './pageExamples';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const { name, version, bin, files } = JSON.parse(readFileSync(join(projectFolder, 'package.json'), 'utf8'));
const included = files.filter((path) => !path.startsWith('!'));
const excluded = files.filter((path) => path.startsWith('!')).map((path) => `--exclude=${path.slice(1)}`);

/**
 * Replaces npm and npx, so that the test needs no registry and does not rebuild the checkout. It installs a copy of the
 * package's files. The long suite `install` tests real installations.
 */
const offlineNpm = `
checkout=$PWD
mkdir ~/clone; ln -s "$checkout/bin" ~/clone/bin; cd ~/clone
unpack() {
  test "$1" = ~/${name}-${version}.tgz && test -f "$1" || return 1
  mkdir -p "$2/${name}"
  tar -C "$checkout" -cf - ${excluded.join(' ')} package.json ${included.join(' ')} | tar -C "$2/${name}" -xf -
  ln -s "$checkout/node_modules" "$2/${name}/node_modules"
}
npx() { node_modules/.bin/"$@" ${vitestTimeouts}; }
npm() {
  case "$*" in
    ci | test) ;;
    start*) eval "$(bin/kafka-lab.cjs env)"; mkdir playground; cd playground; kafka-lab init --quiet ;;
    'init --yes') echo '{}' > package.json ;;
    'run package '*) [[ $PWD = ~/clone* ]] && touch "$3/${name}-${version}.tgz" ;;
    'install --global --prefix '*)
      unpack "$5" "$4/lib/node_modules"
      mkdir "$4/bin"
      ln -s "$4/lib/node_modules/${name}/${bin[name]}" "$4/bin/${name}" ;;
    'install --global '*)
      unpack "$3" ~/global/node_modules
      mkdir ~/bin
      ${Object.entries(bin)
        .map(([command, file]) => `ln -s ~/global/node_modules/${name}/${file} ~/bin/${command}`)
        .join('\n')} ;;
    'install --save-dev vitest '*)
      unpack "$4" node_modules
      mkdir node_modules/.bin
      ln -s "$checkout/node_modules/vitest" node_modules/vitest
      ln -s ../vitest/vitest.mjs node_modules/.bin/vitest ;;
    *) return 1 ;;
  esac
}`;

/** Runs the lines in a folder that stands for the clone, with a new home folder. Returns their output. */
function follow(homeName, lines) {
  const home = join(sandbox.folder, homeName);
  const script = ['set -e', 'mkdir ~', offlineNpm, ...lines].join('\n');
  const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', script], {
    cwd: projectFolder,
    env: { HOME: home, TMPDIR: sandbox.folder, PATH: `${home}/bin:${process.env.PATH}`, NO_COLOR: '1' },
    encoding: 'utf8',
  });
  expect({ stderr, status }).toEqual({ stderr: '', status: 0 });
  return stdout;
}

test.each(['README.md', 'README.ko.md'])('%s works from top to bottom', (page) => {
  const lines = linesOf(page).map(withSimulatedClock);
  const output = follow(page, lines);
  expect(output).toContain('Successfully completed leader election (UNCLEAN) for partitions orders-0');
  // Only the script has a profile with the ELR.
  expect(output.match(/Leader: \d(?=.*\tElr)/g)).toEqual(['Leader: 1', 'Leader: 2']);
  const snapshot = readFileSync(join(sandbox.folder, page, 'first-test/__snapshots__/failover.test.mjs.snap'), 'utf8');
  expect(snapshot).toContain('Leader: 2\tReplicas: 1,2,3\tIsr: 2,3');
});

test.each([
  ['global', /kafka-lab-app/],
  ['prefix', /^npm install --global ~/],
])('the %s installation of the guide works', (way, otherWay) => {
  const lines = linesOf('docs/guide/install.md').filter((line) => !otherWay.test(line) && !line.includes('repair.cjs'));
  const isTour = (line) => line.startsWith('kafka-lab tour');
  expect(follow(way, [...lines.filter((line) => !isTour(line)), ...lines.filter(isTour)])).toContain('Your turn');
});
