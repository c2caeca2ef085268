#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter-channel and its workers, by their protocol. test_hardened.py has them behind a real sshd and sudo."""

import os
import random
import socket
import subprocess

import cli_case
from cli_case import BUILD, DEADLINE, Case


class Channel(Case):
    def setUp(self):
        super().setUp()
        self.channel = subprocess.Popen([f"{BUILD}/holter-channel"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(self.channel.communicate, timeout=DEADLINE)
        self.assertEqual(self.frame(), b"")
        self.path = f"{self.folder.name}/stats"
        self.stat = "holter-haproxy-ask", self.path, "show stat"

    def frame(self):
        return self.channel.stdout.read(int(self.channel.stdout.readline()))

    def send(self, *words):
        self.channel.stdin.write("\t".join(map(str, words)).encode() + b"\n")
        self.channel.stdin.flush()

    def ask(self, *words):
        self.send(*words)
        return self.frame()

    def listen(self):
        self.server = socket.socket(socket.AF_UNIX)
        self.addCleanup(self.server.close)
        self.server.settimeout(60)
        self.server.bind(self.path)
        self.server.listen()

    def respond(self, response):
        """Returns the client's process ID and user."""
        with self.server.accept()[0] as client:
            self.assertEqual(client.recv(100), b"show stat\n")
            client.sendall(response)
            return client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)

    def test_one_worker_passes_on_any_response(self):
        self.listen()
        draw, clients = random.Random(84), set()
        for size in 0, 1, 65535, 65536, 65537, *(draw.randrange(300000) for _ in range(10)):
            response, received = bytes(draw.choices(b"07\t\n\0+-\xff", k=size)), b""
            self.send(7, *self.stat)
            clients.add(self.respond(response))
            while (frame := self.frame()).startswith(b"7\t+"):
                received += frame[3:]
            self.assertEqual((frame[:3], received + frame[3:]), (b"7\t0", response))
        self.assertEqual(len(clients), 1)

    def test_an_error_is_that_of_a_single_query(self):
        single = subprocess.run([f"{BUILD}/holter-haproxy-ask", *self.stat[1:]], capture_output=True, check=False)
        self.assertIn(b"No such file", single.stderr)
        self.assertEqual(self.ask(1, *self.stat), b"1\t1" + single.stderr)

    def test_a_hung_daemon_delays_no_other_query(self):
        self.listen()
        self.send(1, *self.stat)
        self.assertEqual(self.ask(2, *self.stat), b"2\t-")
        self.assertEqual(self.ask(3, "holter-haproxy-ask", f"{self.path}-absent", "show stat")[:3], b"3\t1")
        self.respond(b"late")
        self.assertEqual(self.frame(), b"1\t0late")

    def test_what_no_worker_answers_is_declined(self):
        for line in "", "1", "x\tholter-channel", "-1\tholter-channel":
            self.send(line)
        for query in ["true"], ["holter-absent"], ["holter-channel", "newer"], ["holter-channel", "mounts", self.path], [""]:
            for _ in range(2):
                self.assertEqual(self.ask(5, *query), b"5\t-", query)

    def test_a_mount_is_measured_like_stat_does(self):
        os.symlink("/proc", self.path)
        worker = subprocess.run([f"{BUILD}/holter-channel", "--repeat", "mounts", self.path, "/dev"], input="", capture_output=True, text=True, check=True)
        lines = worker.stdout.splitlines()[1:]
        if lines == ["-"] and subprocess.run("grep -qvx 0 /sys/fs/ext4/*/last_error_time", shell=True, check=False).returncode == 0:
            self.skipTest("an ext4 of this host has had an error")
        numbers = subprocess.check_output(["stat", "--file-system", "--format=%S,%b,%f,%a,%c,%d", "/dev"], text=True).strip()
        self.assertEqual((lines[0], lines[3].rpartition(",")[0], lines[-1]), ("0path 0 /proc", f"size 1 {numbers}", "end"))
        self.assertIn(" - proc ", worker.stdout)


if __name__ == "__main__":
    cli_case.main()
