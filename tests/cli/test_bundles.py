#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A control tier whose services are bundles, as TripleO deploys it. The campaign's scene `tripleo` is the real one."""

import csv
import functools
import json
import pathlib
import re
import subprocess
import tempfile
import unittest

from cli_case import SOURCE, Case, have_scheduler, main, run


def pairs(kind, owner, **values):
    return f'<{kind} id="{owner}-{kind}">' + "".join(
        f'<nvpair id="{owner}-{name}" name="{name.replace("_", "-")}" value="{value}"/>' for name, value in values.items()) + f"</{kind}>"


def database(name, promoted, port):
    return f"""<bundle id="{name}-bundle"><podman image="tag/{name}" replicas="3" promoted-max="{promoted}"/><network control-port="{port}"/>
        <primitive id="{name}" class="ocf" provider="heartbeat" type="{name}">{pairs("meta_attributes", name, container_attribute_target="host", notify="true")}
        </primitive></bundle>"""


NODES = "".join(f'<node id="{n}" uname="n{n}">{pairs("instance_attributes", f"n{n}", master_galera=100, master_redis=n)}</node>' for n in (1, 2, 3))
CIB = f"""<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1"><configuration>
<crm_config>{pairs("cluster_property_set", "options", stonith_enabled="true")}</crm_config><nodes>{NODES}</nodes><resources>
{database("galera", 3, 3123)}{database("redis", 1, 3124)}
<bundle id="lb"><podman image="tag/openstack-haproxy:pcmklatest" replicas="3" network="host" options="--log-opt path=/var/log/lb.log"/>
  <storage><storage-mapping id="run" source-dir="/srv/lb" target-dir="/var/lib/haproxy"/></storage></bundle>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">{pairs("instance_attributes", "vip", ip="192.0.2.10")}
  {pairs("meta_attributes", "vip", resource_stickiness="INFINITY")}</primitive>
<clone id="trigger-clone"><primitive id="trigger" class="ocf" provider="pacemaker" type="Dummy"/></clone>
<primitive id="fence" class="stonith" type="fence_ipmilan">{pairs("instance_attributes", "fence", ip="192.0.2.9")}</primitive></resources><constraints>
<rsc_colocation id="with" rsc="vip" with-rsc="lb" score="INFINITY"/><rsc_location id="home" rsc="vip" node="n1" score="1"/>
<rsc_location id="not-there" rsc="trigger-clone" node="n1" score="-INFINITY"/></constraints></configuration><status/></cib>"""
# As at level user, without addresses and the expected string.
STATS = """# pxname,svname,status,weight,act,bck,type,check_status,check_duration,check_rise,check_fall,mode,
mysql,n1,UP,1,0,1,2,L7OK,4,2,3,tcp,
mysql,n2,UP,1,0,1,2,L7OK,4,2,3,tcp,
mysql,n3,UP,1,0,1,2,L7OK,4,2,3,tcp,
mysql,BACKEND,UP,1,0,3,1,,,,,tcp,
redis,n1,DOWN,1,1,0,2,L7TOUT,10001,2,5,tcp,
redis,n2,DOWN,1,1,0,2,L7TOUT,10001,2,5,tcp,
redis,n3,UP,1,1,0,2,L7OK,0,2,5,tcp,
redis,BACKEND,UP,1,1,0,1,,,,,tcp,

"""


def simulate(text, *options):
    with tempfile.NamedTemporaryFile("w") as file:
        print(text, file=file, flush=True)
        subprocess.run(["crm_simulate", f"--xml-file={file.name}", "--simulate", "--in-place", *options], capture_output=True, check=True)
        status = pathlib.Path(file.name).read_text().partition("</configuration>")[2]
    # crm_simulate writes guests as if they were members.
    status = re.sub(r'<node_state (?=id="\w+-bundle)(?![^>]*remote_node)', r'\g<0>remote_node="true" ', status)
    return text.partition("</configuration>")[0] + "</configuration>" + status


@functools.cache
def started(cib=CIB):
    """By default, the VIP is on n1, and the Redis primary on n3."""
    return simulate(simulate(cib, *(f"--node-up=n{n}" for n in (1, 2, 3))))


@functools.cache
def promotes_at_once():
    """Pacemaker 3 promotes a replica in the transition that starts its container; 2.1.5 needs another one."""
    return 'operation="promote"' in simulate(CIB, *(f"--node-up=n{n}" for n in (1, 2, 3)))


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Bundles(Case):
    def holter(self, command, cib=None, haproxy="off"):
        return run(*command.split(), f"--pacemaker=cib:{self.write('cib.xml', cib or started())}", "--corosync=off", f"--haproxy={haproxy}")

    def preview(self, command, cib=None):
        done = self.holter(f"do {command} --preview --format=json", cib)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def test_haproxy_is_restarted_through_pacemaker(self):
        self.assertIn("cli-ban-lb-on-n2", self.preview("haproxy-restart n2")["steps"][0]["command"])

    def test_a_replica_counts_once_except_in_the_released_counters(self):
        line = self.holter("check").stdout
        self.assertIn("3 of 3 nodes online, 13 of 13 instances running", line)
        self.assertIn("'nodes_online'=9", line)
        self.assertNotIn("galera-bundle-0", self.holter("status").stdout)

    def test_a_replica_that_stops_for_a_standby_is_not_critical(self):
        cib = started().replace('<nvpair id="n2-master_redis"', '<nvpair id="standby" name="standby" value="on"/><nvpair id="n2-master_redis"')
        guest = re.search(r'<node_state [^>]*uname="n2".*?id="galera-bundle-podman-(\d)_last_0" operation_key="[^"]*_start_0', cib, re.S)[1]
        cib = re.sub(f'(<node_state [^>]*uname="galera-bundle-{guest}".*?)<lrm_resource .*?</lrm_resource>', r"\1", cib, count=1, flags=re.S)
        self.assertRegex(self.holter("status", cib).stdout, r"(?s)^. WARNING.*galera\s+is\s+down\s+on\s+n2")

    def problems(self, cib, haproxy="off"):
        return json.loads(self.holter("status --format=json", cib, haproxy).stdout)["clusters"][0]["problems"]

    def test_a_clone_has_no_instances_for_guests(self):
        self.assertRegex(self.holter("status").stdout, "trigger-clone +2/2 Started")

    def test_a_lost_opt_in_attribute_is_a_warning_that_names_it(self):
        rule = ('<rsc_location id="role" rsc="lb" resource-discovery="exclusive"><rule id="role-rule" score="0">'
                '<expression id="role-is" attribute="lb-role" operation="eq" value="true"/></rule></rsc_location></constraints>')
        cib = re.sub(r'<nvpair id="(n\d)-master_redis"', r'<nvpair id="\1-role" name="lb-role" value="true"/>\g<0>', CIB.replace("</constraints>", rule))
        first = self.problems(simulate(re.sub('<nvpair id="n2-role".*?>', "", started(cib))))[0]
        self.assertEqual(first["severity"], "warning")
        self.assertRegex(first["text"], "lb is down on n2.*lb-role=true")

    def test_a_replica_that_cannot_start_is_critical_only_if_no_other_serves(self):
        for bundle in "lb", "galera-bundle":
            for nodes, severity in ((2,), "warning"), ((1, 2, 3), "critical"):
                failures = (f"--op-inject={bundle}-podman-{replica}_start_0@n{n}=1" for n in nodes for replica in range(3))
                # Without bans, the simulation would start them again.
                bans = "".join(f'<rsc_location id="ban{n}" rsc="{bundle}" node="n{n}" score="-INFINITY"/>' for n in nodes)
                cib = simulate(started().replace("</constraints>", bans + "</constraints>"), *failures)
                problems = self.problems(cib.replace(bans, ""))
                self.assertIn(("resource-stopped", bundle), [(problem["code"], problem["subject"]) for problem in problems])
                self.assertEqual(problems[0]["severity"], severity, problems[0]["text"])
                self.assertNotRegex("\n".join(problem["text"] for problem in problems), "galera-bundle-")

    def test_a_partition_without_quorum_claims_nothing_of_unseen_replicas(self):
        cib = re.sub('<node_state [^>]*uname="n([23])"[^>]*>', r'<node_state id="\1" uname="n\1" in_ccm="false" crmd="offline" join="down" expected="member">',
                     started().replace('have-quorum="1"', 'have-quorum="0"'))
        texts = "\n".join(problem["text"] for problem in self.problems(cib))
        self.assertIn("n2 is not visible", texts)
        self.assertNotRegex(texts, "(failed|offline|UNCLEAN) on n[23]")
        texts = "\n".join(problem["text"] for problem in self.problems(simulate(cib)))
        self.assertRegex(texts, "Redis.* not available in this partition")
        self.assertNotIn("on any node", texts)

    def test_a_failed_container_is_the_cause_of_its_failed_parts(self):
        for monitor in "podman-0_monitor_60000", "0_monitor_30000":
            cib = re.sub(f'(operation_key="galera-bundle-{monitor}"[^>]*rc-code=)"0"', r'\1"7"', started())
            problems = self.problems(cib)
            container, *parts = (problem for problem in problems if problem["code"] == "resource-failed")
            self.assertRegex(container["text"], r"^galera container has failed on n\d \(monitor: ")
            self.assertIn("galera@galera-bundle-0", [part["subject"] for part in parts])
            self.assertEqual({part["cause"] for part in parts}, {problems.index(container)})
            self.assertEqual(self.holter("status", cib).stdout.count(" has failed on "), 1)

    def test_a_starting_vip_of_an_unmonitored_haproxy_is_a_problem(self):
        cib = re.sub('("vip_start_0"[^>]*)rc-code="0" op-status="0"', r'\1rc-code="193" op-status="-1"', started())
        self.assertEqual(self.holter("check --only=resource-stopped:vip", cib).returncode, 2)

    def test_the_log_of_a_replica_is_read_on_its_host(self):
        cib = re.sub('(<node_state [^>]*uname="galera-bundle-0".*?rc-code=)"0"', r'\1"1"', started(), count=1, flags=re.S)
        cib = cib.replace('image="tag/galera"', 'image="tag/galera" options="--log-opt path=/var/log/galera.log"')
        commands = "\n".join(step["command"] or "" for problem in self.problems(cib) for step in problem["steps"])
        self.assertRegex(commands, r"ssh n\d .*grep .*/var/log/galera.log")
        self.assertNotIn("ssh galera-bundle", commands)

    def test_a_restarting_replica_is_awaited_before_a_cleanup(self):
        cib = re.sub('(operation_key="redis-bundle-0_monitor_30000"[^>]*rc-code=)"0"', r'\1"7"', started())
        cib = re.sub('(<node_state [^>]*uname="redis-bundle-0".*?)<lrm_resource .*?</lrm_resource>', r"\1", cib, count=1, flags=re.S)
        cib = re.sub('<lrm_rsc_op id="redis-bundle-podman-0_monitor_60000"[^>]*>', "", cib)
        cib = re.sub('("redis-bundle-podman-0_start_0"[^>]*)rc-code="0" op-status="0"', r'\1rc-code="193" op-status="-1"', cib)
        failed = next(problem for problem in self.problems(cib) if problem["code"] == "resource-failed")
        self.assertEqual([step["kind"] for step in failed["steps"]][:3], ["inspect", "wait", "act"])

    def test_an_unreadable_haproxy_names_the_vips_of_its_node(self):
        for node in "n1", "n2":
            first = self.problems(started(), f"{node}=unix:{self.folder.name}/gone")[0]
            self.assertEqual((first["severity"], "VIP 192.0.2.10" in first["evidence"]), ("warning", node == "n1"))

    def test_a_haproxy_that_rejects_a_replica_is_not_cut_off_from_it(self):
        right = re.sub(r"(?m)^\w+,n(\d).*", r"\g<0>192.0.2.\1:6379,60,", STATS.replace("mode,", "mode,addr,lastchg,"))
        right = re.sub("BACKEND.*", r"\g<0>,60,", right)
        lagging = right.replace("n1,DOWN,1,1,0,2,L7TOUT", "n1,UP,1,1,0,2,L7OK")
        shown = self.holter(f"status --haproxy=n2=file:{self.write('n2.csv', lagging)}", haproxy=f"n1=file:{self.write('n1.csv', right)}").stdout
        self.assertIn("HAProxy on n2", shown)
        self.assertNotIn("server-unreachable", shown)

    def test_diff_and_events_show_a_replica_on_its_host(self):
        before = self.write("before.xml", started())
        after = simulate(started().replace('<nvpair id="n2-master_redis"', '<nvpair id="standby" name="standby" value="on"/><nvpair id="n2-master_redis"'))
        for words, line in (("diff", before, self.write("after.xml", after)), "galera stopped on n2"), (("events", before), "redis promoted on n3"):
            shown = run(*words).stdout
            self.assertIn(line, shown)
            self.assertNotIn("galera-bundle-", shown)

    def replay(self, *cibs):
        """Returns a function that runs a command on these scheduler inputs, which are 100s apart."""
        for number, text in enumerate(cibs):
            self.write(f"pe-input-{number}", text.replace(' epoch="1"', f' epoch="{number + 1}" execution-date="{1780000100 + 100 * number}"'))
        return lambda *words: run(*words, self.folder.name).stdout

    def test_scripts_get_the_availability_of_a_bundle_and_of_its_containers(self):
        def stop(history):
            return re.sub(r'last-rc-change="\d+"', 'last-rc-change="1780000200"', history[0].replace("start", "stop"))

        running = re.sub(r'last-rc-change="\d+"', 'last-rc-change="1780000000"', started())
        stopped = re.sub(r'(?s)<lrm_resource id="lb-podman-1".*?</lrm_resource>', stop, running)
        holter = self.replay(running, stopped, stopped)
        expected = {"lb": (None, 100), "lb-podman-0": ("lb", 100), "lb-podman-1": ("lb", 50), "lb-podman-2": ("lb", 100)}
        things = json.loads(holter("report", "--format=json"))["things"]
        self.assertEqual({row["name"]: (row.get("bundle"), row["available_ppm"] // 10000) for row in things if "lb" in row["name"]}, expected)
        for options in (), ("--target=99",):
            rows = csv.DictReader(holter("report", "--format=csv", *options).splitlines())
            self.assertEqual({row["name"]: (row["bundle"] or None, int(float(row["available_percent"]))) for row in rows if "lb" in row["name"]}, expected)
        rows = csv.DictReader(holter("report", "--format=csv", "--table=interruptions").splitlines())
        self.assertEqual([(row["name"], row["seconds"]) for row in rows if row["bundle"]], [("lb-podman-1", "99.500")])
        for form in "text", "html":
            self.assertNotIn("lb-podman", holter("report", f"--format={form}"))

    def test_the_log_of_a_removed_container_is_its_file(self):
        cib = simulate(started(), *(f"--op-inject=lb-podman-0_start_0@n{n}=1" for n in (1, 2, 3)))
        cib = cib.replace("Simulated action result", "Newly created podman container exited after start")
        self.assertIn("tail -n 50 /var/log/lb.log", self.holter("status", cib).stdout)

    def test_a_sticky_vip_moves_to_the_named_node(self):
        for option in "", "--keep":
            preview = self.preview(f"move vip n2 {option}")
            self.assertEqual([change["to"] for change in preview["changes"] if change["resource"] == "vip"], ["n2"])
            self.assertEqual([step["command"].split()[1] for step in preview["steps"] if "cli-ban-vip-on-n1" in str(step["command"])], ["--create", "--delete"])

    def test_a_replica_is_promoted_by_its_host(self):
        shown = self.holter("do promote redis n1 --preview").stdout
        self.assertRegex(shown, r"redis:\d is promoted on n1")
        self.assertNotRegex(shown, r"will not move|on redis-bundle-\d")

    def test_a_banned_replica_is_one_instance_that_stops(self):
        cib = started().replace("</constraints>", '<rsc_location id="stay" rsc="fence" node="n1" score="1"/></constraints>')
        self.assertIn("\nNo outage: 1 instance stops\n", self.holter("do ban redis-bundle n2 --preview", cib).stdout)

    def with_haproxy(self, command):
        done = self.holter(f"{command} --preview", haproxy=f"n1=file:{self.write('stats.csv', STATS)}")
        return done.stdout + done.stderr

    def test_any_galera_member_may_be_the_one_in_use_unless_it_is_drained(self):
        self.assertIn("\nPossible outage: requests to mysql can fail", self.with_haproxy("do standby n2"))
        self.assertIn("\nNo outage", self.with_haproxy("do evacuate n2"))

    def test_a_former_primary_gets_writes_until_its_checks_have_failed(self):
        self.assertIn("can get writes until 5 checks have failed (10s per check)", self.with_haproxy("do promote redis n1"))

    def test_the_json_has_the_lagging_checks(self):
        lag, = json.loads(self.with_haproxy("do promote redis n1 --format=json"))["check_lags"]
        self.assertEqual([lag[key] for key in ("backend", "cause", "fall", "estimate_ms")], ["redis", "role-changes", 5, 5 * (10001 + 2000)])

    def test_a_patch_warns_that_the_primary_can_move_to_a_later_node(self):
        shown = self.holter("job patch --preview").stdout
        self.assertIn("3. n1 (DC", shown)
        self.assertEqual(re.findall(r"(n\d): .*redis-bundle will fail over again", shown), ["n1"])

    def test_a_restarted_bundle_gets_a_primary_again(self):
        for name, service in ("redis", "redis"), ("galera", "mysql"):
            preview = json.loads(self.with_haproxy(f"do restart {name} --format=json"))
            duration = r"up to \dm" if promotes_at_once() else "an unknown time"
            self.assertRegex(preview["verdict"], f"^Outage: {service} is down for {duration}")
            self.assertEqual([(each["lasts"], each["limit_ms"] is not None) for each in preview["interruptions"]], [(False, promotes_at_once())])
            self.assertEqual(preview["backends"], [])

    def test_a_failure_inside_a_replica_is_cleaned_up_by_its_host(self):
        cib = simulate(started(), "--op-inject=redis_monitor_20000@redis-bundle-0=7")
        host = re.search(r"redis failed on (n\d)", str(self.problems(cib)))[1]
        for command in "cleanup redis", "node-cleanup":
            self.assertRegex(self.preview(f"{command} {host}", cib)["steps"][0]["command"], "--cleanup .*--node=redis-bundle-0")
        self.assertNotIn("redis-bundle-0", str(self.preview(f"cleanup redis {'n2' if host == 'n1' else 'n1'}", cib)["steps"]))

    def test_an_application_is_inspected_in_its_container(self):
        cib = pathlib.Path(SOURCE, "src/cli/demo/demo_cib.xml").read_text()
        shown = self.holter("snapshot --format=json", cib).stdout
        self.assertIn("ssh controller-0 podman exec redis-bundle-podman-0 redis-cli ", shown)
        self.assertNotRegex(shown, r"ssh \S+-bundle-\d")

    def test_a_new_haproxy_matters_only_where_a_vip_is(self):
        self.assertIn("redis: a new HAProxy process can use a server that is down", self.with_haproxy("do restart lb"))
        self.assertNotIn("can fail", self.with_haproxy("do move vip n2"))

    def test_a_patch_predicts_the_return_of_each_node(self):
        shown = self.with_haproxy("job patch")
        lag, promotion = "Possible outage: requests to redis can fail", "Short outage: redis is down"
        self.assertEqual(dict(re.findall(r"(n\d), on its return: (.*?) (?:until|for up to) ", shown)),
                         {"n1": lag, "n2": lag, "n3": promotion if promotes_at_once() else lag})
        self.assertNotIn("galera-bundle", shown)

    def test_a_patch_predicts_that_the_vip_moves_again(self):
        cib = CIB.replace('node="n1" score="1"/>', 'node="n2" score="2"/><rsc_location id="next" rsc="vip" node="n3" score="1"/>')
        shown = self.holter("job patch n2 n3 --preview", started(cib)).stdout
        self.assertIn("2. n3 (promoted: galera and redis)", shown)
        self.assertRegex(shown, "n3: Short outage: .*vip")
        self.assertIn("vip 2 times", shown)


if __name__ == "__main__":
    main()
