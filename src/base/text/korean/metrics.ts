/** What the metrics of nodes count: `kafka-lab metrics`. */
export const metricSentences = {
  'Node {0} does not answer. State of its process: {1}': '노드 {0}{이/가} 응답하지 않습니다. 프로세스: {1}',
  'Not healthy': '문제 있음',
  Values: '노드별 값',
  '{0} on node {1}': '노드 {1}: {0}',
  'What it counts': '의미',
  'All metrics are healthy': '모든 메트릭이 정상입니다',
  'The JMX name of each metric: {0}': '메트릭의 JMX 이름: {0}',

  // What each metric counts, the most urgent first.
  'partitions without a leader: clients cannot read or write them': '리더가 없어 읽거나 쓸 수 없는 파티션',
  'partitions whose ISR is below min.insync.replicas: writes with acks=all fail':
    'ISR이 min.insync.replicas보다 작아 acks=all 쓰기가 실패하는 파티션',
  'partitions with a replica outside the ISR': 'ISR에서 빠진 레플리카가 있는 파티션',
  'replicas in log directories that have failed': '고장 난 로그 디렉터리에 있는 레플리카',
  'partitions with a transaction that should have timed out: it blocks read_committed consumers':
    '타임아웃이 지나도 트랜잭션이 열려 있는 파티션: read_committed 컨슈머가 멈춥니다',
  'log directories that have failed': '고장 난 로그 디렉터리',
  'elections of a replica outside the ISR: records may be lost':
    'ISR 밖의 레플리카를 리더로 선출한 횟수(레코드가 유실될 수 있음)',
  'registered brokers that the controller has fenced': '컨트롤러가 차단한(fenced) 브로커',
  'registered brokers that are not fenced': '등록된 브로커 중 차단되지 않은 브로커',
  'partitions whose leader is not the preferred leader': '현재 리더가 선호 리더가 아닌 파티션',
  'the largest lag among the follower replicas of the broker, in records':
    '브로커의 팔로워 레플리카 중 가장 큰 Lag(레코드 수)',
  '1 at the active controller, 0 at the others': '활성 컨트롤러는 1, 나머지는 0',
  'partitions whose ISR is exactly min.insync.replicas': 'ISR 크기가 min.insync.replicas와 같은 파티션',
  'partitions that are being reassigned': '재할당 중인 파티션',
  'followers that a leader removed from an ISR': '리더가 ISR에서 뺀 팔로워 수',
  'followers that a leader added to an ISR': '리더가 ISR에 넣은 팔로워 수',
  'partitions that the broker leads': '브로커가 리더인 파티션',
  'partitions of which the broker has a replica': '브로커에 레플리카가 있는 파티션',
  'records that producers wrote to the broker': '프로듀서가 브로커에 쓴 레코드 수',
  'topics of the cluster': '클러스터의 토픽 수',
  'partitions of the cluster': '클러스터의 파티션 수',
  'ALERT {0} {1}': '알람 {0} {1}',
  'Last log lines (for the full log of a node: {0})': '최근 로그(노드별 전체 로그: {0})',
} as const;
