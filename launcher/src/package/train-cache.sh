# Sourced by find-cache.sh in a background process: creates the start-up caches in $cache_entry.
# Any failure leaves the entry without ironwright.place, and commands then start without a cache.
trap '' HUP
umask 077
jdk=$JAVA_HOME
cd / || exit
mkdir -p "${cache_entry%/*}" || exit

# Training competes with the user's command for neither memory nor processors. $$ is that command.
while kill -0 $$; do sleep 1; done

# Only one process can create the entry. A failed or killed attempt is repeated after an hour.
if [ ! -f "$cache_entry/ironwright.place" ] && [ -n "$(find "$cache_entry" -prune -mmin +60)" ]; then
  rm -rf "$cache_entry"
fi
mkdir "$cache_entry" || exit
printf '%s\n' "$app" "$jdk" >"$cache_entry/installation"

# Deletes the entries of installations that were since moved, upgraded or removed.
for other_entry in "${cache_entry%/*}"/*; do
  if { read -r other_app && read -r other_jdk; } <"$other_entry/installation" &&
    [ "$(cache_key "$other_app" "$other_jdk")" != "${other_entry##*/}" ]; then
    rm -rf "$other_entry"
  fi
done

# The private work folder keeps the output of a superseded attempt out of a newer entry.
work=$(mktemp -d "$cache_entry/work.XXXXXX") && cd "$work" || exit
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS XDG_CONFIG_HOME
ulimit -t 600 || true

# Runs java with the arguments after the first, which names the cache to create. Machine code is not cached, because
# machines with different processors can share a home folder.
train() {
  cache_name=$1
  shift
  nice -n 19 "$java" "@$options/java.options" -Xlog:disable -XX:AOTCacheOutput="$cache_name" \
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "$@" &&
    { sync "$cache_name" || true; } && mv "$cache_name" "$cache_entry/$cache_name"
}

if train ironwright.aot "@$options/collector.options" -cp "$app/ironwright.jar" \
  dev.ironwright.launcher.Training "$app/training"; then
  printf '%s\n' "$app" >ironwright.place && mv ironwright.place "$cache_entry/"
  train window.aot --module-path "$app/javafx" --add-modules javafx.controls --enable-native-access=javafx.graphics \
    -Dglass.platform=Headless -Dprism.order=sw -Dironwright.closes=true -Duser.home="$work" -jar "$app/ironwright.jar"
fi
cd / && rm -rf "$work"
