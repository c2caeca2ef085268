#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The VIP of a real keepalived: its holder, its failover, and the settings that break it."""

import json
import os
import re
import subprocess

import cli_case
import overlap
from cli_case import HOLTER, LONG_TIMEOUT, wait_until
from pair_case import KEEPALIVED, START_KEEPALIVED, VIP, WANTS, Pair


class Vip(Pair):
    def test_root_reads_no_file_that_an_unprivileged_process_names(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP))
        self.on("lb1", f"install -m 600 {conf} /run/private.conf; ln -s /bin/sh /run/keepalived;"
                       "setpriv --reuid=1 /run/keepalived -c 'sleep 600; :' -f /run/private.conf >/dev/null 2>&1 &")
        self.await_success("lb1", "grep -qs keepalived /proc/[0-9]*/comm")
        report = self.report("lb1")
        self.assertIn("host\tlb1", report)
        self.assertNotIn("vrrp\t", report)

    def test_a_process_that_validates_a_file_is_no_daemon(self):
        def report_during(program, option):
            """A copy of the shell stands in, because the real program exits too soon."""
            # The helper waits for adverts only while its input is open.
            ask = f"holter-service-ask network socket={self.folder.name}/lb1.sock </run/input | sed /^end$/q 3>/run/input"
            return self.on("lb1", f"cp /bin/sh /run/{program}; /run/{program} -ec '{ask}' {option} -f /run/draft")

        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP))
        self.on("lb1", f"cp {conf} /run/draft; mkfifo /run/input")
        self.stop_haproxy("lb1")
        self.assertRegex(self.report("lb1"), "stopped\t/etc/haproxy/haproxy.cfg")
        self.assertIn("vrrp\t", report_during("keepalived", "-c /run/checkers.pid"))
        for option in "-t", "--config-test", "--config-test=/run/log":
            self.assertEqual(re.findall("(?m)^(host|vrrp)\t", report_during("keepalived", option)), ["host"])
        self.on("lb1", "cp /etc/haproxy/haproxy.cfg /run/draft")
        self.assertIn("running\t/run/draft", report_during("haproxy", "-q"))
        self.assertIn("stopped\t/etc/haproxy/haproxy.cfg", report_during("haproxy", "-c"))

    def test_a_host_without_the_helper_is_not_checked(self):
        self.start()
        ssh = os.path.join(self.folder.name, "ssh")
        with open(ssh, encoding="utf-8") as script:
            self.write("ssh", script.read().replace("\n", '\ncase "$*" in *holter-loader*) ;; *lb2*holter-service-ask*) exit 127 ;; esac\n', 1))
        self.assertRegex(self.holter("check"), f"VIP {VIP} on lb1.*VIPs and units on lb2 not checked: the node reader failed")

    def test_a_helper_that_hangs_is_not_ok(self):
        with open(os.path.join(self.folder.name, "ssh"), encoding="utf-8") as script:
            self.write("ssh", script.read().replace("\n", '\ncase "$*" in *lb2*holter-service-ask*network*) exec sleep 60 ;; esac\n', 1))
        self.assertRegex(self.holter("check", "--timeout=10s"), "holter cannot check the VIPs and daemons on lb2")

    def test_the_vip_fails_over_until_no_host_is_left(self):
        self.start()
        self.assertRegex(self.holter("check"), f"OK: .*VIP {VIP} on lb1")
        self.on("lb1", "touch /run/fail")
        self.await_vip("lb2")
        self.await_vip("lb1", held=False)
        self.assertRegex(self.holter("check"), f"WARNING: VIP {VIP} cannot fail over to lb1.*script alive failed")
        self.on("lb2", "touch /run/fail")
        self.await_log("lb2", "Entering FAULT")
        self.await_vip("lb2", held=False)
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is not on any host")

    def start_one(self, name, *changes, options="", output=">/run/log 2>&1", logged="Entering"):
        text = KEEPALIVED.format(router=51, priority=103 - int(name[-1]), weight=0, vip=VIP)
        for old, new in changes:
            text = text.replace(old, new)
        self.on(name, f"cp {self.write('conf', text)} /etc/keepalived/keepalived.conf; ({START_KEEPALIVED} {options} {output}) >/dev/null &")
        self.await_log(name, logged)

    def test_a_sample_keepalived_conf_counts_only_with_a_sign_of_use(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip="192.168.200.16"))
        self.on("lb1", f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertNotRegex(self.discover("--host=lb1"), "WARNING|CRITICAL|keepalived")
        self.on("lb1", "echo 99999 >/run/keepalived.pid")
        self.assertIn("CRITICAL: VIP 192.168.200.16", self.discover("--host=lb1"))
        self.on("lb1", "rm /run/keepalived.pid")
        self.imitate_systemd("lb1")
        self.assertNotRegex(self.discover("--host=lb1"), "WARNING|CRITICAL|keepalived")
        self.on("lb1", f"touch {WANTS}/keepalived.service")
        self.assertIn("CRITICAL: VIP 192.168.200.16", self.discover("--host=lb1"))

    def test_without_systemd_a_sites_own_keepalived_conf_is_in_use(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip="192.0.2.101"))
        self.on("lb1", f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertIn("CRITICAL: VIP 192.0.2.101 is not on any host", self.discover("--host=lb1"))
        self.imitate_systemd("lb1")
        self.assertRegex(self.discover("--host=lb1"), "OK: .*it is stopped and not enabled")

    def test_a_renamed_keepalived_is_read_with_its_config_id(self):
        self.start_one("lb1", (VIP, f"@dc.east {VIP}"), ("script_user root", "script_user root\nprocess_name a\nvrrp_process_name b"),
                       options="-i dc.east")
        self.await_vip("lb1")
        self.assertRegex(self.check_on("lb1"), f"OK: .*VIP {VIP} on lb1")

    def test_adverts_with_an_authentication_header_are_heard(self):
        changes = ("vrrp_version 3", ""), ("advert_int 0.5", "authentication {\nauth_type AH\nauth_pass x\n}")
        self.start_one("lb1", *changes)
        self.await_vip("lb1")
        self.start_one("lb2", *changes)
        self.assertRegex(self.check_on("lb2"), f"OK: .*VIP {VIP} on 192.0.2.1\\b.*active HAProxy not checked")

    def test_an_edit_of_keepalived_conf_is_a_draft_until_the_reload(self):
        self.start_one("lb1")
        self.await_vip("lb1")
        self.on("lb1", f"sed -i s/{VIP}/192.0.2.101/ /etc/keepalived/keepalived.conf")
        self.assertRegex(self.check_on("lb1"), "WARNING: VIP 192.0.2.101 .*probably not been reloaded")
        self.on("lb1", "kill -HUP $(cat /run/keepalived.pid)")
        self.await_log("lb1", "Reloading")
        self.assertNotIn("keepalived-draft", self.report("lb1"))

    def test_a_hung_journal_hides_no_outage(self):
        self.stand_in("journalctl", 'case "$*" in *_PID=*) exec sleep 600 ;; esac')
        self.on("lb1", "touch /run/fail")
        self.start_one("lb1", output="2>&1 | cat >/run/log", logged="failed")
        self.assertIn(f"CRITICAL: VIP {VIP} is not on any host", self.check_on("lb1"))

    def test_two_masters(self):
        self.start(routers=(51, 52))
        self.await_vip("lb2")
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is active on lb1 and lb2.*virtual_router_id differs")
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-conf-differs")

    def test_the_holder_has_no_haproxy(self):
        self.start()
        self.on("lb1", "echo nonsense >>/etc/haproxy/haproxy.cfg")
        self.stop_haproxy("lb1")
        self.assertRegex(self.holter("check"), "CRITICAL: haproxy.cfg is invalid on lb1.*HAProxy cannot start")
        self.assertRegex(self.holter("snapshot", "--format=json"), f"HAProxy is not running on lb1: it holds VIP {VIP}")

    def test_the_holder_hangs_and_no_haproxy_cfg_is_readable(self):
        self.start()
        for name in self.pids:
            self.on(name, "rm /etc/haproxy/haproxy.cfg")
        self.assertRegex(self.holter("check"), f"OK: .*VIP {VIP} on lb1")
        self.suspend_haproxy("lb1")
        self.assertRegex(self.holter("check", "--timeout=10s"), f"CRITICAL: HAProxy is not responding on lb1: it holds VIP {VIP}")

    def test_a_weight_that_cannot_move_the_vip(self):
        self.start(weight=-1)
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-no-failover")

    def test_an_include_for_one_host(self):
        self.start()
        self.on("lb1", "cd /etc/keepalived; mkdir own; printf 'unicast_peer {\\n192.0.2.1\\n}\\n' >own/peers;"
                       "sed -i -e '1i $OWN=own' -e '/priority/a @^elsewhere include ${OWN}/*' keepalived.conf")
        self.assertRegex(self.holter("review", "--format=json"), "on lb1 has only its own address 192.0.2.1 ")

    def test_the_drop_rule_of_strict_mode_is_an_outage(self):
        self.start(template=KEEPALIVED.replace("vrrp_version 3", "vrrp_version 3\nvrrp_strict\nnftables edge"))
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is unreachable on lb1.*because of vrrp_strict")
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-drops-clients")
        self.on("lb1", "sed -i /vrrp_strict/d /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CRITICAL.*because of its previous configuration")

    def test_a_setting_without_its_drop_rule_is_no_outage(self):
        self.start()
        self.on("lb1", "sed -i '/priority/a no_accept' /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CLUSTER OK")

    def test_an_interface_that_does_not_exist(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP).replace("eth0", "bond7"))
        for name in self.pids:
            self.on(name, f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CRITICAL.*interface bond7 does not exist on lb1")

    def test_a_script_that_is_not_installed(self):
        self.start(template=KEEPALIVED.replace("/bin/sh", "/usr/local/bin/check"))
        self.assertIn("Disabling track script alive", self.on("lb1", "cat /run/log"))
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-no-failover")

    def test_a_host_on_its_own_hears_the_master(self):
        self.start()
        self.assertRegex(self.on("lb2", f"{HOLTER} check {LONG_TIMEOUT}", check=False), f"OK: .*VIP {VIP} on 192.0.2.1\\b")

    def test_a_probe_goes_through_the_vip(self):
        self.start()
        conf = self.write("holter.conf", f'cluster shop {{\nprobe = {{"http://{VIP}/", "mail=tcp://{VIP}:25"}}\n}}\n')
        snapshot = json.loads(self.on("lb2", f"{HOLTER} snapshot {LONG_TIMEOUT} --format=json --config={conf}", check=False))
        critical = [(p["code"], p["subject"]) for p in snapshot["clusters"][0]["problems"] if p["severity"] == "critical"]
        self.assertEqual(critical, [("probe-failed", "mail")])

    def test_a_recording_has_the_holders(self):
        self.start(routers=(51, 52))
        self.await_vip("lb2")
        recording = os.path.join(self.folder.name, "recording")
        recorder = subprocess.Popen(self.command("record", f"--recordings={recording}"), env=self.env, stderr=subprocess.DEVNULL)
        self.addCleanup(recorder.wait)
        self.addCleanup(recorder.terminate)

        def replay():
            done = cli_case.run("replay", recording)
            return done.stdout + done.stderr
        wait_until(lambda: f"{VIP} is on several hosts" in replay(), replay, recorder, pause=0.1)


if __name__ == "__main__":
    overlap.main(5)
