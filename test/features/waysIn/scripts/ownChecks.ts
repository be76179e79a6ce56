import { createPay, server } from './project';

const describeNone = `kafka-topics ${server} --describe --topic none`;
const starve = `kafka-configs ${server} --alter --topic pay --add-config min.insync.replicas=3
kafka-lab broker stop 1`;
const refusedWrite = `echo a | kafka-console-producer ${server} --topic pay`;

/** Scripts that provoke an error and check it themselves. The check is between « and ». The topic pay exists. */
const scripts = [
  `out=$(${createPay} 2>&1)«\n[[ $out == *'already exists'* ]] || exit 1»`,
  `${starve}\n${refusedWrite} 2> errors.log«\ngrep -q NotEnoughReplicas errors.log || exit 1»`,
  `${describeNone} 2>&1 | tee log«\nif [ "\${PIPESTATUS[0]}" -eq 0 ]; then exit 1; fi»`,
  `expect() { echo "$1 gave $2"«; [ "$2" = 1 ] || exit 1»; }\n${createPay}\nexpect create $?`,
  `${createPay}«\ncase $? in 1) echo exists ;; *) exit 1 ;; esac»`,
  `kafka-consumer-groups ${server} --delete --group none | while read -r line; do
    echo "$line"«; case $line in *GroupIdNotFound*) touch seen ;; esac»
  done«; [ -f seen ] || exit 1»`,
  `${starve}\ncount=$(${refusedWrite} 2>&1 | grep -c ERROR)«\n(( count > 0 )) || exit 1»`,
  `for t in a b; do kafka-topics ${server} --delete --topic $t & pids+=($!); done
  for pid in "\${pids[@]}"; do wait "$pid"«; failed=$((failed + $?))»; done«; [ "$failed" = 2 ] || exit 1»`,
  `printf 'new\\npay\\n' | xargs -n1 kafka-topics ${server} --create --topic« && exit 1 || echo 'one exists'»`,
  `set -e; ${starve}\nmapfile -t lines < <(${refusedWrite} 2>&1)«\ngrep -q NotEnoughReplicas <<< "\${lines[*]}"»`,
];

export const ownChecks = scripts.map((text) => ({
  checked: text.replace(/[«»]/g, ''),
  unchecked: text.replace(/«.*?»/gs, ''),
}));
