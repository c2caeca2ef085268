# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The routes by which holter watches node1 during a failover.

from routes import DEADLINE_S, Route, RoutedHolter

# All but the last are logins. "roles" has only HOLTER_READ.
ROUTES = ("sent", "package", "roles", "local")


def install(program, scene, lab, sudoers):
    """Runs while the nodes are off, and returns the holter."""
    with open(sudoers) as file:
        rules = file.read()
    for node in lab.nodes:
        lab.write(node, "/srv/logins/roles", f"{rules}\nroles ALL = (root) NOPASSWD: HOLTER_READ\n")
    return RoutedHolter(program, scene, lab, ["roles"])


class Watcher(Route):
    def __init__(self, name, holter):
        login, node = ("root", "node1") if name == "local" else (name, None)
        super().__init__(name, holter, login, node, ("node1", "node2"), ("--database-login=yes", f"--timeout={DEADLINE_S}s"))

    def investigate(self):
        """Runs an operator's first commands, which survey the node again."""
        self.json("snapshot")
        self.prove()
