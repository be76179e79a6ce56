/** The text of `kafka-lab tour` between its commands. */
export const tourSentences = {
  'A cluster of three brokers. It is one file, and no server runs.':
    '브로커 3개로 된 클러스터입니다. 파일 하나이며 서버는 실행되지 않습니다.',
  'A topic with a replica on each broker. The first replica is the preferred leader.':
    '브로커마다 레플리카가 하나씩 있는 토픽입니다. 첫 번째 레플리카가 선호 리더입니다.',
  'Isr lists the in-sync replicas (ISR).': 'Isr은 동기화된 레플리카 목록(ISR)입니다.',
  'kafka-configs changes the topic. It now refuses acks=all if fewer than two replicas are in sync.':
    'kafka-configs로 토픽 설정을 바꿉니다. 이제 ISR이 두 개 이상일 때만 acks=all 쓰기를 받습니다.',
  'With acks=all, the leader acknowledges two records when every in-sync replica has them.':
    '레코드 2개를 씁니다. acks=all이면 ISR의 모든 레플리카에 복제된 뒤에 리더가 성공 응답을 보냅니다.',
  'Broker 1 shuts down cleanly. Before it stops, its leadership moves to the next in-sync replica.':
    '브로커 1을 정상 종료합니다. 종료하기 전에 리더 역할을 ISR의 다음 레플리카로 넘깁니다.',
  'Any running broker can answer. This command asks broker 2, on port 9093.':
    '살아 있는 브로커라면 어디에 요청해도 됩니다. 이 명령은 브로커 2(포트 9093)에 요청합니다.',
  'Broker 1 comes back and catches up. It is in the ISR again, but it leads nothing.':
    '브로커 1이 돌아와 따라잡습니다. ISR에는 다시 들어왔지만 리더는 아닙니다.',
  'A preferred election makes it the leader again. The controller also does so every few minutes.':
    '선호 리더 선출로 다시 리더가 됩니다. 컨트롤러도 몇 분마다 이 선출을 자동으로 실행합니다.',
  'Now things go wrong. Brokers 2 and 3 are killed. Only broker 1 stays in sync.':
    '이제 장애가 납니다. 브로커 2와 3이 강제 종료됩니다. ISR에는 브로커 1만 남습니다.',
  'Elr lists the eligible leader replicas. They left the ISR, but they have every committed record.':
    'Elr은 리더 자격이 있는 레플리카 목록입니다. ISR에서 빠졌지만 커밋된 레코드를 모두 가지고 있습니다.',
  'The leader now refuses writes with acks=all. With acks=1 it still accepts them.':
    '이제 리더는 acks=all 쓰기를 거부합니다. acks=1 쓰기는 아직 받습니다.',
  'The record "late" is acknowledged, but it is on one disk only.':
    '레코드 "late"는 성공 응답을 받았지만 디스크 하나에만 있습니다.',
  'Then broker 1 dies, too.': '이어서 브로커 1도 죽습니다.',
  'Broker 2 comes back. It may lack records that broker 1 has, so it cannot become the leader.':
    '브로커 2가 돌아옵니다. 브로커 1에 있는 레코드가 브로커 2에는 없을 수 있으므로 리더가 될 수 없습니다.',
  'If you cannot wait for broker 1, an unclean election repairs the topic. It can lose records.':
    '브로커 1을 기다릴 수 없다면 언클린 선출을 실행합니다. 토픽은 다시 동작하지만 레코드가 유실됩니다.',
  'Records that only broker 1 had are lost. The other brokers now follow broker 2.':
    '브로커 1에만 있던 레코드는 유실됩니다. 다른 브로커는 이제 브로커 2의 팔로워가 됩니다.',
  'kafka-lab remembers what happened to the cluster, and why.':
    'kafka-lab은 클러스터에 무슨 일이 왜 일어났는지 기록합니다.',
  'It also knows what happened to every record. "late" was acknowledged, and now it is lost.':
    '레코드마다 어떻게 되었는지도 알 수 있습니다. "late"는 성공 응답을 받고도 유실되었습니다.',
  '(Step {0} of {1}. Press any key to go on, q to quit)': '({1}단계 중 {0}단계. 아무 키나 누르면 계속, q는 종료)',
  'Your turn. Put the commands on your PATH and start the first lab:':
    '이제 직접 해 보세요. 명령을 PATH에 넣고 첫 실습을 시작하세요:',
  'Your turn. Start the first lab:': '이제 직접 해 보세요. 첫 실습을 시작하세요:',
  'Or create your own cluster: kafka-lab init': '직접 클러스터를 만들 수도 있습니다: kafka-lab init',
} as const;
