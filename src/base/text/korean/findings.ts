/** Sentences of `kafka-lab explain` about the causes that the state and the history of a cluster show. */
export const findingSentences = {
  'In this cluster:': '이 클러스터에서는:',
  '{0} See: {1}': '{0} 자세히 보기: {1}',

  // Topics that a client has created.
  'A client created topic {0} automatically at {1}, because it asked for the missing topic ({2}).':
    '클라이언트가 없는 토픽을 요청해서 {1}에 {0} 토픽이 자동으로 생성되었습니다({2}).',
  'A client may have created topic {0} automatically at {1}, by asking for the missing topic ({2}).':
    '클라이언트가 없는 토픽을 요청해서 {1}에 {0} 토픽이 자동으로 생성되었을 수 있습니다({2}).',
  "It got the brokers' defaults: {0} and replication factor {1}. auto.create.topics.enable=false prevents this.":
    '브로커의 기본값({0}, 복제 계수 {1})이 적용되었습니다. auto.create.topics.enable=false로 자동 생성을 막을 수 있습니다.',
  'Before that, a topic with this name was deleted {0}.': '그 전에 같은 이름의 토픽이 삭제되었습니다({0}).',
  'Topic {0} has {1}. With --if-not-exists, it would stay as it is.':
    '{0} 토픽에는 {1}{이/가} 있습니다. --if-not-exists를 붙여도 토픽은 바뀌지 않습니다.',

  // Writes and commits that fail.
  '{0} has no leader.': '{0}에 리더가 없습니다.',
  'Broker {0} leads {1}, but does not answer.': '{1}의 리더인 브로커 {0}{이/가} 응답하지 않습니다.',
  'The leader refuses acks=all: {0}.': '리더가 acks=all 쓰기를 거부합니다. {0}.',
  'Writes to {0} with acks=all wait. Still in the ISR, but not fetching: {1}.':
    '{0}의 acks=all 쓰기가 대기합니다. ISR에 남아 있지만 fetch하지 않는 팔로워: {1}.',
  'Until {0}, writes with acks=all had to wait for broker {1}. Then it left the ISR, {2}.':
    '{0}까지 acks=all 쓰기는 브로커 {1}{을/를} 기다려야 했습니다. 그 뒤 이 브로커는 ISR에서 빠졌습니다({2}).',
  'Records whose key belongs to {0} fail. Records without a key go to the partitions that have a leader.':
    '키가 있는 레코드는 파티션이 정해져 있으므로, {0}에 속하는 키의 레코드는 실패합니다. 키가 없는 레코드는 리더가 있는 파티션으로 갑니다.',
  'The coordinator runs, but cannot store commits: {0}.': '코디네이터는 실행 중이지만 커밋을 저장하지 못합니다. {0}.',
  'the ISR of {0} has {1}, but min.insync.replicas requires {2}':
    '{0}의 ISR에 있는 것은 {1}인데, min.insync.replicas는 {2}입니다',

  // Replicas and groups.
  'Why it has not returned to the ISR: {0}.': 'ISR에 돌아오지 못한 이유: {0}.',
  'broker {0} runs, but a throttle limits how fast it copies the missing {1} bytes ({2} on broker {3})':
    '브로커 {0}{은/는} 실행 중이지만 스로틀(브로커 {3}의 {2}) 때문에 남은 {1}바이트를 천천히 복제하는 중',
  'Group {0} had consumed {1} up to offset {2}. At {3}, the last of these records were lost: {4}.':
    '{0} 그룹은 {1}에서 오프셋 {2}{을/를} 읽을 차례였습니다. 이미 읽은 레코드의 끝부분이 {3}에 유실되었습니다: {4}.',

  // The ledger, lags and checks.
  'at least {0}': '{0} 이상',
  '{0}, and then {1}': '{0}, 이어서 {1}',
  'its transaction is open': '트랜잭션이 아직 열려 있음',
  'its commit marker is gone, so a later marker has aborted it':
    '커밋 마커가 사라져서 뒤에 기록된 마커가 트랜잭션을 중단 처리함',
  'acks=1 lost nothing: no follower was behind when broker {0} died. To see a loss, run this before you write: {1}':
    '브로커 {0}{이/가} 죽을 때 뒤처진 팔로워가 없어서 acks=1인데도 유실이 없었습니다. 유실을 보려면 쓰기 전에 실행하세요: {1}',
  'the offsets of {0} are unknown, because no leader answers': '응답하는 리더가 없어서 {0}의 오프셋을 알 수 없음',
  '{0} has no leader that answers': '{0}에 응답하는 리더가 없음',
  'group {0} has no coordinator': '그룹 {0}에 코디네이터가 없음',
  'Group {0} has lost its commit of offset {1} in {2}: {3}.':
    '{0} 그룹이 {2}에 커밋한 오프셋 {1}{이/가} 유실되었습니다: {3}.',
  'Its next consumer continues at the older offset {0}.': '다음 컨슈머는 그 전에 커밋한 오프셋 {0}부터 읽습니다.',

  // What keeps a replica out of the ISR.
  'the log directory with the replica of broker {0} has failed':
    '브로커 {0}의 레플리카가 있는 로그 디렉터리에 장애가 남',
  'broker {0} cannot catch up while {1} has no leader that answers':
    '{1}에 응답하는 리더가 없어서 브로커 {0}{이/가} 따라잡을 수 없음',
  'the fault slow-follower keeps broker {0} from fetching':
    'slow-follower 장애 때문에 브로커 {0}{이/가} fetch하지 못함',
  'broker {0} cannot reach the leader, broker {1}': '브로커 {0}{이/가} 리더인 브로커 {1}에 접속하지 못함',
  "broker {0} does not get the controller's decisions": '브로커 {0}{이/가} 컨트롤러의 결정을 받지 못함',
  'the leader cannot add broker {0} to the ISR, because it reaches no active controller':
    '리더가 액티브 컨트롤러에 접속하지 못해서 브로커 {0}{을/를} ISR에 넣을 수 없음',
  'a round trip from broker {0} to the leader takes {1} ms': '브로커 {0}에서 리더까지 왕복에 {1} ms가 걸림',
  'no controller is active that could elect broker {0}': '브로커 {0}{을/를} 선출할 액티브 컨트롤러가 없음',
  'it is catching up': '따라잡는 중',

  // Effects on applications, and risks.
  'The quorum has no majority: it needs {0} of {1} voters. Down or cut off: {2}. No leader, ISR or topic can change.':
    '쿼럼이 과반수를 잃었습니다. 투표 노드 {1}대 중 {0}대가 필요합니다. 죽었거나 연결이 끊긴 노드: {2}. 리더, ISR, 토픽을 바꿀 수 없습니다.',
  'Groups whose commits fail or wait: {0}.': '커밋이 실패하거나 대기하는 그룹: {0}.',
  'Transactions cannot start or end while their state cannot be written. That affects {0} of {1}.':
    '{1}의 {0}에 상태를 기록할 수 없어서, 여기에 속한 트랜잭션은 시작하거나 끝낼 수 없습니다.',
  '{0} Transactional ids there: {1}.': '{0} 해당하는 트랜잭션 ID: {1}.',
  'The move of {0} waits: {1}.': '{0}의 재할당이 끝나지 않는 이유: {1}.',
  'no controller is active that could end it': '재할당을 마칠 액티브 컨트롤러가 없음',
  'its new replicas are in sync, but the controller looks again only after an ISR change or a restart':
    '새 레플리카는 ISR에 있지만, 컨트롤러는 ISR이 바뀌거나 재시작이 있어야 이를 다시 확인함',
  'Risk: {0}': '위험: {0}',
  'Replicas of {0} share a rack, although another rack has none. One failed rack takes them together.':
    '레플리카가 없는 랙이 있는데도 {0}의 레플리카가 같은 랙에 몰려 있습니다. 그 랙에 장애가 나면 한꺼번에 잃습니다.',
  'Only one broker has {0}. While it is down, {1}. If its disk fails, the records are lost.':
    '{0}의 레플리카는 하나뿐입니다. 그 브로커가 죽으면 {1}. 디스크가 고장 나면 레코드가 유실됩니다.',
  'min.insync.replicas needs every replica of {0}. While one of them is down, {1}.':
    'min.insync.replicas를 채우려면 {0}의 레플리카가 모두 필요합니다. 하나만 죽어도 {1}.',
  'groups cannot commit': '그룹이 커밋할 수 없습니다',
  'transactions cannot start': '트랜잭션을 시작할 수 없습니다',
  'writes with acks=all fail': 'acks=all 쓰기가 실패합니다',
  'Its commits wait for a follower of {0}, and may time out. See why: kafka-lab explain {0}':
    '커밋이 {0}의 팔로워를 기다리다가 타임아웃될 수 있습니다. 원인 보기: kafka-lab explain {0}',
  'It cannot read {0}, and its lag there is unknown, because no leader answers: kafka-lab explain {0}':
    '{0}에 응답하는 리더가 없어서 읽을 수 없고 Lag도 알 수 없습니다: kafka-lab explain {0}',
  'Consumers with read_committed stop at offset {0} of {1}, because the transaction {2} is open.':
    '{2} 트랜잭션이 열려 있어서 read_committed 컨슈머는 {1}의 오프셋 {0}에서 멈춥니다.',
  'Consumers with read_committed stop at offset {0} of {1}. A transaction of {2} hangs without a coordinator.':
    'read_committed 컨슈머는 {1}의 오프셋 {0}에서 멈춥니다. {2}의 트랜잭션에 종료 마커가 없는데, 코디네이터가 이 트랜잭션을 몰라서 타임아웃도 되지 않습니다.',
  '{0} has lost {1} after an acknowledgement: {2}.': '{0}에서 성공 응답을 받은 {1}{이/가} 유실되었습니다: {2}.',

  // Predictions and repairs.
  'It ends by itself at {0}.': '그대로 두면 {0}에 끝납니다.',
  'Without a command, writes with acks=all succeed again at {0}.':
    '그대로 두면 {0}부터 acks=all 쓰기가 다시 성공합니다.',
  'A fix, tested on a copy of this cluster:': '이 클러스터의 사본에서 확인한 해결 방법:',
  'It is in sync, but a preferred election has failed on a copy of this cluster.':
    'ISR에는 있지만, 이 클러스터의 사본에서 선호 리더 선출을 실행해 보니 실패했습니다.',
  'Waiting does not help.': '기다려도 해결되지 않습니다.',
  'The controller may elect it, because of {0} ({1}).':
    '{0} 설정({1})에 따라 컨트롤러가 이 브로커를 선출할 수 있습니다.',
  'Broker {0} answers again at {1}.': '브로커 {0}{은/는} {1}부터 다시 응답합니다.',
  'Broker {0} becomes the leader. {1}': '브로커 {0}{이/가} 리더가 됩니다. {1}',
  'You lose {0} ({1} acknowledged): {2}.': '{0}{이/가} 유실됩니다(성공 응답을 받은 것 {1}개): {2}.',
  'These groups lose commits or their state: {0}.': '커밋이나 상태를 잃는 그룹: {0}.',
  'These transactional ids lose their latest state: {0}.': '최근 상태를 잃는 트랜잭션 ID: {0}.',

  // Retention and compaction.
  'Retention:': '레코드 보존:',
  'Nothing is removed, because of {0}.': '{0} 설정 때문에 아무것도 삭제되지 않습니다.',
  "Retention counts from the producer's timestamp, here {0}, and not from the write.":
    '보존 기간은 기록한 시각이 아니라 프로듀서가 지정한 타임스탬프({0})부터 계산합니다.',
  'The log starts at offset {0}.': '로그는 오프셋 {0}에서 시작합니다.',
  'The records before offset {0} were deleted, last at {1} ({2}).':
    '오프셋 {0} 이전의 레코드는 삭제되었습니다. 마지막 삭제는 {1}에 있었습니다({2}).',
  'The log has {0} bytes, which exceeds retention.bytes={1}.':
    '로그 크기가 {0}바이트로, 한도(retention.bytes={1})를 넘었습니다.',
  'The oldest segment stays until the high watermark reaches its end, offset {0}.':
    '가장 오래된 세그먼트는 하이 워터마크가 그 끝인 오프셋 {0}에 도달해야 삭제됩니다.',
  'The oldest segment has expired ({0}).': '가장 오래된 세그먼트의 보존 기간이 지났습니다({0}).',
  'The next check deletes the oldest segment at {0} ({1}).':
    '다음 검사 시각인 {0}에 가장 오래된 세그먼트가 삭제됩니다({1}).',
  'Without its oldest segment the log would be below that limit, so the segment stays.':
    '가장 오래된 세그먼트를 지우면 로그가 한도보다 작아지므로 지우지 않습니다.',
  'Retention deletes only whole segments.': '삭제는 세그먼트 단위로만 이루어집니다.',
  'All records are in the open segment. {0}': '모든 레코드가 아직 열려 있는 세그먼트에 있습니다. {0}',
  'A write closes it once it exceeds segment.bytes={0} or segment.ms={1}.':
    '이 세그먼트는 한도(segment.bytes={0}, segment.ms={1})를 넘기는 쓰기가 들어올 때 닫힙니다.',
  'Records do not expire ({0}).': '레코드는 만료되지 않습니다({0}).',
  'The oldest segment expires with its newest record at {0} ({1}). The next check after that deletes it ({2}).':
    '가장 오래된 세그먼트는 그 안의 최신 레코드를 기준으로 {0}에 만료되고({1}), 그 뒤 첫 검사에서 삭제됩니다({2}).',
  'Compaction leaves the open segment as it is, from offset {0} on. {1}':
    '오프셋 {0}부터는 열려 있는 세그먼트라서 컴팩션하지 않습니다. {1}',
  'Before offset {0}, compaction has kept only the last record of each key.':
    '오프셋 {0} 이전에는 컴팩션으로 키마다 마지막 레코드만 남았습니다.',
  'The cleaner stops at the last stable offset, {0}. Later records are not decided.':
    '클리너는 last stable offset({0}) 앞에서 멈춥니다. 그 뒤의 레코드는 아직 확정되지 않았습니다.',
  'The closed segments from offset {0} on wait for the cleaner ({1}).':
    '오프셋 {0}부터의 닫힌 세그먼트는 클리너를 기다리고 있습니다({1}).',

  // Topics and settings.
  'Topic {0}: {1}, replication factor {2}': '토픽 {0}: {1}, 복제 계수 {2}',
  'Its own settings:': '토픽에 지정한 설정:',
  "It has no settings of its own, so the brokers' values apply.":
    '토픽에 지정한 설정이 없어서 브로커의 값이 적용됩니다.',
  'Partitions with problems:': '문제가 있는 파티션:',
  'Every partition has a leader and a full ISR.': '모든 파티션에 리더가 있고, 모든 레플리카가 ISR에 있습니다.',
  'Replica {0} is missing: {1}.': '레플리카 {0}{이/가} 빠져 있습니다: {1}.',
  'Replicas:': '레플리카:',
  'Broker {0} in rack {1}': '브로커 {0}(랙 {1})',
  '{0} leads {1}. Its partitions: {2}': '{0}: 리더 {1}개, 보유 파티션 {2}',
  'Also: {0}': '그 밖에: {0}',
  "{0} (the brokers' value)": '{0} (브로커의 값)',
  '{0} for topic {1}': '토픽 {1}에서는 {0}',
  'producer {0}': '프로듀서 {0}',
  'Broker {0}': '브로커 {0}',
  'The topic is marked for deletion, so clients cannot use it. The deletion ends when all its replicas are online.':
    '삭제 대기 중인 토픽이라서 클라이언트가 쓸 수 없습니다. 모든 레플리카가 온라인이 되면 삭제가 끝납니다.',
} as const;
