/** How fast followers copy. */
export const replicationSentences = {
  'set how long a broker needs to return to the ISRs, and how fast it copies':
    '브로커가 ISR에 복귀하는 데 걸리는 시간과 복제 속도를 정합니다',
  'a broker that starts needs at least this long; 0s in a new cluster':
    '시작한 브로커가 복귀하는 데 걸리는 최소 시간. 새 클러스터에서는 0s',
  'what a broker copies in a second, or unlimited; 100MB in a new cluster':
    '브로커가 1초에 복제하는 양 또는 unlimited. 새 클러스터에서는 100MB',
  'Write the bytes of a second, from 1kB to 1000GB, such as 20MB. Or write unlimited.':
    '초당 바이트 수를 1kB에서 1000GB 사이로 적으세요(예: 20MB). 제한을 없애려면 unlimited라고 적으세요.',
  'Give a duration, a rate, or both: {0}': '시간이나 속도 중 하나 이상을 지정하세요: {0}',
  'broker {0} is still copying the missing {1} bytes, at {2} bytes/s':
    '브로커 {0}{이/가} 남은 {1}바이트를 초당 {2}바이트로 복제하는 중',
  'While producers write {1} bytes/s and it copies only {2}, broker {0} never catches up.':
    '프로듀서는 초당 {1}바이트를 쓰는데 복제 속도는 초당 {2}바이트뿐이어서, 브로커 {0}{은/는} 리더를 따라잡지 못합니다.',
  'Still copying: {0}, for at least {1} more.': '{0}{은/는} 아직 복제 중입니다. 최소 {1} 더 걸립니다.',
  'begins to copy the records that it lacks': '빠진 레코드를 복제하기 시작함',
  'copy at {0} bytes/s outside the ISR': 'ISR 밖에서는 초당 {0}바이트로 복제함',
  'copy without a limit': '속도 제한 없이 복제함',
  'rate of copies': '복제 속도',
  copying: '복제 중',
  'the followers of {0} fetched its newest records': '{0}의 팔로워가 최신 레코드를 가져감',
} as const;
