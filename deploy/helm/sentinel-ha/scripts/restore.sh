#!/bin/bash
# restore.sh PREFIX OPTION...: a Job from a CronJob takes no arguments, so its name selects the backup.
shopt -s nullglob
backups=("$1"-????????-??????.rdb)
for file in "${backups[@]}"; do
  if [[ $JOB == restore-latest || $JOB == restore-"${file: -19:15}" ]]; then chosen=$file; fi
done
[ -z "${chosen:-}" ] || exec sentinel restore "$MASTER_SET" "$chosen" --replace --yes "${@:2}"
printf '%s\n' "Nothing was restored. Name the job restore-latest, or restore-DATE-TIME after one of these:" "${backups[@]}" && exit 1
