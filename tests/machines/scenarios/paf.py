# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""PostgreSQL with PAF (ocf:heartbeat:pgsqlms), set up as in its quick start for Debian."""

from bed import Bed
from declare import EXPECTED, HEALTHY, Expect, scenario, state
from guests import Guest

BIN, CONF, DATA = "/usr/lib/postgresql/15/bin", "/etc/postgresql/15/main", "/var/lib/postgresql/15/main"
VIP = "10.77.0.100"
POSTGRES = "cd /; runuser -u postgres --"
COPY = f"rm -r {DATA}; {POSTGRES} {BIN}/pg_basebackup -h {VIP} -D {DATA} -X stream -c fast --no-sync; {POSTGRES} touch {DATA}/standby.signal"

EXPECTED.update({
    "paf-healthy": HEALTHY,
    "paf-disconnected": Expect("no other node can take over; node1 is disconnected from the primary.*IDENTIFY_SYSTEM"),
    "paf-primary-fenced": Expect("node2.*job recover db node2", lacks="systemctl start"),
})


def query(guest: Guest, sql: str) -> str:
    return guest.run(f'{POSTGRES} {BIN}/psql -XAtc "{sql}"').strip()


def wait_for_score(guest: Guest, node: str, score: int) -> None:
    guest.wait(f"[ \"$(crm_attribute --quiet --query --node {node} --name master-db)\" = {score} ]", 90)


@state("cluster")
def paf(bed: Bed) -> None:
    """node2 is the primary. As PAF advises, Pacemaker does not start at boot."""
    bed.both(f"""h=$(hostname); systemctl -q disable pacemaker corosync
        printf '%s\\n' "listen_addresses = '*'" 'ssl = off' 'shared_buffers = 16MB' 'wal_retrieve_retry_interval = 2s' \\
            "primary_conninfo = 'host={VIP} application_name=$h'" >{CONF}/conf.d/paf.conf
        printf 'host replication postgres %s\\n' '{VIP}/32 reject' "$h reject" '10.77.0.0/24 trust' >>{CONF}/pg_hba.conf; sync""")
    bed.node2.run(f"ip address add {VIP}/24 dev eth0; {POSTGRES} {BIN}/pg_ctl -D {CONF} -l /tmp/log -w start")
    query(bed.node2, "create table t (n int)")
    bed.node1.run(COPY)
    bed.node2.run(f"{POSTGRES} {BIN}/pg_ctl -D {CONF} -w stop; ip address del {VIP}/24 dev eth0")
    bed.pcs(f"resource create db ocf:heartbeat:pgsqlms bindir={BIN} pgdata={CONF} datadir={DATA} pghost=/var/run/postgresql"
            " op start timeout=60s stop timeout=60s promote timeout=60s demote timeout=120s notify timeout=60s"
            " monitor interval=15s timeout=60s role=Promoted monitor interval=31s timeout=60s role=Unpromoted promotable notify=true",
            f"resource create vip ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=2min timeout=60s",
            "constraint colocation add vip with Promoted db-clone",
            "constraint order promote db-clone then start vip symmetrical=false kind=Mandatory",
            "constraint order demote db-clone then stop vip symmetrical=false kind=Mandatory")
    wait_for_score(bed.node1, "node1", 1000)
    bed.settle()
    bed.both("sync")


@scenario("paf")
def paf_replication(bed: Bed) -> None:
    """The primary rejects the standby, whose monitor still succeeds."""
    bed.observe("paf-healthy")
    bed.node2.run(f"sed -i '/^host replication/s/trust/reject/' {CONF}/pg_hba.conf")
    query(bed.node2, "select pg_reload_conf(); select pg_sleep(1); select pg_terminate_backend(pid) from pg_stat_replication")
    wait_for_score(bed.node1, "node1", -1000)
    seen = bed.observe("paf-disconnected")
    bed.expect(bed.node2, seen["node2"][0]["command"], has="pg_hba.conf rejects", status=2)


@scenario("paf")
def paf_switchover(bed: Bed) -> None:
    """The nodes swap their roles, and no row is lost."""
    query(bed.node2, "insert into t values (1)")
    bed.expect(bed.node1, "holter do move db-clone node1 --yes", has="done and verified", lacks="DATA LOSS")
    bed.check(query(bed.node1, "select count(*), pg_is_in_recovery() from t") == "1|f", "node1 is not a primary with the row that node2 wrote")
    wait_for_score(bed.node1, "node2", 1000)
    bed.observe("after-switchover")


@state("paf")
def paf_failed_over(bed: Bed) -> None:
    """The primary's node has crashed. It was fenced and has booted, and node1 is the primary."""
    bed.node2.qmp("system_reset")
    bed.node2.wait_for_reset()
    bed.node1.wait(f"ip address | grep -q {VIP}")
    query(bed.node1, "insert into t values (1)")
    bed.node2.wait("true")
    bed.settle()


@scenario("paf-failed-over")
def paf_rejoin_crashed(bed: Bed) -> None:
    """The operator starts Pacemaker without rebuilding the crashed primary. PAF cannot stop it, so the node is fenced again."""
    bed.node2.run("systemctl start --no-block pacemaker")
    bed.node2.wait_for_reset(seconds=90)
    bed.expect(bed.node1, "grep 'stop of db.* on node2' /var/log/pacemaker/pacemaker.log")


@scenario("paf-failed-over")
def paf_rebuild(bed: Bed) -> None:
    """The recovery job brings the crashed primary back as a standby with the newest row."""
    seen = bed.observe("paf-primary-fenced", bed.node1)
    bed.check("in production" in bed.follow(bed.node1, seen, "must be rebuilt", "otherwise_command"), "the crash is not shown")
    bed.expect(bed.node1, "holter do pacemaker-start node2 --preview", has="fenced again")
    bed.node2.run(COPY)
    bed.follow(bed.node1, seen, "must be rebuilt")
    bed.check(query(bed.node2, "select count(*) from t") == "1", "node2 lacks the row that node1 wrote")
    bed.observe("after-rebuild")
