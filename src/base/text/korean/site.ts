/** The frame of the site, its lessons, its files and its dialog for pasted text. */
export const siteSentences = {
  // The frame.
  Close: '닫기',
  Menu: '메뉴',
  Guide: '안내',
  Picture: '그림',
  Terminal: '터미널',
  'Height of the terminal': '터미널 높이',
  'A simulated cluster. Nothing leaves this browser.':
    '시뮬레이션 클러스터입니다. 브라우저 밖으로 아무것도 보내지 않습니다.',
} as const;
