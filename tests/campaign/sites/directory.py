# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Two nodes with keepalived, HAProxy in TCP mode, and OpenLDAP: a provider, which gets the writes,
# and a consumer. slapd logs each operation at the priority debug, with its result as a number.
#
# The faults named `reported` come from public reports, and were chosen without reading holter's
# code. Do not read on if you are changing how holter diagnoses: they are a fair test only while
# they are unknown. The answers are model-labelled.

import collections
import contextlib
import itertools
import random
import shlex
import time
from typing import Any, Iterator

from clients import Service
from inject import kill, run, systemctl
from nodes import Lab
from noise import in_waves, invalid_request
from reasons import CRASHED, STOPPED
from scenes import VIP, address_of, unit
from sites import fault, only_noise, planned, reported, restart, routine
from sites._balancers import DEBIAN_GLOBAL, BalancedSite, haproxy_upkeep, keepalived_files
from sites._tls import Https

PROVIDER, CONSUMER = SERVERS = ("node1", "node2")
BASE, DATABASE = "dc=example,dc=org", "olcDatabase={1}mdb,cn=config"
ADMIN, SSO, SYNC, REPLICATOR = (f"cn={name},{BASE}" for name in ("admin", "sso", "addressbook", "replicator"))
PEOPLE, GUESTS, HOSTS = (f"ou={name},{BASE}" for name in ("people", "guests", "hosts"))
STAFF = 490  # slapd returns at most 500 entries by default
REPLICATED_S = 8  # a new account must work everywhere after this long
KEY, CERTIFICATE = "/etc/ldap/tls/key.pem", "/etc/ldap/tls/cert.pem"
SLAPD = f"""include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload syncprov
moduleload ppolicy
pidfile /run/slapd/slapd.pid
loglevel stats
TLSCertificateFile {CERTIFICATE}
TLSCertificateKeyFile {KEY}
database config
rootdn gidNumber=0+uidNumber=0,cn=peercred,cn=external,cn=auth
database mdb
directory /var/lib/directory
maxsize 10485760
suffix {BASE}
rootdn {ADMIN}
rootpw lab
index objectClass,uid,entryCSN,entryUUID eq
limits dn.exact={REPLICATOR} size=unlimited
access to attrs=userPassword by dn.exact={REPLICATOR} read by * auth
access to * by users read
"""
REPLICATION = {
    PROVIDER: "overlay syncprov\n",
    CONSUMER: f'syncrepl rid=001 provider=ldaps://{address_of(PROVIDER)} tls_reqcert=never type=refreshAndPersist retry="5 +" searchbase={BASE}\n'
              f"  bindmethod=simple binddn={REPLICATOR} credentials=lab\n"}
POLICY = f"overlay ppolicy\nppolicy_default cn=policy,{BASE}\n"
BOOT = """chown -R openldap /etc/ldap/tls
chmod 600 /etc/ldap/tls/key.pem
install -d -o openldap /run/slapd
if [ ! -d /var/lib/directory ]; then
    rm -rf /etc/ldap/slapd.d/*
    mkdir /var/lib/directory
    slapadd -q -f /srv/slapd.conf -l /srv/entries.ldif
    slaptest -f /srv/slapd.conf -F /etc/ldap/slapd.d
    chown -R openldap: /etc/ldap/slapd.d /var/lib/directory
fi
"""
# Ever smaller entries, so that no room is left.
IMPORT = f"""import contextlib, itertools, ldap
directory, numbers = ldap.initialize("ldapi:///"), itertools.count()
directory.simple_bind_s("{ADMIN}", "lab")
for size in 200000, 20000, 2000:
    with contextlib.suppress(ldap.OTHER):
        while True:
            directory.add_s(f"cn=host{{next(numbers)}},{HOSTS}", [("objectClass", [b"device"]), ("description", [b"x" * size])])
"""


def people(numbers: range) -> str:
    return "".join(f"dn: uid=user{number},{PEOPLE}\nobjectClass: inetOrgPerson\ncn: User {number}\nsn: User\nuid: user{number}\n"
                   f"mail: user{number}@example.org\nuserPassword: lab\n\n" for number in numbers)


def entries() -> str:
    def entry(name: str, *lines: str) -> str:
        return "\n".join((f"dn: {name}", name.partition(",")[0].replace("=", ": "), *lines, "\n"))

    return "".join((entry(BASE, "objectClass: domain"), *(entry(name, "objectClass: organizationalUnit") for name in (PEOPLE, GUESTS, HOSTS)),
                    *(entry(name, "objectClass: person", "sn: service", "userPassword: lab") for name in (SSO, SYNC, REPLICATOR)),
                    entry(f"cn=policy,{BASE}", "objectClass: device", "objectClass: pwdPolicy", "pwdAttribute: userPassword", "pwdMaxAge: 7776000"),
                    people(range(STAFF))))


@contextlib.contextmanager
def session(service: Service, name: str, password: str = "lab") -> Iterator[Any]:
    import ldap  # only this site's clients need it
    directory = ldap.initialize(f"{'ldaps' if service.port == 636 else 'ldap'}://{service.address}:{service.port}")
    directory.timeout = directory.network_timeout = service.timeout
    if service.port == 636:
        directory.set_option(ldap.OPT_X_TLS_REQUIRE_CERT, ldap.OPT_X_TLS_NEVER)
        directory.set_option(ldap.OPT_X_TLS_NEWCTX, 0)
    try:
        directory.simple_bind_s(name, password)
        yield directory
    except ldap.LDAPError as error:
        details = error.args[0] if error.args else {}
        raise OSError(f"{details.get('desc', type(error).__name__)}: {details.get('info', '')}") from None
    finally:
        directory.unbind_s()


def search(directory: Any, base: str, condition: str) -> list[str]:
    import ldap
    return [name for name, _ in directory.search_s(base, ldap.SCOPE_SUBTREE, condition, ["mail"])]


class Accounts:
    """A portal creates guest accounts, and removes the oldest. The newest guest then logs in."""

    def __init__(self) -> None:
        self.numbers = itertools.count()
        self.guests: collections.deque[tuple[float, str]] = collections.deque()  # when each was created, and its uid

    def create(self, service: Service) -> None:
        uid = f"guest{next(self.numbers)}"
        values = {"objectClass": "inetOrgPerson", "cn": uid, "sn": uid, "uid": uid, "userPassword": "lab", "jpegPhoto": "x" * 20000}
        with session(service, ADMIN) as directory:
            directory.add_s(f"uid={uid},{GUESTS}", [(key, [value.encode()]) for key, value in values.items()])
            self.guests.append((time.time(), uid))
            if len(self.guests) > 60:
                directory.delete_s(f"uid={self.guests.popleft()[1]},{GUESTS}")

    def log_in(self, service: Service) -> None:
        uid = ["user0", *(uid for created, uid in self.guests.copy() if created < time.time() - REPLICATED_S)][-1]
        with session(service, SSO) as directory:
            if not (found := search(directory, BASE, f"(uid={uid})")):
                raise OSError("no such user")
            directory.simple_bind_s(found[0], "lab")


def list_people(service: Service) -> None:
    with session(service, SYNC) as directory:
        search(directory, PEOPLE, "(objectClass=inetOrgPerson)")


def wrong_password(service: Service) -> None:
    with session(service, f"uid=user{random.randrange(2 * STAFF)},{PEOPLE}", "winter"):
        pass


def missing_base(service: Service) -> None:
    with session(service, SYNC) as directory:
        search(directory, f"ou=sudoers,{BASE}", "(cn=defaults)")


def unindexed_search(service: Service) -> None:
    with session(service, SYNC) as directory:
        search(directory, PEOPLE, f"(mail=user{random.randrange(STAFF)}@example.org)")


class Directory(BalancedSite):
    name = "directory"
    template = "the OpenLDAP Administrator's Guide on syncrepl and password policies, behind HAProxy's ldap-check"
    programs = ("/usr/sbin/slapd", "/usr/bin/ldapmodify", "/usr/lib/python3/dist-packages/ldap", "/usr/sbin/keepalived", "/usr/bin/killall",
                "/usr/bin/sudo", "/usr/bin/dbus-daemon")
    ACCOUNTS = Accounts()
    LDAP, LDAPS, _ = services = (Service("ldap", VIP, 389, ACCOUNTS.log_in, interval=0.3, timeout=5),
                                 Service("ldaps", VIP, 636, list_people, interval=0.6, timeout=5),
                                 Service("ldap_write", VIP, 1389, ACCOUNTS.create, interval=0.6, timeout=5))
    everyday = (*[(LDAP, wrong_password)] * 2, (LDAP, in_waves(wrong_password)), (LDAP, missing_base), (LDAP, unindexed_search), (LDAP, invalid_request),
                (LDAPS, invalid_request))
    names = {PROVIDER: "ldap1", CONSUMER: "ldap2"}
    nodes = balancers = SERVERS
    vip_home = PROVIDER
    upkeep = (haproxy_upkeep(SERVERS),)
    lab_s, case_s = 25, 80

    def units(self, node: str) -> tuple[str, ...]:
        return ("slapd", "haproxy", "keepalived")

    def haproxy(self) -> str:
        return (f"{DEBIAN_GLOBAL}defaults\n  log global\n  mode tcp\n  option tcplog\n  timeout connect 5s\n  timeout client 1h\n  timeout server 1h\n"
                "  timeout check 5s\n  balance roundrobin\n"
                f"listen ldap\n  bind {VIP}:389\n  option ldap-check\n{self.server_lines(389, 'check')}"
                f"listen ldaps\n  bind {VIP}:636\n{self.server_lines(636, 'check')}"
                f"listen ldap_write\n  bind {VIP}:1389\n  option ldap-check\n{self.server_lines(389, 'check', [PROVIDER])}")

    def files(self, node: str) -> dict[str, str]:
        listeners = f"ldap://{address_of(node)} ldaps://{address_of(node)} ldapi:///"
        return {"/srv/boot": self.boot_script(node) + BOOT, "/etc/haproxy/haproxy.cfg": self.haproxy(), "/srv/slapd.conf": SLAPD + REPLICATION[node] + POLICY,
                "/srv/entries.ldif": entries() if node == PROVIDER else "", "/srv/hires.ldif": people(range(STAFF, STAFF + 20)), "/srv/inventory.py": IMPORT,
                "/etc/systemd/system/slapd.service": unit(f'/usr/sbin/slapd -h "{listeners}" -u openldap -g openldap -F /etc/ldap/slapd.d', "Type=forking",
                                                          "PIDFile=/run/slapd/slapd.pid"),
                **keepalived_files("VI_1", "killall -0 haproxy", ["weight 2"], [f"priority {101 if node == PROVIDER else 100}"])}

    def install_data(self, lab: Lab) -> None:
        for node in SERVERS:
            for path, text in zip((CERTIFICATE, KEY), Https().issue_apart("ldap.example.org", 365)):
                lab.write(node, path, text)


AS_ADMIN = f"-x -H ldapi:/// -D {ADMIN} -w lab"


def replace(name: str, attribute: str, value: str, login: str = "-Q -Y EXTERNAL -H ldapi:///") -> str:
    """A step's script."""
    change = f"dn: {name}\nchangetype: modify\nreplace: {attribute}\n{attribute}: {value}\n"
    return f"echo {shlex.quote(change)} | ldapmodify {login}".replace("{", "{{").replace("}", "}}")


def set_password(name: str, password: str) -> str:
    return f"ldappasswd {AS_ADMIN} -s {password} {name}"


def on(node: str) -> str:
    """One slapd is behind all of the node's servers."""
    return " ".join((node, f"slapd@{node}", *(f"backend:{service.name}@{node}" for service in Directory.services)))


SCENE = Directory()
BOTH, REPAIR = " ".join(SERVERS), "repair-database|fix-file slapd"
CASES = [
    only_noise(),
    routine([systemctl(BOTH, "reload haproxy")], [systemctl(BOTH, "reload keepalived")]),
    planned("consumer-stopped", [systemctl(CONSUMER, "stop slapd")], reacts_s=6),

    # https://github.com/kvspb/nginx-auth-ldap/issues/175
    # The servers now demand TLS for passwords, which two applications do not use. The health check is anonymous.
    reported(22, "slapd backend:ldap backend:ldap_write", "confidentiality required|olcSecurity",
             "take olcSecurity back, or make the applications use TLS; no restart helps",
             [run(BOTH, replace(DATABASE, "olcSecurity", "simple_bind=128"), replace(DATABASE, "olcSecurity", "simple_bind=0"), REPAIR)],
             "haproxy|keepalived", symptom="Confidentiality required", helpful=r"olcSecurity|slapd\.d|mdb\.ldif|\bTLS\b", reacts_s=40),
    # https://github.com/authelia/authelia/issues/1284
    # A password has expired, here that of the account with which an application finds its users.
    # The result is the same as that of a mistyped password, with one more line.
    reported(23, "slapd backend:ldap", "has an expired password",
             "renew the password of cn=sso, or exempt it from the policy; no restart helps",
             [run(PROVIDER, replace(SSO, "pwdChangedTime", "20200101000000Z", f"{AS_ADMIN} -e relax"), set_password(SSO, "lab"), REPAIR)],
             "haproxy|keepalived", symptom="Invalid credentials", helpful="password|policy", reacts_s=40),
    # https://github.com/osixia/container-openldap/issues/316
    # The consumer has an outdated password for replication, which shows at its next start. It serves old data.
    reported(24, on(CONSUMER), "ldap_sasl_bind_s failed|do_syncrepl.*rc 49",
             "correct the replicator's password in the consumer's olcSyncrepl, or drain the consumer; no restart helps",
             [run(PROVIDER, set_password(REPLICATOR, "rotated"), set_password(REPLICATOR, "lab"), REPAIR), run(CONSUMER, restart("slapd"))],
             "haproxy|keepalived", symptom="no such user", helpful="syncrepl|replicat|password|credentials|drain", reacts_s=40),
    # https://github.com/YunoHost/yunohost/pull/1803
    # A renewal leaves the key to root alone, and restarts the servers.
    reported(25, f"slapd {BOTH} backend:ldap backend:ldaps backend:ldap_write", r"TLS init def ctx failed|key\.pem",
             "let openldap read key.pem and start slapd, or look at the key's owner; a bare restart fails again",
             [run(BOTH, f"chown root {KEY}; {restart('slapd')}", f"chown openldap {KEY}; {restart('slapd')}", f"fix-file {KEY} slapd")],
             "haproxy|keepalived", symptom="Can.t contact LDAP server", helpful=r"key\.pem|owner|permission|certificate", reacts_s=40),
    # https://github.com/zammad/zammad/issues/2564
    # The staff grows beyond the default limit of a search. Only the result's number says so.
    reported(26, "slapd backend:ldaps", r"err=4\b|size ?limit",
             "raise olcSizeLimit, or the limit of cn=addressbook; no restart helps",
             [run(BOTH, "true", replace(DATABASE, "olcSizeLimit", "5000"), REPAIR), run(PROVIDER, f"ldapadd {AS_ADMIN} -f /srv/hires.ldif")],
             "haproxy|keepalived", symptom="Size limit exceeded", helpful="size ?limit|olcLimits", reacts_s=40),
    # https://github.com/bitnami/containers/issues/28630
    # An import fills the database's map. The disk is not full, and reads still work.
    reported(27, "slapd backend:ldap_write", "MDB_MAP_FULL|mapsize limit",
             "raise olcDbMaxSize; neither freeing disk space nor a restart helps",
             [run(BOTH, "true", replace(DATABASE, "olcDbMaxSize", "1073741824"), REPAIR), run(PROVIDER, "/usr/bin/python3 /srv/inventory.py")],
             "haproxy|keepalived", symptom="implementation specific", helpful="maxsize|mapsize|map size", reacts_s=40),

    fault("consumer-killed", on(CONSUMER), CRASHED, [kill(CONSUMER, "slapd")], reacts_s=6),
    fault("provider-stopped", on(PROVIDER), STOPPED, [systemctl(PROVIDER, "stop slapd")], reacts_s=6),
]
