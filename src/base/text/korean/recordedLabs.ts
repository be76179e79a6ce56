/** `export --script`, and `lab new` with `--from` and `--record`. */
export const recordedLabSentences = {
  // export --script
  'write the commands that have made the cluster, as a script that is also a test':
    '클러스터를 만든 명령을 테스트로도 쓸 수 있는 스크립트로 저장합니다',
  '{0} exists. Name another file, or replace an earlier export with --force':
    '{0}{이/가} 이미 있습니다. 다른 파일을 지정하거나, 전에 내보낸 파일이면 --force로 바꾸세요',
  'Trying the script on a new cluster': '새 클러스터에서 스크립트를 시험하는 중',
  'Wrote the script {0}. It gives the same cluster, and checks each change.':
    '스크립트 {0}{을/를} 저장했습니다. 같은 클러스터를 만들면서 변경마다 결과를 검사합니다.',
  'A tool fails in it with the exit code 0 ({0}). To expect that, the test needs: {1}':
    '종료 코드 0으로 실패하는 도구가 있습니다({0}). 이 오류를 예상된 결과로 저장해야 테스트가 통과합니다: {1}',
  'Make a lab of it: {0}': '실습으로 만들기: {0}',
  'Its records seem to contain a password.': '레코드에 비밀번호가 들어 있는 것 같습니다.',
  'Save its output as a test: {0}': '출력을 테스트로 저장하기: {0}',
  'No script gives this cluster: {0}. Nothing was written. Save the cluster itself: {1}':
    '이 클러스터를 만드는 스크립트를 쓸 수 없습니다: {0}. 아무것도 저장하지 않았습니다. 클러스터 자체를 저장하기: {1}',
  'it comes from a compose file': 'compose 파일로 만든 클러스터임',
  'a consumer is still running': '컨슈머가 아직 실행 중임',
  '{0} ran at the same time as other commands': '{0}{이/가} 다른 명령과 동시에 실행됨',
  '{0} was interrupted': '{0}{이/가} 도중에 중단됨',
  'its commands give another result on a simulated clock, for example because they name a date':
    '시뮬레이션 시계에서는 명령의 결과가 다름(예: 명령에 날짜가 들어 있음)',
  'Written by {0}.': '{0} 명령으로 만들었습니다.',
  'active faults': '현재 걸려 있는 장애',

  // The cause of a part. It is also the title of a step, and stands before 후, so the Korean text is a noun.
  '{0} stops': '{0} 정상 종료',
  '{0} stop': '{0} 정상 종료',
  '{0} crashes': '{0} 강제 종료',
  '{0} crash': '{0} 강제 종료',
  '{0} pauses': '{0} 일시 정지',
  '{0} pause': '{0} 일시 정지',
  '{0} resumes': '{0} 일시 정지 해제',
  '{0} resume': '{0} 일시 정지 해제',
  '{0} starts again': '{0} 시작',
  '{0} start again': '{0} 시작',
  '{0} restarts': '{0} 재시작',
  '{0} restart': '{0} 재시작',
  '{0} joins the cluster': '{0} 추가',
  '{0} join the cluster': '{0} 추가',
  '{0} leaves the cluster': '{0} 제거',
  '{0} leave the cluster': '{0} 제거',
  'broker {0} loses its disk': '브로커 {0} 디스크 유실',
  'broker {0} becomes a slow follower': '브로커 {0} 복제 지연 발생',
  'broker {0} is no longer slow': '브로커 {0} 복제 지연 해소',
  'the fault "{0}" begins': '"{0}" 장애 발생',
  'the fault "{0}" ends': '"{0}" 장애 해소',
  'the migration reaches the phase {0}': '마이그레이션 {0} 단계 진입',
  'the topic {0} is created': '토픽 {0} 생성',
  'the topic {0} is deleted': '토픽 {0} 삭제',
  'the topic {0} grows to {1}': '토픽 {0}{을/를} {1}로 확장',
  'the topic {0}': '토픽 {0}',
  'every broker': '모든 브로커',
  '{0} gets the setting {1}': '{0}에 {1} 설정',
  '{0} returns to the default of {1}': '{0}의 {1} 설정 삭제',
  'a throttle is set': '스로틀 설정',
  'the throttle is removed': '스로틀 해제',
  'a reassignment of {0} begins': '{0} 재할당 실행',
  'the reassignment of {0} is cancelled': '{0} 재할당 취소',
  'an unclean election runs': '언클린 선출 실행',
  'a preferred election runs': '선호 리더 선출 실행',
  'a producer writes to {0}': '{0}에 레코드 전송',
  'a producer writes to {0} with acks={1}': '{0}에 acks={1}{으로/로} 레코드 전송',
  'the log start offset of {0} is moved': '{0}의 로그 시작 오프셋 이동',
  'the group {0} commits its offsets': '그룹 {0} 오프셋 커밋',
  'the group {0} is deleted': '그룹 {0} 삭제',
  'time passes': '시간 경과',
  'you wait {0}': '{0} 경과',
  '{0}, and you wait {1}': '{0} 뒤 {1} 경과',
  'you wait {0}, and then {1}': '{0} 기다린 뒤 {1}',
  '1 second': '1초',
  '{0} seconds': '{0}초',
  '{0} nodes': '노드 {0}개',

  // Its effects
  'no broker leads {0}': '{0}의 리더가 없어집니다',
  'broker {0} leads {1}': '브로커 {0}{이/가} {1}의 리더가 됩니다',
  'other brokers lead {0}': '{0}의 리더가 바뀝니다',
  'broker {0} leaves the ISR of {1}': '브로커 {0}{이/가} {1}의 ISR에서 빠집니다',
  'broker {0} joins the ISR of {1}': '브로커 {0}{이/가} {1}의 ISR에 들어옵니다',
  'the ISR of {0} becomes {1}': '{0}의 ISR이 {1}{이/가} 됩니다',
  'leaves the ISR of {0}': '{0}의 ISR에서 빠집니다',
  'joins the ISR of {0}': '{0}의 ISR에 들어옵니다',
  'there is still no leader for {0}': '{0}에는 여전히 리더가 없습니다',
  'the replicas of {0} are {1} until the new ones are in sync':
    '새 레플리카가 동기화될 때까지 {0}의 레플리카는 {1}입니다',
  'its replicas are {0} until the new ones are in sync': '새 레플리카가 동기화될 때까지 레플리카는 {0}입니다',
  'the reassignment of {0} ends with the replicas {1}': '{0}의 재할당이 끝나고 레플리카는 {1}{이/가} 됩니다',
  'too few replicas are in sync for acks=all': 'ISR이 min ISR보다 작아서 acks=all 쓰기는 실패합니다',
  'enough replicas are in sync for acks=all again': 'ISR이 다시 min ISR을 채웁니다',
  '{0} becomes the active controller': '{0}{이/가} 활성 컨트롤러가 됩니다',
  'the session of broker {0} expires': '브로커 {0}의 세션이 만료됩니다',
  'the cluster has no active controller': '활성 컨트롤러가 없어집니다',
  '1 acknowledged record of {0} is lost': '성공 응답을 받은 {0}의 레코드 1개가 유실됩니다',
  '{1} acknowledged records of {0} are lost': '성공 응답을 받은 {0}의 레코드 {1}개가 유실됩니다',
  '1 unconfirmed record of {0} is dropped': '성공 응답을 받지 못한 {0}의 레코드 1개가 사라집니다',
  '{1} unconfirmed records of {0} are dropped': '성공 응답을 받지 못한 {0}의 레코드 {1}개가 사라집니다',
  'the leader refuses 1 record': '리더가 레코드 1개를 거부합니다',
  'the leader refuses {1} records': '리더가 레코드 {1}개를 거부합니다',
  '1 record of {0} is deleted': '{0}의 레코드 1개가 삭제됩니다',
  '{1} records of {0} are deleted': '{0}의 레코드 {1}개가 삭제됩니다',
  '1 record is not committed yet': '레코드 1개가 아직 커밋되지 않았습니다',
  '{1} records are not committed yet': '레코드 {1}개가 아직 커밋되지 않았습니다',
  '1 record is committed': '레코드 1개가 커밋됩니다',
  '{1} records are committed': '레코드 {1}개가 커밋됩니다',

  // Its question
  'now {0}. {1}': '{0} 후 {1}',
  'The partition {0} has the replicas {1}.': '파티션 {0}의 레플리카는 {1}입니다.',
  'Broker {0} leads, and the ISR is {1}.': '리더는 브로커 {0}이고 ISR은 {1}입니다.',
  'It has no leader, and the ISR is {0}.': '리더는 없고 ISR은 {0}입니다.',
  'It has no leader, and the ISR is empty.': '리더는 없고 ISR은 비어 있습니다.',
  'The ELR (eligible leader replicas) is {0}.': 'ELR(리더가 될 수 있는 레플리카)은 {0}입니다.',
  '{0} is down.': '{0}{은/는} 내려가 있습니다.',
  '{0} are down.': '{0}{은/는} 내려가 있습니다.',
  'a moment': '조금',
  'Broker {0} froze {1} ago, and still has its session.':
    '브로커 {0}{은/는} {1} 전에 멈췄고, 세션은 아직 남아 있습니다.',
  'Broker {0} went down {1} ago, and still has its session.':
    '브로커 {0}{은/는} {1} 전에 죽었고, 세션은 아직 남아 있습니다.',
  'Broker {0} is a slow follower, and fetches nothing.': '브로커 {0}{은/는} 느린 팔로워라서 복제를 하지 않습니다.',
  'Broker {0} is a slow follower, and has fetched nothing for {1}.':
    '브로커 {0}{은/는} 느린 팔로워라서 {1} 동안 복제를 하지 않았습니다.',
  'The fault "{0}" is active.': '"{0}" 장애가 걸려 있습니다.',
  'The cluster has no active controller.': '활성 컨트롤러가 없습니다.',
  'The setting {0} is {1}.': '{0} 설정값은 {1}입니다.',
  'Min ISR is {0}.': 'min ISR은 {0}입니다.',
  'The ISR of {0} is {1}, and min ISR is {2}.': '{0}의 ISR은 {1}이고 min ISR은 {2}입니다.',
  'The topic {0} has {1}.': '토픽 {0}에는 {1}가 있습니다.',
  'The topic {0} has {1}, and nothing is committed yet.': '토픽 {0}에는 {1}가 있고, 아직 커밋된 것은 없습니다.',
  'The topic {0} has {1}, with only {2} committed.': '토픽 {0}에는 {1}가 있고, 그중 {2}개만 커밋되었습니다.',
  'The log of broker {0} is empty.': '브로커 {0}의 로그는 비어 있습니다.',
  'Broker {0} has only {1}.': '브로커 {0}에는 {1}만 있습니다.',
  'Which broker leads {0} then?': '{0}의 리더는 어느 브로커일까요?',
  'none yet': '리더 없음',
  'Which brokers are in the ISR of {0} then?': '{0}의 ISR에는 어느 브로커가 있을까요?',
  'How many replicas of {0} are in the ISR then?': '{0}의 ISR에는 레플리카가 몇 개 있을까요?',
  'How many acknowledged records of {0} are lost then?': '성공 응답을 받은 {0}의 레코드 중 몇 개가 유실될까요?',
  'How many records of {0} are committed then?': '{0}에서 커밋된 레코드는 모두 몇 개일까요?',
  'What happens to the write?': '결과는 어떻게 될까요?',
  // These three have the same length.
  'It is written and then committed.': '기록되고 커밋까지 끝난다.',
  'It is written, but not committed.': '기록만 되고 커밋 전이다.',
  'It fails, and nothing is written.': '실패해서 기록되지 않는다.',

  // The reason after it
  'Take {0} as an example.': '{0}{을/를} 예로 들겠습니다.',
  'A broker that shuts down leaves the ISR at once, without a timeout.':
    '정상 종료하는 브로커는 타임아웃을 기다리지 않고 바로 ISR에서 빠집니다.',
  'Broker {0} has truncated its log.': '브로커 {0}{이/가} 로그를 잘라 냈습니다.',
  'None of its replicas is running.': '실행 중인 레플리카가 하나도 없습니다.',
  'A replica outside the {0} may lack committed records.': '{0} 밖의 레플리카에는 커밋된 레코드가 없을 수 있습니다.',
  'ISR and the ELR': 'ISR과 ELR',
  'So only an unclean election could choose {0}.': '그래서 {0}{은/는} 언클린 선출로만 리더가 될 수 있습니다.',
  'A record that the new leader lacks is gone, because all replicas copy its log.':
    '모든 레플리카가 리더의 로그를 따르므로, 새 리더에 없는 레코드는 사라집니다.',
  'A write with acks=all needs at least {0} replicas in the ISR, and the ISR is {1}.':
    'acks=all 쓰기에는 ISR에 레플리카가 {0}개 이상 필요한데, ISR에는 브로커 {1}뿐입니다.',
  'Consumers read only committed records, up to the high watermark.':
    '컨슈머는 커밋된 레코드, 즉 하이 워터마크까지만 읽습니다.',
  'A commit needs the whole ISR, so the leader waits for {0}.':
    'ISR 전체가 복제해야 커밋되므로 리더는 {0}{을/를} 기다립니다.',
  'The ISR is smaller than min ISR ({0}), so nothing is committed.':
    'ISR이 min ISR({0})보다 작아서 아무것도 커밋되지 않습니다.',
  'The high watermark has moved.': '하이 워터마크가 올라갔습니다.',
  'A record is committed as soon as every replica in the ISR has it.':
    '레코드는 ISR의 모든 레플리카에 복제되는 순간 커밋됩니다.',

  // lab new --from
  "take a script's commands, output and checks; each comment begins a step":
    '스크립트의 명령, 출력, 조건을 가져옵니다. 주석마다 새 단계가 시작됩니다',
  'with --record or --from: also write a translation': '--record나 --from과 함께: 번역본도 저장합니다',
  'Wrote its translation {0}. Give it the same changes.': '번역본 {0}도 저장했습니다. 원본과 함께 고치세요.',
  'The lab has "{0}" in place of each value that may be a password.':
    '비밀번호일 수 있는 값은 실습에서 {0}{으로/로} 바꿨습니다.',
  'The consumer below has `--timeout-ms`, so it ends with a TimeoutException when no more records come.':
    '아래 컨슈머는 `--timeout-ms` 때문에 레코드가 더 오지 않으면 TimeoutException을 내고 끝납니다.',
  'The cluster runs Kafka {0} with {1}.': '클러스터는 {1} 모드의 Kafka {0}입니다.',
  'It has {0} brokers.': '브로커는 {0}대입니다.',
  '{0} cannot become a lab: {1}': '{0}{을/를} 실습으로 만들 수 없습니다: {1}',
  'it fails as a test: {0}': '테스트로 실행하면 실패함: {0}',
  'it has no command for a learner': '학습자가 실행할 명령이 없음',
  'its commands give another cluster in a lab, which has no files from other folders':
    '실습에서는 명령의 결과가 다름. 실습에는 다른 폴더의 파일이 없음',

  // lab new --record
  'for authors: record a lab, make one of a script, or create a small example':
    '작성자용: 실습을 녹화하거나, 스크립트로 만들거나, 작은 예제를 만듭니다',
  'open a prompt on a new cluster; your commands and comments become the lab':
    '새 클러스터에서 프롬프트를 엽니다. 입력한 명령과 주석이 실습이 됩니다',
  'Recording {0} on a cluster of its own. Each line is saved in {1}.':
    '별도 클러스터에서 {0}{을/를} 녹화합니다. 입력한 줄은 바로 {1}에 저장됩니다.',
  'A line that begins with # is your text, and begins a step.':
    '#으로 시작하는 줄은 설명이 되고, 새 단계를 시작합니다.',
  'For another cluster, begin with a line such as: {0}': '다른 클러스터를 쓰려면 첫 줄에 이렇게 입력하세요: {0}',
  'The clock moves only when a command waits. Type exit to write the lab.':
    '시계는 명령이 기다릴 때만 움직입니다. exit를 입력하면 실습을 저장합니다.',
  'The lesson leaves line {0} out, because its command has no end.':
    '{0}번째 줄은 명령이 끝나지 않아서 실습에 넣지 않습니다.',
  'The lesson leaves this line out.': '이 줄은 실습에 넣지 않습니다.',
  'The lesson leaves this line out. The cluster is as before it.':
    '이 줄은 실습에 넣지 않습니다. 클러스터는 이 줄을 실행하기 전으로 되돌렸습니다.',
  'The lesson has a command that a learner can repeat:': '실습에는 학습자가 그대로 실행할 수 있는 명령으로 넣습니다:',
  'A recording stays on its own cluster. To end it, type exit':
    '녹화 중에는 녹화용 클러스터만 쓸 수 있습니다. 녹화를 끝내려면 exit를 입력하세요',
  'A lab has the simulated clock, so a recording has it too':
    '실습은 시뮬레이션 시계를 쓰므로 녹화 중에도 바꿀 수 없습니다',
  'Only the first command of a recording can create its cluster': '클러스터는 녹화의 첫 명령으로만 만들 수 있습니다',
  'A lab cannot begin with the cluster of {0}': '{0}{으로/로} 만든 클러스터에서는 실습을 시작할 수 없습니다',
  'Nothing was recorded, so there is no lab': '녹화된 내용이 없어서 실습을 만들지 않았습니다',
  'Wrote {0}. Send it to your learners, who start it like this:':
    '{0}{을/를} 저장했습니다. 학습자에게 보내면 이렇게 시작할 수 있습니다:',
  '{0}. Your lines are saved in {1}. Correct that file, then run: {2}':
    '{0}. 입력한 내용은 {1}에 저장되어 있습니다. 이 파일을 고친 뒤 실행하세요: {2}',

  // lab answer
  '{0} is the position of one choice, and the number in another. Answer {1} for "{2}", or {3} for "{4}"':
    '{0}{은/는} 보기 번호일 수도, 보기에 적힌 숫자일 수도 있습니다. 번호 뒤에 마침표를 붙여 답하세요: "{2}" → {1} / "{4}" → {3}',
} as const;
