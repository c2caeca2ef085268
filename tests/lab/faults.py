# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Sources that hang, die and flood; and nothing stays, whatever ends.

import os
import re
import signal

from cases import Tests
from console import live, until

TESTS = test = Tests()


# --- sources that hang, die and flood --------------------------------------------------------------------------------

# How it misbehaves: a script in its place, and what is to be said of it.
BAD = {
    "hanging": ("exec sleep 1000", r"timed out|no response within"),
    "dying": ("echo 'no such luck' >&2; kill -SEGV $$", r"signal 11.*no such luck"),
    "flooding with nonsense": ("exec yes '<resource id=\"flood\"/>'", r"<resource>"),
    "flooding with nodes": ("echo '<crm_mon version=\"2\"><nodes>'; exec yes '<node name=\"flood\"/>'", r"more than|larger|limit|too "),
    "talking nonsense": ("echo 'this is not XML'", r"this is not XML"),
    "silent": ("exit 0", r"printed nothing"),
    "failing with an XML that says why": (
        "echo '<pacemaker-result api-version=\"2.25\"><status code=\"102\" message=\"Not connected\"><errors>"
        "<error>the cluster is not here</error></errors></status></pacemaker-result>'; exit 102",
        r"the cluster is not here",
    ),
}


def crm_mon_replaced(lab, script):
    """PATH of an environment in which crm_mon is another one."""
    folder = lab.empty_folder()
    with open(f"{folder}/crm_mon", "w") as file:
        file.write(f"#!/bin/sh\n{script}\n")
    os.chmod(f"{folder}/crm_mon", 0o755)
    return f"PATH={folder}:/usr/sbin:/usr/bin:/sbin:/bin"


def pacemaker_source(cluster):
    return next(source for source in cluster["sources"] if source["name"] == "pacemaker")


@test
def snapshot_says_that_crm_mon_does_not_work(lab):
    for how, (script, words) in BAD.items():
        path = crm_mon_replaced(lab, script)
        # Whoever floods is to be stopped for that, however slow the machine is.
        limit = "5s" if how == "hanging" else "60s"
        code, cluster = lab.snapshot("node1", f"--timeout={limit}", environment=[path])
        source = pacemaker_source(cluster)
        assert code == 2, f"crm_mon {how}: exit {code}, {source}"
        assert source["state"] == "failed", f"crm_mon {how}: {source}"
        assert re.search(words, source["error"]), f"crm_mon {how}: {source}"
        assert cluster["quorum"]["quorate"] is True, f"crm_mon {how}: corosync is affected"
        assert cluster["counts"]["haproxy"]["servers"] == 12, f"crm_mon {how}: HAProxy is affected"
        assert cluster["counts"]["nodes"]["total"] is None, f"crm_mon {how}: {cluster['counts']}"
        lab.nothing_left("node1")


@test
def console_says_that_crm_mon_does_not_work(lab):
    for script, words in BAD.values():
        with lab.console("node1", environment=[crm_mon_replaced(lab, script)]) as console:
            console.see(f"(Pacemaker unreadable|cannot read [Pp]acemaker).*: .*({words})", 60)
            console.see("corosync live")
            console.see("HAProxy on .* live")


@test
def console_keeps_what_it_has_when_crm_mon_begins_to_hang(lab):
    flag = f"{lab.empty_folder()}/hang"
    path = crm_mon_replaced(lab, f'[ -e {flag} ] && exec sleep 1000\nexec /usr/sbin/crm_mon "$@"')
    with lab.console("node1", "--interval=1s", environment=[path]) as console:
        console.keys("2")
        console.see(r"node2\b.*online")
        with open(flag, "w"):
            pass
        console.see(r"Pacemaker (stale|unreadable)", 40)
        console.see(r"node2\b.*online")
        os.unlink(flag)
        console.see(live(r"Pacemaker live"), 60)


@test
def console_polls_while_its_helper_hangs_or_is_gone(lab):
    with lab.console("node1") as console:
        console.see(live("Pacemaker live"))
        helper = next(pid for pid, name in lab.ours("node1") if name == "holter-cib-watch")
        assert lab.out("node1", "pgrep", "--uid=hacluster", "holter-cib"), "root parses the CIB"
        os.kill(helper, signal.SIGSTOP)
        try:
            console.see("Pacemaker polling", 40)
            console.keys("2")
            lab.out("node1", "crm_attribute", "--node=node1", "--name=news", "--update=untold")
            console.see("news.*untold")
        finally:
            os.kill(helper, signal.SIGCONT)
            lab.out("node1", "crm_attribute", "--node=node1", "--name=news", "--delete")
        console.see(live("Pacemaker live"))
        os.kill(helper, signal.SIGKILL)
        console.see("Pacemaker polling")
        console.see(live("Pacemaker live"))


# --- nothing stays ---------------------------------------------------------------------------------------------------


def reload_haproxy(lab):
    """Waits for the old process to end, and answers the pid of the new one."""
    before = lab.haproxies("node1")
    assert len(before) == 1, before
    lab.out(
        "node1", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=haproxy",
        "/usr/lib/ocf/resource.d/holter/haproxy", "reload",
    )  # fmt: skip
    until("the old haproxy to end", 20, lambda: len(lab.haproxies("node1")) == 1 and lab.haproxies("node1") != before)
    (new,) = lab.haproxies("node1")
    return new


@test
def a_reload_of_haproxy_leaves_no_old_process(lab):
    with lab.console("node1") as console:
        console.keys("4")
        console.see(r"node2\b.*UP")
        new = reload_haproxy(lab)
        console.see(rf"pid {new}\b")
        console.see(r"node2\b.*UP")
    lab.wait("settled")


@test
def a_reload_of_haproxy_is_followed_over_http(lab):
    """Where a connection is kept, and the page does not say of which process it is."""
    with lab.console("node1", "--haproxy=page=http://127.0.0.1:8404/stats") as console:
        console.keys("4")
        console.see(r"node2\b.*UP")
        reload_haproxy(lab)
        lab.do("http", "node2", "down")
        try:
            console.see(r"node2\b.*DOWN")
        finally:
            lab.do("http", "node2", "up")
        console.lose(r"node2\b.*DOWN")
    lab.wait("settled")


@test
def nothing_is_left_after_quit(lab):
    with lab.console("node1") as console:
        console.see(r"node1\b")
        console.keys("q")
        status = console.ended()
        assert status == 0, f"the console ended with {status}"
        lab.nothing_left("node1")


@test
def nothing_is_left_after_the_terminal_was_closed(lab):
    with lab.console("node1") as console:
        console.see(r"node1\b")
        assert lab.ours("node1")
        console.hang_up()
        lab.nothing_left("node1")


@test
def nothing_is_left_after_the_terminal_was_killed(lab):
    with lab.console("node1") as console:
        console.see(r"node1\b")
        assert lab.ours("node1")
        console.kill()
        lab.nothing_left("node1")


@test
def nothing_is_left_after_the_console_was_killed(lab):
    with lab.console("node1") as console:
        console.see(r"node1\b")
        for pid, name in lab.ours("node1"):
            if name == os.path.basename(lab.holter):
                os.kill(pid, signal.SIGKILL)
        lab.nothing_left("node1")
