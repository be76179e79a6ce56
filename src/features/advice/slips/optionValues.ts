import { parseJavaDuration, parseKafkaDateTime } from '../../../base/jvm/dates';
import { versions } from '../../../kafka/tools/configs/versions';
import type { Call, OptionWithValue } from './call';
import { guessed } from './correction';
import { brokerIdOptions } from './names';
import { type Slip, withGuess } from './slip';
import { amountIn } from './units';
import { certainly, clientChoices, slipOfValue, type WrongValue, wrongChoice, wrongNumber } from './values';

/** The options that only pass their value to a client's setting. */
const settingOfOption: ReadonlyMap<string, string> = new Map([
  ['request-required-acks', 'acks'],
  ['isolation-level', 'isolation.level'],
  ['compression-codec', 'compression.type'],
]);

const electionTypes =
  '{0} preferred elects the first replica if it is in sync. unclean may elect one that lacks acknowledged records.';

export function* optionValueSlips(call: Call): Iterable<Slip> {
  for (const option of call.values()) {
    const wrong = wrongValue(call, option);
    // Such as --to-earliest for --to-offset earliest.
    const flag = wrong && call.options.find(({ name, value }) => value === 'none' && name.endsWith(`-${option.value}`));
    if (flag)
      yield {
        text: withGuess(wrong.text, `--${flag.name}`),
        mended: guessed(call.replacing(option, `--${flag.name}`)),
      };
    if (wrong) yield slipOfValue(wrong, (value) => call.withValue(option, value));
  }
}

function wrongValue(call: Call, { name, value }: OptionWithValue): WrongValue | undefined {
  const [known, typed] = [call.option(name), `--${name}`];
  if (known?.choices) {
    const wrong = wrongChoice(typed, value.toLowerCase(), known.choices);
    if (!wrong || wrong.meant || name !== 'election-type') return wrong;
    return { text: [electionTypes, wrong.text] };
  }
  const choices = clientChoices.get(settingOfOption.get(name) ?? '');
  if (choices) return wrongChoice(typed, value, choices);
  if (name === 'partition' && call.option('path-to-json-file') && !/^-?\d+$/.test(value))
    return { text: ['--partition takes one number. For more, use --path-to-json-file or --all-topic-partitions.'] };
  if (brokerIdOptions(call).includes(name) && !/^[-\d, ]*$/.test(value))
    return { text: ["{0} takes a broker's id here, such as 1, and no address or name.", typed] };
  if (known?.value === 'number') return name === 'throughput' && Number(value) ? undefined : wrongNumber(typed, value);
  switch (name) {
    case 'entity-type': {
      const types = versions[call.profile.toolVersion].entityOptions.map(([, type]) => type);
      // One release has this type without an option for it.
      return value === 'client-metrics' ? undefined : wrongChoice(typed, value, types);
    }
    case 'offset':
      return /^\d+$/.test(value)
        ? undefined
        : wrongChoice(typed, value.toLowerCase(), ['earliest', 'latest', '0, 1, ...']);
    case 'by-duration':
      return parseJavaDuration(value).ok ? undefined : wrongDuration(value);
    case 'to-datetime':
      return parseKafkaDateTime(value).ok ? undefined : wrongTime(value);
    case 'replica-assignment':
      return wrongAssignment(value);
    default:
      return undefined;
  }
}

function wrongDuration(value: string): WrongValue {
  const ms = /[a-z]$/i.test(value) ? amountIn('ms', value.replace(/^PT?/i, '')) : undefined;
  const amount = ms && (ms % 3_600_000 === 0 ? `${ms / 3_600_000}H` : `${ms / 1000}S`);
  return {
    text: ['{0} has a form such as {1}.', '--by-duration', 'PT30M'],
    meant: amount ? certainly(`PT${amount}`) : undefined,
  };
}

function wrongTime(value: string): WrongValue {
  const form = '2026-01-31T00:00:00.000';
  const meant = value.replace(' ', 'T') + form.slice(value.length);
  const isClear = value.length >= form.indexOf('T') && parseKafkaDateTime(meant).ok;
  return {
    text: ['{0} has a form such as {1}.', '--to-datetime', form],
    meant: isClear ? certainly(meant) : undefined,
  };
}

function wrongAssignment(value: string): WrongValue | undefined {
  const sizes = new Set(value.split(',').map((brokers) => brokers.split(':').length));
  if (sizes.size === 1 && /^[-\d:, ]*$/.test(value)) return undefined;
  return { text: ['An assignment such as 1:2,2:3 has commas between partitions, and as many brokers for each.'] };
}
