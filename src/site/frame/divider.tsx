import type { TargetedKeyboardEvent, TargetedPointerEvent } from 'preact';
import { type Observable, useObservable } from '../page/observable';
import { rememberedChoice, translate } from '../page/preferences';

/** A pane's part of the window, which the user can change. */
interface Share {
  readonly percent: Observable<number>;
  readonly min: number;
  readonly max: number;
}

function rememberedShare(name: string, min: number, max: number, fallback: number): Share {
  const percents = Array.from({ length: max - min + 1 }, (_, index) => min + index);
  return { percent: rememberedChoice(name, percents, fallback), min, max };
}

/** The part of the height that the pane above the terminal gets. */
export const upperShare = rememberedShare('upper-percent', 15, 80, matchMedia('(width < 56rem)').matches ? 62 : 70);

/** The part of a wide window's width that the guide gets. */
export const guideShare = rememberedShare('guide-percent', 20, 65, 28);

const keyStepPercent = 5;

function moveTo({ percent, min, max }: Share, wanted: number): void {
  percent.set(Math.max(min, Math.min(max, Math.round(wanted))));
}

/**
 * The handlers with which the pointer and the keys move a divider.
 * @param percentAt the share if the divider were at the pointer
 */
function movingHandlers(
  share: Share,
  [lessKey, moreKey]: readonly [string, string],
  percentAt: (event: TargetedPointerEvent<HTMLElement>) => number,
) {
  const keySteps = { [lessKey]: -keyStepPercent, [moreKey]: keyStepPercent, Home: -100, End: 100 };
  return {
    onPointerDown: (event: TargetedPointerEvent<HTMLElement>) => event.currentTarget.setPointerCapture(event.pointerId),
    onPointerMove: (event: TargetedPointerEvent<HTMLElement>) => {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) moveTo(share, percentAt(event));
    },
    onKeyDown: (event: TargetedKeyboardEvent<HTMLElement>) => {
      const step = keySteps[event.key];
      if (step === undefined) return;
      event.preventDefault();
      moveTo(share, share.percent.value + step);
    },
  };
}

export function TerminalDivider() {
  const percent = useObservable(upperShare.percent);
  const handlers = movingHandlers(upperShare, ['ArrowUp', 'ArrowDown'], ({ currentTarget, clientY }) => {
    const terminal = currentTarget.nextElementSibling!.getBoundingClientRect();
    const height = terminal.height / (1 - percent / 100);
    return 100 - (100 * (terminal.bottom - clientY)) / height;
  });
  return (
    <hr
      class="site-divider site-terminal-divider"
      tabIndex={0}
      aria-label={translate(['Height of the terminal'])}
      aria-valuemin={100 - upperShare.max}
      aria-valuemax={100 - upperShare.min}
      aria-valuenow={100 - percent}
      {...handlers}
    />
  );
}

export function GuideDivider() {
  const percent = useObservable(guideShare.percent);
  const handlers = movingHandlers(guideShare, ['ArrowLeft', 'ArrowRight'], ({ currentTarget, clientX }) => {
    const guide = currentTarget.previousElementSibling!.getBoundingClientRect();
    return (100 * (clientX - guide.left)) / innerWidth;
  });
  return (
    <hr
      class="site-divider site-guide-divider"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={translate(['Width of the guide'])}
      aria-valuemin={guideShare.min}
      aria-valuemax={guideShare.max}
      aria-valuenow={percent}
      {...handlers}
    />
  );
}
