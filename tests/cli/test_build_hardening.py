#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The programs that can run as root are hardened."""

import os
import pathlib
import subprocess
import unittest

from cli_case import BUILD, DEADLINE, main

PROGRAMS = ("holter", "holter-root-act", "holter-root-read", "holter-service-ask", "holter-haproxy-ask", "holter-channel", f"readers/{os.uname().machine}")


class Hardening(unittest.TestCase):
    def test_each_program_is_hardened(self):
        settings = dict(line.partition(" = ")[::2] for line in pathlib.Path(BUILD, "Makefile").read_text().splitlines())
        if settings["SANITIZER_CFLAGS"].strip():
            self.skipTest("the sanitizers take the place of that")
        is_optimized = [flag for flag in ["-O0", *settings["CFLAGS"].split()] if flag.startswith("-O")][-1] != "-O0"
        for program in PROGRAMS:
            with self.subTest(program):
                elf = subprocess.run(["readelf", "--wide", "--segments", "--dynamic", "--dyn-syms", f"{BUILD}/{program}"], capture_output=True,
                                     text=True, timeout=DEADLINE, check=True).stdout
                for mark in "file type is DYN", "GNU_RELRO", "BIND_NOW", "__stack_chk_fail":
                    self.assertIn(mark, elf)
                self.assertRegex(elf, r"GNU_STACK.* RW ")
                self.assertEqual("printf_chk" in elf, is_optimized)


if __name__ == "__main__":
    main()
