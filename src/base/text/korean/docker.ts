/** Sentences about the simulated docker command. Docker's own messages stay in English, as in Docker. */
export const dockerSentences = {
  'kafka-lab does not simulate {0}': 'kafka-lab은 {0}을(를) 시뮬레이션하지 않습니다',
  'kafka-lab does not simulate {0}. Its docker has: {1}':
    'kafka-lab은 {0}을(를) 시뮬레이션하지 않습니다. 쓸 수 있는 docker 명령: {1}',
  'This docker is simulated by kafka-lab. It has: {0}': 'kafka-lab이 시뮬레이션하는 docker입니다. 쓸 수 있는 명령: {0}',
  'docker and sudo exist only for a cluster from: {0}':
    'docker와 sudo는 이렇게 만든 클러스터에서만 쓸 수 있습니다: {0}',
  'Here sudo runs only docker, because another program could start the real Docker':
    '다른 프로그램은 실제 Docker를 실행할 수 있어서, 여기서는 sudo로 docker만 실행합니다',
  'kafka-lab simulates docker inspect only for containers, with -f and {0}':
    'kafka-lab의 docker inspect는 컨테이너만 조회하며 -f가 필요합니다. 쓸 수 있는 필드: {0}',
  '{0} has no health status. It needs a healthcheck, and then: {1}':
    '{0}에는 health 상태가 없습니다. healthcheck를 설정한 뒤 실행하세요: {1}',
  '{0}. For a similar effect: {1}': '{0}. 비슷한 효과를 내는 명령: {1}',
  "{0}. For Kafka's tools, use: {1}": '{0}. Kafka 도구를 쓰려면: {1}',
  'kafka-lab simulates only this form: {0}': 'kafka-lab은 다음 형식만 시뮬레이션합니다: {0}',
  '{0}. Real programs can connect to: {1}': '{0}. 실제 프로그램을 연결하려면: {1}',
  '{0} runs only a tool or a shell in the foreground. Add other containers to {1}, then: {2}':
    '{0} 명령은 도구나 셸만 포그라운드로 실행합니다. 다른 컨테이너는 {1}에 추가한 뒤 실행하세요: {2}',
  'The simulated data in {0} are back, even if you have removed the real folder. To delete them: {1}':
    '실제 폴더를 삭제했더라도 {0}의 시뮬레이션 데이터는 그대로 남아 있습니다. 삭제하려면: {1}',
  '--scale needs SERVICE=NUMBER, not {0}': '--scale의 값은 SERVICE=NUMBER 형식이어야 합니다: {0}',
  'kafka-lab: {0} is no regular expression, so it matches nothing':
    'kafka-lab: {0}은(는) 올바른 정규식이 아니어서 일치하는 이름이 없습니다',
  'Error response from daemon: network {0} not found. The compose file has: {1}':
    'Error response from daemon: network {0} not found. compose 파일의 네트워크: {1}',
  'kafka-lab: new files in a mount do not reach your computer':
    'kafka-lab: 마운트한 폴더에 새로 쓴 파일은 이 컴퓨터에 저장되지 않습니다',
  'Add {0} to the networks of {1} in the file, then: {2}':
    '파일에서 {1} 서비스의 networks에 {0}을(를) 추가한 뒤 실행하세요: {2}',
  '{0} deletes data. Are you sure?': '{0} 명령은 데이터를 삭제합니다. 계속할까요?',
  'Nothing was removed. To remove without a question: {0} --force':
    '아무것도 삭제하지 않았습니다. 확인 없이 삭제하려면: {0} --force',
  '{0} needs a value': '{0}에는 값이 필요합니다',
  '{0} needs the name of a container. See: {1}': '{0}에는 컨테이너 이름이 필요합니다. 확인: {1}',
  '{0} needs a container and a command, such as bash': '{0}에는 컨테이너와 명령(예: bash)이 필요합니다',
  "no public port '{0}' published for {1}": "no public port '{0}' published for {1} (공개되지 않은 포트입니다)",
  'kafka-lab: -p {0} has no effect. The project is still {1}':
    'kafka-lab: -p {0} 옵션은 적용되지 않습니다. 프로젝트 이름은 그대로 {1}입니다',
  '{0} takes one container': '{0}에는 컨테이너를 하나만 지정할 수 있습니다',
  'no such service: {0}': 'no such service: {0} (없는 서비스입니다)',
  'service "{0}" is not running': 'service "{0}" is not running (실행 중이 아닙니다)',
  'Error response from daemon: No such container: {0}':
    'Error response from daemon: No such container: {0} (없는 컨테이너입니다)',
  'Error response from daemon: No such container: {0}. The container of this service is {1}':
    'Error response from daemon: No such container: {0}. 이 서비스의 컨테이너는 {1}입니다',
  'Error response from daemon: container {0} {1}':
    'Error response from daemon: container {0} {1} (상태 확인: docker ps -a)',
  'kafka-lab does not simulate the container {0} ({1})': 'kafka-lab은 컨테이너 {0}({1})을(를) 시뮬레이션하지 않습니다',
  'kafka-lab simulates only the logs of Kafka, not those of {0}':
    'kafka-lab은 Kafka의 로그만 시뮬레이션합니다. {0}의 로그는 없습니다',
  'There is no container to start. Create them: {0}': '시작할 컨테이너가 없습니다. 만들기: {0}',
  'kafka-lab: the container {0} has exited: {1}': 'kafka-lab: 컨테이너 {0}이(가) 종료되었습니다: {1}',
  'In this image it is {0}': '이 이미지에서는 {0}입니다',
  "A simulated container has only Kafka's tools and a small shell":
    '시뮬레이션된 컨테이너에는 Kafka 도구와 간단한 셸만 있습니다',
  'In a container, {0} is not simulated. Use docker stop and docker start':
    '컨테이너 안에서는 {0}을(를) 시뮬레이션하지 않습니다. docker stop과 docker start를 쓰세요',
  "a container cannot remove Kafka's files. Outside of it, use: {0}":
    '컨테이너 안에서는 Kafka의 파일을 지울 수 없습니다. 컨테이너 밖에서 실행하세요: {0}',
  '{0} copies one file between a container and this computer, such as: {0} client.properties kafka:/tmp':
    '{0} 명령은 컨테이너와 이 컴퓨터 사이에서 파일 하나를 복사합니다. 예: {0} client.properties kafka:/tmp',
  'the file or its folder does not exist': '파일이나 폴더가 없습니다',
  '{0} cannot copy {1} to {2} ({3})': '{0}: {1}에서 {2}로 복사할 수 없습니다 ({3})',
  'The containers run in the background, as with -d.': '컨테이너는 -d를 준 것처럼 백그라운드에서 실행됩니다.',
  'A link cannot replace its cluster': '링크는 클러스터를 교체할 수 없습니다',
  'kafka-lab: this is a new, empty cluster. To return to the previous one: {0}':
    'kafka-lab: 비어 있는 새 클러스터입니다. 이전 클러스터로 돌아가기: {0}',
} as const;
