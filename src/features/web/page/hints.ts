import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

// An element explains itself in `data-hint`. The picture shows the hint of the element under the pointer, or else of
// the element with the focus. Tab stops once in each part of the picture, and the arrow keys move inside that part.

/** The attributes of an element with a hint. */
export function hinted(text: string) {
  return { 'data-hint': text, tabIndex: -1 };
}

/** The hint to show; '' for none. @param part any element of the picture */
export function useHint(part: RefObject<HTMLElement | null>): string {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [hint, setHint] = useState('');
  useEffect(() => {
    const picture = part.current!.closest('.layout')!;
    const choose = (target: EventTarget | null) => {
      const isInside = target instanceof Element && picture.contains(target);
      setElement(isInside ? target.closest<HTMLElement>('[data-hint]') : null);
    };
    const listening = new AbortController();
    const { signal } = listening;
    picture.addEventListener('pointerover', ({ target }) => choose(target), { signal });
    picture.addEventListener('pointerleave', () => choose(document.activeElement), { signal });
    picture.addEventListener('focusin', ({ target }) => choose(target), { signal });
    picture.addEventListener('focusout', () => choose(null), { signal });
    // A long hint covers a part of the picture.
    picture.addEventListener('keydown', (event) => (event as KeyboardEvent).key === 'Escape' && choose(null), {
      signal,
    });
    return () => listening.abort();
  }, []);
  // A new scene may change the hint of the same element.
  useLayoutEffect(() => setHint((element?.isConnected && element.dataset.hint) || ''));
  return hint;
}

const rowSteps: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };
const columnSteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

const hintedIn = (parent: Element, selector = '[data-hint]:not(button, details:not([open]) > div)') => [
  ...parent.querySelectorAll<HTMLElement>(selector),
];

function hasModifier({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return ctrlKey || metaKey || altKey;
}

/** A key handler: up and down move the focus through the elements with hints. */
export function moveThroughHints(event: KeyboardEvent): void {
  const step = rowSteps[event.key];
  if (step === undefined || hasModifier(event)) return;
  const items = hintedIn(event.currentTarget as Element);
  const next = items[items.findIndex((item) => item.contains(event.target as Node)) + step];
  // After the last element, the key scrolls as usual.
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/** A key handler for a table: the arrows move the focus between cells, and Enter moves it through a cell's content. */
export function moveThroughCells(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  if (hasModifier(event)) return;
  const cell = target.closest<HTMLTableCellElement>('th, td');
  if (event.key === 'Enter' && cell && !(target instanceof HTMLButtonElement)) {
    const items = [cell, ...hintedIn(cell)];
    items[(items.indexOf(target) + 1) % items.length]!.focus();
  } else if (event.key in rowSteps || event.key in columnSteps) {
    const next = cell ? neighbourOf(cell, event.key) : cellsIn(event.currentTarget as Element)[0];
    if (next || event.key in columnSteps) event.preventDefault();
    next?.focus();
  }
}

const cellsIn = (parent: Element) => hintedIn(parent, ':is(th, td)[data-hint]') as HTMLTableCellElement[];

function neighbourOf(cell: HTMLTableCellElement, key: string): HTMLElement | undefined {
  const row = cell.closest('tr')!;
  const rowStep = rowSteps[key];
  if (rowStep === undefined) {
    const cells = cellsIn(row);
    return cells[cells.indexOf(cell) + columnSteps[key]!];
  }
  const rows = [...row.closest('table')!.rows].filter((each) => each.querySelector('[data-hint]'));
  const nextRow = rows[rows.indexOf(row) + rowStep];
  const distance = ({ cellIndex }: HTMLTableCellElement) => Math.abs(cellIndex - cell.cellIndex);
  return nextRow && cellsIn(nextRow).sort((one, other) => distance(one) - distance(other))[0];
}
