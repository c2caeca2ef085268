#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What it costs a node to find the new record in the middle of a daemon's log, by the size of that log."""

import os
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import measure  # noqa: E402

HELPER = os.path.join(os.path.dirname(measure.HOLTER), "holter-service-ask")
BYTES_PER_S = 10000
EVERYDAY, DECISIVE = "ERROR request 4711 has no valid token, and is turned away", "the gear has slipped"


def search_ms(megabytes):
    now = int(time.time())
    seconds = range(now - megabytes * 10**6 // BYTES_PER_S, now + 1)
    onset = seconds[len(seconds) // 2]
    with tempfile.NamedTemporaryFile("w", suffix=".log", prefix="holter-") as log:
        for second in seconds:
            line = f"{time.strftime('%F %T', time.localtime(second))} {DECISIVE if second == onset else EVERYDAY}\n"
            log.write(line * (BYTES_PER_S // len(line)))
        log.flush()
        os.fsync(log)
        times = []
        for _ in range(9):
            start = time.monotonic()
            report = subprocess.check_output([HELPER, "traits", "key=a", f"hint={log.name}", f"since={onset * 1000}"], text=True)
            times.append((time.monotonic() - start) * 1000)
            assert DECISIVE in report and "token" not in report, report
    return statistics.median(times)


def main():
    small, large = search_ms(20), search_ms(2000)
    measure.row("the new records of a 2 GB log", f"20 MB log {small:.0f} ms", f"{large:.0f} ms", f"{large / small:.2f}", large <= 2 * small)
    sys.exit(bool(measure.failed))


if __name__ == "__main__":
    main()
