# What bin/test and bin/soak share. They set $root and $keep_going, and work in $root.
# shellcheck shell=sh disable=SC2034,SC2154

began=$(date +%s)
failed=''
repository=${MAVEN_REPOSITORY:+-Dmaven.repo.local=$MAVEN_REPOSITORY}
# Some tests use file names that the JVM cannot encode in an ASCII locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  *[Uu][Tt][Ff]*) ;;
  *) export LC_ALL=C.UTF-8 ;;
esac

log() { echo "${0##*/}: [$(($(date +%s) - began)) s] $*"; }
have() { command -v "$1" >/dev/null 2>&1; }

# stage TITLE COMMAND...
stage() {
  title=$1
  shift
  log "$title"
  "$@" && return
  failed="$failed
  FAILED stage: $title"
  [ -n "$keep_going" ] || exit 1
}

# conda_program VARIABLE DIRECTORY PACKAGE VERSION [PROGRAM]: unless VARIABLE is set, installs the
# package under target/ and points VARIABLE to its program.
conda_program() {
  [ -z "$(printenv "$1")" ] || return 0
  if ! have micromamba; then
    log "$1 is not set and micromamba is missing; tests that need $3 $4 will fail"
    return 0
  fi
  export "$1=$root/target/$2/bin/${5:-$3}"
  [ -x "target/$2/bin/${5:-$3}" ] ||
    micromamba create -q -y -p "$root/target/$2" --override-channels -c conda-forge "$3=$4"
}

provide_programs() {
  stage "preparing the machine for the second tier" .ci/prepare tests
  stage "providing Redis 6.2" conda_program OLDER_SERVER redis6 redis-server 6.2
  stage "providing Redis 8" conda_program NEWER_SERVER redis8 redis-server 8
  stage "providing Valkey 9" conda_program VALKEY_SERVER valkey9 valkey-server 9
  stage "providing redis-py 7" conda_program NEWER_PYTHON redis-py7 redis-py 7 python
  stage "providing Helm" conda_program HELM helm kubernetes-helm 4 helm
}
