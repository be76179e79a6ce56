import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Beat } from '../step';

const maxFlightMs = 700;
/** A shorter flight would only flicker. */
const minFlightMs = 300;

/** The element from which a marked element comes. `data-from` is 'producer' or 'leader'. */
function originOf(element: HTMLElement, picture: Element): Element | null {
  if (element.dataset.from === 'producer') return picture.querySelector('.producer');
  const lanes = element.closest('.lanes');
  if (lanes) return lanes.querySelector('[data-role="leader"] .log');
  return picture.querySelector('.lane[data-step] .record:last-of-type') ?? picture.querySelector('[data-step]');
}

/** Brings a new beat into view, and lets its records or its acknowledgement fly to their place. */
export function useFlights(stage: RefObject<HTMLElement | null>, beat: Beat, stepMs: number): void {
  useLayoutEffect(() => {
    if (beat.length === 0) return undefined;
    const picture = stage.current!.closest('.layout')!;
    // The stage must not move while the user is about to click on it.
    if (!stage.current!.querySelector('button:hover'))
      picture.querySelector('[data-step]')?.scrollIntoView({ block: 'nearest' });
    if (stepMs < minFlightMs || matchMedia('(prefers-reduced-motion: reduce)').matches) return undefined;
    const flights = [...picture.querySelectorAll<HTMLElement>('[data-from]')].map((element) => {
      const to = element.getBoundingClientRect();
      const from = originOf(element, picture)?.getBoundingClientRect() ?? to;
      // A fetched record keeps its offset.
      const x = element.matches('.lane [data-from="leader"]') ? 0 : from.x - to.x;
      return { element, start: `translate(${x}px, ${from.y - to.y}px)` };
    });
    const animations = flights.map(({ element, start }) =>
      element.animate(
        { transform: [start, 'none'], zIndex: [3, 3] },
        { duration: Math.min(stepMs, maxFlightMs), easing: 'ease-in-out' },
      ),
    );
    return () => {
      for (const animation of animations) animation.cancel();
    };
  }, [beat[0]]);
}
