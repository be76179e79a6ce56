import { useEffect, useState } from 'preact/hooks';

/** A lower window has no room for three panes. */
const minPixelsForAllPanes = 540;

/**
 * The pixels above a phone's keyboard while the user types in a terminal, or else undefined. The keyboard covers the
 * page without making it smaller, so CSS cannot see it.
 */
export function useHeightAboveKeyboard(): number | undefined {
  const [height, setHeight] = useState<number>();
  useEffect(() => {
    const viewport = window.visualViewport;
    if (!viewport || !matchMedia('(pointer: coarse)').matches) return undefined;
    const isTyping = () => document.querySelector('.site-terminals:focus-within') !== null;
    const update = () => {
      const pixels = Math.round(viewport.height * viewport.scale);
      setHeight(isTyping() && pixels < minPixelsForAllPanes ? pixels : undefined);
    };
    // A tap in the guide takes the focus. The layout stays until the keyboard closes, so that the tap hits its button.
    const updateIfTyping = () => isTyping() && update();
    viewport.addEventListener('resize', update);
    document.addEventListener('focusin', updateIfTyping);
    return () => {
      viewport.removeEventListener('resize', update);
      document.removeEventListener('focusin', updateIfTyping);
    };
  }, []);
  // The browser has scrolled to the terminal's earlier place.
  useEffect(() => void (height !== undefined && scrollTo(0, 0)), [height]);
  return height;
}
