import { padEnd } from '../base/text/columns';
import { fixedCommand, type Message, type Translator } from '../base/text/phrase';
import { startHeading } from './help';

type Row = readonly [command: string, purpose: Message];

const learningRows: readonly Row[] = [['kafka-lab learn', ['take the course, or go on with it']]];

const clusterRows: readonly Row[] = [
  ['kafka-lab init', ['create a cluster of three brokers in this folder']],
  // The tools below connect to broker 1.
  ['kafka-lab broker stop 2', ['stop a broker; also: start, kill']],
  ['kafka-lab status', ['show problems, brokers and leaders']],
  ['kafka-lab explain isr', ['explain a term, a partition or a message']],
];

const toolRows: readonly Row[] = [
  ['kafka-topics', ['create topics, and show their leaders: --describe']],
  ['kafka-configs', ['change settings: --alter']],
  ['kafka-leader-election', ['run a preferred or an unclean election']],
];

const commandColumns = Math.max(...[...learningRows, ...clusterRows, ...toolRows].map(([{ length }]) => length));

function section(heading: Message, rows: readonly Row[], translate: Translator): readonly string[] {
  const lines = rows.map(([command, purpose]) => `  ${padEnd(command, commandColumns)}  ${translate(purpose)}`);
  return [translate(heading), ...lines];
}

/** The section of the help with the three tools of Kafka that a newcomer needs. */
export function mainToolLines(translate: Translator): readonly string[] {
  return [
    ...section(["Kafka's tools, with --bootstrap-server localhost:9092:"], toolRows, translate),
    translate(['If your shell does not find them: {0}', fixedCommand`kafka-lab help env`]),
  ];
}

function mainCommandLines(translate: Translator): readonly string[] {
  return [
    translate(['Learn how Kafka keeps data safe, on a simulated cluster.']),
    '',
    ...section([startHeading], learningRows, translate),
    '',
    ...section(['Your own cluster:'], clusterRows, translate),
    '',
    ...mainToolLines(translate),
  ];
}

/** What `kafka-lab` prints without arguments. It fits a terminal of 80 × 24, also with the learner's place. */
export function frontDoorLines(translate: Translator): readonly string[] {
  return [
    ...mainCommandLines(translate),
    translate([
      'All commands: {0}    One command: {1}',
      fixedCommand`kafka-lab help --all`,
      fixedCommand`kafka-lab help COMMAND`,
    ]),
  ];
}

/** `kafka-lab --help`. It fits 80 × 24. */
export function shortHelpLines(translate: Translator, manualPath: string): readonly string[] {
  return [
    ...mainCommandLines(translate),
    translate([
      'All commands: {0}    One command: {1}',
      fixedCommand`kafka-lab help --all`,
      fixedCommand`kafka-lab help COMMAND`,
    ]),
    translate([
      'Common questions: {0}    Version: {1}',
      fixedCommand`kafka-lab help faq`,
      fixedCommand`kafka-lab --version`,
    ]),
    translate(['The report after each change: KAFKA_LAB_REPORT=never, or =always for a log']),
    translate(['For Korean, add --lang ko to a command of kafka-lab, or set LANG=ko_KR.UTF-8']),
    translate(['The manual: {0}', manualPath]),
  ];
}
