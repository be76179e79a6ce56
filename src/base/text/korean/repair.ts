/** Messages about the SQLite addon. dist/repair.cjs contains only this table. */
export const repairSentences = {
  'Cannot load {0} ({1})': '{0} 파일을 불러올 수 없습니다({1})',
  'The file {0} is missing': '{0} 파일이 없습니다',
  '{0}. kafka-lab needs it for SQLite. Repair it: {1}': '{0}. SQLite를 쓰려면 이 파일이 필요합니다. 복구 명령: {1}',
  'Installing SQLite for Node {0}. This happens once. If it must be compiled, it takes a few minutes.':
    'Node {0}용 SQLite를 설치합니다. 한 번만 설치하면 되며, 컴파일이 필요하면 몇 분 걸립니다.',
  'Still installing SQLite': 'SQLite 설치 중',
  'Cannot install SQLite: {0}. {1}. Try again: {2}': 'SQLite를 설치할 수 없습니다: {0}. {1}. 다시 시도하려면: {2}',
  'The installation needs npm and its registry, and may need Python 3, make and a C++ compiler':
    '설치하려면 npm으로 레지스트리에 접속할 수 있어야 하고, Python 3, make, C++ 컴파일러가 필요할 수 있습니다',
  '"npm {0}" failed (see {1})': '"npm {0}" 명령이 실패했습니다(로그: {1})',
  'the compiled file does not load (see {0})': '컴파일한 파일을 불러올 수 없습니다(로그: {0})',
  'SQLite is installed: {0}': 'SQLite를 설치했습니다: {0}',
} as const;
