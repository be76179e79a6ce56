import type { Message } from '../../../../base/text/phrase';
import { configuredId } from '../../../../sim/cluster/configs/checkNodeFile';
import { catalogOf } from '../../../../sim/cluster/nodeConfigs';
import type { ClusterNode } from '../../../../sim/model/cluster';
import type { ConfigSource } from '../../../../sim/model/logConfig';
import type { ClusterView } from '../../../../sim/model/turn';
import type { Harm } from '../../../common/harm/harm';
import { protectionOn } from '../../../common/harm/protections';
import { weakens } from '../../../common/harm/settingRisks';
import type { LabAttempt } from '../attempt/labAttempt';
import { commandsOf } from '../format/lab';
import { originalFiles, settingsIn } from './fileDamage';

// Edits that Kafka accepts, and that do not do what the learner has meant.

/** A setting that Kafka ignores, and a broker's setting in a file that no broker reads. */
export function mistypedEdits(attempt: LabAttempt): readonly Message[] {
  const { folder, lab, progress } = attempt;
  if (!lab.frontMatter.operator) return [];
  const originals = originalFiles(folder, lab, progress);
  const labWords = new Set(commandsOf(lab).flatMap((command) => command.split(/[^\w.-]+/)));
  const { broker } = attempt.read(catalogOf);
  const isCopy = (name: string): boolean => [...originals.keys()].some((each) => name.startsWith(`${each}.`));
  const notes: Message[] = [];
  for (const [name, bytes] of folder.preparedFiles) {
    const keys = Object.keys(settingsIn(bytes));
    const original = settingsIn(originals.get(name));
    if (configuredId(original) >= 0) {
      const unknown = keys.find((key) => !broker.has(key) && !labWords.has(key) && !key.startsWith('listener.name.'));
      if (unknown !== undefined && !(unknown in original))
        notes.push(['{0} has "{1}", which is no setting of Kafka. A broker ignores that line.', name, unknown]);
    } else if (
      !labWords.has(name) &&
      !isCopy(name) &&
      keys.length > 0 &&
      keys.every((key) => broker.has(key) && labWords.has(key))
    ) {
      notes.push(['{0} is not the file of a broker. Did you mistype its name?', name]);
    }
  }
  return notes;
}

/** How to take back a weaker setting that brokers have read from their files. Empty if it has another source. */
export function weakerLineAdvice(attempt: LabAttempt, harm: Harm): readonly Message[] {
  const { folder, lab, progress } = attempt;
  if (!lab.frontMatter.operator || harm.kind !== 'weaker-setting') return [];
  const earlierNodes = attempt.readStepStart((view) => view.nodes()) ?? [];
  const advice: Message[] = [];
  for (const [name, bytes] of originalFiles(folder, lab, progress)) {
    const earlier = earlierNodes.find(({ id }) => id === configuredId(settingsIn(bytes)));
    const line = earlier && attempt.read((view) => weakerLine(view, earlier, harm));
    if (!line) continue;
    const [key, value] = line;
    const oldValue = earlier.properties[key];
    const isMended = settingsIn(folder.preparedFiles.get(name))[key] !== value;
    if (isMended) advice.push(['Broker {0} still runs with {1}. Restart it.', earlier.id, `${key}=${value}`]);
    else if (oldValue === undefined)
      advice.push(['Remove {1} from {0}, and restart broker {2}.', name, `${key}=${value}`, earlier.id]);
    else
      advice.push([
        'In {0}, change {1} to {2}, and restart broker {3}.',
        name,
        `${key}=${value}`,
        oldValue,
        earlier.id,
      ]);
  }
  if (advice.length === 0) return [];
  return [...advice, ['A broker reads its file only at its start. Restart one at a time, and wait for the ISR.']];
}

/** The setting of a broker's present process without which the topic would be safer. */
function weakerLine(
  view: ClusterView,
  earlier: ClusterNode,
  { topic, setting }: Harm,
): readonly [key: string, value: string] | undefined {
  const { name } = setting!;
  const lines = Object.entries(view.node(earlier.id)?.properties ?? {});
  const valueWith = (properties: ClusterNode['properties']): string => {
    const source: ConfigSource = {
      profile: view.profile,
      configs: (type, resource) => view.configs(type, resource),
      node: () => ({ properties }),
    };
    return protectionOn(source, topic, earlier.id, name);
  };
  const present = valueWith(Object.fromEntries(lines));
  return lines.find(([key]) => {
    const others = lines.filter(([each]) => each !== key);
    const oldLine = Object.entries(earlier.properties).filter(([each]) => each === key);
    return weakens(name, valueWith(Object.fromEntries([...others, ...oldLine])), present);
  });
}
