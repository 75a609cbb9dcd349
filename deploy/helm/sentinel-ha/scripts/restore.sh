#!/bin/bash
# restore.sh PREFIX EARLIER-PREFIX OPTION...: a Job from a CronJob takes no arguments, so the end of
# its name selects the backup. The release's own directory comes last, so that it wins.
shopt -s nullglob
backups=("$2"-????????-??????.rdb "$1"-????????-??????.rdb)
for file in "${backups[@]}"; do
  if [[ -$JOB == *-restore-latest || -$JOB == *-restore-"${file: -19:15}" ]]; then chosen=$file; fi
done
[ -z "${chosen:-}" ] || exec sentinel restore "$MASTER_SET" "$chosen" --replace --yes "${@:3}"
printf '%s\n' "Nothing was restored. End the job's name with restore-latest, or with restore-DATE-TIME after one of these:" "${backups[@]}" && exit 1
