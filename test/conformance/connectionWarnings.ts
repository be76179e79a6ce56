const failedConnection = /WARN \[.*\] (?:Error connecting|Connection) to node .*(?= \(org)|^java\.net\.UnknownHostEx.*/;

/** A client's node id for a group coordinator: Integer.MAX_VALUE minus the broker's id. */
const coordinatorNodeId = /\b21474836\d\d\b/;

/**
 * Returns the warnings about failed connections, sorted and without duplicates, followed by all other lines. The order
 * and number of the warnings are random, but recordings about addresses must compare them. A warning loses its time and
 * its logger here, so that the later steps of the comparison do not remove it.
 */
export function withEachWarningOnce(lines: readonly string[]): readonly string[] {
  const warnings = lines
    .flatMap((line) => failedConnection.exec(line)?.[0] ?? [])
    // Drop an UnknownHostException without a reason after the host name. Only a repeated attempt prints it.
    .filter((line) => !/UnknownHostException: [^:]+$/.test(line))
    // Which broker coordinates a group is random, so hide its id and port.
    .map((line) => (coordinatorNodeId.test(line) ? line.replace(/\d+/g, 'N') : line));
  return [...[...new Set(warnings)].sort(), ...lines.filter((line) => !failedConnection.test(line))];
}

/** All warnings of the network client, with each repetition. They lose their times and the group's number. */
export function everyWarningIn(lines: readonly string[]): string {
  return lines
    .flatMap((line) => /WARN .*(?= \(org\.apache\.kafka\.clients\.NetworkClient\)$)/.exec(line)?.[0] ?? [])
    .join('\n')
    .replace(/console-consumer-\d+/g, 'console-consumer-N');
}
