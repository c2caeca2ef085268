# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""MariaDB under ocf:heartbeat:mysql, which makes a primary read-only before it demotes it. No step may open it for writes in a switchover."""

import concurrent.futures
import contextlib
import pathlib
import re
import threading

import remote
from acts import held, restored
from cases import LONG_TIMEOUT, Skip, Tests
from console import WELL, until

TESTS = test = Tests()
NODES = ("node1", "node2", "node3")
AGENT = "/usr/lib/ocf/resource.d/heartbeat/mysql"
# Runs the real agent, and then waits at the operation's gate, if it has one.
WRAPPER = """#!/bin/sh
/srv/db/mysql "$@"
status=$?
name=$1
[ "$1" != notify ] || name=$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation
gate={gates}/$name-$(uname -n)
[ ! -p "$gate" ] || {{ : >"$gate.reached"; echo >>"$gate"; }}
exit $status
"""
MY_CNF = """[mysqld]
bind_address=0.0.0.0
port=3307
server_id={number}
log_bin=binlog
skip_name_resolve
innodb_buffer_pool_size=32M
innodb_log_file_size=8M
innodb_use_native_aio=0
innodb_flush_method=fsync
init_file=/srv/db/users.sql
"""
USERS = "set sql_log_bin=0;\ngrant all on *.* to lab@localhost identified by 'lab';\ngrant all on *.* to lab identified by 'lab';\n"
INSTALL = f"""set -e
cp {AGENT} /srv/db/mysql
mount --bind /srv/db/wrapper {AGENT}
install -d -o mysql /run/mysqld
mariadb-install-db --no-defaults --datadir=/srv/db/data --innodb-log-file-size=8M --skip-test-db >/dev/null
chown -R mysql /srv/db
"""
# It also follows an incomplete INSTALL.
UNINSTALL = f"""set -e
if grep -q /srv/db/mysql {AGENT}; then umount {AGENT}; fi
rm -rf /srv/db
attrd_updater --name=readable --delete
"""
PARAMETERS = {"binary": "/usr/sbin/mariadbd", "config": "/srv/db/my.cnf", "datadir": "/srv/db/data", "log": "/srv/db/log",
              "replication_user": "lab", "replication_passwd": "lab", "replication_port": "3307"}
# The agent's monitor fails on a read-only primary, so the interval is how long one stays settled.
RESOURCES = """<resources><clone id="db-clone"><meta_attributes id="db-m"><nvpair id="db-promotable" name="promotable" value="true"/>
<nvpair id="db-notify" name="notify" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id="db-p">{parameters}</instance_attributes><operations>
<op id="db-monitor" name="monitor" interval="61min" timeout="180s"/><op id="db-monitor-p" name="monitor" interval="60min" timeout="180s" role="Promoted"/>
{operations}</operations></primitive></clone>
<primitive id="db-user" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="db-user-p"><nvpair id="db-user-gate" name="envfile" value="{gates}/user"/></instance_attributes>
<operations><op id="db-user-stop" name="stop" interval="0" timeout="300s"/></operations></primitive></resources>"""
CONSTRAINTS = """<constraints><rsc_colocation id="db-with" rsc="db-user" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="db-first" first="db-clone" first-action="promote" then="db-user" then-action="start"/></constraints>"""
REMOTE = f"--pacemaker=ssh:{','.join(NODES)}"
OPENING = r"SET\W+GLOBAL|read_only\W+OFF|turn off read_only"


def sql(lab, node, statement):
    return lab.out(node, "mariadb", "--socket=/run/mysqld/mysqld.sock", "-NBe", statement).strip()


def writable(lab):
    return [node for node, _ in sorted(lab.running("db")) if sql(lab, node, "select @@read_only") == "0"]


def install(lab, gates, more):
    for node in NODES:
        folder = pathlib.Path(lab.seen(node, "/srv/db"))
        folder.mkdir()
        for name, text in ("wrapper", WRAPPER.format(gates=gates)), ("my.cnf", MY_CNF.format(number=node[-1])), ("users.sql", USERS):
            (folder / name).write_text(text)
        (folder / "wrapper").chmod(0o755)
        lab.out(node, "sh", "-c", INSTALL)
    parameters = "".join(f'<nvpair id="db-{name}" name="{name}" value="{value}"/>' for name, value in {**PARAMETERS, **more}.items())
    operations = "".join(f'<op id="db-{name}-0" name="{name}" interval="0" timeout="300s"/>' for name in ("start", "stop", "promote", "demote", "notify"))
    resources = RESOURCES.format(parameters=parameters, operations=operations, gates=gates)
    configuration = f"<configuration>{resources}{CONSTRAINTS}</configuration>"
    lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=configuration", "--xml-text", configuration)
    until("a primary", 120, lambda: any(role == "Promoted" for _, role in lab.running("db")), 0.5)
    lab.wait("stable")


@contextlib.contextmanager
def gate(gates, name):
    """Holds an operation after the agent's work. Yields a function that waits until it is there."""
    path = pathlib.Path(gates, name)
    reached = path.with_suffix(".reached")
    path.touch()
    reached.unlink(missing_ok=True)
    with held(path):
        yield lambda: until(name, 90, reached.exists)


@contextlib.contextmanager
def database(lab, **parameters):
    """Runs the clone, and "db-user" beside its primary, as a VIP would be. Yields the directory of the gates."""
    if lab.run("node1", "sh", "-c", "command -v mariadbd").returncode != 0:
        raise Skip("MariaDB is not installed")
    gates = lab.empty_folder()
    # A busy host would otherwise run one operation at a time.
    limits = {"load-threshold": "100000%", "node-action-limit": "20"}
    undo = ["cibadmin --delete-all --force --xpath \"//constraints/*[@rsc='db-clone' or @id='db-with' or @id='db-first']\"",
            "cibadmin --delete-all --force --xpath \"//resources/*[@id='db-clone' or @id='db-user']\"",
            "cibadmin --delete --xpath \"//cluster_property_set[@id='mysql_replication']\"",
            *(f"crm_attribute --name={name} --delete" for name in limits)]
    # The callbacks run last to first, each even if the test or another one has failed.
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(lab.forget_failures)
        for node in NODES:
            cleanup.callback(lab.out, node, "sh", "-c", UNINSTALL)
        cleanup.enter_context(restored(lab, *undo))
        cleanup.enter_context(restored(lab, "crm_resource --resource=db-clone --meta --set-parameter=target-role --parameter-value=Stopped"))
        for name, value in limits.items():
            lab.out("node1", "crm_attribute", f"--name={name}", f"--update={value}")
        install(lab, gates, parameters)
        yield gates


def holter(lab, *words):
    done = lab.run("jump", "env", f"XDG_STATE_HOME={lab.empty_folder()}", lab.holter, *words, REMOTE, LONG_TIMEOUT, timeout=180)
    return done.stdout + done.stderr


def expect_no_opening(lab, expected):
    """Returns the output of `status` and `fix`, each of which must have the expected text."""
    outputs = [" ".join(holter(lab, *words).split()) for words in (["status"], ["fix", "--preview"])]
    for output in outputs:
        assert expected in output and not re.search(OPENING, output), output
    return " ".join(outputs)


@contextlib.contextmanager
def never_shown(console, pattern):
    """Looks at the screen meanwhile. Nothing else may use the console."""
    done = threading.Event()

    def watch():
        screens = set()
        while not done.wait(0.1):
            screens.add(console.screen())
        return screens

    with concurrent.futures.ThreadPoolExecutor() as pool:
        watcher = pool.submit(watch)
        try:
            yield
        finally:
            done.set()
    assert len(watcher.result()) > 1, "the console has not drawn anything"
    for screen in watcher.result():
        assert not re.search(pattern, screen), screen


def open_settled_primary(lab, console, primary, replica):
    """Returns the step that has opened it."""
    sql(lab, replica, "set global read_only = 0")
    sql(lab, primary, "set global read_only = 1")
    expect_no_opening(lab, f"MySQL is read-only on {primary}")
    sql(lab, replica, "set global read_only = 1")
    console.see(OPENING)
    shown = holter(lab, "fix", "--preview")
    step = re.search(rf"on {primary}, turn off read_only if it is still promoted\n +(ssh .*)", shown)
    assert step and "\\" not in step[1], shown
    lab.out("jump", "sh", "-c", step[1])
    assert writable(lab) == [primary]
    console.see(WELL, lost=OPENING)
    return step[1]


def switch_slowly(lab, gates, old, new, other):
    with contextlib.ExitStack() as stack:
        names = (f"pre-demote-{old}", "user", f"demote-{old}", f"post-demote-{new}", f"promote-{new}", f"post-promote-{other}")
        holds = {name: stack.enter_context(contextlib.ExitStack()) for name in names}
        reached = {name: holds[name].enter_context(gate(gates, name)) for name in names}
        lab.out("node1", "crm_resource", "--move", "--resource=db-clone", "--promoted", f"--node={new}")
        waiting = f"wait for Pacemaker, which may be changing the role of MySQL on {old}"
        for name, expected in zip(names, (waiting, waiting, "MySQL db: not available", "MySQL db: not available", f"{new} is being promoted", "db-user")):
            # The user's stop began together with the first notification.
            if name != "user":
                reached[name]()
            assert f"stopped on {old}" not in (shown := expect_no_opening(lab, expected)), shown
            holds[name].close()
    lab.wait(f"resource-role db {new} Promoted", "stable")


@test
def a_read_only_primary_is_opened_only_while_it_is_settled_and_alone(lab):
    with database(lab) as gates, remote.console(lab, REMOTE) as console:
        (old,) = writable(lab)
        new, other = (node for node in NODES if node != old)
        console.resize(200, 100)
        step = open_settled_primary(lab, console, old, new)
        with never_shown(console, OPENING):
            switch_slowly(lab, gates, old, new, other)
        late = lab.run("jump", "sh", "-c", step)
        assert (late.returncode, late.stdout, writable(lab)) == (1, "not promoted\n", [new]), late


def expect_warning(lab, old, new, *words):
    shown = holter(lab, "do", *words, "--preview")
    assert f"may cause a switchover from {old} to {new}" in shown and "No outage" not in shown, shown


@test
def a_replica_that_takes_over_when_it_starts_is_foreseen(lab):
    """With test_passwd, the agent's start gives a replica a higher score than the primary's."""
    with database(lab, test_user="lab", test_passwd="lab") as gates:
        (old,) = writable(lab)
        new = next(node for node in NODES if node != old)
        lab.out("node1", "crm_resource", "--resource=db", "--meta", "--set-parameter=migration-threshold", "--parameter-value=1")
        lab.out("node1", "crm_resource", "--fail", "--resource=db", f"--node={new}")
        lab.wait(f"resource-not-on db {new}", "stable")
        expect_warning(lab, old, new, "cleanup", "db")
        with restored(lab, f"crm_standby --node={new} --delete"):
            lab.out("node1", "crm_standby", f"--node={new}", "--update=on")
            lab.wait("stable")
            lab.out("node1", "crm_resource", "--cleanup", "--resource=db")
            lab.wait("stable")
            expect_warning(lab, old, new, "unstandby", new)
            with gate(gates, f"pre-demote-{old}") as reached:
                lab.out("node1", "crm_standby", f"--node={new}", "--delete")
                reached()
                expect_no_opening(lab, f"may be changing the role of MySQL on {old}")
        lab.wait(f"resource-role db {new} Promoted", "stable")
