import { err, type Result } from '../../base/result';
import { fixedCommand, type Message, type Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { confirmFirst } from '../page/confirmation';
import { offerDownload } from '../page/download';
import { engine } from '../page/engineClient';
import { removeNotice, showNotice } from '../page/notices';
import { language } from '../page/preferences';
import {
  activePlace,
  costOfFreeingTerminals,
  freeAllTerminals,
  onCommandEnd,
  runInTerminal,
} from '../terminal/page/openTerminals';
import type { Safeguard, UserFile } from './fileService';

/** Downloads the cluster, or the active lab with its progress. */
export async function downloadExport(): Promise<Result<unknown, Phrase>> {
  const exported = await engine().files.exported(activePlace.value, language.value);
  if (exported.ok) offerDownload(exported.value.name, exported.value.content);
  return exported;
}

export async function downloadFile({ path }: UserFile): Promise<Result<unknown, Phrase>> {
  const content = await engine().files.read(activePlace.value, path);
  if (content.ok) offerDownload(path.slice(path.lastIndexOf('/') + 1), content.value);
  return content;
}

/** Runs the action of a notice, which has no other place for a failure. */
export async function withFailureNotice(action: Promise<Result<unknown, Phrase>>): Promise<void> {
  const result = await action;
  if (!result.ok) showNotice({ kind: 'problem', text: result.error });
}

/** A command that replaces the user's cluster, and the question before it. */
interface Replacement {
  readonly title: Phrase;
  /** Says what the new cluster is. */
  readonly text: Message;
  readonly label: Message;
  readonly words: readonly string[];
  /** Called at the user's consent. `outcome` tells whether the command succeeded. */
  readonly onStart: (outcome: Promise<boolean>) => void;
}

/** Asks first, and then replaces the cluster. */
export function askToReplaceCluster(safeguard: Safeguard, { title, text, label, words, onStart }: Replacement): void {
  const texts = [text, ...costOfFreeingTerminals(), ...safeguardTexts(safeguard)];
  confirmFirst({ title, texts, label, run: () => onStart(replaceCluster(safeguard, words)) });
}

/** Runs a command that replaces the cluster, if the present one could be kept. Returns whether it succeeded. */
async function replaceCluster({ commands }: Safeguard, words: readonly string[]): Promise<boolean> {
  // A cluster cannot be replaced while a command has it open.
  await freeAllTerminals();
  for (const command of [...commands, [...words, '--force']]) {
    if (!(await succeedsInTerminal(shellText(command)))) return false;
  }
  return true;
}

function succeedsInTerminal(line: string): Promise<boolean> {
  runInTerminal(line);
  return new Promise((resolve) => {
    const stop = onCommandEnd((end) => {
      if (end.line !== line) return;
      stop();
      resolve(end.exitCode === 0);
    });
  });
}

/** Says where the user's work is after `replaceCluster`. */
export function safeguardTexts({ snapshot, leavesLab, leavesLink }: Safeguard): readonly Phrase[] {
  const texts: Phrase[] = [];
  if (leavesLink) texts.push(['This leaves the cluster of the link.']);
  if (leavesLab) texts.push(['This leaves the lab or drill. Your progress is kept.']);
  if (snapshot !== undefined)
    texts.push([
      'Your own cluster is kept as a snapshot. To return to it: {0}',
      fixedCommand`kafka-lab snapshot restore ${snapshot}`,
    ]);
  return texts;
}

/** The commands of kafka-lab that write a file for use outside the browser. */
const writesResult = /\bkafka-lab\b.*\s(?:export|hand-in|report|timeline|--out)\b/;

const noticeId = 'written file';

/** When the page itself stored a file last. Such a file needs no notice. */
let lastAddedMs = 0;

/** Offers the download of each result that a command writes. Otherwise the user would search it on the computer. */
export function announceWrittenFiles(): void {
  let lastEndMs = Date.now();
  onCommandEnd(async ({ line }) => {
    const sinceMs = lastEndMs;
    lastEndMs = Date.now();
    if (!writesResult.test(line)) return;
    const newest = await engine().files.newest(activePlace.value);
    const file = newest.ok ? newest.value : undefined;
    if (!file || file.changedMs <= Math.max(sinceMs, lastAddedMs)) return;
    const download = () => {
      removeNotice(noticeId);
      withFailureNotice(downloadFile(file));
    };
    showNotice({
      id: noticeId,
      kind: 'info',
      text: ['{0} is stored in this browser, under Files. Download it to use it elsewhere.', file.name],
      action: { label: ['Download'], run: download },
    });
  });
}

/** Stores a file from the user's computer, or a text that the user has entered. */
export async function addFile(
  name: string,
  content: Uint8Array,
  ifTaken?: 'refuse',
): Promise<Result<UserFile, Phrase>> {
  const added = await engine().files.add(activePlace.value, name, content, ifTaken);
  lastAddedMs = Date.now();
  return added;
}

const maxUploadMegabytes = 200;

/** Stores a file that the user has chosen or dropped. */
export async function upload(file: File): Promise<Result<UserFile, Phrase>> {
  if (file.size > maxUploadMegabytes * 2 ** 20)
    return err(['{0} is larger than the limit of {1}', file.name, `${maxUploadMegabytes} MB`]);
  const content = await file.arrayBuffer().catch(() => undefined);
  if (!content) return err(['{0} cannot be read. If it is a folder, add its files.', file.name]);
  return addFile(file.name, new Uint8Array(content));
}
