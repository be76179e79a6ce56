import { compareTexts } from '../../../../base/compareTexts';
import { appendTo } from '../../../../base/lists';
import type { Message } from '../../../../base/text/phrase';
import type { Progress } from '../../../../storage/files/labProgress';

/** A lab, a drill or an exam from its start until it is begun again. */
export interface Run {
  /** The field `lab` of its result. */
  readonly subject: string;
  /** What a run never changes once it has happened, such as an answer, by its place. */
  readonly facts: ReadonlyMap<string, string>;
}

/** What one file tells of its author. */
export interface Author {
  readonly file: string;
  readonly name: string;
  readonly learnerId: string | undefined;
  readonly runs: readonly Run[];
}

export interface Namesake {
  /** Such as "kim (2)". */
  readonly name: string;
  readonly authors: readonly Author[];
}

/** Learners who import one export share its start. Their answers tell them apart. */
export function runOfLab({ id, startedMs, attempt, steps }: Progress): Run {
  const answers = Object.entries(steps).flatMap(([step, progress]) =>
    progress.answers.map(({ text }, at) => [`${step} ${at}`, text] as const),
  );
  return { subject: id, facts: new Map([['start', `${startedMs} ${attempt}`], ...answers]) };
}

/** The learners who share their name with another one. They are numbered in the order of their files. */
export function namesakesAmong(authors: readonly Author[]): readonly Namesake[] {
  const byName = new Map<string, Author[]>();
  for (const author of authors) appendTo(byName, author.name, author);
  const namesakes: Namesake[] = [];
  for (const name of [...byName.keys()].sort(compareTexts)) {
    const persons = personsAmong(byName.get(name)!.sort((one, other) => compareTexts(one.file, other.file)));
    if (persons.length === 1) continue;
    let number = 0;
    for (const person of persons) {
      do number++;
      while (byName.has(`${name} (${number})`));
      namesakes.push({ name: `${name} (${number})`, authors: person });
    }
  }
  return namesakes;
}

/** A file without an id belongs to a person whose work it does not contradict, and best to one who has its run. */
function personsAmong(authors: readonly Author[]): readonly (readonly Author[])[] {
  const byId = new Map<string, Author[]>();
  for (const author of authors) if (author.learnerId !== undefined) appendTo(byId, author.learnerId, author);
  const persons = [...byId.values()];
  for (const author of authors.filter(({ learnerId }) => learnerId === undefined)) {
    const possible = persons.filter((person) => !person.some((other) => contradicts(author, other)));
    const person =
      possible.find((each) => each.some(({ runs }) => runs.some((run) => hasRun(author, run)))) ?? possible[0];
    if (person) person.push(author);
    else persons.push([author]);
  }
  return persons;
}

function contradicts(one: Author, other: Author): boolean {
  return one.runs.some(({ subject }) => {
    const others = other.runs.filter((run) => run.subject === subject);
    return others.length > 0 && !others.some((run) => hasRun(one, run));
  });
}

function hasRun({ runs }: Author, { subject, facts }: Run): boolean {
  return runs.some(
    (run) => run.subject === subject && [...facts].every(([place, fact]) => fact === (run.facts.get(place) ?? fact)),
  );
}

/** Undefined if each name is one learner's. */
export function namesakeWarning(namesakes: readonly Namesake[]): Message | undefined {
  if (namesakes.length === 0) return undefined;
  const entries = namesakes.map(({ name, authors }) => `${name}: ${authors.map(({ file }) => file).join(', ')}`);
  return ['The same name may be two people, so they have separate rows. {0}', entries.join('; ')];
}
