/** Events about cut and slow links. */
export const linkSentences = {
  'Broker {0} still acts as the leader of {1}, although the controller lists no leader':
    '컨트롤러에는 리더가 없는 것으로 기록되어 있지만, 브로커 {0}{은/는} {1}의 리더로 계속 동작합니다',
  'Two leaders: broker {0} still leads {1}, because it does not know about the election':
    '리더가 둘: 브로커 {0}{은/는} 새 리더 선출을 모르고 {1}의 리더로 계속 동작합니다',
  'two leaders of {0}': '{0}의 리더가 둘',
  'waits for the controller to approve its shutdown': '컨트롤러의 종료 승인을 기다림',
  'the controller approved the shutdown of {0}': '컨트롤러가 {0}의 종료를 승인함',
  '{0} gave up its controlled shutdown': '{0}{이/가} controlled shutdown을 포기함',
  'no controller approves the shutdown of broker {0}, so it keeps running for up to {1} s of cluster time':
    '종료를 승인할 컨트롤러가 없어서 브로커 {0}{은/는} 클러스터 시간으로 최대 {1}초 동안 계속 실행됩니다',
  'broker {0} is still shutting down. To end it now: {1}': '브로커 {0}{은/는} 아직 종료 중입니다. 바로 끝내려면: {1}',
  '{0} could not register within {1}': '{0}{이/가} {1} 안에 등록하지 못함',
  'broker {0} could not register in time, so its process has exited':
    '브로커 {0}{이/가} 타임아웃 전에 등록하지 못해 프로세스가 종료되었습니다',
  'cannot report the failure of {0} to the controller': '{0}의 장애를 컨트롤러에 알리지 못함',
  'reports the failure of {0}': '{0}의 장애를 알림',
  '{0} reached the controller again': '{0}{이/가} 컨트롤러와 다시 연결됨',
  '{0} could not report the failure of {1} within {2}': '{0}{이/가} {2} 안에 {1}의 장애를 알리지 못함',
  'lost the link to {0}': '{0}{과/와} 연결이 끊김',
  'cannot connect to {0}': '{0}에 연결할 수 없음',
  'can reach {0} again': '{0}{과/와} 다시 연결됨',
  '{0} and {1} more': '{0} 외 {1}개',
  'has a delay of {1} ms to {0}': '{0}{과/와}의 연결이 {1} ms 지연됨',
  'its delay of {1} ms to {0} ends': '{0}{과/와}의 연결 지연({1} ms)이 해소됨',
  '{0} fetched over a slow link': '{0}{이/가} 지연된 연결로 복제함',
  'all brokers and clients': '모든 브로커 및 클라이언트',
  '{0}, while the old leader still accepted writes': '{0}(이전 리더는 모르고 계속 쓰기를 받음)',
  '{0} got a new session': '{0}{이/가} 세션을 새로 맺음',
  '{0}, still leads': '{0}, 아직 리더로 동작',
  '{0}, link cut': '{0}, 연결 끊김',
  '{0} is running, but a cut link blocks its heartbeats': '{0}{은/는} 실행 중이지만 연결이 끊겨 하트비트를 보내지 못함',
  'the controllers': '컨트롤러',
  'the clients': '클라이언트',
  'all nodes and clients': '모든 노드 및 클라이언트',
  'yes, at {0}, but a round trip takes {1} ms': '가능({0}). 단, 왕복에 {1} ms가 걸립니다',
  '{0}: a round trip to the leader takes {1} ms, because the link is slow':
    '{0}: 연결이 지연되어 리더까지 왕복에 {1} ms가 걸립니다',
  "Broker {0} does not get the controller's decisions ({1})": '브로커 {0}{은/는} 컨트롤러의 결정을 받지 못합니다 ({1})',
  'The disk of {0} is full. Free some space: {1}': '{0}의 디스크가 가득 찼습니다. 공간 확보: {1}',
  'The migration needs links between all nodes and to ZooKeeper. Repair the links: {0}':
    '마이그레이션하려면 모든 노드와 ZooKeeper가 서로 연결되어 있어야 합니다. 연결 장애 해제: {0}',
} as const;
