import type { ProfileId } from '../../../../base/profiles/profile';
import type { ConsoleEntry } from '../../labs/format/lab';

/** Settings by name, as in a properties file. */
export type Settings = Readonly<Record<string, string>>;

/** The front matter of a drill. docs/reference/drills.md explains the fields. */
export interface DrillFront {
  readonly id: string;
  /** The name of the right diagnosis. If undefined, it is the id. */
  readonly cause: string | undefined;
  /** The cause in one line, without placeholders. */
  readonly title: string;
  /** A name to remember the drill by. Like `story` and `command`, it must not reveal the cause. */
  readonly name: string | undefined;
  /** The sentences before the alert. */
  readonly story: string | undefined;
  /** The first command that the learner is offered. */
  readonly command: string | undefined;
  /** The id of an entry of symptoms.yaml. */
  readonly symptom: string;
  /** The brokers, topics or groups that the learner may name as the place of the fault. */
  readonly where: readonly string[];
  /** A change is never needless if its command has all words of one of these entries. */
  readonly sensible: readonly string[];
  /** The id of the lab that teaches the cause. */
  readonly lab: string;
  readonly profiles: readonly ProfileId[];
  readonly brokers: number;
  readonly config: Settings;
  /** The options of `kafka-topics --create` for the affected topic. */
  readonly topic: string | undefined;
  readonly producer: Settings;
  readonly consumer: Settings;
  /** The ids of the drills that can be the second fault. */
  readonly second: readonly string[];
}

/** A cause of an incident. Its texts and commands have placeholders such as {topic}. */
export interface Drill extends DrillFront {
  readonly setup: readonly string[];
  /** What must be true after the repair, besides the general health of the cluster. */
  readonly checks: readonly string[];
  /** Commands that show the cause. Each line of `expectedOutput` is a part of a line that the command prints. */
  readonly evidence: readonly ConsoleEntry[];
  readonly solution: readonly string[];
  /** Commands after the solution that prevent the next incident. The score does not demand them. */
  readonly prevention: readonly string[];
  /** Both lists with the commands by which an operator checks the work. The score does without these. */
  readonly withLooks: Pick<Drill, 'solution' | 'prevention'>;
  readonly texts: DrillTexts;
}

/** The Markdown of the debriefing and the hints. */
export interface DrillTexts {
  readonly happened: string;
  readonly visible: string;
  readonly solution: string;
  /** What would have prevented the incident. It may be empty. */
  readonly prevention: string;
  /** A paragraph for each stage. It may be empty. */
  readonly hints: string;
}

/** What the learner reads at the start. Several drills share one symptom. */
export interface Symptom {
  readonly title: string;
  readonly text: string;
  /** What the score demands of `{topic}` in the package's drills, beyond the rules of every drill. */
  readonly demand?: string;
  /** The application that does not work at the start. */
  readonly failing?: 'producer' | 'consumer';
  /** Checks that pass at the start. */
  readonly checks?: readonly string[];
}

/** The name with which the learner diagnoses this drill. */
export function causeOfDrill({ cause, id }: Drill): string {
  return cause ?? id;
}
