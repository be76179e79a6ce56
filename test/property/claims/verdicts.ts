import { type ObstacleKind, obstacleKinds } from '../../../src/features/common/obstacles/obstacle';

/**
 * Every kind of claim that the judge tests. A run fails if it has tested a kind in no walk. Only a long run is sure to
 * meet the `rare` kinds.
 */
export const claimKinds = {
  // clusterClaims.ts
  'a text has no raw value': 'common',
  'a session expires on time': 'common',
  'a lost majority stops the creation of topics': 'rare',
  'a named group cannot commit': 'common',
  'a transaction cannot start': 'rare',
  'an impossible topic is not created': 'common',
  'assert and status have the same lag': 'common',
  'a stored group is not gone': 'common',
  "the lag is that of Kafka's tool": 'common',
  // leaderClaims.ts
  'no leader comes': 'common',
  'the next leader comes': 'common',
  'the preferred election works': 'rare',
  'a command of a repair succeeds': 'common',
  'a fix elects its leader': 'common',
  'a new leader costs the named records': 'common',
  'no better fix exists': 'rare',
  'a complete replica loses nothing': 'rare',
  'a check and the events name the same cause': 'common',
  // diagnosisClaims.ts
  'a cause has the true state of its node': 'common',
  'a named fault is active': 'common',
  'a symptom ends or lasts as predicted': 'common',
  'a repair ends its symptom': 'common',
  'a safe repair loses no record': 'common',
  'a record with acks=1 reaches the consumers': 'rare',
  // forecastClaims.ts
  'a fix can lose records only if it does': 'common',
  'a failure of the cluster ends by itself': 'rare',
  'all pages have the same repairs': 'common',
  'nothing is rehearsed without ZooKeeper': 'rare',
  'writes already fail or wait': 'common',
  'a partition is interrupted only temporarily': 'rare',
  'writes work after a rehearsal without harm': 'rare',
  'a rehearsal says whether a controller remains': 'common',
  'a rehearsal names its lost records': 'common',
  'a rehearsed loss takes a partition offline': 'common',
  'preferred leaders return as predicted': 'common',
  'a rehearsed restart is harmless now, or names its wait': 'common',
  'a blamed throttle adds time': 'common',
  // startClaims.ts
  'a failed start has a cause': 'common',
  "a quotation is in the node's log": 'common',
  'a whole line gets the answer of its exception': 'common',
  'a new topic has the shown size': 'common',
  // laterStateClaims.ts
  'status begins as a fix has said': 'common',
  'status begins as a forecast has said': 'common',
  // writeClaims.ts
  'a write succeeds': 'common',
  'a write fails': 'common',
  'a stale leader still takes writes': 'common',
  'writes recover as predicted': 'common',
  'a move has a reason': 'common',
  'a move ends as predicted': 'common',
  'a repair ends a move': 'common',
  'a repaired event is no reason': 'common',
  // recordClaims.ts
  'a power failure leaves what is on the disks': 'common',
  'retention deletes on time': 'common',
  'all commands count the same losses': 'common',
  'a refused record was not written': 'common',
  'a record is on the named brokers': 'common',
  'a consumer reads the committed records': 'common',
  // lossClaims.ts
  'a loss names the needed events, and no others': 'common',
  // slowClaims.ts
  'a topic has the shown setting': 'common',
  'a broker has the shown setting': 'common',
  'a shared rack is named': 'common',
  'a risk says whether one stop ends the writes': 'common',
  'a compacted part has one record for each key': 'common',
  'the cleaner runs on time': 'common',
  'the open segment stays': 'common',
  'a fix of an internal partition names its price': 'rare',
  'a repair ends the effect': 'rare',
  'a repaired coordinator serves clients': 'rare',
} as const;

/** The fields that no judge reads. A new claim gets a judge instead of an entry here. */
const unjudged = {
  // They repeat the command line or the history, and claim nothing.
  facts: {
    'explain PARTITION': ['lastIsr', 'explanations'],
    explain: ['command', 'events'],
    'rehearse lose': ['brokers'],
  },
  // judgeEffects, judgeRisks and judgeRehearsal read them in another answer, or in the text.
  elsewhere: { 'explain PARTITION': ['effects', 'risks'], 'rehearse lose': ['risks'] },
  // `property/mixed` judges it.
  mixed: { explain: ['otherCauses'] },
  // Free text. Only the scenarios of explain test it.
  text: { 'explain PARTITION': ['linkWarnings', 'notes'], explain: ['notes'] },
};
const knownUnjudged = Object.values(unjudged)
  .flatMap((byCommand) => Object.entries(byCommand))
  .flatMap(([command, fields]) => fields.map((field) => `${command}: ${field}`));

export type ClaimKind = keyof typeof claimKinds;

/** The results of a run. A judge that has found a claim must end with `expect` or `skip`. */
export class Verdicts {
  readonly tested = new Map<ClaimKind, number>();
  /** How often each reason has prevented a test. */
  readonly skipped = new Map<string, number>();
  readonly falseClaims: string[] = [];
  /** The kinds of obstacles that a judged cluster had. */
  readonly drawn = new Set<ObstacleKind>();
  /** For each field of an answer, whether a judge has read it. */
  private readonly fields = new Map<string, boolean>();

  readonly expect = (kind: ClaimKind, isTrue: boolean, details: unknown): void => {
    if (!(kind in claimKinds)) throw new Error(`claimKinds lacks "${kind}"`);
    this.tested.set(kind, (this.tested.get(kind) ?? 0) + 1);
    if (!isTrue) this.falseClaims.push(`${kind}: ${JSON.stringify(details)}`);
  };

  /** The program has made a claim, but no trial can decide it. */
  readonly skip = (reason: string): void => {
    this.skipped.set(reason, (this.skipped.get(reason) ?? 0) + 1);
  };

  /** Returns the answer of a command, and notes which of its fields the judges read. */
  readonly watch = <Answer extends object>(command: string, answer: Answer): Answer => {
    const nameOf = (field: string | symbol) => `${command}: ${String(field)}`;
    for (const name of Object.keys(answer).map(nameOf)) this.fields.set(name, this.fields.get(name) ?? false);
    return new Proxy(answer, {
      get: (target, field) => {
        if (field in target) this.fields.set(nameOf(field), true);
        return target[field];
      },
    });
  };

  /** A new claim comes with a new field, so this finds a claim that `claimKinds` does not list. */
  unjudgedFields(): readonly string[] {
    return [...this.fields].filter(([name, isRead]) => !isRead && !knownUnjudged.includes(name)).map(([name]) => name);
  }

  undrawnObstacles(): readonly string[] {
    return Object.keys(obstacleKinds).filter((kind) => !this.drawn.has(kind as ObstacleKind));
  }

  untested(frequencies: readonly string[]): readonly string[] {
    const kinds = Object.keys(claimKinds) as ClaimKind[];
    return kinds.filter((kind) => frequencies.includes(claimKinds[kind]) && !this.tested.has(kind));
  }
}
