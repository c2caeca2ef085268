#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A server behind a real HAProxy in TCP mode refuses its work, and only its log shows that."""

import json
import os
import re
import shlex
import subprocess
import sys

import overlap
import reader_case
from cli_case import holter_argv, wait_until
from reader_case import ENVIRONMENT

JOURNALD = "/lib/systemd/systemd-journald"
ERROR = "Access denied for user 'postfix'"

HAPROXY = """global
    stats socket /run/haproxy.sock level admin
defaults
    timeout connect 20s
    timeout client 1m
    timeout server 1m
listen smtp
    mode {}
    bind 127.0.0.1:25
    server mx1 192.0.2.1:10025
"""

# It logs like Postfix, and is its own client. Every third session guesses a password. A log file begins with ten healthy minutes.
SERVER = """import itertools, os, random, socket, string, sys, syslog, time
def describe(number, is_broken):
    name = "".join(random.choices(string.ascii_lowercase, k=6))
    peer = f"{name}.example.net[198.51.100.{number % 250}]"
    yield f"connect from {peer}"
    if number % 3 == 0:
        yield f"warning: {peer}: SASL LOGIN authentication failed: UGFzc3dvcmQ6"
        yield f"lost connection after AUTH from {peer}"
    elif is_broken:
        yield "warning: connect to mysql server db: Access denied for user 'postfix'@'mx1' (using password: YES)"
        yield f"NOQUEUE: reject: RCPT from {peer}: 451 4.3.0 <{name}@example.com>: Temporary lookup failure"
def log(lines, age=0):
    for line in lines:
        if sys.argv[1] == "journal":
            syslog.syslog(syslog.LOG_INFO, line)
        else:
            print(time.strftime("%b %d %T", time.localtime(time.time() - age)), "mx1 smtpd[7]:", line, file=file)
if sys.argv[1] != "journal":
    file = open(sys.argv[1], "a", buffering=1)
    for age in range(600, 0, -1):
        log(describe(age, False), age)
listener = socket.create_server(("192.0.2.1", 10025))
if pid := os.fork():
    sys.exit(print(pid))
for fd in 0, 1, 2:
    os.dup2(os.open(os.devnull, os.O_RDWR), fd)
while not os.path.exists("/run/open"):
    time.sleep(0.05)
syslog.openlog("smtpd", syslog.LOG_PID)
for number in itertools.count():
    with socket.create_connection(("127.0.0.1", 25)) as client:
        client.sendall(b"GET / HTTP/1.0\\r\\n\\r\\n")
        with listener.accept()[0] as session:
            session.recv(999)
            session.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\n")
        client.recv(999)
    log(describe(number, os.path.exists("/run/broken")))
    time.sleep(0.05)
"""


class LoggedErrors(reader_case.Case):
    def start_site(self, log="/var/log/mail.log", mode="tcp"):
        """Returns the server's process ID. Its clients begin with self.open()."""
        self.need("haproxy")
        self.sh(f"""mount -t tmpfs none /var/log; ip link add eth0 type veth; ip address add 192.0.2.1/24 dev eth0; ip link set eth0 up
                    cp {self.write("haproxy.cfg", HAPROXY.format(mode))} /run/haproxy.cfg; haproxy -D -f /run/haproxy.cfg""")
        return int(self.sh(f"{sys.executable} -S {self.write('smtpd', SERVER)} {log}"))

    def open(self):
        self.sh("touch /run/open")

    def command(self, *args):
        return ["env", "HOME=/mnt", *holter_argv(*args, "--pacemaker=off", "--corosync=off", "--haproxy=unix:/run/haproxy.sock")]

    def holter(self, *args):
        return self.sh(shlex.join(self.command(*args)) + " 2>&1 || :")

    def serve(self):
        """Returns a function that reads a page as a user."""
        self.need("curl", "setpriv")
        service = subprocess.Popen([*self.enter, *self.command("serve", "--listen=127.0.0.1:9000")], env=ENVIRONMENT, stderr=subprocess.DEVNULL)
        self.addCleanup(service.wait)
        self.addCleanup(service.kill)
        return lambda page, user=0: self.sh(f"setpriv --reuid={user} curl -sf http://127.0.0.1:9000/{page} || :")

    def test_serve_raises_and_ends_the_alarm(self):
        self.start_site()
        self.open()
        read = self.serve()

        def is_ok():
            found = json.loads(read("snapshot.json") or "{}").get("clusters")
            return found and found[0]["state"] == "ok"

        wait_until(is_ok, lambda: read("snapshot.json"))
        self.sh("touch /run/broken")
        wait_until(lambda: ERROR in (page := read("snapshot.json")) and "logged-errors" in page, lambda: read("snapshot.json"))
        self.assertFalse(is_ok())
        for page in "snapshot.json", "metrics", "":
            shown = read(page, 65534)
            self.assertIn("smtp", shown)
            self.assertNotRegex(shown, "Access denied|postfix|NOQUEUE")
        self.sh("rm /run/broken")
        wait_until(is_ok, lambda: read("snapshot.json"))

    def test_the_outage_is_recorded_without_the_counts(self):
        self.start_site()
        self.open()
        recorder = subprocess.Popen([*self.enter, *self.command("record", "--recordings=/mnt/kept")],
                                    env=ENVIRONMENT, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(recorder.wait)
        self.addCleanup(recorder.kill)
        wait_until(lambda: self.sh("grep -rls --include=*.rec 'diagnosis ' /mnt || :"))
        self.sh("touch /run/broken")

        def show(*args):
            return self.holter("incident", "--recordings=/mnt/kept", *args)

        def find_outage():
            found = json.loads(show("--format=json"))["incidents"]
            return found and found[0]["missed"] and found[0]

        incident = wait_until(find_outage, show, pause=2)
        self.assertEqual((incident["code"], incident["missed"][0]["name"]), ("logged-errors", "smtp"))
        wait_until(lambda: "Access denied" in show(incident["from"]), lambda: show(incident["from"]), pause=2)
        self.assertEqual(self.sh("grep -rls --include=*.rec followed-log /mnt || :"), "")

    def test_a_single_check_finds_it(self):
        self.start_site()
        self.open()
        self.assertRegex(self.holter("check"), "^[A-Z]+ OK")
        self.sh("touch /run/broken")
        wait_until(lambda: self.sh("cat /var/log/mail.log").count(ERROR) > 60)
        self.assertRegex(self.holter("check"), rf"(WARNING|CRITICAL): smtp.*{ERROR}.*logged-errors")
        self.assertRegex(self.holter("fix", "--preview"), "Step 1 of .*: check the account")

    def test_a_check_without_a_reason_quotes_a_new_warning(self):
        self.start_site(mode="tcp\n    option smtpchk\n    default-server check inter 1s")
        wait_until(lambda: "(backend-down)" in self.holter("check"), pause=1)
        self.assertNotIn("log on", self.holter("check"))
        self.sh("date '+%b %d %T mx1 master[7]: Warning: process_limit (20) reached' >>/var/log/mail.log")
        self.assertRegex(self.holter("check"), r"\(backend-down\); log on \S+: Warning: process_limit \(20\) reached")

    def test_the_log_of_an_http_server_is_not_read(self):
        self.start_site(mode="http")
        self.assertNotIn("followed-log", self.watch("socket=/run/haproxy.sock")("\ndeclared smtp"))

    def test_no_log_is_read_for_a_site_without_tcp_backends(self):
        self.start_site()
        self.assertIn("followed-log", self.watch()())
        self.assertNotIn("followed-log", self.watch("no-tcp")())

    def test_a_flood_is_read_from_the_start_of_a_line(self):
        self.start_site()
        read = self.watch()
        read("followed-log 0 0 \n")
        # The last 128 KiB begin in the middle of the secret.
        rest = "hunter2 No space left\n" + "ERROR: no table\n" * 5
        flood = self.write("flood", "password=x" + rest + "\n" * (128 * 1024 - len(rest)))
        self.sh(f"cd /var/log; cp {flood} new; mv new mail.log")
        self.assertRegex(read("followed-log 3 "), r"followed-log 3 \d+ ERROR: no table\n")

    def test_a_servers_certificate_is_found_in_its_configuration(self):
        self.make_certificate()
        self.sh("""cd /mnt; cp cert ca.pem; cp cert old.pem; mkdir upper work; mount -t overlay -o lowerdir=/etc,upperdir=upper,workdir=work none /etc
                   mkdir -p /etc/smtpd/conf.d
                   printf 'ssl_ca_cert = /mnt/ca.pem\\n#ssl_cert = </mnt/old.pem\\nssl_cert = </mnt/cert\\n' >/etc/smtpd/conf.d/10-ssl.conf""")
        self.start_site()
        self.assertEqual(re.findall("^certificate (.*?) smtpd", self.watch()(), re.MULTILINE), ["/mnt/cert"])
        self.assertRegex(self.holter("check"), "^[A-Z]+ OK")
        self.sh("cd /mnt; openssl x509 -in old.pem -signkey key -days -1 -out cert 2>&1")
        self.assertRegex(self.holter("check"), r"WARNING: certificate /mnt/cert has expired.* smtpd .*certificate-ended")

    def test_a_rotated_log_is_followed(self):
        self.start_site()
        read = self.watch()
        read("followed-log 0 0 \n")
        for rotation, total in ("mv mail.log mail.log.1", 18), (": >mail.log", 23):
            self.sh(f"cd /var/log; {rotation}; seq -f 'ERROR: no table %g' {20 if total == 18 else 5} >>mail.log")
            self.assertIn("ERROR: no table 1\n", read(f"followed-log {total} "))

    def test_a_units_journal_is_followed_without_its_name(self):
        self.need(JOURNALD, "journalctl")
        pid = self.start_site("journal")
        groups = self.write("cgroup", "1:name=systemd:/system.slice/postfix.service\n0::/system.slice/postfix.service\n")
        ss = self.write("ss", "#!/bin/sh\nPATH=${PATH#*:}\nss \"$@\" | sed '/:10025 /s, cgroup:[^ ]*, cgroup:/system.slice/postfix.service,'\n")
        os.chmod(ss, 0o755)
        self.sh(f"""mount --bind {groups} /proc/{pid}/cgroup; mount -t tmpfs none /dev/shm; mkdir -p /run/systemd/journal /run/dev
                    cp -a /dev/null /dev/urandom /run/dev; ln -s /run/systemd/journal/dev-log /run/dev/log; mount --bind /run/dev /dev
                    {JOURNALD} >/dev/null 2>&1 &""")
        wait_until(lambda: self.sh("ls /run/systemd/journal").count("dev-log"))
        self.open()
        read = self.watch(PATH=f"{self.folder.name}:{ENVIRONMENT['PATH']}")

        def list_times():
            return [float(line.split()[0]) for line in self.sh("journalctl -q -o short-unix -u postfix").splitlines()] or [0]

        # All that a log has in its first 30 seconds is usual.
        wait_until(lambda: (times := list_times())[-1] - times[0] > 31, pause=2)
        self.sh("touch /run/broken")
        self.assertRegex(read(ERROR), r"followed-log [1-9].*\nlog-socket 192.0.2.1 10025")
        self.assertRegex(self.sh("ps -o args= -C journalctl"), r"^journalctl .*--unit=po\[s\]tf\[i\]x.service .*--follow\n$")
        self.assertIn(ERROR, self.watch(PATH=f"{self.folder.name}:{ENVIRONMENT['PATH']}")())


if __name__ == "__main__":
    overlap.main(8)
