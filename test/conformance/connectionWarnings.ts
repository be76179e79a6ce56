const failedConnection = /WARN \[.*\] (?:Error connecting|Connection) to node .*(?= \(org)|^java\.net\.UnknownHostEx.*/;

/**
 * For recordings about addresses, in which the warnings about connections are the point. Their order and number are
 * random, so each one is kept once, sorted, and in a form that the general masks do not remove. The broker that
 * coordinates a group is random too.
 */
export function withEachWarningOnce(lines: readonly string[]): readonly string[] {
  const warnings = lines
    .flatMap((line) => failedConnection.exec(line)?.[0] ?? [])
    // Only a repeated attempt has the exception without a reason.
    .filter((line) => !/UnknownHostException: [^:]+$/.test(line))
    .map((line) => (/\b21474836\d\d\b/.test(line) ? line.replace(/\d+/g, 'N') : line));
  return [...[...new Set(warnings)].sort(), ...lines.filter((line) => !failedConnection.test(line))];
}
