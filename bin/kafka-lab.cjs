#!/bin/sh
':' //; true 2>/dev/null 3>&1 || exec 1</dev/null
':' //; [ -z "$NODE_EXTRA_CA_CERTS" ] || export KAFKA_LAB_CA_CERTS="$NODE_EXTRA_CA_CERTS" NODE_EXTRA_CA_CERTS=
':' //; exec node "$0" "$@"

// Every command starts here: in a copy of this code in dist/bin, or through a link with the command's name.
// If this file is started directly or through a link, the shell runs the three lines above. Node ignores them.
// 1. Node would replace a closed standard output by /dev/null. The shell opens it read-only, so that writes fail.
// 2. Node would read the user's extra certificates first, which takes longer than most commands. The shell hides them.
// 3. The shell starts Node with this file.

// The whole file has only syntax that Node 12 can read, so that an old Node gets to this check.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
if (major < 20 || (major === 20 && minor < 17)) {
  console.error(`Node ${process.versions.node} is too old for kafka-lab. Install Node 22.14 or newer from nodejs.org`);
  process.exit(1);
}
// SIGUSR1 would open the port of Node's debugger. After a listener's removal, it ends the process like any other.
process.on('SIGUSR1', () => undefined).removeAllListeners('SIGUSR1');
const fs = require('node:fs');
const { basename, dirname, isAbsolute, join } = require('node:path');
const { runInThisContext } = require('node:vm');

const { KAFKA_LAB_CA_CERTS, KAFKA_LAB_TRUST = '', SUDO_UID } = process.env;
// Programs that we start may need the certificates.
if (KAFKA_LAB_CA_CERTS !== undefined) process.env.NODE_EXTRA_CA_CERTS = KAFKA_LAB_CA_CERTS;
delete process.env.KAFKA_LAB_CA_CERTS;

const root = dirname(dirname(__filename));
const dist = join(root, 'dist');
const launcher = fs.statSync(__filename);
// Undefined on Windows, which has no user ids.
const user = process.geteuid ? process.geteuid() : undefined;
const ownIds = user === 0 && SUDO_UID ? [user, Number(SUDO_UID)] : [user];

/** @param {string} message @returns {never} */
function fail(message) {
  fs.writeSync(2, `${message}\n`);
  process.exit(1);
}

/**
 * Returns why the code at a path must not run, or undefined if it is trusted. The owner of this launcher is trusted,
 * and so are the users who can change the launcher. src/host/files/ownership has the same rule. The launcher cannot import
 * that module, because the module is part of the code that must be checked first.
 * @param {string} path
 * @param launcherMode write permissions in this mode are accepted for `path` too. With 0, none are accepted.
 */
function trustProblem(path, launcherMode = launcher.mode) {
  const trusted = KAFKA_LAB_TRUST.split(':').filter(isAbsolute);
  if (user === undefined || trusted.some((each) => `${path}/`.startsWith(join(each, '/')))) return undefined;
  const entry = fs.lstatSync(path);
  const target = entry.isSymbolicLink() ? fs.statSync(path) : entry;
  const quoted = `'${path.replaceAll("'", "'\\''")}'`;
  const trustHint = `if you trust it: export KAFKA_LAB_TRUST=${quoted}`;
  const foreign = [entry, target].find(({ uid }) => ![0, launcher.uid, ...ownIds].includes(uid));
  if (foreign) return `${path} belongs to another user (uid ${foreign.uid}) and is not used; ${trustHint}`;
  // 0o002 is the write permission for all users. 0o022 adds the write permission for the group.
  const unsafeWriteBits = ownIds.includes(target.gid) ? 0o002 : 0o022;
  const acceptedWriteBits = launcherMode & (launcher.gid === target.gid ? 0o022 : 0o002);
  // In a folder with the sticky bit, such as /tmp, other users can add files but not change ours.
  const isSticky = target.isDirectory() && (target.mode & 0o1000) !== 0;
  if (isSticky || (target.mode & unsafeWriteBits & ~acceptedWriteBits) === 0) return undefined;
  // WSL shows Windows drives with all permissions for everyone.
  if (/microsoft/i.test(require('node:os').release())) return undefined;
  const chmodHint = `remove that permission: chmod go-w ${quoted}`;
  return `${path} is not used, because other users can write to it; ${chmodHint}, or ${trustHint}`;
}

/** Checks a file of code, and its folders up to dist or node_modules. @param {string} path */
function requireTrusted(path) {
  const reason = trustProblem(path);
  if (reason !== undefined) fail(reason);
  if (path !== dist && !['node_modules', ''].includes(basename(path))) requireTrusted(dirname(path));
}

// The module table is one file that contains the built code of all modules.
const moduleBundlePath = join(dist, 'modules.js');
const notBuilt = `kafka-lab is not built yet. Build it: cd ${root} && npm ci`;
if (!fs.existsSync(moduleBundlePath)) fail(notBuilt);
requireTrusted(moduleBundlePath);
// The file stays open, so that an update does not change the modules of a running command.
const tableFile = fs.openSync(moduleBundlePath, 'r');
// The file begins with src/host/loader, which loads only the modules that this command needs, and runs the command.
// scripts/build/moduleTable.mjs limits the loader to this size.
const maxLoaderBytes = 8192;
const buffer = Buffer.allocUnsafeSlow(maxLoaderBytes);
const start = buffer.toString('latin1', 0, fs.readSync(tableFile, buffer, 0, maxLoaderBytes, 0));
/** @type {{ exports: Partial<typeof import('../src/host/loader/loader')> }} */
const loader = { exports: {} };
runInThisContext(start.slice(0, start.indexOf('\n// next module\n')), moduleBundlePath)(loader, require);
// After an update of the source, dist may still have a build without a loader.
const runProgram = loader.exports.runProgram || fail(notBuilt);
runProgram({ moduleBundlePath, tableFile, trustProblem, requireTrusted, fail });
