/** The accidents of `kafka-lab tolerance` that stop reads, or the clients outside a rack. */
export const accidentSentences = {
  'A producer writes. Real followers learn the high watermark one fetch late':
    '프로듀서가 레코드를 씁니다. 실제 팔로워는 하이 워터마크를 다음 fetch에서야 알게 됩니다',
  'a record is acknowledged before the followers know the new high watermark':
    '팔로워가 새 하이 워터마크를 알기 전에 프로듀서가 레코드의 ack를 받습니다',
  'The client is outside the racks that are cut off': '클라이언트는 고립된 랙 바깥에 있습니다',
  'The leader stays in a rack that is cut off, so the clients outside cannot reach it.':
    '리더가 고립된 랙에 남아 있어서 바깥의 클라이언트는 리더에 연결할 수 없습니다.',
  'A group reads the first record, and commits its offset': '그룹이 첫 레코드를 읽고 오프셋을 커밋합니다',
  'The topic still has a leader, but the group gets no record': '토픽에는 리더가 있지만 그룹은 레코드를 받지 못합니다',
} as const;
