#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The script for nodes without holter's package. The campaign runs it on real ones, with --node-package=no."""

import runpy
import time
from unittest import mock

from cli_case import SOURCE, Case, main

SCRIPT = runpy.run_path(f"{SOURCE}/src/collectors/node_script.py")


class NodeScript(Case):
    def test_a_container_log_is_limited_to_the_failed_operation(self):
        log = self.write("log", "1970-01-01T00:00:09.9+00:00 stderr F early\n1970-01-01T05:30:10.1+05:30 stderr F east\n"
                                "1969-12-31T20:30:20-03:30 stdout F west\n1970-01-01T00:00:21.0+00:00 stderr F late\n")
        self.assertEqual(list(SCRIPT["describe"]("resource:lb@15", {"from": "10", "until": "20", "log": log}, {})),
                         ["service resource:lb@15", "logged east", "logged west"])

    def test_an_agent_error_is_of_this_operation_and_names_who_has_the_port(self):
        error = "ERROR: (98)Address already in use: AH00072: make_sock: could not bind to address [::]:80"
        entries = (90009, "site", "ERROR: early"), (90010, "site", error), (90010, "site2", "ERROR: other"), (90011, "site", "INFO: waiting")
        log = "".join(f"{time.strftime('%b %d %T', time.localtime(at))}  apache({name})[7]:    {text}\n" for at, name, text in entries)
        with mock.patch.dict(SCRIPT["describe"].__globals__, read=lambda path, limit: log, owner_of=lambda pid: {"unit": f"{pid}.service"}):
            self.assertEqual(list(SCRIPT["describe_failure"]({"from": "90010", "until": "90020", "resource": "site"}, {"*:8080": "a", "*:80": "b"})),
                             [f"logged {error}", "taken b.service"])

    def test_a_listener_on_another_address_has_not_taken_the_port(self):
        error = "(98)Address already in use: AH00072: make_sock: could not bind to address 192.0.2.1:80"
        with mock.patch.dict(SCRIPT["describe"].__globals__, log=lambda *_: [error], owner_of=lambda pid: {"unit": pid}):
            lines = list(SCRIPT["describe_failure"]({"from": "1", "until": "2"}, {"192.0.2.100:80": "haproxy", "192.0.2.1:80": "nginx"}))
        self.assertEqual(lines[1:], ["taken nginx"])

    def test_a_program_is_absent_since_that_was_first_seen(self):
        self.assertEqual(SCRIPT["absences"]({"Gone": "no-such-program", "Python": "pypy|python"}, {"Gone": 5, "Python": 6}), {"Gone": 5})

    def test_a_process_that_validates_a_file_is_no_daemon(self):
        files = {"/proc/7/cmdline": "haproxy\0-f\0/draft\0-c\0", "/proc/8/cmdline": "haproxy\0-C\0/etc\0-f\0lb-c.cfg\0"}
        with mock.patch.dict(SCRIPT["daemons"].__globals__, read=files.get, run=lambda *_: "7\n8\n"):
            self.assertEqual(SCRIPT["daemons"]("haproxy", "-c"), ["8"])

    def test_a_port_is_closed_only_if_the_listeners_are_known(self):
        for listeners, closed in ({}, False), ({"*:22": ""}, True), ({"*:80": ""}, False):
            self.assertEqual("closed yes" in SCRIPT["describe"]("192.0.2.1:80", {"down": "yes"}, listeners), closed, listeners)

    def test_passwords_in_haproxy_cfg_stay_on_the_node(self):
        lines = ("listen redis", r"tcp-check send AUTH\ hush", "stats auth admin:hush", "option httpchk GET /up?token=hush",
                 "http-check send hdr Authorization hush", "tcp-check expect string role:master")
        self.assertEqual([match.group() for match in map(SCRIPT["CONF_LINE"].match, lines) if match],
                         ["listen redis", "option httpchk GET /up", "http-check send", "tcp-check expect string role:master"])

    def test_each_route_to_a_backend_is_kept_without_its_condition(self):
        lines = ("use_backend api if { hdr(key) hush }", "use_backend %[path,map(/etc/paths)]", "filter spoe config hush", "http-request lua.route hush")
        self.assertEqual([match.group() for match in map(SCRIPT["CONF_LINE"].match, lines) if match],
                         ["use_backend api if", "use_backend %[path,map(/etc/paths)]", "filter spoe", "http-request lua."])

    def test_a_rootless_container_is_not_taken_for_the_one_of_root(self):
        for uid, container in (0, "web"), (1000, None):
            files = {"/proc/7/status": f"Name:\tconmon\nUid:\t{uid}\n", "/proc/7/cmdline": "conmon\0-n\0web\0"}
            with mock.patch.dict(SCRIPT["owner_of"].__globals__, read=lambda path: files.get(path, "")):
                self.assertEqual(SCRIPT["owner_of"]("7").get("container"), container)


if __name__ == "__main__":
    main()
