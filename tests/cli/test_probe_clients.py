#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Probes that are real clients of Dovecot, Postfix and OpenLDAP, and probes that run a command."""

import base64
import http.server
import json
import os
import pathlib
import pwd
import re
import shutil
import signal
import socket
import subprocess
import threading
import unittest

import cli_case
import do_case

PASSWORD = "s3cret-w0rd"
FAILED, WARNS, UNKNOWN = "critical", "warning", "unknown"


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def accepts(port):
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


class Case(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.dir = pathlib.Path(self.folder.name)
        self.dir.chmod(0o755)
        self.settings = 'probe-timeout = "30s"\n'

    def login(self, user="ann", password=PASSWORD):
        path = self.write("login", f"{user}:{password}\n")
        os.chmod(path, 0o600)
        return f"login-file={path}"

    def configure(self, *probes):
        stat = self.write("stat", "# pxname,svname,status,type\nmail,a,UP,2\nmail,BACKEND,UP,1\n")
        items = ", ".join(json.dumps(f"mail={probe}") for probe in probes)
        return self.write("holter.conf", f'cluster shop {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"file:{stat}"}}\n'
                                         f'probe = {{{items}}}\n{self.settings}}}\n')

    def expect(self, severity, text, *probes, conf=None):
        """The probes give one problem with that text, or none if `severity` is None."""
        result = cli_case.run("snapshot", "--format=json", f"--config={conf or self.configure(*probes)}")
        self.assertNotIn(PASSWORD, result.stdout + result.stderr)
        self.assertTrue(result.stdout, result.stderr)
        problems = json.loads(result.stdout)["clusters"][0]["problems"]
        self.assertEqual([(p["code"], p["severity"]) for p in problems], [("probe-failed", severity)] if severity else [], problems)
        self.assertIn(text, json.dumps(problems))

    def start(self, port, *argv):
        daemon = subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(daemon.wait)
        self.addCleanup(daemon.terminate)
        cli_case.wait_until(lambda: accepts(port), argv[0], daemon)

    def make_certificate(self):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=mail",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", self.dir / "key", "-out", self.dir / "cert"],
                       check=True, capture_output=True)
        self.settings += f'ca-file = "{self.dir}/cert"\n'


def has_dovecot():
    """Dovecot 2.4 has another syntax."""
    return os.path.exists("/usr/lib/dovecot/pop3") and subprocess.getoutput("/usr/sbin/dovecot --version").startswith("2.3")


@unittest.skipUnless(os.geteuid() == 0 and has_dovecot() and os.path.exists("/usr/sbin/postfix"), "needs root, Dovecot 2.3 and Postfix")
class Mail(Case):
    def start_dovecot(self, ssl="yes"):
        self.make_certificate()
        self.imap, self.imaps, self.pop3 = free_port(), free_port(), free_port()
        self.message = self.dir / "home/Maildir/new/1.mail"
        for part in "new", "cur", "tmp":
            (self.dir / "home/Maildir" / part).mkdir(parents=True)
        self.message.write_text("Subject: hello\n\nhello\n")
        subprocess.run(["chown", "-R", "65534:65534", self.dir / "home"], check=True)
        self.write("users", f"ann:{{PLAIN}}{PASSWORD}:65534:65534::{self.dir}/home\n")
        conf = self.write("dovecot.conf", f"""
            base_dir = {self.dir}/run
            state_dir = {self.dir}/state
            log_path = {self.dir}/dovecot.log
            listen = 127.0.0.1
            protocols = imap pop3
            ssl = {ssl}
            ssl_cert = <{self.dir}/cert
            ssl_key = <{self.dir}/key
            auth_verbose = yes
            auth_failure_delay = 0
            mail_location = maildir:~/Maildir
            passdb {{\ndriver = passwd-file\nargs = {self.dir}/users\n}}
            userdb {{\ndriver = passwd-file\nargs = {self.dir}/users\n}}
            service anvil {{\nunix_listener anvil-auth-penalty {{\nmode = 0\n}}\n}}
            service auth {{\nunix_listener {self.dir}/sasl {{\nmode = 0666\n}}\n}}
            service imap-login {{\ninet_listener imap {{\nport = {self.imap}\n}}
                                  inet_listener imaps {{\nport = {self.imaps if ssl == "yes" else 0}\n}}\n}}
            service pop3-login {{\ninet_listener pop3 {{\nport = {self.pop3}\n}}\ninet_listener pop3s {{\nport = 0\n}}\n}}
            """)
        self.start(self.imap, "/usr/sbin/dovecot", "-F", "-c", conf)

    def start_postfix(self, recipients="inline:{ann@example.org=yes}", sasl="yes"):
        self.smtp = free_port()
        for name in "etc", "data", "queue/pid", "queue/private", "queue/public", "queue/incoming":
            (self.dir / name).mkdir(parents=True)
            if name not in ("etc", "queue/pid"):
                shutil.chown(self.dir / name, pwd.getpwnam("postfix").pw_uid)
        self.write("etc/main.cf", "\n".join([
            "compatibility_level = 3.6", f"queue_directory = {self.dir}/queue", f"data_directory = {self.dir}/data",
            "myhostname = mail.example.org", "mydestination = example.org", "inet_protocols = ipv4", "alias_maps =",
            f"maillog_file = {self.dir}/postfix.log", f"maillog_file_prefixes = {self.dir}", "smtpd_peername_lookup = no",
            f"local_recipient_maps = {recipients}", f"smtpd_sasl_auth_enable = {sasl}", "smtpd_sasl_type = dovecot",
            f"smtpd_sasl_path = {self.dir}/sasl", "smtpd_tls_security_level = may",
            f"smtpd_tls_chain_files = {self.dir}/key, {self.dir}/cert", ""]))
        self.write("etc/master.cf", f"127.0.0.1:{self.smtp} inet n - n - - smtpd\ncleanup unix n - n - 0 cleanup\n"
                                    "rewrite unix - - n - - trivial-rewrite\ntlsmgr unix - - n - 1 tlsmgr\nanvil unix - - n - 1 anvil\n"
                                    "proxymap unix - - n - - proxymap\npostlog unix-dgram n - n - 1 postlogd\n")
        self.start(self.smtp, "/usr/lib/postfix/sbin/master", "-c", self.dir / "etc", "-s")

    def log(self, name, pattern):
        path = self.dir / name
        cli_case.wait_until(lambda: path.exists() and re.search(pattern, path.read_text()), lambda: pattern + path.read_text())
        return path.read_text()

    def test_imap_logs_in_over_tls_and_changes_nothing(self):
        self.start_dovecot()
        login = self.login()
        self.expect(None, "", f"imap://127.0.0.1:{self.imap} {login}", f"imaps://127.0.0.1:{self.imaps} {login}",
                    f"imap://127.0.0.1:{self.imap}", f"pop3://127.0.0.1:{self.pop3}")
        logins = re.findall(r"Login: .*", self.log("dovecot.log", r"(?s)Login: .*Login: "))
        self.assertEqual([line for line in logins if ", TLS," not in line], [])
        self.assertTrue(self.message.exists())

    def test_pop3_deletes_nothing(self):
        self.start_dovecot()
        self.expect(None, "", f"pop3://127.0.0.1:{self.pop3} {self.login()}")
        self.log("dovecot.log", r"Logged out top=0/0, retr=0/0, del=0/1")

    def test_a_broken_mailbox_is_an_outage(self):
        self.start_dovecot()
        (self.dir / "home/Maildir/cur").chmod(0)
        self.expect(FAILED, " NO ", f"imaps://127.0.0.1:{self.imaps} {self.login()}")

    def test_an_untrusted_certificate_is_an_outage(self):
        settings = self.settings
        self.start_dovecot()
        self.settings = settings
        self.expect(FAILED, "certificate", f"imap://127.0.0.1:{self.imap} tls=yes")

    def test_a_password_travels_unencrypted_only_on_request(self):
        self.start_dovecot(ssl="no")
        self.expect(FAILED, "STARTTLS", f"imap://127.0.0.1:{self.imap} {self.login()}")
        self.assertNotIn("ann", self.log("dovecot.log", "no auth attempts"))
        self.expect(None, "", f"imap://127.0.0.1:{self.imap} {self.login()} tls=no")

    def test_a_rejected_login_is_not_repeated_until_its_file_changes(self):
        self.start_dovecot()
        probe = f"imaps://127.0.0.1:{self.imaps} {self.login(password='outdated')}"
        for _ in range(3):
            self.expect(UNKNOWN, "the server rejected the login; holter tries again after 10m", probe)
        self.login()
        self.expect(None, "", probe)
        self.assertEqual(self.log("dovecot.log", "Login: ").count("Password mismatch"), 1)

    def test_a_broken_user_database_is_an_outage(self):
        self.start_dovecot()
        (self.dir / "users").chmod(0)
        self.expect(FAILED, "the server cannot check logins", f"imaps://127.0.0.1:{self.imaps} {self.login()}")

    def test_smtp_names_a_recipient_and_sends_no_mail(self):
        self.start_dovecot()
        self.start_postfix()
        self.expect(None, "", f"smtp://127.0.0.1:{self.smtp} {self.login()} to=ann@example.org")
        self.log("postfix.log", r"ehlo=2 starttls=1 auth=1 mail=1 rcpt=1 quit=1 commands=7")
        self.expect(None, "", f"smtp://127.0.0.1:{self.smtp}")
        self.log("postfix.log", r"ehlo=1 noop=1 quit=1 commands=3")

    def test_smtp_finds_what_a_greeting_does_not_show(self):
        self.make_certificate()
        self.start_postfix(recipients="fail:database", sasl="no")
        self.expect(FAILED, "451 4.3.0 <ann@example.org>: Temporary lookup failure", f"smtp://127.0.0.1:{self.smtp} to=ann@example.org")
        self.expect(FAILED, "the server offers no login", f"smtp://127.0.0.1:{self.smtp} {self.login()}")


@unittest.skipUnless(os.path.exists("/usr/sbin/slapd"), "needs OpenLDAP")
class Ldap(Case):
    def test_it_binds_and_reads_one_entry(self):
        self.make_certificate()
        port = free_port()
        conf = self.write("slapd.conf", f"include /etc/ldap/schema/core.schema\nTLSCertificateFile {self.dir}/cert\n"
                                        f"TLSCertificateKeyFile {self.dir}/key\nsecurity simple_bind=128\ndatabase ldif\ndirectory {self.dir}\n"
                                        f"suffix o=shop\nrootdn cn=ann,o=shop\nrootpw {PASSWORD}\n")
        subprocess.run(["/usr/sbin/slapadd", "-f", conf], input=b"dn: o=shop\nobjectClass: organization\no: shop\n", check=True)
        self.start(port, "/usr/sbin/slapd", "-d0", "-f", conf, "-h", f"ldaps://127.0.0.1:{port}")
        url, login = f"ldaps://127.0.0.1:{port}", self.login("cn=ann,o=shop")
        self.expect(None, "", url, f"{url}/o=shop {login}")
        self.expect(FAILED, "No such object", f"{url}/ou=gone,o=shop {login}")
        self.expect(UNKNOWN, "rejected the login", f"{url} {self.login('cn=ann,o=shop', 'outdated')}")


class Connection(Case):
    def test_a_closed_port_and_a_mute_server_are_outages(self):
        with socket.socket() as closed, socket.create_server(("127.0.0.1", 0)) as mute:
            closed.bind(("127.0.0.1", 0))
            self.expect(FAILED, "Connection refused", f"smtp://127.0.0.1:{closed.getsockname()[1]}")
            self.settings = 'probe-timeout = "1s"\n'
            self.expect(FAILED, "timed out", f"imap://127.0.0.1:{mute.getsockname()[1]}")

    def test_http_logs_in(self):
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                is_known = self.headers["Authorization"] == "Basic " + base64.b64encode(f"ann:{PASSWORD}".encode()).decode()
                self.send_error(int(self.path[1:]) if is_known else 401)

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        url = f"http://127.0.0.1:{server.server_port}"
        self.expect(None, "", f"{url}/200 {self.login()} tls=no")
        self.expect(FAILED, "HTTP 503", f"{url}/503 {self.login()} tls=no")
        self.expect(UNKNOWN, "rejected the login", f"{url}/403 {self.login()} tls=no")
        self.expect(UNKNOWN, "rejected the login", f"{url}/200 {self.login(password='outdated')} tls=no")

    def test_a_login_file_must_be_private(self):
        login = self.login()
        (self.dir / "login").chmod(0o644)
        self.expect(UNKNOWN, "readable by other users", f"imaps://127.0.0.1:{free_port()} {login}")


class Command(Case):
    def plugin(self, script, name="check_mail"):
        path = self.write(name, f"#!/bin/sh\n{script}\n")
        os.chmod(path, 0o755)
        return f"exec:{path}"

    def expect_end_of(self, pid_file):
        pid = int(pid_file.read_text())
        try:
            cli_case.wait_until(lambda: not re.match(r"[RSD]", subprocess.getoutput(f"ps -o stat= -p {pid}")), "the plugin's child")
        except AssertionError:
            os.kill(pid, signal.SIGKILL)
            raise

    def test_nagios_statuses(self):
        plugin = self.plugin('echo "queue is long | size=9"; echo more; exit $1')
        for status, severity in enumerate([None, WARNS, FAILED, UNKNOWN, UNKNOWN]):
            self.expect(severity, 'queue is long"' if severity else "", f"{plugin} {status} -p {PASSWORD}")

    def test_a_warning_hides_no_failure(self):
        plugin = self.plugin('echo "status $1"; exit $1')
        self.expect(FAILED, "status 2", f"{plugin} 1", f"{plugin} 2")

    @unittest.skipUnless(os.path.exists("/usr/lib/nagios/plugins/check_tcp"), "needs the monitoring plugins")
    def test_a_real_plugin(self):
        with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            plugin = "exec:/usr/lib/nagios/plugins/check_tcp -H 127.0.0.1 -p"
            self.expect(None, "", f"{plugin} {server.getsockname()[1]}")
            self.expect(FAILED, "Connection refused", f"{plugin} {closed.getsockname()[1]}")

    def test_a_missing_or_crashing_plugin_is_unknown(self):
        self.expect(UNKNOWN, "not found", f"exec:{self.dir}/absent")
        self.expect(UNKNOWN, "killed by signal 9", self.plugin("kill -9 $$"))

    def test_it_leaves_no_process_behind(self):
        child = f"[ -s {self.dir}/pid ] && exit; sleep 600 >/dev/null 2>&1 & echo $! >{self.dir}/pid"
        self.expect(None, "", self.plugin(child))
        self.expect_end_of(self.dir / "pid")

    def test_it_has_a_deadline(self):
        self.settings = 'probe-timeout = "1s"\n'
        self.expect(FAILED, "timed out", self.plugin("sleep 600"))

    def test_allow_exec_forbids_it(self):
        conf = pathlib.Path(self.configure(self.plugin("exit 0")))
        conf.write_text("allow-exec = no\n" + conf.read_text())
        self.assertIn("disabled by allow-exec", cli_case.run("snapshot", f"--config={conf}").stderr)

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_root_runs_nothing_that_another_user_can_change(self):
        conf = self.configure(self.plugin(f"touch {self.dir}/ran"))
        for path in conf, f"{self.dir}/check_mail":
            os.chown(path, 65534, 0)
            self.expect(UNKNOWN, f"another user can change {path}", conf=conf)
            os.chown(path, 0, 0)
        self.assertFalse((self.dir / "ran").exists())
        self.expect(None, "", conf=conf)
        self.assertTrue((self.dir / "ran").exists())


class Action(do_case.Do):
    def ready(self, status):
        """The probe succeeds until the server is ready, and would not run again for an hour."""
        self.balancer.state, self.balancer.peers = "DRAIN", "app,n2,0,UP,40,2,\n"
        self.put("check", f"#!/bin/sh\necho 'show stat' | socat - unix:{self.lab}/haproxy.sock | grep -q DRAIN && exit\n"
                          f"echo 'no mailbox'; exit {status}\n", 0o755)
        self.put("holter.conf", f'cluster shop {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.lab}/haproxy.sock"}}\n'
                                f'probe = {{"app=exec:{self.lab}/check"}}\nprobe-interval = "1h"\nprobe-timeout = "30s"\n}}\n')
        wait = ["--wait=8s"] if status == 2 else []
        return cli_case.run("do", f"--config={self.lab}/holter.conf", "--yes", *wait, "server-ready", "app/n1", env=self.environment)

    @unittest.skipUnless(shutil.which("socat"), "needs socat")
    def test_only_a_new_attempt_verifies_it(self):
        failed = self.ready(2)
        self.assertEqual(failed.returncode, 3, failed.stdout + failed.stderr)
        self.assertIn("app is still down", failed.stdout + failed.stderr)
        warned = self.ready(1)
        self.assertEqual(warned.returncode, 0, warned.stdout + warned.stderr)


class Reach(do_case.Do):
    def run_with(self, command, *probes):
        self.balancer.stats = "# pxname,svname,scur,status,type,addr,mode,\n" + "".join(
            f"{name},a,0,UP,2,127.0.0.1:{port},{mode},\n{name},BACKEND,0,UP,1,,{mode},\n"
            for name, port, mode in (("web", 80, "http"), ("imap", 993, "tcp"), ("queue", 9999, "tcp")))
        self.put("holter.conf", f'cluster shop {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.lab}/haproxy.sock"}}\n'
                                f'probe = {{{", ".join(map(json.dumps, probes))}}}\nprobe-timeout = "30s"\n}}\n')
        result = cli_case.run(command, f"--config={self.lab}/holter.conf", env=self.environment)
        return " ".join((result.stdout + result.stderr).split())

    def test_an_ok_names_the_tcp_services_without_a_probe(self):
        self.assertRegex(self.run_with("status"), "OK.* HAProxy sees only the connections of imap and queue;")
        self.assertIn("only the connections of queue;", self.run_with("status", "imap=exec:/bin/true"))
        self.assertNotIn("only the connections", self.run_with("status", "imap=exec:/bin/true", "queue=exec:/bin/true"))

    def test_review_prints_the_probes_to_add(self):
        self.assertIn('probe = {"imap=imaps://host.example.org login-file=/etc/holter/probe.login", '
                      '"queue=exec:/usr/lib/nagios/plugins/check_example"}', self.run_with("review"))
        self.assertNotIn("probe =", self.run_with("review", "imap=exec:/bin/true", "queue=exec:/bin/true"))


if __name__ == "__main__":
    cli_case.main()
