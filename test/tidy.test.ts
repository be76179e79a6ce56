import { readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { socketFiles } from '../scripts/site/socketFiles.mjs';
import { profiles } from '../src/base/profiles/profiles';
import { tools } from '../src/kafka/tools/registry';
import { isolatedTests } from '../vitest.config.mts';
import { projectFolder } from './process/sandbox';
import { namesIn, pathsBelow } from './projectFiles';

/** The groups of src. A group may import only from groups on earlier lines. */
const layers = [['base'], ['sim'], ['host'], ['storage', 'kafka'], ['features'], ['cli'], ['entry'], ['site']];

/** The groups of src/features. A group may import only from earlier ones. */
const featureGroups = ['common', 'otherClusters', 'views', 'operations', 'advice', 'course', 'waysIn'];

/** The parts of store that deal with files as a whole. Code reads a cluster through model/storedCluster. */
const clusterFiles = ['store/clusterFile', 'store/fileSummary'].map((part) => `storage/${part}`);

const inSim = (...places: string[]) => places.map((place) => `sim/${place}`);
const inBase = (...places: string[]) => places.map((place) => `base/${place}`);

const kafkaBasics = inBase('jvm', 'profiles', 'protocol');

/** What every command of kafka-lab may use. It reads the whole simulation, but only the names of Kafka's tools. */
const forCommands = [
  'base',
  'sim',
  'host',
  'storage/files',
  'storage/locations',
  'storage/sessions',
  ...clusterFiles,
  'kafka/tools/registry',
  'features/common/activity',
  'features/common/command',
  'features/common/checks',
  'features/common/findings',
  'features/common/harm',
  'features/common/obstacles',
];

/**
 * What each folder of src may import (see ARCHITECTURE.md): a group, a folder or a file. Every folder may
 * import the files that lie directly in base.
 */
const allowedImports: Readonly<Record<string, readonly string[]>> = {
  base: [],
  'base/jvm': [],
  'base/profiles': ['base/jvm/javaTrim', 'base/text/shell'],
  'base/protocol': [],
  'base/secrets': inBase('jvm', 'profiles', 'text/userText'),
  'base/text': ['base/jvm'],

  'sim/model': [...kafkaBasics, ...inBase('text/phrase', 'text/shell')],
  'sim/rules': [...kafkaBasics, 'sim/model'],
  'sim/log': [...kafkaBasics, ...inSim('model', 'rules')],
  'sim/cluster': [...kafkaBasics, ...inBase('secrets', 'text/phrase', 'text/shell'), ...inSim('log', 'model', 'rules')],
  'sim/coordinators': [...kafkaBasics, ...inSim('cluster', 'log', 'model', 'rules')],
  'sim/broker': [...kafkaBasics, ...inSim('cluster', 'coordinators', 'log', 'model', 'rules')],
  'sim/zookeeper': [...inBase('jvm/limit', 'profiles', 'protocol'), ...inSim('broker/host', 'cluster', 'model')],
  'sim/timers': [
    ...inBase('profiles', 'protocol'),
    'sim/broker/refusedBatches',
    'sim/operations/schedule',
    ...inSim('broker/forwardRequest', 'cluster', 'coordinators', 'log', 'model', 'rules'),
  ],
  'sim/operations': ['base', ...inSim('cluster', 'coordinators', 'log', 'model', 'rules')],
  'sim/story': ['base/text', 'sim/model'],
  'sim/metrics': [
    ...inBase('profiles', 'protocol/fields', 'protocol/timestamp', 'text/korean'),
    ...inSim('cluster', 'log', 'model', 'rules'),
  ],
  'sim/nodeLogs': [
    ...kafkaBasics,
    ...inBase('secrets', 'text/visible'),
    ...inSim('cluster', 'coordinators', 'log', 'model', 'rules'),
  ],

  host: inBase('jvm', 'text'),

  'storage/store': [
    ...kafkaBasics,
    ...inBase('secrets', 'text/phrase'),
    ...inSim('cluster/controllers', 'log', 'model', 'rules', 'story'),
    'host',
  ],
  'storage/locations': ['base/text', 'host', ...clusterFiles],
  'storage/sessions': [
    'storage/locations',
    ...inBase('jvm', 'profiles', 'secrets', 'text'),
    ...inSim('broker', 'cluster', 'coordinators/internalTopics', 'metrics', 'model', 'story', 'timers', 'zookeeper'),
    'host',
    ...clusterFiles,
    'storage/store/connection',
    'storage/store/heldFile',
    'storage/store/sqliteStore',
  ],
  'storage/files': [
    'storage/locations',
    ...inBase('jvm', 'profiles', 'text'),
    ...inSim('cluster', 'model'),
    'host',
    'storage/sessions',
    ...clusterFiles,
    'storage/store/database',
    'storage/store/privateData',
    'storage/store/snapshotPaths',
    'storage/store/sqliteStore',
    'storage/store/storedRecords',
    'storage/store/wholeCopy',
  ],

  'kafka/parsing': inBase('jvm', 'profiles/releases'),
  // Kafka's clients cannot read the cluster's state. They may import only logic that the real clients contain too.
  'kafka/clients': [
    'base',
    ...inSim('zookeeper/zooKeeper', 'cluster/placement', 'cluster/scram', 'cluster/zookeeper/assignments'),
    ...inSim('model/time', 'model/topicNames'),
  ],
  // Kafka's tools use clients, and read some file formats themselves.
  'kafka/tools': [
    'base',
    'kafka/clients',
    'kafka/parsing',
    ...inSim('broker/disks', 'coordinators/groupRecords', 'metrics', 'zookeeper/zooKeeper'),
    ...inSim('cluster/configs', 'cluster/placement', 'cluster/scram', 'cluster/zookeeper/reassignmentZnode'),
    ...inSim('model/listeners', 'model/time', 'model/topicNames'),
  ],

  'features/common/activity': ['base', 'host', 'storage/files', 'storage/locations'],
  'features/common/checks': forCommands,
  'features/common/command': [
    ...forCommands,
    'kafka/tools/tool',
    'kafka/tools/readToolCall',
    'kafka/parsing/parseOutcome',
    'kafka/parsing/reading',
    'kafka/clients/environment',
    'kafka/clients/versions',
  ],
  'features/common/commandsOnPath': forCommands,
  'features/common/findings': forCommands,
  'features/common/harm': forCommands,
  'features/common/obstacles': ['base', 'sim'],
  'features/common/wire': [
    'host/process/wallClock',
    'host/node/sockets',
    ...inBase('profiles', 'protocol', 'text/phrase'),
    ...inSim('broker', 'cluster', 'coordinators', 'model'),
    'storage/sessions/runningMembers',
  ],

  'features/otherClusters/compose': forCommands,
  'features/otherClusters/composeAdvice': [
    ...forCommands,
    'features/otherClusters/compose/images',
    'features/otherClusters/compose/startChecks',
  ],
  'features/otherClusters/copies': [...forCommands, 'features/common/wire/brokerConnection'],

  'features/views/changes': [...forCommands, 'features/views/description'],
  'features/views/description': [...forCommands, 'features/otherClusters/composeAdvice'],
  'features/views/events': [...forCommands, 'features/views/status'],
  'features/views/ledger': [...forCommands, 'features/views/status'],
  'features/views/logs': forCommands,
  'features/views/metadata': forCommands,
  'features/views/metrics': [...forCommands, 'features/views/status'],
  'features/views/picture': [
    ...forCommands,
    'features/views/description',
    'features/views/status',
    'features/views/picture/cspHeader',
    'features/views/picture/server',
  ],
  'features/views/picture/cspHeader': [],
  'features/views/picture/page': ['base/text', 'sim/story/basicEvents', 'features/views/picture'],
  // The web server does not know the page's content, and the page runs in a browser.
  'features/views/picture/server': [
    'host/node/sockets',
    ...inBase('text/korean/sentences', 'text/phrase'),
    'features/views/picture/cspHeader',
  ],
  'features/views/replication': forCommands,
  'features/views/status': [...forCommands, 'features/views/description', 'features/otherClusters/composeAdvice'],
  'features/views/verify': forCommands,
  'features/views/watch': [...forCommands, 'features/views/description', 'features/views/status'],

  'features/operations/clock': [...forCommands, 'features/views/status'],
  'features/operations/docker': [
    ...forCommands,
    'features/otherClusters/compose',
    'features/views/changes',
    'features/views/logs',
  ],
  'features/operations/faults': forCommands,
  'features/operations/migration': forCommands,
  'features/operations/nodes': [...forCommands, 'features/views/status'],
  'features/operations/produce': [...forCommands, 'kafka/clients'],
  'features/operations/replication': forCommands,
  'features/operations/servers': [...forCommands, 'features/views/logs', 'kafka/tools/servers/servers'],
  'features/operations/setup': [
    ...forCommands,
    'features/otherClusters/compose',
    'features/otherClusters/copies',
    'features/common/commandsOnPath',
    'features/operations/snapshots',
  ],
  'features/operations/snapshots': [...forCommands, 'features/otherClusters/compose'],
  'features/operations/undo': forCommands,

  'features/advice/explain': [
    ...forCommands,
    'features/operations/faults/schedule',
    'features/otherClusters/composeAdvice',
    'features/views/description',
    'features/views/status',
    'kafka/clients/exceptionFacts',
    'kafka/tools/run-class/versions',
    'kafka/tools/storage',
  ],
  'features/advice/rehearse': [...forCommands, 'features/operations/faults/schedule'],
  'features/advice/slips': [...forCommands, 'features/advice/explain', 'kafka/clients', 'kafka/parsing', 'kafka/tools'],
  'features/advice/tolerance': [...forCommands, 'features/advice/rehearse/layout', 'features/operations/setup/init'],

  'features/course/drillLinks': [...forCommands, 'features/course/drills', 'features/course/share'],
  'features/course/drills': [...forCommands, 'features/course/labs', 'kafka/clients'],
  'features/course/practice': [
    ...forCommands,
    'features/course/drills/incident',
    'features/course/labs',
    'kafka/tools/console-producer/versions',
  ],
  'features/course/learn': [
    ...forCommands,
    'features/common/commandsOnPath',
    'features/course/drills',
    'features/course/labs',
    'features/course/practice',
  ],
  'features/course/exams': [
    'features/course/learn/workElsewhere',
    ...forCommands,
    'features/course/practice/round',
    'features/course/drills',
    'features/course/labs',
  ],
  'features/course/labs': [
    ...forCommands,
    'features/common/wire/brokerConnection',
    'features/operations/servers/brokerLogs',
    'features/operations/snapshots/transfer',
    'storage/store/keptFile',
  ],
  'features/course/share': [
    ...forCommands,
    'features/otherClusters/compose',
    'features/operations/docker/commandLine',
    'features/course/labs/catalog/labCatalog',
    'features/operations/setup/init',
  ],
  'features/course/tour': [...forCommands, 'features/common/commandsOnPath'],

  // The API for tests runs commands, and serves their cluster.
  'features/waysIn/api': [
    ...forCommands,
    'features/operations/docker/clusterKind',
    'features/common/commandsOnPath',
    'storage/store',
    'features/waysIn/serve/wireServer',
    'features/common/wire',
  ],
  'features/waysIn/completion': [
    ...inBase('profiles', 'text/commandNames', 'text/phrase', 'text/powerShell'),
    ...inSim('cluster', 'coordinators', 'model'),
  ],
  'features/waysIn/completion/commandLine': [
    ...forCommands,
    'features/waysIn/completion',
    'features/course/labs/catalog/labCatalog',
    'features/common/commandsOnPath',
  ],
  'features/waysIn/completion/drillWords': [...forCommands, 'features/waysIn/completion', 'features/course/drills'],
  'features/waysIn/completion/inRound': [...forCommands, 'features/waysIn/completion', 'features/course/practice'],
  'features/waysIn/scripts': [
    ...forCommands,
    'kafka/tools/readToolCall',
    'features/common/commandsOnPath',
    'features/course/labs',
    'features/course/share',
    'features/waysIn/api',
    'storage/store/keptFile',
    'features/views/changes',
    'features/views/description',
  ],
  'features/waysIn/scripts/recording': [
    ...forCommands,
    'features/course/labs',
    'features/waysIn/api',
    'features/waysIn/completion',
    'features/waysIn/scripts',
    'features/waysIn/shell',
  ],
  'features/waysIn/serve': [
    ...forCommands,
    'features/advice/explain/glossary/entries',
    'features/advice/explain/hints/notices',
    'features/views/metrics',
    'features/common/wire',
  ],
  'features/waysIn/shell': [
    ...forCommands,
    'features/waysIn/completion',
    'features/operations/docker',
    'features/operations/servers/brokerLogs',
    'features/course/labs',
    'features/common/commandsOnPath',
    'features/course/practice',
    'features/course/learn/workElsewhere',
  ],

  // Besides the features, the definitions of commands need only the names and limits of values.
  cli: [
    'base',
    'features',
    'host/interfaces',
    'host/host',
    'host/paths',
    'kafka/tools/registry',
    'storage/files/snapshots',
    ...inSim('model', 'cluster/newNodes', 'nodeLogs/templates', 'nodeLogs/texts', 'operations'),
  ],

  entry: ['base', 'sim', 'host', 'storage', 'kafka', 'features', 'cli'],

  // The browser version is an entry point, like entry/main.
  site: ['base', 'sim', 'host', 'storage', 'kafka', 'features', 'cli', 'entry/commands'],
};

/** Code that may check the mode (KRaft or ZooKeeper): profiles define it, and the controllers implement it. */
const mayCheckMode = ['base/profiles', ...inSim('cluster/controllers', 'cluster/kraft', 'cluster/zookeeper')];

/** The build starts from these files, so no other file imports them. */
const entryPoints = [
  'entry/main',
  'features/waysIn/api/entry',
  'features/views/picture/page/page',
  'host/loader/libraryLoader',
  'host/loader/loader',
  'host/repair/repair',
  'site/page/start',
  'site/worker/main',
];

interface TextFile {
  /** From src. */
  readonly path: string;
  readonly text: string;
}

interface SourceFile extends TextFile {
  readonly folder: string;
  /** Without comments and strings. */
  readonly code: string;
}

const files: readonly SourceFile[] = pathsBelow(join(projectFolder, 'src'))
  .filter((path) => /\.tsx?$/.test(path))
  .map((path) => {
    const text = readFileSync(join(projectFolder, 'src', path), 'utf8');
    return { path, folder: folderOf(path), text, code: withoutCommentsAndStrings(text) };
  });

/** Their paths start in src too. */
const testFiles = pathsBelow(join(projectFolder, 'test'))
  .filter((path) => /\.(?:ts|mjs|java)$/.test(path))
  .map((path) => ({ path: `../test/${path}`, text: readFileSync(join(projectFolder, 'test', path), 'utf8') }));

const imports = files.flatMap(({ path, text }) =>
  importsOf(path, text).map((target) => ({ path: path.replace(/\.tsx?$/, ''), target })),
);

describe('the folders of src', () => {
  test('are nine groups, and a group imports only from the groups below it', () => {
    const groups = namesIn(join(projectFolder, 'src'));
    expect(groups.sort()).toEqual(layers.flat().sort());
    const groupOf = (path: string) => path.split('/')[0]!;
    const below = (path: string) =>
      layers
        .slice(
          0,
          layers.findIndex((layer) => layer.includes(groupOf(path))),
        )
        .flat();
    const wrong = imports.filter(
      ({ path, target }) => groupOf(path) !== 'site' && !isIn(target, [groupOf(path), ...below(path)]),
    );
    expect(wrong.map(({ path, target }) => `${path} -> ${target}`)).toEqual([]);
  });

  test('of features are grouped, also in test, and a group imports only from earlier groups', () => {
    for (const top of ['src', 'test'])
      expect(namesIn(join(projectFolder, top, 'features')).sort()).toEqual([...featureGroups].sort());
    const rankOf = (path: string) => featureGroups.findIndex((group) => isIn(path, [`features/${group}`]));
    const backwards = imports
      .filter(({ path, target }) => isIn(path, ['features']) && rankOf(target) > rankOf(path))
      .map(({ path, target }) => `${path} -> ${target}`.replaceAll('features/', ''));
    expect(backwards).toEqual([]);
  });

  test('import only what the table allows', () => {
    expect(files.filter(({ folder }) => !allowedImports[folder]).map(({ path }) => path)).toEqual([]);
    const wrong = imports.filter(
      ({ path, target }) =>
        !['base', folderOf(path)].includes(folderOf(target)) && !isIn(target, allowedImports[folderOf(path)]!),
    );
    expect(wrong.map(({ path, target }) => `${path} -> ${target}`)).toEqual([]);
  });

  test('are all in docs/contributing/ARCHITECTURE.md', () => {
    const page = readFileSync(join(projectFolder, 'docs/contributing/ARCHITECTURE.md'), 'utf8');
    const isNamed = (folder: string) => page.includes(`\`${basename(folder)}\``);
    const folders = Object.keys(allowedImports).filter((folder) => folder.split('/').length <= 3);
    expect([...layers.flat(), ...featureGroups, ...folders].filter((folder) => !isNamed(folder))).toEqual([]);
  });

  test('no file imports itself through other files, also not for types', () => {
    expect(cycles(importGraph((path) => path))).toEqual([]);
  });

  test('no folder imports itself through other folders, also not for types', () => {
    expect(cycles(importGraph(folderOf))).toEqual([]);
  });

  test('only the controllers and profiles check whether the mode is kraft or zookeeper', () => {
    // The program of a container is no mode of the cluster.
    const withoutPrograms = (text: string) => text.replaceAll(/program\.kind [!=]== 'zookeeper'/g, '');
    const modeCheck = /[!=]==?\s*'(?:kraft|zookeeper)'|'(?:kraft|zookeeper)'\s*[!=]==?|case '(?:kraft|zookeeper)'/;
    expect(
      files
        .filter(({ path, text }) => !isIn(path, mayCheckMode) && modeCheck.test(withoutPrograms(text)))
        .map(({ path }) => path),
    ).toEqual([]);
  });

  test('host/shell cannot look up the current host: it reaches files only through its ShellSystem', () => {
    const ofCommand = 'currentCommand|changedInvocation|runWithInvocation|unseededRandom';
    const harmless = new RegExp(`^(?:type \\w+|${ofCommand}|maxInputBytes|readPackageFile|DiskFullError)$`);
    const withoutFiles = ['host/shell', 'host/interfaces', 'host/terminal/output', 'host/terminal/streams'];
    const hasNoFiles = (target: string) =>
      isIn(target, withoutFiles) ||
      /^(?:base\/(?!platform)|host\/process\/(?:exitCodes|docker|wallClock))/.test(target);
    const lookups = ({ path, text }: TextFile) =>
      [...text.matchAll(/^import (?:\{([^}]*)\})?[^']*'[^']+'|import\('[^']+'/gm)]
        .filter(([line]) => !importsOf(path, line).every(hasNoFiles))
        .flatMap(([line, names]) => names?.match(/\w[\w ]*\w/g) ?? [line])
        .filter((name) => !harmless.test(name));
    const text = "import { fileSystem } from '../host';\nimport { pathToOpen } from '../process/commandState';";
    expect(lookups({ path: 'host/shell/madeUp.ts', text })).toEqual(['fileSystem', 'pathToOpen']);
    expect(files.filter(({ path }) => isIn(path, ['host/shell'])).flatMap(lookups)).toEqual([]);
  });

  test('code outside the course asks for the properties of an activity, and never for its kind', () => {
    const asksForKind =
      /\b(?:activeLab|isDrillRunning|isPractising|hasSitting)\(|\b(?:drill|practice)LabId\b|activityKind(?!\])/;
    const mayAsk = ['storage', 'features/common/activity', 'features/course'];
    const asking = files.filter(({ path, code }) => !isIn(path, mayAsk) && asksForKind.test(code));
    expect(asking.map(({ path }) => path)).toEqual([]);
  });

  test('features, storage and cli get the invocation as an argument', () => {
    const isGivenIt = ({ path }: TextFile) => isIn(path, ['features', 'storage', 'cli']);
    expect(offenders(isGivenIt, /\b(?:currentCommand|innerCommand)\(/)).toEqual([]);
    // ARCHITECTURE.md names these exceptions.
    const mayAskHost = [
      'storage/locations',
      'storage/sessions/clientPlace',
      'features/common/activity',
      'features/common/command/hints',
      'features/course/labs/catalog/course',
      'features/course/learn/workElsewhere',
      'features/waysIn/shell',
    ];
    const asksHost = /\b(?:ambientVariable|isInnerCommand|isMoveOfDrill|exportAtPrompt)\(/;
    expect(offenders((file) => isGivenIt(file) && !isIn(file.path, mayAskHost), asksHost)).toEqual([]);
  });

  test('no module keeps a host or its files in a variable', () => {
    const keepsHost =
      /^(?:let|const) (?:\w+|\{[^}]*\}) = (?:currentHost|fileSystem)\(\)|^let \w+: (?:Host|FileSystem)\b/m;
    expect('const { files } = currentHost();').toMatch(keepsHost);
    expect(files.filter(({ code }) => keepsHost.test(code)).map(({ path }) => path)).toEqual([]);
  });

  test('a command of kafka-lab reads a properties file only through propertiesFile', () => {
    const parsing = files.filter(
      ({ path, code }) => isIn(path, ['features', 'cli']) && /\bparseProperties\(/.test(code),
    );
    expect(parsing.map(({ path }) => path).sort()).toEqual([
      'features/advice/explain/hints/hintFacts.ts',
      'features/common/command/arguments/propertiesFile.ts',
      'features/course/labs/operator/fileDamage.ts',
    ]);
  });

  test('only sim emits records', () => {
    expect(offenders(({ path }) => !isIn(path, ['sim']), /\bemit\(/)).toEqual([]);
  });

  test('cli only defines commands: it opens no cluster, and only cli.ts prints', () => {
    expect(offenders(({ folder }) => folder === 'cli', /\bcontext\.(?:open|withCluster|path|run\w+)\b/)).toEqual([]);
    const printing = /\bcontext\.(?:out|err|print)\b/;
    expect(offenders(({ folder, path }) => folder === 'cli' && path !== 'cli/cli.ts', printing)).toEqual([]);
  });

  test('a command line is read by readCall, and not by a pattern', () => {
    const typed = String.raw`\b(?:words|argv)`;
    const matchesOption = new RegExp(
      [
        String.raw`--.*\.(?:exec|test)\([\w.]*${typed}\.join\(`,
        String.raw`${typed}\.(?:includes|indexOf)\('--?(?!help|all'|dir')\w`,
        String.raw`${typed}\.some\(\(\w+\) => \w+\.startsWith\('--\w`,
        String.raw`\btext\.includes\('--\w`,
      ].join('|'),
    );
    for (const old of [
      "/(--bootstrap-server|--broker-list)[ =](\\S+)/.exec(words.join(' '))",
      "words[words.indexOf('--topic') + 1]",
      "cause.words.some((word) => word.startsWith('--replica-assignment'))",
      "text.includes('--alter')",
    ])
      expect(old).toMatch(matchesOption);
    const mayMatch = [
      // These repeat how an old release has read a command.
      'features/common/command/replays/olderEffects.ts',
      'features/course/drills/playing/moves.ts',
      // These read only commands that kafka-lab has written itself.
      'features/course/tour/tour.ts',
      // It only guesses whether a command needs a process of its own, before any parser is loaded.
      'features/waysIn/shell/toolCall.ts',
      // The script takes this word only as it stands.
      'features/operations/servers/startKafka.ts',
    ];
    const isChecked = ({ path }: SourceFile) => isIn(path, ['features']) && !mayMatch.includes(path);
    const found = files.filter((file) => isChecked(file) && matchesOption.test(file.text));
    expect(found.map(({ path }) => path)).toEqual([]);
  });

  test('only cli uses commander', () => {
    const users = files.filter(({ folder, text }) => folder !== 'cli' && text.includes("from 'commander'"));
    expect(users.map(({ path }) => path)).toEqual([]);
  });

  test('a tool imports no other tool', () => {
    const toolOf = (path: string) => /^kafka\/tools\/([^/]+)\//.exec(path)?.[1];
    const wrong = imports.filter(
      ({ path, target }) => toolOf(path) && toolOf(target) && toolOf(path) !== toolOf(target),
    );
    expect(wrong).toEqual([]);
  });

  test('only the host for Node, the entry point and the socket features use Node', () => {
    const mayUseNode = ['entry/main', 'host/node', 'host/loader', 'host/repair', ...socketFiles];
    const isPortable = ({ path }: SourceFile) => !isIn(path, mayUseNode);
    const nodeModule = /'(?:node:[a-z_/0-9]+|better-sqlite3|inquirer|\.[./\w]*\/(?:node|loader|repair)\/[/\w]+)'/;
    expect(files.filter((file) => isPortable(file) && nodeModule.test(file.text)).map(({ path }) => path)).toEqual([]);
    expect(offenders(isPortable, /(?<![.\w])process\.\w|\b(?:NodeJS|setImmediate|__dirname|__filename)\b/)).toEqual([]);
    expect(offenders(isPortable, /\bBuffer\b/)).toEqual([]);
  });

  test('only host opens sockets, files and programs, so that no code can go around a box', () => {
    const harmless = /^(?:type \w+|isIP|createSecureContext|rootCertificates)$/;
    const modules = 'node:(?:net|tls|http|dgram|dns|fs|child_process|worker_threads)|@platformatic/kafka';
    const opening = new RegExp(`^import (?!type)\\{?([^}']*)\\}? from '(?:${modules})`, 'gm');
    const usesIn = (text: string) =>
      [
        ...[...text.matchAll(opening)].flatMap(([, names]) => names!.split(',').map((name) => name.trim())),
        ...(text.match(/import\('(?:node:|@platformatic)|\bWebSocket\(/g) ?? []),
      ].filter((name) => name !== '' && !harmless.test(name) && !name.startsWith('type '));
    expect(usesIn("import { connect, isIP, type Socket } from 'node:net';")).toEqual(['connect']);
    const commandCode = files.filter(
      ({ path }) => !isIn(path, ['host', 'site', 'features/views/picture/page', 'features/waysIn/api']),
    );
    expect(commandCode.flatMap(({ path, text }) => usesIn(text).map((name) => `${path}: ${name}`))).toEqual([]);
  });

  test('only the entry points and host use the process, the wall clock and unseeded random numbers', () => {
    expect(
      offenders(
        ({ folder, path }) => !['entry', 'host', 'site'].includes(folder) && path !== 'features/waysIn/api/entry.ts',
        /\bDate\.now\b|\bnew Date\(\)|\bMath\.random\b|\bprocess\.|\bconsole\./,
      ),
    ).toEqual([]);
    // The page's animations run in a browser, without a host.
    expect(
      offenders(({ path }) => !isIn(path, ['host', 'site', 'features/views/picture/page']), /\bperformance\./),
    ).toEqual([]);
  });

  test('no code uses rmSync or cpSync, which have faults in some versions of Node (see host/node/removal)', () => {
    expect(offenders(() => true, /\b(?:rm|cp)Sync\b/)).toEqual([]);
  });

  test('only store contains SQL', () => {
    const inQuotes = /['"`]\s*(?:SELECT|INSERT|UPDATE|DELETE|CREATE|PRAGMA|WITH)\s/;
    expect(
      files
        .filter(({ path, text }) => !isIn(path, ['storage/store', 'host/browser/sqlite']) && inQuotes.test(text))
        .map(({ path }) => path),
    ).toEqual([]);
  });

  test('no code compares versions: each difference has a name in a profile', () => {
    const comparison =
      /(?:toolVersion|kafkaVersion|profile\.id)\s*[!=<>]==?|(?:[!=]==?\s*|case )'(?:2\.8|3\.9|4\.3)[^']*'/;
    expect(
      files.filter(({ folder, text }) => folder !== 'base/profiles' && comparison.test(text)).map(({ path }) => path),
    ).toEqual([]);
  });

  /** A release of Kafka or ZooKeeper, or the name of a profile, as a string in the code. */
  const versionLiteral = /'[2-4]\.\d+(?:[-. ][^']*)?'/g;
  // oldEffects.ts names the releases of kafka-lab itself.
  const mayNameVersions =
    /^(?:base\/(?:profiles\/|oldEffects)|kafka\/(?:parsing\/toolVersion|(?:clients|tools)\/(?:[^/]+\/)?versions)\.ts)/;
  const withoutComments = (text: string) => text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/[^\n]*/g, '');
  const versionsIn = (text: string) => withoutComments(text).match(versionLiteral)?.length ?? 0;

  test('only profiles and versions.ts files contain names of releases', () => {
    expect(versionsIn("const first = { '2.8': 1, '3.9.2': 2 }; // '4.3'")).toBe(2);
    const found = files.filter(({ path, text }) => !mayNameVersions.test(path) && versionsIn(text) > 0);
    expect(found.map(({ path }) => path)).toEqual([]);
  });

  test('the number and the commit of a release are written once', () => {
    const code = files.map(({ text }) => withoutComments(text)).join('\n');
    const written = Object.values(profiles).flatMap(({ kafkaVersion, commit }) => [kafkaVersion, commit]);
    expect([...new Set(written)].filter((each) => code.split(each).length !== 2)).toEqual([]);
  });

  test('a field of profiles that only tools or clients read belongs into their versions.ts', () => {
    const fields = [
      ...readFileSync(join(projectFolder, 'src/base/profiles/profile.ts'), 'utf8').matchAll(/^ {2}readonly (\w+)/gm),
    ].map((found) => found[1]!);
    expect(fields).toContain('kafkaVersion');
    const outside = files
      .filter(({ folder }) => folder !== 'base/profiles')
      .map(({ folder, text }) => ({ folder, words: new Set(withoutComments(text).match(/\w+/g)) }));
    const readersOf = (field: string) => outside.filter(({ words }) => words.has(field));
    const wrong = fields.filter((field) =>
      readersOf(field).every(({ folder }) => folder === 'kafka/tools' || folder === 'kafka/clients'),
    );
    expect(wrong).toEqual([]);
  });

  test('no function exists twice with the same code', () => {
    const places = new Map<string, string[]>();
    const functions = /^(?:export )?(?:async )?function\*? (\w+)[^(]*\([\s\S]*?\)(?:: [^{]+?)? \{\n([\s\S]*?)\n\}/gm;
    for (const { path, text } of files)
      for (const [, name, body] of withoutComments(text).matchAll(functions)) {
        const words = body!.replaceAll(/\s+/g, '');
        if (words.length > 40) places.set(words, [...(places.get(words) ?? []), `${path} ${name}`]);
      }
    expect([...places.values()].filter((each) => each.length > 1)).toEqual([]);
  });

  test('no code recognizes a failure by probing for a field: it uses isFailure or a Result', () => {
    const probe = /'(?:error\w*|exception\w*|fail\w*|thrown|problem|objection|refusal|\w+Reason|ok|value)' in \w/;
    const probing = files.filter(({ text }) => probe.test(withoutComments(text)));
    expect(probing.map(({ path }) => path)).toEqual(['base/protocol/errors.ts']);
  });

  test('files have specific names and named exports', () => {
    expect(files.filter(({ path }) => /util|helper|manager|index\.ts/i.test(path)).map(({ path }) => path)).toEqual([]);
    expect(offenders(() => true, /^export default|^export \*/m)).toEqual([]);
  });

  test('no doc comment directly follows another block comment', () => {
    expect(files.filter(({ text }) => /\*\/\n *\/\*\*/.test(text)).map(({ path }) => path)).toEqual([]);
  });

  test('every file and every export is used, and the search finds made-up dead code', () => {
    const madeUp = [
      { path: 'base/deadFile.ts', text: 'export type Dead = 1;' },
      // Many other files contain the word "cluster", but they do not import it from here.
      { path: 'base/deadExport.ts', text: 'export const used = 1;\nexport const cluster = 2;' },
      { path: 'entry/main.ts', text: "import { used } from '../base/deadExport';" },
    ];
    expect(deadCode([...files, ...madeUp])).toEqual(['base/deadFile.ts', 'base/deadExport.ts cluster']);
  });

  test('lines of src and test have at most 120 columns', () => {
    const wrong = [...files, ...testFiles].flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, index) => (line.length > 120 ? [`${path}:${index + 1}`] : [])),
    );
    expect(wrong).toEqual([]);
  });
});

test("only replaceUserFile replaces a user's file", () => {
  const below = (folder: string, names: string) => names.split(' ').map((name) => `${folder}/${name}.ts`);
  const inOwnFolders = [
    'features/course/learn/learnerHome.ts',
    ...below('features/advice', 'explain/diagnosis/trials rehearse/reassign'),
    ...below('features/common', 'commandsOnPath/programEnvironment'),
    ...below('features/course', 'exams/sitting practice/round/practiceFile practice/round/skippedOffers'),
    ...below('features/course/drills', 'playing/runningDrill scoring/replay scoring/results'),
    ...below('features/course/labs', 'attempt/damagedFiles attempt/labFolder operator/savedFiles commands/handIn'),
    ...below('features/course/labs', 'handIns/bestAttempt handIns/learnerId real/kafkaHome running/sandbox'),
    ...below('features/operations', 'docker/copy servers/brokerLogs servers/pendingServers servers/serverProcess'),
    ...below('features/common/command', 'cluster/lossTrial cluster/markedDirs scripts/testedScript'),
    ...below('features/waysIn', 'scripts/inBash scripts/recording/recorder serve/servedPorts'),
    ...below('site', 'paste/tryCopy'),
    ...below('storage', 'locations/clusterPaths locations/userFolder sessions/foregroundNodes store/oldFile'),
    ...below('storage/files', 'backups labProgress preparedFiles shellHistory stepRuns'),
  ];
  // These check first that the path is free, or that it has a cluster, an export or a generated file of kafka-lab.
  const onlyOwnFiles = [
    ...below('features', 'course/labs/attempt/packedLab operations/setup/kafkaHome'),
    ...below('features/waysIn', 'scripts/recording/lessonFile'),
    ...below('features/common/commandsOnPath', 'binScripts windowsScripts'),
    ...below('site', 'files/fileService'),
    ...below('storage', 'files/createCluster'),
  ];
  const replacing =
    /(?:fileSystem\(\)|\bfiles)\s*\.(?:write\((?![^;]*ifExists)|copy\(|rename\(|open\([^;]*'change')|\breplaceText\(/;
  const writers = files.filter(({ path, text }) => !isIn(path, ['host']) && replacing.test(text));
  expect(writers.map(({ path }) => path).sort()).toEqual(
    ['storage/files/userFile.ts', ...inOwnFolders, ...onlyOwnFiles].sort(),
  );
});

test('a test that measures the peak memory of its own process shares that process with no other file', () => {
  const measuring = testFiles
    .filter(({ text }) => /\b(?:maxRSS|peakMegabytes|memoryUsage)\b/.test(withoutCommentsAndStrings(text)))
    .map(({ path }) => path.replace('../', ''))
    .filter((path) => path.endsWith('.test.ts') && path !== 'test/tidy.test.ts');
  expect(measuring).toContain('test/property/oddArguments.full.test.ts');
  expect(isolatedTests).toEqual(expect.arrayContaining(measuring));
});

describe('every command', () => {
  const manifest = JSON.parse(readFileSync(join(projectFolder, 'package.json'), 'utf8')) as {
    bin: Record<string, string>;
  };
  test.each(['kafka-lab', ...Object.keys(tools)])('%s is an executable, also with .sh', (name) => {
    const launcher = `dist/bin/${name}.cjs`;
    expect(manifest.bin[name]).toBe(launcher);
    expect(manifest.bin[`${name}.sh`]).toBe(launcher);
  });

  test('every executable is a simulated tool, because it may hide a real one', () => {
    expect(
      Object.keys(manifest.bin)
        .map((name) => name.replace(/\.sh$/, ''))
        .filter((name) => name !== 'kafka-lab' && !(name in tools)),
    ).toEqual([]);
  });
});

/** The selected files whose code matches `pattern`, each as "path: matched text". */
function offenders(isSelected: (file: SourceFile) => boolean, pattern: RegExp): string[] {
  return files
    .filter((file) => isSelected(file) && pattern.test(file.code))
    .map((file) => `${file.path}: ${pattern.exec(file.code)?.[0]}`);
}

/** The files in src that a file imports, including imports of types. */
function importsOf(path: string, text: string): string[] {
  return [...text.matchAll(/(?:from |import[ (])'(\.[^']+)'/g)].map((match) =>
    relative('src', join('src', dirname(path), match[1]!)),
  );
}

/** Exported functions, classes and values, each with the text before it. */
function exportsOf({ path, text }: TextFile) {
  const found = text.matchAll(/^export (?:async )?(?:function\*?|const|(?:abstract )?class) (\w+)/gm);
  return Array.from(found, (each) => ({ path, name: each[1]!, before: text.slice(0, each.index) }));
}

/** Files that src does not import, and exports that it does not use. A file may export its own parts for a test. */
function deadCode(sources: readonly TextFile[]): string[] {
  const read = ({ path, text }: TextFile) => ({
    targets: new Set(importsOf(path, text)),
    words: text.replaceAll(/^ *(?:\/\/|\/?\*).*/gm, '').match(/\w+/g) as readonly string[],
  });
  const [inSrc, inTests] = [sources.map(read), testFiles.map(read)];
  return sources.flatMap((file, index) => {
    if (isIn(file.path, entryPoints) || file.path.endsWith('.d.ts')) return [];
    const target = file.path.replace(/\.tsx?$/, '');
    const users = inSrc.filter(({ targets }) => targets.has(target));
    if (users.length === 0) return [file.path];
    // The protocol's tables follow Kafka and may have unused entries.
    if (isIn(file.path, ['base/protocol'])) return [];
    const isTestedPart = (name: string) =>
      inSrc[index]!.words.filter((word) => word === name).length > 1 &&
      inTests.some(({ targets, words }) => targets.has(target) && words.includes(name));
    return exportsOf(file)
      .filter(({ name }) => !users.some(({ words }) => words.includes(name)) && !isTestedPart(name))
      .map(({ name }) => `${file.path} ${name}`);
  });
}

/** Whether the file is one of the places, or lies in one. */
function isIn(path: string, places: readonly string[]): boolean {
  return places.some((place) => path.replace(/\.tsx?$/, '') === place || path.startsWith(`${place}/`));
}

/** The row of `allowedImports` for a file. */
function folderOf(path: string): string {
  for (const names = path.replace(/\.tsx?$/, '').split('/'); names.length > 2; names.pop())
    if (names.join('/') in allowedImports) return names.join('/');
  const folders = path.split('/').slice(0, -1);
  return folders.slice(0, isIn(path, ['host', 'cli', 'site']) ? 1 : 2).join('/');
}

/** Maps each node to the nodes that it imports. `nameOf` returns the node of a file: its path or its folder. */
function importGraph(nameOf: (path: string) => string): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  for (const { path, target } of imports) {
    const [from, to] = [nameOf(path), nameOf(target)];
    if (from !== to) found.set(from, (found.get(from) ?? new Set<string>()).add(to));
  }
  return found;
}

/** The shortest path from each name back to itself, such as "a -> b -> a". Each cycle is listed once. */
function cycles(graph: ReadonlyMap<string, ReadonlySet<string>>): string[] {
  const found = new Map<string, string>();
  for (const start of graph.keys()) {
    const paths: string[][] = [[start]];
    const seen = new Set<string>();
    for (const path of paths) {
      for (const next of graph.get(path.at(-1)!) ?? []) {
        if (next === start) {
          const key = [...path].sort().join();
          if (!found.has(key)) found.set(key, [...path, start].join(' -> '));
          paths.length = 0;
          break;
        }
        if (seen.has(next)) continue;
        seen.add(next);
        paths.push([...path, next]);
      }
    }
  }
  return [...found.values()];
}

function withoutCommentsAndStrings(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\/|(^|\s)\/\/.*$|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/gm, '$1');
}

/** The files of code below `test` whose text matches. */
function testCodeMatching(pattern: RegExp): readonly string[] {
  return pathsBelow(join(projectFolder, 'test'))
    .filter((path) => /\.m?[jt]s$/.test(path))
    .filter((path) => pattern.test(readFileSync(join(projectFolder, 'test', path), 'utf8')));
}

test('tests start programs only with a time limit', () => {
  // A developer starts these programs, and watches them.
  const isDevelopersTool = /^(?:bench|changed|mutants|oracle|pictures)\/|^(?:longSuites|toolList)\.mjs$/;
  const importers = testCodeMatching(/^import (?!type)[^;]*'node:child_process'/m);
  expect(importers.filter((path) => !isDevelopersTool.test(path))).toEqual(['builtPackage.mjs', 'childProcess.mjs']);
});

// Node gives a program a socket as its input, and `bash -c` then reads ~/.bashrc unless another shell is around it.
test("no test lets bash read the developer's ~/.bashrc", () => {
  const readsBashrc = /'bash',\s*\[?'-e?c'/;
  for (const words of ["['-c', script]", "'-c', script"]) expect(`'bash', ${words}`).toMatch(readsBashrc);
  expect(testCodeMatching(readsBashrc)).toEqual([]);
});
