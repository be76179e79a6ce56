/** A file with questions, and with the answers of Kafka's real classes or tools. Tests compare kafka-lab with it. */
export interface Fact {
  readonly name: string;
  /** Path below the project's folder. */
  readonly file: string;
  /** Asks Kafka the questions in the file again. Returns the new content of the file. */
  ask(currentContent: string): string;
}

/** A fact in a JSON file. */
export function jsonFact<T>(name: string, file: string, ask: (currentContent: T) => unknown): Fact {
  return { name, file, ask: (currentContent) => jsonText(ask(JSON.parse(currentContent) as T)) };
}

/** Formats JSON with one line for each case, so that a changed answer changes one line. */
function jsonText(value: unknown): string {
  if (Array.isArray(value)) return `${linesOf(value)}\n`;
  const entries = Object.entries(value as object).map(([key, inner]) => {
    return `${JSON.stringify(key)}:${Array.isArray(inner) ? linesOf(inner) : asciiText(inner)}`;
  });
  return `{\n${entries.join(',\n')}\n}\n`;
}

function linesOf(cases: readonly unknown[]): string {
  return `[\n${cases.map(asciiText).join(',\n')}\n]`;
}

/** Formats JSON in ASCII, with \u escapes, so that invisible and similar characters can be told apart. */
function asciiText(value: unknown): string {
  return JSON.stringify(value).replaceAll(
    /[^\x20-\x7e]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
