import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import * as commander from 'commander';
import { build } from 'esbuild';
import { beforeAll, expect, test } from 'vitest';
import { socketFiles } from '../../scripts/site/socketFiles.mjs';
import type { answerCall } from '../../src/commands';
import { currentHost } from '../../src/host/host';
import { memoryHost } from './memoryHost';

// The commands are bundled for a browser, and run on a host in memory without Node's globals.

const projectFolder = resolve(import.meta.dirname, '../..');
const nodeGlobals = ['Buffer', 'process', 'global', 'setImmediate', '__dirname', '__filename'];
const packageFiles = new Map(
  ['labs', 'logs', 'explain']
    .flatMap((folder) =>
      readdirSync(join(projectFolder, 'fixtures', folder), { withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map(({ name }) => `fixtures/${folder}/${name}`),
    )
    .concat('package.json')
    .map((name) => [name, readFileSync(join(projectFolder, name))]),
);

interface Bundle {
  answerCall: typeof answerCall;
  useHost(host: unknown): void;
}

let bundledFiles: string[];
/** The same bundle twice: without Node's globals, and with them. */
let bundle: Bundle;
let bundleInNode: Bundle;

beforeAll(async () => {
  const isSocketFile = (path: string) =>
    socketFiles.some((each) => path === `src/${each}.ts` || path.startsWith(`src/${each}/`));
  // For this platform, an import of one of Node's modules is an error.
  const { outputFiles, metafile } = await build({
    stdin: {
      contents: "export { answerCall } from './src/commands'; export { useHost } from './src/host/host';",
      resolveDir: projectFolder,
    },
    absWorkingDir: projectFolder,
    platform: 'browser',
    format: 'cjs',
    bundle: true,
    write: false,
    metafile: true,
    // commander imports Node's modules itself. cli-table3 works without its optional colours.
    external: ['commander', '@colors/colors'],
    plugins: [
      {
        name: 'without-sockets',
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) =>
            isSocketFile(relative(projectFolder, path)) ? { contents: 'module.exports = {};' } : undefined,
          ),
      },
    ],
  });
  bundledFiles = Object.keys(metafile.inputs);
  const require = (name: string) => (name === 'commander' ? commander : expect.fail(`There is no module ${name}`));
  const load = (hiddenGlobals: string[]) => {
    const module = { exports: {} };
    new Function('module', 'require', ...hiddenGlobals, outputFiles[0]!.text)(module, require);
    return module.exports as Bundle;
  };
  bundle = load(nodeGlobals);
  bundleInNode = load([]);
  bundleInNode.useHost(currentHost());
});

/** Runs a line, whose words contain no spaces. Returns its output and exit code. */
async function run(answer: typeof answerCall, folder: string, line: string, input = '') {
  const [name, ...argv] = line.replace('SERVER', '--bootstrap-server localhost:9092').split(' ');
  const { texts, exitCode } = await answer({
    folder,
    home: '',
    name: name!,
    argv,
    input: new TextEncoder().encode(input),
  });
  return { line, output: texts.map(({ text }) => text).join(''), exitCode };
}

function inMemory(folder = '/work') {
  bundle.useHost(memoryHost(folder, packageFiles));
  return (line: string, input?: string) => run(bundle.answerCall, folder, line, input);
}

test('the bundle has the commands, but not the host for Node', () => {
  expect(bundledFiles).toEqual(
    expect.arrayContaining(['src/kafka/tools/topics/run.ts', 'src/features/labs/sandbox.ts']),
  );
  expect(bundledFiles.filter((path) => /host\/(?:node|loader|repair)\/|better-sqlite3|inquirer/.test(path))).toEqual(
    [],
  );
});

test('a learner passes the first step of a lab', async () => {
  const type = inMemory();
  expect(await type('kafka-lab lab start 1')).toMatchObject({ exitCode: 0 });
  expect(await type('kafka-lab lab check')).toMatchObject({ exitCode: 1 });
  await type('kafka-topics SERVER --create --topic orders --replica-assignment 1:2:3,2:3:1,3:1:2');
  expect(await type('kafka-lab lab check')).toMatchObject({ exitCode: 0 });
});

test('a whole lab prints what its text says', async () => {
  const lab = '/package/fixtures/labs/03-partitions-and-keys.md';
  expect(await inMemory()(`kafka-lab lab lint ${lab}`)).toMatchObject({ output: `ok ${lab}\n`, exitCode: 0 });
});

test.each(['2.8-zk', '4.3-kraft'])('commands print the same as with Node in %s', async (profile) => {
  const folder = mkdtempSync(join(tmpdir(), 'host-'));
  const type = inMemory(folder);
  for (const line of [
    `kafka-lab init --profile ${profile} --brokers 3 --seed 1`,
    'kafka-topics SERVER --create --topic a --partitions 1 --replication-factor 3',
    ...['none', 'gzip', 'snappy', 'lz4', 'zstd'].map(
      (codec) => `kafka-console-producer SERVER --topic a --compression-codec ${codec} --property parse.key=true`,
    ),
    'kafka-console-consumer SERVER --topic a --group g --from-beginning --max-messages 10 --property print.key=true',
    'kafka-consumer-groups SERVER --describe --group g',
    'kafka-configs SERVER --alter --entity-type users --entity-name u --add-config SCRAM-SHA-256=[password=p]',
    'kafka-dump-log --files /var/kafka/data-1/a-0/00000000000000000000.log --print-data-log',
    'kafka-lab snapshot save s',
    'kafka-lab broker kill 2',
    'kafka-lab clock advance 1m',
    'kafka-lab log 1',
    'kafka-lab explain a-0',
    'kafka-lab rehearse lose 1',
    'kafka-lab snapshot restore s',
    'kafka-lab export copy.db',
    'kafka-lab import copy.db --force',
    'kafka-lab undo',
    'kafka-lab status',
  ]) {
    const input = '열쇠\t값\nkey\tvalue\n';
    const withNode = await run(bundleInNode.answerCall, folder, line, input);
    expect.soft(withNode.exitCode, withNode.output).toBe(0);
    expect.soft(await type(line, input)).toEqual(withNode);
  }
});
