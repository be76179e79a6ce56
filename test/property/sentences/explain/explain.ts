import type { Court, Output, Scene, Statement } from '../judge';
import { status } from '../status/status';
import { exempt, pointers, titles } from './exempt';
import { fixJudges } from './fixes';
import { forecastJudges } from './forecasts';
import { linkJudges, noteJudges } from './notes';
import { overviewJudges } from './overviews';
import { partitionPageJudges } from './partitionPage';
import { retentionJudges } from './retention';
import { symptomJudges } from './symptoms';

const folder = 'features/advice/explain';
/** The other files there print the pages of a broker and of a group. */
const clusterFiles = [
  'broker',
  'clusterNotes',
  'clusterPage',
  'displacedLeaders',
  'problemList',
  'topic',
  'topicOrigin',
  'topicPage',
];

export const explain: Output = {
  sources: [
    ...clusterFiles.map((name) => `${folder}/cluster/${name}.ts`),
    ...['partition', 'diagnosis', 'repairs'].map((name) => `${folder}/${name}/`),
  ],
  faultsOf,
  borrowed: status.judges,
  exempt,
  judges: {
    ...{ ...linkJudges, ...noteJudges, ...symptomJudges, ...partitionPageJudges },
    ...{ ...overviewJudges, ...forecastJudges, ...fixJudges, ...retentionJudges },
  },
};

const linesWithoutClaim = new RegExp(
  `^(?:${[
    ...[...titles, ...pointers].map((kind) => kind.replaceAll('.', '\\.').replaceAll(/\{\d\}/g, '.+')),
    '\\w+:',
    '\\w+-\\d+(?:, \\w+-\\d+)*(?:, and \\d+ more)?:?',
    // The date, and the time with the cause, above events.
    '[\\d-]{10} UTC',
    '[\\d:]{8},\\d{3} .*',
  ].join('|')})$`,
);

/** A line that begins like this changes the partition that the next ones are about. */
const namesSubject =
  /^(?:Broker \d+ leads |The cause for |Writes to |The ISR of |(?:The leader|Group) .*? of )?(\w+-\d+)\b/;

/** @param events the quotations of `kafka-lab events`. Like settings and commands, they are no sentences of the page */
function statementsIn(page: string, about: string, events: readonly string[]): readonly Statement[] {
  const lines = page
    .replace(/(?<=^Its own settings:\n)(?: .*\n)*/m, '')
    .split('\n')
    .map((line) => line.trim());
  const statements: Statement[] = [];
  let [subject, commands] = [about, [] as readonly string[]];
  for (const [index, text] of lines.entries()) {
    if (!about.includes('-')) subject = namesSubject.exec(text)?.[1] ?? subject;
    if (/^(?:It ends by itself|You can wait|Without a command)/.test(text)) commands = [];
    if (text.startsWith('$ ')) commands = [...(lines[index - 1]!.startsWith('$ ') ? commands : []), text.slice(2)];
    else if (!events.includes(text) && !linesWithoutClaim.test(text)) statements.push({ text, subject, commands });
  }
  return statements;
}

/** Each page runs trials of its own, so the pages take turns. A play asks for one with the step `explain NAME`. */
const pages = ['', 'a-0', 'b', 'b-0', 'a'];

async function faultsOf(court: Court, scene: Scene): Promise<string[]> {
  const { now, command, typed } = scene;
  const about = /^kafka-lab explain ?(.*)/.exec(command)?.[1] ?? pages[typed.length % pages.length]!;
  if (about !== '' && !now.allPartitions.some(({ name, topic }) => [name, topic].includes(about))) return [];
  const page = await now.shown(`kafka-lab explain ${about}`);
  const events = (await now.data('events --all')).map(({ subject, what }) => `${subject}: ${what}`);
  return court.faultsOf(statementsIn(page, about, events), scene);
}
