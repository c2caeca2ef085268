#!/bin/sh
# Only grade.c sets the severity of a problem, and only causality.c gives it a cause.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
cd "$HOLTER_SRCDIR/src/diagnosis"
failed=0

# only FILES PATTERN
only() {
    if grep -rnE --include='*.[ch]' "$2" causes path remedy requests rules | grep -vE "^rules/($1):"; then
        echo "FAIL: this belongs in $1; see src/diagnosis/rules/grade.h"
        failed=1
    fi
}

assigned='( [-+|&]?=( |$)|\+\+|--)'
problem='(\b(p|problem)->|\b(items|problems)\[[^]]*\]\.)'
only grade.c "[]a-z)](->|\\.)severity$assigned"
only grade.c "$problem(basis|facts)$assigned"
only 'causality.c|problems.c|restore.c' "${problem}cause$assigned" # the last two renumber them
only 'grade.[ch]|causality.c' 'grade_(raise|cap)_'
exit $failed
