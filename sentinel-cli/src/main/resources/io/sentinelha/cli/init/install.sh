#!/bin/sh
# Installs the files of this directory on its machine, and starts the services. Run it as root,
# after installing the Debian packages. It changes nothing unless all checks pass. It can be run
# again: once it has succeeded, it replaces only the certificates, the link, the hello secret, the
# write-safety and the supervisors' addresses, and only if init has changed them.
# It keeps a copy of each file that it replaces.
# After a success it removes its own files, unless they are in the directory of init.
set -eu
# SETTINGS
cd "$(dirname "$0")"
etc=/etc/sentinel-ha
migration=/opt/sentinel-ha/docs/migration.md
logins_and_role='^[[:space:]]*(user|aclfile|requirepass|replicaof|slaveof)[[:space:]]'
hello_lines='^[[:space:]]*sentinel[[:space:]]+hello-(secret|auth)[[:space:]]'
copies=
needs_rewrite=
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

has_no_data_files() {
  grep -Eq "^dir +\"?/var/lib/$server/?\"? *\$" "$conf" && [ "$(grep -Eic '^ *(dir|include) ' "$conf")" = 1 ] && [ -z "$(ls -A /var/lib/$server)" ]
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
      survives_restart || grep -qx 'appendonly yes' $server.conf ||
        fail "this server saves no data, so its restart would lose its keys: run \"$server-cli config set save '3600 1'\""
      ;;
    *Keyspace*) ;;
    *) $is_master || fail "cannot check that this server is empty: start $server-server on its default port" ;;
  esac
  if grep -qx 'appendonly yes' $server.conf && ! has_append_only_file; then
    case $info in
      *keys=*) needs_rewrite=yes ;;
      *Keyspace*) ;;
      *) has_no_data_files || fail "cannot check that this server's keys are in an append-only file: start $server-server on its default port" ;;
    esac
  fi
}

# With appendonly, the server would ignore its snapshot, and start empty.
write_append_only_file() {
  echo "Writing the keys of $server-server to an append-only file"
  [ "$($server-cli config set appendonly yes 2>&1)" = OK ] || fail "$server-server refuses 'config set appendonly yes': see its log"
  until has_append_only_file; do
    $server-cli info persistence 2>&1 | grep -q '^aof_last_bgrewrite_status:ok' ||
      fail "$server-server cannot write its append-only file: see its log, and then run this again"
    sleep 1
  done
}

# The copy has secrets. The directory of init has the plan beside it, and must stay.
remove_copy() {
  if [ -f ../group.properties ] || [ "$PWD" = $etc ] || [ ! -w . ]; then return; fi
  rm -f install.sh changed $server.conf server.conf sentinel.conf proxy.conf hooks.conf hooks.profile admin-token view-token \
    ca.crt node.crt node.key link.conf source-ca.crt source.crt source.key
  rmdir "$PWD" 2>/dev/null || true
  echo "Removed the files in $PWD, which held secrets"
}

# keep_copy FILE: in a directory of this run, which only root can read.
keep_copy() {
  [ -f "$1" ] || return 0
  if [ -z "$copies" ]; then
    mkdir -p $etc/replaced
    copies=$(mktemp -d "$etc/replaced/$(date -u +%Y%m%dT%H%M%SZ).XXX")
    echo "Copies of the files that this replaces are in $copies"
  fi
  copy=$copies/${1#/etc/}
  mkdir -p "${copy%/*}"
  [ -e "$copy" ] || cp -pL "$1" "$copy"
}

# replace FILE with FILE.new, so that a running process never reads half a file.
replace() {
  keep_copy "$1"
  mv -f "$1.new" "$1"
}

# put GROUP DIRECTORY FILE...
put() {
  group=$1 directory=$2
  shift 2
  for file; do
    [ -f "$file" ] || continue
    install -m 640 -g "$group" "$file" "$directory/$file.new"
    cmp -s "$file" "$directory/$file" || keep_copy "$directory/$file"
    mv -f "$directory/$file.new" "$directory/$file"
  done
}

# Whether the file has certificates, and the group's authority has issued them all.
is_from_init() {
  id=${marker##*(}
  grep -qs 'BEGIN CERTIFICATE' "$1" || return 1
  awk '/^-----END/ { print "" } !/^-----/ { printf "%s", $1 }' "$1" | while read -r certificate; do
    echo "$certificate" | base64 -d 2>/dev/null | grep -aqF "Sentinel HA authority ${id%)}" || exit 1
  done
}

# is_changed DIRECTORY FILE: whether init has changed its file since the last run on this machine.
is_changed() {
  if [ ! -f "$2" ] || cmp -s "$2" "$1/$2"; then return 1; fi
  if grep -q "  $2\$" $etc/installed; then
    ! grep -qxF "$(sha256sum "$2")" $etc/installed
  else
    # Releases up to 1.4.0 saved no checksums, and listed no changes.
    grep -qsxF "$2" changed || is_from_init "$1/$2"
  fi
}

# needs DIRECTORY FILE
needs() {
  [ -f "$2" ] || return 1
  if [ ! -f "$1/$2" ] || is_changed "$1" "$2"; then return 0; fi
  cmp -s "$2" "$1/$2" || echo "Keeping $1/$2, which differs from that of init. To install that one, move this one away, and run this again"
  return 1
}

# put_certificates GROUP DIRECTORY
put_certificates() {
  put "$1" "$2" ca.crt node.key node.crt
}

# update_certificates GROUP DIRECTORY: a certificate works only with its key and its authority.
update_certificates() {
  if ! is_from_init "$2/node.crt" && { is_changed "$2" ca.crt || is_changed "$2" node.crt; }; then
    put_certificates "$@"
    return
  fi
  if needs "$2" ca.crt; then put "$1" "$2" ca.crt; fi
  if needs "$2" node.crt; then put "$1" "$2" node.key node.crt; fi
}

# for_each_service FUNCTION
for_each_service() {
  "$1" sentinel-ha $etc
  if [ $server != bundled ]; then "$1" $server /etc/$server; fi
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

put_link() {
  put sentinel-ha $etc source-ca.crt source.key source.crt link.conf
  put_link_lines
}

# Sets $has_new_link if the proxy must restart.
update_link() {
  has_new_link=
  if needs $etc link.conf; then has_new_link=yes && put sentinel-ha $etc link.conf; fi
  if needs $etc source-ca.crt; then put sentinel-ha $etc source-ca.crt; fi
  if needs $etc source.crt; then put sentinel-ha $etc source.key source.crt; fi
  put_link_lines
}

# The link's lines come last in proxy.conf, and so belong to its only master.
put_link_lines() {
  [ -f link.conf ] || return 0
  for file in source-ca.crt source.key source.crt; do
    if [ -f $etc/$file ] && ! grep -qF "$etc/$file" $etc/link.conf; then
      keep_copy $etc/$file
      rm $etc/$file
    fi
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

hello_checksum() {
  grep -aE "$hello_lines" sentinel.conf | sha256sum
}

level_line() {
  grep -a '^sentinel write-safety ' sentinel.conf || true
}

# This shows a later run what init has changed. Until it has, an edit on this machine stays.
mark_installed() {
  { echo "$marker" && hello_checksum && level_line; } >$etc/installed.new
  for file in ca.crt node.crt link.conf source-ca.crt source.crt; do
    if [ -f "$file" ]; then sha256sum "$file" >>$etc/installed.new; fi
  done
  mv -f $etc/installed.new $etc/installed
}

restart_supervisor() {
  echo "Restarting sentinel-ha for $1"
  systemctl restart sentinel-ha || fail "sentinel-ha did not start: see 'journalctl -u sentinel-ha', and then run this again"
}

# Only a proxy with a wait-replicas line needs a change. The line goes into this group's section.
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
  for name in proxy.conf sentinel.conf; do replace $etc/$name; done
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
  replace $etc/sentinel.conf
  restart_supervisor "its hello secret"
}

# add_supervisors FILE DIRECTIVE: takes a list that init has changed, if the installed one lacks one
# of its supervisors. A running proxy has found them all, so nothing restarts.
add_supervisors() {
  if [ ! -f "$1" ] || [ ! -f "$etc/$1" ] || ! grep -qsx supervisors changed; then return; fi
  wanted=$(sed -n "s/^$2 //p" "$1")
  for address in $(echo "$wanted" | tr , '\n' | tr -d '[]'); do
    tr -d '[]' <"$etc/$1" | grep -aq "^$2 \(.*[ ,]\)\?$address" && continue
    cp -p "$etc/$1" "$etc/$1.new"
    awk -v section="$(grep -am1 '^master ' "$1")" -v name="$2" -v list="$wanted" '
      BEGIN { inside = (section == "") }
      $1 == "master" { inside = ($1 " " $2 == section) }
      { print (inside && $1 == name) ? name " " list : $0 }' "$etc/$1" >"$etc/$1.new"
    replace "$etc/$1"
    return
  done
}

# For a machine without a server. A later run brings only another authority, or other supervisors.
install_proxy_only() {
  if is_installed $etc/proxy.conf && systemctl is-active --quiet sentinel-ha-proxy; then
    put sentinel-ha $etc ca.crt
    add_supervisors proxy.conf sentinels
    return
  fi
  is_installed $etc/proxy.conf ||
    require_disabled sentinel-ha-proxy "Add the section of $PWD/proxy.conf to $etc/proxy.conf yourself, with another port"
  require_ports sentinel-ha-proxy proxy.conf
  put sentinel-ha $etc ca.crt proxy.conf
  systemctl enable --quiet sentinel-ha-proxy
  systemctl restart sentinel-ha-proxy || fail "sentinel-ha-proxy did not start: see 'journalctl -u sentinel-ha-proxy', and then run this again"
}

conf=/etc/$server/$server.conf server_unit=$server-server
if [ $server = bundled ]; then conf=$etc/server.conf server_unit=sentinel-ha-server; fi
# systemd applies drop-ins in the order of their names, so the operator's own win over this one.
hooks=/etc/systemd/system/$server_unit.service.d/00-sentinel-ha.conf
[ "$(id -u)" = 0 ] || fail "run this as root"
[ -d $etc ] || fail "$etc is missing: install the package sentinel-ha first"
if [ $server = none ]; then
  install_proxy_only
  echo "Installed."
  remove_copy
  exit 0
fi
if is_installed $etc/installed && is_installed $etc/sentinel.conf; then
  update_level
  update_hello_secret
  add_supervisors proxy.conf sentinels
  add_supervisors hooks.profile supervisors
  for_each_service update_certificates
  update_link
  mark_installed
  if [ -n "$has_new_link" ]; then
    echo "Restarting sentinel-ha-proxy for its new link"
    systemctl restart sentinel-ha-proxy || fail "sentinel-ha-proxy did not start: see 'journalctl -u sentinel-ha-proxy'"
  fi
  echo "Already installed: replaced only what init has changed."
  remove_copy
  exit 0
fi
check_services
check_server
if [ -n "$needs_rewrite" ]; then write_append_only_file; fi
rm -f $etc/installed
for file in $hooks ${hooks%/*}/sentinel-ha.conf; do
  if [ -f "$file" ]; then rm "$file" && systemctl daemon-reload; fi
done
for_each_service put_certificates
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
echo "Installed."
remove_copy
