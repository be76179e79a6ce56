/** What `kafka-lab test` says about a script's project, and about the way on after a failure. */
export const testReportSentences = {
  'Note: the script cannot see {0}. It sees only its project {1}, without .git and the hidden files of home.':
    '참고: 스크립트는 {0}{을/를} 볼 수 없습니다. 프로젝트({1})만 보이며, 그중에서도 .git과 홈 폴더의 숨김 파일은 보이지 않습니다.',
  '{0} is a symbolic link that leaves the project. Replace the link by a file':
    '{0}{은/는} 프로젝트 밖을 가리키는 심볼릭 링크입니다. 링크를 파일로 바꾸세요',
} as const;
