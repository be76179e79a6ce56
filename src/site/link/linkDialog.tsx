import { useEffect, useState } from 'preact/hooks';
import { type Phrase, verbatim } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import { runAction } from '../lesson/costs';
import { Dialog } from '../page/dialog';
import { engine, restartEngine } from '../page/engineClient';
import { removeNotice, showNotice } from '../page/notices';
import { useObservable } from '../page/observable';
import { language, translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { unbrokenWords } from '../page/unbrokenWords';
import { activePlace, costOfFreeingTerminals, focusTerminal, interceptPaste } from '../terminal/page/openTerminals';
import './link.css';
import type { Received } from './linkService';
import { linkNoticeId, openedLinks, switching } from './openedLinks';

/** A link that is cut off very early must get its message too. */
const linkFragment = /^#kl\d/;
const linkStart = /kl\d+x[0-9a-f]{8}/;
/** A command that uses a link, such as `kafka-lab open`, belongs to the shell. */
const commandStart = /^\s*(?:(?:kafka-[\w-]+|echo|printf|cat|export) |\w+=)/;

function isPastedLink(text: string): boolean {
  return linkStart.test(text.replace(/[\s>]/g, '')) && !commandStart.test(text);
}

/** The header's button for a received link. The dialog also opens for a link in the address or pasted at the prompt. */
export function LinkDialog() {
  const [firstText, setFirstText] = useState<string>();
  useEffect(() => {
    const readAddress = () => linkFragment.test(location.hash) && setFirstText(location.hash);
    readAddress();
    addEventListener('hashchange', readAddress);
    const stopIntercepting = interceptPaste((text) => {
      if (isPastedLink(text)) setFirstText(text);
      return isPastedLink(text);
    });
    return () => {
      removeEventListener('hashchange', readAddress);
      stopIntercepting();
    };
  }, []);
  const close = () => {
    // Otherwise a reload would ask again.
    if (linkFragment.test(location.hash)) history.replaceState(null, '', location.href.split('#')[0]);
    setFirstText(undefined);
  };
  return (
    <>
      <button type="button" onClick={() => setFirstText('')}>
        {translate(['Open a link'])}
      </button>
      {firstText !== undefined && <ReceiveDialog key={firstText} firstText={firstText} onClose={close} />}
    </>
  );
}

type Stage =
  | { readonly name: 'entering' | 'reading' }
  | { readonly name: 'asking' | 'opening'; readonly received: Received };

function ReceiveDialog({ firstText, onClose }: { readonly firstText: string; readonly onClose: () => void }) {
  const [text, setText] = useState(firstText);
  const [stage, setStage] = useState<Stage>({ name: firstText === '' ? 'entering' : 'reading' });
  const [problem, setProblem] = useState<Phrase>();
  const fail = (error: Phrase) => {
    setProblem(error);
    setStage({ name: 'entering' });
  };
  const open = async (linkOrName: string, received?: Received) => {
    const result = await switching(() => engine().links.open(activePlace.value, linkOrName, language.value));
    if (!result.ok) return fail(result.error);
    announce(result.value, received);
    onClose();
    // The closing dialog gives the focus back to its button first.
    setTimeout(focusTerminal);
  };
  const read = async () => {
    setProblem(undefined);
    const result = await engine().links.read(activePlace.value, text, language.value);
    if (result.ok) setStage({ name: 'asking', received: result.value });
    else fail(result.error);
  };
  useEffect(() => void (firstText !== '' && read()), []);
  const cancel = () => {
    // The engine cannot interrupt its work. It has saved nothing of the link yet.
    if (stage.name === 'opening') restartEngine();
    onClose();
  };
  const agree = (received: Received) => {
    if (stage.name === 'opening') return;
    setStage({ name: 'opening', received });
    open(text, received);
  };
  return (
    <Dialog title={translate(['Open a link'])} onClose={cancel}>
      {costOfFreeingTerminals().map((cost) => (
        <p key={cost[0]}>{translate(cost)}</p>
      ))}
      {stage.name === 'reading' && <p role="status">{translate(['Reading the link...'])}</p>}
      {stage.name === 'entering' && (
        <LinkForm text={text} problem={problem} onInput={setText} onSubmit={read} onChoose={open} />
      )}
      {'received' in stage && (
        <>
          <Commands received={stage.received} />
          <div class="site-actions">
            <button type="button" class="site-primary" onClick={() => agree(stage.received)}>
              {translate([stage.name === 'opening' ? 'Opening the link...' : 'Open the link'])}
            </button>
            <button type="button" onClick={cancel}>
              {translate(['Cancel'])}
            </button>
          </div>
        </>
      )}
    </Dialog>
  );
}

/** Shows the warnings of an opened link. A lab or drill in the user's own folder also needs a way back. */
function announce(warnings: string, received: Received | undefined): void {
  if (warnings !== '') showNotice({ id: linkNoticeId, kind: 'problem', text: verbatim(warnings) });
  else if (received && openedLinks.value.active === undefined)
    showNotice({
      id: linkNoticeId,
      kind: 'info',
      text: ['The link is open. Your own cluster stays as it is.'],
      action: { label: ['Back to my own work'], run: () => leave(received) },
    });
}

function leave({ kind }: Received): void {
  runAction(shellLine`kafka-lab ${kind} quit`, ['Back to my own work'], () => removeNotice(linkNoticeId));
}

interface LinkFormProps {
  readonly text: string;
  readonly problem: Phrase | undefined;
  readonly onInput: (text: string) => void;
  readonly onSubmit: () => void;
  /** Gets the name of a link that was opened before. */
  readonly onChoose: (name: string) => void;
}

function LinkForm({ text, problem, onInput, onSubmit, onChoose }: LinkFormProps) {
  const { names } = useObservable(openedLinks);
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return (
    <>
      <form class="site-stack" onSubmit={submit}>
        <p>{translate(['Paste the whole link. You see its commands before anything runs.'])}</p>
        <textarea
          aria-label={translate(['The link'])}
          rows={4}
          required
          autofocus
          spellcheck={false}
          value={text}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
        <Problem text={problem} />
        <div class="site-actions">
          <button type="submit" class="site-primary">
            {translate(['Show its commands'])}
          </button>
        </div>
      </form>
      {names.length > 0 && <h3>{translate(['Links that you have opened'])}</h3>}
      <div class="site-actions">
        {names.map((name) => (
          <button key={name} type="button" onClick={() => onChoose(name)}>
            {name}
          </button>
        ))}
      </div>
    </>
  );
}

function Commands({ received: { summary, lines, isOpened } }: { readonly received: Received }) {
  return (
    <>
      <p role="status">
        {translate(isOpened ? ['You have opened this link before. You continue where you left it.'] : summary)}
      </p>
      {lines.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the commands
        <pre class="site-output site-link-commands" tabIndex={0}>
          {unbrokenWords(lines.map((line) => translate(line)).join('\n'))}
        </pre>
      )}
    </>
  );
}
