import { timeText } from '../../text/timeText';
import type { Stretch, Timeline } from './timeline';

/** Sizes in units of the picture's view box. A slide is 1600 wide. */
const width = 1600;
const margin = 30;
const names = 190;
const lane = 26;
const gap = 22;
const head = 60;
const line = 30;
/** Characters of a cause that fit on a line. */
const causeLetters = 110;

const style =
  'text{font:20px system-ui,"Noto Sans",sans-serif;fill:#1b2130}.small{font-size:16px;fill:#5f6779}' +
  '.name{font-weight:700}.on{fill:#fff;font-size:17px}.moment{stroke:#c9c6ba}' +
  '.lead{fill:#2a74c9}.sync{fill:#a9c9ee}.out{fill:#e4e1d8}.off{fill:#f3b9c2}';

/**
 * Draws leaders and ISRs over time for slides. Each replica has a lane, which is thick and dark while it leads. Moments
 * have equal distances, because a cluster's time jumps. The text below explains each moment.
 */
export function timelineSvg({ moments, partitions }: Timeline): string {
  const step = (width - 2 * margin - names) / Math.max(1, moments.length);
  const x = (moment: number) => margin + names + moment * step;
  const parts: string[] = [];
  let y = head;
  for (const [name, stretches] of partitions) {
    const replicas = [...new Set(stretches.flatMap((each) => each.replicas))].sort((one, other) => one - other);
    parts.push(text(margin, y + 19, name, 'name'));
    for (const broker of replicas) {
      parts.push(text(margin + names - 14, y + 19, String(broker), 'small', 'end'));
      for (const [at, stretch] of stretches.entries()) {
        const isNew = stretches[at - 1]?.leader !== stretch.leader;
        parts.push(bar(stretch, broker, x(stretch.from), x(stretch.to), y, isNew));
      }
      y += lane;
    }
    y += gap;
  }
  const foot = y;
  const numbers = moments.map((_, at) => {
    const rule = `<path class="moment" d="M${round(x(at))} ${head - 12}V${foot - gap + 6}"/>`;
    return rule + text(x(at) + 3, head - 18, String(at + 1), 'small');
  });
  y += line;
  for (const [at, { timeMs, why }] of moments.entries()) {
    const cause = why.length > causeLetters ? `${why.slice(0, causeLetters)}...` : why;
    parts.push(text(margin, y, `${at + 1}`, 'name'), text(margin + 45, y, `${timeText(timeMs)}  ${cause}`));
    y += line;
  }
  parts.push(
    text(margin, y, 'Dark: leads. Light: in sync. Grey: out of sync. Red: leads, and nobody reaches it.', 'small'),
  );
  y += line;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${y}" role="img">` +
    `<title>Leaders and ISRs over time</title><style>${style}</style>` +
    `<rect width="${width}" height="${y}" fill="#fff"/>` +
    `${numbers.join('')}${parts.join('')}</svg>\n`
  );
}

function bar(
  { leader, isr, replicas, offline }: Stretch,
  broker: number,
  from: number,
  to: number,
  y: number,
  isNamed: boolean,
): string {
  if (!replicas.includes(broker)) return '';
  const leads = leader === broker;
  const look = leads ? (offline ? 'off' : 'lead') : isr.includes(broker) ? 'sync' : 'out';
  const [top, height] = leads ? [2, 22] : [8, 10];
  const place = `x="${round(from)}" y="${y + top}" width="${round(to - from)}" height="${height}"`;
  const rect = `<rect class="${look}" ${place}/>`;
  return leads && isNamed && to - from > 70 ? rect + text(from + 8, y + 19, 'leader', 'on') : rect;
}

function text(x: number, y: number, words: string, look = '', anchor = 'start'): string {
  const safe = words.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<text x="${round(x)}" y="${y}" class="${look}" text-anchor="${anchor}">${safe}</text>`;
}

function round(value: number): string {
  return String(Math.round(value * 10) / 10);
}
