/** What `kafka-lab test` says about a script's project, and about the way on after a failure. */
export const testReportSentences = {
  'Note: the script cannot see {0}. It sees only its project {1}, without .git and the hidden files of home.':
    '참고: 스크립트는 {0}{을/를} 볼 수 없습니다. 프로젝트({1})만 보이며, 그중에서도 .git과 홈 폴더의 숨김 파일은 보이지 않습니다.',
  '{0} is a symbolic link that leaves the project. Replace the link by a file':
    '{0}{은/는} 프로젝트 밖을 가리키는 심볼릭 링크입니다. 링크를 파일로 바꾸세요',
  'The container {0} has exited: {1}': '컨테이너 {0}{이/가} 종료되었습니다: {1}',
  'To create the group, put this line into a file for --setup FILE:{0}':
    '그룹을 만들려면 --setup FILE로 지정하는 파일에 다음 줄을 넣으세요:{0}',
  'If it never ends by design, as a monitor, test a second script that ends it:{0}':
    '모니터처럼 원래 끝나지 않는 스크립트라면, 이를 끝내는 스크립트를 따로 만들어 테스트하세요:{0}',
} as const;
