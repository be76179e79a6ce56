import type { Translator } from '../../../base/text/phrase';
import { absolutePath } from '../../../host/process/commandState';
import { LogTail } from '../../../sim/nodeLogs/logTail';
import { writeOutput } from '../../common/command/arguments/outputFile';
import { optionalSelection, type SelectionOptions } from '../../common/command/arguments/selection';
import type { CliContext } from '../../common/command/context';
import { userLanguage } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { timelineScreen } from './timelineScreen';

export interface TimelineOptions extends SelectionOptions {
  readonly all?: boolean;
  readonly svg?: string;
  readonly html?: string;
}

/** `kafka-lab timeline` */
export async function printTimeline(context: CliContext, options: TimelineOptions): Promise<void> {
  const { all = false, svg, html } = options;
  const [{ Film }, { timelineOf }] = await Promise.all([import('./film'), import('./timeline')]);
  const canvas = await terminalCanvas(context);
  const wholeFilm = context.open().read((view) => {
    const selection = optionalSelection(view, options);
    // A film has the cluster's state after each command or timer. Only the web page shows the nodes' log lines.
    const logs = html === undefined ? undefined : new LogTail(context.packageFolder);
    const film = new Film(selection?.matches, canvas.translate, logs, selection?.partition?.partition);
    const frames = film.framesSinceLastCall(view);
    film.close();
    return frames;
  });
  const timeline = timelineOf(wholeFilm);
  if (svg !== undefined) {
    const { timelineSvg, svgMarker } = await import('./svg');
    write(canvas.translate, context, svg, timelineSvg(timeline, canvas.translate), svgMarker);
  }
  if (html !== undefined) {
    const { filmPage } = await import('./pageText');
    const page = filmPage(context.packageFolder, [wholeFilm], userLanguage(context));
    write(canvas.translate, context, html, page, /* marker */ /<title>.*?<\/title>/.exec(page)![0]);
  }
  if (svg !== undefined || html !== undefined) return;
  for (const line of timelineScreen(context, timeline, canvas, all)) context.out(line);
}

/**
 * Writes a file and prints its path.
 * @param marker text that identifies the files of this command. An existing file is replaced only if it has this text
 * or is empty
 * @throws CliRefusal if the file may not be replaced, and ClusterFileError
 */
function write(translate: Translator, context: CliContext, path: string, text: string, marker: string): void {
  writeOutput(context, path, text, marker);
  context.out(translate(['Wrote {0}', absolutePath(path)]));
}
