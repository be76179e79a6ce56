import type { Court, Output, Scene, Statement } from '../judge';
import { explainedReasons } from '../reasons';
import { status } from '../status/status';
import { exempt, pointers, titles } from './exempt';
import { fixJudges } from './fixes';
import { forecastJudges, rareJudges } from './forecasts';
import { linkJudges, noteJudges } from './notes';
import { obstacleJudges } from './obstacles';
import { overviewJudges } from './overviews';
import { partitionPageJudges } from './partitionPage';
import { retentionJudges } from './retention';
import { symptomJudges } from './symptoms';

const folder = 'features/advice/explain';
/** The other files there print the pages of a broker and of a group. */
const clusterFiles = ['broker', 'clusterNotes', 'clusterPage', 'displacedLeaders', 'topic', 'topicOrigin', 'topicPage'];

export const explain: Output = {
  sources: [
    `${folder}/answerPage.ts`,
    ...clusterFiles.map((name) => `${folder}/cluster/${name}.ts`),
    ...['partition', 'diagnosis', 'repairs'].map((name) => `${folder}/${name}/`),
  ],
  faultsOf,
  borrowed: { ...status.judges, ...status.borrowed, ...rareJudges, ...explainedReasons },
  exempt,
  judges: {
    ...{ ...linkJudges, ...noteJudges, ...symptomJudges, ...partitionPageJudges },
    ...{ ...overviewJudges, ...forecastJudges, ...fixJudges, ...retentionJudges, ...obstacleJudges },
  },
};

const linesWithoutClaim = new RegExp(
  `^(?:${[
    ...[...titles, ...pointers].map((kind) => kind.replaceAll('.', '\\.').replaceAll(/\{\d\}/g, '.+')),
    '\\w+:|Why|Also|If nobody acts',
    '\\w+-\\d+(?:, \\w+-\\d+)*(?:, and \\d+ more)?:?',
    // The drawing has a judge of its own in the report.
    'broker \\d+  .*',
    '\\| is the high watermark.*',
    // A topic's own settings.
    '[a-z.]+=\\S*(?: \\S+=\\S*)*(?: and \\d+ more)?',
    // The date, and the time with the cause, above events.
    '[\\d-]{10} UTC',
    '[\\d:]{8},\\d{3} .*',
  ].join('|')})$`,
);

/** A line that begins like this changes the partition that the next ones are about. */
const namesSubject =
  /^(?:Broker \d+ leads |For example |Why, in |A reassignment moves |The \w+ in |Group .*?of )?(\w+-\d+)\b/;

/** @param events the quotations of `kafka-lab events`. Like settings and commands, they are no sentences of the page */
function statementsIn(page: string, about: string, events: readonly string[]): readonly Statement[] {
  const lines = page
    .replace(/(?<=^Its own settings:\n)(?: .*\n)*/m, '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    // property/omissions tests the effects in the rows below "Also".
    .filter((line) => !/^\S+(?: partitions)? {2,}.* {2,}kafka-lab explain \S+$/.test(line));
  const statements: Statement[] = [];
  let [subject, commands] = [about, [] as readonly string[]];
  for (const [index, text] of lines.entries()) {
    if (!about.includes('-')) subject = namesSubject.exec(text)?.[1] ?? subject;
    if (/^(?:Fix|If nobody acts)/.test(text)) {
      const below = lines.slice(index + 1);
      commands = below
        .slice(
          0,
          [...below, ''].findIndex((line) => !line.startsWith('$ ')),
        )
        .map((line) => line.slice(2));
    }
    if (!text.startsWith('$ ') && !events.includes(text) && !linesWithoutClaim.test(text))
      statements.push({ text, subject, commands, about });
  }
  return statements;
}

/** Each page runs trials of its own, so the pages take turns. A play asks for one with the step `explain NAME`. */
const pages = ['', 'a-0', 'b', 'b-0', 'a'];

async function faultsOf(court: Court, scene: Scene): Promise<string[]> {
  const { now, command, typed } = scene;
  const about = /^kafka-lab explain ?(.*)/.exec(command)?.[1] ?? pages[typed.length % pages.length]!;
  const events = (await now.data('events --all')).map(
    ({ subject, what }) => `${subject}: ${what.replace('frozen', 'paused')}`,
  );
  if (about.startsWith('--line')) {
    // The title and the general text come from fixtures/explain.
    const page = (await now.shown(command))
      .replace(/^.*\n/, '')
      .replace(/^(?:This also fails now|In general:).*/ms, '');
    return court.faultsOf(statementsIn(page, '', events), scene);
  }
  if (about !== '' && !now.allPartitions.some(({ name, topic }) => [name, topic].includes(about))) return [];
  const faults: string[] = [];
  // The whole page has the sentences of the short one, but for another partition if a loss comes first.
  for (const option of command.startsWith('kafka-lab explain') ? ['--all', ''] : ['--all']) {
    const page = await now.shown(`kafka-lab explain ${about} ${option}`);
    faults.push(...(await court.faultsOf(statementsIn(page, about, events), scene)));
  }
  return faults;
}
