/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes the useful files in a crm_report, sosreport or supportconfig by their paths. */

#include "history/archives/parts_found.h"

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/xml/found.h"
#include "base/xml/reader.h"
#include "base/zone.h"

/* By file name; the first match counts. */
static const struct row {
	const char *pattern;
	enum saved_form form;
	bool has_sections;
} rows[] = {
	{ "pe-input-[0-9]*", SAVED_CIB, false },
	{ "pe-warn-[0-9]*", SAVED_CIB, false },
	{ "pe-error-[0-9]*", SAVED_CIB, false },
	{ "cib.xml", SAVED_CIB, false },
	{ "cib.xml.live", SAVED_CIB, false },
	{ "ha.txt", SAVED_LOG, true },
	{ "haproxy.txt", SAVED_JOURNAL, true },
	{ "crm_mon.xml", SAVED_STATUS, false },
	{ "crm_mon.txt", SAVED_STATUS, false },
	{ "crm_mon_-1*", SAVED_STATUS, false },
	{ "crm_status", SAVED_STATUS, false },
	{ "pcs_status", SAVED_STATUS, false },
	{ "pcs_status_--full", SAVED_STATUS, false },
	{ "fencing.xml", SAVED_FENCING, false },
	{ "pacemaker.log*", SAVED_LOG, false },
	{ "ha-log*", SAVED_LOG, false },
	{ "journal*.log", SAVED_JOURNAL, false },
	{ "journal*.json", SAVED_JOURNAL, false },
	{ "journal.txt", SAVED_JOURNAL, false },
	{ "journalctl*", SAVED_JOURNAL, false },
	{ "messages*", SAVED_JOURNAL, false },
	{ "localmessages*", SAVED_JOURNAL, false },
	{ "syslog*", SAVED_JOURNAL, false },
	{ "haproxy.log*", SAVED_JOURNAL, false },
	{ "kern.log*", SAVED_JOURNAL, false },
	{ "auth.log*", SAVED_JOURNAL, false },
	{ "daemon.log*", SAVED_JOURNAL, false },
	{ "podman_logs*haproxy*", SAVED_JOURNAL, false },
	{ "docker_logs*haproxy*", SAVED_JOURNAL, false },
	/* With a node's name in front */
	{ "*[-_.]messages", SAVED_JOURNAL, false },
	{ "*[-_.]messages.txt", SAVED_JOURNAL, false },
	{ "*[-_.]syslog", SAVED_JOURNAL, false },
	{ "*[-_.]journal.txt", SAVED_JOURNAL, false },
	{ "secure", SAVED_JOURNAL, false },
	{ "secure[-.][0-9]*", SAVED_JOURNAL, false },
	{ "corosync.log*", SAVED_COROSYNC_LOG, false },
	{ "corosync.conf", SAVED_COROSYNC_CONF, false },
	{ "haproxy.cfg", SAVED_HAPROXY_CONF, false },
	{ "keepalived.conf", SAVED_KEEPALIVED_CONF, false },
	{ "installed-debs", SAVED_PACKAGES, false },
	{ "installed-rpms", SAVED_PACKAGES, false },
	{ "dpkg_-l", SAVED_PACKAGES, false },
	{ "sysinfo.txt", SAVED_PACKAGES, false },
	{ "systemctl_list-unit-files", SAVED_UNITS, false },
	{ "ip_nonlocal_bind", SAVED_KERNEL, false },
	{ "sysctl_-a", SAVED_KERNEL, false },
	{ "sbd", SAVED_SBD_CONF, false },
	{ "haproxy-certificates.txt", SAVED_CERTIFICATES, false },
	{ "ocf-parameters", SAVED_AGENTS, false },
	{ "haproxy-stats.csv", SAVED_HAPROXY, false },
	{ "haproxy_overview.txt", SAVED_HAPROXY, false },
	{ "holter-audit.log", SAVED_ACTIONS, false },
};

/* Directories inside a node's directory: their names are not the node's. */
static const char *const inner[] = { "pengine",    "scheduler",    "cib",       "pacemaker",
				     "corosync",   "cluster",      "haproxy",   "log",
				     "crm_report", "var",          "lib",       "etc",
				     "logs",       "sos_commands", "run",       "sos_strings",
				     "default",    "sysconfig",    "dpkg",      "rpm",
				     "systemd",    "kernel",       "keepalived" };

/* Files to ignore: signatures, graphs and remarks of reporters, and reports by journalctl on the journal itself. */
static const char *const beside[] = { ".sig",          ".dot",          ".info",
				      "_--disk-usage", "_--list-boots", "_--verify" };

/* sos keeps only the end of a long log, and puts its directories into the name:
 * "var.log.pacemaker.pacemaker.log.tailed". */
static const char tailed[] = ".tailed";

static bool part_is_inner(const char *name, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(inner); i++) {
		if (slice_is((struct slice){ name, len }, inner[i]))
			return true;
	}
	return false;
}

/* Length of a directory's name without the end of an archive's: "node1.tar.gz" in a larger archive
 * is of node1. */
static size_t part_node_len(const char *name, size_t len)
{
	static const char *const ends[] = { ".gz",  ".bz2", ".xz",  ".zst", ".tar",
					    ".tgz", ".tbz", ".txz", ".zip" };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		size_t end = strlen(ends[i]);
		if (len > end && memcmp(name + len - end, ends[i], end) == 0)
			len -= end;
	}
	return len;
}

/* The node's directory is the innermost directory that is not in `inner`. A name with a blank,
 * "logs of node1", is no node's. */
static void part_find_node(const char *path, const char *name, struct part *part)
{
	const char *end = name;
	while (end > path) {
		const char *begin = --end;
		while (begin > path && begin[-1] != '/')
			begin--;
		if (!part_is_inner(begin, (size_t)(end - begin))) {
			part->node = begin;
			if (memchr(begin, ' ', (size_t)(end - begin)) == NULL)
				part->node_len = part_node_len(begin, (size_t)(end - begin));
			return;
		}
		end = begin;
	}
}

static bool part_ends_with(const char *name, const char *end)
{
	size_t len = strlen(name);
	size_t end_len = strlen(end);
	return len > end_len && strcmp(name + len - end_len, end) == 0;
}

static const struct row *part_find_row(const char *name)
{
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (fnmatch(rows[i].pattern, name, FNM_CASEFOLD) == 0)
			return &rows[i];
	}
	return NULL;
}

/* Takes a *.cfg where HAProxy may load it. Its name includes a directory such as conf.d, which is
 * not the node's. */
static bool part_recognise_haproxy(const char *path, const char *name, struct part *part)
{
	const char *directory = name > path ? name - 1 : name;
	while (directory > path && directory[-1] != '/')
		directory--;
	if (name[0] == '.' || fnmatch("*.cfg", name, FNM_CASEFOLD) != 0 ||
	    (directory > path && strcasestr(path, "haproxy") == NULL &&
	     !text_has_prefix_of("conf.d/|services.d/", directory)))
		return false;
	if (fnmatch("*.d/*", directory, 0) == 0)
		name = directory;
	*part = (struct part){ .form = SAVED_HAPROXY_CONF, .name = name };
	part_find_node(path, name, part);
	return true;
}

bool part_recognise(const char *path, struct part *part)
{
	const char *whole = basename(path);
	const char *name = whole;
	for (size_t i = 0; i < ARRAY_SIZE(beside); i++) {
		if (part_ends_with(name, beside[i]))
			return false;
	}
	/* rsyslog.d/keepalived.conf and sysctl.d/corosync.conf are files of other programs. */
	if (part_ends_with(path, ".d/keepalived.conf") || part_ends_with(path, ".d/corosync.conf"))
		return false;
	if (fnmatch("*sos_commands/date/date*", path, 0) == 0) {
		*part = (struct part){ .form = SAVED_FORM_COUNT, .is_date = true, .name = name };
		return true;
	}
	const struct row *row = part_find_row(name);
	/* Names in an archive can be longer than in a file system, and each dot costs a search. */
	bool is_tailed = part_ends_with(name, tailed) && strlen(name) <= NAME_MAX;
	while (row == NULL && is_tailed && (name = strchr(name, '.')) != NULL)
		row = part_find_row(++name);
	if (row == NULL)
		return part_recognise_haproxy(path, whole, part);
	*part = (struct part){ .form = row->form, .has_sections = row->has_sections, .name = name };
	part->is_in_sos = strstr(path, "sos_commands/") != NULL ||
			  strstr(path, "sos_strings/") != NULL || strstr(path, "var/l") != NULL;
	part_find_node(path, whole, part);
	return true;
}

enum { WORD_CIB, WORD_EXECUTION, WORD_EPOCH, WORD_UPDATES, WORD_DC, WORD_QUORUM, WORD_COUNT };
static const char *const words[WORD_COUNT] = {
	[WORD_CIB] = "cib",     [WORD_EXECUTION] = "execution-date",
	[WORD_EPOCH] = "epoch", [WORD_UPDATES] = "num_updates",
	[WORD_DC] = "dc-uuid",  [WORD_QUORUM] = "have-quorum",
};

#define TIME_SIZE 64

/* Maximum length of the text before an XML document; a log has no such document. */
#define HEAD_MAX ((size_t)64 * 1024)
#define PIECE    ((size_t)4096)

/* crm_mon ends within this after the time in its output. */
#define WRITTEN_MS   ((int64_t)5000)
#define QUARTER_MS   ((int64_t)15 * 60000)
#define ZONE_MOST_MS ((int64_t)14 * 3600000)

struct looker {
	struct xml_reader *reader;
	struct part_head *head;
	bool seen;
};

/* Returns 0 if the attribute is missing. */
static int64_t part_read_number(const struct xml_attributes *attributes, int word)
{
	int64_t number;
	struct slice text = xml_attribute(attributes, word);
	return num_i64_bytes(text.s, text.len, 0, INT32_MAX, &number) ? number : 0;
}

/* Only the first element is needed: the error stops the reader. */
static bool part_on_start(void *user, int word, UNUSED const char *name, struct error *err)
{
	struct looker *looker = user;
	const struct xml_attributes *attributes = xml_reader_attributes(looker->reader);
	int64_t seconds;
	struct slice date = xml_attribute(attributes, WORD_EXECUTION);
	looker->seen = true;
	looker->head->is_cib = word == WORD_CIB;
	looker->head->version = part_read_number(attributes, WORD_EPOCH) << 32 |
				part_read_number(attributes, WORD_UPDATES);
	looker->head->dc = part_read_number(attributes, WORD_DC);
	struct slice quorum = xml_attribute(attributes, WORD_QUORUM);
	looker->head->quorate = quorum.len != 1 || *quorum.s != '0';
	if (num_i64_bytes(date.s, date.len, 1, INT64_MAX / 1000, &seconds))
		looker->head->execution_ms = seconds * 1000;
	return error_set(err, "that is enough");
}

static bool part_on_document(UNUSED void *user, UNUSED struct error *err)
{
	return true;
}

static bool part_feed_document(void *user, const char *data, size_t len, struct error *err)
{
	const struct looker *looker = user;
	return xml_reader_feed(looker->reader, data, len, err);
}

static bool part_feed_text(void *user, const char *data, size_t len, struct error *err)
{
	return xml_found_feed(user, data, len, err);
}

bool part_read_head(const char *data, size_t len, struct part_head *head, struct error *err)
{
	static const struct xml_handler handler = { .start = part_on_start };
	static const struct xml_found_handler found_handler = { part_on_document,
								part_feed_document };
	struct looker looker = { .head = head };
	bool ok = true;
	*head = (struct part_head){ .execution_ms = CLOCK_UNKNOWN };
	looker.reader = xml_reader_new(words, WORD_COUNT, &handler, &looker);
	struct xml_found *found = xml_found_new(&found_handler, &looker);
	struct decode *decode = decode_new(SAVED_DOCUMENT_MAX, part_feed_text, found);
	for (size_t at = 0; ok && at < len && at < HEAD_MAX; at += PIECE)
		ok = decode_feed(decode, data + at, len - at < PIECE ? len - at : PIECE, err);
	ok = ok && (len > HEAD_MAX || decode_end(decode, err)) && xml_found_end(found, err);
	decode_free(decode);
	xml_found_free(found);
	xml_reader_free(looker.reader);
	return looker.seen || (ok && error_set(err, "it contains no XML element"));
}

/* Copies the time of crm_mon's output; false if there is none. */
static bool part_find_time(const char *text, size_t len, char out[static TIME_SIZE])
{
	static const char *const names[] = { " last_updated=\"", "<last_update time=\"" };
	const char *end = text + len;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *at = memmem(text, len, names[i], strlen(names[i]));
		if (at == NULL)
			continue;
		at += strlen(names[i]);
		const char *quote = memchr(at, '"', (size_t)(end - at));
		size_t found = quote == NULL ? 0 : (size_t)(quote - at);
		if (found == 0 || found >= TIME_SIZE)
			continue;
		memcpy(out, at, found);
		out[found] = '\0';
		return true;
	}
	return false;
}

int64_t part_status_ms(const char *text, size_t len, int64_t modified_ms)
{
	char time[TIME_SIZE];
	return part_find_time(text, len, time) ? part_time_ms(time, modified_ms) : modified_ms;
}

int64_t part_time_ms(const char *time, int64_t modified_ms)
{
	int64_t local_ms;
	int64_t at_ms;
	if (clock_parse(time, NULL, &at_ms))
		return at_ms;
	if (!clock_parse(time, &zone_utc, &local_ms))
		return modified_ms;
	/* Time zones differ by multiples of a quarter of an hour. */
	int64_t zone_ms = local_ms - modified_ms + WRITTEN_MS;
	int64_t beside_ms = (zone_ms % QUARTER_MS + QUARTER_MS) % QUARTER_MS;
	if (modified_ms >= 0 && zone_ms >= -ZONE_MOST_MS && zone_ms <= ZONE_MOST_MS + WRITTEN_MS &&
	    beside_ms <= WRITTEN_MS + 1000)
		return local_ms - (zone_ms - beside_ms);
	struct tm tm;
	const time_t seconds = (time_t)(local_ms / 1000);
	gmtime_r(&seconds, &tm);
	tm.tm_isdst = -1;
	return (int64_t)mktime(&tm) * 1000;
}

bool part_read_date(const char *text, size_t len, int64_t *at_ms)
{
	char line[TIME_SIZE];
	struct tm tm = { 0 };
	snprintf(line, sizeof(line), "%.*s", (int)MIN(len, sizeof(line)), text);
	const char *zone = strptime(line, "%a %b %d %T ", &tm);
	if (zone == NULL || strptime(zone + strcspn(zone, " "), " %Y", &tm) == NULL ||
	    tm.tm_year < 100)
		return false;
	*at_ms = (int64_t)timegm(&tm) * 1000;
	return true;
}

bool part_has_status(const char *data, size_t len)
{
	static const char mark[] = "<node_state";
	struct bytes text = { 0 };
	bool found = decode_whole(data, len, SAVED_DOCUMENT_MAX, &text, NULL) && text.len > 0 &&
		     memmem(text.data, text.len, mark, sizeof(mark) - 1) != NULL;
	bytes_done(&text);
	return found;
}
