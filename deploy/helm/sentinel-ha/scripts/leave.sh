#!/bin/bash
# leave.sh COMMAND...: the hook of an uninstall, which must not fail if the supervisors are down.
"$@" || echo "The supervisors may still monitor this group. If they report it, run: sentinel remove $MASTER_SET --force"
