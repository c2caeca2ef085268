# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A slow recovery for the random operator to act beside. One transition starts a slow resource and,
# apart from it, a group. If that transition is aborted, the group's second member waits for the slow one.

import shlex

PREFIX = "recovery-"
SLOW, FIRST, SECOND = (f"{PREFIX}{name}" for name in ("slow", "first", "second"))
START_S = {SLOW: 20, FIRST: 10, SECOND: 0}
# A busy host would otherwise run one operation at a time.
UNTHROTTLE = "crm_attribute --name=load-threshold --update=100000% && crm_attribute --name=node-action-limit --update=20"
REMOVE = (f"cibadmin --delete-all --force --xpath \"//*[starts-with(@id,'{PREFIX}')][parent::resources or parent::constraints]\" && "
          "crm_resource --wait")


def primitive(name: str) -> str:
    delays = {"startdelay": START_S[name], "stopdelay": 0, "mondelay": 0}
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in delays.items())
    return (f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Delay"><instance_attributes id="{name}-p">{pairs}</instance_attributes>'
            f'<operations><op id="{name}-start" name="start" interval="0" timeout="90s"/></operations></primitive>')


def begin(node: str) -> str:
    """The command that begins it on this node."""
    group = f"{PREFIX}group"
    rules = "".join(f'<rsc_location id="{name}-here" rsc="{name}" node="{node}" score="INFINITY"/>' for name in (SLOW, group))
    resources = f'{primitive(SLOW)}<group id="{group}">{primitive(FIRST)}{primitive(SECOND)}</group>'
    xml = f"<configuration><resources>{resources}</resources><constraints>{rules}</constraints></configuration>"
    return f"cibadmin --modify --allow-create --scope=configuration --xml-text {shlex.quote(xml)}"
