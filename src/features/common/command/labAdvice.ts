import { unlessFailed } from '../../../base/unlessFailed';
import { activeLab, clusterHome } from '../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../storage/locations/drillFolder';

export function isInLab(): boolean {
  return ![undefined, drillLabId].includes(unlessFailed(() => activeLab(clusterHome())));
}

/** Adapts a message for a terminal. A new cluster would end a lab, but the lab can restore that of its step. */
export function withLabAdvice(message: string): string {
  return message.replace(/kafka-lab init --force(?: --empty| --(?:profile|compose) [\w.-]+)*/, (command) =>
    isInLab() ? 'kafka-lab lab reset' : command,
  );
}
