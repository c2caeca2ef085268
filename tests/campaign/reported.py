# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Faults from public bug reports and postmortems, chosen without looking at holter's rules. Each reproduces a report's mechanism in one of our
# own scenes. The expected locations and reasons are model-labelled.

from faults import (BACKEND, CONTROL, FRONTEND, GALERA, HAPROXY, KEEPALIVED, NO_HAPROXY, ONE_VIEW, PGSQL, POSTGRESQL, PROBED, REPAIR_GALERA, UNITS, VIP, VRRP,
                    Fault, mysql, psql)
from inject import background, cluster, edit, edit_haproxy, network_setting, run, until, until_healthy
from reasons import LINK_DOWN

RESTART_HAPROXY = "systemctl reset-failed; systemctl restart haproxy || true"
# /etc/hosts is a mount point, which `sed -i` cannot replace.
ADD_NAME, REMOVE_NAME = "echo 10.77.0.3 app3 >>/etc/hosts", "sed /app3/d /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts"
# Above the default range, so that all of them are free.
HOLD_PORTS = ("python3 -c 'import socket, time; "
              'held = [socket.create_connection(("10.77.0.3", 8080), source_address=("", port)) for port in range(61000, 61020)]; time.sleep(900)\'')
OLD_CONFIGURATION = "sed '/stats socket/d; s/:8080 /:8079 /' /etc/haproxy/haproxy.cfg >/run/previous.cfg"
AGENTS, KEYS = "/usr/lib/ocf/resource.d/heartbeat", "/etc/keystone/fernet-keys"
# As its user, because root may lack CAP_SYS_RESOURCE.
BROKER_FILES = "runuser -u rabbitmq -- prlimit --pid=$(pgrep --oldest --exact beam.smp) --nofile=%d:"
ADD_SERIAL = "alter table written add id serial; grant usage on sequence written_id_seq to app"

REPORTED = [
    # https://github.com/acassen/keepalived/issues/2339
    # With vrrp_strict, keepalived itself drops the packets for its VIP.
    Fault("reported.vrrp-strict", [KEEPALIVED], VRRP,
          [edit("node2 node1", "/etc/keepalived/keepalived.conf", "s/^global_defs.*/&\\n  vrrp_strict/", "systemctl restart keepalived")],
          "strict|no_accept|accept.mode", reacts_s=4, probe=True),
    # https://making.pusher.com/ephemeral-port-exhaustion-and-how-to-avoid-it/
    # HAProxy has no source port left. A small range stands for the report's many connections.
    Fault("reported.no-free-ports", [KEEPALIVED], "haproxy@{front} {front}" + ONE_VIEW,
          [background("{front}", "subscriber", HOLD_PORTS, "stop-interference subscriber"), until("{front}", "ss -Htn sport = :61019 | grep -q ESTAB", 15),
           network_setting("{front}", "ipv4.ip_local_port_range", "61000 61019", "32768 60999")],
          "no free ports|(ephemeral|source|local) ports?|port.range|port exhaustion|out of ports", reacts_s=2),
    # https://github.com/autobase-tech/autobase/issues/8
    # Nothing creates the directory of the stats socket again, so HAProxy cannot start.
    Fault("reported.socket-directory", [KEEPALIVED], HAPROXY + NO_HAPROXY,
          [run("{front}", f"systemctl stop haproxy; rm -r /run/haproxy; {RESTART_HAPROXY}", f"mkdir -p /run/haproxy; {RESTART_HAPROXY}",
               "fix-file /run/haproxy /etc/haproxy/haproxy.cfg haproxy.cfg haproxy")],
          r"cannot bind UNIX socket|/run/haproxy\W* (is missing|does not exist)", reacts_s=3),
    # https://github.com/opnsense/plugins/issues/1787
    # The name of one server no longer resolves, so HAProxy cannot start with an unchanged configuration.
    Fault("reported.unresolved-server", [KEEPALIVED], HAPROXY + NO_HAPROXY,
          [run("{front}", f"{REMOVE_NAME}; {RESTART_HAPROXY}", f"{ADD_NAME}; {RESTART_HAPROXY}",
               "fix-file /etc/hosts /etc/haproxy/haproxy.cfg haproxy.cfg haproxy")],
          "resolv.*app3|app3.*resolv", reacts_s=3,
          prepare=(run("{balancers}", ADD_NAME, REMOVE_NAME), edit_haproxy("{balancers}", "s/10.77.0.3:8080/app3:8080/"), until_healthy())),
    # https://github.com/d2iq-archive/marathon-lb/issues/71
    # An earlier HAProxy still shares the ports, and sends its part of the requests to servers that are gone.
    Fault("reported.stale-haproxy", [KEEPALIVED], f"{HAPROXY} {FRONTEND} ~previous-proxy" + PROBED,
          [run("{front}", OLD_CONFIGURATION, "rm /run/previous.cfg"),
           background("{front}", "previous-proxy", "/usr/sbin/haproxy -db -f /run/previous.cfg",
                      "stop-interference|free-port previous-proxy haproxy web {front}")],
          r"previous-proxy|\b(stale|old|another|second|two|2) (haproxy|process|worker)", probe=True),

    # https://github.com/ClusterLabs/resource-agents/issues/2047
    # The VIP's interface is down, but still has the address, so IPaddr2 keeps reporting it as started.
    Fault("reported.vip-interface-down", [UNITS], VIP + " link0 {front}",
          [run("{front}", "ip link set eth0 down", "ip link set eth0 up", "repair-link")], LINK_DOWN + "|interface.* down", reacts_s=3),
    # https://github.com/ClusterLabs/pcs/issues/649
    # A node lacks the resource-agents package. Here, that shows when the VIP moves there.
    Fault("reported.agent-missing", [UNITS], VIP + " node3",
          [run("node3", f"mount -t tmpfs -o ro empty {AGENTS}", f"umount {AGENTS}", "fix-file"),
           cluster("crm_resource --move --resource=vip --node=node3")],
          "not installed|(agent|IPaddr2).* (missing|not found|does not exist)", reacts_s=6, grave=True),
    # https://github.com/quantum/esos/issues/72
    # Pacemaker's daemons may not create their IPC buffers. Each node has its own /dev/shm.
    Fault("reported.shm-permissions", [UNITS], "node3 pacemaker@node3",
          [run("node3", "chmod 755 /dev/shm", "chmod 1777 /dev/shm", "fix-file|repair-storage /dev/shm pacemaker node3")],
          "/dev/shm|shared memory", breaks="pacemaker@node3", reacts_s=10, grave=True, latent=True, last=True),

    # https://github.com/patroni/patroni/issues/2307
    # The data directory has become writable for its group, which shows at the next start. The agent waits for that until its timeout.
    Fault("reported.data-directory-mode", [POSTGRESQL], PGSQL,
          [run("{other}", "chmod 2770 /srv/pg/data", "chmod 00700 /srv/pg/data", f"fix-file|repair-database /srv/pg/data {PGSQL}"),
           run("{other}", "kill -INT $(head -n 1 /srv/pg/data/postmaster.pid)"), until("{other}", "grep -q 'invalid permissions' /srv/pg/log", 60)],
          "permissions", reacts_s=2, last=True),
    # https://github.com/cloudfoundry/postgres-release/issues/73
    # logind's RemoveIPC unlinks the shared memory of a running server, and new sessions fail.
    Fault("reported.remove-ipc", [POSTGRESQL], PGSQL,
          [run("{front}", "mkdir /dev/shm/.removed; mv /dev/shm/PostgreSQL.* /dev/shm/.removed", "mv /dev/shm/.removed/* /dev/shm; rmdir /dev/shm/.removed")],
          "shared memory|RemoveIPC", breaks="pgsql@{front}", reacts_s=8, last=True),
    # https://github.com/elemental-lf/benji/issues/165
    # A 32-bit sequence is used up, so each insert fails.
    Fault("reported.sequence-exhausted", [POSTGRESQL], PGSQL,
          [psql("{front}", "select setval('written_id_seq', 2147483647)", "alter sequence written_id_seq restart")], "sequence|nextval",
          prepare=(psql("{front}", ADD_SERIAL, "alter table written drop id"),), needs_traffic=True),

    # https://bugs.launchpad.net/keystone/+bug/1642457
    # A rotation on a full disk has sent empty keys to all nodes. Today's keystone skips an empty key, so both are empty here.
    Fault("reported.empty-fernet-keys", [CONTROL], BACKEND,
          [run("{all}", f"cp -a {KEYS} /run/keys; truncate --size=0 {KEYS}/*", f"cp -p /run/keys/* {KEYS}; rm -r /run/keys",
               f"fix-file {KEYS} keystone keystone_public")], "fernet|empty key|no encryption keys|KeysNotFound", needs_traffic=True),
    # https://github.com/sysown/proxysql/pull/737
    # One account has used up its own connection limit, while the server has room.
    Fault("reported.account-limit", [CONTROL], GALERA + " backend:mysql",
          [mysql("{front}", "alter user openstack with max_user_connections 3", "alter user openstack with max_user_connections 0"),
           background("{front}", "leak", "--property=RuntimeDirectory=leak python3 /srv/nuisance.py leak mysql 10.77.0.101 /run/leak/refused", REPAIR_GALERA),
           until("{front}", "test -e /run/leak/refused", 20)],
          r"max_user_connections|\b1226\b|(user|account|openstack).* limit", reacts_s=2, needs_traffic=True),
    # https://github.com/gem/oq-engine/issues/2505
    # The broker is back at its default, and accepts guest only from localhost.
    Fault("reported.guest-refused", [CONTROL], "rabbitmq",
          [edit("node3", "/etc/rabbitmq/rabbitmq.conf", "/^loopback_users/d", owners="rabbitmq.conf rabbitmq", then="systemctl restart rabbitmq"),
           until("node3", "ss -Hltn sport = :5672 | grep -q LISTEN", 60)],
          "loopback_users|via localhost|ACCESS_REFUSED|logins? .*refused|refus.* login", reacts_s=3, needs_traffic=True),
    # https://github.com/rcbops/ansible-lxc-rpc/pull/177
    # The broker has no file descriptor left for a new client. A low limit stands for the report's load.
    Fault("reported.broker-open-files", [CONTROL], "rabbitmq",
          [run("node3", BROKER_FILES % 12, BROKER_FILES % 1024, "fix-file rabbitmq")],
          "file descriptors|open files|emfile|nofile", reacts_s=2, needs_traffic=True),
]
