import type { Message } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { CliRefusal } from './context';

const refusals = {
  serve: ['serve needs the installed kafka-lab, because a browser cannot open ports'],
  web: ['web needs the installed kafka-lab. This page already shows the same picture'],
  likeRunning: [
    '--like HOST:PORT needs the installed kafka-lab. Here, paste the output of kafka-topics --describe instead',
  ],
  realCluster: ['--real needs the installed kafka-lab, because a browser cannot connect to a real cluster'],
  scripts: ['Only the installed kafka-lab tests and converts scripts. Here, run one with: bash FILE'],
  env: ['env needs the installed kafka-lab. This terminal already has all commands'],
  completion: ['completion needs the installed kafka-lab. Tab already works in this terminal'],
} as const satisfies Record<string, Message>;

/** Call it before a feature that needs sockets, other programs or the user's own shell. @throws PhraseError */
export function requireInstalledTool(feature: keyof typeof refusals): void {
  const host = currentHost();
  if (!host.isInstalled) throw new CliRefusal(refusals[feature]);
  host.requireComputer?.({ kind: ['env', 'completion', 'scripts'].includes(feature) ? 'user' : 'network' });
}
