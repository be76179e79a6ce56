/** The help of the commands that change the cluster or look at it. */
export const clusterHelpSentences = {
  'further names for this computer, as in /etc/hosts': '/etc/hosts처럼 이 컴퓨터에 붙일 추가 이름',
  // broker and controller.
  'in place of ids: all brokers that are stopped or killed':
    'ID 대신 씁니다. 종료되거나 강제 종료된 브로커를 모두 시작합니다',
  'stop and start; each broker is back in its ISRs before the next one stops':
    '종료한 뒤 다시 시작합니다. 한 브로커가 ISR에 복귀해야 다음 브로커를 종료합니다',
  'stop, kill, start, restart, list, add and remove brokers':
    '브로커를 종료, 강제 종료, 시작, 재시작, 조회, 추가, 제거합니다',
  'shut down cleanly (SIGTERM); the broker first moves its leadership to other brokers':
    '정상 종료합니다(SIGTERM). 리더 역할을 먼저 다른 브로커로 넘깁니다',
  'ids of brokers': '브로커 ID(여러 개 가능)',
  'return at once, and act after this cluster time, such as 20s':
    '클러스터 시간으로 이만큼 뒤에 실행하도록 예약합니다(예: 20s)',
  'end no fault, but cancel the commands that wait because of --after':
    '장애는 그대로 두고, --after로 예약한 명령을 취소합니다',
  'do not wait until the shutdown is complete': '종료가 끝날 때까지 기다리지 않습니다',
  'kill the process (SIGKILL); the cluster notices later':
    '프로세스를 강제 종료합니다(SIGKILL). 클러스터는 나중에야 감지합니다',
  'start the process, and wait until it has joined': '프로세스를 시작하고, 클러스터에 참여할 때까지 기다립니다',
  'do not wait until the node has joined': '노드가 클러스터에 참여할 때까지 기다리지 않습니다',
  'start a second process with the id of a running broker; Kafka refuses it':
    '실행 중인 브로커와 같은 ID로 프로세스를 하나 더 시작합니다. Kafka는 이를 거부합니다',
  'change this line of server.properties before the start; KEY= removes the line':
    '시작하기 전에 server.properties의 이 줄을 바꿉니다. KEY=처럼 값을 비우면 줄을 지웁니다',
  'list brokers': '브로커 목록을 보여 줍니다',
  'add an empty broker with the next free id, and wait until it has joined':
    '다음 ID로 빈 브로커를 추가하고, 클러스터에 참여할 때까지 기다립니다',
  'value of broker.rack': 'broker.rack 값',
  'take id, port, rack and log.dirs from this server.properties; with KRaft, run kafka-storage format first':
    'ID, 포트, 랙(rack), log.dirs를 이 server.properties에서 읽습니다. KRaft는 kafka-storage format을 먼저 실행하세요',
  'do not wait until the broker has joined': '브로커가 클러스터에 참여할 때까지 기다리지 않습니다',
  'remove these brokers; they must have no replicas': '브로커를 제거합니다. 남은 레플리카가 없어야 합니다',
  "print a broker's server.properties; kafka-storage needs this file":
    'kafka-storage에 쓸 브로커의 server.properties를 출력합니다',
  'id of a broker': '브로커 ID',
  'stop, kill, start, list and add KRaft controllers': 'KRaft 컨트롤러를 종료, 강제 종료, 시작, 조회, 추가합니다',
  'stop, kill and start ZooKeeper': 'ZooKeeper를 종료, 강제 종료, 시작합니다',
  'shut down cleanly (SIGTERM); the brokers go on, but no leader can change':
    '정상 종료합니다(SIGTERM). 브로커는 계속 동작하지만 리더는 바뀌지 않습니다',
  'kill the process (SIGKILL); its data stay on its disk':
    '프로세스를 강제 종료합니다(SIGKILL). 데이터는 디스크에 남습니다',
  'start the process; the timeout of each session starts again':
    '프로세스를 시작합니다. 모든 세션의 타임아웃이 처음부터 다시 시작됩니다',
  'ids of brokers or controllers, or zookeeper': '브로커 또는 컨트롤러 ID(여러 개 가능), 또는 zookeeper',
  'shut down cleanly (SIGTERM)': '정상 종료합니다(SIGTERM)',
  'ids of controllers': '컨트롤러 ID(여러 개 가능)',
  'start the process': '프로세스를 시작합니다',
  'list controllers': '컨트롤러 목록을 보여 줍니다',
  'start a new controller; kafka-metadata-quorum add-controller then makes it a voter':
    '새 컨트롤러를 시작합니다. kafka-metadata-quorum add-controller를 실행하면 투표 노드가 됩니다',
  "print a controller's server.properties; kafka-metadata-quorum add-controller needs this file":
    'kafka-metadata-quorum add-controller에 쓸 컨트롤러의 server.properties를 출력합니다',
  'id of a controller': '컨트롤러 ID',

  // produce.
  'write records; with --transactional-id, write them in one transaction':
    '레코드를 씁니다. --transactional-id를 주면 트랜잭션 하나로 씁니다',
  'topic to write to': '레코드를 쓸 토픽',
  'one record for each value': '레코드 값. 값 하나가 레코드 하나입니다',
  'which replicas the producer waits for: none, the leader, or all in the ISR':
    '프로듀서가 기다리는 레플리카. 0은 기다리지 않음, 1은 리더만, all은 ISR 전체',
  'key of all records': '모든 레코드에 쓸 키',
  'partition of all records': '모든 레코드를 쓸 파티션',
  'write one transaction under this id': '이 트랜잭션 ID로 트랜잭션 하나를 씁니다',
  'with --transactional-id: use this producer epoch; an old one simulates a zombie producer':
    '--transactional-id와 함께: 사용할 프로듀서 에포크. 이전 에포크를 쓰면 좀비 프로듀서가 됩니다',
  'with --transactional-id: how to end the transaction; none leaves it open':
    '--transactional-id와 함께: 트랜잭션을 끝내는 방법. none이면 열어 둡니다',

  // fault.
  'cause a fault: a paused process, a power failure, a slow follower, a lost response, a bad link or disk':
    '장애를 일으킵니다: 프로세스 일시 정지, 정전, 느린 팔로워, 연결 끊김과 지연, 응답 유실, 디스크 유실과 용량 부족',
  'freeze the process (SIGSTOP); it still exists but does not answer':
    '프로세스를 일시 정지합니다(SIGSTOP). 프로세스는 남아 있지만 응답하지 않습니다',
  'ids of brokers or controllers': '브로커 또는 컨트롤러 ID(여러 개 가능)',
  'cut the power; the nodes end at once, and lose the records that are not on their disks yet':
    '전원을 끊습니다. 노드가 즉시 죽고, 아직 디스크에 기록되지 않은 레코드를 잃습니다',
  'resume a paused process (SIGCONT)': '일시 정지한 프로세스를 재개합니다(SIGCONT)',
  'make a broker stop fetching until kafka-lab fault clear; it leaves ISRs after replica.lag.time.max.ms':
    'kafka-lab fault clear를 실행할 때까지 브로커의 복제를 멈춥니다. replica.lag.time.max.ms 뒤에 ISR에서 빠집니다',
  'lose the response to the next write; the record is still written':
    '다음 쓰기의 응답을 유실시킵니다. 레코드는 기록됩니다',
  'such as orders-0': '토픽과 파티션 번호(예: orders-0)',
  "replace a stopped broker's disk with an empty one; the broker copies everything again":
    '종료된 브로커의 디스크를 빈 디스크로 바꿉니다. 브로커는 모든 데이터를 다시 복제합니다',
  'ids of stopped brokers; with --dir also of running ones. Or zookeeper, or the paths that you would rm -rf':
    '종료된 브로커의 ID. --dir를 쓰면 실행 중인 브로커도 됩니다. ID 대신 zookeeper나 rm -rf에 넘길 경로를 써도 됩니다',
  'lose only this directory of log.dirs; a running broker goes on without it':
    'log.dirs 중 이 디렉터리만 고장 냅니다. 실행 중인 브로커는 나머지 디렉터리로 계속 동작합니다',
  'KRaft: leave the new disk unformatted; run kafka-storage format before the start':
    'KRaft: 새 디스크를 포맷하지 않습니다. 시작하기 전에 kafka-storage format을 실행하세요',
  "fill a broker's disks; a full log directory goes offline, and the broker stops if all are offline":
    '브로커의 디스크를 가득 채웁니다. 가득 찬 디렉터리는 오프라인이 되고, 모두 오프라인이면 브로커가 비정상 종료됩니다',
  'fill only the disk of this log directory': '이 로그 디렉터리의 디스크만 채웁니다',
  'break the link between a node and others; kafka-lab fault clear repairs it':
    '노드와 상대 사이의 연결을 끊습니다. kafka-lab fault clear로 해제합니다',
  'id of a node': '노드 ID',
  'id of another node, or controllers, zookeeper or clients; default: all':
    '다른 노드의 ID 또는 controllers, zookeeper, clients. 생략하면 전부',
  'block only the connections that the first node opens': '첫 번째 노드에서 나가는 연결만 막습니다',
  'slow down the link between a broker and others; kafka-lab fault clear repairs it':
    '브로커와 상대 사이의 연결을 지연시킵니다. kafka-lab fault clear로 해제합니다',
  'id of another broker, or clients; default: all': '다른 브로커의 ID 또는 clients. 생략하면 전부',
  'the delay in each direction, such as 200ms; 0ms ends it': '단방향 지연 시간(예: 200ms). 0ms는 지연을 없앱니다',
  'end these faults: slow-follower, cut, delay, lose-ack, fill-disk and lose-disk --dir':
    '다음 장애를 해제합니다: slow-follower, cut, delay, lose-ack, fill-disk, lose-disk --dir',
  'end only the faults of these nodes; default: all faults': '이 노드의 장애만 해제합니다. 생략하면 모든 장애',

  // clock, settle, migrate and serve.
  "show the cluster's clock, move it, or stop it": '클러스터의 시계를 보거나, 진행하거나, 멈춥니다',
  'show the time, and whether the clock is live or simulated': '현재 시각과 시계 종류(live 또는 시뮬레이션) 표시',
  'the same as manual': 'manual과 같음',
  'move the clock forward; everything that is due in that time happens':
    '시계를 진행합니다. 그동안 예정된 일이 모두 일어납니다',
  '500ms, 22s, 5m, 2h or 30d': '진행할 시간(예: 500ms, 22s, 5m, 2h, 30d)',
  'let one follower fetch once (after kafka-lab replication stepwise)':
    '팔로워 하나가 한 번 복제하게 합니다(kafka-lab replication stepwise 실행 후)',
  'use the simulated clock, which moves only when something waits': '무언가 기다릴 때만 움직이는 시뮬레이션 시계 사용',
  'let the clock follow the wall clock': '시계가 실제 시계를 따르게 합니다',
  'stop as soon as these checks pass; exit with 1 if they do not':
    '이 검사를 모두 통과하면 바로 멈춥니다. 통과하지 못하면 종료 코드는 1입니다',
  'with --until: move the clock at most this far; default: 10m':
    '--until과 함께 사용: 시계를 최대 이만큼 진행합니다. 기본값: 10m',
  'move the clock forward until all pending changes are complete':
    '대기 중인 변경이 모두 끝날 때까지 시계를 진행합니다',
  'move a ZooKeeper cluster to KRaft, one phase at a time (profile 3.9-zk)':
    'ZooKeeper 클러스터를 한 단계씩 KRaft로 마이그레이션합니다(3.9-zk 프로필)',
  'show the phases and which one the cluster is in': '전체 단계와 클러스터의 현재 단계를 보여 줍니다',
  'start the next phase': '다음 단계를 시작합니다',
  'go back to ZooKeeper; impossible after the last phase': 'ZooKeeper로 롤백합니다. 마지막 단계 뒤에는 불가능합니다',
  'open the ports of the brokers, so that any Kafka client can connect':
    '어떤 Kafka 클라이언트든 접속할 수 있도록 브로커의 포트를 엽니다',
  'clients can read, but not change anything': '클라이언트가 읽기만 할 수 있습니다',
  'open the ports on this address': '포트를 열 주소',
  'host name that clients connect to, in place of those in advertised.listeners':
    'advertised.listeners의 호스트 대신 클라이언트에 알릴 호스트 이름',
  'add this number to every port': '모든 포트 번호에 더할 값',
  "the clock's mode; with manual, timeouts expire only when you run kafka-lab clock advance":
    '시계 모드. 수동(manual)이면 kafka-lab clock advance를 실행해야만 타임아웃이 만료됩니다',
  'print a line for every request': '요청마다 한 줄씩 출력합니다',
  'also offer the metrics of all nodes to Prometheus, at this port':
    '이 포트에서 모든 노드의 메트릭을 Prometheus 형식으로 제공합니다',

  // status, watch, web, metrics, log and timeline.
  'show problems, brokers, partitions, groups and the latest events':
    '문제, 브로커, 파티션, 그룹, 최근 이벤트를 보여 줍니다',
  "list all partitions, also those of Kafka's own topics": 'Kafka 내부 토픽까지 모든 파티션을 보여 줍니다',
  'list only partitions with problems': '문제가 있는 파티션만 보여 줍니다',
  'only these topics: a name, a list with commas, or a regular expression':
    '이 토픽만 보여 줍니다. 이름, 쉼표로 구분한 목록 또는 정규식',
  'show the status in a second terminal and follow every change':
    '다른 터미널에 상태를 띄워 놓고 바뀔 때마다 갱신합니다',
  'show the cluster as a web page that follows every change': '클러스터를 웹 페이지로 보여 주고 바뀔 때마다 갱신합니다',
  'port on this computer; 0 selects a free one': '이 컴퓨터에서 열 포트. 0이면 빈 포트를 고릅니다',
  'show no buttons that change the cluster': '클러스터를 바꾸는 버튼을 숨깁니다',
  'show the JMX metrics of the nodes and the lag of groups; problems come first':
    '노드의 JMX 메트릭(문제 있는 것부터)과 그룹의 Lag을 보여 줍니다',
  'ids of brokers and controllers; default: all': '브로커와 컨트롤러의 ID. 생략하면 전부',
  "print a node's server.log; for a KRaft controller also its controller.log":
    '노드의 server.log를 출력합니다. KRaft 컨트롤러는 controller.log도 출력합니다',
  'id of a broker or controller': '브로커 또는 컨트롤러 ID',
  'print only this file': '이 파일만 출력합니다',
  'keep running and print new lines': '끝내지 않고 새 줄을 계속 출력합니다',
  'only the last n lines': '마지막 n줄만 출력합니다',
  'only lines of this level or a higher one': '이 레벨 이상의 줄만 출력합니다',
  'only lines that contain this text': '이 문자열이 있는 줄만 출력합니다',
  'write the files of all nodes into FOLDER/ID': '모든 노드의 로그 파일을 폴더/노드ID 아래에 저장합니다',
  'show leaders and ISRs over time, as text, as a picture, or as a web page':
    '시간에 따른 리더와 ISR의 변화를 텍스트, 그림, 웹 페이지로 보여 줍니다',
  'write an SVG picture to this file': '이 파일에 SVG 그림을 저장합니다',
  'write a web page to this file; the page needs no server': '이 파일에 서버 없이 열리는 웹 페이지를 저장합니다',

  // replication, ledger, events and explain.
  'show the logs of replicas, and choose how followers fetch':
    '레플리카의 로그를 보여 주고, 팔로워의 복제 방식을 정합니다',
  'draw the log of each replica with its end offset (LEO) and high watermark (HW)':
    '레플리카마다 로그와 로그 끝 오프셋(LEO), 하이 워터마크(HW)를 그립니다',
  'let followers fetch one by one: at each kafka-lab clock step, or when a command moves the clock':
    '팔로워가 하나씩 fetch하게 함: kafka-lab clock step을 실행하거나 명령이 시계를 움직일 때마다',
  'let followers fetch immediately, as in a new cluster': '새 클러스터에서처럼 팔로워가 바로 복제하게 합니다',
  'list every record: whether it was acknowledged, which brokers have it, and why it was lost':
    '레코드마다 성공 응답 여부, 저장한 브로커, 유실 원인을 보여 줍니다',
  'only records that were lost or refused': '유실되거나 거부된 레코드만 보여 줍니다',
  'only the numbers of acknowledged, lost and refused records': '성공 응답, 유실, 거부된 레코드의 개수만 보여 줍니다',
  'list what happened and why, newest last': '무슨 일이 왜 일어났는지 시간순으로 보여 줍니다',
  'only the last n events': '마지막 이벤트 n개만 보여 줍니다',
  'only events of these topics and their partitions': '이 토픽과 그 파티션의 이벤트만 보여 줍니다',
  'only lost records, refused writes, offline partitions and unclean elections':
    '레코드 유실, 쓰기 거부, 오프라인 파티션, 언클린 선출만 보여 줍니다',
  'print each event and its cause on one line': '이벤트와 원인을 한 줄로 출력합니다',
  'print every event, even if thousands are alike': '비슷한 이벤트가 수천 개여도 모두 출력합니다',
  'explain a topic, a partition, a broker, a group, a term, a setting, or a message of a tool':
    '토픽, 파티션, 브로커, 그룹, 용어, 설정 또는 도구의 메시지를 설명합니다',
  'a topic, partition, broker, group, term, setting or error message; default: what fails now':
    '토픽, 파티션, 브로커, 그룹, 용어, 설정 또는 오류 메시지. 생략하면 현재의 문제',
  'a line of --describe output, a log line, or an error message':
    '--describe 출력의 한 줄, 로그 한 줄 또는 오류 메시지',
  'en for English, ko for Korean': '영어는 en, 한국어는 ko',

  // rehearse, metadata, verify and assert.
  'try a failure, a restart or a reassignment in a dry run; your cluster does not change':
    '장애, 재시작, 재할당을 모의 실행합니다. 내 클러스터는 바뀌지 않습니다',
  'show which partitions go offline, refuse writes or lose records if brokers die':
    '브로커가 죽으면 어느 파티션이 오프라인이 되거나 쓰기를 거부하거나 레코드를 유실하는지 보여 줍니다',
  'ids of the brokers that die at the same time': '동시에 죽는 브로커의 ID',
  'print all lines of a long list': '긴 목록도 줄이지 않고 모두 출력합니다',
  'restart the brokers one after another, and show what is interrupted meanwhile':
    '브로커를 차례로 재시작하고 그동안 무엇이 중단되는지 보여 줍니다',
  'ids of the brokers in the order of the restart; default: all running brokers by id':
    '재시작할 순서대로 적은 브로커 ID. 생략하면 실행 중인 모든 브로커를 ID순으로',
  'choose the order: lagging brokers first, the controller last':
    '순서를 자동으로 정합니다. 뒤처진 브로커가 먼저, 컨트롤러가 마지막입니다',
  'show whether a reassignment completes, how much it copies and how long it takes':
    '재할당이 완료되는지, 얼마나 복사하는지, 얼마나 걸리는지 보여 줍니다',
  'the file for --reassignment-json-file of kafka-reassign-partitions':
    'kafka-reassign-partitions의 --reassignment-json-file에 줄 파일',
  'bytes per second that each broker may send and receive': '브로커마다 송수신할 수 있는 초당 바이트 수',
  'start the plan although another reassignment is running': '다른 재할당이 진행 중이어도 계획을 시작합니다',
  'show the metadata log of the KRaft quorum': 'KRaft 쿼럼의 메타데이터 로그를 보여 줍니다',
  'print the records of __cluster_metadata, newest last': '__cluster_metadata의 레코드를 시간순으로 출력합니다',
  'start at this offset': '이 오프셋부터 출력합니다',
  'list the metadata files of a node for kafka-dump-log and kafka-metadata-shell, newest last':
    'kafka-dump-log와 kafka-metadata-shell에 쓸 노드의 메타데이터 파일을 오래된 것부터 보여 줍니다',
  "check that the cluster's state is consistent": '클러스터 상태에 모순이 없는지 검사합니다',
  'check the cluster: exit with 0 if all checks pass, else with 1 and the reason':
    '클러스터가 조건에 맞는지 검사합니다. 모두 맞으면 종료 코드 0, 아니면 이유와 함께 1',
  'what must be true, each check in quotes': '검사할 조건. 조건마다 따옴표로 묶습니다',
  'the topics to write to': '레코드를 쓸 토픽',
  'write to each partition with acks=all while the clock moves, as in a busy cluster':
    '트래픽이 많은 클러스터처럼, 시계가 가는 동안 각 파티션에 acks=all로 씁니다',
  'end the load of these topics, or of all': '지정한 토픽의 부하를 끝냅니다. 지정하지 않으면 모두 끝냅니다',
} as const;
