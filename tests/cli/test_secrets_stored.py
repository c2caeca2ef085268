#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Secrets stay out of what holter stores: recordings, which it also publishes, and the audit log."""

import ctypes
import glob
import os
import subprocess

import recover_case
from cli_case import SOURCE, holter_argv, main, wait_until
from do_case import Do

ZSTD_MAGIC = b"\x28\xb5\x2f\xfd"


def unpacked(data):
    """The frames of a recording that need no earlier document."""
    zstd = ctypes.CDLL("libzstd.so.1")
    zstd.ZSTD_findFrameCompressedSize.restype = zstd.ZSTD_decompress.restype = ctypes.c_ssize_t
    out = ctypes.create_string_buffer(1 << 20)
    found = b""
    while ZSTD_MAGIC in data:
        data = data[data.index(ZSTD_MAGIC):]
        size = max(zstd.ZSTD_findFrameCompressedSize(data, ctypes.c_size_t(len(data))), 0)
        found += ctypes.string_at(out, max(zstd.ZSTD_decompress(out, ctypes.c_size_t(len(out)), data, ctypes.c_size_t(size)), 0))
        data = data[len(ZSTD_MAGIC):]
    return found


class Recording(Do):
    def recorded(self):
        found = b""
        for path in glob.glob(f"{self.lab}/recordings/*/*.rec"):
            with open(path, "rb") as file:
                found += unpacked(file.read())
        return found

    def test_the_status_is_masked(self):
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "failed-start", "crm_mon.xml"), encoding="utf-8") as file:
            status = file.read().replace('exitreason=""', 'exitreason="mysql -uroot -pTr0ub4dor failed"')
        self.put("status.xml", status.replace("<attribute ", '<attribute name="repl_password" value="Tr0ub4dor"/><attribute ', 1))
        with subprocess.Popen(holter_argv("record", f"--pacemaker=exec:cat {self.lab}/status.xml", "--corosync=off", "--haproxy=off",
                                          f"--recordings={self.lab}/recordings"), env=self.environment, stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_until(lambda: b"</pacemaker-result>" in self.recorded(), process=recorder)
            finally:
                recorder.terminate()
        self.assertIn(b'exitreason="mysql -uroot -p****** failed"', self.recorded())
        self.assertIn(b'name="repl_password" value="******"', self.recorded())
        self.assertNotIn(b"Tr0ub4dor", self.recorded())


class Job(recover_case.Recovery):
    def test_a_password_in_a_stage_reaches_only_the_program(self):
        self.cluster("heartbeat:IPaddr2", recover_case.node("n1", "start"), recover_case.node("n2"), clone=False, ip="10.0.0.9")
        self.put("bin/mysqladmin", '#!/bin/sh\necho "$*" >"$LAB/ran"\n', 0o755)
        self.put("conf", 'job "flush" { stages = {"run on n1: mysqladmin -uroot -pTr0ub4dor flush-logs"} }\n')
        result = self.do("flush", "--yes", f"--config={self.lab}/conf")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.get("ran"), "-uroot -pTr0ub4dor flush-logs\n")
        for text in (result.stdout, self.get("state/holter/audit.log")):
            self.assertIn("mysqladmin -uroot -p****** flush-logs", text)
            self.assertNotIn("Tr0ub4dor", text)


if __name__ == "__main__":
    main()
