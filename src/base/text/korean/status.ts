import { diskSentences } from './disks';
import { linkSentences } from './links';
import { screenSentences } from './screens';

/** Overviews of the cluster: `kafka-lab status`, `watch`, `events` and the lists of nodes. */
export const statusSentences = {
  ...diskSentences,
  ...linkSentences,
  ...screenSentences,
  // The cluster as a whole.
  '{0} ({1}), cluster {2}': '{0}({1}), 클러스터 {2}',
  'Clock: {0}, live': '시계: {0}, 실시간(live)',
  'Clock: {0}, as it was then': '시계: {0}(당시 시각)',
  'Controller: none': '컨트롤러: 없음',
  'Controller: {0} (epoch {1})': '컨트롤러: {0}(에포크 {1})',
  'Controller: broker {0} (epoch {1})': '컨트롤러: 브로커 {0}(에포크 {1})',
  '{0}. It does not answer: nothing can change until another controller is elected':
    '{0}. 응답하지 않음: 다른 컨트롤러가 선출될 때까지 아무것도 바꿀 수 없음',
  'quorum {0}': '쿼럼 {0}',
  'observers {0}': '옵저버 {0}',
  'Fault: {0}': '장애: {0}',
  '1 topic': '토픽 1개',
  '{0} topics': '토픽 {0}개',
  'Stored, but not enforced here: {0}': '저장만 되고 적용되지 않는 항목: {0}',
  '{0} listener': '{0} 리스너',
  ACLs: 'ACL',
  'SCRAM users': 'SCRAM 사용자',
  'Groups cannot commit in {0} of {1}: the ISR is smaller than min.insync.replicas.':
    '{1}의 {0}에서 ISR이 min.insync.replicas보다 작아 그룹이 오프셋을 커밋할 수 없습니다.',
  '{0} has grown to {1}. After a restart, brokers look for groups in other partitions, so their offsets vanish.':
    '{0}의 파티션 수가 늘었습니다({1}). 재시작한 브로커는 그룹을 다른 파티션에서 찾으므로 오프셋이 사라집니다.',
  '{0} has grown to {1}. After a restart, brokers look for transactions in other partitions, and forget them.':
    '{0}의 파티션 수가 늘었습니다({1}). 재시작한 브로커는 트랜잭션을 다른 파티션에서 찾으므로 상태를 잃습니다.',

  // Problems of partitions.
  '{0} offline': '오프라인 {0}개',
  '{0} under-replicated': '복제 부족 {0}개',
  'offline: {0} is gone': '오프라인: 브로커 {0} 없음',
  'leader {0} does not answer': '리더 {0}{이/가} 응답하지 않음',
  'under min ISR: {0} < {1}': 'min ISR 미달: {0} < {1}',
  '{0} lost after an acknowledgement': '성공 응답을 받은 {0} 유실',
  '{0} of {1} in sync': '{1}개 중 {0}개 동기화',
  'led by {0}, not {1}': '리더가 {1}{이/가} 아니라 {0}',

  // What clients experience before the cluster notices.
  'Group {0} has no coordinator: {1} has no working leader ({2})':
    '그룹 {0}에 코디네이터가 없습니다. {1}에 정상 동작하는 리더가 없습니다({2})',

  // Tables.
  Broker: '브로커',
  Address: '주소',
  Rack: '랙(rack)',
  Process: '프로세스',
  'The cluster sees it': '클러스터가 보는 상태',
  Leads: '리더',
  Replicas: '레플리카',
  'alive, session expires in {0}': '아직 살아 있음: 세션 만료까지 {0}',
  'alive, {0} left': '살아 있음, {0} 남음',
  'silent, session held': '응답 없음, 세션 유지됨',
  joining: '참여하는 중',
  Partition: '파티션',
  Leader: '리더',
  ISR: 'ISR',
  ELR: 'ELR',
  End: 'LEO',
  HW: 'HW',
  'Log end': 'LEO',
  'High watermark': '하이 워터마크',
  Problem: '문제',
  Group: '그룹',
  State: '상태',
  Members: '멤버',
  Lag: 'Lag',
  'no coordinator': '코디네이터 없음',
  Controller: '컨트롤러',
  Votes: '투표',
  Active: '활성',
  yes: '예',
  'yes, epoch {0}': '예, 에포크 {0}',
  'There are no KRaft controllers. With ZooKeeper, a broker is the controller (now: {0}).':
    '이 클러스터에는 KRaft 컨트롤러가 없습니다. ZooKeeper 모드에서는 브로커가 컨트롤러를 맡습니다. 현재 컨트롤러: {0}.',

  // Lists.
  'No topics yet.': '아직 토픽이 없습니다.',
  'Not listed: {0} (use --all)': '{0} 생략(모두 보려면 --all)',
  'Not listed: {0} (use --all without --problems)': '{0} 생략(모두 보려면 --problems 없이 --all)',
  '... {0} more': '... 그 밖에 {0}개',
  'Brokers: {0}': '브로커: {0}',
  'Other brokers: {0}': '나머지 브로커: {0}',
  '(more: --all)': '(더 보기: --all)',
  Partitions: '파티션 수',
  'What happened last': '최근 이벤트',
  '{0} similar events, such as {1}': '비슷한 이벤트 {0}건, 예: {1}',

  // The screen of `kafka-lab watch`.
  'q quit  ←→ in time  p pause  t / topic  s sort  ↑↓ scroll':
    'q 종료  ←→ 시간 이동  p 일시 정지  t / 토픽  s 정렬  ↑↓ 스크롤',
  'q quit': 'q 종료',
  'Topics with: {0}_': '토픽 검색: {0}_',
  'THE PAST: {0} of {1} (p: the present)': '과거: {1}개 중 {0}번째(p: 현재로)',
  'by name': '이름순',
  'from {0}': '{0}번째부터',
  'lost records': '레코드 유실',
  'broker {0} is out of sync': '브로커 {0}{이/가} ISR에 없음',
  'all {0}': '{0}개 모두',
  'In sync': '동기화',
  Preferred: '선호',
  '{0} Writes and reads work.': '{0} 쓰기와 읽기는 정상입니다.',
  'Why: {0}    One topic: {1}': '이유: {0}    토픽 하나: {1}',
  "(+N) counts Kafka's own topics": '(+N)은 Kafka 내부 토픽의 파티션 수',
  unreachable: '연결 불가',
} as const;
