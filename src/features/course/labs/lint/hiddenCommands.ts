import type { CallReader } from '../../../../base/typedCall';
import type { Finding } from '../format/finding';
import { type ConsoleGroup, consoleGroupsOf, type Lab } from '../format/lab';
import { callsTool, outlineOf, shapeOfCommand } from '../verdict/callShape';

/** The tools and options of hidden blocks that neither an earlier block nor one of `requiredLabs` has shown. */
export function hiddenBeforeShown(lab: Lab, requiredLabs: readonly Lab[], readCall: CallReader): readonly Finding[] {
  const shownGroups = requiredLabs.flatMap(groupsInText).filter(({ isHidden }) => !isHidden);
  const known = new Set(
    shownGroups.flatMap((each) => callsIn(each, readCall)).flatMap(({ tool, options }) => [tool, ...options]),
  );
  const findings: Finding[] = [];
  for (const group of groupsInText(lab)) {
    for (const { tool, options } of callsIn(group, readCall)) {
      const unknown = known.has(tool) ? options.filter((option) => !known.has(option)) : [tool];
      for (const name of group.isHidden ? unknown : [])
        findings.push({
          line: group.blocks[0]!.line,
          message: ['{0} is hidden, but neither this lab nor a required one has shown it', name],
          lines: [],
        });
      for (const name of [tool, ...options]) known.add(name);
    }
  }
  return findings;
}

/** A learner may never open a hint or a solution. */
function groupsInText({ intro, steps, closing }: Lab): readonly ConsoleGroup[] {
  return consoleGroupsOf([...intro, ...steps.flatMap((step) => [...step.parts, ...step.shownWhenDone]), ...closing]);
}

/** Each option comes with its tool, as in "kafka-topics --describe". */
function callsIn(
  { blocks }: ConsoleGroup,
  readCall: CallReader,
): readonly { tool: string; options: readonly string[] }[] {
  const commands = blocks.flatMap(({ entries }) => entries.map(({ command }) => command));
  return commands.filter(callsTool).map((command) => {
    const { tool } = outlineOf(command, readCall);
    return {
      tool,
      options: shapeOfCommand(command, readCall).options.map(
        ({ name }) => `${tool} --${name.endsWith('-property') ? 'property' : name}`,
      ),
    };
  });
}
