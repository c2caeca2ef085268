#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A running holter reports faults of its own host as such, and recovers from them."""

import fcntl
import http.client
import json
import os
import pathlib
import resource
import shutil
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
import cli_case  # noqa: E402
import test_serve  # noqa: E402
from cli_case import CSV, DEADLINE, STATUS, holter_argv, wait_until  # noqa: E402

WITH_FAKE_SSH = f"{cli_case.SOURCE}/tests/support/bin:{os.environ['PATH']}"


class Stats(socketserver.StreamRequestHandler):
    def handle(self):
        if b"show stat" in self.rfile.readline():
            self.wfile.write(self.server.csv.encode())
        self.wfile.write(b"\n")


def root_causes(report):
    return [(p["code"], p["severity"]) for p in json.loads(report)["clusters"][0]["problems"] if p["cause"] is None]


class OwnHost(test_serve.Service):
    def path(self, name):
        return pathlib.Path(self.folder.name, name)

    def start_haproxy(self):
        server = socketserver.UnixStreamServer(str(self.path("stats")), Stats)
        server.csv = CSV
        server.handle_error = lambda *_: None
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def record(self, *args, **options):
        process = subprocess.Popen(holter_argv("record", f"--pacemaker=file:{self.write('status.xml', STATUS)}", "--interval=50ms",
                                               f"--recordings={self.path('recordings')}", *args), env={"HOME": self.folder.name},
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)
        self.addCleanup(self.end, process)
        self.assertIn("recording to", process.stderr.readline())
        return process

    def check_live(self, recordings):
        return cli_case.run("check", f"--recordings={self.path(recordings)}", f"--pacemaker=exec:cat {self.write('live.xml', STATUS)}").stdout

    def keep_connection(self):
        """A service without descriptors cannot accept a new one."""
        client = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE)
        self.addCleanup(client.close)

        def get(path):
            client.request("GET", path)
            return client.getresponse().read().decode()

        return get

    def wait_for_metric(self, text):
        wait_until(lambda: text in self.ask("/metrics")[2])

    def wait_for_lines(self, log):
        size = log.stat().st_size if log.exists() else 0
        wait_until(lambda: log.exists() and log.stat().st_size > size + 500)

    def test_ssh_moves_out_of_a_removed_runtime_directory(self):
        haproxy = self.start_haproxy()
        runtime = tempfile.mkdtemp(dir="/tmp")
        self.addCleanup(shutil.rmtree, runtime, ignore_errors=True)
        self.serve(sources=[f"--haproxy=ssh:lb:{self.path('stats')}"], env={"PATH": WITH_FAKE_SSH, "XDG_RUNTIME_DIR": runtime})
        self.wait_for_metric('proxy="web"')
        self.assertTrue(os.listdir(runtime))
        os.rename(runtime, runtime + ".gone")
        shutil.rmtree(runtime + ".gone", ignore_errors=True)
        for name in "shop", "blog":
            haproxy.csv = CSV.replace("web", name)
            self.wait_for_metric(f'proxy="{name}"')
        self.wait_for_metric('holter_own_fault{task="poll"} 0')
        self.assertFalse(os.path.exists(runtime))

    def test_no_node_is_blamed_for_a_missing_ssh(self):
        for source in "--host=n1,n2", "--pacemaker=ssh:n1,n2", "--haproxy=ssh:n1:/run/haproxy.sock":
            with self.subTest(source):
                env = {"PATH": self.folder.name, "HOME": self.folder.name}
                self.assertEqual(root_causes(cli_case.run("snapshot", source, "--format=json", env=env).stdout), [("holter-cannot-poll", "unknown")])
                result = cli_case.run("check", source, env=env)
                self.assertEqual(result.returncode, 3)
                self.assertIn("a fault on its own host: ssh: not found", result.stdout)

    def test_only_errors_of_ssh_itself_are_faults_of_this_host(self):
        for error, code in (("bash: /etc/profile: Too many open files in system", "cluster-unreachable"),
                            ("socket: Too many open files", "holter-cannot-poll"),
                            ("Bad owner or permissions on /home/me/.ssh/config", "holter-cannot-poll")):
            with self.subTest(error):
                os.chmod(self.write("ssh", f"#!/bin/sh\necho '{error}' >&2\nexit 255\n"), 0o700)
                result = cli_case.run("snapshot", "--pacemaker=ssh:n1", "--format=json", env={"PATH": self.folder.name, "HOME": self.folder.name})
                self.assertEqual(root_causes(result.stdout)[0][0], code)

    def test_a_fault_of_this_host_hides_no_other_failure(self):
        result = cli_case.run("snapshot", "--pacemaker=ssh:n1", f"--haproxy=unix:{self.path('gone')}", "--format=json",
                              env={"PATH": self.folder.name, "HOME": self.folder.name})
        self.assertCountEqual([code for code, _ in root_causes(result.stdout)], ["holter-cannot-poll", "source-failed"])

    def test_a_full_listen_queue_is_no_fault_of_this_host(self):
        with socket.socket(socket.AF_UNIX) as hung, socket.socket(socket.AF_UNIX) as queued:
            hung.bind(str(self.path("stats")))
            hung.listen(0)
            queued.connect(hung.getsockname())
            result = cli_case.run("snapshot", f"--haproxy=unix:{hung.getsockname()}", "--timeout=300ms", "--format=json")
        self.assertEqual(root_causes(result.stdout), [("cluster-unreachable", "critical")])

    def test_no_source_is_blamed_for_a_lack_of_descriptors(self):
        self.start_haproxy()
        process = self.serve(sources=[f"--haproxy=unix:{self.path('stats')}", f"--pacemaker=file:{self.path('status.xml')}"])
        get = self.keep_connection()
        before = root_causes(get("/snapshot.json"))
        limits = resource.prlimit(process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(process.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        wait_until(lambda: get("/metrics").count('holter_problem{code="source-failed"') == 2)
        self.assertIn('holter_own_fault{task="poll"} 1', get("/metrics"))
        wait_until(lambda: "source-failed" in get("/snapshot.json"))
        self.assertEqual(set(root_causes(get("/snapshot.json"))) - set(before), {("holter-cannot-poll", "unknown")})
        resource.prlimit(process.pid, resource.RLIMIT_NOFILE, limits)
        self.wait_for_metric('holter_own_fault{task="poll"} 0')

    def test_no_followed_host_is_blamed_for_a_lack_of_descriptors(self):
        refusing = socket.socket()
        self.addCleanup(refusing.close)
        refusing.bind(("127.0.0.1", 0))
        process = self.serve(sources=[f"--follow=http://127.0.0.1:{refusing.getsockname()[1]}/local"])
        get = self.keep_connection()
        self.assertIn('holter_own_fault{task="poll"} 0', get("/metrics"))
        limits = resource.prlimit(process.pid, resource.RLIMIT_NOFILE)
        self.addCleanup(resource.prlimit, process.pid, resource.RLIMIT_NOFILE, limits)
        resource.prlimit(process.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        wait_until(lambda: root_causes(get("/snapshot.json")) == [("holter-cannot-poll", "unknown")])

    def test_a_recorder_that_cannot_write_is_a_problem_while_it_runs(self):
        recordings = f"--recordings={self.path('recordings')}"
        self.serve(recordings)
        recorder = self.record(preexec_fn=lambda: signal.signal(signal.SIGXFSZ, signal.SIG_IGN))
        resource.prlimit(recorder.pid, resource.RLIMIT_FSIZE, (0, 0))
        status = self.write("status.xml", STATUS.replace("vip", "address"))
        self.wait_for_metric('holter_own_fault{task="record"} 1')
        self.wait_for_metric('code="holter-cannot-record",severity="warning"')
        os.remove(self.path("recordings/.owners"))  # before a reading, another source is another cluster
        self.assertIn("holter cannot write its recording", cli_case.run("check", recordings, f"--pacemaker=exec:cat {status}").stdout)
        self.assertNotIn("recording", cli_case.run("check", recordings, f"--pacemaker=file:{status}").stdout)
        self.end(recorder)
        self.wait_for_metric('holter_own_fault{task="record"} 0')

    def test_a_recording_that_cannot_be_recreated_is_a_problem(self):
        self.path("disk").mkdir()
        self.path("recordings").symlink_to("disk")
        self.record()
        self.serve(f"--recordings={self.path('recordings')}/")
        self.path("disk").rename(self.path("away"))
        self.wait_for_metric('holter_own_fault{task="record"} 1')
        self.assertNotIn("recording", self.check_live("other"))
        self.path("disk").mkdir()
        self.wait_for_metric('holter_own_fault{task="record"} 0')

    def test_a_hung_recorder_is_a_problem(self):
        self.path("recordings/local").mkdir(parents=True)
        with self.path("recordings/local/lock").open("w") as lock:
            fcntl.lockf(lock, fcntl.LOCK_EX, int(time.time()) - 60, 8)
            self.assertIn("is hung", self.check_live("recordings"))

    def test_the_log_follows_each_kind_of_rotation(self):
        log = self.path("log")
        self.record(f"--log-file={log}")
        self.wait_for_lines(log)
        # create
        self.path("next").touch(0o600)
        self.path("next").rename(log)
        self.wait_for_lines(log)
        # nocreate
        log.rename(self.path("log.1"))
        self.wait_for_lines(log)
        self.assertEqual(log.stat().st_mode & 0o777, 0o600)
        # copytruncate
        os.truncate(log, 0)
        self.wait_for_lines(log)
        self.assertNotIn(b"\0", log.read_bytes())

    def test_the_log_does_not_follow_a_new_link(self):
        log = self.path("log")
        self.record(f"--log-file={log}")
        os.link(log, self.path("log.1"))
        self.path("link").symlink_to(self.write("other", ""))
        self.path("link").rename(log)
        self.wait_for_lines(self.path("log.1"))
        self.assertEqual(self.path("other").read_text(), "")

    def test_services_outlive_sighup(self):
        for start in self.record, self.serve:
            log = self.path(start.__name__)
            process = start(f"--log-file={log}")
            process.send_signal(signal.SIGHUP)
            log.unlink()
            self.wait_for_lines(log)
            self.assertIsNone(process.poll())

    def test_sighup_ends_a_service_on_a_terminal(self):
        master, terminal = os.openpty()
        self.addCleanup(os.close, master)
        self.addCleanup(os.close, terminal)

        def attach():
            os.dup2(terminal, 1)
            signal.signal(signal.SIGHUP, signal.SIG_DFL)

        process = self.record(preexec_fn=attach)
        process.send_signal(signal.SIGHUP)
        self.assertEqual(process.wait(60), 0)

    def test_the_screens_accept_the_directory_of_recordings(self):
        for command in "console", "wall":
            self.assertIn("/srv/history", cli_case.run(command, "--recordings=/srv/history", "--print-config").stdout)


if __name__ == "__main__":
    cli_case.main()
