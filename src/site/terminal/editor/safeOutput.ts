import { escapeControls } from '../../../base/text/visible';

/** Colours, and the sequence with which the progress line erases itself. */
const allowedSequence = /(\u001b\[(?:[\d;:]{0,40}m|K))/;
const unfinishedSequence = /\u001b(?:\[[\d;:]{0,40})?$/;
const unusualCharacters = /[^\t\n\r -~]+/g;

/** The style 8 makes text invisible. The numbers that follow 38, 48 or 58 belong to a colour. */
function conceals(sequence: string): boolean {
  const styles = sequence.slice(2, -1).replace(/(?<=^|;)[345]8;(?:5;\d*|2;\d*;\d*;\d*)/g, '');
  return styles.split(';').some((style) => Number.parseInt(style, 10) === 8);
}

/**
 * Keeps colours, tabs and line ends, and shows all other control characters as text. So a record cannot set a title,
 * hide a link or later output, write to the clipboard, or make the terminal send an answer as if the user had typed it.
 */
export function safeText(text: string): string {
  return text
    .split(allowedSequence)
    .map((part, index) => (index % 2 === 1 && !conceals(part) ? part : part.replace(unusualCharacters, escapeControls)))
    .join('');
}

/** `safeText` for output whose pieces may end inside a sequence. */
export class SafeOutput {
  private held = '';

  add(piece: string): string {
    const text = this.held + piece;
    const last = text.lastIndexOf('\u001b');
    this.held = last >= 0 && unfinishedSequence.test(text.slice(last)) ? text.slice(last) : '';
    return safeText(text.slice(0, text.length - this.held.length));
  }

  /** Returns the beginning of a sequence that was never finished. */
  end(): string {
    const { held } = this;
    this.held = '';
    return safeText(held);
  }
}
