import { err, ok, type Result } from '../../../../base/result';
import { fixedCommand, type Message } from '../../../../base/text/phrase';
import { isNodeId } from '../../../../sim/model/nodeIds';
import type { RepairTarget } from '../../../../sim/operations/repairs';

/** A cause that the learner has named, and perhaps the broker, topic or group that has the fault. */
export interface Diagnosis {
  readonly cause: string;
  readonly where?: string;
}

/** A diagnosis as the learner types it. */
export function diagnosisText({ cause, where }: Diagnosis): string {
  return where === undefined ? cause : `${cause}:${where}`;
}

/** What the learner asks for with a subcommand of `kafka-lab drill`. */
export type Request =
  | { readonly kind: 'repair'; readonly target: RepairTarget }
  | { readonly kind: 'app'; readonly verb: 'start' | 'stop'; readonly name: string }
  | { readonly kind: 'diagnose'; readonly diagnoses: readonly Diagnosis[] };

const peerGroups = ['controllers', 'zookeeper', 'clients'] as const;

/** Parses the words after `kafka-lab drill`. */
export function parseRequest([kind, ...words]: readonly string[]): Result<Request, Message> {
  if (kind === 'repair') {
    const target = repairTargetOf(words);
    return target
      ? ok({ kind, target })
      : err(['Write disk ID, or link ID PEER, such as: {0}', fixedCommand`kafka-lab drill repair link 1 2`]);
  }
  if (kind === 'app') {
    const [verb, name] = words;
    if ((verb === 'start' || verb === 'stop') && name !== undefined && words.length === 2)
      return ok({ kind, verb, name });
    return err([
      'Write start or stop, and the name of an application. See them: {0}',
      fixedCommand`kafka-lab drill apps`,
    ]);
  }
  const diagnoses = words.map((word): Diagnosis => {
    const [cause = '', ...where] = word.split(':');
    return where.length > 0 ? { cause, where: where.join(':') } : { cause };
  });
  return ok({ kind: 'diagnose', diagnoses });
}

function repairTargetOf([part, id = '', peer, ...rest]: readonly string[]): RepairTarget | undefined {
  if (!isNodeId(id) || rest.length > 0) return undefined;
  const node = Number(id);
  if (part === 'disk') return peer === undefined ? { part, node } : undefined;
  if (part !== 'link' || peer === undefined) return undefined;
  const other = isNodeId(peer) ? Number(peer) : peerGroups.find((group) => group === peer);
  return other === undefined ? undefined : { part, node, other };
}
