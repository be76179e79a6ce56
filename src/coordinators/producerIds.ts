import { claimedBlocks, producerIdBlockSize } from '../cluster/producerIdBlocks';
import type { Turn } from '../model/turn';

/**
 * The next id of this broker's block (ProducerIdManager). A broker takes a new block when it starts and when its block
 * is used up. Undefined if no controller can give it one.
 */
export function allocateProducerId(turn: Turn, brokerId: number): number | undefined {
  const last = turn.lastProducerId(brokerId) ?? -1;
  const producerId = (last + 1) % producerIdBlockSize === 0 ? firstOfNewBlock(turn, brokerId, last < 0) : last + 1;
  if (producerId !== undefined) turn.emit({ type: 'ProducerIdRecord', brokerId, producerId });
  return producerId;
}

function firstOfNewBlock(turn: Turn, brokerId: number, hasJustStarted: boolean): number | undefined {
  const claimsAtStart = turn.profile.znodes.producerIdBlocks === 'at-start';
  if (claimsAtStart && hasJustStarted) return claimedBlocks(turn).lastIndexOf(brokerId) * producerIdBlockSize;
  if (!turn.controller.isAvailable(turn)) return undefined;
  const first = claimsAtStart ? claimedBlocks(turn).length * producerIdBlockSize : nextBlock(turn);
  const brokerEpoch = turn.node(brokerId)?.brokerEpoch ?? -1;
  turn.emit({ type: 'ProducerIdsRecord', brokerId, brokerEpoch, nextProducerId: first + producerIdBlockSize });
  return first;
}

/** Older cluster files stored single ids instead of blocks. The block that contains the last id counts as used. */
function nextBlock(turn: Turn): number {
  return Math.ceil(turn.nextProducerId() / producerIdBlockSize) * producerIdBlockSize;
}
