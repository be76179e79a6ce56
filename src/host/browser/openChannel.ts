/** A channel to the other tabs. Firefox refuses it if the user has blocked the storage. */
export function openChannel(name: string): BroadcastChannel | undefined {
  try {
    return new BroadcastChannel(name);
  } catch {
    return undefined;
  }
}
