/** Output and refusals of the commands that work with files: the cluster's file, snapshots, and the files of labs. */
export const fileSentences = {
  // destroy, reset and compact.
  '{0}. Remove it from there': '{0}. 그 폴더에서 삭제하세요',
  'This folder uses the cluster of a parent folder: {0}': '이 폴더는 상위 폴더의 클러스터를 사용합니다: {0}',
  'A lab is active and needs its cluster. Leave the lab first: {0}':
    '진행 중인 실습이 클러스터를 사용하고 있습니다. 먼저 실습에서 나가세요: {0}',
  'There is a cluster already: {0}. It belongs to the active lab. To create your own, first run: {1}':
    '클러스터가 이미 있습니다: {0}. 진행 중인 실습의 클러스터입니다. 직접 만들려면 먼저 실습에서 나가세요: {1}',
  '{0} with its {1}': '{0} 및 {1}',
  'This deletes {0} permanently. To confirm: {1}': '{0}{을/를} 영구히 삭제합니다. 계속하려면: {1}',
  'Delete {0} permanently?': '{0}{을/를} 영구히 삭제할까요?',
  'Nothing was deleted.': '아무것도 삭제하지 않았습니다.',
  'Deleted {0}': '{0}{을/를} 삭제했습니다',
  'This discards all changes to {0} since init or import. To confirm: {1}':
    'init 또는 import 이후 {0}에 생긴 변경을 모두 버립니다. 계속하려면: {1}',
  'Reset {0} to its initial state?': '{0}{을/를} 처음 상태로 되돌릴까요?',
  'Nothing was changed.': '아무것도 바꾸지 않았습니다.',
  'The cluster is in its initial state again': '클러스터를 처음 상태로 되돌렸습니다',
  'Compacted {0}: {1} MB -> {2} MB': '{0}의 크기를 줄였습니다: {1} MB -> {2} MB',

  // snapshot, export and import.
  'There is a cluster already: {0}. Replace it with: {1}': '클러스터가 이미 있습니다: {0}. 교체하려면: {1}',
  'There is no snapshot {0}. The cluster has no snapshots. Create one with: {1}':
    '스냅샷 {0}{이/가} 없습니다. 이 클러스터에는 저장된 스냅샷이 없습니다. 만들려면: {1}',
  'There is no snapshot {0}. Saved snapshots: {1}': '스냅샷 {0}{이/가} 없습니다. 저장된 스냅샷: {1}',
  'Snapshot {0} already exists. Replace it with: {1}': '스냅샷 {0}{이/가} 이미 있습니다. 교체하려면: {1}',
  '{0} exists and is not an exported cluster. Choose another file name':
    '{0}{이/가} 이미 있고, 내보낸 클러스터 파일이 아닙니다. 다른 파일 이름을 지정하세요',
  '# Run it with: {0}    Tab for all commands: {1}': '# 실행 방법: {0}    Tab 자동 완성: {1}',
  'There is no file {0}': '파일이 없습니다: {0}',
  '{0} is damaged, or was changed by hand. kafka-lab does not use it':
    '파일이 손상되었거나 직접 수정되어 사용할 수 없습니다: {0}',
  '{0} is not a regular file, so it cannot contain a cluster': '일반 파일이 아니어서 클러스터를 읽을 수 없습니다: {0}',
  '{0} is not a cluster of kafka-lab, or it is badly damaged':
    'kafka-lab의 클러스터 파일이 아니거나 심하게 손상되었습니다: {0}',
  '1 snapshot': '스냅샷 1개',
  '{0} snapshots': '스냅샷 {0}개',
  'Wrote the lab {0} with your progress to {1}. Continue it elsewhere with: {2}':
    '실습 {0}{과/와} 진행 상황을 {1}에 저장했습니다. 다른 곳에서 이어서 하기: {2}',
  'Wrote the cluster to {0}. Another user can load it with: {1}':
    '클러스터를 {0}에 저장했습니다. 다른 사용자가 불러오려면: {1}',
  'Loaded the lab {0} with its progress. Continue it with: {1}':
    '실습 {0}{과/와} 진행 상황을 불러왔습니다. 이어서 하기: {1}',
  'Loaded the cluster from {0} into {1}': '{0}의 클러스터를 {1}에 불러왔습니다',
  'the folder is incomplete. Free some space, and repeat the command':
    '폴더가 완성되지 않았습니다. 디스크 공간을 확보한 뒤 명령을 다시 실행하세요',
  'converting this cluster hid values that may be passwords. A snapshot keeps the old file with them: {0}':
    '클러스터를 변환하면서 비밀번호일 수 있는 값을 가렸습니다. 원래 값이 든 이전 파일은 스냅샷으로 보관했습니다: {0}',
  'The name {0} is reserved for kafka-lab reset. Choose another name':
    '{0}{은/는} kafka-lab reset이 사용하는 이름입니다. 다른 이름을 쓰세요',
  'Saved snapshot {0}. To return to it: {1}': '스냅샷 {0}{을/를} 저장했습니다. 복원하기: {1}',
  'Restored snapshot {0}': '스냅샷 {0}{을/를} 복원했습니다',
  'To return to the replaced cluster: {0}': '복원 전의 클러스터로 돌아가기: {0}',
  'The name {0} is reserved for a replaced cluster. Choose another name':
    '{0}{은/는} 복원 전의 클러스터를 보관할 때 쓰는 이름입니다. 다른 이름을 쓰세요',
  'No snapshots yet. Save one with: {0}': '아직 스냅샷이 없습니다. 저장하기: {0}',
  damaged: '손상됨',
  Snapshot: '스냅샷',
  'Cluster time': '클러스터 시간',
  Size: '크기',
  'Last change': '마지막 변경',
  'Deleted snapshot {0}': '스냅샷 {0}{을/를} 삭제했습니다',
  'Use letters, digits, dots, dashes and underscores, 100 at most.':
    '영문자, 숫자, 점, 하이픈, 밑줄로 100자까지 쓸 수 있습니다.',

  // env, shell, tour, and files that commands write.
  '{0} is not simulated. Use this instead: {1}': '{0} 명령은 시뮬레이션하지 않습니다. 대신 쓸 명령: {1}',
  'jps is not simulated. To list the brokers: {0}. To kill one: {1}':
    'jps는 시뮬레이션하지 않습니다. 브로커 목록: {0}. 강제 종료: {1}',
  '{0} is not simulated. Run {1}, and then type {2} in its place.':
    '{0} 명령은 시뮬레이션하지 않습니다. 먼저 {1} 명령을 실행한 뒤 {2} 명령을 대신 쓰세요.',
  'jps and ps do not show this simulated node. To kill it:':
    '시뮬레이션 노드는 jps나 ps에 나오지 않습니다. 강제 종료하려면:',
  '{0} reaches the cluster only while this runs: {1} &': '{0} 접속은 다음 명령이 실행 중일 때만 됩니다: {1} &',
  'Tab completes. Leave with exit or Ctrl-D.': 'Tab은 자동 완성, exit이나 Ctrl-D는 종료.',
  'Short words: {0}': '짧은 명령: {0} (힌트, 다음, 종료처럼 한글로 입력해도 됩니다)',
  drill: '훈련',
  'no cluster yet': '클러스터 없음',
  'A drill has no steps. After the repair: {0}': '훈련에는 단계가 없습니다. 복구를 마쳤으면: {0}',
  'get a hint': '힌트 보기',
  'show the step again': '현재 단계 다시 보기',
  'check the step, and say what is missing': '단계를 확인하고 남은 일 보기',
  'go on to the next step': '다음 단계로 이동',
  'take back the last change': '마지막 변경 되돌리기',
  'show the alert again': '알람 다시 보기',
  'list the possible causes': '가능한 원인 목록 보기',
  'end the drill, and get the score': '훈련을 끝내고 점수 보기',
  'leave this shell': '셸 종료',
  '{0}: leader {1}, ISR {2}': '{0}: 리더 {1}, ISR {2}',
  '(offsets {0}-{1})': '(오프셋 {0}-{1})',
  '({0} in all)': '(모두 {0})',
  'Other partitions that have changed: {0}': '그 밖에 바뀐 파티션: {0}개',
  '{0} exists, and was not written by this command. Move it away, or name another file':
    '{0}{이/가} 이미 있는데 이 명령이 만든 파일이 아닙니다. 다른 곳으로 옮기거나 다른 파일을 지정하세요',
  "{0} has all commands now, like Kafka's bin folder. Try: cd {1} && ./kafka-topics.sh":
    'Kafka의 bin 폴더처럼 {0}에 모든 명령을 넣었습니다. 실행해 보기: cd {1} && ./kafka-topics.sh',
  '{0} contains a colon, so it cannot be on the PATH': '{0}에 콜론이 있어 PATH에 넣을 수 없습니다',
  '{0} contains control characters': '{0}에 제어 문자가 있습니다',
  'Cannot make a folder of links: {0}. Set KAFKA_LAB_HOME to a writable folder':
    '링크 폴더를 만들 수 없습니다: {0}. KAFKA_LAB_HOME을 쓰기 가능한 폴더로 지정하세요',
  '{0} is not a link that kafka-lab made: move it away':
    '{0}{은/는} kafka-lab이 만든 링크가 아닙니다. 다른 곳으로 옮기세요',
  'The tour stops here: {0} ended with exit code {1}. This is a bug. Please report it':
    '{0}{이/가} 종료 코드 {1}{으로/로} 끝나 둘러보기를 중단합니다. 버그이니 제보해 주세요',
  'name a node, such as kafka-lab log 1, or a folder with --dir':
    'kafka-lab log 1처럼 노드를 지정하거나 --dir로 폴더를 지정하세요',
  "The cluster's history has changed. The log begins again.":
    '클러스터의 이력이 바뀌어 로그를 처음부터 다시 출력합니다.',
  '{0} contains other files. Name a new or empty folder': '{0}에 다른 파일이 있습니다. 새 폴더나 빈 폴더를 지정하세요',
  "{0} can't be written: {1}": '{0}에 쓸 수 없습니다: {1}',

  // Commands for the authors of labs, and for trainers.
  '{0} is not a lab: it has no front matter that describes its cluster':
    '{0}{은/는} 실습 파일이 아닙니다. 클러스터를 기술하는 front matter가 없습니다',
  "{0} needs these actions on brokers: {1}. Add --with 'COMMAND {verb} {id}', or do them by hand on a terminal":
    "{0}에는 브로커 조작({1})이 필요합니다. --with 'COMMAND {verb} {id}'를 붙이거나, 터미널에서 실행해 직접 조작하세요",
  '{0} results differ from {1}': '결과 {0}개가 {1}{과/와} 다릅니다',
  'Lines with "-" are in the file, lines with "+" are the real output. To write the output into the file: {0}':
    '"-" 줄은 파일의 내용이고 "+" 줄은 실제 출력입니다. 실제 출력을 파일에 기록하기: {0}',
  '{0} has no console block with a command: ```console': '{0}에 명령이 들어 있는 console 블록이 없습니다: ```console',
  'every command prints the expected output': '모든 명령의 출력이 파일과 같습니다',
  'the console blocks print the expected output. Blocks that did not run: {0} (line {1})':
    'console 블록의 출력이 파일과 같습니다. 실행하지 않은 블록: {0}개({1}행)',
  'The output of {0} differs. {1}': '{0}의 출력이 파일과 다릅니다. {1}',
  '{0} is a translation and uses the commands of {1}. Run that file with --update':
    '{0}{은/는} 번역본이며 {1}의 명령을 사용합니다. 원본을 --update와 함께 실행하세요',
  '{0} has other blocks than {1}: write them by hand, then: {2}':
    '{0}의 블록이 {1}{과/와} 다릅니다. 직접 고친 뒤 검사하세요: {2}',
  '{0} of {1} labs have problems. {2}': '실습 {1}개 중 {0}개에 문제가 있습니다. {2}',
  'There is no file {0}. See the labs with: {1}': '파일 {0}{이/가} 없습니다. 실습 목록 보기: {1}',
  '{0} cannot be read: {1}': '{0}{을/를} 읽을 수 없습니다: {1}',
  '{0} would run {1}. Read it, then agree with --yes':
    '{0}{은/는} {1}{을/를} 실행합니다. 파일을 읽어 보고 동의하면 --yes를 붙이세요',
  '{0} would run these commands in a temporary folder:': '{0}{이/가} 임시 폴더에서 실행할 명령:',
  'Run them?': '실행할까요?',
  'Nothing was run.': '아무것도 실행하지 않았습니다.',
  'Write two letters, such as ko.': 'ko처럼 영문자 두 개로 입력하세요.',
  'Wrote {0}. It contains your progress, the results of the checks, and your commands. Give it to your trainer.':
    '{0}{을/를} 저장했습니다. 진행 상황, 검사 결과, 입력한 명령이 들어 있습니다. 강사에게 제출하세요.',
  '--kafka-home and --with need --real': '--kafka-home과 --with에는 --real이 필요합니다',
  '--real needs --kafka-home, for the official tools':
    '--real에는 공식 도구의 위치를 알려 주는 --kafka-home이 필요합니다',
  '--update writes the output of the simulation. You cannot use it with --real':
    '--update는 시뮬레이션의 출력을 기록하므로 --real과 함께 쓸 수 없습니다',
  '{0} was handed in and cannot be read: it is damaged or incomplete. Ask for it again':
    '제출 파일 {0}{이/가} 손상되었거나 불완전해서 읽을 수 없습니다. 다시 제출받으세요',
  '{0} is not a hand-in': '{0}{은/는} 제출 파일이 아닙니다',
  'There is no hand-in. A learner writes one with: {0}': '제출 파일이 없습니다. 학습자가 이 명령으로 만듭니다: {0}',
  '{0}:{1}: {2}. See all with: {3}': '{0}:{1}: {2}. 모든 문제 보기: {3}',
  '{0} cannot be the name of a lab: use lowercase letters, digits and -':
    '{0}{은/는} 실습 이름으로 쓸 수 없습니다. 영문 소문자, 숫자, -만 쓰세요',
  'There is a file {0} already': '파일 {0}{이/가} 이미 있습니다',
  'Wrote {0}. Change it, then check it: {1}': '{0}{을/를} 만들었습니다. 내용을 고친 뒤 검사하세요: {1}',

  // verify.
  'Failed checks: {0} of {1}. The file is damaged, or kafka-lab has a bug. Report it with the output of: {2}':
    '규칙 {1}개 중 {0}개를 위반했습니다. 파일이 손상되었거나 kafka-lab의 버그입니다. 다음 명령의 출력과 함께 제보해 주세요: {2}',
  broken: '위반',
  holds: '정상',
  '{0} after an acknowledgement ({1})': '성공 응답을 받은 {0}({1})',
  'The file is not damaged': '파일이 손상되지 않았습니다',
  'No batch of records changed after it was written, and no log has a gap':
    '모든 레코드 배치가 기록된 그대로이고, 로그에 빈 구간이 없습니다',
  'Time never goes back, and nothing happened later than the clock shows':
    '시간이 거꾸로 가지 않았고, 현재 시각보다 나중에 일어난 일이 없습니다',
  "A replay of the cluster's history gives the current state": '이력을 처음부터 재생해도 같은 상태가 됩니다',
  'Every broker in the ISR is in the list of replicas': 'ISR의 모든 브로커는 레플리카 목록에 있습니다',
  'If ELR is turned off, a partition that has had a leader never has an empty ISR':
    'ELR을 쓰지 않으면, 리더가 있었던 파티션의 ISR은 비지 않습니다',
  'A leader is in the ISR': '리더는 ISR에 있습니다',
  'A leader is alive as far as the cluster knows, and writes only while it runs':
    '리더는 클러스터가 살아 있다고 보는 브로커이고, 실행 중일 때만 기록합니다',
  'No replica is in both the ELR and the ISR': 'ELR과 ISR은 겹치지 않습니다',
  'Replicas of a partition are on different brokers': '한 파티션의 레플리카는 서로 다른 브로커에 있습니다',
  'A leader epoch never decreases. It increases with every new leader':
    '리더 에포크는 줄지 않고, 리더가 바뀔 때마다 커집니다',
  'Partition epochs grow by one with every change': '파티션 에포크는 변경될 때마다 1씩 커집니다',
  'The controller epoch never decreases. It increases with every new controller':
    '컨트롤러 에포크는 줄지 않고, 컨트롤러가 바뀔 때마다 커집니다',
  'The cluster is gone: {0} was deleted or replaced while this command ran':
    '클러스터가 사라졌습니다. 이 명령이 실행되는 동안 {0} 파일이 삭제되거나 교체되었습니다',
  '{0} begins with a byte order mark, so Kafka ignores its first line. Save it as UTF-8 without a BOM':
    '{0} 파일이 BOM으로 시작하므로 Kafka는 첫 줄을 무시합니다. BOM 없는 UTF-8로 저장하세요',
  '{0} brings the files to more than {1} lines. Leave out each file that does not describe the cluster':
    '{0} 파일까지 합치면 {1}줄이 넘습니다. 클러스터를 설명하지 않는 파일은 빼세요',
  "ZooKeeper's port {0} stays closed, because only Kafka's nodes are served. A script must not wait for it":
    'Kafka 노드의 포트만 열기 때문에 ZooKeeper 포트 {0}은(는) 열리지 않습니다. 스크립트에서 이 포트를 기다리는 부분을 지우세요',
  'The cluster is gone: it was deleted, replaced or taken back while this server ran':
    '클러스터가 사라졌습니다. 이 서버가 실행되는 동안 삭제, 교체되거나 이전 상태로 되돌려졌습니다',
} as const;
