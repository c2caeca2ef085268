#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""scripts/ensure-packages on machines that are made of a few programs: Debian of either version, and something else. Also scripts/source-commit."""

import os
import shutil
import subprocess
import tempfile
import unittest

from cli_case import SOURCE, Case, main

SCRIPT = os.path.join(SOURCE, "scripts", "ensure-packages")
ALWAYS = ("sh", "sed", "tr", "awk", "dirname", "env")
COMPILE = ("cc", "make", "autoconf", "automake", "pkg-config")


class Machine:
    """A folder with the script, the names of packages that it installs, and the only programs that it finds."""

    def __init__(self, folder, packages):
        self.folder = folder
        self.script = shutil.copy(SCRIPT, folder)
        with open(os.path.join(folder, "packages"), "w", encoding="utf-8") as file:
            file.write(f"[some]\n{packages}\n\n[others]\nnever\n")
        os.mkdir(os.path.join(folder, "bin"))
        for program in ALWAYS:
            os.symlink(shutil.which(program), os.path.join(folder, "bin", program))

    def program(self, name, script="exit 1"):
        path = os.path.join(self.folder, "bin", name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(f"#!/bin/sh\n{script}\n")
        os.chmod(path, 0o755)

    def debian(self, installed, known, user=0):
        """apt keeps what it is told to install in a file."""
        self.program("dpkg-query", "\n".join(f"echo 'ii {name}'" for name in installed))
        self.program("apt-cache", f"""echo "$@" >>{self.folder}/lookups
            shift
            for name; do
                case ' {' '.join(known)} ' in *" $name "*) version=1:2.0 ;; *) version='(none)' ;; esac
                printf '%s:\\n  Installed: (none)\\n  Candidate: %s\\n  Version table:\\n' "$name" "$version"
            done""")
        self.program("apt-get", f'echo "$@" >>{self.folder}/asked')
        self.program("id", f"echo {user}")

    def ensure(self):
        done = subprocess.run([self.script, "some"], env={"PATH": f"{self.folder}/bin"}, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    def asked(self):
        with open(os.path.join(self.folder, "asked"), encoding="utf-8") as file:
            return file.read()


class Install(unittest.TestCase):
    def machine(self, packages):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        return Machine(folder.name, packages)

    def test_of_several_names_the_one_that_this_version_has_is_installed(self):
        machine = self.machine("here tool-14|tool-19 new")
        machine.debian(["here"], ["tool-19", "new"])
        self.assertEqual(machine.ensure(), (0, "Installing: tool-19 new\n", ""))
        self.assertIn(" tool-19 new\n", machine.asked())
        machine.debian(["here", "tool-14", "new"], [])
        self.assertEqual(machine.ensure(), (0, "", ""))

    def test_all_missing_packages_are_looked_up_at_once(self):
        machine = self.machine("here one two|three four")
        machine.debian(["here"], ["one", "three", "four"])
        self.assertEqual(machine.ensure(), (0, "Installing: one three four\n", ""))
        with open(f"{machine.folder}/lookups", encoding="utf-8") as file:
            self.assertEqual(file.read(), "policy one two three four\n")

    def test_a_package_that_there_is_not_is_named(self):
        machine = self.machine("here gone|lost")
        machine.debian(["here"], [])
        status, said, why = machine.ensure()
        self.assertEqual((status, said), (1, ""))
        self.assertIn(" gone|lost;", why)
        self.assertNotIn("install ", machine.asked())

    def test_sudo_is_used_only_for_missing_packages(self):
        machine = self.machine("here gone")
        machine.program("sudo", f'printf "sudo " >>{machine.folder}/asked; exec "$@"')
        for installed in (["here"], ["here", "gone"]):
            machine.debian(installed, ["gone"], user=1000)
            self.assertEqual(machine.ensure()[0], 0)
            self.assertRegex(machine.asked(), r"^sudo update.*\nsudo install .* gone\n$")

    def test_a_user_without_sudo_is_told_what_is_missing(self):
        machine = self.machine("here gone")
        machine.debian(["here"], ["gone"], user=1000)
        status, _, why = machine.ensure()
        self.assertEqual(status, 1)
        self.assertIn(": gone\n", why)

    def test_elsewhere_the_programs_that_are_missing_are_named(self):
        machine = self.machine("gcc libthing-dev")
        for program in COMPILE[:2]:
            machine.program(program)
        status, said, why = machine.ensure()
        self.assertEqual((status, said), (1, ""))
        self.assertIn(": autoconf automake pkg-config\n", why)
        self.assertIn("libthing-dev", why)
        for program in COMPILE[2:]:
            machine.program(program)
        self.assertEqual(machine.ensure(), (0, "", ""))


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Commit(Case):
    def shell(self, script):
        env = {"PATH": f"{os.environ['PATH']}:{SOURCE}/scripts", "HOME": self.folder.name}
        return subprocess.check_output(["sh", "-ec", script], cwd=self.folder.name, env=env, text=True).strip()

    def setUp(self):
        super().setUp()
        self.write(".commit", "$Format:%H$\n")
        self.write(".gitattributes", ".commit export-subst\n")
        self.commit = self.shell("git init -qb main; git add .; git -c user.name=a -c user.email=a@b commit -qm a; git rev-parse HEAD")[:12]

    def test_only_tracked_files_make_a_checkout_dirty(self):
        self.assertEqual(self.shell("touch new; source-commit ."), self.commit)
        self.assertEqual(self.shell("git add new; source-commit ."), f"{self.commit}-dirty")

    def test_an_archive_keeps_its_commit(self):
        self.assertEqual(self.shell("git archive --prefix=a/ HEAD | tar x; source-commit a"), self.commit)

    def test_a_copy_ignores_the_repository_around_it(self):
        self.assertEqual(self.shell("mkdir a; cp .commit a; source-commit a"), "unknown")


if __name__ == "__main__":
    main()
