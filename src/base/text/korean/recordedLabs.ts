/** `export --script` and `lab new --from`. */
export const recordedLabSentences = {
  // export --script
  'write the commands that have made the cluster, as a script that is also a test':
    '클러스터를 만든 명령을 테스트로도 쓸 수 있는 스크립트로 저장합니다',
  '{0} exists. Name another file, or replace an earlier export with --force':
    '{0}{이/가} 이미 있습니다. 다른 파일을 지정하거나, 전에 내보낸 파일이면 --force로 바꾸세요',
  'Trying the script on a new cluster': '새 클러스터에서 스크립트를 시험하는 중',
  'Wrote the script {0}. It gives the same cluster, and checks the result.':
    '스크립트 {0}{을/를} 저장했습니다. 같은 클러스터를 만들고 그 결과를 검사합니다.',
  'Its records seem to contain a password.': '레코드에 비밀번호가 들어 있는 것 같습니다.',
  'Save its output as a test: {0}': '출력을 테스트로 저장하기: {0}',
  'No script gives this cluster: {0}. Nothing was written. Save the cluster itself: kafka-lab export cluster.klab':
    '이 클러스터를 만드는 스크립트를 쓸 수 없습니다: {0}. 아무것도 저장하지 않았습니다. 클러스터 자체를 저장하기: kafka-lab export cluster.klab',
  'it comes from a compose file': 'compose 파일로 만든 클러스터임',
  'a consumer is still running': '컨슈머가 아직 실행 중임',
  '{0} ran at the same time as other commands': '{0}{이/가} 다른 명령과 동시에 실행됨',
  '{0} was interrupted': '{0}{이/가} 도중에 중단됨',
  'its commands give another result on a simulated clock, for example because they name a date':
    '시뮬레이션 시계에서는 명령의 결과가 다름(예: 명령에 날짜가 들어 있음)',
  'Written by {0}.': '{0} 명령으로 만들었습니다.',
  'Run the commands': '명령 실행하기',
  'Look at the result': '결과 확인하기',

  // lab new --from
  "take a script's commands, output and checks; each comment begins a step":
    '스크립트의 명령, 출력, 조건을 가져옵니다. 주석마다 새 단계가 시작됩니다',
  '{0} cannot become a lab: {1}': '{0}{을/를} 실습으로 만들 수 없습니다: {1}',
  'it needs {0}, which the shell of a lab lacks': '실습의 셸에 없는 {0}{이/가} 필요함',
  'it fails as a test: {0}. See: {1}': '테스트로 실행하면 실패함: {0}. 자세히 보기: {1}',
  'it has no command for a learner': '학습자가 실행할 명령이 없음',
  'its commands give another cluster in a lab, which has no files from other folders':
    '실습에서는 명령의 결과가 다름. 실습에는 다른 폴더의 파일이 없음',
} as const;
