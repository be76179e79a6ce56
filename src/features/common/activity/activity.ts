import type { Message, Phrase } from '../../../base/text/phrase';

export type HelpRow = readonly [command: string, purpose: Message];

/** The refusals of our views while only Kafka's tools may show the cluster. */
interface ClosedViews {
  readonly view: Message;
  readonly explain: Message;
  /** What the picture shows in place of the cluster. */
  readonly picture: 'drill' | 'practice' | 'operator';
}

/**
 * What the learner is doing in a folder. Every command asks for it, so only the methods may read a file of state.
 * They answer also if that file is damaged, because the learner needs a prompt to repair it.
 */
export interface Activity {
  /** Only the key of a table, by which a later group adds its own part, such as the page's view. */
  readonly activityKind: 'own' | 'lab' | 'round' | 'drill' | 'debriefing' | 'exam';
  /** Its cluster is in the `labFolder` with this id. Undefined for the user's own cluster. */
  readonly clusterId?: string;
  /** The lab whose steps the learner follows. */
  readonly labId?: string;
  /** The folder in which the learner works, if it has one of its own. */
  readonly ownFolder?: string;
  /** Its name and position, for the prompt. */
  place(): Phrase | undefined;
  language(): string | undefined;
  clusterName(): Message;
  /** Whether the learner has something left to do in it. */
  isUnfinished(): boolean;
  /** The drill or exam that is running. A drill of an exam counts as the exam. */
  assessment?(): 'drill' | 'exam' | undefined;
  /** The lab that it has interrupted, if commands do not return there by themselves. */
  interruptedLab?(): string | undefined;

  /** The words after `kafka-lab` for each short word of the prompt that applies. */
  verbs(): Readonly<Record<string, string>>;
  /** Follows the answer to a short word that does not apply. */
  wayOn?(): Message | undefined;
  help(): readonly HelpRow[];
  /** Whether an empty line means `next`. */
  waitsForEnter?(): boolean;
  /** The command for a typed line that is only an answer. */
  answerCommand?(line: string): string | undefined;
  /** The arguments of kafka-lab that run in place of the typed ones. */
  redirect?(argv: readonly string[]): readonly string[];
  /** `kafka-lab lab reset` restores its cluster. */
  readonly canReset?: boolean;
  /** Names a damaged cluster in its folder, and the repair that loses least. */
  readonly repairOf?: (path: string) => Message;

  readonly closedViews?: ClosedViews;
  /** Nothing may say why the cluster fails. Printers ask `mayShow`. */
  readonly hidesCauses?: boolean;
  /** The learner must recall the commands, so hints and the Tab key do not give them away. */
  readonly isFromMemory?: boolean;
  /** Each command is a move, which `runInDrill` refuses or records. A replay must give the same result. */
  readonly recordsMoves?: boolean;
  /** Why a command is closed. `names` are the words after `kafka-lab`. */
  refusalOf?(names: readonly string[]): Message | undefined;
  /** The refusal for an action that would leave the activity by itself. */
  readonly leaveFirst?: Message;
}

export type ByActivity<Part> = Partial<Record<Activity['activityKind'], Part>>;

/** Every prompt knows these words. One that does not apply says which do. */
export const shortWords: readonly string[] = 'goal hint check answer next skip undo redo reset menu quit'.split(' ');
