#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The HTML report: it needs nothing from elsewhere, and a browser shows it without overflow and with readable contrast on a
telephone, a laptop and a large screen, light and dark."""

import atexit
import base64
import collections
import contextlib
import functools
import html
import html.parser
import json
import os
import re
import select
import shutil
import subprocess
import tempfile
import time
import unittest
import unittest.mock

import test_replay
from cli_case import DEADLINE, SOURCE, STATUS, Case, main, remove, run, wait_until
from test_serve import Service

LAB = os.path.join(SOURCE, "tests", "fixtures", "lab", "node-unclean")

# What of a page is wider than its place, and what text (WCAG 2: 4.5) or graph (3) has too little contrast. Paper shows no backgrounds.
FAULTS = r"""
function light(color) {
    const parts = color.match(/[\d.]+/g).slice(0, 3).map(part => part / 255)
        .map(part => part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4);
    return 0.2126 * parts[0] + 0.7152 * parts[1] + 0.0722 * parts[2];
}
function ground(view, element) {
    for (; element; element = element.parentElement) {
        const color = view.getComputedStyle(element).backgroundColor;
        if (color !== "rgba(0, 0, 0, 0)")
            return color;
    }
    return "rgb(255, 255, 255)";
}
function contrast(one, other) {
    const both = [light(one), light(other)];
    return (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
}
function faultsOf(view, width, paper) {
    const page = view.document, faults = [];
    if (page.documentElement.scrollWidth > width)
        faults.push("wider than its place: " + page.documentElement.scrollWidth);
    for (const element of page.body.querySelectorAll("*")) {
        const words = Array.from(element.childNodes).some(node => node.nodeType === 3 && node.data.trim() !== "");
        if (!words || element.getClientRects().length === 0)
            continue;
        if (contrast(view.getComputedStyle(element).color, paper ? "rgb(255, 255, 255)" : ground(view, element)) < 4.5)
            faults.push("contrast: " + element.className + " " + element.textContent.slice(0, 40));
        if (element.getBoundingClientRect().right > width + 1)
            faults.push("cut off: " + element.textContent.slice(0, 40));
    }
    for (const element of page.querySelectorAll("polyline, .month path, .month rect")) {
        const style = view.getComputedStyle(element);
        if (contrast(style.stroke === "none" ? style.fill : style.stroke, paper ? "rgb(255, 255, 255)" : ground(view, element)) < 3)
            faults.push("contrast of a graph: " + element.outerHTML.slice(0, 80));
    }
    return faults;
}
"""

# The words of the grid that take more than one line, and the cells whose mark is not beside their first word.
BROKEN_WORDS = r"""
Array.from(document.querySelectorAll(".matrix th, .matrix td")).flatMap(cell => {
    const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT), broken = [], tops = [];
    while (texts.nextNode()) {
        for (const word of texts.currentNode.data.matchAll(/\S+/g)) {
            const range = new Range();
            range.setStart(texts.currentNode, word.index);
            range.setEnd(texts.currentNode, word.index + word[0].length);
            const lines = range.getClientRects();
            if (lines.length > 1)
                broken.push(word[0]);
            tops.push(lines[0]?.top);
        }
    }
    return cell.querySelector(".mark") && tops[1] > tops[0] + 8 ? [...broken, cell.textContent] : broken;
})
"""

# Looks at each page in a frame.
LOOK = FAULTS + """
addEventListener("load", () => {
    const found = [];
    for (const frame of document.querySelectorAll("iframe")) {
        const view = frame.contentWindow;
        found.push({ name: frame.name, ground: ground(view, view.document.body), faults: faultsOf(view, frame.clientWidth, false) });
    }
    document.body.textContent = "FOUND" + JSON.stringify(found) + "END";
});
"""


class Tags(html.parser.HTMLParser):
    """Elements that were not closed, and attributes that ask for something."""

    def __init__(self, text):
        super().__init__()
        self.open = []
        self.asking = []
        self.links = set()
        self.ids = set()
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        if tag not in ("meta", "polyline"):
            self.open.append(tag)
        self.links |= {value for name, value in attrs if name == "href"}
        self.ids |= {value for name, value in attrs if name == "id"}
        if tag in ("script", "link", "img", "iframe", "object") or any(
                name in ("src", "style") or name[:2] == "on" or (name == "href" and value[0] != "#") for name, value in attrs):
            self.asking.append(tag)

    def handle_startendtag(self, tag, attrs):
        pass

    def handle_endtag(self, tag):
        assert self.open.pop() == tag, tag


class Written(Case):
    """The page of a cluster with a lost node and a very long name."""

    def setUp(self):
        super().setUp()
        with open(f"{LAB}/crm_mon.xml", encoding="utf-8") as file:
            status = file.read().replace('"batch"', f'"{"a-long-name" * 20}"')
        self.page = run("snapshot", "--format=html", f"--pacemaker=file:{self.write('status.xml', status)}",
                        f"--corosync=file:{LAB}/corosync.txt", f"--haproxy=lb=file:{LAB}/haproxy.txt").stdout


class Page(Written):
    def test_it_is_whole_and_asks_for_nothing(self):
        tags = Tags(self.page)
        self.assertEqual((tags.open, tags.asking), ([], []))
        self.assertNotRegex(self.page, r"https?:|url\(|@import")
        self.assertRegex(self.page, r"(?is)^<!doctype html>.*Nodes.*</html>\s*$")

    def test_what_is_wrong_comes_first_with_its_next_step(self):
        self.assertRegex(self.page, r"(?s)CRITICAL.*node3</a> was lost.*<dt>Next</dt><dd>wait until node3 is fenced"
                                    r".*<h2>Nodes.*<h2>Resources.*<h2>HAProxy.*<h2>Quorum")

    def test_of_several_clusters_the_first_thing_is_how_each_stands(self):
        config = self.write("two.conf", "".join(f"""cluster {name} {{ pacemaker = "file:{path}"
            corosync = off
            haproxy = off }}\n""" for name, path in (("east", f"{LAB}/crm_mon.xml"), ("west", "/nonexistent"))))
        page = run("snapshot", "--format=html", f"--config={config}").stdout
        self.assertRegex(page, r"(?s)<h1>2 clusters.*CRITICAL.*<h2>Clusters: 2 critical<.*east.*west.*<h1[^>]*>east.*<h1[^>]*>west")
        self.assertEqual(Tags(page).open, [])

    def test_clusters_are_counted_in_the_words_of_the_wall(self):
        config = self.write("two.conf", "".join(f'cluster {name} {{ pacemaker = "exec:cat {LAB}/../{name}/crm_mon.xml" corosync = off haproxy = off }}\n'
                                                for name in ("healthy", "node-unclean")))
        self.assertIn("<h2>Clusters: 1 critical, 1 OK<", run("snapshot", "--format=html", f"--config={config}").stdout)

    def test_a_backend_is_its_service_and_not_the_resource_of_its_name(self):
        sources = (f"--pacemaker=exec:cat {LAB}/crm_mon.xml", f"--corosync=exec:cat {LAB}/corosync.txt", f"--haproxy=lb=exec:cat {LAB}/haproxy.txt")
        page = run("snapshot", "--format=html", *sources).stdout
        table = re.search("(?s)<h2>HAProxy: .*?</table>", page)[0]
        self.assertRegex(table, r'<tr class="unknown">.*href="#service-[^"]*">web</a>.*>backend<.*>UNREACHABLE\?<')
        self.assertNotIn('"#resource-web"', table)
        self.assertIn("backend web has lost", page)
        # Scripts get what HAProxy says.
        self.assertIn(",web,lb,backend,UP,0,40,0,", run("snapshot", "--format=csv", "--table=proxies", *sources).stdout)

    def first_screen(self, situation, haproxy="cat"):
        lab = f"{LAB}/../{situation}"
        page = run("snapshot", "--format=html", f"--pacemaker=exec:cat {lab}/crm_mon.xml", f"--corosync=exec:cat {lab}/corosync.txt",
                   f"--haproxy=lb=exec:{haproxy} {lab}/haproxy.txt").stdout
        now = re.search(r'(?s)<section class="now (?:critical|warning)">.*?</section>', page)[0]
        return html.unescape(" ".join(re.sub("<[^>]*>", " ", re.sub("</?a[^>]*>", "", now)).split()))

    def test_the_first_screen_says_what_is_wrong_whom_it_hits_and_what_is_done(self):
        self.assertRegex(self.first_screen("node-unclean"),
                         "^✗ CRITICAL .*node3 was lost "
                         "Impact web, api, database and static may be unreachable: VIP web-ip is down; web-cache is down Paths ✗ web-ip .* "
                         "Cluster fencing in progress.* Next wait until node3 is fenced")

    def test_each_service_that_is_down_has_its_path(self):
        rows = "".join(f"{name},a,{state},1,2,\n{name},BACKEND,{state},1,1,\n" for name, state in (("web", "DOWN"), ("api", "UP"), ("shop", "DOWN")))
        stats = self.write("stats.csv", f"# pxname,svname,status,weight,type,\n{rows}")
        page = run("snapshot", "--format=html", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {stats}").stdout
        paths = re.findall("<div>.*?</div>", re.search('<dt>Paths</dt>.*?</dd>', page)[0])
        self.assertCountEqual([re.search(r'</span>(\w+) <span class="dim">0/1', path)[1] for path in paths], ["web", "shop"])

    def test_a_colleague_s_work_is_no_next_step(self):
        self.assertRegex(self.first_screen("node-standby"),
                         r"node2 is in standby .* By possibly root \(last change Wed 25 Nov [^,]*, crm_attribute on node1\) "
                         r"Undo crm_standby --delete -N node2 \(if unintended\)")

    def test_a_step_that_spares_clients_a_colleague_s_work_is_no_undo(self):
        self.assertRegex(self.first_screen("node-offline"), r"By unknown.* Next holter do server-maint static/node3 ")

    def test_hostile_names_stay_text_in_links_and_ids(self):
        with open(f"{LAB}/crm_mon.xml", encoding="utf-8") as file:
            status = file.read()
        for name in ('"><script>alert(1)</script>', "javascript:alert(1)", "' onclick='x", "a b%20c&amp;"):
            status_of = status.replace('"fencing"', f'"{html.escape(name)}"')
            page = run("snapshot", "--format=html", f"--pacemaker=file:{self.write('status.xml', status_of)}", "--corosync=off", "--haproxy=off").stdout
            with self.subTest(name=name):
                tags = Tags(page)
                self.assertEqual((tags.open, tags.asking), ([], []))
                self.assertEqual({href[1:] for href in tags.links} - tags.ids - {"-"}, set(), "each link leads to a place on the page")
                self.assertRegex(page, f'<a href="#resource-[%0-9A-Za-z_-]+">{re.escape(html.escape(name).replace("&#x27;", "&#39;"))}</a>')

    def test_a_full_haproxy_has_a_next_step(self):
        self.assertIn("Impact new connections to web, api, database and static wait or fail "
                      "Why 1000 open, maxconn is 1000 Next ssh node1 ss -tn "
                      "(shows which clients are holding the connections) raise maxconn",
                      self.first_screen("healthy", "sed 's/^CurrConns: .*/CurrConns: 1000/'"))

    def test_the_details_of_a_service_begin_with_the_cause_of_its_mark(self):
        full = f"--haproxy=lb=exec:sed 's/^CurrConns: .*/CurrConns: 1000/' {LAB}/../healthy/haproxy.txt"
        page = run("snapshot", "--format=html", "--pacemaker=off", "--corosync=off", full).stdout
        details = re.search('(?s)<article id="service-[^"]*web".*?</article>', page)[0]
        self.assertRegex(re.sub("<[^>]*>", "", details), "HAProxy lb is not accepting new connections.*next: ")

    def test_each_command_of_the_next_step_can_be_copied_and_breaks_between_words(self):
        page = run("snapshot", "--format=html", f"--pacemaker=exec:cat {LAB}/../failed-blocked/crm_mon.xml", "--corosync=off", "--haproxy=off").stdout
        self.assertRegex(page, r"(?s)<dt>Next</dt>.*once you know the cause: <code>crm_resource <span>--cleanup</span> <span>-r</span> batch</code><button")

    def test_a_failure_is_no_effect_of_itself(self):
        page = run("snapshot", "--format=html", f"--pacemaker=exec:cat {LAB}/../failed-blocked/crm_mon.xml", "--corosync=off", "--haproxy=off").stdout
        effects = re.search("(?s)>effects:<.*?</ul>", page)[0]
        effects = re.sub("<[^>]*>", "", effects)
        self.assertIn("batch is blocked on node3", effects)
        self.assertNotIn("batch failed on node3", effects)

    @unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
    def test_a_browser_shows_it_well(self):
        config = self.write("two.conf", "".join(f"""cluster {name} {{ pacemaker = "exec:cat {LAB}/../{situation}/crm_mon.xml"
            corosync = off
            haproxy = off }}\n""" for name, situation in (("east" * 20, "healthy"), ("west", "node-unclean"))))
        several = run("snapshot", "--format=html", f"--config={config}").stdout
        shown = [("one", self.page, width) for width in (390, 800, 1280, 2560)] + [("several", several, width) for width in (390, 1280)]
        frames = "".join(f'<iframe name="{name} {width} {scheme}" style="width:{width}px;height:900px;color-scheme:{scheme}" '
                         f'srcdoc="{html.escape(page)}"></iframe>'
                         for name, page, width in shown for scheme in ("light", "dark"))
        path = self.write("frames.html", f"<!DOCTYPE html><meta charset=utf-8><body>{frames}<script>{LOOK}</script>")
        browser = Browser(f"file://{path}")
        self.addCleanup(browser.close)
        found = json.loads(wait_until(lambda: re.search("FOUND(.*)END", browser.text()))[1])
        self.assertEqual(len(found), 12)
        self.assertEqual({frame["name"]: frame["faults"] for frame in found if frame["faults"]}, {})
        self.assertEqual(len({frame["ground"] for frame in found}), 2, "light and dark")


class Chromium:
    """A headless Chromium that is told what to do through two pipes, which it has as 3 and 4 (--remote-debugging-pipe)."""

    def __init__(self):
        self.profile = tempfile.mkdtemp()
        commands, self.out = os.pipe()
        self.answers, answers = os.pipe()
        self.process = subprocess.Popen(  # dash redirects no descriptor above 9
            ["bash", "-c", f'exec "$@" 3<&{commands} 4>&{answers}', "bash", "chromium", "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run",
             "--disable-background-networking", "--disable-component-update", "--disable-extensions", f"--user-data-dir={self.profile}",
             "--remote-debugging-pipe", "about:blank"],
            pass_fds=(commands, answers), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        os.close(commands)
        os.close(answers)
        self.buffer = b""
        self.count = 0
        self.asked = collections.defaultdict(set)  # URLs, by session
        self.logged = collections.defaultdict(list)  # the browser's complaints, likewise

    def read(self):
        while b"\0" not in self.buffer:
            if not select.select([self.answers], [], [], 60)[0]:
                raise TimeoutError("the browser says nothing")
            self.buffer += os.read(self.answers, 1 << 16) or b'{"id": 0}\0'
        message, _, self.buffer = self.buffer.partition(b"\0")
        return json.loads(message)

    def call(self, session, method, **params):
        self.count += 1
        os.write(self.out, json.dumps({"id": self.count, "method": method, "params": params, **session}).encode() + b"\0")
        while (message := self.read()).get("id") != self.count:
            if message.get("id") == 0:
                raise EOFError("the browser has ended")
            if message.get("method") == "Network.requestWillBeSent":
                self.asked[message["sessionId"]].add(message["params"]["request"]["url"])
            if message.get("method") == "Log.entryAdded":
                self.logged[message["sessionId"]].append(message["params"]["entry"]["text"])
        return message.get("result", {})

    def close(self):
        self.process.terminate()
        self.process.communicate(timeout=DEADLINE)  # its children have this pipe, too, and write to the profile until they end
        os.close(self.out)
        os.close(self.answers)
        remove(self.profile)


@functools.cache
def shared_chromium():
    """Its start costs several times as much as a test."""
    chromium = Chromium()
    atexit.register(chromium.close)
    return chromium


class Browser:
    """A new tab."""

    def __init__(self, url):
        self.chromium = shared_chromium()
        self.target = self.chromium.call({}, "Target.createTarget", url="about:blank")
        self.session = self.chromium.call({}, "Target.attachToTarget", **self.target, flatten=True)
        self.asked = self.chromium.asked[self.session["sessionId"]]
        self.logged = self.chromium.logged[self.session["sessionId"]]
        self.call("Network.enable")
        self.call("Log.enable")
        self.call("Page.navigate", url=url)

    def call(self, method, **params):
        return self.chromium.call(self.session, method, **params)

    def value(self, expression):
        return self.call("Runtime.evaluate", expression=expression, returnByValue=True).get("result", {}).get("value")

    def text(self):
        """Nothing between two pages, or before a page and its script have loaded."""
        return self.value("document.readyState === 'complete' && document.title + document.body.innerText") or ""

    def close(self):
        self.chromium.call({}, "Target.closeTarget", **self.target)


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Paper(Written):
    """A4 between the margins of a browser, for somebody whose screen is dark."""

    WIDTH = 717

    def setUp(self):
        super().setUp()
        self.assertIn("Nodes", self.page)
        self.browser = Browser(f"file://{self.write('page.html', self.page)}")
        self.addCleanup(self.browser.close)
        self.browser.call("Emulation.setDeviceMetricsOverride", width=self.WIDTH, height=1000, deviceScaleFactor=1, mobile=False)
        self.browser.call("Emulation.setEmulatedMedia", media="print", features=[{"name": "prefers-color-scheme", "value": "dark"}])
        wait_until(lambda: "Nodes" in self.browser.text())

    def test_nothing_is_cut_off_and_no_colour_is_needed(self):
        """Each mark has a shape that no mark of another colour has, and the verdict is a word."""
        self.assertTrue(self.browser.value("matchMedia('print').matches"))
        self.assertEqual(self.browser.value(f"{FAULTS}; faultsOf(window, {self.WIDTH}, true)"), [])
        marks = {tuple(mark) for mark in self.browser.value(
            "Array.from(document.querySelectorAll('.mark'), mark => [mark.textContent, getComputedStyle(mark).color])")}
        self.assertGreater(len(marks), 3)
        self.assertEqual(len({shape for shape, _ in marks}), len(marks))
        self.assertRegex(self.browser.value("document.querySelector('.overall').innerText"), "CRITICAL")


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Screen(Written):
    def test_what_matters_is_on_the_first_screen(self):
        self.assertIn("Nodes", self.page)
        browser = Browser(f"file://{self.write('page.html', self.page)}")
        self.addCleanup(browser.close)
        for width, height, last in (1280, 720, ".matrix tr.critical"), (390, 844, ".now"):
            with self.subTest(width=width):
                browser.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 600)
                wait_until(lambda: "Nodes" in browser.text())
                self.assertLess(browser.value(f"document.querySelector('{last}').getBoundingClientRect().bottom"), height)

    def test_the_grid_keeps_its_words_whole_and_in_sight(self):
        browser = Browser(f"file://{self.write('page.html', self.page.replace('>node', '>controller-'))}")
        self.addCleanup(browser.close)
        for width in 360, 600, 768, 1000, 1400:
            with self.subTest(width=width):
                browser.call("Emulation.setDeviceMetricsOverride", width=width, height=800, deviceScaleFactor=1, mobile=width < 600)
                wait_until(lambda: "UNCLEAN" in browser.text())
                broken = browser.value(BROKEN_WORDS)
                self.assertEqual([word for word in broken if not word.startswith("a-long-name")], [])
                self.assertEqual(browser.value(f"{FAULTS}; faultsOf(window, {width}, false)"), [])
                if width == 360:
                    self.assertTrue(broken, "a name that cannot fit is wrapped")

    def test_a_calm_cluster_is_short_and_its_letters_grow_with_the_screen(self):
        lab = f"{LAB}/../healthy"
        page = run("snapshot", "--format=html", f"--pacemaker=exec:cat {lab}/crm_mon.xml", f"--corosync=exec:cat {lab}/corosync.txt",
                   f"--haproxy=lb=exec:cat {lab}/haproxy.txt").stdout
        self.assertIn("Nodes", page)
        browser = Browser(f"file://{self.write('page.html', page)}")
        self.addCleanup(browser.close)
        letters = []
        for width, height in (390, 844), (1280, 800), (1920, 1080):
            browser.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 600)
            wait_until(lambda: "Nodes" in browser.text())
            self.assertLess(browser.value("document.documentElement.scrollHeight"), 3 * height)
            letters.append(browser.value("parseFloat(getComputedStyle(document.body).fontSize)"))
        self.assertEqual(letters[0], letters[1])
        self.assertGreater(letters[2], 1.3 * letters[1])
        sheets = base64.b64decode(browser.call("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)["data"])
        self.assertIn(len(re.findall(rb"/Type\s*/Page\b", sheets)), (3, 4), "paper has the folded tables, too")


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Live(Service):
    def test_the_page_tells_a_change_by_itself_and_asks_nobody_else(self):
        process = self.serve()
        address = f"http://127.0.0.1:{self.port}/"
        browser = Browser(address)
        self.addCleanup(browser.close)
        wait_until(lambda: "n1" in browser.text())
        self.assertNotIn("standby", browser.text())
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: re.search("(?s)^WARNING.*n1 is in standby", browser.text()))
        self.assertEqual(browser.asked - {address, address + "live.js", address + "favicon.ico"}, set())
        # What is old does not look like now.
        self.end(process)
        wait_until(lambda: re.match(r"(?s)\? not responding: Cluster.*No response from holter since", browser.text()))
        self.assertIn("grayscale", browser.value("getComputedStyle(document.querySelector('.now')).filter"))


class Visit(Service):
    """A person looks at the live page."""

    def visit(self, *args, **options):
        process = self.serve(*args, **options)
        self.browser = Browser(f"http://127.0.0.1:{self.port}/")
        self.addCleanup(self.browser.close)
        wait_until(lambda: "n1" in self.browser.text())
        return process

    def click(self, selector):
        """As a person does, at its place on the screen."""
        x, y = self.browser.value(f"""(() => {{
            const element = document.querySelector({json.dumps(selector)});
            element.scrollIntoView({{ block: "center" }});
            const { "{ x, y, width, height }" } = element.getBoundingClientRect();
            return [x + width / 2, y + height / 2]; }})()""")
        for kind in "mousePressed", "mouseReleased":
            self.browser.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class ManyServices(Visit):
    def stats(self, last):
        rows = "".join(f"app{n},s1,{state},2,\napp{n},BACKEND,{state},1,\n" for n, state in enumerate(["UP"] * 399 + [last]))
        return self.write("stats.csv", "# pxname,svname,status,type,\n" + rows)

    def test_the_details_of_a_service_have_all_haproxys(self):
        stats = "# pxname,svname,scur,status,type,\napp,s1,{0},{1},2,\napp,s2,0,UP,2,\napp,BACKEND,{0},UP,1,\n"
        self.serve(*(f"--haproxy={name}=file:{self.write(name, stats.format(*row))}" for name, row in (("idle", (0, "UP")), ("busy", (7, "DOWN")))))
        for path in "/", "/?details=app":
            details = re.sub("<.*?>", " ", re.search("(?s)<h3>(?:(?!<h3>).)*?>service</span>.*?</dl>", self.ask(path)[2])[0])
            self.assertRegex(details, r"SESSIONS +7 .*app/s1 +DOWN")

    def test_the_last_service_has_live_details_and_the_way_back_keeps_the_folds(self):
        self.visit(f"--haproxy=file:{self.stats('UP')}")
        wait_until(lambda: "376 more" in self.browser.text())
        self.assertFalse(self.browser.value("document.getElementById('service-app399') !== null"))
        fold = '[data-key="more Services"]'
        self.click(f"{fold} summary")
        self.click('.tile a[href="?details=app399"]')
        wait_until(lambda: re.search("(?s)app399 service.*app399/s1 UP", self.browser.text()))
        self.assertNotIn("app398", self.browser.text())
        self.stats("DOWN")
        wait_until(lambda: "app399/s1 DOWN" in self.browser.text())
        self.click("nav a")
        wait_until(lambda: self.browser.value(f"document.querySelector('{fold}')?.open"))
        self.assertIn("named &lt;b&gt;.", self.ask("/?details=%3Cb%3E")[2])


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Clicks(Visit):
    def setUp(self):
        super().setUp()
        self.visit()

    def details(self):
        return self.browser.value("document.querySelector('article:target')?.innerText") or ""

    def test_a_name_opens_its_details_which_outlive_an_update(self):
        self.assertEqual(self.details(), "")
        self.click(".part summary")
        wait_until(lambda: self.browser.value("document.querySelector('.part').open"))
        self.click(".tiles .tile a")
        wait_until(lambda: re.search("(?s)n1 node.*PACEMAKER.*online", self.details()))
        self.browser.value("document.querySelector('article:target .close').focus()")
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: re.search("(?s)n1 node.*is in standby.*PACEMAKER.*standby", self.details()))
        self.assertEqual(self.browser.value("document.activeElement.className"), "close")
        self.assertTrue(self.browser.value("document.querySelector('.part').open"), "what was unfolded stays so")
        self.click("article:target .close")
        wait_until(lambda: self.details() == "")

    def test_the_next_step_can_be_copied(self):
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: self.browser.value("document.querySelector('.now code') !== null"))
        self.browser.call("Browser.grantPermissions", permissions=["clipboardReadWrite"])
        self.click(".now .copy")
        copied = self.browser.call("Runtime.evaluate", expression="navigator.clipboard.readText()", awaitPromise=True, returnByValue=True)
        self.assertEqual(copied["result"]["value"], "crm_standby --delete -N n1")


@unittest.skipUnless(shutil.which("chromium"), "there is no chromium here")
class Past(Visit):
    def record(self):
        """Two hours of a node, which was lost for two minutes."""
        lost = STATUS.replace('online="true"', 'online="false"').replace('role="Started" active="true"', 'role="Stopped" active="false"')
        states = {0: STATUS, 60: lost, 62: STATUS}
        records = [(1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker")]
        for minute in range(120):
            records.append((3, minute * 60, 1, states[minute].encode()) if minute in states else (4, minute * 60, 0, b""))
        os.makedirs(os.path.join(self.folder.name, "rec", "local"))
        with open(os.path.join(self.folder.name, "rec", "local", "00000001-20260528T202640Z.rec"), "wb") as file, \
                unittest.mock.patch.object(test_replay, "BEGIN", int(time.time()) - 7260):
            file.write(test_replay.segment(*records))

    def follow(self, link, wanted):
        """Clicks a link until it has led to a page with these words: without scripts, the page loads itself again, and a click can be lost."""
        clicked = 0.0

        def is_there():
            nonlocal clicked
            if time.monotonic() - clicked > 3:
                clicked = time.monotonic()
                with contextlib.suppress(TypeError):  # the page has gone meanwhile
                    self.click(link)
            return re.search(wanted, self.browser.text())
        wait_until(is_there)

    def test_a_red_day_opens_its_incident_and_the_page_leads_back(self):
        self.record()
        self.visit(f"--recordings={self.folder.name}/rec")
        wait_until(lambda: self.browser.value("document.querySelector('.month .down') !== null"))
        for scheme in "light", "dark":
            self.browser.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
            self.assertEqual(self.browser.value(f"{FAULTS}; faultsOf(window, innerWidth, false)"), [])
        self.assertRegex(self.browser.text(), r"98\.3\d\d% over 2h.*, longest outage 2m")
        self.browser.call("Emulation.setScriptExecutionDisabled", value=True)  # each link leads on without scripts
        self.browser.call("Page.reload")
        wait_until(lambda: "longest outage 2m" in self.browser.text())
        incident = "(?s)^Incident of .*n1 was lost.*back after 2m"
        self.follow(".month .down", incident)
        self.follow("nav a", "longest outage 2m")
        self.click(".tiles .tile > a")
        wait_until(lambda: "n1 node" in (self.browser.value("document.querySelector('article:target')?.innerText") or ""))
        self.follow("article:target li a", incident)

    def test_the_availability_report_fits_a_phone_and_is_printed_whole(self):
        self.record()
        page = run("report", f"{self.folder.name}/rec/local", "--format=html", "--target=99.9").stdout
        browser = Browser(f"file://{self.write('report.html', page)}")
        self.addCleanup(browser.close)
        browser.call("Emulation.setDeviceMetricsOverride", width=390, height=844, deviceScaleFactor=1, mobile=True)
        wait_until(lambda: "Availability report" in browser.text())
        self.assertLessEqual(browser.value("document.querySelector('[data-title=Target]').getBoundingClientRect().right"), 390)
        folded = "document.querySelector('.appendix td').checkVisibility()"
        self.assertFalse(browser.value(folded))
        browser.call("Emulation.setEmulatedMedia", media="print")
        self.assertTrue(browser.value(folded))

    def test_a_moment_without_an_incident_says_so(self):
        self.record()
        self.serve(f"--recordings={self.folder.name}/rec", env={"TZ": "JST-9"})
        wait_until(lambda: self.ask("/?incident=2020-01-01T00:00:00Z")[0] == 404)
        self.assertIn("no incident at 2020-01-01 09:00", self.ask("/?incident=2020-01-01T00:00:00Z")[2])
        self.assertEqual(self.ask("/?incident=--help")[0], 404)


if __name__ == "__main__":
    main()
