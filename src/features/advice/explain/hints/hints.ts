import { translationOf } from '../../../../base/text/language';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import type { Invocation } from '../../../../host/interfaces/processes';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hints/hint';
import { withLossWarning } from '../../../common/command/hints/lossWarning';
import { userLanguage, userTranslator } from '../../../common/command/language';
import type { ToolRun } from '../../../common/command/toolRuns/toolWatcher';
import { readIndex } from '../glossary/entries';
import { errorIn } from '../logLines/lines';
import type { Facts } from './addressFacts';
import { clusterFacts, fileFacts, fittedToLab, offsetsTopicFacts } from './hintFacts';
import { toolReason } from './reasons/toolReason';

const placeholder = /\{(\w+)\}/g;

/**
 * The hint for the user of a tool. A wrong address or file gets one of the `hints` of errors.yaml and
 * logs.yaml. A failure in the cluster gets its reason.
 */
export async function hintForTool(context: CliContext, run: ToolRun): Promise<string | undefined> {
  // A start script closes its session while it runs.
  const view = (openSessions(context.invocation).at(-1) ?? (pathExists(context.path) ? context.open() : undefined))
    ?.view;
  const [logs, errors] = [readIndex(context.packageFolder, 'logs'), readIndex(context.packageFolder, 'errors')];
  const reason = view && run.isStuck ? toolReason(view, run) : undefined;
  const situation = { isClockManual: isClockManual(context.invocation), hasReason: reason !== undefined };
  const allFacts = { ...fileFacts(run, view), ...(view && clusterFacts(run, view, situation)) };
  const facts = fittedToLab(allFacts, run);
  const lines = [...(run.isStuck ? run.lines : []), typeof facts.startFailure === 'string' ? facts.startFailure : ''];
  const withHints = [...errors, ...logs].filter(({ hasHints }) => hasHints);
  const matching = lines.flatMap((line) => errorIn(withHints, line) ?? []);
  for (const entry of new Set([...matching, ...withHints.filter(({ isOftenSilent }) => isOftenSilent)])) {
    const whole = entry.read();
    const { hints = [] } = translationOf(whole, userLanguage(context)) ?? whole;
    const hint = firstComplete(hints, facts, userTranslator(context));
    if (hint !== undefined) return withLossWarning(context, hint.text, hint.values);
  }
  return reason && withLossWarning(context, reason);
}

/** Prints a hint if a new cluster has too few brokers for the offsets topic. */
export function warnOfFewBrokers(context: CliContext): void {
  if (isReplayed(context.invocation)) return;
  const facts = offsetsTopicFacts(context.open().view);
  if (facts.offsetsReplicas === undefined) return;
  const hints = readIndex(context.packageFolder, 'errors')
    .filter(({ isOftenSilent }) => isOftenSilent)
    .map((entry) => entry.read())
    .flatMap((entry) => (translationOf(entry, userLanguage(context)) ?? entry).hints ?? []);
  const hint = firstComplete(hints, facts, userTranslator(context));
  if (hint !== undefined) printHintLine(context.streams, hint.text);
}

function isClockManual(invocation: Invocation): boolean {
  return (openSessions(invocation).at(-1)?.clock().mode ?? 'live') !== 'live';
}

interface FilledHint {
  readonly text: string;
  /** The facts in it, which may offer a command. */
  readonly values: readonly Phrase[];
}

/** Fills in the first hint for which all facts are known. */
function firstComplete(hints: readonly string[], facts: Facts, translate: Translator): FilledHint | undefined {
  for (const hint of hints) {
    const values = Array.from(hint.matchAll(placeholder), ([, name]) => facts[name!]);
    if (values.every((value) => value !== undefined))
      return { text: hint.replace(placeholder, (_, name: string) => translate(facts[name]!)), values };
  }
  return undefined;
}
