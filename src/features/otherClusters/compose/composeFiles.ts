import { userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import { readUnreportedBytes } from '../../../host/files/wholeText';
import { fileSystem, isInBox } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import type { Invocation } from '../../../host/interfaces/processes';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import type { Finding, ProjectFiles } from '../../../sim/model/composeFile';
import { CliRefusal } from '../../common/command/context';
import { findingsIn } from './findings';
import { merged, withLines } from './mergeValues';
import { composeLimits, inFile, LineProblem } from './problems';
import { pathBeside, type Service, servicesOf } from './services';
import { parseEnvFile, tooLong, Variables } from './variables';
import { parseYaml, textOf, type YamlValue } from './yamlValues';

/** The files that Docker Compose looks for, in its order. */
export const defaultFiles = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];

/** What a command line adds to its first compose file. */
export interface ComposeChoices {
  readonly overrides?: readonly string[] | undefined;
  /** The project's name, if the file has none. Default: the name of the file's folder. */
  readonly name?: string | undefined;
  /** They replace `.env`. */
  readonly envFiles?: readonly string[] | undefined;
  /** The values of --profile. They replace COMPOSE_PROFILES. */
  readonly activeProfiles?: readonly string[] | undefined;
  /** These services and their dependencies start without an active profile. */
  readonly namedServices?: readonly string[] | undefined;
  /** The number of containers by service, in place of the file's. */
  readonly scales?: ReadonlyMap<string, number> | undefined;
}

/** The merged compose files of a project. */
export interface ComposeFiles {
  readonly name: string;
  readonly files: ProjectFiles;
  readonly root: YamlValue;
  readonly variables: Variables;
  /** The variables of the user's shell and of `.env` that the files have read, with their values. */
  readonly givenValues: ReadonlyMap<string, string>;
  readonly services: readonly Service[];
  /** The services without a profile, those with an active one, and the named ones. */
  readonly started: readonly Service[];
  /** The services that need --profile. */
  readonly optional: readonly Service[];
  readonly findings: readonly Finding[];
  /** A file beside the first compose file. Undefined if there is none. */
  readonly readFile: (path: string) => Uint8Array | undefined;
}

/** The override file that Docker Compose adds to a file with a default name, if there is one. */
export function defaultOverrides(path: string): readonly string[] {
  if (!defaultFiles.includes(basename(path))) return [];
  const names = defaultFiles.map((name) => name.replace('.', '.override.'));
  return names
    .map((name) => join(dirname(path), name))
    .filter(isFile)
    .slice(0, 1);
}

/** Reads compose files with their variables, and merges them. @throws CliRefusal */
export function readComposeFiles(
  invocation: Invocation,
  path: string,
  text: string,
  further: ComposeChoices,
): ComposeFiles {
  const besideFile = (name: string) => pathBeside(path, name);
  // Reading a device or a pipe might never end.
  const readFile = (name: string) => (isFile(besideFile(name)) ? bytesOfFile(besideFile(name)) : undefined);
  const readText = (name: string) => {
    const bytes = readFile(name);
    return bytes && userText(bytes, besideFile(name));
  };
  const { environment } = invocation;
  const givenValues = new Map<string, string>();
  const noted = (name: string, value: string | undefined) => {
    if (value) givenValues.set(name, value);
    return value;
  };
  const shell = new Variables((name) => noted(name, Object.hasOwn(environment, name) ? environment[name] : undefined));
  const variablesIn = (file: string, content = '', outer = shell) =>
    inFile({ file }, () => parseEnvFile(content, outer));
  const dotEnv = further.envFiles?.length
    ? new Map(further.envFiles.flatMap((file) => [...variablesIn(file, textOfFile(file))]))
    : variablesIn(besideFile('.env'), readText('.env'));
  const given = new Variables((name) => shell.get(name) ?? noted(name, dotEnv.get(name)));
  const nameOf = (parsed: YamlValue | undefined) =>
    projectName(
      given.get(projectVariable) ||
        inFile({ file: path }, () => textOf(parsed?.map?.get('name'), 'name')) ||
        further.name ||
        folderName(dirname(absolutePath(path))),
    );
  let name = nameOf(undefined);
  const variables = new Variables((each) => (each === projectVariable ? name : given.get(each)));
  const parse = (file: string, content: string) => inFile({ file }, () => parseYaml(content, variables));

  // The file itself may choose the name that its values use.
  if (/^name:/m.test(text)) name = nameOf(parse(path, text));
  let root = parse(path, text);
  let lineOffset = text.split('\n').length;
  const overrides = (further.overrides ?? []).map((file) => {
    const [content, override] = [textOfFile(file), { file, lineOffset }];
    const own = withLines(parse(file, content), (line) => line + override.lineOffset);
    root = inFile({ file: path, overrides: [override] }, () => merged(root, own));
    lineOffset += content.split('\n').length;
    return override;
  });
  name = nameOf(root);
  const files = { file: path, ...(overrides.length > 0 && { overrides }) };

  return inFile(files, () => {
    const envTexts = new Map<string, string>();
    let envSize = 0;
    let otherFiles = 0;
    const services = servicesOf(root, {
      otherFile: (name) => {
        if (++otherFiles > composeLimits.services) throw new LineProblem(1, ['{0} is not valid', 'extends']);
        const other = readText(name);
        return other === undefined ? undefined : parse(besideFile(name), other);
      },
      variable: (name) => variables.get(name),
      envFile: (file, earlier) => {
        if (!envTexts.has(file)) envTexts.set(file, readText(file) ?? '');
        envSize += envTexts.get(file)!.length;
        if (envSize > composeLimits.bytes) throw tooLong(1);
        const outer = new Variables((each) => variables.get(each) ?? earlier.get(each)?.value);
        return variablesIn(besideFile(file), envTexts.get(file), outer);
      },
    }).map((each) => ({ ...each, replicas: further.scales?.get(each.name) ?? each.replicas }));
    const usualProfiles = variables.get('COMPOSE_PROFILES')?.split(',') ?? [];
    const named = withDependencies(further.namedServices ?? [], (name) => services.find((each) => each.name === name));
    const started = services.filter(
      ({ name, profiles }) => named.has(name) || isEnabled(profiles, further.activeProfiles ?? usualProfiles),
    );
    const optional = services.filter((each) => !isEnabled(each.profiles, usualProfiles) || !started.includes(each));
    const findings = findingsIn(root, started, (name) => isFile(besideFile(name)));
    return { name, files, root, variables, givenValues, services, started, optional, findings, readFile };
  });
}

const projectVariable = 'COMPOSE_PROJECT_NAME';

function projectName(text: string): string {
  return (
    text
      .toLowerCase()
      .replace(/[^a-z\d_-]/g, '')
      .replace(/^[_-]+/, '') || 'kafka'
  );
}

/** A lab's containers have the same names with and without --shell, where its folder is called `work`. */
function folderName(folder: string): string {
  return isInBox() && folder === '/lab' ? 'work' : basename(folder);
}

/** Whether a service with these profiles takes part in a command. */
export function isEnabled(profiles: readonly string[], active: readonly string[]): boolean {
  return profiles.length === 0 || active.includes('*') || profiles.some((name) => active.includes(name));
}

/** The names of services, and of all that they depend on. */
export function withDependencies(
  names: readonly string[],
  find: (name: string) => { readonly dependsOn?: readonly string[] | undefined } | undefined,
): ReadonlySet<string> {
  const all = new Set(names);
  for (const name of all) for (const other of find(name)?.dependsOn ?? []) all.add(other);
  return all;
}

/** The text of a file that a link does not get. @throws CliRefusal */
export function textOfFile(path: string): string {
  return userText(bytesOfFile(path), path);
}

function bytesOfFile(path: string): Uint8Array {
  try {
    const bytes = readUnreportedBytes(path);
    if (bytes.length > composeLimits.bytes)
      throw new CliRefusal(['{0} has more than {1} bytes', path, composeLimits.bytes]);
    return bytes;
  } catch (error) {
    const { code } = error as SystemError;
    if (code === 'ENOENT') throw new CliRefusal(['There is no file {0}', path]);
    throw code === undefined ? error : new CliRefusal(['{0} cannot be read ({1})', path, code]);
  }
}

function isFile(path: string): boolean {
  return unlessFailed(() => fileSystem().status(absolutePath(path)).isFile()) ?? false;
}
