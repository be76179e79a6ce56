import { toText } from '../../../../base/bytes';
import { jsonValueOf } from '../../../../base/schemas';
import { isWiped } from '../../../../host/files/damagedFiles';
import { ClusterFileError, withFileErrors } from '../../../../host/files/fileErrors';
import { requireTrusted } from '../../../../host/files/ownership';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { makeTrustedFolder } from '../../../../storage/files/createCluster';
import {
  type Outcome,
  type Progress,
  parseProgress,
  progressFileIn,
  progressIn,
  progressName,
  writeProgress,
} from '../../../../storage/files/labProgress';
import { keepPreparedFiles, type NamedFiles, plainFilesIn } from '../../../../storage/files/preparedFiles';
import { bytesToExport, restoreCluster, saveCluster } from '../../../../storage/files/savedClusters';
import { clusterFileIn, labFolder } from '../../../../storage/locations/clusterPaths';
import { operatorFolderOf, preparedFolderName } from '../../../../storage/locations/operatorFolder';
import {
  firstBytes,
  headerBytes,
  isClusterFile,
  keepBrokenCluster,
  pathExists,
} from '../../../../storage/store/clusterFile';
import { inLanguage } from '../catalog/labCatalog';
import { ownId, withId } from '../catalog/ownId';
import type { Lab } from '../format/lab';
import { lenientLabText } from '../format/lenientLabText';
import { readLab } from '../format/readLab';
import { codeInName, editionsOf, translationOf } from '../format/translation';
import { markOperatorFolder } from '../operator/savedFiles';
import { bestOutcome, scoresLess } from './score';

const markdownName = 'lab.md';
const bestAttemptName = 'best-attempt.json';
/** In an export, the names of the set-up's files begin with this. */
const preparedPrefix = `${preparedFolderName}/`;

/** A copy of the lab's cluster as it is now. It exists only during an export or an import. No step has this file. */
const presentName = 'step-00.db';

/**
 * Converts between a file's name in the folder and its name in an export. In an export, step-0.db is the cluster as it
 * is now, and step-00.db is the start of step 0. In the folder, the two names are swapped.
 */
function swapName(name: string): string {
  if (name === presentName) return stepStartName(0);
  return name === stepStartName(0) ? presentName : name;
}

/** Whether a file belongs to one attempt at the lab: the lab's text, a translation, or the beginning of a step. */
const isAttemptFile = (name: string) => /^(?:lab(?:\.[a-z]{2})?\.md|step-\d+\.(?:db|json))$/.test(name);

/** Whether kafka-lab may replace a file with this name. */
const isOwnName = (name: string): boolean => isAttemptFile(name) || [progressName, bestAttemptName].includes(name);

/** A lab's text and its translations, with the names of their copies in the lab's folder. */
export function textsOf(file: string): readonly { readonly name: string; readonly text: string }[] {
  return [file, ...editionsOf(file)].map((path) => {
    const language = codeInName(path);
    return {
      name: language === undefined ? markdownName : translationOf(markdownName, language),
      text: lenientLabText(fileSystem().read(path)),
    };
  });
}

/**
 * The folder of a lab that a learner has started, beside the learner's own cluster. It contains the lab's cluster, the
 * lab's text as it was at the start, a copy of the cluster from the start of each step, and the learner's progress.
 */
export class LabFolder {
  readonly path: string;
  /** The cluster's file. */
  readonly cluster: string;

  /**
   * @param home the folder of the learner's own cluster
   * @throws ClusterFileError if another user may have written the lab's files, or may change them
   */
  constructor(
    readonly home: string,
    private readonly id: string,
  ) {
    this.path = labFolder(home, id);
    this.cluster = clusterFileIn(this.path);
    requireTrusted(this.cluster, home);
  }

  /**
   * Prepares the folder for a new start of the lab, and removes the files of an earlier one.
   * @param file the lab's Markdown file. It may be the copy in this folder
   * @throws ClusterFileError
   */
  begin(file: string): void {
    const texts = textsOf(file);
    makeTrustedFolder(this.path);
    this.replaceFiles(texts);
  }

  /**
   * Checks that the lab would not overwrite one of the user's own files.
   * @throws ClusterFileError if it would
   */
  requireNoUserFilesToOverwrite(): void {
    if (!pathExists(this.path)) return;
    withFileErrors(this.path, 'read', () => {
      for (const name of fileSystem().list(this.path)) {
        const path = join(this.path, name);
        if (isOwnName(name) && !isLabFile(path))
          throw new ClusterFileError(['{0} is not a file of kafka-lab. Move it away, then try again', path]);
      }
    });
  }

  private replaceFiles(files: readonly { readonly name: string; readonly text: string | Uint8Array }[]): void {
    withFileErrors(this.path, 'written', () => {
      for (const name of fileSystem().list(this.path))
        if (isAttemptFile(name)) fileSystem().removeIfExists(join(this.path, name));
      const prepared = join(this.path, preparedFolderName);
      // An operator's folder may also have files of the learner. The set-up writes its own ones again.
      const oldNames = operatorFolderOf(this.cluster) === prepared ? [] : plainFilesIn(prepared).keys();
      for (const name of oldNames) fileSystem().remove(join(prepared, name));
      for (const { name, text } of files) fileSystem().write(join(this.path, name), text, { mode: 0o644 });
    });
    markOperatorFolder(this.path, readLab(this.text).lab?.frontMatter.operator === true);
  }

  /** All files of the lab by name, including a copy of the present cluster. @throws ClusterFileError */
  exportFiles(): Readonly<Record<string, Uint8Array>> {
    const presentPath = join(this.path, presentName);
    saveCluster(this.cluster, presentPath);
    return withFileErrors(this.path, 'read', () => {
      const names = fileSystem().list(this.path).filter(isOwnName);
      const contents = names.map((name) => [swapName(name), bytesToExport(join(this.path, name))] as const);
      fileSystem().remove(presentPath);
      const prepared = Array.from(this.preparedFiles, ([name, bytes]) => [preparedPrefix + name, bytes] as const);
      return Object.fromEntries([...contents, ...prepared]);
    });
  }

  /**
   * Replaces the lab in this folder by the files from `exportFiles` of another folder. A better result that the learner
   * has reached here stays.
   * @returns false if the files are not a started lab. Then nothing has changed
   * @throws ClusterFileError if the cluster is damaged, or if nothing can be written
   */
  importFiles(files: Readonly<Record<string, Uint8Array>>): boolean {
    const progress = parseProgress(jsonValueOf(toText(files[progressName] ?? Uint8Array.of())));
    const { lab } = readLab(storedLabText(files[markdownName] ?? Uint8Array.of()));
    const cluster = files[swapName(presentName)];
    if (!progress || !cluster || !lab) return false;
    const ids = [lab.frontMatter.id, ownId(lab.frontMatter.id)];
    if (!ids.includes(progress.id) || !ids.includes(this.id)) return false;
    this.requireNoUserFilesToOverwrite();
    makeTrustedFolder(this.path);
    const presentPath = join(this.path, presentName);
    withFileErrors(this.path, 'written', () => fileSystem().write(presentPath, cluster, { mode: 0o644 }));
    keepBrokenCluster(this.cluster);
    restoreCluster(presentPath, this.cluster);
    const betterHere = this.outcomeBetterThan(progress);
    if (!betterHere) withFileErrors(this.path, 'written', () => fileSystem().removeIfExists(this.bestAttemptPath));
    const attemptFiles = Object.entries(files)
      .map(([name, text]) => ({ name: swapName(name), text }))
      .filter(({ name }) => (name === bestAttemptName ? !betterHere : isAttemptFile(name) && name !== presentName));
    this.replaceFiles(attemptFiles);
    const prepared = Object.entries(files).filter(([name]) => name.startsWith(preparedPrefix));
    keepPreparedFiles(this.path, new Map(prepared.map(([name, bytes]) => [name.slice(preparedPrefix.length), bytes])));
    progressFileIn(this.path).keepIfDamaged();
    const earlier = betterHere && { hasFinished: true, earlierOutcome: betterHere };
    this.writeProgress({ ...progress, ...earlier, id: this.id });
    return true;
  }

  /** The best result of the finished attempts in this folder, unless `other` has one that is at least as good. */
  private outcomeBetterThan(other: Progress): Outcome | undefined {
    const { progress } = this;
    const here = progress && bestOutcome(progress);
    const there = bestOutcome(other);
    return here && (!there || scoresLess(there, here)) ? here : undefined;
  }

  /**
   * The lab as it was at the start, in the given language. Untranslated parts come from the original. Undefined if
   * the folder has no valid lab.md.
   */
  lab(language: string): Lab | undefined {
    const path = this.markdownPath;
    if (!fileSystem().exists(path)) return undefined;
    const { lab } = readLab(this.text);
    return lab && withId(inLanguage({ path, lab }, language), this.id);
  }

  get text(): string {
    return storedLabText(fileSystem().read(this.markdownPath));
  }

  /** The files that the set-up has written. */
  get preparedFiles(): NamedFiles {
    return plainFilesIn(join(this.path, preparedFolderName));
  }

  get markdownPath(): string {
    return join(this.path, markdownName);
  }

  get bestAttemptPath(): string {
    return join(this.path, bestAttemptName);
  }

  get progress(): Progress | undefined {
    return progressIn(this.path);
  }

  /** @throws ClusterFileError */
  writeProgress(progress: Progress): void {
    writeProgress(join(this.path, progressName), progress);
  }

  /** Saves the cluster as the beginning of a step. @throws ClusterFileError */
  saveStepStart(step: number): void {
    keepBrokenCluster(this.stepStartPath(step));
    saveCluster(this.cluster, this.stepStartPath(step));
  }

  /** Whether the learner has reached the step. */
  hasStepStart(step: number): boolean {
    return fileSystem().exists(this.stepStartPath(step));
  }

  /** Restores the cluster as it was at the beginning of a step. @throws ClusterFileError */
  restoreStep(step: number): void {
    keepBrokenCluster(this.cluster);
    restoreCluster(this.stepStartPath(step), this.cluster);
  }

  /** The file with the cluster from the start of a step. It does not exist before the learner reaches the step. */
  stepStartPath(step: number): string {
    return join(this.path, stepStartName(step));
  }
}

/** Whether kafka-lab wrote a file. A wiped file counts too. */
function isLabFile(path: string): boolean {
  if (isWiped(firstBytes(path, headerBytes))) return true;
  // A lab's text begins with "---" (YAML front matter). The progress file begins with "{" (JSON).
  return path.endsWith('.db') ? isClusterFile(path) : /^(?:---\s|\{)/.test(toText(firstBytes(path, 4)));
}

function stepStartName(step: number): string {
  return `step-${step}.db`;
}

/** The text of a started lab. One that a release before 4.0.0 has stored may have `strict` for `true`. */
function storedLabText(bytes: Uint8Array): string {
  return lenientLabText(bytes).replace(/^(harmless:\s*)(["']?)strict\2/m, '$1true');
}
