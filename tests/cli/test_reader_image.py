#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The image of holter-reader that is sent to nodes. tests/packages/readers runs it on other CPUs and on an old glibc."""

import os
import pathlib
import re
import shutil
import subprocess

import cli_case
from cli_case import BUILD, DEADLINE, SOURCE, Case

IMAGE = pathlib.Path(BUILD, "readers", os.uname().machine)


def call(*argv, **options):
    return subprocess.run(argv, input="", capture_output=True, text=True, timeout=DEADLINE, check=False, **options)


class Image(Case):
    def ask(self, path, query, **options):
        with subprocess.Popen([path, "holter-channel"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, **options) as channel:
            print(f"1\t{query}", file=channel.stdin, flush=True)
            channel.stdout.read(int(channel.stdout.readline()))
            return channel.stdout.read(int(channel.stdout.readline()))

    def test_it_needs_only_glibc_2_17(self):
        if re.search(rb"__(a|ub)san_", IMAGE.read_bytes()):
            self.skipTest("sanitizers need this system's libraries")
        elf = call("readelf", "--wide", "--dynamic", "--dyn-syms", "--version-info", "--sections", IMAGE).stdout
        newer = [name for name, minor in re.findall(r"(\w+)@GLIBC_2\.(\d+)", elf) if int(minor) > 17]
        self.assertEqual(newer, [], "make has named the symbol that src/helpers/old_glibc.c must provide")
        self.assertEqual(set(re.findall(r"NEEDED.*\[(lib.*)\]", elf)) - {"libdl.so.2"}, {"libc.so.6"})
        self.assertNotRegex(elf, r"GLIBC_ABI|\.symtab")

    def test_a_newer_function_does_not_link(self):
        for function, links in ("getpid", True), ("getrandom", False), ("timer_create", False):
            source = self.write("main.c", f"int {function}(void); int main(void) {{ return {function}(); }}")
            done = call(f"{SOURCE}/scripts/link-reader", f"{self.folder.name}/main", "cc", source)
            self.assertEqual((done.returncode == 0, function not in done.stderr), (links, links), done.stderr)

    def test_workers_start_from_a_deleted_file_or_from_memory(self):
        copy = shutil.copy(IMAGE, self.folder.name)
        deleted, memory = os.open(copy, os.O_RDONLY), os.memfd_create("reader")
        os.unlink(copy)
        os.write(memory, IMAGE.read_bytes())
        for fd in deleted, memory:
            self.addCleanup(os.close, fd)
            reply = self.ask(f"/proc/self/fd/{fd}", f"holter-haproxy-ask\t{copy}\tshow stat", pass_fds=[fd])
            self.assertRegex(reply, "^1\t1.*No such file")

    def test_it_runs_nothing_from_its_directory(self):
        os.chmod(self.write("holter-sudo", "#!/bin/sh\nprintf '1\\n0'\n"), 0o755)
        self.assertEqual(self.ask(shutil.copy(IMAGE, self.folder.name), "holter-sudo"), "1\t-")
        self.assertEqual(call(IMAGE, "holter-sudo").returncode, 127)

    def test_an_old_corosync_is_left_to_its_tools(self):
        subprocess.run(["cc", "-shared", "-o", f"{self.folder.name}/libcfg.so.7", self.write("empty.c", "")], check=True)
        done = call(IMAGE, "holter-corosync-watch", env={**os.environ, "LD_LIBRARY_PATH": self.folder.name})
        self.assertEqual((done.returncode, done.stdout), (127, ""))

    def test_an_installed_helper_is_no_other_under_any_name(self):
        for helper, purpose in ("holter-service-ask", "find the services"), ("holter-haproxy-ask", "query HAProxy"):
            for name in "holter-reader", "holter-channel":
                copy = shutil.copy(f"{BUILD}/{helper}", f"{self.folder.name}/{name}")
                self.assertIn(purpose, call(copy, "holter-channel").stderr)


if __name__ == "__main__":
    cli_case.main()
