import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { versions } from '../../../../kafka/tools/console-producer/versions';
import { randomFor } from '../../drills/incident/random';
import { fill, services, type Values, valuesOf } from '../../drills/incident/scenario';
import type { Exercise } from './exercise';

/** What a seed decides. A round stores it, so that a later release asks the same. */
export interface Variation {
  readonly profile: ProfileId;
  readonly values: Values;
}

/** Broker 1 never fails in an exercise. */
export const practiceServer = '--bootstrap-server localhost:9092';

/** Successive seeds have successive rows of values, and other names. */
export function variationOf(exercise: Exercise, seed: number, fixedProfile?: ProfileId): Variation {
  const random = randomFor(seed, exercise.title);
  const brokers = [...random.shuffled(Array.from({ length: exercise.brokers - 1 }, (_, index) => index + 2)), 1];
  const own = services[seed % services.length]!;
  const [other, third] = random.shuffled(services.filter((each) => each !== own));
  const profile = fixedProfile ?? random.shuffled(exercise.profiles)[0]!;
  const { hasNewOptionNames } = versions[profiles[profile].toolVersion];
  const common = {
    ...valuesOf(brokers, [101], own, other!),
    server: practiceServer,
    release: profiles[profile].kafkaVersion,
    'third.topic': third!.topic,
    'third.group': third!.group,
    'producer.option': hasNewOptionNames ? '--command-property' : '--producer-property',
    'consumer.option': hasNewOptionNames ? '--command-property' : '--consumer-property',
    'reader.option': hasNewOptionNames ? '--reader-property' : '--property',
    'formatter.option': hasNewOptionNames ? '--formatter-property' : '--property',
  };
  return { profile, values: { ...common, ...filled(exercise.values[seed % exercise.values.length]!, common) } };
}

/** Replaces the placeholders in all texts of an exercise, or of a part of it. */
export function filled<T>(data: T, values: Values): T {
  return JSON.parse(JSON.stringify(data), (_, value) => (typeof value === 'string' ? fill(value, values) : value));
}
