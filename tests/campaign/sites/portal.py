# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A request passes HAProxy, Caddy and, by a UNIX socket, uWSGI. The application logs in to OpenLDAP
# and writes to MariaDB, both on another node.
#
# The faults named `reported` come from public reports, and were chosen without reading holter's
# code. Do not read on if you are changing how holter diagnoses: they are a fair test only while
# they are unknown. The answers are model-labelled.

from inject import edit, kill, run, systemctl, until
from nodes import Lab
from reasons import CRASHED
from scenes import unit
from sites import fault, planned, reported, restart, routine
from sites._chains import DATA, FLASK, STORES, WEB, ChainSite, change, leak
from upkeep import Upkeep

CADDYFILE, UWSGI_INI, SERVER_CNF = "/etc/caddy/Caddyfile", "/etc/uwsgi/portal.ini", "/etc/mysql/mariadb.conf.d/50-server.cnf"
SOURCE, AUDIT_LOG, SOCKET = "/srv/portal/portal.py", "/var/log/portal/audit.log", "/run/uwsgi/portal.sock"
CADDY = f""":8080 {{
    log {{
        output file /var/log/caddy/access.log {{
            roll_disabled
        }}
    }}
    reverse_proxy unix/{SOCKET} {{
        transport http {{
            dial_timeout 3s
        }}
    }}
}}
"""
UWSGI = f"""[uwsgi]
master = true
processes = 3
die-on-term = true
http-socket = {SOCKET}
chmod-socket = 666
add-header = Connection: close
chdir = /srv/portal
module = portal:app
logto = /var/log/portal/uwsgi.log
log-date = true
"""
APPLICATION = f"""{FLASK}import ldap
import pymysql
audit = open("{AUDIT_LOG}", "a", buffering=1)
@app.route("/")
def dashboard():
    directory = ldap.initialize("ldap://{STORES}")
    directory.timeout = 4
    directory.simple_bind_s("cn=portal,dc=example,dc=org", "lab")
    directory.unbind_s()
    with pymysql.connect(host="{STORES}", user="portal", password="lab", database="portal", autocommit=True) as database:
        database.query("insert into visits (page) values ('dashboard')")
    print("dashboard shown", file=audit)
    return "welcome"
"""
MARIADB = f"""[mysqld]
bind-address = {STORES}
skip-name-resolve
myisam_recover_options = OFF
innodb_buffer_pool_size = 32M
innodb_use_native_aio = 0
innodb_flush_method = fsync
"""
SLAPD = """include /etc/ldap/schema/core.schema
modulepath /usr/lib/ldap
moduleload back_mdb
loglevel stats
database mdb
directory /var/lib/directory
suffix dc=example,dc=org
rootdn cn=portal,dc=example,dc=org
rootpw lab
"""
SCHEMA = """create database portal; create table portal.visits (id serial, page text) engine = MyISAM;
create user portal identified by 'lab'; grant all on portal.* to portal"""
ROTATION = "/var/log/portal/*.log /var/log/caddy/*.log {\n  daily\n  rotate 7\n  missingok\n  copytruncate\n}\n"


class Portal(ChainSite):
    name = "portal"
    template = "Caddy's reverse proxy quick start, uWSGI's quickstart for Flask, and OpenLDAP's"
    programs = (*ChainSite.programs, "/usr/bin/caddy", "/usr/bin/uwsgi_python3", "/usr/sbin/mariadbd", "/usr/sbin/slapd",
                "/usr/lib/python3/dist-packages/ldap", "/usr/lib/python3/dist-packages/pymysql")
    names = {"node1": "app01", "node2": "app02", DATA: "db01"}
    port = 8080
    upkeep = (Upkeep(WEB, CADDYFILE, "dial_timeout", "systemctl reload caddy", "/etc/logrotate.d/portal"),)

    def units(self, node: str) -> tuple[str, ...]:
        return ("uwsgi", "caddy", "haproxy", "keepalived") if node in WEB else ("mariadb", "slapd")

    def files(self, node: str) -> dict[str, str]:
        if node == DATA:
            return {"/srv/boot": self.boot_script(node), SERVER_CNF: MARIADB, "/etc/ldap/slapd.conf": SLAPD,
                    "/etc/systemd/system/mariadb.service": unit("/usr/sbin/mariadbd", "User=mysql", "Type=notify", "RuntimeDirectory=mysqld",
                                                                "TimeoutStopSec=60"),
                    # The limit is as much lower than the usual 1024 as the load is.
                    "/etc/systemd/system/slapd.service": unit("/usr/sbin/slapd -d 0 -f /etc/ldap/slapd.conf", "User=openldap", "StateDirectory=directory",
                                                              "AmbientCapabilities=CAP_NET_BIND_SERVICE", "LimitNOFILE=128")}
        return {**self.balancer_files(node), CADDYFILE: CADDY, UWSGI_INI: UWSGI, SOURCE: APPLICATION, "/etc/logrotate.d/portal": ROTATION,
                "/srv/boot": self.boot_script(node) + "install -d -o caddy /var/log/caddy\ninstall -d -o www-data /var/log/portal\n",
                "/etc/systemd/system/uwsgi.service": unit(f"/usr/bin/uwsgi_python3 --ini {UWSGI_INI}", "Type=notify", "NotifyAccess=all", "User=www-data",
                                                          "RuntimeDirectory=uwsgi", "ExecReload=/bin/kill -HUP $MAINPID")}

    def setup(self, lab: Lab) -> None:
        lab.run(DATA, f'systemctl start mariadb; mariadb -e "{SCHEMA}"', self.start_s)


SCENE = Portal()
IN_FRONT, DATABASE = "haproxy|caddy|uwsgi", f"mariadb@{DATA} mariadbd@{DATA}"
CASES = [
    routine([systemctl("{balancers}", "reload caddy")], [systemctl("{balancers}", "reload haproxy")]),
    planned("proxy-stopped", [systemctl("{other}", "stop caddy")], reacts_s=6),

    # https://github.com/joemccann/radon/pull/322
    # Root validates a Caddyfile with a new log file, which creates that file for root alone.
    reported(9, "caddy@{other}", r"portal\.log.*permission denied|permission denied.*portal\.log",
             "give /var/log/caddy/portal.log to the user caddy, or revert the Caddyfile, on that node; a bare restart fails again",
             [run("{other}", "true", "rm /var/log/caddy/portal.log"),
              edit("{other}", CADDYFILE, "s/access.log/portal.log/", f"caddy validate --config {CADDYFILE}; {restart('caddy')}",
                   "/var/log/caddy/portal.log caddy")], "haproxy|uwsgi|mariadb|slapd", reacts_s=6),
    # https://github.com/yeti-platform/yeti/issues/385
    # The application cannot open its log as it loads, and uWSGI keeps running without it.
    reported(10, "uwsgi", r"no python application|unable to load app|no app loaded|permission denied.*audit\.log",
             "give /var/log/portal/audit.log back to www-data and restart uWSGI, or read uWSGI's start-up log; a bare restart does not help",
             [change("{balancers}", f"chown root {AUDIT_LOG}", f"chown www-data {AUDIT_LOG}", restart("uwsgi"), f"{AUDIT_LOG} uwsgi")],
             "haproxy|caddy|mariadb|slapd", reacts_s=6),
    # https://github.com/unbit/uwsgi-docs/pull/511
    # Both files agree on a new socket, but the web server has a /tmp of its own.
    reported(11, "caddy uwsgi", r"/tmp/portal\.sock|PrivateTmp",
             "move the socket out of /tmp again in both files, or turn off Caddy's PrivateTmp; no restart helps",
             [edit("{balancers}", UWSGI_INI, f"s,{SOCKET},/tmp/portal.sock,", restart("uwsgi"), "uwsgi caddy"),
              edit("{balancers}", CADDYFILE, f"s,{SOCKET},/tmp/portal.sock,", "systemctl reload caddy", "uwsgi caddy")], "haproxy|mariadb|slapd", reacts_s=6),
    # https://github.com/mozilla/addons-server/issues/1128
    # A release needs a migration that nobody ran.
    reported(12, f"uwsgi backend:portal {DATABASE}", r"unknown column|\b1054\b",
             "run the migration or roll the release back, or read the application's traceback; no restart helps",
             [edit("{balancers}", SOURCE, "s/(page) values (/(locale, page) values (1, /", restart("uwsgi"), "uwsgi portal")],
             "haproxy|caddy|mariadb|slapd", reacts_s=4, needs_traffic=True),
    # https://github.com/publiclab/plots2/issues/59
    reported(13, DATABASE, "marked as crashed|is corrupt|try to repair",
             "check or repair the table portal.visits on the database's node; no restart helps",
             [run(DATA, "mariadb -e 'flush tables'; truncate --size=1024 /var/lib/mysql/portal/visits.MYI", "mariadb -e 'repair table portal.visits'",
                  "repair-database mariadb portal")], f"{IN_FRONT}|mariadb|slapd", reacts_s=3, needs_traffic=True),
    # https://github.com/Revenact/Pterodactyl-Script/issues/4
    # MariaDB has the package's default address.
    reported(14, f"{DATABASE} ~50-server.cnf", r"bind.address|127\.0\.0\.1|loopback|50-server\.cnf",
             "restore bind-address in 50-server.cnf and restart MariaDB, or look at where it listens; a bare restart does not help",
             [edit(DATA, SERVER_CNF, f"s/{STORES}/127.0.0.1/", restart("mariadb"), "mariadb")], f"{IN_FRONT}|slapd", reacts_s=3, needs_traffic=True),
    # https://github.com/osixia/container-openldap/issues/228
    reported(15, f"slapd@{DATA} ~user-sync", "open files|file descriptors|nofile|emfile",
             "stop the job user-sync, which holds slapd's connections, or list those, or raise slapd's limit of open files",
             [leak("user-sync", 389, "slapd"), until(DATA, "[ $(ss -Htn state established sport = :389 | wc -l) -ge 110 ]", 30)],
             f"{IN_FRONT}|mariadb", reacts_s=6, needs_traffic=True),

    fault("uwsgi-killed", "uwsgi@{other}", CRASHED, [kill("{other}", "uwsgi")], reacts_s=6),
]
