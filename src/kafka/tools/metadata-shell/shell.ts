import { parseArgparse } from '../../parsing/argparse4j';
import { argparseHelp } from '../../parsing/argparseHelp';
import type { ArgparseCommand } from '../../parsing/argparseParser';
import type { ArgparseValue } from '../../parsing/argparseValues';
import { nullPointerException, runtimeException } from '../javaExceptions';
import { printLines } from '../output';
import { Thrown } from '../thrown';
import type { ToolCall, ToolOutput } from '../tool';
import { childrenOf, findNodes, type ShellNode } from './glob';
import { type Listing, listingLines } from './listing';
import { commands, versions } from './versions';

const nodePackage = 'org.apache.kafka.image.node';
const printMethod = `${nodePackage}.MetadataNode.print(${nodePackage}.printer.MetadataNodePrinter)`;
const nullNodeException = nullPointerException(`Cannot invoke "${printMethod}" because "child" is null`);

/**
 * Runs commands such as `ls` and `cat` on the metadata, shown as a tree of files. A `ShellNode` is a string (a file's
 * text), a function (a folder), or null (a listed name without content).
 */
export class MetadataShell {
  private workingFolder = '/';
  private readonly history: string[] = [];
  hasExited = false;

  constructor(
    private readonly context: ToolCall & ToolOutput,
    private readonly root: ShellNode,
    private readonly enabledCommands: readonly ArgparseCommand[],
    /** The width in which `ls` arranges its columns. If it is undefined, each name has its own line. */
    private readonly terminalWidth: number | undefined,
  ) {}

  /** Runs a typed line. The history omits a line that repeats the previous one or begins with a space. */
  runLine(line: string): void {
    const text = line.trim();
    if (text !== '' && !line.startsWith(' ') && this.history.at(-1) !== text) this.history.push(text);
    this.run(wordsOf(line));
  }

  /** Runs a command (Commands.parseCommand). Errors go to standard output. */
  run(words: readonly string[]): void {
    const last = words.findLastIndex((word) => word !== '');
    if (last < 0) return;
    const args = words.slice(0, last + 1);
    const parser = { arguments: [], withoutHelp: true, commands: { parsers: this.enabledCommands } } as const;
    const parsed = parseArgparse(/* program name */ '', parser, args);
    if (parsed.kind === 'error') return this.fail(parsed.message);
    if (parsed.kind !== 'parsed' || parsed.command === undefined) return;
    // The parser accepts an abbreviation of a command, but the shell does not.
    if (parsed.command !== args[0]) return this.fail(`invalid choice: '${args[0]}': did you mean '${parsed.command}'?`);
    this.handlers[parsed.command]?.(Array.from(parsed.values.values()).flatMap(textsOf));
  }

  private fail(line: string): void {
    this.context.reportProblem?.({ kind: 'CommandFailed', message: line, needsNoHint: true });
    this.context.out(line);
  }

  private readonly handlers: Readonly<Record<string, (words: readonly string[]) => void>> = {
    cat: (targets) =>
      this.forEachNode(targets, 'cat', 'No such file or directory.', (node, target) => {
        if (typeof node === 'string') this.context.out(node);
        else this.fail(`cat: ${target}: Is a directory`);
      }),
    cd: ([target = '/']) => {
      const found = findNodes(this.root, this.workingFolder, target);
      if (found.length === 0) this.fail(`cd: ${target}: no such directory.`);
      for (const { path, node } of found)
        if (typeof node !== 'function') this.fail(`cd: ${target}: not a directory.`);
        else this.workingFolder = `/${path.join('/')}`;
    },
    exit: () => {
      this.hasExited = true;
    },
    find: (paths) =>
      this.forEachNode(effectivePaths(paths), 'find', 'no such file or directory.', (node, path) =>
        this.find(path, node),
      ),
    help: () => {
      this.context.out('Welcome to the Apache Kafka metadata shell.\n');
      const parser = { arguments: [], withoutHelp: true, commands: { parsers: commands } } as const;
      printLines(this.context, argparseHelp({ prog: '', parents: [], parser }));
    },
    history: ([count]) => {
      const shownCount = count === undefined ? this.history.length : Math.max(0, Number(count));
      const first = Math.max(0, this.history.length - shownCount);
      for (const [index, line] of this.history.slice(first).entries())
        this.context.out(`${String(first + index).padStart(5)}  ${line}`);
    },
    ls: (targets) => {
      const listing = { files: [] as string[], folders: [] as Listing['folders'][number][] };
      for (const target of effectivePaths(targets)) {
        const found = findNodes(this.root, this.workingFolder, target);
        if (found.length === 0) this.fail(`ls: ${target}: no such file or directory.`);
        for (const { path, node } of found) {
          const name = path.at(-1) ?? '/';
          if (typeof node !== 'function') listing.files.push(name);
          else listing.folders.push({ name, children: childrenOf(node).map(([child]) => child) });
        }
      }
      printLines(this.context, listingLines(listing, this.terminalWidth));
    },
    man: ([name = '']) => {
      const command = commands.find((entry) => entry.name === name);
      if (!command) return this.fail(`man: unknown command ${name}. Type help to get a list of commands.`);
      const { help, name: _, ...parser } = command;
      this.context.out(`${name}: ${help}\n`);
      printLines(this.context, argparseHelp({ prog: name, parents: [], parser }));
    },
    pwd: () => this.context.out(this.workingFolder),
    tree: (targets) =>
      this.forEachNode(targets, 'tree', 'No such file or directory.', (node) => {
        printLines(this.context, [...this.tree(node, '')]);
      }),
  };

  private forEachNode(
    targets: readonly string[],
    command: string,
    notFoundText: string,
    handle: (node: ShellNode, target: string) => void,
  ): void {
    for (const target of targets) {
      const found = findNodes(this.root, this.workingFolder, target);
      if (found.length === 0) this.fail(`${command}: ${target}: ${notFoundText}`);
      for (const { node } of found) handle(node, target);
    }
  }

  private find(path: string, node: ShellNode): void {
    this.context.out(path);
    if (typeof node !== 'function') return;
    for (const [name, child] of childrenOf(node)) {
      if (child === null) {
        const message = `Expected ${name} to be a valid child of ${path}, but it was not.`;
        throw new Thrown(runtimeException(message));
      }
      this.find(path === '/' ? path + name : `${path}/${name}`, child);
    }
  }

  private *tree(node: ShellNode, indent: string): Iterable<string> {
    if (typeof node === 'string') yield indent + node;
    if (typeof node !== 'function') return;
    for (const [name, child] of childrenOf(node)) {
      if (child === null && versions[this.context.profile.toolVersion].treeFailsOnEmptyNode)
        throw new Thrown(nullNodeException);
      yield `${indent}${name}:`;
      yield* this.tree(child, `${indent}  `);
    }
  }
}

const textsOf = (value: ArgparseValue): readonly string[] => (Array.isArray(value) ? value : [String(value)]);

/** The paths without empty ones. Default: the working folder (CommandUtils.getEffectivePaths). */
function effectivePaths(paths: readonly string[]): readonly string[] {
  const nonEmpty = paths.filter((path) => path !== '');
  return nonEmpty.length === 0 ? ['.'] : nonEmpty;
}

/** Splits a line like JLine's parser: quotes join words, and a backslash escapes the next character. */
function wordsOf(line: string): string[] {
  const words = line.match(/(?:\\.|"(?:\\.|[^"\\])*(?:"|$)|'(?:\\.|[^'\\])*(?:'|$)|[^\s\\"']|\\$)+/gs) ?? [];
  return words.map((word) => word.replaceAll(/\\(.)|["'\\]/gs, '$1'));
}
