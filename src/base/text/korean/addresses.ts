/** Sentences about the addresses of brokers, and which clients can reach them. */
export const addressSentences = {
  'this shell never starts the real {0} again. Leave it: exit':
    '이 셸은 더 이상 실제 {0} 명령을 실행하지 않습니다. 셸을 끝내려면: exit',
  'Write a name such as node1, without a port.': 'node1처럼 포트 없이 이름만 쓰세요.',
  'other brokers': '다른 브로커',
  'no longer gives {0} a wrong address': '{0}에 더는 잘못된 주소를 알리지 않음',
  'advertises an address that {0} cannot reach': '{0}{이/가} 접속할 수 없는 주소를 알림',
  'Clients on this computer': '이 컴퓨터의 클라이언트',
  "Clients in the brokers' network": '브로커 네트워크 안의 클라이언트',
  'Clients on another computer': '다른 컴퓨터의 클라이언트',
  'its process is paused': '프로세스가 일시 정지 상태입니다',
  'its process is not running': '프로세스가 실행 중이 아닙니다',
  'the link is so slow that requests time out': '네트워크 지연이 너무 커서 요청이 타임아웃됩니다',
  'the link is cut': '네트워크 연결이 끊겼습니다',
  'it is starting': '아직 시작하는 중입니다',
  'it advertises no address for the listener {0}': '{0} 리스너의 주소를 알리지 않습니다',
  'it advertises {0} for {1}: {2}': '{1} 주소로 {0}{을/를} 알리는데, {2}',
  'this name does not resolve there': '그곳에서는 이 호스트 이름을 찾을 수 없습니다',
  'this address is in another network': '다른 네트워크의 주소입니다',
  'for these clients, this address is their own container or computer':
    '이 주소는 접속하는 쪽의 컨테이너나 컴퓨터를 가리킵니다',
  'no listener accepts connections at this address': '이 주소에서 연결을 받는 리스너가 없습니다',
  'this address belongs to node {0}': '이 주소는 노드 {0}{을/를} 가리킵니다',
  '{0} get a wrong address for broker {1}: {2} ({3})': '{0}{이/가} 받는 브로커 {1}의 주소가 잘못되었습니다: {2} ({3})',
  'More wrong addresses: {0}': '그 밖의 잘못된 주소: {0}개',
  'Broker {0} is in the container {1}, behind port {2} of this computer':
    '브로커 {0}: 컨테이너 {1}, 이 컴퓨터의 포트 {2}에 연결됨',
  'Broker {0} is on this computer': '브로커 {0}: 이 컴퓨터에 있음',
  'Who can reach it:': '이 브로커에 접속할 수 있는지:',
  'no, {0}': '불가. {0}',
  'yes, at {0}': '가능({0})',
  'It cannot connect to these nodes, because links are cut: {0}.': '연결이 끊겨 이 브로커가 접속할 수 없는 노드: {0}',
  'Its heartbeats do not arrive. The cluster treats a broker as dead once its session has expired.':
    '하트비트가 전달되지 않으므로, 세션이 만료되면 클러스터는 이 브로커가 죽었다고 판단합니다.',
  "It does not get the controller's decisions, so its metadata is old or empty.":
    '컨트롤러의 결정을 받지 못하므로 메타데이터가 오래되었거나 비어 있습니다.',
  'Repair the links: {0}': '연결 장애 해제: {0}',
  'The address is a dynamic setting. Change or delete it with kafka-configs --alter --broker {0}':
    '이 주소는 동적 설정입니다. 다음 명령으로 바꾸거나 삭제하세요: kafka-configs --alter --broker {0}',
  'To change an address, start the broker with another setting:':
    '주소를 바꾸려면 설정을 바꿔 브로커를 다시 시작하세요.',
  'The follower on broker {0}': '팔로워인 브로커 {0}',
  '{0} cannot reach the leader: {1} ({2})': '{0}{이/가} 리더에 접속할 수 없습니다: {1} ({2})',
  'Writes that arrive at the leader:': '쓰기가 리더에 도착하면:',
  'brokers that can be reached from {0}': '{0}에서 접속할 수 있는 브로커',
  'brokers that can be reached from here': '이 컴퓨터에서 접속할 수 있는 브로커',
  'brokers that can be reached from inside': '브로커들의 네트워크 안에서 접속할 수 있는 브로커',
  'brokers that can be reached from outside': '다른 컴퓨터에서 접속할 수 있는 브로커',
  'broker {0}: {1}': '브로커 {0}: {1}',
  '{0} is not a known place. Use here, inside or outside': '{0}: here, inside, outside 중 하나여야 합니다',
} as const;
