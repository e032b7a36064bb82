#!/usr/bin/env bash
# store.sh JAR FOLDER URL: has a released version write FOLDER/backup.zip from SQLite, and FOLDER/postgresql.sql from PostgreSQL.
#   JAR     the tocsin.jar of the released version
#   FOLDER  the folder of that release, with its rules
#   URL     an empty database, such as postgresql://postgres@127.0.0.1:5432/released
# Needs Java, curl, pg_dump, and two free ports of loopback (PORT, by default 18626, and the next one).
set -euo pipefail
out=$(cd "$2" && pwd)
work=$(mktemp -d)
port=${PORT:-18626}
api=http://127.0.0.1:$port
running=
trap 'kill -9 $running 2>/dev/null || true; rm -rf "$work"' EXIT
tocsin=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$1")
cd "$work"
mkdir rules
echo 'collect: {host: {enabled: false, node: tocsin-1}}' >tocsin.yaml

# ReleasedStoresTest expects this edit, acknowledgement and silence
use() {
  tar c -C "$out/rules" threshold/{memory,external}.drl routing/log.drl | tar x -C rules
  "${tocsin[@]}" run --config tocsin.yaml --color never --set "http.port=$port" --set rules.watch=false "$@" &
  running=$!
  until curl -sf "$api/-/ready" >/dev/null; do kill -0 "$running" && sleep 1 || exit; done
  for node in db-1 web-1; do
    curl -sSf "$api/api/v1/telemetry" \
      -d '{"type":"system_alert","node":"'$node'","alert_type":"lag","severity":"critical","message":"lags","ttl":"1h"}'
  done
  sleep 5
  sed -i 's/> 85/> 87/' rules/threshold/memory.drl
  "${tocsin[@]}" reload --url "$api"
  "${tocsin[@]}" ack --node db-1 -y --by ann -m "on it" --url "$api"
  "${tocsin[@]}" silence add node=web-1 --for 8h --by bob -m "new kernel" --url "$api"
  sleep 3
  kill "$running"
  wait "$running" || true
}

use --set hazelcast.enabled=false
rm -f "$out/backup.zip"
"${tocsin[@]}" backup "$out/backup.zip" --config tocsin.yaml
chmod 644 "$out/backup.zip"

use --data shared --set "store.url=$3" --set "hazelcast.port=$((port + 1))" --set "hazelcast.members=127.0.0.1:$((port + 1))"
pg_dump --inserts --no-owner --no-privileges "$3" | grep -Ev '^(--|\\(un)?restrict)' >"$out/postgresql.sql"
date -u +%FT%TZ >"$out/stored-at.txt"
