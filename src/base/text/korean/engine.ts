/** What the browser version cannot do, and its failed start. */
export const engineSentences = {
  'serve needs the installed kafka-lab, because a browser cannot open ports':
    '브라우저에서는 포트를 열 수 없습니다. serve를 쓰려면 kafka-lab을 설치하세요',
  'web needs the installed kafka-lab. This page already shows the same picture':
    'web을 쓰려면 kafka-lab을 설치해야 합니다. 같은 그림이 이미 이 페이지에 있습니다',
  '--like HOST:PORT needs the installed kafka-lab. Here, paste the output of kafka-topics --describe instead':
    '--like HOST:PORT를 쓰려면 kafka-lab을 설치해야 합니다. 여기서는 kafka-topics --describe의 출력을 붙여 넣으세요',
  '--real needs the installed kafka-lab, because a browser cannot connect to a real cluster':
    '브라우저에서는 실제 클러스터에 접속할 수 없습니다. --real을 쓰려면 kafka-lab을 설치하세요',
  'env needs the installed kafka-lab. This terminal already has all commands':
    'env를 쓰려면 kafka-lab을 설치해야 합니다. 이 터미널에서는 이미 모든 명령을 쓸 수 있습니다',
  'completion needs the installed kafka-lab. Tab already works in this terminal':
    'completion을 쓰려면 kafka-lab을 설치해야 합니다. 이 터미널에서는 이미 Tab 자동 완성이 됩니다',
  'kafka-lab could not start ({0}). Your saved work is unchanged.':
    'kafka-lab을 시작하지 못했습니다({0}). 저장된 작업은 그대로 있습니다.',
  'A part of kafka-lab ({0}) cannot be loaded. Check the network, and load the page again':
    'kafka-lab의 일부({0})를 불러오지 못했습니다. 네트워크를 확인하고 페이지를 새로 고침하세요',
  'Load the page again': '페이지 새로 고침',
} as const;
