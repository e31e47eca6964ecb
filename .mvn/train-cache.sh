# Sourced by find-cache.sh in a subshell: defines how the start-up cache $wanted is created. These files are beside it:
#     .lock    a folder that a training touches every second
#     .notice  the report of a failure, which the next command prints
#     .log     the output of the latest training that failed
#     .paused  is touched by each failure after the first, and prevents training for an hour
set +e
umask 077
cd / || exit
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS XDG_CONFIG_HOME
time_limit_minutes=15

# Takes a file and a number of minutes.
is_recent() { [ -n "$(find "$1" -prune -mmin "-$2")" ]; }

is_current_build() { [ "$(cache_key "$app" "$JAVA_HOME")" = "${cache_entry##*/}" ]; }

await_training() { while is_recent "$wanted.lock" 2; do sleep 1; done; }

train_after_command() {
  trap '' HUP
  # Training competes with the user's command for neither memory nor processors. $$ is that command.
  while kill -0 $$; do sleep 1; done
  is_recent "$wanted.paused" 60 || train
}

train() {
  is_current_build && mkdir -p "$cache_entry" || return
  # Only one process can create the lock. An older lock was left by a killed process.
  [ ! -e "$wanted.lock" ] || is_recent "$wanted.lock" 2 || rm -rf "$wanted.lock"
  mkdir "$wanted.lock" || return
  trap 'cd / && rm -rf "$wanted.lock"' EXIT
  trap 'kill $!; exit 130' INT TERM
  [ ! -f "$wanted" ] || return
  printf '%s\n' "$app" "$JAVA_HOME" >"$cache_entry/installation"
  delete_obsolete_entries

  # The private work folder keeps the output of a superseded attempt out of a newer one.
  work=$(mktemp -d "$wanted.lock/work.XXXXXX") && cd "$work" || return
  case $cache_name in
  window.aot)
    # The window runs headless with settings of its own, and closes after its first frame.
    run_training --module-path "$app/javafx" --add-modules javafx.controls --enable-native-access=javafx.graphics \
      -Dglass.platform=Headless -Dprism.order=sw -Dironwright.closes=true -Duser.home="$work" -jar "$app/ironwright.jar"
    ;;
  *) run_training "@$options/collector.options" -cp "$app/ironwright.jar" dev.ironwright.launcher.Training "$training_model" ;;
  esac
}

# Deletes the entries of installations that were since rebuilt, moved, upgraded or removed.
delete_obsolete_entries() {
  for other_entry in "${cache_entry%/*}"/*; do
    if { read -r other_app && read -r other_jdk; } <"$other_entry/installation" &&
      [ "$(cache_key "$other_app" "$other_jdk")" != "${other_entry##*/}" ]; then
      rm -rf "$other_entry"
    fi
  done
}

# Takes the arguments of java. Machine code is not cached, because machines with different processors can share a home folder.
run_training() {
  nice -n 19 "$java" "@$options/java.options" -Xlog:disable -XX:AOTCacheOutput="$cache_name" \
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "$@" >log 2>&1 &
  seconds=0 problem=failed
  while kill -0 $!; do
    [ $((seconds += 1)) -le $((time_limit_minutes * 60)) ] || problem="took more than $time_limit_minutes minutes"
    if [ "$problem" != failed ] || ! is_current_build; then
      # A second JVM writes the cache.
      pkill -KILL -P $!
      kill -KILL $!
      break
    fi
    touch -c "$wanted.lock"
    sleep 1
  done
  wait $! || { echo "The training exited with status $?." >>log && rm -f "$cache_name"; }
  if [ -s "$cache_name" ] && { sync "$cache_name" || true; } && mv "$cache_name" "$wanted"; then
    rm -f "$wanted.log" "$wanted.paused"
    return
  fi
  is_current_build || return
  retry='after this command'
  [ ! -e "$wanted.log" ] || { retry='in an hour' && touch "$wanted.paused"; }
  mv log "$wanted.log"
  printf '%s\n' "Ironwright starts more slowly, because the training of its start-up cache $problem. It tries again $retry." \
    "The log is $wanted.log" >"$wanted.notice"
}
