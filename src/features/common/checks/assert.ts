import { printEnvelope } from '../../../base/text/envelope';
import { translatorFor } from '../../../base/text/language';
import { loadPaint } from '../../../base/text/paint';
import { type CliContext, CliRefusal, CliUsageError, ConditionIsFalse } from '../command/context';
import { warnOfLoss } from '../command/hints/lossWarning';
import { forLearner } from '../command/hints/promptWords';
import { userTranslator } from '../command/language';
import type { FormatOption } from '../command/printing/output';
import { type Check, checkResultJson, checkResultText, evaluateCheck, parseCheck } from './check';

/** @throws CliUsageError */
export function parseChecks(texts: readonly string[]): readonly Check[] {
  return texts.map((text) => {
    const check = parseCheck(text);
    if (!check.ok) throw new CliUsageError(check.error);
    return check.value;
  });
}

export interface AssertOptions extends FormatOption {
  readonly condition?: boolean;
}

/** `kafka-lab assert` */
export async function assertChecks(
  context: CliContext,
  texts: readonly string[],
  options: AssertOptions,
): Promise<void> {
  const translate = forLearner(context, userTranslator(context));
  const checks = parseChecks(texts);
  const session = context.open();
  const verdicts = session.read((view) => checks.map((check) => evaluateCheck(view, check)));
  const failed = verdicts.filter(({ passed }) => !passed);
  if (options.condition) {
    if (failed.length > 0) throw new ConditionIsFalse();
    return;
  }
  if (failed.length > 0) {
    const inLanguage = translatorFor(context.streams.notes.test?.language);
    const message = failed.map((verdict) => checkResultText(verdict, inLanguage)).join('\n');
    context.reportProblem({ severity: 'failed-assert', kind: 'FailedAssert', message });
  }
  if (options.format === 'json') printEnvelope(context.print, 'assert', verdicts.map(checkResultJson));
  else {
    const paint = await loadPaint(context.colour);
    for (const verdict of failed) context.out(`${paint.bad('✗')} ${checkResultText(verdict, translate)}`);
    await warnOfLoss(
      context,
      failed.flatMap(({ reasons }) => reasons),
    );
  }
  if (failed.length > 0) throw new CliRefusal(['Failed checks: {0} of {1}', failed.length, verdicts.length]);
}
