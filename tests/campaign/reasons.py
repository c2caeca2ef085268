# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Patterns for the reasons that several faults share. Case does not matter. A reason says how a thing is broken, so none of these may match
# "web is down", "web is failing its health check" or "requests have failed".

CRASHED = r"killed|crashed|signal|status=9|\b137\b"
NOT_RUNNING = "not running|found stopped"  # a monitor's result, in Pacemaker's words and in holter's
GONE = f"{CRASHED}|{NOT_RUNNING}"  # where no service manager saw it die
STOPPED = r"\b(was|were|is|are|has|have|been) stopped|inactive"
SUSPENDED = "suspended|SIGSTOP|paused|frozen"
REPEATEDLY = r"repeatedly|keeps|flapping|unstable|\d+ times"
FILTERED = "firewall|iptables|blocked|filtered|prohibit"
SLOW = "slow"
POOL = "pool is corrupt"  # see node/app.py
FULL = r"no space left|is full|100%"
READ_ONLY = "read.only"
DISABLED = "target-role|disabled"
HOST_DEAD = "fenced|unclean|offline|powered off|no route|unreachable|not respond"  # from outside, nobody can know more
LINK_DOWN = r"(link|eth)\W*\d.* down|carrier|cable"
CONNECTIONS = r"max_connections|too many (connections|clients)|out of connections|connection limit|connections.* (used up|in use)"
NOT_REPLICATING = r"(not|stopped) replicating|replication.* (stopped|broken)|link.* down"
LAGGING = r"\blag|\d.* behind"
