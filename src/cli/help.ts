import type { Command, HelpConfiguration } from 'commander';
import { displayWidth } from '../base/text/columns';
import type { Sentence } from '../base/text/korean/sentences';
import type { Translator } from '../base/text/phrase';
import type { CliContext } from '../features/common/command/context';
import { ShownCommands, usesWindowsShell } from '../features/common/command/hints/shownCommands';
import { userTranslator } from '../features/common/command/language';

/** The heading of the commands that a newcomer needs. */
export const startHeading = 'Start here:';

/** Matches a description, and the note that commander adds to it: `(choices: "a", "b", default: "a")`. */
const descriptionWithNote = /^(.*?)( ?\((?:choices|default): [^()]*\))?$/;

interface TranslatedHelp extends HelpConfiguration {
  readonly translatePhrase: Translator;
}

/**
 * Makes commander print help in the user's language. Commands define their help in English, and each English text is a
 * key in `text/korean`. test/cli/help.test.ts checks that every text has a translation.
 */
export function translatedHelp(context: CliContext): TranslatedHelp {
  // Most commands print no help, so the language is looked up only when the first text is printed.
  let translator: Translator | undefined;
  const translatePhrase: Translator = (phrase) => {
    translator ??= userTranslator(context);
    return translator(phrase);
  };
  const translate = (text: string) => translatePhrase([text as Sentence]);
  const translatePlaceholder = (word: string) =>
    word === '[options]' || word === '[command]' ? translate(word) : word;
  return {
    translatePhrase,
    displayWidth,
    // By default, commander leaves a column of less than 40 characters to the terminal, which breaks inside words.
    minWidthToWrap: 10,
    styleTitle: translate,
    styleOptionText: translatePlaceholder,
    styleArgumentText: translatePlaceholder,
    styleSubcommandText: translatePlaceholder,
    styleDescriptionText: (text) => {
      const [, description = '', note = ''] = descriptionWithNote.exec(text)!;
      return translate(description) + note.replace(/choices:|default:/g, translate);
    },
  };
}

/** A section with command lines, for `addHelpText`. They have no comments, because zsh's prompt and cmd know none. */
export function commandSection(title: Sentence, lines: readonly string[]): (help: { command: Command }) => string {
  return ({ command }) => {
    const help = command.createHelp();
    const shown = new ShownCommands();
    const typable = usesWindowsShell() ? lines.map((line) => lineForWindows(line, shown)) : lines;
    const notes = shown.takeNote().map((command.configureHelp() as TranslatedHelp).translatePhrase);
    return `\n${[help.styleTitle(title), ...typable, ...notes].join('\n  ')}`;
  };
}

function lineForWindows(line: string, shown: ShownCommands): string {
  // Such a line sets up one kind of shell, so kafka-lab shell would not help.
  return /^eval |Invoke-Expression/.test(line) ? line : shown.text(line);
}

export function example(...lines: readonly string[]): ReturnType<typeof commandSection> {
  return commandSection(lines.length > 1 ? 'Examples:' : 'Example:', lines);
}
