#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A load balancer with the node package, behind a real sshd and sudo, in private namespaces. Needs root."""

import json
import os
import pathlib
import shutil
import signal
import subprocess

import cli_case
import overlap
import sshd_case
from cli_case import BUILD, DEADLINE, HOLTER, LONG_TIMEOUT, holter_argv, wait_until
from sshd_case import HAPROXY, SOCKET, SUDOERS, read

AS_MEMBER = "setpriv", "--reuid=member", "--regid=member", "--init-groups"
LOCK = *AS_MEMBER, "/usr/libexec/holter/holter-haproxy-ask", "--lock"


class Host(sshd_case.SshdCase):
    def doctor(self):
        document = json.loads(cli_case.run("doctor", "--format=json", *self.options("member")).stdout)
        return {check["check"]: check for check in document["hosts"][0]["checks"]}

    def assert_doctor_raises_the_limit(self):
        checks = self.doctor()
        self.assertEqual([checks["ssh-sessions"][key] for key in ("works", "fix_place", "fix")], [False, "sshd_config", ["MaxSessions 10"]])
        self.assertNotIn("login", checks)

    def helpers(self, pattern):
        return list(map(int, subprocess.run(["pgrep", "--full", f"^(/usr/libexec/holter/)?{pattern}"], capture_output=True, check=False).stdout.split()))

    def children_of_channel(self, pattern):
        channels = self.helpers("holter-channel")
        return [pid for pid in self.helpers(pattern) if any(f"PPid:\t{parent}\n" in read(f"/proc/{pid}/status") for parent in channels)]

    def assert_only_haproxy_has_its_name(self):
        wait_until(lambda: subprocess.check_output(["pgrep", "--full", "haproxy"]).split() == [b"%d" % self.haproxy.pid],
                   lambda: subprocess.getoutput("ps -efww"), self.holter, pause=0.1)
        self.assertTrue(self.helpers("holter-service-ask"))

    def test_no_sudo_rule_leaves_haproxys_name_in_the_process_list(self):
        self.boot()
        helpers = "/usr/libexec/holter/holter-haproxy-ask, /usr/libexec/holter/holter-service-ask"
        for rights, transport in ("HOLTER_READ", "channel"), ("ALL", "channel"), (helpers, "command"):
            with self.subTest(rights):
                self.set_sudoers(SUDOERS.replace("%haclient ALL", "# ") + f"member ALL = NOPASSWD: {rights}\n")
                self.record()
                wait_until(lambda: self.helpers("holter-channel"), process=self.holter, pause=0.1)
                self.await_polls(transport, 3)
                self.assert_only_haproxy_has_its_name()
                self.holter.terminate()
                self.holter.wait()
                wait_until(lambda: not self.helpers("holter-"))

    def run_with_full_sudo(self, *words, defaults=""):
        """Only root sees HAProxy's files, so holter knows that sudo allows everything. ssh logs its command lines."""
        self.boot()
        self.close_directories()
        os.chmod(self.write("ssh", f'#!/bin/sh\necho "$*" >>{self.folder.name}/ssh.log\nexec /usr/bin/ssh "$@"\n'), 0o755)
        self.set_sudoers(f"Defaults loglinelen=0{defaults}\nmember ALL = NOPASSWD: ALL\n")
        done = subprocess.run([HOLTER, *words, *self.options("member")], capture_output=True, text=True, timeout=DEADLINE,
                              env={"PATH": f"{self.folder.name}:{os.environ['PATH']}", "HOME": self.folder.name}, check=False)
        return done.stdout

    def assert_reads_haproxy(self, defaults=""):
        sources = json.loads(self.run_with_full_sudo("snapshot", "--format=json", defaults=defaults))["clusters"][0]["sources"]
        self.assertEqual({source["name"]: source["state"] for source in sources}["haproxy:localhost"], "ok")

    def test_single_queries_through_full_sudo_do_not_show_haproxys_name(self):
        self.assert_reads_haproxy()
        for log in "ssh", "sudo":
            self.assertIn('er-ha""pr""ox""y-as""k', self.log(log))
            self.assertEqual([line for line in self.log(log).splitlines() if "haproxy" in line], [])

    def test_full_sudo_logs_an_action_in_plain_words(self):
        self.run_with_full_sudo("do", "server-weight", "web/one", "7", "--yes")
        self.assertRegex(self.log("sudo"), f"COMMAND=/usr/libexec/holter/holter-haproxy-ask {SOCKET} '?set server web/one weight 7")

    def test_an_earlier_package_works_and_its_hazard_is_named(self):
        self.boot()
        self.assertNotIn("node-package", self.doctor())
        self.assertNotIn("upgrade", cli_case.run("check", *self.options("member")).stdout)
        helper = "/usr/libexec/holter/holter-service-ask"
        os.rename(helper, f"{helper}.new")
        self.addCleanup(os.rename, f"{helper}.new", helper)
        pathlib.Path(helper).write_text(f'#!/bin/sh\n{helper}.new "$@" | sed -u s/^neutral-names/unknown-field/\n')
        os.chmod(helper, 0o755)
        check = cli_case.run("check", *self.options("member"))
        self.assertEqual(check.returncode, 0, check.stdout)
        self.assertIn("upgrade the node package on localhost", check.stdout)
        self.assertIn("pgrep haproxy", self.doctor()["node-package"]["reason"])

    def ask_as_member(self, rules):
        """Returns the number of calls that sudo has refused, and the last line of its log."""
        self.set_sudoers(f"Defaults loglinelen=0\nmember ALL = NOPASSWD: /bin/date\nmember ALL = {rules}\n")
        self.write("sudo.log", "")
        subprocess.run([*AS_MEMBER, "/usr/libexec/holter/holter-service-ask", "127.0.0.1:80 down=yes"],
                       capture_output=True, timeout=DEADLINE, check=True)
        calls = [line for line in self.log("sudo").splitlines() if "COMMAND=list" not in line]
        return sum("password is required" in line for line in calls), "".join(calls[-1:])

    def test_a_rule_with_a_password_is_not_tried(self):
        helper = "/usr/libexec/holter/holter-service-ask"
        for rules in "ALL", f"{helper}, /bin/sh":
            self.assertEqual(self.ask_as_member(rules)[0], 0, self.log("sudo"))
        refusals, last = self.ask_as_member(f"ALL, NOPASSWD: {helper} 127*")
        self.assertEqual(refusals, 1, self.log("sudo"))
        self.assertNotIn("password", last)

    def local_argv(self, *words):
        """holter on the node, without root."""
        shutil.copy(HOLTER, "/usr/libexec/holter/holter")
        subprocess.run(["install", "-d", "--owner=member", "/run/member"], check=True)
        return [*AS_MEMBER, "env", "-i", "PATH=/usr/bin", "HOME=/run/member", "/usr/libexec/holter/holter", *words,
                "--pacemaker=off", "--corosync=off", LONG_TIMEOUT]

    def test_a_role_finds_the_socket_in_closed_directories(self):
        def sources():
            local = subprocess.run(self.local_argv("snapshot", "--format=json"), capture_output=True, timeout=DEADLINE, check=False).stdout
            remote = cli_case.run("snapshot", "--format=json", *self.options("member")).stdout
            clusters = [json.loads(text)["clusters"][0] for text in (local, remote)]
            return [[(source["name"], source["state"]) for source in cluster["sources"] if "haproxy" in source["name"]] +
                    [problem["code"] for problem in cluster["problems"] if problem["severity"] == "critical"] for cluster in clusters]

        self.boot()
        self.set_sudoers("ALL ALL = (ALL) ALL\n" + SUDOERS)
        running = sources()
        self.assertEqual([found[0][1] for found in running], ["ok", "ok"])
        self.haproxy.kill()
        self.haproxy.wait()
        stopped = sources()
        self.close_directories()
        self.assertEqual(sources(), stopped)
        os.unlink(SOCKET)
        self.assertIn(b"No such file", subprocess.run(self.local_argv("check"), capture_output=True, timeout=DEADLINE, check=False).stdout)
        self.start_haproxy()
        self.assertEqual(sources(), running)
        self.assertNotIn("password is required", self.log("sudo"))
        self.set_sudoers("")
        self.assertIn(b"permission denied", subprocess.run(self.local_argv("check"), capture_output=True, timeout=DEADLINE, check=False).stdout)

    def test_a_role_reads_a_closed_file_while_haproxy_is_stopped(self):
        self.close_directories()
        self.set_sudoers(SUDOERS + "member ALL = NOPASSWD: HOLTER_READ\n")
        report = subprocess.check_output([*AS_MEMBER, "/usr/libexec/holter/holter-service-ask", "network", f"socket={SOCKET}"],
                                         stdin=subprocess.DEVNULL, timeout=DEADLINE)
        self.assertIn(b"stopped\t/etc/haproxy/haproxy.cfg", report)

    def test_only_the_role_for_actions_locks_and_only_haproxys_directory(self):
        def lock(socket):
            return subprocess.run([*LOCK, socket], input=b"", capture_output=True, check=False).returncode

        self.boot()
        self.close_directories()
        self.set_sudoers(SUDOERS + "member ALL = NOPASSWD: HOLTER_READ\n")
        self.assertIs(self.doctor()["act-lock"]["works"], False)
        self.set_sudoers(SUDOERS + "member ALL = NOPASSWD: HOLTER_ACT\n")
        self.assertIs(self.doctor()["act-lock"]["works"], True)
        self.assertEqual(lock(f"{self.folder.name}/socket"), 1)
        with self.hold_lock():
            self.assertEqual(lock(SOCKET), 75)
            action = self.start(*self.local_argv("do", "server-maint", "web/one", "--yes=one"), stdout=subprocess.PIPE, text=True)
            self.assertTrue(any("waiting for another action" in line for line in action.stdout))
        self.assertEqual(action.wait(DEADLINE), 0, action.stdout.read())

    def test_a_roles_lock_does_not_show_haproxys_name(self):
        self.boot()
        self.close_directories()
        self.set_sudoers(SUDOERS + "member ALL = NOPASSWD: HOLTER_ACT\n")
        holder = self.start(*LOCK, SOCKET, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assertEqual(holder.stdout.read(int(holder.stdout.readline()) + 2)[-2:], b"0\n")
        with self.assertRaises(BlockingIOError), self.hold_lock():
            pass
        self.assertEqual(subprocess.check_output(["pgrep", "--full", "haproxy"]).split(), [b"%d" % self.haproxy.pid])

    def test_a_rule_that_forces_plain_arguments_is_named(self):
        self.boot()
        self.set_sudoers(SUDOERS + "member ALL = NOPASSWD: /usr/libexec/holter/holter-service-ask network*\n")
        os.chmod("/etc/haproxy/haproxy.cfg", 0o600)
        self.addCleanup(os.chmod, "/etc/haproxy/haproxy.cfg", 0o644)
        self.assertIn("replace the sudo rule with HOLTER_READ on localhost", cli_case.run("check", *self.options("member")).stdout)
        self.assertIn("sudo rule restricts", self.doctor()["node-package"]["reason"])

    def test_the_working_directory_can_be_unmounted(self):
        self.start_haproxy()
        data = f"{self.folder.name}/data"
        subprocess.run(["sh", "-ec", f"mkdir {data}; mount -t tmpfs none {data}; ln -s {SOCKET} {data}/socket"], check=True)
        self.write("conf", "")
        os.chmod(self.write("status", f"#!/bin/sh\npwd >{self.folder.name}/status.log\n"), 0o755)
        holter = self.start(HOLTER, "record", "--config=../conf", "--recordings=../recordings", "--log-file=../holter.log", "--pacemaker=off",
                            "--corosync=exec:../status", "--haproxy=unix:socket", cwd=data, stdout=subprocess.DEVNULL)
        wait_until(lambda: self.log("status") == f"{data}\n" and f"{data}/socket" in self.log("holter"), lambda: self.log("holter"), holter)
        wait_until(lambda: subprocess.run(["umount", "--quiet", data], check=False).returncode == 0, "the unmount", holter)
        self.assertTrue(os.listdir(f"{self.folder.name}/recordings"))

    def test_polls_need_no_session_and_no_sudo_even_across_a_restart(self):
        self.boot()
        self.record()
        self.await_polls("channel", 5)
        before = self.log("sshd").count("Starting session"), self.log("sudo").count("COMMAND=")
        self.await_polls("channel", 10)
        self.assertEqual((self.log("sshd").count("Starting session"), self.log("sudo").count("COMMAND=")), before)
        self.assertTrue(all(before))
        self.haproxy.kill()
        self.await_polls("channel", 1, status=1)
        self.start_haproxy()
        self.await_polls("channel", 1)
        self.holter.kill()
        wait_until(lambda: not self.helpers("holter-"))

    def test_a_host_without_pacemaker_is_only_pinged(self):
        self.boot()
        conf = self.write("conf", 'cluster edge { hosts = {"member@localhost"} pacemaker = off corosync = off haproxy = {"ssh:member@localhost:%s"} }' % SOCKET)
        holter = self.start(*holter_argv("serve", f"--config={conf}", f"--log-file={self.folder.name}/holter.log"), stdout=subprocess.DEVNULL,
                            env={"PATH": os.environ["PATH"], "HOME": self.folder.name})
        wait_until(lambda: self.log("holter").count("channel true on member@localhost: exit status 0") > 1, lambda: self.log("holter"), holter)
        self.assertNotIn("cibadmin", self.log("holter").partition("channel true")[2])

    def test_polls_outlive_the_channel(self):
        self.boot()
        self.record()
        self.await_polls("channel", 1)
        os.kill(min(self.helpers("holter-channel")), signal.SIGKILL)  # some of its workers have that name too
        self.await_polls("command", 3)
        self.assertNotIn("haproxy:localhost: ", self.log("holter"))

    def test_a_rule_for_single_queries_still_works(self):
        self.boot()
        self.set_sudoers(f"member ALL = NOPASSWD: /usr/libexec/holter/holter-haproxy-ask {SOCKET} show *\n")
        self.record()
        wait_until(lambda: self.children_of_channel("holter-stats-ask"), process=self.holter, pause=0.1)
        self.await_polls("command", 3)
        self.assertNotIn("haproxy:localhost: ", self.log("holter"))

    def test_the_survey_is_repeated_only_after_a_change(self):
        def replies():
            worker.stdin.write(b"\n\n")
            return [worker.stdout.read(int(worker.stdout.readline())) for _ in range(2)]

        worker = self.start(f"{BUILD}/holter-channel", "--repeat", "survey", stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.assertEqual(worker.stdout.read(3), b"1\n-")
        for change in self.start_haproxy, pathlib.Path("/etc/haproxy/haproxy.cfg").touch, lambda: os.chmod(SOCKET, 0o660):
            wait_until(lambda: replies() == [b"0unchanged\n"] * 2)
            change()
            self.assertEqual(replies()[0], b"-")

    def test_without_control_groups_in_ss_the_helper_uses_its_rule(self):
        self.boot()
        self.set_sudoers(f"{SUDOERS}member ALL = NOPASSWD: HOLTER_READ\n")
        os.chmod(self.folder.name, 0o755)
        os.chmod(self.write("ss", "#!/bin/sh\n/bin/ss \"$@\" | sed 's/ cgroup:[^ ]*//g'\n"), 0o755)
        self.start("/usr/libexec/holter/holter-service-ask", "network", user="member", env={"PATH": f"{self.folder.name}:/usr/bin"},
                   stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        wait_until(lambda: "COMMAND=/usr/libexec/holter/holter-service-ask" in self.log("sudo"))

    def test_a_default_of_sudo_is_named_and_the_shipped_line_fixes_it(self):
        self.boot()
        for default in "requiretty", "noexec":
            with self.subTest(default):
                self.set_sudoers(f"Defaults {default}\n{SUDOERS}")
                self.assertIn(f"sudoers has {default}", self.snapshot("member")[1])
                self.set_sudoers(f"Defaults {default}\n" + SUDOERS.replace("# Defaults", "Defaults"))
                self.assertEqual(self.snapshot("member")[0], "ok")

    def test_the_doctor_lifts_each_default_and_noexec_only_for_the_roles(self):
        self.boot()
        fixes = pathlib.Path("/etc/sudoers.d/zz-holter")
        fixes.touch(0o440)
        self.set_sudoers(f"Defaults requiretty, noexec\n{SUDOERS}member ALL = NOPASSWD: HOLTER_READ, /usr/bin/env true\n#include {fixes}\n")
        for default in "requiretty", "noexec":
            checks = self.doctor()
            for name in "read-haproxy", "read-units":
                self.assertEqual(checks[name]["reason"], f"sudoers sets {default} for member")
            subprocess.run(["sh", "-c", *checks["read-haproxy"]["fix"]], check=True)
        self.assertEqual({name: check["reason"] for name, check in self.doctor().items() if not check["works"]},
                         dict.fromkeys(("act-haproxy", "act-restart"), "member does not have the sudo role HOLTER_ACT"))
        self.assertEqual(subprocess.run(["sudo", "-n", "/usr/bin/env", "true"], user="member", capture_output=True, check=False).returncode, 126)

    def restart_haproxy(self, *lines, mounts=":"):
        self.haproxy.terminate()
        self.haproxy.wait()
        self.put("/etc/haproxy/haproxy.cfg", HAPROXY.replace(f"stats socket {SOCKET} mode 600 level admin", "\n".join(lines)))
        self.haproxy = self.start("unshare", "--mount", "sh", "-ec", f"{mounts}; exec /usr/sbin/haproxy -db -f /etc/haproxy/haproxy.cfg")
        wait_until(lambda: self.haproxy.poll() is not None or ":0050 00000000:0000 0A" in read("/proc/net/tcp"))
        self.assertIsNone(self.haproxy.poll(), f"HAProxy does not start with {lines}")

    def assert_socket_fix_works(self, *lines, rights="HOLTER_READ, HOLTER_ACT", check="act-haproxy", mounts=":"):
        self.set_sudoers(f"{SUDOERS}member ALL = NOPASSWD: {rights}\n")
        self.restart_haproxy(*lines, mounts=mounts)
        self.restart_haproxy(*lines, *self.doctor()[check]["fix"], mounts=mounts)
        after = self.doctor()["act-haproxy"]
        self.assertIs(after["works"], True, after)
        done = subprocess.run([HOLTER, "do", "server-weight", "web/one", "7", "--yes", *self.options("member")], capture_output=True, text=True,
                              env={"PATH": os.environ["PATH"], "HOME": self.folder.name}, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_doctors_socket_needs_no_directory_from_a_package(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/stats mode 600 level user")

    def test_the_doctors_socket_takes_actions_and_the_open_one_still_needs_no_sudo(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/open mode 666 level user")
        self.set_sudoers("")
        self.assertEqual(self.snapshot("member")[0], "ok")

    def test_the_doctors_socket_avoids_a_private_directory(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/shared mode 600 level user", "stats socket /var/lib/private level admin",
                                     rights="ALL", mounts="mount -t tmpfs tmpfs /var/lib")

    def test_the_doctor_offers_a_first_socket_only_where_haproxy_can_bind_it(self):
        self.boot()
        self.restart_haproxy()
        self.assertEqual(self.doctor()["read-haproxy"]["fix"], [])
        os.mkdir("/var/lib/haproxy")
        self.addCleanup(shutil.rmtree, "/var/lib/haproxy")
        self.restart_haproxy(mounts="mount -t tmpfs tmpfs /var/lib")
        self.assertEqual(self.doctor()["read-haproxy"]["fix"], [])
        self.assert_socket_fix_works(check="read-haproxy")

    def test_the_doctor_defines_the_roles_and_warns_of_fencing(self):
        self.boot()
        self.put("/usr/share/doc/holter/contrib/sudoers", SUDOERS)
        self.set_sudoers("#includedir /etc/sudoers.d\n")
        self.addCleanup(subprocess.run, ["rm", "-f", "/etc/sudoers.d/holter", "/etc/sudoers.d/zz-holter"], check=True)
        check = self.doctor()["act-restart"]
        subprocess.run(["sh", "-ec", "\n".join(check["fix"])], check=True)
        self.assertIs(self.doctor()["act-restart"]["works"], True)
        self.assertIn("can also fence nodes", check["warning"])

    def test_a_cluster_of_one_node_is_read_beside_keepalived(self):
        def is_read(address):
            self.put("/etc/corosync/corosync.conf", f"nodelist {{\n node {{\n  ring0_addr: {address}\n }}\n}}\n")
            cluster = json.loads(cli_case.run("snapshot", "--format=json", "--host=root@localhost").stdout)["clusters"][0]
            return next(source["state"] for source in cluster["sources"] if source["name"] == "corosync") != "off"

        self.boot()
        self.put("/etc/keepalived/keepalived.conf", "")
        self.assertFalse(is_read("127.0.0.1"))
        self.assertTrue(is_read("192.0.2.1"))
        self.start(shutil.copy("/bin/sh", f"{self.folder.name}/pacemakerd"), stdin=subprocess.PIPE)
        self.assertTrue(is_read("127.0.0.1"))

    def test_a_keepalived_conf_that_the_role_cannot_read_is_no_plain_ok(self):
        self.boot()
        self.put("/etc/keepalived/keepalived.conf", "")
        os.chmod("/etc/keepalived/keepalived.conf", 0o600)
        self.assertIn("(keepalived on localhost not checked: needs the sudo role HOLTER_READ)", cli_case.run("check", *self.options("member")).stdout)

    def test_haproxy_is_read_without_forwarding(self):
        self.boot("DisableForwarding yes\n")
        self.assertEqual([self.snapshot(user)[0] for user in ("root", "member")], ["ok", "ok"])

    def test_with_two_sessions_haproxy_is_read_and_the_rest_names_the_limit(self):
        self.boot("MaxSessions 2\n")
        state, problems = self.snapshot("member")
        self.assertEqual(state, "ok")
        self.assertIn("MaxSessions", problems)
        self.assert_doctor_raises_the_limit()

    def test_a_single_session_is_named(self):
        self.boot("MaxSessions 1\n")
        self.assertIn("MaxSessions", self.snapshot("member")[1])
        self.assert_doctor_raises_the_limit()


if __name__ == "__main__":
    overlap.main(8, sshd_case.main)
