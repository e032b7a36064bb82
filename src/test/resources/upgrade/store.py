#!/usr/bin/env python3
"""store.py CHECKOUT FOLDER URL: uses a released version as a team does, and keeps in FOLDER/stored what it has stored.

  CHECKOUT  the source of the released version, with target/tocsin.jar
  FOLDER    the folder of that release, with its rules
  URL       an empty database, such as postgresql://postgres@127.0.0.1:5432/released

It does the same once with SQLite and once with PostgreSQL, and leaves out what the release has no call for.
Needs Java, pg_dump and two minutes. ReleasedStoresTest expects the names and texts below.
"""
import base64
import gzip
import http.server
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.request
import zipfile
from datetime import datetime, timezone
from pathlib import Path

checkout, release, database = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3]
out = release / "stored"
CALLS = json.loads(next(checkout.glob("src/main/resources/**/openapi.json")).read_text())["paths"]
TOCSIN = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", str(checkout / "target/tocsin.jar")]
PASSWORD = "correct horse battery staple"
RULES = ["threshold/memory", "threshold/external", "threshold/component", "routing/log", "routing/pagerduty",
         "routing/flap_detection", "escalation/ladder_critical", "cause/node_failure"]
CONFIG = """\
collect: {host: {enabled: false, node: tocsin-1}}
accounts: {users_file: secrets/users, tokens_file: secrets/tokens}
receivers:
  log: {}
  pagerduty: {routing_key: kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk}
"""
ROTA = """\
oncall:
  people: {ann: {receivers: [log]}, bob: {receivers: [log]}}
  rotas: {oncall: {people: [ann, bob], every: 1w, handover: "mon 09:00"}}
"""
os.environ["HZ_PHONE_HOME_ENABLED"] = "false"


def has(call):
    return "/api/v1/" + call in CALLS


def tocsin(*words):
    return subprocess.run(TOCSIN + list(words), check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def edit(rule, old, new):
    file = Path("rules", rule + ".drl")
    assert old in file.read_text(), f"{file} has no {old}"
    file.write_text(file.read_text().replace(old, new))


def until(condition):
    end = time.monotonic() + 90
    while not (result := condition()):
        assert time.monotonic() < end, "waited in vain"
        time.sleep(0.5)
    return result


class PagerDuty(http.server.BaseHTTPRequestHandler):
    """Accepts every event but those about queue-1, which therefore still wait in the store."""
    accepted, refused = [], []

    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        refuse = "queue-1" in json.dumps(event)
        (self.refused if refuse else self.accepted).append(event)
        self.send_response(503 if refuse else 202)
        self.end_headers()
        self.wfile.write(b'{"status":"success"}')

    def log_message(self, *_):
        pass


def call(path, body=None, user=None, token="admin"):
    """A GET, or a POST if there is a body; with the password of a user, or else with a token."""
    login = "Basic " + base64.b64encode(f"{user}:{PASSWORD}".encode()).decode() if user else "Bearer " + tokens[token]
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}" + (path if path.startswith("/") else "/api/v1/" + path),
        None if body is None else json.dumps(body).encode(), {"Authorization": login, "Content-Type": "application/json"})
    try:
        with urllib.request.urlopen(request) as response:
            text = response.read()
            return json.loads(text) if text.startswith((b"{", b"[")) else text
    except urllib.error.HTTPError as refusal:
        raise OSError(f"{path}: {refusal.code} {refusal.read()}") from None


def ready(process):
    assert process.poll() is None, "the release has stopped"
    try:
        return call("/-/ready") is not None
    except OSError:
        return False


def send(kind, node, **fields):
    call("telemetry", {"type": kind, "node": node, "ttl": "1h", **fields}, token="shop")


def raise_alert(node, alert_type):
    send("system_alert", node, alert_type=alert_type, severity="critical", message=f"{alert_type} on {node}")


def component(node, status):
    send("component_health", node, component="store", status=status)


def alert(node, condition=lambda found: True):
    return until(lambda: next((one for one in call(f"alerts?node={node}")["alerts"] if condition(one)), None))


def paged(events, node):
    return until(lambda: next((e["dedup_key"] for e in events if e["event_action"] == "trigger" and node in json.dumps(e)), None))


def work():
    """Leaves an alert in each state, and all that people can set. Returns what the release says of it."""
    said = {"tokens": tokens, "password": PASSWORD}
    limit = re.search(r"> (limit\()?85", Path("rules/threshold/memory.drl").read_text())[0]
    edit("threshold/memory", limit, limit.replace("85", "87"))
    if release.name == "0.1.0":
        # later releases take the limit that an alert shows from the condition
        edit("threshold/memory", "max(85)", "max(87)")
    call("/-/reload", {})

    component("app-1", "unhealthy")
    said["incident"] = paged(PagerDuty.accepted, "app-1")
    alert("app-1", lambda one: one.get("escalation_level") == 1)

    raise_alert("db-1", "lag")
    paged(PagerDuty.accepted, "db-1")
    lag = alert("db-1")["id"]
    if release.name == "0.1.0":
        # it takes a password only at the log-in
        call(f"alerts/{lag}/ack", {"ack_message": "on it"})
    else:
        call(f"alerts/{lag}/ack", {"ack_message": "on it", "ack_for": "4h"}, "ann")

    component("web-2", "unhealthy")
    alert("web-2")
    component("web-2", "healthy")
    alert("web-2", lambda one: one["state"] == "resolved")

    if Path("rules/routing/flap_detection.drl").exists():
        def flaps():
            for status in ("healthy", "unhealthy"):
                component("flap-1", status)
                time.sleep(2.5)
            return any((one.get("suppression") or {}).get("kind") == "flapping" for one in call("alerts?node=flap-1")["alerts"])
        until(flaps)
    if Path("rules/cause/node_failure.drl").exists():
        raise_alert("db-2", "node_failure")
        paged(PagerDuty.accepted, "db-2")
        raise_alert("db-2", "replica_gone")
    asked = ["audit"]
    if has("silences"):
        call("silences", {"matchers": ["node=web-1"], "for": "8h", "comment": "new kernel"}, "bob")
        raise_alert("web-1", "errors")
        asked.append("silences")
    if has("oncall/takeovers"):
        call("oncall/takeovers", {"person": "bob", "for": "2d"}, "bob")
        asked.append("oncall")
    if has("checkins"):
        call("checkin/backup?every=1d", {}, token="shop")
        said["job_token"] = call("checkins/backup/token", {})["token"]
        asked.append("checkins")
    if has("oncall/people/{person}/ways"):
        call("oncall/people/ann/ways", {"ways": ["log"], "quiet_hours": "22:00-07:00"}, "ann")
        said["feed"] = call("oncall/feeds", {}, "ann")
        asked.append("oncall/people/ann")
    if has("alerts/{id}/notes"):
        call(f"alerts/{lag}/notes", {"message": "the import of Tuesdays", "verdict": "real"}, "ann")
        asked.append(f"alerts/{lag}/notes")

    raise_alert("queue-1", "backlog")
    paged(PagerDuty.refused, "queue-1")
    send("resource_usage", "cache-1", resource_type="memory", usage_percent=90)
    alert("cache-1", lambda one: one["state"] == "pending")
    # until the last escalation and the audit log are committed
    time.sleep(6)

    said["alerts"] = call("alerts?limit=100")["alerts"]
    asked += [f"alerts/{one['id']}/history" for one in said["alerts"]]
    said["answers"] = {path: call(path) for path in asked}
    said["at"] = datetime.now(timezone.utc).isoformat()
    return said


def use(name, *settings):
    """Runs the release on fresh rules, and kills it, so that the journal of SQLite is not merged."""
    shutil.rmtree("rules", ignore_errors=True)
    for rule in RULES:
        if (release / f"rules/{rule}.drl").exists():
            Path("rules", rule).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(release / f"rules/{rule}.drl", f"rules/{rule}.drl")
    edit("threshold/component", 'quietFor("15s")', 'quietFor("1s")')
    edit("escalation/ladder_critical", "minutes(5)", "seconds(2)")
    PagerDuty.accepted.clear()
    PagerDuty.refused.clear()
    settings += (f"http.port={port}", "rules.watch=false", "receivers.pagerduty.url=" + pager_url)
    process = subprocess.Popen(TOCSIN + ["run", "--config", "tocsin.yaml", "--color", "never"] + [f"--set={one}" for one in settings])
    try:
        until(lambda: ready(process))
        (out / f"{name}.json.gz").write_bytes(gzip.compress(json.dumps(work(), indent=1).encode()))
    finally:
        process.kill()
        process.wait()


with tempfile.TemporaryDirectory() as home:
    os.chdir(home)
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir()
    port = free_port()
    pager = http.server.ThreadingHTTPServer(("127.0.0.1", 0), PagerDuty)
    pager_url = f"http://127.0.0.1:{pager.server_port}/v2/enqueue"
    threading.Thread(target=pager.serve_forever, daemon=True).start()

    Path("secrets").mkdir()
    Path("password").write_text(PASSWORD + "\n")
    for person in ("ann", "bob"):
        tocsin("user", "add", person, "--role", "responder", "--file", "secrets/users", "--password-file", "password")
    tokens = {name: tocsin("token", "create", name, "--role", role, "--file", "secrets/tokens")
              for name, role in (("admin", "admin"), ("shop", "ingest"))}
    Path("tocsin.yaml").write_text(CONFIG + (ROTA if has("oncall") else ""))

    use("sqlite", "hazelcast.enabled=false")
    with zipfile.ZipFile(out / "installation.zip", "w", zipfile.ZIP_DEFLATED) as installation:
        for file in sorted(Path().rglob("*")):
            # SQLite makes its index of the journal anew, and Tocsin what it compiled; 0.1.0 warms up in a scratch folder
            if file.is_file() and not re.search("^password$|-shm$|^data/(compiled|rehearsal)", str(file)):
                installation.write(file)
    if list(checkout.glob("src/main/java/**/BackupCommand.java")):
        tocsin("backup", str(out / "backup.zip"), "--config", "tocsin.yaml", "--set=receivers.pagerduty.url=" + pager_url)
        (out / "backup.zip").chmod(0o644)

    shutil.rmtree("data")
    bus = free_port()
    use("postgresql", "store.url=" + database, f"hazelcast.port={bus}", f"hazelcast.members=127.0.0.1:{bus}")
    dump = subprocess.check_output(["pg_dump", "--inserts", "--no-owner", "--no-privileges", database], text=True)
    (out / "postgresql.sql.gz").write_bytes(gzip.compress(re.sub(r"(?m)^(--|\\(un)?restrict).*\n", "", dump).encode()))
