import type { Message } from '../../../base/text/phrase';
import { splitShellWords } from '../../../base/text/typedWords';
import { escapeControls } from '../../../base/text/visible';
import { confirmFirst } from '../../page/confirmation';
import { engine } from '../../page/engineClient';
import { Observable } from '../../page/observable';
import { language, translate, withStorage } from '../../page/preferences';
import type { CommandEnd, EditedFile, TerminalPlace } from '../messages';
import { TerminalView } from './terminalView';

const folderKey = 'kafka-lab.folder';
const commandEndListeners = new Set<(end: CommandEnd) => void>();
const pasteInterceptors = new Set<(text: string) => boolean>();

/** No terminal has run in this browser before. False if the browser's storage is blocked. */
export const isFirstVisit = withStorage((storage) => storage.getItem(folderKey)) === null;

/** The first terminal, and the second one if it is open. Empty until the pane is shown. */
export const openTerminals = new Observable<readonly TerminalView[]>([]);

/** The terminal that had the focus last. */
export const activeTerminal = new Observable<TerminalView | undefined>(undefined);

/** The folder and the environment of the active terminal. Undefined until its first prompt. */
export const activePlace = new Observable<TerminalPlace | undefined>(undefined);

/** Grows whenever a command begins to wait, as a consumer does. */
export const waitingCommands = new Observable(0);

/** A command that waits for the editor. */
export interface EditRequest {
  readonly file: EditedFile;
  /** Removes the request, and lets the command end. */
  readonly close: () => void;
}

/** The requests of all terminals, oldest first. */
export const editRequests = new Observable<readonly EditRequest[]>([]);

/** The active terminal. The first call opens it, in the folder of the last visit. */
export function currentTerminal(): TerminalView {
  if (activeTerminal.value) return activeTerminal.value;
  const folder = withStorage((storage) => storage.getItem(folderKey));
  return openTerminal(folder ? { folder, environment: {} } : undefined);
}

/** Opens the second terminal, at the place of the first one. */
export function openSecondTerminal(): TerminalView {
  const { place } = currentTerminal();
  return openTerminals.value[1] ?? openTerminal(place);
}

/** Closes the second terminal. It asks first if that ends a command. */
export function askToCloseSecondTerminal(): void {
  const second = openTerminals.value[1];
  const isBusy = second && (isTaken(second) || second.state.value === 'running');
  const label: Message = ['Close terminal 2'];
  const texts: Message[] = isBusy ? [['This ends the command that runs in terminal 2.']] : [];
  confirmFirst({ title: label, texts, label, run: closeSecondTerminal });
}

/** Closes the second terminal, and ends its command. */
function closeSecondTerminal(): void {
  const [first, second] = openTerminals.value;
  if (!first || !second) return;
  second.close();
  openTerminals.set([first]);
  activate(first);
  first.focus();
}

/** Puts a command at the prompt, where the user can change it and press Enter. It may have several lines. */
export function typeIntoTerminal(command: string): void {
  freeTerminal().offer(command, { runs: false });
  focusTerminal();
}

/** Runs a command as if the user had typed it. If the active terminal is taken, the other one runs it. */
export function runInTerminal(command: string): void {
  const view = freeTerminal();
  if (isTaken(view))
    view.say(translate(['Both terminals are busy, so this waits. Ctrl-C also cancels it: {0}', command]));
  view.offer(command, { runs: true });
}

/** What `freeAllTerminals` would cost now, for the question before it. */
export function costOfFreeingTerminals(): readonly Message[] {
  return openTerminals.value.some(isTaken) ? [['This ends the commands that run in the terminals.']] : [];
}

/** Presses Ctrl-C in each terminal that a command keeps, and waits until these commands have ended. */
export async function freeAllTerminals(): Promise<void> {
  await Promise.all(openTerminals.value.map(endCommandIn));
}

/** A command that has just begun may still turn out to keep its terminal, or end by itself. */
function endCommandIn(view: TerminalView): Promise<void> {
  return new Promise((resolve) => {
    let isInterrupted = false;
    const check = (): void => {
      if (isTaken(view)) {
        if (isInterrupted) return;
        isInterrupted = true;
        view.press('\u0003');
      } else if (view.state.value !== 'running') {
        for (const stop of stops) stop();
        resolve();
      }
    };
    const stops = [view.state.subscribe(check), waitingCommands.subscribe(check)];
    check();
  });
}

/** Like `runInTerminal`, but the command never waits for a terminal. It must need no input. */
export async function runAtOnce(command: string): Promise<void> {
  const view = freeTerminal();
  // A command that has just begun may keep its terminal too.
  const mayBeTaken =
    view.state.value === 'running' && openTerminals.value.some((each) => each !== view && isTaken(each));
  if (!isTaken(view) && !mayBeTaken) return view.offer(command, { runs: true });
  const [name, ...argv] = splitShellWords(command).words;
  view.say(translate(['Both terminals are busy, so this ran beside them: {0}', command]));
  const { texts } = await engine().run({ name: name!, argv, ...view.place, language: language.value });
  for (const line of texts
    .map(({ text }) => text)
    .join('')
    .split('\n'))
    if (line !== '') view.say(escapeControls(line));
}

/** Gives the keyboard to the active terminal. */
export function focusTerminal(): void {
  currentTerminal().focus();
}

/** Shows the prompts again, after the page has changed the cluster without a terminal. */
export function renewPrompts(): void {
  for (const view of openTerminals.value) view.dialogue.renewPrompt();
}

/** Calls the listener after each typed command and its automatic `lab check`. Returns a function that removes it. */
export function onCommandEnd(listener: (end: CommandEnd) => void): () => void {
  commandEndListeners.add(listener);
  return () => void commandEndListeners.delete(listener);
}

/** Offers text that is pasted at the prompt to `takes`, which returns true to keep it from the terminal. */
export function interceptPaste(takes: (text: string) => boolean): () => void {
  pasteInterceptors.add(takes);
  return () => void pasteInterceptors.delete(takes);
}

/** Whether a command keeps the terminal. A question does not, because a new command cancels it. */
function isTaken({ isTaken: hasWaitingCommand, dialogue: { kind } }: TerminalView): boolean {
  return kind === 'input' || kind === 'line' || kind === 'key' || (hasWaitingCommand && kind === undefined);
}

/** Activates a terminal that is not taken. If both are, a command must wait in the active one. */
function freeTerminal(): TerminalView {
  const active = currentTerminal();
  if (!isTaken(active)) return active;
  const other = openTerminals.value.find((view) => view !== active) ?? openSecondTerminal();
  return isTaken(other) ? active : activate(other);
}

function activate(view: TerminalView): TerminalView {
  activeTerminal.set(view);
  if (view.state.value !== 'starting') publishPlace(view);
  return view;
}

function publishPlace(view: TerminalView): void {
  const { place } = view;
  if (view !== activeTerminal.value || !place) return;
  if (JSON.stringify(place) !== JSON.stringify(activePlace.value)) activePlace.set(place);
  withStorage((storage) => storage.setItem(folderKey, place.folder));
}

function requestEditor(file: EditedFile, finish: () => void): void {
  const close = () => {
    editRequests.set(editRequests.value.filter((request) => request.file !== file));
    finish();
  };
  editRequests.set([...editRequests.value, { file, close }]);
}

function openTerminal(place: TerminalPlace | undefined): TerminalView {
  const view: TerminalView = new TerminalView(place, {
    onFocus: () => void activate(view),
    onPlace: () => publishPlace(view),
    onCommandEnd: (end) => {
      for (const listener of [...commandEndListeners]) listener(end);
    },
    onCommandWaits: () => {
      waitingCommands.set(waitingCommands.value + 1);
      for (const { text, runs } of view.dialogue.takeOffered()) freeTerminal().offer(text, { runs });
    },
    onEdit: requestEditor,
    onExit: () => {
      if (view === openTerminals.value[1]) closeSecondTerminal();
      else view.say(translate(['The first terminal stays open.']));
    },
    takesPaste: (text) => [...pasteInterceptors].some((takes) => takes(text)),
  });
  openTerminals.set([...openTerminals.value, view]);
  return activate(view);
}

// Tests and the browser's console read a terminal through this name, because xterm.js draws only the visible rows.
Object.assign(globalThis, { kafkaLabTerminalText: (index = 0) => openTerminals.value[index]?.text() });
