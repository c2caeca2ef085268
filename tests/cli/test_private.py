#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What is private stays so: other users of holter serve get no recording and no log line, and a replaced file keeps its access."""

import base64
import contextlib
import http.client
import json
import os
import pathlib
import re
import socket
import struct
import subprocess
import unittest

import cli_case
from cli_case import DEADLINE, STATUS, holter_argv, wait_until
from test_evidence import Logs, records
from test_follow import Followed

NOBODY = 65534
ACL = "system.posix_acl_access"
needs_root = unittest.skipUnless(os.geteuid() == 0, "needs a second user")


def as_user(uid):
    return ["setpriv", f"--reuid={uid}", f"--regid={uid}", "--clear-groups"]


def fetch(uid, port, path, headers=None, host="127.0.0.1"):
    """The status and text that a user gets. A socket belongs to its creator."""
    with contextlib.closing(http.client.HTTPConnection(host, port, timeout=DEADLINE)) as connection:
        os.seteuid(uid)
        try:
            connection.connect()
        finally:
            os.seteuid(0)
        connection.request("GET", path, headers=headers or {})
        answer = connection.getresponse()
        return answer.status, answer.read().decode(errors="replace")


def start(test, *argv, env=None):
    """Returns the port of a holter serve."""
    process = subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env=env)
    test.addCleanup(process.communicate)
    test.addCleanup(process.terminate)
    return int(re.search(r":(\d+)/", process.stdout.readline())[1])


@needs_root
class Recordings(Followed):
    PATHS = "/recording/local?since=0", "/?incident=2026-01-01T00:00:00Z"

    def test_another_user_is_refused_and_told_what_to_do(self):
        cli_case.need_open_tree(self)
        self.record()
        address = self.hand_out()
        self.assertEqual([fetch(NOBODY, self.port, path)[0] for path in (*self.PATHS, "/recording/?since=0", "/metrics")], [403, 403, 403, 200])
        self.assertIn("holter-recording", fetch(0, self.port, self.PATHS[0])[1])
        follower = subprocess.run([*as_user(NOBODY), *holter_argv("status", f"--follow=http://{address}/local")], capture_output=True, text=True,
                                  env={"PATH": os.environ["PATH"], "HOME": "/nonexistent"}, timeout=DEADLINE, check=False)
        self.assertIn("set login-file for holter serve, and follow-login-file here", " ".join((follower.stdout + follower.stderr).split()))

    def test_a_login_lets_another_user_in(self):
        self.record()
        os.chmod(login := self.write("login", "anna:sesame\n"), 0o600)
        self.hand_out(f"--login-file={login}")
        headers = {"Authorization": "Basic " + base64.b64encode(b"anna:sesame").decode()}
        self.assertIn("holter-recording", fetch(NOBODY, self.port, self.PATHS[0], headers)[1])

    def test_the_service_trusts_its_own_user_and_root(self):
        cli_case.need_open_tree(self)
        hosts = ["127.0.0.1"]
        with contextlib.suppress(OSError), socket.create_server(("::1", 0), family=socket.AF_INET6):
            hosts.append("::1")
        for host in hosts:
            listen = f"--listen={f'[{host}]' if ':' in host else host}:0"
            port = start(self, *as_user(NOBODY), *holter_argv("serve", listen, "--pacemaker=off", "--corosync=off", "--haproxy=off"),
                         env={"PATH": os.environ["PATH"], "HOME": "/nonexistent"})
            self.assertEqual([fetch(uid, port, "/recording/none", host=host)[0] for uid in (NOBODY, 0, NOBODY - 1)], [404, 404, 403])


class LogLines(Logs):
    def test_only_the_own_user_gets_a_daemons_log(self):
        self.serve("web")
        self.log("n2", records("ERROR Too many open files for customer jdoe1970", [0, 0, 0]))
        self.fail_n2("web", "stop web")
        port = start(self, *holter_argv("serve", "--listen=127.0.0.1:0", *self.sources), env=self.environment)
        wait_until(lambda: all("jdoe1970" in fetch(0, port, path)[1] for path in ("/snapshot.json", "/")))
        pages = {path: fetch(NOBODY, port, path) for path in ("/", "/cluster/local", "/snapshot.json", "/events.json", "/metrics")}
        self.assertEqual([path for path, (status, text) in pages.items() if status != 200 or "jdoe1970" in text], [])
        self.assertIn("too many open files", pages["/"][1])
        self.assertIn("web/n2", [problem["subject"] for problem in json.loads(pages["/snapshot.json"][1])["clusters"][0]["problems"]])


def acl_with_reader(uid):
    """As the kernel stores user::rw-,user:UID:r--,group::---,mask::r--,other::---."""
    entries = (0x01, 6, -1), (0x02, 4, uid), (0x04, 0, -1), (0x10, 4, -1), (0x20, 0, -1)
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)


class Replaced(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.status = self.write("status.xml", STATUS)
        self.path = pathlib.Path(self.folder.name, "report")

    def create(self, mode, uid=-1, gid=-1):
        self.path.write_text("old")
        os.chown(self.path, uid, gid)
        self.path.chmod(mode)

    def replace(self, *user, path=None):
        """Returns the new file's mode, owner and group."""
        subprocess.run([*user, *holter_argv("snapshot", f"--pacemaker=file:{self.status}", "--corosync=off", "--haproxy=off", f"--output={path or self.path}")],
                       env={"PATH": os.environ["PATH"], "HOME": "/nonexistent"}, timeout=DEADLINE, check=True)
        self.assertIn("vip", self.path.read_text())
        found = self.path.stat()
        return found.st_mode & 0o7777, found.st_uid, found.st_gid

    def set_acl(self, path, name):
        try:
            os.setxattr(path, name, acl_with_reader(os.geteuid()))
        except OSError:
            self.skipTest("no ACLs")

    def test_a_new_file_follows_the_umask_and_an_old_one_keeps_its_mode(self):
        self.assertEqual(self.replace()[0], 0o644)
        (link := self.path.with_name("link")).symlink_to(self.path)
        for mode, path in (0o600, self.path), (0o664, self.path), (0o640, link):
            self.create(mode)
            self.assertEqual(self.replace(path=path)[0], mode)

    def test_a_file_for_node_exporter_quotes_nothing(self):
        failure = '<failure op_key="vip_start_0" node="n1" exitcode="1" exitreason="jdoe1970" call="5" task="start" status="complete"/>'
        status = STATUS.replace('failed="false"', 'failed="true"').replace("<status ", f"<failures>{failure}</failures><status ")
        words = "snapshot", f"--pacemaker=file:{self.write('status.xml', status)}", "--corosync=off", "--haproxy=off", "--format=prometheus"
        cli_case.run(*words, f"--output={self.path}")
        texts = ["".join(re.findall("^holter_problem_text.*", metrics, re.M)) for metrics in (cli_case.run(*words).stdout, self.path.read_text())]
        self.assertEqual([("vip" in text, "jdoe1970" in text) for text in texts], [(True, True), (True, False)])

    def test_it_keeps_its_acl(self):
        self.create(0o600)
        self.set_acl(self.path, ACL)
        self.replace()
        self.assertEqual(os.getxattr(self.path, ACL), acl_with_reader(os.geteuid()))

    def test_it_gains_no_acl_from_its_directory(self):
        self.create(0o640)
        self.set_acl(self.folder.name, "system.posix_acl_default")
        self.assertEqual(self.replace()[0], 0o640)
        self.assertNotIn(ACL, os.listxattr(self.path))

    @needs_root
    def test_it_keeps_its_owner_unless_anyone_could_have_put_it_there(self):
        self.create(0o660, NOBODY, 4)
        self.assertEqual(self.replace(), (0o660, NOBODY, 4))
        os.chmod(self.folder.name, 0o1777)
        self.assertEqual(self.replace(), (0o640, 0, 0))

    @needs_root
    def test_another_group_gets_only_what_everyone_had(self):
        cli_case.need_open_tree(self)
        os.chown(self.folder.name, NOBODY, NOBODY)
        for before, after in (0o640, 0o600), (0o664, 0o644):
            self.create(before, NOBODY, 4)
            self.assertEqual(self.replace(*as_user(NOBODY)), (after, NOBODY, NOBODY))


if __name__ == "__main__":
    cli_case.main()
