#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Settings that earlier releases have changed can be undone from their journals, with Pacemaker's own tools."""

import functools

import overlap
import promises
import stored
from do_case import Do
from test_kept import releases_with


class Settings(Do):
    def undo_settings(self, release):
        option, env = stored.in_shop(self)
        stored.restore(self, release)
        for command, part in reversed(stored.SETTINGS):
            self.assertNotEqual(part in self.get("state/holter/shop.xml"), part in stored.SHOP, command)
            self.assertEqual(promises.explain(promises.run(self, "undo", "--yes", option, env=env)), "", command)
            self.assertEqual(part in self.get("state/holter/shop.xml"), part in stored.SHOP, command)


# Each takes seconds, so they are separate tests that can run side by side.
for each in releases_with("journal-shop"):
    setattr(Settings, f"test_settings_of_{each.replace('-', '_')}_are_undone", functools.partialmethod(Settings.undo_settings, each))


if __name__ == "__main__":
    overlap.main(2)
