import { useEffect, useState } from 'preact/hooks';
import { unlessFailed } from '../../../../base/unlessFailed';
import { useTranslate } from './translation';

const themes = ['auto', 'light', 'dark'] as const;

/** The button for a light, dark or automatic theme. The browser stores the choice. */
export function ThemeButton() {
  const translate = useTranslate();
  const [theme, setTheme] = useState(() => storedTheme() ?? 'auto');
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    // A page that was opened from a file may have no storage.
    unlessFailed(() => localStorage.setItem('theme', theme));
  }, [theme]);
  const next = themes[(themes.indexOf(theme) + 1) % themes.length]!;
  // A value in its own brackets, such as `[theme]`, is translated too.
  const description = translate(['Colours: {0}. Next: {1}.', [theme], [next]]);
  return (
    <button type="button" class="theme" onClick={() => setTheme(next)} aria-label={description} data-hint={description}>
      {{ auto: '◐', light: '☀', dark: '☾' }[theme]}
    </button>
  );
}

function storedTheme(): (typeof themes)[number] | undefined {
  return unlessFailed(() => themes.find((theme) => theme === localStorage.getItem('theme')));
}
