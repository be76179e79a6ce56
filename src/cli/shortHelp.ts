import type { Command } from 'commander';
import { groupBy } from '../base/protocol/perTopic';
import { displayWidth, padEnd, wrapWords } from '../base/text/columns';
import type { Sentence } from '../base/text/korean/sentences';
import type { Translator } from '../base/text/phrase';
import { mainToolLines } from './frontDoor';
import { startHeading } from './help';

/** `kafka-lab --help`. It names every command, and fits 80 × 24. */
export function shortHelpLines(
  program: Command,
  translate: Translator,
  columns = Number.POSITIVE_INFINITY,
): readonly string[] {
  const others = program
    .createHelp()
    .visibleCommands(program)
    .filter((command) => command.name() !== 'learn');
  const groups = [...groupBy(others, (command) => command.helpGroup())].map(([heading, members]) => ({
    title: translate([heading === startHeading ? 'Main commands:' : (heading as Sentence)]),
    names: members.map((command) => command.name()).join(', '),
  }));
  const titleColumns = Math.max(...groups.map(({ title }) => displayWidth(title))) + 1;
  return [
    translate([startHeading]),
    `  kafka-lab learn    ${translate(['begin the course, or go on with it'])}`,
    '',
    ...groups.flatMap(({ title, names }) =>
      wrapWords(names, columns - titleColumns).map((line, at) => padEnd(at === 0 ? title : '', titleColumns) + line),
    ),
    '',
    ...mainToolLines(translate),
    '',
    translate(["All commands with descriptions, and all of Kafka's tools: kafka-lab help --all"]),
    translate(['Help for a command: kafka-lab help COMMAND    Version: kafka-lab --version']),
    translate(['The report after each change: KAFKA_LAB_REPORT=never, or =always for a log']),
    translate(['For Korean, add --lang ko to a command of kafka-lab, or set LANG=ko_KR.UTF-8']),
  ];
}
