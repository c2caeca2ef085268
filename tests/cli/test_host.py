#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""--host and the key `host`, over a stand-in for ssh. tests/unit/test_discovery_report.c has what is found, and the lab real hosts."""

import json
import os
import pathlib
import shutil
import socketserver
import subprocess
import threading
import unittest

import cli_case
from cli_case import SOURCE, Case, holter_argv, run, wait_until

# Hosts without Pacemaker, except for `late`, which is down at first. Nothing of this machine is surveyed.
SSH = r"""#!/bin/sh
case $* in
*" -- late "*) [ -e "$0.back" ] || { echo 'ssh: connect to host late port 22: No route to host' >&2; exit 255; } ;;
esac
case $(printf %s "$*" | tr -d '\042\047\134') in
-M*) printf 'holter-begins-here\n0\n'; exec cat ;;
*" -- late "*"has pacemaker"*) printf 'has pacemaker\nend yes\n' ;;
*"end yes"*) printf 'hostname lb\nend yes\n' ;;
*" -- late "*crm_mon*) echo polled on late >&2; exit 1 ;;
*) exit 127 ;;
esac
"""


# A host whose HAProxy is in a container. Only the query of its socket really runs.
CONTROLLER = r"""#!/bin/sh
for command; do :; done
case $(printf %s "$*" | tr -d '\042\047\134') in
-M*) printf 'holter-begins-here\n0\n'; exec cat ;;
*"sudo -n sh -s"*) printf '%s\n' 'haproxy /proc/7' 'apart yes' 'network same' \
    'file /haproxy.cfg' 'line stats socket /stats' "contained /stats $HOME/stats" 'end yes' ;;
*"has pacemaker"*) printf 'haproxy /proc/7\nhidden yes\nend yes\n' ;;
*"end yes"*) printf 'hostname lb\nend yes\n' ;;
*holter-haproxy-ask*) exec sh -c "$(printf %s "$command" | sed s/er-ha/er-no/)" ;;
*) exit 127 ;;
esac
"""


# A node whose survey ends after holter has read its CIB and status.
NODE = r"""#!/bin/sh
await() { until grep -q "$1.*exit status 0" "$HOME/log"; do sleep 0.05; done; }
case $(printf %s "$*" | tr -d '\042\047\134') in
-M*) printf 'holter-begins-here\n0\n'; exec cat ;;
*holter-loader*) exit 80 ;;
*"has pacemaker"*) await crm_mon; printf '%s\n' 'has pacemaker' 'haproxy /proc/7' 'file /haproxy.cfg' 'line stats socket /stats' 'end yes' ;;
*"end yes"*) printf 'hostname lb\nend yes\n' ;;
*holter-service-ask*) echo started >>"$HOME/readers" ;;
*cibadmin*) cat "$CAPTURE/cib.xml" ;;
*crm_mon*) await cibadmin; cat "$CAPTURE/crm_mon.xml" ;;
*) exit 127 ;;
esac
"""


class Statistics(socketserver.StreamRequestHandler):
    def handle(self):
        if self.rfile.readline() == b"show info; show stat\n":
            self.wfile.write(b"Name: HAProxy\n\n# pxname,svname,status,type,\nweb,a,DOWN,2,\nweb,BACKEND,DOWN,1,\n\n")


class Host(Case):
    def holter(self, *words):
        path = f"{os.path.join(SOURCE, 'tests', 'support', 'bin')}:{os.environ['PATH']}"
        return run(*words, env={"PATH": path, "XDG_RUNTIME_DIR": self.folder.name})

    def sources(self, *words):
        result = self.holter("snapshot", "--format=json", *words)
        self.assertEqual(result.returncode, 3, result.stderr)
        return {source["name"]: source for source in json.loads(result.stdout)["clusters"][0]["sources"]}

    def test_every_source_is_on_the_hosts_and_one_that_is_down_is_a_failure(self):
        config = self.write("holter.conf", 'cluster shop {\n host = {down1, "down2,down1"}\n}\n')
        for words in (["--host=down1,down2"], ["--host=down1", "--host=down2", "--haproxy=auto"], [f"--config={config}"]):
            sources = self.sources(*words)
            self.assertEqual(list(sources), ["pacemaker", "corosync", "haproxy:down1", "haproxy:down2"])
            for source in sources.values():
                self.assertEqual(source["state"], "failed")
                self.assertIn("No route to host", source["error"])

    def balancers(self):
        os.chmod(self.write("ssh", SSH), 0o755)
        return {"PATH": f"{self.folder.name}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": self.folder.name, "HOME": self.folder.name}

    def test_a_dead_host_does_not_make_a_site_expect_pacemaker(self):
        for hosts in ("late,lb", "lb,late"):
            result = run("snapshot", "--format=json", f"--host={hosts}", env=self.balancers())
            self.assertEqual({source["name"]: source["state"] for source in json.loads(result.stdout)["clusters"][0]["sources"]},
                             {"pacemaker": "off", "corosync": "off", "haproxy:late": "failed", "haproxy:lb": "off"})

    @unittest.skipUnless(any(map(shutil.which, ("socat", "ncat", "nc"))), "needs socat, ncat or nc")
    def test_haproxy_in_a_container_is_found_and_read_with_sudo_alone(self):
        environment = self.balancers()
        self.write("ssh", CONTROLLER)
        os.chmod(self.write("sudo", '#!/bin/sh\nshift\nexec "$@"\n'), 0o755)
        with socketserver.UnixStreamServer(f"{self.folder.name}/stats", Statistics) as server:
            threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
            result = run("check", "--host=heat-admin@lb", env=environment)
            server.shutdown()
        self.assertRegex(result.stdout, "CRITICAL: .*web")

    def test_a_host_is_asked_for_its_report_only_once(self):
        environment = {**self.balancers(), "CAPTURE": f"{SOURCE}/tests/fixtures/lab/healthy"}
        self.write("ssh", NODE)
        run("check", "--host=lb", f"--log-file={self.write('log', '')}", env=environment)
        self.assertEqual(pathlib.Path(self.folder.name, "readers").read_text(), "started\n")

    def test_do_gets_past_a_dead_host(self):
        result = run("do", "server-drain", "web/a", "--preview", "--host=late,lb", env=self.balancers())
        self.assertIn("HAProxy", result.stderr)

    def test_pacemaker_is_read_once_the_only_host_with_it_is_back(self):
        log = pathlib.Path(self.write("log", ""))
        command = holter_argv("serve", "--listen=127.0.0.1:0", "--host=late,lb", f"--log-file={log}")
        with subprocess.Popen(command, env=self.balancers(), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            try:
                wait_until(lambda: "no reachable host uses Pacemaker" in log.read_text(), log.read_text, process)
                self.write("ssh.back", "")
                wait_until(lambda: "polled on late" in log.read_text(), log.read_text, process)
            finally:
                process.terminate()

    def test_a_source_that_is_given_stays(self):
        sources = self.sources("--host=down1", "--haproxy=off", "--corosync=off")
        self.assertEqual({name: source["state"] for name, source in sources.items()},
                         {"pacemaker": "failed", "corosync": "off", "haproxy": "off"})

    def test_the_printed_configuration_means_the_same(self):
        printed = self.holter("snapshot", "--host=down1,down2", "--print-config").stdout
        self.assertIn('pacemaker = "auto"', printed)
        self.assertEqual(list(self.sources(f"--config={self.write('holter.conf', printed)}")), list(self.sources("--host=down1,down2")))

    def test_mistakes_are_named(self):
        config = self.write("holter.conf", 'cluster shop {\n host = {"a b"}\n}\n')
        for words, says in ((["--host=a,,b"], "host: "), (["--host=-oProxyCommand=x"], "host: "),
                            ([f"--config={config}"], "holter.conf:2: cluster shop: host: "),
                            (["--host=a", "--cluster=shop"], "--cluster cannot be combined"),
                            (["--host=a", "--follow=https://b/c"], "--follow cannot be combined")):
            result = self.holter("snapshot", *words)
            self.assertEqual(result.returncode, 1, words)
            self.assertIn(says, result.stderr)


if __name__ == "__main__":
    cli_case.main()
