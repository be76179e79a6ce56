import { flag, text, withConditions } from '../../parsing/joptOption';
import type { ToolSyntax } from '../../parsing/toolSyntax';

/**
 * Options of kafka-groups, which exists since 4.0. The descriptions are the real tool's, because their length sets the
 * width of the help text.
 */
export const groupsOptions = [
  flag('help', 'Print usage information.'),
  flag('version', 'Display Kafka version.'),
  withConditions(
    { isRequired: true },
    text('bootstrap-server', 'server to connect to', 'REQUIRED: The Kafka server to connect to.'),
  ),
  text(
    'command-config',
    'command config property file',
    'Property file containing configs to be passed to Admin Client.',
  ),
  flag('list', 'List the groups.'),
  text(
    'group-type',
    'type',
    "Filter the groups based on group type. Valid types are: 'classic', 'consumer', 'share' and 'streams'.",
  ),
  text('protocol', 'protocol', 'Filter the groups based on protocol type.'),
  flag(
    'consumer',
    'Filter the groups to show all kinds of consumer groups, including classic and simple consumer groups. This ' +
      "matches group type 'consumer', and group type 'classic' where the protocol type is 'consumer' or empty.",
  ),
  flag('share', 'Filter the groups to show share groups.'),
  flag('streams', 'Filter the groups to show streams groups.'),
] as const;

/** Types that --group-type accepts (org.apache.kafka.common.GroupType). */
export const groupTypes: readonly string[] = ['classic', 'consumer', 'share', 'streams'];

export const syntax: ToolSyntax = {
  grammar: () => groupsOptions,
  actions: { list: 'reads' },
  effect: 'reads',
};
