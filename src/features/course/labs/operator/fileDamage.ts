import { toText } from '../../../../base/bytes';
import { parseProperties } from '../../../../base/jvm/properties';
import { jsonValueOf } from '../../../../base/schemas';
import type { Message } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { checkNodeFile, configuredId } from '../../../../sim/cluster/configs/checkNodeFile';
import { catalogOf } from '../../../../sim/cluster/nodeConfigs';
import type { ClusterNode } from '../../../../sim/model/cluster';
import type { ClusterView } from '../../../../sim/model/turn';
import type { NamedFiles } from '../../../../storage/files/preparedFiles';
import type { LabFolder } from '../attempt/labFolder';
import type { Lab, Scenario, Step } from '../format/lab';
import { solutionOf } from '../running/solutions';
import { savedOperatorFiles } from './savedFiles';

type Properties = ClusterNode['properties'];

/** A file of an operator's folder with which the lab cannot go on. */
export interface FileDamage {
  readonly name: string;
  readonly what: Message;
  /** Another file of the folder that could take its place, such as the learner's copy. */
  readonly intactCopy: string | undefined;
}

/** With another value, a file describes another node, or one that its cluster cannot find. */
const identitySettings = [
  ...['node.id', 'broker.id', 'process.roles', 'log.dirs', 'listeners', 'advertised.listeners'],
  ...['controller.quorum.voters', 'zookeeper.connect'],
];

/** As Kafka reads them, so a doubled line and CRLF make no difference. Empty if Kafka cannot read the file. */
export function settingsIn(bytes: Uint8Array | undefined): Properties {
  const parsed = parseProperties(bytes ? toText(bytes, 'latin1') : '');
  return parsed.ok ? Object.fromEntries(Array.from(parsed.value, ([name, value]) => [name, value.trim()])) : {};
}

/** The files that the lab's set-up has written, as they were at its start. */
export function originalFiles(folder: LabFolder, lab: Lab, { variant }: Scenario): NamedFiles {
  const first = lab.steps[0]!;
  const setup = [...(lab.frontMatter.variants[variant] ?? []), ...first.setup];
  const words = setup.flatMap((command) => command.split(/[^\w.-]+/));
  // After `lab start --again`, the folder still has the learner's own files.
  return new Map([...(savedOperatorFiles(folder.path, first.number) ?? [])].filter(([name]) => words.includes(name)));
}

/** The originals that matter from this step on: the file of each node, and those that a solution still uses. */
export function neededFiles(originals: NamedFiles, lab: Lab, scenario: Scenario, step: Step): NamedFiles {
  const commands = lab.steps.slice(lab.steps.indexOf(step)).flatMap((each) => solutionOf(each, scenario));
  const isNeeded = (name: string, bytes: Uint8Array): boolean =>
    configuredId(settingsIn(bytes)) >= 0 || commands.some((command) => command.includes(name));
  return new Map([...originals].filter(([name, bytes]) => isNeeded(name, bytes)));
}

/** The originals that `files` lacks, or has in a form that no longer works. */
export function damageIn(view: ClusterView, files: NamedFiles, originals: NamedFiles): readonly FileDamage[] {
  const damages: FileDamage[] = [];
  for (const [name, original] of originals) {
    const problemWith = (bytes: Uint8Array) => problemOf(view, name, bytes, original);
    const present = files.get(name);
    const what: Message | undefined = present ? problemWith(present) : ['{0} is missing.', name];
    if (!what) continue;
    const isNodeFile = configuredId(settingsIn(original)) >= 0;
    const copy = [...files].find(([, bytes]) =>
      isNodeFile ? !problemWith(bytes) : toText(bytes) === toText(original),
    );
    damages.push({ name, what, intactCopy: copy?.[0] });
  }
  return damages;
}

function problemOf(view: ClusterView, name: string, bytes: Uint8Array, original: Uint8Array): Message | undefined {
  const isEmpty = (each: Uint8Array): boolean => toText(each).trim() === '';
  const isJson = (each: Uint8Array): boolean => jsonValueOf(toText(each)) !== undefined;
  if (isEmpty(bytes) && !isEmpty(original)) return ['{0} is empty.', name];
  if (isJson(original)) return isJson(bytes) ? undefined : ['{0} is no longer valid JSON.', name];
  const originalSettings = settingsIn(original);
  const node = view.node(configuredId(originalSettings));
  return node && nodeFileProblem(view, node, name, settingsIn(bytes), originalSettings);
}

function nodeFileProblem(
  view: ClusterView,
  node: ClusterNode,
  name: string,
  settings: Properties,
  original: Properties,
): Message | undefined {
  if (Object.keys(original).every((key) => settings[key] === undefined))
    return ['{0} has lost its settings. > replaces a file, and >> adds to it.', name];
  const changed = identitySettings.find((key) => original[key] !== undefined && settings[key] !== original[key]);
  if (changed) return ['{0} no longer has {1}.', name, `${changed}=${original[changed]}`];
  // A lab may have planted a wrong line for the learner to find. So only the learner's own lines are judged.
  const edits = Object.entries(settings).filter(([key, value]) => value !== original[key]);
  const kept = Object.entries(node.properties).filter(([key]) => key in settings || !(key in original));
  const error = checkNodeFile(catalogOf(view), Object.fromEntries([...kept, ...edits]));
  return error && ['Kafka cannot start from {0}: {1}', name, error.message];
}

/** The command line that puts the learner's copies in place of the damaged files. Undefined if a copy is missing. */
export function restoringLine(files: readonly FileDamage[]): string | undefined {
  if (files.some(({ intactCopy }) => intactCopy === undefined)) return undefined;
  return files.map(({ name, intactCopy }) => shellText(['cp', `./${intactCopy}`, name])).join(' && ');
}
