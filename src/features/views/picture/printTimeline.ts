import type { Translator } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { absolutePath } from '../../../host/process/commandState';
import { LogTail } from '../../../sim/nodeLogs/logTail';
import { writeOutput } from '../../common/command/arguments/outputFile';
import { optionalSelection, type SelectionOptions } from '../../common/command/arguments/selection';
import type { CliContext } from '../../common/command/context';
import { userLanguage } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { timelineOf } from './timeline';
import { timelineScreen } from './timelineScreen';

export interface TimelineOptions extends SelectionOptions {
  readonly all?: boolean;
  readonly svg?: string;
  readonly html?: string;
}

/** `kafka-lab timeline` */
export async function printTimeline(context: CliContext, options: TimelineOptions): Promise<void> {
  const { all = false, svg, html } = options;
  const canvas = await terminalCanvas(context);
  const { translate } = canvas;
  const session = context.open();
  const selection = session.read((view) => optionalSelection(view, options));
  const partition = selection?.partition?.partition;
  const timeline = () =>
    session.read((view) => timelineOf(view, { partition, ...(selection && { hasTopic: selection.matches }) }));
  if (svg !== undefined) {
    const { timelineSvg, svgMarker } = await import('./svg');
    write(translate, context, svg, timelineSvg(timeline(), translate), svgMarker);
  }
  if (html !== undefined) {
    const [{ Film }, { filmPage, pageTitle }] = await Promise.all([import('./film'), import('./pageText')]);
    currentHost().processes.limitHeapGrowth(50);
    const film = new Film(selection?.matches, translate, new LogTail(context.packageFolder), partition);
    const page = session.read((view) => filmPage(context.packageFolder, film.allParts(view), userLanguage(context)));
    film.close();
    write(translate, context, html, page, pageTitle);
  }
  if (svg !== undefined || html !== undefined) return;
  for (const line of timelineScreen(context, timeline(), canvas, all)) context.out(line);
}

/**
 * Writes a file and prints its path.
 * @param marker text that identifies the files of this command. An existing file is replaced only if it has this text
 * or is empty
 * @throws CliRefusal if the file may not be replaced, and ClusterFileError
 */
function write(
  translate: Translator,
  context: CliContext,
  path: string,
  text: string | Uint8Array,
  marker: string,
): void {
  writeOutput(context, path, text, marker);
  context.out(translate(['Wrote {0}', absolutePath(path)]));
}
