#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The live page of holter serve in a browser: it shows each change, keeps the viewer's place, and says when holter is silent."""

import re
import shutil
import sys
import unittest

sys.dont_write_bytecode = True
import test_page  # noqa: E402
from cli_case import STATUS, main, run, wait_until  # noqa: E402

RESOURCE = re.search("(?s)<resource .*</resource>", STATUS)[0]


def status(failed=()):
    """A node with 40 resources."""
    return STATUS.replace(RESOURCE, "".join(RESOURCE.replace('"vip"', f'"vip{n}"').replace('failed="false"', f'failed="{str(n in failed).lower()}"')
                                            for n in range(40)))


def statistics(down=()):
    """An HAProxy with 40 backends."""
    states = {f"app{n:02}": "DOWN" if n in down else "UP" for n in range(40)}
    return "# pxname,svname,status,weight,type,\n" + "".join(f"{name},n1,{state},1,2,\n{name},BACKEND,{state},1,1,\n" for name, state in states.items())


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Live(test_page.Visit):
    def test_the_page_shows_a_change_and_that_nothing_answers(self):
        process = self.visit()
        # The style of the report is allowed by its nonce.
        self.assertNotEqual(self.browser.value("getComputedStyle(document.body).maxWidth"), "none")
        self.assertNotIn("is in standby", self.browser.text())
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: "is in standby" in self.browser.text())
        self.assertEqual(self.browser.logged, [])
        self.end(process)
        wait_until(lambda: "No response from holter" in self.browser.text())

    def test_a_wrong_address_has_a_way_back(self):
        self.visit()
        for path, reason in ("/<b>nowhere", "page not found"), ("/?incident=2020-01-01T00:00:00Z", "no recording covers this incident"):
            self.browser.call("Page.navigate", url=f"http://127.0.0.1:{self.port}{path}")
            wait_until(lambda: reason in self.browser.text())
            self.click("nav a")
            wait_until(lambda: "n1" in self.browser.text())
        code, headers, _ = self.ask("/nowhere")
        self.assertEqual((code, headers["Content-Type"]), (404, "text/plain; charset=utf-8"), "a script gets text")

    def test_copied_stays_until_the_command_changes(self):
        def label():
            return self.browser.value("document.querySelector('.now .copy')?.ariaLabel")

        standby = STATUS.replace('standby="false"', 'standby="true"')
        self.visit(status=standby)
        wait_until(label)
        self.click(".now .copy")
        self.assertEqual(label(), "Copied")
        self.write("status.xml", standby.replace('"vip"', '"renamed"'))
        wait_until(lambda: "renamed" in self.browser.text())
        self.assertEqual(label(), "Copied")
        self.write("status.xml", standby.replace('"n1"', '"n2"'))
        wait_until(lambda: "crm_standby --delete -N n2" in self.browser.text())
        self.assertEqual(label(), "Copy")

    def test_the_trends_are_readable_on_a_phone_and_a_laptop(self):
        self.serve("--event-every=0", "--interval=1s", sources=["--demo"])
        browser = test_page.Browser(f"http://127.0.0.1:{self.port}/")
        self.addCleanup(browser.close)
        wait_until(lambda: re.search(r"(?s)Traffic in the last 30 minutes.*\d\d:\d\d.*keystone_public\s+[\d.]+/s", browser.text()))
        for width, scheme in (390, "dark"), (1280, "light"):
            browser.call("Emulation.setDeviceMetricsOverride", width=width, height=800, deviceScaleFactor=1, mobile=width < 600)
            browser.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
            self.assertEqual(browser.value(f"{test_page.FAULTS}; faultsOf(window, {width}, false)"), [], width)
            charts = browser.value("Array.from(document.querySelectorAll('.traffic li:nth-child(2) svg'))"
                                   ".filter(svg => svg.checkVisibility() && svg.getBoundingClientRect().bottom < 500).map(svg => svg.ariaLabel)")
            self.assertEqual(charts, ["requests", "errors"] if width < 600 else ["requests", "errors", "latency"], "on the first screen")
        self.assertLess(browser.value("document.querySelector('.matrix td').getBoundingClientRect().bottom"), 500, "and so is the grid")

    def test_the_demo_takes_a_seed(self):
        self.serve("--seed=41", "--event-every=0", sources=["--demo"])
        wait_until(lambda: "DEMO seed 41" in self.ask("/")[2])
        self.assertIn("need --demo", run("serve", "--seed=41", "--listen=127.0.0.1:0", "--pacemaker=off").stderr)


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Place(test_page.Visit):
    """A site with more services and resources than are shown at once."""

    def setUp(self):
        super().setUp()
        self.visit(f"--haproxy=lb=file:{self.write('stats.csv', statistics())}", "--corosync=off", status=status())

    def fold(self, key):
        return f"document.querySelector('[data-key=\"{key}\"]')"

    def toggle(self, key):
        self.click(f'[data-key="{key}"] > summary')

    def is_shown(self, href):
        return self.browser.value(f"document.querySelector('.tile a[href$=\"{href}\"]').checkVisibility()")

    def test_a_fault_closes_nothing_and_moves_nothing(self):
        self.toggle("resources ok")
        top = f"{self.fold('resources ok')}.getBoundingClientRect().top"
        self.browser.value(f"{self.fold('resources ok')}.scrollIntoView()")
        before = self.browser.value(top)
        for failed in (3, 4), ():
            self.write("status.xml", status(failed))
            wait_until(lambda: f"Resources: {40 - len(failed)} OK" in self.browser.text())
            self.assertTrue(self.is_shown("vip7"))
            self.assertAlmostEqual(self.browser.value(top), before, delta=2)
            self.assertFalse(self.browser.value(f"{self.fold('facts')}.open"), "the others stay closed")

    def test_a_section_that_was_gone_returns_as_it_was_left(self):
        self.toggle("resources ok")
        self.write("status.xml", status(range(40)))
        wait_until(lambda: self.browser.value(f"{self.fold('resources ok')} === null"))
        self.write("status.xml", status())
        wait_until(lambda: "Resources: 40 OK" in self.browser.text())
        self.assertTrue(self.is_shown("vip7"))

    def test_a_section_that_a_fault_has_opened_can_be_closed_for_good(self):
        nodes = "Node status by component"
        self.assertFalse(self.browser.value(f"{self.fold(nodes)}.open"))
        self.write("status.xml", status().replace('online="true"', 'online="false"').replace('unclean="false"', 'unclean="true"'))
        wait_until(lambda: self.browser.value(f"{self.fold(nodes)}.open"))
        self.toggle(nodes)
        self.write("stats.csv", statistics().replace("app00", "renamed"))
        wait_until(lambda: "renamed" in self.browser.text())
        self.assertFalse(self.browser.value(f"{self.fold(nodes)}.open"))

    def test_each_service_can_be_reached_and_its_details_stay_open_when_it_fails(self):
        def details():
            return self.browser.value("document.querySelector('article:target')?.innerText") or ""

        self.assertFalse(self.is_shown("app29"))
        self.toggle("more Services")
        self.assertTrue(self.is_shown("app39"))
        self.click('.tile a[href$="app29"]')
        wait_until(lambda: "app29/n1 UP" in details())
        self.write("stats.csv", statistics(down=[29]))
        wait_until(lambda: "CRITICAL" in self.browser.text())
        self.assertIn("app29/n1 DOWN", details())

    def test_paper_has_what_is_folded(self):
        self.assertEqual([self.is_shown("app39"), self.is_shown("vip39")], [False, False])
        self.browser.call("Emulation.setEmulatedMedia", media="print")
        self.assertEqual([self.is_shown("app39"), self.is_shown("vip39")], [True, True])

    def test_each_link_is_underlined(self):
        self.assertEqual(self.browser.value("Array.from(new Set(Array.from(document.links, link => getComputedStyle(link).textDecorationLine)))"),
                         ["underline"])


if __name__ == "__main__":
    main()
