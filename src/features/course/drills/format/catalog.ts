import { parse } from 'yaml';
import { translationOf as inLanguageOf, type Translations } from '../../../../base/text/language';
import { fileSystem } from '../../../../host/host';
import { basename, dirname, join } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { CliRefusal } from '../../../common/command/context';
import { originalsIn, textIfUsable } from '../../labs/catalog/labCatalog';
import { readLabText } from '../../labs/commands/labText';
import { problemRefusal } from '../../labs/format/problemRefusal';
import { translationOf } from '../../labs/format/translation';
import { exceededYamlLimit } from '../../labs/format/yamlLimits';
import { randomFor } from '../incident/random';
import { causeOfDrill, type Drill, type Symptom } from './drill';
import { bundledDrillsFolder } from './drillPath';
import { isDrillText, readDrill, readTranslation } from './readDrill';

export interface DrillFile {
  /** The absolute path. */
  readonly path: string;
  /** The number at the start of the file name, or else the file name. Unlike the id, a number hides the cause. */
  readonly name: string;
  readonly drill: Drill;
}

/** The drills of one folder. A team's folder can also use the causes and symptoms of the package. */
export class DrillCatalog {
  readonly folder: string;
  readonly isBundled: boolean;
  private readonly paths: readonly string[];
  private readonly parsed = new Map<string, DrillFile | undefined>();
  private readonly bundled: DrillCatalog | undefined;

  /** @param folder a team's folder. Default: the drills of the package */
  constructor(packageFolder: string, folder?: string) {
    this.folder = folder === undefined ? bundledDrillsFolder(packageFolder) : absolutePath(folder);
    this.isBundled = this.folder === bundledDrillsFolder(packageFolder);
    this.bundled = this.isBundled ? undefined : new DrillCatalog(packageFolder);
    this.paths = originalsIn(this.folder).filter((path) => isDrillText(textIfUsable(path) ?? ''));
  }

  /** The drills that can be read, sorted by file name. */
  get files(): readonly DrillFile[] {
    return this.paths.map((path) => this.fileAt(path)).filter((file) => file !== undefined);
  }

  /** Parsing all files would take a quarter of the time of `drill start`, so each is parsed when it is needed. */
  private fileAt(path: string): DrillFile | undefined {
    if (!this.parsed.has(path)) {
      const { drill } = readDrill(textIfUsable(path) ?? '');
      this.parsed.set(path, drill && { path, name: nameOf(path), drill });
    }
    return this.parsed.get(path);
  }

  /** The catalog of the folder that has this file, and the file's drill. @throws CliRefusal if it has problems */
  static ofFile(packageFolder: string, path: string): { readonly catalog: DrillCatalog; readonly file: DrillFile } {
    const file = readDrillFile(path);
    return { catalog: new DrillCatalog(packageFolder, dirname(file.path)), file };
  }

  find(name: string): DrillFile | undefined {
    const path = this.paths.find((each) => nameOf(each) === name.replace(/^0+(?=\d+$)/, ''));
    return path === undefined ? this.findById(name) : this.fileAt(path);
  }

  findById(id: string): DrillFile | undefined {
    const hasId = (path: string) => this.fileAt(path)?.drill.id === id;
    const path = this.paths.find((each) => each.endsWith(`-${id}.md`) && hasId(each)) ?? this.paths.find(hasId);
    return path === undefined ? this.bundled?.findById(id) : this.fileAt(path);
  }

  /**
   * The drill that a seed chooses. At level 3, only a drill with a second fault. Undefined if there is none.
   * @throws CliRefusal if its file has problems
   */
  choose(seed: number, level: number): DrillFile | undefined {
    const paths = this.paths.filter((path) => level < 3 || this.fileAt(path)?.drill.second.length);
    if (paths.length === 0) return undefined;
    // Each run of as many seeds as there are drills has every drill once, in an order of its own.
    const round = Math.floor((seed - 1) / paths.length);
    const path = randomFor(round, 'drill').shuffled(paths)[(seed - 1) % paths.length]!;
    return this.fileAt(path) ?? readDrillFile(path);
  }

  /** The choices of a diagnosis, sorted by name. They are the same in every drill, so they reveal nothing. */
  causes(language: string): readonly { readonly cause: string; readonly title: string }[] {
    const titles = new Map<string, string>();
    for (const file of [...(this.bundled?.files ?? []), ...this.files])
      if (!titles.has(causeOfDrill(file.drill))) titles.set(causeOfDrill(file.drill), inLanguage(file, language).title);
    return [...titles.keys()].sort().map((cause) => ({ cause, title: titles.get(cause)! }));
  }

  /** The accepted places of all drills, with their placeholders. */
  places(): readonly string[] {
    return [...(this.bundled?.files ?? []), ...this.files].flatMap(({ drill }) => drill.where);
  }

  /** An entry of the folder's symptoms.yaml, or else of the package's. */
  symptom(id: string, language = 'en'): Symptom | undefined {
    const entry = this.symptoms()[id];
    if (typeof entry?.title !== 'string' || typeof entry.text !== 'string') return this.bundled?.symptom(id, language);
    return { ...entry, ...inLanguageOf(entry, language) };
  }

  private readSymptoms: SymptomEntries | undefined;

  private symptoms(): SymptomEntries {
    if (this.readSymptoms) return this.readSymptoms;
    const path = join(this.folder, 'symptoms.yaml');
    const text = textIfUsable(path) ?? '';
    const exceeded = this.isBundled ? undefined : exceededYamlLimit(text);
    if (exceeded) throw new CliRefusal(['{0} cannot be read: {1}', path, exceeded.message]);
    try {
      this.readSymptoms = parse(text, { maxAliasCount: 0, prettyErrors: false }) ?? {};
    } catch (error) {
      throw new CliRefusal(['{0} cannot be read: {1}', path, (error as Error).message]);
    }
    return this.readSymptoms!;
  }
}

function nameOf(path: string): string {
  return /^0*(\d+)-/.exec(basename(path))?.[1] ?? basename(path);
}

/** @throws CliRefusal if the file has problems */
function readDrillFile(path: string): DrillFile {
  const { drill, problems } = readDrill(readLabText(path));
  if (drill) return { path: absolutePath(path), name: nameOf(path), drill };
  throw problemRefusal(path, problems[0]!);
}

type SymptomEntries = Readonly<
  Record<string, (Symptom & Translations<Pick<Symptom, 'title' | 'text' | 'demand'>>) | undefined>
>;

/** The drill with the title and the texts of a language. Without a usable translation, they are those of the file. */
export function inLanguage({ path, drill }: DrillFile, language: string): Drill {
  const translationPath = translationOf(path, language);
  if (!fileSystem().exists(translationPath)) return drill;
  const { translation } = readTranslation(textIfUsable(translationPath) ?? '');
  if (!translation) return drill;
  const { title, name = drill.name, story = drill.story, texts } = translation;
  return { ...drill, title, name, story, texts };
}
