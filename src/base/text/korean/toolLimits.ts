/** What kafka-lab says on a terminal if one of Kafka's tools is missing, or reaches a limit of the simulation. */
export const toolLimitSentences = {
  'the metadata of this broker lists no brokers. The real tool waits until it lists one':
    '이 브로커의 메타데이터에 브로커가 하나도 없습니다. 실제 도구는 브로커가 나타날 때까지 기다립니다',
  'kafka-cluster unregister-controller is not simulated':
    'kafka-cluster unregister-controller는 시뮬레이션하지 않습니다',
  '--unregister is not simulated. Nothing was removed.':
    '--unregister는 시뮬레이션하지 않습니다. 아무것도 제거하지 않았습니다.',
  'A simulated producer cannot run forever. Set --max-messages to at most 1,000,000.':
    '시뮬레이션에서는 프로듀서를 끝없이 실행할 수 없습니다. --max-messages를 1,000,000 이하로 지정하세요.',
  'kafka-{0}-groups --{1}: no {0} groups are simulated': 'kafka-{0}-groups --{1}: {0} 그룹은 시뮬레이션하지 않습니다',
  'This asks for {0} combinations of resource, principal and host, but a command can have at most 10,000.':
    '리소스, 주체, 호스트의 조합이 {0}개입니다. 명령 하나의 한도는 10,000개입니다.',
  'The producer has stopped, because one run can write at most {0} records or {1}':
    '한 번 실행의 한도(레코드 {0}개 또는 {1})에 도달해 프로듀서를 멈췄습니다',
  'This asks for {0}. Nothing was written.': '요청이 한도를 넘어 아무것도 쓰지 않았습니다: {0}.',
  '{0} records, but one run can write at most {1}': '레코드 {0}개(한 번 실행에 최대 {1}개)',
  '{0} bytes, but one run can write at most {1}': '{0}바이트(한 번 실행에 최대 {1})',
  '{0} seconds, but one run can last at most 10,000': '{0}초(한 번 실행에 최대 10,000초)',
  "The producer has stopped, because one run can add at most 2 GB to the cluster's file":
    '한 번 실행으로 클러스터 파일을 2 GB까지만 늘릴 수 있어 프로듀서를 멈췄습니다',
  'This asks for {0} iterations, but a password can have at most 1,000,000.':
    '반복 횟수가 {0}번입니다. 비밀번호 하나의 한도는 1,000,000번입니다.',
  'Kafka {0} ships no {1}: there it is called as {2}':
    'Kafka {0}에는 {1} 스크립트가 없습니다. 그 버전에서 실행하는 방법: {2}',
  'kafka-lab: standard output cannot be written ({0}): some of its text is lost':
    'kafka-lab: 표준 출력에 쓸 수 없어({0}) 출력 일부가 사라졌습니다',
  '{0}. Any changes that the command made are saved': '{0}. 명령이 변경한 내용은 저장되었습니다',
  'Kafka Connect is not simulated': 'Kafka Connect는 다루지 않습니다',
  'share groups are not simulated': '공유 그룹은 다루지 않습니다',
  'every client may read and write znodes': '여기서는 모든 클라이언트가 znode를 읽고 쓸 수 있습니다',
  'requests take no time here': '여기서는 요청에 시간이 걸리지 않습니다',
  'kafka-configs --entity-type client-metrics manages the same subscriptions':
    '같은 구독을 kafka-configs --entity-type client-metrics로 관리할 수 있습니다',
  'connections use PLAINTEXT, which has no delegation tokens': '연결이 PLAINTEXT라서 위임 토큰이 없습니다',
  'Kafka Streams is not simulated; kafka-consumer-groups --reset-offsets resets offsets':
    'Kafka Streams는 다루지 않습니다. 오프셋은 kafka-consumer-groups --reset-offsets로 리셋하세요',
  'there is only one cluster': '클러스터가 하나뿐입니다',
  'use kafka-lab fault to cause faults': '장애는 kafka-lab fault로 일으키세요',
  '{0} is not simulated: {1}': '{0} 명령은 시뮬레이션하지 않습니다. {1}',
  '{0} {1} and is not part of Kafka {2}': 'Kafka {2}에는 {0} 명령이 없습니다({1})',
  '{0}: use {1}': '{0}. 대신 쓸 명령: {1}',
  'was added in Kafka {0}': 'Kafka {0}에서 추가됨',
  'was removed in Kafka {0}': 'Kafka {0}에서 제거됨',
  'was removed together with ZooKeeper': 'ZooKeeper와 함께 제거됨',
} as const;
