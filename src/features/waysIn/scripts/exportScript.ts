import { english, type Message, type Phrase } from '../../../base/text/phrase';
import { shellLine, shellText } from '../../../base/text/shell';
import { withWriteErrors } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { requireCluster } from '../../../storage/store/clusterFile';
import { requireOpenViews } from '../../common/command/arguments/clusterPath';
import { writeOutput } from '../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { localized } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { defaultLimitSeconds } from '../../common/command/scripts/testedScript';
import { mayHavePassword, NoLinkPossible, readCluster } from '../../course/share/clusterLink';
import type { ClusterLink } from '../../course/share/link';
import { digestsOf, stepEndTimes, TooMuchWork } from '../../course/share/rebuild';
import { endingOf, type ScriptEnding } from './finalChecks';
import { inBuiltInShell } from './inBuiltInShell';
import { runScript } from './scriptRun';
import { type ScriptStep, scriptStepsOf } from './scriptSteps';
import { initWords } from './shellLines';

/** It is in the first comment in every language, and tells an earlier export from the user's own script. */
const mark = 'kafka-lab export --script';

/** The search for needless pauses runs about this many commands, in at most `maxTrials` scripts. */
const maxTriedCommands = 2000;
const maxTrials = 60;

/** Whether a script with these steps gives the user's cluster. */
type Trial = (steps: readonly ScriptStep[]) => Promise<boolean>;

/** `kafka-lab export --script`. @throws CliRefusal if no script gives the same cluster */
export async function exportScript(context: CliContext, file: string, force: boolean): Promise<void> {
  requireInstalledTool('scripts');
  requireOpenViews();
  requireCluster(context.path);
  const path = absolutePath(file);
  if (!force && fileSystem().exists(path))
    throw new CliRefusal(['{0} exists. Name another file, or replace an earlier export with --force', file]);
  const { link, ending, steps } = await readCommands(context);
  const passes = async (text: string): Promise<boolean> => {
    context.reportProgress({ task: ['Trying the script on a new cluster'] });
    const script = { text, name: 'script', limitMs: defaultLimitSeconds * 1000 };
    const { failure, missing, facts } = await runScript(context, script, inBuiltInShell, digestsOf);
    return failure === undefined && missing === undefined && facts?.check === link.check;
  };
  const onlyChecks = { ...ending, describe: undefined };
  const needed = await withNeededPauses(steps, (tried) => passes(scriptText(link, tried, onlyChecks, english)));
  if (!needed) throw refusal(whyDifferent(link));
  const textWith = (last: ScriptEnding) => scriptText(link, needed, last, (phrase) => localized(context, phrase));
  // The tool may wait for a dead broker, and the cluster changes meanwhile.
  const text = (await passes(textWith(ending))) ? textWith(ending) : textWith(onlyChecks);
  withWriteErrors(file, () => fileSystem().makeFolder(dirname(path), { recursive: true }));
  writeOutput(context, file, text, mark);
  const test = suggestedCommand(['kafka-lab', 'test', file, '--update']);
  printWrapped(context, ['Wrote the script {0}. It gives the same cluster, and checks the result.', file]);
  if (link.steps.some(mayHavePassword)) printWrapped(context, ['Its records seem to contain a password.']);
  printWrapped(context, ['Save its output as a test: {0}', test]);
}

function refusal(reason: Message): CliRefusal {
  return new CliRefusal([
    'No script gives this cluster: {0}. Nothing was written. Save the cluster itself: kafka-lab export cluster.klab',
    reason,
  ]);
}

async function readCommands(context: CliContext) {
  try {
    const { link, ending } = context.withCluster(context.path, (session) => ({
      link: readCluster(session).link,
      ending: session.read(endingOf),
    }));
    // In bash, the script's `docker` would be the real one.
    if (link.plan.compose !== undefined) throw refusal(['it comes from a compose file']);
    if (link.running) throw refusal(['a consumer is still running']);
    return { link, ending, steps: scriptStepsOf(link, await stepEndTimes(context, link)) };
  } catch (error) {
    if (error instanceof NoLinkPossible) throw refusal(error.reason);
    throw error instanceof TooMuchWork ? refusal(error.limit) : error;
  }
}

function whyDifferent({ steps }: ClusterLink): Message {
  const nameAt = (index: number) =>
    shellText(steps[index]!.words!.slice(0, steps[index]!.words![0] === 'kafka-lab' ? 2 : 1));
  const overlapping = steps.find(({ of }, at) => of !== undefined && (steps[at - 1]!.of ?? at - 1) !== of);
  if (overlapping) return ['{0} ran at the same time as other commands', nameAt(overlapping.of!)];
  const ended = steps.findIndex(({ signal, deadline }) => signal !== undefined || deadline !== undefined);
  if (ended >= 0) return ['{0} was interrupted', nameAt(steps[ended]!.of ?? ended)];
  return ['its commands give another result on a simulated clock, for example because they name a date'];
}

/** The steps with as few pauses as a limited search finds, in whole seconds if possible. Undefined if none fit. */
async function withNeededPauses(all: readonly ScriptStep[], trial: Trial): Promise<readonly ScriptStep[] | undefined> {
  const without = (steps: readonly ScriptStep[], dropped: readonly number[]) =>
    steps.map((step, at) => (dropped.includes(at) ? { ...step, pauseMs: 0 } : step));
  const pauses = [...all.keys()].filter((at) => all[at]!.pauseMs > 0);
  if (await trial(without(all, pauses))) return without(all, pauses);
  if (pauses.length === 0 || !(await trial(all))) return undefined;
  let steps = all;
  const halvesOf = (group: readonly number[]) =>
    group.length < 2 ? [] : [group.slice(0, group.length >> 1), group.slice(group.length >> 1)];
  const groups = halvesOf(pauses);
  for (let left = Math.min(maxTrials, maxTriedCommands / all.length); left > 0 && groups[0]; left--) {
    const group = groups.shift()!;
    if (await trial(without(steps, group))) steps = without(steps, group);
    else groups.push(...halvesOf(group));
  }
  const rounded = steps.map((step) => ({ ...step, pauseMs: Math.ceil(step.pauseMs / 1000) * 1000 }));
  return (await trial(rounded)) ? rounded : steps;
}

function scriptText(
  link: ClusterLink,
  steps: readonly ScriptStep[],
  { describe, assert }: ScriptEnding,
  translate: (phrase: Phrase) => string,
): string {
  const comment = (phrase: Phrase) => `# ${translate(phrase)}`;
  const advance = (ms: number) => shellLine`kafka-lab clock advance ${ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`}`;
  const commands = steps.flatMap(({ pauseMs, command }) => [pauseMs > 0 ? advance(pauseMs) : undefined, command]);
  const lines = [
    '#!/usr/bin/env bash',
    comment(['Written by {0}.', mark]),
    // If a cluster exists already, the commands must not change it.
    `${shellText(initWords(link.plan))} || exit`,
    '',
    comment(['Run the commands']),
    ...commands,
    '',
    comment(['Look at the result']),
    describe,
    assert,
  ];
  return `${lines.filter((line) => line !== undefined).join('\n')}\n`;
}
