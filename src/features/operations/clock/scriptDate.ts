import { translatorFor } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import type { ProgramResult } from '../../../host/interfaces/processes';
import type { ShellClock } from '../../../host/interfaces/shell';
import { currentCommand, runWithState } from '../../../host/process/commandState';
import { realProgramCodes } from '../../../host/process/scriptClock';
import { type Arguments, parseGnuOptions, parseOptions } from '../../../host/shell/commands/options';
import { ShellSession } from '../../../host/shell/shellSession';
import type { Streams } from '../../../host/terminal/streams';
import { completedDates } from './completedDates';

const bsdLetters = 'f:I::jnRr:uv:z:';
const bsdUnits: Readonly<Record<string, string>> = { S: 'sec', M: 'min', H: 'hour', d: 'day', w: 'week' };
const gnuLetters = 'd:f:I::r:Rs:u';
const gnuNames = {
  date: 'd',
  debug: 'debug',
  file: 'f',
  'iso-8601': 'I',
  reference: 'r',
  resolution: 'resolution',
  'rfc-2822': 'R',
  'rfc-3339': 'rfc-3339:',
  'rfc-822': 'R',
  'rfc-email': 'R',
  set: 's',
  universal: 'u',
  utc: 'u',
};

/**
 * `date` in a real shell. Our own `date` answers if it can, because it prints the same bytes on each system. Otherwise
 * the computer's gets the call together with the cluster's time.
 */
export async function runDate(clock: ShellClock, args: readonly string[], streams: Streams): Promise<number> {
  if (await ownDatePrints(clock, args, streams)) return 0;
  const isBsd = (await computersDate(clock, ['-v+0S'])).exitCode === 0;
  const parsed = unlessFailed(() =>
    isBsd ? parseOptions(args, bsdLetters) : parseGnuOptions(args.map(withFullName), gnuLetters, gnuNames),
  );
  // The computer's program explains a wrong option, and only it can read the dates of GNU's -f from the script's input.
  if (!parsed || (!isBsd && parsed.options.has('f'))) return realProgramCodes.onlyThisCall;
  const { options, operands } = parsed;
  if (options.has('s') || (!options.has('j') && operands.some((each) => options.has('f') || /^[\d.]+$/.test(each)))) {
    const translate = translatorFor(streams.language ?? 'en');
    streams.output.printMessage(translate(['date cannot set a script clock. Use kafka-lab clock advance']));
    return 1;
  }
  const translated = isBsd && bsdAsOwn(parsed);
  if (translated && (await ownDatePrints(clock, translated, streams))) return 0;
  const { texts, exitCode } =
    options.has('r') || options.has('resolution')
      ? await computersDate(clock, args)
      : await (isBsd
          ? computersDate(clock, ['-r', `${Math.floor(clock.nowMs / 1000)}`, ...args])
          : gnuDate(clock, parsed));
  for (const { stream, text } of texts) streams.output.write(stream, text);
  return exitCode;
}

async function ownDatePrints(clock: ShellClock, args: readonly string[], streams: Streams): Promise<boolean> {
  const { folder, environment } = currentCommand();
  const tools = { names: [], run: async () => 0, clock: () => clock };
  const session = new ShellSession({ system: currentHost(), folder, environment: { TZ: environment.TZ }, tools });
  return (await session.run(`${shellText(['date', ...args])} 2>/dev/null`, streams)) === 0;
}

function computersDate(clock: ShellClock, args: readonly string[], zone?: string): Promise<ProgramResult> {
  const { processes, programs } = currentHost();
  const command = currentCommand();
  const delimiter = processes.programSupport?.().delimiter ?? ':';
  const folders = (command.environment.PATH ?? '').split(delimiter).filter((each) => !processes.scriptOnPath?.(each));
  const PATH = [...folders, '/usr/bin', '/bin'].join(delimiter);
  const environment = { ...command.environment, PATH, TZ: zone ?? command.environment.TZ ?? clock.timeZone };
  return runWithState({ ...command, environment }, () =>
    programs.capture('date', args, new Uint8Array(), command.folder),
  );
}

/** GNU's programs accept the beginning of a long option. */
function withFullName(word: string): string {
  return word.replace(/(?<=^--)[^=]+/, (start) => {
    const names = Object.keys(gnuNames).filter((name) => name.startsWith(start));
    return names.length === 1 ? names[0]! : start;
  });
}

function wordsWithout(letters: readonly string[], { list, operands }: Arguments): readonly string[] {
  const kept = list.filter(([name]) => !letters.includes(name));
  return [
    ...kept.map(([name, value]) => (name.length > 1 ? `--${name}${value && '='}` : `-${name}`) + value),
    ...operands,
  ];
}

/** `-v-1H` and `-r SECONDS` as `-d`, so that both branches of a portable script print the same bytes. */
function bsdAsOwn(parsed: Arguments): readonly string[] | undefined {
  const shifts = parsed.valuesOf('v');
  if (!shifts.every((each) => /^[-+]\d+[SMHdw]$/.test(each))) return undefined;
  const items = [
    ...parsed.valuesOf('r').map((seconds) => `@${seconds}`),
    ...shifts.map((each) => `${each.slice(0, -1)} ${bsdUnits[each.slice(-1)]}`),
  ];
  return ['-d', items.join(' ') || 'now', ...wordsWithout(['j', 'r', 'v'], parsed)];
}

async function gnuDate(clock: ShellClock, parsed: Arguments): Promise<ProgramResult> {
  const now = `@${clock.nowMs / 1000}`;
  const printed = (text: string) => computersDate(clock, ['-d', text, ...wordsWithout(['d'], parsed)]);
  const given = parsed.options.get('d');
  if (given === undefined) return printed(now);
  const [prefix = '', zone = parsed.options.has('u') ? 'UTC0' : undefined] = /^\s*TZ="([^"]*)"/.exec(given) ?? [];
  const local = await computersDate(clock, ['-d', now, '+%F %T.%N'], zone);
  if (local.exitCode !== 0) return local;
  const [day = '', time = ''] = local.texts
    .map(({ text }) => text)
    .join('')
    .trim()
    .split(' ');
  for (const text of completedDates(given.slice(prefix.length), day, time)) {
    const result = await printed(`${prefix} ${text}`.trim());
    if (result.exitCode === 0) return result;
  }
  return printed(given);
}
