import { appendFileSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { Document, visit } from 'yaml';
import { NoEffectTable } from '../../../../src/features/advice/explain/glossary/noEffect';
import { ExplainPrinter } from '../../../../src/features/advice/explain/printer';
import type { Player } from '../../../scenarioFiles';
import { terminalFolder } from './terminalFolder';

/**
 * Runs commands on a terminal. `explain` shows its page. Other commands show their hints, and the start of an error.
 *
 *     init, produce, ...         a command of kafka-lab
 *     topic NAME 1:2 KEY=VALUE   creates a topic
 *     file NAME LINE ; LINE      appends lines to a file. Without lines, it deletes the file
 *     @, @HOST:PORT              --bootstrap-server with localhost:9092, or with this address
 *     NAME=VALUE COMMAND         sets a variable. COLUMNS is the width of the terminal
 *     COMMAND < LINE ; LINE      gives the command an input
 *     COMMAND | FIELD FIELD      shows these fields of --format json, or all for "."
 *
 * Of a text from fixtures/explain, only the first words are shown. A notice shows <SUBJECT: VALUES> for its sentence.
 */
export class TerminalPlayer implements Player {
  private readonly terminal = terminalFolder();
  private readonly spies = shortenFixtureTexts();

  async run(command: string): Promise<readonly string[]> {
    const [, variable, value, typed = '', operator, operand = ''] =
      /^(?:([A-Z_]+)=(\S+) )?(.*?)(?: ([<|]) ([^"]*))?$/.exec(command)!;
    const [name, ...words] = typed.split(' ');
    if (name === 'file') return this.changeFile(words);
    const { exitCode, out, err, hints } = await this.terminal.run(
      commandLine(name!, words) + (operator === '|' ? ' --format json' : ''),
      {
        input: operator === '<' ? linesIn(operand) : '',
        variables: variable ? { [variable]: value } : {},
        shownColumns: variable === 'COLUMNS' ? Number(value) : undefined,
      },
    );
    expect(err).not.toContain('bug in kafka-lab');
    const firstLine = (err + out).split('\n').find((line) => line !== '' && !hints.includes(line)) ?? '';
    const failure = exitCode === 0 ? [] : [`exit ${exitCode} ${firstLine.replace(/^\[.*?\] /, '').slice(0, 70)}`];
    let lines = [...failure, ...hints];
    if (name === 'explain') lines = [...(out + err).split('\n').slice(0, -1), ...failure.map(() => `exit ${exitCode}`)];
    if (operator === '|' && exitCode === 0) lines = fieldLines(JSON.parse(out).data, operand.split(' '));
    // Without the indent, a line could look like a comment or a command of the scenario.
    return lines.map((line) => `  ${this.withoutFolders(line) || '~'}`.trimEnd());
  }

  private changeFile([name, ...words]: readonly string[]): readonly string[] {
    const path = join(this.terminal.folder, name!);
    if (words.length > 0) appendFileSync(path, linesIn(words.join(' ')));
    else rmSync(path, { recursive: true });
    return [];
  }

  private withoutFolders(line: string): string {
    const { folder } = this.terminal;
    // Without a cluster, an error names the folders in which the user has worked.
    const withoutOthers = line.replace(/(?<=no cluster here\.).*/, '');
    return withoutOthers.replaceAll(realpathSync(folder), '.').replaceAll(folder, '.');
  }

  facts(): ReadonlyMap<string, string> {
    return new Map();
  }

  remove(): void {
    for (const spy of this.spies) spy.mockRestore();
  }
}

const linesIn = (text: string) => `${text.replaceAll(' ; ', '\n')}\n`;

function commandLine(name: string, words: readonly string[]): string {
  const options = words.map((word) =>
    word.startsWith('@') ? `--bootstrap-server ${word.slice(1) || 'localhost:9092'}` : word,
  );
  if (name === 'topic') {
    const [topic, replicas, ...configs] = words;
    const create = `@ --create --topic ${topic} --replica-assignment ${replicas}`;
    return commandLine('kafka-topics', [create, ...configs].join(' --config ').split(' '));
  }
  if (name === 'init') return ['kafka-lab init --force --seed 7', ...options].join(' ');
  return [...(/^(?:kafka-|zookeeper-|docker$)/.test(name) ? [] : ['kafka-lab']), name, ...options].join(' ');
}

function fieldLines(data, paths: readonly string[]): string[] {
  const fieldAt = (path: string) => path.split('.').reduce((value, key) => value?.[key], data) ?? null;
  const fields = paths[0] === '.' ? data : Object.fromEntries(paths.map((path) => [path, fieldAt(path)]));
  const document = new Document(fields, (key, value) => (/^(?:text|meaning|ko)$/.test(key) ? shortened(value) : value));
  visit(document, {
    Collection(key, node) {
      node.flow = key !== null && JSON.stringify(node).length < 100;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false }).trimEnd().split('\n');
}

/** The code writes its own sentences as arrays, and passes those of the fixtures as strings. */
function shortened(phrase) {
  if (Array.isArray(phrase)) return [phrase[0], ...phrase.slice(1).map(shortened)];
  const words = typeof phrase === 'string' ? phrase.split(/\s+/) : [];
  return words.length > 9 ? `${words.slice(0, 5).join(' ').replaceAll(/[`*]/g, '')} ...` : phrase;
}

function shortenFixtureTexts() {
  const { printMarkdown, printTable } = ExplainPrinter.prototype;
  return [
    vi.spyOn(ExplainPrinter.prototype, 'printMarkdown').mockImplementation(function (this: unknown, text, indent) {
      printMarkdown.call(this, shortened(text), indent);
    }),
    vi.spyOn(ExplainPrinter.prototype, 'printTable').mockImplementation(function (this: unknown, rows) {
      const shortRows = rows.map((row) => ({ ...row, text: shortened(row.text) }));
      printTable.call(this, shortRows);
    }),
    vi
      .spyOn(NoEffectTable.prototype, 'text')
      .mockImplementation(({ subject, name, protocol }) => `<${subject}: ${name}${protocol ? `, ${protocol}` : ''}>`),
  ];
}
