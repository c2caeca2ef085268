/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds and parses the shell script that detects a host's cluster daemons and HAProxy sockets. */

#include "engine/discovery_report.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "engine/haproxy_here.h"
#include "model/network/daemon_use.h"
#include "model/network/site_process.h"
#include "model/page_wire.h"

/* Variables may hold secrets. A line can only use those before it, so one pass from the end finds what sockets and conditions need: the
 * value (v), or merely that it is defined (d). The nameless variable says that the environment was readable. */
/* clang-format off */
#define FILTER \
	"{ t[NR] = $0 } END { for (i = NR; i > 0; i--) { $0 = t[i]; " \
		"if ($1 == \"variable\") { e = 1; n = $2; sub(/=.*/, \"\", n); " \
			"if (n in v) k[i] = $0; else if (n in d) k[i] = \"variable \" n \"=\"; continue } " \
		"if ($1 == \"line\" && $2 ~ /^(pre)?setenv$/) { n = $3; gsub(/[^A-Za-z0-9_]/, \"\", n); " \
			"if (n in v) s = $0; else if (n in d) s = \"line \" $2 \" \" n \" x\"; else continue } " \
		"else s = $0; " \
		"k[i] = s; " \
		"while ($1 == \"line\" && match(s, /([$]|defined)[^A-Za-z0-9_]*[A-Za-z0-9_]+/)) { " \
			"n = substr(s, RSTART, RLENGTH); s = substr(s, RSTART + RLENGTH); " \
			"b = n ~ /^[$]/; sub(/.*[^A-Za-z0-9_]/, \"\", n); if (b) v[n] = 1; else d[n] = 1 } } " \
	"if (e) print \"variable =\"; for (i = 1; i <= NR; i++) if (i in k) print k[i] }"
/* clang-format on */

const char discovery_report_filter[] = FILTER;

/* One line without an exclamation mark, for csh. Each fact is a line "KEY VALUE".
 *
 * Beside keepalived or HAProxy, Pacemaker and corosync are merely installed unless they are in use
 * or configured (as in discover.c).
 * pcs and crmsh manage the cluster of the system's own tools: with another crm_mon ahead of them on PATH, only a shell beside it counts.
 * Of HAProxy's configuration only the lines about stats sockets and conditions leave the host, with the variables that they use. */
/* clang-format off */
const char discovery_report_script[] =
	"exec 2>/dev/null; PATH=$PATH:/usr/sbin:/sbin; "
	"m=$(command -v crm_mon); k=/etc/corosync/corosync.conf; "
	SITE_PROCESS_SHELL
	DAEMON_USE_SHELL
	"unused() { for c in $(grep -lxE 'pa[c]em[a]ker(d|.remot)' /proc/[0-9]*/comm); do "
			"site ${c%/*} pacemaker && return 1; done; "
		"[ -e $k ] || { [ -e /etc/pacemaker/authkey ] && return 1; return 0; }; "
		"awk '$1 ~ /^ring0_addr/ { n++; l = /127[.]0[.]0[.]1/ } END { exit n == 1 && l ? 0 : 1 }' <$k; }; "
	"if [ -e /etc/keepalived/keepalived.conf ] && unused; then :; else "
		"[ -n \"$m\" ] && echo has pacemaker; "
		"{ [ -e $k ] || command -v corosync-quorumtool >/dev/null; } && echo has corosync; fi; "
	"case $m in /usr/sbin/*|/usr/bin/*|/sbin/*|/bin/*) m=;; *) m=${m%/*}/;; esac; "
	"for t in pcs crm; do [ -z \"$CIB_file\" ] && [ -x \"$(command -v \"$m$t\")\" ] && echo has $t; done; "
	"t=$(command -v \"${m}pcs\") && for e in \"${t%/*}\"/../lib*/python3*/*-packages/pcs-0.10.*; do "
		"[ -e \"$e\" ] && echo has pcs-0.10; done; "
	"[ -n \"$1\" ] || { echo end yes; exit 0; }; site_scan; "
	"[ -z \"${m%/}$CIB_file\" ] && unused && "
		"{ grep -qx 'co[r]os[y]nc' /proc/[0-9]*/comm || expected corosync || echo has unused-cluster; }; "
	"{ [ -n \"$(site_list haproxy)\" ] || expected haproxy; } && echo has used-haproxy; "
	"{ [ -s /etc/keepalived/keepalived.conf ] || [ -n \"$(site_list keepalived)\" ]; } && echo has keepalived; "
	"one() { if [ -f \"$r$1\" ] && [ -r \"$r$1\" ]; then printf 'file %s\\n' \"$1\"; "
		"grep -aE '^[[:space:]]*(stats[[:space:]]+socket|(pre|re|un)?setenv|[.](if|elif|else|endif))' <\"$r$1\" | "
		"sed 's/^/line /'; "
		/* Any process can name a device or a pipe, which must not be opened. */
		"elif [ -r \"$r$1\" ]; then :; "
		"elif (LC_ALL=C; cat <\"$r$1\") 2>&1 >/dev/null | grep -q 'Permission denied'; then "
		"printf 'denied %s\\n' \"$1\"; fi; }; "
	"conf() { case $1 in /*) f=$1;; *) f=$d/$1;; esac; "
		"if [ -d \"$r$f\" ] && [ -r \"$r$f\" ]; then for g in \"$r$f\"/*.cfg; do one \"${g#\"$r\"}\"; done; "
		"else one \"$f\"; fi; }; "
	"outside() { s=$1 awk 'BEGIN { s = ENVIRON[\"s\"] } { r = $4 == \"/\" ? \"\" : $4; m = $5 == \"/\" ? \"\" : $5 } "
		"NR == FNR { if (index(s, m \"/\") == 1) { d = $3; f = r substr(s, length(m) + 1) } next } "
		"$3 == d && index(f, r \"/\") == 1 { print m substr(f, length(r) + 1) }' "
		"\"$p/mountinfo\" /proc/self/mountinfo; }; "
	"contained() { for o in $(outside \"$1\"); do [ \"$o\" -ef \"$r$1\" ] && break; o=; done; "
		"printf 'contained %s %s\\n' \"$1\" \"$o\"; }; "
	"gone() { [ -e \"$1\" ] || [ -L \"$1\" ] && return 1; "
		"(LC_ALL=C; exec <\"$1\") 2>&1 | grep -qi 'no such file'; }; "
	"sockets() { awk '$4 == \"00010000\" && $8 ~ /^[/]/ { print $8 }' \"$p/net/unix\" | while read -r n; do "
		"case $n in *.[0-9]*.tmp) s=${n%.*.tmp}; printf 'listening %s\\n' \"$s\";; *) s=$n;; esac; "
		"[ \"$n\" = \"$s\" ] || { gone \"$r$s\" && printf 'absent %s\\n' \"$s\"; }; "
		"[ -S \"$r$s\" ] && { [ \"$s\" -ef \"$r$s\" ] || { o=; contained \"$s\"; }; }; "
		"[ -r \"$s\" ] && [ -w \"$s\" ] && [ \"$s\" -ef \"$r$s\" ] || continue; printf 'open %s\\n' \"$s\"; "
		"[ \"$n\" = \"$s.${p##*/}.tmp\" ] && printf 'bound %s\\n' \"$s\"; done; }; "
	"needed() { LC_ALL=C awk '" FILTER "'; }; "
	"p=/proc/self; r=; echo haproxy default; one /etc/haproxy/haproxy.cfg | needed; sockets; "
	"u=yes; for s in $(awk '$1 $2 == \"statssocket\" { print $3 }' </etc/haproxy/haproxy.cfg); do "
		"case $s in /*) [ -e \"$s\" ] || continue;; esac; u=; done; "
	"[ -d /run/systemd/system ] && [ -n \"$u\" ] && { expected haproxy || echo unused-file yes; }; "
	"for p in $(site_list haproxy); do r=; "
		"grep -qz '^-c' \"$p/cmdline\" && continue; echo \"haproxy $p\"; "
		"[ -e \"$p/root\" ] || echo hidden yes; "
		"[ -e \"$p/ns/mnt\" ] && { [ \"$p/ns/mnt\" -ef /proc/self/ns/mnt ] || "
			"{ r=$p/root; echo apart yes; }; }; "
		"[ \"$p/net/dev\" -ef /proc/self/net/dev ] && echo network same; "
		"case $(readlink \"$p/root\") in /|'') d=$(readlink \"$p/cwd\");; "
			"*) d=$(tr '\\000' '\\n' <\"$p/environ\" | sed -n 's/^PWD=//p');; esac; "
		"l=$(tr '\\000' '\\n' <\"$p/cmdline\" | { o=; while read -r w; do case $o in "
			"-C) case $w in /*) d=$w;; *) d=$d/$w;; esac; o=;; "
			"-f) conf \"$w\"; o=;; --) conf \"$w\";; *) o=$w;; esac; done; printf 'directory %s\\n' \"$d\"; }); "
		"{ tr '\\000' '\\n' <\"$p/environ\" | sed 's/^/variable /'; printf '%s\\n' \"$l\"; } | needed; "
		"sockets; "
	"done; shift; h=; "
	"for v; do case $v in file=*) gone \"${v#*=}\" && "
		"printf 'removed %s\\n' \"${v#*=}\"; continue;; "
		"helper=*) [ -x \"$h\" ] || h=${v#*=}; continue;; esac; "
		"for s in \"$v\"/admin* \"$v\"/stats* \"$v\"/haproxy.sock; do "
		"[ -S \"$s\" ] && printf 'volume %s\\n' \"$s\"; done; done; "
	"[ -x \"$h\" ] && \"$h\" " PAGE_WIRE_TARGET " " PAGE_WIRE_LOCATE " </dev/null; echo end yes";
/* clang-format on */

struct discovery_parser {
	struct arena *arena;
	struct discovery_report *report;
	bool has_pcs;
	bool has_crm;
	bool ended;
	struct haproxy_report haproxy; /* the one that is being read */
	const char *file; /* of its lines, or NULL */
	struct vec removed; /* const char * */
	struct vec found; /* struct haproxy_here */
};

static void discovery_report_end_haproxy(struct discovery_parser *p)
{
	haproxy_here_find_reported(&p->haproxy, p->arena, &p->found);
	bytes_done(&p->haproxy.environment);
	vec_done(&p->haproxy.lines);
	vec_done(&p->haproxy.files);
	vec_done(&p->haproxy.listening);
	vec_done(&p->haproxy.open);
	vec_done(&p->haproxy.bound);
	vec_done(&p->haproxy.absent);
	vec_done(&p->haproxy.contained);
	p->haproxy = (struct haproxy_report){ 0 };
	p->file = NULL;
}

static void discovery_report_read_tool(struct discovery_parser *p, const char *name)
{
	p->report->has_pacemaker |= strcmp(name, "pacemaker") == 0;
	p->report->has_corosync |= strcmp(name, "corosync") == 0;
	p->report->has_keepalived |= strcmp(name, "keepalived") == 0;
	p->report->is_cluster_unused |= strcmp(name, "unused-cluster") == 0;
	p->report->uses_haproxy |= strcmp(name, "used-haproxy") == 0;
	p->has_pcs |= strcmp(name, "pcs") == 0;
	p->report->has_pcs_0_10 |= strcmp(name, "pcs-0.10") == 0;
	p->has_crm |= strcmp(name, "crm") == 0;
}

/* "INSIDE OUTSIDE", where the path on the host is empty if no volume has the socket. */
static void discovery_report_read_contained(struct discovery_parser *p, const char *value)
{
	char *outside = arena_strdup(p->arena, value);
	const char *inside = strsep(&outside, " ");
	if (outside != NULL && outside[0] != '/')
		outside = NULL;
	VEC_ADD(&p->haproxy.contained, struct haproxy_report_socket, inside, outside);
}

static void discovery_report_read_fact(struct discovery_parser *p, const char *key,
				       const char *value)
{
	struct haproxy_report *haproxy = &p->haproxy;
	p->ended = strcmp(key, "end") == 0;
	if (strcmp(key, "has") == 0) {
		discovery_report_read_tool(p, value);
	} else if (strcmp(key, "haproxy") == 0) {
		discovery_report_end_haproxy(p);
		haproxy->is_default = strcmp(value, "default") == 0;
	} else if (strcmp(key, "unused-file") == 0) {
		haproxy->is_unused = true;
	} else if (strcmp(key, "removed") == 0) {
		VEC_PUSH(&p->removed, const char *, value);
	} else if (strcmp(key, "listening") == 0) {
		VEC_PUSH(&haproxy->listening, const char *, value);
	} else if (strcmp(key, "hidden") == 0) {
		p->report->has_hidden = true;
	} else if (strcmp(key, "volume") == 0 && value[0] == '/') {
		p->report->volume_socket = text_or(p->report->volume_socket, value);
	} else if (strcmp(key, "apart") == 0) {
		haproxy->apart = true;
	} else if (strcmp(key, "network") == 0) {
		haproxy->same_network = true;
	} else if (strcmp(key, "contained") == 0) {
		discovery_report_read_contained(p, value);
	} else if (strcmp(key, "directory") == 0 && value[0] == '/') {
		haproxy->dir = value;
	} else if (strcmp(key, "variable") == 0) {
		bytes_append(&haproxy->environment, value, strlen(value) + 1);
	} else if (strcmp(key, "file") == 0) {
		p->file = value;
		VEC_PUSH(&haproxy->files, const char *, value);
	} else if (strcmp(key, "line") == 0 && p->file != NULL) {
		VEC_ADD(&haproxy->lines, struct haproxy_report_line, p->file, value);
	} else if (strcmp(key, "denied") == 0) {
		haproxy->denied = value;
	} else if (strcmp(key, "open") == 0) {
		VEC_PUSH(&haproxy->open, const char *, value);
	} else if (strcmp(key, "absent") == 0) {
		VEC_PUSH(&haproxy->absent, const char *, value);
	} else if (strcmp(key, "bound") == 0 && value[0] == '/') {
		VEC_PUSH(&haproxy->bound, const char *, value);
	}
}

bool discovery_report_parse(const char *text, size_t len, struct arena *arena,
			    struct discovery_report *out)
{
	struct discovery_parser p = { .arena = arena, .report = out };
	*out = (struct discovery_report){ .dialect = DIALECT_PACEMAKER };
	char *rest = arena_strndup(arena, text, len);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *key = strsep(&line, " ");
		if (line != NULL)
			discovery_report_read_fact(&p, key, line);
	}
	discovery_report_end_haproxy(&p);
	if (out->volume_socket == NULL)
		haproxy_here_take_located(arena_strndup(arena, text, len), arena, &p.found);
	haproxy_here_drop_unused(&p.found);
	out->removed.count = p.removed.count;
	out->removed.items = vec_give(&p.removed, sizeof(const char *), arena);
	out->haproxy_count = p.found.count;
	out->haproxy = vec_give(&p.found, sizeof(*out->haproxy), arena);
	if (p.has_pcs != p.has_crm)
		out->dialect = p.has_pcs ? DIALECT_PCS : DIALECT_CRM;
	return p.ended;
}
