import { useLayoutEffect, useState } from 'preact/hooks';
import type { Phrase } from '../../base/text/phrase';
import { Dialog } from '../page/dialog';
import { engine } from '../page/engineClient';
import { useObservable } from '../page/observable';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { activePlace, editRequests } from '../terminal/page/openTerminals';
import { type EditorDraft, keepDraft, storedDraft } from './editorDraft';
import { addFile } from './transfers';

interface EditorProps extends Pick<EditorDraft, 'file' | 'savedText'>, Partial<Pick<EditorDraft, 'text' | 'name'>> {
  readonly onClose: () => void;
}

/** The editor for the file that a command such as `nano` has opened, or for the text that a reload has interrupted. */
export function RequestedEditor() {
  const [request] = useObservable(editRequests);
  const [draft, setDraft] = useState(storedDraft);
  if (draft) return <EditorDialog {...draft} onClose={() => setDraft(undefined)} />;
  if (!request) return null;
  const { file, close } = request;
  return <EditorDialog key={file} file={file} savedText={file.text} onClose={close} />;
}

export function EditorDialog({ file, savedText, onClose, ...draft }: EditorProps) {
  const [name, setName] = useState(draft.name ?? '');
  const [text, setText] = useState(draft.text ?? savedText);
  const [problem, setProblem] = useState<Phrase>();
  const [replacesChange, setReplacesChange] = useState(false);
  useLayoutEffect(() => (text === savedText ? undefined : keepDraft({ file, savedText, text, name })), [text, name]);
  const save = async (event: Event) => {
    event.preventDefault();
    const saved = file
      ? await engine().files.writeText(activePlace.value, file.path, text, replacesChange ? undefined : savedText)
      : await addFile(name.trim(), new TextEncoder().encode(text), 'refuse');
    if (!saved.ok) setProblem(saved.error);
    else if (saved.value === 'changed') {
      setProblem(['The file has changed since you opened it. Save again to replace that change.']);
      setReplacesChange(true);
    } else onClose();
  };
  const closeUnlessChanged = () =>
    text === savedText ? onClose() : setProblem(['The text has changed. Save it, or discard the changes.']);
  return (
    <Dialog title={file?.name ?? translate(['New file'])} onClose={closeUnlessChanged}>
      <form class="site-stack" onSubmit={save}>
        {!file && (
          <label class="site-field">
            {translate(['Name of the file'])}
            <input
              type="text"
              required
              autofocus
              autocapitalize="off"
              placeholder="plan.json"
              value={name}
              onInput={({ currentTarget }) => setName(currentTarget.value)}
            />
          </label>
        )}
        <textarea
          aria-label={translate(['Text of the file'])}
          rows={16}
          wrap="off"
          spellcheck={false}
          autocapitalize="off"
          autofocus={file !== undefined}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <Problem text={problem} />
        <div class="site-actions">
          <button type="submit" class="site-primary">
            {translate(['Save'])}
          </button>
          <button type="button" onClick={onClose}>
            {translate([text === savedText ? 'Cancel' : 'Discard the changes'])}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
