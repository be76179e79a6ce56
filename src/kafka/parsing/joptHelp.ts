import { compareTexts } from '../../base/compareTexts';
import type { JoptOption } from './joptOption';
import { wrapColumn } from './lineBreaks';

const overallWidth = 80;
const separatorWidth = 2;

function argumentPlaceholder(option: JoptOption): string {
  const { argument } = option;
  if (argument === undefined) return '';
  const type = argument.oneOf === undefined ? argument.type : `[${argument.oneOf.join(',')}]`;
  const inside = argument.placeholder ? `${type}: ${argument.placeholder}` : type;
  return argument.required ? ` <${inside}>` : ` [${inside}]`;
}

function descriptionOf(option: JoptOption): string {
  const defaultValue = option.argument?.defaultValue;
  return defaultValue === undefined ? option.description : `${option.description} (default: ${defaultValue})`.trim();
}

const maxLength = (texts: readonly string[]): number => Math.max(...texts.map((text) => text.length));

/**
 * The usage text of a tool as padded lines: two columns, with the options sorted by name
 * (joptsimple.BuiltinHelpFormatter, 80 characters wide, with 2 spaces between the columns).
 */
export function joptHelp(options: readonly JoptOption[]): readonly string[] {
  const sorted = [...options].sort((a, b) => compareTexts(a.name, b.name));
  const requiredMark = ({ conditions }: JoptOption) => (conditions?.isRequired ? '* ' : '');
  const title = options.some(requiredMark) ? 'Option (* = required)' : 'Option';
  const rows = [
    [title, 'Description'],
    ['-'.repeat(title.length), '-----------'],
    ...sorted.map((option) => [
      `${requiredMark(option)}--${option.name}${argumentPlaceholder(option)}`,
      descriptionOf(option),
    ]),
  ] as [string, string][];
  const optionLimit = Math.min((overallWidth - separatorWidth) / 2, maxLength(rows.map(([left]) => left)));
  const descriptionLimit = Math.min(
    overallWidth - separatorWidth - optionLimit,
    maxLength(rows.map(([, right]) => right)),
  );
  const wrappedRows = rows.flatMap(([left, right]) => {
    const lefts = wrapColumn(left, optionLimit);
    const rights = wrapColumn(right, descriptionLimit);
    return Array.from(
      { length: Math.max(lefts.length, rights.length) },
      (_, i) => [lefts[i] ?? '', rights[i] ?? ''] as const,
    );
  });
  // After wrapping, each column shrinks to its widest line. The second one may be narrower than its limit.
  const optionWidth = Math.min(optionLimit, maxLength(wrappedRows.map(([left]) => left)));
  const descriptionWidth = Math.min(
    overallWidth - separatorWidth - optionWidth,
    maxLength(wrappedRows.map(([, right]) => right)),
  );
  return wrappedRows.map(([left, right]) => left.padEnd(optionWidth + separatorWidth) + right.padEnd(descriptionWidth));
}
