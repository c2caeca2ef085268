#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What on-problem's command is told by holter serve, and that nothing is lost while it fails."""

import email
import email.policy
import html
import json
import os
import re
import shutil
import subprocess
import sys
import threading
import unittest
import unittest.mock

sys.dont_write_bytecode = True
import cli_case  # noqa: E402
import test_serve  # noqa: E402
from cli_case import STATUS, wait_until  # noqa: E402
from test_clock_steps import YEAR, make_clock  # noqa: E402

STANDBY = STATUS.replace('standby="false"', 'standby="true"')
UNFENCED = STATUS.replace('stonith-enabled="true"', 'stonith-enabled="false"')
QUEUE = ".local/state/holter/messages-local"

# Notes what it is told, unless it is broken.
COMMAND = """cd "$(dirname "$0")"
[ ! -e broken ] || { echo tried >>tries; printf 'no \\033[1mway\\033[0m out\\n' >&2; exit 3; }
while [ -e "hang-$HOLTER_WHAT-$HOLTER_CODE" ]; do echo >hanging; sleep 0.1; done
echo "$HOLTER_WHAT $HOLTER_CODE $HOLTER_SUBJECT" >>told
cat >>json
"""


class OnProblem(test_serve.Service):
    def setUp(self):
        super().setUp()
        self.command = self.write("command", COMMAND)

    def lines(self, name):
        path = os.path.join(self.folder.name, name)
        if not os.path.exists(path):
            return []
        with open(path, "rb") as file:
            # The command may be halfway through the last line.
            return [line.decode().removesuffix("\n") for line in file if line.endswith(b"\n")]

    def start(self, **options):
        return self.serve(f"--on-problem=sh {self.command}", "--on-problem-after=40ms", **options)

    def sent(self, code):
        return [line.split()[0] for line in self.lines("told") if line.split()[1] == code]

    def queued(self, code):
        return sum(line.startswith("waits") and code in line for line in self.lines(QUEUE))

    def logged(self, process):
        """The next line of a service's log. Where none comes, the service is ended, and the line is empty."""
        timer = threading.Timer(60, process.kill)
        timer.start()
        try:
            return process.stderr.readline()
        finally:
            timer.cancel()

    def test_the_command_and_the_page_get_no_secret(self):
        self.start()
        failure = ('<failures><failure op_key="vip_start_0" node="n1" exitstatus="error" exitcode="1" call="9" status="complete" interval="0" '
                   'task="start" exitreason="no login as scott/Tulip@orcl with DBPASS=Tulip"/></failures><status ')
        self.write("status.xml", STATUS.replace("<status ", failure).replace('failed="false"', 'failed="true"'))
        wait_until(lambda: "scott/******@orcl" in "".join(self.lines("json")))
        self.assertNotIn("Tulip", "".join(self.lines("json")))
        wait_until(lambda: "scott/******@orcl" in self.ask("/")[2])
        self.assertNotIn("Tulip", self.ask("/")[2] + self.ask("/metrics")[2])

    def test_a_problem_is_told_when_it_begins_and_when_it_ends(self):
        self.start()
        self.write("status.xml", STANDBY)
        wait_until(lambda: "begin node-standby n1" in self.lines("told"))
        self.write("status.xml", STATUS)
        wait_until(lambda: "end node-standby n1" in self.lines("told"))
        told = [json.loads(line) for line in self.lines("json")]
        begin = next(message for message in told if message["code"] == "node-standby")
        self.assertEqual((begin["schema"], begin["what"], begin["severity"]), ("holter-message/1", "begin", "warning"))
        self.assertIn("standby", begin["text"])
        self.assertIn("pacemaker", begin["evidence"])
        self.assertIn("n1", begin["command"])
        self.assertEqual(len(self.lines("told")), len(set(self.lines("told"))))

    def test_an_incident_keeps_its_code_across_a_new_cause_and_a_restart(self):
        node = '<node name="n2" id="2" online="false" unclean="{}" expected_up="true" resources_running="0" type="member"/></nodes>'
        unclean, offline = (STATUS.replace("</nodes>", node.format(flag)) for flag in ("true", "false"))
        process = self.start(status=unclean)
        wait_until(lambda: self.sent("node-unclean") and not self.queued(""))
        self.write("status.xml", offline)
        wait_until(lambda: any("node-offline:n2" in line.split("\t") for line in self.lines(QUEUE)))
        self.end(process)
        self.start(status=offline)
        wait_until(lambda: 'holter_incidents{phase="contained",acknowledged="false"} 1' in self.ask("/metrics")[2])
        self.write("status.xml", STATUS)
        wait_until(lambda: "end" in self.sent("node-unclean"))
        self.assertEqual(self.lines("told"), ["begin node-unclean n2", "end node-unclean n2"])

    def test_what_the_command_did_not_take_is_told_after_a_restart(self):
        broken = self.write("broken", "")
        process = self.start()
        self.write("status.xml", STANDBY)
        wait_until(lambda: self.lines("tries"))
        # What was tried is logged with the reason.
        self.assertIn("exit status 3: no \ufffd[1mway\ufffd[0m out", self.logged(process))
        wait_until(lambda: self.lines(".local/state/holter/messages-local"))
        self.end(process)
        os.unlink(broken)
        process = self.serve(f"--on-problem=sh {self.command}", "--on-problem-after=40ms", status=STANDBY)
        wait_until(lambda: "begin node-standby n1" in self.lines("told"))
        wait_until(lambda: not any(line.startswith("waits") for line in self.lines(".local/state/holter/messages-local")))
        self.end(process)
        # Who was told is not told again.
        process = self.serve(f"--on-problem=sh {self.command}", "--on-problem-after=40ms", status=STATUS)
        wait_until(lambda: "end node-standby n1" in self.lines("told"))
        self.assertEqual(self.lines("told").count("begin node-standby n1"), 1)

    def test_many_messages_that_fail_at_once_are_one_failure(self):
        """Else the tenth problem of an outage would be told ten minutes later."""
        self.write("broken", "")
        process = self.start()
        self.write("status.xml", STANDBY.replace('stonith-enabled="true"', 'stonith-enabled="false"'))
        for _ in range(2):
            self.assertRegex(self.logged(process), r"retrying in 5s$")

    def test_a_hung_command_holds_up_only_its_own_problem(self):
        hang = self.write("hang-begin-node-standby", "")
        self.start(status=STANDBY)
        wait_until(lambda: self.lines("hanging"))
        self.write("status.xml", UNFENCED)
        wait_until(lambda: self.sent("stonith-disabled") and self.queued("node-standby") == 2)
        self.assertEqual(self.sent("node-standby"), [])
        os.unlink(hang)
        wait_until(lambda: "end" in self.sent("node-standby"))
        self.assertEqual(self.sent("node-standby"), ["begin", "end"])

    def test_a_failing_command_is_a_problem_until_the_queue_is_sent(self):
        broken = self.write("broken", "")
        self.start(status=STANDBY)
        wait_until(lambda: 'code="holter-cannot-notify",severity="warning"' in self.ask("/metrics")[2])
        self.assertIn('holter_own_fault{task="notify"} 1', self.ask("/metrics")[2])
        self.assertIn('on-problem: sh: exit status 3"', self.ask("/metrics")[2])
        os.unlink(broken)
        self.write("status.xml", UNFENCED)
        wait_until(lambda: "holter-cannot-notify" not in self.ask("/metrics")[2])
        self.assertIn("begin", self.sent("node-standby"))
        self.assertEqual(self.sent("holter-cannot-notify"), [])

    def test_a_removed_state_directory_is_restored_with_its_lock(self):
        self.start(status=STANDBY)
        wait_until(lambda: self.sent("node-standby") and not self.queued(""))
        os.rename(f"{self.folder.name}/.local", f"{self.folder.name}/gone")
        wait_until(lambda: any("node-standby" in line for line in self.lines(QUEUE)))
        self.assertIn("another holter serve is sending", self.logged(self.start(status=STANDBY)))

    @unittest.skipUnless(shutil.which("cc"), "there is no compiler")
    def test_the_queue_survives_clock_steps(self):
        broken = self.write("broken", "")
        self.start(status=STANDBY, env=make_clock(self.folder.name))
        wait_until(lambda: self.queued("node-standby") == 1)
        os.replace(self.write("new", str(YEAR)), f"{self.folder.name}/step")
        self.write("status.xml", STATUS)
        wait_until(lambda: self.queued("node-standby") == 2)
        os.replace(self.write("new", str(-YEAR)), f"{self.folder.name}/step")
        os.unlink(broken)
        wait_until(lambda: "end" in self.sent("node-standby"))
        self.assertEqual(self.sent("node-standby"), ["begin", "end"])

    def test_a_hostile_name_stays_text(self):
        name = "=1+@n\"'$(touch here)`touch here`\\;<b>\n\x9bend forged"
        written = html.escape(name).replace("\n", "&#10;")
        self.start()
        self.write("status.xml", STANDBY.replace('"n1"', f'"{written}"'))
        wait_until(lambda: any("node-standby" in line for line in self.lines("json")))
        told = [json.loads(line) for line in self.lines("json")]
        self.assertEqual({message["what"] for message in told if message["code"] == "node-standby"}, {"begin"})
        self.assertIn("begin node-standby " + name.replace("\n", " ").replace("\x9b", "\ufffd"), self.lines("told"))
        self.assertFalse(os.path.exists(os.path.join(self.folder.name, "here")))

    def test_of_two_services_one_tells_and_the_other_takes_its_place(self):
        first = self.start()
        self.write("status.xml", STANDBY)
        # A message that is still in the queue would be sent again by the second.
        wait_until(lambda: "begin node-standby n1" in self.lines("told") and not self.queued(""))
        second = self.serve(f"--on-problem=sh {self.command}", "--on-problem-after=40ms", status=STANDBY)
        self.assertIn("another holter serve is sending notifications for cluster local", self.logged(second))
        self.end(first)
        self.assertIn("is now sending notifications for cluster local", self.logged(second))
        self.write("status.xml", STATUS)
        wait_until(lambda: "end node-standby n1" in self.lines("told"))
        self.assertEqual(len(self.lines("told")), len(set(self.lines("told"))))

    def test_allow_exec_forbids_it(self):
        config = self.write("holter.conf", f'allow-exec = no\non-problem = "sh {self.command}"\n')
        status = self.write("status.xml", STATUS)
        result = cli_case.run("serve", f"--config={config}", f"--pacemaker=file:{status}", "--listen=127.0.0.1:0")
        self.assertEqual(result.returncode, 1)
        self.assertIn(f"on-problem is disabled by allow-exec in {config}", result.stderr)


class Commands(cli_case.Case):
    """Those of contrib/on-problem, with a curl that notes what it is asked to send."""

    message = {
        "HOLTER_TITLE": "CRITICAL: lab: n2 is offline \u2013 it was not stopped; "
                        "\u7bc0\u70b9\u4e8c\u7bc0\u70b9\u4e8c\u7bc0\u70b9\u4e8c\u7bc0\u70b9\u4e8c is, too",
        "HOLTER_TEXT": "n2 is offline",
        "HOLTER_EVIDENCE": "pacemaker: n2 online=false",
        "HOLTER_COMMAND": "crm_mon -1",
        "HOLTER_SINCE": "",
    }
    payload = {"schema": "holter-message/1", "title": "CRITICAL: lab: \"n2\"", "evidence": "online=false", "command": None}

    def sent_by(self, name, *args):
        curl = self.write("curl", '#!/bin/sh\nprintf "%s\\n" "$@" >"$0.args"; cat >"$0.sent"; exit 22')
        os.chmod(curl, 0o755)
        done = subprocess.run([os.path.join(cli_case.SOURCE, "contrib", "on-problem", name), *args], input=json.dumps(self.payload), text=True,
                              env={**os.environ, **self.message, "PATH": f"{self.folder.name}:{os.environ['PATH']}"}, check=False)
        # What curl could not send is to be tried again.
        self.assertEqual(done.returncode, 22)
        with open(curl + ".args", encoding="utf-8") as words, open(curl + ".sent", encoding="utf-8", newline="") as sent:
            return words.read().splitlines(), sent.read()

    def test_a_mail_has_its_subject_and_the_next_command(self):
        words, sent = self.sent_by("mail", "holter@lab.example", "ops@lab.example")
        self.assertIn("ops@lab.example", words)
        mail = email.message_from_string(sent, policy=email.policy.default)
        self.assertEqual(mail["Subject"], self.message["HOLTER_TITLE"])
        self.assertEqual(mail["Subject"].defects + mail["Date"].defects, ())
        self.assertLessEqual(max(len(word) for word in re.findall(r"=\?\S+\?=", sent)), 75)
        self.assertIn("crm_mon -1", mail.get_payload())
        self.assertNotIn("Impact:", mail.get_payload())
        with unittest.mock.patch.dict(self.message, HOLTER_USERS="only web is affected", HOLTER_NOW="Pacemaker is fencing it",
                                      HOLTER_NEXT="wait until it is back"):
            _, sent = self.sent_by("mail", "holter@lab.example", "ops@lab.example")
        self.assertIn("\r\nImpact:   only web is affected\r\nNow:      Pacemaker is fencing it\r\n"
                      "Next:     crm_mon -1\r\n          wait until it is back\r\nSince:", sent)

    def test_a_mail_has_no_line_that_servers_refuse(self):
        evidence = "haproxy: " + "web/\u0441\u0435\u0440\u0432\u0435\u0440-1 status=DOWN, " * 150
        with unittest.mock.patch.dict(self.message, HOLTER_EVIDENCE=evidence):
            _, sent = self.sent_by("mail", "holter@lab.example", "ops@lab.example")
        lines = sent.split("\r\n")
        self.assertLessEqual(max(len(line.encode()) for line in lines), 998)
        self.assertNotIn("\n", "".join(lines))
        self.assertIn(evidence, "".join(lines))

    def test_a_webhook_gets_the_json_and_no_process_list_its_address(self):
        words, sent = self.sent_by("webhook", "/etc/holter/webhook")
        self.assertEqual(json.loads(sent), self.payload)
        self.assertEqual(words[:2], ["--config", "/etc/holter/webhook"])

    @unittest.skipUnless(shutil.which("jq"), "there is no jq here")
    def test_a_chat_gets_a_text(self):
        self.assertEqual(json.loads(self.sent_by("chat", "/etc/holter/chat")[1]), {"text": "CRITICAL: lab: \"n2\"\nonline=false"})


if __name__ == "__main__":
    cli_case.main()
