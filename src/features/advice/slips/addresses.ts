import type { Phrase } from '../../../base/text/phrase';
import { zooKeeperPort } from '../../../sim/model/ports';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { usesZooKeeper } from '../explain/hints/hintFacts';
import type { Call } from './call';
import { certain } from './correction';
import type { Situation, Slip } from './slip';

/** Slips in the form of a bootstrap address. Where an address leads is a matter of `explain/hints/addressFacts`. */
export function* addressSlips(call: Call, { view }: Situation): Iterable<Slip> {
  const [option] = call.values('bootstrap-server');
  if (!option) return;
  const addresses = option.value.split(',').filter((each) => each !== '');
  const isBrokersPort = view?.nodes().some(({ port }) => port === zooKeeperPort);
  let text: Phrase | undefined;
  if (!isBrokersPort && addresses.every((each) => each.endsWith(`:${zooKeeperPort}`)))
    text = ["{0} is ZooKeeper's port, but --bootstrap-server needs a broker.", zooKeeperPort];
  if (addresses.length === 0 || addresses.some((each) => !/:\d+\s*$/.test(each)))
    text = ['An address has the form HOST:PORT.'];
  if (text)
    yield { text, effect: 'no-connection', mended: view && certain(call.withValue(option, suggestedServer(view))) };
}

/** Whether an address without its right option was meant for --zookeeper, which the tool still has. */
export function isForZooKeeper(call: Call, address: string): boolean {
  const isPossible = call.option('zookeeper') !== undefined && usesZooKeeper(call.profile.id);
  return isPossible && !call.has('bootstrap-server', 'zookeeper') && address.includes(`:${zooKeeperPort}`);
}
