#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A recorded cluster that another holter follows: over a network, with a login and a certificate, through breaks and restarts."""

import http.server
import json
import os
import signal
import subprocess
import threading
import time
import urllib.error
import urllib.request

import cli_case
from cli_case import CSV, LONG_TIMEOUT, STATUS, holter_argv, wait_until
from test_replay import segment
from test_serve import Service, make_certificate


class Followed(Service):
    """A cluster that is recorded, and a service that hands out the recording."""

    def setUp(self):
        super().setUp()
        self.folder_of_recordings = os.path.join(self.folder.name, "recordings")
        self.runtime = os.path.join(self.folder.name, "run")
        os.mkdir(self.runtime, 0o700)

    def run_holter(self, *args):
        return cli_case.run(*args, env={"HOME": self.folder.name, "XDG_RUNTIME_DIR": self.runtime})

    def record(self, status=STATUS, stats=CSV):
        """Starts to record, and waits until each source has been heard."""
        sources = [f"--pacemaker=file:{self.write('status.xml', status)}", f"--haproxy=lb=file:{self.write('stats.csv', stats)}"]
        process = subprocess.Popen(holter_argv("record", "--interval=50ms", f"--recordings={self.folder_of_recordings}", *sources),
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                   env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": self.folder.name})
        self.addCleanup(self.end, process)
        folder = os.path.join(self.folder_of_recordings, "local")

        def has_all():
            if not os.path.isdir(folder):
                return False
            newest = max((name for name in os.listdir(folder) if name.endswith(".rec")), default=None)
            if newest is None:
                return False
            with open(os.path.join(folder, newest), "rb") as file:
                text = file.read()
            return b"status pacemaker" in text and b"haproxy haproxy:lb" in text
        wait_until(has_all, process=process)
        return process

    def hand_out(self, *args, port=0, haproxy="off"):
        """Its address. The service itself reads at most HAProxy."""
        self.service = self.serve(f"--recordings={self.folder_of_recordings}", f"--listen=127.0.0.1:{port}", *args,
                                  sources=["--pacemaker=off", "--corosync=off", f"--haproxy={haproxy}"])
        return f"127.0.0.1:{self.port}"

    def gather(self, url, *args):
        """Another service that follows; returns a function that reads its snapshot."""
        self.serve(f"--follow={url}", *args, sources=[LONG_TIMEOUT])
        port = self.port

        def read():
            self.port = port
            return json.loads(self.ask("/snapshot.json")[2])["clusters"][0]
        return read


class Follow(Followed):
    def test_the_same_is_shown_as_of_the_sources(self):
        self.record()
        address = self.hand_out()
        followed = json.loads(self.run_holter("snapshot", "--format=json", f"--follow=http://{address}/local").stdout)["clusters"][0]
        read = json.loads(self.run_holter("snapshot", "--format=json", f"--pacemaker=file:{self.folder.name}/status.xml",
                                          f"--haproxy=lb=file:{self.folder.name}/stats.csv").stdout)["clusters"][0]
        for part in ("nodes", "resources"):
            self.assertEqual(followed[part], read[part])
        self.assertEqual([p["code"] for p in followed["problems"]], [p["code"] for p in read["problems"]])
        check = self.run_holter("check", f"--follow=http://{address}/")
        self.assertEqual(check.returncode, 1, check)
        self.assertIn("app", check.stdout)

    def test_a_late_follower_has_the_incidents_of_the_recorder(self):
        def told(owner):
            return [(each["id"], each["summary"]) for each in owner.get("incidents", []) if each["summary"]]

        def recorded():
            return json.loads(self.run_holter("incident", self.folder_of_recordings, "--format=json").stdout or "{}")
        self.record(stats=CSV.replace("DOWN", "UP"))
        cli_case.wait_for_diagnosis(self.folder_of_recordings)
        os.replace(self.write("new.csv", CSV), os.path.join(self.folder.name, "stats.csv"))
        wait_until(lambda: any(each["id"] for each in recorded().get("incidents", [])))
        os.replace(self.write("new.csv", CSV.replace("DOWN", "UP")), os.path.join(self.folder.name, "stats.csv"))
        wanted = wait_until(lambda: told(recorded()))
        url = f"http://{self.hand_out()}/local"
        self.assertEqual(told(self.gather(url)()), wanted)
        self.assertEqual(told(json.loads(self.run_holter("snapshot", "--format=json", f"--follow={url}").stdout)["clusters"][0]), wanted)

    def test_tz_applies_only_to_a_status_that_is_not_in_utc(self):
        now = int(time.time())

        def status(hours, age):
            updated, failed = (time.asctime(time.gmtime(now + hours * 3600 - each)) for each in (0, age))
            failure = f'<failure op_key="vip_start_0" node="n1" exitcode="1" call="5" task="start" last-rc-change="{failed}"/>'
            return STATUS.replace("</summary>", f'<last_update time="{updated}"/></summary>').replace("<status ", f"<failures>{failure}</failures><status ")

        self.record()
        config = self.write("holter.conf", f'cluster a {{ follow = "http://{self.hand_out()}/local"\n tz = "Asia/Tokyo" }}')
        self.serve(sources=[f"--config={config}", LONG_TIMEOUT])
        for hours, age in (0, 600), (9, 500):
            self.write("status.xml", status(hours, age))
            wait_until(lambda: time.strftime("%FT%T", time.gmtime(now - age)) in self.ask("/snapshot.json")[2])

    def test_sessions_come_for_the_cluster_that_is_open(self):
        self.record()
        address = self.hand_out(haproxy=f"lb=file:{self.folder.name}/stats.csv")
        url = f"http://{address}/local"

        def sessions(cluster):
            return {proxy["name"]: proxy["sessions"] for proxy in cluster["proxies"] if proxy["proxy"] == "app"}
        once = json.loads(self.run_holter("snapshot", "--format=json", f"--follow={url}").stdout)["clusters"][0]
        self.assertEqual(sessions(once), {"n1": 1, "n2": 0, "BACKEND": 1})
        # They change although nothing happens, and the states are those of the recording.
        read = self.gather(url)
        wait_until(lambda: sessions(read())["n1"] == 1)
        self.write("stats.csv", CSV.replace("n1,1,", "n1,17,"))
        wait_until(lambda: sessions(read())["n1"] == 17)
        # What is not told any more is not known: an old number would look like now.
        os.unlink(os.path.join(self.folder.name, "stats.csv"))
        wait_until(lambda: sessions(read())["n1"] is None)
        # Of several clusters none is open.
        config = self.write("two.conf", f'cluster "a" {{ follow = "{url}" }}\ncluster "b" {{ follow = "{url}" }}')
        self.write("stats.csv", CSV)
        both = json.loads(self.run_holter("snapshot", "--format=json", f"--config={config}").stdout)["clusters"]
        self.assertEqual([sessions(cluster)["n1"] for cluster in both], [None, None])
        # Who reads the page of one has it open.
        self.serve(sources=[f"--config={config}", LONG_TIMEOUT])

        def known():
            self.assertEqual(self.ask("/cluster/b")[0], 200)
            return [sessions(cluster)["n1"] for cluster in json.loads(self.ask("/snapshot.json")[2])["clusters"]]
        wait_until(lambda: known() == [None, 1])

    def test_a_change_and_a_break_are_seen(self):
        recorder = self.record()
        address = self.hand_out()
        log = self.write("log", "")
        read = self.gather(f"http://{address}/local", f"--log-file={log}")

        def sources():
            return {source["name"]: source for source in read()["sources"]}

        self.assertEqual(sources()["pacemaker"]["state"], "ok")
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: read()["nodes"][0]["standby"])
        # The service ends, and another one has its port: nothing is asked for twice, and nothing is missing.
        self.end(self.service)
        wait_until(lambda: sources()["pacemaker"]["state"] == "failed")
        # The log keeps the first reason. The source has it only until the next attempt to connect is refused.
        with open(log, encoding="utf-8") as file:
            self.assertIn("connection was closed", file.read())
        wait_until(lambda: "Connection refused" in sources()["pacemaker"]["error"])
        self.assertTrue(read()["nodes"][0]["standby"])
        self.write("status.xml", STATUS)
        self.hand_out(port=int(address.split(":")[1]))
        wait_until(lambda: sources()["pacemaker"]["state"] == "ok")
        wait_until(lambda: not read()["nodes"][0]["standby"])
        # The recorder ends, and goes on in another segment.
        self.end(recorder)
        wait_until(lambda: sources()["pacemaker"]["state"] == "failed")
        self.assertIn("systemctl start holter-record", sources()["pacemaker"]["error"])
        self.record(STATUS.replace('maintenance="false"', 'maintenance="true"'))
        wait_until(lambda: sources()["pacemaker"]["state"] == "ok" and read()["nodes"][0]["maintenance"])

    def test_a_hung_recorder_or_server_is_seen(self):
        """The follower of each has a server of its own, so that both can hang at once."""
        recorder = self.record()
        of_recorder = self.gather(f"http://{self.hand_out()}/local")
        of_server = self.gather(f"http://{self.hand_out(haproxy=f'lb=file:{self.folder.name}/stats.csv')}/local")

        def all_say(read, key, text):
            return all(text in (source[key] or "") for source in read()["sources"] if source["name"] != "corosync")

        for process in recorder, self.service:
            process.send_signal(signal.SIGSTOP)
            self.addCleanup(process.send_signal, signal.SIGCONT)
        wait_until(lambda: all_say(of_server, "error", "no data for 12s"))
        wait_until(lambda: all_say(of_recorder, "error", "is hung"))
        for process in recorder, self.service:
            process.send_signal(signal.SIGCONT)
        wait_until(lambda: all_say(of_recorder, "state", "ok") and all_say(of_server, "state", "ok"))

    def test_the_past_is_fetched(self):
        recorder = self.record()
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: "[node-standby]" in self.run_holter("replay", self.folder_of_recordings).stdout)
        self.end(recorder)
        url = f"http://{self.hand_out()}/local"
        for command in (["events", "--format=csv"], ["report", "--format=json"], ["incident", "--format=json"]):
            followed = self.run_holter(*command, f"--follow={url}")
            self.assertEqual(followed.returncode, 0, followed)
            if command[0] == "events":
                self.assertIn("standby", followed.stdout)
        self.assertIn("standby", self.run_holter("replay", f"--follow={url}").stdout)
        for command in ("events", "report", "replay"):
            missing = self.run_holter(command, f"--follow={url}x")
            self.assertNotEqual(missing.returncode, 0)
            self.assertIn("no readable recording of localx", missing.stderr)
        # Nothing of it stays.
        self.assertEqual([name for name in os.listdir(self.runtime) if name != "lock"], [])

    def test_failed_requests_are_fetched_with_the_past(self):
        rows = b"# pxname,svname,status,weight,type\nweb,a,UP,1,2\nweb,BACKEND,UP,1,1\n"
        folder = os.path.join(self.folder_of_recordings, "local")
        os.makedirs(folder)
        with open(os.path.join(folder, "00000001-20260528T202640Z.rec"), "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"haproxy haproxy:lb"), (3, 0, 1, rows),
                               (8, 60, 1, b"errors 60000 hrsp_5xx econ\n1 400 0\n"), (9, 90, 0, b"terminated")))
        told = self.run_holter("events", "--format=json", "--since=2026-05-28T20:00:00Z", f"--follow=http://{self.hand_out()}/local")
        self.assertIn("clients of web: 400 requests failed", told.stdout, told.stderr)

    def test_what_is_not_recorded_is_said_with_what_to_start(self):
        address = self.hand_out()
        shown = self.run_holter("snapshot", f"--follow=http://{address}/prod")
        self.assertIn("no readable recording of prod", " ".join(shown.stdout.split()))
        self.assertIn("systemctl start holter-record", " ".join(shown.stdout.split()))

    def test_a_follower_from_before_1_0_is_told_to_upgrade(self):
        self.record()
        url = f"http://{self.hand_out()}/recording/local"

        def ask(version):
            return urllib.request.urlopen(urllib.request.Request(url, headers={"User-Agent": f"holter/{version}"}), timeout=cli_case.DEADLINE)
        with ask("1.0.0") as stream:
            self.assertEqual(stream.status, 200)
        with self.assertRaises(urllib.error.HTTPError) as refused:
            ask("0.1.0")
        with refused.exception as response:
            self.assertEqual(response.code, 426)
            self.assertIn(b"upgrade holter", response.read())

    def test_an_error_that_begins_like_a_recording_is_shown(self):
        class Refusal(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response_only(503)
                self.end_headers()
                self.wfile.write(b"holter serve is restarting\n")

        server = http.server.HTTPServer(("127.0.0.1", 0), Refusal)
        self.addCleanup(server.server_close)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        shown = self.run_holter("snapshot", f"--follow=http://127.0.0.1:{server.server_port}/prod")
        self.assertIn("127.0.0.1: holter serve is restarting", " ".join(shown.stdout.split()))

    def test_a_login_and_a_certificate_are_needed(self):
        self.record()
        cert, key = make_certificate(self.folder.name, "server")
        other, _ = make_certificate(self.folder.name, "other")
        login = self.write("login", "anna:secret word\n")
        wrong = self.write("wrong", "anna:guess\n")
        os.chmod(login, 0o600)
        os.chmod(wrong, 0o600)
        address = self.hand_out(f"--tls-cert={cert}", f"--tls-key={key}", f"--login-file={login}")

        def look(*args):
            shown = self.run_holter("snapshot", f"--follow=https://{address}/local", *args).stdout
            self.assertNotIn("secret", shown)
            return " ".join(shown.split())
        self.assertIn("1/1 online", look(f"--follow-ca-file={cert}", f"--follow-login-file={login}"))
        self.assertIn("the user name or password was rejected", look(f"--follow-ca-file={cert}", f"--follow-login-file={wrong}"))
        self.assertIn("login required", look(f"--follow-ca-file={cert}"))
        for args in ([], [f"--follow-ca-file={other}"]):
            self.assertIn("certificate", look(f"--follow-login-file={login}", *args))
        # The same, as a configuration has it.
        password = self.write("password", "secret word\n")
        os.chmod(password, 0o600)
        config = self.write("holter.conf", f"""cluster "berlin" {{
            follow = "https://{address}/local"
            user = "anna"
            password-file = "{password}"
            ca-file = "{cert}"
        }}""")
        shown = self.run_holter("snapshot", f"--config={config}").stdout
        self.assertIn("cluster berlin", shown)
        self.assertIn("1/1 online", shown)
        refused = self.run_holter("do", f"--config={config}", "standby", "n1", "--yes")
        self.assertEqual(refused.returncode, 1, refused)
        self.assertIn("log in to 127.0.0.1", refused.stderr)

    def test_who_hangs_up_makes_room_for_others(self):
        self.record()
        address = self.hand_out()
        clients = [self.connect(b"GET /recording/local HTTP/1.1\r\nHost: localhost\r\n\r\n") for _ in range(100)]
        for client in clients:
            self.assertTrue(client.recv(100).startswith(b"HTTP/1.1 200 "))

        def look():
            return self.run_holter("snapshot", f"--follow=http://{address}/local").stdout
        self.assertIn("100 clients are already following", " ".join(look().split()))
        for client in clients:
            client.close()
        self.assertIn("1/1 online", look())

    def test_no_follower_holds_up_another(self):
        """One reads nothing of what it is sent."""
        self.record()
        address = self.hand_out()
        slow = [self.connect(b"GET /recording/local HTTP/1.1\r\nHost: localhost\r\n\r\n") for _ in range(20)]
        read = self.gather(f"http://{address}/local")
        for number in range(5):
            self.write("status.xml", STATUS.replace('id="vip"', f'id="vip{number}"'))
            wait_until(lambda number=number: read()["resources"][0]["id"] == f"vip{number}")
        self.assertEqual(len(slow), 20)


class Refused(cli_case.Case):
    def refused(self, *args):
        done = cli_case.run("snapshot", *args)
        self.assertEqual(done.returncode, 1, done)
        return done.stderr

    def test_a_password_in_an_address_is_not_repeated(self):
        for url in ("https://anna:secret@h:1/c", "https://anna:se/cret@h/c", "anna:secret@h"):
            said = self.refused(f"--follow={url}")
            self.assertIn("follow-login-file", said)
            self.assertNotIn("cret", said)

    def test_wrong_addresses_are_named(self):
        for url in ("h:1/c", "ftp://h/c", "https://", "https://h:0/c", "https://h:99999/c", "https://[::1/c", "https://h/c?x=1", "https://h/a b"):
            self.assertIn("expected https://HOST:PORT/CLUSTER", self.refused(f"--follow={url}"))
        self.assertIn("use https", self.refused("--follow=http://192.0.2.1/c"))
        self.assertIn("use https", self.refused("--follow=http://127.0.0.1.example.com/c"))

    def test_what_is_followed_is_not_recorded_again(self):
        config = self.write("holter.conf", 'cluster "a" { follow = "https://h/c" }')
        done = cli_case.run("record", f"--config={config}", f"--recordings={self.folder.name}")
        self.assertEqual(done.returncode, 1, done)
        self.assertIn("a is followed from another host, which records it", done.stderr)

    def test_what_cannot_go_together_is_named(self):
        self.assertIn("--follow cannot be combined", self.refused("--follow=https://h/c", "--pacemaker=off"))
        for line in ('pacemaker = "cib:/nonexistent"', 'hosts = {"a"}', "tls-verify = no"):
            config = self.write("holter.conf", f'cluster "a" {{\nfollow = "https://h/c"\n{line}\n}}')
            self.assertIn("holter.conf:3: cluster a", self.refused(f"--config={config}"))


if __name__ == "__main__":
    cli_case.main()
