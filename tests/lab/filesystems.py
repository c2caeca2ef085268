# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A file system that the cluster mounts fills up, turns read-only and hangs."""

import contextlib
import json
import os
import subprocess

from acts import restored
from cases import Skip, Tests
from console import until
from past import running
from rights import Sudo, sudos

TESTS = test = Tests()

# Only root can reach it, and the kernel escapes its name.
DIRECTORY = "/srv/private/web data"
RESOURCE = f"""<primitive id="files" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="files-p">
<nvpair id="files-device" name="device" value="tmpfs"/><nvpair id="files-type" name="fstype" value="tmpfs"/>
<nvpair id="files-directory" name="directory" value="{DIRECTORY}"/><nvpair id="files-options" name="options" value="size=16m,nr_inodes=100"/>
</instance_attributes></primitive>"""
PIN = """<rsc_location id="files-here" rsc="files" resource-discovery="exclusive" node="node1" score="INFINITY"/>"""

# Covers a directory with a FUSE file system that never responds, until its input ends.
HANG = """import ctypes, os, sys
libc, fd = ctypes.CDLL(None), os.open("/dev/fuse", os.O_RDWR)
print(libc.mount(b"hung", sys.argv[1].encode(), b"fuse", 0, f"fd={fd},rootmode=40000,user_id=0,group_id=0".encode()), flush=True)
sys.stdin.read()
os.close(fd)
libc.umount2(sys.argv[1].encode(), 2)
"""


@contextlib.contextmanager
def mounted(lab):
    lab.out("node1", "install", "-d", "-m", "700", os.path.dirname(DIRECTORY))
    try:
        with restored(lab, "cibadmin --delete --scope=constraints --xml-text '<rsc_location id=\"files-here\"/>'",
                      "crm_resource --resource=files --delete --resource-type=primitive"):
            lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=configuration", "--xml-text",
                    f"<configuration><resources>{RESOURCE}</resources><constraints>{PIN}</constraints></configuration>")
            until("the file system to be mounted", 30, lambda: lab.running("files") == [("node1", "Started")])
            lab.wait("stable")
            yield
    finally:
        lab.run("node1", "crm_resource", "--refresh", "--resource=files")
        lab.wait("stable")


def of_files(cluster):
    return {p["code"]: p for p in cluster["problems"] if p["code"].startswith("filesystem-")}


def problems(lab, node="node1", *options):
    return of_files(lab.snapshot(node, "--haproxy=off", *options)[1])


def inside(lab, script):
    lab.out("node1", "sh", "-c", f'cd "$1" && {script}', "sh", DIRECTORY)


def until_replayed(lab, recordings, words):
    """Without a terminal, replay prints the last recorded state."""
    until(f"the recording to say {words!r}", 20, lambda: words in " ".join(lab.run("node1", lab.holter, "replay", recordings).stdout.split()))


@test
def a_full_or_read_only_file_system_is_a_problem(lab):
    recordings = lab.empty_folder()
    with mounted(lab), running(lab, "node1", "record", f"--recordings={recordings}", "--interval=500ms", "--haproxy=off"):
        cluster = lab.snapshot("node1", "--haproxy=off")[1]
        assert not of_files(cluster) and "filesystem-full" not in cluster["rules_skipped"], cluster["problems"]

        inside(lab, "fallocate -l 15M big")
        found = problems(lab)
        assert list(found) == ["filesystem-nearly-full"], found
        assert "94% used" in found["filesystem-nearly-full"]["text"], found

        inside(lab, "fallocate -l 1M rest")
        for found in (problems(lab), problems(lab, "jump", "--pacemaker=ssh:node2,node1", "--corosync=off")):
            assert list(found) == ["filesystem-full"], found
            assert f"file system {DIRECTORY} is full on node1" in found["filesystem-full"]["text"], found
        assert f"{DIRECTORY}/big" in lab.out("jump", "sh", "-c", found["filesystem-full"]["command"])
        # node2 was given no host for node1.
        cluster = lab.snapshot("node2", "--haproxy=off")[1]
        assert not of_files(cluster) and "filesystems" in cluster["not_checked"], cluster["problems"]

        for program in sudos(lab):
            games = Sudo(lab, program, "games", "haclient")
            for rules, expected in ((True, ["filesystem-full"]), (False, [])):
                cluster = json.loads(games.run("snapshot", "--format=json", "--haproxy=off", "--corosync=off", rules=rules).stdout)["clusters"][0]
                assert list(of_files(cluster)) == expected and ("filesystem-full" in cluster["rules_skipped"]) != rules, (program, cluster)
            refused = games.role("status", "stat", "--file-system", "--format=%S,%b,%f,%a,%c,%d,%T", "--", f"{DIRECTORY}/big")
            assert "not a mount point" in refused.stderr, refused

        until_replayed(lab, recordings, "is full on node1")
        inside(lab, "rm big rest && { touch $(seq 200) 2>/dev/null || :; }")
        found = problems(lab)
        assert "100% of its inodes" in found["filesystem-full"]["text"], found
        assert DIRECTORY in lab.out("jump", "sh", "-c", found["filesystem-full"]["command"])

        inside(lab, "rm ./* && mount -o remount,ro .")
        found = problems(lab)
        assert list(found) == ["filesystem-read-only"], found
        until_replayed(lab, recordings, "is read-only on node1")
        lab.out("jump", "sh", "-c", found["filesystem-read-only"]["otherwise_command"])
        assert not problems(lab)


@test
def a_hung_file_system_does_not_hang_holter(lab):
    if not os.path.exists(lab.seen("node1", "/dev/fuse")):
        raise Skip("the kernel has no FUSE")
    with mounted(lab), subprocess.Popen([*lab.inside("node1"), "python3", "-c", HANG, DIRECTORY], stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, text=True) as server:
        if server.stdout.readline() != "0\n":
            raise Skip("FUSE cannot be mounted here")
        found = problems(lab, "node1", "--timeout=30s")
        assert list(found) == ["filesystem-unresponsive"], found
        lab.nothing_left("node1")
