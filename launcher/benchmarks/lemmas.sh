#!/usr/bin/env bash
# Measures "prove" on models without lemmas: its verdict, the found lemmas and the CPU seconds of the process.
#     lemmas.sh [PATTERN [TABLE]]
# Each line of TABLE has the arguments, with paths relative to itself; PATTERN selects lines.
# SEEDS lists the seeds, and CPU_LIMIT is the number of CPU seconds for each run.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
tool=$here/../../ironwright
table=${2:-$here/lemmas.txt}
rows=$(grep -E -- "${1-}" "$table")
cd "$(dirname "$table")"
"$tool" --version >/dev/null
export LC_NUMERIC=C TIMEFORMAT='%U %S'
report=$(mktemp)
trap 'rm -f "$report"' EXIT

echo '| arguments | seed | result | lemmas | CPU seconds |'
echo '|---|---:|---|---:|---:|'
while read -ra arguments; do
  for seed in ${SEEDS:-0 1 2}; do
    result=proved
    times=$({ ulimit -t "${CPU_LIMIT:-240}" && time "$tool" prove "${arguments[@]}" --seed "$seed" </dev/null >"$report" 2>&1; } 2>&1) ||
      result="not proved (status $?)"
    lemmas=$(grep -c '^ *record ' "$report" || true)
    echo "| \`${arguments[*]##*/}\` | $seed | $result | $lemmas | $(awk 'END { printf "%.0f", $1 + $2 }' <<<"$times") |"
  done
done <<<"$rows"
