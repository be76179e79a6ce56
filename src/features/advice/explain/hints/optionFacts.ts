import type { Profile } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { nearestWord } from '../../../../base/text/nearestWord';
import { missingToolMessage } from '../../../../kafka/tools/registry';
import type { ToolRun } from '../../../common/command/toolWatcher';
import type { ToolError } from '../glossary/entries';
import type { Facts } from './addressFacts';
import { nearestProfiles, usesZooKeeper } from './hintFacts';

/** Returns the help of the running tool in a profile. `words` is its subcommand, if any. */
export type HelpReader = (profile: Profile, words: readonly string[]) => Promise<string>;

const rejectedOption = /(\S+) is not a recognized option|unrecognized\s+arguments:\s+'(\S+?)['= ]/i;

/**
 * The facts about an option that the tool has rejected. The tool's help in each profile shows which options exist, so
 * a hint never names an option that the tool lacks.
 */
export async function optionFacts(
  { words: [name, ...argv], lines }: ToolRun,
  { profile: ownProfile, addresses }: { readonly profile: Profile; readonly addresses: string },
  replacedOptions: NonNullable<ToolError['replacedOptions']>,
  readHelp: HelpReader,
): Promise<Facts> {
  // argparse4j fills the lines of its error with blanks, and breaks them after a dash.
  const [, joptName, argparseName] = rejectedOption.exec(lines.join('\n').replaceAll('-\n', '-')) ?? [];
  const rejected = (joptName ?? argparseName)?.replace(/^-+/, '');
  if (rejected === undefined) return {};
  const optionsIn = async (profile: Profile): Promise<ReadonlySet<string>> => {
    if (missingToolMessage(name, profile) !== undefined) return new Set();
    const help = await readHelp(profile, name === 'kafka-run-class' ? argv.slice(0, 1) : []);
    const subcommands = /\{([\w,-]+)\}\s+\.\.\./.exec(help)?.[1]?.split(',') ?? [];
    const subcommand = argv.find((word) => subcommands.includes(word));
    const text = subcommand === undefined ? help : `${help}\n${await readHelp(profile, [subcommand])}`;
    return new Set(Array.from(text.matchAll(/^(?:\* | {0,4})(?:-\w(?: \S+)?, )?--([\w.-]+)/gm), ([, each]) => each!));
  };
  const current = await optionsIn(ownProfile);
  // The tool has the option, but not at this place of the command line.
  if (current.has(rejected)) return {};
  const candidates = Object.hasOwn(replacedOptions, rejected) ? replacedOptions[rejected] : undefined;
  const replacement = candidates?.find((each) => current.has(each.split(' ')[0]!));
  const needsZooKeeper = /^(?:zookeeper|zk-|authorizer)/.test(rejected);
  let otherProfile: string | undefined;
  for (const id of nearestProfiles(ownProfile)) {
    if (needsZooKeeper && !usesZooKeeper(id)) continue;
    if (otherProfile === undefined && (await optionsIn(profiles[id])).has(rejected)) otherProfile = id;
  }
  const nearest = candidates || otherProfile ? undefined : nearestWord(rejected, current);
  return {
    nearestOption: nearest && `--${nearest}`,
    option: `--${rejected}`,
    needlessOption: candidates?.length === 0 ? `--${rejected}` : undefined,
    newOption: replacement && `--${replacement.replace('ADDRESSES', addresses)}`,
    otherProfile,
  };
}
