import { parse } from 'yaml';
import { languageCodes, type Texts } from '../../../base/text/language';
import { fixedCommand, type Message, PhraseError, phraseOf } from '../../../base/text/phrase';
import { fileSystem } from '../../../host/host';
import { dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { isLabId } from '../../../storage/locations/clusterPaths';
import { CliRefusal } from '../../common/command/context';
import { DrillCatalog } from '../drills/format/catalog';
import { maxLevel, scenarioOf } from '../drills/incident/scenario';
import { bundledLabsFolder, inLanguage, isBundledLab, type LabFile, labHeadsIn } from '../labs/catalog/labCatalog';
import { labNumber } from '../labs/catalog/tracks';
import { readLabText } from '../labs/commands/labText';
import { type Lab, type Question, questionsOf, type Step } from '../labs/format/lab';
import { BundledNotes, markdownOf, noteOfStep } from '../labs/format/questionNotes';
import { readLab } from '../labs/format/readLab';
import { exceededYamlLimit } from '../labs/format/yamlLimits';
import { type DrillTask, type Exam, type QuestionTask, type Task, textsFrom } from './exam';

const maxTasks = 100;
const maxPoints = 100;
const maxSeed = 1_000_000;
const defaultPoints = { question: 1, drill: 5 } as const;

type Fields = Readonly<Record<string, unknown>>;

/** The file of an exam that comes with the package. Undefined if there is none with this id. */
export function bundledExamFile(packageFolder: string, id: string): string | undefined {
  const path = join(packageFolder, 'fixtures', 'exams', `${id}.yaml`);
  return isLabId(id) && fileSystem().exists(path) ? path : undefined;
}

/**
 * Reads an exam, with the labs and drills that it names.
 * @param name a file, or the id of an exam of the package
 * @throws CliRefusal with the first problem
 */
export function readExam(packageFolder: string, name: string): Exam {
  const path = bundledExamFile(packageFolder, name) ?? name;
  if (!fileSystem().exists(absolutePath(path)))
    throw new CliRefusal([
      'There is no exam {0}. Name a file, or try: {1}',
      name,
      fixedCommand`kafka-lab exam start example`,
    ]);
  const text = readLabText(path);
  return withPlace(path, () => {
    const { id, title, taskReaders } = readExamHead(packageFolder, path, text);
    return { id, title, tasks: taskReaders.map((read) => read()) };
  });
}

/** An exam whose tasks are not read yet. Each reader throws a CliRefusal if its task has a problem. */
export interface ExamHead extends Omit<Exam, 'tasks'> {
  readonly taskReaders: readonly (() => Task)[];
}

/** @throws CliRefusal with the first problem outside the tasks */
export function readExamHead(packageFolder: string, path: string, text: string): ExamHead {
  const fields = fieldsOf(parseYaml(text), ['id', 'title', 'seed', 'tasks', ...languageCodes]);
  const id = textOf(fields, 'id');
  if (!isLabId(id)) throw invalid('id', ['lower-case letters, digits and -']);
  const title = textsOf(fields, ['title'], (each) => textOf(each, 'title'));
  const seed = numberOf(fields, 'seed', maxSeed);
  const { tasks } = fields;
  if (!Array.isArray(tasks) || tasks.length === 0 || tasks.length > maxTasks)
    throw invalid('tasks', ['a list of {0} to {1} entries', 1, maxTasks]);
  const reader = new TaskReader(packageFolder, dirname(absolutePath(path)));
  const readerOf = (task: unknown, index: number) => () =>
    withPlace(['task {0}', index + 1], () => reader.task(task, seed + index));
  return { id, title, taskReaders: tasks.map(readerOf) };
}

class TaskReader {
  private readonly notes: BundledNotes;

  /** @param folder has the exam's file. Paths in the file begin here */
  constructor(
    private readonly packageFolder: string,
    private readonly folder: string,
  ) {
    this.notes = new BundledNotes(packageFolder);
  }

  task(value: unknown, seed: number): Task {
    const has = (name: string) => value instanceof Object && name in value;
    if (has('drill')) return this.drill(fieldsOf(value, ['drill', 'level', 'points']), seed);
    if (has('lab')) return this.labQuestion(fieldsOf(value, ['lab', 'step', 'points', 'situation', ...languageCodes]));
    if (has('question'))
      return ownQuestion(fieldsOf(value, ['question', 'choices', 'answer', 'points', ...languageCodes]));
    throw new CliRefusal(['a task needs one of the fields drill, lab and question']);
  }

  private drill(fields: Fields, seed: number): DrillTask {
    const name = textOf(fields, 'drill');
    const level = numberOf(fields, 'level', maxLevel, 1);
    const { catalog, file } = this.findDrill(name);
    // This refuses a level that the drill does not have, before a learner gets to the task.
    scenarioOf(catalog, file, seed, level);
    const points = numberOf(fields, 'points', maxPoints, defaultPoints.drill);
    return { kind: 'drill', points, catalog, file, seed, level };
  }

  private findDrill(name: string): Pick<DrillTask, 'catalog' | 'file'> {
    if (name.endsWith('.md')) return DrillCatalog.ofFile(this.packageFolder, join(this.folder, name));
    const catalog = new DrillCatalog(this.packageFolder);
    const file = catalog.find(name);
    if (!file)
      throw new CliRefusal(['There is no drill {0}. See the drills: {1}', name, fixedCommand`kafka-lab drill list`]);
    return { catalog, file };
  }

  private labQuestion(fields: Fields): QuestionTask {
    const name = textOf(fields, 'lab');
    const step = numberOf(fields, 'step', maxTasks);
    const file = this.findLab(name);
    const original = choiceQuestionIn(file.lab, step);
    if (!original) throw new CliRefusal(['step {1} of the lab {0} has no question with choices', name, step]);
    const versions = new Map<string, StepQuestion | undefined>(
      languageCodes.map((code) => [code, choiceQuestionIn(inLanguage(file, code), step)]),
    );
    const versionIn = (language: string) => versions.get(language) ?? original;
    const { id, profiles } = file.lab.frontMatter;
    const isBundled = isBundledLab(file.path, this.packageFolder);
    const situationIn = (language: string) => {
      const version = versionIn(language);
      const note = (isBundled && this.notes.find(id, step, language)) || noteOfStep(version.step, version.question);
      return markdownOf(note.situation, { profile: profiles[0]!, variant: 0 });
    };
    const hasSituation = ['situation', ...languageCodes].some((each) => each in fields);
    const { choices } = original.question;
    return {
      kind: 'question',
      points: numberOf(fields, 'points', maxPoints, defaultPoints.question),
      text: textsFrom((language) => versionIn(language).question.markdown.trim()),
      situation: hasSituation
        ? textsOf(fields, ['situation'], (each) => textOf(each, 'situation'))
        : textsFrom(situationIn),
      lab: id,
      source: hasSituation || isBundled ? 'note' : 'step',
      choices: choices.map((_, index) => textsFrom((language) => versionIn(language).question.choices[index]!.text)),
      rightChoices: choices.filter(({ isRight }) => isRight).map(({ text }) => text),
    };
  }

  private findLab(name: string): LabFile {
    const path = name.endsWith('.md') ? join(this.folder, name) : this.bundledLab(name);
    const lab = path === undefined ? undefined : readLab(readLabText(path)).lab;
    if (path === undefined || !lab)
      throw new CliRefusal(['{0} is not a lab. See the labs: {1}', name, fixedCommand`kafka-lab lab list`]);
    return { path, lab };
  }

  private bundledLab(name: string): string | undefined {
    const heads = labHeadsIn(bundledLabsFolder(this.packageFolder), 'en');
    return heads.find(({ path, front }) => front.id === name || labNumber(path) === Number(name))?.path;
  }
}

interface StepQuestion {
  readonly step: Step;
  readonly question: Question;
}

function choiceQuestionIn({ steps }: Lab, stepNumber: number): StepQuestion | undefined {
  const step = steps.find(({ number }) => number === stepNumber);
  const question = step && questionsOf(step).find(({ choices }) => choices.length > 0);
  return step && question && { step, question };
}

function ownQuestion(fields: Fields): QuestionTask {
  const translated = ['question', 'choices'];
  const originals = choicesOf(fields);
  const choiceAt = (each: Fields, index: number) => {
    const choices = choicesOf(each);
    if (choices.length !== originals.length)
      throw new CliRefusal(['a translation needs as many choices as its original']);
    return choices[index]!;
  };
  return {
    kind: 'question',
    points: numberOf(fields, 'points', maxPoints, defaultPoints.question),
    text: textsOf(fields, translated, (each) => textOf(each, 'question')),
    source: 'exam',
    choices: originals.map((_, index) => textsOf(fields, translated, (each) => choiceAt(each, index))),
    rightChoices: 'answer' in fields ? [originals[numberOf(fields, 'answer', originals.length) - 1]!] : [],
  };
}

function choicesOf({ choices }: Fields): readonly string[] {
  const isList = Array.isArray(choices) && choices.every((each) => typeof each === 'string' && each.trim() !== '');
  if (!isList || choices.length < 2 || new Set(choices).size < choices.length)
    throw invalid('choices', ['two or more different texts. Put quotes around a text that contains a colon']);
  return choices;
}

/** In the failsafe schema every value is a text, so a choice such as "1.10" or "null" stays as it was written. */
function parseYaml(text: string): unknown {
  const exceeded = exceededYamlLimit(text);
  if (exceeded) throw new CliRefusal(exceeded.message);
  try {
    return parse(text, { schema: 'failsafe', maxAliasCount: 0, logLevel: 'error' });
  } catch (error) {
    throw new CliRefusal(['this is not valid YAML: {0}', (error as Error).message.replace(/:?\n.*/s, '')]);
  }
}

function fieldsOf(value: unknown, names: readonly string[]): Fields {
  if (!(value instanceof Object) || Array.isArray(value))
    throw new CliRefusal(['these fields are expected: {0}', names.join(', ')]);
  const unknown = Object.keys(value).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new CliRefusal(['there is no field {0}. The fields: {1}', unknown, names.join(', ')]);
  return value as Fields;
}

function textOf(fields: Fields, name: string): string {
  const value = fields[name];
  if (typeof value !== 'string' || value.trim() === '') throw invalid(name, ['a line of text']);
  return value.trim();
}

/** Reads a text from the fields, and from each translation, which is a field such as `ko` with `translatedNames`. */
function textsOf(fields: Fields, translatedNames: readonly string[], read: (fields: Fields) => string): Texts {
  const translations = languageCodes
    .filter((code) => code in fields)
    .map((code) => [code, withPlace(code, () => read(fieldsOf(fields[code], translatedNames)))]);
  return { en: read(fields), ...Object.fromEntries(translations) };
}

function numberOf(fields: Fields, name: string, max: number, defaultValue?: number): number {
  const value = Number(fields[name] ?? defaultValue);
  if (!Number.isInteger(value) || value < 1 || value > max) throw invalid(name, ['a whole number from 1 to {0}', max]);
  return value;
}

function invalid(name: string, expected: Message): CliRefusal {
  return new CliRefusal(['{0} takes {1}', name, expected]);
}

/** Puts the place, such as a file or a task, before the message of a problem. */
function withPlace<T>(place: string | Message, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof PhraseError ? new CliRefusal(['{0}: {1}', place, phraseOf(error)]) : error;
  }
}
