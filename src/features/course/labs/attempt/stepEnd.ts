import type { Phrase } from '../../../../base/text/phrase';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { throttleSettings } from '../../../common/checks/throttles';
import { refusingTopics } from '../../../common/checks/unwritableTopics';
import type { Harm } from '../../../common/harm/harm';
import { interruptionsSince } from '../../../common/harm/interruptions';
import { newTopic, protectionOn } from '../../../common/harm/protections';
import { uncleanElection } from '../../../common/harm/settingRisks';

// What is wrong with a cluster at the end of a step. `LabAdvisor` compares the learner's end with each solution's.

/** The topics that refuse writes with acks=all now. The cause is known if it came at `firstOffset` or later. */
export function refusedWritesSince(view: StoredCluster, firstOffset: number): readonly Harm[] {
  const refusals = refusingTopics(view, () => true);
  if (refusals.size === 0) return [];
  const ongoing = interruptionsSince(view, firstOffset).filter(({ isOver }) => !isOver);
  return Array.from(refusals, ([topic, why]) => ({
    kind: 'refuses-writes',
    topic,
    what: ['{0} refuses writes with acks=all: {1}', topic, why],
    cause: ongoing.find((each) => each.topic === topic)?.cause,
  }));
}

/** A setting that does no harm yet, but would in the next failure. */
export interface LeftSetting {
  readonly kind: 'throttle' | 'unclean-default';
  readonly warning: Phrase;
}

export function leftSettingsIn(view: StoredCluster): readonly LeftSetting[] {
  const found: LeftSetting[] = [];
  const [throttle] = throttleSettings(view);
  if (throttle)
    found.push({
      kind: 'throttle',
      warning: [
        '{0} {1}',
        ['A throttle is left: {0}. It can slow down the next broker that catches up.', throttle],
        ['After a reassignment, --verify without --preserve-throttles removes it.'],
      ],
    });
  if (view.nodes().some(({ id }) => protectionOn(view, newTopic, id, uncleanElection).toLowerCase() === 'true'))
    found.push({
      kind: 'unclean-default',
      warning: [
        '{0} {1}',
        ["{0}=true is left as the cluster's default.", uncleanElection],
        ['Each topic without its own value can lose acknowledged records in the next failure.'],
      ],
    });
  return found;
}
