import { WakeUp } from '../../../host/files/wakeUp';
import type { Container } from '../../../sim/model/containers';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { NodeLogs } from '../../../sim/nodeLogs/nodeLogs';
import { logFiles } from '../../../sim/nodeLogs/templates';
import { readLogTexts } from '../../../sim/nodeLogs/texts';
import { sleepUntilChange } from '../../common/command/cluster/sleepUntilChange';
import { CliRefusal } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { readerOf } from '../../views/logs';
import type { DockerCall } from './call';
import { NotSimulated } from './refusals';

/** `docker logs` and `docker compose logs` */
export async function logs(call: DockerCall): Promise<number> {
  const { context, line, title } = call;
  // Each line of Kafka begins with its time already.
  const table = ['--follow -f', '--tail -n=', '--timestamps -t', '--no-color', '--no-log-prefix'];
  const { options, operands } = call.parse(table);
  if (!line.isCompose && operands.length > 1) throw new CliRefusal(['{0} takes one container', title]);
  const selected = call.select(operands);
  const containers = selected.filter(({ program, exit }) => program.kind === 'kafka' || exit?.output !== undefined);
  if (containers.length === 0 && selected[0])
    throw new NotSimulated(['kafka-lab simulates only the logs of Kafka, not those of {0}', selected[0].name]);
  const tail = options.get('--tail')?.at(-1) ?? '';
  const kept = /^\d+$/.test(tail) ? Number(tail) : Number.POSITIVE_INFINITY;
  const width = Math.max(...containers.map(({ name }) => name.length));
  const hasPrefix = line.isCompose && !options.has('--no-log-prefix');
  const print = ({ name }: Container, text: string) =>
    context.print(hasPrefix ? text.replace(/^/gm, () => `${name.padEnd(width)}  | `) : text);

  const nodes = containers.flatMap((container) => {
    const id = nodeIdOf(container);
    return id === undefined ? [] : { id, container };
  });
  /** The lines so far. Undefined once they are printed: then each new line is printed at once. */
  let earlier: Map<Container, string[]> | undefined = new Map(containers.map((each) => [each, []]));
  const reader = readerOf(nodes, logFiles.slice(0, 2), {}, ({ node }, text) => {
    const { container } = nodes.find(({ id }) => id === node)!;
    if (earlier) earlier.get(container)!.push(text);
    else print(container, text);
  });
  let nodeLogs: NodeLogs | undefined;
  const readNewLines = () =>
    context.withCluster(context.path, (session) =>
      session.read((view: StoredCluster) => {
        if (!nodeLogs?.canContinueWith(view))
          nodeLogs = new NodeLogs(view, readLogTexts(context.packageFolder), reader);
        nodeLogs.read(view);
      }),
    );

  readNewLines();
  for (const [container, texts] of earlier) {
    const { exit } = container;
    const lastWords = exit && (exit.output ?? (texts.length === 0 ? localized(context, exit.reason) : undefined));
    const lines = [...texts, ...(lastWords ? [lastWords.trimEnd()] : [])].flatMap((text) => text.split('\n'));
    for (const text of lines.slice(Math.max(0, lines.length - kept))) print(container, text);
  }
  earlier = undefined;
  if (!options.has('--follow') || containers.every(({ state }) => state === 'exited')) return 0;
  const wakeUp = new WakeUp();
  try {
    while (await sleepUntilChange(context, wakeUp, context.path)) readNewLines();
  } finally {
    wakeUp.stop();
  }
  return 0;
}

/** A process that Kafka has refused never became a node, but it has a log under the id in its settings. */
function nodeIdOf({ nodeId, program, exit }: Container): number | undefined {
  if (nodeId !== undefined || program.kind !== 'kafka' || exit?.output !== undefined) return nodeId;
  const id = program.properties['node.id'] ?? program.properties['broker.id'];
  return id === undefined ? undefined : Number(id);
}
