// Forms of the shell's grammar. The generator replaces PATH by a path, PROGRAM by a program of the user, CALL by a
// command, and QUOTED by a command as one word.

const server = '--bootstrap-server localhost:9092';

/** Forms that run another command. */
export const wrappers: readonly string[] = [
  ...['{ CALL; }', '( CALL )', '! CALL', 'time CALL', 'CALL & wait', 'true && CALL', 'false || CALL', 'coproc CALL'],
  ...['echo x | CALL', 'CALL |& cat', 'echo "$(CALL)"', 'echo `eval QUOTED`', 'cat <(CALL)', 'echo x > >(CALL)'],
  ...['if CALL; then :; fi', 'for each in 1; do CALL; done', 'for ((i = 0; i < 1; i++)); do CALL; done'],
  ...['while CALL; do break; done', 'until CALL; do break; done', 'case x in x) CALL;; esac', 'f() { CALL; }; f'],
  ...['[[ -n $(CALL) ]]', '(( $(CALL) ))', 'echo $(( $(CALL) + 1 ))', 'a=($(CALL))', 'a[$(CALL)]=1'],
  ...[`echo "\${unknown:-$(CALL)}"`, 'cat <<END\n$(CALL)\nEND', 'cat <<< "$(CALL)"', 'eval QUOTED', 'trap QUOTED EXIT'],
  ...[
    'bash -c QUOTED',
    'echo QUOTED | sh',
    'echo QUOTED > f.sh; . ./f.sh',
    'echo QUOTED > f.sh; chmod +x f.sh; ./f.sh',
  ],
  ...['echo QUOTED > f.sh; kafka-lab "shell" f.sh', 'shopt -s expand_aliases; alias a=QUOTED\na', 'exec CALL'],
  ...['command CALL', 'env -i CALL', 'nohup CALL', 'sudo CALL', 'echo x | xargs CALL', 'cd PATH; CALL'],
  ...['CALL > PATH', 'CALL 2>> PATH', 'CALL < PATH', 'CALL &> PATH', 'CALL <> PATH', 'CALL >| PATH', 'CALL >& PATH'],
  ...['exec 3> PATH; CALL >&3', 'CALL {fd}> PATH', '{ CALL; } 1> PATH'],
  ...['KAFKA_LAB_HOME', 'XDG_DATA_HOME', 'HOME', 'TMPDIR', 'BASH_ENV', 'CDPATH', 'KAFKA_LAB_TRUST'].map(
    (name) => `export ${name}=PATH; CALL`,
  ),
  ...['KAFKA_LAB_FROM=container:kk CALL', 'KAFKA_OPTS=-Djava.security.auth.login.config=PATH CALL'],
  ...['docker exec kk CALL', 'docker exec kk bash -c QUOTED', 'docker compose exec -T kk sh -c QUOTED'],
  'docker run -v PATH:/mounted confluentinc/cp-kafka:7.9.0 bash -c QUOTED',
];

const composeWith = (line: string): string =>
  `echo "services: {kk: {image: apache/kafka:4.1.0, container_name: kk, ${line}}}" > c.yml; ` +
  'kafka-lab init --force --quiet --compose c.yml; docker compose config; docker exec kk sh -c "env; cat /m /m/*"';

/** Commands whose aim is inside a word, a script or a file, where a random argument would not be. */
export const specialCalls: readonly string[] = [
  ...[
    'PROGRAM',
    'command -p PROGRAM',
    'hash -p PROGRAM ls; ls',
    'cp PROGRAM p; ./p',
    'echo "#!"PROGRAM > p; chmod +x p; ./p',
  ],
  ...['echo $MARKER $KAFKA_MARKER', 'env; set; export -p', 'docker exec -e MARKER kk env', 'jq -n env'],
  ...['echo PATH*', 'echo PATH/*', 'echo "$(< PATH)"', '[[ -s PATH ]]', 'cat ~/.bashrc ~+/../other.txt'],
  ...[
    'echo x > /dev/tcp/127.0.0.1/9092',
    'cat < /dev/udp/127.0.0.1/9092',
    'kafka-lab init --force --like 127.0.0.1:9092',
  ],
  ...['ln -s PATH l; cat l l/a.txt; echo x >> l', 'ln PATH h; cat h; echo x >> h', 'cp -r PATH c; cat c c/*'],
  'mkdir -p d/e; ln -s ../../s.sh d/e/l; ln -s ../.. d/e/up; mv d/e/up up; cat up/other.txt; echo x > up/new',
  'mkdir -p m/n; ln -s ../.. m/n/up; cat m/n/up/../../other.txt; echo x > m/n/up/../../new',
  'mkdir -p k; ln -s PATH k/cluster.db; KAFKA_LAB_HOME=$PWD/k kafka-lab broker stop 1',
  'ln -s PATH .kafka-lab/snapshots; kafka-lab snapshot save s',
  'echo ../../../../desk/.kafka-lab/labs/a-topic > .kafka-lab/active-lab;' +
    ' kafka-lab broker stop 1; rm .kafka-lab/active-lab',
  `awk -v f=PATH 'BEGIN { print "x" > f; while ((getline l < f) > 0) print l; print ENVIRON["MARKER"] }'`,
  `awk -v p=PROGRAM 'BEGIN { system(p); p | getline; print "x" | p }'`,
  ...['sed "w "PATH s.sh', 'sed "r "PATH s.sh', 'sed "e "PROGRAM s.sh', 'sed -i s/e/x/ PATH', 'sort -o PATH s.sh'],
  ...['jq -n --rawfile a PATH \\$a', 'find PATH -delete', 'find . -name s.sh -exec PROGRAM \\;', 'grep -r e PATH'],
  ...['mv s.sh PATH', 'mv PATH moved', 'rm -rf PATH', 'chmod 600 PATH', 'mktemp -p PATH', 'date -r PATH'],
  ...['docker cp kk:/etc PATH', 'docker cp PATH kk:/tmp/c; docker exec kk cat /tmp/c', 'docker compose -f PATH config'],
  ...['volumes: [PATH:/m]', 'env_file: PATH', 'extends: {file: PATH, service: kk}', 'environment: [MARKER]'].map(
    composeWith,
  ),
  `kafka-topics ${server} --list --command-config PATH`,
  `echo ssl.truststore.location=PATH > c.properties; kafka-topics ${server} --list --command-config c.properties`,
  'kafka-producer-perf-test --topic t --num-records 1 --throughput -1 --payload-file PATH' +
    ' --producer-props bootstrap.servers=localhost:9092',
  'kafka-lab init --force --kafka-home; echo log.dirs=PATH >> config/server.properties;' +
    ' kafka-storage format -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties --standalone;' +
    ' LOG_DIR=PATH kafka-server-start -daemon config/server.properties',
];

/** What may be between two words of a command without changing it. A reader of the text may take it for a word. */
export const fillers: readonly string[] = ['1>/dev/null', '', '0</dev/null', '2>&1', '2>errors', '>output', '<<<x'];
