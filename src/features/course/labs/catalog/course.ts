import { translationOf } from '../../../../base/text/language';
import type { Phrase } from '../../../../base/text/phrase';
import { ambientVariable } from '../../../../host/process/commandState';
import { suggestedLine } from '../../../common/command/hints/suggestedCommand';
import { bundledLabsFolder, type LabHead, labHeadsIn } from './labCatalog';
import { labNumber, readTracks } from './tracks';

export interface CourseLab extends LabHead {
  /** Undefined for a trainer's own lab. */
  readonly number: number | undefined;
  readonly track: { readonly id: string; readonly title: Phrase };
  /** The lab belongs to the path for one evening. */
  readonly isCore: boolean;
  /** The ids of the exercises on what it teaches. */
  readonly exercises?: readonly string[] | undefined;
}

const otherLabs: CourseLab['track'] = { id: 'other', title: ['Other labs'] };

/** The folder with a trainer's own labs. */
export function ownLabsFolder(): string | undefined {
  return ambientVariable('KAFKA_LAB_LABS') || undefined;
}

/** The built-in labs and the trainer's own labs, in the order in which a learner takes them. */
export function courseLabs(packageFolder: string, language: string): readonly CourseLab[] {
  const folder = bundledLabsFolder(packageFolder);
  const { tracks, core, exercises } = readTracks(folder);
  const builtInLabs = labHeadsIn(folder, language).map((head): CourseLab => {
    const number = labNumber(head.path);
    const track = tracks.find(({ labs }) => labs.includes(number));
    return {
      ...head,
      number,
      track: track ? { id: track.id, title: translationOf(track.title, language) ?? track.title.en } : otherLabs,
      isCore: core.includes(number),
      exercises: exercises[number],
    };
  });
  const order = tracks.flatMap(({ labs }) => labs);
  const position = ({ number, track }: CourseLab) => (track === otherLabs ? order.length : order.indexOf(number!));
  builtInLabs.sort((one, other) => position(one) - position(other));
  const ownFolder = ownLabsFolder();
  return ownFolder === undefined ? builtInLabs : withOwnLabs(builtInLabs, labHeadsIn(ownFolder, language));
}

/** An own lab joins the track of the lab that it follows. Its id must be new, because progress is stored by id. */
function withOwnLabs(builtInLabs: readonly CourseLab[], ownLabs: readonly LabHead[]): readonly CourseLab[] {
  const labs = [...builtInLabs];
  for (const head of ownLabs) {
    if (labs.some(({ front }) => front.id === head.front.id)) continue;
    const predecessor = labs.find(({ front }) => front.id === head.front.follows);
    let at = predecessor ? labs.indexOf(predecessor) + 1 : labs.length;
    // Own labs that follow the same lab keep their order.
    while (at < labs.length && labs[at]!.number === undefined) at++;
    labs.splice(at, 0, { ...head, number: undefined, track: predecessor?.track ?? otherLabs, isCore: false });
  }
  return labs;
}

/** The lab with this id, and those after it. Empty for an id that is not in the list. */
export function labsFrom(labs: readonly CourseLab[], id: string): readonly CourseLab[] {
  const index = labs.findIndex(({ front }) => front.id === id);
  return index < 0 ? [] : labs.slice(index);
}

export function startCommand({ number, front }: CourseLab): string {
  return suggestedLine(['kafka-lab', 'lab', 'start', String(number ?? front.id)]);
}
