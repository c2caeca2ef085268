#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Files as people copy, pack and send them: every command reads them as the file itself."""

import datetime
import email.message
import gzip
import io
import json
import os
import shutil
import subprocess
import tarfile
import tempfile
import textwrap
import unittest
import zipfile

import cli_case

SAVED = os.path.join(cli_case.SOURCE, "tests", "fixtures", "saved")
CIB = open(os.path.join(SAVED, "cib.xml"), encoding="utf-8").read()
CONF = """totem {
    version: 2
    cluster_name: shop
    token: 3000
}
nodelist {
    node {
        ring0_addr: 192.0.2.1
        name: mars
        nodeid: 1
    }
    node {
        ring0_addr: 192.0.2.2
        name: venus
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
"""
LOST = "pacemaker-controld[812]:  notice: Node venus state is now lost"


def broken(text, width):
    return "\n".join(line[at:at + width] for line in text.split("\n") for at in range(0, max(len(line), 1), width))


def mail(text, encoding, as_file=False):
    message = email.message.EmailMessage()
    message["Subject"] = "From the cluster"
    if as_file:
        message.set_content("Hello,\nthe file is attached.\n")
        message.add_attachment(text.encode(), maintype="application", subtype="octet-stream", filename="a.txt")
    else:
        message.set_content(text, cte=encoding)
    return message.as_string()


def typescript(text):
    """What script(1) keeps of a shell: bash puts the cursor back before the output."""
    return f"Script started\n\x1b[?2004h# show\r\n\x1b[?2004l\r{text}".replace("\n", "\r\n")


def copies(text):
    return {
        "quoted mail": mail(text, "quoted-printable"),
        "base64 mail": mail(text, "base64"),
        "attachment": mail(text, None, as_file=True),
        "typescript": typescript(text),
        "prompt": f"[ana@mars ~]$ sudo cibadmin --query\n{text}[ana@mars ~]$ ",
        "title": f"The CIB of Monday\n\n{text}",
        "fence": f"```xml\n{text}```\n",
        "framed": f'<pacemaker-result api-version="2.38" request="cibadmin --output-as=xml --query">\n  <output><![CDATA[{text}]]></output>\n'
                  '  <status code="0" message="OK"/>\n</pacemaker-result>\n',
        "broken": broken(text, 80),
        "indented": textwrap.indent(text, "    "),
    }


class Copies(cli_case.Case):
    def put(self, name, data):
        path = os.path.join(self.folder.name, name)
        with open(path, "wb") as out:
            out.write(data if isinstance(data, bytes) else data.encode())
        return path

    def check(self, command, *words, wanted):
        done = cli_case.run(*command, "--corosync=off", "--haproxy=off", *words)
        self.assertIn(wanted, " ".join((done.stdout + done.stderr).split()))

    def test_a_copied_cib(self):
        before = self.put("before.xml", CIB)
        after = CIB.replace('name="stonith-enabled" value="true"', 'name="stonith-enabled" value="false"')
        for name, text in copies(after).items():
            with self.subTest(copy=name):
                path = self.put(f"{name}.xml", text)
                done = cli_case.run("diff", before, path)
                self.assertIn("stonith-enabled", done.stdout, done.stderr)
                self.check(["check"], f"--pacemaker=cib:{path}", wanted="'nodes_online'=2;;;0;2")
                self.check(["review"], path, wanted="stonith-enabled")

    def test_a_cib_without_status(self):
        path = self.put("configuration.xml", CIB[:CIB.index("<status>")] + "</cib>")
        done = cli_case.run("check", "--corosync=off", "--haproxy=off", f"--pacemaker=cib:{path}")
        self.assertEqual(done.returncode, 3, done.stdout)
        self.assertIn("only the configuration is available", done.stdout)
        database = self.put("database.xml", CIB[:CIB.index("<status>")].replace('type="IPaddr2"', 'type="pgsql"') + "</cib>")
        done = cli_case.run("snapshot", "--format=json", "--corosync=off", "--haproxy=off", f"--pacemaker=cib:{database}")
        self.assertEqual({application["class"] for application in json.loads(done.stdout)["clusters"][0]["applications"]}, {"unknown"})

    def test_packed_files(self):
        before = self.put("before.xml", CIB)
        with zipfile.ZipFile(os.path.join(self.folder.name, "cib.zip"), "w") as out:
            out.writestr("of monday.xml", CIB.replace('value="true"', 'value="false"', 1))
        self.assertIn("stonith-enabled", cli_case.run("diff", before, os.path.join(self.folder.name, "cib.zip")).stdout)
        with zipfile.ZipFile(os.path.join(self.folder.name, "log.zip"), "w") as out:
            out.writestr("night", f"Mar  2 10:00:01 mars {LOST}\n")
        self.assertIn("venus was lost", cli_case.run("events", os.path.join(self.folder.name, "log.zip")).stdout)
        tar = io.BytesIO()
        with tarfile.open(fileobj=tar, mode="w:gz") as out:
            out.add(self.put("messages", f"Mar  2 10:00:01 mars {LOST}\n"), "home/ana/night")
        twice = self.put("twice.tar.gz", gzip.compress(tar.getvalue()))
        self.assertIn("venus was lost", cli_case.run("events", twice).stdout)
        half = self.put("half.tar.gz", tar.getvalue()[:-30])
        self.assertIn("truncated", cli_case.run("events", half).stderr)

    def test_archives_in_an_archive(self):
        """As `sos collect` sends them: one for each node."""
        inner = io.BytesIO()
        with tarfile.open(fileobj=inner, mode="w:xz") as out:
            log = f"Mar 02 10:00:01.250 mars {LOST.replace('[812]:', '[812] (f)')}\n".encode()
            member = tarfile.TarInfo("sosreport-mars/var/log/pacemaker/pacemaker.log")
            member.size = len(log)
            out.addfile(member, io.BytesIO(log))
        path = os.path.join(self.folder.name, "collected.tar")
        with tarfile.open(path, "w") as out:
            member = tarfile.TarInfo("sos-collector/sosreport-mars.tar.xz")
            member.size = len(inner.getvalue())
            out.addfile(member, io.BytesIO(inner.getvalue()))
        self.assertIn("venus was lost", cli_case.run("events", path).stdout)

    def test_an_archive_of_each_node_in_one(self):
        """The node is called like its archive or in its log, and not like the folder of a colleague."""
        log = f"Mar  2 10:00:01 mars {LOST}\n"
        inner = io.BytesIO()
        with zipfile.ZipFile(inner, "w") as out:
            out.writestr("messages", log)
        for name, member, data in ("nodes.zip", "mars.zip", inner.getvalue()), ("folder.zip", "Logs of mars/messages", log):
            with self.subTest(member=member):
                with zipfile.ZipFile(os.path.join(self.folder.name, name), "w") as out:
                    out.writestr(member, data)
                done = cli_case.run("events", os.path.join(self.folder.name, name))
                self.assertIn("venus was lost", done.stdout)
                self.assertRegex(done.stdout, r"Coverage:\s+mars: 2")

    @unittest.skipUnless(shutil.which("zstd"), "there is no zstd here")
    def test_an_archive_packed_with_zstd(self):
        path = os.path.join(self.folder.name, "mars.tar")
        with tarfile.open(path, "w") as out:
            out.add(self.put("messages", f"Mar  2 10:00:01 mars {LOST}\n"), "mars/messages")
        subprocess.run(["zstd", "--quiet", path], check=True)
        self.assertIn("venus was lost", cli_case.run("events", f"{path}.zst").stdout)

    def test_a_file_that_no_command_of_the_past_reads(self):
        for name, what in ("status.html", "an HTML page"), ("other.json", "JSON"):
            for command in ["events"], ["report"], ["review"], ["diff", os.path.join(SAVED, "cib.xml")]:
                with self.subTest(file=name, command=command[0]):
                    done = cli_case.run(*command, os.path.join(SAVED, name))
                    self.assertEqual(done.returncode, 2)
                    self.assertIn(f"{name} is {what}: use a CIB", done.stderr)

    def test_names_of_logs(self):
        """Beside a log that is called as usual, and tells nothing."""
        for name in "ha-log", "localmessages", "mars_messages.txt", "mars-journal.txt", "podman_logs_-t_haproxy-bundle-podman-0":
            with self.subTest(name=name), tempfile.TemporaryDirectory(dir=self.folder.name) as folder:
                for file, said in ("kern.log", "kernel: hello"), (name, LOST):
                    with open(os.path.join(folder, file), "w", encoding="utf-8") as out:
                        out.write(f"Mar  2 10:00:01 mars {said}\n")
                self.assertIn("venus was lost", cli_case.run("events", folder).stdout)

    def test_an_archive_without_times(self):
        """As tools for reproducible archives make them: the year of a line without one is not that of the file."""
        log = f"Mar  2 10:00:01 mars {LOST}\n".encode()
        for seconds in 0, 315532800:
            path = os.path.join(self.folder.name, f"{seconds}.tar")
            with tarfile.open(path, "w") as out:
                member = tarfile.TarInfo("mars/messages")
                member.size, member.mtime = len(log), seconds
                out.addfile(member, io.BytesIO(log))
            events = json.loads(cli_case.run("events", path, "--format=json").stdout)["events"]
            age = datetime.datetime.now() - datetime.datetime.fromisoformat(events[0]["time"].rstrip("Z"))
            self.assertTrue(datetime.timedelta(days=-1) < age < datetime.timedelta(days=367), events[0]["time"])

    def test_a_log_deep_in_a_folder(self):
        os.makedirs(os.path.join(self.folder.name, "case/7/from ana"))
        self.put("case/7/from ana/night", f"Mar  2 10:00:01 mars {LOST}\n")
        self.assertIn("venus was lost", cli_case.run("events", self.folder.name).stdout)

    def test_a_log_without_dates(self):
        done = cli_case.run("events", self.put("boot.txt", f"[ 812.345678] mars {LOST}\n"))
        self.assertEqual(done.returncode, 2)
        self.assertIn("boot.txt is a log without dates", done.stderr)

    def test_the_order_of_keys(self):
        status = os.path.join(SAVED, "status.xml")
        made = cli_case.run("snapshot", "--corosync=off", "--haproxy=off", f"--pacemaker=file:{status}", "--format=json").stdout
        one = self.put("one.json", made)
        two = self.put("two.json", "[ana@mars ~]$ jq -S . one.json\n" + json.dumps(json.loads(made), sort_keys=True, indent=2))
        self.assertEqual(cli_case.run("diff", one, two).returncode, 0)

    def test_configurations_of_corosync(self):
        cib = self.put("cib.xml", CIB)
        for name, text in {"one": CONF, "prompt": f"mars:~ # cat corosync.conf\n{CONF}mars:~ # ", "both": CONF + CONF,
                           "letter": f"Hello,\nthis is ours:\n{{code}}\n{CONF}{{code}}\nAna\n", "pager": CONF.replace("\n", "\r\n") + "(END)"}.items():
            with self.subTest(copy=name):
                done = cli_case.run("review", cib, f"--corosync-conf={self.put(name, text)}", "--all")
                self.assertIn("2 nodes", done.stdout, done.stderr)
                self.assertNotIn("4 nodes", done.stdout)

    def test_collected_logs(self):
        line = "Server web/venus is DOWN, reason: Layer4 timeout, check duration: 1ms."
        at = "2026-03-02T10:00:01.250000000Z"
        logs = {
            "docker": f"{at} [WARNING]  (8) : {line}",
            "kubernetes": f"{at} stderr F {line}",
            "docker.json": json.dumps({"log": f"{line}\n", "stream": "stderr", "time": at}),
            "loki.json": json.dumps({"labels": {"app": "lb"}, "line": line, "timestamp": at}),
            "fields.json": json.dumps({"__REALTIME_TIMESTAMP": "1772445601250000", "MESSAGE": line}),
            "elastic.json": json.dumps({"hits": {"hits": [{"_source": {"@timestamp": at, "message": line}}]}}),
            "cloudwatch.json": json.dumps({"events": [{"timestamp": 1772445601250, "message": line}]}),
            "query_range.json": json.dumps({"data": {"result": [{"stream": {"app": "lb"}, "values": [["1772445601250000000", line]]}]}}),
        }
        for name, text in logs.items():
            with self.subTest(log=name):
                done = cli_case.run("events", self.put(name, text + "\n"), "--format=json")
                self.assertEqual([event["time"] for event in json.loads(done.stdout)["events"]], ["2026-03-02T10:00:01.250Z"])

    def test_a_log_with_days_of_the_year(self):
        """What a container of HAProxy 2.3 prints."""
        log = "[WARNING] 060/100001 (8) : Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms.\n"
        events = json.loads(cli_case.run("events", self.put("lb", log), "--format=json").stdout)["events"]
        when = datetime.datetime.fromisoformat(events[0]["time"].rstrip("Z"))
        self.assertEqual((when.timetuple().tm_yday, when.hour, when.second, events[0]["subject"]), (61, 10, 1, "web/a"))

    def test_logs_as_tools_print_them(self):
        """In front of each line, with the newest first, or in a mail."""
        lines = [f"Mar  2 10:00:0{second} mars {said}" for second, said in enumerate((
            LOST, 'haproxy[9]: Server web/a is DOWN, reason: Layer4 timeout, info: "a=b", check duration: 1ms.',
            "haproxy[9]: Server web/a is UP, reason: Layer4 check passed.", "pacemaker-controld[812]:  notice: Node venus state is now member"), 1)]
        log = "".join(f"{line}\n" for line in lines)
        forms = {
            "letter": "Hello,\nthis was our night.\n" * 10 + log,
            "clush": "".join(f"mars: {line}\n" for line in lines),
            "cat-n": "".join(f"{number:6}\t{line}\n" for number, line in enumerate(lines, 1)),
            "year": log.replace(" mars", " 2026 mars"),
            "reversed": "\n".join(reversed(lines)),
            "mail": mail(log, "quoted-printable"),
        }

        def told(text):
            done = cli_case.run("events", self.put("messages", text), "--format=json")
            return [(event["time"][4:], event["kind"], event["text"]) for event in json.loads(done.stdout)["events"]]
        events = told(log)
        self.assertEqual(len(events), 4)
        for name, text in forms.items():
            with self.subTest(log=name):
                self.assertEqual(told(text), events)

    def test_show_info_below_a_title(self):
        """As salt prints it: the limits of HAProxy count."""
        with open(os.path.join(SAVED, "stats.csv"), encoding="utf-8") as file:
            answer = f"Name: HAProxy\nPid: 9\nMaxconn: 100\nCurrConns: 100\n\n{file.read()}"
        for name, text in {"salt": "mars:\n" + textwrap.indent(answer, "    "), "typescript": typescript(answer)}.items():
            with self.subTest(copy=name):
                done = cli_case.run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{self.put('stats.txt', text)}")
                self.assertIn("haproxy-full", done.stdout)

    def test_hosts_named_by_address(self):
        log = "".join(f"Mar  2 10:00:0{n} 192.0.2.{n} haproxy[9]: Server web/a is DOWN, reason: L4.\n" for n in (1, 2))
        self.put("haproxy.log", log)
        self.put("corosync.conf", CONF.replace("192.0.2.2", "192.0.2.9"))
        done = cli_case.run("events", self.folder.name, "--format=json")
        self.assertEqual({event["node"] for event in json.loads(done.stdout)["events"]}, {"mars", "192.0.2.2"})

    def test_latin_names(self):
        conf = 'cluster "Köln" {\n pacemaker = off\n corosync = off\n haproxy = off\n}\n'
        done = cli_case.run("snapshot", f"--config={self.put('old.conf', conf.encode('latin-1'))}", "--format=json")
        self.assertEqual(json.loads(done.stdout)["clusters"][0]["name"], "Köln")


if __name__ == "__main__":
    cli_case.main()
