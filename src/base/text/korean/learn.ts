/** The sentences of `kafka-lab learn`, and of the way between labs, rounds, drills and exams. */
export const learnSentences = {
  '{0} is damaged. It is kept as {1}': '{0} 파일이 손상되어 다음 이름으로 보관했습니다: {1}',
  '{0} is damaged. Repair it, or begin again: kafka-lab lab start {1} --again':
    '{0} 파일이 손상되었습니다. 파일을 고치거나 처음부터 다시 시작하세요: kafka-lab lab start {1} --again',
  '{0} is damaged. Repair it or move it away, then try again':
    '{0} 파일이 손상되었습니다. 파일을 고치거나 다른 곳으로 옮긴 뒤 다시 시도하세요',
} as const;
