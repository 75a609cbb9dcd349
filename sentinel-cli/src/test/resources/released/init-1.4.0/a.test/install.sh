#!/bin/sh
# Installs the files of this directory on its machine, and starts the services. Run it as root,
# after installing the Debian packages. It changes nothing unless all checks pass. It can be run
# again: once it has succeeded, it only replaces the certificates, the link, the hello secret and a
# write-safety that init has changed.
set -eu
marker='# From sentinel init for a.test in group mymaster (454a3fe6)'
server=redis
is_master=true
cd "$(dirname "$0")"
etc=/etc/sentinel-ha
migration=/opt/sentinel-ha/docs/migration.md
logins_and_role='^[[:space:]]*(user|aclfile|requirepass|replicaof|slaveof)[[:space:]]'
hello_lines='^[[:space:]]*sentinel[[:space:]]+hello-(secret|auth)[[:space:]]'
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

# An enabled unit would take the port at the next boot.
require_disabled() {
  if systemctl is-active --quiet "$1" || systemctl is-enabled --quiet "$1" 2>/dev/null; then
    fail "$1 is running or enabled, and needs a port of this group. $2"
  fi
}

# require_ports UNIT FILE
require_ports() {
  if [ ! -f "$2" ] || systemctl is-active --quiet "$1"; then return; fi
  while read -r directive port _; do
    case $directive in port | tls-port | metrics-port) ;; *) continue ;; esac
    if grep -Eqs "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$port") [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6; then
      other=
      if [ "$directive" = metrics-port ]; then other=", or choose another metrics-port in $PWD/$2"; fi
      fail "$1 needs port $port, which is in use: stop the program that 'ss -ltnp' shows there$other"
    fi
  done <"$2"
}

check_services() {
  for unit in redis-sentinel valkey-sentinel; do
    require_disabled $unit "To keep its group, use 'sentinel migrate' instead. Otherwise run 'systemctl disable --now $unit'"
  done
  for unit in redis-server valkey-server sentinel-ha-server; do
    if [ $unit != "$server_unit" ]; then require_disabled $unit "Run 'systemctl disable --now $unit'"; fi
  done
  require_ports "$server_unit" "${conf##*/}"
  require_ports sentinel-ha sentinel.conf
  require_ports sentinel-ha-proxy proxy.conf
  is_installed $etc/sentinel.conf || require_empty /var/lib/sentinel-ha
}

has_append_only_file() {
  complete='^aof_(enabled:1|rewrite_in_progress:0|rewrite_scheduled:0|last_bgrewrite_status:ok)'
  [ "$($server-cli info persistence 2>&1 | grep -Ec "$complete")" = 4 ]
}

survives_restart() {
  [ -n "$($server-cli config get save | sed -n 2p)" ] || grep -Eiq '^[[:space:]]*appendonly[[:space:]]+"?yes' "$conf"
}

# includes FILE DEPTH: prints the files that FILE includes, directly or not.
includes() {
  [ "$2" -lt 16 ] || return 0
  sed -nE "s/^[[:space:]]*include[[:space:]]+[\"']?([^\"']*[^\"'[:space:]]).*/\\1/Ip" "$1" | while read -r pattern; do
    # A relative name begins at the server's directory.
    case $pattern in /*) ;; *) pattern=/var/lib/$server/$pattern ;; esac
    IFS=
    for included in $pattern; do
      if [ -f "$included" ]; then echo "$included" && (unset IFS && includes "$included" $(($2 + 1))); fi
    done
    unset IFS
  done
}

# The server saves its users, modules and role in its main file, and never changes an included one.
check_includes() {
  includes "$conf" 0 | while read -r included; do
    if grep -Eiq "$logins_and_role" "$included"; then
      fail "$included, which $conf includes, already has users, a password or a master: remove those lines, or see $migration"
    fi
    if grep -Eiq '^[[:space:]]*loadmodule[[:space:]]' "$included"; then
      fail "$included loads a module, so the server could not start after it has saved its settings: move that line to $conf"
    fi
    echo "install.sh: warning: $included can undo saved settings: see 'sentinel check-config $conf'" >&2
  done
}

check_server() {
  if is_installed "$conf"; then return; fi
  if [ $server = bundled ]; then
    require_empty /var/lib/sentinel-ha-server
    return
  fi
  [ -f "$conf" ] || fail "$conf is missing: install the package $server-server first"
  version=$($server-server --version | sed -n 's/.* v=\([0-9.]*\).*/\1/p')
  case $version in [0-6].*) fail "$server-server is version $version, and the users need 7.0 or later: upgrade it" ;; esac
  if grep -Eiq "$logins_and_role" "$conf"; then
    fail "$conf already has users, a password or a master: remove those lines, or see $migration"
  fi
  check_includes
  info=$($server-cli info replication keyspace 2>&1) || info=
  case $info in
    *role:slave* | *connected_slaves:[1-9]*) fail "this server already has a master or replicas: see $migration" ;;
    *keys=*)
      $is_master || fail "this server has keys, which it would lose as a replica: move or delete them first"
      survives_restart ||
        fail "this server saves no data, so its restart would lose its keys: run \"$server-cli config set save '3600 1'\""
      ;;
    *Keyspace*) ;;
    *) $is_master || fail "cannot check that this server is empty: start $server-server on its default port" ;;
  esac
  # With appendonly, the server would ignore its snapshot, and start empty.
  if grep -qx 'appendonly yes' $server.conf && ! has_append_only_file; then
    case $info in
      *keys=*) fail "this server's keys are not in an append-only file, so its restart would lose them: run '$server-cli config set appendonly yes', and wait for the rewrite" ;;
      *Keyspace*) ;;
      *) fail "cannot check that this server's keys are in an append-only file: start $server-server on its default port" ;;
    esac
  fi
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
  put sentinel-ha $etc admin-token view-token hooks.profile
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

# The link's lines come last in proxy.conf, and so belong to its only master.
put_link() {
  [ -f link.conf ] || return 0
  put sentinel-ha $etc source-ca.crt source.key source.crt link.conf
  for file in source-ca.crt source.key source.crt; do
    grep -qF "$etc/$file" link.conf || rm -f $etc/$file
  done
  if grep -qxF 'include link.conf' $etc/proxy.conf; then return; fi
  put_link_address
  printf '\ninclude link.conf\n' >>$etc/proxy.conf
}

# 'sentinel set' alone does not last: if a clean-up has removed this line, the supervisor applies
# that edit at its next start.
put_link_address() {
  name=$(sed -n 's/^master //p' proxy.conf)
  if grep -qF "sentinel monitor $name " $etc/sentinel.conf && ! grep -qF "sentinel standby-link $name " $etc/sentinel.conf; then
    printf '\nsentinel standby-link %s 127.0.0.1:%s\n' "$name" "$(sed -En 's/^(tls-)?standby-port //p' link.conf)" >>$etc/sentinel.conf
  fi
}

# The checksum shows a later run whether init has changed the hello secret. Until it has, an edit
# on this machine stays.
hello_checksum() {
  grep -aE "$hello_lines" sentinel.conf | sha256sum
}

level_line() {
  grep -a '^sentinel write-safety ' sentinel.conf || true
}

mark_installed() {
  { echo "$marker" && hello_checksum && level_line; } >$etc/installed.new
  mv -f $etc/installed.new $etc/installed
}

restart_supervisor() {
  echo "Restarting sentinel-ha for $1"
  systemctl restart sentinel-ha || fail "sentinel-ha did not start: see 'journalctl -u sentinel-ha', and then run this again"
}

# Only a group that is or was lossless has wait-replicas. The line goes into this group's section.
update_level() {
  if ! wait=$(grep -as '^wait-replicas ' proxy.conf) || grep -qxF "$(level_line)" $etc/installed; then return; fi
  level=$(level_line)
  cp -p $etc/proxy.conf $etc/proxy.conf.new
  awk -v section="$(grep -am1 '^master ' proxy.conf)" -v wait="$wait" '
    $1 == "master" { inside = ($1 " " $2 == section) }
    !(inside && $1 == "wait-replicas")
    inside && $1 == "master" { print wait }' $etc/proxy.conf >$etc/proxy.conf.new
  cp -p $etc/sentinel.conf $etc/sentinel.conf.new
  { grep -avF "${level% *} " $etc/sentinel.conf && echo "$level"; } >$etc/sentinel.conf.new
  for name in proxy.conf sentinel.conf; do mv -f $etc/$name.new $etc/$name; done
  echo "Reloading sentinel-ha-proxy for write-safety ${level##* }"
  systemctl reload-or-restart sentinel-ha-proxy || fail "sentinel-ha-proxy did not reload: see 'journalctl -u sentinel-ha-proxy', and then run this again"
  restart_supervisor "its write-safety"
}

update_hello_secret() {
  if ! grep -Eq "$hello_lines" sentinel.conf || grep -qxF "$(hello_checksum)" $etc/installed; then return; fi
  new=$etc/sentinel.conf.new
  cp -p $etc/sentinel.conf $new
  { grep -aEiv "$hello_lines" $etc/sentinel.conf && grep -aE "$hello_lines" sentinel.conf; } >$new
  if ! sentinel check-config --elsewhere $new >/dev/null; then
    rm $new
    fail "the supervisor could not start with a hello secret: upgrade the package sentinel-ha, or correct the error above"
  fi
  mv -f $new $etc/sentinel.conf
  restart_supervisor "its hello secret"
}

conf=/etc/$server/$server.conf server_unit=$server-server
if [ $server = bundled ]; then conf=$etc/server.conf server_unit=sentinel-ha-server; fi
# systemd applies drop-ins in the order of their names, so the operator's own win over this one.
hooks=/etc/systemd/system/$server_unit.service.d/00-sentinel-ha.conf
[ "$(id -u)" = 0 ] || fail "run this as root"
[ -d $etc ] || fail "$etc is missing: install the package sentinel-ha first"
if is_installed $etc/installed && is_installed $etc/sentinel.conf; then
  update_level
  update_hello_secret
  mark_installed
  put_certificates
  if [ -f link.conf ] && ! cmp -s link.conf $etc/link.conf; then restart=yes; else restart=; fi
  put_link
  if [ -n "$restart" ]; then
    echo "Restarting sentinel-ha-proxy for its new link"
    systemctl restart sentinel-ha-proxy || fail "sentinel-ha-proxy did not start: see 'journalctl -u sentinel-ha-proxy'"
  fi
  echo "Already installed: replaced only the certificates, the link, the hello secret and a changed write-safety, if there are any. Delete $PWD, which holds secrets."
  exit 0
fi
check_services
check_server
rm -f $etc/installed
for file in $hooks ${hooks%/*}/sentinel-ha.conf; do
  if [ -f "$file" ]; then rm "$file" && systemctl daemon-reload; fi
done
put_certificates
put_configuration
put_link
units="$server_unit sentinel-ha"
if [ -f proxy.conf ]; then units="$units sentinel-ha-proxy"; fi
for unit in $units; do
  echo "Starting $unit"
  systemctl enable --quiet "$unit"
  systemctl restart "$unit" || fail "$unit did not start: see 'journalctl -u $unit', and then run this again"
done
# Only now, because the first machine's server must start before a majority of supervisors runs.
if [ -f hooks.conf ]; then
  (umask 022 && install -D -m 644 hooks.conf $hooks)
  systemctl daemon-reload
fi
mark_installed
echo "Installed. Delete $PWD, which holds secrets."
