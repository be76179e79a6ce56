/** Why a file or folder cannot be used. */
export const fileErrorSentences = {
  // Owners and permissions.
  'if you trust it: export KAFKA_LAB_TRUST={0}': '신뢰할 수 있으면: export KAFKA_LAB_TRUST={0}',
  '{0} belongs to another user (uid {1}) and is not used; {2}':
    '{0}{은/는} 다른 사용자(uid {1})의 소유여서 사용하지 않습니다. {2}',
  '{0} may be written by other users and is not used; remove that permission: chmod go-w {1}, or {2}':
    '{0}{은/는} 다른 사용자도 쓸 수 있어 사용하지 않습니다. 쓰기 권한 제거: chmod go-w {1}, 또는 {2}',

  // Files and folders that are missing or in the way.
  '{0} is in the way. Move it away, then try again': '{0}{이/가} 이미 있습니다. 다른 곳으로 옮긴 뒤 다시 시도하세요',
  '{0} is not a file of kafka-lab. Move it away, then try again':
    '{0}{은/는} kafka-lab의 파일이 아닙니다. 다른 곳으로 옮긴 뒤 다시 시도하세요',
  'The working directory was removed. Change to a folder that exists':
    '현재 작업 디렉터리가 삭제되었습니다. 다른 폴더로 이동하세요',
  'No folder for a temporary cluster can be created in {0} ({1}). Set TMPDIR to a writable folder':
    '{0}에 임시 클러스터용 폴더를 만들 수 없습니다({1}). TMPDIR을 쓰기 가능한 폴더로 지정하세요',
  '{0} was imported, and the snapshot {1} no longer exists. Import it again with: kafka-lab import FILE --force':
    '{0}{은/는} 불러온 클러스터인데 스냅샷 {1}{이/가} 없어졌습니다. 다시 불러오기: kafka-lab import FILE --force',
  '{0} was created by an old kafka-lab that did not store its options. Replace it with: kafka-lab init --force':
    '{0}{은/는} 옵션을 저장하지 않는 예전 kafka-lab으로 만들었습니다. 새로 만들기: kafka-lab init --force',

  // Exported labs.
  'There is a file already: {0}. If it is an exported lab, replace it with: {1}':
    '파일이 이미 있습니다: {0}. 내보낸 실습 파일이면 덮어쓸 수 있습니다: {1}',
  'The lab {0} was already started here. Replace it with: {1}':
    '실습 {0}{은/는} 이 폴더에서 이미 시작했습니다. 덮어쓰려면: {1}',
  '{0} was made by a newer kafka-lab: update kafka-lab':
    '{0}{은/는} 더 새로운 kafka-lab으로 만든 파일입니다. kafka-lab을 업데이트하세요',
  '{0} is not an exported lab, or it is damaged. It is not used':
    '내보낸 실습 파일이 아니거나 손상되어 사용할 수 없습니다: {0}',
} as const;
