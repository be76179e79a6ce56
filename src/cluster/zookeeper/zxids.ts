/**
 * The id of the first session. A standalone ZooKeeper derives it from its uptime. The brokers' ids follow, each higher
 * by one.
 */
export const firstSession = 0x100003ab49e0000n;
/** The first id of a shell's session. It is far enough from the brokers' ids. */
const firstShellSession = firstSession + 0x8000n;

/**
 * The zxid of a record's write. As in a real cluster, the first broker's registration is 0x19 and its election 0x1b.
 * The zxids between two records belong to further writes of the later record.
 */
export function zxidOf(offset: number): number {
  return 0x15 + 2 * offset;
}

/** The history offset of the record whose write has this zxid. */
export function offsetOf(zxid: number): number {
  return (zxid - 0x15) / 2;
}

/** The session of a zookeeper-shell. `offset` is that of the record of its first ephemeral znode. */
export function shellSession(offset: number): string {
  return (firstShellSession + BigInt(offset)).toString(16);
}
