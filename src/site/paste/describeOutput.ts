const partitionLine = /Topic:\s*\S+\s+Partition:\s*\d+\s+Leader:|^\s*partition \d+, leader -?\d+, replicas:/m;

/** A page of a manual shows such commands between their outputs. The user wants to run them. */
const changingCommand = /^\s*\$ .*(?:kafka-lab |--create|--alter)/m;

/** Whether a text has a partition's line of `kafka-topics --describe` or of `kcat -L`. */
export function isDescribeOutput(text: string): boolean {
  return partitionLine.test(text);
}

/** Whether a paste into the terminal is such output, and not a command that writes it into a file. */
export function isPastedOutput(text: string): boolean {
  return isDescribeOutput(text) && !changingCommand.test(text) && !/<<|^\s*(?:echo|printf|grep)\b/m.test(text);
}
