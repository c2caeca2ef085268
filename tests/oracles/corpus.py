#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Runs the parsers over a corpus of real documents, where there is one.

The corpus is other projects' data and no part of holter. HOLTER_CORPUS names its folder, otherwise it is
../shared/corpus beside the sources; where it is absent this test is skipped.
"""
import glob
import os
import re
import subprocess
import sys

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
CORPUS = os.environ.get("HOLTER_CORPUS") or os.path.join(SRCDIR, "../shared/corpus")
SKIPPED = 77


def main():
    documents = sorted(glob.glob(os.path.join(CORPUS, "pacemaker/*.xml")))
    tables = sorted(glob.glob(os.path.join(CORPUS, "haproxy/*.csv")))
    # What corosync 3's tools say where there is a provider of quorum; other words are test_corosync's.
    quorum = [path for path in glob.glob(os.path.join(CORPUS, "corosync/cs3*.txt"))
              if re.search(r"-(quorumtool-(s[pHi]?|lp?)|cfgtool-s)\.txt$", path) and "noprovider-q" not in path]
    if not documents and not tables:
        print(f"SKIP: there is no corpus at {CORPUS}")
        return SKIPPED
    script = os.path.join(SRCDIR, "tests/oracles/compare_json.py")
    return subprocess.run([sys.executable, script, *documents, *tables, *quorum], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
