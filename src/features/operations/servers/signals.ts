import { err, ok, type Result } from '../../../base/result';
import type { Message } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { join } from '../../../host/paths';
import { type ForegroundNode, tieToProcess } from '../../../storage/sessions/foregroundNodes';
import { isReplayed } from '../../../storage/sessions/openSessions';
import { effectOfSignal, type SignalEffect } from '../../common/command/scripts/serverProcesses';
import type { ScriptContext } from './scriptContext';

/** The variable SIGNAL of a stop script, without SIG. */
export const signalNameOf = ({ environment }: Invocation): string =>
  (environment.SIGNAL || 'TERM').toUpperCase().replace(/^SIG/, '');

/** What a stop script does with the variable SIGNAL. */
export function chosenSignal(invocation: Invocation): Result<SignalEffect, Message> {
  const signal = signalNameOf(invocation);
  const effect = effectOfSignal(signal);
  return effect ? ok(effect) : err(['SIGNAL must be TERM, INT, HUP, KILL, STOP or CONT, not {0}', signal]);
}

/** Lets `kill -9` and `kill -STOP` of this script reach its server. Returns a function that ends this. */
export function tieToScript({ cli }: ScriptContext, server: ForegroundNode): (() => void) | undefined {
  if (cli.invocation.isInner || isReplayed(cli.invocation)) return undefined;
  const untie = tieToProcess(cli.invocation, cli.path, server);
  // Any command kills such a server first. This one does it at once, for clients that are already running.
  const cancel = currentHost().programs.onSuddenEnd(join(cli.packageFolder, 'bin', 'kafka-lab.cjs'), [
    'broker',
    'list',
  ]);
  return () => {
    untie();
    cancel();
  };
}

/** Tutorials find a server's process by the text "kafka.Kafka FILE". The new line also ends `startingServers`. */
export function showAsStarted({ cause, cli }: ScriptContext): void {
  const [name = '', ...argv] = cause.words;
  const { ownsProcess, isInner } = cli.invocation;
  if (!name.endsWith('-server-start') || !ownsProcess || isInner || isReplayed(cli.invocation)) return;
  const program = name === 'kafka-server-start' ? 'kafka-lab kafka.Kafka' : `${name}.sh`;
  currentHost().processes.setCommandLine?.([program, ...argv].join(' '));
}
