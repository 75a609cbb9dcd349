#!/bin/bash
# What a data pod keeps on its volume beside the data, and reports to the supervisors. By these
# reports they find the master and the role of a group that they do not know.
# shellcheck disable=SC2034 source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
note=$data/last-position id_file=$data/group-id waiting=${TMPDIR:-/tmp}/start chosen=${TMPDIR:-/tmp}/chosen state=waiting
read -r server_kind 2>/dev/null <"$config/server"
read -r persistence 2>/dev/null <"$config/persistence"

read_note() {
  read -r saved_note 2>/dev/null <"$note"
  if [[ $saved_note == 1,* ]]; then IFS=, read -r _ mode noted_epoch noted_role noted_id noted_previous noted_offset noted_at noted_files noted_stop _ <<<"$saved_note"; fi
}

# read_file_names FILE: the configuration can move and rename the server's files.
read_file_names() {
  local name value path file
  while read -r name value || [[ $name ]]; do
    value=${value%$'\r'} && value=${value#[\"\']} && value=${value%[\"\']}
    # The server changes its working directory at each "dir".
    case $value in
      /data | /data/*) path=$data${value#/data} ;;
      /*) path=$value ;;
      *) path=$directory/$value ;;
    esac
    case ${name,,} in
      dir) directory=$path ;;
      dbfilename) snapshot=$value ;;
      appendfilename) aof_file=$value ;;
      appenddirname) aof_directory=$value ;;
      include)
        local IFS='' # A pattern, in which spaces do not separate words.
        for file in $path; do IFS=$' \t\n' read_file_names "$file"; done
        IFS=$' \t\n'
        ;;
    esac
  done 2>/dev/null <"$1"
}

# Sets $files, $has_data, $written, and a $fingerprint that changes with each write.
read_files() {
  local file logs=() size time clock total=0
  files='' has_data=0 written=0 fingerprint=''
  directory=$data snapshot=dump.rdb aof_file=appendonly.aof aof_directory=appendonlydir
  read_file_names "$config/redis.conf"
  snapshot=$directory/$snapshot aof_file=$directory/$aof_file aof_directory=$directory/$aof_directory
  if [ "$server_kind" = bundled ]; then
    if [[ -e $directory/replication.view && $(<"$directory/replication.view") != *$'\nview -\n'* ]]; then has_data=1; fi
    return
  fi
  # Only files that the server keeps up to date count. Any replica has the snapshot of its last full sync.
  case $persistence in
    aof) files=$(compgen -G "$aof_directory" || compgen -G "$aof_file" || compgen -G "$snapshot") ;;
    rdb) files=$(compgen -G "$snapshot") ;;
  esac
  [[ $files ]] || return 0
  if [ "$files" = "$snapshot" ]; then has_data=1 && return; fi
  for file in "$aof_file" "$aof_directory/${aof_file##*/}"*; do
    if [[ -s $file && $file != *.manifest ]]; then has_data=1 logs+=("$file"); fi
  done
  # BusyBox shows the fraction of a second only in %y.
  while read -r size time _ clock _; do
    total=$((total + size)) time+=${clock:9:3}
    if ((time > written)); then written=$time; fi
  done < <(stat -c '%s %Y %y' "${logs[@]}" 2>/dev/null)
  if ((written)); then fingerprint=$total-$written; fi
  # A server that starts empty creates its first file at once, with only a header.
  for file in "$aof_directory"/*.1.base.rdb; do
    if [ -e "$file" ] && ((written && total < 100)); then has_data=0; fi
  done
}

# Sets $position from the header of the snapshot that the server will load, as options of START-ROLE.
read_snapshot() {
  local header id='?' offset=0 kind=snapshot digits i
  [[ $persistence == rdb && $files ]] || return 0
  header=$(od -An -v -tx1 -N 512 "$snapshot" 2>/dev/null) && header=${header//$'\n'/}
  # "REDIS" or "VALKEY"
  [[ $header == ' 52 45 44 49 53'* || $header == ' 56 41 4c 4b 45 59'* ]] || return 0
  if [[ $noted_stop && ! $snapshot -ot $note ]]; then kind=final-snapshot; fi
  # "repl-id", unless it is compressed
  if [[ $header =~ ' fa 07 72 65 70 6c 2d 69 64 28'(.{120}) ]]; then printf -v id %b "${BASH_REMATCH[1]// /\\x}"; fi
  # "repl-offset": an integer of 1, 2 or 4 bytes, or a length and digits
  if [[ $header =~ ' fa 0b 72 65 70 6c 2d 6f 66 66 73 65 74 '(c[012]|[01].)(.*) ]]; then
    read -ra digits <<<"${BASH_REMATCH[2]}"
    case ${BASH_REMATCH[1]} in
      c?) for ((i = (1 << ${BASH_REMATCH[1]#c}) - 1; i >= 0; i--)); do offset=$((offset * 256 + 16#${digits[i]})); done ;;
      *) for ((i = 0; i < 16#${BASH_REMATCH[1]}; i++)); do offset=$((offset * 10 + 16#${digits[i]} - 48)); done ;;
    esac
    position=("$kind" "$id" "$offset")
  elif [ $kind = snapshot ]; then
    position=(snapshot - 0)
  fi
}

# Sets $run_id and $state, and takes the position of the running server if that describes its files.
# It reads the files first, so that they hold nothing beyond that position.
read_server() {
  local -A info=()
  local key value role=replica now=${EPOCHREALTIME/[.,]/}
  read_files
  while IFS=:$'\r' read -r key value _; do info[${key:-none}]=$value; done <<<"$(own_server info)"
  run_id=${info[run_id]} state=running position_is_current=''
  [[ $run_id ]] || return
  read_note
  if [ "${info[role]}" = master ]; then role=master; elif [[ ${info[master_host]} == "${POD%-redis-*}"-link.* ]]; then role='head'; fi
  if [[ $role != replica && ${info[connected_slaves]} -gt 0 ]]; then state=leading; fi
  if [ "${info[loading]}" != 0 ]; then
    return 0
  elif [ $role = master ]; then
    # A promotion that no replica has followed may yet be undone.
    [[ $state == leading || $noted_role == master ]] || return 0
  elif [[ $noted_id != "${info[master_replid]}" && $noted_id != "${info[master_replid2]}" ]]; then
    # After a full sync, the files have the earlier data until they are rewritten.
    [[ ${info[master_link_status]} == up && ${info[aof_rewrite_in_progress]}${info[aof_rewrite_scheduled]} == 00 ]] || return 0
  fi
  if [[ "$noted_id $noted_offset" != "${info[master_replid]} ${info[master_repl_offset]}" ]]; then noted_at=${now%???}; fi
  [ "$noted_id" = "${info[master_replid]}" ] || noted_stop=''
  noted_files=$fingerprint noted_stop=${is_stopping:-$noted_stop}
  noted_role=$role noted_id=${info[master_replid]} noted_previous=${info[master_replid2]} noted_offset=${info[master_repl_offset]}
  position_is_current=yes
}

# Sets $own_id. Stock servers' volumes of earlier charts have the ID 0.
read_group_id() {
  own_id=''
  if [[ $server_kind != bundled && ! -e $id_file ]]; then own_id=0; fi
  if [[ -e $id_file && $(<"$id_file") =~ ^1,([0-9a-f]*) ]]; then own_id=${BASH_REMATCH[1]}; fi
}

save_group_id() { replace "$id_file" "1,$group_id"; }

# Like "ask", with this pod's record of the master and its report.
ask_role() {
  local pods report=''
  read -r last_epoch last_master 2>/dev/null <"$record"
  if read -r pods 2>/dev/null <"${list%/*}/pods"; then
    report=host=$OWN_NAME,pods=$pods,server=$server_kind,state=$state,data=$has_data,written=$written,mode=$mode
    report+=,epoch=${noted_epoch:-$last_epoch},role=$noted_role,id=$noted_id,previous=$noted_previous,offset=$noted_offset,noted=$noted_at
    read_group_id
    report+=,stopped=$noted_stop,group=${proposed_id:-$own_id}
    if [[ $fingerprint && $fingerprint == "$noted_files" ]]; then report+=,exact=1; fi
    if [ -s "$chosen" ]; then report+=,chosen=1; fi
    # Without files, a pod that does not run has nothing to wait for.
    if [ "$persistence" = none ] && ((SECONDS > 30)); then report+=,majority=1; fi
  fi
  ask "$@" ${last_master:+last "$last_epoch" "$(identity "$last_master"):6379"}
}

# replace FILE LINE. A full disk is for the server to report.
replace() {
  local new=$1.${0##*/}.new # The probe and the stop hook can run at the same time.
  echo "$2" >"$new" && sync "$new" && mv "$new" "$1"
}

# No epoch is ever lowered: supervisors that have lost their state begin at 0 again.
save_record() {
  if [[ $group_mode ]] && ((${group_mode#*@} >= ${mode#*@} + 0)); then mode=$group_mode; fi
  if [[ $master && "$epoch $master" != "$last_epoch $last_master" ]] && ((epoch >= last_epoch)); then replace "$record" "$epoch $master"; fi
}

save_note() {
  local line=1,$mode,$noted_epoch,$noted_role,$noted_id,$noted_previous,$noted_offset,$noted_at,$noted_files,$noted_stop
  [ "$line" = "$saved_note" ] || replace "$note" "$line"
}

# note_start EPOCH ROLE: for a server whose position is not known yet.
note_start() { noted_epoch=$1 noted_role=$2 noted_id='' noted_previous='' noted_offset='' noted_at='' noted_files=''; }

# Asks whether the running server is ready, and brings the files up to date. Only stock servers have them.
probe() {
  read_server || return
  ask_role is-ready "$run_id" ${ZONE:+zone "$ZONE"}
  if [[ $answer && -s $chosen ]]; then : >"$chosen"; fi
  [ -e "$record" ] || return 0
  if [[ $answer =~ master|replica ]]; then
    save_record
    if [[ $group_id && $group_id != "$own_id" ]]; then save_group_id; fi
    if [[ $position_is_current && $answer == "${noted_role/head/master}" ]] && ((epoch >= noted_epoch)); then noted_epoch=$epoch; fi
  fi
  save_note || :
}
