#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Secrets are planted in many ways, and no output shows one. Commands that holter prints can be pasted."""

import glob
import io
import os
import re
import shlex
import subprocess
import tarfile
import unittest
import xml.etree.ElementTree as ET
import zipfile
from xml.sax.saxutils import quoteattr

from cli_case import DEADLINE, Case, have_scheduler, holter_argv, main, run

NAMES = """passwd password PASSWD replication_passwd monpassword snmp_priv_passwd incoming_password test_pass DBPASS rootpw bindpw MYSQL_PWD
passphrase privatekey privateKey secret_key access_key apikey api-key authkey token auth_token client_secret erlang_cookie community
hexadecimal_kg wsrep_sst_auth psk pin credentials requirepass""".split()

# Texts that contain a secret. Each is planted as a parameter, as an exit reason and in a log.
TEXTS = [
    "--wsrep_sst_auth=sst:WORD", "--password=WORD", "--password WORD", "-e DBPASS=WORD", "rootpw=WORD", "privatekey='WORD two'",
    "host=db password=WORD port=5432", "Server=db;Pwd=WORD;", "mysql -uroot -pWORD", "ipmitool -U admin -P WORD", "sshpass -p WORD ssh oak",
    "curl -u admin:WORD http://oak/", "postgres://app:WORD@db/shop", "https://oak/hook?token=WORD", "app:WORD@tcp(db:3306)/shop",
    "scott/WORD@orcl", "jdbc:oracle:thin:scott/WORD@db:1521:orcl", "sqlplus scott/WORD", "userid=scott/WORD", "IDENTIFIED BY 'WORD'",
    '{"user": "app", "password": "WORD"}', '{"name": "passwd", "value": "WORD"}', "password: WORD", "Authorization: Bearer WORD",
    "stats auth admin:WORD", "user admin insecure-password WORD", '<nvpair value="WORD" name="passwd"/>', "hexadecimal_kg=WORD",
    "echo hacluster:WORD | chpasswd", "rabbitmqctl add_user app WORD", r"failed:\nmysql -pWORD", "mysql -uroot#012-pWORD",
]

# Only its agent calls it private.
PRIVATE = "phrase"
NEEDED = {"passwd_script": "/usr/local/bin/ipmi-word", "bypass": "vlan7", "keyfile": "site.key", "ssl_key": "/etc/ssl/db.key"}

CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="{epoch}" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1"
 execution-date="1780000060" cib-last-written="Thu May 28 20:2{epoch}:00 2026"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes><node id="1" uname="n1"/></nodes>
<resources>{resources}</resources><constraints/></configuration><status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>{history}</lrm_resources></lrm>
</node_state></status></cib>"""
AGENT = 'class="ocf" provider="heartbeat" type="mysql"'
FAILED = """<lrm_resource id="{name}" {agent}><lrm_rsc_op id="{name}_last_failure_0" operation_key="{name}_start_0" operation="start"
 call-id="9" rc-code="6" op-status="0" interval="0" transition-key="1:1:0:11111111-1111-1111-1111-111111111111" exit-reason={reason}
 transition-magic="0:6;1:1:0:11111111-1111-1111-1111-111111111111" last-rc-change="1780000000" op-secure-params=" {private} "/></lrm_resource>"""


def primitive(name, pairs):
    settings = "".join(f'<nvpair id="{name}-{i}" name={quoteattr(key)} value={quoteattr(value)}/>' for i, (key, value) in enumerate(pairs))
    return f'<primitive id="{name}" {AGENT}><instance_attributes id="{name}-p">{settings}</instance_attributes></primitive>'


def cib(epoch, resources, reasons=()):
    history = "".join(FAILED.format(name=name, agent=AGENT, reason=quoteattr(reason), private=PRIVATE) for name, reason in reasons)
    return CIB.format(epoch=epoch, resources="".join(primitive(*resource) for resource in resources), history=history)


def planted(word):
    return [text.replace("WORD", f"{word}{i}") for i, text in enumerate(TEXTS)]


def planted_cib(epoch, word, with_reasons=True):
    pairs = [(name, f"{word}-{name}") for name in [*NAMES, PRIVATE]] + [(f"extra{i}", text) for i, text in enumerate(planted(word))]
    pairs += [(name, f"{value}{epoch}") for name, value in NEEDED.items()]
    others = [(f"r{i}", f"cannot use {text}") for i, text in enumerate(planted(word))] if with_reasons else []
    return cib(epoch, [("db", pairs), *((name, []) for name, _ in others)], [("db", "no such words"), *others])


def planted_log():
    forms = ["haproxy[812]: [ALERT]    (812) : config : parsing [/etc/haproxy/haproxy.cfg:{i}] : unexpected {text}",
             "mysql(r{i})[99]: ERROR: Directory {text} is not writable by mysql",
             "sudo[7]: ann : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/pcs resource update r{i} {text}",
             "pacemaker-controld[5]: notice: Result of start operation for r{i} on n1: error (cannot use {text})"]
    return "".join(f"2026-05-28T20:26:{i:02}+00:00 n1 {form.format(i=i, text=text)}\n" for i, text in enumerate(planted("Tulip")) for form in forms)


class Planted(Case):
    def shows_none(self, *args, sign):
        """`sign` proves that the output is about what was planted."""
        done = subprocess.run(holter_argv(*args), capture_output=True, env={"PATH": os.environ["PATH"], "HOME": self.folder.name},
                              timeout=DEADLINE, check=False)
        shown = done.stdout + done.stderr
        if shown.startswith(b"PK"):
            with zipfile.ZipFile(io.BytesIO(done.stdout)) as book:
                shown = b"".join(book.read(name) for name in book.namelist())
        text = shown.decode()
        with self.subTest(args=args):
            self.assertEqual(re.findall(r".{0,40}(?:Tulip|Daisy)\S*", text), [])
            self.assertIn(sign, text)
        return text

    def test_reports_of_a_cluster(self):
        source = ["--pacemaker=cib:" + self.write("cib.xml", planted_cib(1, "Tulip"))]
        for form in ("text", "json", "html", "markdown", "prometheus"):
            self.shows_none("snapshot", *source, f"--format={form}", sign="r7")
        for form in ("csv", "xlsx", "markdown"):
            self.shows_none("snapshot", *source, f"--format={form}", "--table=problems", sign="cannot use")
        for form in ("text", "json", "html", "csv"):
            self.shows_none("review", *source, f"--format={form}", sign="db")
        self.shows_none("check", *source, sign="CRITICAL")

    def test_diff(self):
        files = [self.write("a.xml", planted_cib(1, "Tulip")), self.write("b.xml", planted_cib(2, "Daisy"))]
        for form in ("text", "json", "html", "csv"):
            text = self.shows_none("diff", *files, f"--format={form}", sign="hexadecimal_kg")
            for value in NEEDED.values():
                self.assertIn(value + "2", text)

    def test_reports_of_a_log(self):
        log = self.write("messages", planted_log())
        self.shows_none("explain", log, sign="unexpected --wsrep_sst_auth=******")
        with tarfile.open(log + ".tar", "w") as archive:
            archive.add(log, "sosreport-n1/var/log/messages")
        self.shows_none("explain", log + ".tar", sign="unexpected --wsrep_sst_auth=******")
        for form in ("text", "json", "html", "csv", "xlsx"):
            self.shows_none("events", log, f"--format={form}", sign="r7")
        for form in ("text", "json", "html", "markdown"):
            self.shows_none("incident", log, "1", f"--format={form}", sign="******")

    @unittest.skipUnless(have_scheduler(), "needs Pacemaker's tools")
    def test_previews_of_parameters(self):
        source = ["--pacemaker=cib:" + self.write("cib.xml", planted_cib(1, "Tulip", with_reasons=False)), "--preview"]
        for name, value in ("DBPASS", "Daisy"), (PRIVATE, "Daisy"), ("extra0", "none"), ("additional_parameters", "scott/Daisy@orcl"):
            self.shows_none("do", "set-parameter", "db", name, value, *source, sign=name)
        self.shows_none("do", "delete-parameter", "db", "rootpw", *source, sign="rootpw")


class Metadata(Case):
    """What agents say of their parameters: few have the attribute "private", and fence agents only have their descriptions."""

    SECRET = re.compile(r"password|passphrase|secret|access key|api key|api token|kg key|erlang cookie|community string", re.I)
    ABOUT = re.compile(r"\b(script|file|path|use empty|sudo)\b", re.I)

    @staticmethod
    def parameters():
        for path in glob.glob("/usr/lib/ocf/resource.d/*/*"):
            if os.path.isfile(path):
                with open(path, encoding="utf-8", errors="replace") as file:
                    for head, body in re.findall(r"<parameter\s([^>]*)>(.*?)</parameter>", file.read(), re.S):
                        name, short = re.search(r'name="([\w-]+)"', head), re.search(r"<shortdesc[^>]*>(.*?)</", body, re.S)
                        if name and short:
                            yield name[1], short[1], 'private="1"' in head
        for name in ("ipmilan", "apc_snmp", "aws", "ibm_vpc", "azure_arm", "vmware_rest", "ilo"):
            if os.path.exists(f"/usr/sbin/fence_{name}"):
                metadata = subprocess.run([f"/usr/sbin/fence_{name}", "-o", "metadata"], capture_output=True, timeout=DEADLINE, check=True).stdout
                for parameter in ET.fromstring(metadata).iter("parameter"):
                    yield parameter.get("name"), parameter.findtext("shortdesc"), parameter.get("private") == "1"

    def test_the_names_of_the_installed_agents(self):
        found = list(self.parameters())
        if len(found) < 100:
            self.skipTest("needs resource-agents")
        secret = {name for name, words, private in found if private or (self.SECRET.search(words) and not self.ABOUT.search(words))}
        names = sorted({name for name, _, _ in found})
        files = [self.write(f"{epoch}.xml", cib(epoch, [("db", [(name, f"v{epoch}-{name}.") for name in names])])) for epoch in (1, 2)]
        shown = run("diff", *files, "--format=json").stdout
        masked = {name for name in names if f"v2-{name}." not in shown}
        self.assertGreater(len(secret), 8)
        self.assertEqual(secret - masked, set())
        # Accounts are hidden with their passwords, and sybaseASE describes db_passwd as a user. The others are shown if they are a path or a method.
        self.assertEqual(masked - secret - {"login", "db_passwd", "auth", "secret", "replication_master_ssl_key"}, set())


class Pasted(Case):
    def test_words_of_a_log_stay_arguments(self):
        for path in "/srv/my data/R&D", "/a;b $(c) `d` 'e' \"f\"  g*", "/srv/" + "long-name/" * 30:
            shown = run("explain", f"Dec 20 10:00:04 n1 mysql(db)[99]: ERROR: Directory {path} is not writable by mysql").stdout
            command = re.search(r"ssh n1 .?ls -ld .*", shown)[0]
            # Like the real one, this ssh has a shell read its arguments again.
            programs = 'ssh() { shift; eval "$*"; }; ls() { printf "%s\\n" "$@"; }; '
            words = subprocess.run(["sh", "-c", programs + command], capture_output=True, text=True, check=True, cwd=self.folder.name)
            self.assertEqual(words.stdout.splitlines(), ["-ld", path])

    def test_words_of_a_log_are_no_options(self):
        shown = run("explain", "Dec 20 10:00:04 n1 mysql(db)[99]: ERROR: Directory --help is not writable by mysql").stdout
        self.assertIn("Means:", shown)
        self.assertNotRegex(shown, r"ls .*--help")

    def test_a_report_does_not_break_a_command(self):
        path = "/srv/my data/" + "long-name/" * 12 + "db"
        source = self.write("cib.xml", cib(1, [("db", [])], [("db", f"Directory {path} is not writable by mysql")]))
        command = re.search(r"ssh n1 .*", run("snapshot", f"--pacemaker=cib:{source}").stdout)[0]
        self.assertEqual(shlex.split(shlex.split(command)[2]), ["ls", "-ld", path])


if __name__ == "__main__":
    main()
