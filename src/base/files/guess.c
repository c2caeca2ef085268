/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/files/guess.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"

/* The place of the words that identify a document. */
enum place {
	PLACE_START = 0, /* at the start of the text */
	PLACE_LINE, /* at the start of a line, after blanks and "* " */
	PLACE_ANY,
};

static const struct known {
	const char *words;
	enum place place;
	struct guess guess;
} known[] = {
	{ "PK\x03\x04", PLACE_START, { "a zip archive or a spreadsheet", READ_NOWHERE } },
	{ "\x28\xb5\x2f\xfd", PLACE_START, { "a zstd-compressed file", READ_NOWHERE } },
	{ "7z\xbc\xaf", PLACE_START, { "a 7-Zip archive", READ_NOWHERE } },
	{ "Rar!", PLACE_START, { "a RAR archive", READ_NOWHERE } },
	{ "%PDF", PLACE_START, { "a PDF document", READ_NOWHERE } },
	{ "ustar", PLACE_ANY, { "a tar archive", READ_NOWHERE } },
	{ "request=\"crm_simulate", PLACE_ANY, { "crm_simulate output", READ_NOWHERE } },
	{ "<pacemaker-result", PLACE_LINE, { "crm_mon status output", READ_STATUS } },
	{ "<crm_mon", PLACE_LINE, { "crm_mon status output", READ_STATUS } },
	{ "<cib", PLACE_LINE, { "a CIB", READ_CIB } },
	{ "<xpath-query", PLACE_LINE, { "a CIB fragment", READ_NOWHERE } },
	{ "<configuration", PLACE_START, { "a CIB fragment", READ_NOWHERE } },
	{ "<resources", PLACE_START, { "a CIB fragment", READ_NOWHERE } },
	{ "<constraints", PLACE_START, { "a CIB fragment", READ_NOWHERE } },
	{ "<nodes", PLACE_START, { "a CIB fragment", READ_NOWHERE } },
	{ "<status", PLACE_START, { "a CIB fragment", READ_NOWHERE } },
	{ "<!DOCTYPE html", PLACE_LINE, { "an HTML page", READ_NOWHERE } },
	{ "<html", PLACE_LINE, { "an HTML page", READ_NOWHERE } },
	{ "{\\rtf", PLACE_START, { "an RTF document", READ_NOWHERE } },
	{ "{", PLACE_START, { "JSON", READ_NOWHERE } },
	{ "[[", PLACE_START, { "JSON", READ_NOWHERE } },
	{ "[{", PLACE_START, { "JSON", READ_NOWHERE } },
	{ "[\n", PLACE_START, { "JSON", READ_NOWHERE } },
	{ ".pxname.1:", PLACE_ANY, { "\"show stat typed\" output", READ_NOWHERE } },
	{ ".Name.1:", PLACE_ANY, { "\"show info typed\" output", READ_NOWHERE } },
	{ "# be_id", PLACE_LINE, { "\"show servers state\" output", READ_NOWHERE } },
	{ "# table:", PLACE_LINE, { "\"show table\" output", READ_NOWHERE } },
	{ "# id,pid,sent", PLACE_LINE, { "\"show resolvers\" output", READ_NOWHERE } },
	{ "Unknown command",
	  PLACE_LINE,
	  { "HAProxy's response to an unknown command", READ_NOWHERE } },
	{ "pxname", PLACE_ANY, { "HAProxy \"show stat\" output", READ_HAPROXY } },
	{ "Name: HAProxy", PLACE_LINE, { "HAProxy \"show info\" output", READ_HAPROXY } },
	{ "Quorum information", PLACE_LINE, { "corosync-quorumtool output", READ_COROSYNC } },
	{ "Quorum provider", PLACE_LINE, { "corosync-quorumtool output", READ_COROSYNC } },
	{ "Printing ring status", PLACE_LINE, { "corosync-cfgtool output", READ_COROSYNC } },
	{ "Local node ID", PLACE_LINE, { "corosync-cfgtool output", READ_COROSYNC } },
	{ "Cluster name:", PLACE_LINE, { "pcs output", READ_NOWHERE } },
	{ "Corosync Nodes:", PLACE_LINE, { "pcs output", READ_NOWHERE } },
	{ "Cluster Summary:", PLACE_LINE, { "crm_mon text output", READ_NOWHERE } },
	{ "Current DC:", PLACE_LINE, { "crm_mon text output", READ_NOWHERE } },
	{ "Node List:", PLACE_LINE, { "crm_mon text output", READ_NOWHERE } },
	{ "Stack: corosync", PLACE_LINE, { "crm_mon text output", READ_NOWHERE } },
	{ "Current cluster status:", PLACE_LINE, { "crm_simulate text output", READ_NOWHERE } },
	{ "primitive ", PLACE_LINE, { "crm configure output", READ_NOWHERE } },
	{ "totem {", PLACE_LINE, { "a corosync configuration", READ_NOWHERE } },
	{ "totem.", PLACE_LINE, { "corosync-cmapctl output", READ_NOWHERE } },
	{ "runtime.", PLACE_LINE, { "corosync-cmapctl output", READ_NOWHERE } },
	{ "frontend ", PLACE_LINE, { "an HAProxy configuration", READ_NOWHERE } },
	{ "backend ", PLACE_LINE, { "an HAProxy configuration", READ_NOWHERE } },
	{ "defaults", PLACE_LINE, { "an HAProxy configuration", READ_NOWHERE } },
	/* With something in front of each line. */
	{ "<cib ", PLACE_ANY, { "a CIB", READ_CIB } },
	{ "<pacemaker-result ", PLACE_ANY, { "crm_mon status output", READ_STATUS } },
	{ " pacemaker-", PLACE_ANY, { "a log", READ_LOG } },
	{ " pacemakerd", PLACE_ANY, { "a log", READ_LOG } },
	{ " crmd", PLACE_ANY, { "a log", READ_LOG } },
	{ " corosync[", PLACE_ANY, { "a log", READ_LOG } },
	{ "Content-Transfer-Encoding:",
	  PLACE_LINE,
	  { "an email (save its attachment first)", READ_NOWHERE } },
	/* Lines of a log begin like this, too. */
	{ "[", PLACE_START, { "JSON", READ_NOWHERE } },
};

static bool guess_begins(const char *s, const char *end, const char *words)
{
	size_t len = strlen(words);
	return (size_t)(end - s) >= len && strncasecmp(s, words, len) == 0;
}

static bool guess_fits(const struct known *row, const char *head, size_t len)
{
	const char *end = head + len;
	if (row->place == PLACE_ANY)
		return memmem(head, len, row->words, strlen(row->words)) != NULL;
	for (const char *line = head; line != NULL && line < end;) {
		while (line < end && (isspace((unsigned char)*line) || *line == '*'))
			line++;
		if (guess_begins(line, end, row->words))
			return true;
		if (row->place == PLACE_START)
			return false;
		const char *newline = memchr(line, '\n', (size_t)(end - line));
		line = newline == NULL ? NULL : newline + 1;
	}
	return false;
}

const struct guess *guess_text(const char *head, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(known); i++) {
		if (guess_fits(&known[i], head, len))
			return &known[i].guess;
	}
	return NULL;
}
