/** What a copy of a real cluster knows, and the problems that `kafka-lab rehearse` names. */
export const verdictSentences = {
  'parts of the source that could not be read': '원본에서 읽지 못한 부분',
  'the full list of topics': '전체 토픽 목록',
  'the Kafka release (--profile chooses it)': 'Kafka 버전(--profile로 지정)',
  'the rates of replication throttles': '복제 스로틀 속도',
  'Broker {0} is the target of a reassignment. The text does not show whether it runs, so kafka-lab assumes it.':
    '브로커 {0}{은/는} 재할당 대상입니다. 텍스트만으로는 실행 중인지 알 수 없어 실행 중이라고 가정했습니다.',
  'At {0} bytes per second, broker {1} sends no records, because its empty answers to followers use up that rate.':
    '초당 {0}바이트는 팔로워에게 보내는 빈 응답만으로 소진되므로 {1}번 브로커가 레코드를 보내지 못합니다.',
  'A replication throttle of {0} bytes per second can keep broker {1} out of the ISR of {2}. Remove it first.':
    '초당 {0}바이트의 복제 스로틀 때문에 브로커 {1}{이/가} {2}의 ISR에 오랫동안 들어오지 못할 수 있습니다. 스로틀을 먼저 제거하세요.',
  'which brokers answer': '응답하는 브로커',
  'which nodes are controllers': '컨트롤러 역할을 맡은 노드',
  'which controllers run': '실행 중인 컨트롤러',
  'unfinished reassignments': '진행 중인 재할당',
  'racks of brokers': '브로커의 랙(rack)',
  'log directories and sizes': '로그 디렉터리와 크기',
  'end offsets': '끝 오프셋',
  'consumer groups': '컨슈머 그룹',
  'Assumed, not read: {0}': '읽지 못해 가정한 정보: {0}',
  'Missing in the imported cluster: {0}': '가져온 클러스터에 없는 정보: {0}',
  'The source is filtered or incomplete. It lacks topics, healthy partitions or their settings.':
    '원본이 필터링되었거나 불완전합니다. 일부 토픽, 정상 파티션 또는 설정이 빠져 있습니다.',
  'This is an imported cluster, without the records, the history and the epochs of the real one.':
    '실제 클러스터에서 가져온 클러스터입니다. 원본의 레코드, 이력, 에포크는 없습니다.',
  'Not understood, and left out: {0}': '해석하지 못해 제외한 줄: {0}',
  'Writes with acks=all already fail or wait in {0}: {1}': '{0}에서 acks=all 쓰기가 이미 실패하거나 대기 중입니다: {1}',
  '{0} cannot reach broker {1}: {2}': '{0}{이/가} 브로커 {1}에 연결할 수 없습니다: {2}',
  'A link of broker {0} is slow': '브로커 {0}의 네트워크 연결이 느립니다',
  'The reassignment of {0} is unfinished. It must finish before broker {1} restarts.':
    '{0}의 재할당이 끝나지 않았습니다. 재할당이 끝난 뒤에 브로커 {1}{을/를} 재시작하세요.',
  'A voter is down, so each of these brokers loses the KRaft quorum when it restarts: {0}. Start {1} first.':
    '투표 노드가 죽어 있어 재시작하면 KRaft 쿼럼이 깨지는 브로커: {0}. {1}{을/를} 먼저 시작하세요.',
  'The cluster has no controller while one of these brokers restarts: {0}. It has too few controllers.':
    '재시작하는 동안 컨트롤러가 없어지는 브로커: {0}. 컨트롤러 수가 부족합니다.',
  'Broker {0} is still catching up. Wait until it is in sync.':
    '브로커 {0}{이/가} 아직 따라잡는 중입니다. 동기화될 때까지 기다리세요.',
  'The best order that kafka-lab found: {0}': '찾은 순서 중 가장 나은 순서: {0}',
  'fewer replicas than before: {0} -> {1}': '레플리카 수 감소: {0} -> {1}',
  'The reassignment starts. Only the log directory is wrong, so the tool fails for: {0}':
    '재할당은 시작됩니다. 로그 디렉터리만 잘못되어 도구가 실패하는 레플리카: {0}',
  'The imported cluster has its own directories, so the real broker may have this one.':
    '가져온 클러스터의 디렉터리는 임의로 정한 것이므로 실제 브로커에는 이 디렉터리가 있을 수 있습니다.',
  'kafka-topics does not show a broker without replicas':
    '레플리카가 없는 브로커는 kafka-topics 출력에 나오지 않습니다',
  'If broker {0} exists, import the cluster again with the output of {1}, or add a broker here: {2}':
    '브로커 {0}{이/가} 실제로 있다면 {1} 출력을 넣어 다시 가져오거나 이 클러스터에 브로커를 추가하세요: {2}',
  'broker {0} was outside the ISR when the cluster was imported':
    '클러스터를 가져올 때 브로커 {0}{이/가} ISR에 없었습니다',
  'This was so when the real cluster was imported. The reason is unknown.':
    '실제 클러스터를 가져올 때부터 이 상태였습니다. 이유는 알 수 없습니다.',
  'An imported cluster does not know which broker was last in the ISR.':
    'ISR에 마지막까지 남은 브로커는 가져온 클러스터에서 알 수 없습니다.',
  'Only {0} can lead without losing committed records.':
    '커밋된 레코드를 잃지 않고 리더가 될 수 있는 것은 {0}뿐입니다.',
  'the value in this imported cluster': '가져온 클러스터의 값',
  'assumed, not read': '읽지 못해 가정한 값',
  '{0} (assumed)': '{0} (가정)',
  '"killed" is an assumption for broker {0}. The source shows only its absence.':
    '브로커 {0}의 프로세스 상태는 가정한 것입니다. 원본에서는 클러스터에 없다는 것만 알 수 있습니다.',
  'Restarting brokers': '브로커 재시작 중',
  'The temporary folder {0} is full. Free some space, or set {1} to another folder':
    '임시 폴더 {0}의 공간이 부족합니다. 공간을 확보하거나 {1}{을/를} 다른 폴더로 지정하세요',
  'This cluster is imported. Its addresses and links are not those of the real one.':
    '가져온 클러스터입니다. 주소와 네트워크 연결은 실제 클러스터와 다릅니다.',
  'This cluster is imported. It has no members of the real group, and its offsets may be incomplete.':
    '가져온 클러스터입니다. 실제 그룹의 멤버는 없고, 오프셋도 일부 빠져 있을 수 있습니다.',
  'kafka-server-stop has stopped every broker of the machine: {0}. It ignores a plain id.':
    'kafka-server-stop이 이 서버의 브로커를 모두 종료했습니다: {0}. 뒤에 적은 숫자는 무시됩니다.',
  "kafka-lab's drawing:": 'kafka-lab이 그린 그림:',
  'An existing problem: {0}': '이미 있는 문제: {0}',
  'This {0} is simulated by kafka-lab, and the PATH also has a real Kafka in {1}':
    '이 {0}{은/는} kafka-lab의 시뮬레이션이며, PATH에는 실제 Kafka({1})도 있습니다',
  'Call the real tool by its path. To use the simulated cluster of a parent folder, set KAFKA_LAB_HOME to {0}':
    '실제 도구는 전체 경로로 실행하세요. 상위 폴더의 시뮬레이션 클러스터를 쓰려면 KAFKA_LAB_HOME에 지정할 경로: {0}',
  'This result is about the cluster of a lab or a link, and not about your imported cluster.':
    '이 결과는 가져온 클러스터가 아니라 실습이나 링크의 클러스터에 대한 것입니다.',
  'the settings of brokers and topics': '브로커와 토픽의 설정',
  "These brokers have old metadata, so the controller may not reach them: {0}. Read the controller's log.":
    '메타데이터가 오래된 브로커: {0}. 컨트롤러가 연결하지 못하고 있을 수 있으니 컨트롤러 로그를 확인하세요.',
  'metadata of brokers': '브로커의 메타데이터',
  'no controller answers': '응답하는 컨트롤러가 없음',
  'Broker {0} needs {1} for this plan, but has only {2} of free space':
    '브로커 {0}에는 이 계획에 {1}{이/가} 필요하지만 여유 공간이 {2}뿐입니다',
  'Broker {0} can become the leader of {1}, and has other settings for it than broker {2}: {3}.':
    '브로커 {0}{이/가} {1}의 리더가 될 수 있는데, 이 토픽에 적용되는 설정이 브로커 {2}{과/와} 다릅니다: {3}.',
  'Make the brokers agree, or give the topic its own value.': '브로커의 설정을 맞추거나 토픽에 값을 직접 지정하세요.',
  'These controllers die with the machines of the rack: {0}':
    '이 랙의 서버에서 실행 중인 다음 컨트롤러도 함께 죽습니다: {0}',
} as const;
