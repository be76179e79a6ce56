import { FitAddon } from '@xterm/addon-fit';
import { Unicode11Addon } from '@xterm/addon-unicode11';
import { type ITheme, type IUnicodeVersionProvider, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import type { Grid } from '../editor/editArea';

/** Rows. It holds the description of 10,000 partitions, also if each line is wrapped once. */
const scrollback = 25_000;
/** terminal.css defines the fonts for Hangul. They come before `monospace`, whose Hangul may be too narrow. */
const fontFamily = [
  'ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono"',
  '"Hangul on macOS", "Hangul on Windows", "Hangul on Linux", monospace',
].join(', ');

/** A terminal of xterm.js with its add-ons. */
export interface Xterm {
  readonly terminal: Terminal;
  readonly grid: Grid;
  /** The size that fills the terminal's element. Undefined if that is hidden. */
  fittingSize(): { readonly cols: number; readonly rows: number } | undefined;
}

/** Creates a terminal that is not in the document yet. */
export function createXterm(): Xterm {
  const terminal = new Terminal({
    allowProposedApi: true,
    convertEol: true,
    cursorInactiveStyle: 'outline',
    fontFamily,
    fontSize: matchMedia('(width < 39rem)').matches ? 12 : 13,
    lineHeight: 1.2,
    minimumContrastRatio: 4.5,
    scrollback,
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  const widths = unicodeWidths();
  terminal.unicode.register(widths);
  terminal.unicode.activeVersion = widths.version;
  return {
    terminal,
    grid: {
      get columns() {
        return terminal.cols;
      },
      get rows() {
        return terminal.rows;
      },
      widthOf: (codePoint) => widths.wcwidth(codePoint),
    },
    fittingSize: () => (terminal.element?.offsetParent ? fit.proposeDimensions() : undefined),
  };
}

/** The line editor must use the same widths as the terminal. The add-on only offers them to a terminal. */
function unicodeWidths(): IUnicodeVersionProvider {
  const providers: IUnicodeVersionProvider[] = [];
  const register = (provider: IUnicodeVersionProvider) => void providers.push(provider);
  new Unicode11Addon().activate({ unicode: { register } } as Terminal);
  return providers[0]!;
}

/** The page's present colours, for a terminal. */
export function pageTheme(isDark: boolean): ITheme {
  const probe = document.body.appendChild(document.createElement('span'));
  const colour = (name: string) => {
    probe.style.color = `var(--${name})`;
    return getComputedStyle(probe).color;
  };
  const [red, green, yellow, blue] = [colour('lost'), colour('good'), colour('waiting-ink'), colour('committed')];
  const [magenta, cyan] = isDark ? ['#d9a0ff', '#5fd3e0'] : ['#8a2fb0', '#0b6e7d'];
  const [ink, paper, faint] = [colour('ink'), colour('paper'), colour('faint')];
  probe.remove();
  return {
    ...{ foreground: ink, background: paper, cursor: ink, cursorAccent: paper },
    ...{ red, green, yellow, blue, magenta, cyan },
    ...{ brightRed: red, brightGreen: green, brightYellow: yellow, brightBlue: blue },
    ...{ brightMagenta: magenta, brightCyan: cyan, brightBlack: faint },
    selectionBackground: isDark ? '#35507f' : '#c4dbf7',
  };
}

/** All text of the screen and its scrollback. Wrapped rows are joined. */
export function textOf({ buffer: { active } }: Terminal): string {
  let text = '';
  for (let row = 0; row < active.length; row++) {
    const rowText = active.getLine(row)!.translateToString(true);
    text += active.getLine(row + 1)?.isWrapped ? rowText : `${rowText}\n`;
  }
  return text.replace(/ +$/gm, '').trimEnd();
}
