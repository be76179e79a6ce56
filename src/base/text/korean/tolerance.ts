/** What `kafka-lab tolerance` prints, and its help. */
export const toleranceSentences = {
  'find the fewest failures that stop writes or lose an acknowledged record':
    '장애가 최소 몇 번 나면 쓰기가 멈추거나 ack를 받은 레코드가 유실되는지 찾습니다',
  'a topic or a partition of your cluster; default: all partitions': '클러스터의 토픽이나 파티션. 기본값: 모든 파티션',
  'ask about a new topic with this many replicas; needs no cluster':
    '레플리카가 이만큼 있는 새 토픽을 조사합니다. 클러스터가 없어도 됩니다',
  'a setting of that topic, such as min.insync.replicas=2': '그 토픽의 설정. 예: min.insync.replicas=2',
  'number of brokers; default: 3, or one for each replica': '브로커 수. 기본값: 3, 레플리카가 더 많으면 그 수',
  "the producer's acks: all or 1": '프로듀서의 acks: all 또는 1',
  'the kind of failure for the accident, the advice and --require':
    '사고 시나리오, 권장 변경, --require에 쓸 장애 종류',
  'print the shortest accident as a script': '가장 짧은 사고를 스크립트로 출력합니다',
  'exit with code 1 unless this many failures are survived (default kind: crash)':
    '장애를 이 횟수만큼 견디지 못하면 종료 코드 1로 끝납니다(기본 종류: crash)',
  'one rack for each broker, such as a,a,b,b': '브로커마다 랙을 하나씩 지정합니다. 예: a,a,b,b',
  'one rack for each controller or ZooKeeper server, such as a,b,c':
    '컨트롤러나 ZooKeeper 서버마다 랙을 하나씩 지정합니다. 예: a,b,c',
  'the only result for the accident, the advice and --require':
    '사고 시나리오, 권장 변경, --require에서 이 결과만 봅니다',
  'Write up to {0} names of racks with commas between them, such as a,a,b,b.':
    '랙 이름을 쉼표로 구분해 {0}개까지 입력하세요. 예: a,a,b,b',
  '--racks needs one rack for each of the {0} brokers, not {1}':
    '브로커가 {0}대이므로 --racks에도 랙이 {0}개 필요한데 {1}개입니다',
  '--controller-racks needs one rack for each of the {0} controllers, not {1}':
    '컨트롤러가 {0}대이므로 --controller-racks에도 랙이 {0}개 필요한데 {1}개입니다',
  '--controller-racks needs brokers with racks: set broker.rack, or add --racks':
    '--controller-racks를 쓰려면 브로커에도 랙이 있어야 합니다. broker.rack을 설정하거나 --racks를 추가하세요',
  '--controller-racks cannot be used here, because the brokers are the controllers':
    '브로커가 컨트롤러를 겸하므로 --controller-racks를 쓸 수 없습니다',
  'Write all or 1. With acks=0 nothing is acknowledged, and a record can vanish without a failure.':
    'all 또는 1을 입력하세요. acks=0은 ack를 받지 않으므로 장애가 없어도 레코드가 사라질 수 있습니다.',
  "option '{0}' describes a new topic, so it cannot be used with {1}":
    "'{0}' 옵션은 새 토픽을 정의하므로 {1}{과/와} 함께 쓸 수 없습니다",
  '{0} replicas need at least as many brokers, not {1}': '레플리카가 {0}개면 브로커도 그만큼 필요한데 {1}대뿐입니다',
  'The search does not know the rules of a migration. Finish it first: {0}':
    '마이그레이션 중인 클러스터는 탐색할 수 없습니다. 먼저 마이그레이션을 끝내세요: {0}',
  'There is no cluster here. Ask about settings: {0}': '여기에는 클러스터가 없습니다. 설정으로 조사하세요: {0}',
  'The cluster has no topic. Ask about settings: {0}': '클러스터에 토픽이 없습니다. 설정으로 조사하세요: {0}',
  'There is no topic or partition {0}. See: {1}': '{0}{이라는/라는} 토픽이나 파티션이 없습니다. 확인: {1}',
  'No broker has a rack. Set broker.rack first.': '랙이 지정된 브로커가 없습니다. 먼저 broker.rack을 설정하세요.',
  'The search found no such accident with up to {0} failures.':
    '장애 {0}번까지 탐색했지만 그런 사고는 찾지 못했습니다.',
  'Searching for accidents': '사고 탐색 중',
  'To get this accident as a script, add: --script {0}': '이 사고를 스크립트로 보려면: --script {0}',
  '--require {0} is not met for the kind {1}. {2}': '{1} 장애에서 --require {0} 조건을 충족하지 못했습니다. {2}',
  'It is unknown whether the cluster survives this.': '클러스터가 견디는지 알 수 없습니다.',
  'Failures that lose a record: {0}': '레코드가 유실되는 장애 횟수: {0}',
  'Failures that stop reads: {0}': '읽기가 멈추는 장애 횟수: {0}',
  'The search could try only {0} failures.': '장애 {0}번까지만 탐색할 수 있었습니다.',
  'Failures that stop writes: {0}': '쓰기가 멈추는 장애 횟수: {0}',

  'The fewest failures that stop writes, or lose an acknowledged record:':
    '쓰기가 멈추거나 ack를 받은 레코드가 유실되는 최소 장애 횟수:',
  'The fewest failures that stop writes, lose an acknowledged record or stop reads:':
    '쓰기 중단, ack를 받은 레코드의 유실, 읽기 중단이 일어나는 최소 장애 횟수:',
  'Stop reads': '읽기 중단',
  'a rack is cut off': '랙의 네트워크 단절',
  'crash/power/disk/freeze/cut': 'crash/power/disk/멈춤/단절',
  '1 replica': '레플리카 1개',
  '{0} replicas': '레플리카 {0}개',
  Kind: '종류',
  'One failure': '장애 1번',
  'Stop writes': '쓰기 중단',
  'Lose a record': '레코드 유실',
  'a process dies': '프로세스 강제 종료',
  'a machine loses power': '서버 정전',
  'a broker loses its disk': '브로커의 디스크 유실',
  'a rack loses power': '랙 전체 정전',
  'crash, power, disk, freeze or cut': 'crash, power, disk, 멈춤, 네트워크 단절',
  'more than {0}': '{0} 초과',
  'ZooKeeper is not counted. It needs a majority of its own servers.':
    'ZooKeeper 장애는 세지 않았습니다. ZooKeeper는 서버 과반수가 살아 있어야 합니다.',
  'A broker that is a controller too takes its vote with it.':
    '컨트롤러를 겸하는 브로커가 죽으면 쿼럼의 표도 하나 줄어듭니다.',
  'The controllers have no majority now. No leader is elected, and new producers may fail.':
    '지금은 컨트롤러가 과반수에 못 미쳐 리더를 선출할 수 없고, 새 프로듀서는 시작하지 못할 수 있습니다.',
  'Controllers are not counted. Elections stop if {0} of their {1} fail.':
    '컨트롤러 장애는 세지 않았습니다. {1}대 중 {0}대가 죽으면 리더 선출이 멈춥니다.',
  'The voters are in the racks {0}. They fail only together with their rack.':
    '투표 노드의 랙: {0}. 투표 노드는 랙 장애가 날 때만 함께 죽는다고 봅니다.',
  'It assumes that no rack holds a majority of the voters. Give their racks: --controller-racks a,b,c':
    '투표 노드 과반수가 한 랙에 있지는 않다고 가정합니다. 랙 지정: --controller-racks a,b,c',
  'The search leaves out that {0} failures are enough if they hit the voters and one broker.':
    '투표 노드와 브로커 한 대에 장애가 나면 {0}번으로도 멈추는데, 이 경우는 탐색하지 않습니다.',
  'The imported cluster lacks {0}, so commits are not counted.':
    '가져온 클러스터에 {0}{이/가} 없어 오프셋 커밋은 세지 않았습니다.',
  'Groups cannot work now, because {0} needs {1} running brokers.':
    '{0} 생성에 브로커 {1}대가 필요해 그룹이 동작하지 않습니다.',
  'One failure can stop writes until a timeout ends, which takes {0} s ({1}).':
    '장애가 한 번만 나도 타임아웃이 끝날 때까지 {0}초 동안 쓰기가 멈출 수 있습니다({1}).',
  'The search assumes that all brokers have the same {0}, but they differ.':
    '탐색은 모든 브로커의 {0}{이/가} 같다고 가정하지만 실제로는 다릅니다.',
  'There is no topic yet. {0} stands for the first one that a producer creates.':
    '아직 토픽이 없습니다. {0}{은/는} 프로듀서가 처음 만들 토픽입니다.',
  'The search leaves out {0}, because it can follow only {1} replicas and voters.':
    '레플리카와 투표 노드를 합쳐 {1}개까지만 탐색할 수 있어 {0}{은/는} 제외했습니다.',
  'One crash can stop transactions, because {0} will have {1}.':
    '{0}{이/가} {1}로 만들어지므로 브로커 한 대만 죽어도 트랜잭션이 멈출 수 있습니다.',
  'The options describe a new cluster. The cluster in this folder is not used.':
    '옵션으로 정의한 새 클러스터의 결과입니다. 이 폴더의 클러스터는 반영하지 않았습니다.',
  'Unknown: the search has found an accident ({1}) of {0} that the simulator did not confirm.':
    '알 수 없음: 탐색에서 {0}의 사고({1})를 찾았지만 시뮬레이터로 확인하지 못했습니다.',
  'A reassignment changes the numbers of {0} when it ends.': '재할당이 끝나면 {0}의 결과가 달라집니다.',
  '{0}, so one more failure can stop a partition. The search needs a working ZooKeeper.':
    '{0}. 장애가 하나만 더 나도 파티션이 멈출 수 있습니다. 탐색하려면 ZooKeeper가 정상이어야 합니다.',
  'The search leaves out slow links, cut-off clients and faults of disks.':
    '네트워크 지연, 클라이언트 단절, 디스크 고장은 탐색에 반영하지 않았습니다.',
  'Unknown: the search cannot rebuild the present faults of {0}.':
    '알 수 없음: {0}의 현재 장애 상태를 탐색에서 재현할 수 없습니다.',
  'The search does not use: {0}': '탐색에 쓰지 않는 설정: {0}',
  'First to stop writes: {0}': '쓰기가 가장 먼저 멈추는 파티션: {0}',
  'Weakest, and meant below: {0}': '가장 취약한 파티션(아래 설명의 대상): {0}',

  'Shortest accident ({0}): {1}.': '가장 짧은 사고({0}): {1}.',
  'An accident ({0}): {1}.': '사고 예({0}): {1}.',
  'Shortest accident: it needs no further failure.': '가장 짧은 사고: 장애가 더 나지 않아도 일어납니다.',
  'An acknowledged record was only in memory, and is gone.': 'ack를 받은 레코드가 메모리에만 있었기 때문에 사라집니다.',
  'broker {0} crashes': '브로커 {0}{이/가} 강제 종료됩니다',
  'brokers {0} crash': '브로커 {0}{이/가} 강제 종료됩니다',
  'broker {0} loses power': '브로커 {0}의 전원이 차단됩니다',
  'brokers {0} lose power': '브로커 {0}의 전원이 차단됩니다',
  'broker {0} dies and loses its disk': '브로커 {0}{이/가} 죽으면서 디스크가 유실됩니다',
  'brokers {0} die and lose their disks': '브로커 {0}{이/가} 죽으면서 디스크가 유실됩니다',
  'the rack of broker {0}': '브로커 {0}{이/가} 있는 랙',
  'the rack of brokers {0}': '브로커 {0}{이/가} 있는 랙',
  'a rack with only voters': '투표 노드만 있는 랙',
  '{0} loses power': '{0}의 전원이 차단됩니다',
  '{0} is cut off from the other racks': '{0}{과/와} 다른 랙 사이의 연결이 끊깁니다',
  'broker {0} freezes': '브로커 {0}{이/가} 멈춥니다',
  'the other brokers': '다른 브로커',
  'broker {0} is cut off from {1}': '브로커 {0}{과/와} {1} 사이의 연결이 끊깁니다',
  '{0} cannot connect to {1}': '{0}에서 {1}{으로/로} 가는 연결이 끊깁니다',
  '{0} s later, {1}': '{0}초 뒤 {1}',
  '{0}, and {1}': '{0}. {1}',
  'broker {0} becomes the controller': '브로커 {0}{이/가} 컨트롤러가 됩니다',
  'broker {0} becomes the leader': '브로커 {0}{이/가} 리더가 됩니다',
  'broker {0} starts again': '브로커 {0}{이/가} 다시 시작합니다',
  'broker {0} wakes up': '브로커 {0}{이/가} 다시 동작합니다',
  'broker {0} returns to the ISR': '브로커 {0}{이/가} ISR에 복귀합니다',
  'a cut link is repaired': '끊겼던 연결이 복구됩니다',
  'a preferred election takes place': '선호 리더 선출이 실행됩니다',
  'the session of broker {0} ends, but no controller is there to notice it':
    '브로커 {0}의 세션이 만료되지만 이를 감지할 컨트롤러가 없습니다',
  'only broker {0} is left in the ISR': 'ISR에 브로커 {0}만 남습니다',
  'only brokers {0} are left in the ISR': 'ISR에 브로커 {0}만 남습니다',
  'a record is acknowledged': '프로듀서가 레코드의 ack를 받습니다',
  'a record is acknowledged before the followers have fetched it':
    '팔로워가 복제하기 전에 프로듀서가 레코드의 ack를 받습니다',
  'the replaced leader, broker {0}, acknowledges a record':
    '이미 교체된 리더인 브로커 {0}{이/가} 레코드에 ack를 보냅니다',
  'No replica has the last acknowledged record any more.':
    '마지막으로 ack를 받은 레코드가 어느 레플리카에도 남지 않습니다.',
  'Broker {0} leads without an acknowledged record, so the others drop it too.':
    'ack를 받은 레코드가 없는 브로커 {0}{이/가} 리더가 되어 나머지 브로커도 그 레코드를 버립니다.',
  'Broker {0} misses the election, so a client that keeps asking it finds no working leader.':
    '브로커 {0}{이/가} 리더 선출 결과를 받지 못해, 이 브로커에만 메타데이터를 묻는 클라이언트는 동작하는 리더를 찾지 못합니다.',
  'The partition has no working leader.': '파티션에 동작하는 리더가 없습니다.',
  'The voters have no majority, so no controller can elect a leader or shrink the ISR.':
    '투표 노드가 과반수에 못 미쳐 리더를 선출할 수도, ISR을 줄일 수도 없습니다.',
  'Only broker {0} is left in the ISR.': 'ISR에 브로커 {0}만 남습니다.',
  'Only brokers {0} are left in the ISR.': 'ISR에 브로커 {0}만 남습니다.',
  '{0} That is below min.insync.replicas, so the leader refuses writes.':
    '{0} min.insync.replicas에 못 미치므로 리더가 쓰기를 거부합니다.',
  '{0} That is below min.insync.replicas, so the high watermark stands still, and consumers get no new record.':
    '{0} min.insync.replicas에 못 미치므로 하이 워터마크가 멈추고, 컨슈머는 새 레코드를 받지 못합니다.',
  'This partition belongs to {0}, so a group cannot commit.':
    '이 파티션은 {0}의 파티션이므로 그룹이 오프셋을 커밋하지 못합니다.',
  'The leader waits for a follower, and reaches no controller to remove it from the ISR.':
    '리더는 팔로워를 계속 기다리지만, 컨트롤러에 연결할 수 없어 그 팔로워를 ISR에서 빼지 못합니다.',

  'Helps most: {0}. {1} Price: {2}.': '가장 효과적인 변경: {0}. {1} 대가: {2}.',
  'The failures ({0}) for a loss rise from {2} to {1}.': '유실에 필요한 장애 횟수({0}): {2} -> {1}.',
  'The failures ({0}) for a stop rise from {2} to {1}.': '쓰기 중단에 필요한 장애 횟수({0}): {2} -> {1}.',
  'The failures ({0}) that stop reads rise from {2} to {1}.': '읽기 중단에 필요한 장애 횟수({0}): {2} -> {1}.',
  'the failures ({0}) for a stop fall from {2} to {1}': '쓰기 중단에 필요한 장애 횟수({0})가 줄어듭니다({2} -> {1})',
  'the failures ({0}) for a loss fall from {2} to {1}': '유실에 필요한 장애 횟수({0})가 줄어듭니다({2} -> {1})',
  'the failures ({0}) that stop reads fall from {2} to {1}':
    '읽기 중단에 필요한 장애 횟수({0})가 줄어듭니다({2} -> {1})',
  'no number of this table gets worse': '이 표에서 나빠지는 수치는 없습니다',
  'The search has found no single change that raises a number.':
    '한 가지만 바꿔서 수치가 나아지는 방법은 찾지 못했습니다.',
  '{0} (for {1})': '{0}(대상: {1})',
  'A producer cannot create a topic now, because {0} needs more running brokers.':
    '{0}만큼의 브로커가 실행 중이지 않아 지금은 프로듀서가 토픽을 만들 수 없습니다.',
  '{0} voters': '투표 노드 {0}대',
  'one more rack': '랙이 하나 더 필요합니다',
  'one more machine': '서버가 한 대 더 필요합니다',
  '{0} more machines': '서버가 {0}대 더 필요합니다',
  'one more broker': '브로커가 한 대 더 필요합니다',
  '{0} more brokers': '브로커가 {0}대 더 필요합니다',
  'repair the cluster first ({0})': '클러스터부터 복구({0})',
  'the replicas need time to catch up': '레플리카가 따라잡을 시간이 필요합니다',
  'each write waits for the slowest replica in the ISR': '쓰기마다 ISR에서 가장 느린 레플리카를 기다립니다',
  'the partition stays offline until a complete replica returns':
    '온전한 레플리카가 돌아올 때까지 파티션이 오프라인입니다',
  'the ELR of Kafka {0} or later, with min.insync.replicas={1}': 'Kafka {0} 이상의 ELR과 min.insync.replicas={1}',
  'replication between more racks': '랙 사이의 복제 트래픽이 늘어납니다',
  '{0} replicas with min.insync.replicas={1}': '레플리카 {0}개와 min.insync.replicas={1}',
  'more disks and more traffic': '디스크와 트래픽이 더 듭니다',
  'each write waits for the disks': '쓰기마다 디스크 기록을 기다립니다',
  'move a voter to a third site': '투표 노드 하나를 세 번째 사이트로 이동',
  'spread the voters evenly': '투표 노드를 고르게 분산',
  'spread the brokers over three racks': '브로커를 랙 3개에 분산',
  '{0}, then reassign all partitions': '{0} 후 모든 파티션 재할당',
  'reassign {0} evenly over the racks': '{0}의 레플리카를 랙마다 고르게 재할당',
  'the moved replicas must be copied': '옮기는 레플리카를 복사해야 합니다',
  'a record can be on fewer replicas': '레코드를 가진 레플리카가 줄어들 수 있습니다',
  'default.replication.factor={0} with min.insync.replicas={1}':
    'default.replication.factor={0} 및 min.insync.replicas={1}',
  'the ELR of Kafka {0} or later': 'Kafka {0} 이상의 ELR',
  'a migration to KRaft': 'KRaft로 마이그레이션해야 합니다',
  '{0} more racks': '랙이 {0}개 더 필요합니다',
  '{0} with the controller role': '컨트롤러를 겸하는 {0}',
  '{0}, plus {1}': '{0}, 그리고 {1}',
  'The search leaves out that {0} failures are enough if they hit ZooKeeper and one broker.':
    'ZooKeeper와 브로커 한 대에 장애가 나면 {0}번으로도 멈추지만, 탐색에는 반영하지 않았습니다.',
  '{0} is not counted, because no transactional write is known.':
    '확인된 트랜잭션 쓰기가 없어 {0} 토픽은 계산에 넣지 않았습니다.',
  'one failure': '장애 한 번',
  '{0} failures ({1})': '장애({1}) {0}번',
  'Nothing to change for {0}, as far as the search has counted.':
    '탐색에 반영한 범위에서는 {0}에 대비해 바꿀 것이 없습니다.',
  'Nothing to change for {0}.': '{0}에 대비해 바꿀 것은 없습니다.',
  '{0} This accident needs {1}.': '{0} 위 사고는 장애가 {1}번 겹쳐야 납니다.',
  'writes can stop': '쓰기가 멈출 수 있습니다',
  'a record can be lost': '레코드가 유실될 수 있습니다',
  'reads can stop': '읽기가 멈출 수 있습니다',
  'one broker': '브로커 1대',
  'two brokers': '브로커 2대',
  'Even without a further failure, {0}.': '장애가 더 나지 않아도 {0}.',
  'Does not survive one broker: {0}.': '브로커 1대만 장애가 나도 {0}.',
  'Does not survive one rack: {0}.': '랙 1개만 장애가 나도 {0}.',
  'Survives one broker, but not one rack: {0}.': '브로커 1대의 장애는 견디지만, 랙 장애가 나면 {0}.',
  'Survives one broker. After two failures, {0}.': '브로커 1대의 장애는 견디지만, 장애가 2번 나면 {0}.',
  'It is unknown whether it survives one broker. The reason is below the table.':
    '브로커 1대의 장애를 견디는지 알 수 없습니다. 이유는 표 아래에 있습니다.',
  'Survives one broker. It is unknown whether it survives one rack.':
    '브로커 1대의 장애는 견딥니다. 랙 장애를 견디는지는 알 수 없습니다.',
  'Survives {0}.': '{0}의 장애를 견딥니다.',
  'Survives {0} or one rack.': '{0} 또는 랙 1개의 장애를 견딥니다.',
  'Survives {0} or one rack. It does not survive both.':
    '{0} 또는 랙 1개의 장애를 견딥니다. 둘이 겹치면 견디지 못합니다.',
  'any stops writes at 1 even in a good layout: a cut-off leader keeps its clients.':
    '구성이 좋아도 any의 쓰기 중단은 1입니다. 단절된 리더에 클라이언트가 남습니다.',
  'The racks {0} and {1} differ only in spelling, but count as two.':
    '랙 {0}{과/와} {1}{은/는} 표기만 다르지만 서로 다른 랙으로 계산합니다.',
  'The rack {0} has no broker, but elections stop if it fails.':
    '랙 {0}에는 브로커가 없지만, 이 랙에 장애가 나면 리더 선출이 멈춥니다.',
  'Warning: {0}': '경고: {0}',
  'Failures ({0}) that stop consumer groups: {1}. Check them with --goal read.':
    '컨슈머 그룹이 멈추는 장애 횟수({0}): {1}. --goal read로 확인하세요.',

  'Brokers {0} here stand for brokers {1} of {2}.': '여기의 브로커 {0}{은/는} {2}의 브로커 {1}에 해당합니다.',
  'Run this in a folder without a cluster, with bash or kafka-lab shell.':
    '클러스터가 없는 폴더에서 bash나 kafka-lab shell로 실행하세요.',
  'The state that the partition has now': '파티션의 현재 상태를 재현합니다',
  'failure {0} of {1}: {2}': '장애 {1}건 중 {0}번째: {2}',
  'failures {0} and {1} of {2}: {3}': '장애 {2}건 중 {0}, {1}번째: {3}',
  'failures {0} to {1} of {2}: {3}': '장애 {2}건 중 {0}~{1}번째: {3}',
  'fetching is slow on {0}': '{0}의 복제가 늦어집니다',
  'a new record (acks={0}) does not reach {1}': '새 레코드(acks={0})가 {1}에 복제되지 않습니다',
  'Failure: {0}': '장애: {0}',
  'Effect: {0}': '결과: {0}',
  'A follower needs a moment to catch up': '팔로워가 따라잡는 데 시간이 조금 걸립니다',
  'A producer writes': '프로듀서가 레코드를 보냅니다',
  'The cluster notices the failure': '클러스터가 장애를 감지합니다',
  'The cluster has time to react, but the write fails': '클러스터가 대응할 시간을 줘도 쓰기가 실패합니다',
  'The cluster has time to react, but the consumer gets no record':
    '클러스터가 대응할 시간을 줘도 컨슈머가 레코드를 받지 못합니다',
  'Everything is repaired, but the record stays lost': '모두 복구해도 레코드는 돌아오지 않습니다',
  'In Kafka, a replica with a new disk may wait for the next election':
    '실제 Kafka에서는 디스크를 교체한 레플리카가 다음 선출 때에야 리더가 되기도 합니다',

  'How many failures does it survive?': '장애를 몇 번까지 견딜까요?',
  'count the failures': '장애 횟수 계산',
  'The fewest that stop writes or lose a record ({1}).':
    '쓰기가 멈추거나 레코드가 유실되는 최소 장애 횟수를 찾습니다({1}).',
  'play the accident': '사고 재생',
  'The search leaves out the time that a starting broker needs to catch up.':
    '시작 중인 브로커가 따라잡는 데 걸리는 시간은 탐색에 반영하지 않습니다.',
} as const;
