#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The live page of holter serve in a browser: its script shows each change, and says so where nothing answers any more."""

import json
import os
import shutil
import subprocess
import tempfile
import sys
import unittest

sys.dont_write_bytecode = True
import test_serve  # noqa: E402
from cli_case import STATUS, main, wait_until  # noqa: E402


class Browser:
    """chromium without a screen, led over a pipe (DevTools protocol: JSON that ends in a NUL)."""

    def __init__(self, folder, url):
        theirs_in, self.out = os.pipe()
        self.into, theirs_out = os.pipe()
        self.rest = b""
        self.number = 0
        self.said = []
        command = (f"exec chromium --headless --no-sandbox --disable-gpu --no-first-run --disable-background-networking "
                   f"--user-data-dir={folder}/profile --remote-debugging-pipe about:blank 3<&{theirs_in} 4>&{theirs_out}")
        self.process = subprocess.Popen(["bash", "-c", command], pass_fds=(theirs_in, theirs_out), stderr=subprocess.DEVNULL)
        os.close(theirs_in)
        os.close(theirs_out)
        target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.ask("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        self.ask("Log.enable")
        self.ask("Page.navigate", url=url)

    def ask(self, method, **params):
        self.number += 1
        request = {"id": self.number, "method": method, "params": params}
        if hasattr(self, "session"):
            request["sessionId"] = self.session
        os.write(self.out, json.dumps(request).encode() + b"\0")
        while True:
            while b"\0" not in self.rest:
                piece = os.read(self.into, 65536)
                if not piece:
                    raise EOFError("the browser has gone")
                self.rest += piece
            answer, _, self.rest = self.rest.partition(b"\0")
            answer = json.loads(answer)
            if answer.get("method") == "Log.entryAdded":
                self.said.append(answer["params"]["entry"]["text"])
            if answer.get("id") == self.number:
                return answer["result"]

    def value(self, expression):
        return self.ask("Runtime.evaluate", expression=expression)["result"].get("value")

    def close(self):
        self.process.terminate()
        self.process.wait()
        os.close(self.into)
        os.close(self.out)


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Live(test_serve.Service):
    def test_the_page_shows_a_change_and_that_nothing_answers(self):
        process = self.serve()
        # Its other processes write there for a moment after it has ended.
        profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.addCleanup(profile.cleanup)
        browser = Browser(profile.name, f"http://127.0.0.1:{self.port}/")
        self.addCleanup(browser.close)
        wait_until(lambda: "n1" in (browser.value("document.body.innerText") or ""))
        # The style of the report is allowed by its nonce; what stays the same is not put in again.
        self.assertNotEqual(browser.value("getComputedStyle(document.body).maxWidth"), "none")
        browser.value("window.kept = document.body")
        self.assertNotIn("is in standby", browser.value("document.body.innerText"))
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: "is in standby" in browser.value("document.body.innerText"))
        self.assertEqual(browser.said, [])
        self.end(process)
        wait_until(lambda: "No response from holter" in browser.value("document.body.innerText"))


if __name__ == "__main__":
    main()
