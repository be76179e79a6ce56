export const windowsShellSentences = {
  '--real needs bash, which starts the official tools. On Windows, install kafka-lab in WSL and run it there':
    '--real 옵션은 bash로 공식 도구를 실행합니다. Windows에서는 WSL에 kafka-lab을 설치해서 실행하세요',
  'Type all lines, then press Ctrl-Z and Enter.': '모든 줄을 입력한 뒤 Ctrl-Z와 Enter를 누르세요.',
  'Some of these commands do not work in cmd or PowerShell. Type them in: {0}':
    '일부 명령은 cmd나 PowerShell에서 동작하지 않습니다. 이 셸에서 입력하세요: {0}',
  'In PowerShell, a value with commas needs double quotes: "1,2,3"':
    'PowerShell에서는 쉼표가 있는 값을 큰따옴표로 감싸세요: "1,2,3"',
  "{0} is UTF-16, which Kafka's tools misread. The > of PowerShell 5 writes that. Save it as UTF-8 without a BOM":
    '{0}: UTF-16이라서 Kafka 도구가 제대로 읽지 못합니다. PowerShell 5의 >는 UTF-16으로 저장합니다. BOM 없는 UTF-8로 저장하세요',
  "{0} begins with a byte order mark, which Kafka's tools read as data. Save it as UTF-8 without a BOM":
    '{0}: 맨 앞의 BOM을 Kafka 도구가 데이터로 읽습니다. BOM 없는 UTF-8로 저장하세요',
} as const;
