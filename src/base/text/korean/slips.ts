/** The notes on mistakes in a typed command. */
export const slipSentences = {
  "Kafka's error was: {0}": 'Kafka가 출력한 오류: {0}',
  'Kafka accepts this, but it may not be what you meant. {0}':
    'Kafka는 이 명령을 받아들이지만 의도와 다를 수 있습니다. {0}',
  '{0} Try: {1}': '{0} 고친 명령: {1}',
  '{0} Begin with: {1}': '{0} 먼저 실행해 보세요: {1}',
  '{0} Similar: {1}.': '{0} 비슷한 이름: {1}.',
  'After that correction, Kafka says: {0}': '이를 고쳐도 Kafka가 오류를 냅니다: {0}',
  'The topic exists now, so run {0} first.': '토픽이 이미 만들어졌으니 {0}로 먼저 되돌리세요.',
  '{0} takes that back, which a real cluster cannot.':
    '여기서는 {0}로 되돌릴 수 있지만 실제 클러스터에는 undo가 없습니다.',
  'Kafka has deleted the whole topic {0}.': '{0} 토픽 전체가 삭제되었습니다.',
  'Kafka has deleted {0}.': '삭제된 대상은 {0}입니다.',
  'Kafka has begun to delete {0}.': '삭제가 진행 중인 대상은 {0}입니다.',
  '{0} It has changed {1}.': '{0} 변경된 대상은 {1}입니다.',
  '{0} It applies to {1}.': '{0} 적용 대상은 {1}입니다.',
  'each topic that matches {0}': '{0} 패턴에 맞는 모든 토픽',
  'each group': '모든 그룹',
  '{0} now has its default value.': '이제 {0} 설정은 기본값을 따릅니다.',
  '{0} is now {1}.': '이제 {0} 값은 {1}입니다.',
  '{0} is now {1}, so records expire after {1} ms.': '이제 {0} 값이 {1}이므로 레코드는 {1}ms 뒤에 만료됩니다.',

  'Your command has run, and it {0}.': '입력한 명령은 이미 실행되었습니다. 이 명령은 {0}.',
  'Careful, this {0}.': '주의하세요. 이 명령은 {0}.',
  'Careful, such a command {0}.': '주의하세요. 그렇게 고친 명령은 {0}.',
  'deletes the whole topic with its records': '토픽 전체를 레코드와 함께 삭제합니다',
  'adds partitions, which cannot be removed and move keys':
    '파티션을 늘립니다. 다시 줄일 수 없고 키가 가는 파티션도 바뀝니다',
  "deletes the group's committed offsets": '그룹이 커밋한 오프셋을 삭제합니다',
  "overwrites the group's committed offsets": '그룹이 커밋한 오프셋을 덮어씁니다',
  'deletes records': '레코드를 삭제합니다',
  'can delete replicas': '레플리카를 삭제할 수 있습니다',
  'applies all settings of the file': '파일에 있는 설정을 모두 적용합니다',
  'removes access rules': '접근 규칙을 삭제합니다',
  'discards the records of the transaction': '트랜잭션의 레코드를 버립니다',
  'makes a change that may be final': '되돌리지 못할 수 있습니다',
  'lets a replica lead that may lack acknowledged records':
    'ack를 받은 레코드가 없는 레플리카도 리더가 될 수 있게 합니다',
  'can let fewer replicas acknowledge a write': '쓰기에 필요한 레플리카 수를 줄일 수 있습니다',
  'can remove records': '레코드를 삭제할 수 있습니다',

  '{0} Use {1}.': '{0} 대신 {1}{을/를} 쓰세요.',
  '{0} Leave it out.': '{0} 빼고 실행하세요.',

  'The command has an invisible character, perhaps from copying it.':
    '명령에 보이지 않는 문자가 있습니다. 복사할 때 들어갔을 수 있습니다.',
  'A long dash is no hyphen, and an option begins with two hyphens.':
    '긴 대시는 하이픈이 아닙니다. 옵션은 하이픈 두 개로 시작합니다.',
  'A backslash continues a command only at the very end of a line, in bash.':
    '역슬래시는 bash에서 줄 맨 끝에 있을 때만 명령을 다음 줄로 이어 줍니다.',
  'The shell does not know curly quotes, so they are a part of the value.':
    '셸은 둥근 따옴표를 따옴표로 보지 않아서 값에 그대로 들어갑니다.',

  '{0} must have no space in it.': '{0} 옵션은 띄어 쓰면 안 됩니다.',
  '{0} is an option only with two hyphens: --{0}.': '{0} 앞에 하이픈 두 개가 있어야 옵션이 됩니다(--{0}).',
  'This tool has no command {0}.': '이 도구에는 {0} 명령이 없습니다.',
  "'{0}' belongs to no option.": "'{0}'{은/는} 어느 옵션의 값도 아닙니다.",
  "Kafka ignores '{0}', because it belongs to no option.": "'{0}'{은/는} 어느 옵션의 값도 아니라서 무시됩니다.",
  '--{0} takes no value. It applies whenever it is there.': '--{0} 옵션은 값을 받지 않습니다. 쓰기만 하면 적용됩니다.',
  '{0} Put --{1} before it.': '{0} 앞에 --{1} 옵션을 붙이세요.',
  '{0} Each setting needs its own --{1}.': '{0} 설정마다 --{1} 옵션을 따로 쓰세요.',
  'A space has ended the value of --{0} too early.': '공백 때문에 --{0} 값이 중간에 끊겼습니다.',
  '{0} Join the values of --{1} with commas.': '{0} --{1} 값은 쉼표로 이어 쓰세요.',

  'This tool has no {0}.': '이 도구에는 {0} 옵션이 없습니다.',
  'Kafka {0} has no --{1} here.': 'Kafka {0}의 이 도구에는 --{1} 옵션이 없습니다.',
  'Kafka {0} has no --{1} here, but a cluster with --profile {2} has.':
    'Kafka {0}의 이 도구에는 --{1} 옵션이 없습니다(--profile {2} 클러스터에는 있습니다).',
  '{0} --{1} is an option of {2}.': '{0} --{1} 옵션은 {2}에 있습니다.',
  '{0} is a command of this tool, so it has no hyphens.': '이 도구에서 {0}{은/는} 하위 명령이므로 하이픈 없이 씁니다.',
  '--{0} must stand before the command {1}.': '--{0} 옵션은 {1} 명령 앞에 써야 합니다.',
  '--{0} must stand after the command {1}.': '--{0} 옵션은 {1} 명령 뒤에 써야 합니다.',
  '--{0} has no value, so Kafka takes {1} for it.': '--{0} 옵션에 값이 없어서 Kafka가 {1}{을/를} 값으로 읽습니다.',
  'A space is missing before {0}.': '{0} 앞에 공백이 빠졌습니다.',
  '--{0} replaces both --entity-type and --entity-name.':
    '--{0} 옵션은 --entity-type과 --entity-name을 대신하므로 함께 쓰지 않습니다.',
  '--{0} needs a value.': '--{0} 옵션에는 값이 필요합니다.',
  '--{0} does not work together with --{1}.': '--{0} 옵션은 --{1} 옵션과 함께 쓸 수 없습니다.',
  'This tool takes --{0} only once.': '이 도구에서 --{0} 옵션은 한 번만 쓸 수 있습니다.',
  'The command also needs {0}.': '{0} 옵션도 필요합니다.',
  'The command also needs one of these: {0}.': '다음 중 하나가 더 필요합니다: {0}.',

  "{0} is ZooKeeper's port, but --bootstrap-server needs a broker.":
    '{0}{은/는} ZooKeeper 포트입니다. --bootstrap-server에는 브로커 주소를 써야 합니다.',
  'An address has the form HOST:PORT.': '주소는 HOST:PORT 형식으로 씁니다.',
  '--partition takes one number. For more, use --path-to-json-file or --all-topic-partitions.':
    '--partition에는 번호 하나만 쓸 수 있습니다. 여러 개는 --path-to-json-file이나 --all-topic-partitions를 쓰세요.',
  "{0} takes a broker's id here, such as 1, and no address or name.":
    '여기서 {0}에는 주소나 이름이 아니라 1 같은 브로커 ID를 씁니다.',
  '{0} takes a whole number.': '{0} 값은 정수로 씁니다.',
  '{0} takes milliseconds, as a plain number.': '{0} 값은 밀리초를 숫자로만 씁니다.',
  '{0} takes bytes, as a plain number.': '{0} 값은 바이트 수를 숫자로만 씁니다.',
  '{0} {1} is {2}.': '{0} {1}{은/는} {2}입니다.',
  "'{1}' is no value of {0}. It takes {2}.": "{0}에는 '{1}' 값을 쓸 수 없습니다. 가능한 값은 {2}입니다.",
  '{0} preferred elects the first replica if it is in sync. unclean may elect one that lacks acknowledged records.':
    '{0} preferred는 첫 번째 레플리카가 ISR에 있을 때 리더로 선출합니다. unclean은 ack를 받은 레코드가 없는 레플리카도 선출할 수 있습니다.',
  '{0} has a form such as {1}.': '{0} 값은 {1} 같은 형식으로 씁니다.',
  'An assignment such as 1:2,2:3 has commas between partitions, and as many brokers for each.':
    '배치는 1:2,2:3처럼 파티션을 쉼표로 구분하고, 파티션마다 브로커 수가 같아야 합니다.',

  'a broker': '브로커',
  "the console producer's reader": '콘솔 프로듀서의 입력 파서',
  "the console consumer's formatter": '콘솔 컨슈머의 포매터',
  'a user, a client id or a group': '사용자, 클라이언트 ID 또는 그룹',
  '{0} is no setting of {1}.': '{1}에는 {0} 설정이 없습니다.',
  '{0} is a setting of {1}, not of {2}.': '{0}{은/는} {2} 설정이 아니라 {1} 설정입니다.',
  '{0} It has no effect here.': '{0} 여기서는 아무 효과가 없습니다.',
  'Kafka {0} has no setting {1}.': 'Kafka {0}에는 {1} 설정이 없습니다.',
  'A setting has the form NAME=VALUE.': '설정은 NAME=VALUE 형식으로 씁니다.',
  'Without parse.key=true, the records have no key.': 'parse.key=true가 없으면 레코드에 키가 붙지 않습니다.',
  '--delete-config takes only names, without values.': '--delete-config에는 값 없이 이름만 씁니다.',
  'A comma begins the next setting, so a list needs brackets.':
    '쉼표 뒤는 다음 설정으로 읽히므로 목록은 대괄호로 묶어야 합니다.',
  'A line needs a tab between key and value, unless key.separator names another text.':
    'key.separator를 따로 지정하지 않으면 키와 값 사이에 탭이 있어야 합니다.',
  'Only a comma separates two settings.': '설정은 쉼표로만 구분합니다.',
  'Kafka reads this as one setting.': 'Kafka는 전체를 설정 하나로 읽습니다.',
  'Only kafka-configs needs brackets around a list.': '목록을 대괄호로 묶는 것은 kafka-configs에서만 필요합니다.',
  '{0} has no default for the cluster. Set it for each broker.':
    '{0} 설정에는 클러스터 기본값을 둘 수 없습니다. 브로커마다 설정하세요.',
  'A broker reads {0} only from server.properties, so a change needs a restart.':
    '브로커는 {0} 설정을 server.properties에서만 읽으므로 바꾸려면 재시작해야 합니다.',
  'The controller reads {0} only from its properties file, so a change needs a restart of the controllers.':
    '{0} 설정은 컨트롤러가 자신의 설정 파일에서만 읽으므로 바꾸려면 컨트롤러를 재시작해야 합니다.',
  '{0} can be at most {1}.': '{0} 값은 {1} 이하여야 합니다.',
  'This tool takes {0} only from --{1}.': '이 도구는 {0} 값을 --{1} 옵션으로만 받습니다.',
  'Topics get their defaults from the brokers: --entity-type brokers --entity-default.':
    '토픽의 기본값은 브로커 설정으로 정합니다(--entity-type brokers --entity-default).',
  '{0} There, use {1}.': '{0} 브로커 쪽 설정 이름은 {1}입니다.',
  '{0} must be at least {1} in this release.': '이 버전에서 {0} 값은 {1} 이상이어야 합니다.',

  'To change the replication factor, give kafka-reassign-partitions --execute a plan with the new replicas.':
    '복제 계수를 바꾸려면 새 레플리카 목록을 적은 계획을 kafka-reassign-partitions --execute로 실행하세요.',
  'The number of partitions is no setting. kafka-topics --alter --partitions raises it.':
    '파티션 수는 설정이 아닙니다. kafka-topics --alter --partitions로 늘립니다.',
  "A record's key decides its partition. With parse.key=true, each line begins with a key.":
    '파티션은 레코드의 키로 정해집니다. parse.key=true를 주면 각 줄의 앞부분이 키가 됩니다.',
  'Partitions follow the topic, as in --topic orders:0,1.': '파티션은 --topic orders:0,1처럼 토픽 뒤에 씁니다.',
  'The order of the replicas decides who is elected. kafka-reassign-partitions changes it.':
    '리더는 레플리카 순서에 따라 선출됩니다. 순서는 kafka-reassign-partitions로 바꿉니다.',
  'Kafka cannot remove a partition from a topic.': 'Kafka에서는 토픽의 파티션을 삭제할 수 없습니다.',
  '--alter --delete-config NAME removes a setting.': '설정은 --alter --delete-config NAME으로 지웁니다.',
  'Kafka cannot rename a topic.': 'Kafka에서는 토픽 이름을 바꿀 수 없습니다.',
  'kafka-delete-records removes the records of a topic.': '토픽의 레코드는 kafka-delete-records로 지웁니다.',
  'This tool needs KRaft, but the cluster uses ZooKeeper.':
    '이 도구는 KRaft 전용인데 이 클러스터는 ZooKeeper를 씁니다.',
  'kafka-configs changes the settings of an existing topic.': '이미 있는 토픽의 설정은 kafka-configs로 바꿉니다.',
  '{0} has {1}. --partitions is the new total, which can only grow. Fewer need a new topic.':
    '{0} 토픽에는 {1}{이/가} 있습니다. --partitions는 변경 후의 전체 개수이고 늘릴 수만 있습니다. 줄이려면 토픽을 새로 만들어야 합니다.',
  'min.insync.replicas={0} is above the replication factor {1}.':
    'min.insync.replicas={0}{이/가} 복제 계수 {1}보다 큽니다.',
  '{0} So each write with acks=all fails.': '{0} 그래서 acks=all 쓰기는 모두 실패합니다.',
  '{0} So this release requires only {1}.': '{0} 이 버전은 이럴 때 {1}개만 요구합니다.',

  'There was no topic {0}, so Kafka has created it.': '{0} 토픽이 없어서 Kafka가 새로 만들었습니다.',
  '{0} names a partition. Its topic is {1}.': '{0}{은/는} 파티션 이름입니다. 토픽 이름은 {1}입니다.',
  '--{0} takes a regular expression here, in which .* stands for any text.':
    '여기서 --{0} 값은 정규식입니다. 임의의 문자열은 .*로 씁니다.',
  "{0} Careful, {1} also matches Kafka's internal topics.": '{0} {1} 패턴에는 Kafka의 내부 토픽도 포함되니 주의하세요.',
  '--topic takes one name here. --{0} takes a pattern.':
    '여기서 --topic에는 이름 하나만 쓸 수 있습니다. 패턴은 --{0}에 쓰세요.',
  "'{0}' is no topic name, which has only ASCII letters, digits, '.', '_' and '-'.":
    "'{0}'{은/는} 토픽 이름이 될 수 없습니다. 영문자, 숫자, '.', '_', '-'만 쓸 수 있습니다.",
  'There is no group {0}.': '{0} 그룹이 없습니다.',
  '{0} has no partition {1}. Its only partition is 0.': '{0} 토픽에는 {1}번 파티션이 없습니다. 0번 하나뿐입니다.',
  '{0} has no partition {1}. Its partitions are 0 to {2}.':
    '{0} 토픽에는 {1}번 파티션이 없습니다. 0번부터 {2}번까지 있습니다.',
  'There is no broker {0}. The brokers are {1}.': '브로커 {0}{이/가} 없습니다. 브로커 ID는 {1}입니다.',

  '--{0} takes the name of a file, not its content.': '--{0}에는 내용이 아니라 파일 이름을 씁니다.',
  'The tool cannot read the file {0}.': '{0} 파일을 읽을 수 없습니다.',
  '{0} has text besides the JSON. Of the output of --generate, keep only the line of the proposed plan.':
    '{0} 파일에 JSON이 아닌 글이 있습니다. --generate 출력에서 제안된 계획 한 줄만 남기세요.',
  '{0} ends at offset {1}.': '{0}의 끝 오프셋은 {1}입니다.',
  '{0} is empty.': '{0} 파일이 비어 있습니다.',
  '{0} has a mistake in line {1}, column {2}.': '{0} 파일의 {1}행 {2}열에 오류가 있습니다.',
  '{0} JSON allows no comma before a closing bracket.': '{0} JSON에서는 닫는 괄호 앞에 쉼표를 쓸 수 없습니다.',
  '{0} JSON needs straight double quotes.': '{0} JSON에는 곧은 큰따옴표를 써야 합니다.',
  '{0} The brackets do not match.': '{0} 괄호의 짝이 맞지 않습니다.',
  '{0} A comma or a colon is missing before it.': '{0} 그 앞에 쉼표나 콜론이 빠졌습니다.',
  '{0} It is at the end of: {1}': '{0} 이 부분의 끝입니다: {1}',
  '{0} is no plan, but a list of topics. --generate --topics-to-move-json-file makes a plan from it.':
    '{0} 파일은 계획이 아니라 토픽 목록입니다. --generate --topics-to-move-json-file로 계획을 먼저 만드세요.',
  '{0} lacks "{1}", or has another kind of value there. The form is {2}':
    '{0} 파일에 "{1}" 필드가 없거나 값의 타입이 다릅니다. 올바른 형식은 {2}',
} as const;
