import { parse } from 'yaml';
import type { ProfileId } from '../../../base/profiles/profile';
import { wrapWords } from '../../../base/text/columns';
import { type Translations, translationOf } from '../../../base/text/language';
import { shellLine } from '../../../base/text/shell';
import { fittedOutput } from '../../../base/text/tabs';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { currentHost, fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { clusterFileIn } from '../../../storage/locations/clusterPaths';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { canOfferShell } from '../../common/command/hints/shellOffer';
import { ShownCommands } from '../../common/command/hints/shownCommands';
import { localized, userLanguage } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { partitionDrawing } from '../../common/command/printing/partitionDrawing';
import { proseColumns } from '../../common/command/printing/proseColumns';
import { pathCommand } from '../../common/commandsOnPath/env';
import { areOwnCommandsOnPath } from '../../common/commandsOnPath/realTools';
import { askForGuess, type Guess } from './guess';

const minColumns = 30;

/** The indentation of a long command's further lines. */
const continuationColumns = 4;

interface StepText {
  readonly title: string;
  readonly notes: readonly string[];
  readonly guess?: Guess;
  readonly result?: string;
}

/** An entry of fixtures/labs/tour.yaml, which explains the fields. */
interface Step extends Translations<StepText> {
  readonly commands: readonly string[];
  readonly refused?: string;
  readonly drawsLogs?: true;
  readonly rightGuess?: number;
  readonly en: StepText;
}

/** `kafka-lab tour` */
export async function runTour(
  context: CliContext,
  { profile, wait }: { profile: ProfileId; wait: boolean },
  openCourse: () => Promise<void>,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  const { paint, translate } = canvas;
  const columns = proseColumns(context, minColumns);
  const isStepwise = wait && context.isInteractive;
  const source = fileSystem().readText(join(context.packageFolder, 'fixtures', 'labs', 'tour.yaml'));
  const steps: readonly Step[] = parse(source.replaceAll('{profile}', profile));
  const printParagraph = (lines: readonly string[]) => {
    for (const line of ['', ...lines]) context.out(line);
  };
  const isAtEnd = await inScratchFolder('tour', async (folder) => {
    for (const [index, step] of steps.entries()) {
      const { title, notes, guess, result } = translationOf(step, userLanguage(context)) ?? step.en;
      if (index > 0) context.out('');
      context.out(paint.heading(`${index + 1}. ${title}`));
      for (const note of notes) printParagraph(wrapWords(note, columns));
      let choice: number | undefined = 0;
      if (guess && isStepwise) {
        printParagraph(wrapWords(guess.question, columns));
        choice = await askForGuess(context, guess, translate);
        if (choice === undefined) return false;
      }
      context.out('');
      for (const command of step.commands) {
        const isRefused = command === step.refused;
        for (const [at, line] of new ShownCommands().lines(command, columns - continuationColumns).entries())
          context.out(`${at === 0 ? paint.good('$') : '   '} ${line}`);
        for (const line of await outputOf(context, command, { folder, columns, isRefused })) context.out(line);
      }
      if (step.drawsLogs)
        printParagraph(
          context.withCluster(clusterFileIn(folder), (session) =>
            session.read((view) => {
              const partition = view.partition(view.topic('orders')!, 0)!;
              // An earlier step would give away the answer to the last guess.
              const lostRecords = step === steps.at(-1) ? 'listed' : 'plain';
              return partitionDrawing(view, partition, { lostRecords }, { paint, translate });
            }),
          ),
        );
      const verdict = translate([choice === step.rightGuess ? 'You guessed right.' : 'Your guess was not right.']);
      if (result) printParagraph(wrapWords(choice > 0 ? `${verdict} ${result}` : result, columns));
      if (!isStepwise) continue;
      context.out('');
      context.out(
        paint.faint(translate(['(Step {0} of {1}. Press any key to go on, q to quit)', index + 1, steps.length])),
      );
      if ((await context.nextKey()) === /* the user quits */ 'end') return false;
    }
    return true;
  });
  const needsPath = currentHost().isInstalled && !areOwnCommandsOnPath(context.invocation);
  // Without the option, the next command would follow the locale again.
  const language = context.chosenLanguage === undefined ? [] : ['--lang', context.chosenLanguage];
  printParagraph([translate(['How many failures do safer settings survive? See:']), '']);
  const tolerance = shellLine`kafka-lab tolerance --replication-factor 3 --config min.insync.replicas=2 ${language}`;
  for (const line of new ShownCommands().lines(tolerance, columns - continuationColumns)) context.out(`    ${line}`);
  context.out('');
  if (isAtEnd && isStepwise && canOfferShell() && (await wantsCourse(context))) return openCourse();
  context.out(
    translate([
      needsPath
        ? 'Your turn. Put the commands on your PATH and start the first lab:'
        : 'Your turn. Start the first lab:',
    ]),
  );
  context.out('');
  if (needsPath) context.out(`    ${pathCommand(context)}`);
  context.out(`    ${shellLine`kafka-lab learn ${language}`}`);
  context.out('');
  context.out(translate(['Or create your own cluster: {0}', shellLine`kafka-lab init ${language}`]));
}

async function wantsCourse(context: CliContext): Promise<boolean> {
  context.out(localized(context, ['Your turn. Press Enter to go on with the course, or q to quit.']));
  const key = await context.nextKey();
  context.out('');
  return key !== 'end';
}

/** Runs a command on the cluster in `folder`, and returns the lines of its output. */
async function outputOf(
  context: CliContext,
  command: string,
  { folder, columns, isRefused }: { readonly folder: string; readonly columns: number; readonly isRefused: boolean },
): Promise<readonly string[]> {
  const [name, ...argv] = command.split(' ');
  const display = { language: userLanguage(context), shownColumns: columns };
  const call = { folder, home: folder, name: name!, argv, input: new Uint8Array(), ...display };
  const { texts, exitCode } = await context.runCall(call);
  if (exitCode !== (isRefused ? 1 : 0))
    throw new CliRefusal([
      'The tour stops here: {0} ended with exit code {1}. This is a bug. Please report it',
      name!,
      exitCode,
    ]);
  const printed = texts.map(({ text }) => text).join('');
  const lines = printed === '' ? [] : printed.replace(/\n$/, '').split('\n');
  // The retries of a refused write end with its error.
  let shown = isRefused ? lines.slice(-1) : lines;
  // The tour does not explain the topic's line and the ELR.
  if (argv.includes('--describe')) shown = lines.slice(1).map((line) => line.replace(/^\t|\tElr:.*/g, ''));
  return shown.flatMap((line) => fittedOutput(line.replaceAll('\t', '   '), columns));
}
