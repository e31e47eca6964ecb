#!/usr/bin/env bash
# Measures symbolic search on large models, with all safety claims, two workers and 8 GB.
#     symbolic.sh [EXPLICIT]    the start script of the build whose explicit search is the baseline
set -euo pipefail
export LC_NUMERIC=C
root=$(cd "$(dirname "$0")/../.." && pwd)
explicit=${1:-$root/ironwright}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$root/ironwright" --version >&2
"$explicit" --version >&2

# Sets verdict, states, seconds and peak.
measure() { # start script, arguments
  echo "${*:2} …" >&2
  /usr/bin/time -o "$work/cost" -f '%e %M' "$1" check "${@:2}" --workers 2 --memory 8g --format json \
    >"$work/out" 2>"$work/err" </dev/null || true
  verdict=$(grep -o '"verdict":"[a-z-]*"' "$work/out" | head -n 1 | cut -d'"' -f4)
  states=$(grep -o '"distinctStates":[0-9]*' "$work/out" | head -n 1 | cut -d: -f2)
  read -r seconds peak < <(awk 'END {printf "%.1f %d\n", $1, $2 / 1024}' "$work/cost")
}

echo '| model | verdict | distinct | symbolic | peak | explicit | factor |'
echo '|---|---|---:|---:|---:|---:|---:|'
while IFS='|' read -r compared limit model; do
  # shellcheck disable=SC2086 # the model has options
  measure "$root/ironwright" $model --search symbolic --max-time "$limit"
  row="| \`$model\` | $verdict | $(sed -E ':a; s/([0-9])([0-9]{3})($|,)/\1,\2\3/; ta' <<<"$states") | $seconds s | $peak MiB |"
  if [ "$compared" = no ]; then
    echo "$row not run | |"
    continue
  fi
  expected=$states fast=$seconds
  # shellcheck disable=SC2086
  measure "$explicit" $model --search breadth-first --symmetry off --por off --random-search off
  [ "$states" = "$expected" ] || { echo "The counts differ: $states and $expected." >&2 && exit 1; }
  echo "$row $seconds s | $(awk -v a="$seconds" -v b="$fast" 'BEGIN {printf "%.1f", a / b}') |"
done <<'MODELS'
yes|5m|iron-rsl:large
no|5m|multi-paxos --set lastBallot=3
yes|5m|lock-ring --set epochs=9
no|5m|iron-rsl:full-view-change
no|1m|iron-rsl:full-view-change --set heartbeats=0,1 --set heartbeatClocks=0
no|5m|iron-rsl:full-view-change --set catchesUp=true --set catchesUpWithVotes=true --set restsWhenIdle=true --set rememberedClients=1
no|1m|raft --set terms=3
no|1m|paxos --set acceptors=5
no|1m|two-phase-commit --set resourceManagers=20
MODELS
