import { printEnvelope } from '../../../../base/text/envelope';
import { fixedCommand } from '../../../../base/text/phrase';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { currentHost } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { isLabId, startedLabIds } from '../../../../storage/locations/clusterPaths';
import { isInLabFolder, startFolder } from '../../../common/activity/startFolder';
import { writeOutput } from '../../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hints/hint';
import { withOtherFolders } from '../../../common/command/hints/noCluster';
import { localized } from '../../../common/command/language';
import { runPrompt } from '../../../common/command/printing/ask';
import { printWrapped } from '../../../common/command/printing/output';
import { requireIntactLab } from '../attempt/damagedFiles';
import { LabAttempt } from '../attempt/labAttempt';
import { bundledLab, textIfUsable } from '../catalog/labCatalog';
import { bestAttempt } from '../handIns/bestAttempt';
import { type HandIn, handInKind } from '../handIns/handIn';
import { ownLearnerId } from '../handIns/learnerId';
import type { PracticeState } from '../handIns/practiceState';
import { requireAttempt } from './learnerActions';

export interface HandInOptions {
  readonly name?: string;
  readonly out?: string;
}

/**
 * `kafka-lab lab hand-in`: writes a file with the learner's progress, the results of the checks, and the learner's
 * commands.
 * @param lab the lab's number or id; undefined for the active lab
 * @throws CliRefusal if no lab was started, or if the file cannot be written
 */
export async function handIn(
  context: CliContext,
  lab: string | undefined,
  options: HandInOptions,
  practice: PracticeState | undefined,
): Promise<void> {
  const attempt = lab === undefined ? requireAttempt(context) : namedAttempt(context, lab);
  const name = await learnerName(context, options);
  const data = { ...labHandIn(attempt, name), practice };
  const file = writeHandIn(context, handInKind, data, attempt.progress.id, options.out);
  printWrapped(context, [
    'Wrote {0}. It contains your progress, the results of the checks, and your commands. Give it to your trainer.',
    file,
  ]);
  if (startedLabIds(context.home).length > 1)
    printHintLine(
      context.streams,
      localized(context, ['For all your work in one file: {0}', fixedCommand`kafka-lab lab hand-in --all`]),
    );
}

/**
 * In containers, a class shares one user name. So the command asks once, on a terminal.
 * @throws CliRefusal, ClusterFileError
 */
export async function learnerName(context: CliContext, { name }: HandInOptions): Promise<string> {
  const path = join(context.home, 'learner-name');
  const knownName = name ?? (textIfUsable(path)?.trim() || undefined);
  const { user } = currentHost();
  if (knownName !== undefined || !context.isInteractive) return knownName ?? user.name;
  const question = {
    type: 'input',
    name: 'name',
    message: localized(context, ['Your name for the trainer:']),
  } as const;
  const answers = await runPrompt(context, () => currentHost().terminal.ask([{ ...question, default: user.name }]));
  const typedName = String(answers.name).trim() || user.name;
  withFileErrors(path, 'written', () => replaceText(path, `${typedName}\n`));
  return typedName;
}

function namedAttempt(context: CliContext, name: string): LabAttempt {
  const id = bundledLab(context.packageFolder, name)?.lab.frontMatter.id;
  const find = (each: string | undefined) =>
    each && isLabId(each) ? LabAttempt.find(context, context.home, each) : undefined;
  const attempt = find(name) ?? find(id);
  if (attempt) return attempt;
  if (isLabId(id ?? name)) requireIntactLab(context, id ?? name);
  throw new CliRefusal(withOtherFolders(context, ['You have not started the lab {0} in this folder', name]));
}

/** What the trainer gets of a lab. */
export function labHandIn(attempt: LabAttempt, name: string): HandIn {
  return { name, ...bestAttempt(attempt), attempts: attempt.progress.attempt };
}

/**
 * Writes a hand-in, by default into NAME-SUBJECT.json in the folder where the learner started.
 * @returns the file's path
 * @throws CliRefusal if the file cannot be written
 */
export function writeHandIn(
  context: CliContext,
  kind: string,
  data: { readonly name: string },
  subject: string,
  out?: string,
): string {
  // A command would read a name with a dash in front as an option.
  const name = `${data.name.replace(/[^\p{L}\p{N}]+/gu, '-')}-${subject}.json`.replace(/^-+/, '');
  const isAway = isInLabFolder();
  const file = out ?? (isAway ? join(startFolder(), name) : name);
  const lines: string[] = [];
  printEnvelope((line) => lines.push(line), kind, { ...data, learnerId: ownLearnerId(context.home) });
  // An existing file is replaced only if it contains this marker.
  const marker = `"kind": "${kind}"`;
  writeOutput(context, file, `${lines.join('\n')}\n`, marker);
  return isAway ? absolutePath(file) : file;
}
