# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Three nodes with clones of HAProxy, Postfix and Dovecot, in TCP mode with the PROXY protocol.
# Accounts are in MariaDB on node3, and OpenDKIM signs. Each node has a mail store of its own.
# node4 is outside the cluster: the resolver, which also stands in for a DNS blocklist.
#
# The faults named `reported` come from public reports, and were chosen without reading holter's
# code. Do not read on if you are changing how holter diagnoses: they are a fair test only while
# they are unknown. The answers are model-labelled.

import base64
import contextlib
import imaplib
import random
import smtplib
import socket
import subprocess
import time

import cib
import pcs
from clients import Service
from inject import Injector, cluster, edit, kill, meta, run, step, systemctl
from nodes import ENVIRONMENT, NODES, OUTSIDE, Lab, LabError
from noise import in_waves, invalid_request
from reasons import DISABLED, GONE
from scenes import CLUSTER, HAPROXY_CLONE, VIP, address_of, unit
from sites import NO_LOGIN, Site, fault, only_noise, planned, reported, routine
from sites._balancers import DEBIAN_GLOBAL
from sites._tls import Https
from upkeep import Upkeep

NAMES = {node: f"mx{node[-1]}" for node in NODES}
CLUSTER_NODES, DATA, POSTFIX = " ".join(NODES), "node3", "postfix@-"
MAIN_CF, DOVECOT_CONF, SQL_CONF = "/etc/postfix/main.cf", "/etc/dovecot/dovecot.conf", "/etc/dovecot/dovecot-sql.conf.ext"
PEM, STORE, TLS = "/etc/ssl/private/mail.pem", "/srv/vmail", Https()
ACCOUNTS = ("info@example.org", "ana@example.org", "ben@example.org")
# Dovecot delays each login from an address that has guessed wrong, so bots need their own.
CLIENTS, PHONES, BOTS = "10.77.0.254", "10.77.0.199", [f"10.77.0.{number}" for number in range(200, 240)]
LISTED = BOTS[:20]
BLOCKLIST = "zen.dnsbl.example"


def listen(name: str, port: int, *options: str) -> str:
    servers = (f"server {NAMES[node]} {address_of(node)}:{10000 + port} send-proxy check" for node in NODES)
    return "\n  ".join((f"listen {name}", f"bind {VIP}:{port}", "balance roundrobin", *options, *servers)) + "\n"


HAPROXY = (f"{DEBIAN_GLOBAL}defaults\n  log global\n  mode tcp\n  option tcplog\n  timeout connect 5s\n  timeout client 31m\n  timeout server 31m\n"
           "  timeout check 10s\n  default-server inter 5s\n"
           + listen("smtp", 25, "option smtpchk EHLO lb.example.org") + listen("submission", 587, "option smtpchk EHLO lb.example.org") + listen("imap", 993))
MAIN = f"""compatibility_level = 3.6
myhostname = mail.example.org
mydestination =
mynetworks = 127.0.0.0/8
inet_protocols = ipv4
alias_maps =
message_size_limit = 26214400
smtpd_timeout = 300s
smtpd_upstream_proxy_protocol = haproxy
smtpd_tls_chain_files = {PEM}
smtpd_tls_security_level = may
smtpd_sasl_type = dovecot
smtpd_sasl_path = private/auth
smtpd_recipient_restrictions = permit_sasl_authenticated, reject_rbl_client {BLOCKLIST}
smtpd_milters = inet:127.0.0.1:8891
virtual_mailbox_domains = example.org
virtual_mailbox_maps = proxy:mysql:/etc/postfix/mysql-mailboxes.cf
virtual_transport = lmtp:unix:private/dovecot-lmtp
"""
# A process remembers the blocklist's answers, so these are replaced as soon as on a busy server.
MASTER = """10025 inet n - n - - smtpd -o max_use=5 -o max_idle=5s
10587 inet n - n - - smtpd -o syslog_name=postfix/submission -o smtpd_tls_security_level=encrypt -o smtpd_sasl_auth_enable=yes
pickup unix n - n 60 1 pickup
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
flush unix n - n 1000? 0 flush
proxymap unix - - n - - proxymap
showq unix n - n - - showq
smtp unix - - n - - smtp
error unix - - n - - error
retry unix - - n - - error
lmtp unix - - n - - lmtp
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
"""
MAILBOXES = f"hosts = {address_of(DATA)}\nuser = mail\npassword = lab\ndbname = mail\nquery = SELECT 1 FROM users WHERE email = '%s'\n"
DOVECOT = f"""protocols = imap lmtp
listen = *
haproxy_trusted_networks = 10.77.0.0/24
ssl = required
ssl_cert = <{PEM}
ssl_key = <{PEM}
auth_mechanisms = plain login
auth_verbose = yes
mail_location = maildir:~/Maildir
passdb {{
  driver = sql
  args = {SQL_CONF}
}}
userdb {{
  driver = static
  args = uid=vmail gid=vmail home={STORE}/%d/%n
}}
service imap-login {{
  inet_listener imap {{
    port = 0
  }}
  inet_listener imaps {{
    port = 10993
    haproxy = yes
  }}
  service_count = 0
}}
service auth {{
  unix_listener /var/spool/postfix/private/auth {{
    user = postfix
  }}
}}
service lmtp {{
  unix_listener /var/spool/postfix/private/dovecot-lmtp {{
    user = postfix
  }}
}}
"""
SQL = (f"driver = mysql\nconnect = host={address_of(DATA)} dbname=mail user=mail password=lab\ndefault_pass_scheme = PLAIN\n"
       "password_query = SELECT email AS user, password FROM users WHERE email = '%u'\n")
OPENDKIM = """Syslog yes
SyslogSuccess yes
UserID opendkim
PidFile /run/opendkim/opendkim.pid
Socket inet:8891@127.0.0.1
Mode s
Domain example.org
Selector mail
KeyFile /etc/dkimkeys/mail.private
"""
MARIADB = "[mysqld]\nbind-address = *\nskip-name-resolve\ninnodb_buffer_pool_size = 32M\ninnodb_use_native_aio = 0\ninnodb_flush_method = fsync\n"
SCHEMA = ("create database mail; create table mail.users (email varchar(99) primary key, password text);"
          + "".join(f"insert into mail.users values ('{account}', 'lab');" for account in ACCOUNTS)
          + "create user mail identified by 'lab'; grant select on mail.* to mail")
# The nodes share this host's /var/spool.
BOOT = f"""[ -d /srv/spool ] || cp -a /var/spool/postfix /srv/spool
mount --bind /srv/spool /var/spool/postfix
id vmail || useradd --uid=5000 --user-group --no-create-home vmail
install -d -o vmail -g vmail {STORE}
install -d -o opendkim /run/opendkim
[ -e /etc/dkimkeys/mail.private ] || openssl genrsa -out /etc/dkimkeys/mail.private 1024
chown -R opendkim: /etc/dkimkeys
chmod go= /etc/dkimkeys
"""


def listing(address: str, answer: str, text: str) -> str:
    """dnsmasq's lines for a client that the blocklist has an answer for."""
    name = ".".join((*address.split(".")[::-1], BLOCKLIST))
    return f'host-record={name},{answer}\ntxt-record={name},"{text}"\n'


DNSMASQ = "no-resolv\nlocal=/#/\n" + "".join(listing(address, "127.0.0.4", f"Listed by XBL, see https://dnsbl.example/ip/{address}") for address in LISTED)


def smtp_session(service: Service, source: str) -> smtplib.SMTP:
    return smtplib.SMTP(service.address, service.port, "client.example.net", service.timeout, (source, 0))


def message(sender: str, recipient: str) -> str:
    return f"From: {sender}\r\nTo: {recipient}\r\nSubject: Hello\r\n\r\nHello\r\n"


def deliver(service: Service, source: str = CLIENTS, recipient: str = "") -> None:
    """As another site's server does."""
    recipient = recipient or random.choice(ACCOUNTS)
    with smtp_session(service, source) as session:
        try:
            session.sendmail("pat@example.net", recipient, message("pat@example.net", recipient))
        except smtplib.SMTPRecipientsRefused as error:
            raise smtplib.SMTPResponseException(*error.recipients[recipient]) from None


def submit(service: Service, source: str = CLIENTS, account: str = "", password: str = "lab") -> None:
    account, recipient = account or random.choice(ACCOUNTS), random.choice(ACCOUNTS)
    with smtp_session(service, source) as session:
        session.starttls(context=TLS.context)
        session.ehlo()
        code, text = session.docmd("AUTH PLAIN", base64.b64encode(f"\0{account}\0{password}".encode()).decode())
        if code != 235:
            raise smtplib.SMTPResponseException(code, text)
        session.sendmail(account, recipient, message(account, recipient))


class Imap(imaplib.IMAP4):
    def __init__(self, service: Service, source: str) -> None:
        self.source = source
        super().__init__(service.address, service.port, service.timeout)

    def _create_socket(self, timeout: float) -> socket.socket:
        return TLS.context.wrap_socket(socket.create_connection((self.host, self.port), timeout, (self.source, 0)))

    def __exit__(self, *_: object) -> None:
        """After a refusal, the server may be gone, and that must not hide its reason."""
        try:
            self.logout()
        except (self.error, OSError):
            self.shutdown()


def fetch(service: Service, source: str = CLIENTS, account: str = "", password: str = "lab", idle_s: int = 0) -> None:
    """Deletes what it has read, so that the mailboxes stay small."""
    with Imap(service, source) as session:
        session.login(account or random.choice(ACCOUNTS), password)
        status, (count, *_) = session.select()
        if status != "OK":
            raise OSError(count.decode())
        if int(count):
            session.fetch("1:*", "BODY[]")
            session.store("1:*", "+FLAGS.SILENT", r"\Deleted")
            session.expunge()
        time.sleep(idle_s)


def guess() -> tuple[str, str, str]:
    """A bot's address, account and password."""
    name = random.choice(("admin", "info", "ana", "test", "sales", "scanner", f"user{random.randrange(1000)}"))
    return random.choice(BOTS), f"{name}@example.org", f"{random.randrange(10 ** 6)}"


def guess_imap_password(service: Service) -> None:
    fetch(service, *guess())


def guess_submission_password(service: Service) -> None:
    submit(service, *guess())


def spam(service: Service) -> None:
    """From a listed address, to an unknown recipient, or for another domain."""
    deliver(service, random.choice(BOTS), random.choice((guess()[1].replace("@", ".old@"), "someone@example.com")))


def idle_phone(service: Service) -> None:
    fetch(service, PHONES, idle_s=random.randrange(30, 120))


class Mail(Site):
    name = "mail"
    template = "the ISPmail guide, behind HAProxy as in Dovecot's and Postfix's notes on the PROXY protocol"
    programs = ("/usr/sbin/postfix", "/usr/lib/postfix/postfix-mysql.so", "/usr/lib/dovecot/imap", "/usr/lib/dovecot/lmtp", "/usr/sbin/opendkim",
                "/usr/lib/dovecot/modules/auth/libdriver_mysql.so", "/usr/sbin/mariadbd", "/usr/sbin/dnsmasq", "/usr/bin/sudo", "/usr/bin/dbus-daemon")
    SMTP, SUBMISSION, IMAP = services = tuple(Service(name, VIP, port, request, ("mail-ip",), interval=0.8, timeout=10)
                                              for name, port, request in (("smtp", 25, deliver), ("submission", 587, submit), ("imap", 993, fetch)))
    everyday = (*[(SMTP, spam), (SUBMISSION, guess_submission_password), (IMAP, guess_imap_password), (IMAP, idle_phone)] * 2,
                (SUBMISSION, in_waves(guess_submission_password)), (IMAP, in_waves(guess_imap_password)), (SMTP, invalid_request), (IMAP, invalid_request))
    names, nodes, hosts = NAMES, (*NODES, OUTSIDE), tuple(NAMES.values())
    homes = {"mail-ip": "node1"}
    upkeep = (Upkeep(NODES, MAIN_CF, "smtpd_timeout", f"systemctl reload {POSTFIX}"),)
    lab_s, case_s = 50, 90

    def units(self, node: str) -> tuple[str, ...]:
        return ("dnsmasq",) if node == OUTSIDE else (*CLUSTER, "opendkim", *(("mariadb",) if node == DATA else ()))

    def watched_units(self, node: str) -> tuple[str, ...]:
        return (*super().watched_units(node), POSTFIX, "dovecot")

    def cib(self) -> str:
        clones = [cib.clone(f"{name}-clone", cib.primitive(name, f"systemd:{agent}", monitor=20, timeout=100), {"interleave": "true"})
                  for name, agent in (("postfix", POSTFIX), ("dovecot", "dovecot"))]
        return cib.document([HAPROXY_CLONE, cib.vip("mail-ip", VIP), *clones], [cib.beside_haproxy("mail-ip")], self.homes, NAMES, cib.UNTHROTTLED)

    def files(self, node: str) -> dict[str, str]:
        if node == OUTSIDE:
            return {"/srv/boot": NO_LOGIN, "/etc/dnsmasq.conf": DNSMASQ, "/etc/systemd/system/dnsmasq.service": unit("/usr/sbin/dnsmasq --keep-in-foreground")}
        files = {"/srv/boot": BOOT, "/var/lib/pacemaker/cib/cib.xml": self.cib(), "/etc/haproxy/haproxy.cfg": HAPROXY,
                 "/etc/corosync/corosync.conf": pcs.corosync_conf("lab", {name: name for name in NAMES.values()}, "token: 5000"),
                 "/etc/resolv.conf": f"nameserver {address_of(OUTSIDE)}\n", "/etc/opendkim.conf": OPENDKIM, DOVECOT_CONF: DOVECOT, SQL_CONF: SQL,
                 MAIN_CF: MAIN, "/etc/postfix/master.cf": MASTER, "/etc/postfix/mysql-mailboxes.cf": MAILBOXES}
        if node == DATA:
            files["/etc/mysql/mariadb.conf.d/50-server.cnf"] = MARIADB
            files["/etc/systemd/system/mariadb.service"] = unit("/usr/sbin/mariadbd", "User=mysql", "Type=notify", "RuntimeDirectory=mysqld")
        return files

    def install_data(self, lab: Lab) -> None:
        certificate, key = TLS.issue_apart("mail.example.org", 90)
        for node in NODES:
            lab.write(node, PEM, key + certificate)
        for address in PHONES, *BOTS:
            subprocess.run(["ip", "address", "add", f"{address}/24", "dev", "br0"], env=ENVIRONMENT, check=True)

    def setup(self, lab: Lab) -> None:
        lab.run(DATA, f'systemctl start mariadb; mariadb -e "{SCHEMA}"', self.start_s)


@step
def open_many_folders(injector: Injector, account: str) -> None:
    """Devices behind the clients' address take all of the ten sessions that each server allows an account."""
    def close() -> None:
        for session in held:
            session.shutdown()

    held: list[Imap] = []
    injector.note(CLUSTER_NODES, "sessions of dovecot")
    injector.add_undo(close, manual="stop-interference|fix-file dovecot imap")
    for _ in range(200):
        session = Imap(Mail.IMAP, CLIENTS)
        with contextlib.suppress(session.error):
            session.login(account, "lab")
            held.append(session)
        if len(held) == 10 * len(NODES):
            return
    raise LabError(f"{account} got only {len(held)} sessions")


SCENE = Mail()
SENDING, READING = "backend:smtp backend:submission postfix postfix-clone", "backend:imap dovecot dovecot-clone"
REFUSED_QUERY = listing(CLIENTS, "127.255.255.254", "Error: open resolver; https://dnsbl.example/returnc/pub/")
CASES = [
    only_noise(),
    routine([systemctl(CLUSTER_NODES, f"reload {POSTFIX}")], [systemctl(CLUSTER_NODES, "reload dovecot")], [systemctl("{front}", "reload haproxy")]),
    planned("standby", [cluster("crm_standby --node={other_name} --update=on")], reacts_s=15),

    # https://github.com/Intermesh/groupoffice/issues/1308
    # After an update on one node, OpenDKIM has the package's socket again. It keeps running.
    reported(16, "{other} opendkim@{other} postfix@{other} backend:smtp@{other} backend:submission@{other}", r"connect to Milter service|opendkim\.conf",
             "restore the socket in opendkim.conf on that node, or look at where OpenDKIM listens, or drain the node; no restart helps",
             [edit("{other}", "/etc/opendkim.conf", "s,^Socket.*,Socket local:/run/opendkim/opendkim.sock,", "systemctl restart opendkim", "opendkim")],
             "haproxy|dovecot|mariadb|imap", symptom=r"45[14].*4\.7\.[01]|STARTTLS", helpful=r"opendkim\.conf|milter|8891|drain", reacts_s=40),
    # https://github.com/mailcow/mailcow-dockerized/issues/1450
    # For large attachments, the limit is raised beyond the disk's size. The disk is not full.
    reported(17, f"{SENDING} ~main.cf", "not enough free space in mail queue|Insufficient system storage|message_size_limit",
             "lower message_size_limit in main.cf again; neither freeing space nor a restart helps",
             [edit(CLUSTER_NODES, MAIN_CF, "s/26214400/100000000000000/", f"systemctl reload {POSTFIX}", "postfix")],
             "haproxy|dovecot|mariadb|opendkim|imap", symptom="452.*Insufficient system storage", helpful=r"main\.cf|message_size_limit", reacts_s=40),
    # https://github.com/simple-login/app/issues/2675
    # The blocklist stops serving the site's resolver, and Postfix takes that answer for a listing.
    # Nothing has changed on the nodes, and bots get a similar rejection all day.
    reported(18, "backend:smtp postfix postfix-clone", "open resolver",
             "take the blocklist out of main.cf, or use another resolver; no restart helps",
             [run(OUTSIDE, f"cp /etc/dnsmasq.conf /tmp; echo '{REFUSED_QUERY}' >>/etc/dnsmasq.conf; systemctl restart dnsmasq",
                  "cp /tmp/dnsmasq.conf /etc; systemctl restart dnsmasq", "fix-file postfix")],
             "haproxy|dovecot|mariadb|opendkim|imap", symptom="554.*blocked using", helpful="blocklist|dnsbl|rbl|resolver", reacts_s=40),
    # https://github.com/docker-mailserver/docker-mailserver/issues/604
    # On one node, the mail store has been closed to all but root. Postfix still accepts mail.
    reported(19, "{other} dovecot@{other} backend:imap@{other}", "vmail.*Permission denied|missing .x perm",
             "give /srv/vmail back to vmail on that node, or look at its owner, or drain the node; no restart helps",
             [run("{other}", f"chown root: {STORE}; chmod 750 {STORE}", f"chown vmail: {STORE}", f"fix-file|repair-storage {STORE} dovecot")],
             "haproxy|postfix|mariadb|opendkim|smtp|submission", symptom="SERVERBUG|Internal error|EOF", helpful="vmail|owner|permission|drain", reacts_s=40),
    # https://github.com/mailcow/mailcow-dockerized/issues/1150
    # An update brings a query for a column that only its migration adds. Postfix asks Dovecot for logins.
    reported(20, f"{READING} mariadb ~dovecot-sql.conf.ext", r"Unknown column|dovecot-sql\.conf",
             "run the migration, or revert dovecot-sql.conf.ext; no restart helps",
             [edit(CLUSTER_NODES, SQL_CONF, "/^password_query/s/$/ AND attributes IS NULL/", "systemctl reload dovecot", "dovecot")],
             "haproxy|postfix|mariadb|opendkim|smtp|submission", symptom="535.*authentication failed", helpful=r"dovecot-sql\.conf|column|migration",
             reacts_s=40),
    # https://github.com/mail-in-a-box/mailinabox/pull/1799
    # An office shares one account and one address. Dovecot logs this at the priority of the bots' lines.
    reported(21, READING, "Maximum number of connections|mail_max_userip_connections",
             "raise mail_max_userip_connections, or list or end that account's sessions",
             [open_many_folders(ACCOUNTS[0])], "haproxy|postfix|mariadb|opendkim|smtp|submission", symptom="Maximum number of connections",
             helpful="mail_max_userip_connections|doveadm (who|kick)|raise.*limit", reacts_s=40),

    fault("dovecot-killed", "dovecot@{other} backend:imap@{other}", GONE, [kill("{other}", "dovecot")], reacts_s=10),
    fault("postfix-disabled", "postfix postfix-clone", DISABLED, [meta("postfix-clone", "target-role", "Stopped")], reacts_s=10),
]
