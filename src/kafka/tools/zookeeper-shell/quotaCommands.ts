import { compareTexts } from '../../../base/compareTexts';
import { parseJavaInt, parseJavaLong } from '../../../base/jvm/numbers';
import type { Waiting } from '../../../base/waiting';
import { pathProblem } from '../../clients/znodePaths';
import type { ZooKeeperClient } from '../../clients/zooKeeper';
import type { Shell, ShellCommand } from './command';
import { resultOrThrow, ShellCrash, ShellFailure } from './failures';
import { readZnode, subtree, validPath } from './paths';

const quotaRoot = '/zookeeper/quota';
/** As the expected version of a znode: the change does not check the version. */
const anyVersion = undefined;

/** A quota's limits or usage, by the names in its znodes (org.apache.zookeeper.StatsTrack). -1 means no limit. */
type StatsTrack = ReadonlyMap<string, number>;

/**
 * The limit that each option sets. -n and -b set soft limits, which only cause a warning in the server's log. -N and -B
 * set hard limits, which the server can enforce.
 */
const limitNames: Readonly<Record<string, string>> = {
  n: 'count',
  b: 'bytes',
  N: 'countHardLimit',
  B: 'byteHardLimit',
};

interface QuotaRelease {
  /** Options with their descriptions, in the order of the output. */
  readonly options: Readonly<Record<string, string>>;
  /**
   * True for the newer commands, which have hard limits. A quota can be changed, and a quota below the current usage
   * causes a warning. Errors are printed in one line. In the older commands they end the shell (ShellCrash).
   */
  readonly hasHardLimits: boolean;
}

/** Limits the number of znodes at and below a path, or their bytes. */
const setQuota = ({ options, hasHardLimits }: QuotaRelease): ShellCommand => ({
  usage: hasHardLimits ? '-n|-b|-N|-B val path' : '-n|-b val path',
  options: Object.fromEntries(Object.keys(options).map((letter) => [letter, /* takesValue */ true])),
  optionGroup: { options, isRequired: true },
  minWordsWithName: 2,
  *run(shell, { options: givenOptions, args }) {
    const path = args[1]!;
    const [[letter, text]] = [...givenOptions] as [[string, string]];
    if (hasHardLimits && path.startsWith(quotaRoot))
      return shell.fail(`cannot set a quota under the path: ${quotaRoot}`);
    const parsed = (limitNames[letter]!.startsWith('count') ? parseJavaInt : parseJavaLong)(text);
    if (!parsed.ok) {
      if (!hasHardLimits) throw new ShellCrash('java.lang.NumberFormatException', parsed.error.message);
      return shell.fail('NumberFormatException happens when parsing the option value');
    }
    const value = Number(parsed.value);
    const isCount = limitNames[letter]!.startsWith('count');
    if (hasHardLimits && (isCount ? value <= 0 : value < 0))
      return shell.fail(
        isCount ? 'the num quota must be greater than zero' : 'the bytes quota must be greater than or equal to zero',
      );
    const client = yield* shell.clientOrThrow(validPath(path));
    const problem = yield* quotaProblem(shell, client, path, hasHardLimits);
    if (problem !== undefined)
      throw hasHardLimits ? new ShellFailure(problem) : new ShellCrash('java.lang.IllegalArgumentException', problem);
    writeLimit(shell, client, path, limitNames[letter]!, value, hasHardLimits);
  },
});

/**
 * An error if the znode is missing, or if a path above or below it has a quota (SetQuotaCommand.createQuota). Without
 * `hasHardLimits`, an existing quota of the path itself is an error too.
 */
function* quotaProblem(
  shell: Shell,
  client: ZooKeeperClient,
  path: string,
  hasHardLimits: boolean,
): Waiting<string | undefined> {
  if (!client.stat(path)) return `${path} does not exist.`;
  const quotaPath = quotaRoot + path;
  // The root can't have a quota, because the path of its quota would end with a slash.
  const problem = pathProblem(quotaPath);
  if (problem !== undefined) return problem;
  const limitPaths = client.read(quotaPath)
    ? (yield* subtree(shell, quotaPath)).filter((each) => each.endsWith('/zookeeper_limits'))
    : [];
  const child = limitPaths.map((each) => each.slice(0, -'/zookeeper_limits'.length)).find((each) => each !== quotaPath);
  if (child !== undefined)
    return hasHardLimits
      ? `${path} has a child ${child.slice(quotaRoot.length)} which has a quota`
      : `${path} has child ${child.slice(quotaPath.length + 1).split('/')[0]} which has a quota`;
  const parts = path.split('/').slice(1);
  for (let depth = 1; depth <= parts.length - (hasHardLimits ? 1 : 0); depth++) {
    const parent = `${quotaRoot}/${parts.slice(0, depth).join('/')}`;
    if (client.read(parent)?.children.includes('zookeeper_limits'))
      return `${path} has a parent ${hasHardLimits ? parent.slice(quotaRoot.length) : parent} which has a quota`;
  }
  return undefined;
}

function writeLimit(
  shell: Shell,
  client: ZooKeeperClient,
  path: string,
  name: string,
  value: number,
  hasHardLimits: boolean,
): void {
  const createZnode = (at: string, data: string | null) =>
    client.create({ path: at, data, isSequential: false, isEphemeral: false });
  const parts = path.split('/').slice(1);
  for (let depth = 1; depth <= parts.length; depth++)
    createZnode(`${quotaRoot}/${parts.slice(0, depth).join('/')}`, null);
  const [limitsPath, statsPath] = [`${quotaRoot}${path}/zookeeper_limits`, `${quotaRoot}${path}/zookeeper_stats`];
  const names = hasHardLimits ? Object.values(limitNames) : ['count', 'bytes'];
  const before = client.read(limitsPath);
  const oldLimits = before ? parseStatsTrack(before.data ?? '') : new Map(names.map((each) => [each, -1]));
  const newLimits = new Map([...oldLimits, [name, value]]);
  if (before) client.set(limitsPath, statsTrackText(newLimits), anyVersion);
  else {
    createZnode(limitsPath, statsTrackText(newLimits));
    createZnode(statsPath, 'count=0,bytes=0');
  }
  if (!hasHardLimits) return;
  const used = parseStatsTrack(client.read(statsPath)?.data ?? '');
  for (const [softLimit, hardLimit] of [
    ['count', 'countHardLimit'],
    ['bytes', 'byteHardLimit'],
  ] as const) {
    const usage = used.get(softLimit) ?? -1; // The usage is stored under the same name as the soft limit.
    const isExceeded = [softLimit, hardLimit].some(
      (each) => (newLimits.get(each) ?? -1) > -1 && newLimits.get(each)! < usage,
    );
    if (isExceeded)
      shell.out(`[Warning]: the ${softLimit} quota you create is less than the existing ${softLimit}:${usage}`);
  }
}

const listQuota: ShellCommand = {
  usage: 'path',
  options: {},
  minWordsWithName: 2,
  *run(shell, { args }) {
    const path = args[1]!;
    const limits = `${quotaRoot}${path}/zookeeper_limits`;
    shell.err(`absolute path is ${limits}`);
    const client = yield* shell.clientOrThrow(validPath(limits));
    if (!client.read(limits)) return shell.err(`quota for ${path} does not exist.`);
    shell.out(
      `Output quota for ${path} ${statsTrackText(parseStatsTrack((yield* readZnode(shell, limits)).data ?? ''))}`,
    );
    const stats = yield* readZnode(shell, `${quotaRoot}${path}/zookeeper_stats`);
    shell.out(`Output stat for ${path} ${statsTrackText(parseStatsTrack(stats.data ?? ''))}`);
  },
};

/** Removes a limit, or the whole quota with its empty parent znodes. */
const deleteQuota = ({ options, hasHardLimits }: QuotaRelease): ShellCommand => ({
  usage: hasHardLimits ? '[-n|-b|-N|-B] path' : '[-n|-b] path',
  options: Object.fromEntries(Object.keys(options).map((letter) => [letter, /* takesValue */ false])),
  optionGroup: { options, isRequired: false },
  minWordsWithName: 2,
  *run(shell, { options: givenOptions, args }) {
    const path = args[1]!;
    const quotaPath = quotaRoot + path;
    const limits = `${quotaPath}/zookeeper_limits`;
    const client = yield* shell.clientOrThrow(validPath(limits));
    const before = client.read(limits);
    if (!before) return shell.out(`Quota does not exist for ${path}`);
    const [letter] = givenOptions.keys();
    if (letter !== undefined) {
      client.set(
        limits,
        statsTrackText(new Map([...parseStatsTrack(before.data ?? ''), [limitNames[letter]!, -1]])),
        anyVersion,
      );
      return;
    }
    const remove = (each: string) => resultOrThrow(shell, each, client.delete(each, anyVersion));
    for (const child of client.read(quotaPath)!.children) remove(`${quotaPath}/${child}`);
    for (let each = quotaPath; each !== quotaRoot && client.read(each)!.children.length === 0; ) {
      remove(each);
      each = each.slice(0, each.lastIndexOf('/'));
    }
  },
});

export function quotaCommands(release: QuotaRelease): Readonly<Record<string, ShellCommand>> {
  return { delquota: deleteQuota(release), listquota: listQuota, setquota: setQuota(release) };
}

function parseStatsTrack(text: string): StatsTrack {
  return new Map(
    text
      .split(/[,;]+/)
      .filter((pair) => pair !== '')
      .map((pair) => [pair.split('=')[0]!, Number(pair.split('=')[1])]),
  );
}

/**
 * A text such as "count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=9". The hard limits follow an extra "=", because
 * older ZooKeeper releases ignore the text after it.
 */
function statsTrackText(track: StatsTrack): string {
  const hardLimits = [...track].filter(([name]) => name !== 'count' && name !== 'bytes');
  const softLimitsText = `count=${track.get('count') ?? -1},bytes=${track.get('bytes') ?? -1}`;
  if (hardLimits.length === 0) return softLimitsText;
  return `${softLimitsText}=${hardLimits
    .sort(([a], [b]) => compareTexts(a, b))
    .map(([name, value]) => `;${name}=${value}`)
    .join('')}`;
}
