#!/bin/bash
# Modules (NAME.c) do not call one another in circles, through whatever header: what goes in circles can be understood, and tested,
# only as a whole. A table of functions, such as a folder's list, is no call.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
: "${HOLTER_BUILDDIR:=$(cd "$HOLTER_SRCDIR/build" && pwd)}"
cd "$HOLTER_BUILDDIR/src"
# The helpers are programs of their own; an object whose source has moved is still there.
objects=()
shopt -s globstar
for object in */**/*.o; do
    source=${object%.o}.c
    [[ ${object%/*} == helpers || ! ( -f $HOLTER_SRCDIR/src/$source || -f $source ) ]] || objects+=("$object")
done
if [ "${#objects[@]}" -eq 0 ] || ! command -v nm >/dev/null; then
    echo 'SKIP: no objects or no nm here'
    exit 77
fi

# nm prints "model/join/join.o:0000000000000010 T cluster_begin", and for a caller "engine/joiner.o:                 U cluster_begin".
calls=$(nm -A -g "${objects[@]}" | sed 's/\.o:/ /' | awk '
    $3 == "T" { home[$4] = $1 }
    $2 == "U" { callers[$3] = callers[$3] " " $1 }
    END {
        for (name in home) {
            count = split(callers[name], caller, " ")
            for (i = 1; i <= count; i++) print caller[i], home[name]
        }
    }' | LC_ALL=C sort -u)
[ -n "$calls" ] || { echo 'FAIL: nm shows no calls'; exit 1; }
circle=$(tsort <<<"$calls" 2>&1 >/dev/null | sed 's/^tsort: //' | awk '/^-:/ { if (n++) exit; next } { print "    " $0 }' || true)
[ -z "$circle" ] || { printf 'FAIL: these modules call one another:\n%s\n' "$circle"; exit 1; }
