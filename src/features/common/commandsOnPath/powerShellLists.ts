import type { Invocation } from '../../../host/interfaces/processes';
import { isBelowPowerShell } from './userShell';

// npm's shim for PowerShell is a script. PowerShell passes `a,b` to a script as an array, and the shim passes that on
// as the one word "a b". Each pattern below matches such words, and no value in which a space is useful.

/** At least two items with a space between them. */
const listOf = (item: string): RegExp => new RegExp(`^(?:${item})(?: (?:${item}))+$`);

const names = listOf(String.raw`[\w.:@/*-]+`);
/** The names of the settings whose values are lists. */
const listName = String.raw`[\w.]*(?:policy|replicas|listeners|protocols|mechanisms|\.map|\.dirs|\.servers)`;
const listSetting = new RegExp(String.raw`^${listName}=\S+(?: \S+)+$`);
/** In --add-config, a list is in square brackets. */
const addedSetting = [
  String.raw`${listName}=\[[^\]]*\]`,
  String.raw`SCRAM-SHA-\d+=\[\w+=\S+(?: \w+=\S+)*\]`,
  String.raw`[\w.:-]+=[^\s[\]]*`,
].join('|');

/** The options whose lists have a form of their own, or whose definitions do not say that they take a list. */
const brokenLists: Readonly<Record<string, RegExp>> = {
  '--add-config': new RegExp(`^(?:${addedSetting})(?: (?:${addedSetting}))*$`),
  '--bootstrap-controller': names,
  '--bootstrap-server': names,
  '--broker-config': listSetting,
  '--broker-list': names,
  '--config': listSetting,
  '--delete-config': names,
  '--files': listOf(String.raw`\S+\.(?:log|index|timeindex|txnindex|snapshot|checkpoint)`),
  '--initial-controllers': names,
  '--object-name': listOf(String.raw`[\w.:*-]+=\S+`),
  '--override': listSetting,
  '--partitions': names,
  '--replica-assignment': names,
  '--state': names,
  '--topic': names,
  '--topic-list': names,
  '--topic-partitions': names,
  '--zookeeper': names,
};

/** What the help of an option says if the option takes a list. */
const listHelp = /\bcommas?\b|<list>/i;

/**
 * Puts back the commas of lists that have passed through npm's shim for PowerShell.
 * @param helpOf what the command's definitions say about an option
 */
export function withCommasRestored(
  invocation: Invocation,
  argv: readonly string[],
  helpOf: (option: string) => readonly string[],
): readonly string[] {
  if (!isBelowPowerShell(invocation)) return argv;
  return argv.map((word, index) => {
    const [, option = argv[index - 1] ?? '', value = word] = /^(--[\w-]+)=(.*)$/.exec(word) ?? [];
    if (!option.startsWith('--') || value.includes(',') || !value.includes(' ')) return word;
    const isBrokenList =
      brokenLists[option]?.test(value) ?? (names.test(value) && helpOf(option).some((help) => listHelp.test(help)));
    return isBrokenList ? word.replaceAll(' ', ',') : word;
  });
}
