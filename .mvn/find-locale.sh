# Sourced by mvnw and ironwright: chooses a UTF-8 locale if none is set, as under cron.
# The JVM reads arguments and the names of files in the locale's encoding, so ASCII would corrupt other characters.

case $(locale charmap 2>/dev/null) in
'' | ANSI_X3.4-1968 | US-ASCII | ASCII) export LC_ALL=C.UTF-8 ;;
esac
