import type { Phrase } from '../../../base/text/phrase';
import { readConsumerSettings } from '../../../kafka/clients/consumer/consumerSettings';
import { readProducerSettings } from '../../../kafka/clients/producer/producerSettings';
import type { ClusterView } from '../../../sim/model/turn';
import { shortError } from '../../common/command/toolRuns/toolWatcher';
import type { Call, Words } from './call';
import type { Certainty } from './correction';
import { lastingEffectOf } from './lastingEffects';
import { settingsOf } from './settingPlaces';
import { widerTargetsOf } from './targets';
import { type TrialPlan, trialPlanOf } from './trialPlan';

export interface Offer {
  /** Undefined if the learner must not get the command. */
  readonly words?: Words;
  /** The command's harm, or why it is not offered. */
  readonly remark?: Phrase | undefined;
}

/** Runs a command on a copy of the cluster, and returns Kafka's error if there is one. */
export type Trial = (plan: TrialPlan) => Promise<string | undefined>;

/**
 * Decides whether the learner gets a corrected command. A learner runs it without reading it.
 * @param certainties of all corrections that have led to the command
 * @param cluster undefined in a drill, in which a trial's result would give the cause away
 */
export async function offerOf(
  call: Call,
  certainties: readonly Certainty[],
  cluster: { readonly view: ClusterView; readonly trial: Trial } | undefined,
): Promise<Offer> {
  if (certainties.includes('guessed-object') && call.changes) return {};
  const effect = lastingEffectOf(call, cluster?.view);
  const warning = (sentence: 'Careful, this {0}.' | 'Careful, such a command {0}.'): Phrase | undefined => {
    // A new topic has no records to lose.
    if (!effect || call.does('create')) return undefined;
    const targets = widerTargetsOf(call, cluster?.view);
    return targets ? ['{0} It applies to {1}.', [sentence, effect], targets] : [sentence, effect];
  };
  if (effect && certainties.includes('guess')) return { remark: warning('Careful, such a command {0}.') };
  const plan = trialPlanOf(call);
  const error = clientError(call) ?? (plan && (await cluster?.trial(plan)));
  if (error !== undefined) return { remark: remainingError(error) };
  return { words: call.words, remark: warning('Careful, this {0}.') };
}

export const remainingError = (error: string): Phrase => ['After that correction, Kafka says: {0}', shortError(error)];

/** What a producer or a consumer says of the typed settings. It needs no trial, so a drill gets it too. */
function clientError(call: Call): string | undefined {
  const settings = settingsOf(call).filter(({ level }) => level === 'producer' || level === 'consumer');
  if (settings.length === 0) return undefined;
  const properties = new Map(settings.map(({ name, value = '' }) => [name, value]));
  if (call.does('group')) properties.set('group.id', call.value('group')!);
  const result =
    settings[0]!.level === 'producer'
      ? readProducerSettings(properties, call.profile.toolVersion)
      : readConsumerSettings(properties, call.profile);
  return result.ok ? undefined : (result.error.message ?? result.error.exception);
}
