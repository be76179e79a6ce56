import type { Profile } from '../../../base/profiles/profile';
import type { Tool, ToolCall, ToolContext, ToolOutput } from '../tool';
import { fromClassOn } from './options';
import { deprecatedClasses, mainClasses } from './versions';

const deprecationWarning =
  "WARNING: The 'kafka.tools' package is deprecated and will change to 'org.apache.kafka.tools' in the " +
  'next major release.';

/** The demo programs in Kafka's libs folder. */
const streamsDemo =
  /^org\.apache\.kafka\.streams\.examples\.\w+\.(?:Pipe|WordCount\w*|Temperature|PageView(?:Typed|Untyped))Demo$/;

const classesOf = ({ toolVersion }: Profile) => ({ ...mainClasses[toolVersion], ...deprecatedClasses[toolVersion] });

/**
 * kafka-run-class: runs a tool by its main class. In Kafka 2.8, this is the only way to run GetOffsetShell.
 * @param findTool returns the tool for a command name such as 'kafka-topics', or an error message if there is none
 */
export function runClass(
  findTool: (name: string, context: ToolCall & ToolOutput) => Promise<Tool> | string,
): Tool<ToolCall & ToolOutput> {
  return async (context) => {
    const [mainClass, ...argv] = fromClassOn(context.argv);
    if (mainClass === undefined) {
      context.out('USAGE: kafka-run-class.sh [-daemon] [-name servicename] [-loggc] classname [opts]');
      return 1;
    }
    if (streamsDemo.test(mainClass)) {
      const message = `${mainClass} is not simulated: it needs Kafka Streams`;
      context.reportProblem?.({ missing: message, isIn: () => false });
      context.err(message);
      return 1;
    }
    const deprecated = deprecatedClasses[context.profile.toolVersion];
    const classes = classesOf(context.profile);
    if (!Object.hasOwn(classes, mainClass)) {
      const message = `Error: Could not find or load main class ${mainClass}`;
      context.reportProblem?.({ missing: message, isIn: (profile) => Object.hasOwn(classesOf(profile), mainClass) });
      context.err(message);
      context.err(`Caused by: java.lang.ClassNotFoundException: ${mainClass}`);
      return 1;
    }
    if (Object.hasOwn(deprecated, mainClass)) context.out(deprecationWarning);
    const found = findTool(classes[mainClass]!, context);
    // The tool gets the same context, but only the arguments after the class name.
    if (typeof found !== 'string')
      return (await found)(
        Object.create(context, { argv: { value: argv }, skipsScript: { value: true } }) as ToolContext,
      );
    context.reportProblem?.({ missing: found, isIn: () => false });
    context.err(found);
    return 1;
  };
}
