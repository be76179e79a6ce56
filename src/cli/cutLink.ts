import { type Command, InvalidArgumentError } from 'commander';
import { type ClusterNode, noLeader } from '../model/cluster';
import { type FaultOf, faultRecord, type LinkGroup } from '../model/faults';
import { isController } from '../model/liveness';
import type { Turn } from '../model/turn';
import { type CliContext, CliRefusal, causeOf } from './context';
import { example } from './format';
import { existingNode } from './nodeChanges';

const zooKeeper: LinkGroup = 'zookeeper';
const groups: readonly string[] = ['controllers', zooKeeper, 'clients'] satisfies readonly LinkGroup[];

/** `kafka-lab fault cut`: cuts a node's connections to other nodes. */
export function addCutCommand(fault: Command, context: CliContext): void {
  fault
    .command('cut')
    .argument('<id>', 'id of a node', nodeId)
    .argument('[peer]', 'id of another node, controllers, zookeeper or clients; all of them without it', linkEnd)
    .option('--outgoing', 'block only the connections that the first node opens')
    .description('break the link between a node and others; kafka-lab fault clear repairs it')
    .addHelpText(
      'after',
      example(
        'kafka-lab fault cut 1 2',
        'kafka-lab fault cut 1 controllers',
        'kafka-lab fault cut 1 clients',
        'kafka-lab fault cut 1',
        'kafka-lab fault clear',
      ),
    )
    .action((id: number, other: number | LinkGroup | undefined, options: { readonly outgoing?: true }) => {
      context.open().change(causeOf(context), (turn) => {
        const node = existingNode(turn, id);
        const cut: FaultOf<'cut'> = {
          kind: 'cut',
          node: id,
          other: resolved(turn, other),
          isOutgoing: options.outgoing ?? false,
        };
        const problem = whyNot(turn, node, cut);
        if (problem !== undefined) throw new CliRefusal(problem);
        turn.emit(faultRecord(cut, turn.nowMs));
        turn.controller.quorum.noteProcess(turn, node);
      });
    });
}

/** With ZooKeeper one of the brokers is the controller. */
function resolved(turn: Turn, other: number | LinkGroup | undefined): number | LinkGroup | 'all' {
  const isBrokerController = other === 'controllers' && !turn.controller.quorum.holdsMetadata;
  return isBrokerController ? turn.activeController().id : (other ?? 'all');
}

/** Why a link cannot be cut, in words for the user. */
function whyNot(turn: Turn, node: ClusterNode, { other, isOutgoing }: FaultOf<'cut'>): string | undefined {
  const { id } = node;
  const isKRaft = turn.controller.quorum.holdsMetadata;
  const { phase } = turn.migration();
  if (phase !== 'not-started' && phase !== 'finalised') return 'links cannot be cut while the cluster migrates';
  if (other === id) return `node ${id} has no link to itself`;
  if (other === noLeader) return 'no broker is the controller now';
  if (typeof other === 'number') existingNode(turn, other);
  if (other === zooKeeper && isKRaft) return 'this cluster has no ZooKeeper';
  if (other === 'clients' && isOutgoing) return `node ${id} opens no connections to clients`;
  if (!isKRaft || !isController(node) || typeof other !== 'number') return undefined;
  if (isController(existingNode(turn, other)))
    return `the link between two controllers alone cannot be cut: kafka-lab fault cut ${id} controllers`;
  return isOutgoing && node.role === 'controller' ? `controller ${id} opens no connections to brokers` : undefined;
}

function nodeId(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError('Write a number such as 1.');
  return Number(text);
}

function linkEnd(text: string): number | LinkGroup {
  if (groups.includes(text)) return text as LinkGroup;
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError(`Write the id of a node, or ${groups.join(', ')}.`);
  return Number(text);
}
