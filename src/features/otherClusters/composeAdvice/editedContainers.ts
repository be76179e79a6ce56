import type { Phrase } from '../../../base/text/phrase';
import { dirsAfterReplacement } from '../../../sim/cluster/containers/volumes';
import { type Container, type ContainerSpec, splitContainer } from '../../../sim/model/containers';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { ClusterView } from '../../../sim/model/turn';
import type { FileEdit } from './fileEdits';

// `docker compose up` replaces each container whose service was edited. Only its volumes outlive that.

export const editsOf = ({ service }: Container, edits: readonly FileEdit[]): readonly FileEdit[] =>
  edits.filter((edit) => edit.service === service);

/** The container as the edited file describes it. */
export const editedSpec = (container: Container, edits: readonly FileEdit[]): ContainerSpec =>
  editsOf(container, edits).reduce(withEdit, splitContainer(container).spec);

export const usersTopics = (view: ClusterView): readonly string[] =>
  view.topics().flatMap(({ name }) => (isInternalTopic(name) ? [] : name));

/** The names of the containers that lose a directory through the edits. Empty if the cluster has no topic to lose. */
export function emptiedContainers(
  view: ClusterView,
  containers: readonly Container[],
  edits: readonly FileEdit[],
): readonly string[] {
  const isEmptied = (each: Container) =>
    editsOf(each, edits).length > 0 &&
    dirsAfterReplacement(each, editedSpec(each, edits)).length < each.usedDirs.length;
  const emptied = containers.filter(isEmptied);
  return emptied.length > 0 && usersTopics(view).length > 0 ? emptied.map(({ name }) => name) : [];
}

export const emptyingText = (names: readonly string[]): Phrase => [
  'docker compose up replaces {0}, and no volume keeps the data.',
  names.join(', '),
];

/** The setting that an edit changes, such as log.dirs for KAFKA_LOG_DIRS. */
export function settingOf({ program }: ContainerSpec, { section, name = '' }: FileEdit): string {
  if (section === 'server.properties' || program.kind !== 'kafka') return name;
  const known = Object.keys(program.origins).find((setting) => program.origins[setting]!.variable === name);
  return (
    known ??
    name
      .replace(/^KAFKA_(?:CFG_)?/, '')
      .toLowerCase()
      .replaceAll('_', '.')
  );
}

function withEdit(spec: ContainerSpec, edit: FileEdit): ContainerSpec {
  const { program, ports } = spec;
  if (edit.section === 'ports') {
    const [containerPort, hostPort] = edit.value.split(':').reverse().map(Number) as [number, number];
    const others = ports.filter(({ line }) => edit.action === 'add' || line !== edit.line);
    return { ...spec, ports: [...others, { hostPort, containerPort }] };
  }
  if (program.kind !== 'kafka') return spec;
  return {
    ...spec,
    program: { ...program, properties: { ...program.properties, [settingOf(spec, edit)]: edit.value } },
  };
}
