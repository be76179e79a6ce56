import { distinctPhrases, fixedCommand, type Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { ShownCommands } from '../../common/command/hints/shownCommands';
import { shortError, type ToolRun } from '../../common/command/toolRuns/toolWatcher';
import { inOneText } from '../explain/hints/reasons/reason';
import { Call, type Words } from './call';
import { DoneChanges } from './doneChanges';
import { doneHarm } from './doneHarm';
import { type Mending, mend } from './mending';
import { type Offer, offerOf, remainingError } from './offer';
import type { Situation, Slip } from './slip';
import type { TrialPlan } from './trialPlan';

/** Two texts and the command fit on a small screen, also above the verdict of a lab. */
const maxTexts = 2;

export interface Surroundings {
  readonly session: ClusterSession;
  readonly packageFolder: string;
  readonly isClusterHidden: () => Promise<boolean>;
  /** Runs a command on a copy of the cluster, and returns Kafka's error if there is one. */
  readonly errorOnCopy: (plan: TrialPlan, options: { readonly undoesFirst: boolean }) => Promise<string | undefined>;
}

/** The note on the mistakes in a typed command, and whether they explain its failure. Undefined for a right command. */
export async function slipNote(
  run: ToolRun,
  surroundings: Surroundings,
): Promise<{ readonly text: Phrase; readonly isCause: boolean } | undefined> {
  const { parsed, words, files, hasFailed, exception, firstOffset, unreadFile } = run;
  const { session, packageFolder } = surroundings;
  if (!parsed?.reading) return undefined;
  const call = new Call(words, parsed, session.view.profile, files);
  const showsHelp = !call.isAccepted && call.refusal === undefined;
  if (showsHelp) return undefined;
  let situation: Situation = { view: session.view, packageFolder, hasFailed, exception, firstOffset, unreadFile };
  let mending = await mend(call, situation);
  // Only a command with a slip takes the time to read its lab.
  if (mending.slips.length > 0 && (await surroundings.isClusterHidden())) {
    situation = { ...situation, view: undefined };
    mending = await mend(call, situation);
  }
  if (mending.slips.length === 0) return undefined;
  const isUnconnected = run.trace.all.some(({ kind }) => kind === 'bootstrap');
  const explainsFailure = ({ effect }: Slip) => (isUnconnected ? effect === 'no-connection' : effect !== 'ignored');
  const text = await textOf(call, mending, situation, surroundings);
  return {
    text: hasFailed || isUnconnected ? text : ['Kafka accepts this, but it may not be what you meant. {0}', text],
    isCause: !call.isAccepted || mending.slips.some(explainsFailure),
  };
}

/** The slips, then what the typed command has done, and then how to go on. */
async function textOf(
  typed: Call,
  { slips, mended, refusal }: Mending,
  { view, hasFailed, firstOffset }: Situation,
  { session, errorOnCopy }: Surroundings,
): Promise<Phrase> {
  const sentences = [...textsOf(slips)];
  const hasChanged = session.view.past.nextOffset() > firstOffset && session.isNextToUndo();
  const isMisread = mended !== undefined || typed.reading.strayAt.length > 0;
  const done = new DoneChanges(session.view, firstOffset, typed.tool);
  const harm = hasChanged && isMisread ? doneHarm(typed, mended, done, hasFailed) : [];
  // A drill has no undo.
  const canUndo = view !== undefined;
  const undoesFirst = hasChanged && !hasFailed && typed.does('create');
  sentences.push(...harm);
  if (canUndo && undoesFirst && isMisread)
    sentences.push(['The topic exists now, so run {0} first.', fixedCommand`kafka-lab undo`]);
  else if (canUndo && harm.length > 0)
    sentences.push(['{0} takes that back, which a real cluster cannot.', fixedCommand`kafka-lab undo`]);

  let offer: Offer = {};
  if (refusal !== undefined) {
    offer = {
      remark: refusal === typed.refusal ? ["Kafka's error was: {0}", shortError(refusal)] : remainingError(refusal),
    };
  } else if (mended && (canUndo || !undoesFirst)) {
    const certainties = slips.map((slip) => slip.mended!.certainty);
    offer = await offerOf(mended, certainties, view && { view, trial: (plan) => errorOnCopy(plan, { undoesFirst }) });
  }
  if (offer.remark) sentences.push(offer.remark);

  const shown = (words: Words) => new ShownCommands().text(shellText(words));
  const [text, { otherWay }] = [inOneText(sentences), slips.at(-1)!];
  if (offer.words) return ['{0} Try: {1}', text, shown(offer.words)];
  return otherWay ? ['{0} Begin with: {1}', text, shown(otherWay)] : text;
}

function textsOf(slips: readonly Slip[]): readonly Phrase[] {
  const texts = distinctPhrases(slips.map(({ text }) => text));
  // The last slip may be the one without a correction.
  return texts.length > maxTexts ? [texts[0]!, texts.at(-1)!] : texts;
}
