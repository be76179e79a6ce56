export const terminalSentences = {
  'Terminal {0}': '터미널 {0}',
  'Open terminal 2': '터미널 2 열기',
  'Close terminal 2': '터미널 2 닫기',
  'The terminal is starting…': '터미널을 시작하는 중…',
  'The first terminal stays open.': '첫 번째 터미널은 닫을 수 없습니다.',
  'Tab completes. To leave the terminal, press Esc and then Tab.':
    'Tab은 자동 완성입니다. 터미널에서 나가려면 Esc, Tab을 차례로 누르세요.',
  'Screen reader mode': '스크린 리더 모드',
  'To hear the output, press Shift-Tab and turn on the screen reader mode.':
    '출력을 들으려면 Shift-Tab으로 이동해 스크린 리더 모드를 켜세요.',
  'There is too much output to announce. Move through the rows to read it.':
    '출력이 너무 많아 모두 읽을 수 없습니다. 줄 단위로 이동하며 읽으세요.',
  'Left arrow': '왼쪽 화살표',
  'Down arrow': '아래쪽 화살표',
  'Up arrow': '위쪽 화살표',
  'Right arrow': '오른쪽 화살표',
  '(arrow keys, then Enter)': '(화살표 키로 고르고 Enter)',
  '[Some output is left out here.]': '[출력 일부를 생략했습니다.]',
  'Ctrl-C had no effect, so all running commands were killed. What earlier commands did is kept.':
    'Ctrl-C에 반응하지 않아 실행 중인 명령을 모두 강제 종료했습니다. 이전 명령의 결과는 그대로 있습니다.',
  'All running commands were killed, also this one.': '실행 중인 명령을 모두 강제 종료하면서 이 명령도 종료되었습니다.',
  "This terminal has kafka-lab, Kafka's tools, and a shell like bash.":
    '이 터미널에는 kafka-lab, Kafka 도구, bash와 비슷한 셸이 있습니다.',
  'show the state of the cluster': '클러스터 상태 보기',
  "list all commands of kafka-lab, and Kafka's tools": 'kafka-lab의 모든 명령과 Kafka 도구 보기',
  'show the options of a tool': '도구의 옵션 보기',
  "edit a file in the page's editor": '페이지의 편집기로 파일 편집',
  'list your earlier commands': '이전에 입력한 명령 보기',
  'Other programs, such as systemctl and rm, are real and act on your computer. To stop a simulated broker: {0}':
    'systemctl, rm 같은 다른 프로그램은 이 컴퓨터에서 실제로 실행됩니다. 시뮬레이션 브로커 종료: {0}',
  'Pipes, loops, grep, sed, awk and jq work. Tab completes, and Ctrl-C ends a command.':
    '파이프, 반복문, grep, sed, awk, jq를 쓸 수 있습니다. Tab은 자동 완성, Ctrl-C는 명령 중단입니다.',
  "There is no such manual. Try one of Kafka's tools: man kafka-topics":
    '해당 설명서가 없습니다. Kafka 도구를 지정해 보세요. 예: man kafka-topics',
  'Name one file, such as plan.json': '파일을 하나 지정하세요. 예: plan.json',
  '{0} is not a text file of at most 1 MB': '{0}: 1 MB 이하의 텍스트 파일이 아닙니다',
  'Did you mean {0}?': '혹시 {0}인가요?',
  'To see what this terminal has, type: help': '이 터미널에서 쓸 수 있는 명령 보기: help',
  'Answer with y or n.': 'y(네) 또는 n(아니요)으로 답하세요.',
  'If that is your answer, type: {0}': '답을 입력한 것이라면: {0}',
  '{0}. Back to your practice: {1}': '{0}. 연습으로 돌아가기: {1}',
  '{0}. Back to your labs: {1}': '{0}. 실습으로 돌아가기: {1}',
} as const;
