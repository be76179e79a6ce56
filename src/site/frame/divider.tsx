import type { TargetedKeyboardEvent, TargetedPointerEvent } from 'preact';
import { useObservable } from '../page/observable';
import { rememberedChoice, translate } from '../page/preferences';

const minPercent = 15;
const maxPercent = 80;
const keySteps: Readonly<Record<string, number>> = { ArrowUp: -5, ArrowDown: 5, Home: -100, End: 100 };
const percents = Array.from({ length: maxPercent - minPercent + 1 }, (_, index) => minPercent + index);

/** The part of the height that the pane above the terminal gets. */
export const upperPercent = rememberedChoice(
  'upper-percent',
  percents,
  matchMedia('(width < 56rem)').matches ? 60 : 52,
);

function moveTo(percent: number): void {
  upperPercent.set(Math.max(minPercent, Math.min(maxPercent, Math.round(percent))));
}

/** The handle above the terminal. The pointer and the arrow keys move it. */
export function Divider() {
  const percent = useObservable(upperPercent);
  const drag = ({ currentTarget, pointerId, clientY }: TargetedPointerEvent<HTMLElement>) => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const terminal = currentTarget.nextElementSibling!.getBoundingClientRect();
    const height = terminal.height / (1 - percent / 100);
    moveTo(100 - (100 * (terminal.bottom - clientY)) / height);
  };
  const press = (event: TargetedKeyboardEvent<HTMLElement>) => {
    const step = keySteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    moveTo(percent + step);
  };
  return (
    <hr
      class="site-divider"
      tabIndex={0}
      aria-label={translate(['Height of the terminal'])}
      aria-valuemin={100 - maxPercent}
      aria-valuemax={100 - minPercent}
      aria-valuenow={100 - percent}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={drag}
      onKeyDown={press}
    />
  );
}
