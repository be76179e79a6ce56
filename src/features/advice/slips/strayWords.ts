import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { isForZooKeeper } from './addresses';
import { type Call, type OptionWithValue, optionNameIn } from './call';
import { certain, guessed, withKnownName } from './correction';
import { levelOfOption } from './settingPlaces';
import { type Slip, withGuess } from './slip';
import { unitNamed } from './units';

/** A shorter number after the colon is that of a partition. */
const address = /^[\w.-]+:\d{4,5}(?:,|$)/;

/** The options that a word of this form probably lacks. The first row that matches counts. */
const optionsForValue: readonly (readonly [form: RegExp, ...names: string[]])[] = [
  [address, 'bootstrap-server', 'broker-list'],
  [/\.json$/, 'reassignment-json-file', 'topics-to-move-json-file', 'path-to-json-file', 'offset-json-file'],
  [/\.properties$/, 'command-config', 'producer.config', 'consumer.config', 'config'],
  [/=/, 'add-config', 'config', 'reader-property', 'formatter-property', 'property'],
  [/^(?:preferred|unclean)$/i, 'election-type'],
  [/^(?:topics|brokers|users|clients|ips|groups|broker-loggers)$/, 'entity-type'],
  [/^\d+(?::\d+)+(?:,|$)/, 'replica-assignment'],
  [/^[\w.-]+:\d{1,3}(?:[,-]|$)/, 'topic-partitions', 'topic'],
];

const listOptions = /^(?:delete-config|(?:broker|topic)-list|bootstrap-server)$/;

/** `key.separator=:` is complete: there the sign is the value. */
const unfinishedValue = /(?<!=)[,=:]$/;

/** Slips that have left a word without an option. */
export function* strayWordSlips(call: Call): Iterable<Slip> {
  for (const slip of explanations(call, call.reading.strayAt[0]!))
    yield { ...slip, effect: call.isAccepted ? 'ignored' : undefined };
}

function* explanations(call: Call, at: number): Iterable<Slip> {
  const [word, next = ''] = [call.argv[at]!, call.argv[at + 1]];
  if (/^--?$/.test(word) && call.option(optionNameIn(next))) {
    const text: Phrase = ['{0} must have no space in it.', `--${optionNameIn(next)}`];
    yield { text, mended: certain(call.spliced(at, 2, next.replace(/^-*/, '--'))) };
  }
  if (call.option(optionNameIn(word))) {
    const text: Phrase = ['{0} is an option only with two hyphens: --{0}.', optionNameIn(word)];
    yield { text, mended: certain(call.spliced(at, 1, `--${word}`)) };
  }
  if (call.commands.length > 0 && call.commandAt < 0 && /^[a-z-]+$/i.test(word)) {
    const nearest = nearestWord(word, call.commands);
    const text = withGuess(['This tool has no command {0}.', word], nearest);
    yield {
      text,
      mended: nearest === undefined ? undefined : withKnownName(word, nearest, call.spliced(at, 1, nearest)),
    };
  }
  const stray: Phrase =
    'arguments' in call.reading.grammar
      ? ["'{0}' belongs to no option.", word]
      : ["Kafka ignores '{0}', because it belongs to no option.", word];
  const previous = call.reading.given.find((each) => (each.valueAt ?? each.at) === at - 1);
  if (previous && call.option(`${previous.name}-${word}`) && previous.value === undefined) {
    const whole = `--${previous.name}-${word}`;
    yield { text: ['{0} must have no space in it.', whole], mended: certain(call.spliced(at - 1, 2, whole)) };
  }
  if (previous?.value !== undefined) yield* restOfValue(call, previous as OptionWithValue, stray);
  else if (previous && /^(?:true|false)$/.test(word)) {
    const text: Phrase = ['--{0} takes no value. It applies whenever it is there.', previous.name];
    yield { text, mended: word === 'true' ? certain(call.spliced(at, 1)) : guessed(call.spliced(at - 1, 2)) };
  }
  for (const name of lackingOptions(call, word))
    yield { text: ['{0} Put --{1} before it.', stray, name], mended: guessed(call.spliced(at, 0, `--${name}`)) };
  yield { text: stray };
}

/** A space has ended the value too early. */
function* restOfValue(call: Call, option: OptionWithValue, stray: Phrase): Iterable<Slip> {
  const { name, value, valueAt } = option;
  const word = call.argv[valueAt + 1]!;
  const joined = (separator: string) => certain(call.withValue(option, value + separator + word, 1));
  const isSetting = levelOfOption(call, name) !== undefined && name !== 'delete-config';
  if (isSetting && name !== 'add-config' && value.includes('=') && /^[\w.]+=/.test(word)) {
    const mended = certain(call.replacing(option, `--${name}`, value.replace(/(?<!=),$/, ''), `--${name}`));
    yield { text: ['{0} Each setting needs its own --{1}.', stray, name], mended };
  } else if (unfinishedValue.test(value) || /^[,=:]/.test(word)) {
    yield { text: ['A space has ended the value of --{0} too early.', name], mended: joined('') };
  } else if (isSetting && !value.includes('=')) {
    yield { text: ['A setting has the form NAME=VALUE.'], mended: joined('=') };
  } else if (isSetting && /\d$/.test(value) && unitNamed(word)) {
    yield { text: stray, mended: joined('') };
  } else if (isSetting ? word.includes('=') : isNextItem(name, value, word)) {
    yield { text: ['{0} Join the values of --{1} with commas.', stray, name], mended: joined(',') };
  }
}

function isNextItem(name: string, value: string, word: string): boolean {
  const formOf = (item: string) => [/^\d/, /:/, /\./, address].map((part) => part.test(item)).join();
  return listOptions.test(name) && formOf(value) === formOf(word);
}

function lackingOptions(call: Call, word: string): readonly string[] {
  if (isForZooKeeper(call, word)) return ['zookeeper'];
  const [, ...byForm] = optionsForValue.find(([form]) => form.test(word)) ?? [];
  const names = byForm.length > 0 ? byForm : optionsForName(call, word);
  // A tool may have two names for one option, and refuse both together.
  const repeated = word.includes('=') ? names.filter((name) => call.has(name)) : [];
  return [...repeated, ...names.filter((name) => call.option(name) && !call.has(name))];
}

function optionsForName(call: Call, word: string): readonly string[] {
  if (call.has('entity-type')) return call.has('entity-default') ? [] : ['entity-name'];
  if (!/^[a-z_]/i.test(word) || call.has('broker', 'broker-defaults', 'entity-name')) return [];
  return [call.tool.endsWith('-groups') && !call.has('group', 'all-groups') ? 'group' : 'topic'];
}
