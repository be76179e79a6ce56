import type { Terminal } from '@xterm/xterm';
import { isTextKey } from './textInput';

/**
 * Leaves some keys to the browser: copying, pasting, zooming, the function keys, and the two ways out of the terminal,
 * Shift-Tab and Escape followed by Tab.
 */
export function shareKeysWithBrowser(terminal: Terminal): void {
  let followsEscape = false;
  terminal.textarea?.addEventListener('blur', () => (followsEscape = false));
  terminal.attachCustomKeyEventHandler((event) => {
    if (event.type !== 'keydown') return !isTextKey(event);
    const leaves = event.key === 'Tab' && (event.shiftKey || followsEscape);
    followsEscape = event.key === 'Escape';
    if (leaves || isTextKey(event) || /^F\d+$/.test(event.key)) return false;
    if (!event.ctrlKey || event.altKey) return true;
    // With a Korean or Cyrillic layout, `key` is no Latin letter.
    const key = /^[ -~]$/.test(event.key) ? event.key.toLowerCase() : event.code.replace('Key', '').toLowerCase();
    if (key === 'c' && terminal.hasSelection()) {
      // The browser copies first. The next Ctrl-C interrupts again.
      setTimeout(() => terminal.clearSelection());
      return false;
    }
    return !/^[v\d+=_-]$/.test(key);
  });
}

export function scrollByTouch(terminal: Terminal, element: HTMLElement): void {
  let lastY = 0;
  element.addEventListener('touchstart', ({ touches }) => (lastY = touches[0]?.clientY ?? 0), { passive: true });
  element.addEventListener('touchmove', (event) => {
    if (event.touches.length !== 1) return;
    const rowHeight = element.clientHeight / terminal.rows;
    const rows = Math.trunc((lastY - event.touches[0]!.clientY) / rowHeight);
    lastY -= rows * rowHeight;
    terminal.scrollLines(rows);
    event.preventDefault();
  });
}
