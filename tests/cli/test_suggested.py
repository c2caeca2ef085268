#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The real programs accept the commands that the catalog, the rules and the review suggest.

A command gets a last option such as --help, so the program parses the others and exits. As a second guard, the tests run in namespaces
without a network, with read-only file systems and an empty /run."""

import glob
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
from cli_case import DEADLINE, HOLTER, SOURCE, main  # noqa: E402

# The option that stops each program after it has parsed those before it. Others are never started: corosync-cfgtool,
# for example, runs its action in spite of -h.
STOPS = {
    **dict.fromkeys("""attrd_updater cibadmin crm_attribute crm_failcount crm_mon crm_node crm_resource crm_simulate crm_standby crm_ticket
        crm_verify crmadmin pacemakerd stonith_admin blkid cat df dmesg findmnt free getent grep last ls lsblk namei sha256sum ss sysctl tail
        uname uptime journalctl systemctl systemd-analyze systemd-cgtop timedatectl docker modprobe lvmconfig lvs pvs vgs runuser
        holter""".split(), "--help"),
    **dict.fromkeys("corosync-cmapctl corosync-quorumtool".split(), "-h"),
    "corosync": "-v", "curl": "--version", "fuser": "--version", "iptables": "--help", "openssl": "-help", "haproxy": "-v", "find": "--version",
}
# These have no such option, and only list what is in the test's own namespaces.
LISTERS = {"ip", "ps"}
# Their help names the subcommands, which they would check only later.
WITH_VERBS = {"systemctl", "systemd-analyze"}
COMPLAINT = re.compile(r"(unrecognized|unknown|invalid|illegal|unsupported) (\w+ )*(option|flag|predicate|specifier)|is unknown|is ambiguous|"
                       r"is a garbage|requires an argument", re.I)
BAD_OPTION = "--no-such-option"
SYSTEMCTL = "/usr/bin/systemctl"
VALUE = "1"  # passes as a name, a path and a number
PATH = os.environ["PATH"] + ":/usr/sbin:/sbin"

NAMESPACES = ["unshare", "--map-root-user", "--net", "--ipc", "--mount", "--pid", "--fork", "--mount-proc", "sh", "-ec", """
    for point in $(findmnt --list --noheadings --output=TARGET); do mount -o remount,bind,ro "$point" 2>/dev/null || true; done
    test ! -w /
    mount -t tmpfs none /run
    HOLTER_TEST_CONFINED=1 exec "$@"
    """, "sh"]


def catalog_commands():
    for path in sorted(glob.glob(os.path.join(SOURCE, "messages", "*.messages"))):
        with open(path, encoding="utf-8") as file:
            for command in re.findall(r"^(?:look|run): (.*)", file.read(), re.M):
                yield shlex.split(re.sub(r"\{[^}|]*(?:\|([^}]*))?\}", lambda name: name[1] or VALUE, command))


def call_arguments(source, at):
    """The arguments of the C call that continues at this position; VALUE for all but string literals."""
    depth, tokens = 0, []
    for token in re.finditer(r'"(?:\\.|[^"\\])*"|\S', source[at:]):
        if depth == 0 and token[0] in ",)":
            yield "".join(map(json.loads, tokens)) if all(part[0] == '"' for part in tokens) else VALUE
            if token[0] == ")":
                return
            tokens = []
            continue
        depth += (token[0] == "(") - (token[0] == ")")
        tokens.append(token[0])


# The macros that take a command, and how many arguments precede it.
MACROS = {"REMEDY_WORDS": 0, "SHELL_COMMAND": 1, "rules_look": 1, "rules_look_on": 2, "rules_with_tool": 2, "rules_run": 3, "REMEDY_LOOK": 3, "REMEDY_RUN": 4}


def source_commands():
    for path in [*glob.glob(f"{SOURCE}/src/diagnosis/rules/*.c"), *glob.glob(f"{SOURCE}/src/diagnosis/review/*.c"), f"{SOURCE}/src/model/advice.c"]:
        with open(path, encoding="utf-8") as file:
            source = file.read()
        for call in re.finditer(rf"\b({'|'.join(MACROS)})\(", source):
            yield list(call_arguments(source, call.end()))[MACROS[call[1]]:]


def unwrap(words):
    """The commands in one that runs another. Neither ssh nor sudo is started, and no URL is kept."""
    if words[0] == "ssh":
        yield from unwrap(shlex.split(words[2]) if len(words) == 3 else words[2:])
    elif words[0] == "sudo":
        yield from unwrap(words[next(i for i in range(1, len(words)) if words[i][0] != "-"):])
    elif words[0] == "runuser":
        yield tuple(words[:words.index("--")])
        yield from unwrap(words[words.index("--") + 1:])
    elif words[0] != VALUE:
        yield (os.path.basename(words[0]), *("file:///dev/null" if "://" in word else word for word in words[1:]))


def locate(program):
    return HOLTER if program == "holter" else shutil.which(program, path=PATH)


def parse(program, *arguments):
    stop = [STOPS[program]] if program in STOPS else []
    return subprocess.run([locate(program), *arguments, *stop], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          env={"PATH": PATH, "LC_ALL": "C", "HOME": "/run"}, cwd="/run", text=True, timeout=DEADLINE, check=False)


def objection(command, plain):
    """What a program has against a command, or None. `plain`: its result without any argument."""
    done = parse(*command)
    complaints = [line for line in done.stdout.splitlines() if COMPLAINT.search(line) and line not in plain.stdout]
    if complaints:
        return complaints[0]
    if command[0] in STOPS and done.returncode != plain.returncode:
        return done.stdout or f"exit status {done.returncode}"
    verb = command[1] if command[0] in WITH_VERBS and command[1][0] != "-" else None
    return f"unknown subcommand {verb}" if verb and not re.search(rf"^  {verb}\s", plain.stdout, re.M) else None


@unittest.skipUnless(os.environ.get("HOLTER_TEST_CONFINED"), "this system does not permit user namespaces")
class Suggested(unittest.TestCase):
    def check(self, commands):
        by_program = {}
        for command in sorted({inner for words in commands for inner in unwrap(words)}):
            by_program.setdefault(command[0], []).append(command)
        missing = [program for program in by_program if locate(program) is None]
        unchecked = [program for program in by_program if program not in (*missing, *STOPS, *LISTERS)]
        checked = [program for program in by_program if program not in missing + unchecked]
        for program in checked:
            plain = parse(program)
            with self.subTest(program):
                bad = (program, BAD_OPTION) if program in LISTERS else (*by_program[program][0], BAD_OPTION)
                self.assertIsNotNone(objection(bad, plain), "a bad option goes unnoticed")
            for command in by_program[program]:
                with self.subTest(shlex.join(command)):
                    self.assertIsNone(objection(command, plain))
        for what, programs in (("checked", checked), ("not installed", missing), ("no safe way to check", unchecked)):
            print(f"{what}: {sum(len(by_program[program]) for program in programs)} commands of {len(programs)} programs:", *programs)
        return checked

    def test_catalog(self):
        self.assertIn("ls", self.check(catalog_commands()))

    def test_rules_and_review(self):
        self.assertIn("grep", self.check(source_commands()))

    @unittest.skipUnless(locate("journalctl"), "journalctl is not installed")
    def test_an_option_that_sounds_right_is_caught(self):
        self.assertIn("--kernel", objection(("journalctl", "--kernel", "--since=-1h"), parse("journalctl")))


if __name__ == "__main__":
    # tests/harness/isolated has hidden it.
    if os.path.exists(SYSTEMCTL) and os.path.samefile(SYSTEMCTL, "/bin/false"):
        subprocess.run(["umount", SYSTEMCTL], check=True)
    if "HOLTER_TEST_CONFINED" not in os.environ and subprocess.run([*NAMESPACES, "true"], capture_output=True, check=False).returncode == 0:
        os.execvp(NAMESPACES[0], [*NAMESPACES, sys.executable, *sys.argv])
    main()
