#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter-service-ask finds the unit or container behind a port, with the tools of a node as stand-ins."""

import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import time
import unittest

import cli_case
from cli_case import BUILD, DEADLINE, Case
from test_console import Terminal

SS = """LISTEN 0 128 10.0.0.2:5000 0.0.0.0:* cgroup:/system.slice/apache2.service
LISTEN 0 128 10.0.0.2:8778 0.0.0.0:* cgroup:/system.slice/apache2.service
LISTEN 0 128 *:80 *:* cgroup:/system.slice/nginx.service
LISTEN 0 128 10.0.0.2:2224 0.0.0.0:* cgroup:/system.slice/pacemaker.service"""

STATE = "ActiveState={}\\nSubState=x\\nResult=exit-code\\nExecMainStatus=3\\nNRestarts=2\\nRequiredBy=worker.service\\n"


class Services(Case):
    def setUp(self):
        super().setUp()
        self.stand_in("ss", f"cat <<'END'\n{SS}\nEND")
        for program in ("sudo", "podman", "docker", "busctl"):
            self.stand_in(program, "exit 1")
        # systemd starts a unit that fails again, and that is one failure.
        failures = "\n".join(f"{at}.5 ctl2 systemd[1]: nginx.service: Failed with result 'exit-code'." for at in (1798000000, 1798000002, 1798009000))
        self.stand_in("journalctl", f"""case $* in *_PID=1*"--unit=ng[i]nx."*) echo "{failures}"; exit;; *_PID=1*) exit;;
*--field=CONTAINER_NAME) echo shop_api; exit;; esac
echo 'INFO starts'; echo 'ERROR the disk is full'; echo 'INFO ends'""")
        self.stand_in("systemctl", f"""case $1 in
list-units) echo 'glance-api.service loaded failed failed Glance' ;;
*) case $(echo "$*" | tr -d "[]") in *apache2*) printf '{STATE.format("active")}' ;; *) printf '{STATE.format("failed")}' ;; esac ;;
esac""")

    def stand_in(self, name, script):
        os.chmod(self.write(name, f"#!/bin/sh\n{script}\n"), 0o755)

    def start_dockerd(self):
        self.stand_in("dockerd", "read -r _")
        self.addCleanup(subprocess.Popen([f"{self.folder.name}/dockerd"], stdin=subprocess.PIPE).communicate)

    def ask(self, *words, through=()):
        """The answers by their address: lists of lines."""
        path = f"{self.folder.name}:{os.environ['PATH']}"
        done = subprocess.run([*through, os.path.join(BUILD, "holter-service-ask"), *words], capture_output=True, text=True,
                              env={"PATH": path}, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        first, *parts = done.stdout.split("\nservice ")
        self.assertTrue(first.startswith("holter-service 1\n"), first)
        self.assertTrue(parts[-1].endswith("\nend\n"), parts[-1])
        return {part.splitlines()[0]: part.splitlines()[1:] for part in parts}

    def ask_after(self, script, question):
        """The answer after a script has run in a private mount namespace, with an empty /mnt. The script's shell is nginx's only process."""
        if subprocess.run(["unshare", "-rm", "true"], capture_output=True, check=False).returncode != 0:
            self.skipTest("no mount namespace")
        group = "/sys/fs/cgroup/system.slice/nginx.service"
        prepare = f"mount -t tmpfs -o size=64k,nr_inodes=4 none /mnt; mount -t tmpfs none /sys/fs/cgroup; mkdir -p {group}; echo $$ >{group}/cgroup.procs"
        return self.ask(question, through=("unshare", "-rm", "bash", "-ec", f'{prepare}; {script}; (ulimit -Sn 256; "$@"); true', "-"))[question.split()[0]]

    def test_the_usual_suspects_are_at_fault_only_if_they_concern_the_unit(self):
        fill, enospc = "head -c 64k /dev/zero >/mnt/a", "ERROR No space left on device: /mnt/b"
        for script, log, expected in (("true", "INFO up", ("healthy oom", "healthy files", "healthy listener", "healthy log")),
                                      (fill, "INFO up", ("full /mnt",)),
                                      (fill, enospc, ("fault space /mnt",)),
                                      (f"{fill}; exec 3>>/mnt/a", "INFO up", ("fault space /mnt",)),
                                      ("touch /mnt/{a,b,c}", enospc, ("fault inodes /mnt",)),
                                      ("exec 3<&0 4<&0; ulimit -Sn 5", "INFO up", ("fault files 5",)),
                                      ("true", "oom-kill:task_memcg=/system.slice/nginx.service,task=nginx", ("fault oom ",)),
                                      ("true", "oom-kill:task_memcg=/system.slice/cron.service,task=nginx", ("healthy oom",))):
            self.stand_in("journalctl", f"echo '{log}'")
            self.assertLessEqual(set(expected), set(self.ask_after(script, "10.0.0.2:80 down=yes ago=30")), script)

    @unittest.skipUnless(shutil.which("strace"), "needs strace")
    def test_a_written_file_system_is_found_on_a_kernel_without_statx(self):
        reader = f"strace -o /dev/null -e inject=statx:error=ENOSYS {BUILD}/readers/{os.uname().machine} holter-service-ask"
        script = f'head -c 64k /dev/zero >/mnt/a; exec 3>>/mnt/a; set -- env ASAN_OPTIONS=detect_leaks=0 {reader} "$2"'
        self.stand_in("journalctl", "echo 'INFO up'")
        self.assertIn("fault space /mnt", self.ask_after(script, "10.0.0.2:80 down=yes ago=30"))

    def test_a_full_file_system_is_ignored_only_if_it_is_read_only_for_the_host(self):
        protect = "mount -o remount,bind,ro /mnt"
        # timeout is process 1, outside the helper's sandbox.
        sandbox = f"""set -- unshare -pf --mount-proc timeout 60 unshare -m sh -ec '{protect}; "$@"' - "$@" """
        for on_host, is_full in ("true", True), (protect, False):
            facts = self.ask_after(f"head -c 64k /dev/zero >/mnt/a; {on_host}; {sandbox}", "10.0.0.2:80 down=yes ago=30")
            self.assertEqual("full /mnt" in facts, is_full, facts)

    def test_an_agents_error_counts_only_during_the_failed_operation(self):
        log = self.write("log", "Dec 23 04:26:10  apache(site)[7]:    ERROR: Syntax error on line 3\n"
                                "Dec 23 04:26:40  apache(site)[8]:    ERROR: (98)Address already in use: could not bind to address [::]:80\n"
                                "Dec 23 04:26:41  mysql(db)[9]:    ERROR: No space left on device\n")
        script = f"export TZ=UTC; mount -t tmpfs none /var/log; mkdir /var/log/pacemaker; cp {log} /var/log/pacemaker/pacemaker.log"
        self.assertIn("taken nginx.service", self.ask_after(script, "resource:site@1 resource=site from=1798000000 until=1798000005"))
        self.assertNotIn("said", str(self.ask_after(script, "resource:site@1 resource=site from=1797999980 until=1797999990")))

    def test_a_log_file_is_searched_for_the_time_of_the_fault(self):
        log = self.write("log", "Dec 23 04:26:10  apache(site)[7]:    ERROR: an earlier fault\n"
                                "Dec 23 04:26:40  apache(site)[8]:    ERROR: no login with password=Tr0ub4dor\n"
                                "Dec 23 04:26:41  mysql(db)[9]:    ERROR: No space left on device\n")
        script = f"export TZ=UTC; mount -t tmpfs none /var/log; mkdir /var/log/a; cp {log} /var/log/a/error.log"
        found = ["searched yes", "entry 1798000000000 no login with password=******"]
        for words, expected in (("(site),/var/log/a/error.log", found), ("--recursive,--include=error.log,(site),/var/log", found),
                                ("Tr0ub,/var/log/a/error.log", ["searched yes"]), ("(site),/var/log/absent.log", []),
                                (f"(site),/var/log/../..{log}", [])):
            self.assertEqual(self.ask_after(script, f"log:#1 from=1797999990 command=grep,{words}"), [*expected, "end"], words)

    def test_a_sudo_role_searches_only_the_open_files(self):
        log = self.write("log", "Dec 23 04:26:10  db(db)[7]:    ERROR: an earlier fault\nDec 23 04:26:40  db(db)[8]:    ERROR: cannot start now\n")
        script = (f"export TZ=UTC SUDO_UID=1000; mount -t tmpfs none /var/log; mkdir /var/log/a /var/log/kolla; cp {log} /var/log/a/error.log; "
                  f"cp {log} /var/log/kolla/error.log; ln -s ../a/error.log /var/log/kolla/link.log")
        for words, expected in (("start,/var/log/kolla/error.log", ["searched yes", "entry 1798000000000 cannot start now"]),
                                ("stop,/var/log/kolla/error.log", ["searched yes"]), ("--include=error.log,stop,/var/log", []),
                                ("start,/var/log/a/error.log", []), ("start,/var/log/kolla/link.log", [])):
            self.assertEqual(self.ask_after(script, f"log:#1 from=1797999990 command=grep,{words}"), [*expected, "end"], words)

    def test_a_sudo_role_searches_only_the_clusters_journals(self):
        self.stand_in("journalctl", "echo '2026-12-23T04:26:40+0000 ctl2 daemon[7]: cannot start now'")
        # Through sudo, the helper takes its programs from the system's directories.
        role = f"mount --bind {self.folder.name} /usr/sbin; export SUDO_UID=1000"
        for script, selector, is_open in (("true", "-u,web", True), (role, "-u,corosync", True), (role, "-u,web", False), (role, "-t,haproxy", False)):
            lines = self.ask_after(script, f"log:#1 from=1797999990 command=journalctl,{selector}")
            self.assertEqual("entry 1798000000000 cannot start now" in lines, is_open, selector)

    def test_a_stopped_galera_member_reports_its_saved_state(self):
        uuid, folder = "5f0c2a1e-0000-11ef-8000-0242ac110002", self.folder.name
        self.stand_in("systemctl", f"echo ActiveState=failed; echo 'ExecStart={{ path=/x ; argv[]=/x --defaults-file={folder}/db.cnf ; }}'")
        for saved, wsrep, is_member in (re.sub("[^-]", "0", uuid), "ON", False), ("secret", "ON", False), (uuid, "OFF", False), (uuid, "ON", True):
            self.write("grastate.dat", f"# GALERA saved state\nversion: 2.1\nuuid:    {saved}\nseqno:   42\nsafe_to_bootstrap: 1\n")
            self.write("db.cnf", f'[mysqld]\ndatadir = "{folder}"\n#datadir=/old\nwsrep_provider=/galera.so\nwsrep_on={wsrep}\n')
            self.assertEqual(f"galera {saved} 42 1" in self.ask("10.0.0.2:3306 down=yes unit=mariadb.service")["10.0.0.2:3306"], is_member)
        self.start_dockerd()
        self.stand_in("docker", f"""case $* in ps*) echo '1|mariadb|Exited (1)|' ;; *Mounts*) echo ' /run=/run /var/lib/mysql={folder}' ;;
inspect*) echo exited 1 ;; esac""")
        self.assertIn(f"galera {uuid} 42 1", self.ask("10.0.0.2:3306 down=yes container=mariadb engine=docker")["10.0.0.2:3306"])

    def test_a_unit_that_is_down_reports_its_mask_and_last_start(self):
        self.stand_in("systemctl", "echo ActiveState=inactive; echo LoadState=masked; echo InactiveExitTimestampMonotonic=5000000")
        self.assertRegex("\n".join(self.ask("10.0.0.2:81 down=yes unit=web.service")["10.0.0.2:81"]), r"\nbegun \d+\nmasked yes\n")

    def test_journalctl_does_not_show_a_units_name(self):
        calls = self.write("calls", "")
        self.stand_in("journalctl", f'echo "$*" >>{calls}')
        self.ask("10.0.0.2:80 down=yes ago=30", "10.0.0.2:81 unit=nginx.service lines=yes", "log:#1 from=1797999990 command=journalctl,-u,haproxy")
        with open(calls, encoding="ascii") as file:
            shown = file.read()
        self.assertIn("--unit=ha[p]ro[x]y.service", shown)
        self.assertIn("--unit=ng[i]nx.", shown)
        self.assertNotRegex(shown, "nginx|haproxy")

    def test_without_a_bus_systemctl_shows_a_units_name_only_if_it_is_not_loaded(self):
        calls = self.write("calls", "")
        self.stand_in("systemctl", f"""echo "$*" >>{calls}
case $* in
*"ng[i]nx.service") printf 'Id=nginx.service\\nActiveState=failed\\nSubState=failed\\n' ;;
*" web.service") printf 'Id=web.service\\nActiveState=inactive\\nSubState=dead\\n' ;;
esac""")
        answer = self.ask("10.0.0.2:80 down=yes", "10.0.0.2:81 down=yes unit=web.service")
        self.assertIn("state failed failed", answer["10.0.0.2:80"])
        self.assertIn("state inactive dead", answer["10.0.0.2:81"])
        with open(calls, encoding="ascii") as file:
            self.assertNotIn("nginx", file.read())

    def record_calls(self, **scripts):
        """Stands in for these programs. Returns a function that reads all of their command lines."""
        calls = pathlib.Path(self.write("calls", ""))
        for program, script in scripts.items():
            self.stand_in(program, f'echo "{program} $*" >>{calls}\n{script}')
        return calls.read_text

    def test_a_unit_that_is_not_loaded_is_queried_without_its_name(self):
        uuid, folder = "5f0c2a1e-0000-11ef-8000-0242ac110002", self.folder.name
        self.write("grastate.dat", f"version: 2.1\nuuid:    {uuid}\nseqno:   42\nsafe_to_bootstrap: 1\n")
        self.write("dé.cnf", f"[mysqld]\ndatadir={folder}\nwsrep_provider=/galera.so\nwsrep_on=ON\n")
        reply = self.write("reply", (
            r'a{sv} 9 "Description" s "a \"SubState\" s \"running\"" "Documentation" as 2 "ActiveState" "s" "Id" s "mariadb.service" '
            r'"Names" as 2 "mariadb.service" "mysql.service" "RequiredBy" as 0 "ActiveState" s "inactive" "SubState" s "dead" "NRestarts" u 2 '
            rf'"ExecStart" a(sasbttttuii) 1 "/x" 2 "/x" "--defaults-file={folder}/d\303\251.cnf" false 0 0 0 0 0 0 0' "\n"))
        path = "".join(f"_{byte:02x}" for byte in b"mariadb.service")
        calls = self.record_calls(systemctl="", journalctl="", busctl=f'[ "$3" = /org/freedesktop/systemd1/unit/{path} ] && cat {reply}')
        answer = self.ask("10.0.0.2:3306 down=yes unit=mariadb.service")["10.0.0.2:3306"]
        self.assertLessEqual({"state inactive dead", "restarts 2", "alias mysql.service", f"galera {uuid} 42 1"}, set(answer))
        self.assertNotIn("mariadb", calls())

    def test_a_dead_container_is_examined_without_its_name(self):
        self.start_dockerd()
        now = int(time.time())
        events = "\n".join(json.dumps({"Action": "stop", "Actor": {"Attributes": {"name": name}}, "time": at}, separators=(",", ":"))
                           for name, at in (("haproxy", now - 9), ("haproxy2", now - 5)))
        calls = self.record_calls(systemctl="", journalctl="case $* in *--field=*) echo haproxy2 ;; esac", docker=f"""case $* in
ps*) echo 'beef|haproxy2|Up 2 hours|'; echo 'cafe|haproxy|Exited (1) 2 seconds ago|' ;;
inspect*Status*cafe) echo exited 1 ;;
logs*cafe) echo "$(date -u +%FT%TZ) FATAL no data directory" ;;
events*) echo '{events}' ;;
esac""")
        answer = self.ask("10.0.0.2:81 down=yes ago=30 lines=yes container=haproxy engine=docker")["10.0.0.2:81"]
        self.assertEqual([line for line in answer if line.startswith(("state", "said", "stopped"))],
                         ["state exited ", "said FATAL no data directory", f"stopped {now - 9}000"])
        self.assertNotIn("state", str(self.ask("10.0.0.2:81 down=yes container=haproxy3 engine=docker")))
        self.assertNotIn("haproxy", calls())

    def test_a_socket_units_log_is_read_without_its_name(self):
        calls = self.record_calls(journalctl="""case $* in *--field=*|*JOB_TYPE*|*--dmesg*) ;; *) echo 'ERROR the disk is full' ;; esac""")
        answer = self.ask("10.0.0.2:81 down=yes lines=yes unit=mysqlchk.socket")["10.0.0.2:81"]
        self.assertLessEqual({"said ERROR the disk is full", "line ERROR the disk is full"}, set(answer))
        self.assertIn("--unit=my[s]ql[c]hk.socket --unit=sy[s]te[m]-my[s]ql[c]hk.slice", calls())
        self.assertNotIn("mysql", calls())

    def test_a_containers_error_is_found_on_its_standard_error(self):
        self.start_dockerd()
        self.stand_in("journalctl", "true")
        self.stand_in("docker", """case $1 in ps) echo '1|db|Exited (1)|' ;; logs) echo '2026-12-23T04:26:40.5Z FATAL no data directory' >&2 ;;
*) exit 1 ;; esac""")
        answer = self.ask("resource:db@1 resource=db container=db engine=docker from=1797999990 until=1798000005")
        self.assertIn("said FATAL no data directory", answer["resource:db@1"])

    def test_only_a_listener_on_the_same_address_holds_a_port(self):
        for address, is_taken in ("10.0.0.2", True), ("0.0.0.0", True), ("10.0.0.3", False), ("110.0.0.2", False):
            log = self.write("log", f"Dec 23 04:26:40  nginx(site)[8]:    ERROR: bind() to {address}:5000 failed (98: Address already in use)\n")
            script = f"export TZ=UTC; mount -t tmpfs none /var/log; mkdir /var/log/pacemaker; cp {log} /var/log/pacemaker/pacemaker.log"
            facts = self.ask_after(script, "resource:site@1 resource=site from=1798000000 until=1798000005")
            self.assertEqual("taken apache2.service" in facts, is_taken, address)

    def test_a_listener_is_filtered_unless_its_accept_queue_is_full_or_the_address_is_wrong(self):
        for address, queued, expected in (("127.0.0.1:80", 0, {"filtered yes"}), ("127.0.0.1:80", 129, {"fault listener "}), ("192.0.2.77:80", 0, set())):
            self.stand_in("ss", f"echo 'LISTEN {queued} 128 *:80 *:* cgroup:/system.slice/apache2.service'")
            self.assertEqual({"filtered yes", "fault listener "} & set(self.ask(f"{address} down=yes unreached=yes")[address]), expected)

    def test_a_firewall_rule_is_named_only_for_the_direction_that_fails(self):
        rule = "-p tcp -m tcp --dport 80 -j DROP"
        self.stand_in("ss", "echo 'LISTEN 0 128 *:80 *:* cgroup:/system.slice/apache2.service'")
        self.stand_in("iptables-save", f"printf '[1:60] -A %s {rule}\\n' INPUT OUTPUT")
        for word, chains in ("unreached=yes", ["INPUT"]), ("detached=yes", ["OUTPUT"]), ("ago=5", []):
            lines = self.ask(f"127.0.0.1:80 down=yes {word}")["127.0.0.1:80"]
            self.assertEqual([line for line in lines if line.startswith("firewall")], [f"firewall {chain} {rule}" for chain in chains])

    @unittest.skipIf(time.monotonic() < 120, "the unit cannot be older than this host")
    def test_an_error_that_was_also_logged_while_checks_passed_is_no_reason(self):
        self.stand_in("systemctl", "echo ActiveState=active; echo InactiveExitTimestampMonotonic=1")
        for earlier, is_reason in (("ERROR no icon", False), ("INFO up", True)):
            self.stand_in("journalctl", f"log() {{ date -d -$1sec \"+%FT%T%z n1 web[7]: $2\"; }}; for s in 300 200 100; do log $s '{earlier}'; done; "
                                        "log 5 'ERROR no icon'")
            self.assertEqual("said ERROR no icon" in self.ask("10.0.0.2:80 down=yes ago=30")["10.0.0.2:80"], is_reason)

    def test_patronis_file_is_the_absolute_path_in_its_arguments(self):
        self.stand_in("ss", "echo 'LISTEN 0 128 *:8008 *:* cgroup:/system.slice/system-patroni.slice/patroni@17-a.service'")
        for program, path, is_known in ("patroni", "/etc/patroni/17-a.yml", True), ("patroni", "a.yml", False), ("wrapper", "/a.yml", False):
            script = self.write(program, "print(flush=True); open(0).read()")
            with subprocess.Popen([sys.executable, "-s", script, path], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as main:
                main.stdout.readline()
                self.stand_in("systemctl", f"echo ActiveState=active; echo MainPID={main.pid}")
                self.assertEqual(f"config {path}" in self.ask("10.0.0.2:8008")["10.0.0.2:8008"], is_known, path)

    def test_the_port_decides(self):
        answer = self.ask("10.0.0.2:5000 proxy=glance_api", "10.0.0.2:80")
        self.assertIn("unit apache2.service", answer["10.0.0.2:5000"])
        self.assertIn("found listens", answer["10.0.0.2:5000"])
        self.assertIn("shares 10.0.0.2:8778", answer["10.0.0.2:5000"])
        self.assertIn("stops worker.service", answer["10.0.0.2:5000"])
        self.assertIn("unit nginx.service", answer["10.0.0.2:80"])

    def test_of_a_dead_port_the_notes_tell_and_then_the_name(self):
        answer = self.ask("10.0.0.2:7 proxy=glance_api unit=web.service", "10.0.0.2:8 proxy=glance_api_back", "10.0.0.2:9 proxy=x")
        self.assertEqual(answer["10.0.0.2:7"][:2], ["found noted", "unit web.service"])
        self.assertIn("state failed x", answer["10.0.0.2:7"])
        self.assertIn("result exit-code 3", answer["10.0.0.2:7"])
        self.assertIn("said ERROR the disk is full", answer["10.0.0.2:7"])
        self.assertEqual(answer["10.0.0.2:8"][:2], ["found guessed", "unit glance-api.service"])
        self.assertEqual(answer["10.0.0.2:9"], ["end"])

    def test_a_stopped_container_without_a_unit_is_guessed(self):
        self.start_dockerd()
        self.stand_in("docker", """case $* in
ps*.ID*) echo '1|shop_api|Exited (137)|' ;;
ps*) echo redis-bundle-docker-0; echo shop_api ;;
inspect*) echo 'exited 137 "2026-12-23T04:26:40Z"' ;;
esac""")
        answer = self.ask("10.0.0.2:8 proxy=shop_api_back", "10.0.0.2:9 proxy=redis")
        self.assertEqual(answer["10.0.0.2:8"][:3], ["found guessed", "container shop_api", "engine docker"])
        self.assertIn("state exited ", answer["10.0.0.2:8"])
        self.assertEqual(answer["10.0.0.2:9"], ["end"])

    def test_the_end_of_the_log_is_told_if_it_is_wanted(self):
        answer = self.ask("10.0.0.2:5000", "10.0.0.2:80 lines=yes", "10.0.0.2:7 lines=yes unit=web.service")
        lines = ["line INFO starts", "line ERROR the disk is full", "line INFO ends"]
        for address, told in (("10.0.0.2:5000", []), ("10.0.0.2:80", lines), ("10.0.0.2:7", lines)):
            self.assertEqual([line for line in answer[address] if line.startswith("line ")], told)

    def test_secrets_in_logs_are_masked(self):
        self.stand_in("journalctl", "echo 'ERROR login failed: password=Tr0ub4dor'")
        answer = self.ask("10.0.0.2:7 lines=yes unit=web.service")["10.0.0.2:7"]
        self.assertEqual([line.split()[0] for line in answer if "password=******" in line], ["said", "line"])
        self.assertNotIn("Tr0ub4dor", str(answer))

    def test_failures_are_told_with_their_times_and_reasons(self):
        path = f"{self.folder.name}:{os.environ['PATH']}"
        done = subprocess.run([os.path.join(BUILD, "holter-service-ask"), "failures", "@1797999999", "127.0.0.1:80 server=web/ctl2",
                               "127.0.0.1:5000 server=api/ctl2", "192.0.2.7:80 server=web/ctl3"],
                              capture_output=True, text=True, env={"PATH": path}, timeout=DEADLINE, check=True)
        words = "web/ctl2 lost its service: unit nginx failed: the disk is full"
        self.assertEqual([(line.split()[0], line.partition(": ")[2]) for line in done.stdout.splitlines()],
                         [("2026-12-23T04:26:40.000Z", words), ("2026-12-23T06:56:40.000Z", words)])

    def test_the_last_exit_of_a_container_without_a_unit_is_told(self):
        self.start_dockerd()
        path = f"{self.folder.name}:{os.environ['PATH']}"
        for status, told in ((1, ["2026-12-23T04:26:40.000Z shop/ctl2 lost its service: container shop_api failed: the disk is full"]), (143, [])):
            self.stand_in("docker", f"""case $1 in ps) echo '1|shop_api|Exited|' ;; inspect) echo 'exited {status} "2026-12-23T04:26:40Z"' ;; esac""")
            done = subprocess.run([os.path.join(BUILD, "holter-service-ask"), "failures", "@1797999999",
                                   "127.0.0.1:8 server=shop/ctl2 container=shop_api engine=docker"],
                                  capture_output=True, text=True, env={"PATH": path}, timeout=DEADLINE, check=True)
            self.assertEqual([f"{line.split()[0]} {line.partition(': ')[2]}" for line in done.stdout.splitlines()], told)

    def test_what_pacemaker_has_started_has_no_unit(self):
        answer = self.ask("10.0.0.2:2224 down=yes")["10.0.0.2:2224"]
        self.assertIn("pacemaker yes", answer)
        self.assertFalse([line for line in answer if line.startswith("unit")])

    def listen(self, *groups):
        """Each control group has a port, from 7000 on."""
        lines = "\n".join(f"LISTEN 0 128 0.0.0.0:{7000 + i} 0.0.0.0:* cgroup:{group}" for i, group in enumerate(groups))
        self.stand_in("ss", f"cat <<'END'\n{lines}\nEND")

    def test_a_holder_is_not_reported_as_a_unit(self):
        held = {"/system.slice/docker.service": "engine docker.service",
                "/system.slice/snap.docker.dockerd.service": "engine snap.docker.dockerd.service",
                f"/kubepods.slice/docker-{'a' * 64}.scope": f"engine docker-{'a' * 64}.scope",
                "/lxc.payload.shop/system.slice/nginx.service": "engine lxc.payload.shop",
                "/machine.slice/systemd-nspawn@shop.service/payload/system.slice/nginx.service": "engine systemd-nspawn@shop.service",
                "/user.slice/user-1000.slice/user@1000.service/app.slice/nginx.service": "session user@1000.service",
                f"/user.slice/user-1000.slice/user@1000.service/user.slice/libpod-{'a' * 64}.scope": "session user@1000.service",
                "/user.slice/user-0.slice/session-4.scope": "session session-4.scope",
                "/system.slice/run-r1.scope": "launcher run-r1.scope",
                "/system.slice/cron.service": "launcher cron.service"}
        self.listen(*held)
        answer = self.ask(*(f"10.0.0.2:{7000 + i} lines=yes" for i in range(len(held))))
        self.assertEqual([[line for line in lines if line != "end"] for lines in answer.values()], [[f"held {words}"] for words in held.values()])

    def test_a_published_port_leads_to_its_container(self):
        self.start_dockerd()
        self.listen("/system.slice/docker.service", "/system.slice/docker.service", "/system.slice/docker.service")
        self.stand_in("docker", """[ "$1" = ps ] || exit
echo '1|shop-web-1|Up 2 hours|443/tcp, 0.0.0.0:7000->80/tcp, :::7000->80/tcp, 0.0.0.0:7001->53/udp'
echo '2|old|Exited (0) 2 days ago|0.0.0.0:7000->80/tcp'
echo '3|media|Up 2 hours|10.0.0.2:8000-8002->80-82/tcp'
echo '4|pod-a|Up 2 hours|0.0.0.0:7002->80/tcp'; echo '5|pod-b|Up 2 hours|0.0.0.0:7002->80/tcp'""")
        answer = self.ask("10.0.0.2:7000 unit=docker.service", "10.0.0.2:7001", "10.0.0.2:7002", "10.0.0.2:8002", "10.0.0.3:8002")
        self.assertEqual(answer["10.0.0.2:7000"][:3], ["found listens", "container shop-web-1", "engine docker"])
        self.assertEqual(answer["10.0.0.2:7001"], ["held engine docker.service"])
        self.assertEqual(answer["10.0.0.2:7002"], ["held engine docker"])
        self.assertEqual(answer["10.0.0.2:8002"][:2], ["found listens", "container media"])
        self.assertEqual(answer["10.0.0.3:8002"], ["end"])

    def test_a_damaged_list_of_ports_does_not_hide_a_good_line(self):
        self.start_dockerd()
        self.listen("/system.slice/docker.service")
        chance = random.Random(61)
        parts = ["0.0.0.0", ":", "::", "[", "]", "-", "->", "/tcp", ", ", " ", "1", "80", "65535", "99999999999999999999", "%s"]
        lines = "\n".join(chance.choice(["", "0|x|", "0|x|Up|", "0|x|Up|"]) + "".join(chance.choices(parts, k=chance.randrange(12))) for _ in range(500))
        self.stand_in("docker", f"[ $1 = ps ] || exit\ncat <<'END'\n{lines}\n1|good|Up 2 hours|0.0.0.0:7000->80/tcp\nEND")
        self.assertIn("container good", self.ask("10.0.0.2:7000")["10.0.0.2:7000"])

    def test_an_intruder_is_reported_with_the_expected_unit(self):
        for question, found in (("unit=web.service", "noted"), ("unit=web.service down=yes", "noted"), ("proxy=glance_api down=yes", "guessed")):
            answer = self.ask(f"10.0.0.2:80 {question}")["10.0.0.2:80"]
            self.assertEqual(answer[0], f"found {found}")
            self.assertIn("taken nginx.service", answer)
            self.assertNotIn("unit nginx.service", answer)

    def test_a_working_server_succeeds_a_disabled_unit(self):
        self.stand_in("systemctl", "echo ActiveState=inactive; echo UnitFileState=disabled")
        self.assertIn("successor yes", self.ask("10.0.0.2:80 unit=web.service")["10.0.0.2:80"])
        self.assertIn("taken nginx.service", self.ask("10.0.0.2:80 unit=web.service down=yes")["10.0.0.2:80"])

    def test_all_that_listens_is_told(self):
        self.assertEqual(set(self.ask("all")), {"10.0.0.2:5000", "10.0.0.2:8778", "*:80", "10.0.0.2:2224"})

    @unittest.skipUnless(os.geteuid() == 0, "sudo runs it as root")
    def test_sudo_does_not_run_the_programs_of_a_user(self):
        self.stand_in("ss", f": >{self.folder.name}/ran")
        for environment, ran in (({"SUDO_UID": "1000"}, False), ({}, True)):
            subprocess.run([os.path.join(BUILD, "holter-service-ask"), "all"], capture_output=True, timeout=DEADLINE, check=False,
                           env={"PATH": f"{self.folder.name}:{os.environ['PATH']}", **environment})
            self.assertEqual(os.path.exists(f"{self.folder.name}/ran"), ran)

    def test_other_words_are_refused(self):
        for words in ([], ["--help"], ["10.0.0.2:1 unit=-x"], ["10.0.0.2:1 container=x engine=/tmp/x"],
                      ["10.0.0.2:1 unit=a/../b"], ["nothing"]):
            done = subprocess.run([os.path.join(BUILD, "holter-service-ask"), *words], capture_output=True, text=True,
                                  timeout=DEADLINE, check=False)
            self.assertEqual((done.returncode, done.stdout), (1, ""))
            self.assertIn("usage:", done.stderr)


class Log(Case):
    def test_the_console_shows_the_log_of_what_serves_a_server(self):
        terminal = Terminal("demo", "--event-every=0", env={"XDG_RUNTIME_DIR": self.folder.name})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3/3 online")
        terminal.press(b":nova_api/controller-1\r", b"tripleo_nova_api.service")
        terminal.press(b"L", b"Log of nova_api on controller-1, which is running", b"GET /healthcheck")


if __name__ == "__main__":
    cli_case.main()
