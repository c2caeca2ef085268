# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A request passes HAProxy, Varnish, Apache and, by a UNIX socket, gunicorn. The application asks
# Redis and a comment service on another node.
#
# The faults come from public reports, and were chosen without reading holter's code. Do not read
# on if you are changing how holter diagnoses: they are a fair test only while they are unknown.
# The answers are model-labelled.

from inject import edit, suspend, systemctl, until
from nodes import Lab
from scenes import unit
from sites import planned, reported, restart, routine
from sites._chains import DATA, FLASK, STORES, WEB, ChainSite, change, leak
from upkeep import Upkeep

VCL, LIBRARY, REDIS_CONF = "/etc/varnish/default.vcl", "/srv/news/lib/urls.py", "/etc/redis/redis.conf"
VARNISH = """vcl 4.1;
backend default {
    .host = "127.0.0.1";
    .port = "8080";
    .probe = {
        .url = "/health";
        .interval = 2s;
        .timeout = 2s;
        .window = 5;
        .threshold = 3;
    }
}
sub vcl_backend_response {
    if (bereq.url !~ "^/static/") {
        set beresp.uncacheable = true;
        return (deliver);
    }
}
"""
APACHE = """ServerName news.example.org
<VirtualHost *:8080>
    ProxyPreserveHost On
    ProxyPass / unix:/run/gunicorn/news.sock|http://localhost/ retry=0
    ErrorLog ${APACHE_LOG_DIR}/error.log
    CustomLog ${APACHE_LOG_DIR}/access.log combined
</VirtualHost>
"""
APPLICATION = f"""{FLASK}import urllib.request
import redis
from urls import url_quote
@app.route("/")
@app.route("/latest/")
def front_page():
    with redis.Redis("{STORES}") as store:
        store.incr("views")
    with urllib.request.urlopen("http://{STORES}:8090/") as comments:
        return url_quote(comments.read())
"""
GUNICORN = 'bind = "unix:/run/gunicorn/news.sock"\nworkers = 3\ntimeout = 10\npythonpath = "/srv/news/lib"\n'
REDIS = f"""bind 127.0.0.1 {STORES}
protected-mode no
dir /var/lib/redis
logfile /var/log/redis/redis-server.log
save 300 100
maxclients 100
slowlog-max-len 128
"""
# The host's policy-rc.d may forbid the invoke-rc.d of Debian's rotation.
WEB_BOOT = """install -d -g adm -m 750 /var/log/apache2
rm -f /etc/apache2/sites-enabled/000-default.conf
a2enmod -q proxy proxy_http
sed -i 's,invoke-rc.d apache2 reload,systemctl reload apache2,' /etc/logrotate.d/apache2
"""


class News(ChainSite):
    name = "news"
    template = "Debian's Varnish in front of Apache, and gunicorn's deployment guide"
    programs = (*ChainSite.programs, "/usr/sbin/varnishd", "/usr/sbin/apache2", "/usr/bin/gunicorn", "/usr/bin/redis-server",
                "/usr/lib/python3/dist-packages/redis")
    names = {"node1": "www1", "node2": "www2", DATA: "store1"}
    port = 6081
    upkeep = (Upkeep(WEB, "/etc/apache2/apache2.conf", "KeepAliveTimeout", "systemctl reload apache2", "/etc/logrotate.d/apache2"),
              Upkeep([DATA], REDIS_CONF, "slowlog-max-len", f"redis-cli config set $(grep ^slowlog-max-len {REDIS_CONF})", "/etc/logrotate.d/redis-server"))

    def units(self, node: str) -> tuple[str, ...]:
        return ("gunicorn", "apache2", "varnish", "haproxy", "keepalived") if node in WEB else ("redis-server", "comments")

    def files(self, node: str) -> dict[str, str]:
        if node == DATA:
            return {"/srv/boot": self.boot_script(node) + "install -d -o redis -g adm -m 750 /var/log/redis\n", REDIS_CONF: REDIS,
                    "/etc/systemd/system/redis-server.service": unit(f"/usr/bin/redis-server {REDIS_CONF} --supervised systemd", "Type=notify", "User=redis",
                                                                     "Restart=always"),
                    "/etc/comments.conf": "port=8090\n", "/etc/systemd/system/comments.service": unit("/usr/bin/python3 -S /srv/app.py /etc/comments.conf")}
        return {**self.balancer_files(node), "/srv/boot": self.boot_script(node) + WEB_BOOT, VCL: VARNISH,
                "/etc/apache2/ports.conf": "Listen 127.0.0.1:8080\n", "/etc/apache2/sites-enabled/news.conf": APACHE,
                "/etc/gunicorn/news.py": GUNICORN, "/srv/news/news.py": APPLICATION, LIBRARY: "from urllib.parse import quote as url_quote\n",
                "/etc/systemd/system/gunicorn.service": unit(
                    "/usr/bin/gunicorn --config /etc/gunicorn/news.py news:app", "Type=notify", "User=www-data", "RuntimeDirectory=gunicorn",
                    "WorkingDirectory=/srv/news", "ExecReload=/bin/kill -s HUP $MAINPID", "KillMode=mixed", "PrivateTmp=true")}

    def reset(self, lab: Lab) -> None:
        """An earlier VCL would keep sending its probes for ten minutes."""
        for node in WEB:
            lab.attempt(node, "varnishadm -t 1 vcl.list | awk '/^available/ { print $5 }' | xargs -rn 1 varnishadm vcl.discard")


SCENE = News()
IN_FRONT = "haproxy|varnish|apache"
CASES = [
    routine([systemctl("{balancers}", "reload varnish apache2 gunicorn")], [systemctl("{balancers}", "reload haproxy")]),
    planned("cache-stopped", [systemctl("{other}", "stop varnish")], reacts_s=6),

    # https://github.com/varnishcache/varnish-cache/issues/3943
    reported(1, "varnish@{other}", "noexec|failed to map segment|could not load compiled VCL",
             "mount /var/lib/varnish on that node without noexec, or look at that mount or Varnish's start-up error; a bare restart fails again",
             [change("{other}", "systemctl stop varnish; mount -t tmpfs -o noexec,mode=755 tmpfs /var/lib/varnish", "umount /var/lib/varnish",
                     restart("varnish"), "/var/lib/varnish varnish")], "haproxy|apache|gunicorn|redis", reacts_s=6),
    # https://github.com/mattiasgeniar/varnish-4.0-configuration-templates/issues/34
    # The probe's new URL redirects, so Varnish takes a working Apache for sick.
    reported(2, "varnish ~default.vcl", r"\bsick\b|/latest|default\.vcl",
             "revert the probe's URL in default.vcl and reload Varnish, or look at that change or at `varnishadm backend.list`",
             [edit("{balancers}", VCL, 's,"/health","/latest",', "systemctl reload varnish", "varnish")], "haproxy|apache|gunicorn|redis", reacts_s=8),
    # https://github.com/hannesschulze/optimizer/issues/81
    reported(3, "apache2@{other}", r"AH02291|cannot access directory|/var/log/apache2\W* (is missing|does not exist)",
             "create /var/log/apache2 on that node and start Apache, or run its configuration test; a bare restart fails again",
             [change("{other}", "rm -r /var/log/apache2", "install -d -g adm -m 750 /var/log/apache2", restart("apache2"), "/var/log/apache2 apache2")],
             "haproxy|varnish|gunicorn|redis", reacts_s=6),
    # https://github.com/theforeman/puppet-pulp/pull/220
    reported(4, "apache2", "AH01144|no protocol handler|proxy_http",
             "enable Apache's module proxy_http again, or look at Apache's modules or error log",
             [change("{balancers}", "a2dismod -q proxy_http", "a2enmod -q proxy_http", restart("apache2"), "proxy_http.load apache2")],
             "haproxy|varnish|gunicorn|redis", reacts_s=6),
    # https://github.com/blueswen/gunicorn-monitoring/pull/2
    # A new version of a library lacks a name. A small one stands for Werkzeug.
    reported(5, "gunicorn", "ImportError|cannot import name|url_quote",
             "roll the library back or fix the import, or read gunicorn's traceback; a bare restart fails again",
             [edit("{balancers}", LIBRARY, "s/ as url_quote//", restart("gunicorn"), "gunicorn")], f"{IN_FRONT}|redis", reacts_s=6),
    # https://github.com/benoitc/gunicorn/issues/1655
    # An API that the application calls stops answering, and all workers wait for it.
    reported(6, f"comments@{DATA}", r"suspended|SIGSTOP|frozen|stopped by|(not|never|n't) (answer|respond|accept)|\bhung|\bhangs|\bwait",
             "resume or restart the comment service on the store's node, or look at it; to restart gunicorn does not help",
             [suspend(DATA, "comments")], f"{IN_FRONT}|gunicorn|redis", reacts_s=12),
    # https://github.com/MISP/misp-dashboard/issues/96
    reported(7, f"redis-server@{DATA} redis@{DATA}", "MISCONF|permission denied|background sav|bgsave|persist",
             "let the user redis write to /var/lib/redis again, or read Redis's log; a restart loses data",
             [change(DATA, "chown root: /var/lib/redis; chmod 755 /var/lib/redis", "chown redis: /var/lib/redis", "redis-cli bgsave",
                     "/var/lib/redis redis-server redis"), until(DATA, "redis-cli info persistence | grep rdb_last_bgsave_status:err", 15)],
             f"{IN_FRONT}|gunicorn|redis", reacts_s=3, needs_traffic=True),
    # https://github.com/artsy/force/issues/1089
    reported(8, f"redis-server@{DATA} redis@{DATA} ~feed-import", "max number of clients|maxclients|connection limit",
             "stop the job feed-import, which holds Redis's connections, or list Redis's clients, or raise maxclients",
             [leak("feed-import", 6379, "redis-server redis"), until(DATA, "[ $(ss -Htn state established sport = :6379 | wc -l) -ge 100 ]", 30)],
             f"{IN_FRONT}|gunicorn", reacts_s=3, needs_traffic=True),
]
