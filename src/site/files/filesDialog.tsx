import { useEffect, useRef, useState } from 'preact/hooks';
import type { Result } from '../../base/result';
import type { Message, Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { escapeControls } from '../../base/text/visible';
import { confirmFirst } from '../page/confirmation';
import { Dialog } from '../page/dialog';
import { engine } from '../page/engineClient';
import { language, translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { isPastedCompose } from '../paste/composeText';
import { EraseButton } from '../storage/eraseButton';
import { activePlace, focusTerminal, interceptPaste, runInTerminal } from '../terminal/page/openTerminals';
import { isEditable } from './editable';
import { EditorDialog } from './editorDialog';
import type { FileKind } from './fileKinds';
import type { UserFile } from './fileService';
import './files.css';
import { askToReplaceCluster, downloadExport, downloadFile, upload } from './transfers';

interface FileUse {
  readonly label: Message;
  /** The command, without the file. */
  readonly command: string;
  readonly replacesCluster?: true;
}

/** The other commands ask by themselves before they replace work or run a stranger's set-up. */
const uses: Readonly<Partial<Record<FileKind, FileUse>>> = {
  cluster: { label: ['Load the cluster'], command: 'kafka-lab import', replacesCluster: true },
  describe: { label: ['Import the cluster'], command: 'kafka-lab init --like', replacesCluster: true },
  compose: { label: ['Create the cluster'], command: 'kafka-lab init --compose', replacesCluster: true },
  startedLab: { label: ['Continue the lab'], command: 'kafka-lab import' },
  lab: { label: ['Start the lab'], command: 'kafka-lab lab start' },
  drill: { label: ['Start the drill'], command: 'kafka-lab drill start' },
  exam: { label: ['Start the exam'], command: 'kafka-lab exam start' },
  handIn: { label: ['Show the results'], command: 'kafka-lab lab report' },
};

const maxListedFiles = 200;

/** The header's button for the files. A dropped file or a pasted compose file opens the same dialog. */
export function FilesButton() {
  const [dropped, setDropped] = useState<readonly File[]>();
  useEffect(() => {
    const accept = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files') || event.defaultPrevented) return;
      // Otherwise the browser would leave the page to show the file.
      event.preventDefault();
      if (event.type === 'drop') setDropped([...event.dataTransfer.files]);
    };
    addEventListener('dragover', accept);
    addEventListener('drop', accept);
    return () => {
      removeEventListener('dragover', accept);
      removeEventListener('drop', accept);
    };
  }, []);
  useEffect(
    () =>
      interceptPaste((text) => {
        if (!isPastedCompose(text)) return false;
        setDropped([new File([text], 'docker-compose.yml')]);
        return true;
      }),
    [],
  );
  return (
    <>
      <button type="button" onClick={() => setDropped([])}>
        {translate(['Files'])}
      </button>
      {dropped && <FilesDialog dropped={dropped} onClose={() => setDropped(undefined)} />}
    </>
  );
}

function FilesDialog({ dropped, onClose }: { readonly dropped: readonly File[]; readonly onClose: () => void }) {
  const [changeCount, setChangeCount] = useState(0);
  const listing = useEngineAnswer(({ files }) => files.list(activePlace.value), [changeCount]);
  const [problem, setProblem] = useState<Phrase>();
  const [addedNames, setAddedNames] = useState<readonly string[]>([]);
  const [edited, setEdited] = useState<{ readonly file?: UserFile; readonly text: string }>();
  const picker = useRef<HTMLInputElement>(null);

  /** Shows the failure, or the changed list. */
  const settle = async <T,>(action: Promise<Result<T, Phrase>>): Promise<Result<T, Phrase>> => {
    const result = await action;
    setProblem(result.ok ? undefined : result.error);
    setChangeCount((count) => count + 1);
    return result;
  };
  const uploadAll = async (files: readonly File[]) => {
    const results = await Promise.all(files.map(upload));
    setAddedNames(results.filter((result) => result.ok).map(({ value }) => value.name));
    setProblem(results.find((result) => !result.ok)?.error);
    setChangeCount((count) => count + 1);
  };
  useEffect(() => {
    if (dropped.length > 0) uploadAll(dropped);
  }, [dropped]);

  const leaveForTerminal = () => {
    onClose();
    // The closing dialog gives the focus back to its button first.
    setTimeout(focusTerminal);
  };
  const open = async (file: UserFile, { label, command, replacesCluster }: FileUse) => {
    const words = [...command.split(' '), file.argument];
    if (!replacesCluster) {
      runInTerminal(shellText(words));
      return leaveForTerminal();
    }
    const safeguard = await settle(engine().files.safeguard(activePlace.value));
    if (!safeguard.ok) return;
    askToReplaceCluster(safeguard.value, {
      title: file.name,
      text: ['The cluster in this file becomes your cluster.'],
      label,
      words,
      onStart: leaveForTerminal,
    });
  };
  const edit = async (file: UserFile) => {
    const text = await settle(engine().files.readText(activePlace.value, file.path));
    if (text.ok) setEdited({ file, text: text.value });
  };
  const askToDelete = ({ name, path }: UserFile) =>
    confirmFirst({
      title: name,
      texts: [['Delete this file? You cannot undo this.']],
      label: ['Delete'],
      run: () => settle(engine().files.remove(activePlace.value, path)),
    });
  const closeEditor = () => {
    setEdited(undefined);
    setChangeCount((count) => count + 1);
  };

  const files = listing?.ok ? listing.value : [];
  return (
    <Dialog title={translate(['Files'])} onClose={onClose}>
      <p class="site-faint">
        {translate(['These are the files of the terminal. They are stored in this browser. You can drop files here.'])}
      </p>
      <div class="site-actions">
        <button type="button" onClick={() => settle(downloadExport())}>
          {translate(['Download the cluster'])}
        </button>
        <button type="button" onClick={() => picker.current!.click()}>
          {translate(['Add files'])}
        </button>
        <button type="button" onClick={() => setEdited({ text: '' })}>
          {translate(['New file'])}
        </button>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            uploadAll([...currentTarget.files!]);
            currentTarget.value = '';
          }}
        />
      </div>
      <Problem text={listing?.ok === false ? listing.error : problem} />
      <p role="status" class="site-file-status">
        {addedNames.length > 0 && translate(['Added: {0}', escapeControls(addedNames.join(', '))])}
      </p>
      {listing?.ok && files.length === 0 && <p>{translate(['There are no files yet.'])}</p>}
      <ul class="site-files">
        {files.slice(0, maxListedFiles).map((file) => {
          const use = uses[file.kind];
          return (
            <li key={file.path}>
              <span>
                <code>{escapeControls(file.name)}</code> <span class="site-faint">{sizeText(file.size)}</span>
              </span>
              <span class="site-actions">
                {use && <FileButton file={file} label={use.label} isMain onClick={() => open(file, use)} />}
                {isEditable(file) && <FileButton file={file} label={['Edit']} onClick={() => edit(file)} />}
                <FileButton file={file} label={['Download']} onClick={() => settle(downloadFile(file))} />
                <FileButton file={file} label={['Delete']} onClick={() => askToDelete(file)} />
              </span>
            </li>
          );
        })}
      </ul>
      {files.length > maxListedFiles && <p>{translate(['and {0} more', files.length - maxListedFiles])}</p>}
      <div class="site-actions">
        <EraseButton />
      </div>
      {edited && <EditorDialog file={edited.file} savedText={edited.text} onClose={closeEditor} />}
    </Dialog>
  );
}

interface FileButtonProps {
  readonly file: UserFile;
  readonly label: Message;
  readonly isMain?: boolean;
  readonly onClick: () => void;
}

function FileButton({ file, label, isMain, onClick }: FileButtonProps) {
  const fullLabel = translate(['{0}: {1}', label, file.name]);
  return (
    <button type="button" class={isMain ? 'site-primary' : 'site-quiet'} aria-label={fullLabel} onClick={onClick}>
      {translate(label)}
    </button>
  );
}

function sizeText(bytes: number): string {
  if (bytes < 1e3) return `${bytes} B`;
  const [unit, size] = bytes < 1e6 ? ['kilobyte', bytes / 1e3] : ['megabyte', bytes / 1e6];
  return new Intl.NumberFormat(language.value, { style: 'unit', unit, maximumSignificantDigits: 2 }).format(size);
}
