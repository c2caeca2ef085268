#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Names are shown in American spelling, and the British ones of earlier releases still work."""

import os

import cli_case
from cli_case import SOURCE, Case, run

THEMES = ("colorblind", "colourblind", "colorblind-light", "colourblind-light")


class Spelling(Case):
    def test_an_option_has_both_spellings(self):
        self.assertIn('honor-acks = "no"', run("check", "--print-config").stdout)
        for option in ("--honor-acks", "--honour-acks", "--hono"):
            self.assertIn('honor-acks = "yes"', run("check", "--print-config", option).stdout, option)

    def test_an_error_names_the_option_as_it_was_typed(self):
        for option in ("--honor-acks", "--honour-acks"):
            self.assertIn(f"{option} takes no value", run("check", f"{option}=1").stdout)
            self.assertIn(f"{option} is not an option of this command", run("snapshot", option).stderr)

    def test_help_and_the_list_of_themes_are_american(self):
        for shown, word in ((run("check", "--help").stdout, "--honor-acks"),
                            (run("console", "--theme=none").stderr, "colorblind, colorblind-light")):
            self.assertIn(word, shown)
            self.assertNotRegex(shown, "honour|colour")

    def load(self, theme, env=None):
        return run("--print-config", "--config=" + self.write("h.conf", f'theme = "{theme}"\n'), env=env)

    def test_a_theme_has_both_spellings_as_name_and_as_path(self):
        for name in THEMES:
            for theme in (name, f"{SOURCE}/themes/{name}.theme"):
                result = self.load(theme)
                self.assertEqual(result.returncode, 0, result.stderr)
        for theme in ("colourblind-dark", f"{SOURCE}/themes/colourblind", f"{self.folder.name}/colourblind.theme"):
            self.assertIn("not found", self.load(theme).stderr)

    def test_a_users_theme_with_the_british_name_is_listed_once(self):
        os.makedirs(f"{self.folder.name}/holter/themes")
        self.write("holter/themes/colourblind.theme", "")
        shown = self.load("none", {"XDG_CONFIG_HOME": self.folder.name}).stderr
        self.assertIn("the themes are colorblind, colorblind-light, contrast", shown)


if __name__ == "__main__":
    cli_case.main()
