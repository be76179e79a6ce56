/** The verdict of `kafka-lab practice` */
export const practiceVerdictSentences = {
  'You have repaired a mistake, but it counts. {0}': '도중에 바로잡은 실수도 오답으로 칩니다. {0}',
  'Take back what the goal does not need: {0}.': '목표에 필요 없는 변경을 되돌리세요. {0}.',
  'An ISR fell below min.insync.replicas, so writes with acks=all would fail.':
    'ISR이 min.insync.replicas보다 작아져 acks=all 쓰기를 받지 못하는 순간이 생겼습니다.',
  'A broker was killed instead of being shut down cleanly.': '브로커를 정상 종료하지 않고 강제 종료했습니다.',
  'A partition went offline.': '파티션이 오프라인이 되었습니다.',
  'Acknowledged records were lost.': '성공 응답을 받은 레코드가 유실되었습니다.',
  'A value of its own does not follow later changes of the default.':
    '값을 따로 지정하면 나중에 기본값이 바뀌어도 따라가지 않습니다.',
  'A replication throttle is still set.': '복제 스로틀이 남아 있습니다.',
  'A partition still needs another leader.': '리더를 바꿔야 할 파티션이 남아 있습니다.',
  'A partition is still offline.': '오프라인 파티션이 남아 있습니다.',
  'The replicas of a partition are not where the goal wants them.': '레플리카 배치가 목표와 다른 파티션이 있습니다.',
  'A reassignment is still running.': '재할당이 진행 중입니다.',
  'A setting still overrides the default.': '기본값을 덮어쓰는 설정이 남아 있습니다.',
  'A setting still needs another value.': '값을 바꿔야 할 설정이 남아 있습니다.',
  'An offset of the group still has to move.': '옮겨야 할 그룹 오프셋이 남아 있습니다.',
  'A broker is still catching up. To wait: {0}': '복제를 따라잡는 중인 브로커가 있습니다. 기다리기: {0}',
  'If you need to let time pass: {0}': '기다려야 한다면: {0}',
  'A broker has not completed its restart.': '재시작을 마치지 않은 브로커가 있습니다.',
  'A broker still has to be shut down.': '종료해야 할 브로커가 남아 있습니다.',
  'There is more to delete.': '삭제할 대상이 남아 있습니다.',
  'The topic needs more partitions.': '토픽의 파티션이 부족합니다.',
  'A part of the goal is still open.': '목표의 일부가 남아 있습니다.',
  'this way counts as a miss': '이 방법은 오답으로 처리됩니다',
} as const;
