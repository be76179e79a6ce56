import { parseJavaInt } from '../../../base/jvm/numbers';
import { type CommandLine, parseCommandLine, usageLines } from '../../parsing/commandLine';
import { javaSplit } from '../../parsing/javaSplit';
import type { ParseOutcome } from '../../parsing/parseOutcome';
import type { ToolProfile } from '../../parsing/toolVersion';
import { ToolExit } from '../thrown';
import {
  type ConsumerGroupsAction,
  type ConsumerGroupsRules,
  consumerGroupsOptions,
  consumerGroupsRules,
  groupLevelActions,
  groupSelectionOptions,
  type OptionName,
} from './versions';

/**
 * The target of --reset-offsets. Dates and durations are still text, because the tool parses them only during the
 * reset.
 */
type ResetScenario =
  | { readonly kind: 'to-offset'; readonly offset: bigint }
  | { readonly kind: 'shift-by'; readonly shift: bigint }
  | { readonly kind: 'to-datetime'; readonly dateTime: string }
  | { readonly kind: 'by-duration'; readonly duration: string }
  | { readonly kind: 'from-file'; readonly path: string }
  | { readonly kind: 'to-earliest' | 'to-latest' | 'to-current' };

/** The options that set the target of a reset (allResetOffsetScenarioOpts in Kafka). */
const scenarios = [
  'to-offset',
  'shift-by',
  'to-datetime',
  'by-duration',
  'to-earliest',
  'to-latest',
  'to-current',
  'from-file',
] as const;

export interface ConsumerGroupsOptions {
  readonly action: ConsumerGroupsAction;
  /** Undefined only for `validate-regex`. */
  readonly bootstrapServer: string | undefined;
  readonly commandConfig: string | undefined;
  readonly timeoutMs: number;
  readonly groups: readonly string[];
  readonly allGroups: boolean;
  /** The values of --topic. If `partitions` is undefined, all partitions of the topic are selected. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] | undefined }[];
  readonly allTopics: boolean;
  /** For --list: only groups in these states. An empty list means all states. Undefined hides the column STATE. */
  readonly states: readonly string[] | undefined;
  /** Like `states`, for the types of groups. */
  readonly types: readonly string[] | undefined;
  readonly view: 'offsets' | 'members' | 'state';
  readonly verbose: boolean;
  readonly dryRun: boolean;
  readonly export: boolean;
  /** The target of a reset, such as --to-earliest. The real tool reports a missing one only while the command runs. */
  readonly scenario: ResetScenario | undefined;
  readonly regex: string | undefined;
}

type Line = CommandLine<OptionName>;

const bracketed = (names: readonly string[]): string => names.map((name) => `[${name}]`).join(', ');

/**
 * Checks the combination of options (ConsumerGroupCommandOptions.checkArgs).
 * The order of the options decides which conflict the message names.
 */
function checkArguments(line: Line, rules: ConsumerGroupsRules): void {
  if (rules.helpOrder === 'before-checks') line.exitIfHelpOrVersion(rules.about);
  if (!line.has('validate-regex')) line.require('bootstrap-server');
  const selectsGroups = line.countGiven(...groupSelectionOptions) > 0;
  const failWithList = (
    action: OptionName,
    names: readonly OptionName[],
    verb = 'takes one of these options',
  ): never => {
    return line.exitWithUsage(`Option [${action}] ${verb}: ${bracketed(rules.optionOrder(names))}`);
  };
  if (line.has('describe')) {
    if (!selectsGroups) failWithList('describe', rules.suggestedOptions.describe);
    const views = ['members', 'offsets', 'state'] as const;
    if (line.countGiven(...views) > 1)
      line.exitWithUsage(`Option [describe] takes at most one of these options: ${bracketed(views)}`);
    if (line.text('state') !== undefined) line.exitWithUsage('Option [describe] does not take a value for [state]');
  }
  if (line.has('delete')) {
    if (!selectsGroups) failWithList('delete', groupSelectionOptions);
    if (line.has('topic'))
      line.exitWithUsage('The consumer does not support topic-specific offset deletion from a consumer group.');
  }
  if (line.has('delete-offsets') && line.countGiven('group', 'topic') < 2) {
    failWithList('delete-offsets', rules.suggestedOptions.deleteOffsets, 'takes the following options');
  }
  if (line.has('reset-offsets')) {
    if (line.countGiven('dry-run', 'execute') === 2)
      line.exitWithUsage('Option [reset-offsets] only accepts one of [execute] and [dry-run]');
    if (line.countGiven('dry-run', 'execute') === 0) line.print(rules.dryRunWarning, 'stderr');
    if (!selectsGroups) failWithList('reset-offsets', groupSelectionOptions);
    for (const used of [
      'to-offset',
      'to-datetime',
      'by-duration',
      'to-earliest',
      'to-latest',
      'to-current',
      'shift-by',
      'from-file',
    ] as const) {
      line.forbidTogether(used, rules.scenarioOrder(scenarios.filter((name) => name !== used)));
    }
  }
  line.forbidTogether('group', ['all-groups']);
  line.forbidTogether('group', ['list']);
  line.forbidTogether(
    'topic',
    rules.optionOrder(groupLevelActions).filter((name) => name === 'list' || name === 'describe'),
  );
  if (rules.helpOrder === 'after-checks') line.exitIfHelpOrVersion(rules.about);
  if (line.countGiven(...rules.actions) !== 1) {
    line.exitWithUsage(
      `Command must include exactly one action: ${rules.actions.map((name) => `--${name}`).join(', ')}`,
    );
  }
}

/** Reads a list like "stable,empty". Every name must be in `known`. */
function readNames(
  line: Line,
  option: 'state' | 'type',
  known: readonly string[],
  { ignoreCase }: { readonly ignoreCase: boolean },
): readonly string[] {
  const listName = option === 'type' ? 'types' : 'state';
  const text = line.text(option);
  if (!text) return [];
  return javaSplit(text, ',').map((piece) => {
    const name = piece.trim();
    const match = known.find((each) => (ignoreCase ? each.toLowerCase() === name.toLowerCase() : each === name));
    return match ?? line.exitWithUsage(`Invalid ${listName} list '${text}'. Valid ${option}s are: ${known.join(', ')}`);
  });
}

/** Reads "topic" or "topic:1,2". */
function readTopic(line: Line, text: string): ConsumerGroupsOptions['topics'][number] {
  if (!text.includes(':')) return { topic: text, partitions: undefined };
  const [topic = '', list, ...more] = javaSplit(text, ':');
  const isStrict = consumerGroupsRules[line.version].validatesTopicArgument;
  if (isStrict && (list === undefined || more.length > 0)) {
    line.exitWithUsage(`Invalid topic arg '${text}', expected topic name and partitions`);
  }
  if (list === undefined)
    return line.fail('java.lang.ArrayIndexOutOfBoundsException', 'Index 1 out of bounds for length 1');
  const partitions = javaSplit(list, ',').map((piece) => {
    const parsed = parseJavaInt(piece);
    if (parsed.ok) return parsed.value;
    // The second quote at the end of the message is a typo of the real tool.
    return line.exitWithUsage(
      isStrict ? `Invalid partition '${piece}' specified in topic arg '${text}''` : parsed.error.message,
    );
  });
  return { topic, partitions };
}

/** Ends the tool with its usage text, for an option error that it finds only while the command runs. */
export function usageError(profile: ToolProfile, message: string): ToolExit {
  return new ToolExit(usageLines(message, consumerGroupsOptions[profile.toolVersion]));
}

/** The message for `--reset-offsets` without a target. */
export function resetScenarioMissing(profile: ToolProfile): string {
  const rules = consumerGroupsRules[profile.toolVersion];
  const set = rules.scenarioSetText(rules.scenarioOrder(scenarios).map((name) => `[${name}]`));
  return `Option '[reset-offsets]' requires one of the following scenarios: ${set}`;
}

/** For --validate-regex, which needs no cluster. */
const emptyOptions: Omit<ConsumerGroupsOptions, 'action' | 'regex'> = {
  bootstrapServer: undefined,
  commandConfig: undefined,
  timeoutMs: 0,
  groups: [],
  allGroups: false,
  topics: [],
  allTopics: false,
  states: undefined,
  types: undefined,
  view: 'offsets',
  verbose: false,
  dryRun: true,
  export: false,
  scenario: undefined,
};

/** Reads the arguments of kafka-consumer-groups (ConsumerGroupCommandOptions). */
export function parseConsumerGroupsOptions(
  argv: readonly string[],
  profile: ToolProfile,
): ParseOutcome<ConsumerGroupsOptions> {
  const rules = consumerGroupsRules[profile.toolVersion];
  return parseCommandLine<OptionName, ConsumerGroupsOptions>(argv, profile, {
    options: consumerGroupsOptions[profile.toolVersion],
    exceptionsShowUsage: rules.exceptionsShowUsage,
    read: (line) => {
      checkArguments(line, rules);
      if (!rules.exceptionsShowUsage) line.endOptionChecks();
      const action = rules.actions.find((name) => line.has(name))!;
      // The tool does not check the other options for this action.
      if (action === 'validate-regex') return { ...emptyOptions, action, regex: line.text(action) };
      const connection = { commandConfig: line.text('command-config'), bootstrapServer: line.text('bootstrap-server') };
      line.markClientCreation(connection);
      line.endOptionChecks(); // Releases with `exceptionsShowUsage` end their checks only here.
      if (rules.readsTargetFirst && action === 'reset-offsets') readScenario(line);
      const isList = action === 'list';
      return {
        action,
        regex: undefined,
        ...connection,
        types: isList && line.has('type') ? readNames(line, 'type', rules.types, { ignoreCase: true }) : undefined,
        states:
          isList && line.has('state')
            ? readNames(line, 'state', rules.states, { ignoreCase: rules.statesIgnoreCase })
            : undefined,
        groups: action === 'delete-offsets' ? [line.text('group')!] : line.texts('group'),
        allGroups: line.has('all-groups'),
        topics: line.texts('topic').map((topic) => readTopic(line, topic)),
        allTopics: line.has('all-topics'),
        view: line.firstGiven('members', 'state') ?? 'offsets',
        verbose: line.has('verbose'),
        scenario: action === 'reset-offsets' ? readScenario(line) : undefined,
        dryRun: line.has('dry-run') || !line.has('execute'),
        export: line.has('export'),
        timeoutMs: line.number('timeout')!,
      };
    },
  });
}

/** Reads the target of a reset. Undefined if no option sets it. */
function readScenario(line: CommandLine<OptionName>): ResetScenario | undefined {
  const kind = scenarios.find((name) => line.has(name));
  const { readsTargetFirst } = consumerGroupsRules[line.version];
  const target = (name: OptionName) => (readsTargetFirst ? line.texts(name)[0]! : line.text(name)!);
  switch (kind) {
    case undefined:
      return undefined;
    case 'to-offset':
      return { kind, offset: BigInt(target(kind)) };
    case 'shift-by':
      return { kind, shift: BigInt(line.long(kind)!) };
    case 'to-datetime':
      return { kind, dateTime: target(kind) };
    case 'by-duration':
      return { kind, duration: line.text(kind)! };
    case 'from-file':
      return { kind, path: target(kind) };
    case 'to-earliest':
    case 'to-latest':
    case 'to-current':
      return { kind };
  }
}
