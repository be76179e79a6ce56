import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clusterViolations, HistoryChecker } from '../../src/sim/cluster/invariants';
import type { ClusterEvent } from '../../src/sim/model/event';
import { eventGroups, lastEventGroups } from '../../src/storage/store/eventRows';
import { history } from '../../src/storage/store/history';
import { tablesThatDifferFromReplay } from '../../src/storage/store/rebuild';
import { singleEvents } from '../../src/storage/store/topicHistory';
import { isLong, printFigure } from '../long';
import { actions as randomActions, clusters as randomClusters, runAction as runStep, withCluster } from './walk';

const numRuns = isLong ? 1000 : 100;

const sorted = (numbers: readonly number[]) => [...numbers].sort((a, b) => a - b);

/** The topic of an event, if its subject is a topic or a partition. */
function topicOf({ subject }: ClusterEvent): string[] {
  const name = /^topic (.+)$/.exec(subject)?.[1] ?? /^(t\d+)-\d+$/.exec(subject)?.[1];
  return name === undefined ? [] : [name];
}

describe('after random changes of a cluster', () => {
  it('the invariants hold after every step, epochs grow as they have to, and replaying the records gives the same ' +
    'tables', () => {
    fc.assert(
      fc.property(randomClusters, randomActions, (cluster, steps) =>
        withCluster(cluster, (session) => {
          for (const step of steps) {
            runStep(session, step);
            expect(session.read((view) => [...clusterViolations(view)])).toEqual([]);
          }
          const checker = new HistoryChecker();
          const violations = session.read((view) => [...history(view)].flatMap(({ record }) => checker.check(record)));
          expect(violations).toEqual([]);
          expect(session.read(tablesThatDifferFromReplay)).toEqual([]);
        }),
      ),
      { numRuns },
    );
    printFigure(`${numRuns} stories of random faults: the invariants after each step, replaying gives the same tables`);
  }, 600_000);

  it('single events, grouped events, the last groups and the events of each topic agree', () => {
    fc.assert(
      fc.property(randomClusters, randomActions, (cluster, steps) =>
        withCluster(cluster, (session) => {
          for (const step of steps) runStep(session, step);
          session.read((view) => {
            const singles = [...singleEvents(view)];
            const groups = [...eventGroups(view)];
            expect(groups.reduce((sum, { count }) => sum + count, 0)).toBe(singles.length);
            for (const { first } of groups) expect(singles).toContainEqual(first);
            expect(groups.map(({ first }) => first.cause.id)).toEqual(
              sorted(groups.map(({ first }) => first.cause.id)),
            );
            expect(
              singles.every(({ cause, timeMs, offset }) => timeMs === view.recordTimeMs(offset) && cause.id > 0),
            ).toBe(true);
            for (const last of [1, 3, groups.length]) expect(lastEventGroups(view, last)).toEqual(groups.slice(-last));
            for (const topic of new Set(singles.flatMap(topicOf))) {
              const ofTopic = singles.filter((event) => topicOf(event)[0] === topic);
              expect([...singleEvents(view, [topic])]).toEqual(ofTopic);
              expect([...eventGroups(view, [topic])].reduce((sum, { count }) => sum + count, 0)).toBe(ofTopic.length);
            }
          });
        }),
      ),
      { numRuns: Math.ceil(numRuns / 3) },
    );
  }, 600_000);

  it('the same seed and steps give the same records', () => {
    fc.assert(
      fc.property(randomClusters, randomActions, (cluster, steps) => {
        const walk = () =>
          withCluster(cluster, (session) => {
            for (const step of steps) runStep(session, step);
            return session.read((view) => JSON.stringify([...history(view)]));
          });
        expect(walk()).toBe(walk());
      }),
      { numRuns: Math.ceil(numRuns / 10) },
    );
  }, 600_000);
});
