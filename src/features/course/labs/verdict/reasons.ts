import type { Phrase } from '../../../../base/text/phrase';
import { readNothing, type StepRun } from '../../../../storage/files/stepRuns';
import type { Hint } from '../format/lab';
import { shapeOf } from './callShape';
import type { Match } from './matchRuns';
import { otherServer, otherTarget, otherValue, type Slip, unmatchedOption } from './slips';
import type { StepCommands } from './stepCommands';
import type { StepMoment } from './stepMoment';

// The reasons for which a line can be wrong. That the lab's solution no longer fits is none.

/** A typed line, and what it has done. */
export interface JudgedLine {
  readonly text: string;
  readonly before: StepMoment;
  readonly after: StepMoment;
  readonly commands: StepCommands;
  readonly runs: readonly StepRun[];
  readonly matches: readonly Match[];
}

/** A run that has failed, or that has changed another thing than the text names. A look at another topic is none. */
export function missIn({ matches, commands }: JudgedLine): Match | undefined {
  return matches.find(({ hasWorked, run, typed, position, slip }) => {
    const { state, isAsked } = commands.all[position]!;
    if (hasWorked || state === 'worked') return false;
    const showsLess = slip?.kind === 'filter' || slip?.kind === 'oneAddress';
    const missesNextLook = showsLess && commands.ahead[0] === commands.all[position];
    return run.problem !== undefined || ((typed.changes || missesNextLook) && isAsked);
  });
}

/** It names nothing of a hidden solution, except its server. */
export function missPhrase({ commands }: JudgedLine, { run, slip, position }: Match): Phrase {
  if (run.problem === undefined) return slipPhrase(slip!);
  const failure: Phrase =
    run.problem === readNothing ? ['The consumer has read no record.'] : ['That command has failed.'];
  return slip && (commands.all[position]!.isAsked || slip.kind === 'server')
    ? ['{0} {1}', failure, slipPhrase(slip)]
    : failure;
}

/** A check that the line has broken for good. */
export function damageBy({ before, after }: JudgedLine): Phrase | undefined {
  const broken = after.brokenChecks.find(({ check }) => !before.brokenChecks.some((each) => each.check === check));
  return broken && ['{0}.', broken.message];
}

/** The lab's own text about a mistake that the line has made. */
export function hintAbout({ before, after }: JudgedLine): Hint | undefined {
  return after.mistakeHints.find(
    (hint) => !before.mistakeHints.some(({ condition }) => condition!.text === hint.condition!.text),
  );
}

/** How a change differs from the commands that the step's text asks for. A task asks for none. */
export function differenceFromText({ commands, runs, matches }: JudgedLine): Phrase | undefined {
  const run = runs.findLast(({ words }) => shapeOf(words).changes);
  if (!run) return undefined;
  const typed = shapeOf(run.words);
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
