/** Why a file or folder cannot be used. */
export const fileErrorSentences = {
  // Owners and permissions.
  'if you trust it: export KAFKA_LAB_TRUST={0}': '신뢰할 수 있으면: export KAFKA_LAB_TRUST={0}',
  '{0} is on a disk that lets other users write to every new file. Use a folder on another disk, or {1}':
    '{0}{이/가} 있는 디스크에서는 새로 만든 파일을 다른 사용자도 수정할 수 있습니다. 다른 디스크의 폴더를 사용하세요. 또는 {1}',
  '{0} belongs to another user (uid {1}) and is not used; {2}':
    '{0}{은/는} 다른 사용자(uid {1})의 소유여서 사용하지 않습니다. {2}',
  '{0} is not used, because other users can write to it; remove that permission: chmod go-w {1}, or {2}':
    '{0}{은/는} 다른 사용자도 쓸 수 있어 사용하지 않습니다. 쓰기 권한 제거: chmod go-w {1}, 또는 {2}',

  // Files and folders that are missing or in the way.
  '{0} already exists. Move it away, then try again': '{0}{이/가} 이미 있습니다. 다른 곳으로 옮긴 뒤 다시 시도하세요',
  '{0} is not a file of kafka-lab. Move it away, then try again':
    '{0}{은/는} kafka-lab의 파일이 아닙니다. 다른 곳으로 옮긴 뒤 다시 시도하세요',
  'The working directory was removed. Change to a folder that exists':
    '현재 작업 디렉터리가 삭제되었습니다. 다른 폴더로 이동하세요',
  '{0} is open in another command or program. Close it, then try again':
    '다른 명령이나 프로그램이 {0}{을/를} 사용 중입니다. 종료한 뒤 다시 시도하세요',
  'Windows does not allow names such as CON or NUL, the characters {0}, or a dot or space at the end of a name':
    'Windows에서는 CON, NUL 같은 이름, {0} 문자가 들어간 이름, 마침표나 공백으로 끝나는 이름을 쓸 수 없습니다',
  'No folder for a temporary cluster can be created in {0} ({1}). Set {2} to a writable folder':
    '{0}에 임시 클러스터용 폴더를 만들 수 없습니다({1}). {2}{을/를} 쓰기 가능한 폴더로 지정하세요',
  '{0} was imported, and the snapshot {1} no longer exists. Import it again with: {2}':
    '{0}{은/는} 불러온 클러스터인데 스냅샷 {1}{이/가} 없어졌습니다. 다시 불러오기: {2}',
  '{0} was created by an old kafka-lab that did not store its options. Replace it with: {1}':
    '{0}{은/는} 옵션을 저장하지 않는 예전 kafka-lab으로 만들었습니다. 새로 만들기: {1}',

  // Exported labs.
  'There is a file already: {0}. If it is an exported lab, replace it with: {1}':
    '파일이 이미 있습니다: {0}. 내보낸 실습 파일이면 덮어쓸 수 있습니다: {1}',
  'The lab {0} was already started here. Replace it with: {1}':
    '실습 {0}{은/는} 이 폴더에서 이미 시작했습니다. 덮어쓰려면: {1}',
  '{0} was made by a newer kafka-lab: update kafka-lab':
    '{0}{은/는} 상위 버전의 kafka-lab으로 만든 파일입니다. kafka-lab을 업데이트하세요',
  '{0} is not an exported lab, or it is damaged. It is not used':
    '내보낸 실습 파일이 아니거나 손상되어 사용할 수 없습니다: {0}',

  // The cluster's file.
  '{0} is damaged and cannot be read. Create a new cluster with: {1}':
    '{0}{이/가} 손상되어 읽을 수 없습니다. 새 클러스터 만들기: {1}',
  '{0} was replaced by another kafka-lab command just now: try again':
    '방금 다른 kafka-lab 명령이 {0}{을/를} 교체했습니다. 다시 시도하세요',
  '{0} is open in another command, such as a console consumer or kafka-lab serve. Stop it, then try again':
    '콘솔 컨슈머나 kafka-lab serve 같은 다른 명령이 {0}{을/를} 사용 중입니다. 그 명령을 종료한 뒤 다시 시도하세요',
  '{0} is still locked by another kafka-lab command: try again':
    '다른 kafka-lab 명령이 아직 {0}{을/를} 잠그고 있습니다. 다시 시도하세요',
  'it is on a read-only disk': '읽기 전용 디스크입니다',
  'a symbolic link in its path leads back to itself': '경로의 심볼릭 링크가 순환합니다',
  'it is a folder': '파일이 아니라 폴더입니다',
  'a part of its path is a file, not a folder': '경로 중간에 폴더가 아닌 파일이 있습니다',
  'its path is too long': '경로가 너무 깁니다',
  'the disk is full': '디스크가 가득 찼습니다',
  'check the permissions of the file and of its folder': '파일과 폴더의 권한을 확인하세요',
  'The old text of {0} is kept here:': '{0}의 이전 내용을 다음 위치에 백업했습니다:',
  '{0} was not replaced, because its backup cannot be written. Check the free space and the permissions of {1}':
    '백업을 만들 수 없어 {0} 파일을 덮어쓰지 않았습니다. {1}의 여유 공간과 권한을 확인하세요',
  'its path is too long. Set KAFKA_LAB_HOME to a folder': '경로가 너무 깁니다. KAFKA_LAB_HOME에 다른 폴더를 지정하세요',
  'a part of its path is a file, not a folder. Set KAFKA_LAB_HOME to a folder':
    '경로 중간에 폴더가 아닌 파일이 있습니다. KAFKA_LAB_HOME에 다른 폴더를 지정하세요',
  'a folder in its path cannot be created. Set KAFKA_LAB_HOME to a folder':
    '경로에 필요한 폴더를 만들 수 없습니다. KAFKA_LAB_HOME에 다른 폴더를 지정하세요',
  'The disk is full or has an error, so kafka-lab cannot write {0}':
    '{0}에 쓰는 중 디스크 공간이 부족하거나 디스크 오류가 발생했습니다',
  '{0} may not be read: check the permissions of the file and of its folder':
    '{0}{을/를} 읽을 권한이 없습니다. 파일과 폴더의 권한을 확인하세요',
  '{0} may not be written: check the permissions of the file and of its folder':
    '{0}에 쓸 권한이 없습니다. 파일과 폴더의 권한을 확인하세요',
  '{0} cannot be written: {1}': '{0}에 쓸 수 없습니다: {1}',
  '{0} is {1}, not the file of a cluster. Move it away, then run: {2}':
    '{0}{은/는} 클러스터 파일이 아니라 {1}입니다. 다른 곳으로 옮긴 뒤 실행하세요: {2}',
  'its folder does not exist': '폴더가 없습니다',
  'a folder': '폴더',
  'a special file': '특수 파일',
  '{0} is not a cluster of kafka-lab, or it is badly damaged. Move it away, then run: {1}':
    '{0}{은/는} kafka-lab의 클러스터 파일이 아니거나 심하게 손상되었습니다. 다른 곳으로 옮긴 뒤 실행하세요: {1}',
  '{0} is a link to a cluster in another folder. Replace or remove the cluster there':
    '{0}{은/는} 다른 폴더의 클러스터를 가리키는 링크입니다. 그 폴더에서 교체하거나 삭제하세요',
  '{0} has the name of a SQLite journal, but other content. Move it away, then try again':
    '{0}{은/는} SQLite 저널과 이름만 같은 파일입니다. 다른 곳으로 옮긴 뒤 다시 시도하세요',
  '{0} was made by a newer kafka-lab (file version {1}, this one knows {2})':
    '{0}{은/는} 상위 버전의 kafka-lab으로 만든 파일입니다(파일 버전 {1}, 지원하는 버전 {2})',
  'Update kafka-lab, or create a new cluster with: {0}': 'kafka-lab을 업데이트하거나 새 클러스터를 만드세요: {0}',
  '{0} is in use, or its last command was killed: a part of it is in {0}-wal':
    '{0}{이/가} 사용 중이거나 마지막 명령이 강제 종료되어 내용 일부가 {0}-wal에 있습니다',
  'Let a kafka-lab command finish there, or ask for a file that kafka-lab export has written':
    '그 폴더에서 kafka-lab 명령을 끝까지 실행하거나, kafka-lab export로 만든 파일을 받으세요',
  '{0} was made by a newer kafka-lab (file version {1}, this one knows {2}): update kafka-lab':
    '{0}{은/는} 상위 버전의 kafka-lab으로 만든 파일입니다(파일 버전 {1}, 지원하는 버전 {2}). kafka-lab을 업데이트하세요',

  // What a failed command has changed.
  'kafka-lab: this is a bug in kafka-lab itself, {0}: {1}': 'kafka-lab: kafka-lab 자체의 버그입니다. {0}: {1}',
  'nothing was changed': '변경된 내용은 없습니다',
  'the record written earlier is kept': '앞서 쓴 레코드 1개는 유지됩니다',
  'the {0} records written earlier are kept': '앞서 쓴 레코드 {0}개는 유지됩니다',
  'the change made earlier is kept': '앞서 적용한 변경 1건은 유지됩니다',
  'the {0} changes made earlier are kept': '앞서 적용한 변경 {0}건은 유지됩니다',

  // Limits.
  'Standard input': '표준 입력',
  '{0} is larger than 200 MB, or never ends': '{0}의 크기가 200 MB를 넘거나 끝이 없습니다',
  "the cluster's clock cannot move past {0}. Create a new cluster with: {1}":
    '클러스터 시간은 {0}까지입니다. 새 클러스터 만들기: {1}',
  'KAFKA_LAB_FROM must be here, inside or outside, not {0}':
    'KAFKA_LAB_FROM은 here, inside, outside 중 하나여야 합니다(현재 {0})',
  'The shell has already ended, so it cannot run: {0}': '셸이 이미 종료되어 실행할 수 없습니다: {0}',
  'this command does not end: {0}. {1}': '이 명령이 완성되지 않았습니다: {0}. {1}',
  'End the here-document with its word alone on a line, without spaces':
    'here-document의 종료 단어를 공백 없이 한 줄에 단독으로 쓰세요',
  'Close each quote and loop, and begin each further line with "> "':
    '따옴표와 반복문을 모두 닫고, 이어지는 줄은 "> "로 시작하세요',
  'This command ended the shell: {0}': '이 명령이 셸을 종료했습니다: {0}',
  'This command did not finish within {0} s: {1}': '이 명령이 {0}초 안에 끝나지 않았습니다: {1}',
  '{0} is on a file system without shared memory mapping. Set KAFKA_LAB_HOME to a folder on a local disk':
    '{0}{이/가} 있는 파일 시스템은 공유 메모리 매핑을 지원하지 않습니다. KAFKA_LAB_HOME을 로컬 디스크의 폴더로 지정하세요',
  '{0} is on a file system that cannot lock files. Set KAFKA_LAB_HOME to a folder on a local disk':
    '{0}{이/가} 있는 파일 시스템은 파일 잠금을 지원하지 않습니다. KAFKA_LAB_HOME을 로컬 디스크의 폴더로 지정하세요',
} as const;
