import { parse } from 'yaml';
import type { Translations } from '../../../../base/text/language';
import { fileSystem } from '../../../../host/host';
import { basename, join } from '../../../../host/paths';

/** A group of labs about one subject. */
interface Track {
  readonly id: string;
  readonly title: Translations<string> & { readonly en: string };
  /** The numbers of its labs, in the order in which a learner takes them. */
  readonly labs: readonly number[];
}

interface Tracks {
  readonly tracks: readonly Track[];
  /** The numbers of the labs for one evening. */
  readonly core: readonly number[];
  /** The ids of the exercises on what a lab teaches, by the lab's number. */
  readonly exercises: Readonly<Record<number, readonly string[]>>;
}

export function readTracks(labsFolder: string): Tracks {
  return parse(fileSystem().readText(join(labsFolder, 'tracks.yaml'))) as Tracks;
}

/** The number at the start of a lab's file name. */
export function labNumber(path: string): number {
  return Number.parseInt(basename(path), 10);
}
