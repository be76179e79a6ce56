/** What status, explain, labs and the picture say about a failed ZooKeeper. */
export const zooKeeperFailureSentences = {
  'ZooKeeper has lost its data': 'ZooKeeper의 데이터가 유실되었습니다',
  'ZooKeeper is paused': 'ZooKeeper가 일시 정지되었습니다',
  'ZooKeeper is down': 'ZooKeeper가 다운되었습니다',
  '{0}. Running leaders go on, but no leader, ISR or topic can change.':
    '{0}. 실행 중인 리더는 계속 동작하지만 리더, ISR, 토픽은 바꿀 수 없습니다.',
  '{0} There is no safe fix without a backup. Do not restart a broker: it cannot start again.':
    '{0} 백업이 없으면 안전하게 복구할 수 없습니다. 브로커를 재시작하지 마세요. 다시 시작되지 않습니다.',
  '{0}. It can decide nothing without ZooKeeper': '{0}. ZooKeeper 없이는 아무것도 결정할 수 없음',
  '{0} is running, but cannot register without ZooKeeper':
    '{0}{은/는} 실행 중이지만 ZooKeeper가 없어 등록할 수 없습니다',
  '{0}. A rehearsal needs a working ZooKeeper, because no leader and no ISR changes without it.':
    '{0}. ZooKeeper 없이는 리더와 ISR이 바뀌지 않으므로, 리허설에는 정상 동작하는 ZooKeeper가 필요합니다.',
  '{0} lets ZooKeeper fail. --real cannot do that':
    '{0}에는 ZooKeeper 장애가 있습니다. --real은 이 장애를 지원하지 않습니다',
  '{0}, and the cluster cannot notice it without ZooKeeper': '{0}. ZooKeeper가 없어 클러스터가 알아차리지 못합니다',
  'the process of ZooKeeper': 'ZooKeeper 프로세스',
  'zookeeper outage': 'ZooKeeper 장애',
  'zookeeper data loss': 'ZooKeeper 데이터 유실',
} as const;
