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
  'Broker {0} leads {1}, but has missed its new leader epoch.':
    '{1}의 리더인 브로커 {0}{이/가} 새 리더 에포크를 전달받지 못했습니다.',
  'Records whose key belongs to {0} fail. Records without a key go to the partitions that have a leader.':
    '키가 있는 레코드는 파티션이 정해져 있으므로, {0}에 속하는 키의 레코드는 실패합니다. 키가 없는 레코드는 리더가 있는 파티션으로 갑니다.',

  // Replicas and groups.
  "broker {0} runs, but copies nothing, because the leader's empty answers use up the throttle ({1} on broker {2})":
    '브로커 {0}{은/는} 실행 중이지만 리더의 빈 응답만으로 스로틀(브로커 {2}의 {1})이 소진되어 복제하지 못함',
  'broker {0} runs, but a throttle limits how fast it copies the missing {1} bytes ({2} on broker {3})':
    '브로커 {0}{은/는} 실행 중이지만 스로틀(브로커 {3}의 {2}) 때문에 남은 {1}바이트를 천천히 복제하는 중',
  'While producers write {1} bytes/s and the throttle allows only {2}, broker {0} never catches up.':
    '프로듀서는 초당 {1}바이트를 쓰는데, 브로커 {0}{은/는} 스로틀 때문에 초당 {2}바이트만 복제합니다. 이 상태가 계속되면 따라잡지 못합니다.',
  'Group {0} had consumed {1} up to offset {2}. The last of these records were lost, but it is unknown in which loss.':
    '{0} 그룹은 {1}에서 오프셋 {2}까지 읽었습니다. 이미 읽은 레코드의 끝부분이 유실되었지만, 어느 유실 때인지는 알 수 없습니다.',
  'Group {0} had consumed {1} up to offset {2}. At {3}, the last of these records were lost: {4}.':
    '{0} 그룹은 {1}에서 오프셋 {2}까지 읽었습니다. 이미 읽은 레코드의 끝부분이 {3}에 유실되었습니다: {4}.',

  // The ledger, lags and checks.
  'at least {0}': '{0} 이상',
  '{0}, and then {1}': '{0}, 이어서 {1}',
  'its transaction is open': '트랜잭션이 아직 열려 있음',
  'its commit marker is gone, so a later marker has aborted it':
    '커밋 마커가 사라져서 뒤에 기록된 마커가 트랜잭션을 중단 처리함',
  'acks=1 lost nothing: the ISR had kept up when broker {0} died. To see a loss, run this before you write: {1}':
    '브로커 {0}{이/가} 죽을 때 ISR 안에는 뒤처진 팔로워가 없어서 acks=1인데도 유실이 없었습니다. 유실을 보려면 쓰기 전에 실행하세요: {1}',
  'Consumers cannot read {1} of {0} that the whole ISR has: the high watermark stands at offset {2}.':
    '{0}의 {1}{은/는} ISR 전체에 있지만 컨슈머가 읽을 수 없습니다. 하이 워터마크가 오프셋 {2}에 멈춰 있습니다.',
  '{0} After a follower has left the ISR, this release moves it only with the next write.':
    '{0} 이 버전에서는 팔로워가 ISR에서 빠진 뒤 다음 쓰기가 있어야 하이 워터마크가 움직입니다.',
  'the offsets of {0} are unknown, because no leader answers': '응답하는 리더가 없어서 {0}의 오프셋을 알 수 없음',
  '{0} has no working leader': '{0}에 정상 동작하는 리더가 없음',
  'group {0} has no coordinator': '그룹 {0}에 코디네이터가 없음',
  'Group {0} has lost its commit of offset {1} in {2}: {3}.':
    '{0} 그룹이 {2}에 커밋한 오프셋 {1}{이/가} 유실되었습니다: {3}.',
  'Its next consumer continues at the older offset {0}.': '다음 컨슈머는 그 전에 커밋한 오프셋 {0}부터 읽습니다.',

  // What keeps a replica out of the ISR.
  'the log directory with the replica of broker {0} has failed':
    '브로커 {0}의 레플리카가 있는 로그 디렉터리에 장애가 남',
  'broker {0} cannot catch up while {1} has no working leader':
    '{1}에 정상 동작하는 리더가 없어서 브로커 {0}{이/가} 따라잡을 수 없음',
  'the fault slow-follower keeps broker {0} from fetching':
    'slow-follower 장애 때문에 브로커 {0}{이/가} fetch하지 못함',
  'broker {0} cannot reach the leader, broker {1}': '브로커 {0}{이/가} 리더인 브로커 {1}에 접속하지 못함',
  "broker {0} does not get the controller's decisions": '브로커 {0}{이/가} 컨트롤러의 결정을 받지 못함',
  'the leader cannot add broker {0} to the ISR, because it reaches no active controller':
    '리더가 활성 컨트롤러에 접속하지 못해서 브로커 {0}{을/를} ISR에 넣을 수 없음',
  'a round trip from broker {0} to the leader takes {1} ms': '브로커 {0}에서 리더까지 왕복에 {1} ms가 걸림',
  'no controller is active that could elect broker {0}': '브로커 {0}{을/를} 선출할 활성 컨트롤러가 없음',
  'it is catching up': '따라잡는 중',

  // Effects on applications, and risks.
  'Groups whose commits fail or wait: {0}.': '커밋이 실패하거나 대기하는 그룹: {0}.',
  'Transactions cannot start or end while their state cannot be written. That affects {0} of {1}.':
    '{1}의 {0}에 상태를 기록할 수 없어서, 여기에 속한 트랜잭션은 시작하거나 끝낼 수 없습니다.',
  '{0} Transactional ids there: {1}.': '{0} 해당하는 트랜잭션 ID: {1}.',
  'The reassignment of {0} waits: {1}.': '{0}의 재할당이 끝나지 않는 이유: {1}.',
  'no controller is active that could end it': '재할당을 마칠 활성 컨트롤러가 없음',
  'its new replicas are in sync, but the controller looks again only after an ISR change or a restart':
    '새 레플리카는 ISR에 있지만, 컨트롤러는 ISR이 바뀌거나 재시작이 있어야 이를 다시 확인함',
  'Risk: {0}': '위험: {0}',
  'Replicas of {0} share a rack, although another rack has none. One failed rack takes them together.':
    '레플리카가 없는 랙이 있는데도 {0}의 레플리카가 같은 랙에 몰려 있습니다. 그 랙에 장애가 나면 한꺼번에 잃습니다.',
  'Only one broker has {0}. While it is down, {1}. If its disk fails, the records are lost.':
    '{0}의 레플리카는 하나뿐입니다. 그 브로커가 죽으면 {1}. 디스크가 고장 나면 레코드가 유실됩니다.',
  '{0} After a stop of the leader, broker {2} leads {1}, and writes fail.':
    '{0} 리더가 정상 종료되면 {2}번 브로커가 {1}의 리더가 되어 쓰기가 실패합니다.',
  'min.insync.replicas needs every replica of {0}. While one of them is down, {1}.':
    'min.insync.replicas를 채우려면 {0}의 레플리카가 모두 필요합니다. 하나만 죽어도 {1}.',
  'groups cannot commit': '그룹이 커밋할 수 없습니다',
  'transactions cannot start': '트랜잭션을 시작할 수 없습니다',
  'writes with acks=all fail': 'acks=all 쓰기가 실패합니다',
  'Consumers with read_committed stop at offset {0} of {1}, because the transaction {2} is open.':
    '{2} 트랜잭션이 열려 있어서 read_committed 컨슈머는 {1}의 오프셋 {0}에서 멈춥니다.',
  'Consumers with read_committed stop at offset {0} of {1}. A transaction of {2} hangs without a coordinator.':
    'read_committed 컨슈머는 {1}의 오프셋 {0}에서 멈춥니다. {2}의 트랜잭션에 종료 마커가 없는데, 코디네이터가 이 트랜잭션을 몰라서 타임아웃도 되지 않습니다.',
  '{0} has lost {1} after an acknowledgement: {2}.': '{0}에서 성공 응답을 받은 {1}{이/가} 유실되었습니다: {2}.',

  // Preferred leaders that do not lead.
  'It must first return to the ISR of {0}.': '{0}에서는 선호 리더가 먼저 ISR에 복귀해야 합니다.',
  'The controller does not move leaders back, because of {0}.':
    '{0} 설정 때문에 컨트롤러가 리더를 자동으로 되돌리지 않습니다.',
  'The controller moves leaders back at its periodic check ({0}).':
    '컨트롤러는 주기적으로 확인해서 리더를 되돌립니다({0}).',
  'The controller moves no leader back while a reassignment runs, here that of {0}.':
    '재할당이 진행 중이면 컨트롤러는 어떤 리더도 되돌리지 않습니다. 지금은 {0}의 재할당이 진행 중입니다.',
  '{0} It skips a broker whose imbalance is not above {1}.': '{0} 불균형 비율이 {1} 이하인 브로커는 건너뜁니다.',
  'In a dry run, a replica was still catching up at {0}. The dry run ended there.':
    '모의 실행에서는 {0}에도 레플리카가 복제를 끝내지 못했습니다. 그 이후는 확인하지 않았습니다.',
  'In a dry run, waiting has not made it the leader of {0}.':
    '모의 실행에서 기다려 보아도 선호 리더로 돌아가지 않은 파티션: {0}',

  // Replicas on brokers that are gone.
  '{0} is assigned to {1}, which this cluster does not have':
    '{0}의 레플리카가 클러스터에 없는 {1}에 할당되어 있습니다',
  '{0}, and it is not registered': '{0}. 클러스터에 등록되어 있지도 않습니다',
  'It has never had a leader, so it has no records.': '리더가 선출된 적이 없어서 레코드도 없습니다.',
  'Replace {0} with a reassignment. Other partitions may need that too.':
    '재할당으로 {0}의 레플리카를 다른 브로커로 옮기세요. 다른 파티션도 옮겨야 할 수 있습니다.',
  'Remove {0} with a reassignment, which lowers the replication factor.':
    '재할당으로 {0}의 레플리카를 빼세요. 레플리카 수가 줄어듭니다.',

  // Predictions and repairs.
  '{0}. A throttle also limits {1}': '{0}. {1}에도 스로틀이 걸려 있습니다',
  'It is in sync, but a preferred election has failed in a dry run.':
    'ISR에는 있지만, 선호 리더 선출을 모의 실행해 보니 실패했습니다.',
  'The controller may elect it, because of {0} ({1}).':
    '{0} 설정({1})에 따라 컨트롤러가 이 브로커를 선출할 수 있습니다.',
  'You lose {0} ({1} acknowledged): {2}.': '{0}{이/가} 유실됩니다(성공 응답을 받은 것 {1}개): {2}.',
  'These groups lose commits or their state: {0}.': '커밋이나 상태를 잃는 그룹: {0}.',
  'These transactional ids lose their latest state: {0}.': '최근 상태를 잃는 트랜잭션 ID: {0}.',

  // Causes that a trial has tested, and their repairs.
  "A broker's id has changed: {0}.": '브로커 ID가 바뀌었습니다: {0}',
  '{0} cannot reach broker {1}: {2}.': '{0}: 브로커 {1}에 접속할 수 없습니다({2}).',
  'The forecasts leave out pending commands. The next one is: {0}':
    '예약된 명령은 예측에 반영하지 않았습니다. 다음 예약 명령: {0}',
  'kafka-lab finds no cause in this cluster now. It may have ended, or be in the client.':
    '지금 이 클러스터에서는 원인을 찾지 못했습니다. 이미 사라졌거나 클라이언트 쪽 문제일 수 있습니다.',
  'In general:': '일반적으로는:',
  'On {0}, the disk has no record of this partition.': '{0}의 디스크에는 이 파티션의 레코드가 없습니다.',
  'Last in the ISR: {0}.': '마지막까지 ISR에 있던 것: {0}.',
  'An imported cluster does not know which records the real disks have.':
    '실제 디스크에 어떤 레코드가 있는지는 가져온 클러스터에서 알 수 없습니다.',
  'No disk has all committed records, so every leader lacks some.':
    '커밋된 레코드가 모두 남아 있는 디스크가 없어서, 어느 브로커가 리더가 되어도 일부가 빠집니다.',
  'Every replica has all committed records.': '모든 레플리카에 커밋된 레코드가 전부 있습니다.',
  'Add brokers.': '브로커를 추가합니다.',
  'Change the settings of the brokers.': '브로커 설정을 바꿉니다.',
  'Lower min.insync.replicas.': 'min.insync.replicas를 낮춥니다.',
  'Write with acks=1.': 'acks=1로 씁니다.',
  'the link between {0} and {1} is slow': '{0}{과/와} {1} 사이의 링크가 느림',
  '{0} is cut off from {1}': '{0}{과/와} {1} 사이의 연결이 끊김',
  'all others': '나머지 전체',
  '{0} has a full disk': '{0}의 디스크가 가득 참',
  '{0} could not start: {1} ({2})': '{0}{이/가} 시작에 실패함: {1}({2})',
  '{0} is cut off': '{0}의 연결이 끊김',
  'broker {0} has a wrong address: {1}': '브로커 {0}의 주소가 잘못됨: {1}',
  'the controller does not look at the reassignment again': '컨트롤러가 재할당을 다시 확인하지 않음',
  'the replication factor is {0}, so the ISR never reaches min.insync.replicas={1}':
    '복제 계수가 {0}뿐이어서 ISR이 최솟값(min.insync.replicas={1})을 채울 수 없음',
  '{0} does not fit {1}': '{0} 설정이 {1}에 맞지 않음',
  '{0} The topic exists, and keeps its replicas: {1}':
    '{0} 토픽이 이미 있어서 파일을 고쳐도 레플리카는 그대로입니다: {1}',
  'No controller can be elected, because these lack controller.quorum.voters: {0}. A static quorum needs it.':
    '정적 쿼럼에 필요한 controller.quorum.voters가 다음 노드에 없어서 컨트롤러를 선출할 수 없습니다: {0}',
  'the running controllers lack controller.quorum.voters, which a static quorum needs':
    '실행 중인 컨트롤러에 정적 쿼럼이 요구하는 controller.quorum.voters가 없음',
  'Put controller.quorum.voters back into their settings, and restart them.':
    '컨트롤러 설정에 controller.quorum.voters를 다시 넣고 재시작하세요.',
  'The quorum has no majority: it needs {0} of {1} voters, but {2}. No leader, ISR or topic can change.':
    '쿼럼이 과반수를 잃었습니다. 투표 노드 {1}대 중 {0}대가 필요합니다({2}). 리더, ISR, 토픽을 바꿀 수 없습니다.',
  '{0} Every write to {1} fails, because {2} is below {3}.':
    '{0} 복제 계수({2})가 최솟값({3})보다 작아서 {1}에 쓸 수 없습니다.',
  'The groups in {0} cannot join or commit.': '{0}에 속한 그룹은 조인도 커밋도 할 수 없습니다.',
  'The transactions in {0} cannot start or end.': '{0}에 속한 트랜잭션은 시작하거나 끝낼 수 없습니다.',
  'The text names only dead brokers, but one has answered. kafka-lab assumes a running broker {0}.':
    '출력에는 죽은 브로커만 나오지만 응답한 브로커가 있었습니다. 브로커 {0}{이/가} 실행 중이라고 가정합니다.',
  '{0} replicas need as many brokers, but the cluster has {1}.':
    '레플리카 {0}개에는 같은 수의 브로커가 필요한데, 클러스터에 있는 것은 {1}입니다.',
  'There is no topic {0}.': '{0} 토픽이 없습니다.',
  'No client creates it automatically, because of {0}.': '{0} 설정 때문에 자동으로 생성되지 않습니다.',
  'broker {0} came back with the new id {1}, but its partitions belong to the old id':
    '브로커 {0}{이/가} 새 ID({1})로 다시 시작했는데 파티션은 이전 ID에 할당되어 있음',
  'Give the broker its old id again: {0}': '브로커에 이전 ID를 다시 지정합니다: {0}',
  '{0}. A group with this name cannot join now. {1}': '{0}. 지금은 이 이름의 그룹이 조인할 수 없습니다. {1}',
  '{0}. It runs, but has no majority: nothing can change until a controller is elected':
    '{0}. 실행 중이지만 과반수가 없어서, 컨트롤러가 선출될 때까지 아무것도 바꿀 수 없습니다',
  'no batch fits into {0}': '어떤 배치도 한도({0})보다 작을 수 없음',

  // Retention and compaction.
  'Retention:': '레코드 보존:',
  'Nothing is removed, because of {0}.': '{0} 설정 때문에 아무것도 삭제되지 않습니다.',
  "Retention counts from the producer's timestamp, here {0}, and not from the write.":
    '보존 기간은 기록한 시각이 아니라 프로듀서가 지정한 타임스탬프({0})부터 계산합니다.',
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
  'Replicas:': '레플리카:',
  'Broker {0} in rack {1}': '브로커 {0}(랙 {1})',
  '{0} leads {1}. Its partitions: {2}': '{0}: 리더 {1}개, 보유 파티션 {2}',
  'Also: {0}': '그 밖에: {0}',
  "{0} (the brokers' value)": '{0} (브로커의 값)',
  '{0} for topic {1}': '토픽 {1}에서는 {0}',
  'producer {0}': '프로듀서 {0}',
  'Broker {0}': '브로커 {0}',
  'Topic {0} is marked for deletion, so clients cannot use it. The deletion ends when all its replicas are online.':
    '토픽 {0}{은/는} 삭제 대기 중이라서 클라이언트가 쓸 수 없습니다. 모든 레플리카가 온라인이 되면 삭제가 끝납니다.',
  'The replication factor of {0} rises: {1}': '{0}의 복제 계수가 늘어납니다: {1}',
  '{0} stands for the name or IP address of this computer.': '{0} 자리에는 이 컴퓨터의 이름이나 IP 주소를 씁니다.',
  'the port is published only at {0}': '포트가 {0}에만 공개되어 있습니다',
  'Look at it on your cluster:': '사용 중인 클러스터에서 확인하기:',
  'kafka-lab finds no cause now. These earlier events may explain the line:':
    '지금은 원인이 보이지 않습니다. 앞서 일어난 다음 이벤트 때문일 수 있습니다:',
  '{0} in this cluster': '이 클러스터에서는 {0}',
  '{0} by default': '기본값 {0}',
  'There is no cluster here. To explain an error of another cluster: {0}':
    '여기에는 클러스터가 없습니다. 다른 클러스터의 오류 설명 보기: {0}',
  '... and {0} more of this kind': '... 같은 종류의 문제가 {0}개 더 있습니다',
  'See: {0}': '자세히 보기: {0}',
  'A start of a node has failed. {0}': '노드가 시작에 실패했습니다. {0}',
  'A start of node {0} has failed. {1}': '노드 {0}{이/가} 시작에 실패했습니다. {1}',
  'The cluster lacks {0}.': '{0}{이/가} 클러스터에서 빠져 있습니다.',
  'Move the group to the first offset that it has not read. The missing records do not return.':
    '그룹을 아직 읽지 않은 첫 오프셋으로 옮깁니다. 사라진 레코드는 돌아오지 않습니다.',
  'Its disk has the id {0}. To keep the records, use that id again. Kafka says: {1}':
    '디스크에 저장된 ID는 {0}입니다. 레코드를 보존하려면 이 ID로 되돌리세요. Kafka의 메시지: {1}',
  '{0}. Containers and clients outside them usually need separate listeners':
    '{0}. 보통 컨테이너 안과 밖의 클라이언트에는 리스너가 따로 필요합니다',
  'broker {0} has started, but is still catching up': '브로커 {0}{이/가} 시작됐지만 아직 따라잡는 중',
  'Broker {0} needs at least {1} more to catch up.': '브로커 {0}{이/가} 리더를 따라잡으려면 최소 {1} 더 걸립니다.',
  'A broker that starts needs {0} to catch up.': '브로커를 시작하면 따라잡는 데 {0} 걸립니다.',
} as const;
