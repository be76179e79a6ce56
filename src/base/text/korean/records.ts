/** Sentences about records: `kafka-lab ledger`, `produce` and `replication show`. */
export const recordSentences = {
  // The ledger.
  '{0} (deleted topic): {1} lost: {2}': '{0}(삭제된 토픽): {1}개 유실: {2}',
  'epoch {0}': '에포크 {0}',
  'acks={0}: the ISR got it': 'acks={0}: 성공 응답',
  'acks={0}: the leader got it': 'acks={0}: 성공 응답',
  'acks={0}: no answer': 'acks={0}: 응답 없음',
  'acks={0}: did not wait': 'acks={0}: 기다리지 않음',
  'acks={0}: an error': 'acks={0}: 오류 응답',
  'on {0}': '브로커 {0}',
  'cause: {0}': '원인: {0}',
  committed: '커밋됨',
  waiting: '커밋 대기',
  lost: '유실됨',
  refused: '거부됨',
  compacted: '컴팩션됨',
  aborted: '중단됨',
  'the paused leader never read it': '일시 정지된 리더가 읽지 못함',
  '{0} at {1} ({2})': '{0}({1}, {2})',
  '{0}: {1} written, {2} acknowledged, none of these lost': '{0}: {1} 기록, 성공 응답 {2}개, 그중 유실 없음',
  '{0}: {1} written, {2} acknowledged, {3} lost': '{0}: {1} 기록, 성공 응답 {2}개, 유실 {3}개',
  '{0}: {1} written, 0 acknowledged': '{0}: {1} 기록, 성공 응답 0개',
  '{0}; {1} sent with acks=0 and not in the topic:': '{0}, acks=0으로 보냈지만 토픽에 없는 레코드 {1}개:',
  '{0}; {1} doubled by a retry': '{0}, 재시도로 중복된 레코드 {1}개',
  '{0}; {1} reordered by a retry': '{0}, 재시도로 순서가 바뀐 레코드 {1}개',
  'doubled: a retry wrote it again': '중복: 재시도로 한 번 더 기록됨',
  'reordered: later records overtook its retry': '순서 바뀜: 나중에 보낸 레코드가 재시도보다 먼저 기록됨',
  'broker {0} was cut off from the clients': '브로커 {0}{과/와} 클라이언트 사이의 연결이 끊김',
  'the link to broker {0} was too slow': '브로커 {0}까지의 연결이 너무 느림',
  'broker {0} was not running': '브로커 {0}{이/가} 실행 중이 아니었음',
  'broker {0} was not the leader': '브로커 {0}{이/가} 리더가 아니었음',
  'refused with {0}': '{0} 오류로 거부됨',
  'no leader has it': '어느 리더에도 없음',
  missing: '누락됨',
  '{0}; {1} refused': '{0}, 거부 {1}개',
  'There are no topics yet.': '아직 토픽이 없습니다.',
  '{0} is damaged at offset {1}: {2}. Find everything that is damaged: {3}':
    '{0}{이/가} 오프셋 {1}에서 손상되었습니다: {2}. 손상된 곳을 모두 찾으려면: {3}',

  // A write.
  'The leader dropped {0} as a duplicate, because --epoch starts at sequence 0 again. Leave out --epoch':
    '--epoch를 쓰면 시퀀스가 다시 0부터 시작하므로 리더가 {0}{을/를} 중복으로 보고 버렸습니다. --epoch를 빼세요',
  'Wrote {0} to {1}': '{1}에 {0}{을/를} 썼습니다',
  '{0} as producer {1}, epoch {2}. {3}': '{0}(프로듀서 {1}, 에포크 {2}). {3}',
  'kafka-lab: --{0} has no effect without --transactional-id':
    'kafka-lab: --{0} 옵션은 --transactional-id 없이는 효과가 없습니다',
  'The transaction is open': '트랜잭션이 열려 있습니다',
  'The transaction is committed': '트랜잭션을 커밋했습니다',
  'The transaction is aborted': '트랜잭션을 중단했습니다',
  'Acknowledged at once: every replica in the ISR ({0}) has the batch':
    'ISR의 모든 레플리카({0})에 복제되어 바로 성공 응답을 받았습니다',
  'Acknowledged after {0} s of cluster time': '클러스터 시간으로 {0}초 뒤에 성공 응답을 받았습니다',
  '{0}. The producer waited {1} s before the attempt that succeeded':
    '{0}. 프로듀서는 {1}초를 기다린 뒤 시도해 성공했습니다',
  '{0}. The leader waited until {1}': '{0}. 리더는 {1} 기다렸습니다',
  'broker {0} fetched it': '브로커 {0}{이/가} 복제할 때까지',
  'broker {0} left the ISR': '브로커 {0}{이/가} ISR에서 빠질 때까지',
  '... and {0} more lines like these: the producer tried again': '... 비슷한 줄 {0}개 생략: 프로듀서가 재시도함',
  'No producer has used the transactional id {0} yet': '트랜잭션 ID {0}{을/를} 사용한 프로듀서가 아직 없습니다',

  // The replicas' logs.
  '{0}: leader {1}, leader epoch {2}, ISR {3}': '{0}: 리더 {1}, 리더 에포크 {2}, ISR {3}',
  'No records yet.': '아직 레코드가 없습니다.',
  leader: '리더',
  'leader, silent': '리더, 응답 없음',
  'in sync': '동기화됨',
  'eligible (ELR)': '리더 자격 있음(ELR)',
  'out of sync': '동기화 안 됨',
  '{0}, down': '{0}, 종료됨',
  '{0}, slow': '{0}, 느림',
  '{0}, catching up': '{0}, 따라잡는 중',
  'Broker {0} fetched {1} from offset {2}: {3}': '브로커 {0}{이/가} {1}{을/를} 오프셋 {2}부터 가져감: {3}',
  'nothing new': '새 레코드 없음',
  '{0}. Before that, it truncated {1}': '{0}. 먼저 {1}{을/를} 잘라 냄',
  '{0}. It learned the high watermark {1}': '{0}. 하이 워터마크 {1}{을/를} 전달받음',

  // The clock.
  '{0} (simulated: it moves only when something waits)': '{0}, 시뮬레이션: 무언가 기다릴 때만 움직임',
  'This command no longer waits for a job that keeps working. Another run may give other results.':
    '쉬지 않고 실행 중인 작업이 있어 더 기다리지 않고 진행합니다. 다시 실행하면 결과가 달라질 수 있습니다.',
  'The parent of this job has ended, so its sleep may end early or late. Another run may give other results.':
    '이 작업의 부모 프로세스가 종료되어 sleep이 일찍 또는 늦게 끝날 수 있습니다. 다시 실행하면 결과가 달라질 수 있습니다.',
  "Without timeout, this tool's interval is real time. Another run may give other results.":
    'timeout 없이 실행하면 이 도구의 주기는 실제 시간을 따릅니다. 다시 실행하면 결과가 달라질 수 있습니다.',
  'A sleep has ended {0} late, because another command has moved the clock without waiting for it.':
    '다른 명령이 기다리지 않고 시계를 움직여서 sleep이 {0} 늦게 끝났습니다.',
  "Real time has moved the cluster's clock, because a command took too long. Another run may give other results.":
    '명령이 너무 오래 걸려서 실제 시간을 기준으로 클러스터 시계를 진행했습니다. 다시 실행하면 결과가 달라질 수 있습니다.',
  "Instead of waiting, this command has moved the cluster's clock ahead by {0}.":
    '이 명령은 실제로 기다리는 대신 클러스터 시계를 {0}만큼 진행했습니다.',
  "The cluster's clock is {0} ahead of this computer's, and so are the timestamps of new records.":
    '클러스터 시계가 이 컴퓨터보다 {0} 빠릅니다. 새 레코드의 타임스탬프도 그만큼 빠릅니다.',
  "The cluster's clock is {0} behind this computer's, and so are the timestamps of new records.":
    '클러스터 시계가 이 컴퓨터보다 {0} 느립니다. 새 레코드의 타임스탬프도 그만큼 느립니다.',
  '{0} (live: it follows the wall clock)': '{0}, 실시간(live): 실제 시계를 따름',
  'No step is pending: followers fetch immediately. To change that: {0}':
    '팔로워가 즉시 복제하고 있어 진행할 단계가 없습니다. 한 단계씩 복제하려면: {0}',
  'Nothing to fetch: every follower has all records and knows the high watermark':
    '가져갈 것이 없습니다. 모든 팔로워의 레코드와 하이 워터마크가 최신입니다',
  'A retry has added {0} to the log again, because the producer is not idempotent: {1}':
    '멱등 프로듀서가 아니라서 재시도 때 {0}{이/가} 로그에 중복 기록되었습니다: {1}',
} as const;
