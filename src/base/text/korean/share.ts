/** Links: `kafka-lab share`, `kafka-lab open`, and their dialogs in the site. */
export const shareSentences = {
  'print a link that contains the cluster, or names a lab or a drill':
    '클러스터를 담은 링크나 실습, 훈련 링크를 출력합니다',
  'address of the site that opens the link; default: KAFKA_LAB_SITE': '링크를 열 사이트의 주소. 기본값: KAFKA_LAB_SITE',
  "a lab's number or id; default: the active lab": '실습 번호 또는 ID. 기본값: 진행 중인 실습',
  "a drill's number or id; default: the current drill, or the seed chooses":
    '훈련 번호 또는 ID. 기본값: 현재 훈련, 없으면 시드로 선택',
  'with --lab or --drill: chooses the scenario': '--lab 또는 --drill과 함께: 시나리오를 정합니다',
  'with --drill: the level; default: 1': '--drill과 함께: 레벨. 기본값: 1',
  "with --lab: Kafka's version and mode": '--lab과 함께: Kafka 버전과 모드',
  'a link, - for standard input, or the name of an opened link; default: list them':
    '링크, 표준 입력을 뜻하는 -, 또는 열어 둔 링크의 이름. 생략하면 목록을 보여 줍니다',
  'load a link of kafka-lab share; your own work stays as it is':
    'kafka-lab share로 만든 링크를 엽니다. 기존 작업은 그대로 남습니다',
  'return to your own work': '원래 작업으로 돌아갑니다',
  'delete an opened link with your work in it': '열어 둔 링크와 그 안에서 한 작업을 삭제합니다',
  '--back and --delete cannot be used with a link': '--back과 --delete는 링크와 함께 쓸 수 없습니다',
  '{0} must be the address of the site. It begins with https://, http:// or file://, and has no # and no space':
    '{0}에는 사이트 주소를 지정하세요. https://, http:// 또는 file://로 시작해야 하고, #이나 공백은 쓸 수 없습니다',

  'To open it, paste it into the page kafka-lab.html, or run: {0}':
    '링크를 열려면 kafka-lab.html 페이지에 붙여 넣거나 다음을 실행하세요: {0}',
  'The link contains your commands, with their records and the files that they read.':
    '링크에는 실행한 명령과 레코드, 명령이 읽은 파일이 들어 있습니다.',
  'The link contains the values of these variables of your compose file: {0}':
    '링크에는 compose 파일이 사용한 다음 변수의 값이 들어 있습니다: {0}',
  'It seems to contain a password. Everybody who gets the link can read it.':
    '비밀번호가 들어 있는 것 같습니다. 링크를 받은 사람은 누구나 읽을 수 있습니다.',
  'The file contains your records. It is not encrypted.': '파일에는 레코드가 들어 있으며, 암호화되어 있지 않습니다.',
  'The file contains hashes of SCRAM or ZooKeeper passwords. A weak password can be guessed from them.':
    '파일에는 SCRAM 또는 ZooKeeper 비밀번호의 해시가 들어 있습니다. 약한 비밀번호는 해시로 알아낼 수 있습니다.',
  'The link gives the same nodes, topics, records and groups. Some times, ids or events in the history differ.':
    '링크를 열면 노드, 토픽, 레코드, 그룹은 같습니다. 이력의 시각, ID, 이벤트는 일부 다릅니다.',
  "A consumer is still running. In the link's cluster it has stopped without notice.":
    '아직 실행 중인 컨슈머가 있습니다. 링크의 클러스터에서는 이 컨슈머가 갑자기 종료된 상태가 됩니다.',
  'The link starts the lab {0} from its beginning.': '이 링크는 실습 {0}{을/를} 처음부터 시작합니다.',
  'The link starts the drill with seed {0}, level {1} from its beginning. It hides the cause.':
    '이 링크는 시드 {0}, 레벨 {1} 훈련을 처음부터 시작합니다. 원인은 드러나지 않습니다.',
  'No link can hold this cluster: {0}. Send a file instead: {1}':
    '이 클러스터는 링크에 담을 수 없습니다: {0}. 대신 파일을 보내세요: {1}',
  'its commands give another cluster when they run again, for example because they ran at the same time':
    '명령을 다시 실행하면 다른 클러스터가 됩니다. 여러 명령을 동시에 실행했을 때 이럴 수 있습니다',
  'it is an imported cluster, which no commands have made':
    '명령으로 만든 것이 아니라 실제 클러스터에서 가져온 것입니다',
  'an older kafka-lab created it, and did not store what its commands read':
    '이전 버전의 kafka-lab으로 만들어서 명령의 입력이 저장되어 있지 않습니다',
  'real clients have changed it': '실제 클라이언트가 클러스터를 변경했습니다',
  'a link may not run {0}': '링크에서 실행할 수 없는 명령이 있습니다({0})',
  'it has more than {0} commands': '명령이 {0}개를 넘습니다',
  'its commands and their input have more than {0} bytes': '명령과 입력이 {0}바이트를 넘습니다',
  'the link would have {0} characters, and the limit is {1}': '링크가 {0}자가 되어 한도인 {1}자를 넘습니다',
  'its commands need more than {0} units of work': '명령의 작업량이 {0}단위를 넘습니다',
  'its commands need more than {0} steps of calculation': '명령의 계산량이 {0}단계를 넘습니다',
  'its commands need more than {0} s': '명령 실행에 {0}초 넘게 걸립니다',
  'No lab is active. Name one: {0}': '진행 중인 실습이 없습니다. 실습을 지정하세요: {0}',
  'A link can name only a built-in lab, and {0} is none. Send its file':
    '링크로는 내장 실습만 공유할 수 있습니다. {0}{은/는} 내장 실습이 아니므로 파일을 보내세요',
  "A link can name only a built-in drill. Send the drill's file":
    '링크로는 내장 훈련만 공유할 수 있습니다. 훈련 파일을 보내세요',
  'The drill of an exam cannot be shared': '시험에 나온 훈련은 공유할 수 없습니다',

  'This is not a link of kafka-lab. A link has #kl1x in it':
    'kafka-lab 링크가 아닙니다. 링크에는 #kl1x가 들어 있습니다',
  'The link has {0} characters, and the limit is {1}. Ask for a file from: {2}':
    '링크가 {0}자여서 한도인 {1}자를 넘습니다. 다음 명령으로 만든 파일을 요청하세요: {2}',
  'The link is cut off or was changed. Copy the whole link, or ask for it again':
    '링크가 잘렸거나 바뀌었습니다. 링크 전체를 복사하거나 다시 보내 달라고 하세요',
  'A newer kafka-lab made this link (format {0}, this one knows {1}). Update kafka-lab':
    '더 새로운 kafka-lab이 만든 링크입니다(형식 {0}, 지원하는 형식 {1}). kafka-lab을 업데이트하세요',
  'The link is not valid: {0}': '올바른 링크가 아닙니다: {0}',
  'its data cannot be unpacked, or has more than {0} bytes': '압축을 풀 수 없거나 {0}바이트를 넘습니다',
  'this kafka-lab does not understand its field "{0}"': '이 kafka-lab은 "{0}" 필드를 해석할 수 없습니다',
  'The link was not opened: {0}': '링크를 열지 않았습니다: {0}',
  'This kafka-lab does not have the lab {0}. Update kafka-lab':
    '이 kafka-lab에는 실습 {0}{이/가} 없습니다. kafka-lab을 업데이트하세요',
  'This kafka-lab does not have the drill of the link. Update kafka-lab':
    '이 kafka-lab에는 링크의 훈련이 없습니다. kafka-lab을 업데이트하세요',
  'The link starts the built-in lab "{0}".': '이 링크는 내장 실습을 시작합니다: "{0}"',
  'The link starts the built-in drill with seed {0}, level {1}.':
    '이 링크는 시드 {0}, 레벨 {1}의 내장 훈련을 시작합니다.',
  'The link runs these simulated commands on a new cluster. Your own work stays as it is.':
    '이 링크는 새 클러스터에서 다음 명령을 시뮬레이션합니다. 기존 작업은 그대로 남습니다.',
  '  The file {0}:': '  파일 {0}:',
  '  More lines: {0}': '  외 {0}줄',
  'Open the link?': '링크를 열까요?',
  'Nothing was run. To open the link, add --yes': '아무것도 실행하지 않았습니다. 링크를 열려면 --yes를 붙이세요',
  "This cluster differs from the sender's. Another release of kafka-lab may have made the link. Ask for an export.":
    '보낸 사람의 클러스터와 다릅니다. 다른 버전의 kafka-lab이 만든 링크일 수 있습니다. 내보낸 파일을 요청하세요.',
  'Opened the link as {0}. All commands here use its cluster now.':
    '링크를 열었습니다({0}). 이제 여기서 실행하는 명령은 모두 이 클러스터를 사용합니다.',
  'All commands here use {0} again, as you left it.': '{0}{으로/로} 돌아왔습니다. 하던 작업이 그대로 남아 있습니다.',
  'Return to your own work: {0}': '원래 작업으로 돌아가기: {0}',
  'Come here again later: {0}': '나중에 다시 열기: {0}',
  'No link is open. Commands use your own work.': '열려 있는 링크가 없습니다. 명령은 원래 작업에 적용됩니다.',
  'Commands use your own work again. Return to the link: {0}': '원래 작업으로 돌아왔습니다. 링크 다시 열기: {0}',
  'Commands use {0}.': '지금은 {0}{을/를} 사용하고 있습니다.',
  'Opened links: {0}': '열어 둔 링크: {0}',
  'There is no opened link {0}. See them with: {1}': '열어 둔 링크 중에 {0}{이/가} 없습니다. 목록 보기: {1}',

  Share: '공유',
  'Share a link': '링크 공유',
  'The cluster as it is now': '현재 상태의 클러스터',
  'Making the link and testing it...': '링크를 만들어 검증하는 중...',
  'The link': '링크',
  'Copy the link': '링크 복사',
  'The link is copied.': '링크를 복사했습니다.',
  'The browser does not let the page copy. The link is selected, so copy it yourself.':
    '브라우저가 복사를 허용하지 않습니다. 링크를 선택해 두었으니 직접 복사하세요.',
  'The receiver opens their own kafka-lab.html, and pastes it under "Open a link".':
    '받는 사람은 자신의 kafka-lab.html을 열고 "링크 열기"에 붙여 넣으면 됩니다.',
  'No link can hold this cluster: {0}. Send the export instead.':
    '이 클러스터는 링크에 담을 수 없습니다: {0}. 대신 내보낸 파일을 보내세요.',
  'Download the export': '내보낸 파일 다운로드',
  'Open a link': '링크 열기',
  'Paste the whole link. You see its commands before anything runs.':
    '링크 전체를 붙여 넣으세요. 실행하기 전에 명령을 먼저 보여 줍니다.',
  'Show its commands': '명령 보기',
  'Reading the link...': '링크를 읽는 중...',
  'Open the link': '이 링크 열기',
  'Opening the link...': '링크를 여는 중...',
  'Links that you have opened': '전에 열었던 링크',
  'You have opened this link before. You continue where you left it.':
    '전에 열었던 링크입니다. 하던 곳에서 이어집니다.',
  'The link is open. Your own cluster stays as it is.': '링크를 열었습니다. 원래 클러스터는 그대로 남아 있습니다.',
  'You are in an opened link ({0}).': '링크로 연 클러스터를 사용하고 있습니다({0}).',
  'Back to my own work': '원래 작업으로 돌아가기',
} as const;
