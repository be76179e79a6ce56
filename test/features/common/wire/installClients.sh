#!/usr/bin/env bash
# Installs the clients that the tests of this folder run against `kafka-lab serve`. Each client gets its own folder.
# Maven installs the Java clients. micromamba installs librdkafka, and a newer Node for @platformatic/kafka.
# The arguments name the clients to install, such as "kafka-clients-2.8.2". Without arguments, all are installed.
set -euo pipefail
folder="${KAFKA_LAB_CLIENTS:-$HOME/.cache/kafka-lab-clients}"

# jars NAME COORDINATES...: copies Maven artifacts and their dependencies into NAME/lib
jars() {
  local name="$1" dependencies='' coordinates group artifact version
  shift
  for coordinates in "$@"; do
    IFS=: read -r group artifact version <<<"$coordinates"
    dependencies+="<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version></dependency>"
  done
  mkdir -p "$folder/$name"
  cat >"$folder/$name/pom.xml" <<POM
<project><modelVersion>4.0.0</modelVersion><groupId>clients</groupId><artifactId>$name</artifactId><version>1</version>
<dependencies>$dependencies</dependencies></project>
POM
  mvn -q -f "$folder/$name/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
    -DoutputDirectory="$folder/$name/lib" -DincludeScope=runtime
}

install() {
  case "$1" in
    kafka-clients-*) jars "$1" "org.apache.kafka:kafka-clients:${1#kafka-clients-}" ;;
    streams) jars "$1" org.apache.kafka:kafka-streams:4.3.1 ;;
    connect) jars "$1" org.apache.kafka:connect-runtime:4.3.1 org.apache.kafka:connect-file:4.3.1 org.slf4j:slf4j-simple:1.7.36 ;;
    librdkafka) micromamba create --yes --quiet --prefix "$folder/$1" --channel conda-forge python-confluent-kafka ;;
    platformatic)
      micromamba create --yes --quiet --prefix "$folder/$1" --channel conda-forge nodejs=24 &&
        PATH="$folder/$1/bin:$PATH" npm install --silent --prefix "$folder/$1" @platformatic/kafka@2.15.0
      ;;
    *) echo "There is no client $1" >&2; return 2 ;;
  esac
}

if [ $# -eq 0 ]; then set -- kafka-clients-2.8.2 kafka-clients-4.3.1 streams connect librdkafka platformatic; fi
for name in "$@"; do
  [ -e "$folder/$name/installed" ] || { install "$name" && touch "$folder/$name/installed"; }
done
