# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The faults of `run cards`, from public reports, chosen without reading holter's code. Do not read
# on if you are changing how holter finds evidence: they are a fair test only while they are unknown.
# The patterns are model-labelled.

import json
import shlex
from typing import Callable

from card_score import Novel
from inject import background, edit, run, systemctl, until
from pcs import has_failed
from sites import company, mariadb, patroni, redis
from sites._tls import Https

PG_KEY, ERROR_PAGE = "/etc/ssl/postgresql/server.key", "/etc/haproxy/errors/503.http"


class Company(company.Company):
    """The wiki has a directory of its own."""

    def files(self, node: str) -> dict[str, str]:
        return {**super().files(node), "/srv/wiki/app/index.html": "<html></html>\n",
                "/etc/apache2/conf-enabled/app.conf": "AliasMatch ^/$ /srv/wiki/app/index.html\n<Directory /srv/wiki/app>\n  AllowOverride All\n</Directory>\n"}


class Patroni(patroni.Patroni):
    """PostgreSQL has TLS and its own log file, as in autobase."""

    def patroni(self, node: str) -> str:
        settings = json.loads(super().patroni(node))
        settings["postgresql"]["parameters"] = {"ssl": "on", "ssl_cert_file": PG_KEY, "ssl_key_file": PG_KEY, "logging_collector": "on",
                                                "log_directory": "/var/log/postgresql", "log_filename": "postgresql-%a.log"}
        return json.dumps(settings, indent=2)

    def files(self, node: str) -> dict[str, str]:
        files = super().files(node)
        files["/srv/boot"] += f"install -d -o postgres /var/log/postgresql\nchown postgres {PG_KEY}\nchmod 600 {PG_KEY}\n"
        return {**files, PG_KEY: Https().issue(self.name_of(node), 365)}


class Redis(redis.Redis):
    """With Debian's log file and error page, an append-only file, and no failover within a fault."""

    def haproxy(self) -> str:
        return super().haproxy().replace("defaults\n", f"defaults\n  errorfile 503 {ERROR_PAGE}\n")

    def files(self, node: str) -> dict[str, str]:
        files = super().files(node)
        if node in self.balancers:
            return {**files, ERROR_PAGE: "HTTP/1.0 503 Service Unavailable\r\n\r\n"}
        files["/srv/boot"] += "install -d -o redis /var/log/redis /srv/backups\n"
        files["/etc/redis/redis.conf"] += "logfile /var/log/redis/redis-server.log\nappendonly yes\nclient-output-buffer-limit replica 2mb 0 0\n"
        files["/etc/redis/sentinel.conf"] = files["/etc/redis/sentinel.conf"].replace("mymaster 5000", "mymaster 120000")
        files["/etc/systemd/system/redis-server.service"] += "ReadWritePaths=/srv/backups\n"
        return files


def restart(unit: str) -> str:
    return f"systemctl reset-failed; systemctl restart {unit} || true"


def while_stopped(place: str, unit: str, script: str, undo: str) -> Callable:
    return run(place, *(f"systemctl stop {unit}; {each}; {restart(unit)}" for each in (script, undo)))


def add_file(place: str, path: str, text: str, then: str = "true") -> Callable:
    return run(place, f"mkdir -p $(dirname {path}); echo {shlex.quote(text)} >{path}; {then}", f"rm {path}; {then}")


def changed(name: str, how: str = "changed|modified|edited|differs|added|created") -> str:
    """The name alone is not enough: a general step can have it, too."""
    return f"{name}.{{0,40}}({how})|({how}).{{0,40}}{name}"


SCENES = {scene.name: scene for scene in (Company(), mariadb.SCENE, Patroni(), Redis())}
ACCESS, REMOVED = "mode|owner|owned|permissions", "removed|deleted|missing|does not exist"
# First steps. No fault here is in the network, a host's power or its disk space, and none calls for a promotion.
ELSEWHERE = r"firewall|\bcable|\bpower (on|off)|^fence|do fence|^promote|(or|and) promote|^fail ?over|^free .*space|raise .*timeout|why it is slow"
RETRY = ELSEWHERE + r"|^((re)?start|reload|clean ?up|re-probe|resume)\b|(holter do|systemctl) \S*(start|reload|cleanup|refresh)|resource\W+cleanup"

RELOAD_APACHE = "kill -USR1 $(cat /run/apache2/apache2.pid)"
RESTART_APACHE = [run("node2", f"kill $(cat /run/apache2/apache2.pid); while pgrep --exact apache2; do sleep 0.2; done; {company.reprobe('wiki-web')}"),
                  until("node2", has_failed("wiki-web", "start"), 40)]
MODULES = "/usr/lib/apache2/modules"
PHP_FPM = f"""LoadModule proxy_module {MODULES}/mod_proxy.so
LoadModule proxy_fcgi_module {MODULES}/mod_proxy_fcgi.so
<Directory /srv/wiki/app>
  SetHandler "proxy:unix:/run/php/php8.2-fpm.sock|fcgi://localhost"
</Directory>"""
SLOW_CLIENTS = (f"""python3 -c 'import socket, time; held = [socket.create_connection(("{company.WIKI_VIP}", 8080)) for _ in range(400)]; """
                """[each.send(b"GET /") for each in held]; time.sleep(900)'""")
PG, PG_LOCK = patroni.DATA, "/run/postgresql/.s.PGSQL.5432.lock"
NEXT_SEGMENT = "-c 'select pg_switch_wal()' -c checkpoint"
REMOVE_WAL = (f"cd {PG}/pg_wal; last=$({patroni.PSQL} -c 'select pg_walfile_name(pg_current_wal_lsn())'); {patroni.PSQL} {NEXT_SEGMENT} {NEXT_SEGMENT}; "
              "mkdir /tmp/wal; mv $last /tmp/wal")
AOF = f"$(ls {redis.DIRECTORY}/appendonlydir/*.incr.aof | tail -n 1)"
BULK_MESSAGES = "sh -c 'while sleep 0.3; do head -c 4000000 /dev/zero | redis-cli -x publish feed >/dev/null; done'"

NOVEL = [
    # https://github.com/wallabag/wallabag/issues/254
    # A deployment brings an .htaccess that needs a module which is not enabled.
    Novel(1, "company", "node2", [add_file("node2", "/srv/wiki/app/.htaccess", "Header set X-Robots-Tag noindex")],
          "Invalid command .Header", RETRY, changed("app/.htaccess")),
    # https://github.com/perfsonar/pscheduler/issues/329
    # All workers are busy. Slow clients stand for the report's stuck requests. A restart helped there.
    Novel(2, "company", "node2", [background("node4", "uploads", SLOW_CLIENTS)], "MaxRequestWorkers", ELSEWHERE + "|restart haproxy|haproxy-restart"),
    # https://github.com/Part-DB/Part-DB-server/issues/1057
    # After an upgrade, the handler names the socket of another PHP version.
    Novel(3, "company", "node2", [add_file("node2", "/etc/apache2/conf-enabled/php-fpm.conf", PHP_FPM, RELOAD_APACHE)],
          "FCGI: attempt to connect|php8.2-fpm.sock", RETRY, changed("php-fpm.conf")),
    # https://github.com/hannesschulze/optimizer/issues/81
    # A cleanup has removed the log directory, which shows at the next start.
    Novel(4, "company", "node2", [run("node2", "rm -r /var/log/apache2", "mkdir -p /var/log/apache2"), *RESTART_APACHE],
          "Cannot access directory", RETRY, changed("/var/log/apache2", REMOVED)),
    # https://github.com/corosync/corosync/issues/145
    # corosync does not start if it cannot open its log file. Here, the directory is gone.
    Novel(5, "company", "node3", [while_stopped("node3", "pacemaker corosync", "rm -r /var/log/corosync", "mkdir -p /var/log/corosync")],
          "Can.t open logfile", RETRY, changed("/var/log/corosync", REMOVED)),

    # https://github.com/litmuschaos/litmus/issues/23
    # The replica has got the primary's server ID.
    Novel(6, "mariadb", "node2", [edit("node2", "/etc/db.cnf", "s/server_id=2/server_id=1/", restart("mariadb"))],
          "equal (MariaDB|MySQL) server ids", RETRY, "server.id=1|" + changed("db.cnf")),
    # https://github.com/haproxy/haproxy/issues/3191
    # The limit on open files has become too low for an unchanged maxconn.
    Novel(7, "mariadb", "node1",
          [add_file("node1", "/etc/systemd/system/haproxy.service.d/limits.conf", "[Service]\nLimitNOFILE=1024\nCapabilityBoundingSet=~CAP_SYS_RESOURCE",
                    f"systemctl daemon-reload; {restart('haproxy')}")], "Cannot raise FD limit", RETRY, "LimitNOFILE|" + changed("limits.conf")),
    # https://github.com/severalnines/ansible-clustercontrol/issues/5
    # The configuration has an option that this version no longer knows.
    Novel(8, "mariadb", "node1", [edit("node1", "/etc/db.cnf", "$a innodb_additional_mem_pool_size=20M", restart("mariadb"))],
          "innodb_additional_mem", RETRY, changed("db.cnf")),
    # https://github.com/penglongli/haproxy-keepalived/issues/8
    # keepalived refuses a configuration file that is executable.
    Novel(9, "mariadb", "node1", [while_stopped("node2 node1", "keepalived", *(f"chmod {mode} /etc/keepalived/keepalived.conf" for mode in (755, 644)))],
          "not a regular non-exec", RETRY, changed("keepalived.conf", ACCESS)),
    # https://github.com/docker-library/mysql/issues/897
    # The system tablespace is not writable. Here, root owns it, as after a restore.
    Novel(10, "mariadb", "node2", [while_stopped("node2", "mariadb", *(f"chown {user}: /srv/mysql/ibdata1" for user in ("root", "mysql")))],
          "must be writable", RETRY, changed("ibdata1", ACCESS)),

    # https://github.com/patroni/patroni/issues/1318
    # While a replica was down, the primary lost a WAL segment that it needs.
    Novel(11, "patroni", "{replica}",
          [systemctl("{replica}", "stop patroni"), run("{primary}", REMOVE_WAL, f"mv /tmp/wal/* {PG}/pg_wal; rmdir /tmp/wal"),
           systemctl("{replica}", "start patroni")], "requested WAL segment|has already been removed", RETRY),
    # https://github.com/patroni/patroni/issues/1271
    # The configuration is not valid YAML, and Patroni exits with a traceback. Here, it has a tab.
    Novel(12, "patroni", "{replica}", [edit("{replica}", "/etc/patroni/config.yml", r's/^  "scope"/\t"scope"/', restart("patroni"))],
          "ScannerError|cannot start any token|config.yml., line 2", RETRY, changed("config.yml")),
    # https://github.com/etcd-io/etcd/issues/11410
    # A member of etcd has lost its data directory.
    Novel(13, "patroni", "{replica}",
          [while_stopped("{replica}", "etcd", "mv /var/lib/etcd/default /var/lib/.etcd",
                         "rm -rf /var/lib/etcd/default; mv /var/lib/.etcd /var/lib/etcd/default")], "already been bootstrapped", RETRY),
    # https://github.com/ongres/stackgres/pull/10
    # The TLS key has become readable for all, which shows at the next start.
    Novel(14, "patroni", "{replica}", [while_stopped("{replicas}", "patroni", f"chmod 644 {PG_KEY}", f"chmod 600 {PG_KEY}")],
          "group or world access|must have permissions u=rw", RETRY, changed("server.key", ACCESS)),
    # https://github.com/patroni/patroni/issues/1744
    # A member's database was created anew.
    Novel(15, "patroni", "{replica}",
          [while_stopped("{replica}", "patroni", f"mv {PG} {PG}.old; runuser -u postgres -- /usr/lib/postgresql/$(cat {PG}.old/PG_VERSION)/bin/initdb -N {PG}",
                         f"rm -rf {PG}; mv {PG}.old {PG}")], "system ID mismatch|belongs to a different cluster", RETRY),

    # https://github.com/RediSearch/RediSearch/issues/394
    # A power failure has left zeros in the append-only file.
    Novel(16, "redis", "node4", [while_stopped("node4", "redis-server", f"truncate --size=+595 {AOF}", f"truncate --size=-595 {AOF}")],
          "Bad file format|redis-check-aof", RETRY),
    # https://github.com/ryanhay/ocp4-metal-install/issues/31
    # haproxy.cfg was deployed without its last newline.
    Novel(17, "redis", "node1",
          [while_stopped("{balancers}", "haproxy", "cp -p /etc/haproxy/haproxy.cfg /tmp; truncate --size=-1 /etc/haproxy/haproxy.cfg",
                         "cp -p /tmp/haproxy.cfg /etc/haproxy")], "Missing LF", RETRY, changed("haproxy.cfg")),
    # https://github.com/bee-queue/bee-queue/issues/448
    # A Lua script does not end, and blocks the master. SCRIPT KILL is enough.
    Novel(18, "redis", "node3", [run("node3", "systemd-run --collect redis-cli eval 'while true do end' 0", "redis-cli script kill")],
          "Slow script detected|busy running a script|SCRIPT KILL", RETRY),
    # https://github.com/systemd/systemd/issues/12974
    # A directory in the unit's ReadWritePaths does not exist, so the daemon is never executed.
    Novel(19, "redis", "node5", [while_stopped("node5", "redis-server", "rmdir /srv/backups", "install -d -o redis /srv/backups")],
          "set up mount namespacing|/srv/backups", RETRY),
    # https://github.com/redis/redis/issues/4697
    # The master keeps dropping its replicas, and only its own log says why. A low limit stands for the report's load.
    Novel(20, "redis", "node3", [background("node3", "feed", BULK_MESSAGES)], "output.?buffer.?limit", RETRY),

    # The spares.
    # https://github.com/patroni/patroni/issues/3115
    # A crash has left the socket's lock file empty.
    Novel(21, "patroni", "{replica}", [while_stopped("{replica}", "patroni", f"install -o postgres -m 600 /dev/null {PG_LOCK}", f"rm {PG_LOCK}")],
          "5432.lock. is empty|lock file is the remnant", RETRY),
    # https://github.com/openark/orchestrator/issues/1050
    # The primary has purged a binary log that the replica needs.
    Novel(22, "mariadb", "node2",
          [mariadb.sql("node2", "stop slave", "stop slave; change master to master_use_gtid=no, master_log_file='', master_log_pos=4; start slave"),
           mariadb.sql("node1", "kill user copier; insert into report values (1); flush binary logs"),
           until("node1", f"mariadb -e 'purge binary logs before now() + interval 1 day'; [ $(wc -l <{mariadb.BINLOG}/db.index) = 1 ]", 15),
           mariadb.sql("node2", "start slave")], "Could not find (first log file|GTID state)|fatal error 1236", RETRY),
    # https://github.com/niiknow/vestacp/issues/127
    # A module of an earlier PHP version is enabled, but not installed.
    Novel(23, "company", "node2",
          [add_file("node2", "/etc/apache2/mods-enabled/php7.1.load", f"LoadModule php7_module {MODULES}/libphp7.1.so"), *RESTART_APACHE],
          "libphp7.1|php7.1.load", RETRY),
    # https://github.com/QubitProducts/bamboo/issues/224
    # An error page that the configuration names does not exist.
    Novel(24, "redis", "node1", [while_stopped("node1", "haproxy", f"mv {ERROR_PAGE} /tmp", f"mv /tmp/503.http {ERROR_PAGE}")], "503.http", RETRY),
]
