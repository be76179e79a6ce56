import { countPhrase, type Message } from '../../../../base/text/phrase';
import type { Application } from '../incident/applications';
import type { Move } from '../playing/moves';
import { type Control, type Edit, editsBetween, isEditOfData, type Moment, pinsSafeValue } from './controls';
import type { PlayedMove } from './playedMove';
import { safeguardOfSetting, strengthOf } from './safeguards';

/** A lasting difference from the healthy cluster that is not known to repair it or to make it stronger. */
export interface Leftover {
  readonly problem: Message;
  /** The applications suffer from it. Otherwise it is needless. */
  readonly isHarmful: boolean;
  /** The last move that has caused it. Undefined if it came later, like a request that waited for a controller. */
  readonly cause: Move | undefined;
  readonly edits: readonly Edit[];
}

interface Played {
  readonly steps: readonly PlayedMove[];
  readonly end: Moment;
  readonly applications: readonly Application[];
}

/** The states that explain a difference. */
export interface Comparison {
  readonly healthy: Moment;
  readonly atAlert: Moment;
  readonly best: Played;
  /** The words of the drill's `sensible` entries. */
  readonly sensibleWords: readonly string[];
}

/** So many records in an application's topic are a test of the repair. */
const maxTestRecords = 3;
/** The addresses, ids and directories of a node. If one is wrong, the repair is not complete. */
const identitySetting = /listener|^log\.dirs?$|^(?:broker|node)\.id$|^zookeeper\.connect$|quorum|^process\.roles$/;

/** Compares the end with the alert. A kind of difference that this file does not know is needless. */
export function leftoversOf(outcome: Played, comparison: Comparison): readonly Leftover[] {
  const { steps, end } = outcome;
  const ofMoves = steps.flatMap(({ edits }) => edits).filter(isEditOfData);
  const leftovers = new Map<string, Leftover>();
  for (const edit of [...editsBetween(comparison.atAlert.controls, end.controls), ...ofMoves]) {
    const cause = steps.findLast(({ edits }) => edits.some(({ name }) => name === edit.name));
    if (!cause && controlOf(edit).kind === 'order') continue; // The order has changed together with the replicas.
    const harm = harmOf(edit, outcome, comparison);
    if (!harm && (isExpected(edit, cause, comparison) || isImprovement(edit, outcome, comparison.atAlert))) continue;
    const problem = harm ?? problemOf(edit);
    const key = JSON.stringify(problem);
    const edits = [...(leftovers.get(key)?.edits ?? []), edit];
    leftovers.set(key, { problem, isHarmful: harm !== undefined, cause: cause?.move, edits });
  }
  return [...leftovers.values()];
}

/** Whether the solution changes this control too. */
export function isEditOf({ steps }: Pick<Played, 'steps'>, { name }: Edit): boolean {
  return steps.some(({ edits }) => edits.some((edit) => edit.name === name));
}

function controlOf({ before, after }: Edit): Control {
  return (after ?? before)!;
}

function problemOf(edit: Edit): Message {
  const { kind, subject } = controlOf(edit);
  if (kind === 'setting' || (edit.before && edit.after)) return ['changed without need: {0}', subject];
  return [edit.after ? 'added without need: {0}' : 'removed without need: {0}', subject];
}

/** What the applications suffer from a difference, beyond what the solution does to them. */
function harmOf(edit: Edit, { steps, applications }: Played, { best }: Comparison): Message | undefined {
  const { kind, topic, group, subject } = controlOf(edit);
  if (kind === 'offset') {
    const repeatsIn = (list: readonly Application[]) => list.find(({ name }) => name === group)?.repeatedCount ?? 0;
    const count = repeatsIn(applications) - repeatsIn(best.applications);
    return count > 0 ? ['{0} processed {1} twice', group!, countPhrase(count, 'record')] : undefined;
  }
  if (isEditOf(best, edit)) return undefined;
  if (kind === 'denial' && edit.after) return ['{0} denies the applications access', subject];
  const consumer = applications.find((each) => each.role === 'consumer' && each.topic === topic);
  if (!consumer) return undefined;
  if (kind === 'partitions' && edit.after) return ['{0} has more partitions, so its keys move to other ones', topic!];
  if (kind !== 'records') return undefined;
  const writes = steps.flatMap(({ edits }) => edits).filter(({ name }) => name === edit.name);
  const count = writes.reduce((sum, { after }) => sum + Number(after!.value), 0);
  return count > maxTestRecords
    ? ['{0} gets {1} records that its producer did not write', consumer.name, count]
    : undefined;
}

/** The drill expects the difference, or it is a part of another one, such as the settings of a new topic. */
function isExpected(edit: Edit, cause: PlayedMove | undefined, comparison: Comparison): boolean {
  const { healthy, atAlert, best, sensibleWords } = comparison;
  const { kind, topic, group, setting, nodes } = controlOf(edit);
  if (isEditOf(best, edit)) return true;
  if (cause?.isSensible && (!setting || sensibleWords.some((word) => word.split('=')[0] === setting))) return true;
  if (kind === 'offset') return best.applications.some(({ name }) => name === group);
  if (kind !== 'topic' && topic !== undefined && !atAlert.condition.topicIds.has(topic)) return true;
  if (kind === 'setting' && nodes.some((id) => !atAlert.controls.has(`node ${id}`))) return true;
  return kind !== 'records' && healthy.controls.get(edit.name)?.value === edit.after?.value;
}

/** The difference replaces a faulty node, or it is known to make the cluster no weaker. */
function isImprovement(edit: Edit, { end }: Played, atAlert: Moment): boolean {
  const { kind, topic, setting = '', nodes } = controlOf(edit);
  const isFaulty = (id: number) =>
    atAlert.controls.get(`node ${id}`)?.value === 'down' ||
    atAlert.condition.defects.some((defect) => defect.node === id || ('other' in defect && defect.other === id));
  const pairsOf = (name: string) =>
    end.condition.readings.all
      .filter((now) => now.name === name && (topic === undefined || now.topic === topic))
      .map((now) => ({ now, earlier: atAlert.condition.readings.like(now) ?? now }));
  const isStronger = (name: string) => pairsOf(name).some(({ now, earlier }) => strengthOf(now) > strengthOf(earlier));
  if (kind === 'replicas') {
    const { before, after } = edit;
    if (!before || !after || after.nodes.length > before.nodes.length) return true;
    return before.nodes.every((id) => after.nodes.includes(id) || isFaulty(id));
  }
  if (kind === 'process') {
    const isUsed = nodes.some((id) => end.condition.usedBrokers.has(id)) || isStronger('controllers');
    return nodes.some(isFaulty) || (!edit.before && isUsed);
  }
  if (kind !== 'setting') return false;
  if (nodes.some((id) => !end.controls.has(`node ${id}`)) || identitySetting.test(setting)) return true;
  const safeguard = safeguardOfSetting(setting);
  const pairs = pairsOf(safeguard);
  const isSame = pairs.length > 0 && pairs.every(({ now, earlier }) => now.value === earlier.value);
  return isSame || isStronger(safeguard) || pinsSafeValue(edit);
}
