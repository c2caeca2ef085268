#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Whether a cost grows faster than its input, beyond the usual size: 2,000 resources with 8,000 constraints, and ten times as many, of
which half change at one time; 2,000 and 20,000 losses of each of two nodes; a check that knows of 10,000 and 100,000 acknowledgements; a page
that compares configurations without a common resource; and a check of 400 and 4,000 clusters.

HOLTER_BUILDDIR names the build folder. usage: bench_growth.py [MEASURE]..."""

import os
import re
import resource
import shutil
import statistics
import sys
import tempfile

sys.dont_write_bytecode = True
import measure  # noqa: E402
from measure import HOLTER, bound  # noqa: E402

sys.path.append(f"{measure.SOURCE}/tests/growth")
import inputs  # noqa: E402

USUAL = 2000
TIMES = 10
ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "5"))
# Ten times, and what larger tables cost the processor's caches.
MOST = 20
BEGUN = 1797955200


def one_resource(i, turn):
    other = (i + 1) % USUAL
    return (f'<primitive id="r{i}" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="r{i}-a">'
            f'<nvpair id="r{i}-s" name="state" value="{i % 2 * turn}"/></instance_attributes></primitive>',
            f'<rsc_location id="l{i}" rsc="r{i}" node="node{1 + i % 3}" score="{100 + i % 2 * turn}"/>'
            f'<rsc_location id="k{i}" rsc="r{i}" node="node1" score="1"/>'
            f'<rsc_order id="o{i}" first="r{i}" then="r{other}"/>'
            f'<rsc_colocation id="c{i}" rsc="r{i}" with-rsc="r{other}" score="{1 + i % 2 * turn}"/>',
            f'<lrm_resource id="r{i}" type="Dummy" class="ocf" provider="heartbeat"><lrm_rsc_op id="r{i}_last_0" '
            f'operation_key="r{i}_start_0" operation="start" transition-key="4:{1 + turn}:0:0a1b2c3d-0000-4000-8000-000000000000" '
            f'call-id="{i + 1}" rc-code="0" op-status="0" interval="0" last-rc-change="{BEGUN + i % 2 * turn * 300}"/></lrm_resource>')


def write_input(path, count, turn):
    """What the scheduler saves of three nodes."""
    resources, constraints, operations = zip(*(one_resource(i, turn) for i in range(count)))
    nodes = "".join(f'<node id="{i}" uname="node{i}"/>' for i in (1, 2, 3))
    states = "".join(f'<node_state id="{i}" uname="node{i}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{i}">'
                     f'<lrm_resources>{"".join(operations[i - 1::3])}</lrm_resources></lrm></node_state>' for i in (1, 2, 3))
    with open(path, "w", encoding="ascii") as file:
        file.write(f'<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="{10 + turn}" num_updates="0" '
                   f'execution-date="{BEGUN + turn * 600}" dc-uuid="1" have-quorum="1"><configuration><crm_config/><nodes>{nodes}</nodes>'
                   f'<resources>{"".join(resources)}</resources><constraints>{"".join(constraints)}</constraints></configuration>'
                   f"<status>{states}</status></cib>")


def run_ms(folder, argv):
    """Of the processor."""
    def used():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return (usage.ru_utime + usage.ru_stime) * 1000
    took = []
    for _ in range(ROUNDS):
        before = used()
        measure.run_quietly([HOLTER, *argv], measure.environment(folder))
        took.append(used() - before)
    return statistics.median(took)


def compare(what, folder, argv_of):
    """`argv_of` makes the input of a size, and says what is run with it."""
    usual, large = (run_ms(folder, argv_of(count)) for count in (USUAL, USUAL * TIMES))
    bound(what, large / usual, MOST, "times", f" ({large:.0f} ms; a tenth of it {usual:.0f} ms)")


def events(folder):
    def argv_of(count):
        os.mkdir(f"{folder}/{count}")
        for turn in range(3):
            write_input(f"{folder}/{count}/pe-input-{turn + 1}", count, turn)
        return ["events", f"{folder}/{count}"]
    compare("events of 20,000 resources with 80,000 constraints", folder, argv_of)


def losses(folder):
    """As two nodes tell them that lose each other again and again."""
    def argv_of(count):
        for node, other in ("mars", "venus"), ("venus", "mars"):
            os.makedirs(f"{folder}/lost-{count}/{node}")
            with open(f"{folder}/lost-{count}/{node}/journal.txt", "w", encoding="ascii") as file:
                file.writelines(f"{BEGUN + 10 * i}.000000 {node} pacemaker-controld[8]: notice: Node {other} state is now {('lost', 'member')[i % 2]}\n"
                                for i in range(2 * count))
        return ["events", f"{folder}/lost-{count}"]
    compare("events of 20,000 mutual losses", folder, argv_of)


def restarts(folder):
    def argv_of(count):
        os.mkdir(f"{folder}/restarts-{count}")
        with open(f"{folder}/restarts-{count}/journal.log", "w", encoding="ascii") as file:
            file.write(inputs.lost_node_log(count))
        return ["events", f"{folder}/restarts-{count}"]
    compare("events of a lost node whose 20,000 resources restart", folder, argv_of)


def acknowledgements(folder):
    write_input(f"{folder}/usual", USUAL, 0)

    def argv_of(count):
        os.makedirs(f"{folder}/state/holter", exist_ok=True)
        with open(f"{folder}/state/holter/acknowledged-local", "w", encoding="ascii") as file:
            file.write("holter-history\t1\tlocal\nseen\t-1\t-1\n")
            file.writelines(f"ack\tresource-failed\tr{i}\t{BEGUN * 2000}\troot\n" for i in range(count * 5))
            file.write(f"end\t{count * 5 + 1}\n")
        return ["check", "--honour-acks", f"--pacemaker=cib:{folder}/usual"]
    compare("a check with 100,000 acknowledgements", folder, argv_of)
    os.remove(f"{folder}/state/holter/acknowledged-local")


def differences(folder):
    """Nothing of one configuration is in the other, so most columns of the page's table are empty in most rows."""
    def argv_of(count):
        old, new = f"{folder}/old-{count}", f"{folder}/new-{count}"
        write_input(old, count, 0)
        with open(old, encoding="ascii") as before, open(new, "w", encoding="ascii") as after:
            after.write(re.sub(r'"([rlkoc])(?=\d)', r'"new-\1', before.read()))
        return ["diff", "--format=html", old, new]
    compare("a page with the differences of 20,000 resources", folder, argv_of)


def applications(folder):
    def argv_of(count):
        path = f"{folder}/databases-{count}"
        write_input(path, count, 0)
        with open(path, "r+", encoding="ascii") as file:
            text = file.read().replace('type="Dummy"', 'type="pgsql"')
            file.seek(0)
            file.write(text)
        return ["snapshot", f"--pacemaker=cib:{path}"]
    compare("a report of 20,000 databases", folder, argv_of)


def clusters(folder):
    shutil.copy(f"{measure.SOURCE}/tests/fixtures/lab/healthy/crm_mon.xml", f"{folder}/status")

    def argv_of(count):
        with open(f"{folder}/{count}.conf", "w", encoding="utf-8") as file:
            file.writelines(f'cluster c{i} {{ pacemaker = "file:{folder}/status" corosync=off haproxy=off }}\n' for i in range(count // 5))
        return ["check", f"--config={folder}/{count}.conf"]
    compare("a check of 4,000 clusters", folder, argv_of)


def main():
    with tempfile.TemporaryDirectory() as folder:
        measure.run_each([events, losses, restarts, acknowledgements, differences, clusters, applications], sys.argv[1:], folder)
    sys.exit(1 if measure.failed else 0)


if __name__ == "__main__":
    main()
