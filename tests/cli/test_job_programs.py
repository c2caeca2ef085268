#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Jobs that run programs on nodes: each runs once, and only if this user has accepted it."""

import subprocess
import time

import overlap
import recover_case
from cli_case import wait_until


class OnNodes(recover_case.Recovery):
    """Programs that a job of the configuration runs on nodes."""

    def setUp(self):
        super().setUp()
        self.cluster("heartbeat:IPaddr2", recover_case.node("n1", "start"), recover_case.node("n2"), clone=False, ip="10.0.0.9")
        self.put("ran")
        for name in ("first", "second"):
            self.put(f"bin/{name}", '#!/bin/sh\necho "$STAND_IN_HOST: ${0##*/}" >>"$LAB/ran"\n', 0o755)

    def run_job(self, words, *stages):
        """Returns which programs ran on which node."""
        quoted = ", ".join(f'"{stage}"' for stage in stages)
        self.put("conf", f'job "release" {{ stages = {{{quoted}}} }}\n')
        result = self.do("release", *words, "--yes", f"--config={self.lab}/conf")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return self.get("ran").splitlines()

    def test_a_node_that_answers_late_runs_each_program(self):
        """The next question is on its way when the answer comes."""
        self.put("bin/ssh", recover_case.SSH.replace("#!/bin/sh\n", '#!/bin/sh\ncase "$*" in *first*) sleep 5.5 ;; esac\n'), 0o755)
        self.assertEqual(self.run_job((), "run on n1: first", "run on n1: second"), ["n1: first", "n1: second"])

    def test_a_login_that_cannot_write_anywhere_stops_the_job(self):
        self.put("bin/ssh", recover_case.SSH.replace('sed "', 'sed "s|mkdir -m 700|false|; '), 0o755)
        self.put("conf", 'job "release" { stages = {"run on n1: first"} }\n')
        self.assertIn("cannot create a directory in", self.do("release", "--yes", f"--config={self.lab}/conf").stderr)

    def test_the_preview_shows_a_command_as_a_shell_reads_it(self):
        result = self.do("patch", "n2", "--preview", "--run=apt-get -y upgrade && systemctl reboot")
        self.assertIn("sh -c 'apt-get -y upgrade && systemctl reboot'", " ".join(result.stdout.split()), result.stderr)

    def test_an_awaited_reboot_and_another_node_stop_no_program(self):
        boot = "/proc/sys/kernel/random/boot_id"
        self.put("bin/ssh", recover_case.SSH.replace('sed "', f'sed "s|{boot}|$LAB/boot-\\$STAND_IN_HOST|; '), 0o755)
        self.put("bin/reboots", '#!/bin/sh\necho 3 >"$LAB/boot"\nmv "$LAB/boot" "$LAB/boot-$STAND_IN_HOST"\n', 0o755)
        for name, number in (("boot-n1", "1\n"), ("boot-n2", "2\n")):
            self.put(name, number)
        self.assertEqual(self.run_job(("n2",), "each node", "run on n1: first", "run on {node}: reboots", "wait rebooted {node}",
                                      "run on {node}: second"), ["n1: first", "n2: second"])


class Stored(recover_case.Recovery):
    """Another user has written a patch job into the CIB. Its command fails, so the job stays."""

    RUN = 'echo ran >>"$LAB/ran"; false'

    def store(self, **changes):
        self.cluster("heartbeat:IPaddr2", recover_case.node("n1", "start"), recover_case.node("n2"), clone=False, ip="10.0.0.9")
        self.put("ran")
        fields = {"name": "patch", "digest": "fa029be726e24520", "owner": "1.2", "stage": 14, "round": time.time_ns() // 1000000,
                  "value_node": "n2", "value_todo": "", "value_run": self.RUN, **changes}
        pairs = recover_case.pairs("job", {f"holter-job-{name.replace('_', '-')}": value for name, value in fields.items()})
        self.put("cib.xml", self.get("cib.xml").replace("</crm_config>", f'<cluster_property_set id="holter-job">{pairs}</cluster_property_set></crm_config>'))

    def test_yes_covers_only_a_command_that_this_user_has_accepted(self):
        for run, options, runs in ((self.RUN, (), False), (self.RUN, ("--run=true",), False), (self.RUN, (f"--run={self.RUN}",), True),
                                   (self.RUN, (), True), (f"id; {self.RUN}", (), False)):
            self.store(value_run=run)
            result = self.do("resume", "--yes", *options)
            self.assertEqual((self.get("ran") != "", "not confirmed" not in result.stderr), (runs, runs), result)
            self.assertIn(f"  run: {run}\n", result.stdout)

    def is_confirmed(self, words, **job):
        """Whether a user who has never seen the job gets past the confirmation."""
        self.store(**job)
        self.environment["XDG_STATE_HOME"] = f"{self.lab}/state {words}"
        with subprocess.Popen(self.command("resume", *words.split(), "--yes"), env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as child:
            try:
                wait_until(lambda: child.poll() is not None or 'value="1.2"' not in self.get("cib.xml"))
            finally:
                child.terminate()
            is_refused = "not confirmed" in child.stderr.read()
        self.assertEqual('value="1.2"' in self.get("cib.xml"), is_refused, "the owner")
        return not is_refused

    def test_yes_covers_a_repeated_service(self):
        job = {"name": "restart", "digest": "1f7b5174c8ad2f1d", "stage": 3, "value_service": "web"}
        tried = ("", "shop", "drill web", "web", "restart web n2")
        self.assertEqual([words for words in tried if self.is_confirmed(words, **job)], ["web", "restart web n2"])

    def test_yes_covers_a_repeated_resource(self):
        job = {"name": "drill", "digest": "60486ab0c340276f", "stage": 1, "value_resource": "db", "value_from": "n1", "value_to": "n2"}
        tried = ("drill", "drill db n1", "drill db n2", "db")
        self.assertEqual([words for words in tried if self.is_confirmed(words, **job)], ["drill db n2", "db"])
        self.assertFalse(self.is_confirmed("drill db", **job | {"value_from": "--keep"}))

    def test_a_terminal_shows_the_command_and_prompts(self):
        self.store()
        _, shown = self.talk(["resume", "--yes"], ("Start?", "y", lambda: self.assertEqual(self.get("ran"), "")))
        self.assertIn(f"run: {self.RUN}\r\nStart?", shown)
        self.assertEqual(self.get("ran"), "ran\n")

    def test_fields_that_holter_cannot_have_written_are_refused(self):
        for verb, changes in (("stop", {"owner": "x']]|//resources/*[*[@id!='"}), ("resume", {"value_node": "$(id)"}),
                              ("resume", {"value_again": "/../x"}), ("resume", {"stage": 999})):
            self.store(**changes)
            before = self.get("cib.xml")
            result = self.do(verb, "--yes", f"--run={self.RUN}")
            self.assertEqual(self.get("cib.xml"), before)
            self.assertIn("the job state is corrupt", result.stderr)


if __name__ == "__main__":
    overlap.main(2)
