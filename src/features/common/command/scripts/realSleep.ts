import type { Message } from '../../../../base/text/phrase';
import { currentHost } from '../../../../host/host';
import { currentCommand } from '../../../../host/process/commandState';
import type { Streams } from '../../../../host/terminal/streams';
import { isReplayed } from '../../../../storage/sessions/openSessions';
import { currentActivity } from '../../activity/current';

/**
 * We cannot see the computer's own `sleep`. If a script has waited with it, the cluster has not noticed its failure,
 * and each answer is too good. So the command fails instead. Real time never changes what a seeded command prints.
 * Ask this if `ClusterSession.hidesOverdueFailure` is true.
 */
export function staleAnswerRefusal({ isTerminal }: Streams): Message | undefined {
  const { processes, isInstalled } = currentHost();
  const command = currentCommand();
  if (!isInstalled || command.isInner || command.script || isReplayed()) return undefined;
  const hasOurSleep = [command, processes.ownCommand].some(({ environment }) =>
    processes.scriptOnPath?.(environment.PATH ?? ''),
  );
  const isTyped = isTerminal(2) && (processes.isOwnJob?.() ?? true);
  if (hasOurSleep || isTyped || currentActivity().clusterId !== undefined) return undefined;
  const ways: Message = [
    'Begin the script with {0}, or wait with {1}, or use {2}',
    'eval "$(kafka-lab env --clock)"',
    'kafka-lab clock advance',
    'init --clock manual',
  ];
  return ['kafka-lab: Kafka would have noticed a failure by now, but sleep has not moved this clock. {0}', ways];
}
