import { translationOf } from '../../../../base/text/language';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { activeLab } from '../../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../../storage/locations/drillFolder';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hint';
import { localized, userLanguage } from '../../../common/command/language';
import type { ToolRun } from '../../../common/command/toolWatcher';
import { type IndexedEntry, readIndex } from '../glossary/entries';
import { errorIn } from '../logLines/lines';
import { brokerAddresses, type Facts } from './addressFacts';
import { clusterFacts, fileFacts, fittedToLab, offsetsTopicFacts } from './hintFacts';
import { type HelpReader, optionFacts } from './optionFacts';
import { toolReason } from './reasons/toolReason';

const placeholder = /\{(\w+)\}/g;

/**
 * The hint for the user of a tool. A wrong option, address or file gets one of the `hints` of errors.yaml and
 * logs.yaml. A failure in the cluster gets its reason.
 */
export async function hintForTool(
  context: CliContext,
  run: ToolRun,
  readHelp: HelpReader,
): Promise<string | undefined> {
  // A start script closes its session while it runs.
  const view = (openSessions().at(-1) ?? (pathExists(context.path) ? context.open() : undefined))?.view;
  const [logs, errors] = [readIndex(context.packageFolder, 'logs'), readIndex(context.packageFolder, 'errors')];
  // The cluster of a drill stays hidden, also between the tasks of an exam.
  if (context.streams.hidesHints || activeLab(context.home) === drillLabId)
    return view && run.isStuck ? optionHint(context, run, view, errors, readHelp) : undefined;
  const reason = view && run.isStuck ? toolReason(view, run) : undefined;
  const situation = { isClockManual: isClockManual(), hasReason: reason !== undefined };
  const facts = fittedToLab({ ...fileFacts(run, view), ...(view && clusterFacts(run, view, situation)) }, run);
  const lines = [...(run.isStuck ? run.lines : []), facts.startFailure ?? ''];
  const withHints = [...errors, ...logs].filter(({ hasHints }) => hasHints);
  const matching = lines.flatMap((line) => errorIn(withHints, line) ?? []);
  for (const entry of new Set([...matching, ...withHints.filter(({ isOftenSilent }) => isOftenSilent)])) {
    const whole = entry.read();
    const { hints = [] } = translationOf(whole, userLanguage(context)) ?? whole;
    const cluster = view && { profile: view.profile, addresses: brokerAddresses(view) ?? 'localhost:9092' };
    const options =
      cluster && whole.replacedOptions && (await optionFacts(run, cluster, whole.replacedOptions, readHelp));
    const hint = firstComplete(hints, { ...facts, ...options });
    if (hint !== undefined) return hint;
  }
  return reason && localized(context, reason);
}

/** The hint for an option that this release lacks. It says nothing about the cluster, and suggests no other release. */
async function optionHint(
  context: CliContext,
  run: ToolRun,
  { profile }: StoredCluster,
  errors: readonly IndexedEntry[],
  readHelp: HelpReader,
): Promise<string | undefined> {
  const entry = run.lines.flatMap((line) => errorIn(errors, line)?.read() ?? []).find((each) => each.replacedOptions);
  if (!entry?.replacedOptions) return undefined;
  const facts = await optionFacts(run, { profile, addresses: 'HOST:PORT' }, entry.replacedOptions, readHelp);
  const { hints = [] } = translationOf(entry, userLanguage(context)) ?? entry;
  return firstComplete(hints, { ...facts, version: profile.kafkaVersion, otherProfile: undefined });
}

/** Prints a hint if a new cluster has too few brokers for the offsets topic. */
export function warnOfFewBrokers(context: CliContext): void {
  if (isReplayed()) return;
  const facts = offsetsTopicFacts(context.open().view);
  if (facts.offsetsReplicas === undefined) return;
  const hints = readIndex(context.packageFolder, 'errors')
    .filter(({ isOftenSilent }) => isOftenSilent)
    .map((entry) => entry.read())
    .flatMap((entry) => (translationOf(entry, userLanguage(context)) ?? entry).hints ?? []);
  const hint = firstComplete(hints, facts);
  if (hint !== undefined) printHintLine(context.streams, hint);
}

function isClockManual(): boolean {
  return (openSessions().at(-1)?.clock().mode ?? 'live') !== 'live';
}

/** Fills in the first hint for which all facts are known. */
function firstComplete(hints: readonly string[], facts: Facts): string | undefined {
  return hints
    .find((hint) => [...hint.matchAll(placeholder)].every(([, name]) => facts[name!] !== undefined))
    ?.replace(placeholder, (_, name: string) => facts[name]!);
}
