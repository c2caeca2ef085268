# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Faults and planned work in our own scenes that the matrix of faults.py did not foresee. Several have a decoy that invites a guess.

from faults import BACKEND, BILLING_FS, FRONTEND, HAPROXY, KEEPALIVED, PGSQL, POSTGRESQL, UNITS, VIP, Fault, psql, server
from inject import (background, cluster, cut_off, edit, edit_haproxy, firewall, network_setting, run, spoil, stray_host, systemctl, until, until_healthy,
                    with_holter)
from reasons import FULL, POOL

LOG_VOLUME = (run("{other}", "mkdir -p /srv/log; mount -t tmpfs -o size=64m log /srv/log", "umount --lazy /srv/log"),
              edit("{other}", "/etc/web.conf", "$a journal=/srv/log/web", "systemctl restart web"), until_healthy())
OLD_ERROR = (spoil("{other}", "web", "USR1"), until("{other}", "journalctl --since=-5s --unit=web | grep -q corrupt"))
REVERTED_EDIT = run("{balancers}", "sed -i '$a # test' /etc/haproxy/haproxy.cfg; sed -i '$d' /etc/haproxy/haproxy.cfg")
FILL_LOG = run("{other}", "cat /dev/zero >/srv/log/core || true", "rm /srv/log/core", "free-space /srv/log")
PSQL = "psql -h /srv/pg -U postgres -c"

UNSEEN = [
    Fault("planned.migration", [KEEPALIVED], "", [systemctl("{all}", "stop web")]),
    Fault("planned.frontend-closed", [KEEPALIVED], "", [with_holter("do frontend-disable web --yes=web")]),
    Fault("planned.slow-start", [KEEPALIVED], "", [edit("{other}", "/etc/web.conf", "$a warm_up_s=90", "systemctl restart web")], reacts_s=20),

    Fault("unseen.errors.after-change", [KEEPALIVED], BACKEND, [spoil("{all}", "web", "USR1")], POOL,
          decoys=(edit_haproxy("{balancers}", "s/^backend web/&\\n  description storefront/"),)),
    Fault("unseen.log-full.after-change", [KEEPALIVED], server("{other}") + " /srv/log", [FILL_LOG], FULL, wrong=POOL, breaks="web@{other}",
          prepare=(REVERTED_EDIT, *OLD_ERROR, *LOG_VOLUME), decoys=(systemctl("{balancers}", "reload haproxy"),)),
    # A health check fits into a smaller packet than a client's request.
    Fault("unseen.mtu", [KEEPALIVED], server("node3") + " node3",
          [firewall("node3", "INPUT -p tcp --dport 8080 -m length --length 140: -j DROP", "repair-link|unblock-traffic")], "MTU|large packets"),
    Fault("unseen.cut-off", [KEEPALIVED], "{front} " + HAPROXY, [cut_off("{front}")], "from (here|this host)|ssh", reacts_s=8, latent=True),
    Fault("unseen.stray-host", [KEEPALIVED], VIP, [stray_host("10.77.0.100")], r"\bARP\b|\bMAC\b|another (host|machine)", probe=True),
    Fault("unseen.nonlocal-bind", [KEEPALIVED], "haproxy@{other}",
          [network_setting("{other}", "ipv4.ip_nonlocal_bind", 0, 1), systemctl("{other}", "restart haproxy || true")], "nonlocal|cannot (bind|assign)"),
    Fault("unseen.idle-connections", [KEEPALIVED], f"{HAPROXY} {FRONTEND}",
          [background("node3", "crawler", "python3 /srv/nuisance.py idle 10.77.0.100 80 600", "fix-file /etc/haproxy/haproxy.cfg")],
          "maxconn|connection limit", breaks="haproxy@{front}"),
    Fault("unseen.table-lock", [POSTGRESQL], PGSQL,
          [run("{front}", f"systemd-run --collect {PSQL} 'begin; lock table written; select pg_sleep(300)'",
               f"{PSQL} \"select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'\"", f"repair-database {PGSQL}")],
          r"\block", prepare=(psql("{front}", "alter role app set statement_timeout = 1000", "alter role app reset all"),), reacts_s=7),
    Fault("unseen.inodes", [UNITS], BILLING_FS,
          [run("{host}", "cd /srv/billing; mount -o remount,nr_inodes=2000 /srv/billing; mkdir spool; seq -f spool/%g 2000 | xargs touch 2>&- || true; "
               "mv data/journal spool", "rm -r /srv/billing/spool", f"free-space {BILLING_FS}")], "inode"),
    Fault("unseen.monitor-timeout", [UNITS], VIP, [cluster("cibadmin --modify --xml-text '<op id=\"vip-monitor\" timeout=\"5ms\"/>'")], r"\b5 ?ms",
          reacts_s=6, latent=True, cured=("{front}", "! cibadmin --query --scope=resources | grep -q '\"5ms'")),
    Fault("unseen.busy-file-system", [UNITS], BILLING_FS + " {host}",
          [background("{host}", "shell", "--working-directory=/srv/billing sleep 600"), cluster("crm_resource --move --resource=billing --node=node3"),
           until("{front}", "stonith_admin --history={host} --output-as=xml | grep -q 'status=.success'")],
          "fail.* to stop|stop.* (failed|timed out)|busy|unmount", grave=True),
    Fault("unseen.corosync-key", [UNITS], "node3 corosync@node3 =membership-differs",
          [run("node3", "corosync-keygen"),
           edit("node3", "/etc/corosync/corosync.conf", "s/crypto_cipher: none/crypto_cipher: aes256/; s/crypto_hash: none/crypto_hash: sha256/",
                "systemctl restart corosync pacemaker", "corosync.conf corosync")], r"authkey|\bkey\b|crypt", reacts_s=5, grave=True, last=True),
]
