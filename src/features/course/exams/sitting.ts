import { array, boolean, literal, number, object, optional, string, variant } from 'valibot';
import { wholeNumber } from '../../../base/schemas';
import { type Texts, textIn } from '../../../base/text/language';
import { fixedCommand } from '../../../base/text/phrase';
import { ClusterFileError, withFileErrors } from '../../../host/files/fileErrors';
import { replaceText } from '../../../host/files/wholeText';
import { unseededRandom } from '../../../host/process/commandState';
import { makeTrustedFolder } from '../../../storage/files/createCluster';
import { StateFile } from '../../../storage/files/stateFile';
import { drillFolder, hasSitting, sittingFile } from '../../../storage/locations/drillFolder';
import { CliRefusal } from '../../common/command/context';
import { type DrillPath, drillPathOf, presentPathOf } from '../drills/format/drillPath';
import { randomFor } from '../drills/incident/random';
import type { Move } from '../drills/playing/moves';
import type { Exam, Task } from './exam';

/** A text in the sitting's language. A sitting of a release before 1.5.0 lacks the other languages (`texts`). */
interface AskedText {
  readonly text: string;
  readonly texts?: Texts;
}

export interface AskedQuestion extends AskedText {
  readonly kind: 'question';
  /** In this learner's order. `original` is the text without translation. */
  readonly choices: readonly (AskedText & { readonly original: string })[];
  /** The number of the learner's choice, from 1. */
  answer?: number;
}

export interface AskedDrill extends DrillPath {
  readonly kind: 'drill';
  readonly id: string;
  readonly seed: number;
  readonly level: number;
  /** Undefined until the learner has left the drill. */
  moves?: readonly Move[];
  /** See `Attempt`. It is stored with the moves. */
  release?: string | undefined;
}

/** One learner's way through an exam. It is stored in a file, and does not have the right answers. */
export interface Sitting {
  readonly exam: string;
  readonly title: string;
  readonly titles?: Texts;
  readonly language: string;
  readonly tasks: readonly (AskedQuestion | AskedDrill)[];
  /** The index of the current task. After the last task, it is the number of tasks. */
  current: number;
  isHandedIn: boolean;
  /** The finished sittings that this one follows, oldest first. */
  readonly earlier?: readonly Sitting[] | undefined;
}

/** The sittings that a new one must keep: the earlier ones, and this one if it was handed in or has come to its end. */
export function finishedSittings({ earlier = [], ...sitting }: Sitting): readonly Sitting[] {
  return sitting.isHandedIn || sitting.current >= sitting.tasks.length ? [...earlier, sitting] : earlier;
}

/** Each sitting has its own order of the choices. */
export function newSitting({ id, title, tasks }: Exam, language: string): Sitting {
  const random = randomFor(unseededRandom(2 ** 31), 'choices');
  const asked = (task: Task): AskedQuestion | AskedDrill => {
    if (task.kind === 'drill')
      return {
        kind: 'drill',
        ...drillPathOf(task.file.path),
        id: task.file.drill.id,
        seed: task.seed,
        level: task.level,
      };
    const choices = task.choices.map((texts) => ({ text: texts.en, texts, original: texts.en }));
    return { kind: 'question', text: task.text.en, texts: task.text, choices: random.shuffled(choices) };
  };
  const sitting = { exam: id, title: title.en, titles: title, language, tasks: tasks.map(asked) };
  return inLanguage({ ...sitting, current: 0, isHandedIn: false }, language);
}

/** The order of the choices stays, and so do the answers. */
export function inLanguage(sitting: Sitting, language: string): Sitting {
  const translated = <T extends AskedText>(asked: T): T =>
    asked.texts ? { ...asked, text: textIn(asked.texts, language) } : asked;
  const tasks = sitting.tasks.map((task) =>
    task.kind === 'drill' ? task : { ...translated(task), choices: task.choices.map(translated) },
  );
  return { ...sitting, title: sitting.titles ? textIn(sitting.titles, language) : sitting.title, language, tasks };
}

/** @throws CliRefusal if no exam was started, ClusterFileError if its file is damaged */
export function loadSitting(home: string): Sitting {
  if (!hasSitting(home))
    throw new CliRefusal([
      'No exam was started in this folder. Start one: {0}',
      fixedCommand`kafka-lab exam start FILE`,
    ]);
  const { path, state: sitting } = storedSitting(home);
  if (!sitting)
    throw new ClusterFileError([
      '{0} is damaged. Begin again: {1}',
      path,
      fixedCommand`kafka-lab exam start FILE --again`,
    ]);
  const tasks = sitting.tasks.map((task) => (task.kind === 'drill' ? { ...task, path: presentPathOf(task) } : task));
  return { ...sitting, tasks };
}

const taskSchema = variant('kind', [
  object({ kind: literal('drill'), path: string(), id: string(), seed: number(), level: number() }),
  object({ kind: literal('question'), text: string(), choices: array(object({ text: string(), original: string() })) }),
]);

const sittingFields = {
  exam: string(),
  title: string(),
  language: string(),
  tasks: array(taskSchema),
  current: wholeNumber(0),
  isHandedIn: boolean(),
};

const sittingSchema = object({ ...sittingFields, earlier: optional(array(object(sittingFields))) });

/** @throws ClusterFileError */
export const storedSitting = (home: string): StateFile<Sitting> => new StateFile(sittingFile(home), sittingSchema);

/** @throws ClusterFileError */
export function saveSitting(home: string, sitting: Sitting): void {
  const path = sittingFile(home);
  withFileErrors(path, 'written', () => {
    makeTrustedFolder(drillFolder(home));
    replaceText(path, JSON.stringify(sitting));
  });
}
