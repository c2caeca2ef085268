# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a record of holter-corosync-watch, or what corosync-quorumtool -s and corosync-cfgtool -s of version 3 print,
must come to in the JSON snapshot, by the schema's words. It shares nothing with the program."""
import re

from .pacemaker import NO_CONFIGURATION, is_address, natural

OPTION = 'pacemaker = "off" corosync = "file:{}"'
SECTION = "corosync"

MEMBER = re.compile(r"^ *(0x[0-9a-f]+|\d+) +(\d+) {1,13}(?:([A-Z]+(?:,[A-Z]+)*) )?(?! )(\S.*?)( \(local\))?$")


def known(text):
    """A number that may not be known."""
    return None if text == "-1" else int(text)


class Facts:
    """The quorum's keys and the nodes: id to (member, votes, name, qdevice, addresses, links)."""

    def __init__(self):
        self.quorum = dict.fromkeys(("cluster_name", "provider", "transport", "quorate", "ring_id", "local_nodeid",
                                     "expected_votes", "highest_expected", "total_votes", "quorum"))
        self.quorum |= {"flags": [], "qdevice": None}
        self.nodes = {}

    def node(self, number):
        return self.nodes.setdefault(number, {"member": None, "votes": None, "name": None, "qdevice": None,
                                              "addresses": [], "links": []})


def read_record(text):
    facts = Facts()
    for line in text.splitlines():
        key, _, rest = line.partition(" ")
        words = rest.split(" ")
        if key in ("cluster", "provider", "transport", "ring-id"):
            facts.quorum[{"cluster": "cluster_name", "ring-id": "ring_id"}.get(key, key)] = rest
        elif key == "local":
            facts.quorum["local_nodeid"] = int(rest)
        elif key == "quorate":
            facts.quorum["quorate"] = rest == "1"
        elif key == "votes":
            facts.quorum |= dict(zip(("expected_votes", "highest_expected", "total_votes", "quorum"), map(known, words)))
        elif key == "flag":
            facts.quorum["flags"].append(rest)
        elif key == "qdevice":
            facts.quorum["qdevice"] = {"model": words[0], "votes": int(words[1]), "expected_votes": int(words[2]),
                                       **dict(zip(("alive", "casts_vote", "master_wins"), (w == "1" for w in words[3:])))}
        elif key == "node":
            number, member, votes, _, name = rest.split(" ", 4)
            facts.node(int(number)).update(member=member == "1", votes=known(votes), name=name or None)
        elif key == "address":
            facts.node(int(words[0]))["addresses"].append(words[1])
        elif key == "node-qdevice":
            facts.node(int(words[0]))["qdevice"] = words[1]
        elif key == "link":
            peer, link, enabled, connected, latency, downs = words[:6]
            up = connected == "1"
            facts.node(int(peer))["links"].append({
                "id": int(link), "peer_nodeid": int(peer), "address": words[6] if len(words) > 6 else None,
                "enabled": enabled == "1", "connected": up, "status": None, "latency_us": known(latency),
                "down_count": known(downs)})
    return facts


def read_quorumtool(facts, text):
    values = dict(re.findall(r"^([A-Z][A-Za-z ]*): +(\S.*?) *$", text, re.M))
    facts.quorum |= {
        "provider": values.get("Quorum provider"), "ring_id": values.get("Ring ID"),
        "quorate": {"Yes": True, "No": False}.get(values.get("Quorate")), "flags": values.get("Flags", "").split(),
        **{key: int(values[name].split()[0]) if name in values else None
           for key, name in (("expected_votes", "Expected votes"), ("highest_expected", "Highest expected"),
                             ("total_votes", "Total votes"), ("quorum", "Quorum"))},
    }
    cells = []
    for line in text.partition("Membership information")[2].splitlines():
        match = MEMBER.match(line)
        if match and int(match[1], 0) == 0:
            votes = int(match[2])
            expected = re.search(r"\(votes (\d+)\)", line)
            facts.quorum["qdevice"] = {"model": None, "votes": votes,
                                       "expected_votes": int(expected[1]) if expected else votes}
        elif match:
            number = int(match[1], 0)
            facts.node(number).update(member=True, votes=int(match[2]), name=match[4], qdevice=match[3])
            cells.append((match[5] is not None, match[3] or ""))
            if match[5]:
                facts.quorum["local_nodeid"] = number
    return next((words.split(",") for local, words in cells if local), [])


def read_cfgtool(facts, text):
    head = re.search(r"^Local node ID (\d+), transport (\S+)$", text, re.M)
    if not head:
        return
    facts.quorum |= {"local_nodeid": int(head[1]), "transport": head[2]}
    link = None
    for line in text[head.end():].splitlines():
        if match := re.match(r"LINK ID (\d+)", line):
            link = int(match[1])
        elif match := re.match(r"\s+addr\s*= (\S+)", line):
            if head[2] == "knet":  # another transport may print a peer's here
                facts.node(int(head[1]))["addresses"].append(match[1])
        elif match := re.match(r"\s+nodeid:\s+(\d+):\s+(\S.*?)\s*$", line):
            node = facts.node(int(match[1]))
            if match[2] != "localhost":
                node["links"].append({"id": link, "peer_nodeid": int(match[1]), "address": None, "enabled": True,
                                      "connected": match[2] == "connected", "status": match[2], "latency_us": None,
                                      "down_count": None})


def read_tools(text):
    facts = Facts()
    quorumtool, mark, cfgtool = text.partition("Local node ID")
    cells = read_quorumtool(facts, quorumtool)
    read_cfgtool(facts, mark + cfgtool)
    if facts.quorum["qdevice"]:
        facts.quorum["qdevice"] |= {"alive": "A" in cells if cells else None, "casts_vote": "V" in cells if cells else None,
                                    "master_wins": "MW" in cells if cells else None}
    # Who has no vote told is no member, where members are told at all.
    if any(node["member"] for node in facts.nodes.values()):
        for node in facts.nodes.values():
            node["member"] = bool(node["member"])
    return facts


def node(number, said, names):
    links = [{**link, "peer": names[link["peer_nodeid"]]} for link in said["links"]]
    addresses = list(said["addresses"])
    if is_address(names[number]) and names[number] not in addresses:
        addresses.append(names[number])
    return {
        "name": names[number], "id": None, "type": "unknown", "container": None,
        **dict.fromkeys(("online", "standby", "standby_onfail", "maintenance", "pending", "unclean", "shutdown",
                         "expected_up", "dc", "health", "feature_set", "resources_running", "haproxy")),
        "attributes": {}, "addresses": addresses,
        "corosync": {"nodeid": number, "member": said["member"], "votes": said["votes"], "qdevice": said["qdevice"],
                     "links": links},
    }


def unjudged(path):
    """The rules that have nothing to judge by: those on links, where quorumtool's words stand alone."""
    with open(path, encoding="utf-8") as file:
        told = re.search(r"^(link|Local node ID) ", file.read(), re.M)
    return set() if told else {"link-all-down", "link-down"}


def expected(path):
    """The facts of the cluster, or None where nothing of corosync is in it."""
    with open(path, encoding="utf-8") as file:
        text = file.read()
    if text.startswith("holter-corosync"):
        facts = None if re.search(r"^error ", text, re.M) else read_record(text)
    else:
        facts = read_tools(text)
        if not facts.nodes:
            facts = None
    if facts is None:
        return None
    names = {number: said["name"] or (said["addresses"] or [str(number)])[0] for number, said in facts.nodes.items()}
    members = [names[number] for number, said in facts.nodes.items() if said["member"]]
    nothing = {key: [] for key in ("resources", "failures", "fencing", "bans", "tickets", "proxies", "services", "vips",
                                   "instances", "haproxy_processes", "malformed_rows")}
    return {
        **nothing, "nodes": [node(number, said, names) for number, said in facts.nodes.items()],
        "quorum": {**facts.quorum, "members": members}, "unjoined": {"servers": 0, "services": 0, "vips": 0, "instances": 0},
        "configuration": {**NO_CONFIGURATION, "error": None}, "summary": None, "counts": None, "not_checked": ["pacemaker"],
    }


def settle(wanted, facts):
    """Of Pacemaker and HAProxy nothing is known. The order of names is the snapshot's own."""
    for key in ("summary", "counts"):
        stack = [facts[key]]
        while stack:
            for name, value in stack.pop().items():
                if isinstance(value, dict):
                    stack.append(value)
                elif value is not None:
                    yield f".{key}.{name} is {value!r} without a source of it"
        wanted[key] = facts[key]
    for cluster in (wanted, facts):
        cluster["nodes"].sort(key=lambda n: natural(n["name"]))
        cluster["quorum"]["members"].sort()
        for each in cluster["nodes"]:
            each["corosync"]["links"].sort(key=lambda link: link["id"])
