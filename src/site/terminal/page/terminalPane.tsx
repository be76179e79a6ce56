import { Terminal } from '@xterm/xterm';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useObservable } from '../../page/observable';
import { translate } from '../../page/preferences';
import {
  activeTerminal,
  askToCloseSecondTerminal,
  currentTerminal,
  openSecondTerminal,
  openTerminals,
} from './openTerminals';
import './terminal.css';
import { screenReaderMode, type TerminalView } from './terminalView';

const helpId = 'terminal-help';

/** The keys that a touch keyboard lacks, and what a terminal sends for them. */
const touchKeys = [
  { label: 'Tab', data: '\t' },
  { label: 'Ctrl-C', data: '\u0003' },
  { label: 'Ctrl-D', data: '\u0004' },
  { label: '←', name: 'Left arrow', data: '\u001b[D' },
  { label: '↓', name: 'Down arrow', data: '\u001b[B' },
  { label: '↑', name: 'Up arrow', data: '\u001b[A' },
  { label: '→', name: 'Right arrow', data: '\u001b[C' },
  { label: 'Enter', data: '\r' },
] as const;

/** One or two terminals, with their buttons. */
export function TerminalPane() {
  useState(currentTerminal);
  const views = useObservable(openTerminals);
  const active = useObservable(activeTerminal);
  const readsAloud = useObservable(screenReaderMode) === 'on';
  const hasTwo = views.length > 1;
  Terminal.strings.tooMuchOutput = translate([
    'There is too much output to announce. Move through the rows to read it.',
  ]);
  return (
    <div class="site-terminals">
      <div class="site-terminal-bar">
        <p id={helpId} class="site-terminal-help">
          {translate(['Tab completes. To leave the terminal, press Esc and then Tab.'])}
          <span class="site-unseen">
            {readsAloud
              ? ''
              : ` ${translate(['To hear the output, press Shift-Tab and turn on the screen reader mode.'])}`}
          </span>
        </p>
        <button
          type="button"
          class="site-quiet"
          aria-pressed={readsAloud}
          onClick={() => screenReaderMode.set(readsAloud ? 'off' : 'on')}
        >
          {translate(['Screen reader mode'])}
        </button>
        <button
          type="button"
          class="site-quiet"
          onClick={() => (hasTwo ? askToCloseSecondTerminal() : openSecondTerminal())}
        >
          {translate([hasTwo ? 'Close terminal 2' : 'Open terminal 2'])}
        </button>
      </div>
      <div class="site-terminal-views">
        {views.map((view, index) => (
          <TerminalBox key={index} view={view} number={index + 1} isMarked={hasTwo && view === active} />
        ))}
      </div>
      <TouchKeys />
    </div>
  );
}

interface BoxProps {
  readonly view: TerminalView;
  readonly number: number;
  readonly isMarked: boolean;
}

function TerminalBox({ view, number, isMarked }: BoxProps) {
  const box = useRef<HTMLDivElement>(null);
  const isStarting = useObservable(view.state) === 'starting';
  const label = translate(['Terminal {0}', number]);
  useLayoutEffect(() => {
    view.mount(box.current!);
    if (number > 1) view.focus();
  }, [view, number]);
  useLayoutEffect(() => view.describe(label, helpId), [view, label]);
  return (
    <div class="site-terminal" data-active={isMarked}>
      <div ref={box} />
      {isStarting && <p class="site-terminal-starting site-faint">{translate(['The terminal is starting…'])}</p>}
    </div>
  );
}

function TouchKeys() {
  return (
    <div class="site-terminal-keys">
      {touchKeys.map((key) => (
        <button
          key={key.label}
          type="button"
          aria-label={'name' in key ? translate([key.name]) : undefined}
          // The terminal keeps the focus, so that the touch keyboard stays open.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => currentTerminal().press(key.data)}
        >
          {key.label}
        </button>
      ))}
    </div>
  );
}
