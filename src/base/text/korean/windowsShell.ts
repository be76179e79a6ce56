/** The Korean sentences for the shell and the console of Windows. */
export const windowsShellSentences = {
  '--real needs bash, which starts the official tools. On Windows, install kafka-lab in WSL and run it there':
    '--real 옵션은 bash로 공식 도구를 실행합니다. Windows에서는 WSL에 kafka-lab을 설치해서 실행하세요',
  'Type all lines, then press Ctrl-Z and Enter.': '모든 줄을 입력한 뒤 Ctrl-Z와 Enter를 누르세요.',
} as const;
