#!/usr/bin/env bash
# Compares Ironwright's end-to-end run time with SPIN, TLC and the machine's random memory read rate.
#     bench.sh [--only NAME] [--repeat N] [--tlc JAR] [--write] [--ports FOLDER] [--tuples] [--large SECONDS] [--growth N] [--servers] [--microraft] [--against BUILD] [--reconfigure MB] [--stores] [--spark] [--editor] [--caches …] [--lock …] [--stalls] [--bugs …] [--lemmas …]
# --only        runs only the workloads whose name contains NAME
# --repeat      runs per workload; medians are printed (default: 3)
# --tlc         tla2tools.jar, or another jar with tlc2.TLC: runs TLC too, once, with two workers and its usage statistics off
# --write       puts the table into docs/benchmarks.md or launcher/benchmarks/README.md
# --ports       instead, with --tlc: Java ports against their TLA+ originals, whose repositories are cloned in FOLDER; 5 minutes
# --large       instead: throughput and memory of the large IronRSL and IronKV models, SECONDS each
# --growth      instead: two-phase-commit with 5 to N resource managers, time and memory for each state
# --servers     instead: generated servers and MicroRaft; 5 minutes
# --microraft   instead: only the comparison with MicroRaft, with and without deduplication; 3 minutes
# --against     instead: IronRSL's throughput against a commit or a built checkout, in five pairs; 3 minutes
# --reconfigure instead: the pauses of an upgrade and two moves of a service whose state has MB megabytes; 3 minutes
# --stores      instead: IronRSL against Redis and etcd, which must be on the PATH; 3 minutes
# --spark       instead: Spark against a local search, with a projection; 3 minutes
# --editor      instead: hover, completion and replay after a save, on the tutorial's model; needs no display
# --tuples      instead: incremental against exhaustive invariant evaluation
# --caches      instead: each claim cache on and off; further arguments go to caches.sh, such as model files
# --lock        instead: the share of worker time under the tables' lock; further arguments are models, as for --caches
# --bugs        instead: time to find deep bugs; further arguments go to deep-bugs.sh; 10 minutes
# --stalls      instead: time to find stalls; a further argument selects rows; 10 minutes
# --lemmas      instead: proofs of models without lemmas; further arguments go to lemmas.sh; 30 minutes
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
. "$root/.mvn/find-jdk.sh"

# Every measured command has the start-up cache, and no training runs beside it.
export IRONWRIGHT_START_CACHE=wait
prepare() { "$root/ironwright" list >/dev/null; }

usage() { sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"; }

only='' ports='' repeat=3 write='' tuples='' large='' growth='' tlc='' servers='' against='' reconfigure='' stores='' spark='' caches='' lock='' editor=''
while [ $# -gt 0 ]; do
  case $1 in
  --only) only=$2 && shift ;;
  --repeat) repeat=$2 && shift ;;
  --tlc) tlc=$(cd "$(dirname "$2")" && pwd)/$(basename "$2") && shift ;;
  --ports) ports=$2 && shift ;;
  --growth) growth=$2 && shift ;;
  --write) write=yes ;;
  --tuples) tuples=yes ;;
  --servers) servers=servers ;;
  --microraft) servers=microraft ;;
  --against) against=${2:?give a commit or a built checkout} && shift ;;
  --reconfigure) reconfigure=${2:?give the size of the state in megabytes} && shift ;;
  --stores) stores=yes ;;
  --spark) spark=yes ;;
  --editor) editor=yes ;;
  --caches) caches=yes && shift && break ;;
  --lock) lock=yes && shift && break ;;
  --bugs) shift && prepare && exec "$here/deep-bugs.sh" "$@" ;;
  --stalls) prepare && exec "$here/deep-bugs.sh" "${2-}" "$here/stalls.txt" ;;
  --lemmas) shift && prepare && exec "$here/lemmas.sh" "$@" ;;
  --large) large=$2 && shift ;;
  -h | --help) usage && exit 0 ;;
  *) usage >&2 && exit 151 ;;
  esac
  shift
done

say() { printf '%s\n' "$*" >&2; }

# Puts the table on standard input into the page, between the marks of this name.
put() {
  page=$(grep -lFx "<!-- $1 -->" "$root/docs/benchmarks.md" "$here/README.md")
  awk -v report=/dev/stdin -v mark="<!-- $1 -->" -v end="<!-- end $1 -->" '
    $0 == mark {print; while ((getline line < report) > 0) print line; skip = 1}
    $0 == end {skip = 0}
    !skip && $0 != mark {print}' "$page" >"$work/page"
  cp "$work/page" "$page"
}

machine() {
  echo "on $(nproc) cores, with version $(sed -n 's,^  <version>\(.*\)</version>,\1,p' "$root/pom.xml")."
  say "Load afterwards: $(cut -d' ' -f1 /proc/loadavg 2>/dev/null || echo unknown); $("$JAVA_HOME/bin/java" --version | sed -n 1p)"
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

if [ -n "$against" ]; then
  jar=launcher/target/ironwright/ironwright.jar
  baseline=$against
  if [ ! -d "$baseline" ]; then
    commit=$(git -C "$root" rev-parse --verify "$against^{commit}")
    baseline=$work/checkout
    git clone -q --shared --no-checkout "$root" "$baseline"
    git -C "$baseline" checkout -q --detach "$commit"
    "$baseline/ironwright" list >/dev/null
  fi
  baseline=$(cd "$baseline" && pwd)
  [ -f "$baseline/$jar" ] || { say "$baseline is not built. Run its ./ironwright first."; exit 2; }
  prepare
  "$JAVA_HOME/bin/javac" -proc:none -d "$work/classes" -cp "$baseline/$jar" -sourcepath "$here/src/main/java" \
    "$here/src/main/java/dev/ironwright/benchmarks/servers/BuildComparison.java"
  "$JAVA_HOME/bin/java" -cp "$work/classes" dev.ironwright.benchmarks.servers.BuildComparison "$work" "$baseline/$jar" "$root/$jar"
  echo
  echo "Three servers in memory, and 64 clients. Measured with \`./ironwright bench --against $against\`"
  machine
  exit
fi

if [ -n "$editor" ]; then
  prepare
  app=$root/launcher/target/ironwright
  {
    XDG_CACHE_HOME=$work/cache "$JAVA_HOME/bin/java" "@$root/.mvn/java.options" "@$root/.mvn/collector.options" -Xms256m \
      -cp "$app/ironwright.jar:$app/javafx/*" "$here/src/main/java/dev/ironwright/benchmarks/EditorLatency.java" \
      "$root/docs/getting-started.md" "$work"
    echo
    echo "The median and the slowest of 21 runs, after 5 to warm up. Measured with \`./ironwright bench --editor\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put editor <"$work/report"
  exit
fi

if [ -n "$tuples$servers$stores$reconfigure" ]; then
  say "Building the benchmarks …"
  "$root/mvnw" -q -f "$root/pom.xml" -Pstart -pl launcher/benchmarks -am package \
    dependency:build-classpath -Dmdep.outputFile=target/classpath >&2
fi

if [ -n "$tuples" ]; then
  {
    echo '| model | distinct | tuples evaluated | without cache | factor | seconds | without cache | factor |'
    echo '|---|---|---|---|---|---|---|---|'
    for model in 'two-phase-commit resourceManagers=7' paxos 'lock-ring hosts=3 epochs=5'; do
      # shellcheck disable=SC2086
      "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp "$here/target/start/classes:$(cat "$here/target/classpath")" \
        dev.ironwright.invariants.claims.IncrementalBenchmark $model
    done
    echo
    echo "State invariants, one worker; medians of 3 runs. Measured with \`./ironwright bench --tuples\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put tuples <"$work/report"
  exit
fi

if [ -n "$stores" ]; then
  for program in redis-server redis-cli redis-benchmark etcd; do
    command -v $program >/dev/null || { say "$program was not found. Install it and add it to the PATH."; exit 2; }
  done
  {
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
      -cp "$here/target/start/classes:$(cat "$here/target/classpath")" \
      dev.ironwright.benchmarks.servers.StoreComparison "$here/target/servers"
    echo
    echo "$(redis-server --version | cut -d' ' -f1-3), $(etcd --version | sed -n 1p). Measured with \`./ironwright bench --stores\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put stores <"$work/report"
  exit
fi

if [ -n "$reconfigure" ]; then
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
    -cp "$here/target/start/classes:$(cat "$here/target/classpath")" \
    dev.ironwright.benchmarks.servers.ReconfigurationBenchmark "$here/target/servers" "$reconfigure"
  echo "Measured with \`./ironwright bench --reconfigure $reconfigure\`"
  machine
  exit
fi

if [ -n "$servers" ]; then
  {
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
      -cp "$here/target/start/classes:$(cat "$here/target/classpath")" \
      dev.ironwright.benchmarks.servers.ServerSpeed "$here/target/servers" "$work/json" "$servers"
    echo
    echo "Three processes on loopback. Measured with \`./ironwright bench --$servers\`"
    machine
  } >"$work/report"
  cat "$work/report" "$work/json"
  [ -z "$write" ] || [ "$servers" = microraft ] || put servers <"$work/report"
  exit
fi

if [ -n "$spark" ]; then
  {
    "$here/spark.sh"
    echo
    echo "One run each, including start-up. Measured with \`./ironwright bench --spark\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put spark <"$work/report"
  exit
fi

if [ -n "$caches" ]; then
  {
    REPEAT=$repeat "$here/caches.sh" "$@"
    echo
    echo "One worker, no reductions; medians of $repeat alternating runs, excluding JVM start-up. Measured with \`./ironwright bench --caches\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put caches <"$work/report"
  exit
fi

if [ -n "$lock" ]; then
  prepare
  [ $# -gt 0 ] || set -- 'lock-ring --set hosts=3 --set epochs=6 --set locks=5 --set reach=1' \
    'iron-rsl:large --max-states 1000000' 'iron-kv:large --max-states 1500000' \
    'ring-buffer --set writers=3 --set readers=3 --set size=5 --set numbers=120' raft
  {
    echo '| search | worker time under the lock |'
    echo '|---|---:|'
    for model in "$@"; do
      # Exit code 78 means that a limit stopped the search.
      # shellcheck disable=SC2086 # the model has options
      "$JAVA_HOME/bin/java" "@$root/.mvn/java.options" "@$root/.mvn/collector.options" -Xms256m \
        -cp "$root/launcher/target/ironwright/ironwright.jar" "$here/src/main/java/dev/ironwright/benchmarks/LockShare.java" \
        check $model --workers 1 --search breadth-first --symmetry off --por off --random-search off >"$work/out" 2>"$work/err" || [ $? = 78 ] || {
        cat "$work/out" "$work/err" >&2
        exit 1
      }
      say "$model" && sed -n '/^lock share: /,$p' "$work/err" >&2
      echo "| \`$model\` | $(sed -n 's/^lock share: //p' "$work/err") |"
    done
    echo
    echo "One sampled run each, with one worker and no reductions. Measured with \`./ironwright bench --lock\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put lock <"$work/report"
  exit
fi

if [ -n "$growth" ]; then
  prepare
  {
    "$here/growth.sh" "$growth" "$here/growth.svg"
    echo
    echo "Two workers, \`--property Consistent\`; medians of 3 runs, excluding JVM start-up. Measured with \`./ironwright bench --growth $growth\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put growth <"$work/report"
  exit
fi

# name|arguments|distinct|generated|model for SPIN, with its parameters|module for TLC, with its constants
workloads='two-phase-commit 7|two-phase-commit --set resourceManagers=7 --property Consistent|296448|2744706|two-phase-commit|TwoPhaseCommit N=7
two-phase-commit 8|two-phase-commit --set resourceManagers=8 --property Consistent|1745408|18507778|two-phase-commit -DN=8|TwoPhaseCommit N=8
two-phase-commit 9|two-phase-commit --set resourceManagers=9 --property Consistent|10340352|123558402|two-phase-commit -DN=9|TwoPhaseCommit N=9
paxos-votes 2,2|paxos-votes --set acceptors=3 --set values=2 --set maxBallot=2|185369||paxos-votes|PaxosVotes MaxBallot=2
paxos-votes 2,3|paxos-votes --set acceptors=3 --set values=2 --set maxBallot=3|8220065||paxos-votes -DBALLOTS=4|PaxosVotes MaxBallot=3
lock-ring 3,9,2,2|lock-ring --set hosts=3 --set epochs=9 --set locks=2 --set reach=2|1042441|2082841|lock-ring -DEPOCHS=9 -DLOCKS=2 -DREACH=2|LockRing Epochs=9 Locks=2 Reach=2
lock-ring 3,6,5,1|lock-ring --set hosts=3 --set epochs=6 --set locks=5 --set reach=1|161051|732051|lock-ring -DEPOCHS=6 -DLOCKS=5 -DREACH=1|LockRing Epochs=6 Locks=5 Reach=1
lamport-mutex 3,8|lamport-mutex --set lastTime=8|2763329|9516436|lamport-mutex -DLAST=8|LamportMutex LastTime=8
ring-buffer 3,3,5,120|ring-buffer --set writers=3 --set readers=3 --set size=5 --set numbers=120|1183967|5450671|ring-buffer -DWRITERS=3 -DREADERS=3 -DSIZE=5 -DNUMBERS=120|RingBuffer Writers=3 Readers=3 Size=5 Numbers=120
raft|raft|2180849|16637992|
viewstamped-replication|viewstamped-replication|2192025|15500053|'
# This workload has a second row, in which "check" may not select another search.
also_breadth_first='two-phase-commit 9'

# A stopped search may report a symbolic trial, which has its own distinctStates and seconds.
number() { sed -n -e 's/"symbolicTrial":{[^}]*}//' -e "s/.*\"$1\":\"\{0,1\}\([0-9.eE+-]*\).*/\1/p"; }

# the median of each of the first three words of the lines of a file
medians() {
  for column in 1 2 3; do
    awk -v c=$column '{print $c}' "$1" | sort -g | awk '{v[NR] = $1} END {print v[int((NR + 1) / 2)]}'
  done | paste -sd ' '
}

# The searches that ran, from the fourth word of the lines of the files. "check" selects its search by measuring, so runs can differ.
searches_in() { cut -d' ' -f4 "$@" | sort -u | paste -sd , | sed 's/,/ or /g'; }

# wall time, CPU time and peak MiB of the last timed command
cost() { tail -n 1 "$work/cost" | awk '{printf "%s %.2f %d\n", $1, $2 + $3, $4 / 1024}'; }

# Runs "check", verifies its counts, and appends its cost and the name of its search to the file.
ours() { # workers, file, distinct, generated, arguments
  workers=$1 into=$2 wanted=$3 generated=$4
  shift 4
  /usr/bin/time -o "$work/cost" -f '%e %U %S %M' \
    "$root/ironwright" check "$@" --workers "$workers" --por off --format json >"$work/out" 2>"$work/err" || {
    cat "$work/err" >&2
    exit 1
  }
  found=$(number distinctStates <"$work/out")
  made=$(number generatedStates <"$work/out")
  search=$(sed -n 's/.*"search":"\([a-z-]*\)".*/\1/p' "$work/out")
  [ -n "$search" ] || { say "The report for $* names no search." && exit 1; }
  # Searches over sets of states do not count generated states.
  case $search in host-sets | symbolic) generated='' ;; esac
  if [ "$found" != "$wanted" ] || [ "${generated:-$made}" != "$made" ]; then
    say "Wrong state count for $*: $found distinct (expected $wanted), $made generated (expected ${generated:-any})."
    exit 1
  fi
  echo "$(cost) $search" >>"$into"
}

# Copies a sample's model into another package, so that it is compiled and the start-up cache has no profile of it.
copy_sample() { # name; prints the folder
  package=${1//-/}
  mkdir -p "$work/copies/$package"
  for file in "$root/samples/src/main/java/dev/ironwright/samples/$package"/*.java; do
    case $file in *Lemmas.java | */package-info.java) continue ;; esac
    sed "s/dev\.ironwright\.samples\.$package/$package/" "$file" >"$work/copies/$package/${file##*/}"
  done
  echo "$work/copies/$package"
}

compile_spin() { # model, parameters; prints the seconds that generating and compiling took
  mkdir -p "$work/spin"
  (cd "$work/spin" && /usr/bin/time -o "$work/cost" -f '%e %U %S %M' sh -c 'spin -a "$@" >/dev/null &&
    gcc -O2 -w -DSAFETY -DNOREDUCE -DNOFAIR -DNOCLAIM -DMEMLIM=20000 -o pan pan.c' spin "${@:2}" "$here/spin/$1.pml") &&
    cost | cut -d' ' -f1
}

spin_takes() { # file, distinct
  (cd "$work/spin" && /usr/bin/time -o "$work/cost" -f '%e %U %S %M' ./pan -m100000 -E) >"$work/out" 2>&1
  found=$(sed -n 's/^ *\([0-9.e+]*\) states, stored.*/\1/p' "$work/out" | awk 'NR == 1 {printf "%d", $1}')
  # lock-ring has one more, before its start
  if [ "$((found - $2))" != 0 ] && [ "$((found - $2))" != 1 ]; then
    say "SPIN found $found distinct states, but $2 were expected."
    exit 1
  fi
  cost >>"$1"
}

tlc_takes() { # distinct, module, constants; prints the seconds
  printf 'CONSTANTS %s\nINIT Init\nNEXT Next\nINVARIANT Safe\n' "${*:3}" >"$work/$2.cfg"
  cp "$here/tlc/$2.tla" "$work"
  run_tlc "$1" "$2"
}

run_tlc() { # distinct, a module in $work with its .cfg file; prints the seconds
  mkdir -p "$work/.tlaplus"
  echo NO_STATISTICS >"$work/.tlaplus/esc.txt"
  (cd "$work" && /usr/bin/time -o cost -f '%e %U %S %M' "$JAVA_HOME/bin/java" -XX:+UseParallelGC -Duser.home="$work" -cp "$tlc" \
    tlc2.TLC -workers 2 -deadlock -checkpoint 0 -metadir states "$2.tla") >"$work/out" 2>&1 </dev/null || true
  grep -q 'No error has been found' "$work/out" && grep -q "generated, $1 distinct states found, 0 states left" "$work/out" || {
    cat "$work/out" >&2
    say "TLC did not report $1 distinct states without an error."
    exit 1
  }
  cost | cut -d' ' -f1
}

reads() { # words, threads
  "$JAVA_HOME/bin/java" -Xms1g -XX:+UseSerialGC -XX:+UseTransparentHugePages \
    "$here/src/main/java/dev/ironwright/benchmarks/RandomReads.java" "$1" "$2"
}

ratio() { awk -v a="$1" -v b="$2" 'BEGIN {printf "%.2f ×", a / b}'; }

prepare

if [ -n "$ports" ]; then
  [ -n "$tlc" ] || { say "--ports needs TLC. Add --tlc tla2tools.jar." && exit 151; }
  {
    echo '| port | original | distinct | search | Ironwright | TLC | TLC / Ironwright |'
    echo '|---|---|---:|---|---:|---:|---:|'
    while IFS='|' read -r model arguments distinct repository commit folder module; do
      name=$(basename "$model" .java) original=$ports/${repository#*/}/$folder
      case $name in *"$only"*) ;; *) continue ;; esac
      [ -d "$original" ] || { say "Skipping $name. Clone github.com/$repository into $ports, and check out $commit." && continue; }
      say "$name …"
      rm -f "$work"/[12] "$work"/*.tla
      cp "$original"/*.tla "$here/tlc/ports/$module".* "$work"
      for _ in $(seq "$repeat"); do
        # shellcheck disable=SC2086 # the arguments are words
        ours 2 "$work/1" "$distinct" '' "$root/$model" $arguments --deadlock off
        run_tlc "$distinct" "$module" >>"$work/2"
      done
      say "Ironwright: $(cut -d' ' -f1 "$work/1" | paste -sd ' '); TLC: $(paste -sd ' ' "$work/2")"
      read -r two _ < <(medians "$work/1")
      read -r seconds _ < <(medians "$work/2")
      echo "| [$name](../$model) | $repository $commit | $distinct | $(searches_in "$work/1") | $two s | $seconds s | $(ratio "$seconds" "$two") |"
    done < <(grep -v '^#' "$here/ports.txt")
    echo
    echo "Medians of $repeat alternating runs. Measured with \`./ironwright bench --ports FOLDER --tlc tla2tools.jar\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put ports <"$work/report"
  exit
fi

if [ -n "$large" ]; then
  searches=(iron-rsl:large iron-kv:large 'iron-kv:large --property RangeMovesTwice')
  for _ in $(seq "$repeat"); do
    for i in "${!searches[@]}"; do
      # Exit code 78 means that the time limit stopped the search.
      # shellcheck disable=SC2086 # the arguments are words
      /usr/bin/time -o "$work/cost" -f '%e %U %S %M' "$root/ironwright" check ${searches[i]} --workers 2 --search breadth-first \
        --symmetry off --por off --random-search off --max-time "${large}s" --format json >"$work/out" 2>"$work/err" || [ $? = 78 ]
      echo "$(number distinctStates <"$work/out") $(number seconds <"$work/out") $(cost)" |
        awk '{printf "%d %d %d\n", $1 / $2, $1, $5}' >>"$work/large.$i"
    done
  done
  {
    echo '| search | distinct | distinct/s | peak |'
    echo '|---|---|---|---|'
    for i in "${!searches[@]}"; do
      read -r 'rates[i]' distinct mib < <(medians "$work/large.$i")
      echo "| \`${searches[i]}\` | $distinct | ${rates[i]} | $mib MiB |"
    done
    echo
    echo "With all claims, IronKV reaches $((100 * rates[1] / rates[2])) % of its rate with one goal."
    echo
    echo "Medians of $repeat alternating runs of $large s, with two workers and no reductions. Measured with \`./ironwright bench --large $large\`"
    machine
  } >"$work/report"
  cat "$work/report"
  [ -z "$write" ] || put large <"$work/report"
  exit
fi

with_spin=''
if command -v spin >/dev/null && command -v gcc >/dev/null; then with_spin=yes; else
  say "Skipping SPIN. Install spin and gcc to include it."
fi

# The first table compares the checkers, and the second has the details of Ironwright's breadth-first search.
peers=$work/peers.md details=$work/details.md
header() { echo "| $1 |" && echo "| $1 |" | sed 's/[^|]\{1,\}/---/g'; }
header "workload | distinct | search | Ironwright | SPIN | SPIN / Ironwright | searches alone${tlc:+ | TLC | TLC / Ironwright}" >"$peers"
header 'workload | 1 worker | 1 / 2 workers | distinct/s, 2 workers | CPU, 1 worker | peak, 1 worker | peak, SPIN | of random reads' >"$details"

# Prints a row of the first table. The current workload supplies the times of SPIN and TLC.
peer_row() { # name, file of the runs from source, file of the precompiled runs
  local from_source precompiled tlc_cells=${tlc:+ | |} spin_cells=' | | |'
  read -r from_source _ < <(medians "$2")
  read -r precompiled _ < <(medians "$3")
  [ -z "$tlc_seconds" ] || tlc_cells=" $tlc_seconds s | $(ratio "$tlc_seconds" "$from_source") |"
  [ -z "$model" ] ||
    spin_cells=" $spin_total s | $(ratio "$spin_total" "$from_source") | $(ratio "$spin_search" "$precompiled") |"
  echo "| $1 | $distinct | $(searches_in "$2" "$3") | $from_source s |$spin_cells$tlc_cells"
}

while IFS='|' read -r name arguments distinct generated model module; do
  case $name in *"$only"*) ;; *) continue ;; esac
  say "$name …"
  rm -f "$work"/[1-7]
  read -r sample options <<<"$arguments"
  copy=$(copy_sample "$sample")
  words=1024
  while [ $((words * 3 / 4)) -lt "$distinct" ]; do words=$((words * 2)); done
  [ -n "$with_spin" ] || model=''
  # shellcheck disable=SC2086 # the model and its parameters, and the arguments, are words
  ours 1 "$work/1" "$distinct" "$generated" $arguments --search breadth-first --symmetry off --random-search off
  inside=$(number seconds <"$work/out") successors=$made
  # shellcheck disable=SC2086
  for _ in $(seq "$repeat"); do
    ours 2 "$work/5" "$distinct" "$generated" "$copy" $options --symmetry off
    if [ -n "$model" ]; then
      compiling=$(compile_spin $model)
      spin_takes "$work/3" "$distinct"
      tail -n 1 "$work/3" | awk -v compiling="$compiling" '{printf "%.2f 0 0\n", $1 + compiling}' >>"$work/6"
    fi
    ours 2 "$work/2" "$distinct" "$generated" $arguments --symmetry off --random-search off
    ours 2 "$work/4" "$distinct" "$generated" $arguments --search breadth-first --symmetry off --random-search off
    if [ "$name" = "$also_breadth_first" ]; then
      ours 2 "$work/7" "$distinct" "$generated" "$copy" $options --search breadth-first --symmetry off
    fi
  done
  [ -f "$work/reads.$words" ] || reads "$words" 1 >"$work/reads.$words"
  read -r one busy mib < <(medians "$work/1")
  read -r two _ < <(medians "$work/4")
  read -r rate _ <"$work/reads.$words"
  tlc_seconds='' peak=''
  if [ -n "$tlc" ] && [ -n "$module" ]; then
    # shellcheck disable=SC2086
    tlc_seconds=$(tlc_takes "$distinct" $module)
  fi
  if [ -n "$model" ]; then
    read -r spin_search _ peak < <(medians "$work/3")
    read -r spin_total _ < <(medians "$work/6")
  fi
  reads=$(awk -v g="$successors" -v i="$inside" -v r="$rate" 'BEGIN {printf "%.0f %%", 100 * g / i / r}')
  speed=$(awk -v d="$distinct" -v t="$two" 'BEGIN {printf "%.2f M", d / t / 1e6}')
  peer_row "$name" "$work/5" "$work/2" >>"$peers"
  [ "$name" != "$also_breadth_first" ] || peer_row "$name, \`--search breadth-first\`" "$work/7" "$work/4" >>"$peers"
  echo "| $name | $one s | $(ratio "$one" "$two") | $speed | $busy s | $mib MiB | ${peak:+$peak MiB} | $reads |" >>"$details"
done <<<"$workloads"

{
  cat "$peers" && echo
  echo "Medians of $repeat alternating runs, including JVM start-up${tlc:+; TLC ran once}."
  [ "$repeat" = 3 ] && times='' || times=" --repeat $repeat"
  echo "Measured with \`./ironwright bench${only:+ --only \"$only\"}$times${tlc:+ --tlc tla2tools.jar}\`"
  machine
} >"$work/report"
cat "$work/report" && echo && cat "$details"
[ -z "$write" ] || put table <"$work/report"
[ -z "$write" ] || put details <"$details"
