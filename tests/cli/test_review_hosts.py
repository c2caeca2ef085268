#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""`holter review` on the files that the real daemons of two hosts have loaded."""

import json
import os
import shutil

import overlap
from pair_case import PATH, Pair

POOL = "listen wiki\n bind :8099\n server a 192.0.2.1:80 check\n server b 192.0.2.1:80 check\n"


class Review(Pair):
    def test_review_has_the_daemons_judge_the_files_of_the_hosts(self):
        self.start()
        self.on("lb1", "echo nonsense >>/etc/haproxy/haproxy.cfg")
        self.on("lb2", "echo gibberish >>/etc/keepalived/keepalived.conf")
        answer = json.loads(self.holter("review", "--format=json"))
        found = [(f["code"], f["evidence"].split(":")[0].split(" (")[0]) for f in answer["findings"] if f["code"] in ("haproxy-refuses", "daemon-warns")]
        self.assertEqual(found, [("haproxy-refuses", "haproxy -c on lb1"), ("daemon-warns", "lb2, keepalived -t of this host")], answer)
        self.assertNotRegex("\n".join(answer["not_checked"]), "lb2: .* stopped at")

    def test_a_passive_host_checks_its_own_file_if_this_one_cannot(self):
        self.stop_haproxy("lb2")
        self.stand_in("haproxy", f'[ "$(hostname)" = lb2 ] || exit 127\nexec {shutil.which("haproxy", path=PATH)} "$@"')
        self.on("lb2", "echo '# edited' >>/etc/haproxy/haproxy.cfg")
        notes = "\n".join(json.loads(self.holter("review", "--format=json"))["not_checked"])
        self.assertIn("its own HAProxy has checked the file for errors", notes)
        self.assertNotIn("haproxy -c was not run", notes)

    def doubled_servers(self):
        findings = json.loads(self.holter("review", "--format=json"))["findings"]
        return sorted(f["evidence"].split(":")[0] for f in findings if f["code"] == "server-address-twice")

    def test_review_reads_the_files_that_haproxy_loads(self):
        self.start()
        pool = self.write("pool", POOL)
        for name in self.pids:
            self.on(name, f"mkdir /etc/haproxy/conf.d; cp {pool} /etc/haproxy/conf.d/wiki.cfg; sed 's/wiki/blog/; s/8099/8098/' {pool} >/run/more")
        self.stop_haproxy("lb1")
        self.on("lb1", "ln -s /dev/null /etc/haproxy/conf.d/masked.cfg")
        self.on("lb1", "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg -f /etc/haproxy/conf.d -f /run/more")
        self.assertEqual(self.doubled_servers(), ["/run/more line 4 on lb1", "conf.d/wiki.cfg line 4 on lb1"])

    def test_review_reads_the_file_in_a_container_and_not_the_hosts(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", f"cat /etc/haproxy/haproxy.cfg {self.write('pool', POOL)} >/run/inner; unshare --mount sh -ec '"
                       "mount --bind /run/inner /etc/haproxy/haproxy.cfg; haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg'")
        self.assertEqual(self.doubled_servers(), ["haproxy.cfg line 17 on lb1"])

    def test_review_follows_no_link_out_of_a_container(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", "cp /etc/haproxy/haproxy.cfg /run/real; mkdir /run/inner; unshare --mount sh -ec 'mount -t tmpfs none /run/inner;"
                       "ln -s /run/real /run/inner/a.cfg; haproxy -D -p /run/haproxy.pid -f /run/inner'")
        self.assertIn("/run/inner/a.cfg is behind an absolute link", self.holter("review", "--format=json"))

    def test_review_follows_no_linked_directory_out_of_a_container(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", "mkdir /run/inner; unshare --mount sh -ec 'mount -t tmpfs none /run/inner;"
                       "ln -s /etc/haproxy /run/inner/etc; haproxy -D -p /run/haproxy.pid -f /run/inner/etc/haproxy.cfg'")
        self.assertIn("/run/inner/etc/haproxy.cfg is behind an absolute link", self.holter("review", "--format=json"))

    def test_review_names_a_loaded_file_that_is_gone(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", ": >/run/more; haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg -f /run/more; rm /run/more")
        self.assertRegex("\n".join(json.loads(self.holter("review", "--format=json"))["not_checked"]), "HAProxy's files of lb1: .*/run/more")

    def test_a_keepalived_that_has_loaded_its_file_outranks_ours(self):
        def review():
            return self.holter("review", "--format=json")

        self.start()
        refusing = (f'[ "$1" = -t ] || exec {shutil.which("keepalived", path=PATH)} "$@"\n'
                    'while read -r word _; do [ "$word" != vrrp_instance ] || { echo "the virtual router id must be set"; exit 4; }; done <"$3"\n')
        os.chmod(self.write("keepalived", f"#!/bin/sh\n{refusing}"), 0o755)
        loaded = review()
        self.assertRegex(loaded, "lb2: keepalived -t of this host.* stopped at")
        self.assertNotIn("keepalived-refuses", loaded)
        self.on("lb2", "echo '# edited' >>/etc/keepalived/keepalived.conf")
        self.assertIn("keepalived-refuses", review())


if __name__ == "__main__":
    overlap.main(2)
