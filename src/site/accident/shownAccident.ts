import type { Result } from '../../base/result';
import type { Phrase } from '../../base/text/phrase';
import { engine } from '../page/engineClient';
import { Observable } from '../page/observable';
import { language } from '../page/preferences';
import { activePlace, onCommandEnd, waitingCommands } from '../terminal/page/openTerminals';
import type { AccidentFilm, AccidentRequest } from './accidentFilm';

export interface ShownAccident {
  readonly request: AccidentRequest;
  /** Undefined during the search. */
  readonly answer: Result<AccidentFilm, Phrase> | undefined;
}

/** The partition whose numbers of failures the guide shows. */
export const countedPartition = new Observable<string | undefined>(undefined);

/** The accident that the picture shows in place of the user's cluster. */
export const shownAccident = new Observable<ShownAccident | undefined>(undefined);

/** The index of the accident's frame that the picture shows. */
export const accidentFrame = new Observable(0);

/** Shows an accident in the picture, and the numbers of its partition in the guide. */
export async function playAccident(request: AccidentRequest): Promise<void> {
  const searching = { request, answer: undefined };
  shownAccident.set(searching);
  const answer = engine().accidents.film(activePlace.value, request, language.value);
  countedPartition.set(request.partition);
  const found = { request, answer: await answer };
  if (shownAccident.value === searching) shownAccident.set(found);
}

/** Returns the guide and the picture to the user's cluster. */
export function closeAccident(): void {
  shownAccident.set(undefined);
  countedPartition.set(undefined);
}

/** A command acts on the user's cluster, so the picture must show that. The numbers may then be outdated too. */
export function followAccidents(): void {
  onCommandEnd(closeAccident);
  waitingCommands.subscribe(closeAccident);
  activePlace.subscribe(closeAccident);
  language.subscribe(() => shownAccident.value && playAccident(shownAccident.value.request));
}
