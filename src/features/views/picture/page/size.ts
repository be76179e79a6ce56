import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** Follows an element's size in pixels. A scroll bar does not change it. */
export function useSize(element: RefObject<HTMLElement | null>): readonly [width: number, height: number] {
  const [size, setSize] = useState([0, 0] as readonly [number, number]);
  useLayoutEffect(() => {
    const measured = element.current!;
    const measure = () => setSize([measured.offsetWidth, measured.offsetHeight]);
    const observer = new ResizeObserver(measure);
    observer.observe(measured, { box: 'border-box' });
    measure();
    return () => observer.disconnect();
  }, []);
  return size;
}
