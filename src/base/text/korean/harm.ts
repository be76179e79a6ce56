/** The harm that a learner has done to a topic. */
export const harmSentences = {
  '{0}. The cause: {1}': '{0}. 원인: {1}',
  '{0}. The cause: {1}, after {2}': '{0}. 원인: {2} 실행 후 {1}',
  '{0} is less safe: its {1} is {2} instead of {3}': '{0}의 보호 수준이 낮아짐: {1} 값이 {3}에서 {2}{으로/로} 바뀜',
  'records of {0} were deleted': '{0}의 레코드가 삭제됨',
  'Kafka removed records of {0} because of {1}': '{1} 때문에 Kafka가 {0}의 레코드를 지움',
  '{0} has fewer replicas: {1} instead of {2}': '{0}의 레플리카가 {2}개에서 {1}개로 줄어듦',
  '{0} has lost acknowledged records': '{0}에서 성공 응답을 받은 레코드가 유실됨',
  'The checks pass, but {0}': '검사는 통과했지만 피해가 남았습니다. {0}',
  'Real Kafka has no way back from that. Here you can start the step again: {0}':
    '실제 Kafka에서는 되돌릴 수 없습니다. 여기서는 단계를 다시 시작할 수 있습니다: {0}',
  'Add the replicas again, with kafka-reassign-partitions.': 'kafka-reassign-partitions로 레플리카를 다시 추가하세요.',
  'Restore the old value.': '원래 값으로 되돌리세요.',
  'In production, users would have noticed that {0}': '운영 환경이었다면 사용자가 겪었을 장애입니다. {0}',
  'Deleted records do not count as lost, but {0}': '삭제한 레코드는 유실로 세지 않습니다. 하지만 {0}',
  'after another solution a check fails: "{0}": {1}': '다른 해답을 실행한 뒤 검사가 실패합니다: "{0}": {1}',
  'number of partitions{0} with the key {1}': '키가 {1}인 레코드가 있는{0} 파티션 수',
} as const;
