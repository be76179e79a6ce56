/** Mistakes in a lab's file or in a check, as `kafka-lab lab lint` and `assert` report them. */
export const lintSentences = {
  // Front matter.
  'lower-case letters, digits and -': '영문 소문자, 숫자, -',
  'a line of text': '한 줄짜리 문자열',
  'a list of {0}': '{0} 중에서 고른 목록',
  'a whole number from 1 to {0}': '1부터 {0}까지의 정수',
  'true or false': 'true 또는 false',
  'a whole number': '정수',
  'a map of configurations and values': '설정 이름과 값의 맵',
  'a list of commands, or a list of such lists': '명령 목록 또는 명령 목록의 목록',
  'the id of a lab': '실습 ID',
  'one of the subjects {0}': '{0} 중 하나',
  'a list of ids of labs': '실습 ID 목록',
  'a list of terms; a slash separates the spellings of one term': '용어 목록(한 용어의 여러 표기는 /로 구분)',
  'the front matter must not use aliases (*name)': 'front matter에는 별칭(*name)을 쓸 수 없습니다',
  'the front matter must be a map of names and values': 'front matter는 이름과 값의 맵이어야 합니다',
  'the front matter has no field {0}': 'front matter에는 {0} 필드를 쓸 수 없습니다',
  '{0} takes {1}': '{0} 값이 잘못되었습니다. 필요한 값: {1}',
  '{0} is missing: {1}': '{0} 필드가 없습니다. 필요한 값: {1}',

  // Steps and questions.
  'a lab must begin with front matter: write --- in its first line':
    '실습 파일은 front matter로 시작해야 합니다. 첫 줄에 ---를 쓰세요',
  'a console block must not be inside a list or a quote': 'console 블록은 목록이나 인용문 안에 둘 수 없습니다',
  '"## {0}" is neither a step, "## 1. Title", nor "## After"':
    '"## {0}": 제목은 "## 1. 제목" 형식의 단계이거나 "## 정리"(After)여야 합니다',
  'step {0} needs a higher number than the step before it': '{0}단계의 번호는 앞 단계보다 커야 합니다',
  'the lab has no step: add a heading such as "## 1. Title"': '단계가 없습니다. "## 1. 제목" 형식의 제목을 추가하세요',
  '"### {0}" is not one of Hint, Hint if ..., Question, Watch, Solution, After':
    '"### {0}": 소제목은 힌트(Hint), 힌트 if ..., 질문(Question), 관찰(Watch), 해답(Solution), 정리(After) 중 하나여야 합니다',
  '"### Watch" takes only text. Put the commands before it':
    '"### 관찰"(Watch)에는 글만 쓸 수 있습니다. 명령은 그 앞에 두세요',
  'a question needs choices ("- [ ] text", right ones "- [x] text") or a block "answer"':
    '질문에는 보기("- [ ] 내용", 정답은 "- [x] 내용")나 "answer" 블록이 필요합니다',
  'no choice is marked as right: use "- [x]"': '정답으로 표시한 보기가 없습니다. "- [x]"로 표시하세요',
  'it requires {0}, and there is no such lab': '선행 실습 {0}{이/가} 없습니다',
  '"console {0}": {0} is not a profile or a variant of the lab':
    '"console {0}": {0}{은/는} 이 실습의 프로필이나 시나리오가 아닙니다',
  'its original, {0}, cannot be read as a lab': '원본 {0}{을/를} 실습 파일로 읽을 수 없습니다',
  '"{0}" is used before it was taught: by "{1}"': '아직 배우지 않은 용어입니다: "{0}" ("{1}" 실습에서 다룸)',
  '{0} is used before it was taught: no required lab has it in "teaches"':
    '아직 배우지 않은 도구입니다: {0} (선행 실습의 "teaches"에 없음)',

  // Warnings.
  'warning: the teaching text of {0} differs. {1}': '경고: {0}의 설명 문구가 파일과 다릅니다. {1}',
  'warning: {0}': '경고: {0}',
  'kafka-lab uses the id {0} itself, so this lab saves its progress as {1}':
    '{0}{은/는} kafka-lab이 이미 쓰는 ID입니다. 이 실습의 진행 상황은 {1}에 저장됩니다',
  'The encoding of {0} is not UTF-8, or UTF-16 with a BOM. It may be "ANSI", such as CP949. Save the file as UTF-8':
    '{0}의 인코딩이 UTF-8도, BOM이 있는 UTF-16도 아닙니다. CP949 같은 "ANSI"일 수 있습니다. 파일을 UTF-8로 저장하세요',
  '{0} has changed while its commands ran, so it was not updated. Run the command again':
    '명령을 실행하는 동안 {0} 파일이 바뀌어서 갱신하지 않았습니다. 다시 실행하세요',
  'this line is inside a console block. Close the block before it':
    '이 줄이 console 블록 안에 있습니다. 그 앞에서 블록을 닫으세요',
  'this line looks like a command. Begin it with "$ ", or delete it':
    '이 줄은 명령으로 보입니다. "$ "로 시작하도록 고치거나 삭제하세요',
  'this console block is never closed': '이 console 블록이 닫히지 않았습니다',
  '{0}:{1}: {2}. No file was updated': '{0}:{1}: {2}. 파일은 수정하지 않았습니다',
  '{0} was not updated, because its id differs from that of {1}':
    '{0} 파일은 ID가 {1}의 ID와 달라서 수정하지 않았습니다',
  '{0} cannot be written. Its old content is in {1}': '{0} 파일에 쓸 수 없습니다. 원래 내용은 {1}에 있습니다',
  'You continue "{0}", which has the same id. To start "{1}", add --again':
    'ID가 같은 "{0}" 실습을 이어서 진행합니다. "{1}" 실습을 시작하려면 --again을 붙이세요',
  'lint could not finish one of its tests: {0}': '검사 하나를 끝내지 못했습니다: {0}',

  // Translations.
  '{0} not those of the original': '{0} 원본과 다릅니다',
  "its id is not the original's, {0}": 'ID가 원본({0})과 다릅니다',
  'blocks before the first step are': '첫 단계 앞의 블록이',
  'blocks after the last step are': '마지막 단계 뒤의 블록이',
  'step {0} is missing: "{1}"': '{0}단계가 없습니다: "{1}"',
  'console blocks are': 'console 블록이',
  'checks are': '조건이',
  'commands of its setup are': 'setup 블록의 명령이',
  'blocks of the solution are': '해답의 블록이',
  'blocks of its section After are': 'After 절의 블록이',
  'hints are': '힌트가',
  'questions are': '질문이',
  'the original has no step {0}': '원본에는 {0}단계가 없습니다',

  // Results of running a lab.
  '{0}, variant {1}': '{0}, 시나리오 {1}',
  '{0}: two runs give different output or records': '{0}: 두 번 실행한 결과(출력 또는 레코드)가 서로 다릅니다',
  'the checks of this step already pass before its commands run':
    '명령을 실행하기 전부터 이 단계의 조건이 모두 맞습니다',
  'after this step a check fails: "{0}": {1}': '이 단계를 마쳐도 조건이 맞지 않습니다: "{0}": {1}',
  'after this step there is no answer to "{0}"': '이 단계를 마쳐도 "{0}"의 답을 구할 수 없습니다',
  'the condition of a hint is never met: "{0}": {1}': '힌트의 조건이 한 번도 맞지 않습니다: "{0}": {1}',
  'exit code {0} of: {1}': '명령이 종료 코드 {0}{으로/로} 끝났습니다: {1}',
  'with this command twice: {0}': '"{0}" 명령을 두 번 실행',
  'without this command: {0}': '"{0}" 명령을 생략',
  'with "{0}" in place of "{1}"': '"{1}" 대신 "{0}" 실행',
  '{0}; then the whole step again': '{0}한 뒤 단계 전체를 다시 실행',
  'a learner can pass step {0} {1}. Then step {2} is impossible: "{3}" never passes':
    '{1}해도 {0}단계를 통과합니다. 그러면 "{3}" 조건을 맞출 수 없어 {2}단계를 마칠 수 없습니다',
  'Add a check for this mistake to step {0}, or allow the mistake in step {1}':
    '{0}단계에 이 실수를 잡는 조건을 추가하거나 {1}단계에서 이 실수를 허용하세요',

  // The syntax of checks.
  '{0}: write only what the question asks for, without the expected value':
    '{0}: 기댓값은 빼고 질문이 묻는 대상만 쓰세요',
  'a number': '숫자',
  'an id': 'ID',
  'ids such as 1,2,3': 'ID 목록(예: 1,2,3)',
  'ids in their order, such as 1,2,3': '순서 있는 ID 목록(예: 1,2,3)',
  'a text': '문자열',
  'a state': '상태',
  '"{0}" cannot be used with {1}': '{1}에는 "{0}" 연산자를 쓸 수 없습니다',
  '{0}: the expected value must follow after a space, as in: {1}': '{0}: 기대하는 값을 한 칸 띄우고 쓰세요. 예: {1}',
  'the {0} block does not run. Name it console, and begin each command with "$ "':
    '{0} 블록은 실행되지 않습니다. 블록 이름을 console로 바꾸고 각 명령 앞에 "$ "를 붙이세요',
  '{0} is missing': '값이 없습니다. 필요한 값: {0}',
  'no value may follow "{0}"': '"{0}" 뒤에는 값을 쓸 수 없습니다',
  '"{0}" is not {1}': '"{0}": 잘못된 값입니다. 필요한 값: {1}',
  'the id of a broker': '브로커 ID',
  'the id of a node': '노드 ID',
  'a topic or a partition': '토픽 또는 파티션',
  'the path of a znode': 'znode 경로',
  '"{0}": a check must begin with one of these: {1}': '"{0}": 조건은 다음 중 하나로 시작해야 합니다: {1}',
  '{0} is not {1}': '{1}{이/가} 필요합니다(입력한 값: {0})',
  nothing: '없음',
  'no other word may follow "{0}"': '"{0}" 뒤에는 다른 단어를 쓸 수 없습니다',
  'after the subject, a check needs one of these words, not "{0}": {1}':
    '"{0}": 검사할 수 없는 항목입니다. 사용할 수 있는 항목: {1}',
  '{0} of what?': '{0} 뒤에 대상을 쓰세요',
  '"{0}" is not an event: write one of {1}': '"{0}": 알 수 없는 이벤트입니다. 사용할 수 있는 이벤트: {1}',

  // Why a command needs --shell.
  'a map has more than {0} keys': '맵 하나에 키가 {0}개보다 많습니다',
  'quotes, lists or other marks are nested more than {0} levels deep':
    '인용, 목록 등이 {0}단계보다 깊게 중첩되어 있습니다',
  '{0} is larger than the limit of {1}': '{0}의 크기가 한도인 {1}를 넘습니다',
  'the {0} block is only shown as text. Did you mean {1}?':
    '{0} 블록은 텍스트로만 표시됩니다. {1}의 오타인지 확인하세요',
  "only the set-up has the variable {0}. Set it in a step's commands too":
    '{0} 변수는 준비 과정에만 있습니다. 단계의 명령에서도 설정하세요',
  "the set-up writes {0}, but the learner's folder does not get it. Write it in a step's commands":
    '준비 과정이 만든 {0} 파일은 학습자의 폴더에 생기지 않습니다. 단계의 명령에서 파일을 만드세요',
  'put the checks above this goal under a goal too': '이 목표 위에 있는 검사도 목표 아래에 넣으세요',
  'this goal has no check below it': '이 목표 아래에 검사가 없습니다',
  '{0} is hidden, but neither this lab nor a required one has shown it':
    '{0}{을/를} 숨겼지만, 이 실습이나 선수 실습에서 보여 준 적이 없습니다',
  '{0}: this console block does not run, because it is indented. Move it to the left margin.':
    '{0}: 이 console 블록은 들여쓰기되어 있어서 실행되지 않습니다. 들여쓰기를 없애세요.',
} as const;
