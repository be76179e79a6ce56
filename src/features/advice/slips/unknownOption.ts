import type { ProfileId } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import { areOpposites, nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { tools } from '../../../kafka/tools/registry';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { nearestProfiles, usesZooKeeper } from '../explain/hints/hintFacts';
import { isForZooKeeper } from './addresses';
import { type Call, optionNameIn, type Words } from './call';
import { type Correction, certain, guessed, withKnownName } from './correction';
import { jobOfOption, jobOfSetting } from './jobs';
import { missingOptionSlips } from './missingOptions';
import { settingNames } from './settingNames';
import { levelOfOption } from './settingPlaces';
import { type Situation, type Slip, withGuess, withSimilar } from './slip';

/** Names that tools, releases or habits have for the same thing. */
const synonyms: readonly (readonly string[])[] = [
  ['bootstrap-server', 'broker-list', 'brokers', 'server', 'bootstrap'],
  ['include', 'whitelist', 'topics-include', 'topic-white-list'],
  ['command-config', 'consumer.config', 'producer.config', 'admin.config'],
  ['command-property', 'consumer-property', 'producer-property', 'producer-props'],
  ['formatter-property', 'reader-property', 'property'],
  ['num-records', 'max-messages', 'messages', 'count'],
  ['add-config', 'config', 'set-config', 'set'],
  ['delete-config', 'remove-config'],
  ['request-required-acks', 'acks'],
  ['compression-codec', 'compression-type', 'compression.type'],
  ['group', 'group-id', 'consumer-group'],
  ['topic', 'topic-list', 'topic-name', 'name'],
  ['replication-factor', 'replicas', 'rf'],
  ['all-topic-partitions', 'all-topics', 'all-partitions'],
  ['reassignment-json-file', 'path-to-json-file', 'offset-json-file'],
  ['from-beginning', 'to-earliest', 'from-start', 'earliest', 'to-beginning'],
  ['unavailable-partitions', 'offline-partitions'],
  ['alter', 'update', 'modify'],
  ['delete', 'remove'],
  ['describe', 'list', 'show', 'lag'],
];

/** Their address is not a broker's. */
const otherServerOptions = ['zookeeper', 'authorizer-properties', 'bootstrap-controller'];

/** Options of earlier releases that need no replacement. */
const needlessOptions =
  /^(?:new-consumer|new-producer|force|(?:num-fetch-)?threads|disable-rack-aware|zk-tls-config-file|authorizer)$/;

/** These have no parser that could be asked. */
const scriptsWithoutOptions = /-server-|^kafka-run-class$|^zookeeper-shell$/;

/** An option that the parser does not know. `value` is what follows it, unless that is another option. */
interface Unknown {
  readonly name: string;
  readonly at: number;
  readonly value: string | undefined;
  readonly wordCount: number;
}

export async function* unknownOptionSlips(call: Call, situation: Situation): AsyncIterable<Slip> {
  const unknown = unknownOf(call);
  const { name, at, wordCount } = unknown;
  const misplaced = misplacedSlip(call, unknown);
  if (misplaced) return yield misplaced;
  const otherProfile = await profileWith(call, name);
  const version = call.profile.kafkaVersion;
  let fact: Phrase = ['This tool has no {0}.', call.argv[at]!.split('=')[0]!];
  if (otherProfile || needlessOptions.test(name)) fact = ['Kafka {0} has no --{1} here.', version, name];
  // A drill cannot change its release.
  if (otherProfile && situation.view)
    fact = ['Kafka {0} has no --{1} here, but a cluster with --profile {2} has.', version, name, otherProfile];
  if (needlessOptions.test(name))
    yield { text: ['{0} Leave it out.', fact], mended: certain(call.spliced(at, wordCount)) };
  yield* serverSlips(call, unknown, fact, situation);
  const guess = (other: string, words: Words): Slip => ({ text: withGuess(fact, other), mended: guessed(words) });
  const wordsWith = (other: string) => call.spliced(at, 1, withName(call.argv[at]!, other));
  const renamed = (other: string): Slip => {
    const mended = withKnownName(name, other, wordsWith(other));
    return { text: (mended ? withGuess : withSimilar)(fact, `--${other}`), mended };
  };
  const fits = (other: string) => fitsInPlace(call, unknown, other);
  // If another release of this tool has the option, the synonym is its name in this release.
  const withSynonym = otherProfile ? certain : guessed;
  for (const other of (synonyms.find((row) => row.includes(name)) ?? []).filter(fits))
    yield { text: withGuess(fact, `--${other}`), mended: withSynonym(wordsWith(other)) };
  if (otherProfile) return yield { text: fact };
  const names = call.options.map((each) => each.name);
  const almostSame = nearestWord(name, names, 1);
  if (almostSame !== undefined && fits(almostSame)) yield renamed(almostSame);
  for (const [count, ...words] of otherSplits(call, unknown))
    yield guess(words.join(' '), call.spliced(at, count, ...words));
  const nearest = name.length > 2 ? (nearestWord(name, names.filter(fits)) ?? almostSame) : undefined;
  if (nearest !== undefined) yield renamed(nearest);
  for (const words of asValue(call, unknown, situation))
    yield guess(words.join(' '), call.spliced(at, wordCount, ...words));
  const job = jobOfOption(call, name) ?? jobOfSetting(call, name.replaceAll('-', '.'), unknown.value);
  if (job) return yield { ...job, text: ['{0} {1}', fact, job.text] };
  const owner = await likeliestOwner(call, name);
  const related = names
    .filter((other) => fits(other) && (isPartOf(name, other) || isPartOf(other, name)))
    .filter((other) => !areOpposites(name, other));
  if (!owner?.mended && related.length === 1) yield renamed(related[0]!);
  if (!owner) return yield { text: withGuess(fact, related.map((each) => `--${each}`).join(', ') || undefined) };
  const text: Phrase = ['{0} --{1} is an option of {2}.', fact, owner.option, owner.tool];
  const rest = owner.mended ? undefined : await call.parse(call.spliced(at, wordCount));
  const isIncomplete = rest && !rest.isAccepted && rest.reading.unknownAt === undefined;
  // The learner may have used the option in place of one that this tool needs.
  if (isIncomplete)
    for await (const lack of missingOptionSlips(rest, situation)) return yield { text: ['{0} {1}', text, lack.text] };
  yield { text, mended: owner.mended };
}

function unknownOf({ argv, reading, commands }: Call): Unknown {
  const at = reading.unknownAt!;
  const [word, next] = [argv[at]!, argv[at + 1]];
  const inline = /=(.*)/s.exec(word)?.[1];
  const takesNext = inline === undefined && next !== undefined && !/^-\D/.test(next) && !commands.includes(next);
  return { name: optionNameIn(word), at, value: takesNext ? next : inline, wordCount: takesNext ? 2 : 1 };
}

const withName = (word: string, name: string): string => word.replace(/^[^=]*/, `--${name}`);

/** Whether `part` is the beginning of a name, or its last words. */
const isPartOf = (part: string, name: string): boolean => name.startsWith(part) || name.endsWith(`-${part}`);

/** Whether another option could stand where the unknown one does. */
function fitsInPlace(call: Call, { value }: Unknown, name: string): boolean {
  const option = call.option(name);
  if (!option || (call.has(name) && levelOfOption(call, name) === undefined && name !== 'topic')) return false;
  if (name === 'bootstrap-server') return /[^\d,]/.test(value ?? '');
  return value === undefined ? option.value === 'none' || name === 'state' : option.value !== 'none';
}

/** With argparse4j, the number of hyphens counts, and so does the side of the subcommand. */
function misplacedSlip(call: Call, { name, at, wordCount }: Unknown): Slip | undefined {
  const { argv, commandAt } = call;
  if (commandAt < 0 && call.commands.includes(name))
    return {
      text: ['{0} is a command of this tool, so it has no hyphens.', name],
      mended: certain(call.spliced(at, 1, name)),
    };
  const option = call.option(name);
  if (!option) return undefined;
  if (!argv[at]!.startsWith('--')) {
    const text: Phrase = ['{0} is an option only with two hyphens: --{0}.', name];
    return { text, mended: certain(call.spliced(at, 1, `-${argv[at]}`)) };
  }
  const [moved, rest] = [argv.slice(at, at + wordCount), argv.toSpliced(at, wordCount)];
  if (option.command === undefined) {
    const mended = certain(call.withArgv(rest.includes(moved[0]!) ? rest : [...moved, ...rest]));
    return { text: ['--{0} must stand before the command {1}.', name, argv[commandAt] ?? ''], mended };
  }
  const commands = call.options.filter((each) => each.name === name).map(({ command }) => command);
  const text: Phrase = ['--{0} must stand after the command {1}.', name, commands.join('|')];
  if (commandAt >= 0) return { text, mended: certain(call.withArgv([...rest, ...moved])) };
  return { text, mended: commands.length === 1 ? guessed(call.spliced(at, 0, option.command)) : undefined };
}

/** The nearest release in which this tool has the option. */
async function profileWith(call: Call, name: string): Promise<ProfileId | undefined> {
  const needsZooKeeper = /^(?:zookeeper|zk-|authorizer)/.test(name);
  for (const id of nearestProfiles(call.profile)) {
    if (needsZooKeeper && !usesZooKeeper(id)) continue;
    if ((await call.parse(call.words, profiles[id]))?.option(name)) return id;
  }
  return undefined;
}

function* serverSlips(call: Call, unknown: Unknown, fact: Phrase, { view }: Situation): Iterable<Slip> {
  const { name, at, wordCount, value } = unknown;
  if (value === undefined || !/[^\d,]/.test(value)) return;
  const namesBrokers = synonyms[0]!.includes(name) && value.includes(':');
  const option = isForZooKeeper(call, value)
    ? 'zookeeper'
    : call.firstKnown('bootstrap-server', 'broker-list', 'producer-props');
  if (option === undefined || !(namesBrokers || otherServerOptions.includes(name))) return;
  const isSetting = option === 'producer-props';
  if (call.has(option) && !isSetting)
    return yield { text: ['{0} Leave it out.', fact], mended: certain(call.spliced(at, wordCount)) };
  const address = namesBrokers ? value : view && suggestedServer(view);
  const words = [`--${option}`, `${isSetting ? 'bootstrap.servers=' : ''}${address ?? 'HOST:PORT'}`];
  // argparse4j keeps only the last --producer-props.
  const rest = call.argv.toSpliced(at, wordCount);
  const earlier = rest.indexOf(words[0]!);
  const argv = earlier < 0 ? rest.toSpliced(at, 0, ...words) : rest.toSpliced(earlier, 1, ...words);
  yield { text: ['{0} Use {1}.', fact, words.join(' ')], mended: address ? certain(call.withArgv(argv)) : undefined };
}

/** A space too many or too few: the number of typed words, and the words for them. */
function* otherSplits(call: Call, { name, at }: Unknown): Iterable<readonly [count: number, ...words: string[]]> {
  for (const count of [2, 3]) {
    const joined = call.argv.slice(at, at + count).join('-');
    const whole = optionNameIn(joined).replaceAll(/-+/g, '-');
    if (call.option(whole)) yield [count, withName(joined, whole)];
  }
  for (const option of call.options.filter((each) => name.startsWith(each.name))) {
    const rest = call.argv[at]!.replace(/^-+/, '').slice(option.name.length);
    const isValue =
      option.value !== 'none' && (call.argv[at + 1] ?? '--').startsWith('--') && /^:?(?:\d|[a-z]\w)/.test(rest);
    if (isValue || rest.startsWith('--')) yield [1, `--${option.name}`, rest.replace(/^:/, '')];
  }
}

/** The name is a value of another option, such as `--unclean` or `--retention.ms 1000`. */
function* asValue(call: Call, { name, value }: Unknown, situation: Situation): Iterable<Words> {
  const setting = name.replaceAll('-', '.');
  for (const option of call.options) {
    if (value === undefined && option.choices?.includes(name)) yield [`--${option.name}`, name];
    const level = option.name === 'delete-config' ? undefined : levelOfOption(call, option.name);
    if (level && settingNames(level, call.profile, situation.packageFolder).includes(setting))
      yield [`--${option.name}`, `${setting}=${value ?? 'true'}`];
  }
}

interface Owner {
  readonly tool: string;
  readonly option: string;
  /** The command with that tool, if the learner has called the wrong tool, and not only added a wrong option. */
  readonly mended: Correction | undefined;
}

/** Of the tools that have the option, the one that knows most of the typed options. */
async function likeliestOwner(call: Call, name: string): Promise<Owner | undefined> {
  const typed = call.argv.filter((word) => word.startsWith('--')).map(optionNameIn);
  const spellingIn = (tool: Call, option: string) => tool.firstKnown(option, `${option}s`);
  const owners: { tool: string; option: string; lacking: number }[] = [];
  for (const tool of Object.keys(tools).filter((each) => each !== call.tool && !scriptsWithoutOptions.test(each))) {
    const other = await call.parse([tool, '--help']);
    const option = other && spellingIn(other, name);
    if (option) owners.push({ tool, option, lacking: typed.filter((each) => !spellingIn(other, each)).length });
  }
  const [best] = owners.sort((one, other) => one.lacking - other.lacking);
  if (!best) return undefined;
  const { at, wordCount } = unknownOf(call);
  const worksWithout = (await call.parse(call.spliced(at, wordCount)))?.isAccepted;
  const words = [best.tool, ...call.argv.with(at, withName(call.argv[at]!, best.option))];
  return { ...best, mended: !worksWithout && (await call.parse(words))?.isAccepted ? guessed(words) : undefined };
}
