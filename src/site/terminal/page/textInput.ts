import type { Terminal } from '@xterm/xterm';
import { keysForChange } from '../editor/keys';

/** The key code of every key that an input method or a touch keyboard handles. */
const inputMethodKeyCode = 229;

/** Whether a key event becomes text in the terminal's hidden field, so that xterm.js must leave it alone. */
export function isTextKey(event: KeyboardEvent): boolean {
  if (event.type === 'keypress' || event.isComposing || event.keyCode === inputMethodKeyCode) return true;
  return event.key === 'Dead' || ([...event.key].length === 1 && !event.ctrlKey && !event.altKey && !event.metaKey);
}

/**
 * Passes each change of the terminal's hidden field on as keys. So a Korean syllable grows in the line while it is
 * composed. xterm.js reads the field after a timer instead, which mixes up syllables on a busy computer.
 * @param element contains the terminal
 */
export function forwardTextInput(terminal: Terminal, element: HTMLElement): void {
  const field = terminal.textarea!;
  let oldText = '';
  const takeOver = (type: string, listener?: () => void) =>
    element.addEventListener(
      type,
      (event) => {
        event.stopPropagation();
        listener?.();
      },
      { capture: true },
    );
  for (const type of ['compositionstart', 'compositionupdate', 'compositionend']) takeOver(type);
  takeOver('beforeinput', () => (oldText = field.value));
  takeOver('input', () => terminal.input(keysForChange(oldText, field.value)));
  terminal.onKey(() => forgetTextInput(terminal));
  // For the context menu, xterm.js puts the selected output into the field.
  field.addEventListener('keydown', ({ isComposing, ctrlKey, metaKey }) => {
    if (!isComposing && !ctrlKey && !metaKey && field.selectionStart !== field.selectionEnd) forgetTextInput(terminal);
  });
}

/** Empties the hidden field, because its text is no longer what is before the cursor. */
export function forgetTextInput({ textarea }: Terminal): void {
  if (textarea) textarea.value = '';
}
