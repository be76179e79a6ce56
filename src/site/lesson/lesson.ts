import type { Phrase } from '../../base/text/phrase';
import type { Briefing } from '../../features/course/drills/commands/start';
import type { PastResult } from '../../features/course/drills/scoring/results';
import type { LabSubject } from '../../features/course/labs/attempt/labSubject';
import type { ListedLab } from '../../features/course/labs/catalog/listedLab';
import type { ConsoleEntry } from '../../features/course/labs/format/lab';
import type { Offer } from '../../features/course/learn/coursePlan';
import type { GivenAnswer, Outcome } from '../../storage/files/labProgress';
import type { RichText } from './richText';
import type { StoryPlace } from './story';

// What the worker sends to the guide. It has nothing that the command line would hide at the same moment.

/** What the user is doing in a folder. */
export type Lesson = OwnCluster | LabLesson | DrillLesson | FinishedDrill | ExamLesson | PracticeLesson;

export interface OwnCluster {
  readonly kind: 'own';
  readonly hasCluster: boolean;
  readonly isFromLink: boolean;
  /** Undefined if the cluster is not that of the first visit's story. */
  readonly story?: StoryPlace | undefined;
  /** An undo of this many commands leads back into the story. */
  readonly detourLength?: number;
}

export interface QuestionPart {
  readonly kind: 'question';
  readonly text: RichText;
  /** Empty if the question asks for a value. */
  readonly choices: readonly RichText[];
  readonly answer: ShownAnswer | undefined;
}

export interface ShownAnswer extends Pick<GivenAnswer, 'isRight'> {
  readonly text: RichText;
  /** Only for a wrong answer, once the step is done. */
  readonly rightAnswer: string | undefined;
}

/** The command of a hidden entry is empty. */
export interface ShownEntry extends ConsoleEntry {
  readonly isHidden?: true;
}

export type ShownPart =
  | { readonly kind: 'prose'; readonly text: RichText }
  | { readonly kind: 'console'; readonly entries: readonly ShownEntry[] }
  | QuestionPart;

export interface LabLesson {
  readonly kind: 'lab';
  readonly id: string;
  readonly language: string;
  readonly title: string;
  readonly subject: LabSubject | undefined;
  readonly needsInstalledTool: boolean;
  readonly isPictureClosed: boolean;
  readonly intro: readonly ShownPart[];
  readonly steps: readonly { readonly number: number; readonly isDone: boolean }[];
  /** The text after the previous step, if that step is done. */
  readonly recap: readonly ShownPart[];
  readonly step: ShownStep;
  /** Undefined until the lab is finished. */
  readonly end: { readonly parts: readonly ShownPart[]; readonly outcome: Outcome } | undefined;
}

export interface ShownStep {
  readonly number: number;
  readonly title: string;
  /** Real time. */
  readonly startedMs: number;
  /** What to watch in the picture. */
  readonly watch: RichText | undefined;
  /** They end with the first question without an answer, or with the commands that it waits for. */
  readonly parts: readonly ShownPart[];
  /** What the learner must do to get on. After the `commands` comes a question about them. */
  readonly awaits: 'commands' | 'answer' | 'check' | 'next';
  readonly isDone: boolean;
  /** Also a step that was done once, if its checks fail now. */
  readonly isOpen: boolean;
  readonly failedChecks: number;
  /** The positions of the commands that the learner has run, unless the terminal has called that wrong. */
  readonly ticks: readonly number[];
  /** Those of them that have ended only with an error which the step does not expect. */
  readonly failedCommands: readonly number[];
  /** After a mistake: the command that the terminal has advised. */
  readonly repair: string | undefined;
  /** The result of the last check. Empty before the first one. */
  readonly goals: readonly { readonly text: RichText; readonly isReached: boolean }[];
  readonly hints: readonly (readonly ShownPart[])[];
  /** A hint has named the tool of a hidden command, so the next one shows the command. */
  readonly hasToolHint: boolean;
  /** The learner can still earn a point that the solution would cost. */
  readonly hasOpenPoints: boolean;
  /** Empty until the learner opens the solution. */
  readonly solution: readonly ShownPart[];
  /** Empty until the step is done. */
  readonly conclusion: readonly ShownPart[];
}

/** The state of `kafka-lab lab review`. */
export interface Review {
  /** The question that the learner has just answered. */
  readonly previous: ReviewedQuestion | undefined;
  readonly next:
    | {
        readonly language: string;
        readonly labTitle: string;
        readonly situation: readonly ShownPart[];
        readonly question: QuestionPart;
      }
    | undefined;
}

export interface ReviewedQuestion {
  readonly language: string;
  readonly text: RichText;
  readonly rightAnswer: string;
  readonly reason: readonly ShownPart[];
}

export interface DrillLesson extends Briefing {
  readonly kind: 'drill';
  readonly language: string;
  readonly title: Phrase;
  readonly isInExam: boolean;
  readonly hints: readonly RichText[];
  readonly kafkaVersion: string;
  readonly elapsed: string;
  readonly alert: RichText;
  readonly faultCount: number;
  /** Each as CAUSE:WHERE. */
  readonly diagnoses: readonly string[];
  readonly causes: readonly { readonly cause: string; readonly title: string }[];
}

/** The drill has ended, but commands still use its cluster. */
export interface FinishedDrill {
  readonly kind: 'finishedDrill';
  readonly result: PastResult | undefined;
  readonly debriefing: { readonly language: string; readonly text: RichText } | undefined;
  /** The picture opens at the first problem from this cluster time (ms) on. A distraction comes earlier. */
  readonly incidentMs: number;
}

/** An exam while none of its drills runs. */
export interface ExamLesson {
  readonly kind: 'exam';
  readonly language: string;
  readonly title: Phrase;
  readonly task:
    | { readonly kind: 'drill' | 'handIn' }
    | {
        readonly kind: 'question';
        readonly text: RichText;
        readonly choices: readonly RichText[];
        /** From 1. */
        readonly answer: number | undefined;
      };
}

/** The current exercise of a round. Hints and verdicts are in the terminal, beside the commands that they are about. */
export interface PracticeLesson {
  readonly kind: 'practice';
  readonly language: string;
  /** From 1. */
  readonly number: number;
  /** A missed exercise is not marked as done. */
  readonly steps: LabLesson['steps'];
  readonly release: string;
  readonly serverOption: string;
  readonly goal: RichText;
  readonly isQuestion: boolean;
  /** The learner has solved or skipped the exercise. */
  readonly isDone: boolean;
  readonly isMissed: boolean;
  /** The next hint shows the commands. */
  readonly isSolutionNext: boolean;
  /** All exercises, once the last one is done. */
  readonly result: readonly { readonly title: string; readonly isKnown: boolean }[] | undefined;
}

export interface PracticeOverview {
  /** A round is unfinished. */
  readonly hasRound: boolean;
  /** Each with its numbers of exercises. */
  readonly subjects: readonly {
    readonly name: string;
    readonly total: number;
    readonly tried: number;
    readonly due: number;
  }[];
}

export interface EndOfCorePath {
  readonly text: RichText;
  /** The labs of the core path. */
  readonly labIds: readonly string[];
  readonly catchUp: Offer | undefined;
}

export interface CourseEntry extends Pick<ListedLab, 'state' | 'isActive'> {
  readonly id: string;
  readonly number: number | undefined;
  readonly title: string;
  readonly minutes: number;
  readonly track: Phrase;
  readonly isCore: boolean;
  readonly needsInstalledTool: boolean;
  readonly score: number | null;
  readonly startCommand: string;
}

/** Whether the step has a question without an answer, even if the guide does not show it yet. */
export function lacksAnswer({ awaits }: ShownStep): boolean {
  return awaits === 'commands' || awaits === 'answer';
}

/** The commands of a lab's text, in their order. */
export function commandsIn(parts: readonly ShownPart[]): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'console' ? part.entries.map(({ command }) => command) : []));
}
