import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useObservable } from '../page/observable';
import { language, theme, themes, translate } from '../page/preferences';
import { LicensesLink } from './licensesLink';

interface HeaderProps {
  /** The buttons with which a narrow window chooses its panes. */
  readonly views: ComponentChildren;
  /** The entries of the menu. */
  readonly rareTools: ComponentChildren;
  /** A wide window always shows these buttons. */
  readonly children: ComponentChildren;
}

/** In a narrow window, the menu also opens the other buttons and the guide's tabs. */
function partsOfMenu(): string {
  return matchMedia('(width < 56rem)').matches
    ? '.site-menu-button, .site-tools, .site-tabs'
    : '.site-menu-button, .site-menu';
}

/** The name of the site, its buttons and its menu. A narrow window has all buttons in the menu. */
export function Header({ views, rareTools, children }: HeaderProps) {
  const [isOpen, setOpen] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const close = () => {
    opener.current!.focus();
    setOpen(false);
  };
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const isInside = ({ target }: Event) => (target as Element).closest(partsOfMenu()) !== null;
    const closeIfOutside = (event: Event) => isInside(event) || setOpen(false);
    const closeAtEscape = (event: KeyboardEvent) => event.key === 'Escape' && isInside(event) && close();
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    // Closing at `focusin` would move a narrow window's buttons between the press and the release of a finger.
    addEventListener('click', closeIfOutside, options);
    addEventListener('keyup', closeIfOutside, options);
    addEventListener('keydown', closeAtEscape, options);
    return () => listening.abort();
  }, [isOpen]);
  // The entry disappears, so its dialog must give the focus back to the menu's button.
  const closeAtChoice = ({ target }: Event) => {
    if (isOpen && (target as Element).matches(':is(.site-tools, .site-menu) > :is(a, button):not(.site-theme)'))
      close();
  };
  return (
    <div class="site-header">
      <h1>
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d="M12 1 24 11H0z" fill="#b5532f" />
          <path d="M3 13h5v9H3zm6.5 0h5v9h-5z" fill="var(--committed)" />
          <path d="M16 13h5v9h-5z" fill="var(--waiting)" />
        </svg>
        <span>Kafka Lab</span>
      </h1>
      {views}
      <p class="site-tagline site-faint">{translate(['A simulated cluster. Nothing leaves this browser.'])}</p>
      <button
        ref={opener}
        type="button"
        class="site-menu-button site-quiet"
        aria-expanded={isOpen}
        aria-controls="site-menu"
        onClick={() => setOpen(!isOpen)}
      >
        {translate(['Menu'])}
      </button>
      <div class="site-tools" onClickCapture={closeAtChoice}>
        <div class="site-menu" id="site-menu">
          {rareTools}
          <ThemeButton />
          <LicensesLink />
        </div>
        {children}
        <LanguageButton />
      </div>
    </div>
  );
}

/** It names the other language in that language, so that its readers find it. */
function LanguageButton() {
  const other = language.value === 'en' ? 'ko' : 'en';
  return (
    <button type="button" lang={other} onClick={() => language.set(other)}>
      {new Intl.DisplayNames(other, { type: 'language' }).of(other)}
    </button>
  );
}

function ThemeButton() {
  const current = useObservable(theme);
  const next = themes[(themes.indexOf(current) + 1) % themes.length]!;
  return (
    <button type="button" class="site-theme" onClick={() => theme.set(next)}>
      {translate(['Colours: {0}', [current]])}
    </button>
  );
}
