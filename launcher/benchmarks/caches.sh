#!/usr/bin/env bash
# Times searches with all claim caches and with one disabled, alternately, and prints a Markdown table.
#     caches.sh [--cache NAME]... [MODEL]...
# --cache   measures only this constant of ClaimCache
# MODEL     a model file or sample, with options of "check" in the same argument: 'BTree.java --max-states 100000'.
#           Every cache is measured on each MODEL. Without one, each cache is measured on a sample that uses it.
# REPEAT (default: 3) is the number of runs of each kind, and IRONWRIGHT the command to measure.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
read -ra ironwright <<<"${IRONWRIGHT:-}"
[ ${#ironwright[@]} -gt 0 ] || ironwright=("$root/ironwright")

# caches|arguments of "check"
workloads='GROUP_RESULTS PACKET_MASKS|multi-paxos
PASSING_PAIRS|two-phase-commit --set resourceManagers=8 --property Consistent
HOST_GROUPS|two-phase-commit --set resourceManagers=9 --property Consistent
STEPS|two-phase-commit --set resourceManagers=8
DIRECT_INPUTS|ring-buffer --set writers=3 --set readers=3 --set size=5 --set numbers=120
PACKET_SEARCHES|iron-kv:large --max-depth 9
READ_TRACKING|iron-rsl:large --max-depth 27'

caches='' models=()
while [ $# -gt 0 ]; do
  case $1 in
  --cache) caches="$caches $2" && shift ;;
  *) models+=("$1") ;;
  esac
  shift
done
# PASSING_INPUTS needs a model with a claim over two packets and the shared variables.
all="$(cut -d'|' -f1 <<<"$workloads" | paste -sd ' ') PASSING_INPUTS"
[ ${#models[@]} = 0 ] || workloads=$(for model in "${models[@]}"; do echo "${caches:-$all}|$model"; done)

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# the first value of a JSON key; a later one belongs to the symbolic trial
field() { grep -o "\"$1\":[0-9.eE+-]*" "$work/out" | sed -n '1s/.*://p'; }
median() { sort -g "$1" | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'; }

measure() { # the disabled cache or nothing, arguments
  # Exit code 78 means that a limit stopped the search.
  # shellcheck disable=SC2086 # the arguments are words
  JDK_JAVA_OPTIONS="-Dironwright.internal.disabledClaimCaches=$1" "${ironwright[@]}" check $2 --workers 1 --search breadth-first \
    --symmetry off --por off --random-search off --format json >"$work/out" 2>"$work/err" </dev/null || [ $? = 78 ] || {
    cat "$work/out" "$work/err" >&2
    exit 1
  }
  field seconds >>"$work/seconds.$1"
  distinct=${distinct:-$(field distinctStates)}
  [ "$distinct" = "$(field distinctStates)" ] || {
    echo "Without $1, $2 has $(field distinctStates) distinct states instead of $distinct." >&2
    exit 1
  }
}

echo '| cache | search | distinct | time without / with |'
echo '|---|---|---:|---:|'
while IFS='|' read -r candidates arguments; do
  selected=()
  for cache in $candidates; do
    case " ${caches:-$cache} " in *" $cache "*) selected+=("$cache") ;; esac
  done
  [ ${#selected[@]} -gt 0 ] || continue
  rm -f "$work"/seconds.*
  distinct=''
  for _ in $(seq "${REPEAT:-3}"); do
    for cache in '' "${selected[@]}"; do measure "$cache" "$arguments"; done
  done
  for cache in "${selected[@]}"; do
    echo "$cache on $arguments: with $(paste -sd ' ' "$work/seconds."), without $(paste -sd ' ' "$work/seconds.$cache")" >&2
    awk -v on="$(median "$work/seconds.")" -v off="$(median "$work/seconds.$cache")" -v row="| \`$cache\` | \`$arguments\` | $distinct" \
      'BEGIN {printf "%s | %.2f × |\n", row, off / on}'
  done
done <<<"$workloads"
