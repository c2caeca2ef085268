#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
""":write FILE: what was done, as a script that does the same."""

import os
import subprocess

from cli_case import DEADLINE, main
import do_case

SOCAT = r"""#!/bin/sh
printf '%s\n' "socat $* <$(cat)" >>"$LAB/calls"
"""


def run_script(path, folder, *tools):
    """Runs it where these tools only note that they were called. Returns what they noted."""
    subprocess.run(["sh", "-n", path], check=True)
    os.makedirs(f"{folder}/stand-ins")
    for tool in tools:
        with open(f"{folder}/stand-ins/{tool}", "w", encoding="utf-8") as file:
            file.write(SOCAT if tool == "socat" else do_case.TOOL)
        os.chmod(f"{folder}/stand-ins/{tool}", 0o755)
    with open(f"{folder}/calls", "w", encoding="utf-8"):
        pass
    environment = {"PATH": f"{folder}/stand-ins:/usr/bin:/bin", "LAB": folder, "HOME": "/nonexistent"}
    subprocess.run([path], env=environment, check=True, timeout=DEADLINE)
    with open(f"{folder}/calls", encoding="utf-8") as file:
        return file.read().splitlines()


class Done(do_case.Screen):
    """In the console of a cluster."""

    NAME = "n1;touch $LAB/pwned '`id`"

    def setUp(self):
        super().setUp()
        for tool in ("crm_mon", "cibadmin"):
            script = self.get(f"bin/{tool}")
            name = self.NAME.replace("$", "\\$").replace("`", "\\`")
            for mark in ('name="n1" id="1"', 'uname="n1"'):
                script = script.replace(mark, mark.replace("n1", name), 1)
            self.put(f"bin/{tool}", script, 0o755)

    def test_the_script_does_the_same(self):
        path = f"{self.lab}/what was done.sh"
        terminal = self.open()
        self.press(terminal, f":write {path}\r".encode(), b"no actions to save yet")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b"a", b"standby", b"evacuate")
        self.press(terminal, b"s", b"vip moves from n1 to n2", b"Type the name")
        self.press(terminal, self.NAME.encode() + b"\t\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b":server-drain app/n1\r", b"OUTAGE", b"Type the name")
        self.press(terminal, b"n1\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b":write\r", b"missing file name")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b":write /no/such/file\r", b"cannot write /no/such/file: No such file or directory")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b":write! /dev/null\r", b"/dev/null: it is not a regular file")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, f":write {path}\r".encode(), b"saved as")
        self.put("what was done.sh", "mine", 0o755)
        self.press(terminal, f":write {path}\r".encode(), b"exists; write! ")
        self.assertEqual(self.get("what was done.sh"), "mine")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, f":write! {path}\r".encode(), b"saved as")
        self.assertEqual(terminal.quit(), 0)
        acts = self.acts()
        self.assertEqual(acts, [f"crm_attribute\t--node={self.NAME}\t--name=standby\t--update=on\t--lifetime=forever"])
        self.assertEqual(run_script(path, self.lab, "crm_attribute", "socat"),
                         [*acts, f"socat stdio UNIX-CONNECT:{self.lab}/haproxy.sock <{self.balancer.lines[0]}"])
        self.assertFalse(os.path.exists(f"{self.lab}/pwned"))
        self.assertEqual([name for name in os.listdir(self.lab) if name.startswith("what")], ["what was done.sh"])


class Rehearsed(do_case.Rehearsing):
    def test_what_was_rehearsed_is_saved(self):
        path = f"{self.folder}/change.sh"
        terminal = self.open(self.CIB)
        self.standby(terminal)
        self.press(terminal, b":restart mail\r", b"Type the name")
        self.press(terminal, b"mail\t\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        terminal.press(b":wri", b"Save this session's actions as a script")
        terminal.type(b"\x15")
        self.press(terminal, f"write {path}\r".encode(), b"saved as")
        self.assertEqual(terminal.quit(), 0)
        with open(path, encoding="utf-8") as file:
            script = file.read()
        printed = terminal.seen.decode().split("The rehearsed actions, as commands for the real cluster:", 1)[1].replace("\r", "")
        self.assertEqual(printed.strip(), script.split("set -e\n", 1)[1].strip())
        self.assertEqual(os.stat(path).st_mode & 0o777, 0o700)
        called = run_script(path, self.folder, "crm_attribute", "crm_resource")
        self.assertEqual(called[0], "crm_attribute\t--node=node1\t--name=standby\t--update=on\t--lifetime=forever")
        self.assertIn("--parameter-value=Stopped", called[1])
        self.assertEqual(called[2], "crm_resource\t--wait")
        self.assertEqual(len(called), 4, called)


if __name__ == "__main__":
    main()
