// Reads printed lines back into their kinds of sentence and their values, and asks the judge of each kind.

import type { ClaimKind } from '../claims/verdicts';
import type { Moment } from './moment';
import { textLike, type Value } from './values';

/** A command of a play, and the cluster around it. */
export interface Scene {
  readonly command: string;
  /** The report of the command. */
  readonly rows: readonly string[];
  readonly before: Moment;
  readonly now: Moment;
  /** The new cluster of the play. */
  readonly start: Moment;
  /** The cluster before each command so far. */
  readonly earlier: readonly Moment[];
  /** The commands so far, with this one. */
  readonly typed: readonly { readonly command: string; readonly exitCode: number }[];
}

/** A line of output. */
export interface Statement {
  readonly text: string;
  /** The partition, broker or record that the line's place on the screen names. */
  readonly subject?: string | undefined;
  /** Those of the fix that the line is about. */
  readonly commands?: readonly string[];
  /** The topic or the partition that the user has asked about. */
  readonly about?: string;
}

export interface Hearing extends Scene {
  readonly line: string;
  readonly subject: string;
  readonly commands: readonly string[];
  readonly about: string;
  /** All lines of this output. */
  readonly lines: readonly string[];
}

/** Undefined if no trial can decide it in this cluster. Such a sentence does not count as produced. */
export type Verdict = boolean | undefined;

export type Judge =
  | {
      readonly values: readonly Value<unknown>[];
      readonly holds: (hearing: Hearing, ...values: never[]) => Verdict | Promise<Verdict>;
    }
  | typeof partOfValue;

/** The template only writes a value of other sentences, as "{0}, such as {1}" does. Their judges read it. */
export const partOfValue = 'part of a value';

/** @param values one for each placeholder, in the order of their numbers */
export function judge<const Values extends readonly unknown[]>(
  values: { readonly [Index in keyof Values]: Value<Values[Index]> },
  holds: (hearing: Hearing, ...values: Values) => Verdict | Promise<Verdict>,
): Judge {
  return { values, holds } as unknown as Judge;
}

export const nextSentence = textLike('(?=.)');

/** The template only introduces another sentence, as "Risk: {0}" does. That one must follow, and goes to its judge. */
export const introduction = judge([nextSentence], () => true);

export type Judges = Readonly<Record<string, Judge>>;

/** An output with sentences about a cluster. */
export interface Output {
  /** See `kindsIn`. */
  readonly sources: readonly string[];
  readonly judges: Judges;
  /** The judges of another output, whose sentences this one repeats. */
  readonly borrowed?: Judges;
  /** The templates in the sources that need no judge here, by the reason. A play fails if it prints one on its own. */
  readonly exempt: Readonly<Record<string, readonly string[]>>;
  /** What is false in the output after a command, or missing. */
  readonly faultsOf: (court: Court, scene: Scene) => Promise<string[]>;
}

/** The reason for a kind whose data a judge of property/claims tests. */
export const claim = (kind: ClaimKind): string => `property/claims tests that ${kind}`;

/** The search only reads this kind, so that the plays must produce it. The named judge tries its data on a copy. */
export function judgedBy(
  _name: ClaimKind | 'property/mixed' | 'property/omissions',
  ...values: Value<unknown>[]
): Judge {
  return judge(values, () => true);
}

/** The judges of one output, and the kinds that they have decided. */
export class Court {
  readonly decided = new Set<string>();
  private readonly sentences;
  private readonly parts;

  constructor(readonly output: Output) {
    const entries = Object.entries({ ...output.borrowed, ...output.judges });
    this.sentences = entries.flatMap(([kind, each]) =>
      each === partOfValue ? [] : { kind, ...each, pattern: new RegExp(patternOf(kind, each.values), 'y') },
    );
    this.parts = entries
      .filter(([, each]) => each === partOfValue)
      .map(([kind]) => ({ kind, pattern: new RegExp(patternOf(kind, [])) }));
  }

  /** The sentences that are false, and the texts that no judge knows. */
  async faultsOf(statements: readonly Statement[], scene: Scene): Promise<string[]> {
    const faults: string[] = [];
    const lines = statements.map(({ text }) => text);
    for (const { text: line, subject = '', commands = [], about = '' } of statements) {
      for (let at = 0; at < line.length; ) {
        const found = this.longestAt(line, at);
        if (!found && !' ,;:.'.includes(line[at]!)) {
          faults.push(`no judge: ${line.slice(at)}`);
          break;
        }
        at += found?.text.length ?? 1;
        if (!found) continue;
        const values = found.values.map(({ read }, index) => read(found.texts[index] ?? ''));
        const verdict = await found.holds({ ...scene, line, subject, commands, about, lines }, ...(values as never[]));
        if (verdict === false) faults.push(`false: ${found.text.trim()}`);
        if (verdict === undefined) continue;
        this.decided.add(found.kind);
        for (const { kind, pattern } of this.parts)
          if (found.texts.some((text) => pattern.test(text))) this.decided.add(kind);
      }
    }
    return faults;
  }

  /** Of two equally long ones, the template with more words of its own is meant. */
  private longestAt(line: string, at: number) {
    const matches = this.sentences.flatMap((each) => {
      each.pattern.lastIndex = at;
      const match = each.pattern.exec(line);
      if (!match) return [];
      return { ...each, text: match[0], texts: each.values.map((_, index) => match.groups?.[`value${index}`] ?? '') };
    });
    return matches.sort((one, other) => other.text.length - one.text.length || other.kind.length - one.kind.length)[0];
  }
}

/** The first letter may be a capital. A placeholder that stands twice has the same value twice. */
function patternOf(kind: string, values: readonly Value<unknown>[]): string {
  const seen = new Set<string>();
  // What an introduction introduces reaches to the end of the sentence.
  return (values.at(-1) === nextSentence ? kind.replace(/\.$/, '') : kind)
    .replaceAll(/[^\w {}]/g, '\\$&')
    .replace(/^[a-z]/, (letter) => `[${letter}${letter.toUpperCase()}]`)
    .replaceAll(/\{(\d)\}/g, (_, index: string) => {
      if (seen.has(index)) return `\\k<value${index}>`;
      seen.add(index);
      return `(?<value${index}>${values[Number(index)]?.pattern ?? '.+'})`;
    });
}
