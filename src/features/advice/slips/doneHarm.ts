import type { Phrase } from '../../../base/text/phrase';
import type { Call } from './call';
import { topicOptionOf } from './jobs';
import { lastingEffectOfAction, lastingEffectOfSetting, nameAtTopic } from './lastingEffects';
import { settingsOf } from './settingPlaces';

/**
 * What a command has done in spite of its slip, if that can cost records or offsets.
 * @param mended the command that was probably meant
 */
export function doneHarm(call: Call, mended: Call | undefined): Phrase | undefined {
  if (call.tool === 'kafka-topics' && call.does('delete'))
    return ['Kafka has deleted the whole topic {0}.', topicOptionOf(call)?.value ?? ''];
  const meant = mended ? settingsOf(mended) : [];
  for (const setting of settingsOf(call)) {
    const { name, value } = setting;
    const isMeant = meant.some((each) => each.name === name && each.value === value);
    // The earlier value is gone, so the note gives the new one, and does not compare them.
    if (isMeant || !lastingEffectOfSetting(call, setting, undefined)) continue;
    if (value === undefined) return ['{0} now has its default value.', name];
    const isRetention = nameAtTopic(call, setting) === 'retention.ms';
    return [isRetention ? '{0} is now {1}, so records expire after {1} ms.' : '{0} is now {1}.', name, value];
  }
  const effect = lastingEffectOfAction(call);
  return effect && ['Your command has run, and it {0}.', effect];
}
