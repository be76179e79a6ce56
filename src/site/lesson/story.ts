import type { Message } from '../../base/text/phrase';

const server = '--bootstrap-server localhost:9092';

/** The clock is simulated, so the followers copy nothing while the visitor reads. */
export const storyInit = 'kafka-lab init --seed 7 --clock script';

/** Brings that cluster to the story's beginning. */
export const storySetUp: readonly string[] = [
  `kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3`,
  'kafka-lab produce orders tea milk',
];

/** The state of the partition that a text describes. */
export interface StoryFacts {
  readonly leader: number;
  /** The number of records on brokers 1, 2 and 3. */
  readonly records: readonly number[];
}

/** What the visitor reads. The sentences mark code with backticks. */
export interface StoryText {
  readonly title: Message;
  readonly sentences: readonly Message[];
  readonly facts: StoryFacts;
  /** A command that proves the text. It does not run with the previous step, where it would tell the end. */
  readonly report?: string;
}

/** The text describes the cluster before the commands run. */
export interface StoryStep extends StoryText {
  readonly button: Message;
  /** Each one changes the cluster. */
  readonly commands: readonly string[];
}

/** The story compares records, and a low terminal would list only the worst one. */
const ledger = 'kafka-lab ledger orders --all';
const slowFollowers = 'kafka-lab fault slow-follower 2 3';

/** A producer that retries prints Java's warnings. */
const withoutWarnings = ' 2>/dev/null';

/** The first visit: the same accident happens twice. It loses a record with acks=1, and none with acks=all. */
export const storySteps: readonly StoryStep[] = [
  {
    title: ['Lose a record in one minute'],
    facts: { leader: 1, records: [2, 2, 2] },
    sentences: [
      ['Three simulated Kafka brokers run in this tab.'],
      ['Broker 1 is the leader, and two followers copy its records.'],
      ['Slow the followers down, and write the record `paid`.'],
      ['With `acks=1`, the producer waits only for the leader.'],
    ],
    button: ['Write the record'],
    commands: [slowFollowers, 'kafka-lab produce orders paid --acks 1'],
  },
  {
    title: ['Acknowledged, but on one broker'],
    facts: { leader: 1, records: [3, 2, 2] },
    sentences: [
      ['The leader has acknowledged `paid`, so the producer no longer keeps it.'],
      ['But look at the picture: only broker 1 has it.'],
    ],
    button: ['Kill the leader'],
    // The controller elects a new leader when the session of the dead one has expired.
    commands: ['kafka-lab broker kill 1', 'kafka-lab clock advance 10s'],
  },
  {
    title: ['The record is lost'],
    facts: { leader: 2, records: [3, 2, 2] },
    sentences: [
      ['Broker 2 is the new leader, and it never copied `paid`.'],
      ['The record is still on the disk of broker 1.'],
      ['Does that help?'],
    ],
    report: ledger,
    button: ['Bring broker 1 back'],
    commands: ['kafka-lab fault clear', 'kafka-lab broker start 1'],
  },
  {
    title: ['Try it again'],
    facts: { leader: 2, records: [2, 2, 2] },
    sentences: [
      ['It did not help.'],
      ['Broker 1 follows the new leader, so it deleted `paid`.'],
      ['Create the topic again, to repeat the accident from the beginning.'],
    ],
    button: ['Go back to the beginning'],
    commands: [`kafka-topics ${server} --delete --topic orders`, ...storySetUp],
  },
  {
    title: ['Change only acks'],
    facts: { leader: 1, records: [2, 2, 2] },
    sentences: [
      ['With `acks=all`, the producer waits for all brokers that are in sync (the ISR).'],
      ['The accident is the same, but timers cause it while the producer waits.'],
      ['Watch when the answer comes.'],
    ],
    button: ['Write the record'],
    commands: [
      slowFollowers,
      'kafka-lab broker kill 1 --after 1s',
      'kafka-lab fault clear --after 15s',
      `kafka-lab produce orders paid --acks all${withoutWarnings}`,
    ],
  },
  {
    title: ['The record survives'],
    facts: { leader: 2, records: [3, 3, 3] },
    sentences: [
      ['Broker 1 died with the only copy again, but it had not acknowledged `paid`.'],
      ['So the producer still had the record, and sent it to the new leader.'],
    ],
    button: ['Bring broker 1 back'],
    commands: ['kafka-lab broker start 1'],
  },
];

/** The text after the last step. */
export const storyEnd: StoryText = {
  title: ['One record lost, one saved'],
  facts: { leader: 2, records: [3, 3, 3] },
  sentences: [
    ['Broker 1 replaced the first attempt with the second, so all three brokers have `paid` once.'],
    ['With `acks=all`, the producer keeps a record until the whole ISR has it.'],
    ['The ISR can shrink to one broker, so the labs add `min.insync.replicas`.'],
  ],
  report: ledger,
};

/** How far a cluster has come in the story. */
export interface StoryPlace {
  /** From 0. At the end of the story, it is the number of steps. */
  readonly step: number;
  /** How many commands of that step have run. */
  readonly commandsDone: number;
}

/** All commands that change the cluster after `storyInit`, as the cluster stores them. */
export const storyCommands: readonly string[] = [...storySetUp, ...storySteps.flatMap(({ commands }) => commands)].map(
  (line) => line.replace(withoutWarnings, ''),
);

/** The line that a step's button types. */
export const storyLine = (commands: readonly string[]): string => commands.join(' &&\n');

/** Whether a button has typed several commands. The story tells what they do, at its own pace. */
export function isStoryLine(line: string): boolean {
  return storySteps.some(({ commands }) => commands.length > 1 && line === storyLine(commands));
}

/**
 * The count for an undo that leads back into the story. 0 if there is none, or if the story is finished.
 * @param afterUndos the cluster's commands after `undo 1`, `undo 2` and so on
 */
export function detourLength(afterUndos: readonly (readonly string[])[]): number {
  const index = afterUndos.findIndex((commands) => placeAfter(commands) !== undefined);
  return index < 0 || afterUndos[index]!.length === storyCommands.length ? 0 : index + 1;
}

/** Undefined if other commands have changed the cluster, because the story's texts may then be wrong. */
export function placeAfter(commands: readonly string[]): StoryPlace | undefined {
  if (commands.length < storySetUp.length || commands.some((line, at) => line !== storyCommands[at])) return undefined;
  let commandsDone = commands.length - storySetUp.length;
  for (const [step, { commands: ofStep }] of storySteps.entries()) {
    if (commandsDone < ofStep.length) return { step, commandsDone };
    commandsDone -= ofStep.length;
  }
  return { step: storySteps.length, commandsDone };
}
