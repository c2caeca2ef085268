#!/bin/sh
# Each link of an installed document leads to a file that is installed, too.
set -eu
: "${HOLTER_BUILDDIR:=$PWD}"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
MAKEFLAGS='' make -s -C "$HOLTER_BUILDDIR" install-data DESTDIR="$folder" >/dev/null
[ -n "$(find "$folder" -name README.md)" ] || { echo 'FAIL: no README is installed'; exit 1; }
dead=$(find "$folder" -name '*.md' | while read -r page; do
    grep -oE '\]\([^):#]+[)#]' "$page" | sed 's/^..//; s/.$//' | while read -r link; do
        [ -e "${page%/*}/$link" ] || echo "FAIL: ${page#"$folder"} links to $link"
    done
done)
[ -z "$dead" ] || { echo "$dead"; exit 1; }
