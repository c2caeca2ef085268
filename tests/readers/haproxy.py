# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What HAProxy's statistics must come to in the JSON snapshot, by python's csv module and the schema's words. It shares
nothing with the program."""
import csv
import io
import ipaddress
import re

OPTION = 'pacemaker = "off" corosync = "off" haproxy = {{"lb=file:{}"}}'
SECTION = "haproxy"

# The columns that no version moved, for files without a header.
FIXED = """pxname svname qcur qmax scur smax slim stot bin bout dreq dresp ereq econ eresp wretr wredis status weight act
bck chkfail chkdown lastchg downtime qlimit pid iid sid throttle lbtot tracked type rate rate_lim rate_max check_status
check_code check_duration hrsp_1xx hrsp_2xx hrsp_3xx hrsp_4xx hrsp_5xx hrsp_other hanafail req_rate req_rate_max req_tot
cli_abrt srv_abrt comp_in comp_out comp_byp comp_rsp lastsess last_chk last_agt qtime ctime rtime ttime agent_status
agent_code agent_duration check_desc agent_desc check_rise check_fall check_health agent_rise agent_fall agent_health
addr cookie mode algo conn_rate conn_rate_max conn_tot intercepted dcon dses""".split()

NUMBERS = {
    "qcur": "queue", "qmax": "queue_max", "qlimit": "queue_limit", "scur": "sessions", "smax": "sessions_max",
    "slim": "session_limit", "stot": "sessions_total", "bin": "bytes_in", "bout": "bytes_out",
    "dreq": "denied_requests", "dresp": "denied_responses", "ereq": "errors_request", "econ": "errors_connection",
    "eresp": "errors_response", "wretr": "retries", "wredis": "redispatches", "weight": "weight",
    "uweight": "user_weight", "act": "active_servers", "bck": "backup_servers", "chkfail": "check_failures",
    "chkdown": "check_downs", "pid": "process", "iid": "proxy_id", "sid": "server_id", "throttle": "throttle",
    "lbtot": "selected_total", "rate": "rate", "rate_lim": "rate_limit", "rate_max": "rate_max",
    "check_code": "check_code", "check_duration": "check_ms", "check_rise": "check_rise", "check_fall": "check_fall",
    "check_health": "check_health", "agent_code": "agent_code", "hrsp_1xx": "responses_1xx",
    "hrsp_2xx": "responses_2xx", "hrsp_3xx": "responses_3xx", "hrsp_4xx": "responses_4xx", "hrsp_5xx": "responses_5xx",
    "hrsp_other": "responses_other", "req_rate": "request_rate", "req_rate_max": "request_rate_max",
    "req_tot": "requests_total", "cli_abrt": "client_aborts", "srv_abrt": "server_aborts", "qtime": "queue_ms",
    "ctime": "connect_ms", "rtime": "response_ms", "ttime": "total_ms", "conn_rate": "connection_rate",
    "conn_tot": "connections_total", "intercepted": "own_answers", "eint": "errors_internal", "ssl_sess": "tls_sessions",
    "ssl_failed_handshake": "tls_failures", "dcon": "denied_connections", "dses": "denied_sessions",
    "h2_goaway_resp": "errors_http2_connections", "h2_rst_stream_resp": "errors_http2_requests",
}
SECONDS = {"lastchg": "status_ms", "downtime": "downtime_ms", "lastsess": "last_session_ms"}
TEXTS = {"last_chk": "last_check", "check_desc": "check_desc", "agent_status": "agent_status", "last_agt": "last_agent",
         "tracked": "tracked", "addr": "address", "cookie": "cookie", "mode": "mode", "algo": "algorithm"}
STATES = {"up": "up", "open": "open", "down": "down", "maint": "maint", "drain": "drain", "nolb": "nolb", "full": "full",
          "waiting": "waiting", "paused": "paused", "stop": "stopped"}
INFO = {"Process_num": "process", "Pid": "pid", "Nbthread": "threads", "CurrConns": "connections",
        "Maxconn": "max_connections", "ConnRate": "connection_rate", "SessRate": "session_rate", "Idle_pct": "idle_percent"}


def words(data):
    """A cell as the snapshot shows it: bytes that are no UTF-8, and NUL, replaced."""
    return data.encode("latin-1").replace(b"\0", b"\x1a").decode("utf-8", "replace")


def number(text):
    return int(text) if re.fullmatch(r"[0-9]{1,18}", text or "") else None


# The problems of what clients got.
CLIENTS_GOT = {"no-backend", "backend-without-servers", "backend-was-down", "queue-full", "queue-timeout", "servers-refuse", "answers-missing",
               "application-errors", "answers-cut", "connections-closed", "answers-stopped", "haproxy-errors", "frontend-errors",
               "answers-withheld", "client-errors", "requests-redirected", "requests-denied", "connections-denied", "requests-broken", "clients-leave",
               "connections-retried", "connections-dropped", "tls-refused", "logged-errors"}


class Table:
    """A file: what `show info` said before the table, the header, the rows, and those that do not fit it."""

    def __init__(self, path):
        with open(path, encoding="latin-1", newline="") as file:
            text = file.read()
        start = re.search(r"^#? ?pxname,", text, re.M)
        head, body = (text[:start.start()], text[start.start():]) if start else ("", text)
        self.info = dict(re.findall(r"^(\w+): ?(.*?)\r?$", head, re.M))
        first = head.count("\n") + 1
        # Behind the empty line that ends a table there may be another answer.
        rows, lines = [], csv.reader(io.StringIO(re.sub(r"\A#? ?", "", body), newline=""))
        raw = body.split("\n")
        at = 0
        for row in lines:
            if row:
                rows.append((first + at, raw[at], row))
            at = lines.line_num
        if start:
            self.header = rows.pop(0)[2]
        else:
            width = len(rows[0][2])
            self.header = FIXED[:width] + [""] * (width - len(FIXED))
        self.rows = [self.cells(row) for _, _, row in rows if self.is_good(row)]
        self.malformed = [(line, text) for line, text, row in rows if not self.is_good(row)]

    def is_good(self, row):
        """A row that fits the header and says whose it is and how that one is: HAProxy 2.3.0 mixed up the others."""
        cells = self.cells(row)
        return len(row) == len(self.header) and all(cells.get(name) != "" for name in ("pxname", "svname", "status"))

    def is_cut(self):
        """Whether it ends among the servers of a backend, whose own row HAProxy writes behind them."""
        kinds = [kind(cells) for cells in self.rows]
        if not self.rows or kinds[-1] != "server" or state(self.rows[-1].get("status", "")) == "unknown":
            return False
        backends = [cells["pxname"] for cells, each in zip(self.rows, kinds) if each == "backend"]
        return set(kinds) != {"server"} and self.rows[-1]["pxname"] not in backends

    def cells(self, row):
        """Column name to cell; of two columns of one name the first counts."""
        cells = {}
        for name, cell in zip(self.header, row):
            if name:
                cells.setdefault(name, cell)
        return cells


def kind(cells):
    if cells["svname"] in ("FRONTEND", "BACKEND"):
        return cells["svname"].lower()
    return "listener" if cells.get("type") == "3" else "server"


def state(status):
    if re.match(r"no check(?![a-z])", status.lower()):
        return "no_check"
    return STATES.get(re.match(r"[a-z]*", status.lower())[0], "unknown")


def host(cells, info):
    """What tells a server's host: its address, else its name; a local one is the HAProxy's own."""
    address = re.sub(r":[0-9]*$", "", cells.get("addr") or "").strip("[]")
    try:
        parsed = ipaddress.ip_address(address)
    except ValueError:
        return ("name", cells["svname"]) if cells["svname"] else (None, None)
    if parsed.is_loopback or parsed.is_unspecified:
        return ("name", info["node"]) if info.get("node") else (None, None)
    return "address", address


class Hosts:
    """The nodes that only HAProxy knows: the hosts of its servers."""

    def __init__(self, table):
        servers = [cells for cells in table.rows if kind(cells) == "server"]
        names = {}
        for cells in servers:
            how, key = host(cells, table.info)
            if how == "address":
                names.setdefault(key, []).append(cells["svname"])
        # A host bears its servers' name where that is one name, and no other host's.
        bearers = [each[0] for each in names.values() if len(set(each)) == 1 and each[0]]
        self.nodes = {}
        for cells in servers:
            how, key = host(cells, table.info)
            if how == "address":
                own = names[key][0]
                name = own if len(set(names[key])) == 1 and bearers.count(own) == 1 else key
                self.nodes.setdefault(name, [key])
            elif how == "name" and key not in bearers:
                self.nodes.setdefault(key, [])
        self.info = table.info

    def of(self, cells):
        """The node of a server, or None: by its name, else by its address. A row that does not tell its proxy is nobody's."""
        if kind(cells) != "server" or not cells["pxname"]:
            return None
        if cells["svname"] in self.nodes:
            return cells["svname"]
        how, key = host(cells, self.info)
        found = [name for name, addresses in self.nodes.items() if how == "address" and key in addresses]
        return found[0] if found else key if how == "name" and key in self.nodes else None


def proxy(cells, hosts):
    checking = cells.get("check_status", "").startswith("* ")
    check = cells.get("check_status", "")[2 if checking else 0:]
    row = {
        "instance": "lb", "proxy": words(cells["pxname"]), "name": words(cells["svname"]), "type": kind(cells),
        "status": words(cells.get("status", "")) or None, "state": state(cells.get("status", "")),
        "node": hosts.of(cells), "check_running": checking, "check_status": words(check) or None,
        **{key: words(cells.get(column, "")) or None for column, key in TEXTS.items()},
        **{key: number(cells.get(column)) for column, key in NUMBERS.items()},
        **dict.fromkeys(("admin_state", "initial_weight", "fqdn")),  # a socket's alone
        "old_sessions": None,  # only a host reports them
    }
    for column, key in SECONDS.items():
        seconds = number(cells.get(column))
        row[key] = None if seconds is None else seconds * 1000
    if checking and row["check_code"] == 0:  # says nothing while a check is in progress
        row["check_code"] = None
    if cells.get("agent_status", "").startswith("* "):
        row |= {"agent_status": row["agent_status"][2:], "agent_code": row["agent_code"] or None}
    return row


def node(name, addresses, rows):
    mine = [row for row in rows if row["node"] == name]
    return {
        "name": words(name), "id": None, "type": "unknown", "container": None,
        **dict.fromkeys(("online", "standby", "standby_onfail", "maintenance", "pending", "unclean", "shutdown",
                         "expected_up", "dc", "health", "feature_set", "resources_running", "corosync")),
        "attributes": {}, "addresses": addresses,
        "haproxy": {"servers": len(mine), "servers_up": sum(row["state"] == "up" for row in mine)},
    }


def service(backend, rows):
    mine = [row for row in rows if row["proxy"] == backend["proxy"] and row["type"] == "server"]
    return {"name": backend["proxy"], "backend": backend["proxy"], "instance": "lb", "resource": None,
            "servers_up": sum(row["state"] == "up" for row in mine), "servers_total": len(mine),
            "nodes": list(dict.fromkeys(row["node"] for row in mine if row["node"] is not None))}


def process(info):
    uptime, stopping = number(info.get("Uptime_sec")), number(info.get("Stopping"))
    text = {key: words(info[name].strip('"')) if info.get(name) else None
            for name, key in (("Version", "version"), ("node", "node"), ("description", "description"))}
    return {"instance": "lb", **text, **{key: number(info.get(name)) for name, key in INFO.items()},
            "uptime_ms": None if uptime is None else uptime * 1000, "stopping": None if stopping is None else stopping > 0}


def counts(table, rows):
    servers = [row["state"] for row in rows if row["type"] == "server"]
    return {
        "nodes": dict.fromkeys(("total", "online", "standby", "maintenance", "unclean", "pending")),
        "resources": dict.fromkeys(("instances", "running", "unknown", "unwatched", "stopped", "failed", "orphaned", "blocked", "unmanaged",
                                    "disabled", "promoted", "groups", "clones", "bundles")),
        **dict.fromkeys(("failed_actions", "fencing_events", "bans", "tickets")),
        "haproxy": {
            **{f"{each}s": sum(row["type"] == each for row in rows) for each in ("frontend", "backend", "listener", "server")},
            **{f"servers_{each}": servers.count(each) for each in ("up", "down", "maint", "drain", "nolb", "no_check")},
            "sessions": sum(row["sessions"] or 0 for row in rows if row["type"] == "frontend"),
            "rows_malformed": len(table.malformed),
        },
    }


def unjudged(path):
    """The rules that have nothing to judge by: what clients got takes two readings, or the time since HAProxy's start."""
    table = Table(path)
    asked = any(number(cells.get("stot")) != 0 for cells in table.rows if kind(cells) in ("frontend", "backend"))
    return CLIENTS_GOT if asked and not number(table.info.get("Uptime_sec")) else set()


def expected(path):
    """The facts of the cluster; None: the statistics are truncated and must be refused."""
    table = Table(path)
    if table.is_cut():
        return None
    hosts = Hosts(table)
    rows = [proxy(cells, hosts) for cells in table.rows]
    services = [service(row, rows) for row in rows if row["type"] == "backend" and row["proxy"]]
    own = table.info.get("node")
    instance = {"instance": "lb", "node": own if own in hosts.nodes else None, "resource": None}
    return {
        "summary": {**dict.fromkeys(("stack", "dc", "pacemaker_version", "daemon_state", "quorate", "maintenance_mode",
                                     "stonith_enabled", "symmetric", "stop_all_resources", "no_quorum_policy")),
                    "last_change": dict.fromkeys(("time", "time_text", "user", "client", "origin"))},
        "counts": counts(table, rows), "nodes": [node(name, found, rows) for name, found in hosts.nodes.items()],
        **{key: [] for key in ("resources", "failures", "fencing", "bans", "tickets", "vips", "not_checked")}, "quorum": None,
        "proxies": rows, "services": services, "instances": [instance],
        "unjoined": {"servers": sum(row["type"] == "server" and row["node"] is None for row in rows),
                     "services": len(services), "vips": 0, "instances": int(instance["node"] is None)},
        "configuration": {
            "state": "off", "error": None,
            **dict.fromkeys(("feature_set", "admin_epoch", "epoch", "num_updates", "last_written", "last_written_text",
                             "user", "client", "origin", "constraints", "fencing_devices", "fencing_levels", "masked"))},
        "haproxy_processes": [process(table.info)] if "Name" in table.info else [],
        "malformed_rows": [{"instance": "lb", "line": line, "text": text} for line, text in table.malformed],
    }


def settle(wanted, facts):
    """What the statistics leave open is taken from the facts: the order of the nodes, and how much of a row that does
    not fit is shown."""
    for nodes in (wanted["nodes"], facts["nodes"]):
        nodes.sort(key=lambda n: n["name"])
    for want, row in zip(wanted["malformed_rows"], facts["malformed_rows"]):
        if not row["text"] or not words(want["text"]).startswith(row["text"].rstrip("\ufffd")):
            yield f".malformed_rows: line {row['line']} is {row['text']!r}, expected {want['text']!r}"
        want["text"] = row["text"]
