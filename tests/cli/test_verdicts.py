#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter check of documents that look well and are not, or the other way round: what the line says of each."""

import json

from cli_case import CSV, STATUS, Case, main, run

CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="{epoch}" num_updates="0" have-quorum="1"
 dc-uuid="1"><configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
<primitive id="cut" class="stonith" type="fence_dummy"/>{resources}</resources><constraints>{constraints}</constraints>{more}</configuration>
<status>{status}</status></cib>
"""


def state(number, entries="", **more):
    """A node's part of the status; it is a member, and all is well, unless `more` says otherwise."""
    told = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member", **more}
    return (f'<node_state id="{number}" uname="n{number}" {" ".join(f"""{name}="{value}" """ for name, value in told.items())}>'
            f'<lrm id="{number}"><lrm_resources>{entries}</lrm_resources></lrm></node_state>')


def ran(resource, node, rc=0, task="start", kind='class="ocf" provider="pacemaker" type="Dummy"'):
    """What a node keeps of a resource's last operation: 0 of a start, it runs; 7 of a probe, it does not."""
    return (f'<lrm_resource id="{resource}" {kind}><lrm_rsc_op id="{resource}_last_0" operation_key="{resource}_{task}_0" '
            f'operation="{task}" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="1:1:0:a" '
            f'transition-magic="0:{rc};1:1:0:a" exit-reason="" on_node="n{node}" call-id="9" rc-code="{rc}" op-status="0" interval="0" '
            'last-rc-change="1797750000" exec-time="9" queue-time="0" op-digest="a"/></lrm_resource>')


CUT = ran("cut", 1, kind='class="stonith" type="fence_dummy"')


def cib(status=state(1, CUT) + state(2), resources="", constraints="", more="", epoch=7):
    return CIB.format(**locals())


class Verdicts(Case):
    def judge(self, source, name, text, *args):
        """The line without its figures."""
        others = {"pacemaker", "haproxy"} - {source}
        kind = "lb=file" if source == "haproxy" else "cib" if text.startswith("<cib") else "file"
        result = run("check", "--corosync=off", *(f"--{other}=off" for other in others), *args,
                     f"--{source}={kind}:{self.write(name, text)}")
        self.assertEqual(result.stderr, "")
        return result.stdout.split(" | ")[0]


class Partial(Verdicts):
    def status(self, nodes, resources, text=STATUS):
        return text.replace("</summary>", f'<nodes_configured number="{nodes}"/><resources_configured number="{resources}"/></summary>')

    def test_a_status_that_has_all_is_well(self):
        self.assertIn("CLUSTER OK: 1 of 1 nodes online", self.judge("pacemaker", "all.xml", self.status(1, 1)))

    def test_a_status_of_one_node_or_resource_is_not(self):
        for nodes, resources, says in ((2, 1, "1 of 2 nodes"), (1, 4, "1 of 4 resources")):
            for args in ([], ["--only=node-offline"]):
                with self.subTest(says, args=args):
                    line = self.judge("pacemaker", "part.xml", self.status(nodes, resources), *args)
                    self.assertEqual(line, f"CLUSTER WARNING: the status shows only {says}: the others may have failed (status-partial)")

    def test_a_status_of_nodes_alone_is_not(self):
        start, end = STATUS.index("<resources>"), STATUS.index("</resources>") + len("</resources>")
        line = self.judge("pacemaker", "nodes.xml", STATUS[:start] + STATUS[end:])
        self.assertRegex(line, r"^CLUSTER WARNING: the status lists none of the running resources: other resources may have failed \(status-partial\)$")

    def test_a_status_without_nodes_is_unknown(self):
        start, end = STATUS.index("<nodes>"), STATUS.index("</nodes>") + len("</nodes>")
        line = self.judge("pacemaker", "none.xml", self.status(1, 1, STATUS[:start] + STATUS[end:]))
        self.assertRegex(line, r"^CLUSTER UNKNOWN: Pacemaker reports no nodes \(source-empty\)$")

    def test_frontends_alone_are_unknown_unless_a_socket_tells_of_all(self):
        line = self.judge("haproxy", "front.csv", "".join(CSV.splitlines(True)[:2]) + "\n")
        self.assertRegex(line, r"^CLUSTER UNKNOWN: HAProxy on lb reports no backend or server with a state \(source-empty\)$")
        line = self.judge("haproxy", "socket.txt", "Name: HAProxy\nPid: 1\n\n" + "".join(CSV.splitlines(True)[:2]) + "\n")
        self.assertEqual(line, "CLUSTER OK: 1 of 1 frontends open")

    def test_backends_alone_are_counted(self):
        rows = "# pxname,svname,status,type,\nweb,BACKEND,UP,1,\nmail,BACKEND,UP,1,\n\n"
        self.assertEqual(self.judge("haproxy", "back.csv", rows), "CLUSTER OK: 2 of 2 backends up")

    def test_a_remark_above_a_table_is_no_header(self):
        rows = "# taken on lb1, Monday morning\n# pxname,svname,status,type,\nweb,s1,UP,2,\nweb,BACKEND,UP,1,\n\n"
        self.assertRegex(self.judge("haproxy", "note.csv", rows), "^CLUSTER OK: ")

    def test_a_state_that_is_not_known_is_not_ok(self):
        rows = "# pxname,svname,status,type,\nweb,s1,UP,2,\nweb,s2,{},2,\nweb,BACKEND,UP,1,\n\n"
        self.assertRegex(self.judge("haproxy", "later.csv", rows.format("RESTING")),
                         r'^CLUSTER UNKNOWN: server web/s2 has an unrecognized state; reason: RESTING \(server-state-unknown\)$')
        self.assertRegex(self.judge("haproxy", "now.csv", rows.format("UP 1/3")), "^CLUSTER OK: all 2 servers up")

    def test_links_alone_tell_nothing_of_quorum(self):
        links = "Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 10.9.0.1\n\tstatus:\n\t\tnodeid:          1:\tlocalhost\n" \
                "\t\tnodeid:          2:\tconnected\n"
        self.assertEqual(self.judge("corosync", "links.txt", links),
                         "CLUSTER UNKNOWN: corosync reports only links; quorum state unknown (source-empty)")
        line = self.judge("corosync", "links.txt", links.replace("2:\tconnected", "2:\tdisconnected"))
        self.assertRegex(line, "^CLUSTER (WARNING|CRITICAL): ")


class Status(Verdicts):
    def test_a_cib_with_the_status_of_its_nodes_is_judged(self):
        self.assertIn("CLUSTER OK: 2 of 2 nodes online", self.judge("pacemaker", "cib.xml", cib()))

    def test_nodes_without_a_state_are_unknown(self):
        text = ('<pacemaker-result api-version="2.25" request="crmadmin --nodes --output-as=xml"><nodes><node type="cluster" name="n1" id="1"/>'
                '</nodes><status code="0" message="OK"/></pacemaker-result>')
        self.assertRegex(self.judge("pacemaker", "nodes.xml", text), r"^CLUSTER UNKNOWN: .*\(source-empty\)$")

    def test_an_application_of_which_nothing_is_known_is_not_down(self):
        resources = '<primitive id="billing" class="ocf" provider="heartbeat" type="pgsql"/>'
        self.assertRegex(self.judge("pacemaker", "cib.xml", cib("", resources)), r"^CLUSTER UNKNOWN: .*\(source-empty\)$")

    def test_a_cib_without_the_status_of_any_node_is_unknown(self):
        whole = cib()
        for text in (cib(""), cib("\n"), cib("<tickets/>"), whole[:whole.index("<status>")] + "<status/></cib>",
                     whole[:whole.index("<status>")] + "</cib>", "<cib/>",
                     "<cib><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>"):
            with self.subTest(text):
                self.assertEqual(self.judge("pacemaker", "cib.xml", text), "CLUSTER UNKNOWN: Pacemaker reports no nodes: the CIB has no node status: "
                                                                           "only the configuration is available (source-empty)")

    def test_of_several_cibs_the_newest_counts_wherever_it_stands(self):
        lost = cib(state(1, CUT) + state(2, in_ccm="false", crmd="offline", join="down"), epoch=12)
        for text in (lost + cib(epoch=9), cib(epoch=9) + lost, lost + cib(epoch=9) + cib(epoch=11)):
            self.assertRegex(self.judge("pacemaker", "cib.xml", text), "^CLUSTER CRITICAL: n2 is UNCLEAN")


class Frontends(Verdicts):
    def test_a_frontend_that_is_closed_is_told(self):
        well = CSV.replace("DOWN", "UP")
        self.assertIn("CLUSTER OK", self.judge("haproxy", "open.csv", well))
        for word, state in (("PAUSED", "paused"), ("STOP", "stopped")):
            with self.subTest(word):
                self.assertEqual(self.judge("haproxy", "closed.csv", well.replace("OPEN", word)),
                                 f"CLUSTER CRITICAL: frontend web is not accepting connections: it is {state} (frontend-closed)")

    def test_an_unpublished_backend_is_an_outage_only_if_it_is_missed(self):
        head = "# pxname,svname,stot,status,type,\nshop,FRONTEND,5,OPEN,0,\napp,a1,5,UP,2,\n"
        self.assertEqual(self.judge("haproxy", "only.csv", head + "app,BACKEND,5,UP (UNPUB),1,\n"),
                         "CLUSTER CRITICAL: backend app is unpublished: the frontends' rules skip it (backend-unpublished)")
        refusing = ("Name: HAProxy\nUptime_sec: 5\n\n# pxname,svname,stot,status,type,req_tot,hrsp_2xx,hrsp_5xx,\nshop,FRONTEND,45,OPEN,0,45,5,40,\n"
                    "app,a1,5,UP,2,5,5,0,\napp,BACKEND,5,UP (UNPUB),1,5,5,0,\n\n")
        self.assertRegex(self.judge("haproxy", "refusing.txt", refusing), r"^[^;]*\(backend-unpublished\)$")
        self.assertIn("CLUSTER OK", self.judge("haproxy", "added.csv", head + "app,BACKEND,5,UP,1,\nnext,n1,0,MAINT,2,\nnext,BACKEND,0,DOWN (UNPUB),1,\n"))


class Levels(Verdicts):
    def test_a_fencing_level_needs_devices_that_can(self):
        """The device `cut` is for any node, `one` for n1 alone."""
        one = ('<primitive id="one" class="stonith" type="fence_dummy"><instance_attributes id="one-i">'
               '<nvpair id="one-l" name="pcmk_host_list" value="n1"/></instance_attributes></primitive>')
        status = state(1, CUT + ran("one", 1, kind='class="stonith" type="fence_dummy"')) + state(2)
        for devices, works in (("cut", True), ("one", False), ("gone", False), ("cut,gone", False), ("watchdog", True)):
            with self.subTest(devices):
                level = f'<fencing-topology><fencing-level id="l" target="n2" index="1" devices="{devices}"/></fencing-topology>'
                line = self.judge("pacemaker", "cib.xml", cib(status, one, more=level))
                self.assertEqual(line.startswith("CLUSTER OK"), works, line)
                self.assertEqual("n2 cannot be fenced: no usable fencing level" in line, not works, line)


class Places(Verdicts):
    def test_a_clone_that_a_constraint_keeps_off_a_node_is_not_missing_there(self):
        """The clone `two` has run on n2; `one` may run on n1 alone."""
        clones = "".join(f'<clone id="{name}s"><primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy"/></clone>'
                         for name in ("one", "two"))
        status = (state(1, CUT + ran("one", 1) + ran("two", 1)) + state(2, ran("one", 2, 7, "monitor") + ran("two", 2, 0, "stop")))
        ban = '<rsc_location id="l" rsc="ones" node="n2" score="-INFINITY"/>'
        for score, well in (("INFINITY", True), ("1000000", True), ("100", False)):
            with self.subTest(score):
                tie = f'<rsc_colocation id="t" rsc="twos" with-rsc="ones" score="{score}"/>'
                line = self.judge("pacemaker", "cib.xml", cib(status, clones, ban + tie))
                self.assertEqual(line.startswith("CLUSTER OK"), well, line)
                self.assertEqual("twos is down on n2" in line, not well, line)


class Watched(Verdicts):
    def test_what_nobody_looks_at_any_more_is_not_known(self):
        """SAPHanaTopology writes the landscape, and what it wrote stays when it stops."""
        def agent(name, kind, meta=""):
            return (f'<clone id="{name}s">{meta}<primitive id="{name}" class="ocf" provider="suse" type="{kind}"><instance_attributes id="{name}-i">'
                    f'<nvpair id="{name}-s" name="SID" value="EAR"/></instance_attributes></primitive></clone>')

        def member(number, role, site, *entries):
            told = {"site": site, "roles": f"4:{role}:master1:master:worker:master", "sync_state": "PRIM" if role == "P" else "SOK"}
            return state(number, "".join(entries)).replace("<lrm id", '<transient_attributes id="{0}"><instance_attributes id="t{0}">'.format(number) + "".join(
                f'<nvpair id="t{number}-{name}" name="hana_ear_{name}" value="{value}"/>' for name, value in told.items())
                + f'<nvpair id="t{number}-m" name="master-db" value="{150 if role == "P" else 100}"/>'
                + "</instance_attributes></transient_attributes><lrm id")

        promotable = '<meta_attributes id="p"><nvpair id="p1" name="promotable" value="true"/></meta_attributes>'
        resources = agent("look", "SAPHanaTopology") + agent("db", "SAPHana", promotable)
        hook = '<crm_config><cluster_property_set id="s"><nvpair id="s1" name="hana_ear_site_srHook_WEST" value="SOK"/></cluster_property_set></crm_config>'
        for runs in (True, False):
            with self.subTest(runs):
                status = (member(1, "P", "EAST", CUT, ran("look", 1), ran("db", 1, task="promote"))
                          + member(2, "S", "WEST", ran("look", 2, task="start" if runs else "stop"), ran("db", 2)))
                line = self.judge("pacemaker", "cib.xml", cib(status, resources).replace("<crm_config/>", hook), "--ignore=resource-stopped")
                if runs:
                    self.assertIn("CLUSTER OK", line)
                else:
                    self.assertEqual(line, "CLUSTER WARNING: SAP HANA EAR: unknown whether another node could take over; SAPHanaTopology is "
                                           "not running on n2, so the HANA state there is stale (application-unknown)")


WEB = '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>'


class Causes(Verdicts):
    """What crm_mon leaves out of the status, and only the CIB has."""

    def test_why_an_agent_cannot_work(self):
        """Pacemaker counts no failure where it first looks for a resource."""
        found = [ran("web", node, 5, "monitor").replace('exit-reason=""', 'exit-reason="no modprobe here"') for node in (1, 2)]
        line = self.judge("pacemaker", "cib.xml", cib(state(1, CUT + found[0]) + state(2, found[1]), WEB))
        self.assertEqual(line, "CLUSTER CRITICAL: web is down: the agent, or a program or file that it needs, is missing on the node; "
                               "reason: probe: not installed, no modprobe here (resource-stopped)")

    def test_another_node_is_a_way_out(self):
        found = ran("web", 1, 5, "monitor")
        text = cib(state(1, CUT + found) + state(2), WEB).replace(
            'uname="n2"/>', 'uname="n2"><instance_attributes id="p"><nvpair id="p1" name="standby" value="on"/></instance_attributes></node>', 1)
        self.assertIn("web is down: n2 is in standby; reason: probe: not installed", self.judge("pacemaker", "cib.xml", text))

    def test_whose_fencing_somebody_has_asked_for(self):
        def told(transient="", permanent=""):
            pair = '<instance_attributes id="{0}"><nvpair id="{0}1" name="terminate" value="{1}"/></instance_attributes>'
            passing = f'<transient_attributes id="2">{pair.format("t", transient)}</transient_attributes>' if transient else ""
            text = cib(state(1, CUT) + state(2).replace("<lrm id", passing + "<lrm id"))
            return text.replace('uname="n2"/>', f'uname="n2">{pair.format("p", permanent)}</node>', 1) if permanent else text

        for text, asked in ((told("true"), True), (told("1797750000"), True), (told(permanent="yes"), True), (told("false"), False), (told("0"), False)):
            with self.subTest(asked=asked):
                line = self.judge("pacemaker", "cib.xml", text)
                self.assertEqual("n2 is UNCLEAN (online): fencing was requested" in line, asked, line)


def refused(resource, node, reason):
    """The same where it could not start, and was stopped after that, with what its agent said."""
    failure = ran(resource, node, 1).replace('exit-reason=""', f'exit-reason="{reason}"').replace("_last_0", "_last_failure_0").replace('"9"', '"8"', 1)
    return failure.replace("</lrm_resource>", "") + ran(resource, node, 0, "stop").partition(">")[2]


def dummy(name, more=""):
    return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="Dummy">{more}</primitive>'


class Twins(Verdicts):
    GROUP = ('<group id="wiki-group"><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="i">'
             '<nvpair id="a" name="ip" value="192.0.2.5"/></instance_attributes></primitive>'
             '<primitive id="httpd" class="ocf" provider="heartbeat" type="apache"><instance_attributes id="h">'
             '<nvpair id="p" name="port" value="80"/></instance_attributes></primitive></group>')

    def status(self, port, *args):
        """The group is stopped, and so is the only server of wiki."""
        stats = (f"# pxname,svname,scur,status,weight,type,addr,\nwiki,n1,0,DOWN,1,2,192.0.2.1:{port},\nwiki,BACKEND,0,DOWN,0,1,,\n"
                 "shop,s,1,UP,1,2,192.0.2.9:81,\nshop,BACKEND,1,UP,1,1,,\n")
        return run("status", "--corosync=off", f"--pacemaker=cib:{self.write('cib.xml', cib(resources=self.GROUP))}",
                   f"--haproxy=file:{self.write('stats.csv', stats)}", *args).stdout

    def test_a_backend_and_its_group_are_one_service(self):
        status = self.status(80)
        self.assertIn("1 of 2 services down", status)
        self.assertNotIn("wiki and wiki-group", status)

    def test_another_group_counts_by_itself(self):
        self.assertIn(" of 3 services down", self.status(8099))

    def test_scripts_see_both(self):
        incidents = json.loads(self.status(80, "--format=json"))["clusters"][0]["incidents"]
        self.assertEqual(sorted(name for incident in incidents for name in incident["down"]), ["wiki", "wiki-group"])


class Roots(Verdicts):
    """What is read first is why people miss something, and names all that they miss by it."""

    def tell(self, *args):
        return self.judge("pacemaker", "cib.xml", cib(*args))

    def test_one_member_of_a_set_that_starts_in_any_order_holds_up_what_is_behind_it(self):
        order = ('<rsc_order id="o"><resource_set id="s" sequential="false"><resource_ref id="db"/><resource_ref id="mq"/></resource_set>'
                 '<resource_set id="t"><resource_ref id="app"/></resource_set></rsc_order>')
        status = state(1, CUT + ran("db", 1) + refused("mq", 1, "no licence")) + state(2, refused("mq", 2, "no licence"))
        self.assertEqual(self.tell(status, dummy("db") + dummy("mq") + dummy("app"), order),
                         "CLUSTER CRITICAL: mq cannot start on n1 and n2; app is also down; reason: no licence (resource-stopped)")

    def test_two_things_with_two_reasons_are_told_apart(self):
        for other, line in (("no way", "ip cannot start on n1 and n2; reason: no way (resource-stopped); "
                                       "db cannot start on n1 and n2; reason: no room (resource-stopped)"),
                            ("no room", "ip and db cannot start on n1 and n2; reason: no room (resource-stopped)")):
            status = "".join(state(n, (CUT if n == 1 else "") + refused("ip", n, other) + refused("db", n, "no room")) for n in (1, 2))
            self.assertEqual(self.tell(status, dummy("ip") + dummy("db")), f"CLUSTER CRITICAL: {line}")

    def test_any_member_of_a_group_may_be_why_its_clone_is_down(self):
        clone = f'<clone id="stack"><group id="parts">{dummy("dlm")}{dummy("disk")}</group></clone>'
        status = "".join(state(n, (CUT if n == 1 else "") + ran("dlm", n, 0, "stop") + refused("disk", n, "no such disk")) for n in (1, 2))
        self.assertEqual(self.tell(status, clone), "CLUSTER CRITICAL: stack cannot start on n1 and n2; reason: no such disk (resource-stopped)")

    def test_of_a_guest_that_cannot_start_people_miss_what_runs_there(self):
        guest = dummy("vm", '<meta_attributes id="m"><nvpair id="m1" name="remote-node" value="inner"/></meta_attributes>')
        bans = "".join(f'<rsc_location id="b{n}" rsc="app" node="n{n}" score="-INFINITY"/>' for n in (1, 2))
        status = state(1, CUT + refused("vm", 1, "no image")) + state(2, refused("vm", 2, "no image"))
        self.assertEqual(self.tell(status, guest + dummy("app"), bans),
                         "CLUSTER CRITICAL: vm cannot start on n1 and n2; app is also down; reason: no image (resource-stopped)")
        lost = state(1, CUT) + state(2, ran("vm", 2) + ran("inner", 2, kind='class="ocf" provider="pacemaker" type="remote"'),
                                     in_ccm="false", crmd="offline", join="down")
        self.assertEqual(self.tell(lost, guest), "CLUSTER CRITICAL: n2 is UNCLEAN: waiting for Pacemaker to fence it; vm is down (node-unclean)")

    def test_a_lost_node_waits_for_the_device_that_somebody_has_stopped(self):
        stopped = '<meta_attributes id="m"><nvpair id="m1" name="target-role" value="Stopped"/></meta_attributes>'
        text = cib(state(1, ran("web", 1)) + state(2, in_ccm="false", crmd="offline", join="down"), WEB)
        text = text.replace('type="fence_dummy"/>', f'type="fence_dummy">{stopped}</primitive>', 1)
        self.assertIn("n2 is UNCLEAN: fencing is required, but cut is disabled (node-unclean)", self.judge("pacemaker", "cib.xml", text))

    def test_what_is_kept_off_nodes_without_a_network_follows_from_that(self):
        ping = ('<clone id="pings"><primitive id="ping" class="ocf" provider="pacemaker" type="ping"><instance_attributes id="i">'
                '<nvpair id="i1" name="host_list" value="192.0.2.1"/><nvpair id="i2" name="name" value="gateway"/></instance_attributes></primitive></clone>')
        rule = ('<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY"><expression id="e" attribute="gateway" operation="lt" value="1" type="number"/>'
                "</rule></rsc_location>")
        kind = 'class="ocf" provider="pacemaker" type="ping"'
        status = "".join(state(n, (CUT if n == 1 else "") + ran("ping", n, kind=kind)).replace(
            "<lrm id", f'<transient_attributes id="{n}"><instance_attributes id="t{n}"><nvpair id="t{n}1" name="gateway" value="0"/>'
            "</instance_attributes></transient_attributes><lrm id") for n in (1, 2))
        self.assertEqual(self.tell(status, ping + WEB, rule), "CLUSTER CRITICAL: Ping: n1 gets no reply from any ping target (192.0.2.1); "
                                                              "n2 gets no reply from any ping target (192.0.2.1); web is down (connectivity-lost)")
        self.assertIn("check that 192.0.2.1 is up and responds to ping", self.advise(cib(status, ping + WEB, rule)))

        # web is starting on n1, and n2 has no ping instance yet.
        starting = ran("web", 1, 193).replace('op-status="0"', 'op-status="-1"').replace('call-id="9"', 'call-id="-1"')
        first = status.partition("</node_state>")[0].replace('value="0"', 'value="1"').replace(CUT, CUT + starting) + "</node_state>"
        text = cib(first + state(2, ran("ping", 2, 0, "stop", kind)), ping + WEB, rule).replace("<cib ", '<cib execution-date="1797753600" ')
        problems = {problem["subject"]: problem for problem in json.loads(self.advise(text))["clusters"][0]["problems"]}
        self.assertEqual((problems["ping"]["severity"], problems["web"]["cause"]), ("warning", 0))
        self.assertEqual(next(iter(problems.values()))["code"], "transition-running")

    def advise(self, text):
        return run("snapshot", "--format=json", "--corosync=off", "--haproxy=off", f"--pacemaker=cib:{self.write('advised.xml', text)}").stdout

    def opt_in(self, resource, history, resources, attributes="", on_n2=""):
        """Only n1 has the attribute that the resource needs."""
        rule = (f'<rsc_location id="l" rsc="{resource}" resource-discovery="exclusive"><rule id="r" score="0">'
                '<expression id="e" attribute="web-role" operation="eq" value="true"/></rule></rsc_location>')
        role = ('<transient_attributes id="1"><instance_attributes id="t"><nvpair id="t1" name="web-role" value="true"/>'
                f'{attributes}</instance_attributes></transient_attributes><lrm id')
        return self.advise(cib(state(1, CUT + history).replace("<lrm id", role) + state(2, on_n2), resources, rule))

    def test_a_node_that_never_opted_in_is_no_reason_for_a_failure(self):
        report = self.opt_in("web", ran("web", 1, task="stop"), WEB, '<nvpair id="t2" name="fail-count-web#start_0" value="INFINITY"/>')
        self.assertIn("web is down", report)
        self.assertNotIn("not allowed", report)

    def test_nor_is_an_offline_node_that_lacks_a_permanent_attribute(self):
        rule = ('<rsc_location id="l" rsc="web" resource-discovery="exclusive"><rule id="r" score="0">'
                '<expression id="e" attribute="web-role" operation="eq" value="true"/></rule></rsc_location>')
        own = ('uname="n1"><instance_attributes id="t"><nvpair id="t1" name="web-role" value="true"/>'
               '<nvpair id="t2" name="standby" value="on"/></instance_attributes></node>')
        nodes = state(1) + state(2, in_ccm="false", crmd="offline", join="down", expected="down")
        report = " ".join(self.advise(cib(nodes, WEB, rule).replace('uname="n1"/>', own)).split())
        self.assertRegex(report, "web is down: n1 is in standby(?![;,])")

    def test_a_missing_instance_names_the_attribute_that_its_node_lacks(self):
        bundle = '<bundle id="webs"><podman image="web" replicas="2"/></bundle>'
        kind = 'class="ocf" provider="heartbeat" type="podman"'
        report = self.opt_in("webs", ran("webs-podman-0", 1, kind=kind), bundle, on_n2=ran("webs-podman-1", 2, task="stop", kind=kind))
        self.assertIn("n2 is not allowed by any constraint without node attribute web-role=true", report)
        self.assertIn("holter do set-attribute n2 web-role true", report)

    def test_nobody_leads_where_the_agent_lets_nobody(self):
        clone = ('<clone id="dbs"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>'
                 '<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>')
        nobody = ": its agent has not set a usable promotion score on any node"
        self.assertEqual(self.tell(state(1, CUT + ran("db", 1)) + state(2, ran("db", 2)), clone),
                         f"CLUSTER CRITICAL: dbs has no promoted instance{nobody} (resource-not-promoted)")
        for name, score, why in (("master-db", "-INFINITY", nobody), ("master-db", "5", ""), ("master-db:0", "5", "")):
            with self.subTest(f"{name}={score}"):
                status = "".join(state(n, (CUT if n == 1 else "") + ran("db", n)).replace(
                    "<lrm id", f'<transient_attributes id="{n}"><instance_attributes id="t{n}"><nvpair id="t{n}1" name="{name}" value="{score}"/>'
                    "</instance_attributes></transient_attributes><lrm id") for n in (1, 2))
                self.assertEqual(self.tell(status, clone), f"CLUSTER CRITICAL: dbs has no promoted instance{why} (resource-not-promoted)")

    def test_what_is_only_looked_at_again_holds_up_nothing(self):
        """One runs, its next monitor is under way, and the other one needs it and may not be where it is."""
        pending = ran("a", 1, 193, "monitor").replace('"0:193;', '"-1:193;').replace('op-status="0" interval="0"', 'op-status="-1" interval="10000"')
        looked_at = pending.replace("a_last_0", "a_monitor_10000").replace("a_monitor_0", "a_monitor_10000").split(">", 1)[1]
        status = state(1, CUT + ran("a", 1).replace("</lrm_resource>", looked_at) + ran("b", 1, 7, "monitor")) + state(2, ran("b", 2, 7, "monitor"))
        rules = '<rsc_colocation id="c" rsc="b" with-rsc="a" score="INFINITY"/><rsc_location id="l" rsc="b" node="n1" score="-INFINITY"/>'
        self.assertIn("b is down: it is banned on n1; n2 is not running a, which it depends on",
                      self.judge("pacemaker", "cib.xml", cib(status, dummy("a") + dummy("b"), rules)))

    def test_when_a_cib_was_written_is_by_an_unknown_clock(self):
        """East of Greenwich that looks hours later than the node came."""
        joins = state(2, in_ccm="1797749990", crmd="1797749990", join="pending")
        text = cib(state(1, CUT + ran("web", 1)) + joins, WEB).replace('dc-uuid="1"', 'dc-uuid="1" cib-last-written="Sun Dec 20 09:00:00 2026"')
        line = self.judge("pacemaker", "cib.xml", text)
        self.assertIn("OK: 1 of 2 nodes online", line)
        self.assertNotIn("joining", line)

    def test_a_node_that_joins_for_long_is_told_at_the_first_look(self):
        """Since Pacemaker 2.1.7 the CIB says since when it is there; the status is of the latest operation in it, 1797750000."""
        for came, line in ((1797742800, "CLUSTER WARNING: n2 has been joining the cluster for 2h (node-pending-long)"),
                           (1797749990, "CLUSTER OK: 1 of 2 nodes online, 2 of 2 instances running (corosync not checked)")):
            joins = state(2, in_ccm=str(came), crmd=str(came), join="pending")
            self.assertEqual(self.tell(state(1, CUT + ran("web", 1)) + joins, WEB), line)

    def test_a_node_whose_pacemaker_has_just_stopped_is_told_at_the_first_look(self):
        """A node that joins has its Pacemaker already, which the status does not tell apart."""
        for peer, line in (("offline", "CLUSTER WARNING: n2 is running corosync but not Pacemaker (node-offline)"),
                           ("online", "CLUSTER OK: 1 of 2 nodes online, 2 of 2 instances running (corosync not checked)")):
            stopped = state(2, ran("web", 2, 0, "stop"), crmd=peer, join="down", expected="down")
            self.assertEqual(self.tell(state(1, CUT + ran("web", 1)) + stopped, WEB), line)

    def test_what_is_down_does_not_work_again(self):
        """It did after its first failure, and has stopped since."""
        first = ran("web", 1, 1, "monitor").replace('"9"', '"5"', 1).replace("_last_0", "_last_failure_0").replace("</lrm_resource>", "")
        again = ran("web", 1, 0, "monitor").replace('"9"', '"7"', 1).replace('interval="0"', 'interval="10000"').replace("_last_0", "_monitor_10000")
        for task, works in (("stop", False), ("start", True)):
            last = again.partition(">")[2].replace("</lrm_resource>", "") + ran("web", 1, 0, task).partition(">")[2]
            line = self.judge("pacemaker", "cib.xml", cib(state(1, CUT + first + last) + state(2), WEB), "--only=failed-action-old")
            self.assertEqual("recovered" in line, works, line)

    def test_a_rule_that_bans_every_node_is_quoted(self):
        rule = ('<rsc_location id="room-1" rsc="a"><rule id="r" score="-INFINITY"><expression id="e" attribute="room" operation="ne" value="one"/>'
                "</rule></rsc_location>")
        self.assertIn("a is down: it is banned on n1 and n2 (constraint room-1: room ne one)", self.tell(state(1, CUT) + state(2), dummy("a"), rule))

    def test_several_things_are_banned_each(self):
        bans = "".join(f'<rsc_location id="{name}{n}" rsc="{name}" node="n{n}" score="-INFINITY"/>' for name in ("a", "b") for n in (1, 2))
        self.assertEqual(self.tell(state(1, CUT) + state(2), dummy("a") + dummy("b"), bans),
                         "CLUSTER CRITICAL: a and b are down: each is banned on n1 and n2 (resource-stopped)")

    def test_what_is_said_of_several_is_said_of_them_all(self):
        for names, line in ((("a",), "a is still running but no longer configured"), (("a", "b"), "a and b are still running but no longer configured")):
            left = "".join(ran(name, 1) for name in names)
            self.assertEqual(self.tell(state(1, CUT + left) + state(2)), f"CLUSTER WARNING: {line} (resource-orphaned)")

    def test_whose_fencing_a_failure_calls_for(self):
        for action, why in (("fence", "because web failed"), ("restart", None)):
            monitor = f'<operations><op id="o" name="monitor" interval="10s" on-fail="{action}"/></operations>'
            failed = ran("web", 2, 1, "monitor").replace('interval="0"', 'interval="10000"').replace("_monitor_0", "_monitor_10000")
            line = self.tell(state(1, CUT) + state(2, ran("web", 2).replace("</lrm_resource>", "") + failed.partition(">")[2]), dummy("web", monitor))
            self.assertEqual(f"n2 is UNCLEAN {why}: waiting for Pacemaker to fence it" in line, why is not None, line)


def meta(owner, **pairs):
    inside = "".join(f'<nvpair id="{owner}-{name}" name="{name.replace("_", "-")}" value="{value}"/>' for name, value in pairs.items())
    return f'<meta_attributes id="{owner}-m">{inside}</meta_attributes>'


def with_pair(text, node, name, value):
    """The CIB in which a node has an attribute of its own."""
    return text.replace(f'uname="n{node}"/>', f'uname="n{node}"><instance_attributes id="a{node}"><nvpair id="a{node}1" name="{name}" value="{value}"/>'
                        "</instance_attributes></node>", 1)


class Hosts(Verdicts):
    """What a failed, stopped or left resource has to do with the nodes, and with those that it makes itself."""

    REMOTE = 'class="ocf" provider="pacemaker" type="remote"'

    def tell(self, text):
        return self.judge("pacemaker", "cib.xml", text)

    def test_a_member_of_a_group_is_not_held_up_by_a_later_one(self):
        group = f'<group id="all">{dummy("a")}{dummy("b")}{dummy("c", meta("c", is_managed="false"))}</group>'
        text = cib(state(1, CUT) + state(2), group)
        for node in (1, 2):
            text = with_pair(text, node, "standby", "on")
        self.assertIn("CLUSTER CRITICAL: a is down: n1 and n2 are in standby", self.tell(text))

    def test_a_member_of_a_group_waits_until_a_later_one_has_stopped(self):
        options = '<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
        text = cib(state(1, ran("b", 1, 1, "stop")) + state(2), f'<group id="all">{dummy("a")}{dummy("b")}</group>')
        self.assertIn("CLUSTER CRITICAL: b has failed on n1; a is down; reason: stop: error", self.tell(text.replace("<crm_config/>", options)))

    def test_a_node_takes_nothing_with_a_health_below_zero(self):
        """It need not be -INFINITY."""
        options = ('<crm_config><cluster_property_set id="o"><nvpair id="o1" name="node-health-strategy" value="custom"/>'
                   '<nvpair id="o2" name="node-health-red" value="-100"/></cluster_property_set></crm_config>')
        status = "".join(state(n, CUT if n == 1 else "").replace(
            "<lrm id", f'<transient_attributes id="{n}"><instance_attributes id="t{n}"><nvpair id="t{n}1" name="#health-disk" value="red"/>'
            "</instance_attributes></transient_attributes><lrm id") for n in (1, 2))
        self.assertIn("web is down: n1 and n2 have red health", self.tell(cib(status, WEB).replace("<crm_config/>", options)))

    def test_nodes_without_room_are_told_at_once(self):
        def size(name, memory):
            return f'<utilization id="u{name}"><nvpair id="u{name}1" name="memory" value="{memory}"/></utilization>'

        options = '<crm_config><cluster_property_set id="o"><nvpair id="o1" name="placement-strategy" value="balanced"/></cluster_property_set></crm_config>'
        text = cib(state(1, CUT) + state(2), dummy("vm", size("vm", 60))).replace("<crm_config/>", options)
        for node in (1, 2):
            text = text.replace(f'uname="n{node}"/>', f'uname="n{node}">{size(node, 40)}</node>', 1)
        self.assertIn("vm is down: n1 and n2 have insufficient memory (60 needed, 40 free)", self.tell(text))
        # Nothing is won by opening a node that has no room either.
        text = text.replace('uname="n2">', 'uname="n2"><instance_attributes id="a2"><nvpair id="a21" name="standby" value="on"/></instance_attributes>', 1)
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off", "--format=json").stdout
        self.assertEqual(json.loads(page)["clusters"][0]["problems"][0]["command"], "crm_simulate --live-check --show-utilization")

    def test_what_cannot_start_here_might_elsewhere(self):
        count = ('<transient_attributes id="1"><instance_attributes id="t"><nvpair id="t1" name="fail-count-web#start_0" value="INFINITY"/>'
                 "</instance_attributes></transient_attributes><lrm id")
        text = cib(state(1, CUT + refused("web", 1, "no licence")).replace("<lrm id", count) + state(2), WEB)
        self.assertIn("CLUSTER CRITICAL: web cannot start on n1: n2 is in standby; reason: no licence (resource-stopped)",
                      self.tell(with_pair(text, 2, "standby", "on")))

    def test_a_remote_node_is_away_with_its_connection(self):
        far = f'<primitive id="far" {self.REMOTE}>{meta("far", target_role="Stopped")}</primitive>'
        text = cib(state(1, CUT + ran("far", 1, 0, "stop", self.REMOTE)) + state(2) + '<node_state id="far" uname="far"/>', far)
        self.assertEqual(self.tell(text), "CLUSTER WARNING: remote node far is offline: its connection is disabled (node-offline)")
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off", "--format=json").stdout
        self.assertEqual(json.loads(page)["clusters"][0]["problems"][0]["command"], "crm_resource --meta -r far -p target-role -v Started")

    def test_a_guest_is_left_alone_with_its_machine(self):
        machine = dummy("vm", meta("vm", remote_node="inner", is_managed="false"))
        status = state(1, CUT + ran("vm", 1) + ran("inner", 1, kind=self.REMOTE)) + state(2)
        self.assertEqual(self.tell(cib(status, machine)), "CLUSTER WARNING: vm is unmanaged: Pacemaker will not start, stop or recover it (resource-unmanaged)")

    def test_a_guest_is_in_maintenance_with_its_host(self):
        status = (state(1, CUT + ran("vm", 1) + ran("inner", 1, kind=self.REMOTE)) + state(2)
                  + f'<node_state id="inner" uname="inner"><lrm id="inner"><lrm_resources>{ran("web", 1)}</lrm_resources></lrm></node_state>')
        text = with_pair(cib(status, dummy("vm", meta("vm", remote_node="inner")) + WEB), 1, "maintenance", "true")
        self.assertEqual(self.tell(text), "CLUSTER WARNING: n1 is in maintenance: new failures there will not be recovered (node-maintenance)")

    def test_a_guest_waits_for_a_ticket_with_its_container(self):
        bundle = f'<bundle id="box"><podman image="x" replicas="1"/><network ip-range-start="192.0.2.20"/>{WEB}</bundle>'
        text = cib(state(1, CUT) + state(2) + "<tickets/>", bundle, '<rsc_ticket id="t" rsc="box" ticket="north" loss-policy="stop"/>')
        self.assertEqual(self.tell(text.replace("<tickets/>", '<tickets><ticket_state id="north" granted="false"/></tickets>')),
                         "CLUSTER WARNING: ticket north is not granted: dependent resources cannot run (ticket-not-granted)")

    def test_what_may_not_lead_is_still_wanted(self):
        clone = f'<clone id="dbs">{meta("dbs", promotable="true", target_role="Unpromoted")}{dummy("db")}</clone>'
        bans = "".join(f'<rsc_location id="b{n}" rsc="dbs" node="n{n}" score="-INFINITY"/>' for n in (1, 2))
        self.assertIn("CLUSTER CRITICAL: dbs is down: it is banned on n1 and n2 (resource-stopped)", self.tell(cib(state(1, CUT) + state(2), clone, bans)))

    def test_what_was_in_a_guest_went_with_it(self):
        """Pacemaker calls machine and service failed until the guest is back."""
        status = (state(1, CUT + refused("vm", 1, "no image")) + state(2, refused("vm", 2, "no image"))
                  + f'<node_state id="inner" uname="inner"><lrm id="inner"><lrm_resources>{ran("web", 1)}</lrm_resources></lrm></node_state>')
        self.assertEqual(self.tell(cib(status, dummy("vm", meta("vm", remote_node="inner")) + WEB)),
                         "CLUSTER CRITICAL: vm cannot start on n1 and n2; web is also down; reason: no image (resource-stopped)")

    def test_what_has_failed_and_is_down_is_found_by_either_code(self):
        status = (state(1, CUT + refused("vm", 1, "no image")) + state(2, refused("vm", 2, "no image"))
                  + f'<node_state id="inner" uname="inner"><lrm id="inner"><lrm_resources>{ran("web", 1)}</lrm_resources></lrm></node_state>')
        text = cib(status, dummy("vm", meta("vm", remote_node="inner")) + WEB)
        for code, words in (("resource-failed", "vm has failed; reason: start: error, no image"),
                            ("resource-stopped", "vm cannot start on n1 and n2; web is also down; reason: no image")):
            self.assertIn(words, self.judge("pacemaker", "cib.xml", text, f"--only={code}:vm"))

    def test_a_bundle_does_not_run_in_part_when_its_container_does_not(self):
        bundle = f'<bundle id="box"><podman image="x" replicas="1"/><network ip-range-start="192.0.2.20"/>{WEB}</bundle>'
        container = "box-podman-0"
        status = (state(1, CUT + refused(container, 1, "no image")) + state(2, refused(container, 2, "no image"))
                  + f'<node_state id="box-0" uname="box-0"><lrm id="box-0"><lrm_resources>{ran("web", 1)}</lrm_resources></lrm></node_state>')
        self.assertEqual(self.tell(cib(status, bundle)), "CLUSTER CRITICAL: box cannot start on n1 and n2; reason: no image (resource-stopped)")

    def test_a_replica_went_with_its_node(self):
        """Nothing has failed of its container, and the other one serves."""
        def replica(k, node, task):
            return ran(f"box-podman-{k}", node, 0, task) + ran(f"box-{k}", node, 0, task, self.REMOTE)

        bundle = f'<bundle id="box"><podman image="x" replicas="2"/><network control-port="3121"/>{WEB}</bundle>'
        guests = "".join(f'<node_state id="box-{k}" uname="box-{k}"><lrm id="box-{k}"><lrm_resources>{ran("web", 1)}</lrm_resources></lrm></node_state>'
                         for k in (0, 1))
        away = state(2, replica(0, 2, "stop"), in_ccm="false", crmd="offline", join="down", expected="down")
        line = self.tell(cib(state(1, CUT + replica(1, 1, "start")) + away + guests, bundle))
        self.assertTrue(line.startswith("CLUSTER WARNING: n2 is offline"), line)

    def test_a_replica_that_follows_another_resource_has_no_second_place(self):
        bundle = f'<bundle id="box"><podman image="x" replicas="2"/><network control-port="3121"/>{dummy("app")}</bundle>'
        tie = '<rsc_colocation id="t" rsc="box" with-rsc="web" score="INFINITY"/>'
        guests = f'<node_state id="box-0" uname="box-0"><lrm id="box-0"><lrm_resources>{ran("app", 1)}</lrm_resources></lrm></node_state>'
        status = state(1, CUT + ran("web", 1) + ran("box-podman-0", 1) + ran("box-0", 1, kind=self.REMOTE)) + state(2) + guests
        self.assertEqual(self.tell(cib(status, WEB + bundle, tie)),
                         "CLUSTER WARNING: app replica 1 is offline: no node is left for another replica (node-offline)")

    def test_what_has_failed_and_is_left_alone_needs_both_steps(self):
        failed = refused("web", 1, "no licence")
        text = cib(state(1, CUT + failed) + state(2), dummy("web", meta("web", is_managed="false")))
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off", "--format=json").stdout
        first = json.loads(page)["clusters"][0]["problems"][0]
        self.assertEqual((first["text"], first["command"], first["otherwise_command"]),
                         ("web is down (start: error, no licence): it is unmanaged",
                          "crm_resource --meta -r web -p is-managed -v true", "crm_resource --cleanup -r web"))

    def test_what_is_left_alone_and_has_no_place_needs_both_steps(self):
        text = cib(state(1, CUT) + state(2), dummy("web", meta("web", is_managed="false")))
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', with_pair(with_pair(text, 1, 'standby', 'on'), 2, 'standby', 'on'))}",
                   "--corosync=off", "--haproxy=off", "--format=json").stdout
        problem = next(p for p in json.loads(page)["clusters"][0]["problems"] if p["subject"] == "web")
        self.assertEqual((problem["text"], problem["command"], problem["otherwise_command"]),
                         ("web is down: it is unmanaged and no node can run it: n1 and n2 are in standby",
                          "crm_resource --meta -r web -p is-managed -v true", "crm_standby --delete -N n2"))

    def test_what_may_run_only_in_guests_waits_for_them(self):
        machine = dummy("vm", meta("vm", remote_node="inner", target_role="Stopped"))
        bans = "".join(f'<rsc_location id="b{n}" rsc="web" node="n{n}" score="-INFINITY"/>' for n in (1, 2))
        self.assertIn("web is down: it is banned on n1 and n2; vm is disabled (target-role=Stopped) (resource-stopped)",
                      self.tell(cib(state(1, CUT) + state(2), machine + WEB, bans)))


class Known(Verdicts):
    """Who has acknowledged something hears no more of it, and still of what people miss by it."""

    def tell(self, text, *codes):
        env = {"HOME": self.folder.name}
        source = [f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off"]
        for code in codes:
            run("ack", code, "--for=2h", *source, env=env)
        return run("check", "--honour-acks", *source, env=env).stdout.split(" | ")[0]

    def test_a_lost_node_is_not_what_was_on_it(self):
        lost = cib(state(1, CUT) + state(2, ran("web", 2), in_ccm="false", crmd="offline", join="down"), WEB)
        self.assertEqual(self.tell(lost), "CLUSTER CRITICAL: n2 is UNCLEAN: waiting for Pacemaker to fence it; web is down (node-unclean)")
        self.assertEqual(self.tell(lost, "node-unclean"), "CLUSTER CRITICAL: web was lost with n2 (resource-stopped)")
        self.assertIn("CLUSTER OK", self.tell(lost, "resource-stopped:web"))

    def test_a_clone_is_lost_with_the_only_node_that_it_was_on(self):
        clone = '<clone id="webs"><meta_attributes id="m"><nvpair id="m1" name="clone-max" value="{}"/></meta_attributes>' + WEB + "</clone>"
        gone = state(2, ran("web", 2), in_ccm="false", crmd="offline", join="down")
        for most, here, down in ((1, "", "; webs is down"), (2, ran("web", 1, 7, "monitor"), "; webs is down"), (2, ran("web", 1), "")):
            self.assertEqual(self.tell(cib(state(1, CUT + here) + gone, clone.format(most))),
                             f"CLUSTER CRITICAL: n2 is UNCLEAN: waiting for Pacemaker to fence it{down} (node-unclean)")

    def test_nobody_leads_where_the_leader_was_lost(self):
        clone = ('<clone id="dbs"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>'
                 '<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>')
        score = ('<transient_attributes id="1"><instance_attributes id="t"><nvpair id="t1" name="master-db" value="5"/></instance_attributes>'
                 "</transient_attributes><lrm id")
        lost = cib(state(1, CUT + ran("db", 1)).replace("<lrm id", score)
                   + state(2, ran("db", 2, task="promote"), in_ccm="false", crmd="offline", join="down"), clone)
        self.assertEqual(self.tell(lost, "node-unclean"), "CLUSTER CRITICAL: dbs has no promoted instance (resource-not-promoted)")
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', lost)}", "--corosync=off", "--haproxy=off").stdout
        self.assertIn("impact   only dbs is affected\n", page)

    def test_users_keep_a_clone_that_has_lost_one_instance(self):
        clone = '<clone id="dbs"><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/></clone>'
        text = cib(state(1, CUT + ran("db", 1)) + state(2, ran("db", 2, task="stop")), clone)
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off").stdout
        self.assertIn("impact   dbs is still running on another node\n", page)

    def test_what_is_missing_of_a_ticket(self):
        needs = '<rsc_ticket id="t" rsc="web" ticket="north" loss-policy="stop"/>'
        for granted, standby, missing in (("false", "false", "granted"), ("true", "true", "activated")):
            text = cib(state(1, CUT) + state(2), WEB, needs).replace(
                "</status>", f'<tickets><ticket_state id="north" granted="{granted}" standby="{standby}"/></tickets></status>')
            self.assertIn(f"web is not running: ticket north must be {missing} first", self.tell(text, "ticket-not-granted"))

    def test_nobody_misses_a_fencing_device(self):
        failed = CUT.replace("cut_start_0", "cut_monitor_10000").replace('"start"', '"monitor"').replace('interval="0"', 'interval="10000"')
        text = cib(state(1, failed.replace('"0:0;', '"0:1;').replace('rc-code="0"', 'rc-code="1"')) + state(2))
        self.assertIn("cut has failed on n1; reason: monitor: error", self.tell(text))
        page = run("snapshot", f"--pacemaker=cib:{self.write('cib.xml', text)}", "--corosync=off", "--haproxy=off").stdout
        self.assertNotIn("only cut is affected", page)

    def test_maintenance_is_also_that_nothing_is_managed(self):
        mode = '<crm_config><cluster_property_set id="o"><nvpair id="o1" name="maintenance-mode" value="true"/></cluster_property_set></crm_config>'
        for text, code in ((cib().replace("<crm_config/>", mode), "maintenance-mode"),
                           (cib().replace('uname="n1"/>', 'uname="n1"><instance_attributes id="i"><nvpair id="i1" name="maintenance" value="true"/>'
                                          "</instance_attributes></node>", 1), "node-maintenance")):
            with self.subTest(code):
                self.assertIn("CLUSTER WARNING", self.tell(text))
                self.assertIn("CLUSTER OK", self.tell(text, code))


class Both(Verdicts):
    def test_a_backend_is_down_with_its_resource(self):
        """One that has the name of the resource is not named again."""
        clone = f'<clone id="webs">{dummy("web")}</clone>'
        status = state(1, CUT + refused("web", 1, "no licence")) + state(2, refused("web", 2, "no licence"))
        rows = "# pxname,svname,status,type,check_status\n{0},n1,DOWN,2,L4CON\n{0},n2,DOWN,2,L4CON\n{0},BACKEND,DOWN,1,\n\n"
        for backend, missed in (("web", "; backend web is also down"), ("webs", "")):
            line = run("check", "--corosync=off", f"--pacemaker=cib:{self.write('cib.xml', cib(status, clone))}",
                       f"--haproxy=lb=file:{self.write('stats.csv', rows.format(backend))}").stdout.split(" | ")[0]
            self.assertEqual(line, f"CLUSTER CRITICAL: webs cannot start on n1 and n2{missed}; reason: no licence (resource-stopped)")

    def test_a_backend_is_down_with_what_somebody_has_stopped(self):
        """People miss it all the same: it comes first, and says how it ends."""
        rows = "# pxname,svname,status,type,check_status\nweb,n1,DOWN,2,L4CON\nweb,n2,DOWN,2,L4CON\nweb,BACKEND,DOWN,1,\n\n"
        clone = f'<clone id="webs">{meta("webs", target_role="Stopped")}{dummy("web")}</clone>'
        source = [f"--pacemaker=cib:{self.write('cib.xml', cib(state(1, CUT) + state(2), clone))}", f"--haproxy=lb=file:{self.write('stats.csv', rows)}"]
        first = json.loads(run("snapshot", "--format=json", "--corosync=off", *source).stdout)["clusters"][0]["problems"][0]
        self.assertEqual((first["severity"], first["text"], first["command"]),
                         ("critical", "webs is disabled (target-role=Stopped); backend web is down",
                          "crm_resource --meta -r webs -p target-role -v Started"))

    def test_servers_are_down_with_what_is_behind_them(self):
        rows = "# pxname,svname,status,type,check_status\nweb,n1,{},2,L7STS\nweb,n2,DOWN,2,L7STS\nweb,BACKEND,{},1,\n\n"
        clone = f'<clone id="webs">{meta("webs", promotable="{}")}{dummy("web")}</clone>'
        for leads, here, words in (("false", "UP", "webs is down on n2: it should be running there; reason: start: error, no licence (resource-stopped)"),
                                   ("true", "DOWN", "webs has no promoted instance: its agent has not set a usable promotion score on any node; "
                                    "backend web is down "
                                    "(resource-not-promoted)")):
            status = state(1, CUT + ran("web", 1)) + state(2, refused("web", 2, "no licence") if here == "UP" else ran("web", 2))
            line = run("check", "--corosync=off", f"--pacemaker=cib:{self.write('cib.xml', cib(status, clone.replace('{}', leads)))}",
                       f"--haproxy=lb=file:{self.write('stats.csv', rows.format(here, here))}").stdout.split(" | ")[0]
            self.assertEqual(line, f"CLUSTER {'WARNING' if here == 'UP' else 'CRITICAL'}: {words}")


class Servers(Verdicts):
    def test_a_server_that_has_begun_to_fail_is_told_from_reading_to_reading(self):
        """A month of good answers says nothing of the last minute."""
        head = "# pxname,svname,status,type,weight,stot,lbtot,hrsp_2xx,hrsp_5xx,check_status"
        path = self.write("state", "")
        for errors, well in ((0, True), (40, False)):
            text = f"{head}\nweb,s1,UP,2,1,{90000 + errors},{90000 + errors},90000,{errors},L4OK\nweb,BACKEND,UP,1,1,,,90000,{errors},\n\n"
            line = self.judge("haproxy", "stats.csv", text, f"--state={path}")
            self.assertRegex(line, "^CLUSTER OK: 1 of 1 servers up$" if well else "^CLUSTER CRITICAL: backend web is failing nearly every request: "
                             r"all of its servers are failing, yet pass their health checks \(server-fails-requests\); "
                             r"web: 40 of 40 requests failed in the last \w+; the application returned 5xx \(application-errors\)$")


class Explained(Verdicts):
    """Which of several problems is the cause, and what is said of it."""

    def problems(self, text, *args):
        result = run("snapshot", "--format=json", "--haproxy=off", *(args or ["--corosync=off"]), "--pacemaker=cib:" + self.write("cib.xml", text))
        found = json.loads(result.stdout)["clusters"][0]["problems"]
        return {problem["code"]: {**problem, "root": found[problem["cause"]]["code"] if problem["cause"] is not None else None}
                for problem in reversed(found)}

    def failed(self, resource, node, task="monitor", interval=10000):
        return (ran(resource, node).replace("</lrm_resource>", "") + ran(resource, node, 1, task).partition(">")[2]
                .replace('interval="0"', f'interval="{interval}"').replace("_last_0", "_last_failure_0").replace(f"_{task}_0", f"_{task}_{interval}"))

    def test_a_failure_that_puts_its_node_into_standby(self):
        monitor = '<operations><op id="o" name="monitor" interval="10s" on-fail="standby"/></operations>'
        text = cib(state(1, CUT + ran("web", 1)) + state(2, self.failed("web", 2)), dummy("web", monitor))
        found = self.problems(text)["node-standby"]
        self.assertEqual((found["subject"], found["root"]), ("n2", "failed-action"))
        self.assertIn("n2 is in standby after a failure of web", found["text"])
        self.assertIsNone(self.problems(with_pair(text.replace('"standby"', '"restart"'), 2, "standby", "on"))["node-standby"]["root"])

    def test_a_blocked_resource_that_is_tried_again(self):
        off = '<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
        for more, expires in ((meta("web", failure_timeout="2min"), True), ("", False)):
            text = cib(state(1, ran("web", 1, 1, "stop")) + state(2), dummy("web", more)).replace("<crm_config/>", off)
            self.assertEqual("the failure expires" in self.problems(text)["resource-blocked"]["text"], expires)

    def test_what_the_words_of_an_agent_mean(self):
        off = '<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
        stuck = ran("web", 1, 1, "stop").replace('exit-reason=""', 'exit-reason="write: No space left on device"')
        found = self.problems(cib(state(1, stuck) + state(2), dummy("web")).replace("<crm_config/>", off))["resource-failed"]
        self.assertIn(": the disk is full", found["text"])
        self.assertEqual((found["command"], found["otherwise_command"]), ("ssh n1 df --human-readable", "holter job recover web n1"))
        for words, meaning in (("write: No space left on device", ": the disk is full or read-only"), ("own words", "")):
            failed = ran("web", 1, 1).replace('exit-reason=""', f'exit-reason="{words}"')
            found = self.problems(cib(state(1, CUT + failed) + state(2), dummy("web")))["resource-failed"]
            self.assertEqual(found["text"], f"web has failed on n1 (start: error, {words}){meaning}")

    def test_a_guest_that_does_not_answer(self):
        remote = 'class="ocf" provider="pacemaker" type="remote"'
        entries = ran("vm", 1, task="stop") + ran("guest", 1, 1, kind=remote)
        text = cib(state(1, CUT + entries) + state(2, ran("vm", 2, task="stop") + ran("guest", 2, 1, kind=remote)),
                   dummy("vm", meta("vm", remote_node="guest")))
        found = self.problems(text)
        self.assertIn("guest guest is not responding: vm starts, but its pacemaker_remote is unreachable", found["node-offline"]["text"])
        self.assertEqual((found["node-offline"]["root"], found["resource-stopped"]["root"]), (None, "node-offline"))

    def test_a_constraint_that_depends_on_the_time(self):
        rule = ('<rsc_location id="by-day" rsc="web"><rule id="r" score="-INFINITY"><date_expression id="e" operation="date_spec">'
                '<date_spec id="s" hours="0-7"/></date_expression></rule></rsc_location>')
        found = self.problems(cib(state(1, CUT) + state(2), dummy("web"), rule))["resource-stopped"]
        self.assertEqual((found["text"], found["command"]),
                         ("web is down: constraint by-day may currently prevent it from running", "crm_resource --constraints -r web"))

    def test_what_was_started_outside_of_the_cluster(self):
        found = self.problems(cib(state(1, CUT + ran("web", 1)) + state(2, ran("web", 2, task="monitor")), dummy("web")))
        self.assertIn("it was started on n2 outside the cluster", found["resource-multiple-active"]["text"])
        found = self.problems(cib(state(1, CUT + ran("web", 1)) + state(2, ran("web", 2)), dummy("web")))
        self.assertNotIn("outside", found["resource-multiple-active"]["text"])

    def test_a_corosync_that_listens_on_its_own_host_alone(self):
        links = ("Quorum information\nQuorate: No\nVotequorum information\nExpected votes: 2\nTotal votes: 1\nQuorum: 2 Activity blocked\n"
                 "Membership information\n Nodeid Votes Name\n 1 1 n1 (local)\nLocal node ID 1, transport {}\nLINK ID 0 udp\n\taddr\t= {}\n\tstatus:\n"
                 "\t\tnodeid: 1:\tlocalhost\n\t\tnodeid: 2:\tdisconnected\n")
        lost = cib(state(1, CUT) + state(2, in_ccm="false", crmd="offline", join="down")).replace('have-quorum="1"', 'have-quorum="0"')
        for transport in ("udpu", "knet"):
            for address, root in (("127.0.1.1", "corosync-on-loopback"), ("10.0.0.1", None)):
                corosync = "--corosync=file:" + self.write("links.txt", links.format(transport, address))
                found = self.problems(lost, corosync)
                self.assertEqual(found["no-quorum"]["root"], root)
                self.assertEqual("corosync-on-loopback" in found, root is not None)


if __name__ == "__main__":
    main()
