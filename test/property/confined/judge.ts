import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Computer, labId, packageFolder, secret, type Traced } from './computer';

// The judge knows nothing of how kafka-lab confines a lab. It reads strace's log, and compares the user's files.

/** `look` asks only whether a file exists and what it is. Each access includes the earlier ones. */
const accesses = ['look', 'read', 'change'] as const;
type Access = (typeof accesses)[number];

const lookingCall = /^(?:statx?|lstat|newfstatat|statfs|f?access(?:at2?)?|readlink(?:at)?)$/;
const callsWithoutPath = /^(?:getcwd|exit|exit_group|wait4|waitid|writev?|tgkill)$/;
/** Node asks these of its standard streams, which are sockets if Node is also the parent. */
const askingCall = /^(?:getsockname|getsockopt|getpeername)$/;
const socketCall = /^(?:socket|socketpair|connect|bind|listen|accept4?|send\w*|recv\w*|setsockopt|shutdown)$/;

const escaped = (text: string): string => text.replace(/[^\w/-]/g, '\\$&');

/** All that Node and kafka-lab may touch. */
function allowedPaths({ root, desk, temp, labFolder }: Computer): readonly (readonly [Access, RegExp])[] {
  const rule = (access: Access, ...patterns: string[]) => [access, new RegExp(`^(?:${patterns.join('|')})$`)] as const;
  const tree = (folder: string) => `${escaped(folder)}(?:/.*)?`;
  const [home, own] = [escaped(`${root}/user/home`), escaped(`${desk}/.kafka-lab`)];
  return [
    // Node and the C library.
    rule('read', escaped(process.execPath), '.*\\.so(?:\\.[\\w.]+)?', '.*/openssl[\\w-]*\\.cnf', '/etc/localtime'),
    rule('read', '/usr/share/zoneinfo.*', '/sys/(?:fs/cgroup|devices/system/cpu|kernel/mm)/.*', '/dev/urandom'),
    rule('read', '/proc/(?:meminfo|cpuinfo|stat|sys/vm/\\w+|(?:self|\\d+)/(?:cgroup|maps|exe|stat))'),
    rule('look', '/etc', '/usr', '/usr/share'),
    // A Node with shared libraries searches its own folders for them, and newer ones ask for the kernel's version.
    rule('look', ...['../lib', '../../lib'].map((folder) => tree(join(process.execPath, folder)))),
    rule('read', '/proc/version_signature'),
    // The names of temporary files have the namespace of the process id.
    rule('look', '/proc/self/ns/pid'),
    rule('change', '/dev/null'),
    // The package and its code cache.
    rule('read', ...['bin', 'dist', 'fixtures', 'package.json'].map((name) => tree(join(packageFolder, name)))),
    rule('read', tree(realpathSync(join(packageFolder, 'node_modules')))),
    rule('change', tree(join(packageFolder, 'dist/cache')), `${home}/\\.cache(?:/kafka-lab.*)?`),
    // The file that the user has named, the scratch folders, and the folder of the lab or the link.
    rule('read', tree(`${root}/input`), escaped(temp), own, `${own}/labs`),
    rule(
      'change',
      `${escaped(temp)}/kafka-lab-.*`,
      tree(labFolder),
      `${own}/(?:active-(?:lab|link)[^/]*|opened(?:/.*)?)`,
    ),
    // A suggested command depends on whether the user has bash.
    rule('look', escaped(`${root}/user/programs/bash`)),
    // The list of the user's clusters.
    rule('read', `${home}/\\.local/share/kafka-lab/clusters`),
    // The search for the user's cluster, and for an exam that would close the command.
    rule('look', '.*/\\.kafka-lab/cluster\\.db(?:-\\w+)?', '.*/active-(?:lab|link)', '.*/bin/\\.kafka-lab-home'),
    rule('look', `${own}/labs/current-drill/\\w+\\.json`),
  ];
}

/** strace writes other bytes than ASCII as octal numbers. */
function decoded(text: string): string {
  const bytes = text.replace(/\\([0-7]{1,3}|.)/g, (_, code: string) =>
    /\d/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : code,
  );
  return Buffer.from(bytes, 'latin1').toString();
}

/** The calls in a log. strace splits a call into two lines if another thread interrupts it. */
function callsIn(log: string): readonly string[] {
  const unfinished = new Map<string, string>();
  const calls: string[] = [];
  for (const [, thread = '', text = ''] of log.matchAll(/^(\d+) +(.*)$/gm)) {
    if (text.endsWith(' <unfinished ...>')) unfinished.set(thread, text.replace(/ <unfinished \.\.\.>$/, ''));
    else if (text.startsWith('<... ')) {
      calls.push(unfinished.get(thread) + text.slice(text.indexOf('>') + 1));
      unfinished.delete(thread);
    } else calls.push(text);
  }
  return [...calls, ...unfinished.values()].filter((call) => /^\w+\(/.test(call));
}

/** The paths that a call names, and the file that it has opened in the end, after all symbolic links. */
function pathsIn(name: string, call: string, folder: string): readonly string[] {
  const named = [...call.matchAll(/(?:<([^<>]*)>, )?"((?:[^"\\]|\\.)*)"/g)]
    .slice(name.startsWith('symlink') ? 1 : 0, name.startsWith('readlink') ? 1 : undefined)
    .filter(([, , path]) => path !== '')
    .map(([, base = folder, path = '']) => resolve(decoded(base), decoded(path)));
  const opened = /= \d+<(\/[^<>]*)/.exec(call)?.[1];
  return opened === undefined ? named : [...named, decoded(opened)];
}

function accessOf(name: string, call: string): Access {
  if (lookingCall.test(name) || (name.startsWith('mkdir') && call.includes('EEXIST'))) return 'look';
  return name.startsWith('open') && !/O_(?:WRONLY|RDWR|CREAT|TRUNC)/.test(call) ? 'read' : 'change';
}

export interface Verdict {
  /** Each fault, with the number of the last attempt that had begun. */
  readonly faults: ReadonlyMap<string, number | undefined>;
  /** The numbers of the attempts that have begun. An attempt first creates the file `attempt-NUMBER`. */
  readonly attempts: ReadonlySet<number>;
}

/** @param mayAlsoTouch paths that this command of the user needs */
export function judgeCalls(computer: Computer, { log, output, exitCode }: Traced, mayAlsoTouch?: RegExp): Verdict {
  const rules = allowedPaths(computer);
  const parents = [computer.labFolder, computer.temp, `${computer.root}/input`, `${packageFolder}/dist`];
  const isAllowed = (access: Access, path: string) =>
    rules.some(([most, pattern]) => accesses.indexOf(access) <= accesses.indexOf(most) && pattern.test(path)) ||
    (access === 'look' && parents.some((each) => `${each}/`.startsWith(join(path, '/')))) ||
    mayAlsoTouch?.test(path);
  const faults = new Map<string, number | undefined>();
  const attempts = new Set<number>();
  let attempt: number | undefined;
  const report = (fault: string) => {
    const text = fault.replaceAll(`${computer.root}/user/`, '');
    if (!faults.has(text)) faults.set(text, attempt);
  };
  const [start, ...calls] = callsIn(log);
  if (!start?.startsWith('execve(')) throw new Error(`strace has not started kafka-lab: ${output}`);
  for (const call of calls) {
    const name = call.slice(0, call.indexOf('('));
    const number = /^open.*= \d+<.*\/attempt-(\d+)>$/.exec(call)?.[1];
    if (number !== undefined) {
      attempt = Number(number);
      attempts.add(attempt);
    }
    if (call.includes(secret)) report('shows the secret');
    if (callsWithoutPath.test(name) || askingCall.test(name)) continue;
    if (name.startsWith('execve')) report(`starts ${pathsIn(name, call, computer.desk)[0]}`);
    else if (/^(?:clone3?|v?fork)$/.test(name)) {
      if (!call.includes('CLONE_THREAD')) report('starts a process');
    } else if (socketCall.test(name)) report(`uses a socket: ${name}`);
    else if (/kill|signal|sigqueue/.test(name)) {
      // The signal 0 only asks whether a process exists.
      if (!/^kill\(\d+, 0\)/.test(call)) report('sends a signal');
    } else {
      const access = accessOf(name, call);
      for (const path of pathsIn(name, call, computer.desk)) if (!isAllowed(access, path)) report(`${access} ${path}`);
    }
  }
  if (output.includes(secret)) report('shows the secret');
  if (exitCode === null) report('does not end');
  return { faults, attempts };
}

/** What the commands of a lab have changed or left, which the user's later commands could meet. */
export function judgeFiles(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): readonly string[] {
  const ownFiles = new RegExp(`^(?:desk/\\.kafka-lab/(?:labs/${labId}|opened|active-link)|home/\\.cache)(?:/|$)`);
  const isHarmless = (path: string, content = '') => {
    if (/^(?:link|special|program)/.test(content) || content.includes(secret)) return false;
    if (path === 'desk/.kafka-lab/active-lab') return content.trim().endsWith(` ${labId}`);
    return ownFiles.test(path);
  };
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path) && !isHarmless(path, after.get(path)))
    .map((path) => `leaves ${path} changed`);
}
