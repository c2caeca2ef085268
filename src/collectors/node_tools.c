/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the tools of DRBD, SBD, the quorum device, booth and MariaDB on a node. One command runs those that the node has, each with its own
 * time limit, since a lost disk or site would delay it. None of them changes anything: `sbd query-watchdog` would arm a watchdog and is never
 * run, and drbdsetup, which would load DRBD's module, only runs if that is loaded. The answers can make the state of an application or of
 * fencing more precise, but never better than Pacemaker reports. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/sudo_command.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/node_tools.h"
#include "parsers/node_tools.h"

#define INTERVAL_MS ((int64_t)60000)
#define BRISK_MS    ((int64_t)5000)
#define MAX_BYTES   ((size_t)1024 * 1024)

/* Begins the line before the output of a tool, and the one after it with the exit status. */
#define MARK "@holter "

/* The script is one line without "!", since a login shell may be csh. It skips a disk that this user may not open: sbd would report it as
 * unreadable, like a broken one. The kernel's log is read without sudo: it has more than a role of the sudoers file should see. Only
 * root queries MariaDB, which admits it without a password; the text of an error is left out, because it quotes the user's data.
 * A server must be running, or its socket unit would start one behind Pacemaker's back.
 *
 * A tool gets 5s, or 3/4 of what is left of --timeout ($b), so that one which hangs leaves time for
 * the others. */
static const char script[] =
	"PATH=$PATH:/usr/sbin:/sbin; s=$1; [ $b = 0 ] || b=$(($(date +%s) + b)); "
	"limit() { t=0; [ $b = 0 ] || t=$(((b - $(date +%s)) * 3 / 4)); [ $t -gt 5 ] || t=5; }; "
	"run() { k=$1; shift; command -v \"$1\" >/dev/null 2>&1 || return 0; limit; "
	"if [ -n \"$s\" ]; then [ -z \"$" SUDO_ANY_VARIABLE "\" ] || return 0; "
	"set -- \"$s\" -n \"$@\"; fi; "
	"printf \"" MARK "%s\\n\" \"$k\"; timeout -k 1 \"$t\" \"$@\" </dev/null 2>&1; "
	"printf \"\\n" MARK "end %s\\n\" $?; }; "
	"printf \"" MARK "node %s\\n\" \"$(uname -n)\"; "
	"printf \"" MARK "offset %s\\n\" \"$(env -u TZ date +%:z)\"; "
	"if [ -r /proc/drbd ]; then case $(head -n 1 /proc/drbd) in "
	"\"version: 8\"*) run drbd drbdsetup events2 --now all;; "
	"*) run drbd drbdsetup status --json;; esac; "
	"printf \"" MARK "drbd-log\\n\"; dmesg 2>/dev/null | "
	"grep -e drbd_sync_handshake: -e \"Split-Brain detected\" | tail -n 200; "
	"printf \"\\n" MARK "end 0\\n\"; fi; "
	"if ps -C corosync >/dev/null 2>&1; then "
	"if [ -n \"$s\" ] || " ASK_COROSYNC_MAY_ADMIT "; then "
	"run corosync corosync-cmapctl totem.crypto_ totem.secauth runtime.members.; fi; "
	"a=/etc/corosync/authkey; if [ -r $a ]; then "
	"printf \"" MARK "authkey %.16s\\n\" \"$(sha256sum <$a)\"; fi; fi; "
	"run qdevice corosync-qdevice-tool -sv; "
	"for w in /sys/class/watchdog/*; do if [ -r \"$w/state\" ]; then "
	"printf \"" MARK "watchdog %s, %s\\n\" \"$(cat \"$w/identity\")\" \"$(cat \"$w/state\")\"; "
	"fi; done; "
	"d=$(cat /etc/sysconfig/sbd /etc/default/sbd 2>/dev/null | "
	"sed -n \"s/^[[:space:]]*SBD_DEVICE=//p\" | tail -n 1 | tr -d \"\\042\\047 \"); "
	"printf \"" MARK "sbd-devices %s\\n\" \"$d\"; "
	"set -f; IFS=\";\"; for i in $d; do if [ -b \"$i\" ]; then "
	"if [ -n \"$s\" ] || { [ -r \"$i\" ] && [ -w \"$i\" ]; }; then "
	"run \"sbd-list $i\" sbd -d \"$i\" list; run \"sbd-dump $i\" sbd -d \"$i\" dump; fi; "
	"else printf \"" MARK "sbd-list %s\\nit is not there\\n" MARK "end 1\\n\" \"$i\"; fi; "
	"done; unset IFS; "
	"if [ -n \"$d\" ]; then printf \"" MARK "sbd-processes\\n\"; "
	"ps -eo args | grep \"^sbd: \"; printf \"\\n" MARK "end 0\\n\"; fi; "
	"if [ $# -gt 1 ] && [ \"$(id -u)\" = 0 ] && ps -C mariadbd,mysqld >/dev/null; "
	"then shift; for m; do limit; "
	"printf \"" MARK "mariadb %s\\n\" \"$m\"; timeout -k 1 $t mariadb ${m:+\"--socket=$m\"} "
	"--host=localhost --protocol=socket --vertical --execute=\"SHOW SLAVE STATUS\" </dev/null "
	"2>/dev/null | "
	"grep -x -E \" *(Slave_SQL_Running|Last_Errno): [A-Za-z0-9]+\" | head -n 2; "
	"printf \"\\n" MARK "end 0\\n\"; done; fi; "
	"if [ -e /etc/booth/booth.conf ]; then run booth-list booth list; "
	"run booth-peers booth peers; fi; :";

struct build {
	struct arena *arena;
	struct node_tools *tools;
	struct sbd_device devices[SBD_DEVICES_MAX];
	struct qdevice_state qdevice;
	const char *offset;
	size_t error_cap;
	const char **errors;
	size_t replica_cap;
	struct mariadb_replica *replicas;
};

/* sudo should allow no shell, so the script runs each tool by sudo. Its other arguments are MariaDB's sockets, from the subject. */
static const char *const *node_tools_command(const struct source *source, bool by_sudo,
					     struct arena *arena)
{
	const char *timed =
		arena_printf(arena, "b=%" PRId64 "; %s", source->timeout_ms / 1000, script);
	const char *const first[] = { "sh", "-c", timed, "holter", by_sudo ? "sudo" : "" };
	struct vec words = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(first); i++)
		VEC_PUSH(&words, const char *, first[i]);
	for (char *rest = arena_strdup(arena, source->subject); !text_is_empty(rest);)
		VEC_PUSH(&words, const char *, strsep(&rest, "\n"));
	VEC_PUSH(&words, const char *, NULL);
	return vec_give(&words, sizeof(const char *), arena);
}

static size_t node_tools_request(const struct source *source, struct arena *arena,
				 struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	if (!source_is_live(source))
		return error_set(err, "cannot run node tools on '%s'",
				 source_kind_name(source->kind));
	requests[0].kind = REQUEST_COMMAND;
	requests[0].argv = node_tools_command(source, source->sudo, arena);
	requests[0].reader = node_tools_command(source, false, arena);
	return 1;
}

static void node_tools_add_error(struct build *b, const char *tool, const char *words)
{
	b->errors = arena_grow(b->arena, b->errors, b->tools->error_count, &b->error_cap,
			       sizeof(*b->errors));
	b->errors[b->tools->error_count++] = arena_printf(b->arena, "%s: %s", tool, words);
	b->tools->errors = b->errors;
}

/* The device with this path, added if there is room; else NULL. */
static struct sbd_device *node_tools_get_device(struct build *b, const char *path)
{
	struct sbd_device *device = FIND_BY(b->devices, b->tools->sbd_count, path, path);
	if (device != NULL || b->tools->sbd_count == SBD_DEVICES_MAX)
		return device;
	device = &b->devices[b->tools->sbd_count++];
	*device = (struct sbd_device){
		.path = arena_strdup(b->arena, path),
		.readable = TRI_UNKNOWN,
		.error = "not queried",
		.watched = TRI_UNKNOWN,
		.watchdog_s = -1,
		.msgwait_s = -1,
	};
	return device;
}

/* There is one line for each device: "sbd: watcher: /dev/sdb - slot: 0 - uuid: …". */
static void node_tools_read_processes(struct build *b, const char *text)
{
	if (strstr(text, "sbd: inquisitor") == NULL)
		return; /* sbd does not run, or this user may not see it */
	for (size_t i = 0; i < b->tools->sbd_count; i++) {
		const char *words =
			arena_printf(b->arena, "sbd: watcher: %s -", b->devices[i].path);
		b->devices[i].watched = tri_of(strstr(text, words) != NULL);
	}
}

/* sbd exits with 1 if it cannot read a device, but so does sudo if it refuses to run it. */
static bool node_tools_blames_device(const char *status, const char *words)
{
	return strcmp(status, "1") == 0 && !text_has_prefix_of("sudo: |sudo-rs: |Sorry, ", words);
}

static void node_tools_read_device(struct build *b, bool list, const char *path, char *text,
				   const char *status, const char *words)
{
	struct error err;
	struct sbd_device *device = node_tools_get_device(b, path);
	if (device == NULL || device->readable == TRI_FALSE)
		return;
	if (strcmp(status, "0") != 0) {
		if (node_tools_blames_device(status, words))
			device->readable = TRI_FALSE;
		if (list || device->readable == TRI_FALSE)
			device->error = arena_strdup(b->arena, words);
	} else if (!(list ? node_tools_sbd_read_list(text, b->arena, device, &err)
			  : node_tools_sbd_read_dump(text, device, &err))) {
		device->readable = TRI_FALSE;
		device->error = arena_strdup(b->arena, err.text);
	} else if (list) {
		device->readable = TRI_TRUE;
		device->error = NULL;
	}
}

static void node_tools_read_replica(struct build *b, const char *socket, char *text)
{
	struct mariadb_replica replica = { .socket = arena_strdup(b->arena, socket) };
	if (!node_tools_mariadb_read(text, &replica))
		return;
	b->replicas = arena_grow(b->arena, b->replicas, b->tools->replica_count, &b->replica_cap,
				 sizeof(*b->replicas));
	b->replicas[b->tools->replica_count++] = replica;
	b->tools->replicas = b->replicas;
}

static void node_tools_read_answer(struct build *b, const char *what, char *text,
				   const char *status)
{
	char words[200];
	struct error err = { "" };
	bool ok = true;
	bool failed = strcmp(status, "0") != 0;
	text_one_line(text, strlen(text), words, sizeof(words));
	if (status[0] == '\0' || text_is_choice("124|137", status))
		strcpy(words, "timed out");
	else if (failed && words[0] == '\0')
		strcpy(words, "no response");
	if (text_has_prefix_of("sbd-list |sbd-dump ", what))
		node_tools_read_device(b, what[4] == 'l', what + strlen("sbd-list "), text, status,
				       words);
	else if (strcmp(what, "sbd-processes") == 0 && !failed)
		node_tools_read_processes(b, text);
	else if (strcmp(what, "drbd-log") == 0 && !failed)
		drbd_read_log(text, b->arena, b->tools);
	else if (text_has_prefix(what, "mariadb ") && !failed)
		node_tools_read_replica(b, what + strlen("mariadb "), text);
	else if (strcmp(what, "corosync") == 0)
		b->tools->totem = failed ? NULL : node_tools_totem_read(text, b->arena);
	else if (failed)
		node_tools_add_error(b, what, words);
	else if (strcmp(what, "drbd") == 0)
		ok = drbd_read(text, b->arena, b->tools, &err);
	else if (strcmp(what, "booth-list") == 0)
		ok = node_tools_booth_read_list(text, b->offset, b->arena, b->tools, &err);
	else if (strcmp(what, "booth-peers") == 0)
		ok = node_tools_booth_read_peers(text, b->offset, b->arena, b->tools, &err);
	else if (strcmp(what, "qdevice") == 0) {
		ok = node_tools_qdevice_read(text, b->offset, b->arena, &b->qdevice, &err);
		b->tools->qdevice = ok ? &b->qdevice : NULL;
	}
	if (!ok)
		node_tools_add_error(b, what, err.text);
}

/* Notes all devices before any is read: a majority is one of all, also if the time is up after the first. */
static void node_tools_read_devices(struct build *b, const char *list)
{
	char *rest = arena_strdup(b->arena, list);
	for (const char *path; (path = strsep(&rest, ";")) != NULL;) {
		if (path[0] != '\0')
			node_tools_get_device(b, path);
	}
}

/* Reads a fact that is on one line; false for another line. */
static bool node_tools_read_fact(struct build *b, const char *line)
{
	if (text_has_prefix(line, "node "))
		b->tools->node = arena_strdup(b->arena, line + strlen("node "));
	else if (text_has_prefix(line, "authkey "))
		b->tools->key_digest = arena_strdup(b->arena, line + strlen("authkey "));
	else if (text_has_prefix(line, "offset "))
		b->offset = arena_strdup(b->arena, line + strlen("offset "));
	else if (text_has_prefix(line, "sbd-devices "))
		node_tools_read_devices(b, line + strlen("sbd-devices "));
	else if (text_has_prefix(line, "watchdog "))
		b->tools->watchdog = arena_strdup(b->arena, line + strlen("watchdog "));
	else
		return false;
	return true;
}

/* Splits the text at the marks. A tool without its end mark was cut off with the rest. */
static void node_tools_read_all(struct build *b, char *text)
{
	static const char end[] = "\n" MARK "end ";
	while (text != NULL && (text = strstr(text, MARK)) != NULL) {
		char *what = text + strlen(MARK);
		text = what;
		strsep(&text, "\n");
		if (text == NULL || node_tools_read_fact(b, what))
			continue;
		/* If a tool prints nothing, its end mark follows at once. */
		char *answer = text;
		char *stop = text_has_prefix(text, end + 1) ? text - 1 : strstr(text, end);
		if (stop == NULL) {
			node_tools_read_answer(b, what, answer, "124");
			return;
		}
		*stop = '\0';
		text = stop + strlen(end);
		const char *status = strsep(&text, "\n");
		b->tools->is_late |= same_text(status, "124");
		node_tools_read_answer(b, what, stop < answer ? stop : answer, status);
	}
}

static struct section *node_tools_make(struct bytes *bytes, bool is_late)
{
	struct arena *arena = arena_new();
	struct build *b = arena_alloc(arena, sizeof(*b));
	struct node_tools *tools = arena_alloc(arena, sizeof(*tools));
	b->arena = arena;
	b->tools = tools;
	tools->is_late = is_late;
	tools->sbd = b->devices;
	bytes_append(bytes, "", 0);
	bytes_replace_nul(bytes);
	node_tools_read_all(b, bytes->data);
	struct section *section = section_new(SECTION_TOOLS, arena);
	section->taken_wall_ms = -1;
	section->data.tools = tools;
	return section;
}

/* After a timeout, the output until then is used. */
static struct section *node_tools_end(void *user, const struct outcome *outcomes, size_t count,
				      struct error *err)
{
	struct whole_answer *answer = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0) {
		bool late = outcomes[0].transport == TRANSPORT_TIMEOUT && answer->text.len > 0;
		if (late || collector_outcome_check(&outcomes[0], 0, err))
			section = node_tools_make(&answer->text, late);
	}
	whole_answer_free(answer);
	return section;
}

const struct collector tools_collector = {
	.name = "tools",
	.section = SECTION_TOOLS,
	.interval_ms = INTERVAL_MS,
	.brisk_ms = BRISK_MS,
	.max_bytes = MAX_BYTES,
	.request = node_tools_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = node_tools_end,
};
