/** Sentences about the mistakes of a compose file. */
export const composeAdviceSentences = {
  'Create the cluster': '클러스터 만들기',
  'No container runs broker {0} any more': '{0}번 브로커를 실행하는 컨테이너가 이제 없습니다',
  'There is no broker {0}. Start it in kafka-lab shell: {1}':
    '{0}번 브로커가 없습니다. kafka-lab shell에서 시작하세요: {1}',
  'Broker {0} is in the container {1}. Published ports: {2}':
    '{0}번 브로커는 {1} 컨테이너에 있습니다. 공개된 포트: {2}',

  'Clients in other containers': '다른 컨테이너의 클라이언트',
  '{0} cannot reach {1}: {2}': '{0}{이/가} {1}에 접속할 수 없습니다: {2}',
  'in a container, this address is that container itself': '컨테이너 안에서 이 주소는 그 컨테이너 자신입니다',
  '{0} listens only on {1} inside the container': '{0} 리스너는 컨테이너 안의 {1}에서만 수신 대기합니다',
  'the listener has port {0} in the container': '컨테이너 안에서 이 리스너의 포트는 {0}입니다',
  'the listener is published at port {0}': '이 리스너는 {0} 포트로 공개되어 있습니다',
  "the listener's port {0} is not published": '이 리스너의 {0} 포트가 공개되어 있지 않습니다',
  'Topics with the default replication factor cannot be created: {0} is {1}, but the cluster has {2}.':
    '기본 복제 계수로는 토픽을 만들 수 없습니다. {0} 값은 {1}인데 클러스터에는 {2}뿐입니다.',
  'To fix {0}:': '{0} 파일을 이렇게 고치세요:',
  'line {0}: change {1} to {2}': '{0}번째 줄: {1} 값을 바꾸세요: {2}',
  'line {0}: change the port to {1}': '{0}번째 줄: 포트를 바꾸세요: {1}',
  'line {0}, service {1}: add {2} with the value {3}': '{0}번째 줄, {1} 서비스: {2} 변수를 추가하세요. 값: {3}',
  'line {0}, service {1}: add to {2}: {3}': '{0}번째 줄, {1} 서비스: {2}에 추가하세요: {3}',
  'in the server.properties that {0} mounts, set {1}': '{0} 서비스가 마운트한 server.properties에 설정하세요: {1}',
  'Then apply the file in kafka-lab shell: {0}': '그다음 kafka-lab shell에서 적용하세요: {0}',
  '{0} cannot use {1}: {2}': '{0}{은/는} {1} 주소를 쓸 수 없습니다: {2}',
  '{0}. Use {1}': '{0}. 동작하는 주소: {1}',
  'no broker listens at this port': '이 포트에서 수신 대기하는 브로커가 없습니다',
  'its listener {0} advertises {1}, which fails in this container':
    '{0} 리스너가 알려 주는 {1} 주소는 이 컨테이너에서 접속할 수 없습니다',
  '{0} cannot start: {1} also publishes port {2}. Port {3} is free':
    '{0} 컨테이너를 시작할 수 없습니다. {1} 컨테이너도 {2} 포트를 공개합니다. {3} 포트는 비어 있습니다',
  '{0} If you use transactions, set {1}': '{0} 트랜잭션을 쓴다면 이렇게 설정하세요: {1}',
  '{0} can no longer be pulled. Use {1}': '{0} 이미지는 더 이상 받을 수 없습니다. {1} 이미지를 쓰세요',
  'Kafka writes to {0}, not to the volume at {1}. docker compose down deletes its data':
    'Kafka는 {1}의 볼륨이 아니라 {0}에 기록합니다. docker compose down을 실행하면 데이터가 삭제됩니다',
  'docker compose down loses the data: without KAFKA_LOG_DIRS, its folder has a random host name':
    'KAFKA_LOG_DIRS가 없으면 폴더 이름에 컨테이너의 임의 호스트 이름이 들어가므로 docker compose down 뒤에는 데이터를 찾지 못합니다',
  'The volumes of ZooKeeper miss its data. After docker compose down, Kafka will not start':
    'ZooKeeper의 데이터 디렉터리를 보존하는 볼륨이 없습니다. docker compose down 뒤에는 Kafka가 시작되지 않습니다',
  '{0} keeps no data: the image has its own volumes below it. Mount these: {1}':
    '하위 경로에 이미지 자체의 볼륨이 있어서 {0} 볼륨에는 데이터가 저장되지 않습니다. 다음 경로를 마운트하세요: {1}',
  'kafka-lab does not know the image of {0}. It assumes that it runs ZooKeeper':
    '{0}의 이미지는 kafka-lab이 모르는 이미지입니다. ZooKeeper를 실행한다고 가정합니다',
  'Kafka has a volume, but ZooKeeper has none. After docker compose down, Kafka will not start':
    'Kafka에는 볼륨이 있지만 ZooKeeper에는 없습니다. docker compose down 뒤에는 Kafka가 시작되지 않습니다',
  '{0} is the address of the old Docker Machine. It fails on other computers':
    '{0} 주소는 예전 Docker Machine의 주소입니다. 다른 컴퓨터에서는 접속할 수 없습니다',
  'This works only if {0} leads to this computer. kafka-lab assumes that it does':
    '{0} 주소가 이 컴퓨터를 가리킬 때만 동작합니다. kafka-lab은 그렇다고 가정합니다',
  'Note: {0}': '참고: {0}',
  'Unknown: {0}': '알 수 없음: {0}',
  '{0} has no mistake that kafka-lab knows.': '{0}에는 kafka-lab이 아는 실수가 없습니다.',
  'Warning: {0} {1}': '경고: {0} {1}',
  'To keep the records, see: {0}': '레코드를 보존하는 방법: {0}',
  'The fix below deletes all topics: {0}.': '아래 방법으로 고치면 모든 토픽이 삭제됩니다: {0}.',
  'The fix below can lose records.': '아래 방법으로 고치면 레코드가 유실될 수 있습니다.',
  'In a dry run, the fix below loses {0}.': '아래 방법을 모의 실행해 보니 {0}{이/가} 유실되었습니다.',
  'docker compose up replaces {0}, and no volume keeps the data.':
    'docker compose up이 {0} 컨테이너를 새로 만드는데, 데이터를 보존할 볼륨이 없습니다.',
  'To keep the records, change the settings in the present containers instead (tested in a dry run):':
    '레코드를 보존하려면 지금의 컨테이너에서 설정을 바꾸세요(모의 실행으로 확인함):',
  'To keep the records, save them with kafka-console-consumer first, and write them again afterwards.':
    '레코드를 보존하려면 먼저 kafka-console-consumer로 저장해 두었다가 나중에 다시 쓰세요.',
} as const;
