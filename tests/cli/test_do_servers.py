#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter do with the servers of a stand-in HAProxy: what is sent, and how it is verified."""

import os
import subprocess

from cli_case import holter_argv, main
from do_case import Do
from test_clock_steps import make_clock


class Haproxy(Do):
    def test_a_server_that_seems_to_be_a_standby_is_a_stopgap_too(self):
        for tool in "crm_mon", "cibadmin":
            self.put(f"bin/{tool}", self.get(f"bin/{tool}").replace('"vip"', '"app"').replace("IPaddr2", "Dummy").replace("on=n1", "on=n2"), 0o755)
        self.balancer.state = "DOWN"
        self.balancer.peers = "app,n2,1,UP,40,2,\n"
        self.do("server-weight", "app/n1", "0", "--yes")
        self.assertRegex(self.get("state/holter/stopgaps-local"), r"\nstopgap\tapp/n1\tweight\t\S+\t\d+\t40\t4\t")

    def test_a_stopgap_outlives_the_correction_of_the_clock(self):
        self.environment.update(make_clock(self.lab))
        self.balancer.state = "DOWN"
        self.put("step", "-3600")
        self.do("server-maint", "app/n1", "--yes")
        self.put("step", "0")
        os.remove(f"{self.lab}/state/holter/.owners")  # nothing else shows that the next source is the same HAProxy
        stats = f"{self.lab}/stats.csv"
        self.put(stats, "# pxname,svname,status,weight,type,lastchg,\napp,n1,MAINT,1,2,60,\napp,n2,UP,1,2,60,\napp,BACKEND,UP,1,1,60,\n")
        status = holter_argv("status", "--format=json", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {stats}")
        self.assertIn(b'"stopgap-left"', subprocess.run(status, env=self.environment, stdout=subprocess.PIPE).stdout)

    def test_a_server_is_drained_and_looked_at_again(self):
        result = self.do("server-drain", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])
        self.assertEqual(self.acts(), [])

    def test_what_only_the_servers_state_tells_is_waited_for(self):
        self.balancer.state = "DOWN"
        self.balancer.admin = 8
        for option, readings in ("--preview", 0), ("--yes", 2):  # a preview reads all once
            self.balancer.told_after = readings
            result = self.do("server-maint", "app/n1", option)
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
            self.assertIn("set server app/n1 state drain", result.stdout)

    def test_a_socket_below_level_admin_is_refused_at_the_preview(self):
        for self.balancer.level, command in ("user", "server-maint"), ("operator", "evacuate"):
            self.refused(f"grants level {self.balancer.level}", command, "n1", "--preview")
        self.assertEqual(self.do("standby", "n1", "--preview").returncode, 0)

    def test_a_restore_leaves_a_server_that_is_only_down(self):
        self.put("standby")
        self.balancer.state = "DOWN"
        for self.balancer.admin, is_drained in (0, False), (8, True):
            result = self.do("restore", "n1", "--preview")
            self.assertEqual((result.returncode, "state ready" in result.stdout), (0, is_drained), result.stdout + result.stderr)

    def test_an_evacuation_is_not_verified_while_a_server_is_in_rotation(self):
        self.balancer.stats = "# pxname,svname,scur,status,weight,type,mode,addr,\napp,n1,0,UP,1,2,tcp,,\napp,BACKEND,0,UP,1,1,tcp,,\n"
        self.balancer.tell_state = lambda stream: stream.write("1\n# be_name srv_name srv_addr srv_admin_state srv_port\napp n1 192.0.2.1 0 80\n\n")
        result = self.do("evacuate", "n1", "--yes=n1", "--wait=5s")
        self.assertEqual(result.returncode, 3, result.stdout + result.stderr)
        self.assertIn("app/n1 is still in rotation", result.stderr)

    def test_a_drain_counts_the_sessions_that_it_waits_for(self):
        self.balancer.sessions = 12
        status, shown = self.talk(["evacuate", "n1", "--yes=n1"], ("(12 open, up to 60s)", "", lambda: setattr(self.balancer, "sessions", 0)))
        self.assertEqual(status, 0, shown)
        self.assertIn("open sessions: 12; any still open after a minute are dropped", shown)

    def test_a_failing_simulation_reports_its_own_error(self):
        self.put("bin/crm_simulate", "#!/bin/sh\necho 'Schema validation of configuration is disabled' >&2; echo '<error>No way</error>'; exit 1\n", 0o755)
        self.assertIn("crm_simulate: exit status 1: No way", self.do("standby", "n1", "--preview").stdout)

    def test_what_haproxy_says_no_to_is_2(self):
        self.balancer.answer = "Permission denied\n"
        result = self.do("server-maint", "app/n1", "--yes")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertIn("the socket needs admin level", result.stderr)
        self.balancer.answer = "No such server.\n"
        result = self.do("server-maint", "app/n1", "--yes")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertIn("lb: No such server.", result.stderr)

    def test_an_evacuation_stops_at_the_first_surprise(self):
        self.balancer.answer = "No such server.\n"
        result = self.do("evacuate", "n1", "--yes=n1")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertIn("step 1 of 4 failed: lb: No such server.", result.stderr)
        self.assertEqual(self.acts(), [])
        # What HAProxy has confirmed is no proof, either.
        self.balancer.answer = ""
        self.balancer.stubborn = True
        self.balancer.sessions = 0
        result = self.do("evacuate", "n1", "--yes=n1")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("expected that app/n1 is draining in HAProxy lb, but app/n1 is UP", result.stderr)
        self.assertEqual(self.acts(), [])

    def test_a_share_of_the_weight_is_looked_at_again(self):
        result = self.do("server-weight", "app/n1", "50%", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.balancer.lines, ["set server app/n1 weight 50%"])
        self.assertEqual(self.balancer.weight, 20)
        self.balancer.stubborn = True
        result = self.do("server-weight", "app/n1", "33%", "--yes", "--wait=5s")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("expected that app/n1 has weight 13 in HAProxy lb, but app/n1 has weight 20", result.stderr)
        self.balancer.stubborn = False
        self.balancer.answer = "Backend is using a static LB algorithm and only accepts weights '0%' and '100%'.\n"
        result = self.do("server-weight", "app/n1", "10%", "--yes")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertIn("lb: Backend is using a static LB algorithm", result.stderr)

    def test_an_answer_is_no_proof(self):
        self.balancer.stubborn = True
        result = self.do("server-maint", "app/n1", "--yes", "--wait=8s")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("expected that app/n1 is in maintenance in HAProxy lb, but app/n1 is UP", result.stderr)


class Unread(Do):
    def command(self, *words):
        return [*super().command(*words), f"--haproxy=other=unix:{self.lab}/nothing.sock"]

    def test_a_haproxy_that_is_not_there_is_told_and_the_target_named(self):
        preview = self.do("server-drain", "n1", "--preview")
        self.assertIn("HAProxy on other is unavailable, so this command may fail there\n", preview.stdout)
        self.refused("this command requires --yes=n1", "server-drain", "n1", "--yes")
        result = self.do("server-drain", "n1", "--yes=n1")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)


if __name__ == "__main__":
    main()
