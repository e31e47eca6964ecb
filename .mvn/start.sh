# Sourced by ironwright, in a checkout and where it is installed: starts java with "$@".
#     app             the folder with ironwright.jar
#     options         the folder with the JVM option files
#     command         the program name shown in messages
#     cache_home      the folder below which the start-up caches are kept
#     training_model  the sources that their training checks
#     is_editing      if not empty, no training follows this command

# --memory sets the heap limit. The search keeps the heap plus the visited set within it.
first=-Xms256m
most=
compiler=
previous=
for word in "$@"; do
  case $previous$word in
  --memory=*) size=${word#--memory=} ;;
  --memory[1-9]*) size=$word ;;
  *) size= ;;
  esac
  case $size in
  *[!0-9]*[gGmM] | '') ;;
  *[gG] | *[0-9][0-9][0-9][mM]) first=-Xms128m most=-Xmx$size ;;
  esac
  # Work on one lemma ends before the optimizing compiler pays off.
  [ "$word" != --assume-lemmas ] || compiler=-XX:TieredStopAtLevel=1
  case $word in --memory) previous=$word ;; *) previous= ;; esac
done

# The JVM rejects two collectors, or an initial heap above the maximum, so user options win.
collector=@$options/collector.options
allows_cache=yes
for option in ${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-} ${IRONWRIGHT_JAVA_OPTS-}; do
  case $option in
  -XX:+Use*GC) collector= ;;
  -Xmx* | -XX:MaxHeapSize=*) first= ;;
  # The JVM also rejects a start-up cache together with other class data sharing options.
  -Xshare:* | -XX:AOT* | -XX:*SharedArchive* | -XX:SharedClassListFile=* | -XX:DumpLoadedClassList=* | -XX:ArchiveClassesAtExit=*)
    allows_cache=
    ;;
  esac
done

# Only Linux has huge pages; the JVMs of other systems refuse the option.
pages=
[ ! -e /sys/kernel/mm/transparent_hugepage ] || pages=-XX:+UseTransparentHugePages

cache_name=ironwright.aot
set -- -jar "$app/ironwright.jar" "$@"
if [ $# -eq 2 ] || [ "$3" = window ]; then
  collector='' pages='' first='' most='' cache_name=window.aot
  set -- --module-path "$app/javafx" --add-modules javafx.controls \
    --enable-native-access=javafx.graphics "$@"
fi
cache=
[ -z "$allows_cache" ] || . "$options/find-cache.sh"
# The JVM silently ignores a cache that does not fit, since it only speeds up the start.
[ -z "$cache" ] || set -- -XX:AOTCache="$cache" -XX:AOTMode=auto "$@"
# shellcheck disable=SC2086 # options are words
exec "$java" "@$options/java.options" ${collector:+"$collector"} $pages $first $most $compiler \
  "-Dironwright.command=$command" ${IRONWRIGHT_JAVA_OPTS-} "$@"
