import { fixedCommand, type Message, type Translator } from '../../../base/text/phrase';
import { suggested } from '../../common/command/hints/suggestedCommand';
import type { ListedLab } from '../labs/catalog/listedLab';
import { anyDrill, type CoursePlan, firstDrillOffer, nameOf, progressSentences } from './coursePlan';

/** What a learner can do after the labs with these ids. */
const abilities: readonly (readonly [ability: Message, labIds: readonly string[]])[] = [
  [['read the leaders and ISRs of a topic, and write and read its records'], ['a-topic', 'partitions-and-keys']],
  [['tell a slow broker from a stopped one, and give leadership back'], ['it-comes-back', 'falling-behind']],
  [['end an outage, and say what an unclean election would lose'], ['the-last-one']],
  [['change a setting, and choose acks and min.insync.replicas'], ['acks', 'settings']],
  [['restart the brokers in turn while a producer writes'], ['rolling-restart']],
];

/** The Markdown for the end of the core path. With the next offer, it fits a screen of 80 x 24. */
export function summaryOf(plan: CoursePlan, translate: Translator): string {
  const core = plan.labs.filter(({ lab }) => lab.isCore);
  const isDone = (id: string) => core.some(({ lab, state }) => lab.front.id === id && state === 'done');
  const learned = abilities.filter(([, labIds]) => labIds.every(isDone)).map(([ability]) => ability);
  const section = (title: Message, items: readonly Message[]) =>
    items.length === 0 ? [] : [`**${translate(title)}**`, ...items.map((item) => `- ${translate(item)}`)];
  return [
    `## ${translate(endOfCorePath(plan) ?? progressSentences(plan)[0]!)}`,
    ...section(['You can now:'], learned),
    ...section(['You have missed:'], missed(plan, core)),
    ...section(['Where to go on:'], waysOn(plan)),
  ]
    .join('\n')
    .replaceAll('\n**', '\n\n**');
}

/** Undefined while a core lab is open. */
export function endOfCorePath({ progress }: CoursePlan): Message | undefined {
  if (!progress.isAtEndOfCorePath) return undefined;
  if (progress.coreLabsDone === progress.coreLabs) return ['You have finished the core path.'];
  return ['You are at the end of the core path, but you skipped labs.'];
}

function missed({ progress }: CoursePlan, core: readonly ListedLab[]): readonly Message[] {
  const withSkips = core.filter(({ outcome }) => outcome !== undefined && outcome.stepsSkipped > 0).map(nameOf);
  const wrongAnswers = core.flatMap((each) => each.progress?.review ?? []).filter((card) => card.rightInARow === 0);
  const lines: Message[] = [];
  if (withSkips.length > 0) {
    const again = suggested`kafka-lab lab start ${withSkips[0]!} --again`;
    lines.push(['Labs with skipped steps: {0}. Repeat one: `{1}`', withSkips.join(', '), again]);
  }
  if (wrongAnswers.length > 0)
    lines.push(['Wrong answers: {0}. Review them: `{1}`', wrongAnswers.length, fixedCommand`kafka-lab lab review`]);
  if (progress.exercisesUnplayed > 0)
    lines.push([
      'Exercises not played: {0}. Choose them in `{1}`',
      progress.exercisesUnplayed,
      fixedCommand`kafka-lab learn --menu`,
    ]);
  return lines;
}

function waysOn({ progress }: CoursePlan): readonly Message[] {
  const drill = progress.drillsFinished === 0 ? firstDrillOffer.command : anyDrill.command;
  return [
    [
      '{0} {1}',
      ['A real cluster has no `kafka-lab` and no undo.'],
      ['Use `kafka-server-stop`, `kafka-server-start`, `kafka-console-producer` and the logs there.'],
    ],
    ['One page to take to work: `{0}`', fixedCommand`kafka-lab learn --real-cluster`],
    ['An incident with a hidden cause: `{0}`', drill],
    ['The other labs: `{0}`', fixedCommand`kafka-lab lab list`],
  ];
}
