/** `kafka-lab test`, and running scripts. */
export const scriptSentences = {
  'Scripts:': '스크립트:',
  'Only the installed kafka-lab tests and converts scripts. Here, run one with: bash FILE':
    '스크립트 테스트와 변환은 설치한 kafka-lab에서만 됩니다. 여기서 스크립트 실행하기: bash FILE',
  'run has no sleep. Use cluster.shell, in which sleep moves the clock, or run: {0}':
    'run에는 sleep이 없습니다. sleep이 시계를 움직이는 cluster.shell을 쓰거나 다음을 실행하세요: {0}',
  'The release has changed. The old cluster had Kafka {0} ({1}): --profile {2}':
    '버전이 바뀌었습니다. 이전 클러스터는 Kafka {0}({1})입니다: --profile {2}',
  'Next time, start over with the same release: {0}': '다음에 같은 버전으로 처음부터 다시 하려면: {0}',

  // The help of test.
  "a script, a folder with .sh files, or a Markdown file. Words after -- are the scripts' arguments":
    '스크립트, .sh 파일이 있는 폴더 또는 Markdown 파일. -- 뒤의 단어는 스크립트의 인자입니다',
  'run this script before each one, in the same shell and cluster':
    '각 스크립트에 앞서 같은 셸과 클러스터에서 이 스크립트를 실행합니다',
  'run the named files in your bash, with your real files and programs':
    '지정한 파일을 내 bash에서 실제 파일과 프로그램으로 실행합니다',
  'only answer with the exit code: print nothing, and never fail a test':
    '종료 코드로만 답합니다. 아무것도 출력하지 않고 테스트를 실패시키지도 않습니다',
  'run scripts as tests, each with its own cluster and without waits':
    '스크립트를 테스트로 실행합니다. 각자 자기 클러스터를 쓰고 기다리지 않습니다',
  'write the output and the errors of each script into NAME.golden':
    '각 스크립트의 출력과 오류를 NAME.golden에 저장합니다',
  "run with this version and mode instead of the script's; can be repeated":
    '스크립트의 설정 대신 이 버전과 모드로 실행합니다. 여러 번 쓸 수 있습니다',
  'run with the seeds 1 to n, to find a script that passes by luck':
    '시드 1부터 n까지로 실행해 운 좋게 통과하는 스크립트를 찾습니다',
  "run with this seed instead of the script's": '스크립트의 시드 대신 이 시드로 실행합니다',
  'real time after which a script fails': '이 실제 시간 안에 끝나지 않는 스크립트는 실패합니다',
  'also write the results as JUnit XML': '결과를 JUnit XML로도 저장합니다',

  // Its refusals.
  'There is no file or folder {0}': '파일이나 폴더 {0}{이/가} 없습니다',
  '{0} is the output of a test. Name its script instead': '{0}{은/는} 테스트의 출력입니다. 스크립트를 지정하세요',
  '{0} has no file that ends in .sh. Its subfolders are not searched':
    '{0}에 .sh로 끝나는 파일이 없습니다. 하위 폴더는 찾지 않습니다',
  '--update cannot be used with {0}, because such runs have no golden file':
    '{0} 실행은 골든 파일을 쓰지 않으므로 --update와 함께 쓸 수 없습니다',
  '{0} applies only to scripts. {1} chooses its own cluster':
    '{0} 옵션은 스크립트에만 적용됩니다. {1}{은/는} 클러스터를 스스로 정합니다',
  '{0} is the set-up. Name a script to test too': '{0}{은/는} 준비 스크립트입니다. 테스트할 스크립트도 지정하세요',
  '--shell gives scripts all your rights, so name each file, and not the folder {0}':
    '--shell은 스크립트에 내 권한을 모두 주므로 폴더 {0} 대신 파일을 하나씩 지정하세요',
  '--shell needs bash on Linux or macOS. On Windows, use WSL':
    '--shell에는 Linux나 macOS의 bash가 필요합니다. Windows에서는 WSL을 쓰세요',
  'A console block cannot show the line "{0}" as output. Indent the output of this command with {1}: {2}':
    'console 블록은 "{0}" 줄을 출력으로 담을 수 없습니다. 다음 명령 뒤에 {1}{을/를} 붙여 출력을 들여 쓰세요: {2}',

  // Why a command of a script has not done its job.
  'It cannot read the file {0}.': '{0} 파일을 읽을 수 없습니다.',
  'A test sees no real file by its absolute path. Create the file or its folder in a script for --setup FILE.':
    '테스트에서는 절대 경로로 실제 파일에 접근할 수 없습니다. --setup FILE로 지정하는 스크립트에서 그 파일이나 폴더를 만드세요.',
  'It cannot load the class {0}.': '{0} 클래스를 불러올 수 없습니다.',
  '--{0} has no value, so it has taken {1} for one.': '--{0}에 값이 없어서 {1}{을/를} 값으로 받았습니다.',
  'It has read nothing, because there is no topic {0}.': '{0} 토픽이 없어서 아무것도 읽지 못했습니다.',
  'It has read nothing, because its group has no coordinator.': '그룹 코디네이터가 없어서 아무것도 읽지 못했습니다.',
  'It has read nothing, because there is no partition {0}.': '{0} 파티션이 없어서 아무것도 읽지 못했습니다.',
  'It has read nothing, because {0} has no leader.': '{0}에 리더가 없어서 아무것도 읽지 못했습니다.',
  'It has found no partition to reset.': '오프셋을 리셋할 파티션이 없습니다.',
  'The ! before it expects a failure, but it has done its job.': '앞에 !가 있어 실패해야 하지만 성공했습니다.',
  'It has no arguments.': '인자가 없습니다.',
  'It has reached no broker.': '어느 브로커에도 연결하지 못했습니다.',
  'It was stopped before its end.': '끝나기 전에 중단되었습니다.',
  'It names no server in the form HOST:PORT.': 'HOST:PORT 형식의 서버 주소가 없습니다.',
  'This cluster has no host {0}.': '이 클러스터에는 {0} 호스트가 없습니다.',
  'The built-in shell has no program {0}.': '내장 셸에는 {0} 프로그램이 없습니다.',
  'kafka-lab {0} needs a process of its own.': 'kafka-lab {0}에는 별도의 프로세스가 필요합니다.',
  'The set-up has called init already. Only one of the two files may do that.':
    '준비 스크립트가 이미 init을 실행했습니다. init은 두 파일 중 하나에서만 실행할 수 있습니다.',
  'Kafka {0} has it. Try: --profile {1}': 'Kafka {0}에는 있습니다. 다음 옵션을 써 보세요: --profile {1}',
  'Put this line into a file for --setup FILE:{0}': '다음 줄을 파일에 넣고 --setup FILE로 지정하세요:{0}',
  'Define a function in its place, in a file for --setup FILE. For example:{0}':
    '같은 이름의 함수를 파일에 정의하고 --setup FILE로 지정하세요. 예:{0}',
  '--shell runs the script in your bash, where it can reach your real files and servers.':
    '--shell을 쓰면 내 bash에서 실행합니다. 이때는 스크립트가 실제 파일과 서버에 접근할 수 있습니다.',
  'Give a consumer --timeout-ms or --max-messages, or end the tool with timeout or kill.':
    '컨슈머에 --timeout-ms나 --max-messages를 주거나, timeout이나 kill로 도구를 끝내세요.',
  'An assert that may fail, as in a loop that polls, needs --condition.':
    '폴링 루프처럼 실패해도 되는 assert에는 --condition이 필요합니다.',

  // Its results.
  '{0} with the seed {1}': '{0}, 시드 {1}',
  'an assert fails': 'assert 실패',
  'a command cannot run': '명령을 실행할 수 없음',
  'a file is missing': '파일이 없음',
  '{0} should have failed': '{0}{이/가} 실패해야 하는데 성공함',
  '{0} has an error': '{0} 오류',
  'in the set-up, {0}': '준비 스크립트에서 {0}',
  'exit ends the shell before the script has run': 'exit이 스크립트 실행 전에 셸을 끝냄',
  '{0} cannot be copied into the temporary folder': '{0}{을/를} 임시 폴더에 복사할 수 없음',
  'a tool would wait for ever': '도구가 끝없이 기다리게 됨',
  'exits with {0}': '종료 코드 {0}',
  'does not end within {0} s (see --timeout)': '{0}초 안에 끝나지 않음(--timeout 참고)',
  'prints more than {0} MB': '출력이 {0} MB를 넘음',
  'differs from {0}': '{0}{과/와} 다름',
  'the output of {0} differs': '{0}의 출력이 다름',
  'seed {0}': '시드 {0}',
  '{0} seeds': '시드 {0}개',
  'wrote {0}': '{0} 저장함',
  '1 assert': 'assert 1개',
  '{0} asserts': 'assert {0}개',
  'equal output': '출력 일치',
  'checked only for errors': '오류 여부만 확인함',
  'output not compared': '출력은 비교하지 않음',
  'no golden file': '골든 파일 없음',
  'called from {0}': '호출한 곳: {0}',
  'At that moment: {0}': '그때 클러스터: {0}',
  'Also, {0}: {1}': '그 밖에 {0}: {1}',
  'Note: the command at {0} cannot run, which its ! expects.':
    '참고: {0}의 명령은 실행할 수 없지만 앞에 !가 있어 예상된 것으로 봅니다.',
  'Note: this job was still running at the end, and was killed: {0}':
    '참고: 스크립트가 끝날 때까지 실행 중이던 작업을 강제 종료했습니다: {0}',
  'Note: not set: {0}. Set variables in a script for --setup FILE.':
    '참고: {0} 값이 없습니다. 변수는 --setup FILE로 지정하는 스크립트에서 설정하세요.',
  'Note: not set: {0}. Give arguments after --.': '참고: {0} 값이 없습니다. 인자는 -- 뒤에 쓰세요.',
  'Note: a test begins without topics. Create them in a script for --setup FILE.':
    '참고: 테스트는 토픽 없이 시작합니다. 필요한 토픽은 --setup FILE로 지정하는 스크립트에서 만드세요.',
  'If the file may be missing, branch on the command, or add || true.':
    '파일이 없어도 된다면 명령의 결과로 분기하거나 || true를 붙이세요.',
  'If the error is on purpose, branch on the command, or add || true.':
    '의도한 오류라면 명령의 결과로 분기하거나 || true를 붙이세요.',
  'If the error is on purpose, branch on its text with 2>&1 | grep -q, or add || true.':
    '의도한 오류라면 2>&1 | grep -q로 오류 메시지를 확인해 분기하거나 || true를 붙이세요.',
  'If the error is on purpose, add || true.': '의도한 오류라면 || true를 붙이세요.',
  "The tool exits with 0 after this error, so the script's check does not see it. {0}":
    '이 도구는 오류가 나도 종료 코드 0으로 끝나므로 스크립트의 검사에 걸리지 않습니다. {0}',
  'Other errors: {0}': '그 밖의 오류: {0}개',
  'The last output:': '마지막 출력:',
  'Saved as expected: {0}': '예상된 오류로 저장함: {0}',
  'Note: the script has asked for {0}, which the built-in shell lacks.':
    '참고: 스크립트가 {0}{이/가} 있는지 확인했지만 내장 셸에는 없습니다.',
  "calls neither kafka-lab nor one of Kafka's tools": 'kafka-lab도 Kafka 도구도 호출하지 않음',
  'Scripts of subfolders that have not run: {0}, such as {1}': '실행하지 않은 하위 폴더의 스크립트: {0}개(예: {1})',
  "With --shell, only kafka-lab, Kafka's tools and the script's exit code are judged.":
    '--shell에서는 kafka-lab, Kafka 도구, 스크립트의 종료 코드만 판정합니다.',
  'If these errors are on purpose, save them: {0}': '의도한 오류라면 저장하세요: {0}',
  'The diff has {0} more lines.': 'diff가 {0}줄 더 있습니다.',
  '{0} passed, {1} failed in {2}': '{0}개 통과, {1}개 실패, {2} 걸림',
  '{0}, with {1} of cluster time': '{0}(클러스터 시간 {1})',
  'Accept the new output: {0}': '새 출력 받아들이기: {0}',
  'Repeat the failure: {0}': '실패 재현하기: {0}',
} as const;
