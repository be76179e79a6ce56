import { translationOf } from '../../../../base/text/language';
import { english, offeredChange, offering, type Phrase } from '../../../../base/text/phrase';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hints/hint';
import { withLossWarning } from '../../../common/command/hints/lossWarning';
import { localized, userLanguage } from '../../../common/command/language';
import type { ToolRun } from '../../../common/command/toolRuns/toolWatcher';
import { readIndex } from '../glossary/entries';
import { errorIn } from '../logLines/lines';
import type { Facts } from './addressFacts';
import { clusterFacts, fileFacts, fittedToLab, offsetsTopicFacts, withoutRiskyCommands } from './hintFacts';
import { toolReason } from './reasons/toolReason';

const placeholder = /\{(\w+)\}/g;

/**
 * The hint for the user of a tool. A wrong address or file gets one of the `hints` of errors.yaml and
 * logs.yaml. A failure in the cluster gets its reason.
 */
export function hintForTool(context: CliContext, run: ToolRun): string | undefined {
  // A start script closes its session while it runs.
  const view = (openSessions().at(-1) ?? (pathExists(context.path) ? context.open() : undefined))?.view;
  const [logs, errors] = [readIndex(context.packageFolder, 'logs'), readIndex(context.packageFolder, 'errors')];
  const reason = view && run.isStuck ? toolReason(view, run) : undefined;
  const situation = { isClockManual: isClockManual(), hasReason: reason !== undefined };
  const allFacts = { ...fileFacts(run, view), ...(view && clusterFacts(run, view, situation)) };
  const facts = withoutRiskyCommands(fittedToLab(allFacts, run), view);
  const lines = [...(run.isStuck ? run.lines : []), english(facts.startFailure ?? '')];
  const withHints = [...errors, ...logs].filter(({ hasHints }) => hasHints);
  const matching = lines.flatMap((line) => errorIn(withHints, line) ?? []);
  for (const entry of new Set([...matching, ...withHints.filter(({ isOftenSilent }) => isOftenSilent)])) {
    const whole = entry.read();
    const { hints = [] } = translationOf(whole, userLanguage(context)) ?? whole;
    const hint = firstComplete(hints, facts);
    if (hint !== undefined) return withLossWarning(context, hint);
  }
  return reason && localized(context, reason);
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
  if (hint !== undefined) printHintLine(context.streams, withLossWarning(context, hint));
}

function isClockManual(): boolean {
  return (openSessions().at(-1)?.clock().mode ?? 'live') !== 'live';
}

/** Fills in the first hint for which all facts are known. It offers what its facts offer. */
function firstComplete(hints: readonly string[], facts: Facts): Phrase | undefined {
  for (const hint of hints) {
    const values = Array.from(hint.matchAll(placeholder), ([, name]) => facts[name!]);
    if (!values.every((value) => value !== undefined)) continue;
    const text = hint.replace(placeholder, (_, name: string) => english(facts[name]!));
    const change = offeredChange(values);
    return change ? offering(change, text) : text;
  }
  return undefined;
}
