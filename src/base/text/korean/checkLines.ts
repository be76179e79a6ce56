import type { Sentence } from './sentences';

/**
 * The wording of checks in labs and on a terminal. Other commands print the same sentences into pipes, where the text
 * of the other tables must stay.
 */
export const rewordedCheckSentences: Readonly<Partial<Record<Sentence, string>>> = {
  'as the cluster sees it, broker {0}': '브로커 {0}의 상태(클러스터 기준)',
  'brokers with an active session': '세션이 유지되고 있는 브로커',
  'running brokers': '실행 중인 브로커',
  alive: '정상',
  fenced: '차단됨(fenced)',
  'be {0} now': '기대한 상태: {0}',
  'be {0}': '기대한 값: {0}',
  'be {0} in any order': '기대한 값: {0}, 순서 무관',
  '{0} (the check passes for {1} partitions)': '{0} (파티션 {1}개 모두 통과)',
  '{0} (the check fails for {1} partitions)': '{0} (조건에 맞지 않는 파티션은 모두 {1}개)',
  'topic {0} has {1}': '토픽 {0}에는 {1}만 있음',
  'broker {0} has no replica of {1}': '브로커 {0}에는 {1}의 레플리카가 없음',
  'number of partitions that broker {0} leads': '브로커 {0}의 리더 파티션 수',
  'number of under-replicated partitions of topic {0}': '토픽 {0}의 복제 부족(under-replicated) 파티션 수',
  'number of partitions under min ISR of topic {0}': '토픽 {0}의 min ISR 미달 파티션 수',
  'lag of group {0}': '그룹 {0}의 Lag',
  'lag of group {0} at {1}': '그룹 {0}의 {1} Lag',
  'children of znode {0}': 'znode {0}의 자식 노드',
  'number of written records{0}': '지금까지 기록된{0} 레코드 수',
  'number of duplicate records{0}': '중복 저장된{0} 레코드 수',
  'cancellation of the move to broker {0}': '브로커 {0}{으로/로} 옮기던 재할당 취소',
  outage: '리더 부재',
  'broker {0} has been the leader since the topic was created': '토픽을 만든 뒤 리더(브로커 {0})가 바뀐 적이 없음',
};
