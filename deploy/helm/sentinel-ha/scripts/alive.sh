#!/bin/bash
# The optional startup and liveness probes of a data pod. They pass while it waits for its role, and
# while the server is busy: a restart would help in neither case.
[ -s "${TMPDIR:-/tmp}/start" ] || : <>"/dev/tcp/$POD_IP/6379"
