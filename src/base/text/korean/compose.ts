/** Sentences about reading a compose file. */
export const composeSentences = {
  'start the Kafka containers of a Docker Compose file, without Docker':
    'Docker 없이 Docker Compose 파일의 Kafka 컨테이너를 시작합니다',
  'the variable {0} needs a value. Set it in .env or in your shell':
    '변수 {0}에 값이 필요합니다. .env나 셸에서 설정하세요',
  'a variable is not valid. Write {0}, or $$ for a dollar sign':
    '변수 형식이 잘못되었습니다. {0} 형식으로 쓰고, 달러 기호는 $$로 쓰세요',
  'the values have more than {0} characters together': '값의 전체 길이가 {0}자를 넘습니다',
  'the values are nested more than {0} levels deep': '값이 {0}단계보다 깊게 중첩되어 있습니다',
  'there is no anchor {0}': '앵커 {0}{이/가} 없습니다',
  'with its aliases, the file has more than {0} values': '별칭을 펼치면 값이 {0}개를 넘습니다',
  'the key {0} is there twice': '키 {0}{이/가} 두 번 나옵니다',
  '{0} must be a map': '{0}{은/는} 맵이어야 합니다',
  '{0} must be a list': '{0}{은/는} 목록이어야 합니다',
  '{0} must be a single value': '{0}{은/는} 단일 값이어야 합니다',
  '{0} is not valid': '{0}{이/가} 올바르지 않습니다',
  'kafka-lab does not read {0}. {1}': 'kafka-lab은 {0}{을/를} 읽지 않습니다. {1}',
  'This command writes one complete file: {0}': '다음 명령으로 파일 하나로 합칠 수 있습니다: {0}',
  'this is no compose file: it has no services': 'services가 없으므로 compose 파일이 아닙니다',
  'the file has more than {0} services': '서비스가 {0}개를 넘습니다',
  'the service {0} has no image': '서비스 {0}에 image가 없습니다',
  'a port is not valid. Write it like "9092:9092"': '포트 형식이 잘못되었습니다. "9092:9092"처럼 쓰세요',
  'the service has more than {0} ports': '서비스의 포트가 {0}개를 넘습니다',
  'the service creates more than {0} topics': '서비스가 만드는 토픽이 {0}개를 넘습니다',
  '{0} has more than {1} bytes': '{0}의 크기가 {1}바이트를 넘습니다',
  'two containers have the name {0}': '이름이 {0}인 컨테이너가 두 개입니다',
  '{0} starts only with {1}': '{0}{은/는} {1} 설정이 있어야 시작됩니다',
  'kafka-lab does not know the image {0}. It knows {1}': '지원하지 않는 이미지입니다: {0}. 지원하는 이미지: {1}',
  '{0} starts no Kafka from an image that kafka-lab knows: {1}':
    '{0}에는 지원하는 이미지로 시작하는 Kafka가 없습니다. 지원하는 이미지: {1}',
  "the image's start script exits: {0}": '이미지의 시작 스크립트가 종료됩니다: {0}',
  'its command has ended': '명령이 끝났습니다',
  '{0} has Kafka 4, which cannot use ZooKeeper. Use the tag 7.9.1 (Confluent) or 3.9':
    '{0}에는 ZooKeeper를 쓸 수 없는 Kafka 4가 들어 있습니다. 7.9.1(Confluent)이나 3.9 태그를 쓰세요',
  'The command of {0} is not run. Only its calls of kafka-topics --create count.':
    '{0}의 command는 실행하지 않습니다. 그 안의 kafka-topics --create만 반영합니다.',
  'The command of {0} is not run. Kafka starts with the settings of the file.':
    '{0}의 command는 실행하지 않습니다. Kafka는 파일에 있는 설정으로 시작합니다.',
  '{0} is not run. Addresses use {1}.': '{0}{은/는} 실행하지 않습니다. 주소에는 {1}{을/를} 씁니다.',
  'A topic is left out, because only a shell could find its name.':
    '셸을 실행해야 이름을 알 수 있는 토픽은 제외했습니다.',
  'These variables are not set, so they are empty: {0}': '다음 변수는 설정되지 않아 빈 값이 됩니다: {0}',
  'These services are left out: {0}': '제외한 서비스: {0}',
  'SSL and SASL are not enforced: a client needs no certificate or password.':
    'SSL과 SASL은 적용하지 않습니다. 클라이언트에 인증서나 비밀번호가 필요 없습니다.',
  '{0} names no release, so it counts as Kafka 4. The nearest profile is {1}.':
    '{0}에는 버전이 없어서 Kafka 4로 간주합니다. 가장 가까운 프로필은 {1}입니다.',
  '{0} has Kafka {1}. The nearest profile is {2}.': '{0}의 Kafka 버전은 {1}입니다. 가장 가까운 프로필은 {2}입니다.',
  '{0} has not created the topic {1}: {2}': '{0}{이/가} 토픽 {1}{을/를} 만들지 못했습니다: {2}',
  'no broker runs': '실행 중인 브로커가 없습니다',
  'it reaches no broker through {0}': '{0} 주소로 접속할 수 있는 브로커가 없습니다',
  '{0} has exited: {1}': '{0}{이/가} 종료되었습니다: {1}',
  'Containers: {0}': '컨테이너: {0}',
  'Look at it: {0}    Use docker exec and docker compose in: {1}':
    '상태 보기: {0}    docker exec와 docker compose 사용: {1}',
  'Outside of kafka-lab shell, docker is still the real Docker.':
    'kafka-lab shell 밖에서는 docker가 여전히 실제 Docker를 실행합니다.',
  'Docker Compose refuses the file: it knows no key {0} here':
    'Docker Compose가 파일을 거부합니다. 여기에는 {0} 키를 쓸 수 없습니다',
  'Docker Compose refuses the file: {0} is not defined':
    'Docker Compose가 파일을 거부합니다. {0}{이/가} 정의되어 있지 않습니다',
  'Docker Compose refuses the file: there is no file {0}': 'Docker Compose가 파일을 거부합니다. {0} 파일이 없습니다',
  "{0} has no effect. Only Bitnami's image reads KAFKA_CFG_*":
    '{0} 변수는 효과가 없습니다. KAFKA_CFG_*는 Bitnami 이미지만 읽습니다',
  'To start the file with Kafka 3.9: {0}': 'Kafka 3.9로 이 파일 실행하기: {0}',
  'Today {0} has Kafka 4, which cannot use ZooKeeper.': '현재 {0} 이미지는 Kafka 4라서 ZooKeeper를 쓸 수 없습니다.',
  'Start the file with Kafka 3.9, the last release with ZooKeeper?':
    'ZooKeeper를 지원하는 마지막 버전인 Kafka 3.9로 실행할까요?',
  'kafka-lab cannot migrate a compose file to KRaft. To try a migration, run this in an empty folder: {0}, then {1}':
    'Compose 파일에서는 KRaft 마이그레이션을 시뮬레이션하지 않습니다. 해 보려면 빈 폴더에서 {0} 다음에 {1} 명령을 실행하세요',
  'No container was changed.': '컨테이너는 바꾸지 않았습니다.',
  "kafka-lab cannot change the voters or a node's role in a cluster that has data.":
    '데이터가 있는 클러스터에서는 투표 노드 목록이나 노드의 역할을 바꿀 수 없습니다.',
  'kafka-lab cannot change a cluster that has data from {0} to {1}.':
    '데이터가 있는 클러스터는 프로필을 바꿀 수 없습니다({0} → {1}).',
  "{0} does not read KAFKA_CFG_*. Only Bitnami's image does. Write KAFKA_ in place of KAFKA_CFG_":
    '{0} 이미지는 KAFKA_CFG_*를 읽지 않습니다. Bitnami 이미지만 읽습니다. KAFKA_CFG_ 대신 KAFKA_를 쓰세요',
  'Kafka 3.9.0 refuses a controller listener on the nonroutable meta-address 0.0.0.0. Leave its host empty':
    'Kafka 3.9.0은 0.0.0.0에 바인딩한 컨트롤러 리스너를 거부합니다(nonroutable meta-address). 호스트를 비워 두세요',
  'it formats its storage with a random cluster id. Give all nodes the same KAFKA_KRAFT_CLUSTER_ID':
    '임의의 클러스터 ID로 스토리지를 포맷합니다. 모든 노드에 같은 KAFKA_KRAFT_CLUSTER_ID를 지정하세요',
  '{0}. For a similar cluster without the file: {1}': '{0}. 파일 없이 비슷한 클러스터 만들기: {1}',
  'The stored compose file is damaged ({0}). Read it again: {1}':
    '저장된 compose 파일이 손상되었습니다({0}). 다시 읽기: {1}',
  'Kafka holds JMX_PORT, so the tools fail in its container. Use: {0}':
    'Kafka가 JMX_PORT를 사용 중이어서 같은 컨테이너의 도구가 실패합니다. 이렇게 실행하세요: {0}',
} as const;
