import type { Phrase } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import type { StepRun } from '../../../../storage/files/stepRuns';
import { readNothing } from '../../../common/command/toolRuns/labRun';
import type { Hint } from '../format/lab';
import { shapeOf } from './callShape';
import type { Match } from './matchRuns';
import { otherServer, otherTarget, otherValue, type Slip, unmatchedOption } from './slips';
import type { StepCommands } from './stepCommands';
import type { StepMoment } from './stepMoment';

// The reasons for which the prompt calls a typed line wrong, such as a failed command or a stop of another broker than
// the step names. A line is not wrong only because the lab's solution no longer works after it: a learner who moves a
// replica with a plan of their own may still reach the goal.

/** A typed line, and what it has done. */
export interface JudgedLine {
  readonly text: string;
  readonly before: StepMoment;
  readonly after: StepMoment;
  readonly commands: StepCommands;
  readonly runs: readonly StepRun[];
  readonly matches: readonly Match[];
  readonly readCall: CallReader;
}

/**
 * Finds a run that has failed, or that has changed something other than the text names: `broker stop 3` in place of
 * `broker stop 2`. A command that only shows another topic does not count.
 */
export function missIn({ matches, commands }: JudgedLine): Match | undefined {
  return matches.find(({ hasWorked, run, typed, position, slip }) => {
    const { state, isAsked } = commands.all[position]!;
    if (hasWorked || state === 'worked') return false;
    const showsLess = slip?.kind === 'filter' || slip?.kind === 'oneAddress';
    const missesNextLook = showsLess && commands.ahead[0] === commands.all[position];
    return run.problem !== undefined || ((typed.changes || missesNextLook) && isAsked);
  });
}

/** Says what was wrong with the run. Of a command that the learner must find, it gives away only the server. */
export function missPhrase({ commands }: JudgedLine, { run, slip, position }: Match): Phrase {
  if (run.problem === undefined) return slipPhrase(slip!);
  const failure: Phrase =
    run.problem === readNothing ? ['The consumer has read no record.'] : ['That command has failed.'];
  return slip && (commands.all[position]!.isAsked || slip.kind === 'server')
    ? ['{0} {1}', failure, slipPhrase(slip)]
    : failure;
}

/** The message of a check that can never pass again after this line, such as "no record lost" after a loss. */
export function damageBy({ before, after }: JudgedLine): Phrase | undefined {
  const broken = after.brokenChecks.find(({ check }) => !before.brokenChecks.some((each) => each.check === check));
  return broken && ['{0}.', broken.message];
}

/** A learner may type `kafka-server-stop 1` for `kafka-lab broker stop 1`. The script prints nothing. */
export function stopOfAllBrokers({ runs, before, after, readCall }: JudgedLine): Phrase | undefined {
  const stopped = before.runningBrokers.filter((id) => !after.runningBrokers.includes(id));
  const stops = runs.filter(({ words }) => shapeOf(words, readCall).tool === 'kafka-server-stop');
  if (stops.length !== 1 || stopped.length < 2 || after.runningBrokers.length > 0) return undefined;
  return ['kafka-server-stop has stopped every broker of the machine: {0}. It ignores a plain id.', stopped.join(', ')];
}

/** The lab's own text about a mistake that the line has made. */
export function hintAbout({ before, after }: JudgedLine): Hint | undefined {
  return after.mistakeHints.find(
    (hint) => !before.mistakeHints.some(({ condition }) => condition!.text === hint.condition!.text),
  );
}

/** Says how a change differs from the step's command. Undefined in a task, whose text gives only the goal. */
export function differenceFromText({ commands, runs, matches, readCall }: JudgedLine): Phrase | undefined {
  const run = runs.findLast(({ words }) => shapeOf(words, readCall).changes);
  if (!run) return undefined;
  const typed = shapeOf(run.words, readCall);
  const { position, isRepeated } = matches.find((each) => each.run === run) ?? {};
  // Such as `broker kill 2` for `broker stop 2`.
  const node = typed.targets.get('')?.value;
  const otherVerb = commands.pending.find(
    ({ shape }) => shape.changes && node && shape.targets.get('')?.value === node,
  );
  const command = position === undefined ? otherVerb : commands.all[position];
  if (!command?.isAsked) return undefined;
  const slip =
    otherTarget(typed, command.shape) ?? otherValue(typed, command.shape) ?? unmatchedOption(typed, command.shape);
  if (slip?.kind !== 'target' && commands.skippedBefore(position ?? 0)) return ['That command came too early.'];
  const found = slip ?? (run.problem === undefined ? undefined : otherServer(typed, command.shape));
  if (!found && isRepeated) return ['You have run that command too often.'];
  if (found?.kind === 'missing') return ['You left out {0}.', found.option];
  return found && slipPhrase(found);
}

export function slipPhrase(slip: Slip): Phrase {
  if (slip.kind === 'missing') return ["The step's command also has {0}.", slip.option];
  if (slip.kind === 'keys') {
    const advice: Phrase = slip.isConsoleProducer
      ? ['The console producer reads keys only with the reader properties parse.key=true and key.separator.']
      : ['You left out {0}.', '--key'];
    return ['{0} {1}', ['That command writes records without a key, but the step needs keys.'], advice];
  }
  if (slip.kind === 'filter') return ['{0} leaves out what the step asks for.', slip.typed];
  if (slip.kind === 'oneAddress') return ['{0} is only one address. The step needs at least two.', slip.typed];
  if (slip.kind === 'server')
    return ['{0} does not answer. Use a broker that runs, such as {1}.', slip.typed, slip.meant];
  return ['You typed {0}, but the step needs {1}.', slip.typed, slip.meant];
}
