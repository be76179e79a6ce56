import { fixedCommand } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import {
  activeLink,
  baseHome,
  isLinkName,
  openedLinkNames,
  setActiveLink,
} from '../../../storage/locations/clusterPaths';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized, userLanguage, userTranslator } from '../../common/command/language';
import { confirm } from '../../common/command/printing/ask';
import { printWrapped } from '../../common/command/printing/output';
import type { DrillLinks, Link } from './link';
import { readLink } from './linkText';
import { openLink } from './openLink';
import { isOpened, placeNameOf, removePlace } from './places';
import { previewOf } from './preview';

export interface OpenOptions {
  readonly yes?: boolean;
  readonly back?: boolean;
  readonly delete?: string;
}

/**
 * `kafka-lab open`
 * @param pieces a text with a link, which the shell may have split; "-" for standard input; or an opened link's name
 */
export async function open(
  context: CliContext,
  pieces: readonly string[],
  options: OpenOptions,
  drills: DrillLinks,
): Promise<void> {
  const base = baseHome();
  if (options.back) return goBack(context, base);
  if (options.delete !== undefined) return deletePlace(context, base, options.delete);
  if (pieces.length === 0) return listPlaces(context, base);
  const text = pieces.join(' ');
  if (isLinkName(text)) return returnTo(context, base, requirePlace(base, text));
  const link = readLink(text === '-' ? userText(await context.readInput(), '-') : text);
  const name = placeNameOf(link);
  if (isOpened(base, name)) return returnTo(context, base, name);
  await requireConsent(context, link, options, drills);
  const warning = await openLink(context, link, drills);
  if (warning) context.err(localized(context, warning));
  if (activeLink(base) === name) {
    context.out('');
    printWrapped(context, ['Opened the link as {0}. All commands here use its cluster now.', name]);
    return printWayBack(context, name);
  }
  context.out('');
  return printWrapped(context, ['Return to your own work: {0}', suggested`kafka-lab ${link.kind} quit`]);
}

async function requireConsent(
  context: CliContext,
  link: Link,
  { yes }: OpenOptions,
  drills: DrillLinks,
): Promise<void> {
  const { summary, lines } = previewOf(link, context.packageFolder, userLanguage(context), drills);
  const translate = userTranslator(context);
  printWrapped(context, summary);
  for (const line of lines) context.out(`  ${translate(line)}`);
  if (yes) return context.flush();
  if (!context.isInteractive) throw new CliRefusal(['Nothing was run. To open the link, add --yes']);
  if (!(await confirm(context, ['Open the link?']))) throw new CliRefusal(['Nothing was run.']);
}

function returnTo(context: CliContext, base: string, name: string): void {
  setActiveLink(base, name);
  printWrapped(context, ['All commands here use {0} again, as you left it.', name]);
  printWayBack(context, name);
}

function printWayBack(context: CliContext, name: string): void {
  printWrapped(context, ['Return to your own work: {0}', 'kafka-lab open --back']);
  printWrapped(context, ['Come here again later: {0}', suggested`kafka-lab open ${name}`]);
}

function goBack(context: CliContext, base: string): void {
  const name = activeLink(base);
  if (name === undefined) return printWrapped(context, ['No link is open. Commands use your own work.']);
  setActiveLink(base, undefined);
  printWrapped(context, [
    'Commands use your own work again. Return to the link: {0}',
    suggested`kafka-lab open ${name}`,
  ]);
}

function listPlaces(context: CliContext, base: string): void {
  const activeName = activeLink(base);
  const names = openedLinkNames(base);
  printWrapped(
    context,
    activeName === undefined ? ['No link is open. Commands use your own work.'] : ['Commands use {0}.', activeName],
  );
  if (names.length > 0) printWrapped(context, ['Opened links: {0}', names.join(', ')]);
  if (activeName !== undefined) printWrapped(context, ['Return to your own work: {0}', 'kafka-lab open --back']);
}

function deletePlace(context: CliContext, base: string, name: string): void {
  removePlace(base, requirePlace(base, name));
  printWrapped(context, ['Deleted {0}', name]);
}

function requirePlace(base: string, name: string): string {
  if (openedLinkNames(base).includes(name)) return name;
  throw new CliRefusal(['There is no opened link {0}. See them with: {1}', name, fixedCommand`kafka-lab open`]);
}
