#!/bin/sh
# Installs the files of this directory on its machine, and starts the services. Run it as root,
# after installing the Debian packages. It can be run again: once it has succeeded, it only
# replaces the certificates.
set -eu
# SETTINGS
cd "$(dirname "$0")"
etc=/etc/sentinel-ha
umask 077

fail() {
  echo "install.sh: $1" >&2
  exit 1
}

is_installed() {
  grep -qsxF "$marker" "$1"
}

require_empty() {
  [ ! -d "$1" ] || [ -z "$(ls -A "$1")" ] ||
    fail "$1 has the files of an earlier group: stop its service, and move them away"
}

check() {
  [ "$(id -u)" = 0 ] || fail "run this as root"
  [ -d $etc ] || fail "$etc is missing: install the package sentinel-ha first"
  is_installed $etc/sentinel.conf || require_empty /var/lib/sentinel-ha
  if [ $server = bundled ]; then
    is_installed $etc/server.conf || require_empty /var/lib/sentinel-ha-server
    for unit in redis-server valkey-server; do
      if systemctl is-active --quiet $unit; then
        fail "$unit is running, and the bundled server needs its port: run 'systemctl disable --now $unit'"
      fi
    done
    return
  fi
  [ -f "$conf" ] || fail "$conf is missing: install the package $server-server first"
  if is_installed "$conf"; then return; fi
  if grep -Eiq '^[[:space:]]*(user|aclfile|requirepass|replicaof|slaveof)[[:space:]]' "$conf"; then
    fail "$conf already has users, a password or a master: remove those lines, or see docs/migration.md"
  fi
  if $is_master; then return; fi
  keys=$($server-cli info keyspace) || keys=
  case $keys in
    *keys=*) fail "this server has keys, which it would lose as a replica: move or delete them first" ;;
    *Keyspace*) ;;
    *) fail "cannot check that this server is empty: start $server-server on its default port" ;;
  esac
}

# put GROUP DIRECTORY FILE...: a running process never reads half a file.
put() {
  group=$1 directory=$2
  shift 2
  for file; do
    [ -f "$file" ] || continue
    install -m 640 -g "$group" "$file" "$directory/$file.new"
    mv -f "$directory/$file.new" "$directory/$file"
  done
}

put_certificates() {
  put sentinel-ha $etc ca.crt node.key node.crt
  if [ $server != bundled ]; then put $server /etc/$server ca.crt node.key node.crt; fi
}

put_configuration() {
  put sentinel-ha $etc admin-token view-token
  for name in sentinel.conf proxy.conf server.conf; do
    if [ ! -f $name ] || is_installed $etc/$name; then continue; fi
    if [ -f $etc/$name ]; then cp -p $etc/$name $etc/$name.before-init; fi
    put sentinel-ha $etc $name
  done
  # Appended, not included, because the server saves its role in its main file.
  if [ $server != bundled ] && ! is_installed "$conf"; then
    cp -p "$conf" "$conf.before-init"
    cp -p "$conf" "$conf.new"
    chmod o= "$conf.new"
    { echo && cat $server.conf; } >>"$conf.new"
    mv -f "$conf.new" "$conf"
  fi
}

conf=/etc/$server/$server.conf
check
put_certificates
if is_installed $etc/installed; then
  echo "Already installed: replaced only the certificates, if there are any."
  exit 0
fi
put_configuration
units="$server-server sentinel-ha"
if [ $server = bundled ]; then units="sentinel-ha-server sentinel-ha"; fi
if [ -f proxy.conf ]; then units="$units sentinel-ha-proxy"; fi
for unit in $units; do
  echo "Starting $unit"
  systemctl enable --quiet "$unit"
  systemctl restart "$unit" || fail "$unit did not start: see 'journalctl -u $unit', and then run this again"
done
echo "$marker" >$etc/installed
echo "Installed. Delete $PWD, which holds secrets."
