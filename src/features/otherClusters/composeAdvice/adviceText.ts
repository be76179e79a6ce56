import { fixedCommand, type Phrase, type Translator } from '../../../base/text/phrase';
import { computerName } from '../../../sim/model/network';
import type { ComposeAdvice } from './advice';
import { editText } from './fileEdits';
import type { ComposeRemark } from './remarks';

/** The advice as plain data, for JSON. */
export function translatedAdvice(advice: ComposeAdvice, translate: Translator): ComposeAdvice<string> {
  const translated = (remarks: readonly ComposeRemark[]) =>
    remarks.map((each) => ({ ...each, text: translate(each.text) }));
  const { mistakes, notes, unknowns } = advice;
  return { ...advice, mistakes: translated(mistakes), notes: translated(notes), unknowns: translated(unknowns) };
}

function atItsLine(advice: ComposeAdvice, { file = advice.file, line }: ComposeRemark, text: Phrase): Phrase {
  return ['{0}: {1}', `${file}:${line}`, text];
}

/** A sentence for each mistake, with its line. */
export function mistakeTexts(advice: ComposeAdvice): readonly Phrase[] {
  return advice.mistakes.map((mistake) => atItsLine(advice, mistake, mistake.text));
}

/** The sentences about everything but mistakes. */
export function remarkTexts(advice: ComposeAdvice): readonly Phrase[] {
  const { file, mistakes, notes, unknowns } = advice;
  const texts = notes
    .filter(({ kind }) => kind !== 'not-simulated')
    .map((note) => atItsLine(advice, note, ['Note: {0}', note.text]));
  texts.push(...unknowns.map((unknown) => atItsLine(advice, unknown, ['Unknown: {0}', unknown.text])));
  const keys = notes.filter(({ kind }) => kind === 'not-simulated').map(({ setting }) => setting);
  if (keys.length > 0) texts.push(['{0}: {1}', file, ['kafka-lab does not simulate {0}', keys.join(', ')]]);
  return mistakes.length === 0 ? [['{0} has no mistake that kafka-lab knows.', file], ...texts] : texts;
}

/** The edits, between a heading and the way to apply them. Wrapping would split a value, so these lines stay whole. */
export function* repairLines({ file, edits }: ComposeAdvice, translate: Translator): Iterable<string> {
  if (edits.length === 0) return;
  for (const [at, edit] of edits.entries()) {
    if (at === 0 || edit.file !== edits[at - 1]!.file) yield translate(['To fix {0}:', edit.file ?? file]);
    yield `  ${translate(editText(edit))}`;
  }
  if (edits.some(({ value }) => value.includes(computerName)))
    yield translate(['{0} stands for the name or IP address of this computer.', computerName]);
  yield translate(['Then apply the file in kafka-lab shell: {0}', fixedCommand`docker compose up -d`]);
}
