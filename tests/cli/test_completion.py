#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What bash, zsh and fish complete on a command line of holter's."""

import os
import shutil
import subprocess
import sys

import cli_case
from cli_case import HOLTER, SOURCE, Case

CONTRIB = os.path.join(SOURCE, "contrib")
COMPLETION = os.path.join(CONTRIB, "bash-completion", "holter")

# As bash does it: the words up to the one that is completed, and that one by itself.
ASK = """
source "$1"; shift
COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
current=${COMP_WORDS[COMP_CWORD]}
[ "$current" != = ] || current=''
_holter "$1" "$current"
printf '%s\\n' "${COMPREPLY[@]}"
"""

# zsh's own part is skipped: what it is handed is printed.
ASK_ZSH = """
file=$1; shift
compadd() {
    [[ $1 != -S ]] || shift 2
    shift
    for word; do [[ $word != $PREFIX* ]] || print -r -- $word; done
}
compset() { PREFIX=${PREFIX#*=} }
_files() { : }
words=("$@"); CURRENT=$#; PREFIX=${@[-1]}
source "$file"
"""

ASK_FISH = """
source $argv[1]
complete --do-complete "$argv[2..-1]"
"""

# Tools of a cluster's that answer.
TOOLS = {
    "crm_node": "printf '1 node1 member\\n2 node2 member\\n'",
    "crm_resource": "printf 'web\\nmail\\n'",
    "crm_mon": f"cat '{SOURCE}/tests/fixtures/lab/why/crm_mon.xml'",
    "cibadmin": f"cat '{SOURCE}/tests/fixtures/lab/why/cib.xml'",
}


class Completion(Case):
    def setUp(self):
        super().setUp()
        for name, script in TOOLS.items():
            os.chmod(self.write(name, f"#!/bin/sh\n{script}\n"), 0o755)

    def completed(self, *words):
        env = dict(os.environ, PATH=f"{self.folder.name}:{os.environ['PATH']}")
        result = subprocess.run(["bash", "-c", ASK, "bash", COMPLETION, HOLTER, *words], env=env, capture_output=True, text=True, check=True)
        self.assertEqual(result.stderr, "")
        return result.stdout.split()

    def test_commands_and_options_come_from_the_help(self):
        self.assertIn("rehearse", self.completed(""))
        self.assertEqual(self.completed("sn"), ["snapshot"])
        self.assertEqual(self.completed("do", "unst"), ["unstandby"])
        self.assertEqual(self.completed("snapshot", "--form"), ["--format="])
        self.assertEqual(self.completed("do", "standby", "--prev"), ["--preview"])

    def test_a_command_is_given_what_its_help_names(self):
        self.assertEqual(self.completed("do", "standby", ""), ["node1", "node2"])
        self.assertEqual(self.completed("do", "move", ""), ["web", "mail"])
        self.assertEqual(self.completed("do", "move", "web", "node2"), ["node2"])
        self.assertEqual(self.completed("do", "disable", "web", ""), ["web", "mail"])
        self.assertEqual(self.completed("help", "und"), ["undo"])
        self.assertEqual(self.completed("events", "--resource", "=", "m"), ["mail"])
        self.assertEqual(self.completed("--host", "="), ["node1", "node2"])
        self.assertEqual(self.completed("do", "node-maintenance", "o"), ["on", "off"])

    def test_an_option_s_value_is_one_that_its_help_names_and_no_word_of_the_command(self):
        self.assertEqual(self.completed("--color", "="), ["auto", "always", "never"])
        self.assertEqual(self.completed("--color", "=", "n"), ["never"])
        self.assertEqual(self.completed("do", "--timeout", "=", "5s", "standby", "node1"), ["node1"])
        # A file's name is the shell's to complete.
        self.assertEqual(self.completed("--config", "=", "x"), [])

    def check_configured(self, ask):
        self.assertEqual(ask("config", "const"), ["constraints"])
        self.assertEqual(ask("do", "set-property", "no-q"), ["no-quorum-policy"])
        self.assertEqual(ask("do", "set-meta", "batch", "migration-"), ["migration-threshold"])
        self.assertEqual(ask("do", "delete-attribute", "node1", "roo"), ["room"])

    def test_names_come_from_the_configuration(self):
        self.check_configured(self.completed)

    def check_others(self, ask):
        """What zsh and fish are asked in the same words; each is given whole options."""
        self.check_configured(ask)
        self.assertIn("rehearse", ask(""))
        self.assertEqual(ask("sn"), ["snapshot"])
        self.assertEqual(ask("do", "unst"), ["unstandby"])
        self.assertEqual(ask("snapshot", "--form"), ["--format="])
        self.assertEqual(ask("do", "standby", "--prev"), ["--preview"])
        self.assertEqual(ask("do", "standby", "n"), ["node1", "node2"])
        self.assertEqual(ask("do", "--timeout=5s", "move", "web", "node2"), ["node2"])
        self.assertEqual(ask("do", "disable", "web", "ma"), ["mail"])
        self.assertEqual(ask("help", "und"), ["undo"])
        self.assertEqual(sorted(ask("do", "node-maintenance", "o")), ["off", "on"])

    def other_shell(self, name, script, file):
        if shutil.which(name) is None:
            self.skipTest(f"{name} is not installed")
        # Both look into the home of whoever runs them.
        env = dict(os.environ, PATH=f"{self.folder.name}:{os.environ['PATH']}", HOME=self.folder.name)

        def ask(*words):
            quiet = ["-f"] if name == "zsh" else ["--no-config"]
            command = [name, *quiet, "-c", script, *(["zsh"] if name == "zsh" else []), os.path.join(CONTRIB, name, file), HOLTER, *words]
            result = subprocess.run(command, env=env, cwd=self.folder.name, capture_output=True, text=True, check=True)
            self.assertEqual(result.stderr, "")
            return [line.split("\t")[0] for line in result.stdout.splitlines()]

        return ask

    def test_zsh(self):
        ask = self.other_shell("zsh", ASK_ZSH, "_holter")
        self.check_others(ask)
        self.assertEqual(ask("--color=n"), ["never"])

    def test_fish(self):
        ask = self.other_shell("fish", ASK_FISH, "holter.fish")
        self.check_others(ask)
        self.assertEqual(ask("--color=n"), ["--color=never"])


if __name__ == "__main__":
    if not os.path.exists(HOLTER):
        print(f"{HOLTER} is not built")
        sys.exit(1)
    cli_case.main()
