// A test must not pass on a cluster that was never built. So a command that fails also fails its test, unless the test
// reads its exit code or its message, or gives its answer to `failed` or `mayFail`.

interface Answer {
  readonly exitCode: number | null;
}

/** The helpers' names for the streams. The first one with a text has the message. */
const messageFields = ['stderr', 'err', 'stdout', 'out', 'output'];
const shownLength = 1000;

const unchecked = new Map<Answer, Error>();

/** A helper that runs a command passes its answer through this function. */
export function mustBeChecked<T extends Answer>(command: string, answer: T): T {
  if (answer.exitCode === 0) return answer;
  const messageField = messageFields.find((field) => answer[field]);
  const watched = new Proxy(answer, {
    get(_, field) {
      if (field === 'exitCode' || field === messageField) unchecked.delete(watched);
      return answer[field];
    },
  });
  const lines = [
    `A command has failed with exit code ${answer.exitCode}. If the test expects that, check the code or use mayFail.`,
    command,
    messageField ? answer[messageField] : '',
  ];
  unchecked.set(watched, new Error(lines.map((line) => line.slice(0, shownLength)).join('\n')));
  return watched;
}

/** Returns the answer of a command that must have ended with exit code 1. */
export function failed<T extends Answer>(answer: T): T {
  if (answer.exitCode !== 1) throw new Error(`The exit code should be 1: ${JSON.stringify(answer)}`);
  return answer;
}

/** For a command whose success does not matter, such as a random one. */
export function mayFail<T extends Answer>(answer: T): T {
  unchecked.delete(answer);
  return answer;
}

/** Throws for the first unchecked failure, with the place of its call. The others often follow from it. */
export function throwUncheckedFailure(): void {
  const [first] = unchecked.values();
  unchecked.clear();
  if (first) throw first;
}
