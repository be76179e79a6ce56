/** The site's notices about saving, and its dialog for erasing. */
export const siteStorageSentences = {
  'Another tab is running a command. This tab continues when that command has ended.':
    '다른 탭에서 명령을 실행 중입니다. 그 명령이 끝나면 이 탭이 이어서 실행됩니다.',
  'Another tab changed the same files before this tab could save them. The versions of this tab are in {0}.':
    '이 탭이 저장하기 전에 다른 탭이 같은 파일을 변경했습니다. 이 탭의 파일은 {0}에 보관했습니다.',
  "The browser's storage is full, so your latest work is not saved. Download it before you close this tab.":
    '브라우저 저장 공간이 가득 차서 최근 작업을 저장하지 못했습니다. 탭을 닫기 전에 다운로드하세요.',
  'The browser does not let this page save your work. Download it before you close this tab.':
    '브라우저가 저장을 차단해서 작업이 저장되지 않습니다. 탭을 닫기 전에 다운로드하세요.',
  'A newer version of this page uses the storage, so this tab cannot save. Download your work before you close it.':
    '새 버전의 페이지가 저장소를 사용하고 있어서 이 탭에서는 저장할 수 없습니다. 탭을 닫기 전에 작업을 다운로드하세요.',
  'Saving works again. All your work is saved.': '다시 저장할 수 있습니다. 모든 작업을 저장했습니다.',
  'Erase everything…': '모두 지우기…',
  'Erase everything?': '모두 지울까요?',
  'This removes all clusters, files and lab progress from this browser, in all tabs. You cannot undo this.':
    '이 브라우저의 모든 클러스터, 파일, 실습 진행 상황을 지웁니다. 다른 탭에도 적용되며 되돌릴 수 없습니다.',
  'Erase everything': '모두 지우기',
  'The saved work could not be erased. Remove the data of this site in the settings of the browser.':
    '저장된 작업을 지우지 못했습니다. 브라우저 설정에서 이 사이트의 데이터를 삭제하세요.',
  '{0} is not saved. Files, clusters and labs there are lost at a reload.':
    '{0} 폴더는 저장되지 않습니다. 새로 고치면 그 안의 파일, 클러스터, 실습이 사라집니다.',
  Topics: '토픽',
  Settings: '설정',
  'Leader elections': '리더 선출',
  'Moving replicas': '레플리카 이동',
  Records: '레코드',
  'Your changes in this step are taken back, and it gives no points.':
    '이 단계에서 바꾼 내용이 취소되고, 이 단계의 점수는 받지 못합니다.',
  'The drill ends without a score. You cannot continue it.': '훈련이 점수 없이 끝나며, 이어서 할 수 없습니다.',
  'A new round replaces the one that you have begun.': '새 라운드를 시작하면 진행 중인 라운드는 사라집니다.',
  'The file has changed since you opened it. Save again to replace that change.':
    '파일을 연 뒤에 다른 곳에서 내용이 바뀌었습니다. 한 번 더 저장하면 그 변경을 덮어씁니다.',
  'There is a file {0} already. Choose another name.': '{0} 파일이 이미 있습니다. 다른 이름을 쓰세요.',
  'Both terminals are busy, so this ran beside them: {0}': '두 터미널이 모두 사용 중이라서 따로 실행했습니다: {0}',
} as const;
