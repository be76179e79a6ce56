// A fix and a forecast print the sentence with which `status` would begin. The judge runs the fix or lets the time
// pass, and asks `status`.
import type { Diagnosis } from '../../../src/features/advice/explain/diagnosis/diagnosis';
import { commandLines } from '../../../src/features/advice/explain/diagnosis/fixBlocks';
import { planFile } from '../../../src/features/advice/explain/repairs/reassignmentPlans';
import type { Repair } from '../../../src/features/advice/explain/repairs/repair';
import { Duration } from '../sentences/values';
import type { Hearing } from './hearing';
import type { Probe } from './probe';

type Fix = Pick<Repair, 'commands' | 'plan' | 'waitMs'>;

export interface LaterState extends Fix {
  readonly sentence: string;
}

interface ShownStates {
  readonly ofFixes: readonly LaterState[];
  /** A page rounds its times, so each line has one state for each exact time that it can mean. */
  readonly ofForecasts: readonly (readonly LaterState[])[];
}

/** The commands and the waits come from JSON, and the sentences from the screens. */
export async function shownStates(cluster: Probe): Promise<ShownStates> {
  const { diagnoses, displacedLeaders } = await cluster.json('explain');
  const page = (await cluster.run('kafka-lab explain --all')).out;
  const screens = page + (await cluster.run('kafka-lab status')).out;
  // The commands of `earlier-id` are not enough: the user must also edit a file.
  const fixes: readonly Fix[] = [
    ...diagnoses.flatMap(({ repairs }: Diagnosis) => repairs.filter(({ kind }) => kind !== 'earlier-id')),
    ...(displacedLeaders?.election ? [displacedLeaders.election] : []),
  ];
  const ofFixes = Array.from(page.matchAll(/((?:^ {4}\$ .*\n)+)(?: {4}(?!Then: ).*\n)* {4}Then: (.*)/gm)).flatMap(
    ([, commands, sentence]) => {
      const alike = fixes.filter((each) => commandLines(each).join('\n') === commands!.replace(/^ *\$ /gm, '').trim());
      // The same commands can end two symptoms, each at its own time.
      return new Set(alike.map(({ waitMs }) => waitMs)).size === 1 ? { ...alike[0]!, sentence: sentence! } : [];
    },
  );
  const times = [
    ...(await cluster.forecast()).lines.map(({ atMs }) => atMs),
    ...diagnoses.flatMap(({ endsAtMs, next }: Diagnosis) => [endsAtMs, next?.atMs]),
    displacedLeaders?.endsAtMs,
  ];
  const waits = [...new Set(times)].filter((atMs) => typeof atMs === 'number').map((atMs) => atMs - cluster.nowMs);
  const lines = new Set(screens.match(/(?<=^ +In )\d.*/gm)?.filter((line) => !/ loses? \d+ acknowledged/.test(line)));
  const ofForecasts = Array.from(lines, (line) => {
    const [, time, sentence] = /^(.*?): (.*)/.exec(line)!;
    return waits
      .filter((ms) => new Duration(time!).is(ms))
      .map((waitMs) => ({ commands: [], waitMs, sentence: sentence! }));
  });
  return { ofFixes, ofForecasts };
}

export function firstLineAfter(cluster: Probe, { commands, plan, waitMs = 0 }: Fix): Promise<string> {
  return cluster.withCopy(async (copy) => {
    for (const words of commands) {
      const line = words.map((word) => (word === planFile ? `plan:${plan}` : word).replaceAll(' ', '␠')).join(' ');
      const { exitCode, err } = await copy.run(line);
      if (exitCode !== 0) return `${line} fails: ${err}`;
    }
    copy.wait(waitMs);
    return (await copy.run('kafka-lab status')).out.split('\n')[0]!;
  });
}

export async function judgeLaterStates({ cluster, expect, skip }: Hearing): Promise<void> {
  if (cluster.read((view) => view.scheduledActions().length > 0)) return skip('a dry run has no pending commands');
  const { ofFixes, ofForecasts } = await shownStates(cluster);
  for (const state of ofFixes) {
    const firstLine = await firstLineAfter(cluster, state);
    expect('status begins as a fix has said', firstLine === state.sentence, { state, firstLine });
  }
  for (const states of ofForecasts) {
    const firstLines: string[] = [];
    for (const state of states) firstLines.push(await firstLineAfter(cluster, state));
    const isTrue = states.some(({ sentence }, index) => sentence === firstLines[index]);
    expect('status begins as a forecast has said', isTrue, { states, firstLines });
  }
}
