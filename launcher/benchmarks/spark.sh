#!/usr/bin/env bash
# Compares Spark with a local search on two-phase commit, and projects its cost to 10^10 states.
#     spark.sh [SMALL LARGE]    numbers of resource managers (default: 8 and 9)
set -euo pipefail
export LC_NUMERIC=C
root=$(cd "$(dirname "$0")/../.." && pwd)
small=${1-8} large=${2-9}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

echo "Building Spark support …" >&2
"$root/ironwright" check lock --cluster 'local[1]' >/dev/null

measure() { # resource managers, options
  managers=$1
  shift
  echo "$managers resource managers, $* …" >&2
  /usr/bin/time -o "$work/cost" -f '%e %U %S' "$root/ironwright" check two-phase-commit --property Consistent \
    --set "resourceManagers=$managers" --format json "$@" >"$work/out" 2>"$work/err" || {
    cat "$work/err" >&2
    exit 1
  }
  distinct=$(sed -n 's/.*"distinctStates":\([0-9]*\).*/\1/p' "$work/out")
  echo "$*|$managers|$distinct|$(awk 'END {print $1 "|" $2 + $3}' "$work/cost")" >>"$work/runs"
}

for managers in "$small" "$large"; do
  measure "$managers" --workers 2 --search breadth-first --por off --symmetry off --random-search off
  measure "$managers" --cluster 'local[2]'
  measure "$managers" --cluster 'local-cluster[2,1,2048]'
done

awk -F'|' '
  function grouped(n, text) {
    for (text = ""; n >= 1000; n = int(n / 1000)) text = sprintf(",%03d", n % 1000) text
    return n text
  }
  BEGIN {
    print "| options | resource managers | distinct | elapsed / local | CPU time / local |"
    print "|---|---|---|---|---|"
  }
  NR % 3 == 1 {states = $3; elapsed = $4; cpu = $5}
  $3 != states {
    print "Wrong state count for " $1 ": " $3 " distinct (expected " states ")." >"/dev/stderr"
    failed = 1
    exit 1
  }
  {
    sub(/local.*/, "\047&\047", $1)
    printf "| `%s` | %d | %s | %.1f × | %.1f × |\n", $1, $2, grouped($3), $4 / elapsed, $5 / cpu
  }
  NR % 3 == 0 {moreStates = $3 - moreStates; moreCpu = $5 - moreCpu}
  END {
    if (failed) exit 1
    each = moreCpu / moreStates
    print ""
    printf "**Projection, not a measurement.** Between the two sizes, `local-cluster` needs %.1f µs of CPU time per additional state.\n", 1e6 * each
    printf "At that cost, 10^10 states take %.0f core-hours, or %.0f minutes on 100 fully used cores. Larger instances have more\n", 1e10 * each / 3600, 1e10 * each / 6000
    print "successors per state, and more executors exchange more of them over a network, so expect a longer time."
  }' "$work/runs"
