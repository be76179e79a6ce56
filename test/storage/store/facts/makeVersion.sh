#!/usr/bin/env bash
# Creates versionN.kraft.db.gz and versionN.zookeeper.db.gz, with the output of kafka-lab at that time (versionN.*.txt).
# The clusters have followers that are behind, an open transaction, a group with a member, deleted records, quotas, an
# undone command and, from layout 6 on, a cut link. Run it with the release of the layout (5: fbbe63a, 6: 84e00ec,
# 7: bdfd2616, 8: da31673f, 9: 85f9a6d2, 10: d2ddc9ef, 11: c6f9a94f, 12: dc031b76,
# 13: 2a793a20, 13-1.5.0: 40aa29c9, 13-1.6.0: f2085acc, 14: 3cca2b91, 15: 8f6c0c27, 16: 50305a00,
# 16-1.10.0: 8826106c, 17: f76e4676, 18: d69dbe97, 18-1.13.0: c31e05e3, 19: 292415b2, 20: 8f94f7eb0,
# 20-4.0.0: 00f0df749):
#   makeVersion.sh FOLDER-WITH-THE-TOOLS N
# where the folder is what `kafka-lab env` puts on the PATH. For a later release of the same layout, N is LAYOUT-RELEASE.
set -u
cd "$(dirname "$0")"
PATH="$1:$PATH"
version="$2"
export TZ=UTC
server="--bootstrap-server localhost:9092"
# Before layout 20, a seed also stops the clock.
[ "${version%-*}" -lt 20 ] && clock= || clock='--clock manual'
run() { "$@" >/dev/null 2>&1; }

make() {
  local name="$1" profile="$2"
  KAFKA_LAB_HOME="$(mktemp -d)"; export KAFKA_LAB_HOME
  run kafka-lab init --seed 7 $clock --profile "$profile" --broker-config 'log.dirs=/var/kafka/a-{id},/var/kafka/b-{id}'
  run kafka-topics $server --create --topic orders --partitions 2 --replication-factor 3 --config min.insync.replicas=2
  run kafka-topics $server --create --topic prices --partitions 1 --replication-factor 3 --config cleanup.policy=compact
  run kafka-lab produce orders one two three --partition 0 --acks all
  for price in 1 2 3 4 5 6; do run kafka-lab produce prices "$price" --key pen; done
  run kafka-console-consumer $server --topic orders --group readers --from-beginning --max-messages 2
  run kafka-lab produce orders paid --partition 1 --transactional-id pay
  run kafka-lab produce orders open --partition 1 --transactional-id later --end none
  run kafka-configs $server --alter --entity-type users --entity-name ann --add-config 'SCRAM-SHA-256=[password=x]'
  run kafka-configs $server --alter --entity-type clients --entity-name app --add-config producer_byte_rate=1024
  echo '{"partitions":[{"topic":"orders","partition":0,"offset":1}],"version":1}' >"$KAFKA_LAB_HOME/delete.json"
  run kafka-delete-records $server --offset-json-file "$KAFKA_LAB_HOME/delete.json"
  run kafka-lab clock advance 1m
  run timeout -s KILL 10 kafka-console-consumer $server --topic orders --group team
  run kafka-lab fault slow-follower 3
  run kafka-lab produce orders four --partition 0 --acks 1
  run kafka-lab replication stepwise
  run kafka-lab produce orders five --partition 0 --acks 1
  run kafka-lab clock step
  [ "${version%-*}" -lt 6 ] || run kafka-lab fault cut 2 3
  run kafka-topics $server --create --topic undone
  run kafka-lab undo
  for query in 'kafka-lab ledger orders' 'kafka-lab replication show orders-0' 'kafka-lab replication show orders-1' \
    'kafka-lab replication show prices-0' "kafka-topics $server --describe --topic orders" \
    "kafka-consumer-groups $server --describe --group team --members" \
    "kafka-configs $server --describe --entity-type clients" 'kafka-lab verify' 'kafka-lab events'; do
    [[ $query != 'kafka-lab '* ]] || query+=' --format json'
    echo "\$ $query"; $query 2>&1 | sed "s|$KAFKA_LAB_HOME|HOME|"
  done >"version$version.$name.txt"
  gzip -9nc "$KAFKA_LAB_HOME/cluster.db" >"version$version.$name.db.gz"
  rm -r "$KAFKA_LAB_HOME"
}

make kraft 4.3-kraft
make zookeeper 2.8-zk
