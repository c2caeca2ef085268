#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The script for nodes without holter's package. The campaign runs it on real ones, with --node-package=no."""

import runpy

from cli_case import SOURCE, Case, main

SCRIPT = runpy.run_path(f"{SOURCE}/src/collectors/node_script.py")


class NodeScript(Case):
    def test_a_container_log_is_limited_to_the_failed_operation(self):
        log = self.write("log", "1970-01-01T00:00:09.9+00:00 stderr F early\n1970-01-01T05:30:10.1+05:30 stderr F east\n"
                                "1969-12-31T20:30:20-03:30 stdout F west\n1970-01-01T00:00:21.0+00:00 stderr F late\n")
        self.assertEqual(list(SCRIPT["describe"]("resource:lb@15", {"from": "10", "until": "20", "log": log}, {})),
                         ["service resource:lb@15", "logged east", "logged west"])

    def test_a_port_is_closed_only_if_the_listeners_are_known(self):
        for listeners, closed in ({}, False), ({"*:22": ""}, True), ({"*:80": ""}, False):
            self.assertEqual("closed yes" in SCRIPT["describe"]("192.0.2.1:80", {"down": "yes"}, listeners), closed, listeners)

    def test_passwords_in_haproxy_cfg_stay_on_the_node(self):
        lines = ("listen redis", r"tcp-check send AUTH\ hush", "stats auth admin:hush", "option httpchk GET /up?token=hush",
                 "http-check send hdr Authorization hush", "tcp-check expect string role:master")
        self.assertEqual([match.group() for match in map(SCRIPT["CONF_LINE"].match, lines) if match],
                         ["listen redis", "option httpchk GET /up", "http-check send", "tcp-check expect string role:master"])


if __name__ == "__main__":
    main()
