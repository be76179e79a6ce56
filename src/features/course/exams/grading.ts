import { parse } from 'yaml';
import { textIn } from '../../../base/text/language';
import { english, type Phrase } from '../../../base/text/phrase';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { withWorkBudget } from '../../../host/process/replayBudget';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { DrillCatalog } from '../drills/format/catalog';
import { hostWithProgress } from '../drills/playing/play';
import type { PackedStage } from '../drills/scoring/replay';
import { scoreAttempt } from '../drills/scoring/score';
import type { LearnerAnswer } from '../labs/handIns/classAnswers';
import { examPrefix, type Grader, type ReplayedDrill, type ReplayedResult } from '../labs/handIns/replayedResult';
import type { DrillTask, Exam, QuestionTask, Task } from './exam';
import {
  type DrillHandIn,
  type ExamHandIn,
  type PlayedDrill,
  parseReplayedHandIn,
  replayedKinds,
  type Work,
} from './handIn';
import { bundledExamFile, readExam } from './readExam';

const maxMoves = 1000;

/** The trainer's own files. A hand-in names only ids, so it cannot choose which file is read. */
export interface GradingOptions {
  readonly exam?: string;
  readonly drills?: string;
}

/** Computes the scores of exams and drills for `lab report`. */
export class ReplayGrader implements Grader {
  readonly kinds = Object.values(replayedKinds);
  private readonly stages = new Map<string, PackedStage>();
  private catalog: DrillCatalog | undefined;
  private readonly exams = new Map<string, Exam>();

  /** @throws CliRefusal if the exam's file has a problem, or lacks an answer */
  constructor(
    private readonly context: CliContext,
    private readonly options: GradingOptions,
  ) {
    if (options.exam === undefined) return;
    const exam = readExam(context.packageFolder, options.exam);
    const at = exam.tasks.findIndex((task) => task.kind === 'question' && task.rightChoices.length === 0);
    if (at >= 0)
      throw new CliRefusal(['Task {1} of {0} has no answer. Name the file that has the answers', options.exam, at + 1]);
    this.exams.set(exam.id, exam);
  }

  async grade(text: string, language: string, progress: Phrase): Promise<ReplayedResult | undefined> {
    const handIn = parseReplayedHandIn(text);
    if (!handIn) return undefined;
    return handIn.kind === 'exam' ? this.gradeExam(handIn, language, progress) : this.gradeDrill(handIn, progress);
  }

  factsOf(text: string): ReadonlyMap<string, string> {
    const handIn = parseReplayedHandIn(text)!;
    const works: readonly Work[] = handIn.kind === 'exam' ? handIn.tasks : [{ task: 1, ...handIn }];
    return new Map(
      works.flatMap((work) => {
        const facts = 'answer' in work ? [work.answer] : work.moves.map(({ words }) => JSON.stringify(words));
        return facts.map((fact, at) => [`${work.task} ${at}`, fact] as const);
      }),
    );
  }

  keyOf(exam: string, number: number, language: string): ReturnType<Grader['keyOf']> {
    const task = this.exams.get(exam.slice(examPrefix.length))?.tasks[number - 1];
    if (task?.kind !== 'question') return undefined;
    const rightChoices = task.choices.filter(({ en }) => task.rightChoices.includes(en));
    return { rightAnswer: rightChoices.map((choice) => textIn(choice, language)).join(' / '), lab: task.lab };
  }

  private async gradeDrill(handIn: DrillHandIn, progress: Phrase): Promise<ReplayedResult> {
    const { name, drill, seed, level, hints } = handIn;
    this.catalog ??= new DrillCatalog(this.context.packageFolder, this.options.drills);
    const { catalog } = this;
    const file = catalog.findById(drill);
    if (!file) throw new CliRefusal(['its drill is {0}. Name the folder of that drill with --drills', drill]);
    const { replayed } = await this.replay({ catalog, file, seed, level }, handIn, progress);
    return {
      kind: 'drill',
      name,
      lab: `drill ${file.name} (seed ${seed}, level ${level})`,
      score: replayed.score.total,
      ...(hints && { hints }),
      tasksDone: 1,
      tasks: 1,
      questions: [],
      drills: [{ task: 1, ...replayed }],
    };
  }

  /** The trainer's file decides the tasks, the seeds and the levels. A task that is left out gives no points. */
  private async gradeExam(
    { name, exam: id, tasks: handedIn }: ExamHandIn,
    language: string,
    progress: Phrase,
  ): Promise<ReplayedResult> {
    const { tasks } = this.exam(id);
    const works = handedIn.map((work) => this.withTodaysChoice(work, tasks[work.task - 1]));
    const strange = works.find((work) => !belongsTo(work, tasks[work.task - 1]));
    if (strange) throw new CliRefusal(['its task {0} differs from that of the exam {1}', strange.task, id]);
    const questions: LearnerAnswer[] = [];
    const drills: ReplayedDrill[] = [];
    let points = 0;
    let tasksDone = works.filter((work) => 'answer' in work).length;
    for (const [index, task] of tasks.entries()) {
      const work = works.find((each) => each.task === index + 1);
      if (task.kind === 'question') {
        const answer = gradeAnswer(task, work && 'answer' in work ? work.answer : undefined, language);
        questions.push({ step: index + 1, index: 0, ...answer, afterSolution: false });
        if (answer.result === 'right') points += task.points;
      } else if (work && 'moves' in work) {
        const { replayed, hasDiagnosis } = await this.replay(task, work, progress);
        // As for `exam next`, a drill without a diagnosis is skipped.
        if (hasDiagnosis) tasksDone++;
        drills.push({ task: index + 1, ...replayed });
        points += (task.points * replayed.score.total) / 100;
      }
    }
    const score = Math.round((100 * points) / tasks.reduce((sum, task) => sum + task.points, 0));
    const counts = { tasksDone, tasks: tasks.length };
    return { kind: 'exam', name, lab: examPrefix + id, score, ...counts, questions, drills };
  }

  /** The choice of a built-in lab may have been reworded since the learner took the exam. */
  private withTodaysChoice(work: Work, task: Task | undefined): Work {
    if (!('answer' in work) || belongsTo(work, task)) return work;
    const path = join(this.context.packageFolder, 'fixtures', 'exams', 'labs', 'formerChoices.yaml');
    const choices: ReadonlyMap<string, string> = parse(fileSystem().readText(path), { mapAsMap: true });
    return { ...work, answer: choices.get(work.answer) ?? work.answer };
  }

  private exam(id: string): Exam {
    const { packageFolder } = this.context;
    if (!this.exams.has(id)) {
      if (bundledExamFile(packageFolder, id) === undefined)
        throw new CliRefusal(['its exam is {0}. Name the file of that exam with --exam', id]);
      this.exams.set(id, readExam(packageFolder, id));
    }
    return this.exams.get(id)!;
  }

  private async replay(
    { catalog, file, seed, level }: Omit<DrillTask, 'kind' | 'points'>,
    { moves, release }: PlayedDrill,
    progress: Phrase,
  ): Promise<{ readonly replayed: Omit<ReplayedDrill, 'task'>; readonly hasDiagnosis: boolean }> {
    if (moves.length > maxMoves) throw new CliRefusal(['a drill has more than {0} commands', maxMoves]);
    const host = hostWithProgress(this.context, moves, (replay) => ['{0}. {1}', progress, replay]);
    const { score, outcome } = await withWorkBudget(moves.length, () =>
      scoreAttempt(host, catalog, { file, seed, level, moves, release }, english, this.stages),
    );
    const replayed = { drill: file.name, seed, level, commands: moves.length, score };
    return { replayed, hasDiagnosis: outcome.diagnoses.length > 0 };
  }
}

function belongsTo(work: Work, task: Task | undefined): boolean {
  if ('answer' in work) return task?.kind === 'question' && task.choices.some(({ en }) => en === work.answer);
  if (task?.kind !== 'drill') return false;
  return work.drill === task.file.drill.id && work.seed === task.seed && work.level === task.level;
}

function gradeAnswer(
  { text, choices, rightChoices }: QuestionTask,
  given: string | undefined,
  language: string,
): Pick<LearnerAnswer, 'question' | 'answer' | 'result'> {
  const question = textIn(text, language);
  const choice = choices.find(({ en }) => en === given);
  if (!choice) return { question, answer: null, result: 'unanswered' };
  return { question, answer: textIn(choice, language), result: rightChoices.includes(choice.en) ? 'right' : 'wrong' };
}
