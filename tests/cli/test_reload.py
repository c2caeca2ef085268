#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Reloads of a real HAProxy: the sessions of its old processes, and the states that holter keeps. Needs root."""

import csv
import json
import os
import re
import signal
import socket
import subprocess

import overlap
import sshd_case
import test_console
from cli_case import DEADLINE, LONG_TIMEOUT, run, wait_until
from sshd_case import SOCKET

CONF = "/etc/haproxy/haproxy.cfg"
PIDS = "/run/haproxy.pid"
PLAIN = ["/usr/sbin/haproxy", "-D", "-p", PIDS, "-f", CONF]
HEAD = """global
 stats socket {socket} mode 666 level {level}
 maxconn 20
 user nobody
frontend stats
 mode http
 bind 127.0.0.1:8404
 stats uri /stats
listen web
 bind 127.0.0.1:8000
 balance first
"""
SERVERS = "one 127.0.0.1:8001", "two 127.0.0.1:8002", "three 127.0.0.1:8003 weight 10", "four 127.0.0.1:8004 weight 10"


def ask(line):
    with socket.socket(socket.AF_UNIX) as client:
        try:
            client.connect(SOCKET)
            client.sendall(f"{line}\n".encode())
            return client.makefile().read()
        except OSError:
            return ""


def worker():
    return "".join(re.findall(r"^Pid: (\d+)", ask("show info"), re.M))


def listeners():
    return subprocess.run(["ss", "-ltnp"], capture_output=True, text=True, check=True).stdout


def states():
    rows = csv.DictReader(ask("show stat").splitlines())
    return {row["svname"]: f"{row['status']} {row['weight']}" for row in rows if row["type"] == "2"}


class Reload(sshd_case.SshdCase):
    def setUp(self):
        super().setUp()
        os.chmod(self.folder.name, 0o755)
        self.environment = {"PATH": os.environ["PATH"], "HOME": self.folder.name}
        self.server = self.closing(socket.create_server(("127.0.0.1", 8001)))
        self.server.settimeout(DEADLINE)
        self.configure()

    def launch(self, *mode):
        self.mode = mode
        self.reloader = f"kill -USR2 $(cat {PIDS})" if mode else f"{' '.join(PLAIN)} -sf $(cat {PIDS})"
        # There is no systemd here. Like the packaged unit's, this reload returns before it is done.
        systemctl = self.write("systemctl", f"""#!/bin/sh
case $1 in
reload) (sleep 0.3; {self.reloader}) >/dev/null 2>&1 </dev/null & ;;
restart) {' '.join(PLAIN)} -st $(cat {PIDS}) >/dev/null 2>&1 </dev/null ;;
esac
""")
        os.chmod(systemctl, 0o755)
        self.boot(mounts=f"mount --bind {systemctl} {self.need('systemctl')}")
        self.set_sudoers("member ALL = NOPASSWD: ALL\n")

    def closing(self, thing):
        self.addCleanup(thing.close)
        return thing

    def configure(self, servers=SERVERS, level="admin"):
        self.put(CONF, HEAD.format(socket=SOCKET, level=level) + "".join(f" server {server}\n" for server in servers))

    def start_haproxy(self):
        subprocess.run([*PLAIN, *self.mode], stderr=subprocess.DEVNULL, check=True)
        self.addCleanup(self.stop_haproxy)
        wait_until(self.is_ready)

    def stop_haproxy(self):
        wait_until(self.is_ready)
        os.kill(int(sshd_case.read(PIDS)), signal.SIGTERM)
        wait_until(lambda: "haproxy" not in listeners())

    def is_ready(self):
        """A master ignores signals until it has entered its loop."""
        return worker() and (not self.mode or "poll" in sshd_case.read(f"/proc/{int(sshd_case.read(PIDS))}/wchan"))

    def reload(self):
        old = worker()
        subprocess.run(["sh", "-c", self.reloader], stderr=subprocess.DEVNULL, check=True)
        wait_until(lambda: worker() not in ("", old) and self.is_ready())
        # The old process accepts clients until it has handled its signal.
        wait_until(lambda: f"pid={old}," not in listeners())

    def connect(self):
        """Opens a session to web/one, and returns a function that ends it."""
        client = self.closing(socket.create_connection(("127.0.0.1", 8000)))
        client.sendall(b"hello")
        accepted = self.closing(self.server.accept()[0])
        return lambda: (client.close(), accepted.close())

    def do(self, *words):
        done = run("do", *words, *self.options("member"), env=self.environment)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    def sessions(self, *words):
        cluster = json.loads(run("snapshot", "--format=json", *self.options("member"), *words).stdout)["clusters"][0]
        return {row["name"]: (row["sessions"], row["old_sessions"]) for row in cluster["proxies"] if row["name"] in ("one", "two")}

    def assert_counts_old_sessions(self, *mode):
        self.launch(*mode)
        self.connect()
        self.assertEqual(self.sessions(), {"one": (1, 0), "two": (0, 0)})
        self.reload()
        self.connect()
        self.connect()
        self.reload()
        self.connect()
        self.assertEqual(self.sessions(), {"one": (1, 3), "two": (0, 0)})
        self.assertIn("web/one has 3 sessions in an old process", self.do("server-drain", "web/one", "--preview")[1])

    def test_the_sessions_of_old_processes_are_counted(self):
        self.assert_counts_old_sessions()

    def test_the_sessions_of_old_workers_are_counted(self):
        self.assert_counts_old_sessions("-W")

    def test_a_master_socket_changes_nothing(self):
        self.assert_counts_old_sessions("-W", "-S", "/run/haproxy/master.sock")

    def test_the_console_follows_a_reload(self):
        self.launch("-W")
        ends = [self.connect() for _ in range(7)]
        terminal = test_console.Terminal("console", *self.options("member"), columns=160)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"web")
        terminal.type(b":haproxy\r")
        terminal.see(b"SESSIONS")
        self.reload()
        terminal.see(b"0+7", b"7 more in an old process")
        for end in ends:
            end()
        wait_until(lambda: self.sessions()["one"] == (0, 0))

    def test_without_root_the_sessions_are_unknown(self):
        self.launch("-W")
        self.connect()
        self.reload()
        self.set_sudoers("")
        self.assertEqual(self.sessions()["one"], (0, None))
        self.assertIn("it is unknown whether an old process", self.do("server-drain", "web/one", "--preview")[1])

    def take_out(self):
        ask("set server web/one state drain; set server web/two state maint; set server web/three weight 3; set server web/four weight 4")

    def assert_keeps_states(self, command, *mode):
        self.launch(*mode)
        self.take_out()
        before, old = states(), worker()
        status, shown = self.do(command, "localhost", "--yes=localhost")
        self.assertEqual(status, 0, shown)
        self.assertRegex(shown, "keep web/one drained.*keep web/two in maintenance.*keep web/three at weight 3.*done and verified")
        self.assertIn("can get new clients for a moment", shown)
        self.assertNotIn("may get clients again", shown)
        self.assertNotEqual(worker(), old)
        self.assertEqual(states(), before)

    def test_a_new_process_gets_the_states_and_weights(self):
        self.assert_keeps_states("haproxy-reload")

    def test_a_restart_keeps_them_too(self):
        self.assert_keeps_states("haproxy-restart")

    def test_a_new_worker_gets_the_states_and_weights(self):
        self.assert_keeps_states("haproxy-reload", "-W")

    def test_the_new_configuration_takes_priority(self):
        self.launch("-W")
        self.take_out()
        self.configure([f"{SERVERS[0]} disabled", "three 127.0.0.1:8003 weight 20", SERVERS[3]])
        status, shown = self.do("haproxy-reload", "localhost", "--yes")
        self.assertEqual(status, 0, shown)
        self.assertRegex(shown, "disables this server.*does not have this server.*has another weight")
        self.assertEqual(states(), {"one": "MAINT 1", "three": "no check 20", "four": "no check 4"})

    def test_below_level_admin_the_preview_warns(self):
        self.launch("-W")
        self.take_out()
        state = self.write("state", ask("show servers state"))
        for level in "operator", "user":
            with self.subTest(level):
                self.configure(level=level)
                self.put(CONF, f"global\n server-state-file {state}\ndefaults\n load-server-state-from-file global\n{sshd_case.read(CONF)}")
                self.reload()
                status, shown = self.do("haproxy-reload", "localhost", "--preview")
                self.assertEqual(status, 0, shown)
                self.assertIn("web/two was taken out of rotation at run time, and may get clients again", shown)
                self.assertIn("the weight of web/three (from 3 to 10) and web/four (from 4 to 10) may be reset", shown)
                self.assertNotIn("keep web", shown)

    def preview(self, command="haproxy-reload"):
        status, shown = self.do(command, "localhost", "--preview")
        self.assertEqual(status, 0, shown)
        return shown

    def test_the_preview_names_what_was_changed_at_run_time(self):
        self.launch("-W")
        self.assertRegex(self.preview(), "No outage(?!.*Warnings).*maps, ACLs, certificates")
        ask("experimental-mode on; add server web/five 127.0.0.1:8005; set server web/two addr 127.0.0.2 port 8009; set maxconn server web/three 7;"
            "set server web/four state maint; del server web/four; set maxconn frontend web 5; set maxconn global 10; disable frontend stats")
        for command in "haproxy-reload", "haproxy-restart":
            shown = self.preview(command)
            for words in ("not in haproxy.cfg: web/five", "web/two (from 127.0.0.2:8009 to 127.0.0.1:8002)", "only in haproxy.cfg: web/four",
                          "disabled at run time: stats", "web/three (from 7 to unlimited), web (from 5 to 20) and global (from 10 to 20)"):
                self.assertIn(words, shown)
        self.assertIn('"risk": "stops"', self.do("haproxy-reload", "localhost", "--preview", "--format=json")[1])
        self.reload()
        self.assertNotIn("Warnings", self.preview())

    def use_table(self, rule, peer=None):
        self.put(CONF, f"{sshd_case.read(CONF)} stick-table type ip size 9 store conn_cnt {'peers lbs' if peer else ''}\n {rule}\n"
                       + (f"peers lbs\n peer {peer} 127.0.0.1:8010\n" if peer else ""))
        self.launch("-W")

    def test_a_stick_table_without_peers_is_a_doubt_once_it_has_entries(self):
        self.use_table("stick on dst")
        self.assertNotIn("stick table", self.preview())
        self.connect()
        self.assertRegex(self.preview(), "Impact unknown.*web may be affected.*no peer to keep the entries of stick table web, so clients")

    def test_a_local_peer_keeps_a_stick_table_only_across_a_reload(self):
        self.put(CONF, f"global\n localpeer here\n{sshd_case.read(CONF)}")
        self.use_table("stick on dst", "here")
        self.connect()
        self.assertRegex(self.preview(), "No outage(?!.*stick table)")
        self.assertRegex(self.preview("haproxy-restart"), "no connected peer to keep the entries of stick table web")

    def test_lost_counters_are_no_outage(self):
        self.use_table("tcp-request connection track-sc0 src")
        self.connect()
        self.assertRegex(self.preview(), "No outage(?!.*Warnings).*stick table web, so its counters start over")

    def test_losing_the_only_servers_is_an_outage(self):
        self.configure(())
        self.launch("-W")
        ask("experimental-mode on; add server web/one 127.0.0.1:8001; enable server web/one")
        self.assertIn("OUTAGE: web will be down", self.preview())

    def test_a_saved_state_is_not_lost(self):
        state = self.write("state", "1\n")
        self.configure(["one 127.0.0.1:1 disabled"])
        self.put(CONF, f"global\n server-state-file {state}\ndefaults\n load-server-state-from-file global\n{sshd_case.read(CONF)}")
        self.launch("-W")
        ask("set server web/one addr 127.0.0.1 port 8001; set server web/one state ready")
        self.assertRegex(self.preview(), "Impact unknown.*unless its server-state-file is saved first: web/one")
        self.write("state", ask("show servers state"))
        self.assertRegex(self.preview(), "No outage(?!.*Warnings)")
        self.reload()
        self.connect()

    def test_a_command_that_changes_no_process_is_not_verified(self):
        self.launch("-W")
        self.write("systemctl", "#!/bin/sh\n")
        status, shown = self.do("haproxy-reload", "localhost", "--yes", "--wait=1s")
        self.assertIn("no new one has taken over", shown)
        self.assertNotEqual(status, 0)

    def refusal(self, path, command="haproxy-restart"):
        done = run("do", command, "localhost", "--preview", f"--haproxy=lb=ssh:member@localhost:{path}", "--pacemaker=off", "--corosync=off",
                   LONG_TIMEOUT, env=self.environment)
        return done.stderr

    def start_other_haproxy(self, path):
        old = os.stat(path).st_ino if os.path.exists(path) else 0
        conf = self.write("other.cfg", f"global\n stats socket {path} mode 666 level admin\n maxconn 20\nlisten wiki\n bind 127.0.0.1:8005\n")
        other = subprocess.Popen(["/usr/sbin/haproxy", "-db", "-f", conf], stderr=subprocess.DEVNULL)
        self.addCleanup(other.wait)
        self.addCleanup(other.kill)
        wait_until(lambda: os.path.exists(path) and os.stat(path).st_ino != old and ":8005" in listeners())

    def test_the_packaged_unit_is_not_taken_for_another_haproxy(self):
        self.launch("-W")
        self.start_other_haproxy("/run/haproxy/other.sock")
        self.assertIn("has no known unit or container", self.refusal("/run/haproxy/other.sock"))
        self.assertEqual(self.refusal(SOCKET), "")

    def test_a_socket_belongs_to_the_haproxy_that_has_it_open(self):
        self.launch("-W")
        os.link(SOCKET, f"{SOCKET}.kept")
        self.addCleanup(os.rename, f"{SOCKET}.kept", SOCKET)
        self.start_other_haproxy(SOCKET)
        self.assertIn("has no known unit or container", self.refusal(SOCKET))
        self.assertEqual(self.refusal(f"{SOCKET}.kept"), "")

    def test_a_forwarded_socket_is_refused_even_at_the_configured_path(self):
        self.launch("-W")
        os.rename(SOCKET, f"{SOCKET}.far")
        self.addCleanup(os.rename, f"{SOCKET}.far", SOCKET)
        self.start(self.need("socat"), f"unix-listen:{SOCKET},fork,mode=666,unlink-close=0", f"unix-connect:{SOCKET}.far")
        wait_until(worker)
        for command in "haproxy-restart", "haproxy-reload":
            self.assertIn("belongs to another program on", self.refusal(SOCKET, command))

    def test_a_forwarder_in_another_network_namespace_is_refused(self):
        self.launch("-W")
        os.rename(SOCKET, f"{SOCKET}.far")
        self.addCleanup(os.rename, f"{SOCKET}.far", SOCKET)
        self.start("unshare", "--net", self.need("socat"), f"unix-listen:{SOCKET},fork,mode=666,unlink-close=0", f"unix-connect:{SOCKET}.far")
        wait_until(worker)
        self.assertIn("belongs to another program on", self.refusal(SOCKET))

    def test_a_stats_page_is_refused_in_the_preview(self):
        self.launch("-W")
        done = run("do", "server-maint", "web/one", "--preview", "--haproxy=http://127.0.0.1:8404/stats", "--pacemaker=off", "--corosync=off")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("does not support actions", done.stderr)


if __name__ == "__main__":
    overlap.main(3, sshd_case.main)
