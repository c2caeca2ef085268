# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A replica whose agent sets its promotion score after the transition that the preview has simulated."""

from acts import Actor, restored
from cases import Tests

TESTS = test = Tests()
CLONE = """<clone id="scorer-clone"><meta_attributes id="scorer-meta"><nvpair id="scorer-promotable" name="promotable" value="true"/></meta_attributes>
<primitive id="scorer" class="ocf" provider="holter" type="scorer">
<instance_attributes id="scorer-p"><nvpair id="scorer-dampen" name="dampen" value="3s"/></instance_attributes></primitive></clone>"""
BAN = "crm_resource --ban --resource=scorer-clone --node=node3"


def primaries(lab):
    return [node for node, role in lab.running("scorer") if role in ("Promoted", "Master")]


@test
def a_switchover_after_a_replicas_start_is_foreseen_and_reported(lab):
    actor = Actor(lab)
    with restored(lab, "crm_resource --clear --resource=scorer-clone", "cibadmin --delete --xpath \"//clone[@id='scorer-clone']\""):
        lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text", CLONE)
        for wish, status in (6, 0), (100, 3):
            lab.wait("stable")
            lab.out("node1", *BAN.split())
            lab.wait("stable")
            before = primaries(lab)
            lab.out("node3", "sh", "-c", f"echo {wish} >/run/scorer-wish")
            done = lab.run("node1", *actor.words("clear", "scorer-clone", "--yes=scorer-clone"), timeout=180)
            shown = done.stdout + done.stderr
            assert (done.returncode, primaries(lab)) == (status, ["node3"] if status else before), shown
            assert f"may cause a switchover from {before[0]} to node3" in shown, shown
            assert (f"expected that scorer-clone is promoted on {before[0]}" if status else "done and verified") in shown, shown
        lab.out("node3", "rm", "/run/scorer-wish")
