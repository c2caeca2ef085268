#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter review of files that are no CIB, and what it asks the scheduler."""

import gzip
import io
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tarfile
import unittest

sys.dont_write_bytecode = True
import overlap  # noqa: E402
from cli_case import Case, have_scheduler, run  # noqa: E402
from review_cases import CIB, FAKE_HAPROXY  # noqa: E402

PATH = f"{os.environ['PATH']}:/usr/sbin:/sbin"


def needs(program):
    return unittest.skipUnless(shutil.which(program, path=PATH), f"{program} is not installed")


class Files(Case):
    def review(self, text, *options):
        path = os.path.join(self.folder.name, "pasted.txt")
        with open(path, "wb") as file:
            file.write(text if isinstance(text, bytes) else text.encode())
        done = run("review", path, "--format=json", *options, env={"HOME": self.folder.name})
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def found(self, text, *options):
        return [(f["code"], f["subject"]) for f in self.review(text, *options)["findings"]]

    def assert_one(self, text, code, severity, words):
        """The only finding of this code, with --all."""
        findings = [f for f in self.review(text, "--all")["findings"] if f["code"] == code]
        self.assertEqual([f["severity"] for f in findings], [severity], findings)
        self.assertRegex(f"{findings[0]['text']}; {findings[0]['evidence']}", words)

    def assert_only_noted(self, text, words):
        answer = self.review(text)
        self.assertEqual(answer["findings"], [])
        self.assertIn(words, " ".join(answer["not_checked"]))

    def trap(self):
        """A script, and the file that shows that it was run."""
        ran = os.path.join(self.folder.name, "ran")
        script = self.write("trap", f"#!/bin/sh\ntouch {ran}\n")
        os.chmod(script, 0o755)
        return script, ran


COROSYNC = f"""totem {{
    version: 2
    transport: knet
    token: 3000
}}
logging {{
    to_syslog: no
}}
nodelist {{
    node {{
        name: {socket.gethostname()}
        nodeid: 1
        ring0_addr: 127.0.0.1
    }}
    node {{
        name: pine
        nodeid: 2
        ring0_addr: 127.0.0.2
    }}
}}
quorum {{
    provider: corosync_votequorum
    two_node: 1
}}
"""


def totem(*lines):
    return ("token: 3000", "\n".join(lines))


def interface(*lines):
    return totem("interface {", *lines, "}")


def logging(*lines):
    return ("to_syslog: no", "\n".join(("to_syslog: no", *lines)))


UDP, UDPU, DEFAULT = (("transport: knet", line) for line in ("transport: udp", "transport: udpu", ""))
SECOND_LINK = ("ring0_addr: 127.0.0.1", "ring0_addr: 127.0.0.1\nring1_addr: 127.0.1.1", "ring0_addr: 127.0.0.2",
               "ring0_addr: 127.0.0.2\nring1_addr: 127.0.1.2")
KEY = f"key: {'k' * 128}"
# Each has pairs of an old and a new text.
REFUSED = (
    totem("token 3000"), ("no\n}", "no"), ("no\n}", "no\n}\n}"), ("no\n}", "no\n} # logging"), ("logging {", "logging { # logs"),
    ("logging {", "{"), ("logging {", "logging\n{"), ("two_node: 1\n}", "two_node: 1"), totem("interface { linknumber: 0 }"), totem("#" * 600),
    ("version: 2", "version: 3"), ("version: 2\n", "\n"), ("two_node: 1", "two_node: yes"), ("transport: knet", "transport: tcp"),
    ("transport: knet", "transport: iba"), totem("link_mode: fast"), totem("knet_compression_model: none"), totem("knet_compression_level: high"),
    totem("token: 3s"), totem("token: 10"), totem("token: 3000 # ms"), totem("token: 125"), totem("token_retransmits_before_loss_const: 100"),
    totem("token_retransmit: 29"), totem("hold: 13"), totem("consensus: 40"), totem("join: 3601"),
    totem("crypto_cipher: aes256", KEY), totem("crypto_hash: sha3", KEY), totem("secauth: on", "crypto_hash: none", KEY),
    totem("crypto_cipher: 3des", "crypto_hash: sha1", KEY), totem("crypto_model: gnutls"), UDPU + totem("secauth: on", KEY),
    ("nodeid: 2", "nodeid: 1"), ("nodeid: 2", "nodeid: 01"), ("nodeid: 2", "nodeid: 0"), ("nodeid: 2", "nodeid: 65536"), DEFAULT + ("nodeid: 2", ""),
    SECOND_LINK[2:], SECOND_LINK + ("name: pine", ""), SECOND_LINK + UDPU, ("ring0_addr: 127.0.0.2", "ring0_addr: 127.0.0.2\nring8_addr: 127.0.8.2"),
    ("ring0_addr: 127.0.0.2", "ring1_addr: 127.0.0.2"), ("ring0_addr: 127.0.0.1", "", "ring0_addr: 127.0.0.2", ""), ("127.0.0.2", "::2"),
    totem("ip_version: ipv6"), interface("linknumber: 1", "knet_link_priority: 2"), interface("linknumber: 8", "knet_link_priority: 2"), interface("ttl: 2"),
    UDPU + interface("knet_link_priority: 2"), UDP, UDP + interface("mcastaddr: 127.0.0.9"), ("nodelist {", "nodes {") + interface("bindnetaddr: 127.0.0.0"),
    logging("debug: yes"), logging("to_stderr: true"), logging("timestamp: yes"), logging("syslog_facility: local8"), logging("syslog_priority: warn"),
    logging("logger_subsys {", "debug: on", "}"), logging("logger_subsys {", "subsys: QUORUM", "debug: no", "}"),
    ("quorum {", "uidgid {\nuser: root\n}\nquorum {"))
ACCEPTED = (
    (), ("totem {", "totem: {"), ("logging {", "compatibility: whitetank\nlogging {"), ("\n", "\r\n"), UDPU, DEFAULT, SECOND_LINK,
    totem("token: 0"), totem("token: 127"), totem("token: 100", "token_retransmit: 30"), totem("hold: 14"), totem("join: 3599"), totem("#" * 500),
    totem("secauth: on", KEY), UDPU + totem("secauth: on", "crypto_cipher: none", "crypto_hash: none"),
    ("nodeid: 2", "nodeid: 65535"), UDPU + ("nodeid: 2", ""), ("name: pine", ""), ("ring0", "ring1"), interface("ttl: 1"),
    UDP + totem("cluster_name: shop"), UDP + interface("mcastaddr: 239.1.1.1", "ttl: 2"),
    logging("to_stderr: off", "timestamp: hires", "syslog_facility: local5", "logger_subsys {", "subsys: QUORUM", "debug: off", "}"))


def edited(pairs):
    text = COROSYNC
    for old, new in zip(pairs[::2], pairs[1::2]):
        text = text.replace(old, new)
    return text


class Corosync(Files):
    def test_a_sound_file(self):
        self.assert_only_noted(f"$ cat corosync.conf\n{COROSYNC}", "was skipped")

    def test_a_file_for_corosync_2(self):
        text = edited(UDPU + SECOND_LINK + totem("secauth: on"))
        self.assert_only_noted(text, "corosync 3 refuses it")
        self.assert_one(text, "corosync-refuses", "info", "is for corosync 2")

    @needs("corosync")
    def test_corosync_judges_the_file_of_another_host(self):
        log = os.path.join(self.folder.name, "corosync.log")
        foreign = (f"name: {socket.gethostname()}", "name: oak", "127.0.0.", "192.0.2.", *logging("to_logfile: yes", f"logfile: {log}"))
        self.assertEqual(self.found(edited(foreign + totem("secauth: on", "keyfile: /etc/elsewhere/authkey"))), [])
        self.assert_one(edited(foreign + interface("bindnetaddr: 192.0.2.0")), "daemon-warns", "info", "bindnetaddr")
        self.assert_one(edited(foreign + totem(f"{'k' * 300}: 1")), "corosync-refuses", "critical", "too long; corosync -t of this host: line 4")
        self.assert_one(edited(foreign).replace("\n", "\r"), "corosync-refuses", "critical", "carriage return")
        self.assertFalse(os.path.exists(log))

    def refusals(self, pairs):
        return sum(code == "corosync-refuses" for code, _ in self.found(edited(pairs), "--all"))

    def test_what_corosync_refuses(self):
        self.assertEqual([pairs for pairs in REFUSED if not self.refusals(pairs)], [])
        self.assertEqual([pairs for pairs in ACCEPTED if self.refusals(pairs)], [])

    def test_one_mistake_is_one_finding(self):
        for pairs in totem("token: 10"), totem("token: 3s"), totem("consensus: 40"), ("nodeid: 2", "nodeid: two"), SECOND_LINK[2:], ("no\n}", "no"):
            self.assertEqual([code for code, _ in self.found(edited(pairs))], ["corosync-refuses"], pairs)

    def test_a_setting_outside_its_section(self):
        self.assertEqual(self.found(edited(("logging {", "token: 10000\nlogging {"))), [("corosync-misspelt", "token")])
        self.assertEqual(self.found(edited(totem("wait_for_all: 0"))), [("corosync-misspelt", "totem.wait_for_all")])

    def test_malformed_addresses(self):
        """corosync would look these up in DNS."""
        for address in "127.0.0.256", "127.0.0.2/8", "127.0.0.2 # pine":
            self.assertEqual(self.refusals(("127.0.0.2", address)), 1, address)
        self.assertEqual(self.refusals(("127.0.0.2", "pine.example")), 0)

    @needs("corosync")
    def test_corosync_agrees(self):
        def accepts(pairs):
            path = self.write("corosync.conf", f"system {{\n    state_dir: {self.folder.name}\n}}\n{edited(pairs)}")
            return subprocess.run(["corosync", "-t", "-c", path], env={"PATH": PATH}, capture_output=True, check=False).returncode == 0
        if not accepts(()):
            self.skipTest("corosync cannot check a file here")
        self.assertEqual([pairs for pairs in REFUSED if accepts(pairs)], [])
        self.assertEqual([pairs for pairs in ACCEPTED if not accepts(pairs)], [])

    def test_what_corosync_accepts(self):
        self.assertEqual(self.found(COROSYNC[:COROSYNC.index("quorum {")]), [("quorum-provider-missing", "quorum.provider")])
        self.assertEqual(self.found(COROSYNC.replace("two_node", "two_nodes")),
                         [("two-node-missing", "quorum.two_node"), ("corosync-misspelt", "quorum.two_nodes")])


HAPROXY = """global
    user somebody-else
    stats socket /run/elsewhere/admin.sock mode 660 group operators
defaults
    mode http
    timeout connect 5s
    timeout client 30s
    timeout server 30s
    errorfile 503 /etc/elsewhere/503.http
frontend www
    bind www.invalid:443 ssl crt /etc/elsewhere/www.pem alpn h2
    acl office src -f /etc/elsewhere/office.lst
    http-request deny unless office
    default_backend app
backend app
    balance roundrobin
    server one one.invalid:80 init-addr libc,none check
    server two "${TWO}:80" check
"""


@needs("haproxy")
class HAProxy(Files):
    def test_what_is_on_another_host_is_no_mistake(self):
        answer = self.review(HAPROXY)
        self.assertEqual(answer["findings"], [])
        self.assertIn("(lines 2-3, 9, 11-12, 17-18)", " ".join(answer["not_checked"]))

    def test_what_is_left_out_causes_no_complaint(self):
        more = ('listen more\n bind quic4@:443 ssl crt /a.pem\n option httpchk GET "${URI}"\n http-check expect status 200\n server s $ADDRESS check\n'
                "peers pair\n peer oak 192.0.2.1:1024\nresolvers dns\n nameserver own 127.0.0.1:53\n")
        answer = self.review(HAPROXY + more, "--all")
        self.assertEqual(answer["findings"], [])
        self.assertNotRegex(" ".join(answer["not_checked"]), "stopped|not run")

    def test_a_value_may_look_like_an_option(self):
        self.assertEqual(self.found(HAPROXY.replace("mode 660", "level user mode 660").replace("none check\n", "none check cookie group\n")), [])

    def test_what_haproxy_refuses(self):
        for old, new, subject, words in (("balance roundrobin", "balanse roundrobin", "line 16", "balanse"),
                                         ("none check\n", "none check bakup\n", "line 17", "bakup"),
                                         ("mode 660", "level root", "line 3", "level"),
                                         ("user somebody-else", "tune.bufsize big", "line 2", "tune.bufsize"),
                                         ("unless office", "unless ofice", "line 13", "ofice"),
                                         ("default_backend app", "default_backend ap", "haproxy.cfg", "'ap'")):
            with self.subTest(new):
                findings = self.review(HAPROXY.replace(old, new, 1))["findings"]
                self.assertEqual([(f["code"], f["subject"], words in f["text"]) for f in findings], [("haproxy-refuses", subject, True)], findings)

    def test_it_judges_the_original_bytes(self):
        self.assert_one(HAPROXY.replace("    balance", "\u00a0balance"), "haproxy-refuses", "critical", "no-break space.*line 16")
        self.assert_one(HAPROXY[HAPROXY.index("defaults"):].replace("defaults", "maxconn 9\ndefaults"), "haproxy-refuses", "critical", "out of section")
        plain = "defaults\n timeout client 1s\nfrontend www\n bind 127.0.0.1:80"
        refuses = subprocess.run(["haproxy", "-c", "-f", self.write("plain", plain)], env={"PATH": PATH}, capture_output=True, check=False).returncode
        for text in plain, HAPROXY.rstrip(), HAPROXY + "# the end":
            self.assert_one(text, *(("haproxy-refuses", "critical") if refuses else ("file-damaged", "warning")), "no newline")

    def test_explain_knows_its_alerts(self):
        head = "defaults\n timeout client 1s\nfrontend www\n bind 127.0.0.1:80\n"
        for text, words in ((" mode tcp", "newline"), (" http-request deny\n", "TCP mode"), (" reqadd a\n", "older HAProxy"),
                            (" tcp-request content reject if office\n", "ACL office"), (" acl a src -f /etc/elsewhere/a\n", "cannot read /etc/elsewhere/a"),
                            (" bind 127.0.0.1:443 ssl crt /etc/elsewhere/a\n", "cannot load /etc/elsewhere/a"), (head, "defines www twice")):
            said = subprocess.run(["haproxy", "-c", "-f", self.write("cfg", head + text)], env={"PATH": PATH}, capture_output=True, text=True, check=False)
            self.assertIn(words, " ".join(run("explain", self.write("log", said.stderr)).stdout.split()))
        old = "[ALERT] 083/124408 (9) : parsing [/etc/haproxy/haproxy.cfg:103] : 'server' expects a name\n"
        self.assertIn("error on line 103", run("explain", self.write("log", old)).stdout)

    def test_a_repeated_warning_is_one_finding(self):
        text = HAPROXY + "".join(f"listen db{n}\n mode tcp\n bind :{n}\n http-request deny\n" for n in range(1, 101))
        self.assert_one(text, "daemon-warns", "warning", "'http-request' rules ignored.*99 more")

    def test_an_equals_sign_after_a_keyword(self):
        self.assert_one(HAPROXY + "    retries=3\n", "haproxy-refuses", "critical", "unknown keyword 'retries='.*line 19")

    def test_a_quoted_address_opens_no_file(self):
        answer = self.review(HAPROXY + f'frontend more\n bind ":80 ssl crt {self.folder.name}/a.pem"\n')
        self.assertNotIn("SSL certificate", json.dumps(answer))

    def test_its_memory_is_limited(self):
        os.chmod(self.write("haproxy", FAKE_HAPROXY + "printf '[ALERT] (7) : out of memory at '\nulimit -v\nexit 1\n"), 0o755)
        done = run("review", self.write("cfg", HAPROXY), "--format=json", env={"HOME": self.folder.name, "PATH": self.folder.name})
        self.assertIn("out of memory at 1048576", " ".join(json.loads(done.stdout)["not_checked"]))

    def test_a_refusal_counts_only_if_a_known_good_file_passes(self):
        alert = "[ALERT] (7) : parsing [$3:2] : this expects a number\n[ALERT] (7) : Error(s) found in configuration file : $3"
        for begin, findings, note in (FAKE_HAPROXY, ["haproxy-refuses"], False), ("#!/bin/sh\n", [], True):
            os.chmod(self.write("haproxy", begin + f'echo "{alert}"\nexit 1\n'), 0o755)
            done = run("review", self.write("cfg", HAPROXY), "--format=json", env={"HOME": self.folder.name, "PATH": self.folder.name})
            self.assertEqual([f["code"] for f in json.loads(done.stdout)["findings"]], findings)
            self.assertEqual("also rejects a known good file" in done.stdout, note)

    def test_a_file_for_another_version(self):
        old = HAPROXY + "    reqadd X-A:\\ b\n    rspdel ^Server\n"
        self.assert_only_noted(old, "older version")
        self.assert_one(old, "haproxy-refuses", "info", "reqadd.*line 19, and 1 more")
        self.assertEqual(self.found(HAPROXY + "    server three 192.0.2.3:80 check init-state down\n"), [])

    def test_what_an_older_version_accepts_is_no_risk(self):
        removed = "".join(f"    reqadd X-{n}:\\ b\n" for n in range(60))
        for lines in removed, " bind-process 2-4\nglobal\n nbproc 4\n", " reqisetbe ^Host app\n", " option httpchk GET / HTTP/1.1\\r\\nHost:\\ www\n":
            with self.subTest(lines[:20]):
                self.assertEqual(self.found(HAPROXY + lines), [])

    def test_an_older_version_needs_no_last_newline(self):
        old = HAPROXY + "    reqadd X-A:\\ b"
        self.assert_only_noted(old, "older version")
        self.assertRegex(json.dumps(self.review(old, "--all")["findings"]), "no longer accepts the file: it has no newline")
        self.assertEqual(self.found(old + "\n", self.write("more.cfg", "backend more\n server a 192.0.2.9:80")), [])
        self.assertEqual(self.found(old.replace("    balance", "\u00a0balance")), [("haproxy-refuses", "line 16")])

    def test_what_another_build_accepts_is_no_risk(self):
        self.assertEqual(self.found(HAPROXY.replace("global\n", "global\n tune.zlib.memlevel 4\n tune.zlib.windowsize 12\n")), [])

    def test_a_fetch_of_an_undefined_backend(self):
        rule = "frontend more\n bind :81\n monitor-uri /up\n monitor fail if { nbsrv(%s) eq 0 }\n"
        self.assert_one(HAPROXY + rule % "ap", "haproxy-refuses", "critical", "unable to find backend 'ap'")
        self.assertEqual(self.found(HAPROXY + rule % "app"), [])

    def test_what_a_newer_version_accepts_is_no_risk(self):
        for lines in ("acl both acl(office)\n http-request deny if both", "http-request set-timeout  client 5s", "bind abnsz@edge",
                      "http-request set-header X-A %[query,param(a)]", "compression minsize-res 1k", "backend logs\n mode log\n balance log-hash crc32",
                      "backend checked\n option httpchk GET / HTTP/1.1 www", "healthcheck deep\n type httpchk",
                      'log-format "%ci #%[fc_glitches]"', "backend multipath\n server a mptcp@192.0.2.2:80",
                      "global\n expose-experimental-directives\nlisten more\n bind :81\n http-request normalize-uri path-merge-slashes"):
            with self.subTest(lines):
                self.assertEqual(self.found(HAPROXY.replace("    default_backend app\n", f" default_backend app\n {lines}\n")), [])

    def test_a_newer_keyword_excuses_no_other_mistake(self):
        for lines, words in (("bind :444 ssl crt /a.pem strict-sni alpnn h2", "alpnn"), ("acl a hdrr(host) acme.com", "hdrr"),
                             ("server shard ip.invalid:80 init-addr none chek", "chek"), ("guid a\n http-request deny if profile", "no such ACL : 'profile'"),
                             ("option httpchk GET / HTTP/1.1 Host: www", "unexpected argument"), ("client timeout 5s", "'client'")):
            with self.subTest(lines):
                self.assert_one(f"{HAPROXY}listen more\n bind :81\n {lines}\n", "haproxy-refuses", "critical", words)
        text = HAPROXY.replace("backend app\n    balance roundrobin", "backend other\n balance log-hash crc32\nbackend app\n balance roundrobbin # not guid")
        self.assert_one(text, "haproxy-refuses", "critical", "balance only supports.*line 18$")

    def test_no_certificate_is_opened(self):
        certificate = self.write("a.pem", "no certificate")
        for option in "crt", "default-crt", "crt-list", "ca-file":
            with self.subTest(option):
                answer = self.review(HAPROXY + f"frontend more\n bind :444 ssl strict-sni {option} {certificate}\n default_backend app\n", "--all")
                self.assertEqual(answer["findings"], [])
                self.assertNotIn("stopped at", " ".join(answer["not_checked"]))

    def test_nothing_is_run(self):
        script, ran = self.trap()
        lua = self.write("trap.lua", f"io.open('{ran}', 'w'):close()\n")
        loads = "".join(f"    {word} {lua}\n" for word in ("lua-load", "lua-load-per-thread", '"lua"-load', "lua\\x2dload"))
        text = HAPROXY.replace("global\n", f"global\n{loads}    external-check\n")
        text += f"    option external-check\n    external-check command {script}\nprogram p\n    command {script}\nring r\n    backing-file {ran}\n"
        self.assertEqual(self.found(text), [])
        self.assertFalse(os.path.exists(ran))


SCRIPT = """vrrp_script alive {
    script "/opt/elsewhere/check"
    user somebody-else
}
"""
KEEPALIVED = SCRIPT + """vrrp_instance shop {
    interface elsewhere0
    virtual_router_id 51
    priority 100
    virtual_ipaddress {
        192.0.2.10/24 dev elsewhere1
    }
    track_script {
        alive
    }
}
"""
DIRECTOR = """virtual_server 192.0.2.10 25 {
    lb_algo rr
    lb_kind DR
    protocol TCP
    quorum 1
    real_server 192.0.2.11 25 {
        weight 1
    }
}
"""
NO_FAILOVER = ("keepalived-no-failover", "192.0.2.10")


class Keepalived(Files):
    def test_what_is_on_another_host_is_no_mistake(self):
        self.assert_only_noted("global_defs { script_user somebody-else }\nnet_namespace elsewhere\n" + KEEPALIVED, "run keepalived -t there")
        self.assert_only_noted(KEEPALIVED.replace(SCRIPT, "include scripts.conf\n"), "included files")
        self.assert_only_noted(KEEPALIVED.replace("interface elsewhere0", "@oak interface a0\n@pine interface b0"), "other than @oak")

    def test_a_check_that_cannot_move_the_vip(self):
        self.assert_one(KEEPALIVED.replace(SCRIPT, "") + SCRIPT, NO_FAILOVER[0], "warning", "ignores the check alive")
        self.assertEqual(self.found(KEEPALIVED.replace("user somebody-else", "weight 20").replace("priority 100", "nopreempt")), [NO_FAILOVER])
        self.assertEqual(self.found(KEEPALIVED.replace("user somebody-else", "weight 20").replace("priority 100", "priority 255")), [NO_FAILOVER])

    def test_the_files_of_a_pair(self):
        text = KEEPALIVED.replace("user somebody-else", "weight 20")
        other = self.write("other.conf", text.replace("id 51", "id 52").replace("priority 100", "priority 50"))
        self.assertEqual(self.found(text, other), [("keepalived-conf-differs", "192.0.2.10"), NO_FAILOVER])

    def texts(self, *paths):
        done = run("review", *paths, "--format=json", env={"HOME": self.folder.name})
        self.assertEqual(done.returncode, 0, done.stderr)
        answer = json.loads(done.stdout)
        return "; ".join(f["text"] for f in answer["findings"]), "; ".join(answer["not_checked"])

    def save(self, path, text):
        os.makedirs(os.path.dirname(os.path.join(self.folder.name, path)), exist_ok=True)
        return self.write(path, text)

    def test_one_file_for_both_hosts(self):
        text = KEEPALIVED.replace("user somebody-else", "weight -20").replace("priority 100", "@oak priority 150\n@^oak priority 100")
        self.assert_one(text, NO_FAILOVER[0], "warning", r"on @oak is too small.*priority 130, and @\^oak has 100")
        self.assertEqual(self.found(text.replace("150", "110")), [])

    def test_a_weight_on_one_member_of_a_sync_group(self):
        text = KEEPALIVED.replace("user somebody-else", "weight -20")
        name = re.search(r"vrrp_instance (\S+)", text)[1]
        text += f"vrrp_instance w {{\n}}\nvrrp_sync_group g {{\ngroup {{\n{name}\nw\n}}\nsync_group_tracking_weight\n}}\n"
        self.assert_one(text, NO_FAILOVER[0], "warning", "check alive: its weight must apply to every member")

    def test_the_files_of_a_pair_in_one_paste(self):
        other = KEEPALIVED.replace("id 51", "id 52")
        for text in f"{KEEPALIVED}\nBACKUP:\n{other}", f"{KEEPALIVED}$ cat keepalived.conf\n{other}", HAPROXY + KEEPALIVED + HAPROXY + other:
            self.assertEqual([code for code, _ in self.found(text) if re.match("keepalived|daemon", code)], ["keepalived-conf-differs"])

    def test_a_weight_needs_the_other_file(self):
        self.assert_only_noted(KEEPALIVED.replace("user somebody-else", "weight 2"), "the other host's keepalived.conf")

    def test_includes_are_found_among_the_given_files(self):
        script = self.save("conf.d/10.conf", SCRIPT.replace("user somebody-else", "weight 20"))
        instance = self.save("conf.d/20.conf", KEEPALIVED.replace(SCRIPT, "").replace("priority 100", "nopreempt"))
        for pattern in "/etc/keepalived/conf.d/*.conf", "./conf.d/*", "${_PWD}/conf.d/[12]0.conf":
            first = self.save("keepalived.conf", f"global_defs {{\nrouter_id a\n}}\ninclude {pattern}\n")
            for paths in (instance, first, script), (self.folder.name,):
                self.assertRegex(self.texts(*paths)[0], "^[^;]*combines a weight with nopreempt$")
            found, notes = self.texts(first)
            self.assertEqual(found, "")
            self.assertIn('cannot resolve "include ', notes)

    def test_a_directory_of_two_hosts(self):
        text = KEEPALIVED.replace("user somebody-else", "weight 20").replace("priority 100", "include /etc/keepalived/own")
        for host, priority in ("oak", 150), ("pine", 100):
            self.save(f"site/{host}/keepalived.conf", text)
            self.save(f"site/{host}/own", f"priority {priority}\n")
        self.assertRegex(self.texts(os.path.join(self.folder.name, "site"))[0], "oak/keepalived.conf is too small")

    def test_an_include_does_not_leave_the_given_directory(self):
        outside = self.write("outside.conf", KEEPALIVED.replace(SCRIPT, ""))
        for pattern in outside, "../outside.conf", "link.conf":
            site = os.path.dirname(self.save("site/keepalived.conf", f"global_defs {{\nrouter_id a\n}}\ninclude {pattern}\n"))
            if pattern == "link.conf":
                os.symlink(outside, os.path.join(site, pattern))
            found, notes = self.texts(site)
            self.assertEqual(found, "")
            self.assertIn("cannot resolve", notes)

    def test_a_template_is_no_mistake(self):
        for tag in "{{ router_id }}", "${ROUTER_ID}", "<%= @id %>":
            self.assert_only_noted(KEEPALIVED.replace("id 51", f"id {tag}"), 'cannot resolve "virtual_router_id"')

    def test_only_haproxy_needs_tracking(self):
        text = KEEPALIVED.replace(SCRIPT, "").replace("    track_script {\n        alive\n    }\n", "")
        self.assert_one(text, NO_FAILOVER[0], "info", "does not track a service")
        self.assertIn("partly checked", run("review", self.write("keepalived.conf", text)).stdout)
        self.assert_one(SCRIPT + text, NO_FAILOVER[0], "warning", "no instance tracks it")
        for address, is_found in ("192.0.2.10", True), ("*", True), ("192.0.2.11", False):
            cfg = self.write("haproxy.cfg", re.sub(r"bind \S*:", f"bind {address}:", HAPROXY))
            self.assertEqual(NO_FAILOVER in self.found(text, cfg), is_found, address)

    def test_a_peer_that_is_the_host_itself(self):
        text = KEEPALIVED.replace("priority 100", "unicast_src_ip 192.0.2.1\nunicast_peer {\n192.0.2.1\n}")
        self.assertEqual(self.found(text), [("keepalived-peer-is-self", "192.0.2.10")])
        self.assertEqual(self.found(text.replace("192.0.2.1\n}", "192.0.2.1\n192.0.2.2\n}")), [])
        text = text.replace("unicast_src_ip 192.0.2.1", "priority 90")
        for peer, found in ("192.0.2.1", [("keepalived-peer-is-self", "192.0.2.10")]), ("192.0.2.2", []):
            other = self.write("other.conf", text.replace("priority 90", "priority 80").replace("192.0.2.1\n", peer + "\n"))
            self.assertEqual(self.found(text, other), found)

    def test_no_instance_is_dropped(self):
        many = "".join(f"vrrp_instance i{n} {{\n}}\n" for n in range(2000))
        self.assertIn(NO_FAILOVER, self.found(many + KEEPALIVED.replace(SCRIPT, "")))

    @needs("keepalived")
    def test_keepalived_judges(self):
        self.assert_one(KEEPALIVED.replace("virtual_router_id 51", ""), "keepalived-refuses", "critical", "router id must be set")
        self.assertEqual(self.found(KEEPALIVED.replace("priority", "prioity")), [("daemon-warns", "line 8")])

    @needs("keepalived")
    def test_what_a_newer_version_accepts_is_no_risk(self):
        text = KEEPALIVED.replace("priority 100", "v3_checksum_as_v2\nprioity 100 ! not vrf")
        self.assertEqual(self.found(f"global_defs {{\nvrrp_delay_after_boot 5\n}}\n{text}"), [("daemon-warns", "line 12")])

    @needs("keepalived")
    def test_a_default_is_no_risk(self):
        self.assert_one(KEEPALIVED.replace("priority 100", "state STANDBY"), "daemon-warns", "info", "defaulting to BACKUP")
        self.assert_one(KEEPALIVED + DIRECTOR.replace("lb_kind DR", ""), "daemon-warns", "info", "no forwarding method")

    @needs("keepalived")
    def test_a_line_gets_one_warning(self):
        self.assert_one(KEEPALIVED + DIRECTOR.replace("quorum 1", "quorum 0"), "daemon-warns", "warning", "outside range.*; Quorum 0")
        text = KEEPALIVED.replace("priority 100", "prioity 100\nadvert 1")
        self.assertCountEqual(self.found(text), [("daemon-warns", "line 8"), ("daemon-warns", "line 9")])

    @needs("keepalived")
    def test_a_placeholder_for_an_address(self):
        for name in "VIP", "<SHOP_IP>", "__VIP__":
            self.assert_only_noted(KEEPALIVED.replace("192.0.2.10", name), "cannot resolve")
        self.assertEqual(self.found(KEEPALIVED.replace("192.0.2.10", "192.0.2.1O")), [("daemon-warns", "line 10")])

    @needs("keepalived")
    def test_parameters(self):
        self.assertEqual(self.found("# set $A=1 in here\n" + KEEPALIVED.replace("priority", "prioity")), [("daemon-warns", "line 9")])
        text = KEEPALIVED.replace("id 51", "id ${ID}")
        self.assert_only_noted("$ID=51\n" + text, "(line 4)")
        self.assert_one("$ID=510\n" + text, "keepalived-refuses", "critical", "router id must be set")
        self.assert_only_noted("include ${_PWD}/ids.conf\n" + text, "may need another file")
        self.assert_only_noted("$ID=${_ENV HOME}\n" + text, "keepalived -t was not run on this host")

    def test_text_above_and_below(self):
        for above, below in ("$ cat keepalived.conf\n", "$\n"), ("Hi, this is ours:\n\nroot@oak:~# cat a\n", "\nThanks,\nAna\n"):
            self.assert_only_noted(above + KEEPALIVED + below, "was skipped")

    @needs("keepalived")
    def test_nothing_is_run_written_or_included(self):
        script, ran = self.trap()
        other = self.write("other.conf", "sesame\n")
        text = (f"global_defs {{\nconfig_save_dir {ran}\nstartup_script {script}\n}}\ninclude {other}\n"
                f"track_file f {{\nfile {ran}\ninit_file 0\n}}\n{KEEPALIVED.replace('/opt/elsewhere/check', script)}")
        self.assertNotRegex(json.dumps(self.review(text, "--all")), "sesame|was not run")
        self.assert_only_noted(f"{SCRIPT}$WORD=clude\nin$WORD {other}\n{KEEPALIVED}", "keepalived -t was not run")
        self.assertFalse(os.path.exists(ran))


@needs("haproxy")
@needs("keepalived")
@needs("corosync")
class Archives(Files):
    def archive(self, members):
        data = io.BytesIO()
        with tarfile.open(fileobj=data, mode="w") as out:
            for name, text in members.items():
                info = tarfile.TarInfo(f"report/{name}")
                info.size = len(text)
                out.addfile(info, io.BytesIO(text.encode()))
        return data.getvalue()

    def test_the_daemons_judge_each_mistake_once(self):
        files = {"haproxy/haproxy.cfg": HAPROXY.replace("balance", "balanse"), "keepalived/keepalived.conf": KEEPALIVED.replace("priority", "prioity"),
                 "corosync/corosync.conf": edited(totem(f"{'k' * 300}: 1"))}
        members = {f"{node}/etc/{name}": f"{text}# {node}\n" for node in ("oak", "pine") for name, text in files.items()}
        for more in {}, {"oak/cib.xml": CIB}:
            found = [f for f in self.found(self.archive({**members, **more})) if f[1].startswith("line")]
            self.assertCountEqual(found, [("haproxy-refuses", "line 16"), ("daemon-warns", "line 8"), ("corosync-refuses", "line 4")])

    def test_only_the_release_series_of_the_node_decides(self):
        for program, name, text in (("haproxy", "haproxy.cfg", HAPROXY.replace("balance", "balanse")),
                                    ("keepalived", "keepalived.conf", KEEPALIVED.replace("priority", "prioity")),
                                    ("corosync", "corosync.conf", edited(totem(f"{'k' * 300}: 1")))):
            said = subprocess.check_output([shutil.which(program, path=PATH), "-v"], stderr=subprocess.STDOUT, text=True)
            series = re.search(r"\d+\.\d+", said).group()
            for version, decides in (f"1:{series}.99-1", True), (f"{series}0.1-1", False):
                with self.subTest(program, version=version):
                    lists = {f"{node}/installed-debs": f"{program}\t{version}\n" for node in ("oak", "pine")}
                    answer = self.review(self.archive({f"pine/{name}": text, **lists}))
                    self.assertEqual(any(f["subject"].startswith("line") for f in answer["findings"]), decides, answer)
                    self.assertEqual("host or version" in " ".join(answer["not_checked"]), not decides, answer)

    def test_a_file_of_another_program_may_have_the_same_name(self):
        self.assertEqual(self.found(self.archive({"oak/haproxy.cfg": HAPROXY, "oak/etc/rsyslog.d/keepalived.conf": "local0.* /var/log/vrrp\n"})), [])

    def test_another_file_may_have_the_backend(self):
        self.assert_only_noted(self.archive({"oak/haproxy.cfg": HAPROXY[:HAPROXY.index("\nbackend") + 1]}), "may need another file")


class Damage(Files):
    """These hold with and without the daemons."""

    def test_what_is_repaired_is_named(self):
        for text in COROSYNC, HAPROXY, KEEPALIVED:
            for damaged, words in ((text.replace("\n", "\r"), "carriage return"), ("\ufeff" + text, "byte order mark"), (text.encode("utf-16"), "UTF-16"),
                                   (gzip.compress(text.replace("    ", "\u00a0").encode()), "no-break space"), (text + "\0\n", "NUL")):
                with self.subTest(words, text=text[:6]):
                    findings = self.review(damaged)["findings"]
                    self.assertEqual([words in f["text"] for f in findings], [True], findings)

    def test_a_garbled_password_is_not_quoted(self):
        answer = json.dumps(self.review(HAPROXY + "    stats\u00a0auth\u00a0ann:sesame\n"))
        self.assertIn("no-break space", answer)
        self.assertNotIn("sesame", answer)

    def test_what_the_daemons_accept(self):
        for text in COROSYNC, HAPROXY, KEEPALIVED:
            clean = self.review(text + "\n")
            for same in text.replace("\n", "\r\n"), gzip.compress(text.encode()), text + "# voil\u00e0\u00a0!\n":
                self.assertEqual(self.review(same), clean)


SHOW = """node 1: oak
node 2: pine
primitive vip IPaddr2 \\
\tparams ip=192.0.2.50 cidr_netmask=24 \\
\top monitor interval=10s timeout=20s
primitive mail systemd:postfix@- \\
\tmeta migration-treshold="3 <&> `x`"
group post vip mail
location near /post.*/ 10: oak
property cib-bootstrap-options: \\
\tstonith-enabled=false
"""


def crmsh_refuses():
    crm = shutil.which("crm", path=PATH)
    return crm is not None and "PermissionError" in subprocess.run([crm, "--version"], capture_output=True, text=True, check=False).stderr


class Shells(Files):
    REFUSED = crmsh_refuses()

    @unittest.skipUnless(REFUSED, "there is no crmsh that refuses this user")
    def test_crmsh_refuses_an_ordinary_user(self):
        done = run("review", self.write("pasted.txt", SHOW))
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn('crmsh runs only for root and the group haclient; use the output of "cibadmin --query"', done.stderr)

    @needs("crm")
    @unittest.skipIf(REFUSED, "crmsh runs only for root and the group haclient")
    def test_crm_configure_show(self):
        script, ran = self.trap()
        traps = (f'primitive a "ocf:heartbeat:$({script})" op monitor interval=10s\nprimitive b lsb:{script} op monitor interval=10s\n'
                 f"!{script}\ncd ..\n")
        findings = self.review(f"This is ours:\n{SHOW}{traps}")["findings"]
        self.assertEqual([(f["code"], f["subject"]) for f in findings], [("no-monitor", "mail"), ("fencing-off", "stonith-enabled"), ("meta-misspelt", "mail")])
        self.assertIn("migration-threshold '3 <&> `x`'", findings[2]["command"])
        self.assertFalse(os.path.exists(ran))

    def test_the_command_that_prints_the_cib(self):
        pcs = "Cluster Name: shop\nCorosync Nodes:\n oak pine\n\nResources:\n  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n"
        for text, command in (pcs, "pcs cluster cib"), (SHOW + "xml <primitive/>\n", "cibadmin --query"):
            done = run("review", self.write("pasted.txt", text))
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertIn(f'use the output of "{command}"', done.stderr)

    def test_dialect(self):
        cib = CIB.replace('name="migration-threshold"', 'name="migration-treshold"')
        for dialect, begins in ("pcs", "pcs resource meta "), ("pacemaker", "crm_resource "):
            finding, = self.review(cib, f"--dialect={dialect}", "--timeout=1ms")["findings"]
            self.assertTrue(finding["command"].startswith("holter do set-meta"))
            self.assertTrue(finding["equivalent"].startswith(begins), finding)


def primitive(name, agent, **meta):
    kind, _, rest = agent.partition(":")
    provider, _, last = rest.rpartition(":")
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key.replace("_", "-")}" value="{value}"/>' for key, value in meta.items())
    provided = f' provider="{provider}"' if provider else ""
    return (f'<primitive id="{name}" class="{kind}"{provided} type="{last}"><meta_attributes id="{name}-m">{pairs}</meta_attributes>'
            f'<operations><op id="{name}-op" name="monitor" interval="10s"/></operations></primitive>')


def configuration(resources, constraints):
    return f"""<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="oak"/><node id="2" uname="pine"/></nodes><resources>{resources}</resources>
<constraints>{constraints}</constraints></configuration></cib>"""


DATABASE = ('<clone id="db-clone"><meta_attributes id="c"><nvpair id="c1" name="promotable" value="true"/></meta_attributes>'
            f'{primitive("db", "ocf:suse:SAPHana")}</clone>')
AFTER = '<rsc_order id="after" first="db-clone" first-action="promote" then="vip" then-action="start"/>'


def with_primary(name, score="INFINITY", more=""):
    return f'<rsc_colocation id="{name}-with" rsc="{name}" with-rsc="db-clone" with-rsc-role="Promoted" score="{score}" {more}/>'


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed")
class Scheduler(Files):
    def asked(self, resources, constraints):
        codes = ("vip-does-not-follow", "failure-demotes", "stay-together", "not-promotable")
        return [found for found in self.found(configuration(resources, constraints)) if found[0] in codes]

    def test_the_vip_follows_the_primary(self):
        resources = DATABASE + primitive("vip", "ocf:heartbeat:IPaddr2", resource_stickiness=1000)
        self.assertEqual(self.asked(resources, AFTER + with_primary("vip", 2000)), [])
        for constraints in "", AFTER, with_primary("vip", 500), with_primary("vip", more='rsc-role="Promoted"'):
            with self.subTest(constraints):
                self.assertEqual(self.asked(resources, constraints), [("vip-does-not-follow", "vip")])

    def test_a_vip_that_follows_an_attribute_is_not_checked(self):
        rule = ('<rsc_location id="l" rsc="vip"><rule id="r" score="2000"><expression id="e" attribute="master-db" operation="eq" value="150"/>'
                '</rule></rsc_location>')
        answer = self.review(configuration(DATABASE + primitive("vip", "ocf:heartbeat:IPaddr2", resource_stickiness=1000), rule))
        self.assertNotIn("vip-does-not-follow", [f["code"] for f in answer["findings"]])
        self.assertIn("switchover of db-clone was not simulated: node attributes decide where vip runs", answer["not_checked"])

    def test_a_vip_for_readers_does_not(self):
        readers = with_primary("vip").replace("Promoted", "Unpromoted")
        self.assertEqual(self.asked(DATABASE + primitive("vip", "ocf:heartbeat:IPaddr2"), AFTER + readers), [])

    def test_an_exporter_demotes_the_primary(self):
        for meta, found in ({}, [("failure-demotes", "metrics")]), ({"critical": "false"}, []):
            self.assertEqual(self.asked(DATABASE + primitive("metrics", "systemd:db_exporter", **meta), with_primary("metrics")), found)

    def test_resources_separate_again(self):
        apart = '<rsc_colocation id="apart" rsc="ers" with-rsc="ascs" score="-5000"/>'
        for stickiness, found in (1, []), (6000, [("stay-together", "apart")]):
            resources = (primitive("ascs", "ocf:heartbeat:SAPInstance", resource_stickiness=20000) +
                         primitive("ers", "ocf:heartbeat:SAPInstance", resource_stickiness=stickiness))
            self.assertEqual(self.asked(resources, apart), found)

    def test_a_plain_clone(self):
        self.assertEqual(self.asked(DATABASE.replace('"true"', '"false"'), ""), [("not-promotable", "db-clone")])

    def test_no_clone(self):
        resources = primitive("disk", "ocf:linbit:drbd") + primitive("cache", "ocf:heartbeat:redis") + primitive("sql", "ocf:heartbeat:pgsql")
        self.assertEqual(self.asked(resources, ""), [("not-promotable", "disk")])

    def test_what_is_skipped_is_named(self):
        answer = self.review(configuration(DATABASE, ""), "--timeout=1ms")
        self.assertIn("switchovers, resource failures and rejoins were not simulated: out of time (--timeout)", answer["not_checked"])


class Names(Files):
    def test_one_character_from_a_real_one(self):
        defaults = '<op_defaults><meta_attributes id="d"><nvpair id="d1" name="timout" value="60s"/></meta_attributes></op_defaults></configuration>'
        self.assertEqual(self.found(CIB.replace("</configuration>", defaults), "--timeout=1ms"), [("meta-misspelt", "op_defaults")])
        self.assertIn(("parameter-unknown", "fence-alpha"), self.found(CIB.replace("pcmk_delay_base", "pcmk_delay_bas"), "--timeout=1ms"))


if __name__ == "__main__":
    overlap.main(2)
