/** The terminals of the site. */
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
} as const;
