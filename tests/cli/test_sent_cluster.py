#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A Pacemaker node without the node package, behind a real sshd and sudo. Its tools print fixtures, and only for root. Needs root."""

import json
import os
import pathlib
import shutil

import cli_case
import sshd_case
from cli_case import LONG_TIMEOUT, SOURCE, wait_until

TOOL = """#!/bin/sh
[ "$(id -u)" = 0 ] || { echo 'Could not connect: Permission denied' >&2; exit 4; }
echo "${0##*/} $*" >>/run/node/calls
case "${0##*/} $*" in
'crm_mon --interval=1') ;;
crm_mon*) cat /run/node/crm_mon.xml ;;
cibadmin*--no-children) cat /run/node/root.xml ;;
cibadmin*) cat /run/node/cib.xml ;;
esac
"""


class Node(sshd_case.SshdCase):
    def setUp(self):
        super().setUp()
        shutil.rmtree("/usr/libexec/holter", ignore_errors=True)
        shutil.copytree(f"{SOURCE}/tests/fixtures/lab/healthy", "/run/node")
        self.addCleanup(shutil.rmtree, "/run/node")
        # SBD makes holter run the node tools.
        cib = pathlib.Path("/run/node/cib.xml")
        cib.write_text(cib.read_text().replace('name="have-watchdog" value="false"', 'name="have-watchdog" value="true"'))
        self.set_epoch(1)
        tool = self.write("tool", TOOL)
        self.boot(mounts="mount -t tmpfs -o mode=755 tmpfs /usr/local; for name in crm_mon cibadmin corosync-qdevice-tool; do "
                         f"install -D {tool} /usr/local/bin/$name; done")
        self.set_sudoers("Defaults loglinelen=0\nmember ALL = NOPASSWD: ALL\n")

    def options(self, user):
        return f"--host={user}@localhost", "--corosync=off", LONG_TIMEOUT

    def set_epoch(self, epoch):
        pathlib.Path("/run/node/new.xml").write_text(f'<cib admin_epoch="0" epoch="{epoch}" num_updates="0"/>\n')
        os.rename("/run/node/new.xml", "/run/node/root.xml")

    def calls(self, text):
        return sshd_case.read("/run/node/calls").count(text)

    def await_calls(self, text, count):
        wait_until(lambda: self.calls(text) >= count, lambda: self.log("holter")[-3000:], self.holter)

    def assert_sudo_ran_only_the_reader(self):
        self.assertEqual([line for line in self.log("sudo").splitlines() if "holter-session" not in line and "COMMAND=list" not in line], [])

    def test_a_snapshot_needs_one_sudo(self):
        cluster = json.loads(cli_case.run("snapshot", "--format=json", *self.options("member")).stdout)["clusters"][0]
        self.assertEqual([source["state"] for source in cluster["sources"] if source["name"] == "pacemaker"], ["ok"])
        self.assertEqual(self.calls("corosync-qdevice-tool"), 1)
        self.assert_sudo_ran_only_the_reader()

    def test_logs_are_read_without_further_sudo(self):
        cli_case.run("events", *self.options("member"))
        self.assertGreater(self.calls("cibadmin --query\n"), 0)
        self.assert_sudo_ran_only_the_reader()

    def test_the_cib_is_followed_without_further_sudo(self):
        self.record()
        self.await_calls("crm_mon --interval", 1)
        self.await_polls("channel", 5)
        before = self.calls("crm_mon --one-shot")
        self.set_epoch(2)
        self.await_calls("crm_mon --one-shot", before + 1)
        self.assert_sudo_ran_only_the_reader()


if __name__ == "__main__":
    sshd_case.main()
