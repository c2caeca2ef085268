#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A real HAProxy whose stats socket is missing, in an unusual place, or moving. Needs root."""

import base64
import json
import os
import pathlib
import socket
import subprocess

import cli_case
import overlap
import sshd_case
from cli_case import holter_argv, wait_until
from sshd_case import SSHD, SUDOERS, SshdCase, read

CONFIG = "/etc/haproxy/haproxy.cfg"
STAT = "show info; show stat"
PAGE = "listen stats\n bind {}\n stats uri /\n stats auth admin:hunter2\n"
USERLIST = "userlist ops\n user a insecure-password b\nlisten stats\n bind :1993\n stats http-request auth unless { http_auth(ops) }"
# The application requires a login of its own, and returns 418 if it gets any.
ROUTED = """frontend front
 bind :1993
 use_backend app if { path_beg %s }
 default_backend stats
backend stats
 stats auth admin:hunter2
backend app
 http-request return status 418 if { req.hdr(authorization) -m found }
 http-request return status 401"""
LOCAL = "--pacemaker=off", "--corosync=off"
REMOTE = "--host=root@localhost", *LOCAL


def accepts(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


def ask_by_role(target):
    argv = ["/usr/libexec/holter/holter-root-status", "holter-haproxy-ask", target, STAT]
    return subprocess.run(argv, capture_output=True, text=True, check=False)


def instances(cluster):
    return {source["name"]: source["state"] for source in cluster["sources"] if source["name"].startswith("haproxy:")}


def problems(cluster):
    return {problem["code"]: problem for problem in cluster["problems"]}


class Host(SshdCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        pathlib.Path("/etc/sudoers").write_text(SUDOERS)
        pathlib.Path("/run/sshd_config").write_text(SSHD)
        pathlib.Path("/proc/sys/net/ipv4/ip_nonlocal_bind").write_text("1")
        subprocess.run(["/usr/sbin/sshd", "-f", "/run/sshd_config"], check=True)
        wait_until(lambda: accepts(22))

    def spawn(self, *argv):
        process = subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env={"PATH": os.environ["PATH"], "HOME": self.folder.name})
        self.addCleanup(self.stop, process)
        return process

    def stop(self, process):
        process.kill()
        process.wait()

    def haproxy(self, lines, config=CONFIG, port=8080, runner=()):
        """`lines` begin in the global section. The backend has the name of its port."""
        pathlib.Path(config).write_text(f"defaults\n mode http\nglobal\n maxconn 20\n {lines}\nlisten web{port}\n bind :{port}\n server one 192.0.2.7:81\n")
        wait_until(lambda: not accepts(port))
        process = self.spawn(*runner, "/usr/sbin/haproxy", "-db", "-f", config)
        wait_until(lambda: accepts(port), process=process)
        return process

    def cluster(self, *words):
        return json.loads(cli_case.run(*words, "--format=json").stdout)["clusters"][0]

    def test_without_statistics_the_host_is_watched_and_not_ok(self):
        haproxy = self.haproxy("")
        for options in LOCAL, REMOTE:
            cluster = self.cluster("snapshot", *options)
            self.assertEqual([(host["name"], host["haproxy"]) for host in cluster["hosts"]], [("localhost", "running")])
            self.assertEqual(problems(cluster)["no-stats-socket"]["severity"], "unknown")
        self.assertRegex(cli_case.run("check", *REMOTE).stdout, "UNKNOWN: .*no stats socket.*holter doctor")
        self.assertIn("stats socket", cli_case.run("do", "server-drain", "web8080/one", "--yes", *REMOTE, env={"HOME": self.folder.name}).stderr)
        self.stop(haproxy)
        self.assertRegex(cli_case.run("check", *REMOTE).stdout, "CRITICAL: .*HAProxy is not running")

    def test_a_host_with_only_keepalived_shows_its_vip(self):
        pathlib.Path(CONFIG).unlink(missing_ok=True)
        conf = pathlib.Path("/etc/keepalived/keepalived.conf")
        conf.write_text("vrrp_instance A {\n interface absent0\n virtual_router_id 7\n virtual_ipaddress {\n 192.0.2.100\n }\n}\n")
        self.addCleanup(conf.unlink)
        for options in LOCAL, REMOTE:
            self.assertRegex(cli_case.run("status", *options).stdout, "192.0.2.100.*\n.*keepalived stopped on localhost")

    def test_a_page_is_read_and_its_password_stays_on_the_node(self):
        self.haproxy("user nobody\n" + PAGE.format(":1993"))
        log = f"{self.folder.name}/log"
        for options in LOCAL, ("--host=member@localhost", *LOCAL):
            cluster = self.cluster("snapshot", *options, f"--log-file={log}")
            self.assertEqual(instances(cluster), {"haproxy:localhost": "ok"}, cluster["sources"])
            self.assertIn("192.0.2.7:81", json.dumps(cluster))
            self.assertNotRegex(json.dumps(cluster) + read(log), "hunter2|" + base64.b64encode(b"admin:hunter2").decode())
        self.assertIn("needs a stats socket", cli_case.run("do", "server-drain", "web8080/one", "--yes", *REMOTE, env={"HOME": self.folder.name}).stderr)
        self.assertIn("no stats socket", cli_case.run("doctor", *REMOTE).stdout)

    def test_a_page_is_read_without_the_node_package(self):
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/usr/libexec/holter"], check=True)
        self.addCleanup(subprocess.run, ["umount", "/usr/libexec/holter"], check=True)
        self.haproxy(PAGE.format(":1993"))
        self.assertEqual(instances(self.cluster("snapshot", *REMOTE)), {"haproxy:localhost": "ok"})
        self.assertRegex(cli_case.run("check", "--host=member@localhost", *LOCAL).stdout, "UNKNOWN: .*needs sudo")

    def test_each_kind_of_page_is_read_or_has_its_reason(self):
        for lines, expected in ((PAGE.format("192.0.2.100:1993 transparent"), "web8080,one,"),
                                (PAGE.format("192.0.2.100:1993"), "does not hold"),
                                (PAGE.format("localhost:1993 accept-proxy"), "web8080,one,"),
                                (PAGE.format(":1993") + " stats scope .", "stats scope"),
                                (PAGE.format(":1993") + " http-request deny", "HTTP 403"),
                                (USERLIST, "web8080,one,"),
                                (ROUTED % "/app", "web8080,one,"),
                                (ROUTED % "/", "HTTP 401"),
                                ("defaults\n mode http\n stats enable", "web8080,one,")):
            haproxy = self.haproxy(lines)
            result = ask_by_role("page")
            self.assertIn(expected, result.stdout + result.stderr, lines)
            self.stop(haproxy)

    def test_a_password_or_a_socket_can_be_in_the_environment(self):
        for lines, target in ('listen stats\n bind :1993\n stats auth "a:$VALUE"', "page"), ('stats socket "$VALUE"', "/run/value"):
            haproxy = self.haproxy(lines, runner=("env", "VALUE=/run/value", "OTHER=1"))
            self.assertIn("web8080,one,", ask_by_role(target).stdout)
            self.stop(haproxy)

    def test_a_role_reads_only_the_stats_sockets_of_an_haproxy_that_root_started(self):
        self.haproxy("user nobody\n chroot /run/sshd\n stats socket /var/run/lb.sock\nfrontend inner\n bind /run/inner.sock")
        self.assertIn("web8080,one,", ask_by_role("/var/run/lb.sock").stdout)
        os.mkdir("/run/own")
        os.chown("/run/own", 1, 1)
        self.haproxy("stats socket /run/own/s", "/run/own/cfg", 8081, ("setpriv", "--reuid=1"))
        with socket.socket(socket.AF_UNIX) as other:
            other.bind("/run/other.sock")
            other.listen()
            for path in "/run/other.sock", "/run/inner.sock", "/run/own/s", "/run/absent":
                self.assertIn("Permission denied", ask_by_role(path).stderr, path)

    def test_a_role_reads_a_socket_in_a_container(self):
        os.mkdir("/run/volume")
        container = "unshare", "--mount", "--pid", "--kill-child", "sh", "-c", 'mount --bind /run/volume /var/lib && exec "$@"', "sh"
        self.addCleanup(wait_until, lambda: not accepts(8080))
        self.haproxy("stats socket /var/lib/s", runner=container)
        for target in "/run/volume/s", "page":
            self.assertIn("Version:", ask_by_role(target).stdout, target)

    def test_a_containers_links_lead_a_role_to_no_socket_of_the_host(self):
        for directory in "/run/shared/lb", "/run/foreign":
            os.makedirs(directory)
        script = 'mount --bind /run/shared /var/lib && mount -t tmpfs tmpfs /run/foreign && exec "$@"'
        self.addCleanup(wait_until, lambda: not accepts(8080))
        self.haproxy("stats socket /var/lib/lb/s", runner=("unshare", "--mount", "--pid", "--kill-child", "sh", "-c", script, "sh"))
        self.haproxy("frontend foreign\n bind /run/foreign/s", "/run/foreign/cfg", 8081)
        os.rename("/run/shared/lb", "/run/shared/moved")
        os.symlink("/run/foreign/s", "/run/haproxy/link")
        self.addCleanup(os.unlink, "/run/haproxy/link")
        for link, target, expected in (("/run/foreign", "/run/foreign/s", "Permission denied"),
                                       ("moved", "/run/haproxy/link", "Permission denied"),
                                       ("lb", "/run/shared/moved/s", "Permission denied"),
                                       ("/var/lib/moved", "/run/shared/moved/s", "web8080,one,"),
                                       ("../../../var/./lib/moved", "/run/shared/moved/s", "web8080,one,")):
            with self.subTest(link):
                os.symlink(link, "/run/shared/lb")
                result = ask_by_role(target)
                os.unlink("/run/shared/lb")
                self.assertIn(expected, result.stdout + result.stderr)

    def assert_a_role_drains(self):
        self.put("/etc/sudoers", f"{SUDOERS}\nmember ALL = (root) NOPASSWD: HOLTER_ACT\n")
        options = "--host=member@localhost", *LOCAL
        self.assertEqual(instances(self.cluster("snapshot", *options)), {"haproxy:localhost": "ok"})
        result = cli_case.run("do", "server-drain", "web8080/one", "--yes", *options, env={"HOME": self.folder.name})
        self.assertIn(",DRAIN,", ask_by_role("page").stdout, result)

    def test_a_role_finds_the_admin_socket_in_a_file_that_only_root_can_read(self):
        self.haproxy("stats socket /run/low mode 600 level user\n stats socket /run/high mode 600 level admin")
        os.chmod(CONFIG, 0o600)
        self.addCleanup(os.unlink, CONFIG)
        self.assert_a_role_drains()

    def test_a_role_finds_the_volume_with_a_containers_socket(self):
        pathlib.Path(CONFIG).unlink(missing_ok=True)
        os.mkdir("/run/private", 0o700)
        script = "mount --bind /run/private /var/lib && exec /usr/sbin/haproxy -db -f /var/lib/cfg"
        self.addCleanup(wait_until, lambda: not accepts(8080))
        self.haproxy("stats socket /var/lib/s level admin", "/run/private/cfg", runner=("unshare", "--mount", "--pid", "--kill-child", "sh", "-c", script))
        self.assert_a_role_drains()

    def test_a_socket_is_replaced_or_retired_for_a_recorder_and_its_follower(self):
        def await_state(expected, backend):
            def follow():
                return self.cluster("snapshot", "--follow=http://127.0.0.1:9000/local")
            wait_until(lambda: instances(cluster := follow()) == expected and backend in json.dumps(cluster), lambda: follow()["sources"], pause=0.3)

        first = self.haproxy("stats socket /run/a")
        second = self.haproxy("stats socket /run/b", "/run/b.cfg", 8081)
        log = f"{self.folder.name}/log"
        recordings = f"{self.folder.name}/recordings"
        self.spawn(*holter_argv("record", *REMOTE, f"--recordings={recordings}", "--interval=200ms", f"--log-file={log}"))
        self.spawn(*holter_argv("serve", *LOCAL, "--haproxy=off", f"--recordings={recordings}", "--listen=127.0.0.1:9000"))
        await_state({"haproxy:localhost": "ok", "haproxy:localhost-b": "ok"}, "web8081")
        os.unlink("/run/b.cfg")
        self.stop(second)
        for port, lines in (8082, "stats socket /run/moved"), (8083, PAGE.format(":1993")):
            # As in a reload, the old process exits last.
            old, first = first, self.haproxy(lines, port=port)
            self.stop(old)
            await_state({"haproxy:localhost": "ok"}, f"web{port}")
        self.assertRegex(cli_case.run("replay", f"{recordings}/local").stdout, "HAProxy on localhost-b +off")
        self.stop(first)
        await_state({"haproxy:localhost": "failed"}, "HAProxy is not running")
        first = self.haproxy("")
        await_state({"haproxy:localhost": "off"}, "no-stats-socket")
        self.haproxy("stats socket /run/added", port=8084)
        self.stop(first)
        wait_until(lambda: "/run/added" in read(log))
        await_state({"haproxy:localhost": "ok"}, "web8084")


if __name__ == "__main__":
    overlap.main(2, sshd_case.main)
