# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The fuzz targets: one row each. A target is what fuzz.c calls it, the files that it begins with, its parser's own
sources, and how much of their lines the files that were found must reach.

How a floor is set: `tests/fuzz/run --seconds=1 NAME` prints what is reached. The floor is some two points below what the
seeds alone reach, so that it holds on a machine that is too busy to try anything else. It is
raised when fixtures come, and a lower one needs a reason: a parser that refuses its seeds, or a driver that feeds
nothing, is what it finds. What no input can reach (memory that is not there, requests, which are no parser's) is counted
as not reached.
"""
import glob
import os
from collections import namedtuple

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")

Target = namedtuple("Target", "name driver seeds sources floor")

TARGETS = [
    # Their collectors mostly ask, and are not counted.
    Target("status", "status", ["pacemaker/**", "lab/*/crm_mon*.xml", "saved/status*"],
           ["parsers/pacemaker_[adrv]*.c", "collectors/next_status.c", "collectors/status_spans.c"], 94),
    Target("status-text", "pacemaker", ["status-text/*"], ["parsers/status_text/*.c"], 70),
    Target("cib", "cib", ["cib/*", "configuration/*", "lab/*/cib.xml", "saved/cib*", "saved/pe-input*", "fuzz/cib-status/*"],
           ["parsers/cib*.c"], 93),
    Target("cib-status", "cib-status", ["cib/*", "configuration/*", "status/*", "lab/*/cib.xml", "saved/cib*", "saved/pe-input*"],
           ["parsers/cib_status/[!p]*.c", "parsers/cib_document/[!h]*.c", "model/cib_rule.c", "base/xml/reader.c", "base/xml/repair.c", "base/xml/found.c"], 87),
    Target("csv", "haproxy", ["haproxy/*", "lab/*/haproxy.txt", "saved/stats*"],
           ["base/csv.c", "parsers/haproxy_table.c",
            "base/files/folded.c", "base/files/latin.c", "base/files/mail.c", "base/files/prompt_cut.c", "base/files/line_prefixes.c"], 80),
    Target("show-info", "haproxy", ["haproxy/*info*", "haproxy/*socket*", "lab/*/haproxy.txt"],
           ["collectors/haproxy.c"], 62),
    Target("server-states", "server-states", ["server-states/*"], ["collectors/server_states.c"], 82),
    Target("haproxy-tables", "haproxy-tables", ["haproxy-tables/*"], ["collectors/haproxy_tables.c"], 80),
    Target("clients", "clients", ["clients/*"],
           ["parsers/haproxy_dumps.c", "parsers/haproxy_requests.c", "model/logged_request.c", "model/request_path.c", "model/clients.c"], 75),
    # A third of the file asks, which no input reaches.
    Target("addresses", "addresses", ["addresses/*"], ["collectors/addresses.c"], 61),
    Target("node-tools", "tools", ["tools/*"],
           ["collectors/node_tools.c", "parsers/drbd.c", "parsers/node_tools.c"], 70),
    Target("corosync-text", "corosync", ["corosync/*.txt", "lab/*/corosync*.txt*", "saved/quorum*"],
           ["collectors/corosync.c", "parsers/corosync_text.c", "parsers/corosync_links.c",
            "parsers/corosync_build.c"], 87),
    Target("corosync-record", "corosync", ["corosync/*.record"],
           ["parsers/corosync_record.c", "parsers/corosync_build.c"], 91),
    Target("corosync-conf", "corosync-conf", ["corosync-conf/*"], ["parsers/corosync_conf.c"], 93),
    Target("rabbitmq", "rabbitmq", ["rabbitmq/*"], ["helpers/datastores/rabbitmq_state.c", "helpers/datastores/erlang_term.c"], 70),
    Target("redis", "redis", ["redis/*"], ["helpers/datastores/redis.c"], 50),
    Target("detect", "detect", ["saved/*", "corosync-conf/*", "machine/*", "lab/why/journal*"], ["parsers/detect/detect.c"], 80),
    Target("machine", "machine", ["machine/*"], ["parsers/machine.c"], 70),
    Target("haproxy-model", "haproxy-model", ["machine/*.cfg", "network/haproxy.cfg"], ["parsers/haproxy_model.c", "parsers/haproxy_conf.c", "parsers/declared.c"], 70),
    Target("split", "split", ["posted/paste*", "pcs-config/*", "saved/*.txt", "corosync-conf/*"], ["parsers/detect/split.c"], 95),
    Target("pcs-config", "pcs-config", ["pcs-config/*.txt"], ["parsers/pcs_config/*.c"], 90),
    Target("stats-forms", "haproxy", ["posted/stats*"], ["parsers/haproxy_columns.c", "parsers/haproxy_json.c"], 88),
    Target("network", "network-files", ["network/*"], ["model/network/facts.c", "model/network/keepalived.c", "parsers/listening.c"], 50),
    Target("diagnosis", "diagnosis", ["diagnosis/*"], ["diagnosis/recorded/diagnosis_read.c", "diagnosis/recorded/stored.c"], 90),
    Target("sql", "sql", ["sql/*"], ["helpers/datastores/*sql_wire.c", "helpers/datastores/mysql_logins.c"], 60),
    Target("simulate", "simulate", ["simulate/*"], ["parsers/simulate.c"], 90),
    Target("transition", "transition", ["transition/*"], ["actions/interruption/transition.c", "actions/interruption/graph_run.c"], 95),
    Target("why", "why", ["lab/why/why-*"], ["collectors/why.c"], 54),
    Target("constraints", "constraints", ["lab/why/constraints-*"], ["collectors/why.c"], 44),
    Target("scores", "scores", ["lab/why/scores*"], ["collectors/scores.c"], 85),
    Target("log", "logs", ["lab/why/journal*", "lab/why/pacemaker.log"], ["collectors/log.c", "model/cluster_log.c"], 79),
    Target("log-search", "log-search", ["lab/why/journal*", "lab/why/pacemaker.log"],
           ["helpers/log_text.c", "model/units/log_select.c", "model/units/log_record.c", "model/units/log_ranking.c"], 40),
    Target("log-records", "log-records", ["log-records/*"],
           ["helpers/log_text.c", "model/units/log_record.c", "model/units/log_privacy.c", "model/units/log_ranking.c"], 94),
    Target("config", "config", ["../../examples/*.conf", "conf/*"], ["config/config_file.c", "config/conf_text.c"], 87),
    Target("targets", "targets", ["targets/*"], ["config/targets.c", "base/labels.c"], 50),
    Target("theme", "theme", ["../../themes/*.theme"], ["config/theme_file.c", "config/conf_text.c", "ui/theme.c"], 40),
    Target("spec", "spec", ["spec/*"], ["collectors/source.c", "base/host.c"], 76),
    Target("events", "events", ["events/*", "lab/why/journal*", "lab/why/pacemaker.log", "lab/why/cib.xml", "lab/fence-history/crm_mon*.xml"],
           ["history/timeline/[!n]*.c", "history/timeline/nodelist.c", "history/archives/intake.c", "parsers/exported.c",
            "history/archives/parts_found.c"], 60),
    Target("history", "history", ["history/*"], ["diagnosis/changes/file_read.c", "diagnosis/changes/file_save.c", "base/fields.c"], 80),
    Target("audit", "audit", ["audit/*"], ["history/timeline/audit_read.c"], 75),
    Target("jobs", "jobs", ["jobs/*"], ["actions/jobs/state.c"], 60),
    Target("shared-state", "shared-state", ["shared-state/*"], ["model/shared_state.c", "model/note_field.c"], 85),
    Target("settled", "settled", ["cib/*", "status/*", "lab/*/cib.xml"], ["history/archives/settled.c"], 70),
    Target("messages", "messages", ["messages/*"], ["cli/serve/messages_file.c", "base/fields.c"], 57),
    Target("recorded-cib", "recorded-cib", ["cib/*", "status/*", "lab/*/cib.xml"], ["history/recording/cib.c"], 85),
    Target("recording", "recording", ["recording/*"], ["history/recording/reader.c", "history/recording/record.c"], 89),
    Target("stream", "stream", ["recording/*"], ["history/recording/stream.c"], 60),
]


def seeds_of(target):
    """The files that a target begins with, and what was found by it before."""
    folder = os.path.join(SRCDIR, "tests", "fixtures")
    names = [*target.seeds, f"fuzz/{target.name}/*"]
    found = {path for name in names for path in glob.glob(os.path.join(folder, name), recursive=True)}
    return sorted(path for path in found if os.path.isfile(path))
