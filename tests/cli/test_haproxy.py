#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A real haproxy of our own that is reloaded while the console reads it."""

import atexit
import os
import shutil
import socket
import subprocess
import unittest

import cli_case
from cli_case import DEADLINE, holter_argv, temporary_folder, wait_until
from tmux_console import Console, live

HAPROXY = shutil.which("haproxy", path=os.environ["PATH"] + ":/usr/sbin")

# Time-outs that let a connection that is kept outlive every test.
CONFIGURATION = """
global
    stats socket {folder}/socket mode 600 level admin
    stats timeout 1h
defaults
    mode http
    timeout connect 5s
    timeout client 1h
    timeout server 1h
    timeout http-keep-alive 1h
frontend page
    bind 127.0.0.1:{port}
    stats enable
    stats uri /stats
backend {backend}
    server first 127.0.0.1:1
"""


def a_free_port():
    """It stays bound, so the kernel gives it to nobody else. A server with SO_REUSEADDR can listen on it."""
    holder = socket.socket()
    atexit.register(holder.close)
    holder.bind(("127.0.0.1", 0))
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    return holder.getsockname()[1]


@unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Reload(unittest.TestCase):
    def setUp(self):
        self.folder = temporary_folder(self)
        self.port = a_free_port()
        self.running = []
        self.addCleanup(self.stop)

    def stop(self):
        for process in self.running:
            process.kill()
            process.wait()

    def haproxy(self, backend):
        """Starts one, or has it take the place of the one that runs, as a reload does."""
        path = os.path.join(self.folder, "haproxy.cfg")
        with open(path, "w") as out:
            out.write(CONFIGURATION.format(folder=self.folder, port=self.port, backend=backend))
        finish = [str(process.pid) for process in self.running]
        command = [HAPROXY, "-db", "-f", path] + (["-sf", *finish] if finish else [])
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.running.append(process)
        wait_until(self.listens, "haproxy to listen")
        return process

    def listens(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def console(self, spec):
        console = Console(self.folder, holter_argv("console", "--pacemaker=off", "--corosync=off", f"--haproxy=lb={spec}"))
        self.addCleanup(console.close)
        console.see(live())
        console.keys("4")
        return console

    def reload(self, console, old_words, new_words):
        old = self.running[0]
        console.see(old_words(old))
        new = self.haproxy("after")
        wait_until(lambda: old.poll() is not None, "the old haproxy to end")
        console.see(new_words(new))
        console.lose(r"before +backend")
        self.assertIsNone(new.poll())
        console.keys("q")
        self.assertEqual(console.ended(), 0)

    def test_over_its_socket_the_new_process_is_read(self):
        self.haproxy("before")
        console = self.console(f"unix:{self.folder}/socket")
        self.reload(console, lambda old: rf"pid {old.pid}\b", lambda new: rf"pid {new.pid}\b")

    def test_over_http_the_new_process_is_read(self):
        self.haproxy("before")
        console = self.console(f"http://127.0.0.1:{self.port}/stats")
        self.reload(console, lambda _: "before", lambda _: "after")


SHOP = """
global
    node balancer2
    stats socket {folder}/socket mode 600 level admin
    stats socket {folder}/reader mode 666 level user
defaults
    mode http
    timeout connect 5s
    timeout client 30s
    timeout server 30s
listen origin
    bind 127.0.0.1:{port}
    http-request return status 200 unless {{ path_beg /stats }}
    stats enable
    stats uri /stats
backend shop
    server shop1 127.0.0.1:{port} check inter 100
    server shop2 127.0.0.1:{port} check inter 100
backend cart
    server cart1 127.0.0.1:{port} track shop/shop1
backend pay
    server pay1 127.0.0.1:{port} track cart/cart1
backend images
    server images1 127.0.0.1:{port}
backend reserve
    server one 127.0.0.1:{port} check inter 100
    server two 127.0.0.1:{port} check inter 100 weight 0
    server three 127.0.0.1:{port} check inter 100 backup
backend dead
    server gone 127.0.0.1:1 check inter 100
"""

# An address on balancer1, kept with a HAProxy that runs on both.
CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="balancer1"/><node id="2" uname="balancer2"/></nodes><resources>
<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="a">
<nvpair id="a-ip" name="ip" value="192.0.2.80"/></instance_attributes></primitive>
<clone id="lb-clone"><primitive id="lb" class="systemd" type="haproxy"/></clone></resources><constraints>
<rsc_colocation id="c" rsc="address" with-rsc="lb-clone" score="INFINITY"/></constraints></configuration>
<status>{states}</status></cib>"""
STATE = """<node_state id="{id}" uname="balancer{id}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}"><lrm_resources>
{resources}</lrm_resources></lrm></node_state>"""
RUNS = """<lrm_resource id="{id}" type="{type}" class="{of}"><lrm_rsc_op id="{id}_last_0" operation="start" operation_key="{id}_start_0"
 call-id="9" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:0" transition-magic="0:0;1:1:0:0"/></lrm_resource>"""


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Acting(unittest.TestCase):
    """What is promised of a command and of its undo, by a real haproxy."""

    def setUp(self):
        self.folder = temporary_folder(self)
        self.port = a_free_port()
        path = os.path.join(self.folder, "haproxy.cfg")
        with open(path, "w", encoding="utf-8") as out:
            out.write(SHOP.format(folder=self.folder, port=self.port))
        process = subprocess.Popen([HAPROXY, "-db", "-f", path], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        wait_until(lambda: self.status("dead", "gone") == "DOWN", "haproxy to know its servers")

    def ask(self, line):
        with socket.socket(socket.AF_UNIX) as talk:
            try:
                talk.connect(f"{self.folder}/socket")
            except OSError:
                return ""
            talk.sendall(line.encode() + b"\n")
            return b"".join(iter(lambda: talk.recv(65536), b"")).decode()

    def cell(self, backend, name, column):
        lines = self.ask("show stat").splitlines()
        columns = lines[0].lstrip("# ").split(",") if lines else []
        rows = [dict(zip(columns, line.split(","))) for line in lines[1:] if line]
        return next((row[column] for row in rows if (row["pxname"], row["svname"]) == (backend, name)), None)

    def status(self, backend, name):
        return self.cell(backend, name, "status")

    def do(self, *words, pacemaker="off"):
        return subprocess.run(holter_argv("do", f"--pacemaker={pacemaker}", "--corosync=off", f"--haproxy=lb=unix:{self.folder}/socket",
                                          *words), capture_output=True, text=True, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False,
                              env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "XDG_STATE_HOME": f"{self.folder}/state",
                                   "HOME": "/proc/nonexistent"})

    def done(self, *words):
        result = self.do(*words, "--yes")
        self.assertEqual((result.returncode, result.stderr), (0, ""), result.stdout)
        self.assertIn("done and verified", result.stdout)
        return result.stdout

    def take_back(self):
        """The undo that the journal has kept of what was done last, line by line."""
        with open(f"{self.folder}/state/holter/journal-local", encoding="utf-8") as file:
            last = file.read().split("\nentry\t")[-1]
        lines = [line.split("\t")[3].replace("%20", " ") for line in last.splitlines() if line.startswith("socket\t")]
        self.assertTrue(lines, last)
        for line in lines:
            self.assertEqual(self.ask(line).strip(), "")

    def test_half_of_a_weight_of_one_is_none(self):
        result = self.do("server-weight", "shop/shop1", "50%", "--yes")
        self.assertEqual(result.returncode, 1)
        self.assertIn("50% of its configured weight 1 is 0", result.stderr)
        self.assertEqual(self.cell("shop", "shop1", "weight"), "1")
        self.assertIn("backend images loses 1 of 1 servers (HAProxy on balancer2)", self.do("server-weight", "images1", "0", "--preview").stdout)

    def test_who_follows_a_server_is_named_and_comes_back_with_it(self):
        for command in ("server-drain", "server-maint"):
            shown = self.done(command, "shop/shop1")
            for backend in ("cart", "pay"):
                self.assertIn(f"backend {backend} loses 1 of 1 servers (HAProxy on balancer2)", shown)
                self.assertEqual(self.status(backend, "BACKEND"), "DOWN")
            refused = self.do("server-ready", "pay/pay1", "--yes")
            self.assertIn("run server-ready shop/shop1 to clear this", refused.stderr)
            self.take_back()
            wait_until(lambda: self.status("pay", "pay1") == "UP", "all to be up again")

    def test_a_server_without_checks_stays_what_it_was_told(self):
        self.done("server-health", "images/images1", "down")
        self.assertEqual(self.status("images", "images1"), "DOWN")
        self.done("server-maint", "images/images1")
        self.take_back()
        self.assertEqual(self.status("images", "images1"), "DOWN")
        self.done("server-ready", "images/images1")
        self.assertEqual(self.status("images", "images1"), "no check")
        self.take_back()
        self.assertEqual(self.status("images", "images1"), "DOWN")

    def test_ready_is_not_in_use(self):
        self.ask("set server dead/gone state maint")
        result = self.do("server-ready", "dead/gone", "--yes", "--wait=3s")
        self.assertNotIn("done and verified", result.stdout)
        self.assertIn("dead/gone is", result.stderr)
        again = self.do("server-ready", "dead/gone", "--yes")
        self.assertIn("it is failing its health check", again.stderr)

    def test_servers_that_are_backups_are_up(self):
        shown = subprocess.run(holter_argv("snapshot", "--pacemaker=off", "--corosync=off", f"--haproxy=unix:{self.folder}/socket"),
                               capture_output=True, text=True, timeout=DEADLINE, check=False).stdout
        self.assertRegex(shown, r"reserve +UP +3/3")
        shown = self.do("server-drain", "reserve/one", "--preview").stdout
        self.assertIn("backend reserve loses 1 of 2 servers (HAProxy on balancer2); its backup servers take over", shown)

    def test_links_that_hide_servers_hide_none(self):
        for link in (";up", ";no-maint;csv", "?scope=shop", ";json"):
            result = subprocess.run(holter_argv("check", "--pacemaker=off", "--corosync=off",
                                                f"--haproxy=http://127.0.0.1:{self.port}/stats{link}"),
                                    capture_output=True, text=True, timeout=DEADLINE, check=False)
            self.assertEqual(result.returncode, 2, link)
            self.assertIn("backend dead is down", result.stdout, link)

    @unittest.skipUnless(shutil.which("crm_mon", path=os.environ["PATH"] + ":/usr/sbin"), "crm_mon is not installed")
    def test_a_drain_where_the_address_is_not_says_so(self):
        lb = RUNS.format(id="lb", type="haproxy", of="systemd")
        address = RUNS.format(id="address", type="IPaddr2", of="ocf\" provider=\"heartbeat")
        for place, heard in ((1, False), (2, True)):
            states = "".join(STATE.format(id=node, resources=lb + (address if node == place else "")) for node in (1, 2))
            path = os.path.join(self.folder, "cib.xml")
            with open(path, "w", encoding="utf-8") as out:
                out.write(CIB.format(states=states))
            result = self.do("server-drain", "lb shop/shop2", "--yes", pacemaker=f"cib:{path}")
            self.assertEqual(result.returncode, 0, result.stderr)
            self.assertIn(f"this command goes to HAProxy lb on balancer2; VIP 192.0.2.80 is on balancer{place}", result.stdout)
            self.assertEqual("done and verified" in result.stdout, heard, result.stdout)
            self.assertEqual("done, but not everywhere: 192.0.2.80 is on balancer1" in result.stdout, not heard, result.stdout)
            self.ask("set server shop/shop2 state ready")


if __name__ == "__main__":
    cli_case.main()
