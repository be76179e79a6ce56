import type { Phrase } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import type { StepProgress } from '../../../../storage/files/labProgress';
import { consoleGroupsOf, type Part, type Step } from '../format/lab';
import { outlineOf } from '../verdict/callShape';

// The learner writes the commands of a hidden block. Its first hint names their tools and options, and the second
// shows them.

interface StepState {
  readonly step: Step;
  readonly stepProgress: StepProgress;
}

const hintsPerBlock = 2;

/** The position of a block among those of the step's text, which is the same in all languages. -1 for other parts. */
export function blockNumberOf(step: Step, part: Part): number {
  return part.kind === 'console' ? consoleGroupsOf(step.parts).indexOf(part) : -1;
}

export function hintCountOf({ step, stepProgress }: StepState, part: Part): number {
  return stepProgress.blockHints?.filter((number) => number === blockNumberOf(step, part)).length ?? 0;
}

export function isStillHidden(state: StepState, part: Part): boolean {
  if (part.kind !== 'console' || !part.isHidden || !state.step.parts.includes(part)) return false;
  return !state.stepProgress.hasSolution && hintCountOf(state, part) < hintsPerBlock;
}

/** The first hint about these commands, as Markdown. */
export function toolHint(
  commands: readonly string[],
  translate: (phrase: Phrase) => string,
  readCall: CallReader,
): string {
  const code = (text: string): string => `\`${text}\``;
  const sentences = commands
    .map((each) => outlineOf(each, readCall))
    .map(({ tool, options }): Phrase => {
      if (options.length === 0) return ['Use {0}.', code(tool)];
      return ['Use {0} with {1}.', code(tool), options.map(code).join(', ')];
    });
  return [...new Set(sentences.map((each) => translate(each)))].join(' ');
}
