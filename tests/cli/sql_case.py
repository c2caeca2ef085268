# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A node reader beside real SQL servers, in namespaces that end with the test."""

import os
import re
import shlex
import threading

import reader_case
from cli_case import wait_until

NEWER = os.environ.get("HOLTER_DATABASES")  # see scripts/ensure-databases
OWN_HOME = "unshare --mount sh -c 'mount -t tmpfs -o mode=700 none /root; exec \"$@\"' -"
SECRET = "Tr0ub4dor"


class Stores(reader_case.Case):
    def follow(self, *words, **environment):
        """Starts a reader, and collects its documents."""
        reader = self.start_reader(*words, **environment)
        documents = self.documents = [""]

        def collect():
            while size := reader.stdout.readline():
                if document := reader.stdout.read(int(size)):
                    documents.append(document.decode().replace("\t", " "))

        def stop():
            reader.stdin.close()
            thread.join()
            reader.stdout.close()
            reader.wait()
            self.assertNotIn(SECRET, "".join(documents))

        thread = threading.Thread(target=collect)
        thread.start()
        self.addCleanup(stop)
        self.stop_reader = stop

    def report(self, port):
        """The lines about a server, joined by semicolons, without their empty last fields."""
        found = re.search(rf"^store \S+ \S+ {port} (.*\n(?:(?:upstream|lag-|condition|follower).*\n)*)", self.documents[-1], re.M)
        return "; ".join(re.sub(r"^condition |( [-0]?)+$", "", line) for line in found[1].splitlines()) if found else ""

    def expect(self, port, pattern):
        wait_until(lambda: re.fullmatch(pattern, self.report(port)), lambda: f"{pattern!r} in {self.documents[-1]}")

    def spawn(self, script):
        """Returns the ID of its process group."""
        return int(self.sh(f"setsid sh -c {shlex.quote(script)} >/dev/null 2>&1 & echo $!"))

    def sql(self, port, query):
        return self.sh(f"printf %s {shlex.quote(query)} | {self.client(port)}").strip()

    def hold(self, port, query):
        """A session that stays open after its query."""
        return self.spawn(f"(echo {shlex.quote(query + ';')}; sleep infinity) | {self.client(port)}")

    def fill(self, client, count):
        """Each client tries until it has a connection."""
        return self.spawn(f"mkfifo /mnt/idle; for n in $(seq {count}); do until {client} <>/mnt/idle; do sleep 0.5; done & done; wait")

    def end(self, group):
        self.sh(f"kill -TERM -{group}")

    def option_file(self, *lines):
        """Writes /root/.my.cnf for the server on port 3306, which must have its OWN_HOME."""
        self.sh(f"cd /proc/$(cat /mnt/3306/pid)/root/root; printf '%s\\n' '[client]' {shlex.join(lines)} >new; mv new .my.cnf")

    def check(self, port, pattern, *words, **environment):
        """Runs a reader only until it reports this."""
        self.follow(*words, **environment)
        self.expect(port, pattern)
        self.stop_reader()

    def log(self, port):
        return self.sh(f"cat /mnt/{port}/log")
