import { type JavaException, stackTraceText } from '../../../base/jvm/exception';
import type { Waiting } from '../../../base/waiting';
import { openAdminFor } from '../adminSession';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { alter } from './alter';
import { describe } from './describe';
import { type ConfigsOptions, parseConfigsOptions } from './options';
import { configsThroughZooKeeper } from './throughZooKeeper';
import { versions } from './versions';

/** The tool prints only the message of these exceptions. For most others, it adds its arguments and the class name. */
const inputExceptions = new Set([
  'java.lang.IllegalArgumentException',
  'org.apache.kafka.common.errors.InvalidConfigurationException',
]);

/** kafka-configs (kafka.admin.ConfigCommand). */
export const configs: Tool<BasicContext> = (context) => {
  const parsed = parseConfigsOptions(context.argv, context.profile);
  return runCommand(context, parsed, (options) => run(context, options), fail);
};

function* run(context: BasicContext, options: ConfigsOptions): Waiting<void> {
  if (options.zookeeper !== undefined) return yield* configsThroughZooKeeper(context, options.zookeeper, options);
  const admin = openAdminFor(context, options);
  if (options.action === 'describe') yield* describe(context, admin, options);
  else yield* alter(context, admin, options);
}

function fail(context: ToolCall & ToolOutput, thrown: JavaException): number {
  const isInvalidTopic = thrown.exception === 'org.apache.kafka.common.errors.InvalidTopicException';
  const { printsInvalidTopicInOneLine } = versions[context.profile.toolVersion];
  if (
    (isInvalidTopic && printsInvalidTopicInOneLine) ||
    inputExceptions.has(thrown.exception) ||
    thrown.exception.startsWith('joptsimple.')
  ) {
    context.err(String(thrown.message));
  } else {
    context.err(`Error while executing config command with args '${context.argv.join(' ')}'`);
    context.err(stackTraceText(thrown));
  }
  return 1;
}
