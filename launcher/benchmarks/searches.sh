#!/usr/bin/env bash
# Compares the search that `check` selects with each search alone, with two workers and 8 GB.
#     searches.sh [LIMIT]    the time limit of each run, by default 1m
set -euo pipefail
export LC_NUMERIC=C
root=$(cd "$(dirname "$0")/../.." && pwd)
limit=${1:-1m}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$root/ironwright" --version >&2

# Sets search, states and time. The states are empty if the limit stopped the search.
measure() { # arguments
  echo "$* …" >&2
  /usr/bin/time -o "$work/cost" -f %e "$root/ironwright" check "$@" --workers 2 --memory 8g --symmetry off \
    --max-time "$limit" --format json >"$work/out" 2>"$work/err" </dev/null || true
  search=$(grep -o '"search":"[a-z-]*"' "$work/out" | head -n 1 | cut -d'"' -f4)
  if grep -q '"verdict":"holds"' "$work/out"; then
    states=$(grep -o '"distinctStates":[0-9]*' "$work/out" | head -n 1 | cut -d: -f2)
    time=$(awk 'END {printf "%.1f s", $1}' "$work/cost")
  else
    states='' time="over $limit"
  fi
}

echo '| model | distinct | `check` | selected | host sets | symbolic | `--por on` |'
echo '|---|---:|---:|---|---:|---:|---:|'
# shellcheck disable=SC2086 # the model has options
while IFS='|' read -r reduces model; do
  measure $model
  count=$states row="$time | $search |"
  for order in host-sets symbolic; do
    measure $model --search $order
    [ "${states:-$count}" = "${count:-$states}" ] || { echo "The counts differ: $states and $count." >&2 && exit 1; }
    count=${count:-$states} row="$row $time |"
  done
  time=unsupported
  [ "$reduces" = no ] || measure $model --por on
  echo "| \`$model\` | $(sed -E ':a; s/([0-9])([0-9]{3})($|,)/\1,\2\3/; ta' <<<"$count") | $row $time |"
done <<'MODELS'
no|iron-rsl:large
no|raft
yes|paxos-votes --set maxBallot=4
yes|paxos --set acceptors=4
yes|register-paxos --set clients=3
yes|lock-ring --set epochs=9
MODELS
