export const zooKeeperSentences = {
  'stopped: leaders and ISRs cannot change': '종료됨: 리더와 ISR을 바꿀 수 없음',
  'was killed: leaders and ISRs cannot change': '강제 종료됨: 리더와 ISR을 바꿀 수 없음',
  'is frozen: leaders and ISRs cannot change': '일시 정지됨: 리더와 ISR을 바꿀 수 없음',
  'broker {0} keeps running until ZooKeeper returns. To end it now: {1}':
    '브로커 {0}{은/는} ZooKeeper가 돌아올 때까지 계속 실행됩니다. 바로 끝내려면: {1}',
  'answers again': '다시 응답함',
  'has lost all its data': '데이터가 모두 유실됨',
  'kafka-lab cannot let ZooKeeper fail while the cluster migrates':
    '마이그레이션 중에는 ZooKeeper 장애를 일으킬 수 없습니다',
  'ZooKeeper uses its disk. Kill it first: {0}': 'ZooKeeper가 디스크를 사용 중입니다. 먼저 강제 종료하세요: {0}',
  'ZooKeeper is paused: {0}, or {1}': 'ZooKeeper가 일시 정지 상태입니다: {0} 또는 {1}',
  'the session of broker {0} cannot end without ZooKeeper': 'ZooKeeper가 없으면 브로커 {0}의 세션을 끝낼 수 없습니다',
  'give zookeeper alone, without ids, paths, --dir or --unformatted':
    'zookeeper는 ID, 경로, --dir, --unformatted 없이 단독으로 쓰세요',
  'has its earlier data again': '이전 데이터를 되찾음',
  'the broker exits unless ZooKeeper answers within {0} s: {1}':
    'ZooKeeper가 {0}초 안에 응답하지 않으면 브로커가 종료됩니다: {1}',
  'the brokers have lost ZooKeeper': '브로커와 ZooKeeper의 연결이 끊겼습니다',
  'For a new cluster, kill all brokers and run kafka-server-start with empty log.dirs, or: {0}':
    '새 클러스터를 만들려면 모든 브로커를 강제 종료하고 빈 log.dirs로 kafka-server-start를 실행하세요. 또는: {0}',
  'it would begin a second cluster in the emptied ZooKeeper, and kafka-lab simulates only one.':
    '비어 있는 ZooKeeper에 두 번째 클러스터가 생기는데, kafka-lab은 클러스터를 하나만 시뮬레이션합니다.',
  'InconsistentClusterIdException: {0} has the id of the cluster that ZooKeeper has lost.':
    'InconsistentClusterIdException: {0}에 남아 있는 클러스터 ID가 ZooKeeper에서는 유실되었습니다.',
  'Too few containers of ZooKeeper can start. Try: {0}':
    '시작할 수 있는 ZooKeeper 컨테이너가 부족합니다. 다음을 실행해 보세요: {0}',
  'ZooKeeper has lost its data, so there is nothing to migrate':
    'ZooKeeper의 데이터가 유실되어 마이그레이션할 것이 없습니다',
  'The migration needs ZooKeeper. First run: {0}': '마이그레이션에는 ZooKeeper가 필요합니다. 먼저 실행하세요: {0}',
  '{0} lacks the data of the running brokers, so ZooKeeper refuses them':
    '{0}에 실행 중인 브로커의 데이터가 없어서 ZooKeeper가 브로커의 연결을 거부합니다',
  '{0} has another cluster, and kafka-lab simulates only one. First run: kafka-server-stop':
    '{0}에는 다른 클러스터가 있는데, kafka-lab은 클러스터를 하나만 시뮬레이션합니다. 먼저 실행하세요: kafka-server-stop',
} as const;
