import { brokerConfigText } from '../../../sim/model/effectiveConfig';
import { type ConfigSource, LogConfig } from '../../../sim/model/logConfig';

export const uncleanElection = 'unclean.leader.election.enable';

/** The settings of a topic that protect its records. */
export const protections = [
  uncleanElection,
  'min.insync.replicas',
  'retention.ms',
  'retention.bytes',
  'cleanup.policy',
] as const;

export type Protection = (typeof protections)[number];

/** A negative limit means none. */
export const limitOf = (value: string | number): number =>
  Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value);

/** Whether a topic can lose records with the new value of a setting that it would have kept with the old one. */
export function weakens(setting: string, old: string, now: string): boolean {
  if (setting === uncleanElection) return now.toLowerCase() === 'true' && old.toLowerCase() !== 'true';
  if (setting === 'min.insync.replicas') return Number(now) < Number(old);
  if (setting === 'cleanup.policy') return now.split(',').some((policy) => !old.includes(policy.trim()));
  return /retention\.(?:ms|bytes)$/.test(setting) && limitOf(now) < limitOf(old);
}

/** The value that applies to a topic on one broker. */
export function protectionOn(configs: ConfigSource, topic: string, id: number, setting: Protection): string {
  if (setting !== uncleanElection && setting !== 'min.insync.replicas')
    return new LogConfig(configs, topic, id).text(setting);
  const broker = { id, properties: configs.node(id)?.properties ?? {} };
  return configs.configs('topic', topic).get(setting) ?? brokerConfigText(configs, broker, setting) ?? '';
}
