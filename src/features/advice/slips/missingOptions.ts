import { joinPhrases, type Phrase } from '../../../base/text/phrase';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { type Call, type KnownOption, optionNameIn, type Words } from './call';
import { certain, guessed } from './correction';
import type { Situation, Slip } from './slip';

/** With these, a tool skips its checks, or connects in another way. */
const unsuggested = /^(?:help|version|validate-regex|zookeeper|bootstrap-controller|authorizer.*)$/;
const maxChoices = 5;

/** An option lacks its value. joptsimple then takes the next option for it. */
export function* missingValueSlips(call: Call): Iterable<Slip> {
  const { given, withoutValue } = call.reading;
  for (const { name, value } of given) {
    if (value?.startsWith('--') && call.option(optionNameIn(value)))
      yield { text: ['--{0} has no value, so Kafka takes {1} for it.', name, value] };
  }
  if (withoutValue !== undefined) yield { text: ['--{0} needs a value.', withoutValue] };
}

/** A value ends with the next option, as in `localhost:9092--list`. */
export function* missingSpaceSlips(call: Call): Iterable<Slip> {
  for (const { valueAt } of call.values()) {
    const [, value = '', next = ''] = /^(.+?)(--[a-z].*)$/.exec(call.argv[valueAt]!) ?? [];
    if (call.option(optionNameIn(next)))
      yield { text: ['A space is missing before {0}.', next], mended: guessed(call.spliced(valueAt, 1, value, next)) };
  }
}

/** Why the tool refuses options that it knows. Its own checks show which further option would satisfy it. */
export async function* missingOptionSlips(call: Call, situation: Situation): AsyncIterable<Slip> {
  const { conflict, given } = call.reading;
  if (conflict) return yield { text: ['--{0} does not work together with --{1}.', ...conflict] };
  if (situation.unreadFile !== undefined) return;
  const repeated = given.findLast((one) => given.some(({ name, at }) => name === one.name && at < one.at));
  if (repeated && (await call.parse(call.replacing(repeated)))?.isAccepted && !repeated.value?.includes('='))
    return yield { text: ['This tool takes --{0} only once.', repeated.name] };
  if (call.commands.length > 0 && call.commandAt < 0)
    return yield { text: ['The command also needs one of these: {0}.', call.commands.join(', ')] };
  const completions = await completionsOf(call);
  const shown = completions.slice(0, maxChoices).map((options) => options.map(withPlaceholder).join(' '));
  if (completions.length > 1)
    return yield { text: ['The command also needs one of these: {0}.', joinPhrases(shown, '{0}, {1}')!] };
  const option = completions[0]?.[0];
  if (!option) return;
  const text: Phrase = ['The command also needs {0}.', shown[0]!];
  const value = evidentValue(call, option, situation);
  const correction = option.name === 'bootstrap-server' ? certain : guessed;
  yield { text, mended: value && correction(withOption(call, option, value)) };
}

/** The options, and the pairs of options, with which the tool accepts the command. */
async function completionsOf(call: Call): Promise<readonly (readonly KnownOption[])[]> {
  const server = call.option('bootstrap-server');
  const hasServer = call.has('bootstrap-server', 'bootstrap-controller', 'zookeeper', 'authorizer-properties');
  const namesBrokers = call
    .values('broker-list', 'producer-props', 'command-property')
    .some(({ value }) => value.includes(':'));
  if (server && !hasServer && !namesBrokers) return [[server]];
  const trials = await trialsOf(call, call.options);
  const singles = trials.filter(({ result }) => result.isAccepted).map(({ option }) => option);
  const completions = singles.map((option) => [option]);
  let others = call.options.filter((option) => !singles.some(({ name }) => name === option.name));
  for (const { option, result } of trials) {
    if (result.isAccepted || result.refusal === call.refusal) continue;
    others = others.filter(({ name }) => name !== option.name);
    const second = (await trialsOf(result, others)).find((each) => each.result.isAccepted);
    if (second) completions.push([option, second.option]);
  }
  // The other kinds of entities would fill the list.
  const isEveryday = ([first]: readonly KnownOption[]) => !/^(?:client|ip|user|broker-logger)/.test(first!.name);
  return completions.filter(isEveryday);
}

async function trialsOf(call: Call, options: readonly KnownOption[]): Promise<{ option: KnownOption; result: Call }[]> {
  const trials = [];
  for (const option of options.filter(({ name }) => !call.has(name) && !unsuggested.test(name))) {
    const result = await call.parse(withOption(call, option, sampleValue(option)));
    if (result) trials.push({ option, result });
  }
  return trials;
}

function withOption(call: Call, { name, command }: KnownOption, value: readonly string[]): Words {
  const comesFirst = command === undefined && (name === 'bootstrap-server' || call.commandAt >= 0);
  return call.spliced(comesFirst ? 0 : call.argv.length, 0, `--${name}`, ...value);
}

function sampleValue({ name, value, choices }: KnownOption): readonly string[] {
  if (value === 'none') return [];
  const samples: Record<string, string> = { 'entity-type': 'topics', 'add-config': 'a=1', 'broker-list': 'a:1' };
  return [choices?.[0] ?? samples[name] ?? '1'];
}

function withPlaceholder({ name, value, choices }: KnownOption): string {
  if (value === 'none') return `--${name}`;
  if (name === 'bootstrap-server') return '--bootstrap-server HOST:PORT';
  return `--${name} ${choices?.join('|') ?? (value === 'number' ? 'N' : name.split('-').at(-1)!.toUpperCase())}`;
}

/** The words after the option, if only one value can be meant. */
function evidentValue(call: Call, { name, value }: KnownOption, { view }: Situation): readonly string[] | undefined {
  if (value === 'none') return [];
  if (name === 'bootstrap-server') return view && [suggestedServer(view)];
  return name === 'entity-type' && view?.topic(call.value('entity-name') ?? '') ? ['topics'] : undefined;
}
