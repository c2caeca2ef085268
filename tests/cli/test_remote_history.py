#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""History from a jump host, with real sshd, sudo and PAM. Only the node has scheduler inputs, and only root can read them."""

import bz2
import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time

import cli_case
import sshd_case
from cli_case import HOLTER, LONG_TIMEOUT, SOURCE, wait_until
from login_case import ASKS, PAM, PASSWORD, SSH
from test_sent_cluster import TOOL
from tmux_console import Console

STANDBY = 'uname="node2"><instance_attributes id="n2"><nvpair id="n2s" name="standby" value="{}"/></instance_attributes>'
EVENT = "standby of node2"
MOUNTS = """mount -t tmpfs -o mode=755 tmpfs /usr/local; mount -t tmpfs none /usr/libexec/holter; mount --bind /run/dev /dev
for name in crm_mon cibadmin; do install -D /run/node/tool /usr/local/bin/$name; done
mount -t tmpfs -o mode=755 tmpfs /var/lib; mkdir -m 700 /var/lib/pacemaker
mkdir /var/lib/pacemaker/pengine; mount --bind /run/node/pengine /var/lib/pacemaker/pengine"""


class History(sshd_case.SshdCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        subprocess.run(["sh", "-ec", """useradd --no-log-init --home-dir=/ --shell=/bin/sh oper
            mkdir /run/faillock /run/dev; cp -a /dev/null /dev/zero /dev/urandom /dev/tty /run/dev"""], check=True)
        pathlib.Path("/etc/pam.d/sudo").write_text(PAM)

    def setUp(self):
        super().setUp()
        self.need("faillock")
        self.need("tmux")
        subprocess.run(["faillock", "--reset"], check=True)
        self.set_password(PASSWORD)
        shutil.copytree(f"{SOURCE}/tests/fixtures/lab/healthy", "/run/node")
        self.addCleanup(shutil.rmtree, "/run/node")
        pathlib.Path("/run/node/tool").write_text(TOOL)
        self.set_epoch(1)
        os.mkdir("/run/node/pengine")
        for number, (minutes, standby) in enumerate(((60, "off"), (40, "on"), (20, "off"))):
            cib = sshd_case.read("/run/node/cib.xml").replace("<cib ", f'<cib execution-date="{int(time.time()) - 60 * minutes}" ', 1)
            cib = re.sub(r' epoch="\d+"', f' epoch="{number + 1}"', re.sub(' cib-last-written="[^"]*"', "", cib), count=1)
            text = cib.replace('uname="node2">', STANDBY.format(standby), 1)
            pathlib.Path(f"/run/node/pengine/pe-input-{number}.bz2").write_bytes(bz2.compress(text.encode()))
        self.put("/etc/ssh/ssh_config", f"{SSH}IdentityFile /run/key\n")
        self.boot(mounts=MOUNTS)
        self.set_rule("ALL")
        self.runtime = tempfile.mkdtemp(dir="/run")

    def set_password(self, password):
        subprocess.run(["chpasswd", "--crypt-method=SHA256"], input=f"oper:{password}\n", text=True, check=True)

    def set_rule(self, rule):
        self.set_sudoers(f"Defaults !fqdn, timestamp_timeout=0\nroot ALL = (ALL) ALL\noper ALL = (ALL) {rule}\n")

    def set_epoch(self, epoch):
        pathlib.Path("/run/node/new.xml").write_text(f'<cib admin_epoch="0" epoch="{epoch}" num_updates="0"/>\n')
        os.rename("/run/node/new.xml", "/run/node/root.xml")

    def options(self, user):
        return f"--host={user}@one", "--corosync=off", "--haproxy=off", f"--recordings={self.folder.name}/recordings", LONG_TIMEOUT

    def terminal(self, user, *words, asks=False):
        command = ["sh", "-c", 'echo; exec "$@"', "sh", "env", "-u", "SSH_AUTH_SOCK", f"HOME={self.folder.name}", f"XDG_RUNTIME_DIR={self.runtime}",
                   HOLTER, *words, *self.options(user)]
        console = Console(tempfile.mkdtemp(dir=self.folder.name), command, columns=200, lines=100)
        self.addCleanup(console.close)
        if asks:
            wait_until(lambda: re.search(ASKS, console.written().rpartition("\n")[2]), console.written, console)
            console.keys("-l", PASSWORD + "\r")
        return console

    def open_console(self, user, asks=False):
        console = self.terminal(user, asks=asks)
        console.see("3/3 online")
        console.keys("7")
        console.see("history since")
        return console

    def sudo_failures(self):
        return len(re.findall(r"V$", subprocess.check_output(["faillock", "--user", "oper"], text=True), re.MULTILINE))

    def report(self, user, asks=False):
        path = f"{self.folder.name}/{user}.html"
        console = self.terminal(user, "status", "--format=html", f"--output={path}", asks=asks)
        console.ended()
        self.assertEqual(console.written().count("password"), asks, console.written())
        return [line for line in re.sub("<[^>]*>", "", sshd_case.read(path)).splitlines() if re.search(f"{EVENT}|Events since", line)]

    def test_the_report_has_the_events_of_a_root_login(self):
        as_root = self.report("root")
        self.assertRegex("\n".join(as_root), EVENT)
        self.assertEqual(self.report("oper", asks=True), as_root)
        self.assertEqual(self.sudo_failures(), 0)

    def check_console(self, console):
        console.see(EVENT)
        console.keys("-l", "@30min\r")
        console.see("HISTORY")
        console.keys("2")
        console.see(r"node2 .*standby")
        self.assertEqual(self.sudo_failures(), 0)

    def test_events_and_replay_need_no_second_prompt(self):
        self.check_console(self.open_console("oper", asks=True))
        found = subprocess.run(["sh", "-c", f"grep -rlsF -f - {self.folder.name} {self.runtime} /proc/[0-9]*/cmdline /proc/[0-9]*/environ"],
                               input=PASSWORD, capture_output=True, text=True, check=False)
        self.assertEqual(found.stdout, "")

    def test_nor_do_they_if_ssh_accepts_any_key_and_reports_none(self):
        self.put("/etc/ssh/ssh_config", f"{SSH}IdentityFile /run/key\nStrictHostKeyChecking no\nKnownHostsCommand /bin/true\n")
        self.check_console(self.open_console("oper", asks=True))

    def open_with_login_password(self):
        self.put("/etc/ssh/ssh_config", f"{SSH}PubkeyAuthentication no\nKbdInteractiveAuthentication no\n")
        self.set_rule("NOPASSWD: ALL")
        console = self.terminal("oper@two,oper")
        wait_until(lambda: console.cursor_line().endswith("'s password:"), console.written, console)
        console.keys("-l", PASSWORD + "\r")
        console.see("3/3 online")
        console.keys("7")
        console.see("history since")
        return console

    def test_nor_does_a_login_password(self):
        console = self.open_with_login_password()
        # A second process shares only the connection for which the password was typed.
        self.assertEqual(self.log("sshd").count("Accepted password"), 3)
        self.check_console(console)

    def test_one_key_replays_an_event(self):
        console = self.open_console("root")
        console.see(EVENT)
        console.keys("-l", "/standby of node2\r")
        console.see("/standby of node2 ·")
        console.keys("G", "<")
        console.see("HISTORY .* (39|40)m")
        console.keys("2")
        console.see(r"node2 .*standby")

    def test_a_later_login_reads_them(self):
        console = self.terminal("oper")
        for password in "", PASSWORD:
            wait_until(lambda: re.search(ASKS, console.written().rpartition("\n")[2]), console.written, console)
            console.keys("-l", password + "\r")
            console.see("Overview")
            if not password:
                console.keys("7")
                console.see("denied|missing")
                console.keys("r")
        console.see(EVENT)

    def test_they_also_work_without_a_password(self):
        self.set_rule("NOPASSWD: ALL")
        self.check_console(self.open_console("oper"))

    def test_replay_reads_the_nodes(self):
        console = self.terminal("oper", "replay", "--at=30min", asks=True)
        console.see("HISTORY")
        console.keys("2")
        console.see(r"node2 .*standby")
        for ago, is_standby in ("30min", True), ("50min", False):
            text = cli_case.run("replay", f"--at={ago}", *self.options("root")).stdout
            self.assertEqual(("node2" in text, bool(re.search("node2 .*standby", text))), (True, is_standby), text)

    def test_replay_says_why_it_cannot_read_them(self):
        done = cli_case.run("replay", *self.options("oper"))
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "no saved state was found on the nodes: no root access to one.*: sudo needs a password; enter it")

    def test_events_without_a_login_has_one_cause_and_one_fix(self):
        for user, note in (("oper", "no root access to one.*: sudo needs a password; enter it"),
                           ("unknown", "not logged in to one.*: the ssh login was denied; check"),
                           ("nobody", "all data of one: .*This account is currently not available")):
            done = cli_case.run("events", f"--host={user}@one", LONG_TIMEOUT)
            missing = done.stdout.partition("Missing data:")[2].strip().split("\n\n")[0].splitlines()
            self.assertEqual(len(missing), 1, done.stdout + done.stderr)
            self.assertRegex(missing[0], note)

    def test_a_changed_password_is_tried_once(self):
        console = self.open_console("oper", asks=True)
        self.set_password("another one")
        # The console's offer to log in again comes once, and can replace the replay's answer.
        refusal = "no saved state was found|sudo rejected the password; press r"
        answers = []
        for _ in range(3):
            console.keys("-l", "@30min")
            console.see("30min", lost=refusal)
            console.keys("Enter")
            answers.append(console.see(refusal))
        self.assertGreaterEqual(sum("no saved state was found" in line for line in answers), 2, answers)
        self.assertEqual(self.sudo_failures(), 1)

    def test_so_is_a_changed_login_password(self):
        console = self.open_with_login_password()
        self.set_password("another one")
        for _ in range(3):
            console.keys("-l", "@30min\r")
            console.see("HISTORY")
            console.keys("Escape")
            console.see("history since", lost="HISTORY")
        self.assertEqual(self.log("sshd").count("Failed password"), 1)

    def test_what_the_console_has_watched_is_replayed_without_the_nodes(self):
        for path in glob.glob("/run/node/pengine/*"):
            os.unlink(path)
        console = self.terminal("root")
        console.see("3/3 online")
        status = pathlib.Path("/run/node/crm_mon.xml")
        healthy = status.read_text()
        console.keys("2")
        self.change_status(re.sub(r'(<node name="node2"[^>]* standby=)"false"', r'\1"true"', healthy), 2)
        console.see(r"node2 .*standby")
        seen = int(time.time()) + 1
        wait_until(lambda: time.time() > seen + 1)
        self.change_status(healthy, 3)
        console.see(r"node2 +online", lost=r"node2 +standby")
        logins = self.log("sshd").count("Accepted")
        console.keys("-l", time.strftime("@%Y-%m-%dT%H:%M:%SZ\r", time.gmtime(seen)))
        console.see("HISTORY")
        console.keys("2")
        console.see(r"node2 +standby")
        self.assertEqual(self.log("sshd").count("Accepted"), logins)
        (folder,) = {os.path.dirname(path) for path in glob.glob(f"{console.folder}/state/holter/watched/*/*.rec")}
        self.assertEqual(os.stat(folder).st_mode & 0o777, 0o700)
        console.keys("q")
        self.assertEqual(console.ended(), 0)
        self.assertEqual(os.listdir(self.runtime), [])

    def test_a_report_without_a_recording_is_an_estimate_from_the_nodes(self):
        done = cli_case.run("report", *self.options("root"), "--format=json", env={"HOME": self.folder.name})
        self.assertEqual(done.returncode, 0, done.stderr)
        report = json.loads(done.stdout)
        self.assertTrue(report["estimated"])
        (node,) = [thing for thing in report["things"] if thing["name"] == "node2"]
        self.assertAlmostEqual(node["planned_ms"], 20 * 60000, delta=5000)
        for form, output in (("text", "stdout"), ("html", "stdout"), ("csv", "stderr")):
            done = cli_case.run("report", *self.options("root"), f"--format={form}", env={"HOME": self.folder.name})
            self.assertIn("These figures are estimates", getattr(done, output))

    def test_the_next_console_adds_what_was_watched_to_the_events_of_the_nodes(self):
        up = cli_case.CSV.replace("DOWN", "UP")
        table = self.write("stats.csv", up)
        options = self.options("root")
        self.options = lambda user: [word.replace("haproxy=off", f"haproxy=file:{table}") for word in options]
        state = f"XDG_STATE_HOME={self.folder.name}/state"
        command = ["env", "-u", "SSH_AUTH_SOCK", f"HOME={self.folder.name}", state, HOLTER, *self.options("root")]
        first = Console(tempfile.mkdtemp(dir=self.folder.name), command, columns=200, lines=100)
        self.addCleanup(first.close)
        cli_case.wait_for_diagnosis(f"{self.folder.name}/state/holter/watched")
        os.rename(self.write("new.csv", up.replace("UP", "DOWN")), table)
        first.see("app is down")
        wait_until(lambda: "(no server is available)" in cli_case.run("incident", *glob.glob(f"{self.folder.name}/state/holter/watched/*")).stdout)
        first.keys("q")
        self.assertEqual(first.ended(), 0)
        self.write("stats.csv", up)
        second = Console(tempfile.mkdtemp(dir=self.folder.name), command, columns=200, lines=100)
        self.addCleanup(second.close)
        second.see("3/3 online")
        second.keys("7")
        second.see(EVENT)
        second.see("critical .*app .*down")

    def change_status(self, text, epoch):
        pathlib.Path("/run/node/new.xml").write_text(text)
        os.rename("/run/node/new.xml", "/run/node/crm_mon.xml")
        self.set_epoch(epoch)


if __name__ == "__main__":
    sshd_case.main()
