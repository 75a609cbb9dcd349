#!/bin/bash
# leave.sh COMMAND...: the pre-delete hook. If it failed, Helm would leave the release half deleted.
"$@" || echo "The supervisors may still monitor this group. If they report it, run: sentinel remove $MASTER_SET --force"
