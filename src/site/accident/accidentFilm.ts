import type { Phrase, Translator } from '../../base/text/phrase';
import { type ToldAccident, toldAccident } from '../../features/advice/tolerance/report/toldAccident';
import { withTrial } from '../../features/advice/tolerance/script/trial';
import { readSubject } from '../../features/advice/tolerance/survey/subject';
import type { FailureKind } from '../../features/advice/tolerance/terms';
import { findAccident } from '../../features/advice/tolerance/tolerance';
import type { CliContext } from '../../features/common/command/context';
import { userTranslator } from '../../features/common/command/language';
import { Film, type FilmPart, type Frame } from '../../features/views/picture/film';
import { describePartition } from '../../features/views/picture/page/descriptions';
import type { ScenePartition } from '../../features/views/picture/scene';
import { logOf, nameOf, type Step, withTruncations } from '../../features/views/picture/step';
import { LogTail } from '../../sim/nodeLogs/logTail';

/** Without a kind, it is the shortest accident of any kind. */
export interface AccidentRequest {
  /** Such as "orders-0". */
  readonly partition: string;
  readonly goal: 'stop' | 'lose';
  readonly kind?: FailureKind;
}

export interface AccidentFilm {
  readonly settings: Phrase;
  /** Which brokers of the cluster those of the film stand for, if their ids differ. */
  readonly naming: Phrase | undefined;
  /** The headlines of its frames tell the story. */
  readonly film: FilmPart;
}

/** Finds an accident of the user's cluster, and plays it. @throws CliRefusal if there is none */
export async function filmAccident(context: CliContext, request: AccidentRequest): Promise<AccidentFilm> {
  const { partition, goal, kind } = request;
  const subject = context.open().read((view) => readSubject(view, partition, { acks: -1 }));
  const accident = toldAccident(await findAccident(context, subject, { script: goal, ...(kind && { kind }) }));
  return { settings: accident.settings, naming: accident.naming, film: await filmOf(context, accident) };
}

/** What becomes one frame of the accident's film. */
interface Shot {
  readonly sentences: Phrase[];
  readonly frames: Frame[];
  readonly isFailure: boolean;
}

/**
 * Plays an accident on a temporary cluster. The film has one frame for the state before it, and one for each event
 * that changes the picture. The headline of a frame tells its event. The last one also tells the result.
 */
function filmOf(context: CliContext, accident: ToldAccident): Promise<FilmPart> {
  const translate = userTranslator(context);
  return withTrial(context, async (trial) => {
    const partitions: ScenePartition[] = [];
    const shots: Shot[] = [];
    const film = new Film(undefined, translate, new LogTail(context.packageFolder));
    // `tolerance` has tried the commands, and some of them must fail. So their exit codes are not checked again.
    const play = async (commands: readonly string[]): Promise<Frame[]> => {
      for (const command of commands) await trial.run(command.split(' '));
      const part = context.withCluster(trial.path, (session) => session.read((view) => film.framesSinceLastCall(view)));
      partitions.push(...part.partitions);
      return [...part.frames];
    };
    const add = (shot: Shot): void => {
      const previous = shots.at(-1)!;
      const isOwnFrame = shot.isFailure || (shot.sentences.length > 0 && shot.frames.some(isVisible));
      if (isOwnFrame) shots.push(shot);
      else {
        previous.sentences.push(...shot.sentences);
        previous.frames.push(...shot.frames);
      }
    };
    try {
      const start = (await play(accident.setUp)).at(-1)!;
      shots.push({
        sentences: startSentences(start, partitions[start.partitions[0]!]!),
        frames: [{ ...start, beats: [], events: [], logLines: [], metadata: [] }],
        isFailure: false,
      });
      for (const { clauses, isFailure, commands } of accident.events)
        add({
          sentences: clauses.map((clause) => sentenceOf(clause, translate)),
          frames: await play(commands),
          isFailure,
        });
      const hasLoss = ({ scene }: Frame) => accident.goal === 'lose' && scene.lostRecords > start.scene.lostRecords;
      const ending = shots.some(({ frames }) => frames.some(hasLoss)) ? [] : await play(accident.ending);
      const lossIndex = ending.findIndex(hasLoss);
      add({
        sentences: [accident.result],
        frames: lossIndex < 0 ? ending : ending.slice(0, lossIndex + 1),
        isFailure: false,
      });
    } finally {
      film.close();
    }
    const frames: Frame[] = [];
    for (const shot of shots) frames.push(frameOf(shot, frames.at(-1), partitions, translate));
    return { isFirst: true, isLast: true, partitions, frames };
  });
}

function startSentences({ scene: { brokers, controller } }: Frame, partition: ScenePartition): Phrase[] {
  const sentences: Phrase[] = [['Before the accident: {0}', describePartition(partition)]];
  const broker = brokers.find(({ id }) => id === controller.id);
  if (broker) sentences.push(['Broker {0} is the controller.', broker.id]);
  return sentences;
}

function isVisible({ beats, headline }: Frame): boolean {
  return beats.length > 0 || headline !== '';
}

function sentenceOf(clause: Phrase, translate: Translator): string {
  const text = translate(clause);
  return `${text[0]!.toUpperCase()}${text.slice(1)}.`;
}

/** A lost disk empties a log without a truncation. The lane should still show which records it had. */
function* diskLosses(before: ScenePartition, after: ScenePartition, steps: readonly Step[]): Iterable<Step> {
  for (const { broker, endOffset: to } of before.logs) {
    const isTruncated = steps.some((step) => step.kind === 'truncation' && step.broker === broker);
    if (to === 0 || logOf(after, broker).endOffset > 0 || isTruncated) continue;
    const removed = before.records.filter(({ heldBy }) => heldBy.includes(broker));
    yield { kind: 'truncation', partition: nameOf(after), broker, from: 0, to, removed, isDiskLoss: true };
  }
}

/** The state at the end of a shot. All its steps are shown at once. */
function frameOf(
  { sentences, frames, isFailure }: Shot,
  previous: Frame | undefined,
  partitions: readonly ScenePartition[],
  translate: Translator,
): Frame {
  const last = frames.at(-1) ?? previous!;
  const partitionOf = (frame: Frame) => partitions[frame.partitions[0]!]!;
  const steps = frames.flatMap(({ beats }) => beats.flat());
  if (previous) steps.push(...diskLosses(partitionOf(previous), partitionOf(last), steps));
  return {
    ...last,
    headline: sentences.map(translate).join(' '),
    beats: steps.length > 0 ? [steps] : [],
    truncations: withTruncations(previous?.truncations ?? [], steps),
    events: frames.flatMap(({ events }) => events),
    logLines: frames.flatMap(({ logLines }) => logLines),
    metadata: frames.flatMap(({ metadata }) => metadata),
    weight: isFailure ? 'trouble' : 'change',
  };
}
