import type { Phrase } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { fileSystem } from '../../../host/host';
import { pathToOpen } from '../../../host/process/commandState';
import { readConsumerSettings } from '../../../kafka/clients/consumer/consumerSettings';
import { readProducerSettings } from '../../../kafka/clients/producer/producerSettings';
import type { ClusterView } from '../../../sim/model/turn';
import { shortError } from '../../common/command/toolWatcher';
import type { Call, Words } from './call';
import type { Certainty } from './correction';
import { lastingEffectOf, onlyReads } from './lastingEffects';
import { settingsOf } from './settingPlaces';

export interface Offer {
  /** Undefined if the learner must not get the command. */
  readonly words?: Words;
  /** The command's harm, or why it is not offered. */
  readonly remark?: Phrase | undefined;
}

/** Runs a command on a copy of the cluster, and returns Kafka's error if there is one. */
export type Trial = (words: Words) => Promise<string | undefined>;

/** These read standard input, run for long, or write files. */
const toolsWithoutTrial = /producer|-consumer(?!-groups)|verification|jmx|shell|storage|run-class/;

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
  if (certainties.includes('guessed-object') && !onlyReads(call)) return {};
  const effect = lastingEffectOf(call, cluster?.view);
  // A new topic has no records to lose.
  const harm = call.does('create') ? undefined : effect;
  if (effect && certainties.includes('guess')) return { remark: harm && ['Careful, such a command {0}.', harm] };
  const error = clientError(call) ?? (allowsTrial(call) ? await cluster?.trial(call.words) : undefined);
  if (error !== undefined) return { remark: remainingError(error) };
  return { words: call.words, remark: harm && ['Careful, this {0}.', harm] };
}

export const remainingError = (error: string): Phrase => ['After that correction, Kafka says: {0}', shortError(error)];

function allowsTrial(call: Call): boolean {
  const asksUser = call.tool === 'kafka-acls' && call.does('remove');
  const isPipe = (path: string) => {
    const status = unlessFailed(() => fileSystem().status(pathToOpen(path)));
    return status !== undefined && !status.isFile() && !status.isDirectory();
  };
  return !toolsWithoutTrial.test(call.tool) && !asksUser && !call.values().some(({ value }) => isPipe(value));
}

/** What a producer or a consumer says of the typed settings. */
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
