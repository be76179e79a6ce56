import { type ClientPlace, clientPlaces } from '../model/addresses';
import { TranslatedCommandError } from './translatedCommandError';

/**
 * The network in which the clients of this command run. It decides which addresses they can reach. 'here' is this
 * computer, 'inside' is the network of the brokers' containers, and 'outside' is another computer.
 * @throws TranslatedCommandError if KAFKA_LAB_FROM is invalid. This error ends the command with a one-line message.
 */
export function clientPlace(): ClientPlace {
  const placeName = process.env.KAFKA_LAB_FROM || 'here';
  const place = clientPlaces.find((each) => each === placeName);
  if (!place)
    throw new TranslatedCommandError([
      'KAFKA_LAB_FROM must be here, inside or outside, not {0}',
      JSON.stringify(placeName),
    ]);
  return place;
}

/**
 * Runs an action as if the process had been started with this KAFKA_LAB_FROM. Two calls must not run at the same time,
 * because the variable applies to the whole process.
 */
export async function withClientPlace<T>(placeName: string | undefined, action: () => Promise<T>): Promise<T> {
  const before = process.env.KAFKA_LAB_FROM;
  process.env.KAFKA_LAB_FROM = placeName ?? '';
  try {
    return await action();
  } finally {
    if (before === undefined) delete process.env.KAFKA_LAB_FROM;
    else process.env.KAFKA_LAB_FROM = before;
  }
}
