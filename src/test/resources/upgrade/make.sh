#!/usr/bin/env bash
# make.sh RELEASE FOLDER: runs a released version as a user does and keeps in FOLDER what UpgradeIT starts today's version on.
#   RELEASE  a checkout of the released version with target/tocsin.jar
#   FOLDER   is created, with the content of the archive 0.1.0.zip
# Needs a JDK, curl, the ports 18626 and 18627 of loopback, and two minutes.
set -euo pipefail
release=$(cd "$1" && pwd)
mkdir -p "$2"
out=$(cd "$2" && pwd)
work=$(mktemp -d)
api=http://127.0.0.1:18626
running=()

finish() {
  for pid in "${running[@]}"; do kill -9 "$pid" 2>/dev/null || true; done
  rm -rf "$work"
}
trap finish EXIT

tocsin() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$release/target/tocsin.jar" "$@"; }
get() { curl -sSf "$api$1"; }
send() { curl -sSf -XPOST "$api/api/v1/telemetry" -d "$1" >/dev/null; }

# repeats the readings every 5 s until an alert of a node and type is in a state, and prints its id
until_alert() {
  until tocsin alerts -q --url "$api" --node "$1" --type "$2" --state "$3"; do
    readings >&2
    sleep 5
  done
}

usage() { printf '{"type":"resource_usage","cluster":"main","node":"%s","resource_type":"%s","usage_percent":%s}' "$@"; }
web_2=89.5
cpu=20
readings() {
  send "[$(usage web-1 memory 89.5), $(usage web-2 memory $web_2), $(usage db-1 memory 97.25), $(usage db-1 cpu $cpu)]"
}

# both services that are told, as far as the released version needs them
cat >"$work/Receivers.java" <<'JAVA'
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;

class Receivers {
    public static void main(String[] args) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 18627), 0);
        server.createContext("/", request -> {
            request.getRequestBody().readAllBytes();
            boolean slack = request.getRequestURI().getPath().startsWith("/services/");
            byte[] answer = (slack ? "ok" : "{\"status\":\"success\"}").getBytes();
            request.sendResponseHeaders(slack ? 200 : 202, answer.length);
            request.getResponseBody().write(answer);
            request.close();
        });
        server.start();
    }
}
JAVA
java "$work/Receivers.java" &
running+=($!)

cat >"$work/tocsin.yaml" <<'YAML'
http:
  port: 18626
rules:
  stale_after: 36500d         # however old this folder is when it is upgraded, its alerts are open
hazelcast:
  enabled: false
telemetry:
  record: true
collect:
  host:
    enabled: false
    node: tocsin-1
receivers:
  log: {}
  slack:
    url: http://127.0.0.1:18627/services/T0000/B0000/fake
  pagerduty:
    url: http://127.0.0.1:18627/v2/enqueue
    routing_key: kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk
clusters:
  main:
    nodes: [web-1, web-2, db-1]
    quorum: 2
YAML
cp -r "$release/rules" "$work/rules"
begin() {
  (cd "$work" && exec java -jar "$release/target/tocsin.jar" run --config tocsin.yaml --color never) &
  tocsin=$!
  running+=("$tocsin")
  until get /-/ready >/dev/null 2>&1; do sleep 1; done
}

# open, and left alone
begin
until_alert web-1 memory_usage firing
kill "$tocsin"
wait "$tocsin" || true

# all that follows is in the journal of the store only
begin
# acknowledged
memory=$(until_alert db-1 memory_usage firing)
tocsin ack "$memory" -m "on it" --by ann --url "$api"

# resolved by a reading
web_2=40
until_alert web-2 memory_usage resolved

# resolved by a person; refused as long as its message is fresh
send '{"type":"system_alert","cluster":"main","node":"db-1","alert_type":"backup_failed","severity":"warning","message":"no space left","ttl":"1s"}'
backup=$(until_alert db-1 backup_failed firing)
until tocsin resolve "$backup" --by ann --url "$api"; do sleep 1; done

# pending: its hold of 2 minutes has begun
cpu=95
until_alert db-1 cpu_usage pending
# until all is told and recorded
sleep 5

rm -rf "$out"/{data,rules,why}
mkdir -p "$out"/{rules,why}
get '/api/v1/alerts?limit=100' >"$out/alerts.json"
for id in $(tocsin alerts -q --state all --url "$api"); do
  get "/api/v1/alerts/$id/why" >"$out/why/$id.json"
done
# the journal stays beside the store
kill -9 "$tocsin"
wait "$tocsin" || true

# SQLite makes its index of the journal anew, and Tocsin what it compiled
rm -rf "$work/data/compiled" "$work/data/tocsin.db-shm" "$work/rules/README.md"
cp -r "$work"/{tocsin.yaml,rules,data} "$out/"
(cd "$out" && tocsin replay --rules rules -o json data/recordings >replay.json)

for file in "$out"/config/*.yaml; do
  (cd "$out/config" && tocsin check --show --config "$(basename "$file")" --rules ../rules) |
    sed -n 's/ *#.*//; / =/s/ *$//p' >"${file%.yaml}.txt"
done
