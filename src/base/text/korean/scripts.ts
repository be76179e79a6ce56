/** `kafka-lab test`, and running scripts. */
export const scriptSentences = {
  'Scripts:': '스크립트:',
  'Only the installed kafka-lab tests and converts scripts. Here, run one with: bash FILE':
    '스크립트 테스트와 변환은 설치한 kafka-lab에서만 됩니다. 여기서 스크립트 실행하기: bash FILE',
  'run has no sleep. Use cluster.shell, in which sleep moves the clock, or run: kafka-lab clock advance {0}':
    'run에는 sleep이 없습니다. sleep이 시계를 움직이는 cluster.shell을 쓰거나 다음을 실행하세요: kafka-lab clock advance {0}',
  'The release has changed. The old cluster had Kafka {0} ({1}): --profile {2}':
    '버전이 바뀌었습니다. 이전 클러스터는 Kafka {0}({1})입니다: --profile {2}',
  'Next time, start over with the same release: kafka-lab reset':
    '다음에 같은 버전으로 처음부터 다시 하려면: kafka-lab reset',

  // The help of test.
  'a script, a folder with .sh files, or a Markdown file': '스크립트, .sh 파일이 있는 폴더 또는 Markdown 파일',
  'run scripts as tests, each with its own cluster and without waits':
    '스크립트를 테스트로 실행합니다. 각자 자기 클러스터를 쓰고 기다리지 않습니다',
  'write the output of each script into NAME.golden': '각 스크립트의 출력을 NAME.golden에 저장합니다',
  "run with this version and mode instead of the script's; can be repeated":
    '스크립트의 설정 대신 이 버전과 모드로 실행합니다. 여러 번 쓸 수 있습니다',
  'run with the seeds 1 to n, to find a script that passes by luck':
    '시드 1부터 n까지로 실행해 운 좋게 통과하는 스크립트를 찾습니다',
  "run with this seed instead of the script's": '스크립트의 시드 대신 이 시드로 실행합니다',
  'real time after which a script fails': '이 실제 시간 안에 끝나지 않는 스크립트는 실패합니다',
  'also write the results as JUnit XML': '결과를 JUnit XML로도 저장합니다',
  'Write one of these: {0}.': '다음 중 하나를 쓰세요: {0}.',

  // Its refusals.
  'There is no file or folder {0}': '파일이나 폴더 {0}{이/가} 없습니다',
  '{0} is the output of a test. Name its script instead': '{0}{은/는} 테스트의 출력입니다. 스크립트를 지정하세요',
  '{0} has no file that ends in .sh. Its subfolders are not searched':
    '{0}에 .sh로 끝나는 파일이 없습니다. 하위 폴더는 찾지 않습니다',
  '--update cannot be used with {0}, because such runs have no golden file':
    '{0} 실행은 골든 파일을 쓰지 않으므로 --update와 함께 쓸 수 없습니다',
  '{0} applies only to scripts. {1} chooses its own cluster':
    '{0} 옵션은 스크립트에만 적용됩니다. {1}{은/는} 클러스터를 스스로 정합니다',

  // Its results.
  '{0} with the seed {1}': '{0}, 시드 {1}',
  'an assert fails ({0})': 'assert 실패({0})',
  'a tool would wait for ever ({0})': '도구가 끝없이 기다리게 됨({0})',
  'exits with {0}': '종료 코드 {0}',
  'does not end within {0} s (see --timeout)': '{0}초 안에 끝나지 않음(--timeout 참고)',
  'prints more than {0} MB': '출력이 {0} MB를 넘음',
  'needs bash for {0}, and this computer has none': '{0} 때문에 bash가 필요하지만 이 컴퓨터에는 없음',
  'differs from {0}': '{0}{과/와} 다름',
  'the output of {0} differs': '{0}의 출력이 다름',
  'seed {0}': '시드 {0}',
  '{0} seeds': '시드 {0}개',
  'wrote {0}': '{0} 저장함',
  'by its exit code': '종료 코드로 판정',
  'by its exit code (no golden file)': '종료 코드로 판정(골든 파일 없음)',
  'in bash because of {0}': '{0} 때문에 bash에서 실행',
  'The diff has {0} more lines.': 'diff가 {0}줄 더 있습니다.',
  '{0} passed, {1} failed in {2}': '{0}개 통과, {1}개 실패, {2} 걸림',
  '{0}, with {1} of cluster time': '{0}(클러스터 시간 {1})',
  'Accept the new output: {0}': '새 출력 받아들이기: {0}',
  'Repeat the failure: {0}': '실패 재현하기: {0}',
} as const;
