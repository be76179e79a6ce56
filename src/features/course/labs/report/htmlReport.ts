import { translatorFor } from '../../../../base/text/language';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import { escapeControls } from '../../../../base/text/visible';
import { byQuestion, type QuestionResult } from '../handIns/classAnswers';
import { byLearner } from '../handIns/learners';
import type { AnswerKey } from './answerKey';
import { learnerLegend } from './learnerColumns';
import { canHaveMisses, type Miss, missesOf, missesTitle, missHeading, nothingMissed, repeatLine } from './misses';
import { namesakeWarning } from './namesakes';
import { oneLine, questionPlace, questionText, resultTexts, rightAnswerLine, shareOf } from './questionReport';
import type { HandedInWork } from './readClass';
import { learnerTable, replayedTable, scoreTable, type Table } from './tables';
import type { View } from './textReport';

/** Every page that `lab report` writes has this near its beginning. */
export const htmlMarker = '<meta name="generator" content="kafka-lab lab report">';

/** The sizes follow the window's width, so that the last row of a room can read the page. */
const styles = `
html { font: clamp(16px, 1.7vw, 34px) / 1.45 system-ui, "Segoe UI", "Noto Sans", sans-serif; }
body { max-width: 54rem; margin: 1rem auto 3rem; padding: 0 1rem; color: #1b2130; background: #fff; }
body { word-break: keep-all; overflow-wrap: break-word; }
h1 { font-size: 1.5rem; margin: 0; }
h2 { font-size: 1.2rem; margin: 1rem 0 0.5rem; }
h3 { font-size: 1rem; margin: 0; }
p { margin: 0.3rem 0; }
summary { cursor: pointer; }
summary h2 { display: inline-block; }
article { margin: 0.7rem 0; padding: 0.6rem 0.9rem; border: 2px solid #c9c6ba; border-radius: 0.5rem; }
article { break-inside: avoid; }
article header { display: flex; align-items: center; justify-content: space-between; gap: 1rem; }
.bar { flex: 0 0 20%; height: 0.6rem; background: #e4e2da; }
.bar div { height: 100%; background: #bd1733; }
.text { font-size: 1.15rem; }
.right { color: #17703f; font-weight: bold; }
.wrong { color: #bd1733; }
.faint { color: #565e70; font-size: 0.85rem; }
pre { margin: 0.3rem 0; padding: 0.4rem 0.6rem; background: #f3f1ea; font-size: 0.85rem; white-space: pre-wrap; }
.table { margin: 0.7rem 0; overflow-x: auto; }
table { border-collapse: collapse; font-size: 0.8rem; }
th, td { padding: 0.2rem 0.8rem 0.2rem 0; border-bottom: 1px solid #c9c6ba; text-align: left; }
td:not(:nth-child(2)) { white-space: nowrap; }
`;

/** One page without scripts and without other files. The parts with names are folded, because the class may watch. */
export function htmlReport(work: HandedInWork, key: AnswerKey, language: string, by: View): string {
  const page = new ReportPage(work, key, translatorFor(language));
  return [
    '<!doctype html>',
    `<html lang="${escaped(language)}">`,
    '<head>',
    '<meta charset="utf-8">',
    htmlMarker,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    page.title('title'),
    `<style>${styles}</style>`,
    '</head>',
    '<body><main>',
    page.title('h1'),
    ...page.sections(by),
    '</main></body>',
    '</html>',
  ].join('\n');
}

/** The parts of the page as lines of HTML. Every text of a learner or a lab passes through `escaped`. */
class ReportPage {
  constructor(
    private readonly work: HandedInWork,
    private readonly key: AnswerKey,
    private readonly translate: Translator,
  ) {}

  title(tag: 'title' | 'h1'): string {
    return this.element(tag, ['Results of the class (learners: {0})', byLearner(this.work).length]);
  }

  sections(by: View): readonly string[] {
    const message = namesakeWarning(this.work.namesakes);
    const warning = message ? [this.paragraph(message, 'wrong')] : [];
    if (by === 'question') return [...warning, ...this.answers()];
    if (by !== undefined) return [...warning, ...this.learners()];
    if (!canHaveMisses(this.work)) return [...warning, ...this.learners(), ...this.scores()];
    const pointer: Phrase = ['The same name may be two people. See "Results by learner".'];
    return [
      ...(message ? [this.paragraph(pointer, 'wrong')] : []),
      ...this.misses(),
      ...this.folded(['Results by learner'], [...warning, ...this.learners(), ...this.scores()]),
      ...this.folded(['All answers, with names'], this.answers()),
    ];
  }

  private misses(): readonly string[] {
    const misses = missesOf(this.work, this.key);
    if (misses.length === 0) return [this.element('p', nothingMissed)];
    return [this.element('h2', missesTitle), ...misses.flatMap((miss) => this.miss(miss))];
  }

  private miss(miss: Miss): readonly string[] {
    const percent = Math.round((100 * miss.missedCount) / miss.learnerCount);
    const bar = `<div class="bar"><div style="width: ${percent}%"></div></div>`;
    const solution = miss.solution.flatMap((command) => command.split('\n')).map(escaped);
    return [
      `<article><header>${this.element('h3', missHeading(miss, this.key))}${bar}</header>`,
      this.paragraph(miss.text, 'text'),
      ...miss.task.split('\n\n').map((text) => this.paragraph(text, 'task')),
      this.paragraph(miss.rightAnswer, 'right'),
      ...miss.mistakes.map((mistake) => this.paragraph(mistake, 'wrong')),
      ...(solution.length > 0 ? [this.paragraph(['Solution'], 'right'), `<pre>${solution.join('\n')}</pre>`] : []),
      this.paragraph(repeatLine(miss, this.key), 'faint'),
      '</article>',
    ];
  }

  private learners(): readonly string[] {
    return [...this.table(learnerTable(byLearner(this.work))), this.paragraph(learnerLegend, 'faint')];
  }

  private scores(): readonly string[] {
    const { work, key } = this;
    const labText = (lab: string): string =>
      `${String(key.numberOf(lab) ?? '').padStart(2)} ${key.titleOf(lab) ?? lab}`;
    return [
      ...this.table(scoreTable(work.results, labText, { hasAllColumns: true })),
      ...this.table(replayedTable(work.replayed, key, { hasAllColumns: false })),
    ];
  }

  private answers(): readonly string[] {
    const { work, key } = this;
    return byQuestion([...work.results, ...work.replayed])
      .toSorted((one, other) => key.positionOf(one.lab) - key.positionOf(other.lab))
      .flatMap((question) => this.question(question));
  }

  private question(question: QuestionResult): readonly string[] {
    const answers = question.answers.flatMap(({ answer, result, names }) => {
      const label: Phrase = ['{0} ({1})', resultTexts[result], shareOf(names, question)];
      const line: Phrase = answer === null ? label : ['{0}: {1}', label, answer];
      return [this.paragraph(line, result === 'wrong' ? 'wrong' : 'given'), this.paragraph(names.join(', '), 'faint')];
    });
    return [
      `<article>${this.element('h3', questionPlace(question, this.key.nameOf(question.lab)))}`,
      this.paragraph(questionText(question), 'text'),
      this.paragraph(rightAnswerLine(question, this.key), 'right'),
      ...answers,
      '</article>',
    ];
  }

  private folded(title: Phrase, lines: readonly string[]): readonly string[] {
    if (lines.length === 0) return [];
    return [`<details><summary>${this.element('h2', title)}</summary>`, ...lines, '</details>'];
  }

  private table([titles, ...rows]: Table): readonly string[] {
    if (rows.length === 0) return [];
    return [
      '<div class="table"><table>',
      `<tr>${titles.map((title) => this.element('th', title)).join('')}</tr>`,
      ...rows.map((row) => `<tr>${row.map((cell) => this.element('td', cell)).join('')}</tr>`),
      '</table></div>',
    ];
  }

  private paragraph(text: Phrase | undefined, cssClass: string): string {
    return text ? `<p class="${cssClass}">${escaped(oneLine(this.translate(text)))}</p>` : '';
  }

  private element(tag: string, text: Phrase | number): string {
    return `<${tag}>${escaped(this.translate(text))}</${tag}>`;
  }
}

function escaped(text: string): string {
  return escapeControls(text).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
