/** Sentences about full disks and simulated directories. */
export const diskSentences = {
  '{0} is full': '{0} 디스크가 가득 참',
  '{0} has free space again': '{0}에 여유 공간이 생김',
  '{0} could not write to {1} (No space left on device)': '{0}의 {1} 쓰기 실패(No space left on device)',
  '{0} has a full disk ({1})': '{0}의 디스크가 가득 찼습니다({1})',
  'give either ids, or paths without options': 'ID를 지정하거나, 옵션 없이 경로만 지정하세요',
  '{0} is no id of a broker and no simulated directory': '{0}: 브로커 ID도, 시뮬레이션된 디렉터리도 아닙니다',
  'No simulated disk has {0}. The disks are empty':
    '시뮬레이션된 디스크에 없는 경로입니다: {0}. 디스크가 모두 비어 있습니다',
  'No simulated disk has {0}. The directories are {1}':
    '시뮬레이션된 디스크에 없는 경로입니다: {0}. 현재 디렉터리 목록: {1}',
  'Skipped, because no simulated disk has it: {0}': '시뮬레이션된 디스크에 없어서 건너뛴 경로: {0}',
  'Only a whole simulated directory can be removed, not {0}. Remove all of it: {1}':
    '시뮬레이션된 디렉터리는 통째로만 지울 수 있습니다. {0}만 지울 수는 없습니다. 전부 지우려면: {1}',
  'ZooKeeper is running, and uses {0}. First run: kafka-server-stop; zookeeper-server-stop':
    'ZooKeeper가 실행 중이며 {0} 디렉터리를 사용합니다. 먼저 실행하세요: kafka-server-stop; zookeeper-server-stop',
  '{0} is running, and uses {1}. First run: {2}':
    '{0}{이/가} 실행 중이며 {1} 디렉터리를 사용합니다. 먼저 실행하세요: {2}',
  'kafka-lab cannot remove {0} without {1}': 'kafka-lab에서는 {0} 디렉터리를 지울 때 {1} 디렉터리도 함께 지워야 합니다',
  'power failure': '정전',
  'lost power': '전원 꺼짐',
  'power failure of {0}': '{0}의 정전',
  'broker {0} loses {1} that it had only in its page cache, starting at offset {2}':
    '브로커 {0}{이/가} 페이지 캐시에만 있던 {1}{을/를} 잃음(오프셋 {2}부터)',
  'Disks:': '디스크:',
  'On {0}, the log ends at offset {1}, and all of it is on the disk.':
    '{0}: 로그 끝 오프셋은 {1}이고, 디스크에 기록되지 않은 레코드는 없습니다.',
  'On {0}, the log ends at offset {1}, and the disk at {2}. A power failure would remove {3} there.':
    '{0}: 로그 끝 오프셋은 {1}이고, 오프셋 {2}부터는 메모리에만 있습니다. 정전되면 이 레플리카에서 {3}{이/가} 사라집니다.',
  '{0}. Repair the disk: {2}. Or give up its records: {3}':
    '{0}. 디스크 복구하기: {2}. 레코드를 포기하고 교체하기: {3}',
} as const;
