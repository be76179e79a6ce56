import { releases } from '../../../base/profiles/releases';
import { callOption, type ParsedWords } from '../../../base/typedCall';
import { parseCommonsCli } from '../../parsing/commonsCli';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { versions } from './versions';

export const tlsOption = '-zk-tls-config-file';

interface ShellArguments {
  readonly server: string;
  readonly timeout: string;
  /** Empty if the shell reads its commands from standard input. */
  readonly command: readonly string[];
  /** The option that lacks its value. */
  readonly withoutValue: string | undefined;
}

/** The script puts `-server` before its arguments. */
export function splitArguments(typed: readonly string[]): ShellArguments {
  let argv = ['-server', ...typed];
  const tlsIndex = argv.indexOf(tlsOption);
  let withoutValue = tlsIndex === argv.length - 1 ? tlsOption : undefined;
  if (tlsIndex >= 0) argv = argv.toSpliced(tlsIndex, 2);
  const values: Record<string, string> = { '-server': 'localhost:2181', '-timeout': '30000' };
  let at = 0;
  for (; at < argv.length && argv[at]!.startsWith('-'); at++) {
    const option = argv[at]!;
    if (!Object.hasOwn(values, option)) continue;
    const value = argv[++at];
    if (value === undefined) withoutValue ??= option;
    else values[option] = value;
  }
  return { server: values['-server']!, timeout: values['-timeout']!, command: argv.slice(at), withoutValue };
}

function parsedCommand(argv: readonly string[]): ParsedWords {
  const { server, command } = splitArguments(argv);
  const [name = '', ...words] = command;
  const known = releases.map((release) => versions[release].commands).findLast((each) => Object.hasOwn(each, name));
  const line = known && parseCommonsCli(known[name]!.options, words);
  const address = { ...callOption('server', server), text: server };
  if (!line?.ok) return { verbs: command.slice(0, 1), options: [address], operands: [], strayWords: words };
  const letters = [...line.value.options].map(([letter, value]) => ({
    name: letter,
    value,
    text: `-${letter} ${value}`.trim(),
  }));
  return { verbs: [name], options: [address, ...letters], operands: line.value.args, strayWords: [] };
}

export const syntax: ToolSyntax = {
  refine: (_, argv) => parsedCommand(argv),
  actions: {
    addauth: 'reads',
    addWatch: 'reads',
    close: 'reads',
    config: 'reads',
    get: 'reads',
    getAcl: 'reads',
    getAllChildrenNumber: 'reads',
    getEphemerals: 'reads',
    listquota: 'reads',
    ls: 'reads',
    ls2: 'reads',
    removewatches: 'reads',
    stat: 'reads',
    sync: 'reads',
    version: 'reads',
    whoami: 'reads',
    create: 'changes',
    delete: 'changes',
    deleteall: 'changes',
    delquota: 'changes',
    reconfig: 'changes',
    rmr: 'changes',
    set: 'changes',
    setAcl: 'changes',
    setquota: 'changes',
  },
  // The commands on standard input are unknown.
  effect: 'changes',
  on: 'znode',
  onCount: 1,
  isEndless: true,
};
