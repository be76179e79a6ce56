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
  '{0} refuses writes with acks=all: {1}': '{0}{이/가} acks=all 쓰기를 거부함: {1}',
  'The step is done when {0} accepts writes again.': '{0}에 다시 쓸 수 있어야 단계가 끝납니다.',
  'Find a fix: {0}': '복구 방법 보기: {0}',
  'A throttle is left: {0}. It can slow down the next broker that catches up.':
    '스로틀이 남아 있습니다: {0}. 다음에 브로커가 밀린 레코드를 복제할 때 느려질 수 있습니다.',
  'After a reassignment, --verify without --preserve-throttles removes it.':
    '재할당이 끝난 뒤 --preserve-throttles 없이 --verify를 실행하면 지워집니다.',
  "{0}=true is left as the cluster's default.": '{0}=true가 클러스터 기본값으로 남아 있습니다.',
  'Each topic without its own value can lose acknowledged records in the next failure.':
    '값을 따로 지정하지 않은 토픽은 다음 장애 때 성공 응답을 받은 레코드를 잃을 수 있습니다.',
  '{0} got more partitions, so a key can go to another partition than before':
    '{0}의 파티션이 늘어서 같은 키가 전과 다른 파티션으로 갈 수 있음',
} as const;
