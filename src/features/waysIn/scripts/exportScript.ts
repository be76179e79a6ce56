import { translatorFor } from '../../../base/text/language';
import type { Message } from '../../../base/text/phrase';
import { shellQuote, shellText } from '../../../base/text/shell';
import { withWriteErrors } from '../../../host/files/fileErrors';
import { fileSystem } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { requireCluster } from '../../../storage/store/clusterFile';
import { requireOpenViews } from '../../common/command/arguments/clusterPath';
import { writeOutput } from '../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userLanguage } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { defaultLimitSeconds } from '../../common/command/scripts/testedScript';
import { Sandbox, withShell } from '../../course/labs/running/sandbox';
import { ShellRefusal, UnfinishedRun } from '../../course/labs/running/shellRefusal';
import { mayHavePassword, NoLinkPossible, readCluster } from '../../course/share/clusterLink';
import type { ClusterLink } from '../../course/share/link';
import { digestsOf, stepEndTimes, TooMuchWork } from '../../course/share/rebuild';
import { commandsOf, type Trial, withNeededPauses } from './neededPauses';
import { consumerTimeoutsMs, scriptStepsOf } from './scriptSteps';
import { tryScript } from './scriptTrial';
import { initWords } from './shellLines';
import { type Part, Story } from './story/story';
import { sentencesOf } from './story/summary';

/** It is in the first comment in every language, and tells an earlier export from the user's own script. */
export const exportMark = 'kafka-lab export --script';

/** `kafka-lab export --script`. @throws CliRefusal if no script gives the same cluster */
export async function exportScript(context: CliContext, file: string, force: boolean): Promise<void> {
  requireInstalledTool('scripts');
  requireOpenViews();
  requireCluster(context.path);
  const path = absolutePath(file);
  if (!force && fileSystem().exists(path))
    throw new CliRefusal(['{0} exists. Name another file, or replace an earlier export with --force', file]);
  const { link, endTimes } = await readCommands(context);
  const parts = await partsOf(link, endTimes, trialFor(context, link));
  if (!parts) throw refusal(whyDifferent(link));
  const text = scriptText(link, parts, userLanguage(context));
  const script = { text, name: 'script', limitMs: defaultLimitSeconds * 1000 };
  const { failure, errors, facts } = await tryScript(context, script, digestsOf);
  if (failure !== undefined || facts?.check !== link.check) throw refusal(whyDifferent(link));
  withWriteErrors(file, () => fileSystem().makeFolder(dirname(path), { recursive: true }));
  writeOutput(context, file, text, exportMark);
  printWrapped(context, ['Wrote the script {0}. It gives the same cluster, and checks each change.', file]);
  if (link.steps.some(mayHavePassword)) printWrapped(context, ['Its records seem to contain a password.']);
  const update = suggested`kafka-lab test ${file} --update`;
  if (errors.length === 0) printWrapped(context, ['Save its output as a test: {0}', update]);
  else
    printWrapped(context, [
      'A tool fails in it with the exit code 0 ({0}). To expect that, the test needs: {1}',
      errors.join(', '),
      update,
    ]);
  printWrapped(context, ['Make a lab of it: {0}', suggested`kafka-lab lab new my-lab --from ${file}`]);
}

/** Undefined if no script gives the link's cluster. */
async function partsOf(link: ClusterLink, endTimes: readonly number[], trial: Trial) {
  const tried = new Set<string>();
  for (const timeoutMs of consumerTimeoutsMs) {
    const steps = scriptStepsOf(link, endTimes, timeoutMs);
    const key = commandsOf(steps).join('\n');
    if (tried.has(key)) break;
    tried.add(key);
    const commands = commandsOf(await withNeededPauses(steps, trial));
    const parts = await trial((story) => shownParts(story, commands));
    if (parts) return parts;
  }
  return undefined;
}

function trialFor(context: CliContext, link: ClusterLink): Trial {
  return (action) =>
    Sandbox.use(withShell(context, false), async (sandbox) => {
      context.reportProgress({ task: ['Trying the script on a new cluster'] });
      try {
        await sandbox.run(shellText(initWords(link.plan)));
        const result = await action(new Story(sandbox));
        return sandbox.read(digestsOf).check === link.check ? result : undefined;
      } catch (error) {
        if (error instanceof UnfinishedRun || error instanceof ShellRefusal) return undefined;
        throw error;
      }
    });
}

/** A part of the script, with those commands of its summary that can show it without changing the story. */
interface ShownPart extends Part {
  readonly shownBy: readonly string[];
}

async function shownParts(story: Story, commands: readonly string[]): Promise<readonly ShownPart[]> {
  const shownBy: (readonly string[])[] = [];
  const afterPart = async (index: number, { summary }: Part) => {
    shownBy[index] = await story.looksAt(summary);
  };
  const parts = await story.playInParts(commands, { afterPart });
  return parts.map((part, index) => ({ ...part, shownBy: shownBy[index] ?? [] }));
}

function refusal(reason: Message): CliRefusal {
  return new CliRefusal([
    'No script gives this cluster: {0}. Nothing was written. Save the cluster itself: {1}',
    reason,
    suggested`kafka-lab export cluster.klab`,
  ]);
}

async function readCommands(context: CliContext) {
  try {
    const { link } = context.withCluster(context.path, readCluster);
    // In bash, the script's `docker` would be the real one.
    if (link.plan.compose !== undefined) throw refusal(['it comes from a compose file']);
    if (link.running) throw refusal(['a consumer is still running']);
    return { link, endTimes: await stepEndTimes(context, link) };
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

function scriptText(link: ClusterLink, parts: readonly ShownPart[], language: string): string {
  const lines = [
    '#!/usr/bin/env bash',
    `# ${translatorFor(language)(['Written by {0}.', exportMark])}`,
    // If a cluster exists already, `init` fails, and the commands must not change it.
    'set -e',
    shellText(initWords(link.plan)),
  ];
  for (const { commands, summary, shownBy } of parts) {
    lines.push('', ...sentencesOf(summary, language).map((sentence) => `# ${sentence}`));
    lines.push(...commands.map(({ text, hasFailed }) => (hasFailed ? `! ${text}` : text)), ...shownBy);
    if (summary.checks.length > 0) lines.push(assertCommand(summary.checks));
  }
  return `${lines.join('\n')}\n`;
}

const maxLineLength = 100;

function assertCommand(checks: readonly string[]): string {
  const rows = ['kafka-lab assert'];
  for (const word of checks.map(shellQuote)) {
    if (rows.at(-1)!.length + word.length < maxLineLength) rows[rows.length - 1] += ` ${word}`;
    else rows.push(`  ${word}`);
  }
  return rows.join(' \\\n');
}
