# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Who may not act is told what is missing, and has the rest."""

import contextlib
import json
import os
import re

from acts import Actor, configuration, empty_sets_gone, restored
from cases import LONG_TIMEOUT, Tests
from console import until

TESTS = test = Tests()


@test
def read_only_refuses_what_acts(lab):
    actor = Actor(lab)
    lab.wait("settled")
    before = configuration(lab)
    rows = lab.stats("node1").rows
    for words in (["standby", "node2"], ["move", "web"], ["fence", "node2"], ["server-maint", "node2"], ["evacuate", "node2"]):
        assert "read-only" in actor.do(*words, "--yes=node2", "--read-only", status=1)
    actor.do("standby", "node2", "--read-only", "--preview")
    assert configuration(lab) == before
    assert [row["status"] for row in lab.stats("node1").rows] == [row["status"] for row in rows]
    assert not os.path.exists(f"{actor.state}/holter")


def as_user(user, group, folder):
    return ["setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups", "env", "HOME=/tmp", f"XDG_STATE_HOME={folder}"]


def open_folder(lab):
    folder = lab.empty_folder()
    os.chmod(folder, 0o777)
    return folder


@test
def who_is_not_in_haclient_is_told_what_is_missing_and_has_the_rest(lab):
    nobody = as_user("nobody", "nogroup", open_folder(lab))
    refused = lab.run("node1", *nobody, lab.holter, "do", LONG_TIMEOUT, "standby", "node2", "--yes")
    assert refused.returncode == 1, refused.stdout + refused.stderr
    assert "Pacemaker status is unavailable: " in refused.stderr, refused.stderr
    assert "haclient" in refused.stderr, refused.stderr
    # What may be read is read: the statistics by HTTP.
    done = lab.run("node1", *nobody, lab.holter, "snapshot", LONG_TIMEOUT, "--format=json", "--haproxy=lb=http://127.0.0.1:8404/stats")
    code, cluster = done.returncode, json.loads(done.stdout)["clusters"][0]
    assert code == 2, done.stdout[:400] + done.stderr
    states = {source["name"]: (source["state"], source["error"]) for source in cluster["sources"]}
    assert states["haproxy:lb"][0] == "ok", states
    assert states["pacemaker"][0] == "failed" and states["pacemaker"][1], states


@test
def an_acl_of_pacemaker_that_forbids_is_named(lab):
    """Who may read the CIB and not write it has the preview, and is told what is missing when it is to be done."""
    games = as_user("games", "haclient", open_folder(lab))
    before = configuration(lab)
    with restored(lab, "crm_attribute --type=crm_config --name=enable-acl --delete", "cibadmin --delete --xpath //acls/acl_target",
                  "cibadmin --delete --xpath //acls/acl_role"):
        lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=acls", "--xml-text",
                '<acls><acl_role id="reader"><acl_permission id="reader-1" kind="read" xpath="/cib"/></acl_role>'
                '<acl_target id="games"><role id="reader"/></acl_target></acls>')
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=enable-acl", "--update=true")
        lab.wait("stable")
        shown = lab.run("node1", *games, lab.holter, "do", LONG_TIMEOUT, "standby", "node2", "--preview")
        assert shown.returncode == 0, shown.stdout + shown.stderr
        assert "Effects (computed by Pacemaker's scheduler)" in shown.stdout, shown.stdout
        done = lab.run("node1", *games, lab.holter, "do", LONG_TIMEOUT, "standby", "node2", "--yes")
        assert done.returncode == 2, done.stdout + done.stderr
        assert "Permission denied" in done.stderr and "ACLs" in done.stderr, done.stderr
        assert lab.run("node1", "crm_attribute", "--node=node2", "--name=standby", "--query", "--quiet").stdout.strip() != "on"
    assert empty_sets_gone(re.sub("<acls ?/>|<acls>\\s*</acls>", "", configuration(lab))) == empty_sets_gone(before)


@test
def a_socket_below_admin_and_a_file_are_named(lab):
    folder = open_folder(lab)
    with open(f"{folder}/cfg", "w", encoding="utf-8") as file:
        file.write(f"global\n stats socket {folder}/user.sock level user\n stats socket {folder}/operator.sock level operator\n"
                   f" stats socket {folder}/admin.sock level admin mode 600\n pidfile {folder}/pid\ndefaults\n mode tcp\n"
                   " timeout connect 1s\n timeout client 1s\n timeout server 1s\nlisten lone\n bind 127.0.0.1:9999\n"
                   " server one 127.0.0.1:9998\n")
    lab.out("node1", "haproxy", "-D", "-f", f"{folder}/cfg")
    alone = ["do", LONG_TIMEOUT, "--pacemaker=off", "--corosync=off"]
    try:
        for level in ("user", "operator"):
            denied = lab.run("node1", lab.holter, *alone, f"--haproxy=unix:{folder}/{level}.sock", "server-maint", "one", "--yes")
            assert denied.returncode == 1, denied.stdout + denied.stderr
            assert "the socket needs admin level" in denied.stderr, denied.stderr
            shown = lab.run("node1", lab.holter, *alone, f"--haproxy=unix:{folder}/{level}.sock", "server-maint", "one", "--preview")
            assert shown.returncode == 1 and f"grants level {level}" in shown.stderr, shown.stdout + shown.stderr
        # Whose mode or owner shuts one out.
        nobody = as_user("nobody", "nogroup", folder)
        shut = lab.run("node1", *nobody, lab.holter, *alone, f"--haproxy=unix:{folder}/admin.sock", "server-maint", "one", "--yes")
        assert shut.returncode == 1, shut.stdout + shut.stderr
        assert "Permission denied" in shut.stderr, shut.stderr
        statistics = lab.run("node1", "python3", "-c", "import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]);"
                             " s.send(b'show stat\\n'); print(s.makefile().read())", f"{folder}/admin.sock").stdout
        with open(f"{folder}/stat.csv", "w", encoding="utf-8") as file:
            file.write(statistics)
        done = lab.run("node1", lab.holter, *alone, f"--haproxy=file:{folder}/stat.csv", "server-maint", "one", "--yes")
        assert done.returncode == 1, done.stdout + done.stderr
        assert "which does not support actions" in done.stderr, done.stderr
    finally:
        with open(f"{folder}/pid", encoding="utf-8") as file:
            lab.run("node1", "kill", file.read().strip())


# Where Debian has them. The second is the sudo of Ubuntu.
SUDOS = ("/usr/bin/sudo", "/usr/lib/cargo/bin/sudo")


def sudos(lab):
    return [program for program in SUDOS if lab.run("node1", "test", "-x", program).returncode == 0]


class Sudo:
    """A user of a node with the sudoers file that packages install, and more rules."""

    def __init__(self, lab, program, user, group, more=""):
        self.lab = lab
        self.folder = open_folder(lab)
        with open(os.path.join(os.path.dirname(__file__), "../../contrib/sudoers"), encoding="utf-8") as file:
            rules = file.read().replace("/usr/libexec/holter/", f"{os.path.dirname(lab.holter)}/")
        os.mkdir(f"{self.folder}/sudoers.d")
        with open(f"{self.folder}/sudoers.d/holter", "w", encoding="utf-8") as file:
            file.write(f"{rules}\n{more}\n")
        os.chmod(f"{self.folder}/sudoers.d/holter", 0o440)
        # As an installation has it.
        os.mkdir(f"{self.folder}/path")
        os.symlink(f"{os.path.dirname(lab.holter)}/holter-sudo", f"{self.folder}/path/sudo")
        # sudo-rs asks the list of groups who is in one.
        groups = re.sub(f"^({group}:.*:)(.*)$", rf"\1{user},\2", lab.out("node1", "cat", "/etc/group"), flags=re.MULTILINE).replace(",\n", "\n")
        with open(f"{self.folder}/group", "w", encoding="utf-8") as file:
            file.write(groups)
        # The node's own files stay as they are: the mounts end with the command.
        mounts = ((f"{self.folder}/sudoers.d", "/etc/sudoers.d"), (f"{self.folder}/group", "/etc/group"), (program, "/usr/bin/sudo"))
        script = " && ".join(f"mount --bind {source} {place}" for source, place in mounts)
        self.mounted = ["unshare", "--mount", "sh", "-c", f"{script} && exec \"$@\"", "sh"]
        self.user = ["setpriv", f"--reuid={user}", f"--regid={user}", f"--groups={group}", "env", "HOME=/tmp", f"XDG_STATE_HOME={self.folder}",
                     f"PATH={self.folder}/path:/usr/bin:/bin"]

    def run(self, *words, rules=True):
        return self.lab.run("node1", *(self.mounted if rules else []), *self.user, self.lab.holter, *words, LONG_TIMEOUT)

    def tool(self, *words):
        return self.lab.run("node1", *self.mounted, *self.user, *words)

    def role(self, name, *words):
        return self.tool("/usr/bin/sudo", "-n", f"{os.path.dirname(self.lab.holter)}/holter-root-{name}", *words)

    def states(self, rules=True):
        sources = json.loads(self.run("snapshot", "--format=json", rules=rules).stdout)["clusters"][0]["sources"]
        return {source["name"].partition(":")[0]: (source["state"], source["error"]) for source in sources}


@test
def who_is_in_haclient_reads_all_layers_through_the_sudoers_file(lab):
    """corosync and HAProxy answer only root: the helpers go on as root where the file that packages install allows it."""
    for program in sudos(lab):
        games = Sudo(lab, program, "games", "haclient")
        refused = games.states(rules=False)
        assert refused["pacemaker"][0] == "ok", refused
        assert refused["corosync"][0] == "failed" and "contrib/sudoers" in refused["corosync"][1], refused
        assert refused["haproxy"][0] == "failed" and "Permission denied" in refused["haproxy"][1], refused
        allowed = games.states()
        assert set(allowed) == {"pacemaker", "corosync", "haproxy"}, allowed
        assert {state for state, _ in allowed.values()} == {"ok"}, (program, allowed)


@test
def reading_by_sudo_leaves_no_refusal_in_corosyncs_log(lab):
    def refusals():
        return lab.out("node1", "cat", "/var/log/corosync/corosync.log").count("Denied connection attempt")

    reader = Sudo(lab, "/usr/bin/sudo", "news", "nogroup", "news ALL = (root) NOPASSWD: HOLTER_READ")
    before = refusals()
    assert reader.states()["corosync"][0] == "ok"
    # corosync logs in order, so this one refusal comes after any of holter's.
    reader.tool("/usr/sbin/corosync-cmapctl")
    until("corosync's refusal", 20, lambda: refusals() > before)
    assert refusals() == before + 1


@test
def who_is_not_in_haclient_reads_by_sudo_and_acts_as_far_as_the_rules_go(lab):
    for program in sudos(lab):
        reader = Sudo(lab, program, "news", "nogroup", "news ALL = (root) NOPASSWD: HOLTER_READ")
        allowed = reader.states()
        assert {state for state, _ in allowed.values()} == {"ok"}, (program, allowed)
        shown = reader.run("do", "standby", "node2", "--preview")
        assert shown.returncode == 0 and "Effects (computed by Pacemaker's scheduler)" in shown.stdout, shown.stdout + shown.stderr
        refused = reader.run("do", "standby", "node2", "--yes")
        assert refused.returncode == 2 and "HOLTER_ACT" in refused.stderr, refused.stdout + refused.stderr

        actor = Sudo(lab, program, "news", "nogroup", "news ALL = (root) NOPASSWD: HOLTER_READ, HOLTER_ACT")
        with restored(lab, "crm_attribute --node=node2 --name=standby --delete"):
            for words in (["standby", "node2"], ["unstandby", "node2"], ["server-drain", "web/node3"], ["server-ready", "web/node3"]):
                lab.wait("stable")
                done = actor.run("do", *words, "--yes")
                assert done.returncode == 0, (program, words, done.stdout + done.stderr)


def doctor_failures(user):
    checks = json.loads(user.run("doctor", "--format=json").stdout)["hosts"][0]["checks"]
    return [check for check in checks if not check["works"]]


@test
def the_doctors_fixes_make_everything_work(lab):
    user = Sudo(lab, "/usr/bin/sudo", "news", "nogroup", "Defaults requiretty, noexec\nnews ALL = (root) NOPASSWD: HOLTER_STATUS")
    for reason in "requiretty", "noexec", "HOLTER_READ", "HOLTER_ACT", "HOLTER_JOB":
        first = doctor_failures(user)[0]
        assert reason in first["reason"] and first["fix_place"] == "root", (reason, first)
        for line in first["fix"]:
            lab.out("node1", *user.mounted, "sh", "-c", line)
    assert doctor_failures(user) == []
    assert not os.path.exists(f"{user.folder}/holter")
    lab.out("node1", *user.mounted, "visudo", "-c")
    for command in "server-drain", "server-ready":
        done = user.run("do", command, "web/node3", "--yes")
        assert done.returncode == 0, done.stdout + done.stderr


SECRET = "Tr0ub4dor"
STATUS = ("crm_mon", "--one-shot", "--inactive", "--output-as=xml")
LOG = ("tail", "-c", "4194304", "--", "/var/log/pacemaker/pacemaker.log")


@contextlib.contextmanager
def with_secrets(lab):
    """A running resource "vault" with a password, and a node attribute with another."""
    with restored(lab, "cibadmin --delete --xpath //primitive[@id=\\'vault\\']", "crm_attribute --node=node1 --name=db_password --delete"):
        lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text",
                '<primitive id="vault" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="vault-1">'
                f'<nvpair id="vault-passwd" name="passwd" value="{SECRET}"/></instance_attributes></primitive>')
        # Pacemaker logs a changed value without its name.
        lab.out("node1", "crm_resource", "--resource=vault", "--set-parameter=passwd", f"--parameter-value={SECRET}2")
        lab.out("node1", "crm_attribute", "--node=node1", "--name=db_password", f"--update={SECRET}")
        lab.wait("stable")
        yield


@test
def the_package_lets_no_member_of_haclient_bypass_an_acl(lab):
    with with_secrets(lab), restored(lab, "crm_attribute --type=crm_config --name=enable-acl --delete",
                                     "cibadmin --delete --xpath //acls/acl_target", "cibadmin --delete --xpath //acls/acl_role"):
        lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=acls", "--xml-text",
                '<acls><acl_role id="reader"><acl_permission id="reader-1" kind="deny" reference="vault"/>'
                '<acl_permission id="reader-2" kind="read" xpath="/cib"/></acl_role>'
                '<acl_target id="games"><role id="reader"/></acl_target></acls>')
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=enable-acl", "--update=true")
        lab.wait("stable")
        for program in sudos(lab):
            games = Sudo(lab, program, "games", "haclient")
            standby = ("crm_attribute", "--node=node2", "--name=standby", "--update=on", "--lifetime=forever")
            for role, words in (("read", ("cibadmin", "--query")), ("status", ("cibadmin", "--query")), ("status", STATUS), ("status", LOG),
                                ("act", standby), ("status", standby)):
                done = games.role(role, *words)
                assert (done.returncode, done.stdout) == (1, ""), (program, role, words, done.stdout[:400])
            assert games.tool("/usr/bin/sudo", "-n", "/usr/sbin/cibadmin", "--query").returncode == 1
            # What holter runs with "sudo = yes" is the member's own view.
            own = games.tool("env", f"PATH={games.folder}/path:/usr/bin:/usr/sbin", "sudo", "-n", "cibadmin", "--query")
            assert "<configuration" in own.stdout and "vault-passwd" not in own.stdout, own
            with open(f"{games.folder}/conf", "w", encoding="utf-8") as file:
                file.write('cluster "lab" { sudo = yes }\n')
            sources = json.loads(games.run("snapshot", "--format=json", f"--config={games.folder}/conf").stdout)["clusters"][0]["sources"]
            assert {source["state"] for source in sources} == {"ok"}, (program, sources)
        # A preview needs the whole configuration.
        lab.out("node1", "cibadmin", "--delete", "--xpath=//acl_permission[@id='reader-1']")
        # A member who can write nodes but not the status section acts without the cluster-wide lock.
        lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=acls", "--xml-text",
                '<acls><acl_role id="reader"><acl_permission id="reader-3" kind="write" xpath="/cib/configuration/nodes"/></acl_role></acls>')
        with restored(lab, "crm_attribute --node=node2 --name=standby --delete"):
            done = games.run("do", "standby", "node2", "--yes")
            assert done.returncode == 0 and "cannot lock out actions from other hosts" in done.stdout + done.stderr, done.stdout + done.stderr


@test
def the_read_role_gets_no_secret_and_the_same_preview(lab):
    with with_secrets(lab):
        assert SECRET in lab.out("node1", *STATUS) and SECRET in lab.out("node1", "cibadmin", "--query")
        for program in sudos(lab):
            reader = Sudo(lab, program, "news", "nogroup", "news ALL = (root) NOPASSWD: HOLTER_READ")
            for words in (("cibadmin", "--query"), STATUS, ("crm_simulate", "--show-scores", "--live-check", "--output-as=xml"),
                          ("crm_simulate", "--run", "--output-as=xml", "--live-check", "--node-fail=node2"),
                          ("crm_resource", "--why", "--resource=vault", "--output-as=xml"), LOG):
                done = reader.role("read", *words)
                assert done.returncode == 0 and "vault" in done.stdout, (program, words, done.stderr)
                assert SECRET not in done.stdout + done.stderr, (words, [line for line in done.stdout.splitlines() if SECRET in line])
            assert reader.tool("/usr/bin/sudo", "-n", "/usr/sbin/cibadmin", "--query").returncode == 1
        cib = reader.role("read", "cibadmin", "--query").stdout
        history = re.findall('<lrm_rsc_op id="vault_[^>]*', cib)
        assert history and not [operation for operation in history if "op-digest" in operation], history
        # The scheduler must not take the mask for a changed parameter.
        shown = reader.run("do", "stop", "web", "--preview")
        assert shown.returncode == 0 and "computed by Pacemaker's scheduler" in shown.stdout, shown.stdout + shown.stderr
        assert not re.search("vault.*(restart|definition change)", shown.stdout), shown.stdout  # it can move, when web makes room
        # Root without a password is not limited to a role.
        admin = Sudo(lab, program, "news", "nogroup", "news ALL = (root) NOPASSWD: ALL")
        assert SECRET in admin.tool("sudo", "-n", "cibadmin", "--query").stdout


@test
def a_nopasswd_rule_works_beside_a_rule_for_all(lab):
    wheel = "news ALL = (ALL) ALL\nnews ALL = (root) NOPASSWD: HOLTER_READ"
    for program in sudos(lab):
        admin = Sudo(lab, program, "news", "nogroup", f"{wheel}, /usr/sbin/crm_resource")
        assert {state for state, _ in admin.states().values()} == {"ok"}, (program, admin.states())
        with restored(lab, "crm_resource --meta --resource=web --delete-parameter=is-managed"):
            done = admin.run("do", "unmanage", "web", "--yes")
            assert done.returncode == 0 and "HOLTER_ACT" not in done.stdout, (program, done.stdout + done.stderr)
    shown = admin.run("do", "set-parameter", "web-ip", "cidr_netmask", "25", "--preview")
    assert "HOLTER_ACT does not cover this crm_resource command" in shown.stdout, shown.stdout + shown.stderr


@test
def split_arguments_get_around_no_rule_that_denies_a_query(lab):
    rule = "news ALL = (root) NOPASSWD: HOLTER_READ"
    denials = "".join(f", !{os.path.dirname(lab.holter)}/holter-root-{role} holter-haproxy-ask *" for role in ("status", "read"))
    for rules, expected in (rule, "ok"), (rule + denials, "failed"):
        states = Sudo(lab, sudos(lab)[0], "news", "nogroup", rules).states()
        assert (states["pacemaker"][0], states["haproxy"][0]) == ("ok", expected), states


@test
def the_roles_check_devices_containers_and_logs_on_the_host(lab):
    """The tools are stand-ins that print their arguments."""
    folder = open_folder(lab)
    for name in ("sbin", "default", "log"):
        os.mkdir(f"{folder}/{name}")
    echo = '#!/bin/sh\ncase "$*" in *Name*" ab") echo /db-bundle-docker-0 ;; *) echo "$*" ;; esac\n'
    notices = "case $* in *stdout) printf '%s\\n' '12:00 a haproxy[1]: DOWN' '12:00 a sudo[2]: haproxy: x' '      a haproxy: y' ;; esac\n"
    files = {"sbin/sbd": echo, "sbin/docker": echo, "sbin/journalctl": f'{echo}{notices}echo "agent: password={SECRET}" | tee /dev/stderr\n',
             "default/sbd": 'SBD_DEVICE="/dev/lab-a;/dev/lab-b"\n', "private": "private\n"}
    for name, text in files.items():
        with open(f"{folder}/{name}", "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(f"{folder}/{name}", 0o755)
    os.symlink(f"{folder}/private", f"{folder}/log/pacemaker.log")

    def run(role, *words):
        script = (f"mount --bind {folder}/default /etc/default && mount --bind {folder}/log /var/log/pacemaker && "
                  f'mount --bind {folder}/sbin /usr/sbin && exec "$@"')
        return lab.run("node1", "unshare", "--mount", "sh", "-c", script, "sh", f"{os.path.dirname(lab.holter)}/holter-root-{role}", *words)

    assert run("status", "sbd", "-d", "/dev/lab-b", "list").stdout == "-d /dev/lab-b list\n"
    for words in (("-d", "/dev/lab-c", "list"), ("-d", "/dev/lab-a;/dev/lab-c", "dump"), ("-d /dev/lab-a", "list")):
        assert "not in SBD_DEVICE" in run("status", "sbd", *words).stderr, words
    for name in ("shop-web-1", "db"):
        assert run("act", "docker", "restart", "--", name).stdout == f"restart -- {name}\n"
    assert "bundle" in run("act", "docker", "restart", "--", "ab").stderr
    journal = run("read", "journalctl", "--since=@0", "--no-pager", "--quiet", "--output=cat", "--identifier=corosync", "--identifier=sudo",
                  "--identifier=systemd-logind")
    assert journal.stdout.splitlines() == ["--since=@0 --no-pager --quiet --output=cat --identifier=corosync", "agent: password=******"], journal
    assert "agent: password=******" in journal.stderr and SECRET not in journal.stderr, journal
    for search in ["--priority=notice", "_TRANSPORT=syslog"], ["--grep=^.(WARNING|ALERT)"]:
        journal = run("read", "journalctl", "--since=@0", "--no-pager", "--quiet", "--output=short-iso-precise", *search, "_TRANSPORT=stdout")
        assert journal.stdout == "12:00 a haproxy[1]: DOWN\n", journal
    linked = run("read", *LOG)
    assert (linked.returncode, linked.stdout) == (1, ""), linked


@test
def missing_rights_are_unknown_and_name_the_group(lab):
    nobody = [*as_user("nobody", "nogroup", open_folder(lab)), lab.holter]
    check = lab.run("node1", *nobody, "check", LONG_TIMEOUT)
    assert check.returncode == 3 and check.stdout.startswith("CLUSTER UNKNOWN: holter cannot read the cluster: permission denied") and "haclient" in check.stdout, check.stdout
    shown = " ".join(lab.run("node1", *nobody, "snapshot", LONG_TIMEOUT).stdout.split())
    assert "or the sudo role HOLTER_READ" in shown and "CRITICAL" not in shown and "be reached" not in shown, shown
    # Without the sudo rules, HAProxy refuses a member.
    member = lab.run("node1", *as_user("games", "haclient", open_folder(lab)), lab.holter, "snapshot", LONG_TIMEOUT, "--format=json")
    problems = json.loads(member.stdout)["clusters"][0]["problems"]
    assert [problem["severity"] for problem in problems if problem["code"] == "source-failed"] == ["unknown"], problems
