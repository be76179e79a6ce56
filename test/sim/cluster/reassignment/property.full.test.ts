import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { clusterViolations } from '../../../../src/sim/cluster/invariants';
import { killNode, pauseNode, resumeNode, startNode, stopNode } from '../../../../src/sim/cluster/nodes';
import { TestCluster } from '../testCluster';

type Step =
  | { readonly kind: 'reassign'; readonly replicas: readonly number[] }
  | { readonly kind: 'cancel' }
  | { readonly kind: 'fault'; readonly fault: keyof typeof faults; readonly id: number }
  | { readonly kind: 'advance'; readonly ms: number };

const faults = { kill: killNode, stop: stopNode, start: startNode, pause: pauseNode, resume: resumeNode };
const brokers = [1, 2, 3, 4];

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('reassign' as const), replicas: fc.shuffledSubarray(brokers, { minLength: 1 }) }),
  fc.constant({ kind: 'cancel' as const }),
  fc.record({
    kind: fc.constant('fault' as const),
    fault: fc.constantFrom('kill', 'stop', 'start', 'pause', 'resume'),
    id: fc.constantFrom(...brokers),
  }),
  fc.record({ kind: fc.constant('advance' as const), ms: fc.constantFrom(100, 5000, 30_000) }),
);

describe.each<ProfileId>(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])('%s', (profile) => {
  test('after random failures the last target is reached as soon as all brokers are back', () => {
    fc.assert(
      fc.property(
        fc.shuffledSubarray(brokers, { minLength: 1 }),
        fc.array(step, { maxLength: 12 }),
        (firstReplicas, steps) => {
          const lab = new TestCluster(profile);
          try {
            lab.create('t', firstReplicas);
            let target: readonly number[] = firstReplicas;
            for (const each of steps) {
              run(lab, each, (newTarget) => (target = newTarget));
              expect(lab.session.read((view) => [...clusterViolations(view)])).toEqual([]);
            }
            for (const id of brokers)
              for (const fault of ['resume', 'start'] as const) lab.applyToNode(id, faults[fault]);
            lab.session.settle();
            // Some brokers had to wait until their old session expired.
            for (const id of brokers) lab.applyToNode(id, startNode);
            lab.session.settle();
            const { addingReplicas, removingReplicas, replicas, isr } = lab.partition('t');
            expect({ addingReplicas, removingReplicas, replicas }).toEqual({
              addingReplicas: [],
              removingReplicas: [],
              replicas: target,
            });
            expect([...isr].sort()).toEqual([...target].sort());
          } finally {
            lab.remove();
          }
        },
      ),
      { numRuns: 25, seed: 7 },
    );
  });
});

/** Runs a step. If the step changes the target replicas, calls `setTarget`. `lab.reassign` returns '' on success. */
function run(lab: TestCluster, step: Step, setTarget: (target: readonly number[]) => void): void {
  switch (step.kind) {
    case 'reassign': {
      const isUnderWay = lab.partition('t').addingReplicas.length + lab.partition('t').removingReplicas.length > 0;
      // In KRaft, a reassignment that replaces a running one may keep old adding and removing replicas.
      // reassignment.test.ts covers that.
      if (isUnderWay && lab.session.view.profile.mode === 'kraft') return;
      if (lab.reassign('t', step.replicas) === '') setTarget(step.replicas);
      return;
    }
    case 'cancel': {
      const { replicas, addingReplicas } = lab.partition('t');
      if (lab.reassign('t', null) === '') setTarget(replicas.filter((id) => !addingReplicas.includes(id)));
      return;
    }
    case 'fault':
      lab.applyToNode(step.id, faults[step.fault]);
      return;
    case 'advance':
      lab.session.advance(step.ms);
  }
}
