/** Sentences of `kafka-lab explain` about partitions, groups and the last command, and its headings. */
export const explainSentences = {
  // Terms and configurations.
  'See it:': '직접 보기:',
  'More: {0}': '더 보기: {0}',
  'Practise it in the lab "{0}": {1}': '관련 실습 "{0}": {1}',
  'This cluster runs Kafka {0}, which does not have this. To see it: {1}':
    '이 클러스터의 버전인 Kafka {0}에는 없습니다. 직접 보려면: {1}',
  Default: '기본값',
  Here: '현재 값',
  Scope: '범위',
  Effect: '효과',
  'The simulation follows this setting, with an exception. {0}': '시뮬레이션은 이 설정을 따르지만 예외가 있습니다. {0}',
  'The simulation follows this setting.': '이 시뮬레이션에도 적용됩니다.',
  'It applies to KRaft, but this cluster uses ZooKeeper.': 'KRaft용 설정이며, 이 클러스터는 ZooKeeper 모드입니다.',
  'It applies to ZooKeeper mode, but this cluster uses KRaft.':
    'ZooKeeper 모드용 설정이며, 이 클러스터는 KRaft 모드입니다.',
  'The simulation does not check logins or ACLs, and treats records only as bytes.':
    '이 시뮬레이션은 인증과 ACL을 검사하지 않으며, 레코드를 바이트로만 다룹니다.',
  'Read by': '사용하는 곳',
  '{0} ({1})': '{0} ({1})',
  'the leader of the partition': '파티션의 리더',
  'the follower': '팔로워',
  'each broker, for its own logs': '각 브로커(자기 로그에 적용)',
  'the broker itself': '브로커 자신',
  'the active controller': '활성 컨트롤러',
  "the group's coordinator": '그룹의 코디네이터',
  "the transaction's coordinator": '트랜잭션의 코디네이터',
  'the client itself': '클라이언트 자신',
  'a producer': '프로듀서',
  'a consumer': '컨슈머',
  'an admin client': '어드민 클라이언트',
  'a topic': '토픽',
  brokers: '브로커',
  'a consumer group': '컨슈머 그룹',
  'client metrics': '클라이언트 메트릭',
  "a user's quota": '사용자 쿼터',
  "a client's quota": '클라이언트 쿼터',
  "an address's quota": '주소 쿼터',
  'you can change it without a restart, for all brokers or for one': '재시작 없이 전체 또는 브로커별로 변경 가능',
  'you can change it without a restart, but with the ELR only for all brokers together':
    '재시작 없이 변경 가능. ELR을 쓰면 브로커별로는 바꿀 수 없음',
  'Which value wins? Each level overrides those below it:': '어느 값이 적용되나요? 위에 있는 값이 우선합니다:',
  '{0}: {1} ({2})': '{0}: {1} ({2})',
  'To remove an override:': '덮어쓴 값을 지우려면:',
  'dynamic value of broker {0}': '브로커 {0}의 동적 설정',
  'dynamic default of the cluster': '클러스터의 동적 기본값',
  'server.properties of broker {0}': '브로커 {0}의 server.properties',
  "Kafka's default": 'Kafka 기본값',
  overridden: '적용 안 됨',
  'wins for other topics': '나머지 토픽에 적용',
  wins: '적용',
  'the group reads only new records of {0}. To read the earlier ones, use a new group and add --from-beginning':
    '이 그룹은 {0}의 새 레코드만 읽습니다. 이전 레코드를 읽으려면 새 그룹에 --from-beginning 옵션을 붙이세요',
  'the consumer reads only new records of {0}. To read the earlier ones, add --from-beginning':
    '컨슈머는 {0}의 새 레코드만 읽습니다. 이전 레코드를 읽으려면 --from-beginning 옵션을 붙이세요',
  'you can change it without a restart, for one broker at a time': '재시작 없이 브로커별로 변경 가능',
  'in server.properties; the node reads it when it starts': 'server.properties, 시작할 때 읽음',
  "if it is not set, the brokers' {0} applies": '설정하지 않으면 브로커의 {0} 적용',
  'it applies to topics that do not set {0}': '{0} 설정이 따로 없는 토픽에 적용',
  '{0} That does not happen here.': '{0} 이 시뮬레이션에서는 그렇게 동작하지 않습니다.',
  '{0} That does not happen here. See the rest: {1}':
    '{0} 이 시뮬레이션에서는 그렇게 동작하지 않습니다. 나머지 보기: {1}',
  'It has no effect in this simulation. Kafka Lab only validates, stores and shows it.':
    '이 시뮬레이션의 동작에는 영향이 없습니다. 값의 검증, 저장, 조회만 지원합니다.',
  'Look at it:': '살펴보기:',
  'kafka-lab does not know this line. Paste a line of --describe output, or an error message of a tool':
    '설명할 수 없는 내용입니다. --describe 출력의 한 줄이나 도구의 오류 메시지를 붙여 넣으세요',
  '{0} is not a partition such as orders-0, a group, a setting, an error or a term that kafka-lab knows':
    '"{0}"에 대한 설명이 없습니다. orders-0 같은 파티션이나 그룹, 설정, 오류, 용어를 입력하세요',
  'The nearest terms: {0}': '가장 가까운 용어: {0}',
  '{0}. Did you mean: {1}?': '{0}. 비슷한 이름: {1}',

  'Java clients throw {0}. Its number in the protocol is {1}.':
    'Java 클라이언트에서는 {0} 예외입니다. 프로토콜의 오류 코드는 {1}입니다.',

  // A group.
  'Group {0}': '그룹 {0}',
  'Its coordinator is broker {0}, because that broker leads {1}.':
    '코디네이터는 브로커 {0}입니다. 이 브로커가 {1}의 리더이기 때문입니다.',
  'It has no coordinator, because {0} has no working leader. This partition stores the offsets of the group.':
    '코디네이터가 없습니다. 이 그룹의 오프셋을 보관하는 {0}에 정상 동작하는 리더가 없습니다.',
  'Its members wait. They cannot join, commit or read their offsets. They go on when {0} has a leader.':
    '멤버는 그룹 참여도, 오프셋 커밋과 조회도 하지 못하고 기다립니다. {0}에 리더가 생기면 다시 동작합니다.',
  'Its next consumer follows auto.offset.reset: earliest reads all stored records, and latest skips them.':
    '다음 컨슈머는 auto.offset.reset을 따릅니다. earliest는 가장 오래된 레코드부터 읽고, latest는 저장된 레코드를 모두 건너뜁니다.',
  'The offset of group {0} in {1} expired at {2} (offsets.retention.minutes).':
    '그룹 {0}의 {1} 오프셋이 {2}에 만료되었습니다(offsets.retention.minutes).',
  'Group {0} has a lag of {1} on deleted records of {2}. It is at offset {3}, and the log starts at {4}.':
    '그룹 {0}의 Lag 중 {1}개는 {2}에서 이미 삭제된 레코드라서 읽을 수 없습니다. 그룹의 오프셋은 {3}, 로그 시작 오프셋은 {4}입니다.',
  'Group {0} is ahead of the log of {1}: it is at offset {2}, but the log ends at {3}.':
    '그룹 {0}의 오프셋이 {1}의 로그보다 앞서 있습니다. 그룹의 오프셋은 {2}, 로그 끝 오프셋은 {3}입니다.',
  'Group {0} was ahead of the log of {1}. Other records now have the offsets before its offset {2}.':
    '그룹 {0}의 오프셋이 {1}의 로그보다 앞서 있었습니다. 지금은 오프셋 {2} 직전에 다른 레코드가 있습니다.',
  'Records that it had passed were lost: {0} ({1}).': '그룹이 이미 지나간 레코드가 유실되었습니다: {0}({1}).',
  'No lost record explains this offset.': '이 오프셋의 원인이 될 만한 레코드 유실은 없습니다.',
  'A consumer that continues at offset {0} skips the new records at offsets {1} to {2}.':
    '오프셋 {0}부터 이어 읽는 컨슈머는 오프셋 {1}~{2}의 새 레코드를 건너뜁니다.',
  "Kafka's Java consumer checks the leader epoch and goes back to offset {0}, unless auto.offset.reset is none.":
    'Kafka의 Java 컨슈머는 커밋의 리더 에포크를 확인하고 오프셋 {0}부터 다시 읽습니다. auto.offset.reset=none이면 실패합니다.',
  'While the log is shorter, a consumer follows auto.offset.reset.':
    '로그가 이 오프셋에 도달하기 전에는 컨슈머가 auto.offset.reset을 따릅니다.',
  '-{0} (ahead of the log)': '-{0} (로그보다 앞섬)',
  '{0}, and {1} ahead of the log': '{0}, 로그보다 {1} 앞섬',
  'More offsets with problems: {0} ({1})': '문제가 있는 오프셋이 {0}개 더 있습니다({1})',
  'State {0}, {1}, lag {2}.': '상태 {0}, {1}, Lag {2}.',

  // The last command.
  'No command has changed anything yet. Explain a word: {0}': '아직 상태를 바꾼 명령이 없습니다. 용어 설명 보기: {0}',
  'The last command that changed something:': '상태를 바꾼 마지막 명령:',
  'What happened after it:': '그 뒤에 일어난 일:',
  'It changed no broker, leader or configuration.': '브로커, 리더, 설정은 바뀌지 않았습니다.',
  '{0} similar events, for example {1}': '비슷한 이벤트 {0}건, 예: {1}',
  '... and {0} more: {1}': '... 그 밖에 {0}건: {1}',
  'Explain the present state: {0}': '현재 상태의 이유 보기: {0}',
  'Take it back: {0}': '되돌리기: {0}',

  // A partition's state.
  '{0}: leader {1}, replicas {2}, ISR {3}, leader epoch {4}': '{0}: 리더 {1}, 레플리카 {2}, ISR {3}, 리더 에포크 {4}',
  '{0}: leader {1}, replicas {2}, ISR {3}, ELR {5}, leader epoch {4}':
    '{0}: 리더 {1}, 레플리카 {2}, ISR {3}, ELR {5}, 리더 에포크 {4}',
  'It has no leader': '리더가 없습니다',
  'Broker {0} leads it': '리더는 브로커 {0}입니다',
  'Broker {0} is not in the ISR': '브로커 {0}{은/는} ISR에 없습니다',
  '{0}. {1}': '{0}. {1}',
  '{0}:': '{0}. 그 경위:',

  // Why a partition has no leader.
  'Only a general rule matches this line, so the exact cause is unknown.':
    '이 줄에는 일반적인 규칙만 일치하므로 정확한 원인은 알 수 없습니다.',
  'Its offsets have vanished. They are in {0}, but the topic has grown, and brokers now look in {1}.':
    '오프셋이 사라졌습니다. 오프셋은 {0}에 있지만, 파티션 수가 늘어서 브로커는 이제 {1}에서 찾습니다.',
  'Its offsets will vanish. They are in {0}, but the topic has grown, and a restarted broker looks in {1}.':
    '오프셋이 사라질 상황입니다. 오프셋은 {0}에 있지만, 파티션 수가 늘어서 재시작한 브로커는 {1}에서 찾습니다.',
  'No controller is active, and only a controller can elect leaders.':
    '활성 컨트롤러가 없습니다. 리더는 컨트롤러만 선출할 수 있습니다.',
  'Alive, but not in sync: {0}. {1}': '살아 있지만 ISR에 없는 레플리카: {0}. {1}',
  'The controller does not elect it, because of {0} ({1}).': '{0}({1}) 때문에 리더로 선출되지 않습니다.',
  'set for the topic': '토픽에 설정한 값',
  "the brokers' value": '브로커 설정',

  // Why the preferred leader does not lead.
  '{0}.': '{0}.',

  // Solutions.
  '{0}, and {1} more': '{0} 외 {1}개',

  // Writes.
  'Writes:': '쓰기:',
  'The leader can still take writes in its old epoch. A follower in the new epoch does not copy them.':
    '리더는 이전 에포크로 쓰기를 계속 받을 수 있습니다. 새 에포크를 아는 팔로워는 이 레코드를 복제하지 않습니다.',
  'They succeed, even with acks=all: the ISR size is {0}, and min.insync.replicas is {1} ({2}).':
    'acks=all을 포함해 모든 쓰기가 성공합니다. ISR의 레플리카는 {0}개이고 min.insync.replicas는 {1}입니다({2}).',
  'The leader refuses acks=all (NOT_ENOUGH_REPLICAS): the ISR size is {0}, but min.insync.replicas is {1} ({2}).':
    '리더가 acks=all 쓰기를 거부합니다(NOT_ENOUGH_REPLICAS). ISR 크기가 {0}인데 min.insync.replicas는 {1}입니다({2}).',
  'That is the ISR which the leader knows. It has not learned of the smaller one.':
    '리더가 알고 있는 ISR 기준입니다. 리더는 ISR이 줄어든 것을 아직 모릅니다.',
  'Writes with acks=all wait. Still in the ISR, but not keeping up: {0}.':
    'acks=all 쓰기는 대기합니다. {0}{이/가} 리더를 따라가지 못하는데 아직 ISR에 있기 때문입니다.',
  'They fail when the ISR has fewer than {0}, because min.insync.replicas is {1}.':
    'min.insync.replicas가 {1}이므로 ISR이 {0}보다 적어지면 쓰기가 실패합니다.',
  'They succeed when each such follower has the record or has left the ISR. Writes with acks=1 do not wait.':
    '해당 팔로워가 모두 레코드를 받거나 ISR에서 빠지면 성공합니다. acks=1 쓰기는 대기하지 않습니다.',

  'The ISR cannot shrink while the leader reaches no active controller. Until then these writes time out.':
    '리더가 활성 컨트롤러에 연결할 수 없는 동안에는 ISR이 줄어들지 않습니다. 그동안 이 쓰기는 타임아웃됩니다.',
  'The ISR cannot shrink while the leader reaches no active controller. These writes may time out.':
    '리더가 활성 컨트롤러에 연결할 수 없는 동안에는 ISR이 줄어들지 않습니다. 이 쓰기는 타임아웃될 수 있습니다.',
  'The ISR cannot grow while the leader reaches no active controller.':
    '리더가 활성 컨트롤러에 연결할 수 없는 동안에는 ISR이 늘어나지 않습니다.',
  'The replication factor is {0}, and this release never requires more in-sync replicas than that.':
    '복제 계수가 {0}이고, 이 버전은 복제 계수보다 큰 ISR을 요구하지 않습니다.',
  'Consumers see no new record until the ISR is large enough, even if it was written with acks=1.':
    'ISR이 회복될 때까지는 acks=1로 쓴 레코드도 컨슈머에 보이지 않습니다.',

  // Causes outside the partition's leader and ISR.
  '{0}, and no controller is active that could notice it': '{0}. 이를 감지할 활성 컨트롤러가 없습니다',
  'A reassignment moves {0} to the replicas {1}.': '{0} 재할당이 진행 중입니다(목표 레플리카: {1}).',
  '{0} Not in sync yet: {1}.': '{0} 아직 동기화되지 않은 레플리카: {1}.',
  'More running reassignments: {0}': '그 밖에 진행 중인 재할당: {0}건',
  'a throttle limits how fast broker {0} copies the log': '스로틀 때문에 브로커 {0}의 복제 속도가 제한됩니다',
  '{0} Kafka cannot create {1}: {2} is {3}, but the cluster has {4}.':
    '{0} {2} 값은 {3}인데 클러스터에 {4}뿐이어서 {1} 토픽을 만들 수 없습니다.',
  'Consumer groups cannot read.': '컨슈머 그룹이 읽을 수 없습니다.',
  'Transactions cannot start.': '트랜잭션을 시작할 수 없습니다.',
  exited: '오류로 종료됨',

  // Lost records.
  '{0} (offset {1})': '{0}(오프셋 {1})',
  'Broker {0} has no replicas. Kafka moves none to it by itself.':
    '{0}번 브로커에는 레플리카가 없습니다. Kafka는 레플리카를 자동으로 옮기지 않습니다.',
  'It gets some only from new topics, new partitions or a reassignment: {0}':
    '토픽이나 파티션을 새로 만들거나 재할당해야 레플리카가 생깁니다: {0}',
  'Its default message in Kafka 4.4: {0}': 'Kafka 4.4의 기본 메시지: {0}',
  'The exception in the line: {0}': '이 줄에 있는 예외: {0}',
  '{0} on {1}, which decides as the controller': '{0} ({1}의 값. 이 노드가 컨트롤러로서 결정합니다)',
  '{0}, only for topics that are created automatically': '{0}. 자동 생성되는 토픽에만 적용됩니다',
  'dynamic value of controller {0}': '{0}번 컨트롤러의 동적 설정',
  'server.properties of controller {0}': '{0}번 컨트롤러의 server.properties',
  'not used now, but it decides as soon as node {0} becomes the active controller':
    '지금은 쓰이지 않지만, 노드 {0}{이/가} 활성 컨트롤러가 되는 즉시 이 값이 적용됨',
  'the controller does not read it': '컨트롤러는 이 값을 읽지 않음',
  '{0} on the controller': '컨트롤러에서 {0}',
  'Add replicas with a reassignment, up to {0} in a partition.':
    '재할당으로 레플리카를 파티션당 최대 {0}개로 늘립니다.',
  'Replace {0} with a reassignment.': '재할당으로 {0}의 레플리카를 다른 브로커로 옮기세요.',
  '{0} The plan has only {1}, so ask again afterwards.':
    '{0} 이 계획에는 {1}만 들어 있으므로 적용한 뒤 다시 확인하세요.',
  '{0} The plan has {1} partitions.': '{0} 이 계획에는 파티션 {1}개가 들어 있습니다.',
  'If you only wait, you lose {0} after an acknowledgement ({1}).':
    '기다리기만 하면 성공 응답을 받은 {0}{이/가} 유실됩니다({1}).',
  'It does not prevent the loss of {0} ({1}), which waiting loses too.':
    '그대로 둬도 유실되는 {0}({1})의 유실은 막지 못합니다.',
  'It deletes the last copy of {0} that the leader has lost ({1}). On a real cluster, copy the log first.':
    '리더에서 이미 유실된 {0}의 마지막 사본이 삭제됩니다({1}). 실제 클러스터라면 먼저 로그를 복사해 두세요.',
  'Less protected than before: {0} ({1}).': '전보다 보호가 약해지는 곳: {0}({1}).',
  'also print the history, the disks, all fixes and their outcomes': '이력, 디스크, 모든 해결 방법과 그 결과까지 출력',
  '{0} crashed at {1}': '{0}{이/가} {1}에 비정상 종료됨',
  '{0} has been paused since {1}': '{0}{이/가} {1}부터 일시 정지 상태임',
  '{0} has been stopped since {1}': '{0}{이/가} {1}부터 정상 종료 상태임',
  'not running: {0}': '실행 중이 아닌 노드: {0}',
  'the ISR has {0}, but min.insync.replicas requires {1}': 'ISR에 있는 것은 {0}인데 min.insync.replicas는 {1}임',
  'the leader waits for {0} in its ISR': '리더가 ISR에 있는 {0}{을/를} 기다림',
  'the session of broker {0} has not expired yet': '브로커 {0}의 세션이 아직 만료되지 않음',
  'a cancelled reassignment has removed the replica of {0} from the list':
    '취소된 재할당이 {0}{을/를} 레플리카 목록에서 뺐음',
  'there is no other replica that could take over': '리더를 넘겨받을 다른 레플리카가 없음',
  'after a crash, {0} must leave the ELR, so a clean election waits for {1}':
    '비정상 종료된 {0}{은/는} ELR에서 빠지므로 클린 선출은 {1}{을/를} 기다림',
  'unclean elections are off': '언클린 선출은 꺼져 있음',
  '{0} run, but are not in sync, and {1}': '{0}{은/는} 모두 실행 중이지만 ISR에 없고, {1}',
  '{0} runs, but is not in sync, and {1}': '{0}{은/는} 실행 중이지만 ISR에 없고, {1}',
  'the quorum has no majority, so no leader or ISR can change': '쿼럼이 과반수를 잃어 리더와 ISR을 바꿀 수 없음',
  'without ZooKeeper, no leader or ISR can change': 'ZooKeeper 없이는 리더와 ISR을 바꿀 수 없음',
  'the imported cluster has no active controller. It is unknown whether the real one has':
    '가져온 클러스터에는 활성 컨트롤러가 없음. 실제 클러스터에 있는지는 알 수 없음',
  'no controller is active, so no leader or ISR can change': '활성 컨트롤러가 없어 리더와 ISR을 바꿀 수 없음',
  '{0} does not answer, so its producers and consumers wait.':
    '{0}{이/가} 응답하지 않아 프로듀서와 컨슈머가 기다립니다.',
  '{0} has no leader, so its producers and consumers wait.': '{0}에 리더가 없어 프로듀서와 컨슈머가 기다립니다.',
  'no leader': '리더 없음',
  'leader does not answer': '리더 응답 없음',
  'acks=all fails or waits': 'acks=all 실패 또는 대기',
  'unfinished reassignment': '재할당 미완료',
  'replica out of sync': 'ISR에서 빠진 레플리카',
  '{0} in {1} ({2})': '{1}에서 {0}({2})',
  'Meanwhile: {0}.': '그동안의 상태: {0}.',
  Why: '이유',
  Also: '그 밖에',
  'In all, this affects: {0}.': '전체 영향: {0}.',
  'It does not end by itself.': '저절로 끝나지 않습니다.',
  'Its commands are long. See them: {0}': '명령이 깁니다. 전체 보기: {0}',
  'Fix that loses {0}: {1}': '유실이 있는 해결 방법({0} 유실): {1}',
  'Fix that can lose records: {0}': '유실 위험이 있는 해결 방법: {0}',
  'Fix: {0}': '해결 방법: {0}',
  'Fix without a further loss: {0}': '추가 유실이 없는 해결 방법: {0}',
  'Fix without a loss: {0}': '유실이 없는 해결 방법: {0}',
  'Fix: an election makes it the leader of {0}': '해결 방법: 선출로 {0}의 리더를 되돌림',
  'writes work again': '쓰기가 다시 동작함',
  'the replicas are in sync again': '레플리카가 다시 동기화됨',
  'the reassignment ends': '재할당이 끝남',
  'the problem ends': '문제가 사라짐',
  'broker {0} leads': '브로커 {0}{이/가} 리더가 됨',
  '{0} after {1}': '{1} 뒤에 {0}',
  'An imported cluster cannot know how many acknowledged records it loses.':
    '성공 응답을 받은 레코드가 몇 개 유실되는지는 가져온 클러스터에서 알 수 없습니다.',
  'That broker has all committed records, unless its disk has lost some.':
    '디스크에서 유실되지 않았다면, 이 브로커에는 커밋된 레코드가 전부 있습니다.',
  'Other partitions lose {0}.': '다른 파티션에서 {0}{이/가} 유실됩니다.',
  'More notes ({0}) and details: {1}': '참고 사항 {0}개와 세부 정보: {1}',
  'The preferred leader runs, but does not lead {0}.': '선호 리더가 실행 중이지만 리더가 아닙니다: {0}.',
  'History and other fixes: {0}': '이력과 다른 해결 방법: {0}',
  'The last command and its effects: {0}': '마지막 명령과 그 영향: {0}',
  'Settings, replicas and other fixes: {0}': '설정, 레플리카, 다른 해결 방법: {0}',
  'History, disks and other fixes: {0}': '이력, 디스크, 다른 해결 방법: {0}',
  'Who can lead:': '리더가 될 수 있는 브로커:',
} as const;
