#!/bin/sh
# Whatever judges or changes a cluster asks model/visibility.h what holter can see.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src"

# The exceptions define the states, or store and restore them.
if grep -rnE --include='*.[ch]' '\bFETCH_[A-Z]' actions cli diagnosis history model |
    grep -vE '^(model/(visibility\.c|snapshot\.[ch])|cli/(record|pasted_status)\.c):'; then
    echo "FAIL: use src/model/visibility.h in place of a poll's state"
    exit 1
fi
