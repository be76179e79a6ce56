/** The picture of `kafka-lab web`, `kafka-lab timeline --html` and the site. */
export const pageSentences = {
  empty: '비어 있음',
  // Brokers.
  'Broker {0} at {1} is alive. It leads {2} of the {3} partitions that it has.':
    '브로커 {0}{은/는} 살아 있습니다(주소 {1}). 담당 파티션 {3}개 중 {2}개의 리더입니다.',
  'Broker {0} is {1}, but the cluster has not noticed yet. Clients get no answer from it.':
    '브로커 {0}: {1}. 클러스터가 아직 감지하지 못했습니다. 클라이언트는 응답을 받지 못합니다.',
  '{0} Its session expires in {1} s.': '{0} 세션은 {1}초 뒤에 만료됩니다.',
  'Broker {0} has started. It registers and fetches the records that it missed.':
    '브로커 {0}{이/가} 시작되었습니다. 등록한 뒤 밀린 레코드를 복제합니다.',
  'Broker {0} is {1}. It is still registered, but it leads nothing.':
    '브로커 {0}: {1}. 클러스터에 등록되어 있지만 리더를 맡은 파티션은 없습니다.',
  'Broker {0} is {1}. Its records are on its disk, where clients cannot read them.':
    '브로커 {0}: {1}. 레코드는 디스크에 있지만 클라이언트가 읽을 수 없습니다.',
  '{0} Its process ended itself with an error. Read why: {1}':
    '{0} 프로세스가 오류로 스스로 종료했습니다. 원인 확인: {1}',
  '{0}, noticed in {1} s': '{0}, 감지까지 {1}초',
  'Shut broker {0} down cleanly. Other brokers take over its partitions first ({1}).':
    '브로커 {0}{을/를} 정상 종료합니다. 리더 역할을 먼저 넘깁니다({1}).',
  'Kill broker {0}. The cluster notices later ({1}).':
    '브로커 {0}{을/를} 강제 종료합니다. 클러스터는 나중에야 감지합니다({1}).',
  'Freeze broker {0}, like a long garbage collection ({1}).':
    'GC가 오래 걸릴 때처럼 브로커 {0}{을/를} 일시 정지합니다({1}).',
  'Start broker {0}. It joins and catches up ({1}).':
    '브로커 {0}{을/를} 시작합니다. 클러스터에 참여해 리더를 따라잡습니다({1}).',
  'Resume broker {0} ({1}).': '브로커 {0}{을/를} 재개합니다({1}).',
  'Broker {0} stops fetching, so it falls behind ({1}).': '브로커 {0}{이/가} fetch를 멈추고 뒤처집니다({1}).',
  'End the faults of broker {0} ({1}).': '브로커 {0}의 장애를 해제합니다({1}).',
  'Write a record to {0}, and wait for no answer.': '{0}에 레코드를 쓰고 응답을 기다리지 않습니다.',
  'Write a record to {0}, and wait only for the leader.': '{0}에 레코드를 쓰고 리더만 기다립니다.',
  'Write a record to {0}, and wait for the whole ISR.': '{0}에 레코드를 쓰고 ISR 전체를 기다립니다.',
  repair: '복구',
  stop: '종료',
  kill: '강제 종료',
  'power off': '전원 끄기',
  'Cut the power. Broker {0} loses the records that are only in memory ({1}).':
    '전원을 끕니다. 브로커 {0}의 메모리에만 있던 레코드는 사라집니다({1}).',
  pause: '일시 정지',
  start: '시작',
  resume: '재개',

  // Replicas and partitions.
  'Broker {0} leads {1}. Producers write here, and the followers copy from it.':
    '브로커 {0}{이/가} {1}의 리더입니다. 프로듀서는 여기에 쓰고 팔로워는 여기서 복제합니다.',
  'A follower of {0} in the ISR. It can become the leader without losing committed records.':
    '{0}의 ISR에 있는 팔로워입니다. 커밋된 레코드를 잃지 않고 리더가 될 수 있습니다.',
  'An eligible leader replica of {0}. It left the ISR, but it has every record up to the high watermark.':
    '{0}의 레플리카이며 리더 자격이 있습니다(ELR). ISR에서 빠졌지만 하이 워터마크까지의 레코드를 모두 가지고 있습니다.',
  'A follower of {0} outside the ISR. If it became the leader, acknowledged records could be lost.':
    '{0}의 ISR에 없는 팔로워입니다. 리더가 되면 성공 응답을 받은 레코드가 유실될 수 있습니다.',
  '{0} Its log ends at offset {1}. The high watermark that it knows is {2}.':
    '{0} 로그는 오프셋 {1}에서 끝납니다. 알고 있는 하이 워터마크는 {2}입니다.',
  '{0} is offline: no replica can lead it. Clients can neither write nor read.':
    '{0}{은/는} 오프라인입니다. 리더가 될 수 있는 레플리카가 없습니다. 클라이언트는 쓰지도 읽지도 못합니다.',
  '{0} is offline: its leader {1} is gone. Clients can neither write nor read.':
    '{0}{은/는} 오프라인입니다. 리더인 브로커 {1}{이/가} 없습니다. 클라이언트는 쓰지도 읽지도 못합니다.',
  'Broker {1} leads {0}. {2} of {3} replicas are in the ISR.':
    '브로커 {1}{이/가} {0}의 리더입니다. 레플리카 {3}개 중 {2}개가 ISR에 있습니다.',
  '{0} That is fewer than min.insync.replicas ({1}), so writes with acks=all are refused.':
    '{0} min.insync.replicas({1})보다 적어서 acks=all 쓰기는 거부됩니다.',
  '{0} Acknowledged records lost: {1}.': '{0} 성공 응답 후 유실된 레코드: {1}개.',
  'Brokers and partitions': '브로커와 파티션',
  'log end offset {0}, high watermark {1}': '로그 끝 오프셋 {0}, 하이 워터마크 {1}',
  'group {0} at offset {1}': '그룹 {0}, 오프셋 {1}',
  'the consumer has read up to here': '여기까지 읽음',
  '{0} lost': '{0} 유실',
  '★ still leads': '★ 아직 리더로 동작',
  'cut off': '연결 끊김',
  'no power': '정전',
  'Broker {0} has not heard of the election, so it still acts as the leader of {1}.':
    '브로커 {0}{은/는} 새 리더가 선출된 것을 모른 채 계속 {1}의 리더로 동작합니다.',
  'replicas in their order': '레플리카 목록 순서',
  'leader knows LEO {0}': '리더가 아는 LEO {0}',
  '{0} only in memory': '{0}: 메모리에만 있음',
  '{0} Broker {1} has it only in memory.': '{0} 브로커 {1}에서는 메모리에만 있습니다.',
  'not in ISR, may lead': 'ISR에 없음, 리더 자격 있음',
  'in ISR': 'ISR에 있음',
  follower: '팔로워',
  'not in ISR': 'ISR에 없음',
  'first attempt': '재전송 전 레코드',
  'log differs': '로그 불일치',
  "{0} From offset {1} on, its records are not the leader's, even if they look the same.":
    '{0} 오프셋 {1}부터는 내용이 같아 보여도 리더의 레코드와 다른 레코드입니다.',
  '{0} behind': '{0} 뒤처짐',
  '{0} It lacks {1} of the leader.': '{0} 리더보다 {1} 뒤처져 있습니다.',
  'truncated at offset {0}': '오프셋 {0}부터 잘라 냄',
  'The ISR is smaller than min.insync.replicas ({0}), so writes with acks=all are refused.':
    'ISR이 min.insync.replicas({0})보다 작아서 acks=all 쓰기는 거부됩니다.',
  'Acknowledged, but on only one replica: {0} on {1}.': '성공 응답을 받은 {0}{이/가} {1}의 레플리카에만 있습니다.',
  'Acknowledged{0}, but missing on the leader.': '성공 응답을 받았지만{0} 리더에 없습니다.',
  'Acknowledged{0}, but missing on every possible leader.':
    '성공 응답을 받았지만{0} 리더가 될 수 있는 어느 레플리카에도 없습니다.',
  '{0}, which lacked the record': '{0}(이 브로커에는 레코드가 없었음)',
  'broker {0} became the leader without the record': '이 레코드가 없는 브로커 {0}{이/가} 리더가 됨',
  '{0} Cause: {1}.': '{0} 원인: {1}.',
  '{0} Find the cause with kafka-lab ledger.': '{0} 원인은 kafka-lab ledger로 확인하세요.',

  slow: '느림',
  'catching up': '따라잡는 중',
  'link cut': '링크 끊김',
  'slow link': '링크 느림',
  'disk failed': '디스크 고장',
  'disk full': '디스크 가득 참',
  'leaves the ISR in {0} s': '{0}초 뒤 ISR에서 빠짐',
  'high watermark {0}': '하이 워터마크 {0}',
  'consumers read up to here': '컨슈머는 여기까지 읽음',
  'Up and down move between the lanes. Enter moves through their records.':
    '위아래 화살표 키로 레플리카 사이를 이동합니다. Enter를 누르면 레코드를 차례로 봅니다.',
  'This marker ends a transaction ({0}). It takes an offset, but consumers do not get it.':
    '트랜잭션의 끝을 나타내는 마커입니다({0}). 오프셋을 차지하지만 컨슈머에는 전달되지 않습니다.',

  // The steps of a command.
  Replay: '다시 보기',
  Details: '상세',
  'The key {0} now goes to {1}, but its older records stay in {2}.':
    '키 {0}{은/는} 이제 {1}에 들어가지만, 이전 레코드는 {2}에 그대로 남습니다.',
  'The key chooses the partition: {0}': '키가 파티션을 정합니다: {0}',
  'This write takes the same steps.': '이번 쓰기도 같은 단계를 거칩니다.',
  'The next writes take the same steps.': '이어지는 쓰기도 같은 단계를 거칩니다.',
  'The producer, and the answer to its last write.': '프로듀서와 마지막 쓰기의 응답입니다.',
  'The group {0} commits offset {1}. Its next read begins there.':
    '그룹 {0}{이/가} 오프셋 {1}{을/를} 커밋합니다. 다음에는 여기부터 읽습니다.',
  '{0} No acknowledged record is lost.': '{0} 성공 응답을 받은 레코드는 모두 새 리더에 있습니다.',
  'With acks=all, the producer waits until broker {0} leaves the ISR.':
    'acks=all이므로 프로듀서는 브로커 {0}{이/가} ISR에서 빠질 때까지 기다립니다.',
  'Acknowledged (acks=1), but the high watermark waits for {0}.':
    '성공 응답은 받았지만(acks=1) 하이 워터마크는 {0}{을/를} 기다립니다.',
  '{0} has no leader: broker {1} runs, but is not in the ISR.':
    '{0}에 리더가 없습니다. 브로커 {1}{은/는} 실행 중이지만 ISR에 없습니다.',
  '{0}. A write with acks=all needs {1} or more replicas in sync.':
    '{0}. acks=all 쓰기에는 동기화된 레플리카가 {1}개 이상 필요합니다.',
  'offset {0}': '오프셋 {0}',
  'offsets {0} to {1}': '오프셋 {0}~{1}',
  'The leader, broker {0}, writes {1} at {2} ({3}).': '리더인 브로커 {0}{이/가} {2}에 씁니다({3}): {1}',
  'Broker {0} fetches from offset {1}: nothing new. So the leader learns where its log ends.':
    '브로커 {0}{이/가} 오프셋 {1}부터 fetch합니다. 새 레코드는 없지만 리더는 어디까지 복제됐는지 알게 됩니다.',
  'Broker {0} fetches again: nothing new. It learns the high watermark {1}.':
    '브로커 {0}{이/가} 다시 fetch합니다. 새 레코드는 없고 하이 워터마크 {1}{을/를} 전달받습니다.',
  'Broker {0} is elected. The producer got no acknowledgement, so it sends its write again.':
    '브로커 {0}{이/가} 리더로 선출됩니다. 성공 응답을 못 받은 프로듀서는 레코드를 다시 보냅니다.',
  'The follower on broker {0} fetches {1} from the leader.':
    '팔로워인 브로커 {0}{이/가} 리더에서 {1}{을/를} 가져옵니다.',
  'The whole ISR has {0}, so the high watermark moves to {1}. Committed.':
    'ISR 전체에 {0}{이/가} 복제되어 하이 워터마크가 {1}{으로/로} 올라갑니다. 커밋되었습니다.',
  'The producer gets its acknowledgement, because the whole ISR has the write (acks=all).':
    'ISR 전체에 복제되었으므로 프로듀서가 성공 응답을 받습니다(acks=all).',
  'Broker {0} truncates its log at offset {1}, and removes {2}.':
    '브로커 {0}{이/가} 오프셋 {1}부터 로그를 잘라 냅니다(삭제: {2}).',
  'Broker {0} is elected.': '브로커 {0}{이/가} 리더로 선출됩니다.',
  'An unclean election makes broker {0} the leader.': '언클린 선출로 브로커 {0}{이/가} 리더가 됩니다.',
  'The high watermark moves to {0}.': '하이 워터마크가 {0}{으로/로} 올라갑니다.',
  'Broker {0} has lost power. Its disk ends at offset {1}, so it loses {2}.':
    '브로커 {0}의 전원이 꺼져, 디스크에 기록되지 않은 오프셋 {1}부터 사라집니다: {2}',
  'The power failure has removed the records that were only in the memory of {0}.':
    '정전으로 {0}의 메모리에만 있던 레코드가 사라졌습니다.',
  'Broker {0} believes that it still leads, and writes {1} at {2} ({3}).':
    '브로커 {0}{은/는} 자신이 아직 리더인 줄 알고 {2}에 기록합니다({3}): {1}',
  'Broker {0} acknowledges the write (acks=1), but the new leader does not have it.':
    '브로커 {0}{이/가} 성공 응답을 보내지만(acks=1), 새 리더에는 이 레코드가 없습니다.',
  "Broker {0} has replaced the end of its log with the leader's records.":
    '브로커 {0}{이/가} 로그의 끝부분을 리더의 레코드로 바꿨습니다.',
  'Broker {0} is the new leader. The producer has written to it, and has its acknowledgement.':
    '브로커 {0}{이/가} 새 리더입니다. 프로듀서는 새 리더에 쓰고 성공 응답을 받았습니다.',
  'With acks=all, the acknowledgement came only after broker {0} had left the ISR.':
    'acks=all이므로 브로커 {0}{이/가} ISR에서 빠진 뒤에야 성공 응답이 왔습니다.',
  'The cluster has not noticed yet. Press "+10 s" to let time pass.':
    '클러스터가 아직 감지하지 못했습니다. "+10 s"를 눌러 시간을 진행하세요.',
  'The producer gets its acknowledgement at once. The leader waits for no follower (acks=1).':
    '프로듀서가 바로 성공 응답을 받습니다. 리더는 팔로워를 기다리지 않습니다(acks=1).',
  'The leader refuses a write with acks=all. It needs {0} replicas in the ISR, but has {1}.':
    '리더가 acks=all 쓰기를 거부합니다. ISR에 레플리카 {0}개가 필요한데 {1}개뿐입니다.',
  'The leader refuses a write: {0}.': '리더가 쓰기를 거부합니다: {0}.',
  'Brokers {0} leave the ISR. The ISR is now {1}.': '브로커 {0}{이/가} ISR에서 빠집니다. 현재 ISR: {1}',
  'Broker {0} no longer leads, and no other replica may take over. The partition is offline.':
    '브로커 {0}{이/가} 리더에서 물러났고 이어받을 수 있는 레플리카가 없습니다. 파티션은 오프라인입니다.',
  'Broker {0} leaves the ISR. The ISR is now {1}.': '브로커 {0}{이/가} ISR에서 빠집니다. 현재 ISR: {1}',
  'Broker {0} has caught up, and joins the ISR. The ISR is now {1}.':
    '브로커 {0}{이/가} 리더를 따라잡아 ISR에 들어갑니다. 현재 ISR: {1}',
  '{0} Likewise in one other partition.': '{0} 다른 파티션 하나도 마찬가지입니다.',
  '{0} Likewise in {1} other partitions.': '{0} 다른 파티션 {1}개도 마찬가지입니다.',
  'Broker {0} is back in the ISR. It is the first replica of {1}, but broker {2} still leads.':
    '브로커 {0}{이/가} ISR에 돌아왔습니다. {1}의 첫 번째 레플리카이지만, 리더는 여전히 브로커 {2}입니다.',
  '{0} has a leader again: broker {1}. The others in the ISR have copied its log.':
    '브로커 {1}{이/가} {0}의 새 리더입니다. ISR의 다른 레플리카는 이 리더의 로그를 복제했습니다.',
  'has an outdated ISR': '컨트롤러의 ISR을 모름',
  elected: '선출됨',
  truncates: '잘라 냄',
  acknowledged: '성공 응답',
  'One step back': '한 단계 뒤로',
  'One step forward': '한 단계 앞으로',
  skip: '건너뛰기',

  // Records.
  'Record {0}, acknowledged: {1}': '레코드 {0}, 성공 응답 받음: {1}',
  'Record {0}, not acknowledged: {1}': '레코드 {0}, 성공 응답 못 받음: {1}',
  '{0} It is on {1}.': '{0} 위치: {1}.',
  'It is committed, so consumers can read it.': '커밋되어 컨슈머가 읽을 수 있습니다.',
  'It is not committed yet, so consumers do not see it.': '아직 커밋되지 않아 컨슈머에 보이지 않습니다.',
  'It is gone. Its producer got no acknowledgement.': '사라진 레코드입니다. 프로듀서는 성공 응답을 받지 못했습니다.',
  'It is LOST, although its producer got an acknowledgement.': '프로듀서가 성공 응답을 받았는데도 유실되었습니다.',
  'It was deleted by retention, or by kafka-delete-records.': '보존 정책이나 kafka-delete-records로 삭제되었습니다.',
  'It is gone, because a later record has the same key.': '같은 키의 새 레코드가 있어서 삭제되었습니다.',
  '1 copy': '사본 1개',
  '{0} copies': '사본 {0}개',
  '{0}: {1}, {2}': '{0}: {1}, {2}',
  'Its transaction was aborted.': '트랜잭션이 중단되었습니다.',

  // The head of the page.
  'Cluster {0}. kafka-lab simulates Kafka {1}.': '클러스터 {0}. kafka-lab이 Kafka {1}{을/를} 시뮬레이션합니다.',
  'kafka-lab web has ended': 'kafka-lab web이 종료됨',
  'Move the clock of the cluster by {0} s ({1}).': '클러스터의 시계를 {0}초 진행합니다({1}).',
  Step: '한 단계',
  'Let one follower fetch once ({0}).': '팔로워 하나가 한 번 복제합니다({0}).',
  Elect: '선출',
  'Make the first replica of each partition its leader again (kafka-leader-election, preferred).':
    '파티션마다 첫 번째 레플리카를 다시 리더로 만듭니다(kafka-leader-election, preferred).',
  Undo: '되돌리기',
  'Undo the last command that changed the cluster ({0}).': '클러스터를 바꾼 마지막 명령을 되돌립니다({0}).',
  'The time of the cluster. It follows the wall clock.': '클러스터의 시각입니다. 실제 시계를 따릅니다.',
  'The time of the cluster. It stands still until a command or a button moves it.':
    '클러스터의 시각입니다. 명령이나 버튼으로 진행할 때까지 멈춰 있습니다.',
  'The time of the cluster at the moment that is shown.': '표시 중인 시점의 클러스터 시각입니다.',
  'stands still': '멈춰 있음',
  'broker {0} unavailable': '브로커 {0} 사용 불가',
  'controller {0} unavailable': '컨트롤러 {0} 사용 불가',
  'offline: {0}': '오프라인: {0}',
  'under-replicated: {0}': '복제 부족: {0}',
  'no controller': '컨트롤러 없음',
  'broker {0} unreachable': '브로커 {0} 접속 불가',
  'internal topics: {0}': '내부 토픽: {0}',
  'a fault is active': '장애 주입 중',
  'Problems of the cluster': '클러스터의 문제',
  'all is well': '문제없음',
  'Colours: {0}. Next: {1}.': '색: {0}. 다음: {1}.',
  auto: '자동',
  light: '밝게',
  dark: '어둡게',

  // Beside the brokers.
  Brokers: '브로커',
  'Details of the cluster': '클러스터 상세 정보',
  'Alerts and log lines': '알람과 로그',
  alert: '알람',
  'no alert': '정상',
  Controllers: '컨트롤러',
  'With ZooKeeper one of the brokers is the controller. It elects the leaders of partitions.':
    'ZooKeeper 모드에서는 브로커 하나가 컨트롤러가 되어 파티션의 리더를 선출합니다.',
  '{0}, epoch {1}': '{0}, 에포크 {1}',
  'Controller {0} is active. It decides who leads each partition and writes it into the metadata log.':
    '컨트롤러 {0}{이/가} 활성 상태입니다. 파티션의 리더를 정해 메타데이터 로그에 씁니다.',
  'Controller {0} is a voter. It copies the metadata log.':
    '컨트롤러 {0}{은/는} 투표 노드입니다. 메타데이터 로그를 복제합니다.',
  'Controller {0} is an observer. It copies the metadata log.':
    '컨트롤러 {0}{은/는} 옵저버입니다. 메타데이터 로그를 복제합니다.',
  'Controller {0} is {1}.': '컨트롤러 {0}: {1}.',
  active: '활성',
  voter: '투표 노드',
  observer: '옵저버',
  'Consumer groups': '컨슈머 그룹',
  'Group {0} is {1} and has {2}. Its coordinator is broker {3}.': '그룹 {0}: {1}, {2}. 코디네이터는 브로커 {3}입니다.',
  'Group {0} has no coordinator, because {1} has no working leader.':
    '그룹 {0}에 코디네이터가 없습니다. {1}에 정상 동작하는 리더가 없습니다.',
  '{0} It continues at {1}.': '{0} 이어서 읽을 위치: {1}.',
  'offset {0} of {1}': '{1}의 오프셋 {0}',
  'no committed offset': '커밋한 오프셋 없음',
  'lag {0}': 'Lag {0}',
  'lag unknown': 'Lag 알 수 없음',
  '{0}, no committed offset in {1}': '{0}, {1}에는 커밋한 오프셋 없음',
  'This consumer commits no offset, so Kafka does not remember how far it has read.':
    '이 컨슈머는 오프셋을 커밋하지 않으므로 Kafka는 어디까지 읽었는지 기억하지 않습니다.',
  'Group {0} has committed offset {1}, and continues there. Its lag is {2}.':
    '그룹 {0}{이/가} 오프셋 {1}{을/를} 커밋했고 여기부터 이어서 읽습니다. Lag은 {2}입니다.',
  'ZooKeeper knows which brokers are alive, which one is the controller, and which one leads each partition.':
    'ZooKeeper에는 살아 있는 브로커, 컨트롤러, 파티션별 리더가 기록됩니다.',
  'Metadata log': '메타데이터 로그',
  'The controllers write every decision into this log, and the brokers read it (__cluster_metadata).':
    '컨트롤러가 모든 결정을 이 로그에 쓰고 브로커가 읽습니다(__cluster_metadata).',
  'Record {0} of the metadata log, {1}: {2}': '메타데이터 로그의 레코드 {0}, {1}: {2}',
  'What happened': '이벤트',
  'and {0} more': '그 밖에 {0}건',
  'not committed': '커밋 안 됨',
  'disk lost': '디스크 유실',
  'A truncation, a power failure or a lost disk has removed the record from this replica.':
    '로그 잘림, 정전 또는 디스크 유실로 이 레플리카에서 사라진 레코드입니다.',
  'only in memory': '메모리에만 있음',
  'The record is in the page cache, and not on the disk yet. A power failure removes it.':
    '페이지 캐시에만 있고 아직 디스크에는 없는 레코드입니다. 정전되면 사라집니다.',
  'not acknowledged': '성공 응답 못 받음',
  'a group': '그룹',
  offset: '오프셋',
  'A committed record is below the high watermark, so consumers can read it. It may still be on only one replica.':
    '커밋된 레코드는 하이 워터마크 앞에 있어 컨슈머가 읽을 수 있습니다. 그래도 레플리카 하나에만 있을 수 있습니다.',
  'The record is above the high watermark, so consumers do not see it.':
    '하이 워터마크 이후의 레코드라서 컨슈머에 보이지 않습니다.',
  'The producer got an acknowledgement, but the record is lost.':
    '프로듀서는 성공 응답을 받았지만 레코드가 유실되었습니다.',
  'Outlined: the producer got no acknowledgement, or did not ask for one (acks=0).':
    '테두리: 프로듀서가 성공 응답을 받지 못했거나 요청하지 않았습니다(acks=0).',
  'The high watermark: consumers can read up to here.': '하이 워터마크입니다. 컨슈머는 여기까지 읽을 수 있습니다.',

  // The foot of the page.
  'Loading the cluster...': '클러스터를 불러오는 중...',
  'There is no cluster here. Create one with kafka-lab init. It then appears here.':
    '클러스터가 없습니다. kafka-lab init으로 만들면 여기에 나타납니다.',
  "A drill is running. The picture would show the cause, so it is closed. Find the cause with Kafka's tools.":
    '훈련이 진행 중입니다. 원인이 드러나지 않도록 그림을 표시하지 않습니다. Kafka 도구로 원인을 찾으세요.',
  'and {0} more partitions with fewer problems (see them with kafka-topics --describe)':
    '문제가 덜한 파티션 {0}개 더 있음(kafka-topics --describe로 확인)',
  'No topics yet. Create one:': '아직 토픽이 없습니다. 이렇게 만드세요:',
  'and {0} more partitions with fewer problems (choose with --topic)':
    '문제가 덜한 파티션 {0}개 더 있음(--topic으로 선택)',
  'Nothing visible happened': '표시할 이벤트 없음',
  '{0} Last: {1}, {2}.': '{0} 최근: {1}, {2}.',
  'Hide the command': '명령 숨기기',
  Pause: '일시 정지',
  Play: '재생',
  Moment: '시점',
  '● live': '● 실시간',
  'the end': '끝',
  'back to live': '실시간으로',
  'to the end': '끝으로',

  // Refusals of the web server.
  'This page is read-only.': '읽기 전용 페이지입니다.',
  'The request is not a valid action.': '올바른 동작 요청이 아닙니다.',
  'This address has no page. Open the address that kafka-lab web printed.':
    '이 주소에는 페이지가 없습니다. kafka-lab web이 출력한 주소를 여세요.',
  'This address has no valid token. Open the address that kafka-lab web printed.':
    '이 주소에는 유효한 토큰이 없습니다. kafka-lab web이 출력한 주소를 여세요.',
  'This server answers only for 127.0.0.1 and localhost.':
    '이 서버에는 127.0.0.1이나 localhost로만 접속할 수 있습니다.',
  'This server refuses requests from other web pages.': '다른 웹 페이지에서 보낸 요청은 거부합니다.',
  'The shortest way to lose a record of {0}. It plays on a separate cluster.':
    '{0}에서 레코드가 유실되는 가장 짧은 사고를 별도 클러스터에서 재생합니다.',
  'The picture is closed during practice, because it would show the answers.':
    '연습 중에는 답이 드러나지 않도록 그림을 표시하지 않습니다.',
  'The picture is closed in this lab, because a real cluster has none.':
    '실제 클러스터에는 그림이 없으므로 이 실습에서는 그림을 닫아 둡니다.',
  '{0} One other partition changes too.': '{0} 다른 파티션 하나에도 변화가 있습니다.',
  '{0} {1} other partitions change too.': '{0} 다른 파티션 {1}개에도 변화가 있습니다.',
} as const;
