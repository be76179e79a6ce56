import type { CommandResult } from '../../base/text/commandResult';
import { type Channel, type Channels, nullChannel, OwnOutput, type Sink, type Source } from './channels';
import { ask, type Lead, Outcome, Step } from './outcomes';
import type { Watch } from './scriptWatcher';
import type { ShellState } from './shellState';

// These calls carry leads through pipes, files, variables and arguments. They do nothing outside a test.

/** The part of the shell's context that they use. `context.ts` imports this file. */
interface Context {
  readonly watch?: Watch | undefined;
  readonly state: ShellState;
  readonly channels: Channels;
  readonly trap?: object;
}

/** A context whose exit code and inputs do not become those of the command around it. */
export function withOwnStep<Whole extends Context>(context: Whole): Whole {
  return context.watch ? { ...context, watch: { ...context.watch, step: new Step() } } : context;
}

const leadsByChannel = new WeakMap<Sink | Source, Set<Lead>>();

function leadsIn(end: Sink | Source): Set<Lead> {
  if (!leadsByChannel.has(end)) leadsByChannel.set(end, new Set());
  return leadsByChannel.get(end)!;
}

function keep(leads: readonly Lead[]): readonly Lead[] {
  for (const { outcome } of leads) outcome.isKept = true;
  return leads;
}

function addLeads(end: Sink | Source | undefined, leads: readonly Lead[]): void {
  if (leads.length === 0 || !end || end === nullChannel.sink || end instanceof OwnOutput) return;
  const own = leadsIn(end);
  for (const lead of own) if (!lead.outcome.isOpen) own.delete(lead);
  for (const lead of keep(leads)) own.add(lead);
}

/** Call it before the command writes. */
export function beginOutcome({ watch, channels }: Context): Outcome {
  const { step, isWaived = false } = watch!;
  const outcome = new Outcome(step.words);
  outcome.isWaived = isWaived;
  step.exit = [...step.exit, outcome.leads['exit-code']];
  for (const stream of [1, 2] as const) addLeads(channels.get(stream)?.sink, [outcome.leads[stream]]);
  return outcome;
}

export function endOutcome(
  { watch }: Context,
  outcome: Outcome,
  exitCode: number,
  failures: readonly CommandResult[],
): void {
  Object.assign(outcome, { exitCode, failures });
  for (const each of failures) watch!.noteFailure(each, watch!.site, () => outcome.handlingOf(each));
}

/** What a program writes depends on all that it has read. So does the silence of a `grep` without a match. */
export function passLeadsOn({ watch, channels }: Context): void {
  if (watch) addLeads(channels.get(1)?.sink, watch.step.leadsRead);
}

export function notePrint(context: Context): void {
  if (!context.watch) return;
  context.watch.step.hasPrinted ||= context.channels.get(1) !== nullChannel;
  passLeadsOn(context);
}

export function noteMissingFile({ watch }: Context, message: string, path: string | undefined): void {
  if (watch) watch.step.missingFile = { message, path };
}

/** For a program of a library, which has no other sign for a missing file than its message. */
export function noteMissingFileIn(context: Context, errors: string): void {
  const line = errors.split('\n').find((each) => /no such file or directory/i.test(each));
  const path = line && context.watch?.step.words.slice(1).findLast((word) => line.includes(word));
  if (line) noteMissingFile(context, line, path);
}

/** A script that discards the message about a missing file, as with `2>/dev/null` or `grep -s`, is ready for that. */
export function noteComplaint(context: Context): void {
  const step = context.watch?.step;
  if (!step?.missingFile || (context.channels.get(2) ?? nullChannel) === nullChannel) return;
  const { message, path } = step.missingFile;
  step.missingFile = undefined;
  const problem = { severity: 'missing-input', kind: 'MissingInput', message, missingFile: path } as const;
  endOutcome(context, beginOutcome(context), 1, [{ words: step.words, problems: [problem], exitCode: 1 }]);
}

export function noteSource({ watch }: Context, source: Source): void {
  watch?.step.sources.add(leadsIn(source));
}

/** The text of a here-document has the leads of its variables. */
export function hereChannel({ watch }: Context, source: Source): Channel {
  if (watch) addLeads(source, watch.step.leadsRead);
  return { source };
}

function leadsInFile({ watch }: Context, path: string): Set<Lead> {
  const { leadsByFile } = watch!;
  if (!leadsByFile.has(path)) leadsByFile.set(path, new Set());
  return leadsByFile.get(path)!;
}

/** Lets an open file share the leads of its path. */
export function fileEnd<End extends Sink | Source>(
  context: Context,
  end: End,
  path: string,
  { isEmptied = false } = {},
): End {
  if (!context.watch) return end;
  if (isEmptied) leadsInFile(context, path).clear();
  leadsByChannel.set(end, leadsInFile(context, path));
  return end;
}

export function noteFileRead({ watch }: Context, path: string): void {
  const leads = watch?.leadsByFile.get(path);
  if (leads) watch!.step.sources.add(leads);
}

/** The file of `<(...)` has what its command has written. */
export function noteFileFrom({ watch }: Context, sink: Sink, path: string): void {
  watch?.leadsByFile.set(path, leadsIn(sink));
}

/** Call it after the commands of `$(...)` have run in `inner`. */
export function noteSubstitution({ watch, state }: Context, inner: Context, sink: Sink): void {
  if (!watch) return;
  const { exit } = inner.watch!.step;
  watch.step.inputs.push(...leadsIn(sink));
  watch.step.substitutionExit = exit;
  state.lastExit = { leads: exit, ofPipeline: state.lastExit?.ofPipeline ?? [] };
}

/** @param subscript a number, the sign for all elements, or any other expression */
export function noteParameter(context: Context, name: string, values: readonly string[], subscript = '0'): void {
  const { watch, state } = context;
  if (!watch) return;
  const { inputs, exitCodes } = watch.step;
  if (name === '?' || name === 'PIPESTATUS') {
    const { leads = [], ofPipeline = [] } = state.lastExit ?? {};
    const element = /^-?\d+$/.test(subscript) ? (ofPipeline.at(Number(subscript)) ?? []) : ofPipeline.flat();
    for (const list of [inputs, exitCodes]) list.push(...keep(name === '?' ? leads : element));
  } else if (/^[\d@*]/.test(name)) inputs.push(...values.flatMap((each) => watch.leadsByArgument?.get(each) ?? []));
  else inputs.push(...(state.variables.find(name)?.leads ?? []));
}

/** @param inputCount the number of the step's inputs before the expansion of these fields */
export function noteFields({ watch }: Context, fields: readonly string[], inputCount: number): void {
  if (!watch || watch.step.inputs.length === inputCount) return;
  const leads = watch.step.inputs.slice(inputCount);
  for (const field of fields) watch.step.byWord.set(field, leads);
}

/** @param isPart the variable keeps its other text or elements */
export function noteStored({ watch, state, trap }: Context, name: string, { isPart }: { isPart: boolean }): void {
  const variable = watch && state.variables.find(name);
  if (!variable) return;
  // A trap gets `$?` after every error, and most only print it.
  if (!trap) ask(watch.step.exitCodes);
  const earlier = isPart ? (variable.leads ?? []) : [];
  variable.leads = keep([...new Set([...earlier, ...watch.step.leadsRead])].filter(({ outcome }) => outcome.isOpen));
}
