/** The files and the starts of a lab in which the learner works like an operator. */
export const operatorSentences = {
  '{0} is missing.': '{0} 파일이 없습니다.',
  '{0} is no longer valid JSON.': '{0} 파일이 올바른 JSON이 아닙니다.',
  '{0} has lost its settings. > replaces a file, and >> adds to it.':
    '{0} 파일의 기존 설정이 사라졌습니다. >는 파일을 덮어쓰고, >>는 끝에 덧붙입니다.',
  '{0} no longer has {1}.': '{0} 파일에서 {1} 설정이 없어졌습니다.',
  'Kafka cannot start from {0}: {1}': '{0} 파일로는 Kafka를 시작할 수 없습니다: {1}',
  '{0} is an intact version, but it may lack your edits.':
    '{0} 파일에 온전한 내용이 남아 있습니다. 최근에 고친 내용은 없을 수 있습니다.',
  'Repair the file, or start the step again: {0}': '파일을 고치거나 단계를 다시 시작하세요: {0}',
  'The damage is older than this step. Repair the file, or go back: {0}':
    '이 단계 전에 손상된 파일입니다. 파일을 고치거나 앞 단계로 돌아가세요: {0}',
  '{0} is replaced. Your version is kept as {1}': '{0} 파일을 교체했습니다. 수정한 파일은 보관했습니다: {1}',
  '{0} has "{1}", which is no setting of Kafka. A broker ignores that line.':
    '{0} 파일의 "{1}" 항목은 Kafka 설정이 아닙니다. 브로커는 이 줄을 무시합니다.',
  '{0} is not the file of a broker. Did you mistype its name?':
    '{0} 파일은 브로커의 설정 파일이 아닙니다. 파일 이름을 잘못 입력했나요?',
  'Broker {0} still runs with {1}. Restart it.': '브로커 {0}{은/는} 아직 {1} 설정으로 실행 중입니다. 재시작하세요.',
  'Remove {1} from {0}, and restart broker {2}.': '{0} 파일에서 {1} 줄을 지우고 브로커 {2}{을/를} 재시작하세요.',
  'In {0}, change {1} to {2}, and restart broker {3}.':
    '{0} 파일에서 {1} 줄의 값을 {2}{으로/로} 바꾸고 브로커 {3}{을/를} 재시작하세요.',
  'A broker reads its file only at its start. Restart one at a time, and wait for the ISR.':
    '브로커는 시작할 때만 파일을 읽습니다. 한 대씩 재시작하고 ISR 복귀를 기다리세요.',
  'The start with {0} has failed. The end of {1} says why.':
    '{0} 파일로 시작하지 못했습니다. 원인은 {1} 끝에 있습니다.',
  'You started broker {0} right after its stop. A real broker runs until its log says "shut down completed".':
    '브로커 {0}{을/를} 종료하자마자 시작했습니다. 실제 브로커는 로그에 "shut down completed"가 찍힐 때까지 실행 중입니다.',
  'A start beside the old process would have failed with "Failed to acquire lock".':
    '이전 프로세스가 남아 있었다면 "Failed to acquire lock" 오류로 시작에 실패했을 것입니다.',
} as const;
