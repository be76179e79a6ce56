import { profiles } from '../../base/profiles/profiles';
import type { Result } from '../../base/result';
import { translatorFor } from '../../base/text/language';
import type { Message, Phrase } from '../../base/text/phrase';
import type { ByActivity } from '../../features/common/activity/activity';
import { activityIn } from '../../features/common/activity/current';
import type { CliContext } from '../../features/common/command/context';
import { guidePage, withoutLinks } from '../../features/common/command/printing/guidePage';
import {
  currentCatalog,
  type ListedDrill,
  listedDrills,
  offeredCauses,
} from '../../features/course/drills/commands/list';
import { minutesText } from '../../features/course/drills/commands/printer';
import { briefingOf, drillTitle } from '../../features/course/drills/commands/start';
import { DrillCatalog } from '../../features/course/drills/format/catalog';
import { maxLevel } from '../../features/course/drills/incident/scenario';
import { RunningDrill } from '../../features/course/drills/playing/runningDrill';
import { lastDebriefing, pastResults } from '../../features/course/drills/scoring/results';
import { loadSitting, type Sitting } from '../../features/course/exams/sitting';
import { type CourseLab, courseLabs, ownLabsFolder, startCommand } from '../../features/course/labs/catalog/course';
import { withLabProgress } from '../../features/course/labs/catalog/listedLab';
import { coursePlan, type Offer, progressSentences } from '../../features/course/learn/coursePlan';
import { summaryOf } from '../../features/course/learn/summary';
import { activeAttempt } from '../../features/waysIn/shell/promptSteps';
import { fileFingerprint } from '../../host/files/fileFingerprint';
import { fileSystem } from '../../host/host';
import { dirname, join } from '../../host/paths';
import { latestLab, progressName } from '../../storage/files/labProgress';
import { stepRunsName } from '../../storage/files/stepRuns';
import { baseHome } from '../../storage/locations/clusterPaths';
import { runningDrillFile, sittingFile } from '../../storage/locations/drillFolder';
import { practiceFile } from '../../storage/locations/practiceFolder';
import { asCommand, type Place } from '../worker/serviceCommand';
import { labLesson, needsInstalledTool } from './labLesson';
import { LabReview } from './labReview';
import type {
  CourseEntry,
  DrillLesson,
  EndOfCorePath,
  ExamLesson,
  FinishedDrill,
  Lesson,
  OwnCluster,
  PracticeOverview,
  Review,
} from './lesson';
import { inlineRichText, type RichText, richText, visibleText } from './richText';
import { storyPlaceOf } from './storyPlace';

// The page gets only what the command line shows at the same moment. The guide's buttons replace a cluster or advance a
// lab only with visible commands. A command that prints a lesson asks `isBesideGuide`, and then prints only its
// results.

/** The engine's service `lessons`: the data of the guide. */
export class LessonService {
  /** The package's labs and drills never change, and parsing them takes longer than a command. */
  private readonly courses = new Map<string, readonly CourseLab[]>();
  private readonly bundledCauses = new Map<string, DrillLesson['causes']>();
  private bundledDrills: DrillCatalog | undefined;
  private readonly labReview = new LabReview();

  /** A text that changes whenever `current` may give another result. */
  changeMark(place: Place): Promise<Result<string, Phrase>> {
    return asCommand(place, ({ home, path }) => {
      const labFiles = [progressName, stepRunsName].map((name) => join(dirname(path), name));
      const files = [...labFiles, runningDrillFile(home), sittingFile(home), practiceFile(home)];
      // The story's progress is in the cluster itself. Beside a running command, it is in the write-ahead log.
      const cluster = activityIn(home).clusterId === undefined ? fileFingerprint(path) : path;
      return [cluster, fileSystem().exists(path), ...files.map((file) => fileSystem().changeMark(file))].join();
    });
  }

  current(place: Place): Promise<Result<Lesson, Phrase>> {
    return asCommand(place, async (context): Promise<Lesson> => {
      const lessons = {
        own: () => undefined,
        lab: () => {
          const attempt = activeAttempt(context);
          return attempt && labLesson(attempt);
        },
        round: async () => (await import('./practiceLesson')).practiceLesson(context),
        drill: () => this.drillLesson(context),
        debriefing: () => finishedDrill(context),
        exam: () => {
          const sitting = loadSitting(context.home);
          return sitting.isHandedIn ? undefined : examLesson(sitting);
        },
      };
      return lessons[activityIn(context.home).activityKind]() ?? ownCluster(context);
    });
  }

  review(place: Place): Promise<Result<Review, Phrase>> {
    return asCommand(place, (context) => this.labReview.read(context));
  }

  /** The labs in the order of the course, with the learner's progress. */
  course(place: Place, language: string): Promise<Result<readonly CourseEntry[], Phrase>> {
    return asCommand(place, (context) =>
      withLabProgress(context, this.courseLabs(context, language)).map(
        ({ lab, progress, state, outcome, isActive }) => ({
          id: lab.front.id,
          number: lab.number,
          title: visibleText(lab.front.title),
          minutes: lab.front.minutes,
          track: lab.track.title,
          isCore: lab.isCore,
          needsInstalledTool: needsInstalledTool(lab.path),
          state,
          isActive,
          score: outcome?.score ?? null,
          // A lab continues in the language in which it began.
          startCommand: startCommand(lab) + (progress && progress.language !== language ? ` --lang ${language}` : ''),
        }),
      ),
    );
  }

  hasBegunCourse(place: Place): Promise<Result<boolean, Phrase>> {
    return asCommand(place, ({ home }) => latestLab(home) !== undefined);
  }

  /** The learner's progress, and what comes next. */
  wayOn(
    place: Place,
    language: string,
  ): Promise<Result<{ progress: readonly Message[]; offers: readonly Offer[] }, Phrase>> {
    return asCommand(place, (context) => {
      const plan = coursePlan(context, this.courseLabs(context, language));
      // A lab or a round continues in the language in which it began.
      const offers = plan.offers.map((offer) =>
        offer.isUnfinished ? { ...offer, command: `${offer.command} --lang ${language}` } : offer,
      );
      return { progress: progressSentences(plan), offers };
    });
  }

  /** Undefined while a core lab is open. */
  courseEnd(place: Place, language: string): Promise<Result<EndOfCorePath | undefined, Phrase>> {
    return asCommand(place, (context) => {
      const plan = coursePlan(context, this.courseLabs(context, language));
      if (!plan.progress.isAtEndOfCorePath) return undefined;
      const labIds = plan.labs.filter(({ lab }) => lab.isCore).map(({ lab }) => lab.front.id);
      return { text: richText(summaryOf(plan, translatorFor(language))), labIds, catchUp: plan.catchUp };
    });
  }

  realClusterPage(place: Place, language: string): Promise<Result<RichText, Phrase>> {
    return asCommand(place, ({ packageFolder }) =>
      richText(withoutLinks(guidePage(packageFolder, 'real-cluster', language))),
    );
  }

  drills(place: Place, language: string): Promise<Result<readonly ListedDrill[], Phrase>> {
    return asCommand(place, (context) => {
      this.bundledDrills ??= new DrillCatalog(context.packageFolder);
      return listedDrills(context, this.bundledDrills, language);
    });
  }

  practice(place: Place): Promise<Result<PracticeOverview, Phrase>> {
    return asCommand(place, async (context) => (await import('./practiceLesson')).practiceOverview(context));
  }

  /** Continues the active lab or round in another language, as `kafka-lab lab start --lang` does. */
  async switchLanguage(place: Place, language: string): Promise<void> {
    await asCommand(place, async (context) => {
      const switches: ByActivity<() => unknown> = {
        lab: () => activeAttempt(context)?.withLanguage(language),
        round: async () => (await import('./practiceLesson')).switchLanguageOfRound(context, language),
      };
      await switches[activityIn(context.home).activityKind]?.();
    });
  }

  private courseLabs({ packageFolder }: CliContext, language: string): readonly CourseLab[] {
    if (ownLabsFolder() !== undefined) return courseLabs(packageFolder, language);
    if (!this.courses.has(language)) this.courses.set(language, courseLabs(packageFolder, language));
    return this.courses.get(language)!;
  }

  private drillLesson(context: CliContext): DrillLesson {
    const drill = RunningDrill.load(context);
    const { level, language, alert, exam, state, hints = [] } = drill.record;
    const briefing = briefingOf(drill);
    return {
      kind: 'drill',
      ...briefing,
      language,
      // With the seed, a learner could play an exam's drill alone and read its debriefing.
      title: exam === undefined ? drillTitle(drill.record, briefing.story.name) : examTitle(loadSitting(context.home)),
      isInExam: exam !== undefined,
      kafkaVersion: profiles[briefing.profile].kafkaVersion,
      elapsed: minutesText(briefing.elapsedMs),
      alert: richText(briefing.story.text ? `${briefing.story.text}\n\n${alert}` : alert),
      hints: hints.map((hint) => richText(hint)),
      faultCount: level === maxLevel ? 2 : 1,
      diagnoses: state.diagnoses.map(({ cause, where }) => (where ? `${cause}:${where}` : cause)),
      causes: offeredCauses(this.causes(context, drill), drill.record),
    };
  }

  private causes(context: CliContext, { record: { path, language } }: RunningDrill): DrillLesson['causes'] {
    if (!path.startsWith(`${context.packageFolder}/`)) return currentCatalog(context).causes(language);
    if (!this.bundledCauses.has(language)) this.bundledCauses.set(language, currentCatalog(context).causes(language));
    return this.bundledCauses.get(language)!;
  }
}

function ownCluster(context: CliContext): OwnCluster {
  const hasCluster = fileSystem().exists(context.path);
  const isFromLink = context.home !== baseHome();
  const place = hasCluster && !isFromLink ? storyPlaceOf(context.path) : undefined;
  return { kind: 'own', hasCluster, isFromLink, ...place };
}

function finishedDrill(context: CliContext): FinishedDrill {
  const saved = lastDebriefing(context.home);
  const debriefing = saved && { language: saved.language, text: richText(saved.markdown) };
  return { kind: 'finishedDrill', result: pastResults(context).at(-1), debriefing, incidentMs: saved?.incidentMs ?? 0 };
}

function examTitle({ title, tasks, current }: Sitting): Phrase {
  const name = visibleText(title);
  return current < tasks.length ? ['{0}: task {1} of {2}', name, current + 1, tasks.length] : name;
}

function examLesson(sitting: Sitting): ExamLesson {
  const head = { kind: 'exam', language: sitting.language, title: examTitle(sitting) } as const;
  const task = sitting.tasks[sitting.current];
  if (task?.kind !== 'question') return { ...head, task: { kind: task ? 'drill' : 'handIn' } };
  const choices = task.choices.map(({ text }) => inlineRichText(text));
  return { ...head, task: { kind: 'question', text: richText(task.text), choices, answer: task.answer } };
}
