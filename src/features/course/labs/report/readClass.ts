import { compareTexts } from '../../../../base/compareTexts';
import { isStrayFile } from '../../../../base/strayFiles';
import { type Message, type Phrase, phraseOf } from '../../../../base/text/phrase';
import { UnknownEncoding } from '../../../../base/text/unknownEncoding';
import { lenientText, userText, withPlainSpaces } from '../../../../base/text/userText';
import { unlessFailed } from '../../../../base/unlessFailed';
import { whyNotWritten } from '../../../../host/files/fileErrors';
import { readBytes } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import type { SystemError } from '../../../../host/interfaces/files';
import { join } from '../../../../host/paths';
import { pathToOpen } from '../../../../host/process/commandState';
import { firstBytes } from '../../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { maxFileBytes, tooLargeMessage } from '../format/limits';
import {
  bundleKind,
  type HandIn,
  type HandInResult,
  handInKind,
  parseHandIn,
  resultOf,
  textsInBundle,
} from '../handIns/handIn';
import type { ClassWork } from '../handIns/learners';
import { type LearnerPractice, practiceInHandIn } from '../handIns/practiceState';
import type { Grader, ReplayedResult } from '../handIns/replayedResult';

/** The work of a class, sorted by name and lab. */
export interface HandedInWork extends ClassWork {
  /** The hand-in that each of `results` sums up. */
  readonly handIns: ReadonlyMap<HandInResult, Omit<HandIn, 'commands'>>;
  /** A hand-in is damaged, too large or cannot be replayed. */
  readonly hasUnreadable: boolean;
}

/** The number of bytes that are read to recognise a hand-in. */
const headBytes = 4096;

/**
 * Reads and grades the hand-ins in files and folders. Each one without a result gets a line on standard error.
 * @param language that of the questions' texts
 * @throws CliRefusal if a path cannot be read
 */
export async function readClass(
  context: CliContext,
  paths: readonly string[],
  grader: Grader,
  language: string,
): Promise<HandedInWork> {
  const handIns = new Map<HandInResult, Omit<HandIn, 'commands'>>();
  const replayed: ReplayedResult[] = [];
  const practice: LearnerPractice[] = [];
  const kinds = [handInKind, bundleKind, ...grader.kinds];
  let hasUnreadable = false;
  let hasBundle = false;
  const files = paths.flatMap((path) => filesAt(context, path, kinds));
  for (const [done, file] of files.entries()) {
    const progress: Phrase = ['{0}: {1} of {2}', file, done + 1, files.length];
    context.reportProgress({ task: progress });
    const isTooLarge = fileSystem().status(pathToOpen(file)).size > maxFileBytes;
    const bytes = isTooLarge ? Uint8Array.of() : readBytes(file);
    const decoded = unlessFailed(() => userText(bytes, file));
    const text = withPlainSpaces(decoded ?? '');
    const parts = textsInBundle(text);
    const practised = practiceInHandIn(text);
    if (practised) practice.push(practised);
    hasBundle ||= parts !== undefined;
    for (const part of parts ?? [text]) {
      const handIn = parseHandIn(part);
      let graded: ReplayedResult | undefined;
      try {
        graded = handIn ? undefined : await grader.grade(part, language, progress);
      } catch (error) {
        // Whatever one learner's commands cause, the others get their results.
        hasUnreadable = true;
        const problem: Message = [
          parts ? 'A part of {0} has no score: {1}' : '{0} has no score: {1}',
          file,
          phraseOf(error),
        ];
        context.err(localized(context, problem).replaceAll(/\s+/g, ' '));
        continue;
      }
      // macOS may store a Korean name as separate letters, which sort and align differently.
      if (handIn) handIns.set(resultOf({ ...handIn, name: handIn.name.normalize() }, language), handIn);
      else if (graded) replayed.push({ ...graded, name: graded.name.normalize() });
      else if (parts || looksLikeHandIn(file, kinds)) {
        hasUnreadable = true;
        let problem: Message = [
          '{0} was handed in and cannot be read: it is damaged or incomplete. Ask for it again',
          file,
        ];
        if (isTooLarge) problem = tooLargeMessage(file);
        else if (decoded === undefined) problem = new UnknownEncoding(file).phrase;
        context.err(localized(context, problem));
      } else if (paths.includes(file)) context.err(localized(context, ['{0} is not a hand-in', file]));
    }
  }
  const inOrder = <T extends HandInResult | ReplayedResult>(list: readonly T[]): readonly T[] => {
    const sorted = list.toSorted(
      (one, other) => compareTexts(one.name, other.name) || compareTexts(one.lab, other.lab),
    );
    // A learner may have handed in the same work alone, and again with --all.
    return hasBundle ? [...new Map(sorted.map((result) => [JSON.stringify(result), result])).values()] : sorted;
  };
  return { results: inOrder([...handIns.keys()]), replayed: inOrder(replayed), practice, handIns, hasUnreadable };
}

function looksLikeHandIn(path: string, kinds: readonly string[]): boolean {
  const head = withPlainSpaces(lenientText(firstBytes(pathToOpen(path), headBytes)));
  return /^\s*\{/.test(head) && kinds.some((kind) => head.includes(`"${kind}"`));
}

/** For a file, returns the file itself. For a folder, returns all files in it that are hand-ins or end with .json. */
function filesAt(context: CliContext, root: string, kinds: readonly string[]): readonly string[] {
  try {
    if (!fileSystem().status(pathToOpen(root)).isDirectory()) return [root];
    return fileSystem()
      .list(pathToOpen(root), { recursive: true })
      .filter((name) => !name.includes('node_modules') && !isStrayFile(name))
      .map((name) => join(root, name))
      .filter((path) => fileSystem().statusIfExists(pathToOpen(path))?.isFile())
      .filter((path) => path.endsWith('.json') || looksLikeHandIn(path, kinds));
  } catch (error) {
    const { code, message } = error as SystemError;
    const reason: Phrase | undefined =
      code === 'ENOENT' ? ['the file or its folder does not exist'] : whyNotWritten(error);
    throw new CliRefusal(['{0} cannot be read: {1}', root, (context.streams.isTerminal(2) && reason) || message]);
  }
}
