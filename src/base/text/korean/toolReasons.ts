/** Why one of Kafka's tools has failed. */
export const toolReasonSentences = {
  '{0} Use: {1}': '{0} 사용할 주소: {1}',
  'Careful, {2} loses {0}. First see: {1}': '주의: {2}{을/를} 실행하면 {0}가 유실됩니다. 먼저 확인하세요: {1}',
  'Careful, waiting loses {0}. First see: {1}': '주의: 그대로 기다리면 {0}가 유실됩니다. 먼저 확인하세요: {1}',
  'Not checked: whether that command loses acknowledged records. First see: {0}':
    '이 명령으로 성공 응답을 받은 레코드가 유실되는지는 검사하지 않았습니다. 먼저 확인하세요: {0}',
  'that command': '이 명령',
  '1 acknowledged record of {0}': '{0}에서 성공 응답을 받은 레코드 1개',
  '{1} acknowledged records of {0}': '{0}에서 성공 응답을 받은 레코드 {1}개',
  '{0} has never started': '{0}{은/는} 한 번도 시작되지 않았습니다',
  '{0} has no leader, because no replica that may be elected is available':
    '{0}에 리더가 없습니다. 선출 대상인 레플리카를 모두 쓸 수 없기 때문입니다',
  "the controller's value": '컨트롤러 설정',
  'This also fails now. It may not be the cause of the line:':
    '지금 다음 장애도 있습니다. 이 줄의 원인은 아닐 수 있습니다:',
  'Another fix may keep the records: {0}': '레코드를 보존하는 다른 방법이 있을 수 있습니다: {0}',
  'The consumer got no partition in time, and its group depends on {0}':
    '컨슈머가 제때 파티션을 할당받지 못했습니다. 이 그룹은 {0}에 의존합니다',
  'In a dry run, such a write was not confirmed in time.':
    '모의 실행에서는 이런 쓰기가 타임아웃 전에 완료되지 않았습니다.',
  'These earlier events may explain the line:': '다음의 이전 이벤트가 이 줄의 원인일 수 있습니다:',
  '{0} Bring it back: {1}': '{0} 다시 실행하세요: {1}',
  '{0} Use {1}, or bring it back: {2}': '{0} {1} 주소를 쓰거나 노드를 다시 실행하세요: {2}',
  'The tool could not use node {0}': '노드 {0}{을/를} 사용할 수 없었습니다',
  'No controller is active': '활성 컨트롤러가 없습니다',
  'No controller is active, because the quorum has no majority': '쿼럼이 과반수를 잃어 활성 컨트롤러가 없습니다',
  'The broker that the tool asked is isolated': '요청을 받은 브로커가 고립되어 있습니다',
  '{0} replicas need as many registered brokers': '레플리카 {0}개를 두기에는 등록된 브로커가 부족합니다',
  '{0} cannot be created.': '{0} 토픽을 만들 수 없습니다.',
  "The group's coordinator fails.": '그룹 코디네이터가 동작하지 않습니다.',
  'The transaction coordinator fails.': '트랜잭션 코디네이터가 동작하지 않습니다.',
  'The deletion of {0} waits': '{0} 토픽의 삭제가 끝나지 않았습니다',
  'The leader of {0} does not answer': '{0}의 리더가 응답하지 않습니다',
  'The leader of {0} has missed its new epoch': '{0}의 리더가 새 에포크를 전달받지 못했습니다',
  '{0}, and no controller can elect another': '{0}. 새 리더를 선출할 컨트롤러도 없습니다',
  '{0} has no leader, because none of its in-sync replicas can lead':
    'ISR의 어느 레플리카도 리더가 될 수 없어 {0}에 리더가 없습니다',
  '{0} has no leader, because its only in-sync replica cannot lead':
    'ISR에 하나 남은 레플리카가 리더가 될 수 없어 {0}에 리더가 없습니다',
  '{0} has no leader, because its only replica cannot lead':
    '하나뿐인 레플리카가 리더가 될 수 없어 {0}에 리더가 없습니다',
  '{0} has no leader': '{0}에 리더가 없습니다',
  '{0} has no leader, because no replica is known to be in sync.':
    '동기화가 확인된 레플리카가 없어 {0}에 리더가 없습니다.',
  'The ISR of {0} is smaller than min.insync.replicas={1}': '{0}의 ISR이 min.insync.replicas={1}보다 작습니다',
  'its replication factor is only {0}': '복제 계수가 {0}뿐입니다',
  'the others are still catching up': '나머지 레플리카가 아직 따라잡는 중입니다',
  'The leader of {0} waits for a follower in the ISR': '{0}의 리더가 ISR의 팔로워를 기다립니다',
  'followers fetch only with kafka-lab clock step': 'kafka-lab clock step을 실행해야 팔로워가 복제합니다',
  'The write to {0} waited until a replica left the ISR': '레플리카가 ISR에서 빠질 때까지 {0} 쓰기가 대기했습니다',
  'The preferred leader of {0} cannot take over': '{0}의 선호 리더가 리더를 맡을 수 없습니다',
  'The preferred leader of {0} is not in the ISR': '{0}의 선호 리더가 ISR에 없습니다',
  'No replica of {0} can lead': '{0}에 리더가 될 수 있는 레플리카가 없습니다',
  'The request {0} got no answer': '{0} 요청에 응답이 없었습니다',
  'The leader of {0} got the write, but the fault lose-ack dropped its answer.':
    '{0}의 리더는 쓰기를 받았지만 lose-ack 장애로 응답이 유실되었습니다.',
  'The assignment cannot be used': '이 레플리카 배치는 사용할 수 없습니다',
  'The batch is larger than {0} of the topic {1}.': '배치가 {1} 토픽의 {0}보다 큽니다.',
  '{0} is compacted, so each record needs a key.': '{0} 토픽은 컴팩션을 사용하므로 모든 레코드에 키가 필요합니다.',
  'No topic matches the pattern.': '패턴에 맞는 토픽이 없습니다.',
  'There is no partition {0}.': '{0} 파티션이 없습니다.',
  'The consumer has no partition. Its group has other members.':
    '이 컨슈머에 할당된 파티션이 없습니다. 그룹에 다른 멤버가 있습니다.',
  'The consumer ended before its group had given it a partition.':
    '그룹에서 파티션을 할당받기 전에 컨슈머가 종료되었습니다.',
  'An open transaction holds read_committed at offset {1} of {0}.':
    '열린 트랜잭션 때문에 read_committed 컨슈머는 {0}의 오프셋 {1}부터 읽지 못합니다.',
  'Records of {0} wait above the high watermark.': '{0}의 레코드가 하이 워터마크 이후의 오프셋에서 커밋을 기다립니다.',
  'read_committed skips the aborted records of {0}.':
    'read_committed 컨슈머는 {0}에서 중단된 트랜잭션의 레코드를 건너뜁니다.',
  'The consumer began at offset {1}, but {0} has only the offsets {2} to {3}.':
    '컨슈머는 오프셋 {1}에서 시작했지만 {0}에는 오프셋 {2}~{3}만 있습니다.',
  '{0} has lost its records from offset {1} on: {2}.': '{0}의 오프셋 {1}부터 레코드가 유실되었습니다: {2}.',
  '{0} has no records.': '{0}에 레코드가 없습니다.',
  'A write to it was refused with {0}.': '쓰기가 {0} 오류로 거부된 적이 있습니다.',
  'An earlier topic of this name was deleted.': '같은 이름의 이전 토픽은 삭제되었습니다.',
  'A client has created it by asking for this name.': '클라이언트가 이 이름을 요청해서 자동으로 생성된 토픽입니다.',
  'The tool may have got outdated metadata': '오래된 메타데이터를 받았을 수 있습니다',
  'The consumer cannot read {0}.': '컨슈머가 {0} 파티션을 읽지 못합니다.',
  'The answers come late': '응답이 늦게 도착합니다',
  'No election was needed: each selected partition is led by its preferred replica, the first in Replicas.':
    '선택한 파티션 모두 선호 리더(Replicas의 첫 번째)가 이미 리더라서 선출할 필요가 없었습니다.',
  'No election was needed: each selected partition has a leader. An unclean election keeps it.':
    '선택한 파티션에 모두 리더가 있어서 선출할 필요가 없었습니다. 언클린 선출은 리더가 없는 파티션에만 적용됩니다.',
  'No election was needed: {0} already has its preferred leader, broker {1}, the first in Replicas.':
    '선호 리더(Replicas의 첫 번째)인 브로커 {1}{이/가} 이미 {0}의 리더라서 선출할 필요가 없었습니다.',
  'No election was needed: broker {1} leads {0}. An unclean election is for a partition without a leader.':
    '브로커 {1}{이/가} {0}의 리더라서 선출할 필요가 없었습니다. 언클린 선출은 리더가 없는 파티션에만 적용됩니다.',
  'The controller does not answer': '컨트롤러가 응답하지 않습니다',
  '{0} is down after a power failure': '{0}의 전원이 꺼졌습니다',
  '{0} has exited with an error': '{0}{이/가} 오류로 종료되었습니다',
  '{0} was stopped': '{0}{이/가} 종료되었습니다',
  '{0} was killed': '{0}{이/가} 강제 종료되었습니다',
  'Broker {0} is first in every partition of {1}.': '{1}의 모든 파티션에서 브로커 {0}{이/가} 첫 번째입니다.',
  'Broker {0} is first in every partition of these {1} topics.':
    '토픽 {1}개의 모든 파티션에서 브로커 {0}{이/가} 첫 번째입니다.',
  'To spread the leaders, put other brokers first with kafka-reassign-partitions, and elect again.':
    '리더를 분산하려면 kafka-reassign-partitions로 다른 브로커를 맨 앞에 둔 뒤 다시 선출하세요.',
  '{0} has {1}, and Kafka deletes records by offset only if that policy includes delete.':
    '{0} 토픽의 설정은 {1}입니다. 이 정책에 delete가 있어야 오프셋 기준으로 레코드를 삭제할 수 있습니다.',
  'With delete, retention also removes old records, even the last one of a key.':
    'delete를 넣으면 보존 한도를 넘은 레코드는 키의 마지막 값이라도 삭제됩니다.',
  '{0} has no leader yet: a KRaft controller acts on this setting at its periodic check, every {1} s.':
    '{0}에는 아직 리더가 없습니다. KRaft 컨트롤러는 {1}초마다 하는 주기 검사에서 이 설정을 반영합니다.',
  'Let that time pass ({0}), or run an unclean election with kafka-leader-election.':
    '그때까지 시간을 보내거나({0}) kafka-leader-election으로 언클린 선출을 실행하세요.',
  'Either way, the records that the new leader lacks are lost.': '어느 쪽이든 새 리더에 없는 레코드는 유실됩니다.',
  "the topic's own {0} overrides the brokers' value": '토픽에 지정한 {0} 설정이 브로커 설정보다 우선합니다',
  'the controller elects leaders, and it still has {0}': '리더를 선출하는 컨트롤러의 설정은 여전히 {0}입니다',
  'The producer reaches no broker': '프로듀서가 어느 브로커에도 연결하지 못합니다',
} as const;
