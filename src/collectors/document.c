/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Feeds a source's raw output to the right parser. Saved files are decoded first, and any text
 * around their XML is skipped. */

#include "collectors/document.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/xml/found.h"
#include "collectors/source.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "parsers/detect/detect.h"

/* Enough to tell what a refused document is. */
#define HEAD_BYTES 1024

struct document {
	const struct collector *collector;
	const struct source *source;
	void *parser; /* NULL: it has ended */
	struct decode *decode; /* NULL: the text is not decoded */
	struct bytes head; /* the first HEAD_BYTES bytes of the decoded text */
	struct bytes text; /* all of it, while it may be one for parse_text of the collector */
	struct bytes *kept; /* of document_keep(), or NULL */

	struct xml_found *found; /* finds the XML documents in the text; NULL: it is not XML */
	struct section *newest; /* of the documents that have ended */
	struct bytes newest_text; /* if `kept` is set */
	size_t count; /* number of documents that have begun */
};

/* Several readings in one document: whether they are of one cluster, and which one is the newest. */

/* A node that was down becomes the DC at least this long after another one was seen as the DC. */
#define TURN_MS ((int64_t)2 * 60 * 1000)

/* When a document was made; -1: not known. */
static int64_t document_made_ms(const struct section *section)
{
	return section->taken_wall_ms >= 0 ? section->taken_wall_ms : section->zoneless_ms;
}

/* Whether `section` is the newer one. If the times are unknown, it counts as newer, since it comes later. */
static bool document_is_newer(const struct section *section, const struct section *before)
{
	/* Of two CIBs, the one with the higher version is newer, whenever they were saved. */
	for (size_t i = 0; i < ARRAY_SIZE(section->version); i++) {
		if (section->version[i] < 0 || before->version[i] < 0)
			break;
		if (section->version[i] != before->version[i])
			return section->version[i] > before->version[i];
	}
	return document_made_ms(section) >= document_made_ms(before);
}

static size_t document_count_nodes(const struct section *section)
{
	switch (section->kind) {
	case SECTION_PACEMAKER: return section->data.pacemaker->node_count;
	case SECTION_CIB: return section->data.cib->node_count;
	default: return 0;
	}
}

static const char *document_node_name(const struct section *section, size_t i)
{
	const char *name = section->kind == SECTION_CIB ? section->data.cib->nodes[i].name
							: section->data.pacemaker->nodes[i].name;
	return text_or(name, "");
}

bool document_has_other_nodes(const struct section *before, const struct section *section)
{
	struct map names = { 0 };
	size_t old_count = document_count_nodes(before);
	size_t count = document_count_nodes(section);
	bool common = old_count == 0 || count == 0;
	for (size_t i = 0; i < old_count && !common; i++)
		map_add(&names, document_node_name(before, i), i);
	for (size_t i = 0; i < count && !common; i++)
		common = map_get(&names, document_node_name(section, i)) != MAP_NONE;
	map_done(&names);
	return !common;
}

static bool document_has_other_name(const struct section *before, const struct section *section)
{
	if (section->kind != SECTION_CIB)
		return false;
	const char *old_name = cib_value(&before->data.cib->properties, "cluster-name");
	const char *name = cib_value(&section->data.cib->properties, "cluster-name");
	return old_name != NULL && name != NULL && strcmp(old_name, name) != 0;
}

static bool document_is_offline(const struct pacemaker *pacemaker, const char *node)
{
	const struct pcmk_node *found = pcmk_node_find(pacemaker, node);
	return pacemaker_node_is_offline(found);
}

/* Whether each section has a DC that the other one reports as offline at the same time. */
static bool document_are_split(const struct section *before, const struct section *section)
{
	if (section->kind != SECTION_PACEMAKER)
		return false;
	const char *old_dc = before->data.pacemaker->summary.dc;
	const char *dc = section->data.pacemaker->summary.dc;
	int64_t between = document_made_ms(section) - document_made_ms(before);
	return old_dc != NULL && dc != NULL && between < TURN_MS && between > -TURN_MS &&
	       document_is_offline(before->data.pacemaker, dc) &&
	       document_is_offline(section->data.pacemaker, old_dc);
}

/* False with `err` if the sections are of two clusters, or of two parts of one that do not see each other: then neither can stand for
 * both. */
static bool document_same_cluster(const struct section *before, const struct section *section,
				  struct error *err)
{
	if (before->kind != section->kind)
		return true;
	if (document_has_other_nodes(before, section) || document_has_other_name(before, section))
		return error_set(err, "this is output from two clusters: put each in its own file");
	if (document_are_split(before, section))
		return error_set(err,
				 "this is output from two nodes that cannot see each other (DCs %s "
				 "and %s): put each in its own file",
				 before->data.pacemaker->summary.dc,
				 section->data.pacemaker->summary.dc);
	return true;
}

/* What reads each kind of file, and where such a file comes from. */
static const struct reader {
	unsigned kinds;
	const char *option;
	const char *origin;
} readers[] = {
	{ FILES_STATUS, "--pacemaker=file:PATH", "\"crm_mon --output-as=xml\"" },
	{ FILE_CIB, "--pacemaker=cib:PATH", "\"cibadmin --query\"" },
	{ FILE_STATISTICS, "--haproxy=file:PATH",
	  "\"show stat\" on the HAProxy socket, or the stats page with ;csv appended to its URL" },
	{ FILE_QUORUM, "--corosync=file:PATH", "\"corosync-quorumtool -s\"" },
	{ FILE_LOG, "\"holter events PATH\"", "journalctl" },
};

static const struct reader *document_reader(unsigned kinds)
{
	for (size_t i = 0; i < ARRAY_SIZE(readers); i++) {
		if ((readers[i].kinds & kinds) != 0)
			return &readers[i];
	}
	return NULL;
}

static unsigned document_wanted(enum section_kind section, enum source_kind kind)
{
	switch (section) {
	case SECTION_PACEMAKER: return kind == SOURCE_CIB ? FILE_CIB : FILES_STATUS;
	case SECTION_CIB: return FILE_CIB;
	case SECTION_HAPROXY: return FILE_STATISTICS;
	case SECTION_COROSYNC: return FILE_QUORUM;
	default: return FILE_UNKNOWN;
	}
}

/* Replaces `err`, with which a document was refused, if its first bytes show that it is something else: "this is an HTML page: use …". */
static void document_explain(const struct document *document, struct error *err)
{
	const char *head = document->head.data;
	size_t len = document->head.len;
	const struct reader *own = document_reader(
		document_wanted(document->collector->section, document->source->kind));
	/* With two samples that do not fit together, the text is of the right kind. */
	if (own == NULL || len == 0 || head[strspn(head, " \t\r\n")] == '\0' ||
	    (document->text.len > 0 && document->count > 0))
		return;
	const struct detected found = detect_text(head, len);
	/* The right document can have an error in it. */
	if (found.what != NULL && ((found.kinds | found.resembles) & own->kinds) == 0) {
		const struct reader *other = document_reader(found.resembles);
		if (other == NULL)
			error_set(err, "this is %s: use the output of %s", found.what, own->origin);
		else
			error_set(err, "this is %s, which %s reads: use the output of %s",
				  found.what, other->option, own->origin);
		return;
	}
	/* Mail programs and word processors replace the quotes by “ ” „. */
	if (memmem(head, len, "=\xe2\x80\x9c", 4) != NULL ||
	    memmem(head, len, "=\xe2\x80\x9d", 4) != NULL ||
	    memmem(head, len, "=\xe2\x80\x9e", 4) != NULL)
		error_prefix(err, "it has curly quotes, as inserted by email clients");
}

/* Whether a person may have saved the document, and changed it by that. */
static bool document_is_saved(const struct collector *collector, const struct source *source)
{
	/* With a CIB as the source, other collectors get the answers of tools. */
	return source->kind == SOURCE_FILE || source->kind == SOURCE_EXEC ||
	       (source->kind == SOURCE_CIB && collector->reads_xml);
}

static bool document_feed_text(void *user, const char *data, size_t len, struct error *err);
static bool document_begin_xml(void *user, struct error *err);
static bool document_feed_xml(void *user, const char *data, size_t len, struct error *err);

struct document *document_begin(const struct collector *collector, const struct source *source)
{
	static const struct xml_found_handler handler = { document_begin_xml, document_feed_xml };
	struct document *document = xcalloc(1, sizeof(*document));
	document->collector = collector;
	document->source = source;
	document->parser = collector->parse_begin(source);
	size_t max_bytes = source->kind == SOURCE_CIB ? collector_for(SECTION_CIB)->max_bytes
						      : collector->max_bytes;
	if (document_is_saved(collector, source))
		document->decode = decode_new(max_bytes, document_feed_text, document);
	if (document->decode != NULL && collector->reads_xml)
		document->found = xml_found_new(&handler, document);
	return document;
}

void document_keep(struct document *document, struct bytes *out)
{
	document->kept = out;
}

void document_drop(struct document *document)
{
	if (document == NULL)
		return;
	if (document->parser != NULL)
		document->collector->parse_end(document->parser, NULL, 0, NULL);
	section_unref(document->newest);
	decode_free(document->decode);
	bytes_done(&document->head);
	bytes_done(&document->text);
	xml_found_free(document->found);
	bytes_done(&document->newest_text);
	free(document);
}

/* Keeps the newer one of two readings. Takes over `section`; false with `err` if neither can stand for both. */
static bool document_keep_newer(struct document *document, struct section *section,
				struct error *err)
{
	struct section *before = document->newest;
	if (before != NULL && !document_same_cluster(before, section, err)) {
		section_unref(section);
		return false;
	}
	bool newer = before == NULL || document_is_newer(section, before);
	document->newest = newer ? section : before;
	section_unref(newer ? before : section);
	if (document->kept == NULL || !newer)
		return true;
	bytes_reset(&document->newest_text);
	bytes_append(&document->newest_text, document->kept->data, document->kept->len);
	return true;
}

/* Passes a piece of an XML document to the parser. */
static bool document_feed_xml(void *user, const char *data, size_t len, struct error *err)
{
	struct document *document = user;
	if (document->kept != NULL)
		bytes_append(document->kept, data, len);
	return document->collector->parse_feed(document->parser, data, len, err);
}

/* Begins an XML document. The one before it is complete, and ends. */
static bool document_begin_xml(void *user, struct error *err)
{
	const struct outcome good = { .transport = TRANSPORT_OK };
	struct document *document = user;
	bytes_done(&document->text);
	if (document->count++ == 0)
		return true;
	struct section *section = document->collector->parse_end(document->parser, &good, 1, err);
	document->parser = document->collector->parse_begin(document->source);
	if (section == NULL)
		return error_prefix(err, "sample %zu in the input", document->count - 1);
	if (!document_keep_newer(document, section, err))
		return false;
	if (document->kept != NULL)
		bytes_reset(document->kept);
	return true;
}

/* Passes decoded text to the parser, or to the search for XML documents. */
static bool document_feed_text(void *user, const char *data, size_t len, struct error *err)
{
	struct document *document = user;
	size_t room = HEAD_BYTES - document->head.len;
	if (room > 0)
		bytes_append(&document->head, data, MIN(len, room));
	if (document->count == 0 && document->collector->parse_text != NULL &&
	    document->source->kind != SOURCE_CIB)
		bytes_append(&document->text, data, len);
	return document->found == NULL
		       ? document->collector->parse_feed(document->parser, data, len, err)
		       : xml_found_feed(document->found, data, len, err);
}

bool document_feed(struct document *document, const char *data, size_t len, struct error *err)
{
	if (document->decode == NULL)
		return document->collector->parse_feed(document->parser, data, len, err);
	if (decode_feed(document->decode, data, len, err))
		return true;
	document_explain(document, err);
	return false;
}

/* Returns the newest section, with a note if there were several. */
static struct section *document_take_newest(struct document *document)
{
	struct section *section = document->newest;
	document->newest = NULL;
	if (document->count > 1 && section->taken_wall_ms >= 0)
		section_note(section, "%zu samples found; using the newest, from %s",
			     document->count, CLOCK_RFC3339(section->taken_wall_ms));
	else if (document->count > 1)
		section_note(section, "%zu samples found; using the newest", document->count);
	return section;
}

static bool document_take_sample(void *user, struct section *section, struct error *err)
{
	struct document *document = user;
	document->count++;
	return document_keep_newer(document, section, err);
}

/* Ends the parser of the last document, or of the only one. */
static struct section *document_end_parser(struct document *document,
					   const struct outcome *outcomes, size_t count,
					   struct error *err)
{
	const struct collector *collector = document->collector;
	if (document->text.len > 0 && outcomes != NULL && count > 0 &&
	    collector_outcome_check(&outcomes[0], 0, err)) {
		if (!collector->parse_text(document->source, &document->text, document_take_sample,
					   document, err))
			return NULL;
		if (document->newest != NULL)
			return document_take_newest(document);
	}
	/* If there is no XML, the parser reports an error about the text in its place. */
	if (document->found != NULL && document->count == 0 && document->head.len > 0 &&
	    !collector->parse_feed(document->parser, document->head.data, document->head.len, err))
		return NULL;
	void *parser = document->parser;
	document->parser = NULL;
	struct section *section = collector->parse_end(parser, outcomes, count, err);
	if (section == NULL || document->newest == NULL)
		return section;
	if (!document_keep_newer(document, section, err))
		return NULL;
	if (document->kept != NULL) {
		bytes_reset(document->kept);
		bytes_append(document->kept, document->newest_text.data, document->newest_text.len);
	}
	return document_take_newest(document);
}

struct section *document_parse_beside(struct document *document)
{
	const struct collector *collector = document->collector;
	return collector->parse_beside == NULL ? NULL : collector->parse_beside(document->parser);
}

struct section *document_end(struct document *document, const struct outcome *outcomes,
			     size_t count, struct error *err)
{
	struct error own;
	struct section *section = NULL;
	bool came = outcomes != NULL && count > 0 && outcomes[0].transport == TRANSPORT_OK;
	err = err == NULL ? &own : err;
	if (document->decode == NULL || !came ||
	    (decode_end(document->decode, err) &&
	     (document->found == NULL || xml_found_end(document->found, err))))
		section = document_end_parser(document, outcomes, count, err);
	/* If a command has failed, its exit status explains more than its output. */
	if (section == NULL && came && outcomes[0].exit_status <= 0 && outcomes[0].signal == 0)
		document_explain(document, err);
	document_drop(document);
	return section;
}

struct section *collector_parse(const struct collector *collector, const struct source *source,
				const char *data, size_t len, const struct outcome *outcome,
				struct error *err)
{
	struct outcome good = { .transport = TRANSPORT_OK, .bytes = len };
	struct document *document = document_begin(collector, source);
	if (document_feed(document, data, len, err))
		return document_end(document, outcome == NULL ? &good : outcome, 1, err);
	document_drop(document);
	return NULL;
}
