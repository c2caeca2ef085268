#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""After an action, holter waits for a service that Pacemaker is still starting."""

import subprocess

from cli_case import HOLTER, main
from do_case import TOOL, Do

# The start takes 4 to 5 seconds: longer than holter waits for a service that is simply down.
SLOW_START = """role=Stopped app=Stopped
[ ! -s "$LAB/started" ] || { role=Started app=Started; [ "$(date +%s)" -gt $(($(cat "$LAB/started") + 4)) ] || app=Starting; }
echo $app >>"$LAB/roles"
"""
APP = """<resource id="app" resource_agent="systemd:app" role="$app" active="true" managed="true" failed="false" nodes_running_on="1">
<node name="$on" id="1"/></resource>"""
ADDRESS = """provider="heartbeat" type="IPaddr2"><instance_attributes id="a"><nvpair id="b" name="ip" value="192.0.2.5"/></instance_attributes>
<meta_attributes id="c"><nvpair id="d" name="target-role" value="Stopped"/></meta_attributes></primitive>"""


def grouped(tool, member):
    return tool.replace("<resources>", '<resources><group id="shop">').replace("</resources>", f"{member}</group></resources>")


class ServiceProof(Do):
    def test_a_slow_start_is_no_failure(self):
        self.put("bin/crm_mon", grouped(self.get("bin/crm_mon"), APP).replace("cat <<END", SLOW_START + "cat <<END"), 0o755)
        cibadmin = grouped(self.get("bin/cibadmin"), '<primitive id="app" class="systemd" type="app"/>')
        self.put("bin/cibadmin", cibadmin.replace('type="IPaddr2"/>', ADDRESS), 0o755)
        self.put("bin/crm_resource", TOOL + '[ -n "$CIB_file" ] || date +%s >"$LAB/started"\n', 0o755)
        self.put("bin/crm_simulate", "#!/bin/sh\nexit 1\n", 0o755)
        done = subprocess.run([HOLTER, "do", "start", "vip", "--yes=vip", "--pacemaker=local", "--corosync=off", "--haproxy=off"],
                              capture_output=True, text=True, env=self.environment, timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("Starting\nStarted\n", self.get("roles"))


if __name__ == "__main__":
    main()
