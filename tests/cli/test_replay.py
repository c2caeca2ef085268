#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter replay: the console on the past."""

import bz2
import glob
import os
import re
import struct
import subprocess
import tempfile
import time
import unittest
import zlib

import test_console
from cli_case import DEADLINE, have_scheduler, main, remove, wait_until
from test_console import HOLTER, LAB

BEGIN = 1780000000  # 2026-05-28 20:26:40 UTC


class Past(unittest.TestCase):
    """A folder of scheduler inputs: a cluster that is well, loses a node, and works again, a minute between each."""

    def setUp(self):
        self.folder = tempfile.TemporaryDirectory(prefix="holter-test-")
        self.addCleanup(self.folder.cleanup)
        self.addCleanup(remove, self.folder.name)
        self.environment = {"XDG_RUNTIME_DIR": self.folder.name, "XDG_STATE_HOME": self.folder.name, "TZ": "UTC"}
        self.past = os.path.join(self.folder.name, "pengine")
        os.mkdir(self.past)
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            well = file.read()
        lost = re.sub(r'(<node_state [^>]*uname="node2"[^>]*)', self.lose, well)
        for number, cib in enumerate((well, lost, well)):
            self.write(number, cib, BEGIN + 60 * number)

    @staticmethod
    def lose(match):
        return re.sub(r'crmd="[^"]*"', 'crmd="offline"', re.sub(r'in_ccm="[^"]*"', 'in_ccm="false"', match[1]))

    def write(self, number, cib, seconds):
        text = cib.replace("<cib ", f'<cib execution-date="{seconds}" ', 1)
        with open(os.path.join(self.past, f"pe-input-{number}.bz2"), "wb") as file:
            file.write(bz2.compress(text.encode()))


def count_documents(folder):
    """Those of a recording's sources. The diagnosis follows them a moment later, and is not counted."""
    count = 0
    for path in glob.glob(f"{folder}/*.rec"):
        with open(path, "rb") as file:
            data = file.read()
        at, diagnosis = len(segment()), None
        while at + 48 <= len(data):
            kind, source, size = struct.unpack_from("<8xBxH8xI", data, at)
            if kind == 2 and data.startswith(b"diagnosis ", at + 48):
                diagnosis = source
            count += kind == 3 and source != diagnosis
            at += 48 + size
    return count


def segment(*records):
    """Of a recording: each record with its kind, the seconds after the beginning, its source and its text."""
    text = b"holter-recording 1\n"
    stepped = 0
    for number, (kind, after, source, payload) in enumerate(records, 1):
        stepped += int(payload) if kind == 5 else 0
        ms = (BEGIN + after) * 1000
        head = struct.pack("<BBHIIIIIqq", kind, 0, source, number, 0, len(payload), len(payload), zlib.crc32(payload), ms, ms - stepped)
        text += b"hRec" + struct.pack("<I", zlib.crc32(head)) + head + payload
    return text


class Replay(Past):
    def console(self, *args, **more):
        terminal = test_console.Terminal("replay", self.past, *args, env=self.environment, **more)
        self.addCleanup(terminal.close)
        return terminal

    def run_piped(self, *args):
        return subprocess.run([HOLTER, "replay", *args], capture_output=True, text=True, timeout=DEADLINE, check=False,
                              env={**os.environ, **self.environment})

    @staticmethod
    def press(terminal, keys, *words):
        """A frame has only what differs from the one before: it is sent whole until it has these words."""
        terminal.type(keys)
        terminal.see(b"HISTORY", *words)

    def look_through(self, terminal, strip=r"20:26 \?+X+\| 20:28"):
        """The past is looked through bit by bit; each time the whole screen is drawn."""
        def shown():
            return re.sub(r"\x1b(\[[0-9;]*[A-Za-z]|\(B)", "", terminal.redraw().decode(errors="replace"))
        wait_until(lambda: re.search(strip, shown()), shown)

    def test_a_calm_moment_without_a_recorder_is_unknown(self):
        terminal = self.console("--ascii", "--color=never")
        terminal.see(b"WAS UNKNOWN  the saved data shows no fault; corosync and HAProxy not checked")
        self.press(terminal, b"@20:27:50\r", b"WAS CRITICAL")

    def test_keys_go_from_change_to_change(self):
        terminal = self.console("--ascii", "--color=never")
        terminal.wait_for(b"HISTORY Thu 28 May 20:28:40 UTC", b"3/3 online")
        self.look_through(terminal)
        self.press(terminal, b"<", b"20:27:40", b"UNCLEAN")
        self.press(terminal, b",", b"20:26:40", b"3/3 online")
        terminal.type(b"<")
        terminal.wait_for(b"there is no change before this moment")
        self.press(terminal, b"@20:27:50\r", b"HISTORY Thu 28 May 20:27:50", b"UNCLEAN")
        self.press(terminal, b">", b"20:28:40", b"3/3 online")
        self.press(terminal, b"7", b"node2 was lost")
        terminal.type(b"@nonsense\r")
        terminal.wait_for(b"nor a time")
        self.assertEqual(terminal.quit(), 0)

    def test_it_begins_with_what_went_wrong_and_a_key_leads_there(self):
        terminal = self.console("--ascii", "--color=never")
        terminal.wait_for(b"Earlier incidents", b"node2 was lost")
        # While the past is still being looked through, the key says so.
        self.look_through(terminal)
        self.press(terminal, b"{", b"HISTORY Thu 28 May 20:27:40", b"UNCLEAN")
        self.press(terminal, b"{", b"nothing became critical before this moment")
        self.press(terminal, b",", b"20:26:40", b"3/3 online")
        self.press(terminal, b"}", b"20:27:40", b"UNCLEAN")

    def test_a_click_on_the_time_line_goes_to_its_moment(self):
        terminal = self.console("--ascii", "--color=never", columns=80, rows=24)
        self.look_through(terminal)
        # Of 66 columns for two minutes, the loss begins in the one in the middle, the 41st of the line.
        for column, *words in ((41, b"HISTORY Thu 28 May 20:27:40", b"UNCLEAN"), (8, b"HISTORY Thu 28 May 20:26:40", b"3/3 online")):
            self.press(terminal, b"\x1b[<0;%d;4M\x1b[<0;%d;4m" % (column, column), *words)
        self.assertEqual(terminal.quit(), 0)

    def test_strip_tells_where_problems_were_without_colour(self):
        terminal = self.console("--ascii", "--color=never", columns=80, rows=24)
        self.look_through(terminal)
        self.assertEqual(terminal.quit(), 0)

    def test_where_nobody_looked_is_told(self):
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), "rb") as file:
            status = file.read()
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), (3, 0, 1, status), (9, 60, 0, b"Terminated"),
                               (1, 600, 0, b"host b\n"), (3, 601, 1, status.replace(b'standby="false"', b'standby="true"', 1))))
        terminal = test_console.Terminal("replay", path, "--at=20:30", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"no recording from Thu 20:27 to Thu 20:36")

    def verdict_at(self, path, at):
        return re.search("(OK|WARNING|CRITICAL): cluster", self.run_piped(path, f"--at={at}").stdout)[1]

    def test_a_move_is_not_critical_but_a_stop_that_lasts_is(self):
        """Each comes after 20 minutes without a change, and no document follows the second."""
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), "rb") as file:
            well = file.read()
        stopped = re.sub(rb'(?s)<resource id="mail".*?</resource>',
                         b'<resource id="mail" resource_agent="ocf:heartbeat:Dummy" role="Stopped" active="false" managed="true"/>', well)
        states = [(3, after, 1, status) for after, status in ((0, well), (1200, stopped), (1204, well), (2400, stopped))]
        marks = [(4, after, 0, b"") for after in range(30, 2500, 60)]
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), *sorted(states + marks, key=lambda record: record[1]),
                               (9, 2500, 0, b"Terminated")))
        self.assertEqual([self.verdict_at(path, at) for at in ("20:46:40", "21:06:45", "21:06:50")], ["OK", "OK", "CRITICAL"])
        terminal = test_console.Terminal("replay", path, "--ascii", "--color=never", env=self.environment)
        self.addCleanup(terminal.close)
        self.look_through(terminal, r"20:26 \?+X+\| 21:08")
        self.press(terminal, b"{", b"HISTORY Thu 28 May 21:06:50", b"mail is down")
        self.press(terminal, b"{", b"nothing became critical before this moment")

    def test_a_scheduler_input_before_a_start_is_not_critical(self):
        """A standby ends twice: the clones start within 4 s, and then not for 100 s."""
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            well = file.read()
        with open(os.path.join(LAB, "node-standby", "cib.xml"), encoding="utf-8") as file:
            standby = file.read()
        ended = standby.replace('name="standby" value="on"', 'name="standby" value="off"')
        inputs = (standby, 600), (ended, 1200), (well, 1204), (standby, 1800), (ended, 2400), (ended, 2450), (well, 2500)
        for number, (cib, after) in enumerate(inputs, 3):
            self.write(number, cib, BEGIN + after)
        self.assertEqual([self.verdict_at(self.past, at) == "CRITICAL" for at in ("20:46:40", "21:07:00")], [False, True])

    def test_logs_of_that_moment(self):
        """Of all nodes, in the order of time, and nothing that was written later."""
        for node, after, words in ("node1", 30, "mail is well"), ("node2", 70, "mail was seen"), ("node1", 110, "mail has come late"):
            stamp = time.strftime("%b %d %H:%M:%S", time.gmtime(BEGIN + after))
            os.makedirs(os.path.join(self.past, node), exist_ok=True)
            with open(os.path.join(self.past, node, "pacemaker.log"), "a", encoding="utf-8") as file:
                file.write(f"{stamp} {node} pacemaker-controld  [8] (f) \tnotice: {words}\n")
            os.utime(file.name, (BEGIN + 200, BEGIN + 200))
        terminal = self.console("--at=20:28:00", rows=200)
        terminal.wait_for(b"UNCLEAN")
        self.press(terminal, b":details mail\r", b"mail is well", b"mail was seen")
        self.press(terminal, b"L", b"by time", b"mail is well", b"mail was seen")
        self.assertNotIn(b"come late", terminal.seen)

    def test_nothing_acts(self):
        terminal = self.console()
        terminal.wait_for(b"3/3 online")
        terminal.type(b":standby node1\r")
        terminal.wait_for(b"actions are not available while viewing history")

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_what_if_is_asked_of_that_moment(self):
        terminal = self.console("--at=20:26:50")
        terminal.wait_for(b"3/3 online")
        self.press(terminal, b"2", b"member")
        terminal.type(b"w")
        terminal.wait_for(b"what if node1 fails", b"The cluster would recover")
        self.press(terminal, b"+", b"mail moves from node1")

    def test_a_cib_that_was_not_recorded_says_why(self):
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), "rb") as file:
            status = file.read()
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), (2, 0, 2, b"cib cib"), (3, 10, 1, status),
                               (3, 10, 2, b"not known: it is larger than 32 MB\n")))
        terminal = test_console.Terminal("replay", path, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"node1")
        self.press(terminal, b"2", b"member")
        self.press(terminal, b"w", b"No preview, so the effects are unknown: the CIB was not", b"32 MB")

    def test_live_console_leads_there_and_back(self):
        recordings = os.path.join(self.folder.name, "recordings")
        os.mkdir(recordings)
        os.symlink(self.past, os.path.join(recordings, "local"))
        config = os.path.join(self.folder.name, "holter.conf")
        with open(config, "w", encoding="utf-8") as file:
            file.write(f'recordings = "{recordings}"\n')
        terminal = test_console.Terminal(f"--config={config}", *test_console.SOURCES, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3/3 online")
        terminal.type(b"@2026-05-28 20:27:45\r")
        terminal.wait_for(b"HISTORY")
        self.assertNotIn(test_console.LEAVE, terminal.seen, "the shell does not show while the history loads")
        terminal.see(b"HISTORY Thu 28 May 20:27:45", b"UNCLEAN")
        terminal.type(b"\x1b")
        terminal.wait_for(b"3/3 online")
        self.assertNotIn(b"HISTORY", terminal.seen.rsplit(test_console.ENTER, 1)[-1])
        terminal.type(b"@2026-01-01\r")
        terminal.wait_for(b"the data begins at 2026-05-28 20:26:40")
        self.assertEqual(terminal.quit(), 0)

    def test_a_moment_is_printed_where_there_is_no_terminal(self):
        result = self.run_piped(self.past, "--at=2026-05-28T20:27:40Z")
        self.assertIn("UNCLEAN", result.stdout, result.stderr)
        self.assertIn("2026-05-28 20:27:40", result.stdout)
        result = self.run_piped(self.past, "--at=10h")
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertIn("the data begins at 2026-05-28 20:26:40", result.stderr)
        self.assertIn("20:27:59", self.run_piped(self.past, "--at=20:27:59").stdout)
        result = self.run_piped("/no/such/folder")
        self.assertEqual(result.returncode, 1)
        self.assertIn("/no/such/folder", result.stderr)


class Recording(unittest.TestCase):
    """What was said last is still so until the recorder ended, and ages go on."""

    TABLE = "Name: HAProxy\nnode: a\n\n# pxname,svname,since,status,weight,type,\nweb,one,{1},{0},1,2,\nweb,BACKEND,{1},{0},1,1,\n"

    def setUp(self):
        self.folder = tempfile.TemporaryDirectory(prefix="holter-test-")
        self.addCleanup(self.folder.cleanup)

    def show(self, *records, at=None):
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        down = self.TABLE.format("DOWN", BEGIN + 10).encode()
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"haproxy haproxy:lb"), (3, 10, 1, down), *records))
        return subprocess.run([HOLTER, "replay", path, *([f"--at={at}"] if at else [])], capture_output=True, text=True, timeout=DEADLINE, check=False,
                              env={**os.environ, "TZ": "UTC", "XDG_RUNTIME_DIR": self.folder.name}).stdout

    def test_it_lasts_until_its_recorder_ended(self):
        records = (4, 60, 0, b""), (4, 120, 0, b""), (9, 130, 0, b"terminated")
        shown = self.show(*records)
        self.assertIn("20:28:50 UTC", shown)
        self.assertRegex(shown, r"backend web is down.*\(for 2m")
        self.assertRegex(shown, r"HAProxy on lb ok +0s")
        self.assertRegex(self.show(*records, at="20:27:30"), r"backend web is down.*\(for 40s")

    def test_who_did_not_answer(self):
        records = (6, 40, 1, b"No route to host"), (4, 60, 0, b""), (9, 100, 0, b"terminated")
        self.assertRegex(self.show(*records), r"HAProxy on lb failed +1m.*\n +No route to host")
        self.assertRegex(self.show(*records, at="20:27:10"), r"HAProxy on lb ok")


class Typed(Past):
    """A time that `holter events` lists can be typed, whichever source it is from."""

    def test_times_of_events(self):
        log = os.path.join(self.past, "node1", "pacemaker.log")
        os.makedirs(os.path.dirname(log))
        with open(log, "w", encoding="utf-8") as file:
            for after in (-50, 150):
                stamp = time.strftime("%b %d %H:%M:%S", time.gmtime(BEGIN + after))
                file.write(f"{stamp} node1 pacemaker-controld  [8] (f) \tnotice: Result of stop operation for mail on node1: ok\n")
        os.utime(log, (BEGIN + 200, BEGIN + 200))
        for at, shown in ("20:25:50", "20:26:40"), ("20:29:10", "20:29:10"), ("2026-05-28T20:29:10.000Z", "20:29:10"):
            done = subprocess.run([HOLTER, "replay", self.past, f"--at={at}"], capture_output=True, text=True, timeout=DEADLINE, check=False,
                                  env={**os.environ, **self.environment})
            self.assertIn(f"{shown} UTC", done.stdout, done.stderr)


if __name__ == "__main__":
    main()
