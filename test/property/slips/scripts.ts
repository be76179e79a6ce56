import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { defaultProfileId } from '../../../src/base/profiles/profiles';
import { needsMoreLines, scanShell, splitShellWords } from '../../../src/base/text/typedWords';
import { readTranscript, recordings } from '../../conformance/transcript';
import { projectFolder } from '../../process/sandbox';
import { namesIn } from '../../projectFiles';

export interface Call {
  readonly words: readonly string[];
  readonly input: string;
}

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

/** The commands of a lab, a guide or a recording, up to the first one that needs a real shell. */
export interface Script {
  readonly name: string;
  readonly profile: string;
  readonly steps: readonly (Call | TextFile)[];
}

const changesCluster = /^kafka-lab (?:init|broker|controller|zookeeper|fault|clock|produce|settle|replication|undo) /;
const onlyReads = /^(?:kafka-lab (?:status|ledger|events|explain|log|assert|metrics|verify|tolerance)|cat|grep|ls) /;
export const isTool = (name: string) => /^kafka-(?!lab|server|storage|run-class|jmx|verifiable|replica-ver)/.test(name);

function splitAt(separator: string, line: string): string[] {
  const parts = [''];
  for (const { kind, source } of scanShell(line)) {
    if (kind === 'separator' && source === separator) parts.push('');
    else if (kind !== 'continuation') parts[parts.length - 1] += source;
  }
  return parts.map((part) => part.trim());
}

function printedBy(command: string): string | undefined {
  const { words, needsShell } = splitShellWords(command);
  if (needsShell) return undefined;
  if (words[0] === 'echo') return `${words.slice(1).join(' ')}\n`;
  return words[0] === 'printf' && words.length === 2 ? words[1].replaceAll('\\n', '\n') : undefined;
}

/** Leaves out the filters after a tool. Undefined if the command needs a real shell. */
function stepsOf(command: string, input: string): Script['steps'] | undefined {
  const [, writer, name] = /^(.*?) *> *([\w.-]+)$/s.exec(command) ?? [];
  const text = writer && printedBy(writer);
  if (text) return [{ name, text }];
  const document = /^cat *> *([\w.-]+) *<<'?(\w+)'?\n(.*\n)\2$/s.exec(command);
  if (document) return [{ name: document[1], text: document[3] }];
  const stages = splitAt('|', command.replaceAll(/ 2>&1| 2?> ?\/dev\/null| \|\| .*/g, ''));
  if (stages.slice(2).some(isTool) || stages.at(-1)!.includes(' > ')) return undefined;
  const piped = printedBy(stages[0]);
  const line = stages[piped === undefined ? 0 : 1];
  if (line === undefined || (onlyReads.test(`${line} `) && !stages.some(isTool))) return [];
  const { words, needsShell } = splitShellWords(
    line.replace(/^(\S+)\.sh /, '$1 ').replace(/^sleep (\d+)$/, 'kafka-lab clock advance $1s'),
  );
  if (needsShell || !(isTool(words[0]) || changesCluster.test(`${words.join(' ')} `))) return undefined;
  return [{ words, input: piped ?? input }];
}

function script(name: string, profile: string, lines: readonly { text: string; stdin?: readonly string[] }[]): Script {
  const steps: (Call | TextFile)[] = [];
  for (const { text, stdin = [] } of lines) {
    for (const command of splitAt(';', text)) {
      const more = stepsOf(command, stdin.map((line) => `${line}\n`).join(''));
      if (!more) return { name, profile, steps };
      steps.push(...more);
    }
  }
  return { name, profile, steps };
}

function init(profile: string, brokers: number, settings: readonly string[]): { text: string } {
  const options = settings.map((setting) => `--broker-config '${setting}'`).join(' ');
  return { text: `kafka-lab init --seed 7 --profile ${profile} --brokers ${brokers} ${options}` };
}

/** A block that names a profile replaces the block before it. */
function commandsIn(page: string, profile: string): { text: string }[] {
  const blocks: string[] = [];
  for (const [, kind, marks, body] of page.matchAll(/^```(console|setup)(.*)\n([\s\S]*?)^```/gm)) {
    if (kind === 'console' && marks.includes(profile)) blocks.pop();
    if (marks.includes(profile) || !/\d/.test(marks))
      blocks.push(kind === 'setup' ? body.replace(/^(?=[a-z])/gm, '$ ') : body);
  }
  const commands: { text: string }[] = [];
  for (const line of blocks.join('').split('\n')) {
    const last = commands.at(-1);
    if (last && needsMoreLines(last.text)) last.text += `\n${line.replace(/^> /, '')}`;
    else if (line.startsWith('$ ')) commands.push({ text: line.slice(2) });
  }
  return commands;
}

const pagesIn = (folder: string) =>
  namesIn(join(projectFolder, folder))
    .filter((name) => /(?<!\.ko)\.md$/.test(name))
    .sort()
    .map((name) => ({ name, page: readFileSync(join(projectFolder, folder, name), 'utf8') }));

export function labScripts(): Script[] {
  return pagesIn('fixtures/labs').flatMap(({ name, page }) => {
    const { profiles, brokers, config = {}, setup = [] } = parse(page.split(/^---$/m)[1]);
    const settings = Object.entries(config).map((entry) => entry.join('='));
    return profiles.map((profile: string) =>
      script(name, profile, [
        init(profile, brokers, settings),
        ...setup.map((text: string) => ({ text })),
        ...commandsIn(page, profile),
      ]),
    );
  });
}

/** Each `kafka-lab init` of a guide begins a script. */
export function guideScripts(): Script[] {
  return pagesIn('docs/guide').flatMap(({ name, page }) => {
    const parts: { text: string }[][] = [];
    for (const command of commandsIn(page, defaultProfileId)) {
      if (command.text.startsWith('kafka-lab init')) parts.push([]);
      parts.at(-1)?.push(command);
    }
    return parts
      .filter(([{ text }]) => !/--like|--compose|--kafka-home/.test(text))
      .map((part) => script(name, /--profile (\S+)/.exec(part[0].text)?.[1] ?? defaultProfileId, part));
  });
}

/** A recording's script ends at its first fault, and has only the commands that the real tool accepted. */
export function recordedScripts(): Script[] {
  return recordings().map(({ name, profile, path }) => {
    const { brokers, properties, steps } = readTranscript(path);
    const lines = steps
      .filter((step) => step.kind === 'fault' || step.exitCode === 0)
      .map((step) => (step.kind === 'command' ? step : { text: [step.verb, ...step.words].join(' ') }));
    return script(`${name}.trn`, profile, [init(profile, brokers, properties), ...lines]);
  });
}
