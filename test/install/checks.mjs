// What must work after an installation. Each check throws if it fails.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withSimulatedClock } from '../readmeStory.mjs';

const readme = readFileSync(join(import.meta.dirname, '..', '..', 'README.md'), 'utf8');
const [beforeSnapshotTest, fromSnapshotTest] = readme.split(/^### A snapshot test$/m);
const storyLines = [...beforeSnapshotTest.matchAll(/^```console\n(.*?)^```/gms)].flatMap(([, block]) =>
  block.trimEnd().split('\n'),
);
const withoutTrailingSpaces = (text) => text.replace(/[ \t]+$/gm, '').trimEnd();

/** Runs the README's first example. @param exec a command that starts a program with the project's packages */
export function checkStory(computer, exec = '') {
  const commands = storyLines.filter((line) => line.startsWith('$ ')).map((line) => line.slice(2));
  const expected = storyLines.filter((line) => !line.startsWith('$ ')).join('\n');
  assert.match(expected, /UNCLEAN/);
  // The first line makes an empty folder. Later checks need the cluster in the project's folder.
  const inProject = commands.filter((line) => !line.startsWith('mkdir -p '));
  writeFileSync(join(computer.project, 'story.sh'), inProject.map(withSimulatedClock).join('\n'));
  const output = computer.run(`PATH="$PWD/node_modules/.bin:$PATH" ${exec} bash -e story.sh`);
  assert.equal(withoutTrailingSpaces(output), withoutTrailingSpaces(expected));
}

/** Uses the API from an ES module and from CommonJS. */
export function checkImports(computer, exec = '') {
  const body = `createCluster({ seed: 7 }).then(async (cluster) => {
    const { stdout } = await cluster.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders');
    process.stdout.write(stdout);
    await cluster.close();
  });`;
  const programs = {
    'api.mjs': `import { createCluster } from 'kafka-lab';\n${body}`,
    'api.cjs': `const { createCluster } = require('kafka-lab');\n${body}`,
  };
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(computer.project, name), text);
    assert.equal(computer.run(`${exec} node ${name}`), 'Created topic orders.\n');
  }
}

/** Runs the README's snapshot test twice: the first run writes the snapshot, and the second compares with it. */
export function checkSnapshotTest(computer) {
  writeFileSync(join(computer.project, 'failover.test.mjs'), /^```js\n(.*?)^```/ms.exec(fromSnapshotTest)[1]);
  assert.match(computer.run('CI= npx vitest run --update'), /1 written/);
  assert.match(computer.run('cat __snapshots__/*'), /Leader: 2/);
  assert.match(computer.run('CI=true npx vitest run'), /1 passed/);
}

/** Damages the addons of a local installation, and runs the command that the error message names. */
export function checkRepair(computer) {
  computer.run('for addon in node_modules/kafka-lab/dist/sqlite/*; do echo damaged > "$addon"; done');
  const message = computer.run('! node_modules/.bin/kafka-lab status');
  const [, command] = /^Cannot load .* Repair it: (.*)\n$/.exec(message) ?? assert.fail(message);
  assert.match(computer.run(command), /SQLite is installed/);
}
