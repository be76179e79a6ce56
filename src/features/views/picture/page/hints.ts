import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

// An element explains itself in `data-hint`. The picture shows the hint of the element under the pointer, or else of
// the element with the focus. Tab stops once in each part of the picture, and the arrow keys move inside that part.

export function hinted(text: string) {
  return { 'data-hint': text, tabIndex: -1 };
}

/** A clicked button keeps the focus, but its hint should not stay. */
const focusedSelector = ':focus:not(button), :focus-visible';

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
    picture.addEventListener('pointerleave', () => choose(document.querySelector(focusedSelector)), { signal });
    picture.addEventListener('focusin', () => choose(document.querySelector(focusedSelector)), { signal });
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

const hintedIn = (parent: Element, selector = '[data-hint]:not(button, details:not([open]) > div)') => [
  ...parent.querySelectorAll<HTMLElement>(selector),
];

/** A key handler: up and down move the focus through the elements with hints, or through those of `selector`. */
export function moveThrough(event: KeyboardEvent, selector?: string): void {
  const step = rowSteps[event.key];
  if (step === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  const items = hintedIn(event.currentTarget as Element, selector);
  const next = items[items.findLastIndex((item) => item.contains(event.target as Node)) + step];
  // After the last element, the key scrolls as usual.
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/** A key handler for the lanes: up and down move the focus between them, and Enter moves it through their records. */
export function moveThroughLanes(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  const lane = target.closest<HTMLElement>('.lane');
  if (event.key !== 'Enter') moveThrough(event, '.lane, .partition-name, .cursor');
  else if (lane && !(target instanceof HTMLButtonElement)) {
    const items = [lane, ...hintedIn(lane, '.record')];
    items[(items.indexOf(target) + 1) % items.length]!.focus();
  }
}
