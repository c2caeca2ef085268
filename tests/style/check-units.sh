#!/bin/sh
# systemd understands the units of contrib, whole: a line that it does not know, it would pass over with a warning.
set -eu
: "${HOLTER_SRCDIR:=$(cd "$(dirname "$0")/../.." && pwd)}"
command -v systemd-analyze >/dev/null || { echo 'SKIP: no systemd-analyze here'; exit 77; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/holter-serve.service.d"
cp "$HOLTER_SRCDIR/contrib/no-sudo.conf" "$folder/holter-serve.service.d"
failed=0
for unit in "$HOLTER_SRCDIR"/contrib/*.service "$HOLTER_SRCDIR"/contrib/*.timer; do
    name=$(basename "$unit" | sed 's/@\./@tty8./')
    # The program need not be installed.
    sed 's,/usr/bin/holter,/bin/true,' "$unit" >"$folder/$name"
    said=$(systemd-analyze verify --man=no "$folder/$name" 2>&1 | grep -F "$name" || true)
    [ -z "$said" ] || { echo "FAIL: $said"; failed=1; }
done
exit $failed
