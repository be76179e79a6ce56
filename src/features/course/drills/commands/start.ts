import type { ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { printEnvelope } from '../../../../base/text/envelope';
import { fixedCommand, type Message, type ReplacedSentences, withSentences } from '../../../../base/text/phrase';
import { fileSystem } from '../../../../host/host';
import { absolutePath } from '../../../../host/process/commandState';
import { activeLab, setActiveLab } from '../../../../storage/locations/clusterPaths';
import { drillLabId, isDrillRunning, runningDrillFile } from '../../../../storage/locations/drillFolder';
import { activityIn } from '../../../common/activity/current';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { hintAtWayBack } from '../../../common/command/hints/clusterSwitch';
import { usesWindowsShell } from '../../../common/command/hints/shownCommands';
import { localized, userLanguage } from '../../../common/command/language';
import { isBesideGuide } from '../../../common/command/printing/guide';
import type { FormatOption } from '../../../common/command/printing/output';
import { keepIfDamaged } from '../../labs/attempt/damagedFiles';
import { DrillCatalog, type DrillFile } from '../format/catalog';
import { firstDrill } from '../format/firstDrill';
import { randomSeed, seedOfNewDrill } from '../incident/newSeed';
import { maxLevel } from '../incident/scenario';
import { commandCostMs, repairCostMs } from '../playing/play';
import { type DrillRecord, endDrill, RunningDrill, storedDrill } from '../playing/runningDrill';
import { resultIdOf } from '../scoring/resultId';
import { pastResults } from '../scoring/results';
import { neutralCommand, type Story } from '../scoring/story';
import { listDrills } from './list';
import { DrillPrinter, minutesText } from './printer';

export interface StartOptions extends FormatOption {
  readonly seed?: number;
  readonly level: number;
  readonly lang?: string;
}

/**
 * `kafka-lab drill start`
 * @param name a number of `drill list`, a drill's file, or a folder with drills
 */
export async function startDrill(context: CliContext, name: string | undefined, options: StartOptions): Promise<void> {
  if (isDrillRunning())
    throw new CliRefusal([
      'A drill is running. End it first: {0}, or {1}',
      fixedCommand`kafka-lab drill finish`,
      fixedCommand`kafka-lab drill quit`,
    ]);
  const { level, lang: language = userLanguage(context) } = options;
  const { catalog, file: named } = findDrills(context, name);
  const seed = options.seed ?? (named ? randomSeed() : seedOfNewDrill(catalog, level, pastResults(context)));
  const file = named ?? catalog.choose(seed, level);
  if (!file) throw new CliRefusal(['{0} has no drill for level {1}', catalog.folder, level]);
  // A learner who recognizes a random drill by its story would know the cause.
  const resultId = resultIdOf(context.packageFolder, file);
  const tellsStory = named !== undefined || !pastResults(context).some(({ id }) => id === resultId);
  const isFirst = catalog.isBundled && named?.name === firstDrill.name && level === 1 && !pastResults(context).length;
  const drill = await RunningDrill.begin(context, catalog, file, { seed, level, language, tellsStory, isFirst });
  return printBriefing(context, drill, options);
}

function findDrills(context: CliContext, name: string | undefined): { catalog: DrillCatalog; file?: DrillFile } {
  const { packageFolder } = context;
  if (name !== undefined && /\.md$/i.test(name) && fileSystem().exists(absolutePath(name)))
    return DrillCatalog.ofFile(packageFolder, name);
  const catalog = new DrillCatalog(packageFolder);
  if (name === undefined) return { catalog };
  const file = catalog.find(name);
  if (file) return { catalog, file };
  if (isFolder(name)) return { catalog: new DrillCatalog(packageFolder, name) };
  throw new CliRefusal(['There is no drill {0}. See the drills: {1}', name, fixedCommand`kafka-lab drill list`]);
}

function isFolder(path: string): boolean {
  return (
    path !== '' && fileSystem().exists(absolutePath(path)) && fileSystem().status(absolutePath(path)).isDirectory()
  );
}

type CommandRow = readonly [command: string, purpose: Message];

const openCommands: readonly CommandRow[] = [
  ['kafka-topics, kafka-configs, ...', ["all of Kafka's tools"]],
  ['kafka-lab metrics, kafka-lab log ID', ['metrics and log files']],
  ['kafka-lab broker ..., controller ...', ['list, config, stop, kill and start nodes']],
  ['kafka-lab clock advance 2m', ['wait']],
  ['kafka-lab drill apps [NAME]', ['the producers and consumers, with their logs']],
  ['kafka-lab drill app stop|start NAME', ['stop or start one of them']],
  ['kafka-lab drill repair disk ID', ['have a slow, full or failed disk repaired']],
  ['kafka-lab drill repair link ID PEER', ['have a cut or slow link repaired']],
  ['kafka-lab drill causes', ['the possible causes']],
  ['kafka-lab drill diagnose CAUSE:WHERE', ['name the cause, and the node, topic or group']],
];
const hintRow: CommandRow = ['kafka-lab drill hint', ['a hint. Also: {0}', fixedCommand`kafka-lab explain WORD`]];
const endOfDrill: CommandRow = ['kafka-lab drill finish', ['get the score and the debriefing']];
const endInExam: CommandRow = ['kafka-lab exam next', ['end the drill, and go on with the exam']];

/** What the learner knows about a running drill, besides its alert. */
export interface Briefing {
  readonly story: Story;
  readonly profile: ProfileId;
  readonly bootstrapServers: string;
  readonly elapsedMs: number;
  readonly levelNote: Message | undefined;
  /** What the score demands in every drill. */
  readonly goal: Message;
  readonly commands: readonly CommandRow[];
  readonly rules: readonly Message[];
  /** Only the page shows it. */
  readonly hint: Message;
}

const levelNotes: Readonly<Record<number, Message>> = {
  2: ['At this level, not everything that looks wrong is the cause.'],
  [maxLevel]: ['At this level, there are two faults. Name and repair both.'],
};

const firstDrillNote: Message = [
  'You know the cause from the core path. The choices: {0}',
  fixedCommand`kafka-lab drill causes`,
];
/** The hints use these commands, and no core lab shows them. */
const newCommandsNote: Message = [
  "Besides Kafka's tools, you have: {0}, kafka-lab log ID",
  fixedCommand`kafka-lab broker list`,
];

/** Reading the briefing costs the learner no time. */
export function briefingOf({ record, play }: RunningDrill): Briefing {
  const { profile, nowMs } = play.read((view) => ({ profile: view.profile.id, nowMs: view.nowMs }));
  const addresses = play.read((view) =>
    view
      .nodes()
      .filter(({ role }) => role !== 'controller')
      .map(({ host, port }) => `${host}:${port}`),
  );
  return {
    story: record.story ?? { command: neutralCommand },
    profile,
    // A repeated address would show that a broker has come back with another id.
    bootstrapServers: [...new Set(addresses)].join(),
    elapsedMs: nowMs - record.alertMs,
    levelNote: record.isFirst ? firstDrillNote : levelNotes[record.level],
    goal: [
      'To pass, name and remove the cause, so that all applications work. {0}',
      ['Do not make the cluster less safe. No record may be lost or processed twice.'],
    ],
    commands: [...openCommands, ...(record.exam === undefined ? [hintRow, endOfDrill] : [endInExam])],
    rules: [
      ['PEER is the id of a node, or controllers, zookeeper or clients.'],
      ['In WHERE, write a link or several nodes with commas, such as cut-link:2,3.'],
      // The command is for the short form of this rule.
      ['Other commands are closed until the end.', fixedCommand`kafka-lab broker start ID --broker-config NAME=VALUE`],
      ['A command costs {0} s of cluster time, and a repair {1} s.', commandCostMs / 1000, repairCostMs / 1000],
    ],
    hint: [
      'broker config only shows settings. To change one: {0}',
      fixedCommand`kafka-lab broker start ID --broker-config NAME=VALUE`,
    ],
  };
}

/** The heading of a drill outside an exam. */
export function drillTitle({ seed, level }: DrillRecord, name: string | undefined): Message {
  if (name === undefined) return ['Drill with seed {0}, level {1}', seed, level];
  return ['Drill "{0}" (seed {1}, level {2})', name, seed, level];
}

/** Prints the alert of a running drill, and what the learner can do. */
export async function printBriefing(
  context: CliContext,
  drill: RunningDrill,
  { format, listsCommands }: FormatOption & { readonly listsCommands?: boolean },
): Promise<void> {
  const { seed, level, language, alert, state } = drill.record;
  const briefing = briefingOf(drill);
  const { story, profile, bootstrapServers, elapsedMs } = briefing;
  if (format === 'json') {
    const { diagnoses } = state;
    return printEnvelope(context.print, 'drill', {
      seed,
      level,
      profile,
      bootstrapServers,
      alert,
      elapsedMs,
      diagnoses,
      story,
    });
  }
  const printer = await DrillPrinter.create(context, language);
  // With the seed, a learner could play an exam's drill alone and read its debriefing.
  if (drill.record.exam === undefined) {
    const title = drillTitle(drill.record, story.name);
    printer.lines(printer.paint.heading(printer.translate(title)));
  }
  if (!isBesideGuide(context)) return (listsCommands ? printCommands : printStory)(printer, drill.record, briefing);
  if (drill.record.exam === undefined) printer.lines('');
  printer.lines(['The guide shows the alert.']);
}

/** With these sentences, each open command and each rule fits one row of 80 columns. */
const shortSentences: ReplacedSentences = {
  'the producers and consumers, with their logs': 'the applications, with their logs',
  'have a slow, full or failed disk repaired': 'have a disk repaired',
  'name the cause, and the node, topic or group': 'name the cause and its place',
  'Other commands are closed until the end.': 'To change a setting: {0}',
};

/** The first screen has no syntax but the command to begin with. */
function printStory(printer: DrillPrinter, { alert, exam, level }: DrillRecord, briefing: Briefing): void {
  const { story, profile, bootstrapServers, levelNote, goal } = briefing;
  if (exam === undefined) printer.lines('');
  printer.markdown(story.text ? `${story.text}\n\n${alert}` : alert);
  printer.lines('');
  if (levelNote) printer.prose(levelNote);
  printer.markdown(printer.translate(goal));
  if (level === 1) printer.lines(newCommandsNote);
  printer.lines('', `Kafka ${profiles[profile].kafkaVersion}: --bootstrap-server ${bootstrapServers}`);
  printer.lines(['Commands now use the cluster of this drill. Begin with this command:']);
  printer.commands([story.command]);
  printer.lines('', ['How to repair, name the cause and finish: {0}', fixedCommand`kafka-lab drill`]);
  if (exam === undefined) printer.lines(['A hint costs no points: {0}', fixedCommand`kafka-lab drill hint`]);
}

/** If the alert is long, the lines that matter least give way. */
function printCommands(printer: DrillPrinter, { alert, level }: DrillRecord, briefing: Briefing): void {
  const { profile, bootstrapServers, elapsedMs, commands, rules, goal } = briefing;
  const short = (message: Message) => printer.translate(withSentences(message, shortSentences));
  const page = (ruleCount: number, hasGoal: boolean) =>
    printer.linesOf(() => {
      for (const [command, purpose] of commands) printer.lines(`  ${command.padEnd(38)}${short(purpose)}`);
      printer.lines(...rules.slice(0, ruleCount).map((rule) => printer.paint.faint(short(rule))));
      if (usesWindowsShell()) printer.lines(['In PowerShell, a value with commas needs double quotes: "1,2,3"']);
      if (elapsedMs > 0) printer.lines(['Time since the alert: {0}', minutesText(elapsedMs)]);
      printer.lines(`Kafka ${profiles[profile].kafkaVersion}: --bootstrap-server ${bootstrapServers}`);
      if (levelNotes[level]) printer.prose(levelNotes[level]);
      printer.markdown(alert);
      if (hasGoal) printer.markdown(printer.translate(goal));
    });
  const pages = [page(rules.length, true), ...rules.map((_, index) => page(rules.length - index, false))];
  // The title has taken one row.
  printer.lines(...printer.firstThatFits(pages.map((lines) => ['', ...lines])).slice(1));
}

/** `kafka-lab drill` without a subcommand: shows the running drill, or the list of drills. */
export function showDrill(context: CliContext, options: FormatOption): Promise<void> {
  return isDrillRunning()
    ? printBriefing(context, RunningDrill.load(context), { ...options, listsCommands: true })
    : listDrills(context, undefined, options);
}

/** `kafka-lab drill quit`: ends the drill without a score, and returns to the user's own cluster. */
export function quitDrill(context: CliContext): void {
  const { home } = context;
  if (activeLab(home) !== drillLabId)
    throw new CliRefusal(['No drill is running. Start one: {0}', fixedCommand`kafka-lab drill start`]);
  const activity = activityIn(home);
  const message = localized(context, ['You have left the drill. Commands use your own cluster again.']);
  keepIfDamaged(context, storedDrill(runningDrillFile(home)));
  endDrill(home);
  setActiveLab(home, undefined);
  context.out(message);
  hintAtWayBack(context, activity);
}
