#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Documents as people save them: the table tests/fixtures/saved/expected.tsv. Called with the path of a holter it runs that
one, and says which rows hold."""

import os
import subprocess
import sys
import tempfile
import unittest

import cli_case
from cli_case import DEADLINE, HOLTER, SOURCE

FOLDER = os.path.join(SOURCE, "tests", "fixtures", "saved")


def rows():
    with open(os.path.join(FOLDER, "expected.tsv"), encoding="utf-8") as table:
        for line in table:
            if not line.startswith("#"):
                yield line.rstrip("\n").split("\t")


def answer(holter, file, arguments, home):
    """Status and output, read beside nothing of this machine."""
    words = [word.replace("{}", file) for word in arguments.split()]
    if not any(word.startswith("--config") for word in words):
        words += [f"--{source}=off" for source in ("pacemaker", "corosync", "haproxy") if f"--{source}=" not in arguments]
    environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "TZ": "UTC", "HOME": home}
    done = subprocess.run([holter, *words], cwd=FOLDER, env=environment, capture_output=True, text=True, timeout=DEADLINE, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).replace("\\\"", "\"").split())


def holds(status, output, wanted, words):
    return status == int(wanted) and (words[1:] not in output if words.startswith("!") else words in output)


class Saved(unittest.TestCase):
    def test_each_row_holds(self):
        with tempfile.TemporaryDirectory() as home:
            for file, arguments, wanted, words in rows():
                with self.subTest(file=file, arguments=arguments):
                    status, output = answer(HOLTER, file, arguments, home)
                    self.assertTrue(holds(status, output, wanted, words), f"want {wanted} {words!r}, got {status} {output[:600]}")


def main(holter):
    bad = count = 0
    with tempfile.TemporaryDirectory() as home:
        for file, arguments, wanted, words in rows():
            status, output = answer(os.path.abspath(holter), file, arguments, home)
            good = holds(status, output, wanted, words)
            count += 1
            bad += not good
            print("holds" if good else "FAILS", file, "" if good else f"want: {wanted} {words}; got: {status} {output[:160]}", sep="\t")
    print(f"{count - bad} of {count} hold")
    return bad > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) > 1 else cli_case.main())
