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
import { hasTooManyBrackets, maxBrackets, maxFileBytes, tooLargeMessage } from '../format/limits';
import {
  bundleKind,
  type HandIn,
  type HandInResult,
  handInKind,
  parseHandIn,
  resultOf,
  textsInBundle,
} from '../handIns/handIn';
import { learnerIdIn } from '../handIns/learnerId';
import type { ClassWork } from '../handIns/learners';
import { type LearnerPractice, practiceInHandIn } from '../handIns/practiceState';
import type { Grader, ReplayedResult } from '../handIns/replayedResult';
import { type Author, type Namesake, namesakesAmong, type Run, runOfLab } from './namesakes';

/** The work of a class, sorted by name and lab. */
export interface HandedInWork extends ClassWork {
  /** The hand-in that each of `results` sums up. */
  readonly handIns: ReadonlyMap<HandInResult, Omit<HandIn, 'commands'>>;
  /** A hand-in is damaged, too large or cannot be replayed. */
  readonly hasUnreadable: boolean;
  readonly namesakes: readonly Namesake[];
}

/** The readable work in one file, under one name. */
interface FileWork extends Author {
  readonly runs: Run[];
  readonly labs: Omit<HandIn, 'commands'>[];
  readonly replayed: ReplayedResult[];
  readonly practice: LearnerPractice[];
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
  const works: FileWork[] = [];
  const kinds = [handInKind, bundleKind, ...grader.kinds];
  let hasUnreadable = false;
  let hasBundle = false;
  const files = paths.flatMap((path) => filesAt(context, path, kinds));
  for (const [done, file] of files.entries()) {
    const progress: Phrase = ['{0}: {1} of {2}', file, done + 1, files.length];
    context.reportProgress({ task: progress });
    const isTooLarge = fileSystem().status(pathToOpen(file)).size > maxFileBytes('handIn');
    const bytes = isTooLarge ? Uint8Array.of() : readBytes(file);
    const decoded = unlessFailed(() => userText(bytes, file));
    const isTooDense = hasTooManyBrackets(decoded ?? '');
    const text = isTooDense ? '' : withPlainSpaces(decoded ?? '');
    const parts = textsInBundle(text);
    const workOf = (author: { readonly name: string }): FileWork => {
      // macOS may store a Korean name as separate letters, which sort and align differently.
      const name = author.name.normalize();
      if (works.at(-1)?.file !== file || works.at(-1)?.name !== name)
        works.push({ file, name, learnerId: learnerIdIn(text), runs: [], labs: [], replayed: [], practice: [] });
      return works.at(-1)!;
    };
    const practised = practiceInHandIn(text);
    if (practised) workOf(practised).practice.push(practised);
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
      if (handIn) {
        workOf(handIn).labs.push(handIn);
        workOf(handIn).runs.push(runOfLab(handIn.progress));
      } else if (graded) {
        workOf(graded).replayed.push(graded);
        workOf(graded).runs.push({ subject: graded.lab, facts: grader.factsOf(part) });
      } else if (parts || looksLikeHandIn(file, kinds)) {
        hasUnreadable = true;
        let problem: Message = [
          '{0} was handed in and cannot be read: it is damaged or incomplete. Ask for it again',
          file,
        ];
        if (isTooLarge) problem = tooLargeMessage(file, 'handIn');
        else if (isTooDense) problem = ['{0} has more than {1} lists and objects', file, maxBrackets];
        else if (decoded === undefined) problem = new UnknownEncoding(file).phrase;
        context.err(localized(context, problem));
      } else if (paths.includes(file)) context.err(localized(context, ['{0} is not a hand-in', file]));
    }
  }
  const namesakes = namesakesAmong(works);
  const named = <T>(pick: (work: FileWork) => readonly T[]): readonly (T & { readonly name: string })[] =>
    works.flatMap((work) => {
      const { name } = namesakes.find(({ authors }) => authors.includes(work)) ?? work;
      return pick(work).map((each) => ({ ...each, name }));
    });
  const handIns = new Map(named(({ labs }) => labs).map((handIn) => [resultOf(handIn, language), handIn]));
  const inOrder = <T extends HandInResult | ReplayedResult>(list: readonly T[]): readonly T[] => {
    const sorted = list.toSorted(
      (one, other) => compareTexts(one.name, other.name) || compareTexts(one.lab, other.lab),
    );
    // A learner may have handed in the same work alone, and again with --all.
    return hasBundle ? [...new Map(sorted.map((result) => [JSON.stringify(result), result])).values()] : sorted;
  };
  return {
    results: inOrder([...handIns.keys()]),
    replayed: inOrder(named(({ replayed }) => replayed)),
    practice: named(({ practice }) => practice),
    handIns,
    hasUnreadable,
    namesakes,
  };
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
