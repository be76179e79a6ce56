import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import { ambientVariable } from '../../host/process/commandState';
import { type ClientLocation, type ClientPlace, clientPlaces, parseClientLocation } from '../../sim/model/addresses';

/**
 * The network in which the clients of this command run. It decides which addresses they can reach. 'here' is this
 * computer, 'inside' is the network of the brokers' containers, and 'outside' is another computer.
 * 'container:NAME' is one container of a compose file.
 * @throws TranslatedCommandError if KAFKA_LAB_FROM is invalid. This error ends the command with a one-line message.
 */
export function clientLocation(): ClientLocation {
  const placeName = ambientVariable('KAFKA_LAB_FROM') || 'here';
  const place = parseClientLocation(placeName);
  if (!place)
    throw new TranslatedCommandError([
      'KAFKA_LAB_FROM must be here, inside or outside, not {0}',
      JSON.stringify(placeName),
    ]);
  return place;
}

/** Like `clientLocation`, but each container counts as 'inside'. */
export function clientPlace(): ClientPlace {
  const location = clientLocation();
  return clientPlaces.find((each) => each === location) ?? 'inside';
}
