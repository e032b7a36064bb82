#!/usr/bin/env bash
# record.sh CLASSPATH FOLDER: has a released version write FOLDER/recordings, and FOLDER/replay.json from them.
#   CLASSPATH  that of the released version, such as its tocsin.jar
#   FOLDER     the folder of that release, with its rules
# Needs Java, curl, a free port of loopback (PORT, by default 18626), and two minutes.
set -euo pipefail
out=$(cd "$2" && pwd)
work=$(mktemp -d)
port=${PORT:-18626}
api=http://127.0.0.1:$port
running=
trap 'kill -9 $running 2>/dev/null || true; rm -rf "$work"' EXIT
tocsin=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$1" io.tocsin.Main)

# ReleasedRecordingsTest replays with the same files
(cd "$out/rules" && tar c threshold/{memory,external}.drl routing/log.drl escalation/ladder_critical.drl) |
  (mkdir "$work/rules" && tar x -C "$work/rules")
cd "$work"
cat >tocsin.yaml <<YAML
http: {port: $port}
hazelcast: {enabled: false}
telemetry: {record: true}
collect: {host: {enabled: false, node: tocsin-1}}
receivers: {log: {}}
clusters: {main: {nodes: [web-1, db-1], quorum: 1}}
oncall:
  zone: Europe/Vienna
  people: {ann: {receivers: [log]}, bob: {receivers: [log]}}
  rotas: {oncall: {people: [ann, bob], every: 1w, handover: "mon 09:00"}}
YAML

post() { curl -sSf -XPOST -H 'Content-Type: application/json' "$api$1" -d "$2" >/dev/null; }
memory() {
  post /api/v1/telemetry '{"type":"resource_usage","cluster":"main","node":"'"$1"'","resource_type":"memory",
    "usage_percent":'"$2"',"ttl":"1h","labels":{"team":"db"}}'
}
begin() {
  "${tocsin[@]}" run --config tocsin.yaml --color never &
  running=$!
  until curl -sf "$api/-/ready" >/dev/null; do sleep 1; done
}
end() {
  sleep 3
  kill "$running"
  wait "$running" || true
}

begin
memory web-1 89.5
memory db-1 97.25
post /api/v2/alerts '[{"labels":{"alertname":"HighErrorRate","cluster":"main","instance":"web-1:9100","severity":"warning"},
  "annotations":{"summary":"Many HTTP 5xx"},"generatorURL":"http://prometheus.example.org/graph"}]'
sleep 35
end

# the second file begins with three open alerts
begin
memory db-1 98.5
id=$(curl -sSf "$api/api/v1/alerts?node=db-1&state=firing" | grep -o '"id" *: *"[^"]*"' | head -1 | cut -d'"' -f4)
post "/api/v1/alerts/$id/ack" '{"acknowledged_by":"ann"}'
memory web-1 40
end

rm -rf "$out/recordings"
cp -r data/recordings "$out/"
"${tocsin[@]}" replay --rules rules -o json data/recordings >"$out/replay.json"
