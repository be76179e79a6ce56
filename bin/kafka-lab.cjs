#!/bin/sh
':' //; true 2>/dev/null 3>&1 || exec 1</dev/null
':' //; [ -z "$NODE_EXTRA_CA_CERTS" ] || export KAFKA_LAB_CA_CERTS="$NODE_EXTRA_CA_CERTS" NODE_EXTRA_CA_CERTS=
':' //; exec node "$0" "$@"

// Every command of the package is a link to this file. The shell runs the three lines above, and Node ignores them.
// 1. Node treats a closed standard output like /dev/null. The shell replaces it by one that reports write errors.
// 2. Node would read the user's extra certificates first, which takes longer than most commands. The shell hides them.
// 3. The shell starts Node with this file.
const fs = require('node:fs');
const { basename, dirname, isAbsolute, join } = require('node:path');
const { Script } = require('node:vm');

const { KAFKA_LAB_CA_CERTS, KAFKA_LAB_TRUST = '', SUDO_UID } = process.env;
// Programs that we start may need the certificates.
if (KAFKA_LAB_CA_CERTS !== undefined) process.env.NODE_EXTRA_CA_CERTS = KAFKA_LAB_CA_CERTS;
delete process.env.KAFKA_LAB_CA_CERTS;

const root = dirname(__dirname);
const dist = join(root, 'dist');
const launcher = fs.statSync(__filename);
const user = process.geteuid?.();
const ownIds = user === 0 && SUDO_UID ? [user, Number(SUDO_UID)] : [user];

/** @param {string} message @returns {never} */
function fail(message) {
  fs.writeSync(2, `${message}\n`);
  process.exit(1);
}

/**
 * Why the code at a path must not run; undefined if it may. The owner of this launcher is trusted, and so are the
 * users who can change it. src/runtime/ownership has the same rule, but it is part of the code that is checked here.
 * @param {string} path
 */
function distrust(path, launcherMode = launcher.mode) {
  const trusted = KAFKA_LAB_TRUST.split(':').filter(isAbsolute);
  if (user === undefined || trusted.some((each) => `${path}/`.startsWith(join(each, '/')))) return undefined;
  const entry = fs.lstatSync(path);
  const target = entry.isSymbolicLink() ? fs.statSync(path) : entry;
  const quoted = `'${path.replaceAll("'", "'\\''")}'`;
  const consent = `if you trust it: export KAFKA_LAB_TRUST=${quoted}`;
  const foreign = [entry, target].find(({ uid }) => ![0, launcher.uid, ...ownIds].includes(uid));
  if (foreign) return `${path} belongs to another user (uid ${foreign.uid}) and is not used; ${consent}`;
  const others = ownIds.includes(target.gid) ? 0o002 : 0o022;
  const accepted = launcherMode & (launcher.gid === target.gid ? 0o022 : 0o002);
  const isSticky = target.isDirectory() && (target.mode & 0o1000) !== 0;
  if (isSticky || (target.mode & others & ~accepted) === 0) return undefined;
  // WSL shows Windows drives with all permissions for everyone.
  if (/microsoft/i.test(require('node:os').release())) return undefined;
  const remedy = `take that right away: chmod go-w ${quoted}`;
  return `${path} may be written by other users and is not used; ${remedy}, or ${consent}`;
}

/** Checks a file of code, and its folders up to dist or node_modules. @param {string} path */
function requireTrusted(path) {
  const reason = distrust(path);
  if (reason !== undefined) fail(reason);
  if (path !== dist && !['node_modules', ''].includes(basename(path))) requireTrusted(dirname(path));
}

/** The compiled part of better-sqlite3. Its JavaScript is in the bundles. */
function loadSqlite() {
  const searched = require.resolve.paths('better-sqlite3') ?? [];
  const folder = searched.map((each) => join(each, 'better-sqlite3')).find(fs.existsSync);
  if (!folder) fail(`better-sqlite3, which kafka-lab is built on, is missing. Install it: cd ${root} && npm ci`);
  const addon = { exports: {} };
  const path = join(fs.realpathSync.native(folder), 'build/Release/better_sqlite3.node');
  try {
    requireTrusted(path);
    process.dlopen(addon, path);
  } catch (error) {
    const reason = String(error).replace(/\s+/g, ' ');
    fail(`Cannot load ${path}: ${reason} Build it again: cd ${root} && npm rebuild better-sqlite3`);
  }
  return addon.exports;
}

/**
 * Reads V8's compiled code from an earlier run. V8 crashes on damaged code, so the file has two copies: comparing
 * is faster than loading a checksum. The origin comes first, then twice the number of modules and the code.
 * @param {string} path @param {string} origin
 */
function readCache(path, origin) {
  try {
    if (distrust(dirname(path), 0) || distrust(path, 0)) return undefined;
    const bytes = fs.readFileSync(path);
    const middle = (origin.length + bytes.length) / 2;
    const half = bytes.subarray(origin.length, middle);
    if (bytes.toString('latin1', 0, origin.length) !== origin || !half.equals(bytes.subarray(middle))) return undefined;
    return { modules: half.readUInt16BE(0), code: half.subarray(2) };
  } catch {
    return undefined;
  }
}

/** @param {string} path @param {string} origin @param {number} modules @param {Script} script */
function writeCache(path, origin, modules, script) {
  const draft = `${path}.new`;
  try {
    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
    if (fs.lstatSync(dirname(path)).uid !== user) return;
    fs.chmodSync(dirname(path), 0o755);
    const half = [Buffer.of(modules >> 8, modules), script.createCachedData()];
    try {
      fs.writeFileSync(draft, Buffer.concat([Buffer.from(origin), ...half, ...half]), { mode: 0o644, flag: 'wx' });
      fs.renameSync(draft, path);
    } finally {
      fs.rmSync(draft, { force: true });
    }
  } catch {
    // The installation is read-only or the disk is full. Commands work without a cache, only slower.
  }
}

const [, calledAs = '', firstWord = ''] = process.argv;
const name = basename(calledAs).replace(/\.(?:cjs|sh)$/, '');
const bundle = join(dist, name === 'kafka-lab' ? 'cli.cjs' : 'tools.cjs');
const built = fs.statSync(bundle, { throwIfNoEntry: false });
if (!built) fail(`kafka-lab is not built yet. Build it: cd ${root} && npm run build`);
requireTrusted(bundle);
const sqlite = loadSqlite();

const isSubcommand = name === 'kafka-lab' && /^[a-z]+$/.test(firstWord);
const cachePath = join(dist, 'cache', isSubcommand ? `${name}-${firstWord}` : name);
// V8 itself would accept the code of another source with the same length.
const origin = `${process.version} ${built.size} ${built.mtimeMs}\n`;
const cache = readCache(cachePath, origin);
const script = new Script(fs.readFileSync(bundle, 'latin1'), { filename: bundle, cachedData: cache?.code });
const loaded = { modules: 0 };
process.on('exit', (exitCode) => {
  const isOutdated = !cache || script.cachedDataRejected || loaded.modules > cache.modules;
  // A mistyped subcommand ends with 2 and gets no cache.
  if (isOutdated && exitCode !== 2) writeCache(cachePath, origin, loaded.modules, script);
});

/** The `require` of the bundle. @param {string} wanted */
function requireChecked(wanted) {
  if (wanted === 'bindings') return () => sqlite;
  const path = require.resolve(wanted);
  if (isAbsolute(path)) requireTrusted(path);
  return require(path);
}

const program = { exports: { main() {} } };
script.runInThisContext()(program, requireChecked, bundle, dist, loaded);
program.exports.main();
