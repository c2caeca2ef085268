# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A walk through every key of the console, with the screen looked at after each: on the demo and on a real cluster.

import collections
import re

from console import WELL

# A key as the program names it, what is then to be seen, what is not (or None), where the mouse points (a regular
# expression, or None), and whether it is only a letter of something that is typed.
Step = collections.namedtuple("Step", "key seen lost at typed")

# What tmux calls a key, where that is not what the program calls it.
TMUX = {
    "Esc": "Escape",
    "Shift-Tab": "BTab",
    "PgUp": "PPage",
    "PgDn": "NPage",
    "Backspace": "BSpace",
    "Del": "DC",
}
MOUSE = {"Click": 0, "Wheel-Up": 64, "Wheel-Down": 65}  # and its buttons
UNKNOWN = "does nothing here"
APPLICATIONS = r"APPLICATION, NODE"
GRID = r"^ +\d+/\d+ online "  # the corner of the overview's grid
SERVICES = r"SERVICE +STATE|No known services"
HELP = r"^ +. OK +. in progress"  # the first line of the help

# How a terminal without more than ASCII shows what the patterns have of signs.
ASCII = str.maketrans({"↑": r"\^", "↓": "v", "▸": ">", "├": r"\|", "│": r"\|", "─": "-", "·": "-", "…": "~"})


def step(key, seen, lost=None, at=None):
    return Step(key, seen, lost, at, False)


def typed(text, shown, lost=None):
    """A letter each: `shown` gives the pattern for what was typed so far; `lost` is gone after the last."""
    parts = [text[: i + 1] for i in range(len(text))]
    return [
        Step("Space" if part[-1] == " " else part[-1], shown(part), lost if part == text else None, None, True)
        for part in parts
    ]


def filtered(text):
    return rf"^ /{re.escape(text)}( |$)"


def asked(text):
    return rf"^ :{re.escape(text.rstrip())}(  |$)"


def selected(node):
    """The details of the selected node are headed by its name."""
    return rf"^ (. Nodes . {node}  online|(Nodes . )?{node} ─)"


def tables(nodes, page):
    """What rows of a table can be asked for, in the nodes."""
    first, second, *_, last = map(selected, nodes)
    paged = last if page is None else selected(nodes[page])
    replica = r"-bundle-\d +online" if any("-bundle-" in node for node in nodes) else None
    return [
        step("2", r"NODE +PACEMAKER"),
        step("+", replica or r"NODE +PACEMAKER"),
        step("j", second, first),
        step("k", first, second),
        step("G", last, first),
        step("g", first, last),
        step("End", last, first),
        step("Home", first, last),
        step("Down", second, first),
        step("Up", first, second),
        step("PgDn", paged, first),
        step("PgUp", first, paged),
        step("s", r"NODE↑"),
        step("S", r"NODE↓", r"NODE↑"),
        step("S", r"NODE↑", r"NODE↓"),
        step("g", first),
        step("Space", r"1 marked"),
        step("Space", r"2 marked"),
        step("a", r"─ 2 marked: nodes ─"),
        step("Esc", r"2 marked", r"─ 2 marked: nodes ─"),
        step("Esc", r"NODE", r"2 marked"),
        step("F", r"follows newest"),
        step("F", r"NODE", r"follows newest"),
        step("g", first),
        step("Enter", r"^ Problems", r"NODE↑ +PACEMAKER"),
        step("]", r"no page after this one"),
        step("[", r"NODE↑ +PACEMAKER", r"^ Problems"),
        step("]", r"^ Problems", r"NODE↑ +PACEMAKER"),
        step("Esc", r"NODE↑ +PACEMAKER", r"^ Problems"),
        step("-", r"NODE↑ +PACEMAKER", replica),
        step("+", replica or r"NODE↑ +PACEMAKER"),
    ]


def tree(clone, other):
    """What a tree and its filter can be asked for, in the resources."""
    part = clone[:3]
    return [
        step("3", r"RESOURCE( \(config order\))? +STATE"),
        step("-", r"RESOURCE"),
        step("b", r"NODE, RESOURCE"),
        step("b", r"RESOURCE( \(config order\))? +STATE", r"NODE, RESOURCE"),
        step("/", r"Enter applies"),
        *typed(part, filtered, other),
        step("Enter", rf"/{part} · \d+ of", r"Enter applies"),
        step("-", rf"▸ {clone}-(clone|bundle)", r"├"),
        step("+", rf"├ {clone}", rf"▸ {clone}"),
        step("Esc", other, rf"/{part} ·"),
        step("/", r"Enter applies"),
        *typed(f"!{part}", filtered, rf"{clone}-(clone|bundle)"),
        step("Esc", rf"{clone}-(clone|bundle)", r"Enter applies"),
        step("!", r"problems only · \d+ hidden|No problems here"),
        step("!", other, r"problems only ·|No problems here"),
    ]


def applied():
    """The view of databases and storages, which is only where there are some; and back to the one before it."""
    return [
        step("8", APPLICATIONS, r"No changes since|newest first"),
        step("Tab", SERVICES, APPLICATIONS),
        step("Shift-Tab", APPLICATIONS, SERVICES),
        step("7", r"No changes since|newest first", APPLICATIONS),
    ]


def places(applications):
    """The other views, and the ways between them."""
    behind = APPLICATIONS if applications else SERVICES
    return [
        step("4", r"BACKEND +(INSTANCE +)?STATUS"),
        step("+", r"├ \S+ +(\S+ +)?UP"),
        step("-", r"BACKEND +(INSTANCE +)?STATUS", r"├ \S+ +(\S+ +)?UP"),
        step("b", r"PROXY", r"BACKEND +(INSTANCE +)?STATUS"),
        step("PgDn", r"PROXY"),
        step("PgUp", r"PROXY"),
        step("/", r"Enter applies"),
        *typed("backend", filtered),
        step("Enter", r"/backend · \d+ of", r"Enter applies"),
        step("g", r"PROXY"),
        step("a", r"no actions available for backend \S+ \S+/BACKEND( |$)", r" now:"),
        step("w", r"select a node or resource to see what happens if it fails"),
        step("x", r"no next step: select a problem first"),
        step("Esc", r"PROXY", r"/backend"),
        step("5", r"quorum +quorate: \d/\d votes"),
        step("6", r"Failed actions"),
        step("Esc", r"nothing to close: \[ goes back"),
        step("7", r"No changes since|newest first", r"Failed actions"),
        step("[", r"Failed actions"),
        step("]", r"No changes since|newest first", r"Failed actions"),
        step("9", SERVICES, r"No changes since|newest first"),
        step("Tab", HELP, SERVICES),
        step("7", r"No changes since|newest first", HELP),
        # Which events there are depends on the cluster, so test_remote_history.py replays one.
        step("/", r"Enter applies"),
        *typed("zq", filtered),
        step("Enter", r"No changes since|/zq", r"Enter applies"),
        step("<", f"< {UNKNOWN}"),
        step("Esc", r"No changes since|newest first|follow the newest", f"/zq|{UNKNOWN}"),
        step("e", r":export "),
        step("Esc", r"holter", r":export "),
        *(applied() if applications else []),
        step("Tab", behind),
        step("Shift-Tab", r"No changes since|newest first", behind),
        step("Left", r"Failed actions"),
        step("Right", r"No changes since|newest first", r"Failed actions"),
        step("h", r"Failed actions"),
        step("l", r"No changes since|newest first", r"Failed actions"),
        step("0", f"0 {UNKNOWN}"),  # there is one cluster
    ]


def texts():
    """What a text can be asked for, in the help."""
    return [
        step("?", HELP),
        step("PgDn", r"Quits holter|Marks or unmarks the selected row", HELP),
        step("PgUp", HELP),
        step("j", r"^ +Enter +show details", HELP),
        step("k", HELP),
        step("/", r"Enter searches"),
        *typed("theme", filtered),
        step("Enter", r"t +next theme", r"Enter searches"),
        step("n", r"Switches to the next theme"),
        step("n", r"Color roles, set by the theme", r"Switches to the next theme"),
        step("N", r"Switches to the next theme", r"Color roles, set by the theme"),
        step("/", r"Enter searches"),
        step("Enter", r"Switches to the next theme", r"Enter searches"),  # for nothing any more
        step("G", r"search and filter matches", r"Switches to the next theme"),
        step("g", HELP),
        step("?", r"No changes since|newest first", HELP),
    ]


def frame(function):
    """What has nothing to do with where one is."""
    return [
        step("z", r"FROZEN"),
        step("z", r"holter", r"FROZEN"),
        step("r", r"refreshing all sources"),
        step("L", r"Logs around|Recent logs|select a node, resource or failure"),
        step("Esc", r"holter", r"Logs around|Recent logs|select a node, resource or failure"),
        step("y", r"nothing to copy|no clipboard support|copied:"),
        step("Y", r"nothing to copy|no clipboard support|copied:"),
        step("A", r"select a problem|:ack "),
        step("Esc", r"holter", r"select a problem|:ack "),
        step("e", r":export "),
        step("Esc", r"holter", r":export "),
        step("m", r"now selects text|has no mouse"),
        step("m", r"now selects rows|has no mouse"),
        step("t", r"theme \w+|keeping the mono theme"),
        step("6", r"Failed actions"),  # in Events, < replays the selected row
        *[step(key, f"{re.escape(key)} {UNKNOWN}") for key in "<>,.{}"],  # they are of the past
        step("@", r"or 10min \(ago\)"),
        step("Esc", r"holter", r"or 10min \(ago\)"),
        step("X", f"X {UNKNOWN}"),
        step(function, f"{function} {UNKNOWN}"),
    ]


def line():
    """A line that is typed: how it is changed, and what was typed before."""
    return [
        step(":", r"Tab completes"),
        *typed("nodes", asked),
        step("Enter", r"NODE. +PACEMAKER", r"Tab completes"),
        step(":", r"Tab completes"),
        step("Up", asked("nodes")),
        step("Down", asked("")),
        step("Ctrl-P", asked("nodes")),
        step("Ctrl-N", asked("")),
        *typed("nod", asked),
        step("Tab", asked("nodes")),
        step("Backspace", asked("node")),
        step("Ctrl-H", asked("nod")),
        step("Home", asked("nod")),
        step("Del", asked("od")),
        step("Right", asked("od")),
        step("Ctrl-D", asked("o")),
        step("End", asked("o")),
        *typed("v e", lambda part: asked("o" + part)),
        step("Left", asked("ov e")),
        *typed("rs", lambda part: asked(f"ov {part}e")),
        step("Ctrl-B", asked("ov rse")),
        step("Ctrl-F", asked("ov rse")),
        step("Ctrl-K", asked("ov rs")),
        step("Ctrl-W", asked("ov ")),
        step("Ctrl-L", asked("ov ")),
        step("Ctrl-A", asked("ov ")),
        *typed("x", lambda part: asked(part + "ov ")),
        step("Ctrl-E", asked("xov ")),
        step("Ctrl-U", asked("")),
        step("Esc", r"quit", r"Tab completes"),
    ]


def acts(nodes, other):
    """Menus and dialogs are opened and left; one action is done, so that there is one to take back."""
    node = nodes[1]
    back = r'─ undo "unmanage'
    done = r"│ done and verified"
    said = r"Effects \(?computed by Pacemaker's scheduler"
    return [
        step("2", r"NODE. +PACEMAKER"),
        step("g", selected(nodes[0])),
        step("j", selected(node)),
        step("a", rf"─ node {node} ─"),
        step("Down", rf"─ node {node} ─"),
        step("Enter", rf"─ put {node} in maintenance\? ─", rf"─ node {node} ─"),
        step("Esc", selected(node), r"in maintenance\? ─"),
        step("a", rf"─ node {node} ─"),
        step("s", rf"Type the name to confirm: {node}"),
        step("Esc", selected(node), r"Type the name"),
        step("a", rf"─ node {node} ─"),
        step("Esc", selected(node), rf"─ node {node} ─"),
        step("w", rf"─ what if {node} fails", r"is computing the effects"),  # they are what PgDn moves
        step("PgDn", said + "|traffic|Details"),  # what stands there depends on where the demo runs it all
        step("Esc", selected(node), rf"─ what if {node}"),
        step("u", r"nothing to undo"),
        step(":", r"Tab completes"),
        *typed(f"unmanage {other}", asked),
        step("Enter", said, r"Tab completes"),
        step("Esc", selected(node), said),
        step(":", r"Tab completes"),
        step("Up", asked(f"unmanage {other}")),
        step("Enter", said, r"Tab completes"),
        step("Tab", said),
        step("Shift-Tab", said),
        step("Right", said),
        step("Left", said),
        step("Tab", said),
        step("Enter", done),
        step("Enter", rf"({other}.*|{other[:6]}…undle) is unmanaged", done),  # 80 columns shorten a bundle's name
        step("u", back),
        step("Esc", selected(node), back),
        step("u", said),
        step("Tab", back),
        step("Enter", done),
        step("Enter", WELL, done),
        step("u", r"nothing to undo"),
    ]


def mouse(nodes):
    first, second, *_, last = map(selected, nodes[:4])  # the wheel moves three rows
    upper, middle = (rf"(?<=^[ >]. ){node} " for node in nodes[:2])
    return [
        step("Click", r"Failed actions", at=r"6 ?Fail"),
        step("Click", second, at=r"2 ?Nodes"),
        step("Click", first, second, at=upper),
        step("Click", second, first, at=middle),
        step("Click", r"^ Problems", r"NODE↑ +PACEMAKER", at=middle),
        step("Esc", second, r"^ Problems"),
        step("Wheel-Up", first, second, at=middle),
        step("Wheel-Down", last, first, at=middle),
        step("Click", r"NODE↓", r"NODE↑", at=r"NODE↑ "),
        step("Click", r"NODE↑", r"NODE↓", at=r"NODE↓ "),
        step("Click", r"Scroll down for details", at=r"help"),
        step("Wheel-Down", r"next theme", HELP, at=r"next theme"),
        step("Wheel-Up", HELP, at=r"next theme"),
        step("Esc", last, HELP),
    ]


def overview(nodes):
    """The grid, whose header has the nodes. If a busy host delayed a poll earlier in the walk, the
    summary of that incident is above the grid and has the selection; G and j get past it."""
    return [
        step("1", GRID),
        step("+", GRID),
        step("G", GRID),
        step("j", GRID),
        step("g", rf">{nodes[0]}\b"),
        step("Right", rf">{nodes[1]}\b"),
        step("Enter", rf"Nodes . {nodes[1]}|^ . {nodes[1]}  ", GRID),
        step("Esc", GRID),
        step("j", GRID, rf">{nodes[1]}\b"),  # from the header into the first row
    ]


def walk(nodes, clone, other, pointer=True, function="F2", applications=True, page=None):
    """The steps on a cluster where nothing is wrong, one after the other. `nodes`: all their names, sorted; `clone`: a
    primitive whose clone or bundle is called after it, and whose first letters no other resource has; `other`: a resource beside
    it; `pointer`: whether the terminal has a mouse; `function`: a key that tmux and the terminal send alike;
    `applications`: whether there is a database or a storage that holter knows; `page`: how many nodes PgDn
    moves down, unless it reaches the last."""
    return [
        *tables(nodes, page),
        *tree(clone, other),
        *places(applications),
        *texts(),
        *frame(function),
        *line(),
        *acts(nodes, other),
        *(mouse(nodes) if pointer else []),
        *overview(nodes),
    ]


def press(console, step):
    if step.at is not None:
        console.mouse(MOUSE[step.key], step.at)
    elif step.key.startswith("Ctrl-"):
        console.keys("C-" + step.key[-1].lower())
    else:
        console.keys(TMUX.get(step.key, step.key))


def take(console, steps, ascii_only=False, seconds=30):
    """Walks, and leaves the program by its key, which must end well."""
    for number, each in enumerate(steps, 1):
        seen, lost = (
            pattern if pattern is None or not ascii_only else pattern.translate(ASCII) for pattern in (each.seen, each.lost)
        )
        if lost is None and UNKNOWN not in seen:
            lost = UNKNOWN
        try:
            press(console, each)
            console.see(seen, seconds, lost)
        except AssertionError as error:
            raise AssertionError(f"step {number}, {each.key}: {error}") from None
    console.keys("q")
    status = console.ended()
    assert status == 0, f"the console ended with {status}"


def pressed(steps):
    """The keys of a walk that stand for themselves, with that which ends it."""
    return {each.key for each in steps if not each.typed} | {"q"}


def pressed_in(steps, view):
    """Those that are pressed after a view's digit, before the next one."""
    keys = set()
    here = False
    for each in steps:
        if each.key.isdigit() and not each.typed:
            here = each.key == view
        elif here and not each.typed:
            keys.add(each.key)
    return keys
