import { exitedWith } from '../../../base/text/commandResult';
import { translatorFor } from '../../../base/text/language';
import { shellText } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import type { Invocation, ProgramResult } from '../../../host/interfaces/processes';
import type { ShellClock } from '../../../host/interfaces/shell';
import { changedInvocation, runWithInvocation } from '../../../host/process/commandState';
import { realProgramCodes } from '../../../host/process/scriptClock';
import { wallClock } from '../../../host/process/wallClock';
import { type Arguments, parseGnuOptions, parseOptions, withBeginnings } from '../../../host/shell/commands/options';
import { ShellSession } from '../../../host/shell/shellSession';
import { dateText } from '../../../host/shell/text/dateText';
import { withChanges } from '../../common/command/commandStreams';
import type { CommandStreams } from '../../common/command/context';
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

const parseGnu = (args: readonly string[]): Arguments => parseGnuOptions(args, gnuLetters, withBeginnings(gnuNames));

/**
 * `date` in a real shell. Our own `date` answers if it is sure, because it prints the same bytes on each system.
 * Otherwise the computer's gets the call together with the cluster's time.
 */
export async function runDate(clock: ShellClock, args: readonly string[], streams: CommandStreams): Promise<number> {
  const isGuess = await computerKnowsBetter(streams.invocation, clock, args);
  if (!(await ownDatePrints(clock, args, streams, isGuess))) return runComputersDate(clock, args, streams);
  if (!isGuess) return 0;
  // A call that our own `date` accepts is English in every zone.
  const environment = { ...streams.invocation.environment, LC_ALL: 'C' };
  return withChanges(streams, { environment }, (own) => runComputersDate(clock, args, own));
}

const plainDate = /^(?:now|@\d+(?:\.\d{1,3})?|[-+]?\d+ (?:sec|second|min|minute|hour)s?(?: ago)?)$/;
const unusualFlag = /%(?![1-9]N|[-_0][deHIjklmMSy])[-_^\d]/;

/** Our own `date` guesses a zone's short name, a zone without a region, and unusual dates and flags. */
async function computerKnowsBetter(
  invocation: Invocation,
  clock: ShellClock,
  args: readonly string[],
): Promise<boolean> {
  const parsed = unlessFailed(() => parseGnu(args));
  if (!parsed) return false;
  const { options, operands } = parsed;
  const zone = options.has('u') ? 'UTC' : (invocation.environment.TZ ?? clock.timeZone);
  const format = operands[0] ?? (options.has('I') || options.has('R') ? '' : '%Z');
  const guessesZone = zone !== 'UTC' && (format.includes('%Z') || zone?.includes('/') === false);
  if (!guessesZone && !unusualFlag.test(format) && plainDate.test(options.get('d') ?? 'now')) return false;
  const needsGnu = options.size > 0 || /%[^%A-MO-Za-z]/.test(format);
  if (needsGnu && (await computersDate(invocation, clock, ['--version'])).exitCode !== 0) return false;
  return computerHasZone(invocation, clock, zone);
}

/** Without the files of time zones, `date` shows UTC under the name of the region. */
async function computerHasZone(invocation: Invocation, clock: ShellClock, zone: string | undefined): Promise<boolean> {
  if (!zone?.includes('/')) return true;
  const [name = '', offset] = wordsOf(await computersDate(invocation, clock, ['+%Z %z']));
  const isAtZero = unlessFailed(() => dateText('%z', wallClock(), zone)) === '+0000';
  return !zone.startsWith(name) && (offset !== '+0000' || isAtZero);
}

const wordsOf = ({ texts }: ProgramResult): readonly string[] =>
  texts
    .map(({ text }) => text)
    .join('')
    .trim()
    .split(' ');

async function runComputersDate(clock: ShellClock, args: readonly string[], streams: CommandStreams): Promise<number> {
  const isBsd = (await computersDate(streams.invocation, clock, ['-v+0S'])).exitCode === 0;
  const parsed = unlessFailed(() => (isBsd ? parseOptions(args, bsdLetters) : parseGnu(args)));
  // The computer's program explains a wrong option, and only it can read the dates of GNU's -f from the script's input.
  if (!parsed || (!isBsd && parsed.options.has('f'))) return realProgramCodes.onlyThisCall;
  const { options, operands } = parsed;
  if (options.has('s') || (!options.has('j') && operands.some((each) => options.has('f') || /^[\d.]+$/.test(each)))) {
    const translate = translatorFor(streams.language ?? 'en');
    streams.output.printMessage(translate(['date cannot set a simulated clock. Use kafka-lab clock advance']));
    return 1;
  }
  const translated =
    isBsd &&
    !(await computerKnowsBetter(streams.invocation, clock, wordsWithout(['j', 'r', 'v'], parsed))) &&
    bsdAsOwn(parsed);
  if (translated && (await ownDatePrints(clock, translated, streams))) return 0;
  const { texts, exitCode } =
    options.has('r') || options.has('resolution')
      ? await computersDate(streams.invocation, clock, args)
      : await (isBsd
          ? computersDate(streams.invocation, clock, ['-r', `${Math.floor(clock.nowMs / 1000)}`, ...args])
          : gnuDate(streams.invocation, clock, parsed));
  for (const { stream, text } of texts) streams.output.write(stream, text);
  return exitCode;
}

async function ownDatePrints(
  clock: ShellClock,
  args: readonly string[],
  streams: CommandStreams,
  isTrial = false,
): Promise<boolean> {
  const { folder, environment } = streams.invocation;
  const tools = { names: [], run: async () => exitedWith([], 0), clock: () => clock };
  const session = new ShellSession({ system: currentHost(), folder, environment: { TZ: environment.TZ }, tools });
  return (await session.run(`${shellText(['date', ...args])} ${isTrial ? '&>' : '2>'}/dev/null`, streams)) === 0;
}

function computersDate(
  invocation: Invocation,
  clock: ShellClock,
  args: readonly string[],
  zone?: string,
): Promise<ProgramResult> {
  const { processes, programs } = currentHost();
  const command = invocation;
  const delimiter = processes.programSupport?.().delimiter ?? ':';
  const folders = (command.environment.PATH ?? '').split(delimiter).filter((each) => !processes.scriptOnPath?.(each));
  const PATH = [...folders, '/usr/bin', '/bin'].join(delimiter);
  const environment = { ...command.environment, PATH, TZ: zone ?? command.environment.TZ ?? clock.timeZone };
  return runWithInvocation(changedInvocation(command, { environment }), () =>
    programs.capture('date', args, new Uint8Array(), command.folder),
  );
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

async function gnuDate(invocation: Invocation, clock: ShellClock, parsed: Arguments): Promise<ProgramResult> {
  // BusyBox takes only whole seconds.
  const takesFractions = (await computersDate(invocation, clock, ['-d', '@0.5'])).exitCode === 0;
  const now = `@${takesFractions ? clock.nowMs / 1000 : Math.floor(clock.nowMs / 1000)}`;
  const printed = (text: string) => computersDate(invocation, clock, ['-d', text, ...wordsWithout(['d'], parsed)]);
  const given = parsed.options.get('d');
  if (given === undefined) return printed(now);
  const [prefix = '', zone = parsed.options.has('u') ? 'UTC0' : undefined] = /^\s*TZ="([^"]*)"/.exec(given) ?? [];
  const local = await computersDate(invocation, clock, ['-d', now, takesFractions ? '+%F %T.%N' : '+%F %T'], zone);
  if (local.exitCode !== 0) return local;
  const [day = '', time = ''] = wordsOf(local);
  for (const text of completedDates(given.slice(prefix.length), day, time)) {
    const result = await printed(`${prefix} ${text}`.trim());
    if (result.exitCode === 0) return result;
  }
  return printed(given);
}
