#!/bin/bash
# Who may include whom: a folder of src/ includes only what its row in doc/dev/architecture.md allows, and a library's headers stand
# only in the files that its row in CONTRIBUTING.md names.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src"

failed=0
fail() {
    echo "FAIL: $1"
    failed=1
}

# rows FILE HEADING COLUMN COLUMN: two columns of the tables below a heading, as lines "FIRST|SECOND".
rows() {
    awk -F '|' -v heading="$2" -v first="$3" -v second="$4" '
        /^## / { here = index($0, heading) == 4; next }
        !/^\|/ { line = 0 }
        here && /^\|/ && ++line > 2 { gsub(/[`,]/, ""); gsub(/ *\| */, "|"); print $first "|" $second }' "$HOLTER_SRCDIR/$1"
}

matches() { # NAME PATTERN...
    matched=$1
    shift
    for pattern in "$@"; do
        # shellcheck disable=SC2254
        case $matched in $pattern) return 0 ;; esac
    done
    return 1
}

set -f
# What a folder may include, or a file that may less than its folder; for "all but …" what it may not.
declare -A allowed forbidden
while IFS='|' read -r name words; do
    [ -e "$name" ] || fail "doc/dev/architecture.md has a folder $name, src has none"
    patterns=
    for word in ${words#all but }; do
        [ -e "${word%/\**}" ] || fail "doc/dev/architecture.md has $word in the row of $name, src has none"
        case $word in *.h) patterns+=" $word" ;; *) patterns+=" $word/*" ;; esac
    done
    own="$name/*"
    [ -d "$name" ] || own=${name%.c}.h
    case $words in
    "all but "*) forbidden[$name]=$patterns ;;
    *) allowed[$name]="config.h base/* $own$patterns" ;;
    esac
done < <(rows doc/dev/architecture.md 'Directories' 2 4)

headers=() homes=()
while IFS='|' read -r patterns files; do
    headers+=("$patterns") homes+=("$files")
done < <(rows CONTRIBUTING.md 'Libraries' 4 5)

# Where a library's header may stand; those of the C library and the kernel stand anywhere.
declare -A home
find_home() {
    home[$1]='*'
    for i in "${!headers[@]}"; do
        # shellcheck disable=SC2086
        if matches "$1" ${headers[i]}; then
            home[$1]=${homes[i]}
            return
        fi
    done
}

while IFS=: read -r file directive; do
    file=${file#./}
    row=${file%%/*}
    [ "$file" != main.c ] || row=cli
    [ -z "${allowed[$file]-}" ] || row=$file
    header=${directive#\#include ?}
    header=${header%?}
    # shellcheck disable=SC2086
    if [[ $directive == *'>' ]]; then
        [ -n "${home[$header]-}" ] || find_home "$header"
        matches "$file" ${home[$header]} || fail "$file includes <$header>"
    elif [ -n "${forbidden[$row]-}" ]; then
        ! matches "$header" ${forbidden[$row]} || fail "$file includes $header"
    elif [ -n "${allowed[$row]-}" ]; then
        matches "$header" ${allowed[$row]} || fail "$file includes $header"
    else
        fail "doc/dev/architecture.md has no row for $row"
        allowed[$row]='*'
    fi
done < <(grep -r --include='*.[ch]' '^#include ["<].*[">]$' . | LC_ALL=C sort)

# The files that these pages name are there. x.c stands for a new one, and a tarball has no hidden files and not all scripts.
while read -r path; do
    [ -e "$path" ] || [ -e "../$path" ] || fail "doc/dev/architecture.md or CONTRIBUTING.md names $path, which does not exist"
done < <(grep -oh '`[a-z][a-zA-Z0-9_./-]*/[a-zA-Z0-9_./-]*`' ../doc/dev/architecture.md ../CONTRIBUTING.md | tr -d '`' |
    grep -v -e '/x\.c$' -e '^scripts/' | sort -u)

# A module (NAME.c with NAME.h) includes itself through no others: what goes in circles can be understood, and tested, only as
# a whole.
circles=$(grep -r --include='*.[ch]' '^#include "' . | sed 's,^\./,,; s/\.[ch]:#include "/ /; s/\.h"$//' | LC_ALL=C sort -u |
    tsort 2>&1 >/dev/null | sed 's/^tsort: //' | awk '/^-:/ { if (n++) exit; next } { print "    " $0 }' || true)
[ -z "$circles" ] || fail "these modules include one another:"$'\n'"$circles"

# A folder has one job: one with more than 60 files, or more than a fifth of the lines, has two.
crowded=$(find . -mindepth 2 -type f -exec wc -l {} + | awk '
    $2 ~ /^\.\// { split($2, part, "/"); files[part[2]]++; lines[part[2]] += $1; all += $1 }
    END { for (folder in files) if (files[folder] > 60 || lines[folder] * 5 > all)
        printf "FAIL: %s has %d files and %d of %d lines\n", folder, files[folder], lines[folder], all }')
[ -z "$crowded" ] || { echo "$crowded"; failed=1; }
exit $failed
