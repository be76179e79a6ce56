/** What a command has changed, and the drawing of a partition. */
export const effectSentences = {
  // The drawing.
  'not joined': '합류 전',
  '| is the high watermark. Consumers read only up to it.': '|는 하이 워터마크입니다. 컨슈머는 여기까지만 읽습니다.',
  'Not shown: {0}. See one: {1}': '{0} 생략. 하나씩 보기: {1}',
  'Offsets and epochs: {0}': '오프셋과 에포크 보기: {0}',
  'leader knows': '리더가 아는 값',
  'leader epochs': '리더 에포크',
  '{0} from offset {1}': '{0}(오프셋 {1}부터)',
  'LEO is the log end offset, and HW the high watermark.': 'LEO는 로그 끝 오프셋, HW는 하이 워터마크입니다.',

  // Lost records.
  '1 acknowledged record of {0} is lost.': '{0}에서 성공 응답을 받은 레코드 1개가 유실됐습니다.',
  '{1} acknowledged records of {0} are lost.': '{0}에서 성공 응답을 받은 레코드 {1}개가 유실됐습니다.',
  'No longer lost: {0} of {1}.': '{1}에서 유실됐던 {0}{이/가} 돌아왔습니다.',

  // Nodes.
  'nodes {0}': '노드 {0}',
  'controllers {0}': '컨트롤러 {0}',
  '{0} has crashed.': '{0}{이/가} 비정상 종료됐습니다.',
  '{0} have crashed.': '{0}{이/가} 비정상 종료됐습니다.',
  '{0} is paused.': '{0}{이/가} 일시 정지됐습니다.',
  '{0} are paused.': '{0}{이/가} 일시 정지됐습니다.',
  '{0} has stopped.': '{0}{이/가} 정상 종료됐습니다.',
  '{0} have stopped.': '{0}{이/가} 정상 종료됐습니다.',
  'The session of {0} has ended.': '{0}의 세션이 끝났습니다.',
  'The sessions of {0} have ended.': '{0}의 세션이 끝났습니다.',
  '{0} is removed.': '{0}{이/가} 제거됐습니다.',
  '{0} are removed.': '{0}{이/가} 제거됐습니다.',
  '{0} is new.': '{0}{이/가} 추가됐습니다.',
  '{0} are new.': '{0}{이/가} 추가됐습니다.',
  '{0} is running again.': '{0}{이/가} 다시 실행 중입니다.',
  '{0} are running again.': '{0}{이/가} 다시 실행 중입니다.',
  '{0} has restarted, but has not joined the cluster.': '{0}{이/가} 재시작됐지만 클러스터에 합류하지 못했습니다.',
  '{0} have restarted, but have not joined the cluster.': '{0}{이/가} 재시작됐지만 클러스터에 합류하지 못했습니다.',
  '{0} has restarted.': '{0}{이/가} 재시작됐습니다.',
  '{0} have restarted.': '{0}{이/가} 재시작됐습니다.',
  '{0} was paused for a while.': '{0}{이/가} 잠시 일시 정지됐었습니다.',
  '{0} were paused for a while.': '{0}{이/가} 잠시 일시 정지됐었습니다.',
  '{0} has joined the cluster.': '{0}{이/가} 클러스터에 합류했습니다.',
  '{0} have joined the cluster.': '{0}{이/가} 클러스터에 합류했습니다.',
  'Connect to {0}.': '접속할 주소: {0}',
  'Connect to {0} or {1}.': '접속할 주소: {0}, {1}',
  'No broker is running.': '실행 중인 브로커가 없습니다.',
  'No controller is active, so leaders and ISRs cannot change.':
    '활성 컨트롤러가 없어서 리더와 ISR을 바꿀 수 없습니다.',
  '{0} is the active controller now.': '이제 {0}{이/가} 활성 컨트롤러입니다.',

  // Partitions.
  '{0} has no leader. See why: {1}': '{0}에 리더가 없습니다. 이유 보기: {1}',
  'broker {0} leads now.': '이제 브로커 {0}{이/가} 리더입니다.',
  '{0} of {1} replicas is in sync.': '레플리카 {1}개 중 {0}개가 ISR에 있습니다.',
  '{0} of {1} replicas are in sync.': '레플리카 {1}개 중 {0}개가 ISR에 있습니다.',
  'The replicas are {0} now.': '레플리카가 {0}{으로/로} 바뀌었습니다.',
  'Writes with acks=all fail: they need {0}.': 'acks=all 쓰기에는 {0}개가 필요해서 거부됩니다.',
  'Writes with acks=all work again.': 'acks=all 쓰기가 다시 됩니다.',
  '{0}: all replicas are in sync again.': '{0}: 모든 레플리카가 다시 동기화됐습니다.',
  'All replicas are in sync again.': '모든 레플리카가 다시 동기화됐습니다.',
  '{0}, such as {1}': '{0}({1} 등)',
  'Without a leader: {0}.': '리더 없음: {0}',
  'Refusing writes with acks=all: {0}.': 'acks=all 쓰기 거부: {0}',
  'With a new leader: {0}.': '리더 바뀜: {0}',
  'Under-replicated: {0} of {1} partitions.': '복제 부족: 파티션 {1}개 중 {0}개.',
  'With other replicas: {0}.': '레플리카 바뀜: {0}',
  'Every partition of your topics has a leader again.': '내 토픽의 모든 파티션에 다시 리더가 있습니다.',
  'Your topics have enough replicas in sync for acks=all again.':
    '내 토픽의 ISR이 다시 acks=all 쓰기에 필요한 크기가 됐습니다.',
  'List the partitions: {0}': '파티션 목록 보기: {0}',
  "Refusing writes in Kafka's own topics: {0}.": 'Kafka 내부 토픽의 쓰기 거부: {0}',
  'broker {0} leads now (before: {1}).': '이제 브로커 {0}{이/가} 리더입니다(이전: {1}).',
  'Leader {0} -> {1}: {2}.': '리더 {0} -> {1}: {2}',
  'The preferred leader takes over {0} in {1}. To do it now: {2}':
    '{1} 뒤에 선호 리더가 {0}{을/를} 넘겨받습니다. 지금 넘기기: {2}',
  'The preferred leader does not lead {0} yet. To elect it: {1}':
    '선호 리더가 아직 {0}{을/를} 맡지 않았습니다. 선출하기: {1}',

  // What began and ended during a command.
  'Meanwhile offline for {1}: {0}.': '도중에 {1} 동안 오프라인: {0}',
  'Meanwhile refusing acks=all for {1}: {0}.': '도중에 {1} 동안 acks=all 쓰기 거부: {0}',
  'Meanwhile under-replicated for {1}: {0}.': '도중에 {1} 동안 복제 부족: {0}',
  'up to {0}': '최대 {0}',

  // Settings.
  'Refusing all writes, because no batch fits into {1} bytes: {0}.':
    '{1}바이트에 들어가는 배치가 없어서 모든 쓰기 거부: {0}',
  'In {1}, retention begins to delete records of {0}.': '{1} 뒤부터 {0}에서 보존 기간이 지난 레코드를 삭제합니다.',

  // What has not happened yet.
  'The cluster has not noticed the failure of {0} yet.': '클러스터는 아직 {0}의 장애를 감지하지 못했습니다.',
  'The cluster cannot notice the failure of {0} now.': '지금은 클러스터가 {0}의 장애를 감지할 수 없습니다.',
  'The quorum has not elected a new controller yet.': '쿼럼이 아직 새 컨트롤러를 선출하지 않았습니다.',
  'Not in the cluster yet: {0}.': '{0}{은/는} 아직 클러스터에 합류하지 않았습니다.',
  'Still catching up: {0}.': '{0}{은/는} 아직 리더를 따라잡는 중입니다.',
  'Still shutting down: {0}.': '{0}{은/는} 아직 종료 중입니다.',
  'Let that time pass: {0}': '그때까지 시간 보내기: {0}',
  'Wait for its end: {0}': '끝날 때까지 기다리기: {0}',
  'To keep this state, stop the clock: {0}': '이 상태를 유지하려면 시계 멈추기: {0}',
  'Wait {0}, or skip that time: {1}': '{0} 기다리거나 건너뛰기: {1}',

  // What a command has left in place.
  'Still without a leader: {0}. See why: {1}': '여전히 리더 없음: {0}. 이유 보기: {1}',
  'Still refusing acks=all: {0}. See why: {1}': '여전히 acks=all 쓰기 거부: {0}. 이유 보기: {1}',
  'Still paused: {0}. To resume: {1}': '{0}{은/는} 여전히 일시 정지 상태입니다. 재개: {1}',
  'Still down: {0}.': '{0}{은/는} 여전히 꺼져 있습니다.',
  'Faults that remain: {0}.': '남아 있는 장애: {0}',

  // The clock, and the whole report.
  'The clock now follows the real time.': '이제 시계가 실제 시간을 따라갑니다.',
  'The clock now stands still between commands.': '이제 명령과 명령 사이에는 시계가 멈춥니다.',
  'The clock now stands still, and sleep in a script moves it.': '이제 시계가 멈추고, 스크립트의 sleep으로 움직입니다.',
  'The clock moved by {0}. Nothing else has changed.': '클러스터 시간이 {0} 지났습니다. 그 밖에는 바뀐 것이 없습니다.',
  'The clock went back by {0}. Nothing else has changed.':
    '클러스터 시간을 {0} 되돌렸습니다. 그 밖에는 바뀐 것이 없습니다.',
  'Nothing has changed.': '바뀐 것이 없습니다.',
  'More has changed: {0}': '나머지 변화 보기: {0}',
  "KAFKA_LAB_REPORT must be always or never, not '{0}'. It is ignored.":
    "KAFKA_LAB_REPORT는 always나 never여야 합니다. '{0}'{은/는} 무시합니다.",
  'The report after each change: KAFKA_LAB_REPORT=never, or =always for a log':
    '변경 후 보고: 끄려면 KAFKA_LAB_REPORT=never, 로그에도 남기려면 =always',
} as const;
