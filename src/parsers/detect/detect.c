/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Identifies a file's type from its first bytes, such as a CIB, a log or haproxy.cfg. */

#include "parsers/detect/detect.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/csv.h"
#include "base/files/decode.h"
#include "base/files/unpack.h"
#include "base/lines.h"
#include "base/shell.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/xml/found.h"
#include "parsers/exported.h"
#include "parsers/haproxy_columns.h"
#include "parsers/haproxy_table.h"
#include "parsers/status_text/status_text.h"

/* How many bytes are searched for a text format, for XML, and for a hint. */
#define TEXT_FRONT ((size_t)256 * 1024)
#define XML_FRONT  ((size_t)64 * 1024)
#define HINT_FRONT ((size_t)1024)

/* A log has a time in the first LOG_FRONT bytes of one of its first lines. People write some lines
 * above a log, but XML and JSON also have times further down. */
#define LOG_LINES      100
#define DOCUMENT_LINES 10
#define LOG_FRONT      60

/* A tar header, and the offsets of its fields. */
#define TAR_HEADER   512
#define TAR_SUM_AT   148
#define TAR_SUM_LEN  8
#define TAR_MAGIC_AT 257

#define PIECE ((size_t)16 * 1024)

/* In the order of enum file_kind. */
static const struct format {
	enum file_kind kind;
	const char *what;
	const char *command;
	const char *lines; /* of a configuration: how its typical lines begin */
} formats[] = {
	{ FILE_RECORDING, "a recording", "replay", NULL },
	{ FILE_SNAPSHOT, "a JSON snapshot", "status", NULL },
	{ FILE_ARCHIVE, "an archive or a spreadsheet", "status", NULL },
	{ FILE_DIRECTORY, "a directory", "status", NULL },
	{ FILE_SUPPORTCONFIG, "a supportconfig report", "status", NULL },
	{ FILE_CIB, "a CIB", "status", NULL },
	{ FILE_STATUS_XML, "crm_mon status output", "status", NULL },
	{ FILE_STATUS_TEXT, "crm_mon text output", "status", NULL },
	{ FILE_STATISTICS, "HAProxy \"show stat\" output", "status", NULL },
	{ FILE_QUORUM, "corosync status output", "status", NULL },
	{ FILE_PCS_CONF, "pcs config output", "review",
	  "Corosync Nodes:|Resources Defaults:|Resource: |Colocation Constraints:|"
	  "Location Constraints:|Order Constraints:|Ordering Constraints:" },
	{ FILE_CRM_CONF, "crm configure output", "review",
	  "primitive |rsc_template |property cib-|property $id" },
	{ FILE_COROSYNC_CONF, "a corosync configuration", "review",
	  "totem {|totem{|totem: {|nodelist {|quorum {|ring0_addr:" },
	{ FILE_KEEPALIVED_CONF, "a keepalived configuration", "review",
	  "global_defs|vrrp_instance |vrrp_script |vrrp_sync_group |virtual_router_id |"
	  "virtual_server " },
	{ FILE_HAPROXY_CONF, "an HAProxy configuration", "review",
	  "default_backend |use_backend |timeout connect |timeout client |stats socket " },
	{ FILE_LOG, "a log", "explain", NULL },
};

enum anchor {
	ANCHOR_START = 0, /* of the text */
	ANCHOR_LINE, /* at the start of a line, after blanks and "* " */
	ANCHOR_ANY,
};

#define AS_CSV "the output of \"show stat\", or the stats page with ;csv appended to its URL"

/* What a text probably is, if it is nothing that holter reads. The first match counts. */
static const struct hint {
	const char *words;
	enum anchor anchor;
	enum file_kind resembles;
	const char *what; /* NULL: that of the kind */
	const char *instead;
} hints[] = {
	{ "7z\xbc\xaf", ANCHOR_START, .what = "a 7-Zip archive" },
	{ "Rar!", ANCHOR_START, .what = "a RAR archive" },
	{ "%PDF", ANCHOR_START, .what = "a PDF document" },
	{ "request=\"crm_simulate", ANCHOR_ANY, .what = "crm_simulate output" },
	{ "<xpath-query", ANCHOR_LINE, .what = "a CIB fragment" },
	{ "<configuration", ANCHOR_START, .what = "a CIB fragment" },
	{ "<resources", ANCHOR_START, .what = "a CIB fragment" },
	{ "<constraints", ANCHOR_START, .what = "a CIB fragment" },
	{ "<nodes", ANCHOR_START, .what = "a CIB fragment" },
	{ "<status", ANCHOR_START, .what = "a CIB fragment" },
	{ "<title>Statistics Report for HAProxy", ANCHOR_ANY,
	  .what = "an HTML page with HAProxy statistics", .instead = AS_CSV },
	{ "Statistics Report for pid", ANCHOR_ANY, .what = "text from HAProxy's stats page",
	  .instead = AS_CSV },
	{ "# HELP haproxy_", ANCHOR_LINE, .what = "HAProxy's Prometheus output",
	  .instead = AS_CSV },
	{ "haproxy_server_", ANCHOR_LINE, .what = "HAProxy's Prometheus output",
	  .instead = AS_CSV },
	{ "haproxy_backend_", ANCHOR_LINE, .what = "HAProxy's Prometheus output",
	  .instead = AS_CSV },
	{ "<!DOCTYPE html", ANCHOR_LINE, .what = "an HTML page" },
	{ "<html", ANCHOR_LINE, .what = "an HTML page" },
	{ "{\\rtf", ANCHOR_START, .what = "an RTF document" },
	{ "{", ANCHOR_START, .what = "JSON" },
	{ "[[", ANCHOR_START, .what = "JSON" },
	{ "[{", ANCHOR_START, .what = "JSON" },
	{ "[\n", ANCHOR_START, .what = "JSON" },
	{ ".pxname.1:", ANCHOR_ANY, .what = "\"show stat typed\" output", .instead = AS_CSV },
	{ ".Name.1:", ANCHOR_ANY, .what = "\"show info typed\" output" },
	{ "# be_id", ANCHOR_LINE, .what = "\"show servers state\" output" },
	{ "# table:", ANCHOR_LINE, .what = "\"show table\" output" },
	{ "# id,pid,sent", ANCHOR_LINE, .what = "\"show resolvers\" output" },
	{ "Unknown command", ANCHOR_LINE, .what = "HAProxy's response to an unknown command" },
	{ "pxname", ANCHOR_ANY, .resembles = FILE_STATISTICS },
	{ "Name: HAProxy", ANCHOR_LINE, FILE_STATISTICS, .what = "HAProxy \"show info\" output" },
	{ "Cluster name:", ANCHOR_LINE, .what = "incomplete pcs output" },
	{ "Cluster Summary:", ANCHOR_LINE, .what = "incomplete crm_mon text output" },
	{ "Node List:", ANCHOR_LINE, .what = "incomplete crm_mon text output" },
	{ "Stack: corosync", ANCHOR_LINE, .what = "incomplete crm_mon text output" },
	{ "Current cluster status:", ANCHOR_LINE, .what = "crm_simulate text output" },
	{ "totem.", ANCHOR_LINE, .what = "corosync-cmapctl output" },
	{ "runtime.", ANCHOR_LINE, .what = "corosync-cmapctl output" },
	/* With something in front of each line. */
	{ "<cib ", ANCHOR_ANY, .resembles = FILE_CIB },
	{ "<pacemaker-result ", ANCHOR_ANY, .resembles = FILE_STATUS_XML },
	{ " pacemaker-", ANCHOR_ANY, .resembles = FILE_LOG },
	{ "pacemaker-", ANCHOR_LINE, .resembles = FILE_LOG },
	{ " pacemakerd", ANCHOR_ANY, .resembles = FILE_LOG },
	{ " crmd", ANCHOR_ANY, .resembles = FILE_LOG },
	{ " corosync[", ANCHOR_ANY, .resembles = FILE_LOG },
	{ "[pod/", ANCHOR_LINE, .resembles = FILE_LOG },
	{ " | [ALERT]", ANCHOR_ANY, .resembles = FILE_LOG },
	{ " | [WARNING]", ANCHOR_ANY, .resembles = FILE_LOG },
	{ "[ALERT]", ANCHOR_LINE, .resembles = FILE_LOG },
	{ "[WARNING]", ANCHOR_LINE, .resembles = FILE_LOG },
	{ "Content-Transfer-Encoding:", ANCHOR_LINE,
	  .what = "an email (save its attachment first)" },
};

static bool detect_begins(struct slice text, const char *words)
{
	return text.len >= strlen(words) && strncasecmp(text.s, words, strlen(words)) == 0;
}

/* The first bytes of a stream. */
struct front {
	struct bytes text;
	size_t max;
};

/* Stops the stream when there are enough. */
static bool detect_take(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct front *front = user;
	bytes_append(&front->text, data, MIN(len, front->max - front->text.len));
	return front->text.len < front->max;
}

/* A v7 tar has no magic, only the header's checksum, in which its own field counts as blanks. */
static bool detect_is_tar(struct slice head)
{
	if (head.len >= TAR_MAGIC_AT + 5 && memcmp(head.s + TAR_MAGIC_AT, "ustar", 5) == 0)
		return true;
	if (head.len < TAR_HEADER || head.s[TAR_MAGIC_AT] != '\0')
		return false;
	char field[TAR_SUM_LEN + 1] = "";
	unsigned long sum = 0;
	memcpy(field, head.s + TAR_SUM_AT, TAR_SUM_LEN);
	for (size_t i = 0; i < TAR_HEADER; i++)
		sum += i >= TAR_SUM_AT && i < TAR_SUM_AT + TAR_SUM_LEN ? ' '
								       : (unsigned char)head.s[i];
	return strtoul(field, NULL, 8) == sum;
}

static enum file_kind detect_signature(struct slice head)
{
	if (detect_begins(head, "holter-recording "))
		return FILE_RECORDING;
	if (detect_begins(head, "PK\x03\x04") || detect_is_tar(head))
		return FILE_ARCHIVE;
	return FILE_UNKNOWN;
}

static bool detect_begin_xml(UNUSED void *user, UNUSED struct error *err)
{
	return true;
}

static enum file_kind detect_xml(struct slice text)
{
	static const struct xml_found_handler handler = { detect_begin_xml, detect_take };
	struct front front = { .max = HINT_FRONT };
	struct error ignored;
	struct xml_found *found = xml_found_new(&handler, &front);
	if (xml_found_feed(found, text.s, MIN(text.len, XML_FRONT), &ignored))
		xml_found_end(found, &ignored);
	xml_found_free(found);
	const struct slice root = slice_of_bytes(&front.text);
	enum file_kind kind = FILE_UNKNOWN;
	if (detect_begins(root, "<cib"))
		kind = FILE_CIB;
	else if (text_has_prefix_of("<crm_mon|<pacemaker-result", root.s) &&
		 !slice_has(root, "request=\"crm_simulate"))
		kind = FILE_STATUS_XML;
	bytes_done(&front.text);
	return kind;
}

/* Tools that sort the keys put "clusters" first, and the schema far down. */
static bool detect_is_snapshot(struct slice text)
{
	return slice_has(slice_head(text, HINT_FRONT), "\"holter-snapshot/1\"") ||
	       detect_begins(slice_trim_left(text, "{ \t\r\n"), "\"clusters\"");
}

static bool detect_has_status(struct slice text)
{
	struct status_text_sample sample;
	struct status_text *statuses = status_text_new(text.s, text.len, NULL);
	struct arena *arena = arena_new();
	const bool has_status = status_text_next(statuses, arena, &sample);
	arena_free(arena);
	status_text_free(statuses);
	return has_status;
}

/* "08:40:23", HAProxy's "353/084023", or seconds since 1970. */
static bool detect_has_time(struct slice line)
{
	for (size_t i = 0; i + 8 <= line.len && i < LOG_FRONT; i++) {
		char time[9] = "";
		memcpy(time, line.s + i, 8);
		if (fnmatch("[0-2][0-9]:[0-5][0-9]:[0-6][0-9]", time, 0) == 0 ||
		    fnmatch("[0-3][0-9][0-9]/[0-2][0-9][0-5][0-9]", time, 0) == 0)
			return true;
	}
	return line.len > 12 && slice_trim_left(line, "0123456789").s == line.s + 10 &&
	       line.s[10] == '.';
}

static bool detect_is_log(struct slice text)
{
	const size_t most = strchr("<{[", *text.s) != NULL ? DOCUMENT_LINES : LOG_LINES;
	for (size_t i = 0; i < most && text.len > 0; i++) {
		if (detect_has_time(lines_take(&text)))
			return true;
	}
	return false;
}

/* The header, or a row of a table that has lost it. */
static bool detect_is_statistics(struct slice line)
{
	line.len -= slice_ends(line, "\r");
	const struct csv_record record = { .text = line.s, .len = line.len };
	if (slice_has(line, "\"objType\":"))
		return true;
	if (slice_has(line, "xname") || slice_has(line, "XNAME"))
		return haproxy_table_separator(&record) != '\0' ||
		       haproxy_columns_is_header(line.s, line.len);
	/* Each row has empty cells, and a name or a state of HAProxy's own. */
	static const char *const cells[] = { ",FRONTEND,", ",BACKEND,", ",UP",        ",DOWN",
					     ",MAINT",     ",DRAIN",    ",no check,", NULL };
	return slice_has(line, ",,") && slice_has_one_of(line, cells);
}

/* "backend web" or "listen stats :1936", but not "backend web has no server available!". */
static bool detect_is_haproxy_section(const char *words)
{
	if (!text_has_prefix_of("frontend |backend |listen |defaults |userlist |resolvers |peers ",
				words))
		return text_is_choice("global|defaults", words);
	const char *rest = strchr(words, ' ') + 1;
	rest += strcspn(rest, " ;");
	return *rest == '\0' || text_has_prefix(rest, " from ") ||
	       rest[1 + strcspn(rest + 1, " :")] == ':';
}

static bool detect_is_typical(const struct format *format, const char *words)
{
	if (format->kind == FILE_HAPROXY_CONF && detect_is_haproxy_section(words))
		return true;
	return format->lines != NULL && text_has_prefix_of(format->lines, words);
}

unsigned detect_line(const char *line, size_t len)
{
	static const char quorum[] =
		"Quorum information|Quorum provider|Votequorum information|"
		"Membership information|Expected votes:|Nodeid Votes|Quorum type:|"
		"Printing ring status|Local node ID";
	char words[64];
	unsigned kinds = 0;
	text_copy_words(line, len, words, sizeof(words));
	if (detect_is_statistics((struct slice){ line, len }))
		kinds |= FILE_STATISTICS;
	if (text_has_prefix_of(quorum, words))
		kinds |= FILE_QUORUM;
	for (size_t i = 0; i < ARRAY_SIZE(formats); i++) {
		if (detect_is_typical(&formats[i], words))
			kinds |= formats[i].kind;
	}
	return kinds;
}

/* The kinds that single lines show. Of the configurations, the one with the most lines counts,
 * since a remark above a file can look like a line of another. */
static unsigned detect_lines(struct slice text)
{
	size_t votes[ARRAY_SIZE(formats)] = { 0 };
	size_t best = 0;
	unsigned kinds = 0;
	LINES_FOREACH (line, text) {
		const unsigned typical = detect_line(line.s, line.len);
		kinds |= typical & ~(unsigned)FILES_CONF;
		for (size_t i = 0; i < ARRAY_SIZE(formats); i++) {
			votes[i] += (typical & FILES_CONF & formats[i].kind) != 0;
			if (votes[i] > votes[best])
				best = i;
		}
	}
	return votes[best] == 0 ? kinds : kinds | formats[best].kind;
}

static bool detect_fits(const struct hint *hint, struct slice text)
{
	if (hint->anchor == ANCHOR_ANY)
		return slice_has(text, hint->words);
	if (hint->anchor == ANCHOR_START)
		return detect_begins(slice_trim_left(text, " \t\r\n"), hint->words);
	LINES_FOREACH (line, text) {
		if (detect_begins(slice_trim_left(line, " \t*"), hint->words))
			return true;
	}
	return false;
}

static struct detected detect_by_hint(struct slice text, unsigned kinds)
{
	for (const struct hint *hint = hints; hint < hints + ARRAY_SIZE(hints); hint++) {
		if (!detect_fits(hint, slice_head(text, HINT_FRONT)))
			continue;
		const char *what = text_or(hint->what, detect_known(hint->resembles).what);
		return (struct detected){ kinds, hint->resembles, what, hint->instead };
	}
	return (struct detected){ .kinds = kinds };
}

static const struct format *detect_format(unsigned kinds)
{
	static const struct format unknown = { .kind = FILE_UNKNOWN };
	for (size_t i = 0; i < ARRAY_SIZE(formats); i++) {
		if ((kinds & formats[i].kind) != 0)
			return &formats[i];
	}
	return &unknown;
}

struct detected detect_known(unsigned kinds)
{
	const struct format *format = detect_format(kinds);
	return (struct detected){ kinds, format->kind, format->what, NULL };
}

/* The formats that nothing else is pasted with. */
static enum file_kind detect_whole(struct slice text)
{
	const enum file_kind kind = detect_signature(text);
	if (kind != FILE_UNKNOWN)
		return kind;
	if (detect_is_snapshot(text))
		return FILE_SNAPSHOT;
	return exported_detect(text.s, text.len) ? FILE_LOG : detect_xml(text);
}

struct detected detect_text(const char *text, size_t len)
{
	const struct slice front = { text, MIN(len, TEXT_FRONT) };
	if (slice_trim_left(front, " \t\r\n").len == 0)
		return (struct detected){ .what = "empty" };
	unsigned kinds = detect_whole(front);
	if (kinds != FILE_UNKNOWN)
		return detect_known(kinds);
	kinds = detect_lines(front);
	const bool has_status = detect_has_status(front);
	if (has_status)
		kinds |= FILE_STATUS_TEXT;
	if (has_status ? status_text_has_log(front.s, front.len) : detect_is_log(front))
		kinds |= FILE_LOG;
	/* A time alone does not say what a text is. */
	if (kinds == FILE_UNKNOWN || kinds == FILE_LOG)
		return detect_by_hint(front, kinds);
	return detect_known(kinds);
}

/* Decoding could move a signature, so this only unpacks. */
static enum file_kind detect_packed_signature(const char *data, size_t len)
{
	const struct unpack_kind *packing = unpack_detect(data, len);
	if (packing == NULL)
		return detect_signature((struct slice){ data, len });
	struct error ignored;
	struct front front = { .max = HINT_FRONT };
	struct unpack *unpack = unpack_new(packing, SIZE_MAX, detect_take, &front);
	unpack_feed(unpack, data, len, &ignored);
	unpack_free(unpack);
	const enum file_kind kind = detect_signature(slice_of_bytes(&front.text));
	bytes_done(&front.text);
	return kind;
}

struct detected detect_data(const char *data, size_t len)
{
	if (len == 0)
		return detect_text("", 0);
	const enum file_kind kind = detect_packed_signature(data, len);
	if (kind != FILE_UNKNOWN)
		return detect_known(kind);
	struct error ignored;
	struct front front = { .max = TEXT_FRONT };
	struct decode *decode = decode_new(64 * DETECT_HEAD, detect_take, &front);
	bool ok = true;
	for (size_t at = 0; ok && at < len; at += PIECE)
		ok = decode_feed(decode, data + at, MIN(len - at, PIECE), &ignored);
	ok = ok && decode_end(decode, &ignored);
	decode_free(decode);
	struct detected detected = { .what = "a damaged compressed file" };
	if (ok || front.text.len > 0)
		detected = detect_text(slice_of_bytes(&front.text).s, front.text.len);
	bytes_done(&front.text);
	return detected;
}

bool detect_is_text(const char *head, size_t len)
{
	size_t others = 0; /* control characters that a text does not have */
	size_t letters = 0;
	if (unpack_detect(head, len) != NULL)
		return true;
	/* Logs can contain zero bytes, and the journal's export has binary lengths. */
	for (size_t i = 0; i < len && i < DETECT_TEXT_HEAD; i++) {
		unsigned char c = (unsigned char)head[i];
		letters += c >= ' ';
		others += c != '\0' && c < ' ' && strchr("\t\n\f\r\b\033", c) == NULL;
	}
	return letters > 16 * others;
}

const char *detect_command(const struct detected *detected)
{
	/* `explain` needs no dates. */
	return detect_format(detected->kinds | (detected->resembles & FILE_LOG))->command;
}

bool detect_refuse(const struct detected *detected, const char *path, struct error *err)
{
	return detect_refuse_part(detected, strcmp(path, "-") == 0 ? "standard input" : path, path,
				  err);
}

bool detect_refuse_part(const struct detected *detected, const char *name, const char *path,
			struct error *err)
{
	const char *command = detect_command(detected);
	if (command == NULL && detected->instead != NULL)
		return error_set(err, "%s is %s: use %s", name, detected->what, detected->instead);
	if (command == NULL && detected->resembles != FILE_UNKNOWN)
		return error_set(err, "%s looks like %s, but is damaged or incomplete", name,
				 detected->what);
	if (command == NULL)
		return error_set(err,
				 "%s is %s: use a CIB, crm_mon output, HAProxy statistics, a "
				 "configuration file, a log or an archive",
				 name, text_or(detected->what, "in an unknown format"));
	const char *what = detect_format(detected->kinds)->what;
	struct arena *arena = arena_new();
	error_set(err, "%s is %s; run: holter %s %s", name,
		  text_or(what, "a log without dates (journalctl -o short-iso has them)"), command,
		  text_or(SHELL_COMMAND(arena, path), "FILE"));
	arena_free(arena);
	return false;
}
