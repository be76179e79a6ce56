import { lenientText, withPlainSpaces } from '../../base/text/userText';
import { isDrillText } from '../../features/course/drills/format/readDrill';
import { replayedKinds } from '../../features/course/exams/handIn';
import { mayBePackedLab } from '../../features/course/labs/attempt/packedLab';
import { splitFrontMatter } from '../../features/course/labs/format/frontMatter';
import { languageOf } from '../../features/course/labs/format/translation';
import { bundleKind, handInKind } from '../../features/course/labs/handIns/handIn';
import { firstBytes, isClusterFile } from '../../storage/store/clusterFile';
import { isComposeText } from '../paste/composeText';
import { isDescribeOutput } from '../paste/describeOutput';

/** What a file seems to be. The command that opens it checks it completely. */
export type FileKind =
  | 'cluster'
  | 'startedLab'
  | 'lab'
  | 'drill'
  | 'exam'
  | 'handIn'
  | 'describe'
  | 'compose'
  | 'text'
  | 'other';

const headBytes = 8192;
/** Long comments and shared settings may precede the services. */
const composeHeadBytes = 65_536;
const handInMarkers = [handInKind, bundleKind, ...Object.values(replayedKinds)].map((kind) => `"kind": "${kind}"`);

/** Recognizes a file by its name and its beginning. */
export function fileKindOf(path: string): FileKind {
  if (isClusterFile(path)) return 'cluster';
  if (mayBePackedLab(path)) return /gz$/.test(path) ? 'other' : 'startedLab';
  const text = withPlainSpaces(lenientText(firstBytes(path, headBytes)));
  // The last character may be cut in the middle.
  if (/[\0\ufffd]/.test(text.slice(0, -1))) return 'other';
  if (handInMarkers.some((marker) => text.includes(marker))) return 'handIn';
  if (/\.ya?ml$/i.test(path) && /^tasks:/m.test(text)) return 'exam';
  if (
    /\.ya?ml(?:\.txt)?$/i.test(path) &&
    isComposeText(withPlainSpaces(lenientText(firstBytes(path, composeHeadBytes))))
  )
    return 'compose';
  if (!/\.md$/i.test(path)) return isDescribeOutput(text) ? 'describe' : 'text';
  if (languageOf(path) !== undefined || splitFrontMatter(text).yaml === undefined) return 'text';
  return isDrillText(text) ? 'drill' : 'lab';
}
