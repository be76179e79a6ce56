import type { ProfileId } from '../../../../base/profiles/profile';
import { english, type Message, PhraseError } from '../../../../base/text/phrase';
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
import { isOpenInRound } from '../round/openCommands';
import { setUp } from '../round/setUp';
import { checkOf, type Start, type Verdict, verdictOn } from '../verdict/verdict';

const seedsPerProfile = 2;
const ways = ['solution', 'other', 'wrong'] as const;

type Problem = readonly [field: keyof Exercise, message: Message, output?: string];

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
      for await (const [field, message, output] of problemsOf(sandbox, played, profile)) {
        const line =
          1 +
          Math.max(
            0,
            text.split('\n').findIndex((each) => each.startsWith(`${field}:`)),
          );
        const lines = output ? output.trimEnd().split('\n') : [];
        if (!findings.has(field)) findings.set(field, { line, message: ['{0}: {1}', profile, message], lines });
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
    const { passed, message } = sandbox.read((view) => evaluateCheck(view, checkOf(text)));
    if (!passed) yield ['given', ['{0}.', message]];
  }
  if (sandbox.read((view) => verdictOn(view, exercise, start)).kind !== 'open')
    return yield ['checks', ['the exercise is decided before the learner does anything']];
  const restore = sandbox.checkpoint('start.db');
  for (const way of ways) {
    const closed = exercise[way].map(callOf).find(([name, ...argv]) => name === 'kafka-lab' && !isOpenInRound(argv));
    if (closed) yield [way, ['this command is closed in a round: {0}', closed.join(' ')]];
    const lastLine = exercise.answer && way !== 'wrong' ? [`answer ${exercise.answer[0]}`] : [];
    const { verdicts, output, transcript } = await play(sandbox, exercise, start, [...exercise[way], ...lastLine]);
    const flaw = way === 'wrong' ? flawOfWrongWay(verdicts) : flawOfRightWay(verdicts);
    if (flaw) yield [way, flaw, transcript];
    const proof = way === 'solution' ? (exercise.shows ?? exercise.answer?.[0]) : undefined;
    const inOneLine = (each: string) => each.replaceAll(/\s+/g, ' ');
    if (proof && !inOneLine(output).includes(inOneLine(proof)))
      yield [way, ['the output does not show "{0}"', proof], transcript];
    restore();
  }
}

/** Runs the commands, and judges the cluster after each one, as a prompt does. */
async function play(sandbox: Sandbox, exercise: Exercise, start: Start, commands: readonly string[]) {
  const played = { verdicts: [] as Verdict[], output: '', transcript: '' };
  for (const command of commands) {
    const answer = /^answer (.*)/.exec(command)?.[1];
    const { output } = answer === undefined ? await sandbox.run(command) : { output: '' };
    const verdict = sandbox.read((view) => verdictOn(view, exercise, start, answer));
    played.verdicts.push(verdict);
    played.output += output;
    played.transcript += `$ ${command}\n${output}(${verdict.kind}) ${english(verdict.reason ?? '')}\n`;
  }
  return played;
}

function flawOfRightWay(verdicts: readonly Verdict[]): Message | undefined {
  if (verdicts.at(-1)!.kind !== 'right') return ['this way does not pass'];
  return verdicts.slice(0, -1).every(({ kind }) => kind === 'open') ? undefined : ['this way is judged before its end'];
}

function flawOfWrongWay(verdicts: readonly Verdict[]): Message | undefined {
  if (verdicts.some(({ kind }) => kind === 'right')) return ['the wrong way passes'];
  return verdicts.at(-1)!.reason ? undefined : ['the wrong way gets no reason'];
}
