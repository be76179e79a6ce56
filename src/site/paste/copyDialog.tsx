import { useEffect, useState } from 'preact/hooks';
import { err, ok, type Result } from '../../base/result';
import type { Phrase } from '../../base/text/phrase';
import { addFile, askToReplaceCluster, safeguardTexts } from '../files/transfers';
import { Dialog } from '../page/dialog';
import { engine } from '../page/engineClient';
import { language, translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { activePlace, interceptPaste, typeIntoTerminal } from '../terminal/page/openTerminals';
import { isPastedOutput } from './describeOutput';

const fileName = 'pasted.txt';

/** The header's button for the copy of a real cluster. Pasting such output into the terminal opens the same dialog. */
export function CopyButton() {
  const [firstText, setFirstText] = useState<string>();
  useEffect(
    () =>
      interceptPaste((text) => {
        if (isPastedOutput(text)) setFirstText(text);
        return isPastedOutput(text);
      }),
    [],
  );
  return (
    <>
      <button type="button" onClick={() => setFirstText('')}>
        {translate(['Import a real cluster'])}
      </button>
      {firstText !== undefined && <CopyDialog firstText={firstText} onClose={() => setFirstText(undefined)} />}
    </>
  );
}

interface Copy {
  readonly gaps: readonly string[];
  /** Where the user's earlier work is. */
  readonly keptWork: readonly Phrase[];
}

/** Undefined while the dialog waits for the user. */
type Outcome = Result<Copy, Phrase> | 'working' | undefined;

/** Checks the text, and asks the user. Only then does the terminal replace the cluster. */
async function makeCopy(text: string, show: (outcome: Outcome) => void): Promise<void> {
  show('working');
  const safeguard = await engine().files.safeguard(activePlace.value);
  if (!safeguard.ok) return show(safeguard);
  const gaps = await engine().tryCopy(activePlace.value, fileName, text, language.value);
  if (!gaps.ok) return show(gaps);
  const file = await addFile(fileName, new TextEncoder().encode(text));
  if (!file.ok) return show(file);
  show(undefined);
  askToReplaceCluster(safeguard.value, {
    title: ['Import a real cluster'],
    text: ['The imported cluster becomes your cluster.'],
    label: ['Replace my cluster'],
    words: ['kafka-lab', 'init', '--like', file.value.argument],
    onStart: async (outcome) => {
      show('working');
      if (await outcome) show(ok({ gaps: gaps.value, keptWork: safeguardTexts(safeguard.value) }));
      else show(err(['The cluster was not imported. The terminal shows why.']));
    },
  });
}

function CopyDialog({ firstText, onClose }: { readonly firstText: string; readonly onClose: () => void }) {
  const [text, setText] = useState(firstText);
  const [outcome, setOutcome] = useState<Outcome>();
  const submit = (event: Event) => {
    event.preventDefault();
    if (outcome !== 'working') makeCopy(text, setOutcome);
  };
  const result = outcome === 'working' ? undefined : outcome;
  if (result?.ok) return <CopyReport copy={result.value} onClose={onClose} />;
  return (
    <Dialog title={translate(['Import a real cluster'])} onClose={onClose}>
      <p>
        {translate([
          'Try a failure or a restart in a simulation of your cluster. Run this on the real one, and paste the output:',
        ])}
      </p>
      <pre class="site-output" lang="en">
        kafka-topics.sh --bootstrap-server HOST:9092 --describe
      </pre>
      <form class="site-stack" onSubmit={submit}>
        <textarea
          aria-label={translate(['The output of the command'])}
          rows={10}
          wrap="off"
          required
          autofocus
          spellcheck={false}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <p class="site-faint">
          {translate(['The text stays in this browser, and your present cluster is kept.'])}{' '}
          {translate([
            'kafka-lab knows more if you add the output of kafka-configs, kafka-log-dirs and kafka-consumer-groups.',
          ])}
        </p>
        <Problem text={result?.error} />
        <div class="site-actions">
          <button type="submit" class="site-primary">
            {translate([outcome === 'working' ? 'Reading the text...' : 'Import the cluster'])}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

function CopyReport({ copy: { gaps, keptWork }, onClose }: { readonly copy: Copy; readonly onClose: () => void }) {
  const rehearse = () => {
    onClose();
    // The closing dialog gives the focus back to its button first.
    setTimeout(() => typeIntoTerminal('kafka-lab rehearse restart'));
  };
  return (
    <Dialog title={translate(['Your imported cluster'])} onClose={onClose}>
      {gaps.length > 0 && <h3>{translate(['What the imported cluster does not know'])}</h3>}
      {gaps.map((gap) => (
        <p key={gap} class="site-faint">
          {gap}
        </p>
      ))}
      {keptWork.map((text) => (
        <p key={String(text)}>{translate(text)}</p>
      ))}
      <div class="site-actions">
        <button type="button" class="site-primary" autofocus onClick={onClose}>
          {translate(['Look at the imported cluster'])}
        </button>
        <button type="button" onClick={rehearse}>
          {translate(['Rehearse a rolling restart'])}
        </button>
      </div>
    </Dialog>
  );
}
