# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The soak's cluster: the lab with the node package, and with a marker that exposes stale data."""

import itertools
import os
import pathlib
import shutil

from remote import NODES

BOOT = """#!/bin/sh -e
mount -t overlay overlay -o lowerdir={0}/libexec:/usr/libexec /usr/libexec
mount --bind {0}/libexec/holter /usr/libexec/holter
"""

# Like -sf, but Pacemaker's monitor never finds the pid file empty or outdated.
RELOAD = """cd /run/haproxy && read old <haproxy.pid &&
haproxy -D -f /etc/haproxy/haproxy.cfg -p $PWD/new.pid && mv new.pid haproxy.pid && kill -USR1 $old"""

numbers = itertools.count(1)


def node_file(lab, node, path):
    return pathlib.Path(lab.folder, "nodes", node, path)


def install_package(lab):
    """Replaces each helper by renaming, as dpkg does."""
    directory = pathlib.Path(lab.scratch, "libexec/holter")
    directory.mkdir(parents=True, exist_ok=True)
    for helper in pathlib.Path(lab.holter).parent.glob("holter-*"):
        if helper.is_file() and os.access(helper, os.X_OK):
            os.replace(shutil.copy(helper, directory / "new"), directory / helper.name)


def prepare(lab):
    install_package(lab)
    for node in NODES:
        node_file(lab, node, "srv/boot").write_text(BOOT.format(lab.scratch))
        node_file(lab, node, "srv/boot").chmod(0o755)
        lab.out(node, "/srv/boot")
    # Otherwise each new resource could move the VIP.
    lab.out("node1", "crm_attribute", "--type=rsc_defaults", "--name=resource-stickiness", "--update=100")


def create_resource(lab, name):
    lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text", f'<primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy"/>')


def delete_resources(lab, prefix):
    lab.out("node1", "cibadmin", "--delete-all", "--force", f"--xpath=//primitive[starts-with(@id, '{prefix}')]")


def reload_haproxy(lab, backend, port=8080):
    """Reloads every HAProxy with this backend in place of the last one that was added."""
    heading = "\n# soak\n"
    for node in NODES:
        file = node_file(lab, node, "haproxy/haproxy.cfg")
        file.write_text(f"{file.read_text().partition(heading)[0]}{heading}listen {backend}\n\tbind :8002\n\tserver local 127.0.0.1:{port} check\n")
        lab.out(node, "sh", "-c", RELOAD)


def mark(lab):
    """Gives one resource and one backend a new name. Without a change, a holter that had stopped
    polling would still agree with a new one."""
    name = f"mark{next(numbers)}"
    delete_resources(lab, "mark")
    create_resource(lab, f"{name}-job")
    reload_haproxy(lab, f"{name}-pool")
    return name
