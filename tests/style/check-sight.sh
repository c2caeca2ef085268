#!/bin/sh
# Whatever judges or changes a cluster asks model/sight.h what holter can see.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src"

if grep -rnE --include='*.[ch]' '\bFETCH_[A-Z]' actions cli/doctor cli/fix*.c cli/job.c \
    diagnosis/causes diagnosis/path diagnosis/remedy diagnosis/rules; then
    echo "FAIL: use src/model/sight.h in place of a poll's state"
    exit 1
fi
