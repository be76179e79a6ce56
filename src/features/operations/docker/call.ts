import { fixedCommand } from '../../../base/text/phrase';
import { fileSystem } from '../../../host/host';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { isZooKeeper } from '../../../sim/cluster/containers/storedProject';
import type { CommandCause } from '../../../sim/model/causes';
import { type Container, type Project, profilesOf } from '../../../sim/model/containers';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { defaultFiles, defaultOverrides, isEnabled } from '../../otherClusters/compose/composeFiles';
import { type DockerLine, type OptionTable, type ParsedWords, parseWords } from './commandLine';
import { NotSimulated, withToolsContainer } from './refusals';

export interface DockerContext extends CliContext {
  /** Says on a terminal which settings of the running nodes have no effect here. */
  printNoticeForNodes(): void;
}

/** One call of the simulated `docker`. */
export class DockerCall {
  /** Such as "docker compose stop". */
  readonly title: string;
  readonly cause: CommandCause;

  /** @param project as it was when the call began */
  constructor(
    readonly context: DockerContext,
    readonly line: DockerLine,
    readonly project: Project,
  ) {
    this.title = `docker ${line.isCompose ? 'compose ' : ''}${line.command}`;
    this.cause = { kind: 'command', words: ['docker', ...context.argv] };
  }

  /** The containers that exist. */
  get containers(): readonly Container[] {
    return this.project.containers.filter(({ state }) => state !== 'removed');
  }

  /** @throws CliRefusal */
  parse(table: OptionTable, isMixed = true): ParsedWords {
    return parseWords(this.title, this.line.words, table, isMixed);
  }

  /**
   * The simulated containers that the words name. `docker compose` names services, and means all without a word.
   * @throws CliRefusal
   */
  select(words: readonly string[]): readonly Container[] {
    const { isCompose } = this.line;
    if (words.length === 0 && isCompose) return this.enabled(this.containers).filter(isSimulated);
    if (words.length === 0)
      throw new CliRefusal(['{0} needs the name of a container. See: {1}', this.title, fixedCommand`docker ps -a`]);
    const found = [...new Set(words.flatMap((word) => (isCompose ? this.ofService(word) : this.named(word))))];
    for (const each of found) requireSimulated(each, this.line.command === 'exec' ? this.project : undefined);
    return found;
  }

  /** @throws CliRefusal if the project has no such service */
  ofService(service: string): readonly Container[] {
    if (!this.project.containers.some((each) => each.service === service) && !profilesOf(this.project, service))
      throw new CliRefusal(['no such service: {0}', service]);
    return this.containers.filter((each) => each.service === service);
  }

  /** Leaves out the services whose profiles are not active. But no broker can outlive ZooKeeper. */
  enabled(containers: readonly Container[]): readonly Container[] {
    const { line, project } = this;
    if (project.containers.some(isZooKeeper)) return containers;
    const active = line.activeProfiles ?? this.context.invocation.environment.COMPOSE_PROFILES?.split(',') ?? [];
    return containers.filter(({ service }) => isEnabled(profilesOf(project, service) ?? [], active));
  }

  /** The file from which the cluster came. Undefined if it is gone. */
  findOwnFile(): string | undefined {
    const { file } = this.project;
    return [file, join(dirname(this.context.home), file)].find(exists);
  }

  /** The files of a call without -f: Docker's default file in the working directory, or the cluster's own file. */
  findFiles(): readonly string[] {
    const { file } = this.project;
    const isElsewhere = defaultFiles.includes(basename(file)) && file !== basename(file);
    const inFolder = defaultFiles.find(exists);
    const found = (isElsewhere ? inFolder : undefined) ?? this.findOwnFile() ?? inFolder;
    return found === undefined ? [] : [found, ...defaultOverrides(found)];
  }

  find(word: string): Container | undefined {
    const { containers } = this;
    const withId = word === '' ? [] : containers.filter((each) => containerId(each).startsWith(word));
    // Version 1 of Compose wrote project_service_1, and many courses still have such names.
    return (
      containers.find(({ name }) => name === word) ??
      containers.find(({ name }) => /_\d+$/.test(word) && name.replaceAll('_', '-') === word.replaceAll('_', '-')) ??
      (withId.length === 1 ? withId[0] : undefined)
    );
  }

  /** Like `find`. @throws CliRefusal */
  named(word: string): Container {
    const found = this.find(word);
    if (found) return found;
    const ofService = this.containers.find(({ service }) => service === word);
    throw new CliRefusal(
      ofService
        ? [
            'Error response from daemon: No such container: {0}. The container of this service is {1}',
            word,
            ofService.name,
          ]
        : ['Error response from daemon: No such container: {0}', word],
    );
  }
}

const exists = (path: string): boolean => fileSystem().exists(absolutePath(path));

/** Whether kafka-lab simulates what the container runs. */
export function isSimulated({ program }: Pick<Container, 'program'>): boolean {
  return program.kind !== 'other';
}

/** @param toolsFrom with it, the refusal names one of its containers for Kafka's tools. @throws CliRefusal */
export function requireSimulated(container: Pick<Container, 'program' | 'name' | 'image'>, toolsFrom?: Project): void {
  if (isSimulated(container)) return;
  const refusal = ['kafka-lab does not simulate the container {0} ({1})', container.name, container.image] as const;
  throw new NotSimulated(toolsFrom ? withToolsContainer(toolsFrom, refusal) : refusal);
}

/** Twelve hexadecimal digits, as in `docker ps`. They depend only on the name, so that output is repeatable. */
export function containerId({ name }: Container): string {
  // FNV-1a with 64 bits.
  let hash = 0xcbf29ce484222325n;
  for (const character of `${name}/container`)
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.codePointAt(0)!)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, '0').slice(0, 12);
}
