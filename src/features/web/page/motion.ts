import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Beat } from '../step';
import type { Shown } from './story';

const flightMs = 700;

/** The element from which a marked element comes: `data-from` is 'producer', or 'leader' for a follower's record. */
function originOf(element: HTMLElement, table: Element): Element | null {
  if (element.dataset.from === 'producer') return table.querySelector('.producer');
  const leader = element.closest('tbody tr')?.querySelector('.leader') ?? table.querySelector('.replica.acting');
  return leader?.querySelector(`[data-offset="${element.dataset.offset}"]`) ?? leader;
}

function bringIntoView(table: Element, selector: string): void {
  // The table must not move while the user is about to click on it.
  if (!table.querySelector('button:hover')) table.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
}

/** A small pane may have no room for the sentence about a loss. It scrolls there when no step is shown any more. */
export function useLossInView(container: RefObject<HTMLElement | null>, { beat, scene }: Shown, width: number): void {
  const isStill = beat.length === 0;
  useLayoutEffect(() => {
    if (isStill) bringIntoView(container.current!, '.few .remark .lost');
  }, [isStill, scene.lostRecords, width]);
}

/** Brings a new beat into view, and lets its records or its acknowledgement fly to their place. */
export function useFlights(container: RefObject<HTMLElement | null>, beat: Beat): void {
  useLayoutEffect(() => {
    const table = container.current!;
    if (beat.length === 0) return undefined;
    bringIntoView(table, '.acting');
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return undefined;
    const flights = [...table.querySelectorAll<HTMLElement>('[data-from]')].map((element) => {
      const to = element.getBoundingClientRect();
      const origin = originOf(element, table)?.getBoundingClientRect();
      // A narrow picture has no producer. Its records drop in from above.
      const from = origin?.width ? origin : { x: to.x, y: to.y - to.height };
      return { element, start: `translate(${from.x - to.x}px, ${from.y - to.y}px)` };
    });
    const animations = flights.map(({ element, start }) =>
      element.animate({ transform: [start, 'none'], zIndex: [3, 3] }, { duration: flightMs, easing: 'ease-in-out' }),
    );
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [beat[0]]);
}
