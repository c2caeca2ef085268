#!/bin/sh
# The manual pages know what the program has: their lists of options, operator commands, keys and problems are the tables'
# (manual.py), holter.1 names every command, and holter-console.1 every word of the palette.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
export HOLTER_SRCDIR
entries=$(sed -n '/^\.SH COMMANDS/,/^\.SH OPTIONS/{/^\.TP/{n;p}}' "$HOLTER_SRCDIR/doc/holter.1")
manual=$(sed 's/\\-/-/g; s/\\f[BIR]//g' "$HOLTER_SRCDIR/doc/holter-console.1")
failed=0

commands=$(sed -n '/^static const struct subcommand/,/^};/s/^\t\t\.name = "\([a-z]*\)",$/\1/p' "$HOLTER_SRCDIR/src/main.c")
[ -n "$commands" ] || { echo 'FAIL: there are no commands'; failed=1; }
for word in $commands; do
    printf '%s\n' "$entries" | grep -q -w "$word" || { echo "FAIL: the manual lacks $word"; failed=1; }
done

# The words of the palette that are no operator command.
cd "$HOLTER_SRCDIR/src/console"
words=$(sed -n 's/^\t{ \.name = "\([a-z]*!*\)",$/\1/p' palette_line.c script_record.c)
[ -n "$words" ] || { echo 'FAIL: the palette has no words'; failed=1; }
for word in $words; do
    printf '%s\n' "$manual" | sed -n '/^In the palette/,/^\.SH/p' | grep -q -F -w -e "$word" ||
        { echo "FAIL: the manual lacks the palette's $word"; failed=1; }
done

"$HOLTER_SRCDIR/tests/style/manual.py" || failed=1
exit $failed
