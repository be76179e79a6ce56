import { concatBytes, toText } from '../../../base/bytes';
import { bytesOfContent } from '../../../base/content';
import type { Message, Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { escapeControls } from '../../../base/text/visible';
import type { Stretch } from '../../../storage/sessions/stretches';
import { parseProjectText } from '../../otherClusters/compose/plannedProject';
import { inLanguage } from '../labs/catalog/labCatalog';
import { labOfLink } from './labLinks';
import type { DrillLinks, Link, LinkPlan } from './link';

/** What the user reads before a link runs. Its texts have no control characters. */
export interface Preview {
  readonly summary: Message;
  readonly lines: readonly Phrase[];
}

/** A long input must not push the commands off the screen. */
const maxInputLines = 10;
const maxInputColumns = 200;

/** @throws CliRefusal if this release does not have the link's lab or drill */
export function previewOf(link: Link, packageFolder: string, language: string, drills: DrillLinks): Preview {
  if (link.kind === 'lab') {
    const { title } = inLanguage(labOfLink(packageFolder, link), language).frontMatter;
    return { summary: ['The link starts the built-in lab "{0}".', title], lines: [] };
  }
  if (link.kind === 'drill') {
    drills.numberOfDrill(packageFolder, link);
    return {
      summary: ['The link starts the built-in drill with seed {0}, level {1}.', link.seed, link.level],
      lines: [],
    };
  }
  const commands = new Map<number, Stretch[]>();
  for (const [index, stretch] of link.steps.entries()) {
    if (stretch.of === undefined) commands.set(index, [stretch]);
    else commands.get(stretch.of)!.push(stretch);
  }
  return {
    summary: ['The link runs these simulated commands on a new cluster. Your own work stays as it is.'],
    lines: [commandLine(initWords(link.plan)), ...[...commands.values()].flatMap(linesOfCommand)],
  };
}

/** The command that makes such a cluster. The plan's own `words` could say something else. */
function initWords(plan: LinkPlan): readonly string[] {
  const words = ['kafka-lab', 'init', '--profile', plan.profile, '--seed', plan.seed, '--clock', plan.clock];
  const project = parseProjectText(plan.compose ?? '');
  if (project) words.push('--compose', project.file);
  else words.push(...(plan.brokers === 0 ? ['--empty'] : ['--brokers', String(plan.brokers)]));
  if (plan.firstId !== undefined) words.push('--first-id', String(plan.firstId));
  if (plan.controllers > 0) words.push('--controllers', String(plan.controllers));
  if (plan.combined) words.push('--combined');
  if (plan.dynamicQuorum) words.push('--dynamic-quorum');
  if (plan.timeZone !== undefined && plan.timeZone !== 'UTC') words.push('--time-zone', plan.timeZone);
  if (plan.hostNames?.length) words.push('--host-name', ...plan.hostNames);
  for (const [name, value] of Object.entries(plan.brokerConfigs)) words.push('--broker-config', `${name}=${value}`);
  return words;
}

function commandLine(words: readonly string[]): string {
  return `$ ${escapeControls(shellText(words))}`;
}

function linesOfCommand(stretches: readonly Stretch[]): readonly Phrase[] {
  const { words = [], from } = stretches[0]!;
  const input = concatBytes(stretches.map((stretch) => bytesOfContent(stretch.input ?? '')));
  const lines = [commandLine(from === undefined ? words : [`KAFKA_LAB_FROM=${from}`, ...words]), ...quoted(input, '<')];
  for (const { files = {} } of stretches) {
    for (const [path, content] of Object.entries(files)) {
      lines.push(['  The file {0}:', escapeControls(path)], ...quoted(bytesOfContent(content), '|'));
    }
  }
  return lines;
}

function quoted(bytes: Uint8Array, mark: string): readonly Phrase[] {
  if (bytes.length === 0) return [];
  const all = toText(bytes).replace(/\n$/, '').split('\n');
  const lines = all.slice(0, maxInputLines).map((line): Phrase => {
    const shown = line.length > maxInputColumns ? `${line.slice(0, maxInputColumns)}...` : line;
    return `  ${mark} ${escapeControls(shown)}`;
  });
  if (all.length > maxInputLines) lines.push(['  More lines: {0}', all.length - maxInputLines]);
  return lines;
}
