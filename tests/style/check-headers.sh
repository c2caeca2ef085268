#!/bin/sh
# Every header under src/ compiles alone. Where its own source includes it before all others, the build has shown that.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src"
failed=0
for header in $(find * -name '*.h'); do
    source=${header%.h}.c
    [ ! -f "$source" ] || [ "$(grep -m 1 '^#include' "$source")" != "#include \"$header\"" ] || continue
    if ! printf '#include "%s"\n' "$header" |
            "${CC:-cc}" -std=gnu11 -D_GNU_SOURCE -Wall -Wextra -Werror -I. -fsyntax-only -x c -; then
        echo "FAIL: $header does not compile alone"
        failed=1
    fi
done
exit $failed
