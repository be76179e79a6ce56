import type { Phrase } from '../../../base/text/phrase';
import type { Call } from './call';
import type { DoneChanges } from './doneChanges';
import { lastingEffectOfAction, lastingEffectOfSetting, nameAtTopic } from './lastingEffects';
import { settingsOf, type TypedSetting } from './settingPlaces';
import { countedNames } from './targets';

/**
 * What a command has done in spite of its slip, if that can cost records or offsets.
 * @param mended the command that was probably meant
 * @param hasFailed the command may still have changed some of its topics or groups
 */
export function doneHarm(
  call: Call,
  mended: Call | undefined,
  done: DoneChanges,
  hasFailed: boolean,
): readonly Phrase[] {
  if (call.tool === 'kafka-topics' && call.does('delete')) return deletions(done);
  const settings = hasFailed ? [] : harmfulSettings(call, mended).map((setting) => newValue(call, setting));
  const effect = lastingEffectOfAction(call);
  if (!effect) return settings;
  const action: Phrase = ['Your command has run, and it {0}.', effect];
  const changed = changedObjects(call, done);
  if (!changed) return hasFailed ? [] : [...settings, action];
  const { noun, names } = changed;
  if (names.length === 0) return settings;
  const isOnlyTyped = call.values(noun).length === 1 && names.every((name) => name === call.value(noun));
  return [...settings, isOnlyTyped ? action : ['{0} It has changed {1}.', action, countedNames(noun, names)]];
}

function deletions(done: DoneChanges): readonly Phrase[] {
  const [deleted, marked] = [done.deletedTopics(), done.markedTopics()];
  const sentences: Phrase[] = [];
  if (deleted.length === 1) sentences.push(['Kafka has deleted the whole topic {0}.', deleted[0]!]);
  if (deleted.length > 1) sentences.push(['Kafka has deleted {0}.', countedNames('topic', deleted)]);
  if (marked.length > 0) sentences.push(['Kafka has begun to delete {0}.', countedNames('topic', marked)]);
  return sentences;
}

/** Undefined for a tool that takes no pattern and no list. */
function changedObjects(
  { tool }: Call,
  done: DoneChanges,
): { readonly noun: 'topic' | 'group'; readonly names: readonly string[] } | undefined {
  if (tool === 'kafka-topics') return { noun: 'topic', names: done.topicsWithNewPartitions() };
  return tool === 'kafka-consumer-groups' ? { noun: 'group', names: done.changedGroups() } : undefined;
}

function harmfulSettings(call: Call, mended: Call | undefined): readonly TypedSetting[] {
  const meant = mended ? settingsOf(mended) : [];
  return settingsOf(call)
    .filter(({ name, value }) => !meant.some((each) => each.name === name && each.value === value))
    .filter((setting) => lastingEffectOfSetting(call, setting, undefined));
}

/** The earlier value is gone, so the note gives the new one, and does not compare them. */
function newValue(call: Call, setting: TypedSetting): Phrase {
  const { name, value } = setting;
  if (value === undefined) return ['{0} now has its default value.', name];
  const isRetention = nameAtTopic(call, setting) === 'retention.ms';
  return [isRetention ? '{0} is now {1}, so records expire after {1} ms.' : '{0} is now {1}.', name, value];
}
