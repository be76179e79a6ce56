import { useEffect, useReducer } from 'preact/hooks';

/** A value that several parts of the page share. */
export class Observable<T> {
  private readonly listeners = new Set<(value: T) => void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set(value: T): void {
    if (Object.is(value, this.current)) return;
    this.current = value;
    for (const listener of [...this.listeners]) listener(value);
  }

  /** Calls the listener after each change. Returns the function that ends this. */
  subscribe(listener: (value: T) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

/** Returns the value, and renders the component again when the value changes. */
export function useObservable<T>(observable: Observable<T>): T {
  const [, render] = useReducer<number, void>((count) => count + 1, 0);
  const { value } = observable;
  useEffect(() => {
    // An effect runs some time after the rendering.
    if (!Object.is(value, observable.value)) render();
    return observable.subscribe(() => render());
  }, [observable]);
  return value;
}
