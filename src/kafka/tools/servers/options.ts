import type { Release } from '../../../base/profiles/releases';
import type { CallOption, ParsedWords } from '../../../base/typedCall';
import { flag, type JoptOption, text } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { versions } from './versions';

/** The start scripts accept -daemon only as their first argument. */
export function splitDaemon(argv: readonly string[]): { readonly isDaemon: boolean; readonly args: readonly string[] } {
  const isDaemon = argv[0] === '-daemon';
  return { isDaemon, args: isDaemon ? argv.slice(1) : argv };
}

export const startOptions = (release: Release): readonly JoptOption[] => [
  text('override', '', versions[release].overrideDescription),
  flag('version', 'Print version information and exit.'),
];

/** kafka-server-stop.sh knows its options only with two dashes and an equals sign. */
export function stopOptionsIn(argv: readonly string[]): readonly CallOption[] {
  return ['node-id', 'process-role'].flatMap((name) =>
    argv
      .filter((word) => word.startsWith(`--${name}=`))
      .map((word) => ({ name, value: word.split('=')[1]!, text: word })),
  );
}

function withFile({ options, strayWords }: ParsedWords): ParsedWords {
  return { verbs: [], options, operands: splitDaemon(strayWords).args, strayWords: [] };
}

export const kafkaStartSyntax: ToolSyntax = {
  grammar: (release) => [...startOptions(release), flag('help', '')],
  refine: withFile,
  effect: 'changes',
  isEndless: true,
};

export const kafkaStopSyntax: ToolSyntax = {
  refine: (parsed, argv) => {
    const options = stopOptionsIn(argv);
    return { ...parsed, options, strayWords: argv.filter((word) => !options.some((each) => each.text === word)) };
  },
  effect: 'changes',
  targets: ['node-id'],
};

export const zooKeeperStartSyntax: ToolSyntax = {
  refine: withFile,
  effect: 'changes',
  isEndless: true,
};

export const zooKeeperStopSyntax: ToolSyntax = {
  effect: 'changes',
};
