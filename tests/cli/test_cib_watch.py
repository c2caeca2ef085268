#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter-cib-watch follows a CIB from change to change: after each its status is that of the whole CIB. What changes is chosen by
chance (HOLTER_TEST_SEED), and crm_diff makes the patchsets as Pacemaker's CIB manager does; in place of that is
tests/support/cib_manager.c."""

import os
import random
import re
import shutil
import subprocess
import threading
import time
import unittest
import xml.etree.ElementTree as ElementTree

import cli_case
from cli_case import DEADLINE, temporary_folder

SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build"))
HELPER = os.path.join(BUILD, "tests", "support", "holter-cib-watch")
SEED = int(os.environ.get("HOLTER_TEST_SEED", "1"))
STEPS = 8


class Watch:
    """The helper on a CIB."""

    def __init__(self, cib, changes=None):
        env = dict(os.environ, HOLTER_CIB_STATUS="1", CIB_file=cib)
        if changes:
            env["HOLTER_TEST_CHANGES"] = changes
        self.process = subprocess.Popen([HELPER], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=env)
        self.watchdog = threading.Timer(DEADLINE, self.process.kill)
        self.watchdog.start()

    def frame(self):
        length = self.process.stdout.readline()
        if not length:
            raise AssertionError("the helper has ended")
        return self.process.stdout.read(int(length)).decode()

    def status(self):
        """The next status; when it was made does not count."""
        text = ""
        while not text.startswith("status\n"):
            text = self.frame()
        return re.sub(r"<last_update [^>]*>", "", text)

    def end(self):
        self.watchdog.cancel()
        self.process.stdin.close()
        status = self.process.wait()
        self.process.stdout.close()
        if status != 0:
            raise AssertionError(f"the helper ended with {status}")


class Cluster:
    """A CIB that changes."""

    def __init__(self, path, chance):
        self.root = ElementTree.parse(path).getroot()
        self.chance = chance
        self.version = 1
        self.count = 0
        self.root.set("num_updates", "1")

    def write(self, path):
        ElementTree.ElementTree(self.root).write(path, encoding="utf-8")

    def some(self, path):
        return self.chance.choice(self.root.findall(path))

    def result(self):
        """An operation ends otherwise, later."""
        operation = self.some(".//lrm_rsc_op")
        rc = self.chance.choice("0178")
        expected = operation.get("transition-key", "1:1:0:x").split(":")[2]
        operation.set("rc-code", rc)
        operation.set("op-status", "0" if rc == expected else "4")
        operation.set("last-rc-change", str(1795600000 + self.version))

    def forgotten(self):
        """What a clean-up does."""
        parent = self.some(self.chance.choice([".//lrm_resources", ".//lrm_resource"]))
        if len(parent) > 1:
            parent.remove(self.chance.choice(list(parent)))

    def begun(self):
        """An operation that was not there, anywhere in the list."""
        parent = self.some(".//lrm_resource")
        self.count += 1
        name = f"{parent.get('id')}_new_{self.count}"
        parent.insert(self.chance.randint(0, len(parent)), ElementTree.Element("lrm_rsc_op", {
            "id": name, "operation_key": f"{parent.get('id')}_monitor_{self.count}000", "operation": "monitor",
            "transition-key": f"4:{self.count}:0:0a1b2c3d-0000-4000-8000-000000000000", "call-id": str(500 + self.count),
            "rc-code": self.chance.choice("07"), "op-status": "0", "interval": f"{self.count}000",
            "last-rc-change": str(1795600000 + self.version), "exit-reason": "it's <new> & \"odd\""}))

    def found(self):
        """A resource that was probed on a node for the first time."""
        parent, of = self.some(".//lrm_resources"), self.some(".//resources//primitive")
        if any(entry.get("id") == of.get("id") for entry in parent):
            return
        self.count += 1
        entry = ElementTree.Element("lrm_resource", {key: value for key, value in of.attrib.items() if key != "description"})
        ElementTree.SubElement(entry, "lrm_rsc_op", {
            "id": f"{of.get('id')}_last_0", "operation_key": f"{of.get('id')}_monitor_0", "operation": "monitor",
            "transition-key": f"4:{self.count}:7:0a1b2c3d-0000-4000-8000-000000000000", "call-id": str(500 + self.count),
            "rc-code": self.chance.choice("07"), "op-status": "0", "interval": "0", "last-rc-change": str(1795600000 + self.version)})
        parent.insert(self.chance.randint(0, len(parent)), entry)

    def order(self):
        parent = self.some(self.chance.choice([".//lrm_resources", ".//lrm_resource", ".//resources"]))
        children = list(parent)
        self.chance.shuffle(children)
        parent[:] = children

    def other_agent(self):
        self.some(".//lrm_resource").set("type", self.chance.choice(["Dummy", "Stateful"]))

    def node(self):
        state = self.some(".//node_state")
        state.set("expected", self.chance.choice(["member", "down"]))

    def lost_history(self):
        """A node comes back without its past, or is not there at all."""
        state = self.some(".//node_state")
        if self.chance.random() < 0.3:
            self.some("status").remove(state)
        else:
            for lrm in state.findall("lrm"):
                state.remove(lrm)
            lrm = ElementTree.SubElement(state, "lrm", {"id": state.get("id")})
            ElementTree.SubElement(lrm, "lrm_resources")

    def option(self):
        self.some(".//crm_config//nvpair[@name='stonith-enabled']").set("value", self.chance.choice(["true", "false"]))

    def change(self):
        self.version += 1
        self.root.set("num_updates", str(self.version))
        usual = [self.result, self.forgotten, self.begun, self.found, self.order, self.other_agent, self.node, self.option]
        for what in self.chance.choices(usual, k=self.chance.randint(1, 6)):
            what()
        if self.chance.random() < 0.1:
            self.lost_history()


@unittest.skipUnless(os.path.exists(HELPER), "holter-cib-watch was not built")
@unittest.skipUnless(shutil.which("crm_diff"), "crm_diff is not installed")
class Following(unittest.TestCase):
    def setUp(self):
        folder = temporary_folder(self)
        self.now, self.next, self.message, self.changes = (os.path.join(folder, name) for name in ("now", "next", "message", "changes"))
        os.mkfifo(self.changes)

    def tell(self, fifo, patchset):
        """What a notification has."""
        with open(self.message, "wb") as file:
            file.write(b"<notify><cib_update_result>" + patchset + b"</cib_update_result></notify>")
        fifo.write(self.message + "\n")
        fifo.flush()

    def difference(self):
        """From one file to the other."""
        return subprocess.run(["crm_diff", f"--original={self.now}", f"--new={self.next}"], stdout=subprocess.PIPE, check=False).stdout

    def begin(self, name):
        """A cluster, and a helper that has read all of it."""
        cluster = Cluster(os.path.join(SOURCE, "tests", "fixtures", name), random.Random(f"{SEED} {name}"))
        cluster.write(self.now)
        watch = Watch(self.now, self.changes)
        self.addCleanup(watch.end)
        watch.status()
        return cluster, watch

    @staticmethod
    def whole(path):
        """The status of a CIB, by a helper that has heard of no change."""
        watch = Watch(path)
        status = watch.status()
        watch.end()
        return status

    def follow(self, name):
        cluster, watch = self.begin(name)
        # From here on all that it knows is from the notifications.
        with open(self.changes, "w") as fifo:
            for step in range(STEPS):
                cluster.change()
                cluster.write(self.next)
                self.tell(fifo, self.difference())
                self.assertEqual(watch.status(), self.whole(self.next), f"step {step} of {name}, seed {SEED}")
                os.rename(self.next, self.now)

    def test_after_a_change_that_does_not_say_what_it_was_all_is_read_again(self):
        cluster, watch = self.begin("cib/trouble.xml")
        cluster.change()
        cluster.write(self.now)
        with open(self.changes, "w") as fifo:
            self.tell(fifo, b"")
            self.assertEqual(watch.status(), self.whole(self.now))

    def test_a_replacement_with_the_same_version_is_not_missed(self):
        cluster, watch = self.begin("cib/trouble.xml")
        cluster.root.find(".//lrm_resources").clear()
        cluster.write(self.next)
        patchset = self.difference()
        os.rename(self.next, self.now)
        with open(self.changes, "w") as fifo:
            self.tell(fifo, patchset)
            self.assertEqual(watch.status(), self.whole(self.now))

    def test_a_long_burst_is_paced_and_loses_no_change(self):
        began = time.monotonic()
        cluster, watch = self.begin("cib/trouble.xml")
        with open(self.changes, "w") as fifo:
            for version in range(2, 52):
                cluster.root.set("num_updates", str(version))
                cluster.root.find(".//crm_config//nvpair[@name='stonith-enabled']").set("value", ("true", "false")[version % 2])
                cluster.write(self.next)
                self.tell(fifo, self.difference())
                self.assertIn(f'stonith-enabled="{("true", "false")[version % 2]}"', watch.status())
                os.rename(self.next, self.now)
        # Of these 51 statuses, 32 need no pause.
        self.assertGreaterEqual(time.monotonic() - began, (51 - 32) * 0.2)

    def test_failures_of_all_kinds(self):
        self.follow("cib/trouble.xml")

    def test_resources_of_all_kinds(self):
        self.follow("cib/all-shapes.xml")


if __name__ == "__main__":
    cli_case.main()
