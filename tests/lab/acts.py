# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Acting on a real cluster: what was predicted and what came of it, what goes wrong meanwhile, and who may. commands.py
has each command for itself."""

import contextlib
import os
import re
import shlex
import subprocess
import xml.etree.ElementTree as ET

from cases import LONG_TIMEOUT, Skip, Tests
from console import WELL, until

TESTS = test = Tests()
HERE = os.path.dirname(os.path.realpath(__file__))
# Each of its operations appends to a file, and so waits while that is a FIFO without a reader.
SLOW = ('<primitive id="slow" class="ocf" provider="pacemaker" type="Dummy">'
        '<instance_attributes id="slow-p"><nvpair id="slow-p1" name="envfile" value="{}"/></instance_attributes>'
        '<meta_attributes id="slow-m"><nvpair id="slow-m1" name="resource-stickiness" value="100"/></meta_attributes>'
        '<operations><op id="slow-stop" name="stop" interval="0" timeout="180s"/></operations></primitive>')


class Actor:
    """holter do in a node, with a state folder of its own."""

    def __init__(self, lab, node="node1"):
        self.lab = lab
        self.node = node
        self.options = []  # where the cluster is, unless it is here
        self.state = lab.empty_folder()

    def words(self, *words):
        return ["env", f"XDG_STATE_HOME={self.state}", self.lab.holter, "do", LONG_TIMEOUT, *words, *self.options]

    def do(self, *words, status=0):
        done = self.lab.run(self.node, *self.words(*words), timeout=180)
        if done.returncode != status:
            raise AssertionError(f"do {' '.join(words)}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def start(self, *words):
        return subprocess.Popen(self.lab.tool + ["exec", self.node, *self.words(*words)], stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, text=True)

    def journal(self):
        """Entries, newest last: fields, and the undo steps as words."""
        entries = []
        with open(f"{self.state}/holter/journal-lab", encoding="utf-8") as file:
            for line in file.read().splitlines()[1:]:
                fields = [re.sub("%([0-9A-F]{2})", lambda m: chr(int(m[1], 16)), field) for field in line.split("\t")]
                if fields[0] == "entry":
                    entries.append({"state": fields[2], "done": int(fields[3]), "total": int(fields[4]), "reason": fields[7],
                                    "undo": []})
                elif fields[0] in ("tool", "socket"):
                    entries[-1]["undo"].append(fields)
        return entries

    def take_back(self):
        """Runs the undo of what was done last."""
        for step in self.journal()[-1]["undo"]:
            if step[0] == "tool":
                self.lab.out(self.node, *step[2:])
            else:
                self.lab.haproxy(self.node, step[3])

    def audit(self):
        with open(f"{self.state}/holter/audit.log", encoding="utf-8") as file:
            return file.read().splitlines()


def placement(lab):
    """Where each leaf runs: {id: {node: role}}."""
    root = ET.fromstring(lab.out("node1", "crm_mon", "-1", "--output-as=xml"))
    found = {}
    for resource in root.find("resources").iter("resource"):
        nodes = found.setdefault(resource.get("id"), {})
        for node in resource.findall("node"):
            nodes[node.get("name")] = resource.get("role")
    return found


def configuration(lab):
    """What is configured, without the numbers and dates that each change moves."""
    return re.sub(r"<cib [^>]*>", "<cib>", lab.out("node1", "cibadmin", "--query", "--scope=configuration"))


def predicted(before, shown):
    """Applies what a preview says to a placement."""
    after = {name: dict(nodes) for name, nodes in before.items()}
    # In what order things happen is told besides.
    for line in re.sub(r"^Sequence\n(  .*\n)+", "", shown, flags=re.M).splitlines():
        line = re.sub(r" \(.*\)$", "", line.strip())
        if match := re.fullmatch(r"(\S+?)(:\d+)? moves from (\S+) to (\S+)", line):
            after[match[1]][match[4]] = after[match[1]].pop(match[3])
        elif match := re.fullmatch(r"(\S+?)(:\d+)? stops on (\S+)", line):
            after[match[1]].pop(match[3])
        elif match := re.fullmatch(r"(\S+?)(:\d+)? starts on (\S+)", line):
            promotable = any(role in ("Promoted", "Unpromoted") for role in before[match[1]].values())
            after[match[1]][match[3]] = "Unpromoted" if promotable else "Started"
        elif match := re.fullmatch(r"(\S+?)(:\d+)? is promoted on (\S+)", line):
            after[match[1]][match[3]] = "Promoted"
        elif match := re.fullmatch(r"(\S+?)(:\d+)? is demoted on (\S+)", line):
            after[match[1]][match[3]] = "Unpromoted"
    return after


def as_predicted(lab, actor, *words, status=0):
    """Does it, and compares what the preview said with what crm_mon says then."""
    before = placement(lab)
    shown = actor.do(*words, status=status)
    wanted, real = predicted(before, shown), placement(lab)
    assert wanted != before or re.search("no resource (starts|is expected to start)", shown), shown
    assert wanted == real, f"{' '.join(words)}: predicted {wanted}, real {real}\n{shown}"
    return shown


def empty_sets_gone(text):
    """An attribute that was removed leaves the set that was made for it."""
    return re.sub(r">\s+<", "><", re.sub(r"<(instance_attributes|meta_attributes) id=\"[^\"]*\"/>", "", text))


@contextlib.contextmanager
def restored(lab, *commands):
    """Runs these at the end, whatever happened, and waits until the cluster is at rest."""
    try:
        yield
    finally:
        for number, command in enumerate(commands):
            # The commands before it can start a resource: see README.md.
            if number > 0 and command.startswith("crm_resource --cleanup"):
                lab.wait("stable")
            lab.run("node1", *shlex.split(command))
        lab.wait("stable")


@contextlib.contextmanager
def dead_and_not_fenced(lab, node):
    """A node that is off, and a fence device that does not answer. Pacemaker recovers nothing, also where a person has
    confirmed it, before the attempt that is in progress is over: that is soon, and not a minute later."""
    with restored(lab, "crm_attribute --type=crm_config --name=stonith-timeout --delete"):
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=stonith-timeout", "--update=5s")
        lab.do("fencing", "hold")
        try:
            lab.do("kill", node)
            lab.wait(f"node {node} unclean")
            until("corosync to miss it", 30, lambda: node not in lab.run("node1", "corosync-quorumtool", "-l").stdout)
            yield
        finally:
            lab.do("fencing", "ok")
            lab.do("boot", node)
            lab.wait(f"node {node} online", "settled")
            # The attempts that timed out have failed, which nobody has to look into.
            lab.out("node1", "stonith_admin", f"--history={node}", "--cleanup")


@contextlib.contextmanager
def slow_resource(lab):
    """Runs the resource "slow", and yields its gate for `held`."""
    gate = f"{lab.empty_folder()}/gate"
    with restored(lab, "cibadmin --delete-all --force --xpath \"//rsc_location[@rsc='slow']\"", "cibadmin --delete --xpath \"//primitive[@id='slow']\""):
        lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text", SLOW.format(gate))
        lab.wait("stable")
        yield gate
    lab.run("node1", "crm_resource", "--refresh", "--resource=slow")
    lab.wait("stable")


@contextlib.contextmanager
def held(gate):
    """No operation of "slow" can finish meanwhile."""
    os.remove(gate)
    os.mkfifo(gate)
    try:
        yield
    finally:
        with open(os.open(gate, os.O_RDONLY | os.O_NONBLOCK), "rb") as fifo:
            os.remove(gate)
            os.set_blocking(fifo.fileno(), True)
            fifo.read()


@contextlib.contextmanager
def sticky(lab):
    """Nothing goes back to where more room is."""
    option = ["crm_attribute", "--type=rsc_defaults", "--name=resource-stickiness"]
    lab.out("node1", *option, "--update=100")
    lab.wait("stable")
    try:
        yield
    finally:
        lab.out("node1", *option, "--delete")
        lab.wait("stable")


@test
def of_two_standbys_at_once_the_second_is_refused_and_a_dead_holder_blocks_neither(lab):
    online = [f"crm_attribute --node={node} --name=standby --delete" for node in ("node1", "node2", "node3")]
    with restored(lab, *online):
        lab.out("node1", "crm_attribute", "--node=node3", "--name=standby", "--update=on")
        lab.wait("stable")
        # What a killed holter leaves behind. Both wait for it with their previews made, and then race for it.
        lab.out("node1", "cibadmin", "--modify", "--xpath=/cib/status", '--xml-text=<status holter-lock="dead.1/0/ann@jump/move"/>')
        started = {node: Actor(lab, node).start("standby", node, f"--yes={node}") for node in ("node1", "node2")}
        shown = {node: process.communicate(timeout=180)[0] for node, process in started.items()}
        assert all("waiting for another action (move by ann@jump)" in text for text in shown.values()), shown
        assert sorted(process.returncode for process in started.values()) == [0, 1], shown
        refused = next(node for node, process in started.items() if process.returncode == 1)
        assert "nothing was done" in shown[refused], shown[refused]
        assert list(placement(lab)["web-ip"]) == [refused], placement(lab)
        assert 'holter-lock=""' in lab.out("node3", "cibadmin", "--query", "--xpath=/cib/status", "--no-children")


def an_action_waits_for_the_lock_on_the_dc_and_starts_no_election(lab):
    """With Pacemaker 2.1.6 and later; run chooses it for Debian 13."""
    root = ET.fromstring(lab.out("node1", "crm_mon", "-1", "--output-as=xml"))
    dc = root.find("summary/current_dc")
    if dc.get("version") < "2.1.6":
        raise Skip("this Pacemaker keeps the lock in the CIB")
    holder = subprocess.Popen([*lab.tool, "exec", dc.get("name"), "flock", "/var/lib/pacemaker", "sh", "-c", "echo; exec cat"],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    actor = Actor(lab, "jump")
    actor.options = ["--pacemaker=ssh:node1"]
    with restored(lab, "crm_attribute --node=node3 --name=standby --delete"):
        with holder:
            holder.stdout.readline()
            assert "another action is in progress" in actor.do("standby", "node3", "--yes=node3", "--wait=1s", status=1)
        assert "cannot lock out" not in actor.do("standby", "node3", "--yes=node3")
        assert "holter-lock" not in lab.out("node1", "cibadmin", "--query")


@test
def a_move_a_standby_and_a_stop_come_out_as_predicted(lab):
    actor = Actor(lab)
    with restored(lab, "crm_resource --clear --resource=web", "crm_attribute --node=node2 --name=standby --delete",
                  "crm_resource --meta --resource=mail --delete-parameter=target-role"):
        there = next(iter(placement(lab)["web-ip"]))
        as_predicted(lab, actor, "move", "web", "node3" if there != "node3" else "node2", "--keep", "--yes")
        as_predicted(lab, actor, "clear", "web", "--yes")
        as_predicted(lab, actor, "standby", "node2", "--yes")
        as_predicted(lab, actor, "unstandby", "node2", "--yes")
        as_predicted(lab, actor, "stop", "mail", "--yes")
        as_predicted(lab, actor, "start", "mail", "--yes")
        as_predicted(lab, actor, "move", "web", "--yes")
        as_predicted(lab, actor, "ban", "mail", "node1", "--yes")
        as_predicted(lab, actor, "clear", "mail", "--yes")


@test
def the_loss_of_a_node_comes_out_as_predicted(lab):
    actor = Actor(lab)
    lab.move_dc_off("node3")
    with restored(lab, "crm_attribute --name=stonith-action --delete"):
        # A DC that misses the node before it hears of the fencing fences it again, and a reboot would bring it back.
        lab.out("node1", "crm_attribute", "--name=stonith-action", "--update=off")
        lab.wait("settled")
        as_predicted(lab, actor, "fence", "node3", "--off", "--yes=node3")
        root = ET.fromstring(lab.out("node1", "crm_mon", "-1", "--output-as=xml"))
        assert root.find("nodes/node[@name='node3']").get("online") == "false"
        requested = [event.get("action") for event in root.iter("fence_event") if event.get("client").startswith("stonith_admin")]
        assert "off" in requested, requested
    lab.do("boot", "node3")
    lab.wait("node node3 online", "settled")


@test
def a_ban_that_a_move_takes_away_is_there_again_after_its_undo(lab):
    """With its end, for which crm_resource has no option."""
    actor = Actor(lab)
    lab.out("node1", "crm_resource", "--ban", "--resource=mail", "--node=node3", "--lifetime=PT1H")
    lab.wait("stable")
    with restored(lab, "crm_resource --clear --resource=mail"):
        ban = re.search(r'end="([^"]*)"', configuration(lab))[1]
        actor.do("move", "mail", "node3", "--yes")
        assert "cli-ban-mail-on-node3" not in configuration(lab)
        actor.take_back()
        assert re.search(r'id="cli-ban-mail-on-node3"', configuration(lab))
        assert re.search(r'end="([^"]*)"', configuration(lab))[1] == ban


@test
def a_move_that_would_go_back_keeps_its_constraint(lab):
    actor = Actor(lab)
    with restored(lab, "crm_resource --clear --resource=mail", "cibadmin --delete --xpath \"//rsc_location[@id='mail-home']\""):
        home = next(iter(placement(lab)["mail"]))
        there = "node3" if home != "node3" else "node2"
        lab.out("node1", "cibadmin", "--create", "--scope=constraints", "--xml-text",
                f'<rsc_location id="mail-home" rsc="mail" node="{home}" score="5000"/>')
        lab.wait("stable")
        shown = actor.do("move", "mail", there, "--yes")
        assert f"constraint cli-prefer-mail is kept: without it, mail moves from {there} to {home}" in shown.splitlines()[-1], shown
        assert "cli-prefer-mail" in configuration(lab)
        same(set(placement(lab)["mail"]), {there})


@test
def a_move_that_is_killed_is_ended_by_doing_it_again(lab):
    """Between each two steps. Its constraint is in the journal before it is made, and is gone in the end."""
    with sticky(lab):
        for step in (1, 2, 3):
            actor = Actor(lab)
            there = "node3" if "node3" not in placement(lab)["mail"] else "node2"
            entry = killed(lab, actor, step, "move", "mail", there)
            assert "cli-prefer-mail" in entry["undo"][0][-1], entry
            lab.wait("stable")
            again = lab.run("node1", *actor.words("move", "mail", there, "--yes"), timeout=180)
            # Who was killed in the last step may have done it.
            assert again.returncode == 0 or "mail is already on" in again.stderr, again.stdout + again.stderr
            same(set(placement(lab)["mail"]), {there})
            assert "cli-prefer-mail" not in configuration(lab), again.stdout


@test
def a_move_that_cannot_succeed_is_3_and_says_why(lab):
    actor = Actor(lab)
    with restored(lab, "crm_resource --clear --resource=batch", "crm_resource --resource=batch --delete-parameter=fail_start_on",
                  "cibadmin --delete --xpath \"//rsc_location[@id='batch-here']\"", "crm_resource --cleanup"):
        here = next(iter(placement(lab)["batch"]))
        there = "node3" if here != "node3" else "node2"
        # The parameter restarts it, which would try another node where earlier tests have left more room: perhaps that one.
        lab.out("node1", "cibadmin", "--create", "--scope=constraints", "--xml-text",
                f'<rsc_location id="batch-here" rsc="batch" node="{here}" score="100"/>')
        lab.out("node1", "crm_resource", "--resource=batch", "--set-parameter=fail_start_on", f"--parameter-value={there}")
        lab.wait("stable")
        shown = actor.do("move", "batch", there, "--yes", status=3)
        assert f"expected that batch is running on {there}, but" in shown, shown
        assert f"batch start failed on {there}" in shown, shown
        assert "different" in actor.audit()[-1] or "not as expected" in actor.audit()[-1], actor.audit()[-1]


@test
def a_move_to_a_node_in_standby_is_3_and_says_why(lab):
    actor = Actor(lab)
    with restored(lab, "crm_resource --clear --resource=mail", "crm_attribute --node=node3 --name=standby --delete"):
        lab.out("node1", "crm_attribute", "--node=node3", "--name=standby", "--update=on")
        lab.wait("stable")
        shown = actor.do("move", "mail", "node3", "--yes", status=3)
        assert "mail will not move to node3" in shown, shown
        assert re.search(r"expected that mail is running on node3, but mail is running on node\d, and node3 is in standby", shown), shown


@test
def a_standby_whose_goal_is_killed_is_reported_as_different(lab):
    actor = Actor(lab)
    lab.move_dc_off("node3")
    with slow_resource(lab) as gate, restored(lab, "crm_attribute --node=node2 --name=standby --delete"):
        for node, score in ("node2", 1000), ("node3", 500):
            lab.out("node1", "cibadmin", "--create", "--scope=constraints", "--xml-text",
                    f'<rsc_location id="slow-on-{node}" rsc="slow" node="{node}" score="{score}"/>')
        lab.wait("resource slow node2", "settled")
        # Once fenced it would come back, and all would be as expected in the end.
        lab.do("fencing", "hold")
        try:
            with held(gate):
                run = actor.start("standby", "node2", "--yes", "--wait=15s")
                shown = ""
                while "verifying the result" not in shown:
                    line = run.stdout.readline()
                    assert line, shown
                    shown += line
                lab.do("kill", "node3")
            shown += run.communicate(timeout=150)[0]
            assert run.returncode == 3, f"exit {run.returncode}\n{shown}"
            assert "expected that" in shown and "node3" in shown.split("expected that", 1)[1], shown
            lab.wait("node node3 unclean")
        finally:
            lab.do("fencing", "ok")
            lab.wait("node node3 online")
    lab.forget_failures()


def killed(lab, actor, step, *words):
    """kill -9 of a command as it announces this step. Returns what the journal has of it."""
    done = lab.run(actor.node, "python3", f"{HERE}/kill_at.py", f"step {step} of", *actor.words(*words, "--yes"), timeout=180)
    assert done.returncode == 0, done.stderr
    entry = actor.journal()[-1]
    assert entry["state"] == "begun", entry
    assert step - 2 <= entry["done"] < entry["total"], (step, entry)
    assert entry["undo"], entry
    return entry


def killed_evacuation(lab, actor, step):
    """The cluster goes on without holter. If it were still moving, the next preview could be outdated before it is confirmed."""
    lab.wait("stable", "checked")
    entry = killed(lab, actor, step, "evacuate", "node3")
    lab.wait("stable")
    return entry


def same(found, wanted):
    assert found == wanted, f"{found}, not {wanted}"


def evacuated(lab):
    return not any("node3" in nodes for nodes in placement(lab).values())


def drained(lab):
    return [row["pxname"] for row in lab.stats("node1").rows if row["svname"] == "node3" and row["status"] == "DRAIN"]


@test
def an_evacuation_that_is_killed_is_ended_by_doing_it_again(lab):
    """Between each two steps: what is done is known, and doing it again ends it."""
    for step in range(1, 8):
        actor = Actor(lab)
        killed_evacuation(lab, actor, step)
        again = lab.run("node1", *actor.words("evacuate", "node3", "--yes"), timeout=180)
        shown = again.stdout + again.stderr
        assert again.returncode == 0 or "node3 is already evacuated" in shown, shown
        lab.wait("stable")
        assert evacuated(lab)
        actor.do("restore", "node3", "--yes")
        lab.wait("stable")


# A holter on node1 sees the requests only while node1 has the VIP, which depends on earlier tests.
DONE = r"done( and verified|, not verified: HAProxy on node[23] serves)"
# How an evacuation ends that tells node1's HAProxy alone: another one that has the address goes on as before.
TOLD = rf"{DONE}|done, but not everywhere: 10\.77\.0\.100 is on node[23]"


def see_preview(console):
    """Waits until the action can be confirmed. The buttons are drawn last, so half a frame does not count."""
    console.see(r"\[ Do it", lost="is computing")


def confirm_return(console, node):
    """A node's return needs its name if what moves back may affect a service. That depends on where earlier tests left the resources."""
    see_preview(console)
    if "Type the name" in console.screen():
        console.keys(node, "Tab")
    console.keys("Tab", "Enter")


@contextlib.contextmanager
def offered(lab, actor, entry):
    """The console that finds it, with its question open."""
    with lab.console("node1", LONG_TIMEOUT, environment=[f"XDG_STATE_HOME={actor.state}"]) as console:
        console.see("An action was interrupted")
        console.see(f"evacuate node3: {entry['done']} of {entry['total']} steps completed")
        yield console


def continue_evacuation(lab, actor, entry):
    is_finished = evacuated(lab)
    with offered(lab, actor, entry) as console:
        console.keys("Tab", "Enter")
        if is_finished:
            console.see("node3 is already evacuated")
            console.keys("Tab", "Tab", "Enter")
            until("the entry to go", 60, lambda: not actor.journal())
            return
        console.see("Type the name to confirm: node3")
        see_preview(console)
        console.keys("node3", "Tab", "Tab", "Enter")
        console.see(TOLD)
        same([entry["state"] for entry in actor.journal()], ["done"])


@test
def a_killed_evacuation_is_offered_and_continued(lab):
    for step in (2, 5, 6, 7):
        actor = Actor(lab)
        continue_evacuation(lab, actor, killed_evacuation(lab, actor, step))
        assert evacuated(lab) and drained(lab)
        actor.do("restore", "node3", "--yes")
        lab.wait("stable")


@test
def a_killed_evacuation_is_offered_and_taken_back(lab):
    before = configuration(lab)
    for step in (1, 4, 7):
        actor = Actor(lab)
        entry = killed_evacuation(lab, actor, step)
        with offered(lab, actor, entry) as console:
            console.keys("Tab", "Tab", "Enter")
            console.see('undo "evacuate node3"')
            confirm_return(console, "node3")
            console.see(TOLD, 90)
        lab.wait("stable")
        until("its servers to be in use", 30, lambda: not drained(lab))
        assert empty_sets_gone(configuration(lab)) == empty_sets_gone(before)
        same([entry["state"] for entry in actor.journal()], ["undone", "done"])


@test
def a_killed_evacuation_is_offered_and_forgotten(lab):
    actor = Actor(lab)
    with offered(lab, actor, killed_evacuation(lab, actor, 6)) as console:
        console.keys("Tab", "Tab", "Tab", "Enter")
        until("the entry to go", 60, lambda: not actor.journal())
        console.lose("An action was interrupted")
    # It is left as it was: half of it done.
    actor.do("restore", "node3", "--yes")
    lab.wait("stable")
    with lab.console("node1", LONG_TIMEOUT, environment=[f"XDG_STATE_HOME={actor.state}"]) as console:
        console.see(WELL)
        assert "An action was interrupted" not in console.screen()


@test
def what_was_drained_before_an_evacuation_stays_so(lab):
    actor = Actor(lab)
    lab.haproxy("node1", "set server web/node3 state drain")
    try:
        until("its drain to be seen", 20, lambda: drained(lab))
        actor.do("evacuate", "node3", "--yes")
        assert "web/node3 (HAProxy admin.sock) stays drained" in actor.do("restore", "node3", "--yes")
        until("the others to be in use", 30, lambda: drained(lab) == ["web"])
    finally:
        lab.haproxy("node1", "set server web/node3 state ready")
        lab.wait("settled")


@test
def a_standby_by_keys_is_done_and_taken_back(lab):
    lab.forget_failures()
    folder = lab.empty_folder()
    with lab.console("node1", LONG_TIMEOUT, environment=[f"XDG_STATE_HOME={folder}"]) as console:
        console.see(WELL)
        console.keys("2")
        console.see(r"node1 .*online")
        console.keys("a")
        console.see("evacuate")
        console.keys("s")
        console.see("Type the name to confirm: node1")
        see_preview(console)
        # The standby stops the only HAProxy that this holter reads.
        unseen = "done, not verified: holter cannot read the HAProxy"
        result = unseen if "node1" in placement(lab)["web-ip"] else f"{unseen}|{TOLD}"
        console.keys("node1", "Tab", "Tab", "Enter")
        console.see(result, 90)
        standby = ("crm_attribute", "--node=node1", "--name=standby", "--query", "--quiet")
        assert lab.out("node1", *standby).strip() == "on"
        assert not any("node1" in nodes for nodes in placement(lab).values())
        console.keys("Enter")
        console.lose(r"\[ Close \]")
        console.keys("u")
        console.see('undo "put node1 in standby"')
        console.see("computed by Pacemaker's scheduler")
        confirm_return(console, "node1")
        console.see(DONE, 90)
        console.keys("Enter")
        console.lose(r"\[ Close \]")
        assert lab.run("node1", *standby).stdout.strip() != "on"
    lab.wait("stable")


@test
def what_somebody_else_changed_meanwhile_is_told_before_one_acts(lab):
    """And what was done here is nobody else's change."""
    changed = "The cluster was changed since you opened this view"

    def preview(console):
        console.keys(":standby node3", "Enter")
        console.see("Type the name to confirm: node3")
        see_preview(console)

    lab.forget_failures()
    with (restored(lab, "crm_attribute --type=crm_config --name=cluster-recheck-interval --delete",
                   "crm_attribute --node=node3 --name=standby --delete"), lab.console("node1", LONG_TIMEOUT, lines=90) as console):
        console.see(WELL)
        console.keys("2")
        console.see(r"FLAGS +COROSYNC")  # only the view of the nodes has both
        console.see("CIB, read")  # a change counts from the first CIB, which comes after the status
        lab.out("node2", "crm_attribute", "--type=crm_config", "--name=cluster-recheck-interval", "--update=14min")
        preview(console)
        console.see(changed)
        console.see(r"\bnode2\)")  # "(crm_attribute on node2)", on one line or two
        console.keys("Escape")
        console.lose(changed)
        console.keys("3")
        console.see("RESOURCE")
        preview(console)
        assert changed not in console.screen(), console.screen()
        console.keys("node3", "Tab", "Tab", "Enter")
        console.see(DONE, 90)
        console.keys("Enter")
        console.lose(r"\[ Close \]")
        console.keys("u")
        console.see('undo "put node3 in standby"')
        console.see("computed by Pacemaker's scheduler")
        assert changed not in console.screen(), console.screen()
