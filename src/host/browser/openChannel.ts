import { unlessFailed } from '../../base/unlessFailed';

/** A channel to the other tabs. Firefox refuses it if the user has blocked the storage. */
export function openChannel(name: string): BroadcastChannel | undefined {
  return unlessFailed(() => new BroadcastChannel(name));
}
