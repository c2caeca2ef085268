#!/bin/sh
# Each link of a page leads to a file and a heading that exist, in the source and where the pages are installed. The installed manual pages
# name real paths and real pages, and the pages for developers are not installed.
set -eu
: "${HOLTER_BUILDDIR:=$PWD}" "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
MAKEFLAGS='' make -s -C "$HOLTER_BUILDDIR" install-data DESTDIR="$folder" >/dev/null
[ -n "$(find "$folder" -name README.md)" ] || { echo 'FAIL: no README is installed'; exit 1; }

check_links() {
    grep -oE '\]\([^):]+\)' "$1" | sed 's/^..//; s/.$//' | while IFS='#' read -r link heading; do
        target=${1%/*}/${link:-${1##*/}}
        if [ ! -e "$target" ]; then
            echo "FAIL: $1 links to $link"
        elif [ -n "$heading" ] && ! sed -n 's/^#* //p' "$target" | tr -cd '[:alnum:] \n-' | tr ' ' - | grep -qix -e "$heading"; then
            echo "FAIL: $1 links to $link#$heading"
        fi
    done
}

check_manual() {
    sed 's/\\-/-/g' "$1" | grep -oE '/[^ (]*/doc/[^ ]*\.md' | while read -r path; do
        [ -e "$folder$path" ] || echo "FAIL: $1 names $path"
    done
    sed 's/\\-/-/g' "$1" | sed -n 's/^\.BR \(holter[a-z.-]*\) (\([0-9]\)).*/man\2\/\1.\2/p' | while read -r other; do
        [ -e "${1%/*/*}/$other" ] || echo "FAIL: $1 refers to $other"
    done
}

failures=$(
    find "$folder" "$HOLTER_SRCDIR/doc" "$HOLTER_SRCDIR"/*.md -name '*.md' | while read -r page; do check_links "$page"; done
    find "$folder" -name 'holter*.[157]' | while read -r page; do check_manual "$page"; done
    grep -rlE 'SYSCONFDIR|DATADIR|DOCDIR|@VERSION@' "$folder" | sed 's/^/FAIL: a placeholder is left in /'
    find "$folder" -name CONTRIBUTING.md -o -path '*/doc/dev' | sed 's/^/FAIL: for developers, but installed: /'
)
[ -z "$failures" ] || { echo "$failures"; exit 1; }
