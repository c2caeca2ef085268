#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""After an action, holter waits for a service that Pacemaker is still starting, but not for one that an operator keeps down."""

import os
import re
import subprocess

import overlap
from cli_case import DEADLINE, holter_argv, run
from do_case import MOVE, TOOL, Do

# The start takes 4 to 5 seconds: longer than holter waits for a service that is simply down.
SLOW_START = """role=Stopped app=Stopped
[ ! -s "$LAB/started" ] || { role=Started app=Started; [ "$(date +%s)" -gt $(($(cat "$LAB/started") + 4)) ] || app=Starting; }
echo $app >>"$LAB/roles"
"""
APP = """<resource id="app" resource_agent="systemd:app" role="$app" active="true" managed="true" failed="false" nodes_running_on="1">
<node name="$on" id="1"/></resource>"""
APP_PRIMITIVE = '<primitive id="app" class="systemd" type="app"/>'
ADDRESS = """provider="heartbeat" type="IPaddr2"><instance_attributes id="a"><nvpair id="b" name="ip" value="192.0.2.5"/></instance_attributes>
<meta_attributes id="c"><nvpair id="d" name="target-role" value="Stopped"/></meta_attributes></primitive>"""
HAPROXY = APP.replace("$app", "Started").replace("app", "haproxy")
WITH_HAPROXY = """<primitive id="haproxy" class="systemd" type="haproxy"/></resources>
<constraints><rsc_colocation id="e" rsc="vip" with-rsc="haproxy" score="INFINITY"/></constraints>"""


def grouped(tool, member):
    return tool.replace("<resources>", '<resources><group id="shop">').replace("</resources>", f"{member}</group></resources>")


class ServiceProof(Do):
    def test_a_slow_start_is_no_failure(self):
        self.put("bin/crm_mon", grouped(self.get("bin/crm_mon"), APP).replace("cat <<END", SLOW_START + "cat <<END"), 0o755)
        cibadmin = grouped(self.get("bin/cibadmin"), APP_PRIMITIVE)
        self.put("bin/cibadmin", cibadmin.replace('type="IPaddr2"/>', ADDRESS), 0o755)
        self.put("bin/crm_resource", TOOL + '[ -n "$CIB_file" ] || date +%s | put started\n', 0o755)
        self.put("bin/crm_simulate", "#!/bin/sh\nexit 1\n", 0o755)
        done = subprocess.run(holter_argv("do", "start", "vip", "--yes=vip", "--pacemaker=local", "--corosync=off", "--haproxy=off"),
                              capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("Starting\nStarted\n", self.get("roles"))

    def ready_without_vip(self, target_role):
        stopped = f'role="Stopped" target_role="{target_role}" active="false"'
        status = self.get("bin/crm_mon").replace('role="$role" active="true"', stopped)
        self.put("bin/crm_mon", re.sub('nodes_running_on="1"><node [^>]*>', 'nodes_running_on="0">', status), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace('type="IPaddr2"/>', ADDRESS.replace("Stopped", target_role)), 0o755)
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", f"{HAPROXY}</resources>"), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace("</resources><constraints/>", WITH_HAPROXY), 0o755)
        self.balancer.state = "MAINT"
        return run("do", "server-ready", "app/n1", "--yes", "--pacemaker=local", "--corosync=off", f"--haproxy=n1=unix:{self.lab}/haproxy.sock",
                   env=self.environment)

    def test_a_server_is_ready_before_its_vip(self):
        done = self.ready_without_vip("Stopped")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("app stays down while vip is disabled", done.stdout)

    def test_a_vip_that_should_run_fails_the_verification(self):
        done = self.ready_without_vip("Started")
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)

    def ready_beside_drain(self, status, configuration, server):
        """Makes a drained server ready that fails its checks, while the healthy app/n1 stays drained."""
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", status.replace("$app", "Started") + "</resources>"), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace("</resources>", configuration + "</resources>"), 0o755)
        self.balancer.stats = f"# pxname,svname,status,weight,type,\napp,n1,DRAIN,1,2,\napp,{server},DOWN,1,2,\napp,BACKEND,DOWN,0,1,\n"
        self.balancer.tell_state = lambda stream: stream.write(
            f"1\n# be_name srv_name srv_admin_state\napp n1 8\napp {server} {0 if self.balancer.lines else 8}\n\n")
        return self.do("server-ready", f"app/{server}", "--yes", "--wait=5s")

    def assert_still_down(self, done):
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertIn("app is still down", done.stderr)

    def test_a_spare_server_need_not_serve_while_the_only_one_is_drained(self):
        done = self.ready_beside_drain(APP, APP_PRIMITIVE, "n2")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("app stays down while app/n1 is out of rotation", done.stdout)

    def test_a_server_of_a_clone_must_serve_beside_a_drained_one(self):
        instances = "".join(APP.replace("$on", node) for node in ("n1", "n2"))
        self.assert_still_down(self.ready_beside_drain(f'<clone id="app-clone">{instances}</clone>', f'<clone id="app-clone">{APP_PRIMITIVE}</clone>', "n2"))

    def test_a_server_of_a_resource_that_runs_twice_must_serve(self):
        twice = APP.replace('running_on="1">', 'running_on="2"><node name="n2" id="2"/>')
        self.assert_still_down(self.ready_beside_drain(twice, APP_PRIMITIVE, "n2"))

    def test_a_server_outside_of_the_cluster_must_serve_beside_a_drained_one(self):
        self.assert_still_down(self.ready_beside_drain(APP, APP_PRIMITIVE, "far"))

    def restore_n1(self, states):
        self.put("standby")
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || rm "$LAB/standby"\n', 0o755)
        rows = "".join(f"app,{name},{state},1,2,\n" for name, state in states.items())
        self.balancer.stats = f"# pxname,svname,status,weight,type,\n{rows}app,BACKEND,DOWN,0,1,\n"
        return self.do("restore", "n1", "--yes", "--wait=5s")

    def test_a_restore_verifies_the_service_of_a_server_that_is_only_down(self):
        self.assert_still_down(self.restore_n1({"n1": "DOWN"}))
        self.assertEqual(self.balancer.lines, [])

    def test_several_restored_servers_must_serve_beside_a_drained_one(self):
        self.assert_still_down(self.restore_n1({"n1.blue": "DOWN", "n1.green": "DOWN", "n2": "DRAIN"}))

    def test_a_drain_is_undone_after_haproxy_has_left(self):
        status = self.get("bin/crm_mon").replace("</resources>", f"{HAPROXY}</resources>")
        self.put("bin/crm_mon", status.replace('"n2"', f'"{os.uname().nodename}"'), 0o755)
        self.assertEqual(self.do("server-drain", "app/n1", "--yes=n1").returncode, 0)
        undo = "undo", "--yes", "--pacemaker=local", "--corosync=off", "--haproxy=off"
        done = run(*undo, env=self.environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("done, but not everywhere", done.stdout)
        self.assertIn("nothing to undo", run(*undo, env=self.environment).stderr)

    def test_a_result_out_of_reach_is_not_waited_for(self):
        denial = '''[ ! -e "$LAB/denied" ] || { echo 'crm_mon: Connection to cluster failed: Permission denied' >&2; exit 4; }\n'''
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("cat <<END", denial + "cat <<END"), 0o755)
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || touch "$LAB/denied"\n', 0o755)
        done = self.do("standby", "n1", "--yes", "--wait=1h")
        self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
        self.assertIn("done, not verified: Pacemaker is unavailable", done.stderr)

    def test_a_vip_that_moves_to_an_unmonitored_haproxy_is_not_verified(self):
        self.use_named_host()
        self.put("network", self.get("network").replace("lb1", "n1").replace("end", "address\t192.0.2.5\nend"))
        clone = "".join(HAPROXY.replace("$on", node) for node in ("n1", "n2"))
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", f'<clone id="lb">{clone}</clone></resources>'), 0o755)
        cibadmin = self.get("bin/cibadmin").replace('type="IPaddr2"/>', ADDRESS.replace("Stopped", "Started"))
        self.put("bin/cibadmin", cibadmin.replace("</resources><constraints/>", WITH_HAPROXY), 0o755)
        self.balancer.stats = "# pxname,svname,status,weight,type,addr,\napp,FRONTEND,OPEN,,0,,\napp,sock-1,OPEN,,3,192.0.2.5:80,\n" \
                              "app,far,UP,1,2,192.0.2.9:80,\napp,BACKEND,UP,1,1,,\n"
        done = run("do", "standby", "n1", "--yes=n1", "--pacemaker=local", "--corosync=off", f"--haproxy=n1=ssh:n1:{self.lab}/haproxy.sock",
                   env=self.environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("done, not verified: HAProxy on n2 serves app", done.stdout)

    def test_a_command_that_only_reads_logs_no_step(self):
        """`incident` takes a step in the audit log for a change."""
        self.put("state/holter/audit.log")
        self.assertIn("vip: fail count 0", self.do("fail-count", "show", "vip", "--yes").stdout)
        self.assertNotIn("step=", self.get("state/holter/audit.log"))

    def test_a_restart_at_level_operator_goes_without_a_drain(self):
        sources = self.use_named_host()
        self.put("service", "holter-service 1\nservice 192.0.2.1:8101\nfound listens\nunit web.service\nend\n")
        self.put("bin/ssh", self.get("bin/ssh").replace('>>"$LAB/asked"; exit 127', '>/dev/null; exec cat "$LAB/service"'), 0o755)
        self.balancer.level = "operator"
        done = run("do", "service-restart", "web/app1", "--preview", *sources, env=self.environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertRegex(done.stdout, "web/app1 stays in rotation, so requests may fail.* below level admin")
        self.assertNotIn("state maint", done.stdout)

    def test_a_move_promises_a_drain_only_at_level_admin(self):
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", f"{HAPROXY}</resources>"), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace("</resources><constraints/>", WITH_HAPROXY), 0o755)
        self.put("actions", MOVE + MOVE.replace("vip", "haproxy"))
        self.balancer.state, self.balancer.admin = "DRAIN", 8
        standby = ("do", "standby", "n1", "--preview", "--pacemaker=local", "--corosync=off", f"--haproxy=n1=unix:{self.lab}/haproxy.sock",
                   f"--haproxy=n2=unix:{self.lab}/passive.sock")
        self.assertIn("set server app/n1 state drain", run(*standby, env=self.environment).stdout)
        self.balancer.level = "operator"
        shown = run(*standby, env=self.environment).stdout
        self.assertIn("app/n1 (drained) may get clients again", shown)
        self.assertNotIn("state drain", shown)

    def test_an_evacuation_that_cannot_drain_is_refused(self):
        """At level user, only the servers' state has their addresses."""
        self.use_named_host()
        unit = "all-sockets\ndaemon\tapp\trunning\nunit\tapp.service\tnone\nsocket\t*\t81\tany\nend"
        self.put("network", self.get("network").replace("lb1", "n1").replace("end", unit))
        self.balancer.level = "user"
        self.balancer.stats = "# pxname,svname,status,weight,type,addr,mode,\napp,n1,UP,1,2,,http,\napp,BACKEND,UP,1,1,,http,\n"
        self.balancer.tell_state = lambda stream: stream.write("1\n# be_name srv_name srv_addr srv_admin_state srv_port\napp n1 192.0.2.1 0 81\n\n")
        done = run("do", "evacuate", "n1", "--yes=n1", "--pacemaker=local", "--corosync=off", f"--haproxy=n1=ssh:n1:{self.lab}/haproxy.sock",
                   env=self.environment)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("app/n1 would stay in rotation", done.stderr)
        self.assertEqual((self.acts(), self.balancer.lines), ([], []))


if __name__ == "__main__":
    overlap.main(3)
