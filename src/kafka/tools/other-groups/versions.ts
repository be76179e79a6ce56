import { byRelease } from '../../../base/profiles/releases';
import { defaultOptions, flag, long, text, withConditions } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';
import { basicResetOptions, extraResetOptions, groupToolOptions, groupToolPurpose } from '../sharedOptions';

const common = [...defaultOptions, ...groupToolOptions] as const;

const timeout = (defaultValue: number) =>
  long('timeout', 'timeout (ms)', 'Maximum time to wait for the cluster.', { defaultValue });

const streamsOptions = [
  ...common,
  text('group', 'streams group', 'A group; may be repeated.'),
  text('input-topic', 'topic', 'An input topic, or some of its partitions; may be repeated.'),
  flag('all-input-topics', 'All input topics of a group.'),
] as const;

/** Kinds of groups that have their own tool since 4.1. */
export type GroupKind = 'share' | 'streams';

const latestTools = {
  share: {
    options: [
      ...common,
      ...basicResetOptions,
      timeout(30000),
      text('group', 'share group', 'A group; may be repeated.'),
      text('topic', 'topic', 'A topic, or some of its partitions, as topic:0,1; may be repeated.'),
      flag('all-topics', 'All topics of a group.'),
    ],
    about: 'This tool helps to list, describe, reset and delete share groups.',
    oneActionMessage:
      'Command must include exactly one action: --list, --describe, --delete, --reset-offsets, --delete-offsets.',
    /** The valid values of --list --state. */
    states: ['Stable', 'Dead', 'Empty'],
    /** The exit code after an exception. The real tool exits with 0 although it has failed. */
    failureExitCode: 0,
    /** --describe sends a request for the named group, even if ListGroups does not return that group. */
    asksForUnknownGroup: true,
  },
  streams: {
    options: [
      ...streamsOptions,
      ...basicResetOptions,
      timeout(30000),
      ...extraResetOptions,
      text('delete-internal-topic', '', 'Delete an internal topic of the group.'),
      flag('delete-all-internal-topics', 'Delete all internal topics of the group.'),
    ],
    about: 'This tool helps to list, or describe streams groups.',
    oneActionMessage:
      'Command must include exactly one action: --list, --describe, --delete, --reset-offsets, or --delete-offsets.',
    states: ['Stable', 'Dead', 'Empty', 'Assigning', 'Reconciling', 'NotReady'],
    failureExitCode: 1,
    asksForUnknownGroup: true,
  },
} as const;

/**
 * The options and messages of kafka-share-groups and kafka-streams-groups in each release. The tools exist only since
 * 4.1, but `byRelease` needs '2.8' as the first key. So the entry '2.8' describes the tools of 4.1. In that entry,
 * kafka-streams-groups cannot reset offsets.
 */
export const groupKinds = byRelease({
  '2.8': {
    ...latestTools,
    streams: {
      ...latestTools.streams,
      options: [...streamsOptions, withConditions({ availableIf: ['describe'] }, timeout(5000))],
      oneActionMessage: 'Command must include exactly one action: --list, --describe, --delete, or --delete-offsets.',
      failureExitCode: 0,
      asksForUnknownGroup: false,
    },
  },
  '4.3': latestTools,
});

export const shareGroupsSyntax: ToolSyntax = {
  ...groupToolPurpose,
  grammar: (release) => groupKinds[release].share.options,
};

export const streamsGroupsSyntax: ToolSyntax = {
  ...groupToolPurpose,
  grammar: (release) => groupKinds[release].streams.options,
  targets: ['group', 'input-topic'],
};
