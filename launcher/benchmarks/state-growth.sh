#!/usr/bin/env bash
# Measures the CPU time and allocation of a request as a server's state grows. Needs Linux.
#     state-growth.sh [ENTRIES ...]
# The sizes must ascend. The default is 5000 50000 500000.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$here/../..
set +eu
. "$root/.mvn/find-jdk.sh"
set -eu
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
libraries="${LIBRARIES:-$root/launcher/target/ironwright/lib}/*"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
[ $# -gt 0 ] || set -- 5000 50000 500000

# The search stops early, so the exit status is not 0.
cp "$here/jobs/Jobs.java" "$work"
"${IRONWRIGHT:-$root/ironwright}" generate "$work/Jobs.java" --out "$work/project" \
  --max-states 500 --no-simulation >"$work/log" 2>&1 || true
[ -d "$work/project" ] || { cat "$work/log" >&2; exit 1; }
find "$work/project/src/main" -name '*.java' -exec "${bin}javac" -J-XX:TieredStopAtLevel=1 \
  -proc:none -cp "$libraries" -d "$work/classes" "$here/jobs/StateGrowth.java" {} +
# The young generation is small, so that the measured requests include its collections.
"${bin}java" -Xms3g -Xmx3g -Xmn64m -XX:+AlwaysPreTouch -XX:+UseTransparentHugePages \
  -XX:+UseSerialGC -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 \
  -XX:-UseDynamicNumberOfCompilerThreads --enable-native-access=ALL-UNNAMED \
  -cp "$work/classes:$libraries" StateGrowth "$work" "$@"
