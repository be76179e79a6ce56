/** What `kafka-lab rehearse` prints. */
export const rehearsalSentences = {
  'a dead broker stays in the ISR': 'ISR에 죽은 브로커가 남음',
  'A simulated restart takes up to {0}. If your real brokers restart more slowly, the interruptions are longer.':
    '시뮬레이션에서는 재시작에 최대 {0}{이/가} 걸립니다. 실제 재시작이 더 오래 걸리면 중단도 그만큼 길어집니다.',
  'all brokers of this rack die': '이 랙의 모든 브로커가 죽습니다',
  'No running broker is in the rack {0}. The racks are: {1}': '랙 {0}에는 실행 중인 브로커가 없습니다. 랙 목록: {1}',
  'Broker {0} has the only in-sync replica of {1}. Records can be lost with its disk.':
    '브로커 {0}에만 동기화된 레플리카가 있는 파티션: {1}. 디스크까지 잃으면 레코드가 유실될 수 있습니다.',
  'Brokers {0} have the only in-sync replicas of {1}. Records can be lost with their disks.':
    '브로커 {0}에만 동기화된 레플리카가 있는 파티션: {1}. 디스크까지 잃으면 레코드가 유실될 수 있습니다.',
  Topic: '토픽',
  'Partition ids': '파티션 번호',
  'Without a leader': '리더 없는 시간',
  'Next leader': '다음 리더',
  'Below min.insync.replicas': 'min ISR 미달',
  'until a broker returns': '브로커가 돌아올 때까지',
  '1 line': '1줄',
  '{0} lines': '{0}줄',
  'unclean election: records may be lost': '언클린 선출: 레코드 유실 가능',
  'under min ISR for {0}': '{0} 동안 min ISR 미달',
  'The restarts begin after {0}, when the throttled replicas have caught up':
    '{0} 뒤, 스로틀이 걸린 레플리카가 모두 따라잡으면 재시작합니다',
  'The restarts begin after {0}, with {1} in sync again. An earlier stop can interrupt more partitions.':
    '{0} 뒤, {1}{이/가} 다시 동기화된 상태에서 재시작합니다. 더 일찍 멈추면 더 많은 파티션이 중단될 수 있습니다.',
  'The restarts begin after {0}, when the cluster has settled. An earlier stop can interrupt more partitions.':
    '{0} 뒤, 클러스터가 안정되면 재시작합니다. 더 일찍 멈추면 더 많은 파티션이 중단될 수 있습니다.',
  'In sync again after {0}: {1}. An earlier stop can interrupt more partitions. The restarts begin after {2}.':
    '{0} 뒤에 {1}{이/가} 다시 동기화됩니다. 더 일찍 멈추면 더 많은 파티션이 중단될 수 있습니다. 재시작은 {2} 뒤에 시작합니다.',
  'A start fails now, because {0}.': '지금은 시작할 수 없습니다. 이유: {0}',
  'Some replicas are on paused brokers. Before the rolling restart, run: {0}':
    '일부 레플리카가 멈춘 브로커에 있습니다. 롤링 재시작 전에 실행할 명령: {0}',
  'The rehearsal waits {0} for these brokers to catch up after a start: {1}. You must wait for full ISRs too.':
    '리허설이 시작 후 따라잡도록 {0} 동안 기다리는 브로커: {1}. 실제 작업에서도 ISR이 모두 복구될 때까지 기다리세요.',
  'At {0}/s the reassignment takes about {1}. That includes a wait of {2}, because {3}':
    '{0}/s로 재할당하면 약 {1} 걸립니다. 그중 {2}{은/는} 대기 시간입니다. 이유: {3}',
  'two replicas in one rack, while another has none': '레플리카가 없는 랙이 있는데 한 랙에 둘이 배치됨',
  'A voter is away, so each of these brokers loses the KRaft quorum when it restarts: {0}. Bring {1} back first.':
    '투표 노드가 빠져 있어 재시작하면 KRaft 쿼럼이 깨지는 브로커: {0}. {1}{을/를} 먼저 복구하세요.',
  'Some replicas are on brokers that are down. Brokers to start before the rolling restart: {0}':
    '일부 레플리카가 죽은 브로커에 있습니다. 롤링 재시작 전에 시작할 브로커: {0}',
  'Writes to any topic can use up such a low throttle, and then the reassignment never ends. Use a higher one':
    '스로틀이 너무 낮아 다른 토픽의 쓰기만으로도 소진될 수 있고, 그러면 재할당이 끝나지 않습니다. 값을 높이세요',
  'If the real partitions have data, import the cluster again and add the output of kafka-log-dirs --describe':
    '실제 파티션에 데이터가 있다면 kafka-log-dirs --describe 출력을 넣어 클러스터를 다시 가져오세요',
  'Add --throttle BYTES_PER_SECOND to see how long it takes':
    '걸리는 시간을 보려면 --throttle에 초당 바이트 수를 지정하세요',
  'At {0}/s the reassignment takes about {1}. Broker {2} needs the most time. New records make it longer':
    '{0}/s로 재할당하면 약 {1} 걸립니다(병목: 브로커 {2}). 새 레코드가 들어오면 더 오래 걸립니다',
  stuck: '멈춤',
  'stuck until broker {0} is in sync': '브로커 {0}{이/가} 동기화될 때까지 멈춤',
  'fewer replicas than min.insync.replicas': '레플리카 수가 min.insync.replicas보다 적음',
  'in fewer racks than before': '전보다 적은 랙(rack)에 배치됨',
  Sends: '송신',
  Receives: '수신',
  'To copy': '복사량',
  'No controller is active, so a restarted broker cannot return. See: {0}':
    '활성 컨트롤러가 없어 재시작한 브로커가 복귀할 수 없습니다. 확인: {0}',
  'The plan was not tested, because a node does not answer (see kafka-lab status): {0}':
    '응답하지 않는 노드가 있어 계획을 검증하지 못했습니다(kafka-lab status 참고): {0}',
  'No broker is running. Start one: {0}': '실행 중인 브로커가 없습니다. 시작하기: {0}',
  ' (save the file as UTF-8 without a byte order mark)': ' (BOM 없는 UTF-8로 저장하세요)',
  'kafka-reassign-partitions refuses {0}{1}: {2}': 'kafka-reassign-partitions가 {0}{을/를} 거부합니다{1}: {2}',
  'After each start, the rehearsal waits {0} for the broker to catch up. You must wait for full ISRs too.':
    '리허설은 브로커를 시작할 때마다 따라잡도록 {0} 동안 기다립니다. 실제 작업에서도 ISR이 모두 복구될 때까지 기다리세요.',
  'All log directories of broker {0} are cordoned. Since 4.3.2, Kafka refuses a plan that names it.':
    '브로커 {0}의 로그 디렉터리가 모두 cordon 상태입니다. Kafka 4.3.2부터는 이 브로커가 들어 있는 계획을 거부합니다.',
  'In the simulation, {0}.': '시뮬레이션 결과: {0}.',
  'In the simulation, {0}, but there is a problem.': '시뮬레이션 결과: {0}. 하지만 문제가 있습니다.',
  'In the simulation: {0}': '시뮬레이션 결과: {0}',
  'Also: {0}.': '그 밖에: {0}.',
  'while broker {0} was down': '브로커 {0}{이/가} 죽어 있는 동안',
  'while brokers {0} were down': '브로커 {0}{이/가} 모두 죽어 있는 동안',
  'during the restart of {0}': '{0} 재시작 중에',
  'from the restart of {0} on': '{0} 재시작 이후 계속',
  'for {0}': '{0} 동안',
  'for up to {0}': '최대 {0} 동안',
  '{0} during the restart of {1}': '{1} 재시작 중 {0}',
  'no controller could elect a leader or change an ISR {0}': '{0} 리더를 선출하거나 ISR을 바꿀 컨트롤러가 없었습니다',
  'no partition went offline or under min ISR {0}': '{0} 새로 오프라인이나 min ISR 미달이 된 파티션은 없었습니다',
  '{0} did not return to every ISR after the restart': '{0}{이/가} 재시작 후에도 일부 ISR에 복귀하지 못했습니다',
  '{0} lost {1} after an acknowledgement': '{0}에서 이미 ack를 보낸 {1}{이/가} 유실되었습니다',
  '{0} had no leader {1}': '{1} {0}에 리더가 없었습니다',
  '{0} had an unclean election, which can lose records': '{0}에서 레코드가 유실될 수 있는 언클린 선출이 일어났습니다',
  '{0} refused writes with acks=all {1}': '{1} {0}에서 acks=all 쓰기가 거부되었습니다',
  '{0} confirmed no write with acks=all {1}': '{1} {0}에서 acks=all 쓰기가 완료되지 않았습니다',
  '{0} confirmed no write with acks=all {1}, which is longer than a producer retries':
    '{1} {0}에서 acks=all 쓰기가 완료되지 않았습니다. 프로듀서의 재시도 시간보다 깁니다',
  '{0} refused a write with acks=all when broker {1} was its leader: {2}':
    '브로커 {1}{이/가} 리더일 때 {0}에서 acks=all 쓰기가 거부되었습니다: {2}',
  'producers give up after {0}': '프로듀서가 {0} 뒤 포기',
  'the reassignment of {0} did not complete': '{0}의 재할당이 완료되지 않았습니다',
  '{0} refused writes with acks=all while new replicas were copying':
    '새 레플리카가 복사하는 동안 {0}에서 acks=all 쓰기가 거부되었습니다',
  'the plan left {0} less protected': '재할당 뒤 {0}{이/가} 장애에 더 취약해졌습니다',
  'the plan completed: {0}, {1} to copy': '계획이 완료되었습니다({0}, 복사할 데이터 {1})',
  'the plan completed without writes: {0}, {1} to copy':
    '쓰기가 없는 상태에서 계획이 완료되었습니다({0}, 복사할 데이터 {1})',
  'under min ISR meanwhile': '복사 중 min ISR 미달',
  'Lagging brokers should restart earlier. Try: {0}': '뒤처진 브로커를 먼저 재시작하는 편이 좋습니다. 순서 찾기: {0}',
  'This result applies only after the reassignment has finished.': '이 결과는 재할당이 끝난 뒤에만 유효합니다.',
  'The rehearsal ran on {0}.': '리허설 대상: {0}',
  'The rehearsal ran on the cluster in {0}': '리허설 대상 클러스터의 위치: {0}',
  'This cluster was imported {0}, and commands have changed it since.':
    '{0}에 가져온 클러스터이며, 그 뒤 명령으로 변경되었습니다.',
  'This cluster was imported {0}, and no command has changed it since.':
    '{0}에 가져온 클러스터이며, 그 뒤 변경한 명령은 없습니다.',
  'by an earlier release': '이전 버전',
  'less than an hour ago': '1시간 이내',
  '{0} days ago': '{0}일 전',
  'Assumed: {0}.': '가정한 정보: {0}.',
  'Load and clients are not simulated.': '부하와 클라이언트는 시뮬레이션하지 않습니다.',
  '--require does not work on an imported cluster, because a simulation cannot vouch for the real one':
    '시뮬레이션으로는 실제 클러스터를 보증할 수 없으므로, 가져온 클러스터에는 --require를 쓸 수 없습니다',
} as const;
