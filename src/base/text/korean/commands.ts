/** Output of `kafka-lab init`, `undo`, `redo`, `migrate` and `timeline`. */
export const commandSentences = {
  // A new cluster.
  'Made a cluster of Kafka {0} ({1}) with {2} in {3}': 'Kafka {0}({1}) 클러스터를 만들었습니다. {2}, 파일 {3}',
  ZooKeeper: 'ZooKeeper',
  'KRaft, {0}': 'KRaft, {0}',
  'brokers are controllers too': '브로커가 컨트롤러도 맡음',
  'Look at it: {0}': '살펴보기: {0}',

  // undo and redo.
  'Took back: {0} (it ran {1}, cluster time)': '명령을 되돌렸습니다(실행 시점: 클러스터 시간으로 {1}): {0}',
  'Repeated: {0}': '명령을 다시 실행했습니다: {0}',
  '{0} h ago': '{0}시간 전',
  '{0} min ago': '{0}분 전',
  '{0} s ago': '{0}초 전',
  'just now': '방금',

  // The migration from ZooKeeper to KRaft.
  '{0} {1}: {2}': '{0} {1}: {2}',
  'ZooKeeper has the metadata, and a broker is the controller':
    '메타데이터는 ZooKeeper에 있고 브로커 하나가 컨트롤러입니다',
  'KRaft controllers run with zookeeper.metadata.migration.enable and wait for the brokers':
    'KRaft 컨트롤러가 zookeeper.metadata.migration.enable을 켠 채 실행되어 브로커를 기다립니다',
  'the brokers restarted with the migration enabled, and with the addresses of the KRaft controllers':
    '브로커가 마이그레이션을 켜고 KRaft 컨트롤러 주소를 설정한 상태로 재시작되었습니다',
  'a KRaft controller is active. It has copied the metadata, and writes every change to KRaft and to ZooKeeper':
    'KRaft 컨트롤러가 활성 상태입니다. 메타데이터를 복사했고, 모든 변경을 KRaft와 ZooKeeper 양쪽에 씁니다',
  'the brokers restarted in KRaft mode. ZooKeeper still gets every change, so you can go back':
    '브로커가 KRaft 모드로 재시작되었습니다. ZooKeeper에도 계속 쓰므로 롤백할 수 있습니다',
  'the controllers no longer use ZooKeeper. You cannot go back':
    '컨트롤러가 ZooKeeper를 더는 사용하지 않습니다. 롤백할 수 없습니다',
  'The migration is finished: this is a KRaft cluster': '마이그레이션이 끝났습니다. 이제 KRaft 클러스터입니다',
  'The migration is finished: you cannot go back to ZooKeeper':
    '마이그레이션이 끝났습니다. ZooKeeper로 롤백할 수 없습니다',
  'Nothing to roll back: the migration has not started': '롤백할 것이 없습니다. 마이그레이션을 시작하지 않았습니다',
  'No KRaft controller is running. Start one: {0}': '실행 중인 KRaft 컨트롤러가 없습니다. 시작하세요: {0}',
  'Kafka {0} ({1}) has no migration. To try one, run this in an empty folder: {2}':
    'Kafka {0}({1})에는 마이그레이션이 없습니다. 해 보려면 빈 폴더에서 실행하세요: {2}',
  'This step restarts nodes one by one, so all nodes must be running. Ids of nodes that are not running: {0}':
    '이 단계에서는 노드를 차례로 재시작하므로 모든 노드가 실행 중이어야 합니다. 실행 중이 아닌 노드: {0}',

  // Durations.
  '{0} s': '{0}초',
  '{0} min': '{0}분',
  '{0} h {1} min': '{0}시간 {1}분',

  // The timeline.
  'Leaders and ISRs over time': '시간에 따른 리더와 ISR의 변화',
  'Dark: leader. Light: in the ISR. Grey: not in the ISR. Red: a leader that does not answer.':
    '진한 파랑: 리더. 연한 파랑: ISR에 있음. 회색: ISR에 없음. 빨강: 응답하지 않는 리더.',
  '{0}, gone': '{0}, 없음',
  'Wrote {0}': '{0}{을/를} 저장했습니다',
  // The progress of slow commands.
  '{0} (about {1} s left)': '{0} (약 {1}초 남음)',
  '{0} ({1} s)': '{0} ({1}초)',
  '{0}: {1} of {2}': '{0}: {1}/{2}',
  'Records sent': '보낸 레코드',
  Working: '작업 중',
  'See what it waits for: {0}': '무엇을 기다리는지 보기: {0}',
  'the clock is live, so this script waits as long as on Kafka. To run it without waits, see {0}':
    '시계가 live라서 이 스크립트는 Kafka에서와 같은 시간을 기다립니다. 기다리지 않고 실행하는 방법: {0}',
  'kafka-lab: the cluster in {0} stays live, so sleep takes real time. To change that: {1}':
    'kafka-lab: {0}의 클러스터는 계속 live 시계를 쓰므로 sleep에 실제 시간이 걸립니다. 바꾸려면: {1}',
} as const;
