#!/usr/bin/env bash
# What happens to the Debian package in a year. drill.sh runs this in its container.
# usage: steps.sh [install] [upgrade]
set -euo pipefail
if [ ! -f /srv/new.deb ] || [ "$(systemd-detect-virt)" != systemd-nspawn ]; then
  echo 'These steps purge Tocsin, so they run only in the container of drill.sh.' >&2
  exit 2
fi
export DEBIAN_FRONTEND=noninteractive
api=http://127.0.0.1:8626/api/v1 ntfy=http://127.0.0.1:9099

fail() {
  journalctl --unit tocsin --lines 60 --output cat --no-pager >&2
  echo "failed: $1" >&2
  exit 1
}

await() {
  local what=$1 end=$((SECONDS + 300))
  shift
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "$what within five minutes"
    sleep 2
  done
}

# expect CODE TEXT COMMAND: Ann types the command in her home
expect() {
  local code=0 output
  output=$(runuser --login ann --command "$3" 2>&1) || code=$?
  [ $code = "$1" ] && [[ $output == *"$2"* ]] || fail "$3: expected the code $1 and \"$2\", but got $code and: $output"
}

apt_install() { apt-get install -qq -y --reinstall -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold "$1" 2>&1 | tee /srv/apt.log | tail -n 8; }
unit() { systemctl show --value --property "$1" tocsin; }
is_ready_after() { [ "$(unit MainPID)" != "$1" ] && [ "$(unit ActiveState)" = active ]; }
modules() { ls /var/lib/tocsin/compiled; }
plugin_says() { printf '#!/bin/sh\necho "%s"\nexit 2\n' "$1" >/usr/local/bin/check_own && chmod 755 /usr/local/bin/check_own; }

# prints the id of the plugin's alert if that is critical and has a text
critical() {
  curl -fsS "$api/alerts?node=web-1&state=firing&severity=critical" | jq -er --arg text "$1" '.alerts[] | select(.message | contains($text)) | .id'
}

still_open() { [ "$(critical RAID)" = "$alert" ] || fail "the critical alert is not open after $1"; }

crash() {
  local pid
  pid=$(unit MainPID)
  kill -9 "$pid"
  await 'systemd did not hear READY' is_ready_after "$pid"
}

set_up() {
  useradd --create-home ann
  echo 'ann ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ann
  echo "127.0.1.1 $(hostname)" >>/etc/hosts
  cat >/srv/ntfy <<'END'
while read -r name value && [ "$name" != $'\r' ]; do [ "${name,,}" != content-length: ] || length=${value%$'\r'}; echo "$name $value"; done >>/srv/pages
head -c "${length:-0}" >>/srv/pages
printf 'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 10\r\n\r\n{"id":"1"}'
END
  systemd-run --quiet systemd-socket-activate --listen 127.0.0.1:9099 --accept --inetd bash /srv/ntfy
  # the recipe of docs/guides/recovery-actions.md
  printf '[Service]\nType=oneshot\nExecStart=touch /srv/restarted\n' >/etc/systemd/system/store.service
  cat >/etc/polkit-1/rules.d/50-tocsin.rules <<'END'
polkit.addRule(function (action, subject) {
  if (subject.user == "tocsin" && action.id == "org.freedesktop.systemd1.manage-units" &&
      action.lookup("unit") == "store.service" && action.lookup("verb") == "restart") {
    return polkit.Result.YES;
  }
});
END
  # notes the ticks of CPU that each start has used when it reports READY
  echo 'awk "{print \$14 + \$15}" /proc/$MAINPID/stat >/run/tocsin/ticks' >/srv/note-ticks
  mkdir /etc/systemd/system/tocsin.service.d
  printf '[Service]\nExecStartPost=sh /srv/note-ticks\n' >/etc/systemd/system/tocsin.service.d/drill.conf
}

open_an_alert() {
  plugin_says 'RAID is lost'
  cat >>/etc/tocsin/config/tocsin.yaml <<'END'
collect:
  probes:
    own: {node: web-1, nagios: [/usr/local/bin/check_own]}
recovery:
  restart-component: {command: [systemctl, restart, store.service]}
END
  await 'the plugin raised no critical alert' critical 'RAID is lost'
  alert=$(critical RAID)
}

first_steps() {
  expect 0 'has applied the change' "sudo tocsin add ntfy $ntfy/team --no-test"
  expect 0 'ann-phone' "sudo tocsin add ntfy $ntfy/ann --person ann --no-test"
  expect 0 'ann-phone' 'tocsin oncall ways ann ann-phone'
  expect 1 'would never ring again' "sudo tocsin add ntfy $ntfy/team --person ann --no-test"
  expect 1 'stays silent' "sudo tocsin add ntfy $ntfy/new --person ann --name ann-new --no-test"
  expect 0 '/etc/tocsin/secrets/members.pem' 'sudo tocsin key create'
  expect 0 '' 'sudo -u tocsin test -r /etc/tocsin/secrets/members.pem'
  expect 0 'backup.zip' 'cd /etc/tocsin && sudo tocsin backup /srv/backup.zip'
  expect 2 'sudo -u tocsin' 'sudo tocsin rules compile'
  expect 2 'see tocsin alerts --help' 'tocsin alerts --colour'
  [ -z "$(find /var/lib/tocsin ! -user tocsin)" ] || fail 'a command has left files of root in the data folder'
  open_an_alert
  await 'the phone got no page' grep 'RAID is lost' /srv/pages
  echo 'passed: first steps with sudo'
}

update_java() {
  local pid before version
  pid=$(unit MainPID) before=$(modules) version=$(java -fullversion 2>&1)
  apt_install /srv/java.deb
  if [ "$version" = "$(java -fullversion 2>&1)" ]; then echo 'note: Debian offers only one Java at present, so it was merely reinstalled'; fi
  plugin_says 'RAID is still lost'
  curl -fsS -o /dev/null $api/telemetry -d '{"type":"component_health","node":"n3","component":"store","status":"unhealthy","ttl":"10m"}'
  await 'the plugin did not run' critical 'RAID is still lost'
  chmod -x /usr/local/bin/check_own
  await 'the recovery action did not restart its service' test -e /srv/restarted
  [ "$(unit MainPID)" = "$pid" ] || fail 'Tocsin was restarted'
  crash
  [ "$(modules)" = "$before" ] || fail 'the rules were compiled again'
  # longer than the hold of the warning that the plugin cannot be started
  sleep 50
  expect 0 'cannot be started' "tocsin why $alert"
  still_open 'kill -9, while its plugin cannot be started'
  echo "passed: an update from $version to $(java -fullversion 2>&1), and kill -9"
}

fill_the_disk() {
  systemctl stop tocsin
  cp -a /var/lib/tocsin /srv/data
  mount -t tmpfs -o size=64m small /var/lib/tocsin
  cp -a /srv/data/. /var/lib/tocsin
  cat /dev/zero >/var/lib/tocsin/filler 2>/dev/null || :
  systemctl start --no-block tocsin
  await 'systemd did not hear READY on a full disk' is_ready_after 0
  sleep 20
  still_open 'a start on a full disk'
  if journalctl --output cat "_PID=$(unit MainPID)" | grep -B 3 -m 5 -E '^\s+at .*\(.*\)'; then fail 'the log has stack traces'; fi
  systemctl stop tocsin
  umount /var/lib/tocsin
  echo 'passed: a start on a full disk'
}

# upgrade WHAT: installs the new package, and compares that start with the next one
upgrade() {
  local pid first next
  pid=$(unit MainPID)
  apt_install /srv/new.deb
  await 'the new version did not start' is_ready_after "$pid"
  first=$(cat /run/tocsin/ticks)
  still_open "$1"
  systemctl restart tocsin
  next=$(cat /run/tocsin/ticks)
  echo "CPU until READY: $((first * 10)) ms after $1, and $((next * 10)) ms for the next start"
  [ $((first * 10)) -le $((next * 13)) ] || fail "the start after $1 costs more than 1.3 times the next"
  echo "passed: $1"
}

purge() {
  apt-get purge -qq -y tocsin >/dev/null
  if pgrep --uid tocsin; then fail 'a process is left after the purge'; fi
  for left in /etc/tocsin /var/lib/tocsin /run/tocsin /usr/share/tocsin /dev/shm/tocsin*; do
    [ ! -e "$left" ] || fail "$left is left after the purge"
  done
  echo 'passed: a purge'
}

set_up
[ $# -gt 0 ] || set -- install upgrade
for part; do
  case $part in
    install)
      apt_install /srv/new.deb
      first_steps
      update_java
      fill_the_disk
      ;;
    upgrade)
      apt_install /srv/previous.deb
      open_an_alert
      upgrade 'an upgrade'
      echo 'rule "broken" when NoSuchFact() then end' >/etc/tocsin/rules/broken.drl
      # another release would have no use for these
      rm -r /var/lib/tocsin/compiled
      upgrade 'an upgrade with a rule that does not compile'
      grep -q broken.drl /srv/apt.log || fail 'apt did not name the broken rule'
      curl -fsS "$api/alerts?state=firing,resolved" | jq -r '.alerts[] | "raised meanwhile: \(.severity) \(.alert_type): \(.message)"'
      ;;
    *) fail "there is no part \"$part\"; the parts are install and upgrade" ;;
  esac
  purge
done
