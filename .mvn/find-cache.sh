# Sourced by start.sh: sets cache to the start-up cache (JEP 514) with the name cache_name, if it exists.
# A cache is valid for one build, folder and JDK. If it is missing, train-cache.sh creates it after the command.

# Prints the name of the cache entry for an app folder and a JDK.
cache_key() {
  { printf '%s\n' "$1" "$2" && cat "$1/build-id" "$2/release"; } 2>/dev/null | cksum | tr ' ' -
}

find_cache() {
  [ "${IRONWRIGHT_START_CACHE-}" != off ] && [ -f "$app/build-id" ] || return 0
  # A cache contains code, so another user's folder is neither read nor written, as under sudo.
  if [ -e "$cache_home" ]; then [ -O "$cache_home" ]; else [ -O "${cache_home%/*}" ]; fi || return 0
  cache_entry=$cache_home/ironwright/start/$(cache_key "$app" "$JAVA_HOME" 2>/dev/null) || return 0
  [ ! -e "$cache_entry" ] || [ -O "$cache_entry" ] || return 0
  wanted=$cache_entry/$cache_name

  if [ ! -f "$wanted" ] && [ "${IRONWRIGHT_START_CACHE-}" = wait ]; then
    echo "Creating the start-up cache." >&2
    (. "$options/train-cache.sh" && await_training && train) </dev/null 2>/dev/null
  fi
  if [ -f "$wanted.notice" ]; then
    cat "$wanted.notice" >&2
    rm -f "$wanted.notice"
  fi
  if [ -f "$wanted" ]; then
    cache=$wanted
  elif [ -z "$is_editing" ] && [ "${IRONWRIGHT_START_CACHE-}" != wait ]; then
    # The process closes every inherited file, so that no pipe or lock waits for it.
    (
      exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
      (. "$options/train-cache.sh" && train_after_command) &
    )
  fi
}

find_cache || true
