#!/usr/bin/env bash
# Creates versionN.saved.tar.gz: the files that a user and a learner have, and in *.txt the output of kafka-lab at that
# time. Run it with the release of the layout (9: 85f9a6d2, 10: d2ddc9ef, 11: c6f9a94f, 12: dc031b76,
# 13: 2a793a20, 13-1.5.0: 40aa29c9, 13-1.6.0: f2085acc, 14: 3cca2b91, 15: 8f6c0c27, 16: 50305a00,
# 16-1.10.0: 8826106c, 17: f76e4676, 18: d69dbe97, 18-1.13.0: c31e05e3, 19: 292415b2, 20: 8f94f7eb0,
# 20-4.0.0: 00f0df749):
#   makeSavedFiles.sh FOLDER-WITH-THE-TOOLS N
# where the folder is what `kafka-lab env` puts on the PATH. The files of drills and exams store the path of the
# release, so install it in a folder whose name says nothing about you.
# For a later release of the same layout, N is LAYOUT-RELEASE.
set -eu
archive="$(cd "$(dirname "$0")" && pwd)/version$2.saved.tar.gz"
PATH="$1:$PATH"
export TZ=UTC LC_ALL=C
unset KAFKA_LAB_HOME
folder="$(mktemp -d)"
mkdir "$folder/user" "$folder/learner"
HOME="$(mktemp -d)"

cd "$folder/user"
kafka-lab init --seed 7 --clock manual
kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3,2:3:1
kafka-lab produce orders one two --partition 0
kafka-lab broker stop 1
kafka-lab snapshot save stopped
kafka-lab events --all --format json >../snapshot-events.txt
kafka-lab broker start 1
kafka-lab produce orders three --partition 0
kafka-lab export ../export.db
kafka-lab events --all --format json >../export-events.txt
kafka-lab ledger orders --format json >../export-ledger.txt

cd "$folder/learner"
kafka-lab lab start the-last-one
kafka-lab lab hint
kafka-lab lab skip
kafka-lab broker kill 2
kafka-lab lab status --format json >../lab-status.txt
kafka-lab lab hand-in --name learner --out ../hand-in.json
kafka-lab lab report ../hand-in.json --format json >../lab-report.txt
kafka-lab export ../lab-export.db

if [ "${2%-*}" -ge 10 ]; then
  site=https://example.org/
  server="--bootstrap-server localhost:9092"
  mkdir "$folder/driller" "$folder/examinee" "$folder/passwords"

  cd "$folder/user"
  kafka-lab share --site $site >../cluster-link.txt
  kafka-lab share --site $site --lab night-shift --seed 2 --profile 4.3-kraft >../lab-link.txt

  cd "$folder/driller"
  kafka-lab drill start 1 --seed 3
  kafka-lab share --site $site >../drill-link.txt
  kafka-lab drill --format json >../drill-status.txt
  kafka-lab drill repair disk 1
  # The copy stays unfinished.
  cp -R "$folder/driller" "$folder/unfinished-drill"
  kafka-lab drill diagnose slow-follower:1
  kafka-lab drill finish --format json >../drill-result.txt
  kafka-lab drill hand-in --name learner --out ../drill-hand-in.json
  kafka-lab lab report ../drill-hand-in.json --format json >../drill-report.txt

  cd "$folder/examinee"
  cat >../exam.yaml <<'EXAM'
id: week-1
title: The first week
seed: 2
tasks:
  - question: How many leaders has a partition?
    choices: [One, Two]
    answer: 1
  - drill: 1
  - drill: 2
EXAM
  right="$(kafka-lab exam start ../exam.yaml | sed -n 's/^\([12]\)\. One$/\1/p')"
  kafka-lab exam answer "$right"
  kafka-lab exam next
  kafka-lab drill repair disk 1
  kafka-lab exam --format json >../exam-status.txt
  cp -R "$folder/examinee" "$folder/unfinished-exam"
  kafka-lab drill diagnose slow-follower:1
  kafka-lab exam next
  kafka-lab exam next --skip
  kafka-lab exam hand-in --name learner --out ../exam-hand-in.json
  kafka-lab lab report ../exam-hand-in.json --exam ../exam.yaml --format json >../exam-report.txt

  # Each password is made up, and its name says how it came into the cluster.
  cd "$folder/passwords"
  kafka-lab init --seed 7 --clock manual --broker-config ssl.key.password=fake-init-secret
  kafka-topics $server --create --topic orders --replica-assignment 1:2:3
  echo 'listener.name.plaintext.ssl.keystore.password=fake-file-secret' >broker.properties
  kafka-configs $server --alter --entity-type brokers --entity-name 1 --add-config-file broker.properties
  rm broker.properties
  kafka-configs $server --alter --entity-type users --entity-name ann --add-config 'SCRAM-SHA-256=[password=fake-undone-secret]'
  kafka-lab undo
  kafka-lab export ../passwords-export.db
fi

tar --create --gzip --owner 0 --group 0 --numeric-owner --file "$archive" --directory "$folder" .
rm -r "$folder" "$HOME"
