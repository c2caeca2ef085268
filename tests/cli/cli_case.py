# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What tests of the command line share: a cluster of documents, and the program run once."""

import atexit
import ctypes
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build"))
HOLTER = os.path.realpath(os.path.join(BUILD, "holter"))

STATUS = """<pacemaker-result api-version="2.25" request="crm_mon">
<summary><stack type="corosync"/><current_dc present="true" version="2.1.5" name="n1" id="1" with_quorum="true"/>
<cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false"/></summary>
<nodes><node name="n1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false"
 unclean="false" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/></nodes>
<resources><resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false"
 blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
 <node name="n1" id="1" cached="true"/></resource></resources>
<status code="0" message="OK"/></pacemaker-result>"""

CSV = """# pxname,svname,scur,status,weight,type,
web,FRONTEND,3,OPEN,,0,
app,n1,1,UP,1,2,
app,n2,0,DOWN,1,2,
app,BACKEND,1,UP,1,1,
"""

CRASH_SIGNALS = (signal.SIGSEGV, signal.SIGABRT, signal.SIGBUS, signal.SIGFPE, signal.SIGILL)
CRASHES = set()
PR_SET_NO_NEW_PRIVS = 38

# In seconds. Only a test that fails waits this long. Background tools run at nice 10, so beside a
# build they can take 40 times as long as usual.
DEADLINE = int(os.environ.get("HOLTER_TEST_DEADLINE", 240))
LONG_TIMEOUT = "--timeout=200s"
COMMANDS_WITH_TIMEOUT = {"ack", "check", "config", "console", "demo", "do", "doctor", "events", "fix", "handover", "incident", "job", "record",
                         "rehearse", "report", "review", "serve", "snapshot", "status", "undo", "wall"}


EXIT_STATUS = []


@atexit.register
def leave():
    """Runs after the cleanups. Python 3.11 can crash if a mock's daemon thread wakes while it shuts down."""
    if EXIT_STATUS:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(EXIT_STATUS[0])


def main():
    """Runs the tests of the file that is run, and ends with their numbers, which scripts/test adds up."""
    subprocess.Popen = WatchedProcess
    # holter falls back to sudo, and the real one would run this machine's tools as root instead of the stand-ins.
    if os.geteuid() != 0:
        assert ctypes.CDLL(None).prctl(PR_SET_NO_NEW_PRIVS, *map(ctypes.c_ulong, (1, 0, 0, 0))) == 0
    result = unittest.main(exit=False).result
    for crash in sorted(CRASHES):
        print(f"CRASH: {crash}")
    bad, skipped = len(result.failures) + len(result.errors), len(result.skipped)
    if CRASHES:
        bad = max(bad, 1)
    for test, why in result.skipped:
        print(f"SKIP: {test.id().split('.')[-1]}: {why}")
    # Readers of a long log may get only its end.
    for test, trace in result.failures + result.errors:
        cause = re.findall(r"^\w[\w.]*(?:: .*)?$", trace, re.M)
        print(f"FAILED: {test.id()}: {cause[0] if cause else ''}"[:300])
    print(f"{result.testsRun - bad - skipped} passed, {bad} failed, {skipped} skipped")
    EXIT_STATUS.append(int(bad > 0))
    raise SystemExit(bad > 0)


class WatchedProcess(subprocess.Popen):
    """Notes a crash or a sanitizer's report, which a failed assertion need not show. A signal that the test has sent is no crash."""
    sent = None

    def send_signal(self, sig):
        self.sent = sig
        super().send_signal(sig)

    def poll(self):
        return self.note_status(super().poll())

    def wait(self, timeout=None):
        return self.note_status(super().wait(timeout))

    def communicate(self, input=None, timeout=None):
        outputs = super().communicate(input, timeout)
        if report := re.search(r"ERROR: \w+Sanitizer.{0,200}|: runtime error: .{0,200}", repr(outputs[1])):
            CRASHES.add(f"{report[0]}: {self.args}")
        return outputs

    def note_status(self, status):
        if status is not None and -status in CRASH_SIGNALS and -status != self.sent:
            CRASHES.add(f"{signal.Signals(-status).name}: {self.args}")
        return status


def is_listening(path):
    """A UNIX socket's file exists before its daemon listens."""
    with socket.socket(socket.AF_UNIX) as client:
        return client.connect_ex(path) == 0


def wait_until(condition, what="", process=None, pause=0.01):
    """Returns the first true result of condition(). Fails at the deadline, or as soon as `process`
    has exited without meeting it. `what` is a text for that failure, or a function that returns one.
    The pause grows with the wait, to save CPU; pass 0 if the condition itself blocks."""
    begun = time.monotonic()
    while True:
        status = process.poll() if process else None
        if result := condition():
            return result
        waited = time.monotonic() - begun
        if status is not None or waited > DEADLINE:
            reason = f"timed out after {DEADLINE}s" if status is None else f"the process exited with status {status}"
            raise AssertionError(f"{reason}: {what() if callable(what) else what}")
        if pause > 0:
            time.sleep(max(pause, min(waited / 10, 0.2)))


def wait_for_diagnosis(recordings):
    """Waits until a recorder has had its first look, so that it sees a later fault begin."""
    wait_until(lambda: any(b"diagnosis " in segment.read_bytes() for segment in pathlib.Path(recordings).glob("*/*.rec")), "a diagnosis")


def holter_argv(*args):
    """The command line for a test of results: unless it has a --timeout, it gets one that a busy
    host does not reach."""
    if not args or args[0] not in COMMANDS_WITH_TIMEOUT or any(str(arg).startswith(("--timeout", "--print-config")) for arg in args):
        return [HOLTER, *args]
    return [HOLTER, args[0], LONG_TIMEOUT, *args[1:]]


def run(*args, stdin="", env=None, timeout=DEADLINE, default_timeouts=False):
    """`default_timeouts` is for tests of holter's own limits."""
    argv = [HOLTER, *args] if default_timeouts else holter_argv(*args)
    environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": "/proc/nonexistent"}
    environment.update(env or {})
    return subprocess.run(argv, input=stdin, capture_output=True, text=True, env=environment, timeout=timeout, check=False)


def need_open_tree(test):
    """Skips a test of another user where root has built in a closed folder, as /root is."""
    nobody = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
    if os.geteuid() == 0 and subprocess.run([*nobody, "test", "-x", HOLTER], check=False).returncode != 0:
        test.skipTest("the tree is closed to other users")


def remove(folder):
    """A tool that holter no longer waits for may still write there, and ends by itself."""
    def is_removed():
        shutil.rmtree(folder, ignore_errors=True)
        return not os.path.exists(folder)
    wait_until(is_removed, f"{folder} is written to again and again")


def temporary_folder(test):
    """Returns a folder that is removed after whatever the test starts later has been stopped."""
    folder = tempfile.mkdtemp()
    test.addCleanup(remove, folder)
    return folder


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        self.addCleanup(remove, self.folder.name)

    def write(self, name, text):
        path = os.path.join(self.folder.name, name)
        with open(path, "w", encoding="utf-8") as out:
            out.write(text)
        return path


def have_scheduler():
    folders = ["/usr/local/sbin", "/usr/sbin", "/sbin", *os.environ["PATH"].split(":")]
    return any(os.access(os.path.join(folder, "crm_simulate"), os.X_OK) for folder in folders)
