/** The frames of Java's stack traces. Recordings (saved output of Kafka's real tools) leave them out. */
export const stackFrame = /^\s+at |^\s+\.\.\. \d+ more|^\s+Suppressed: /;

/** Whether a line of a stack trace names a cause. */
export const isCause = (line: string): boolean => line.startsWith('Caused by: ');

const usageHead = /^Option\s+Description|^usage: /;
const usageOption = /^\s?(--?[a-zA-Z][\w.-]*)/;
const isUsageBody = (line: string) => line.trim() === '' || /^[ \t-]/.test(line);

/** A warning without its timestamp and correlation id, which differ each time. */
const normalizedWarning = (line: string) => line.replace(/^\[[^\]]*\]/, '').replace(/correlation id \d+/, 'N');

/**
 * Shortens a command's standard output or standard error for a recording. It leaves out stack frames. A usage text
 * becomes `<usage>` with the names of its options, because its wording is specific to the release. If a warning is
 * repeated in consecutive lines, only the first two lines are kept.
 */
export function condense(lines: readonly string[]): string[] {
  const result: string[] = [];
  for (const line of withoutUsageTexts(lines).filter((each) => !stackFrame.test(each))) {
    const lastTwo = result.slice(-2);
    const isRepeated =
      lastTwo.length === 2 &&
      line.includes('WARN') &&
      lastTwo.every((each) => normalizedWarning(each) === normalizedWarning(line));
    if (!isRepeated) result.push(line);
  }
  return result;
}

function withoutUsageTexts(lines: readonly string[]): string[] {
  const out: string[] = [];
  let options: string[] | undefined;
  const finishUsage = () => {
    if (options !== undefined) out.push(`<usage> ${options.join(' ')}`);
    options = undefined;
  };
  for (const line of lines) {
    const option = options && usageOption.exec(line)?.[1];
    if (usageHead.test(line)) {
      finishUsage();
      options = [];
    } else if (option !== undefined) options?.push(option);
    else if (options === undefined || !isUsageBody(line)) {
      finishUsage();
      out.push(line);
    }
  }
  finishUsage();
  return out;
}
