import { illegalArgument } from '../../../base/jvm/exception';
import { parseUuid } from '../../../base/jvm/uuid';
import { Thrown } from '../thrown';

/** A voter of a new dynamic quorum. */
export interface InitialVoter {
  readonly id: number;
  readonly port: number;
  readonly directoryId: string;
}

/**
 * Reads the voters in `--initial-controllers`, by node id (DynamicVoters.parse).
 * @param text such as 1@localhost:9093:pDZWdV0jys65Do3tw7-mAw,2@...
 * @throws Thrown
 */
export function parseInitialControllers(text: string): ReadonlyMap<number, InitialVoter> {
  const voters = new Map<number, InitialVoter>();
  for (const each of text.split(',').map((part) => part.trim())) {
    if (each === '') continue;
    const voter = parseVoter(each);
    const { id } = voter;
    if (voters.has(id)) throw invalid(`Node id ${id} was specified more than once.`);
    voters.set(id, voter);
  }
  if (voters.size === 0) throw invalid('No voters given.');
  return voters;
}

function parseVoter(text: string): InitialVoter {
  const at = text.indexOf('@');
  const inVoter = 'in dynamic voter string.';
  if (at < 0) throw invalid(`No @ found ${inVoter}`);
  if (at === 0) throw invalid(`Invalid @ at beginning of dynamic voter string.`);
  const idText = text.slice(0, at);
  if (!/^[+-]?\d{1,10}$/.test(idText)) throw invalid(`Failed to parse node id ${inVoter}`);
  const id = Number(idText);
  if (id < 0) throw invalid(`Invalid negative node id ${id} ${inVoter}`);
  const address = text.slice(at + 1);
  if (address === '') throw invalid('No hostname found after node id.');
  const host = address.startsWith('[') ? /^\[[^\]]*\]/.exec(address)?.[0] : /^[^:]*(?=:)/.exec(address)?.[0];
  if (host === undefined)
    throw invalid(
      address.startsWith('[')
        ? 'Hostname began with left bracket, but no right bracket was found.'
        : 'No colon following hostname could be found.',
    );
  if (address[host.length] !== ':') throw invalid('Port section must start with a colon.');
  const rest = address.slice(host.length + 1);
  const colon = rest.indexOf(':');
  if (colon < 0) throw invalid('No colon following port could be found.');
  const port = rest.slice(0, colon);
  if (!/^[+-]?\d{1,10}$/.test(port)) throw invalid(`Failed to parse port ${inVoter}`);
  if (Number(port) < 0 || Number(port) > 65535) throw invalid(`Invalid port ${Number(port)} ${inVoter}`);
  const directoryId = parseUuid(rest.slice(colon + 1));
  if (!directoryId.ok) throw invalid(`Failed to parse directory ID ${inVoter}`);
  return { id, port: Number(port), directoryId: directoryId.value };
}

function invalid(message: string): Thrown {
  return new Thrown(illegalArgument(message));
}
