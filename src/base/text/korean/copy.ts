/** What `kafka-lab init --like` prints about a copy of a real cluster. */
export const copySentences = {
  '1 group': '그룹 1개',
  '{0} groups': '그룹 {0}개',
  'Imported: {0}, {1} and {2}': '가져온 내용: {0}, {1}, {2}',
  'These brokers count as dead, because no online partition has them in its ISR: {0}':
    '리더가 있는 어떤 파티션의 ISR에도 없어 죽은 것으로 본 브로커: {0}',
  'Left out, because this release does not have these settings: {0}': '이 버전에 없어 복사하지 않은 설정: {0}',
  'Left out, because their offsets could not be written: {0}': '오프셋을 쓸 수 없어 복사하지 않은 그룹: {0}',
  'These brokers are dead, as in the original: {0}': '원본에서도 죽어 있는 노드: {0}',
  'The real cluster runs another release. This one follows the rules of {0} (--profile selects others)':
    '실제 클러스터는 다른 버전입니다. 가져온 클러스터는 {0}의 규칙을 따릅니다(--profile로 변경 가능)',
  'The rack of these dead brokers is not known: {0}': '죽어 있어 랙(rack)을 알 수 없는 브로커: {0}',
  'The first broker is dead, so use --bootstrap-server {0}':
    '첫 번째 브로커가 죽어 있으니 이 주소를 쓰세요: --bootstrap-server {0}',
  'Kafka hides topics and groups that the user may not describe. Compare the numbers above with yours':
    'Describe 권한이 없는 토픽과 그룹은 Kafka가 보여 주지 않습니다. 위 개수가 실제와 같은지 확인하세요',
  'Not imported: {0}. Reason: {1}': '가져오지 못함: {0}. 이유: {1}',
  'Not imported: {0} ({1}). Reason: {2}': '가져오지 못함: {0}({1}). 이유: {2}',
  'whole topics': '토픽 전체',
  'settings of topics': '토픽 설정',
  'offsets of topics': '토픽 오프셋',
  'settings of brokers': '브로커 설정',
  'log sizes of brokers': '브로커의 로그 크기',
  'settings, logs and groups of brokers': '브로커의 설정, 로그, 그룹',
  'offsets of groups': '그룹 오프셋',
  'running reassignments': '진행 중인 재할당',
  'the controller quorum': '컨트롤러 쿼럼',
  'the user lacks the permission {0}': '권한이 없습니다({0})',
  'the user lacks the permission {0}, or the topics were just created or deleted':
    '권한이 없거나({0}) 방금 생성 또는 삭제된 토픽입니다',
  'a partition of {0} has no leader': '{0}에 리더 없는 파티션이 있습니다',
  'these groups are not consumer groups': '컨슈머 그룹이 아닙니다',

  // Files that cannot be read.
  '{0} cannot be read ({1})': '{0}{을/를} 읽을 수 없습니다({1})',
  '--like takes either addresses (HOST:PORT) or files, not both':
    '--like에는 주소(HOST:PORT)와 파일을 섞어 쓸 수 없습니다',
  '--command-config needs a running cluster: --like HOST:PORT':
    '--command-config는 실행 중인 클러스터에만 쓸 수 있습니다: --like HOST:PORT',
  '{0}: topic {1} has {2} partitions, but the text has no line for partition {3}':
    '{0}: 토픽 {1}의 파티션은 {2}개인데 파티션 {3}의 줄이 없습니다',
  'Save all lines of: {0}': '이 명령의 출력을 빠짐없이 저장하세요: {0}',
  'An import needs the topics with their partitions. Add a file with the output of: {0}':
    '클러스터를 가져오려면 토픽과 파티션 정보가 필요합니다. {0}의 출력을 저장한 파일을 추가하세요',
  '{0}: a port is a number from 1 to 65535': '{0}: 포트는 1~65535여야 합니다',
  '{0}, line {1}': '{0} {1}번째 줄',
  '{0} cannot be read: {1}. Expected {2}': '{0}{을/를} 해석할 수 없습니다: {1}. 필요한 내용: {2}',
  'The first line that was not understood: {0}': '해석하지 못한 첫 줄: {0}',
  '{0}: the text is filtered. Topic {1} has at least {2} partitions, but the text has no line for partition {3}':
    '{0}: 필터링된 출력입니다. 토픽 {1}의 파티션은 {2}개 이상인데 파티션 {3}의 줄이 없습니다',
  'A broker id is a number from 0 to {0}': '브로커 ID는 0~{0} 사이의 숫자여야 합니다',
  'The leader {0} is not in the ISR': '리더 {0}{이/가} ISR에 없습니다',
  'Broker {0} is not one of the replicas': '브로커 {0}{이/가} 레플리카 목록에 없습니다',
  'A list names a broker twice': '한 목록에 같은 브로커가 두 번 나옵니다',
  'Apache Kafka has no observers': 'Apache Kafka에는 옵저버 레플리카가 없습니다',
  'kcat announces {0} topics, but the text has {1}': 'kcat은 토픽이 {0}개라고 했는데 텍스트에는 {1}개만 있습니다',
  'the text names them but lacks their partitions': '텍스트에 이름만 있고 파티션 정보가 없습니다',
  'a heading of {0}, such as: {1}': '{0}의 제목 줄(예: {1})',
  'a line of {0}, such as: {1}': '{0}의 출력 한 줄(예: {1})',
  'a setting of kafka-configs --describe, such as: {0}': 'kafka-configs --describe의 설정 줄(예: {0})',
  'settings of kafka-configs --describe, such as: {0}': 'kafka-configs --describe의 설정 목록(예: {0})',
  'an offset of kafka-consumer-groups --describe, such as: {0}':
    'kafka-consumer-groups --describe의 오프셋 줄. 예: {0}',
  '{0} (group, topic, partition, current offset, log end offset, lag)':
    '{0} (그룹, 토픽, 파티션, 현재 오프셋, 로그 끝 오프셋, Lag)',
  'a topic or a partition of kafka-topics --describe, such as: {0}':
    'kafka-topics --describe의 토픽 줄이나 파티션 줄(예: {0})',
  'the heading of kafka-consumer-groups --describe: {0} CONSUMER-ID HOST CLIENT-ID':
    'kafka-consumer-groups --describe의 제목 줄({0} CONSUMER-ID HOST CLIENT-ID)',
  'the whole JSON text of kafka-log-dirs --describe': 'kafka-log-dirs --describe의 JSON 전체',

  // Connections to a running cluster.
  'fenced brokers': '차단된 브로커',
  'the ELR of partitions': '파티션의 ELR',
  'the broker does not offer the request {0}': '브로커가 {0} 요청을 지원하지 않습니다',
  'it lists no running broker': '메타데이터에 실행 중인 브로커가 없습니다',
  '{0}:{1} cannot be imported: {2}': '{0}:{1} 클러스터를 가져올 수 없습니다: {2}',
  'no answer to {0} within {1} ms': '{1} ms 안에 {0} 응답이 오지 않았습니다',
  'the broker is older than Kafka 2.4. {0}': 'Kafka 2.4보다 오래된 브로커입니다. {0}',
  'Use a host name that the certificate has': '인증서에 있는 호스트 이름으로 접속하세요',
  "ssl.truststore.location must contain the CA of the broker's certificate":
    'ssl.truststore.location에 브로커의 CA 인증서가 있어야 합니다',
  'The broker needs a client certificate: ssl.keystore.location':
    '브로커가 클라이언트 인증서를 요구합니다: ssl.keystore.location',
  'Check the user and the password in sasl.jaas.config': 'sasl.jaas.config의 사용자 이름과 비밀번호를 확인하세요',
  'Check security.protocol in the file of --command-config': '--command-config 파일의 security.protocol을 확인하세요',
  'Check sasl.mechanism and security.protocol': 'sasl.mechanism과 security.protocol을 확인하세요',
  "Save the output of Kafka's own tools and import that: {0}":
    'Kafka 도구의 출력을 파일로 저장한 뒤 그 파일을 가져오세요: {0}',
  '{0} uses a config provider. Write the value itself into a copy of {1}':
    '{0}에 config provider가 쓰였습니다. {1}{을/를} 복사한 파일에 값을 직접 적으세요',
  'security.protocol must be one of {0}': 'security.protocol은 {0} 중 하나여야 합니다',
  'sasl.mechanism is {0}, but only {1} work here. {2}': 'sasl.mechanism이 {0}인데 {1}만 지원합니다. {2}',
  'Delegation tokens do not work here. {0}': '위임 토큰(delegation token)은 지원하지 않습니다. {0}',
  'sasl.jaas.config is missing or incomplete. It needs: username="..." password="...";':
    'sasl.jaas.config가 없거나 불완전합니다. 필요한 항목: username="..." password="...";',
  'The trust store has no certificate. Check ssl.truststore.location':
    '트러스트스토어에 인증서가 없습니다. ssl.truststore.location을 확인하세요',
  'The key store cannot be used ({0}). Check ssl.key.password':
    '키스토어를 사용할 수 없습니다({0}). ssl.key.password를 확인하세요',
  '{0} cannot be opened ({1}). Check {2}.password. {2}.location must name a file in PEM, PKCS12 or JKS':
    '{0}{을/를} 열 수 없습니다({1}). {2}.password를 확인하세요. {2}.location은 PEM, PKCS12, JKS 파일이어야 합니다',
};
