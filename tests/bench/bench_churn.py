#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The heap in use must level off while backends, servers and resources appear, fail, and give way to others.

usage: bench_churn.py [wall|console|serve|record]...
HOLTER_BUILDDIR names the build directory."""

import concurrent.futures
import os
import pathlib
import re
import select
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request

sys.dont_write_bytecode = True
import measure  # noqa: E402

NAMES = 100_000
BACKENDS, SERVERS_EACH, RESOURCES = 100, 3, 100
GENERATIONS = NAMES // (BACKENDS * (1 + SERVERS_EACH) + RESOURCES)
# Between the second and the last quarter: 21 bytes for each name, less than one allocation.
GROWTH_MIB = 1

PROGRAMS = {
    "wall": ["wall", "--page-time=1s"],
    "console": [],
    "serve": ["serve", "--listen=127.0.0.1:0", "--on-problem=true", "--on-problem-after=100ms"],
    "record": ["record"],
}
VIEWS = "1234679"
PAGES = ("", "metrics", "events.json", "snapshot.json")


def haproxy_stats(generation, failed):
    rows = ["# pxname,svname,type,status,check_status,weight,act,bck,scur,stot,econ,chkdown,lastchg,"]
    state = "DOWN,L4CON,1,1,0,0,200,100,1,0," if failed else "UP,L4OK,1,1,0,1,100,0,0,9,"
    for backend in range(BACKENDS):
        name = f"g{generation:04}-{backend}"
        rows += [f"pool-{name},host-{name}-{server},2,{state}" for server in range(SERVERS_EACH)]
        rows.append(f"pool-{name},BACKEND,1,{state}")
    return "\n".join(rows) + "\n\n"


def pacemaker_status(generation, failed):
    def each(template):
        return "".join(template.format(f"job-g{generation:04}-{number}") + "\n" for number in range(RESOURCES))

    resources = each(f'<resource id="{{}}" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" managed="true" failed="{str(failed).lower()}" '
                     'nodes_running_on="1"><node name="node1" id="1"/></resource>')
    history = each(f'<resource_history id="{{}}" migration-threshold="3" fail-count="{int(failed)}"/>')
    failures = each('<failure op_key="{}_monitor_10000" node="node1" exitstatus="not running" exitcode="7" call="9" status="complete" task="monitor"/>')
    return f"""<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
<summary><stack type="corosync"/><current_dc present="true" version="2.1.5" name="node1" id="1" with_quorum="true"/></summary>
<nodes><node name="node1" id="1" online="true" unclean="false" is_dc="true" type="member"/></nodes>
<resources>{resources}</resources>
<node_history><node name="node1">{history}</node></node_history>
<failures>{failures if failed else ""}</failures>
<status code="0" message="OK"/>
</pacemaker-result>
"""


class Program(measure.Terminal):
    """A poll renames SOURCE.next, so the benchmark can wait until each document has been read."""

    def __init__(self, name, directory):
        self.name, self.directory, self.output = name, pathlib.Path(directory), b""
        poll = f"exec:sh -c '[ -e $0.next ] && mv $0.next $0; exec cat $0' {directory}"
        (self.directory / "holter.conf").write_text(f'recordings = "{directory}/recordings"\n')
        self.publish(0, False)
        os.mkfifo(self.directory / "heap")
        subprocess.run(["cc", "-shared", "-fPIC", "-pthread", "-o", f"{directory}/heap.so", f"{measure.HERE}/heap_in_use.c"], check=True)
        env = dict(measure.environment(directory), LD_PRELOAD=f"{directory}/heap.so", HEAP_FIFO=f"{directory}/heap", HEAP_PARENT=str(os.getpid()))
        super().__init__([measure.HOLTER, *PROGRAMS[name], f"--pacemaker={poll}/pacemaker", f"--haproxy=lb={poll}/haproxy", "--corosync=off",
                          "--interval=100ms", f"--config={directory}/holter.conf"], env)

    def heap_mib(self):
        with open(os.open(self.directory / "heap", os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as fifo:
            # The last answer's writer may still be there, and leave without another one.
            while select.select([fifo], [], [], 60)[0]:
                if answers := fifo.read(4096):
                    return int(answers.split()[0]) / 2 ** 20
        raise AssertionError(f"{self.name} does not report its heap")

    def publish(self, generation, failed):
        for source, document in (("pacemaker", pacemaker_status), ("haproxy", haproxy_stats)):
            (self.directory / "new").write_text(document(generation, failed))
            (self.directory / "new").rename(self.directory / f"{source}.next")

    def wait_for_polls(self):
        deadline = time.monotonic() + 60
        while any(self.directory.glob("*.next")):
            assert self.child.poll() is None and time.monotonic() < deadline, f"{self.name} has stopped polling"
            self.output = self.output[-100_000:] + self.read(0.03)

    def get(self, page):
        url = re.search(rb"http://\S+/", self.output)[0].decode()
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url + page, timeout=60) as response:
            return response.read()

    def use(self, turn):
        """Views and pages have caches of their own."""
        if self.name == "console":
            self.keys(VIEWS[turn % len(VIEWS)])
        elif self.name == "serve" and turn > 2:  # it returns 503 until its first polls are joined
            self.get(PAGES[turn % len(PAGES)])

    def shown(self):
        if self.name == "serve":
            return self.get("snapshot.json")
        if self.name == "record":
            return subprocess.run([measure.HOLTER, "snapshot", "--format=json", self.directory / "recordings/local"], capture_output=True).stdout
        return self.output


def churn(name):
    """Returns the median of the heap in use in each quarter of the run, in MiB."""
    samples = []
    with tempfile.TemporaryDirectory() as directory:
        program = Program(name, directory)
        try:
            for generation in range(1, GENERATIONS + 1):
                for failed in (False, True):
                    program.wait_for_polls()
                    program.publish(generation, failed)
                program.use(generation)
                samples.append(program.heap_mib())
            # A program that rejected the documents would not grow either.
            for kind in ("pool", "job"):
                shown = re.findall(kind.encode() + rb"-g(\d{4})", program.shown())
                assert any(int(number) > GENERATIONS * 3 / 4 for number in shown), f"{name} shows no recent {kind}"
        finally:
            program.child.terminate()
            program.close()
    quarter = GENERATIONS // 4
    return [statistics.median(samples[start:start + quarter]) for start in range(0, GENERATIONS, quarter)]


def bench(name):
    what = f"heap growth of {name} over {NAMES:,} new names, from the second quarter to the last"
    try:
        quarters = churn(name)
    except (AssertionError, OSError) as error:
        measure.fail(what, f"not measured: {error}")
        return
    measure.bound(what, max(0, quarters[3] - quarters[1]), GROWTH_MIB, "MiB", " (" + ", ".join(f"{mib:.1f}" for mib in quarters) + ")")


def main():
    names = sys.argv[1:] or list(PROGRAMS)
    if not set(names) <= set(PROGRAMS):
        return __doc__
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(bench, names))
    return int(bool(measure.failed))


if __name__ == "__main__":
    sys.exit(main())
