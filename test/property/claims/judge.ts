// The judge plays a walk, asks kafka-lab about the cluster, and tries each claim of the answers on a copy.
// verdicts.ts lists the claims. Each function of the files *Claims.ts tests one of them, or a few that share a trial.

import { judgeEffects, judgeImpossibleTopic, judgeLags, judgeSessions, judgeTexts } from './clusterClaims';
import { judgeCauses, judgeRepairs, judgeSymptomEnds } from './diagnosisClaims';
import { judgeClusterPage, judgeRehearsal } from './forecastClaims';
import type { Hearing } from './hearing';
import { judgeLaterStates } from './laterStateClaims';
import {
  judgeBestFix,
  judgeCompleteReplica,
  judgeFixes,
  judgeLeaderReason,
  judgeNextLeader,
  judgePreferredElection,
} from './leaderClaims';
import { judgeLossReason } from './lossClaims';
import { obstacleKindsOf } from './obstacles';
import { Probe } from './probe';
import { judgeCommittedRecords, judgeDisks, judgeHolders, judgeLossCounts, judgeRetention } from './recordClaims';
import { judgeRestart } from './restartClaims';
import { judgeCompaction, judgeInternalRepairs, judgeRisks, judgeSettings } from './slowClaims';
import { judgeFailedStarts, judgeNewTopic } from './startClaims';
import type { Verdicts } from './verdicts';
import type { Walk } from './walks';
import { judgeIsrReasons, judgeMove, judgeStaleLeaders, judgeWrite, judgeWriteRecovery } from './writeClaims';

const clusterJudges = [judgeTexts, judgeSessions, judgeEffects, judgeLags, judgeFailedStarts, judgeNewTopic];
const partitionJudges = [
  ...[judgeNextLeader, judgePreferredElection, judgeFixes, judgeBestFix, judgeCompleteReplica, judgeLeaderReason],
  ...[judgeCauses, judgeSymptomEnds, judgeRepairs, judgeClusterPage, judgeLaterStates, judgeRehearsal, judgeRestart],
  ...[judgeWrite, judgeWriteRecovery, judgeMove, judgeIsrReasons, judgeStaleLeaders, judgeImpossibleTopic],
  ...[judgeDisks, judgeRetention, judgeLossCounts, judgeHolders, judgeCommittedRecords, judgeLossReason],
];
/** A walk gets only one of these. */
const slowJudges = [judgeSettings, judgeRisks, judgeCompaction, judgeInternalRepairs, judgeInternalRepairs];

export async function judgeWalk(walk: Walk, { expect, skip, watch, drawn }: Verdicts): Promise<void> {
  const cluster = new Probe(walk.judged);
  try {
    const afterLines: Hearing['afterLines'][number][] = [];
    for (const line of walk.lines) {
      await cluster.run(line);
      afterLines.push({ fates: cluster.fates(), nowMs: cluster.nowMs });
    }
    for (const kind of obstacleKindsOf(cluster)) drawn.add(kind);
    const hearing = { walk, afterLines, cluster, status: await cluster.status(), expect, skip, watch };
    for (const judge of clusterJudges) await judge(hearing);
    if (!cluster.exists) return skip('the judged topic is deleted');
    const answer = watch('explain PARTITION', await cluster.json(`explain ${cluster.name}`));
    if (answer.writes.outcome === 'deleting' || cluster.hasWaitingDeletion)
      return skip('the judged topic is being deleted');
    for (const judge of partitionJudges) await judge({ ...hearing, answer });
    await cluster.withCopy((copy) => slowJudges[walk.number % slowJudges.length]!(hearing, copy));
  } finally {
    cluster.remove();
  }
}
