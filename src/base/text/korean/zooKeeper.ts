/** ZooKeeper's process and its failures. */
export const zooKeeperSentences = {
  'stopped: leaders and ISRs cannot change': '종료됨: 리더와 ISR을 바꿀 수 없음',
  'was killed: leaders and ISRs cannot change': '강제 종료됨: 리더와 ISR을 바꿀 수 없음',
  'is frozen: leaders and ISRs cannot change': '멈춤: 리더와 ISR을 바꿀 수 없음',
  'answers again': '다시 응답함',
  'has lost all its data': '데이터가 모두 유실됨',
  'kafka-lab cannot let ZooKeeper fail while the cluster migrates':
    '마이그레이션 중에는 ZooKeeper 장애를 일으킬 수 없습니다',
  'ZooKeeper uses its disk. Kill it first: kafka-lab zookeeper kill':
    'ZooKeeper가 디스크를 사용 중입니다. 먼저 강제 종료하세요: kafka-lab zookeeper kill',
  'ZooKeeper is frozen: kafka-lab fault resume zookeeper, or kafka-lab zookeeper kill':
    'ZooKeeper가 멈춰 있습니다: kafka-lab fault resume zookeeper 또는 kafka-lab zookeeper kill',
  'the session of broker {0} cannot end without ZooKeeper': 'ZooKeeper가 없으면 브로커 {0}의 세션을 끝낼 수 없습니다',
  'give zookeeper alone, without ids, paths, --dir or --unformatted':
    'zookeeper는 ID, 경로, --dir, --unformatted 없이 단독으로 쓰세요',
} as const;
