#!/usr/bin/env bash
# Boots Debian 12 with systemd in a container without a network, and runs steps.sh with the Debian package in it.
# usage, as root and after a release build: drill.sh PREVIOUS [BASE [PART...]]
# PREVIOUS is the package of the previous release, BASE a folder that keeps Debian for the next run, and PART is install or upgrade.
set -euo pipefail
here=$(dirname "$(realpath "$0")")

fail() {
  echo "failed: $1" >&2
  exit 1
}

# with these options, the machine itself need not run systemd
container=(systemd-nspawn --quiet --register=no --keep-unit --link-journal=no)

# Installs the oldest Java that Debian offers, and keeps the newest one for the update.
prepare_base() {
  [ -x "$base/usr/bin/apt-get" ] || debootstrap --variant=minbase trixie "$base"
  sed 's/ trixie /-security trixie-security /' "$base/etc/apt/sources.list" >"$base/etc/apt/sources.list.d/security.list"
  "${container[@]}" --directory "$base" --console=pipe --bind-ro=/etc/hosts --bind-ro=/etc/apt/apt.conf.d sh -ec '
    export DEBIAN_FRONTEND=noninteractive
    java=openjdk-25-jre-headless
    apt-get update
    oldest=$(apt-cache madison $java | tail -n 1 | cut -d "|" -f 2 | tr -d " ")
    apt-get install -y --no-install-recommends systemd systemd-sysv dbus polkitd sudo curl jq procps adduser "$java=$oldest"
    cd /srv && apt-get download $java && mv $java*.deb java.deb'
}

booted() { init=$(pgrep --parent "$machine" --exact systemd) && [ -S "/proc/$init/root/run/dbus/system_bus_socket" ]; }

clean_up() {
  if [ -n "$machine" ] && kill "$machine"; then wait "$machine" || :; fi
  rm -rf --one-file-system "$folder"
}

[ "$(id -u)" = 0 ] || fail 'a container needs root; run this with sudo'
[ -f "${1:-}" ] || fail "\"${1:-}\" is no file; name the Debian package of the previous release"
package=$(echo "$here"/../../../target/tocsin_*_all.deb)
[ -f "$package" ] || fail 'there is no release; run mvn -B package -Prelease -DskipTests first'
for program in debootstrap systemd-nspawn nsenter pgrep; do
  command -v $program >/dev/null || fail "$program is not installed"
done
folder=$(mktemp -d) machine=
trap clean_up EXIT
base=$(realpath -m "${2:-$folder/base}")
[ -f "$base/srv/java.deb" ] || prepare_base
cp -a "$base" "$folder/root"
install -m 644 "$1" "$folder/root/srv/previous.deb"
install -m 644 "$package" "$folder/root/srv/new.deb"
install "$here/steps.sh" "$folder/root/srv"

"${container[@]}" --directory "$folder/root" --machine "tocsin-drill-$$" \
  --private-network --console=read-only --boot >"$folder/console" 2>&1 </dev/null &
machine=$! SECONDS=0
until booted; do
  [ $SECONDS -lt 120 ] && kill -0 $machine || fail "the container does not boot: $(tail "$folder/console")"
  sleep 1
done
nsenter --target "$init" --all env -i PATH=/usr/sbin:/usr/bin HOME=/root /srv/steps.sh "${@:3}" </dev/null
