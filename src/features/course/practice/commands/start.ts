import { isPractising } from '../../../../storage/locations/practiceFolder';
import { rememberCluster } from '../../../../storage/locations/userFolder';
import type { OpenPrompt } from '../../../common/activity/promptGuide';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { announceCluster } from '../../../common/command/hints/clusterSwitch';
import { isAtPrompt } from '../../../common/command/hints/shellOffer';
import type { FormatOption } from '../../../common/command/printing/output';
import { type ConsentOptions, requireConsent } from '../../labs/commands/consent';
import { cardKeyOf, exercisesNamed } from '../format/catalog';
import { readPractice } from '../round/practiceFile';
import { Round } from '../round/round';
import { itemsOfRound, type RoundChoices } from '../round/schedule';
import { RoundPrinter } from './printer';
import { quit } from './verbs';

export type StartOptions = FormatOption & ConsentOptions & Omit<RoundChoices, 'isHandPicked'>;

/**
 * `kafka-lab practice`: begins a round. Without names and options, an unfinished round goes on.
 */
export async function practise(
  context: CliContext,
  names: readonly string[],
  options: StartOptions,
  openPrompt: OpenPrompt,
): Promise<void> {
  const wantsNew = names.length > 0 || options.seed !== undefined || options.profile !== undefined;
  const unfinished = wantsNew ? undefined : Round.find(context);
  unfinished?.enter();
  const round = unfinished ?? (await beginRound(context, names, options));
  const printer = await RoundPrinter.of(context, round, options.format);
  const needsPrompt = context.isInteractive && options.format !== 'json' && !isAtPrompt();
  printer.hasShortWords ||= needsPrompt;
  if (!needsPrompt) announceCluster(context);
  if (!unfinished) printer.printEndOfAll();
  printer.printIntro();
  printer.printExercise();
  printer.printData();
  if (!needsPrompt) return;
  // After the round, this folder may have no cluster by which it would be remembered.
  if (context.streams.belongsToUser) rememberCluster(() => context.home);
  try {
    await openPrompt({ goesOn: isPractising });
  } finally {
    if (isPractising()) await quit(context, options);
  }
}

async function beginRound(context: CliContext, names: readonly string[], options: StartOptions): Promise<Round> {
  const { profile } = options;
  const named = exercisesNamed(context.packageFolder, names);
  const files = named.filter(({ exercise }) => !profile || exercise.profiles.includes(profile));
  if (files.length === 0) throw new CliRefusal(['None of these exercises works in {0}', profile!]);
  const foreignCommands = files.flatMap(({ isBundled, exercise }) => (isBundled ? [] : exercise.setup));
  await requireConsent(context, names.join(', '), [...new Set(foreignCommands)], options);
  const isHandPicked = named.every(({ id, path }) => names.includes(id) || names.includes(path));
  const { cards } = readPractice(context.home);
  const items = itemsOfRound(files, cards, { ...options, isHandPicked }, context.wallClock());
  return Round.begin(context, items, isHandPicked ? undefined : files.map(cardKeyOf));
}
