import { catalogOf } from '../cluster/nodeConfigs';
import type { StoredCluster } from '../model/storedCluster';
import type { Phrase } from '../text/phrase';
import { commandsOf, type Lab } from './lab';

/**
 * Names that the learner has probably mistyped, although Kafka reported no error. Kafka creates a topic at its first
 * use, and it accepts any name for a setting of the brokers.
 */
export function typosIn(view: StoredCluster, lab: Lab): readonly Phrase[] {
  const words = new Set(commandsOf(lab).flatMap((command) => command.split(/[^\w.-]+/)));
  const topics = view.topics().filter(({ name }) => !name.startsWith('__') && !words.has(name));
  const { broker, throttles } = catalogOf(view);
  const settings = view
    .configuredResources('broker')
    .flatMap((resource) => [...view.configs('broker', resource).keys()])
    .filter((name) => !broker.has(name) && !throttles.has(name) && !name.startsWith('listener.name.'));
  return [
    ...topics.map(({ name }): Phrase => ['Note: this lab does not use the topic "{0}". Did you mistype a name?', name]),
    ...settings.map(
      (name): Phrase => ['Note: brokers have no setting "{0}". Kafka stored it, but it has no effect.', name],
    ),
  ];
}
