import { displayWidth, padEnd, wrapWords } from '../../../base/text/columns';
import { koreanPromptWords } from '../../../base/text/korean/promptWords';
import { translatorFor } from '../../../base/text/language';
import type { Message } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import type { HelpRow } from '../../common/activity/activity';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { userLanguage, userTranslator } from '../../common/command/language';

const installedRows: readonly HelpRow[] = [
  ['kafka-topics --help', ['show the options of a tool']],
  ['exit', ['leave this shell']],
];

const handInRow: HelpRow = ['hand-in', ['write a file with your work for your trainer']];

const realPrograms: Message = [
  'Other programs, such as systemctl and rm, are real and act on your computer. To stop a simulated broker: {0}',
  'kafka-lab broker stop ID',
];

/** In a narrower terminal, each purpose gets a line of its own. */
const tableColumns = 78;

/** What `help` prints at a prompt. `ownRows` has the commands that differ between the command line and the page. */
export function helpLines(language: string, columns: number, ownRows: readonly HelpRow[]): readonly string[] {
  const translate = translatorFor(language);
  const activity = currentActivity();
  const englishRows: readonly HelpRow[] = [
    ...activity.help(),
    ['menu', ['show the whole course, and choose']],
    ...(activity.assessment?.() ? [] : [handInRow]),
    ['kafka-lab --help', ["list all commands of kafka-lab, and Kafka's tools"]],
    ...ownRows,
  ];
  const rows = language === 'ko' ? englishRows.map(withKoreanName) : englishRows;
  const width = Math.max(...rows.map(([command]) => displayWidth(command)));
  const paragraph = (text: Message) => wrapWords(translate(text), columns);
  return [
    ...paragraph(["This terminal has kafka-lab, Kafka's tools, and a shell like bash."]),
    '',
    ...rows.flatMap(([command, purpose]) =>
      columns < tableColumns
        ? [command, `  ${translate(purpose)}`]
        : [`  ${padEnd(command, width)}  ${translate(purpose)}`],
    ),
    '',
    ...paragraph(['Pipes, loops, grep, sed, awk and jq work. Tab completes, and Ctrl-C ends a command.']),
  ];
}

function withKoreanName([command, purpose]: HelpRow): HelpRow {
  const name = koreanPromptWords.find(([word]) => word === command)?.[1];
  return [name === undefined ? command : `${command}, ${name}`, purpose];
}

/** Replaces bash's `help` at the beginning of a line by a command that prints ours. A pipe may follow it. */
export function withOwnHelp(context: CliContext, line: string): string {
  return line.replace(/^help(?: +[a-z-]+)*(?=$| *[;&|>#])/, () => {
    const [translate, columns] = [userTranslator(context), context.columns || tableColumns];
    const lines = [
      ...helpLines(userLanguage(context), columns, installedRows),
      ...wrapWords(translate(realPrograms), columns),
    ];
    return shellText(['printf', '%s\\n', ...lines]);
  });
}
