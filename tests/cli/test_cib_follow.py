#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The sent reader's holter-cib-watch, which follows the CIB with cibadmin and crm_mon. Here, each cibadmin waits for the test to respond."""

import contextlib
import os
import select
import socket
import subprocess
import sys

import cli_case
from cli_case import DEADLINE, wait_until

READER = os.path.join(os.path.dirname(cli_case.HOLTER), "readers", os.uname().machine)
TOOL = f"""#!{sys.executable} -IS
import _socket, os, sys
test = _socket.socket(_socket.AF_UNIX)
test.connect(sys.argv[0] + ".socket")
while text := test.recv(4096):
    if text == b"fail":
        sys.exit(102)
    if text.endswith(b"grow"):
        cib = b"x" * (130 << 20)
    os.write(1, text)
"""


def root(epoch, updates):
    return f'<cib admin_epoch="0" epoch="{epoch}" num_updates="{updates}"/>\n'


class Follow(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.stack = contextlib.ExitStack()
        self.addCleanup(self.stack.close)
        self.tools = {}
        for name in "cibadmin", "crm_mon":
            path = self.write(name, TOOL)
            os.chmod(path, 0o755)
            self.tools[name] = self.keep(socket.create_server(f"{path}.socket", family=socket.AF_UNIX))

    def keep(self, connection):
        connection.settimeout(DEADLINE)
        return self.stack.enter_context(connection)

    def start(self, *words):
        ours, theirs = socket.socketpair()
        with theirs:
            self.process = self.stack.enter_context(subprocess.Popen([READER, "holter-cib-watch", *words], stdin=subprocess.PIPE, stdout=theirs,
                                                                     bufsize=0, env={"PATH": self.folder.name}))
        self.stack.callback(self.process.kill)
        self.output = self.stack.enter_context(self.keep(ours).makefile())

    def frame(self):
        return self.output.read(int(self.output.readline()))

    def next_run(self, tool):
        return self.keep(self.tools[tool].accept()[0])

    def respond(self, text):
        """Returns the frame that follows the next query."""
        with self.next_run("cibadmin") as cibadmin:
            cibadmin.sendall(text.encode())
        return self.frame()

    def watch(self):
        """Returns crm_mon, which has drawn its first screen."""
        self.start()
        self.assertEqual([self.frame(), self.respond(root(1, 0))], ["holter-cib 1", "watching"])
        monitor = self.next_run("crm_mon")
        monitor.sendall(b"screen")
        return monitor

    def assert_ends(self, tool):
        with contextlib.suppress(ConnectionResetError):
            self.assertEqual(tool.recv(1), b"")

    def test_changes_of_the_configuration_and_the_status_need_no_redraw(self):
        self.watch()
        self.assertEqual([self.respond(root(*version)) for version in ((2, 0), (2, 0), (2, 1))], ["changed", "", "changed"])

    def test_it_polls_if_crm_mon_has_no_console(self):
        self.watch().close()
        self.assertEqual([self.respond(root(1, 1)), self.respond(root(1, 1))], ["changed", ""])

    def test_a_restart_is_reported_even_with_the_same_version(self):
        monitor = self.watch()
        self.assertEqual(self.respond("fail"), "lost cibadmin cannot query the CIB")
        self.assert_ends(monitor)
        self.assertEqual(self.respond(root(1, 0)), "watching")
        self.next_run("crm_mon")

    def test_a_large_cluster_is_followed_without_crm_mon(self):
        def has_ended():
            # On a busy host, growing takes longer than one query may.
            self.assertEqual(self.respond(root(1, 0)), "")
            return select.select([monitor], [], [], 0)[0]

        monitor = self.watch()
        self.assertFalse(has_ended() or has_ended())
        monitor.sendall(b"grow")
        wait_until(has_ended, "the end of crm_mon", self.process)
        self.assert_ends(monitor)
        self.assertEqual([self.respond(root(1, 1)), self.respond(root(1, 2))], ["changed", "changed"])

    def end_during_a_hung_query(self, end):
        monitor, cibadmin = self.watch(), self.next_run("cibadmin")
        monitor.sendall(b"screen")
        end()
        self.assertEqual(self.output.read(), "")
        self.assert_ends(monitor)
        self.assert_ends(cibadmin)

    def test_a_hung_pacemaker_gets_no_heartbeat_and_does_not_delay_the_end(self):
        self.end_during_a_hung_query(lambda: self.process.stdin.close())

    def test_sigkill_leaves_no_process(self):
        self.end_during_a_hung_query(lambda: self.process.kill())

    def test_the_worker_queries_each_time_and_declines_after_a_failure(self):
        self.start("--repeat")
        for response, reply in (root(1, 0), f"0{root(1, 0)}"), ("fail", "-"), (root(2, 0), f"0{root(2, 0)}"):
            self.assertEqual(self.respond(response), reply)
            self.process.stdin.write(b"\n")


if __name__ == "__main__":
    cli_case.main()
