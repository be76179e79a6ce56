import { parse } from 'yaml';
import { type Translations, translationOf } from '../../../../base/text/language';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { blockFor, type Part, type Question, type Scenario, type Step } from './lab';

/** What a question needs when it is asked outside its lab, in an exam or a review. */
export interface QuestionNote<Text = readonly Part[]> {
  /** The facts from which the answer follows. */
  readonly situation: Text;
  readonly reason: Text;
}

type Entry = QuestionNote<string> & Translations<QuestionNote<string>>;

/** The notes that were written for the questions of the built-in labs. */
export class BundledNotes {
  private entries: Readonly<Record<string, Entry | undefined>> | undefined;

  constructor(private readonly packageFolder: string) {}

  /** The note on the first question of a step. Undefined if there is none. */
  find(labId: string, step: number, language: string): QuestionNote | undefined {
    const path = join(this.packageFolder, 'fixtures', 'exams', 'labs', 'questions.yaml');
    this.entries ??= parse(fileSystem().readText(path));
    const entry = this.entries![`${labId}/${step}`];
    if (!entry) return undefined;
    const { situation, reason } = translationOf(entry, language) ?? entry;
    return { situation: [{ kind: 'prose', markdown: situation }], reason: [{ kind: 'prose', markdown: reason }] };
  }
}

/** The note that a step itself gives: the text before the question, and the text that follows its answer. */
export function noteOfStep({ parts, shownWhenDone }: Step, question: Question): QuestionNote {
  const at = parts.indexOf(question);
  const later = parts.slice(at + 1);
  const next = later.findIndex(({ kind }) => kind === 'question');
  return {
    situation: parts.slice(0, at).filter(({ kind }) => kind !== 'question'),
    // The text after the next question would give its answer away.
    reason: next < 0 ? [...later, ...shownWhenDone] : later.slice(0, next),
  };
}

/** The prose and the commands of these parts as one Markdown text. */
export function markdownOf(parts: readonly Part[], scenario: Scenario): string {
  const texts = parts.map((part) => {
    if (part.kind !== 'console') return part.markdown.trim();
    const entries = blockFor(part, scenario)?.entries ?? [];
    const text = entries.map(({ command, expectedOutput }) => `$ ${command}\n${expectedOutput}`).join('');
    return text && `\`\`\`\`\n${text}\`\`\`\``;
  });
  return texts.filter((text) => text !== '').join('\n\n');
}
