#!/usr/bin/env bash
# Creates version20-4.0.0.imported.tar.gz with release 4.0.0, the last one whose rehearsals had a verdict: an imported
# cluster, lab 32 before its last step, and the hand-in of the finished lab with its report.
#   makeImportedFiles.sh FOLDER-WITH-THE-TOOLS
set -eu
archive="$(cd "$(dirname "$0")" && pwd)/version20-4.0.0.imported.tar.gz"
PATH="$1:$PATH"
export TZ=UTC LC_ALL=C
unset KAFKA_LAB_HOME
folder="$(mktemp -d)"
HOME="$(mktemp -d)"
server="--bootstrap-server localhost:9092"
mkdir "$folder/learner" "$folder/operator"

cd "$folder/learner"
kafka-lab lab start rehearse-on-a-copy
kafka-topics $server --describe >saved.txt
kafka-configs $server --describe --all --entity-type brokers >>saved.txt
kafka-log-dirs $server --describe >>saved.txt
kafka-get-offsets $server >>saved.txt
kafka-metadata-quorum $server describe --replication >>saved.txt
kafka-lab init --like saved.txt --force --seed 7 --quiet
kafka-topics $server --describe
kafka-lab lab check
kafka-lab lab next

# The choices of a question are shuffled.
answer() { kafka-lab lab answer "$(kafka-lab lab | sed -n "s/^ *\([0-9]\)\. $1.*/\1/p")"; }
answer Only
kafka-lab rehearse restart --safe-order --no-require-safe
kafka-lab rehearse lose 3 || true
kafka-lab lab check
kafka-lab lab next

echo '{"version":1,"partitions":[{"topic":"audit","partition":0,"replicas":[3,1,4]}]}' >plan.json
kafka-lab rehearse reassign plan.json || true
answer Two
echo '{"version":1,"partitions":[{"topic":"audit","partition":0,"replicas":[3,1,2]}]}' >plan.json
kafka-lab rehearse reassign plan.json --throttle 100000
kafka-lab lab check
kafka-lab lab next
cp -R "$folder/learner" "$folder/unfinished"

kafka-reassign-partitions $server --reassignment-json-file plan.json --execute --throttle 100000
kafka-lab clock advance 130s
kafka-reassign-partitions $server --reassignment-json-file plan.json --verify
kafka-lab rehearse restart --safe-order
kafka-lab lab check
kafka-lab lab hand-in --name learner --out ../hand-in.json
kafka-lab lab report ../hand-in.json --format json >../report.json

cd "$folder/operator"
kafka-lab init --like ../learner/saved.txt
kafka-topics $server --describe >../topics.txt

tar -C "$folder" --owner=0 --group=0 -czf "$archive" unfinished operator hand-in.json report.json topics.txt
rm -r "$folder" "$HOME"
