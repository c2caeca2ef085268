# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# End-to-end tests over ssh: the program on a jump host beside the nodes, which run real sshd.

import contextlib
import os
import shutil
import signal
import time

import acts
from cases import LONG_TIMEOUT, Tests
from console import Console, live, until
from consoles import shown_when_told

TESTS = test = Tests()
SOCKET = "/run/haproxy/admin.sock"
NODES = ("node1", "node2", "node3")


def processes(namespace, of):
    """Pids and command lines of what runs in a namespace of the process `of`."""
    wanted = os.readlink(f"/proc/{of}/ns/{namespace}")
    found = []
    for entry in os.listdir("/proc"):
        try:
            if entry.isdigit() and os.readlink(f"/proc/{entry}/ns/{namespace}") == wanted:
                with open(f"/proc/{entry}/cmdline") as file:
                    found.append((int(entry), file.read().split("\0")))
        except OSError:
            continue
    return found


def at_jump(lab):
    """The program and its ssh on the jump host."""
    with open(f"{lab.folder}/hub.pid") as file:
        hub = int(file.read())
    names = {os.path.basename(lab.holter), "ssh"}
    return [(pid, words) for pid, words in processes("net", hub) if os.path.basename(words[0]) in names]


def on_node(lab, node):
    """What a node runs for somebody who has logged in: sessions of sshd, which is named sshd-session since OpenSSH 9.8, and whatever is ours."""
    sessions = [pid for pid, words in processes("pid", lab.pid(node)) if words[0].startswith(("sshd: root", "sshd-session: root"))]
    return sessions + lab.ours(node)


def nothing_left(lab, nodes=NODES):
    until("nothing of holter to be left on the jump host", 60, lambda: not at_jump(lab))
    for node in nodes:
        # After a cut the host learns that a connection is dead when it sends again, which it does less and less often.
        until(f"nothing of holter to be left on {node}", 90, lambda node=node: not on_node(lab, node))


@contextlib.contextmanager
def console(lab, *options, left=NODES):
    shown = Console(lab.empty_folder(), lab.tool + ["exec", "jump", lab.holter, *options])
    try:
        yield shown
    finally:
        shown.close()
        nothing_left(lab, left)


def sources(*hosts):
    names = ",".join(hosts)
    return [f"--pacemaker=ssh:{names}", f"--corosync=ssh:{names}"]


def state(cluster, name):
    return next(source for source in cluster["sources"] if source["name"] == name)


@test
def over_ssh_one_connection_serves_all_and_nothing_stays(lab):
    with console(lab, *sources("node1"), f"--haproxy=ssh:node1:{SOCKET}") as shown:
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live.*HAProxy on .* live"))
        # The day before is read by a process of its own, whose connection ends with it.
        until("one connection to be left", 60, lambda: len([words for _, words in at_jump(lab) if "-M" in words]) == 1)
        until("one sent reader to be left", 60, lambda: [name for _, name in lab.ours("node1")].count("holter-session") == 1)
        shown.keys("q")
        assert shown.ended() == 0


@test
def over_ssh_one_option_finds_every_source_and_acts_on_them(lab):
    option = f"--host={','.join(NODES)}"
    status, cluster = lab.snapshot("jump", option)
    assert (status, cluster["name"]) == (0, "lab"), cluster["sources"]
    assert [source["name"] for source in cluster["sources"]] == ["pacemaker", "corosync", *(f"haproxy:{node}" for node in NODES)]
    holter = ["env", f"XDG_STATE_HOME={lab.empty_folder()}", lab.holter]
    for words in (["do", "server-drain", "node2"], ["undo"]):
        shown = lab.out("jump", *holter, *words, "--yes=node2", option)
        assert "done and verified" in shown and all(f"HAProxy {node}" in shown for node in NODES), shown
    nothing_left(lab)


LONE_HAPROXY = """global
 stats socket {socket} level admin
 pidfile {directory}/{name}.pid
defaults
 mode tcp
 timeout connect 1s
 timeout client 1s
 timeout server 1s
listen {name}
 bind 127.0.0.1:{port}
 server {name}1 127.0.0.1:1
"""


@test
def over_ssh_a_haproxy_on_a_port_or_in_a_container_is_found(lab):
    directory = lab.empty_folder()
    for name, socket, port in (("port", "ipv4@127.0.0.1:9981", 9982), ("boxed", "/mnt/boxed.sock", 9983)):
        with open(f"{directory}/{name}.cfg", "w", encoding="utf-8") as file:
            file.write(LONE_HAPROXY.format(socket=socket, directory=directory, name=name, port=port))
    try:
        lab.out("node1", "haproxy", "-D", "-f", f"{directory}/port.cfg")
        lab.out("node1", "unshare", "--mount", "sh", "-c", 'mount --bind "$0" /mnt && haproxy -D -f "$0/boxed.cfg"', directory)
        options = ["--host=node1", "--pacemaker=off", "--corosync=off"]
        _, cluster = lab.snapshot("jump", *options)
        states = [source["state"] for source in cluster["sources"] if source["name"].startswith("haproxy")]
        assert states == ["ok"] * 3, cluster["sources"]
        for server in ("port1", "boxed1"):
            shown = lab.out("jump", "env", f"XDG_STATE_HOME={lab.empty_folder()}", lab.holter, "do", "server-maint", server, f"--yes={server}", *options)
            assert "done and verified" in shown, shown
    finally:
        lab.run("node1", "sh", "-c", 'kill $(cat "$0"/*.pid)', directory)
    nothing_left(lab)


@test
def over_ssh_a_change_is_told(lab):
    configuration = lab.empty_folder() + "/holter.conf"
    helper = os.path.dirname(lab.holter) + "/holter-corosync-watch"
    with open(configuration, "w") as file:
        file.write(f'cluster lab {{\n pacemaker = "ssh:node1"\n corosync = "ssh:node1"\n helper-path = "{helper}"\n}}\n')
    with console(lab, f"--config={configuration}", "--interval=60s") as shown:
        shown_when_told(shown, lab)


@test
def over_ssh_the_sent_reader_reports_changes(lab):
    with console(lab, *sources("node1"), "--interval=60s") as shown:
        shown_when_told(shown, lab)
        assert any(words[:2] == ["crm_mon", "--interval=1"] for _, words in processes("pid", lab.pid("node1")))


@test
def over_ssh_nothing_stays_when_the_console_is_killed(lab):
    with console(lab, *sources("node1"), f"--haproxy=ssh:node1:{SOCKET}") as shown:
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live.*HAProxy on .* live"))
        master = next(words for _, words in at_jump(lab) if "-M" in words)
        folder = os.path.dirname(master[master.index("-S") + 1])
        for pid, words in at_jump(lab):
            if os.path.basename(words[0]) == os.path.basename(lab.holter):
                os.kill(pid, signal.SIGKILL)
        shown.ended()
        nothing_left(lab)
        # What was killed could not remove its folder. Any start of holter on this machine does, also one of another test.
        lab.snapshot("jump", *sources("node1"))
        assert not os.path.exists(folder), "the next start removes it"


@test
def over_ssh_the_next_host_is_asked_when_one_is_lost(lab):
    lab.do("fencing", "hold")
    try:
        with console(lab, *sources("node3", "node2"), left=("node1", "node2")) as shown:
            shown.see(live(r"Pacemaker.*node3.* (live|polling).*corosync.*node3.* live", via="node3"))
            lab.do("kill", "node3")
            shown.see(live(r"Pacemaker.*node2.* (live|polling).*corosync.*node2.* live", via="node2"), 60)
            shown.keys("2")
            shown.see(r"(?i)node3\b.*unclean")
        _, cluster = lab.snapshot("jump", *sources("node3", "node2"))
        assert state(cluster, "pacemaker")["host"] == "node2", cluster["sources"]
        assert state(cluster, "pacemaker")["state"] == "ok", cluster["sources"]
    finally:
        lab.do("fencing", "ok")
        lab.wait("node node3 online", "settled")


def cut_and_restore(lab, option, noticed, seconds):
    with console(lab, *sources("node3"), option) as shown:
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live"))
        lab.do("link", "node3", "0", "down")
        try:
            shown.see(noticed, seconds)
        finally:
            lab.do("link", "node3", "0", "up")
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live"), 90)
    lab.wait("link node3 0 up", "settled")


@test
def over_ssh_a_cut_link_is_stale_in_time_and_comes_back(lab):
    cut_and_restore(lab, "--send-reader=no", r"Pacemaker.* (stale|unreadable)", 15)


@test
def over_ssh_a_cut_link_silences_the_sent_reader_until_it_comes_back(lab):
    """That takes three heartbeats of 5s, unless a query that is under way times out first."""
    cut_and_restore(lab, "--send-reader=yes", r"Pacemaker node3 (stale|unreadable)", 20)


@test
def over_ssh_a_killed_connection_is_made_again(lab):
    """ssh leaves its control socket then, and a new master would not share its connection beside that."""
    def masters():
        return [pid for pid, words in at_jump(lab) if "-M" in words]
    with console(lab, *sources("node1")) as shown:
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live"))
        until("one connection to be left", 60, lambda: len(masters()) == 1)
        killed = masters()
        os.kill(killed[0], signal.SIGKILL)
        until("a new connection", 60, lambda: masters() not in ([], killed))
        shown.keys("2")
        lab.out("node1", "crm_attribute", "--node=node1", "--name=news", "--update=killed")
        shown.see(r"news.*killed", 60)
        lab.out("node1", "crm_attribute", "--node=node1", "--name=news", "--delete")


@test
def over_ssh_nodes_that_disagree_are_told(lab):
    """A node that hears the jump host and no other node: each side goes on by itself, since nobody is fenced."""
    others = [f"10.77.{link}.{number}" for link in (0, 1) for number in (1, 2)]
    since = str(int(time.time()))
    cut = False
    lab.do("fencing", "hold")
    try:
        with console(lab, *sources(*NODES)) as shown:
            shown.keys("5")
            shown.see(r"node3 +quorum .*node1 node2 node3")
            cut = True
            for address in others:
                lab.out("node3", "ip", "route", "add", "blackhole", address)
            shown.see(r"node3 +no quorum .* node3 ", 60)
            shown.see(r"node2 +quorum .*node1 node2 ")
            shown.keys("1")
            shown.see("it is running in another corosync partition", 60)
            shown.keys("+")
            shown.see(r"(?i)\b(disagree|differ)", 60)
    finally:
        # Its routes go with it: what was held back kills the node now.
        lab.do("fencing", "ok")
        if cut:
            lab.wait(f"fenced node3 {since}")
        lab.do("boot", "node3")
        lab.wait("settled")


@test
def over_ssh_hostile_names_are_one_word(lab):
    """A helper and a socket whose paths a shell would take apart, or ssh for a token of its own."""
    hostile = lab.empty_folder() + "/a b'c\";$(touch spoilt)%h\\n:`x`*"
    os.mkdir(hostile)
    helper = shutil.copy(lab.seen("node1", os.path.dirname(lab.holter) + "/holter-corosync-watch"), hostile)
    lab.out("node1", "ln", "-s", SOCKET, f"{hostile}/s.sock")
    configuration = lab.empty_folder() + "/holter.conf"
    quoted = {name: text.replace("\\", "\\\\").replace('"', '\\"') for name, text in (("helper", helper), ("folder", hostile))}
    with open(configuration, "w") as file:
        file.write(
            f'cluster lab {{\n pacemaker = "ssh:node1"\n corosync = "ssh:node1"\n helper-path = "{quoted["helper"]}"\n'
            f' haproxy = {{ "lb=ssh:node1:{quoted["folder"]}/s.sock" }}\n}}\n'
        )
    with console(lab, f"--config={configuration}", LONG_TIMEOUT) as shown:
        shown.see(live(r"Pacemaker.* (live|polling).*corosync.* live.*HAProxy on .* live"))
        until("the helper to run", 90, lambda: any(name == "holter-corosync-watch" for _, name in lab.ours("node1")))
    assert lab.run("node1", "ls", "/root/spoilt").returncode != 0


@test
def over_ssh_its_own_words_say_why_it_failed(lab):
    code, cluster = lab.snapshot("jump", "--pacemaker=ssh:nobody@node1", "--corosync=ssh:10.77.0.99")
    assert code == 3, code
    assert "Permission denied (publickey" in state(cluster, "pacemaker")["error"], cluster["sources"]
    assert "connect to host 10.77.0.99" in state(cluster, "corosync")["error"], cluster["sources"]
    code, cluster = lab.snapshot("jump", "--pacemaker=ssh:hub", "--corosync=off")
    assert "connect to host hub port 22: Connection refused" in state(cluster, "pacemaker")["error"], cluster["sources"]


@test
def over_ssh_a_copy_of_the_live_cib_is_rehearsed_on(lab):
    """Of the first host that answers."""
    done = lab.run("jump", lab.holter, "rehearse", "--pacemaker=ssh:hub,node2")
    assert done.returncode == 0, done.stderr
    for words in ("REHEARSAL on a copy", "3/3 online", "database-clone"):
        assert words in done.stdout, done.stdout


def actor_over_ssh(lab, host="node1"):
    """holter do on the jump host."""
    actor = acts.Actor(lab, "jump")
    actor.options = [*sources(host), f"--haproxy=ssh:{host}:{SOCKET}"]
    return actor


def copies(lab):
    """Whether a tool on node1 has a copy of the CIB."""
    return "holter-tool" in lab.out("node1", "ls", "/dev/shm", "/tmp")


@test
def over_ssh_the_clusters_own_scheduler_predicts(lab):
    actor = actor_over_ssh(lab)
    shown = acts.as_predicted(lab, actor, "standby", "node2", "--yes=node2")
    assert "moves" in shown or "stops" in shown, shown
    acts.as_predicted(lab, actor, "unstandby", "node2", "--yes")
    lab.wait("stable")
    until("the copies of the CIB to be gone", 30, lambda: not copies(lab))  # a tool that holter has ended still clears up


@contextlib.contextmanager
def slow(lab, node, tool):
    """A tool of a node's that takes its time."""
    folder = lab.empty_folder()
    shutil.copy(lab.seen(node, tool), f"{folder}/real")
    with open(f"{folder}/slow", "w") as file:
        file.write(f'#!/bin/sh\nsleep 2\nexec {folder}/real "$@"\n')
    os.chmod(f"{folder}/slow", 0o755)
    lab.out(node, "mount", "--bind", f"{folder}/slow", tool)
    try:
        yield
    finally:
        lab.out(node, "umount", "--lazy", tool)  # the last one may still run


@test
def over_ssh_no_copy_of_the_cib_stays_where_a_preview_is_killed(lab):
    """By itself, and by the loss of its connection."""
    actor = actor_over_ssh(lab)
    with slow(lab, "node1", "/usr/sbin/crm_simulate"):
        for victim in (os.path.basename(lab.holter), "ssh"):
            preview = actor.start("standby", "node2", "--preview")
            until("a tool to be running on a copy", 30, lambda: copies(lab))
            for pid, words in at_jump(lab):
                if os.path.basename(words[0]) == victim:
                    with contextlib.suppress(ProcessLookupError):  # it has ended with one before it
                        os.kill(pid, signal.SIGKILL)
            preview.wait(30)
            until("the copy to be gone", 30, lambda: not copies(lab))
    nothing_left(lab)


@test
def over_ssh_a_node_is_confirmed_to_be_off(lab):
    """stonith_admin has no terminal there, and no questions."""
    actor = actor_over_ssh(lab)
    with acts.dead_and_not_fenced(lab, "node3"):
        actor.do("confirm-fenced", "node3", "--yes", status=1)
        actor.do("confirm-fenced", "node3", "--yes=node3")
        lab.wait("node node3 offline")


@test
def over_ssh_a_node_that_still_answers_is_not_confirmed_to_be_off(lab):
    """Its corosync hangs, and all that it runs goes on."""
    lab.move_dc_off("node3")
    actor = actor_over_ssh(lab)
    since = str(int(time.time()))
    lab.do("fencing", "hold")
    lab.do("service", "node3", "corosync", "pause")
    try:
        lab.wait("node node3 unclean")
        shown = actor.do("confirm-fenced", "node3", "--yes=node3", status=1)
        assert "node3 is alive (it responds to ssh)" in shown, shown
        assert "--confirm=node3" not in "".join(actor.audit()), actor.audit()
    finally:
        lab.do("fencing", "ok")
        lab.wait(f"fenced node3 {since}")
        lab.do("boot", "node3")
        lab.wait("settled")


@test
def over_ssh_a_socket_that_is_not_there_is_told(lab):
    _, cluster = lab.snapshot("jump", "--haproxy=ssh:node1:/run/nothing.sock")
    assert "cannot connect to /run/nothing.sock" in state(cluster, "haproxy:node1")["error"], cluster["sources"]
