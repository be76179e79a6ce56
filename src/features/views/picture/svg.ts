import type { Translator } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import { escapeControls } from '../../../base/text/visible';
import { causePhrase } from '../../../sim/story/causeText';
import type { Period, Timeline } from './timeline';

/** Sizes in units of the picture's view box. */
const width = 1600;
const margin = 30;
const labelWidth = 190;
const laneHeight = 26;
/** The vertical space between two partitions. */
const gap = 22;
const headerHeight = 60;
const lineHeight = 30;
/** Characters of a cause that fit on a line. */
const maxCauseLength = 110;
/** Distance from the top of a lane to the baseline of its text. */
const baseline = 19;
/** A narrower bar has no room for the word "leader". */
const minLabelledBarWidth = 70;

/**
 * The colours of the bars. Do not change this text: kafka-lab overwrites an existing picture only if the file contains
 * it. It serves as the marker because it is the same in every language.
 */
export const svgMarker = '.lead{fill:#2a74c9}.sync{fill:#a9c9ee}.out{fill:#e4e1d8}.off{fill:#f3b9c2}';

/**
 * The classes of bars: `lead` is a leader, `sync` a follower in the ISR, `out` a follower outside the ISR, and `off` a
 * leader that does not answer. `on` is the text on a bar, and `moment` is a vertical line.
 */
const style =
  'text{font:20px system-ui,"Noto Sans",sans-serif;fill:#1b2130}.small{font-size:16px;fill:#5f6779}' +
  '.name{font-weight:700}.on{fill:#fff;font-size:17px}.moment{stroke:#c9c6ba}' +
  svgMarker;

/**
 * Draws leaders and ISRs over time as an SVG picture for slides. Each replica has a horizontal lane, which is thick and
 * dark while the replica leads. A moment is a change of a leader, an ISR or a broker's process. Moments are evenly
 * spaced, because a cluster's clock can jump by hours. A numbered list below the lanes gives their times and causes.
 */
export function timelineSvg({ moments, partitions }: Timeline, translate: Translator): string {
  const momentWidth = (width - 2 * margin - labelWidth) / Math.max(1, moments.length);
  const x = (momentIndex: number) => margin + labelWidth + momentIndex * momentWidth;
  const parts: string[] = [];
  let y = headerHeight;
  for (const [name, wholePeriods] of partitions) {
    const periods = wholePeriods.flatMap((period) => splitAtSilence(period, moments));
    const replicas = [...new Set(periods.flatMap((each) => each.replicas))].sort((one, other) => one - other);
    parts.push(text(margin, y + baseline, name, 'name'));
    for (const broker of replicas) {
      parts.push(text(margin + labelWidth - 14, y + baseline, String(broker), 'small', 'end'));
      for (const [at, period] of periods.entries()) {
        const label = periods[at - 1]?.leader === period.leader ? undefined : translate(['leader']);
        parts.push(bar(period, broker, x(period.from), x(period.to), y, label));
      }
      y += laneHeight;
    }
    y += gap;
  }
  const bottom = y;
  const momentMarks = moments.map((_, at) => {
    const verticalLine = `<path class="moment" d="M${round(x(at))} ${headerHeight - 12}V${bottom - gap + 6}"/>`;
    return verticalLine + text(x(at) + 3, headerHeight - 18, String(at + 1), 'small');
  });
  y += lineHeight;
  for (const [at, { timeMs, cause }] of moments.entries()) {
    const why = translate(causePhrase(cause));
    const characters = [...why];
    const shown = characters.length > maxCauseLength ? `${characters.slice(0, maxCauseLength).join('')}...` : why;
    parts.push(text(margin, y, `${at + 1}`, 'name'), text(margin + 45, y, `${timeText(timeMs)}  ${shown}`));
    y += lineHeight;
  }
  const legend = translate([
    'Dark: leader. Light: in the ISR. Grey: not in the ISR. Red: a leader that does not answer.',
  ]);
  parts.push(text(margin, y, legend, 'small'));
  y += lineHeight;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${y}" role="img">` +
    `<title>${translate(['Leaders and ISRs over time'])}</title><style>${style}</style>` +
    `<rect width="${width}" height="${y}" fill="#fff"/>` +
    `${momentMarks.join('')}${parts.join('')}</svg>\n`
  );
}

/** A dead or frozen leader keeps its role until the controller notices. The picture draws that time as offline. */
function splitAtSilence(period: Period, moments: Timeline['moments']): readonly Period[] {
  const parts: Period[] = [];
  for (let at = period.from; at < period.to; at++) {
    const leader = moments[at]!.brokers.find(({ id }) => id === period.leader);
    const offline = period.offline || leader?.process !== 'running';
    const from = parts.at(-1)?.offline === offline ? parts.pop()!.from : at;
    parts.push({ ...period, offline, from, to: at + 1 });
  }
  return parts;
}

function bar(
  { leader, isr, replicas, offline }: Period,
  broker: number,
  from: number,
  to: number,
  y: number,
  label: string | undefined,
): string {
  if (!replicas.includes(broker)) return '';
  const leads = leader === broker;
  const leaderClass = offline ? 'off' : 'lead';
  const followerClass = isr.includes(broker) ? 'sync' : 'out';
  const cssClass = leads ? leaderClass : followerClass;
  const [top, height] = leads ? [2, 22] : [8, 10];
  const geometry = `x="${round(from)}" y="${y + top}" width="${round(to - from)}" height="${height}"`;
  const rect = `<rect class="${cssClass}" ${geometry}/>`;
  return leads && label && to - from > minLabelledBarWidth ? rect + text(from + 8, y + baseline, label, 'on') : rect;
}

/** Besides control characters, XML forbids these two, and half of a surrogate pair. */
const notInXml = /[\ufffe\uffff\p{Surrogate}]/gu;

function text(x: number, y: number, content: string, cssClass = '', anchor = 'start'): string {
  const escaped = escapeControls(content)
    .replace(notInXml, (character) => `\\u${character.charCodeAt(0).toString(16)}`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(']]>', ']]&gt;');
  return `<text x="${round(x)}" y="${y}" class="${cssClass}" text-anchor="${anchor}">${escaped}</text>`;
}

function round(value: number): string {
  return String(Math.round(value * 10) / 10);
}
