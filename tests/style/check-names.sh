#!/bin/bash
# usage: check-names.sh [--update]
# A function's name says where the function is: it is unique in the program, and begins with its module. For src/base/io/ssh_words.c, that is
# ssh_words_…, ssh_… or io_ssh_…, and for src/actions/run.c also action_run_…; a function that is not static can also begin with its folder,
# as io_… does.
# tests/style/old-names has the functions that are older than this rule. Nobody adds to it: --update removes those that are gone or have a good
# name, and follows those that have moved.
set -eu
shopt -s globstar
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src"
old=../tests/style/old-names

# Prints "base/io/ssh.c static ssh_begin" for each function. As clang-format has it, a definition's first line is not indented, and nothing
# but a brace is in the line after its parameters. Macros that define a function have its name as their parameter.
functions() {
    awk '
        FNR == 1 { head = "" }
        /^[a-zA-Z_]/ { head = $0; next }
        /^[ \t]/ && head != "" { head = head $0; next }
        /^\{/ && head ~ /\)$/ {
            name = head
            if (!sub(/^[A-Z_]+\(/, "", name)) {
                depth = 0
                for (i = length(head); i > 0; i--) {
                    c = substr(head, i, 1)
                    if (c == ")")
                        depth++
                    else if (c == "(" && --depth == 0)
                        break
                }
                name = substr(head, 1, i - 1)
                sub(/.*[^a-zA-Z0-9_]/, "", name)
            }
            sub(/[^a-zA-Z0-9_].*/, "", name)
            print FILENAME, FILENAME ~ /c$/ && head ~ /^(static|[A-Z_]+\()/ ? "static" : "public", name
        }
        { head = "" }' ./*/**/*.[ch] | sed 's,^\./,,' | grep -vE ' (main|__asan_default_options)$' | LC_ALL=C sort -u
}

# judge FILE: prints what is wrong with the functions, and writes those of tests/style/old-names that are still needed to the file.
judge() {
    awk -v kept="$1" '
        function begins(name, module) {
            return name == module || index(name, module "_") == 1
        }
        # One thing or several: node_read() in nodes.c.
        function begins_with(name, module) {
            return begins(name, module) || begins(name, module "s") || (sub(/s$/, "", module) && begins(name, module))
        }
        function is_good(name, folder, stem, linkage,    one) {
            one = folder
            sub(/s$/, "", one)
            if (linkage == "public" && begins_with(name, folder))
                return 1
            for (; stem != ""; sub(/_?[^_]*$/, "", stem))
                if (begins_with(name, stem) || begins_with(name, folder "_" stem) || begins_with(name, one "_" stem))
                    return 1
            return 0
        }
        FILENAME != "-" { olds[$2] += !(($1, $2) in old); old[$1, $2] = 1; next }
        { file[++count] = $1; linkage[count] = $2; name[count] = $3; uses[$3]++ }
        END {
            for (i = 1; i <= count; i++) {
                depth = split(file[i], part, "/")
                directory = part[depth - 1]
                stem = part[depth]
                sub(/\.[ch]$/, "", stem)
                gsub(/-/, "_", stem) # holter-root.c
                good = is_good(name[i], directory, stem, linkage[i])
                if (good && uses[name[i]] == 1)
                    continue
                bad[i] = good ? directory "_" name[i] : stem "_" name[i]
                if (bad[i] in uses)
                    bad[i] = directory "_" stem "_" name[i]
                if ((file[i], name[i]) in old) {
                    olds[name[i]]--
                    print file[i], name[i] >kept
                    delete bad[i]
                }
            }
            for (i = 1; i <= count; i++) {
                if (!(i in bad))
                    continue
                if (olds[name[i]]-- > 0) {
                    print file[i], name[i] >kept
                    continue
                }
                why = uses[name[i]] > 1 ? "has the name of another function" : "does not begin with its module"
                printf "FAIL: src/%s: %s() %s: call it %s()\n", file[i], name[i], why, bad[i]
            }
        }' "$old" -
}

kept=$(mktemp)
trap 'rm -f "$kept"' EXIT
wrong=$(functions | judge "$kept")
LC_ALL=C sort -o "$kept" "$kept"
[ "${1-}" != --update ] || cat "$kept" >"$old"

status=0
if [ -n "$wrong" ]; then
    echo "$wrong"
    echo "A function begins with its module, which is the name of its file without .c, and its name is unique in the program (CONTRIBUTING.md)."
    status=1
fi
cmp -s "$kept" "$old" || {
    echo 'FAIL: tests/style/old-names has functions that are gone, have moved, or have a good name now: run tests/style/check-names.sh --update'
    status=1
}
# The first of its versions, where git has it.
first=$(git log --diff-filter=A --format=%h -- "$old" 2>/dev/null | tail -n 1)
[ -z "$first" ] || added=$(comm -13 <(git show "$first:./$old" | cut -d ' ' -f 2 | LC_ALL=C sort) <(cut -d ' ' -f 2 "$old" | LC_ALL=C sort))
[ -z "${added-}" ] || {
    echo "FAIL: tests/style/old-names only gets shorter, and has new names: ${added//$'\n'/ }"
    status=1
}
exit $status
