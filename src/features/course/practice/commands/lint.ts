import type { ProfileId } from '../../../../base/profiles/profile';
import { english, type Message, PhraseError } from '../../../../base/text/phrase';
import { isOpenInRound } from '../../../common/activity/round';
import { evaluateCheck } from '../../../common/checks/check';
import type { CliContext } from '../../../common/command/context';
import { placeholderPattern } from '../../drills/incident/scenario';
import { requireConsent } from '../../labs/commands/consent';
import type { ExerciseLinter } from '../../labs/commands/lint';
import type { Finding } from '../../labs/format/finding';
import { Sandbox } from '../../labs/running/sandbox';
import { callOf } from '../../labs/verdict/callShape';
import { exerciseAt } from '../format/catalog';
import type { Exercise } from '../format/exercise';
import { filled, variationOf } from '../format/variation';
import { setUp } from '../round/setUp';
import { Attempt } from '../verdict/attempt';
import { conditionOf } from '../verdict/goal';
import { type Start, type Verdict, verdictOn } from '../verdict/verdict';

const seedsPerProfile = 2;
const ways = ['solution', 'other', 'wrong'] as const;

type Problem = readonly [field: keyof Exercise, message: Message, output?: string, isWarning?: boolean];

interface Flaw {
  readonly message: Message;
  readonly isWarning?: boolean;
}

/** The cluster after one command of a way. */
interface Step {
  readonly verdict: Verdict;
  readonly factsText: string;
  readonly showsCare: boolean;
}

/** The part of `kafka-lab lab lint` that checks exercises. */
export const exerciseLinter: ExerciseLinter = {
  isExercise: (path, text) => /\.ya?ml$/i.test(path) && /^(?:goal|solution):/m.test(text),
  lint: async (context, path, options) => {
    try {
      const { exercise, text, isBundled } = exerciseAt(context.packageFolder, path);
      const commands = [...exercise.setup, ...ways.flatMap((way) => exercise[way])];
      await requireConsent(context, path, isBundled ? [] : commands, options);
      return await findingsIn(context, exercise, text);
    } catch (error) {
      if (!(error instanceof PhraseError)) throw error;
      return [{ line: 1, message: error.phrase, lines: [] }];
    }
  },
};

/** Only the first finding of each field, because the other seeds would repeat it. */
async function findingsIn(context: CliContext, exercise: Exercise, text: string): Promise<readonly Finding[]> {
  const { profiles, values } = exercise;
  const findings = new Map<string, Finding>();
  for (let seed = 0; seed < Math.max(seedsPerProfile * profiles.length, values.length); seed++) {
    const profile = profiles[Math.floor(seed / seedsPerProfile) % profiles.length]!;
    const played = filled(exercise, variationOf(exercise, seed, profile).values);
    await Sandbox.use(context, async (sandbox) => {
      for await (const [field, message, output, isWarning = false] of problemsOf(sandbox, played, profile)) {
        const line =
          1 +
          Math.max(
            0,
            text.split('\n').findIndex((each) => each.startsWith(`${field}:`)),
          );
        const lines = output ? output.trimEnd().split('\n') : [];
        const key = `${field} ${isWarning}`;
        if (!findings.has(key)) findings.set(key, { line, message: ['{0}: {1}', profile, message], lines, isWarning });
      }
    });
  }
  return [...findings.values()];
}

async function* problemsOf(sandbox: Sandbox, exercise: Exercise, profile: ProfileId): AsyncIterable<Problem> {
  for (const field of ['goal', 'hint', 'after', 'ko', 'answer', 'checks', 'changes'] as const) {
    const [unknown] = JSON.stringify(exercise[field] ?? '').match(placeholderPattern) ?? [];
    if (unknown) return yield [field, ['the placeholder {0} has no value', unknown]];
  }
  if (exercise.other.join() === exercise.solution.join()) yield ['other', ['this way must differ from the solution']];
  const start = await setUp(sandbox, exercise, profile);
  for (const text of exercise.given) {
    const { passed, message } = sandbox.read((view) => evaluateCheck(view, conditionOf(text)));
    if (!passed) yield ['given', ['{0}.', message]];
  }
  if (sandbox.read((view) => verdictOn(view, exercise, start)).kind !== 'open')
    return yield ['checks', ['the exercise is decided before the learner does anything']];
  const restore = sandbox.checkpoint('start.db');
  for (const way of ways) {
    const closed = exercise[way].map(callOf).find(([name, ...argv]) => name === 'kafka-lab' && !isOpenInRound(argv));
    if (closed) yield [way, ['this command is closed in a round: {0}', closed.join(' ')]];
    const lastLine = exercise.answer && way !== 'wrong' ? [`answer ${exercise.answer[0]}`] : [];
    const { steps, output, transcript } = await play(sandbox, exercise, start, [...exercise[way], ...lastLine]);
    const flaw = way === 'wrong' ? flawOfWrongWay(steps) : flawOfRightWay(steps);
    if (flaw) yield [way, flaw.message, transcript, flaw.isWarning ?? false];
    const proof = way === 'solution' ? (exercise.shows ?? exercise.answer?.[0]) : undefined;
    const inOneLine = (each: string) => each.replaceAll(/\s+/g, ' ');
    if (proof && !inOneLine(output).includes(inOneLine(proof)))
      yield [way, ['the output does not show "{0}"', proof], transcript];
    restore();
  }
}

/** Runs the commands, and judges the cluster after each one, as a prompt does. */
async function play(sandbox: Sandbox, exercise: Exercise, start: Start, commands: readonly string[]) {
  const played = { steps: [] as Step[], output: '', transcript: '' };
  for (const command of commands) {
    const answer = /^answer (.*)/.exec(command)?.[1];
    const { output } = answer === undefined ? await sandbox.run(command) : { output: '' };
    const verdict = sandbox.read((view) => verdictOn(view, exercise, start, answer));
    sandbox.read((view) => {
      const attempt = new Attempt(view, exercise, start.facts);
      const showsCare = attempt.changesRated('care').length > 0;
      played.steps.push({ verdict, factsText: JSON.stringify(attempt.facts), showsCare });
    });
    played.output += output;
    played.transcript += `$ ${command}\n${output}(${verdict.kind}) ${english(verdict.reason ?? '')}\n`;
  }
  return played;
}

/** After its goal is reached, a way may only look. */
function flawOfRightWay(steps: readonly Step[]): Flaw | undefined {
  const last = steps.at(-1)!;
  if (last.verdict.kind !== 'right') return { message: ['this way does not pass'] };
  const passing = steps.find(({ verdict }) => verdict.kind === 'right')!;
  if (passing.factsText !== last.factsText)
    return { message: ['this way is judged before its end'], isWarning: passing.showsCare };
  const isMissed =
    last.verdict.repairedMiss || steps.some(({ verdict }) => ['wrong', 'harmful'].includes(verdict.kind));
  return isMissed ? { message: ['this way counts as a miss'], isWarning: true } : undefined;
}

function flawOfWrongWay(steps: readonly Step[]): Flaw | undefined {
  const passing = steps.find(({ verdict }) => verdict.kind === 'right');
  if (passing) return { message: ['the wrong way passes'], isWarning: passing.showsCare };
  const { verdict, showsCare } = steps.at(-1)!;
  return verdict.reason ? undefined : { message: ['the wrong way gets no reason'], isWarning: showsCare };
}
