/** Sentences of `kafka-lab env` for PowerShell and cmd. */
export const windowsPathSentences = {
  'the shell that runs the lines; default: the one that you seem to use':
    '출력을 실행할 셸. 기본값: 사용 중인 것으로 보이는 셸',
  'cmd exists only on Windows. Use --shell sh or --shell powershell':
    'cmd는 Windows에만 있습니다. --shell sh 또는 --shell powershell을 사용하세요',
  'rem Run it with: {0}': 'rem 실행 방법: {0}',
  '{0} contains a semicolon, so it cannot be on the PATH': '{0}에 세미콜론이 있어서 PATH에 넣을 수 없습니다',
  '{0} is not a script that kafka-lab wrote: move it away':
    '{0}{은/는} kafka-lab이 만든 스크립트가 아닙니다. 다른 곳으로 옮기세요',
  "{0} has all commands now, like Kafka's bin folder. Try: {1}":
    'Kafka의 bin 폴더처럼 {0}에 모든 명령을 넣었습니다. 실행해 보기: {1}',
} as const;
