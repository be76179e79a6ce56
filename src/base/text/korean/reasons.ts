/** Why a change has happened. Each sentence fits a row of 78 columns. */
export const reasonTexts = {
  'Brokers {0}': '브로커 {0}',
  'Why broker {0} is the leader': '브로커 {0}{이/가} 리더인 이유',
  '{0} has left the ISR.': '{0}{이/가} ISR에서 빠졌습니다.',
  '{0} have left the ISR.': '{0}{이/가} ISR에서 빠졌습니다.',
  '{0}: the high watermark has moved to offset {1}.': '{0}: 하이 워터마크가 오프셋 {1}{으로/로} 올라갔습니다.',

  // A new leader.
  'Broker {0} was the only replica.': '브로커 {0}{이/가} 유일한 레플리카였습니다.',
  'Broker {0} was the first of the replicas {1} when the partition was created.':
    '파티션을 만들 때 레플리카 목록 {1}의 첫 브로커가 {0}번이었습니다.',
  'Broker {0} was the first of the replicas {1} that was online.':
    '레플리카 목록 {1}의 첫 온라인 브로커가 {0}번이었습니다.',
  'Broker {0} was the preferred leader (first of the replicas {1}) and in sync.':
    '브로커 {0}{은/는} 선호 리더(레플리카 목록 {1}의 첫 번째)이고 ISR에 있었습니다.',
  'Broker {0} was the first of the replicas {1} that was online and in the ISR.':
    '레플리카 목록 {1}에서 ISR에 있는 첫 온라인 브로커가 {0}번이었습니다.',
  'Broker {0} was the first of the replicas {1} that was online and in the ELR.':
    '레플리카 목록 {1}에서 ELR에 있는 첫 온라인 브로커가 {0}번이었습니다.',
  '{0} came before it, but was not in the {1}.': '{0}{은/는} 순서가 더 앞이지만 {1}에 없었습니다.',
  '{0} came before it, but were not in the {1}.': '{0}{은/는} 순서가 더 앞이지만 {1}에 없었습니다.',
  'The order of Replicas counts, not that of Isr ({0}).': 'Isr의 순서({0})가 아니라 Replicas의 순서를 따릅니다.',
  'The ISR was empty, and eligible replicas (ELR) have every committed record.':
    'ISR은 비어 있었고, ELR의 레플리카에는 커밋된 레코드가 모두 있습니다.',
  'The ISR and the ELR were empty, and broker {0} was the last known leader.':
    'ISR과 ELR이 모두 비어 있었고, 브로커 {0}{이/가} 마지막 리더였습니다.',
  '{0} came before it, but the last known leader goes first.':
    '{0}{은/는} 순서가 더 앞이지만 마지막 리더가 우선합니다.',
  'It may have lost records in its failure, so the election was unclean.':
    '장애로 레코드를 잃었을 수 있으므로 언클린 선출입니다.',
  'Broker {0} won as the first online replica of {1}, not by the longest log.':
    '로그 길이와 상관없이 목록 {1}의 첫 온라인 브로커인 {0}번이 선출됐습니다.',
  'No in-sync replica was online, and unclean.leader.election.enable was true.':
    'ISR에 온라인 레플리카가 없었고 unclean.leader.election.enable이 true였습니다.',
  'No in-sync replica was online, and an unclean election was requested.':
    'ISR에 온라인 레플리카가 없는 상태에서 언클린 선출 요청을 받았습니다.',
  'The controller had not noticed yet that broker {0} was down too.':
    '컨트롤러는 브로커 {0}도 멈췄다는 것을 아직 몰랐습니다.',

  // The timers of elections.
  'The controller checks every {0} ({1}).': '컨트롤러가 {0}마다 확인합니다({1}).',
  'An unclean election runs every {0} ({1}).': '언클린 선출은 {0}마다 실행됩니다({1}).',
  'A new controller checks the leaders a few seconds after its election.':
    '새 컨트롤러는 선출되고 몇 초 뒤에 리더를 확인합니다.',

  // The ISR and the ELR.
  '{0} had shut down.': '{0}{이/가} 정상 종료했습니다.',
  'The controller no longer saw {0} in the cluster.': '{0}{이/가} 클러스터에 더 이상 등록되어 있지 않았습니다.',
  '{0} had restarted, and had to catch up again.': '{0}{이/가} 재시작해서 리더를 다시 따라잡아야 했습니다.',
  "The replica's log directory on {0} had failed.": '{0}에서 이 레플리카의 로그 디렉터리가 고장 났습니다.',
  'A reassignment had removed the replica on {0}.': '재할당으로 {0}의 레플리카가 빠졌습니다.',
  'The deletion of the topic had taken its replicas offline.': '토픽을 삭제하면서 레플리카가 오프라인이 되었습니다.',
  'No heartbeat had come from {0} for {1} ({2}).': '{0}의 하트비트가 {1} 동안 없었습니다({2}).',
  '{0} had not caught up for {1} ({2}).': '{0}{이/가} {1} 동안 리더를 따라잡지 못했습니다({2}).',
  '{0} had caught up with the leader.': '{0}{이/가} 리더를 따라잡았습니다.',
  'The cancelled reassignment put {0} into the ISR, although it was behind.':
    '재할당을 취소하면서 뒤처져 있던 {0}{을/를} ISR에 넣었습니다.',
  '{0} joined the ELR, because the ISR fell below its minimum of {1}.':
    'ISR이 min ISR({1})보다 작아져서 {0}{이/가} ELR에 들어갔습니다.',
  'Such an ISR commits nothing, so a replica that leaves it may still lead.':
    '이때는 커밋이 멈추므로, ISR에서 빠진 레플리카도 리더가 될 수 있습니다.',
  '{0} left the ELR, because the ISR had its minimum of {1} again.':
    'ISR이 min ISR({1})을 다시 채워서 {0}{이/가} ELR에서 빠졌습니다.',
  '{0} left the ELR, because an unclean shutdown can lose records.':
    '{0}{은/는} 비정상 종료로 레코드를 잃었을 수 있어 ELR에서 빠졌습니다.',
  '{0} left the ELR, because that feature was off.': 'ELR 기능이 꺼져 있어서 {0}{이/가} ELR에서 빠졌습니다.',

  // The high watermark.
  'It had waited until a fetch showed that {0} had the records.':
    '{0}에 레코드가 있다는 것을 fetch 요청으로 확인할 때까지 기다렸습니다.',
  'It waits only for the ISR, and {0} had left the ISR.':
    '하이 워터마크는 ISR만 기다리는데, {0}{이/가} ISR에서 빠졌습니다.',
  '{0} had left the ISR, but this release moves it only with a write.':
    '{0}{은/는} 이미 ISR에서 빠졌지만, 이 버전은 다음 쓰기 때에야 올립니다.',
  'It needs at least {1} replicas in the ISR, and {0} had just joined.':
    'min ISR({1}) 미만이라 멈춰 있다가 {0}{이/가} ISR에 들어와 올라갔습니다.',
  'The whole ISR ({0}) had the records.': 'ISR({0}) 전체에 레코드가 있었습니다.',

  // A truncation.
  'The log of the leader, broker {0}, ended at offset {1}.': '리더인 브로커 {0}의 로그는 오프셋 {1}에서 끝났습니다.',
  'The leader, broker {0}, had other records from offset {1} on.':
    '리더인 브로커 {0}에는 오프셋 {1}부터 다른 레코드가 있었습니다.',
  'Broker {0} had received the removed records in the epochs {2}, led by {1}.':
    '지운 레코드는 브로커 {0}{이/가} 에포크 {2}(리더: {1})에서 받은 것입니다.',
  'Broker {0} had written the removed records as the leader in epoch {1}.':
    '지운 레코드는 브로커 {0}{이/가} 에포크 {1}의 리더일 때 쓴 것입니다.',
  'Broker {0} had the removed records from broker {1}, the leader in epoch {2}.':
    '지운 레코드는 브로커 {0}{이/가} 에포크 {2}의 리더인 브로커 {1}에서 받은 것입니다.',

  // A new controller.
  'The first broker that creates the znode /controller becomes the controller.':
    'znode /controller를 먼저 만드는 브로커가 컨트롤러가 됩니다.',
  'No other broker could try.': '경쟁할 다른 브로커가 없었습니다.',
  'A majority of the voters elects one whose metadata log is up to date.':
    '메타데이터 로그가 최신인 투표 노드가 과반수의 표를 얻어 선출됩니다.',
  'No other voter could win.': '선출될 수 있는 다른 투표 노드가 없었습니다.',
  'Node {0} had resigned, so the voters elected a successor without a timeout.':
    '노드 {0}{이/가} 스스로 물러나서 타임아웃을 기다리지 않고 후임을 선출했습니다.',
  'In Kafka, it is chance whether {0} or {1} wins.': '실제 Kafka에서는 {0}, {1} 중 어느 쪽이 될지 우연히 정해집니다.',
  'The controller had its majority back before it had to resign.': '컨트롤러가 물러나기 전에 과반수를 되찾았습니다.',
  'In a migration, the leader of the KRaft quorum takes over from the brokers.':
    '마이그레이션에서는 KRaft 쿼럼의 리더가 컨트롤러 역할을 넘겨받습니다.',
} as const;
