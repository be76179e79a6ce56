import { join } from 'node:path';
import { english } from '../../../../src/base/text/phrase';
import { type Member, replicaCount } from '../../../../src/features/advice/tolerance/model/shape';
import { builtStarts } from '../../../../src/features/advice/tolerance/script/starts';
import type { Doubt } from '../../../../src/features/advice/tolerance/survey/doubts';
import { readSubject } from '../../../../src/features/advice/tolerance/survey/subject';
import type { ShapeGroup } from '../../../../src/features/advice/tolerance/survey/survey';
import { failureKinds, goals } from '../../../../src/features/advice/tolerance/terms';
import { testComments, testScenarios } from '../../../scenarioFiles';
import { ClusterPlayer } from '../../../sim/clusterPlayer';
import { AccidentPlayer } from './accidentPlayer';
import { SmallClusterPlayer, stepsText } from './smallClusterPlayer';

/**
 * The further command `shapes [NAME]` shows what the search reads of the cluster, and how it builds that state.
 * `doubts [NAME]` shows what it does not know. Both accept `acks=1`, `racks=a,b` and `controllerRacks=a,b,c`.
 */
class SurveyPlayer extends ClusterPlayer {
  private controllersText = '';

  override async run(command: string): Promise<readonly string[]> {
    const [name, subject] = command.split(' ').filter((word) => !word.includes('='));
    if (name !== 'shapes' && name !== 'doubts') return super.run(command);
    const option = (key: string) => new RegExp(` ${key}=(\\S+)`).exec(command)?.[1].split(',');
    const options = {
      acks: option('acks') ? 1 : -1,
      racks: option('racks'),
      controllerRacks: option('controllerRacks'),
    };
    const { groups, neededByWrites, doubts, notes, controllersText } = this.read((view) =>
      readSubject(view, subject, options),
    );
    if (name === 'doubts') return [...doubts.map(doubtText), ...notes.map(english)];
    const remarks = [...doubts.filter(({ affects }) => !affects).map(({ text }) => text), ...notes];
    const coming = neededByWrites.map(({ shape }) => `coming offsets: ${replicaCount(shape)} replicas`).slice(0, 1);
    const isNew = english(controllersText) !== this.controllersText;
    this.controllersText = english(controllersText);
    return [...groups.flatMap(groupLines), ...coming, ...remarks.map(english), isNew ? this.controllersText : ''];
  }

  override facts(): ReadonlyMap<string, string> {
    return new Map([...super.facts()].filter(([subject]) => /-\d+$/.test(subject)));
  }
}

/** Such as "[rack stop 1]", which says that the doubt can lower this number to 1. */
function doubtText({ text, affects, isQuiet }: Doubt): string {
  const lowered = failureKinds.flatMap((kind) =>
    goals.flatMap((goal) => {
      const count = [0, 1, 2, 3, 4].find((each) => affects?.(kind, goal, each));
      return count === undefined ? [] : `${kind} ${goal} ${count}`;
    }),
  );
  return `${english(text)} [${affects ? lowered.join(', ') : 'every number'}]${isQuiet ? ' [quiet]' : ''}`;
}

function groupLines({ names, brokerIds, shape }: ShapeGroup): readonly string[] {
  const { minInsyncReplicas, flushMessages, leaderPosition, members } = shape;
  const settings = [
    `leader ${brokerIds[leaderPosition] ?? 'none'}, minimum ${minInsyncReplicas}`,
    shape.allowsUnclean && 'unclean',
    flushMessages && `flush.messages=${flushMessages}`,
    shape.isQuorumDown && 'no quorum',
    shape.acks === 1 && 'acks=1',
    shape.hasExactOrder && 'exact order',
    shape.controllerPosition !== undefined && `controller ${brokerIds[shape.controllerPosition] ?? 'none'}`,
  ];
  const starts = builtStarts(shape)
    .slice(0, 2)
    .map(({ cluster, setUp }) => {
      const ids = cluster.facts.positions.map((position) => brokerIds[position]);
      const transitions = setUp.map(({ transition }) => transition);
      return `  numbered ${ids}${setUp.length > 0 ? `, built by ${stepsText(transitions)}` : ''}`;
    });
  return [
    `${names.join(' ')}: ${settings.filter(Boolean).join(', ')}`,
    `  members ${members.map((member, position) => brokerIds[position] + memberText(member, brokerIds)).join(', ')}`,
    ...(starts.length > 0 ? starts : ['  cannot be built']),
  ];
}

function memberText(member: Member, brokerIds: readonly number[]): string {
  const { hasReplica, isVoter, isSeparate, rack, trouble, record } = member;
  const facts = [
    !hasReplica && 'no replica',
    isVoter && (isSeparate ? 'separate voter' : 'voter'),
    rack !== undefined && `rack ${rack}`,
    trouble && `${trouble.process}, ${{ isr: 'in the ISR', elr: 'in the ELR', none: 'outside' }[trouble.membership]}`,
    trouble?.hasSession === false && 'no session',
    record && `record: ${record}`,
    trouble?.isSlow && 'slow',
    trouble?.silentRank && `its session ends as number ${trouble.silentRank}`,
    trouble?.isLastKnownLeader && 'last known leader',
    trouble?.oldView && oldViewText(trouble.oldView, brokerIds),
    trouble?.isCutFromStore && 'unplugged',
    trouble?.cutTo.length && `cut from ${trouble.cutTo.map((position) => brokerIds[position])}`,
  ].filter(Boolean);
  return facts.length > 0 ? ` (${facts.join(', ')})` : '';
}

function oldViewText({ age, leader, isr }, brokerIds: readonly number[]): string {
  const isrIds = isr.map((position) => brokerIds[position]);
  return `knows leader ${brokerIds[leader] ?? 'none'} and ISR ${isrIds} of age ${age}`;
}

testScenarios(join(import.meta.dirname, 'scenarios/small'), () => new SmallClusterPlayer());
testScenarios(join(import.meta.dirname, 'scenarios/real'), () => new SurveyPlayer());
testScenarios(join(import.meta.dirname, 'scenarios/accidents'), () => new AccidentPlayer());
testComments(join(import.meta.dirname, 'scenarios/accidents'));
