/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits the files of a support archive into documents, such as CIBs, statuses and logs. */

#include "history/archives/intake.h"

#include <fnmatch.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/xml/found.h"
#include "history/archives/pasted.h"
#include "parsers/exported.h"

bool intake_choose_form(unsigned kinds, enum saved_form *form)
{
	static const struct {
		unsigned kinds;
		enum saved_form form;
	} forms[] = {
		{ FILE_CIB, SAVED_CIB },
		{ FILES_STATUS, SAVED_STATUS },
		{ FILE_STATISTICS, SAVED_HAPROXY },
		{ FILE_QUORUM, SAVED_COROSYNC },
		{ FILE_LOG, SAVED_JOURNAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		if ((kinds & forms[i].kinds) != 0) {
			*form = forms[i].form;
			return true;
		}
	}
	return false;
}

/* If there are logs with known names, only another *.log to which a cluster daemon writes is useful: reports also hold
 * extracts. */
static bool intake_unnamed_is_daemon_log(const char *path, const char *data, size_t len)
{
	static const char *const daemons[] = { "pacemaker", "corosync[", "crmd" };
	struct bytes text = { 0 };
	bool found = false;
	if (fnmatch("*.log", path, FNM_CASEFOLD) == 0)
		decode_whole(data, len, SAVED_DOCUMENT_MAX, &text, NULL);
	for (size_t i = 0; i < ARRAY_SIZE(daemons) && text.len > 0; i++)
		found = found ||
			memmem(text.data, text.len, daemons[i], strlen(daemons[i])) != NULL;
	bytes_done(&text);
	return found;
}

struct unnamed_known intake_find_known(const struct saved_list *list)
{
	struct unnamed_known known = { .has_log = false };
	VEC_FOREACH (const struct saved_document, document, &list->documents) {
		known.has_log = known.has_log || document_is_log(document->form);
		known.has_state = known.has_state || document->form == SAVED_CIB ||
				  (document->form == SAVED_STATUS && !document->is_text);
	}
	return known;
}

void intake_note_skipped(struct saved_list *list, size_t count)
{
	if (count > 0)
		store_note(list, "too many files have unrecognized names: %zu of them %s not read",
			   count, count == 1 ? "was" : "were");
}

bool intake_is_useful(const struct unnamed_known *known, const char *path, const char *data,
		      size_t len, enum saved_form *form)
{
	const unsigned wanted = known->has_state ? FILE_LOG : INTAKE_DATED;
	if (!intake_choose_form(detect_data(data, len).kinds & wanted, form))
		return false;
	return *form != SAVED_JOURNAL || !known->has_log ||
	       intake_unnamed_is_daemon_log(path, data, len);
}

/* Beginning of a section of supportconfig: "#==[ Command ]====", then a line "# WHAT". */
#define SECTION "\n#==["

static const struct {
	const char *what; /* in the section's second line */
	enum saved_form form;
} sections[] = {
	{ "cibadmin -Q", SAVED_CIB },
	{ "crm_mon -r -1", SAVED_STATUS },
	{ "/cib.xml", SAVED_CONFIGURATION },
	{ "/corosync.conf", SAVED_COROSYNC_CONF },
	{ "/haproxy.cfg", SAVED_HAPROXY_CONF },
	{ "/pacemaker.log", SAVED_LOG },
	{ "/corosync.log", SAVED_COROSYNC_LOG },
	{ "/var/log/messages", SAVED_JOURNAL },
	{ "journalctl", SAVED_JOURNAL },
};

void intake_done(struct intake *intake)
{
	vec_done(&intake->pieces);
}

bool intake_needs_data(const struct part *part)
{
	return part->has_sections || part->is_date || part->form == SAVED_CIB ||
	       part->form == SAVED_STATUS;
}

static void intake_add(struct intake *intake, const struct intake_file *file, enum saved_form form,
		       int64_t at_ms, size_t begin, size_t len)
{
	const struct part *part = &file->part;
	struct arena *arena = intake->list->arena;
	const struct saved_document document = {
		.at_ms = at_ms,
		.form = form,
		.node = part->node_len == 0 ? NULL
					    : arena_strndup(arena, part->node, part->node_len),
		.source = file->part.name,
		.has_sos_file_time = part->is_in_sos && at_ms == file->modified_ms,
		.number = intake->pieces.count,
	};
	bool is_xml = form == SAVED_CIB || form == SAVED_CONFIGURATION || form == SAVED_STATUS ||
		      form == SAVED_FENCING;
	VEC_ADD(&intake->pieces, struct intake_piece, file->number, begin, len, is_xml);
	store_add_document(intake->list, &document);
}

/* A scheduler input contains the time at which it was made; any other CIB has the time of its file. */
static void intake_add_cib(struct intake *intake, const struct intake_file *file)
{
	struct part_head head;
	struct error err;
	if (!part_read_head(file->data, file->len, &head, &err)) {
		store_note(intake->list, "cannot read %s: %s", file->part.name, err.text);
		return;
	}
	if (!head.is_cib) {
		store_note(intake->list, "%s is not a CIB", file->part.name);
		return;
	}
	if (head.execution_ms != CLOCK_UNKNOWN)
		intake_add(intake, file, SAVED_CIB, head.execution_ms, 0, SIZE_MAX);
	else
		intake_add(intake, file,
			   part_has_status(file->data, file->len) ? SAVED_CIB : SAVED_CONFIGURATION,
			   file->modified_ms, 0, SIZE_MAX);
	struct saved_document *added = vec_last(&intake->list->documents, sizeof(*added));
	added->version = head.version;
	added->dc = head.dc;
	added->inquorate = !head.quorate;
}

/* Adds the status in a part of a text, if there is one. `len` as in struct intake_piece. */
static struct pasted intake_add_status_text(struct intake *intake, const struct intake_file *file,
					    const struct bytes *text, size_t begin, size_t len)
{
	const struct pasted pasted =
		pasted_find(text->data + begin, MIN(len, text->len), file->modified_ms);
	if (!pasted.has_status)
		return pasted;
	intake_add(intake, file, SAVED_STATUS, pasted.status_ms, begin, len);
	struct saved_document *added = vec_last(&intake->list->documents, sizeof(*added));
	added->is_text = true;
	return pasted;
}

/* Adds the XML of crm_mon, which may follow other text. Without it, adds the text of a status and a log that is pasted with it. */
static void intake_add_status(struct intake *intake, const struct intake_file *file,
			      struct bytes *text)
{
	static const char *const roots[][2] = {
		{ "<pacemaker-result", "</pacemaker-result>" },
		{ "<crm_mon", "</crm_mon>" },
	};
	xml_found_keep_last(text, 0);
	const size_t len = slice_trim_right(slice_of_bytes(text), SLICE_WHITESPACE).len;
	for (size_t i = 0; i < ARRAY_SIZE(roots); i++) {
		size_t end = strlen(roots[i][1]);
		if (text_has_prefix(text->data, roots[i][0]) && len > end &&
		    memcmp(text->data + len - end, roots[i][1], end) == 0) {
			intake_add(intake, file, SAVED_STATUS,
				   part_status_ms(text->data, text->len, file->modified_ms), 0,
				   SIZE_MAX);
			return;
		}
	}
	const struct pasted pasted = intake_add_status_text(intake, file, text, 0, SIZE_MAX);
	if (!pasted.has_status)
		store_note(intake->list, "skipped %s: it has no complete status", file->part.name);
	if (pasted.has_log)
		intake_add(intake, file, SAVED_JOURNAL, file->modified_ms, 0, SIZE_MAX);
}

static void intake_add_section(struct intake *intake, const struct intake_file *file,
			       const struct bytes *text, const char *what, const char *end)
{
	const char *line_end = memchr(what, '\n', (size_t)(end - what));
	for (size_t i = 0; line_end != NULL && i < ARRAY_SIZE(sections); i++) {
		if (memmem(what, (size_t)(line_end - what), sections[i].what,
			   strlen(sections[i].what)) == NULL)
			continue;
		size_t begin = (size_t)(line_end + 1 - text->data);
		size_t len = (size_t)(end - line_end - 1);
		if (sections[i].form == SAVED_STATUS)
			intake_add_status_text(intake, file, text, begin, len);
		else if (len > 0)
			intake_add(intake, file, sections[i].form, file->modified_ms, begin, len);
		return;
	}
}

static void intake_add_sections(struct intake *intake, const struct intake_file *file,
				const struct bytes *text)
{
	const char *end = text->data + text->len;
	const char *s = memmem(text->data, text->len, SECTION, strlen(SECTION));
	while (s != NULL) {
		const char *title_end = memchr(s + 1, '\n', (size_t)(end - s - 1));
		if (title_end == NULL)
			return;
		const char *next =
			memmem(title_end, (size_t)(end - title_end), SECTION, strlen(SECTION));
		/* The next section may begin where the second line of this one should be. */
		if (next != title_end)
			intake_add_section(intake, file, text, title_end + 1,
					   next == NULL ? end : next);
		s = next;
	}
}

/* 2000-01-01: some archives give their files no time, or one of 1970 or 1980. */
#define FIRST_MS INT64_C(946684800000)

void intake_add_file(struct intake *intake, const struct intake_file *given)
{
	struct bytes text = { 0 };
	struct error err;
	struct intake_file dated = *given;
	const struct intake_file *file = &dated;
	if (file->part.is_date) {
		int64_t at_ms;
		if (file->len > 0 && part_read_date(file->data, file->len, &at_ms) &&
		    at_ms > intake->list->collected_ms)
			intake->list->collected_ms = at_ms;
		return;
	}
	if (dated.modified_ms < FIRST_MS)
		dated.modified_ms = clock_wall_ms();
	if (!intake_needs_data(&file->part)) {
		intake_add(intake, file, file->part.form, file->modified_ms, 0, SIZE_MAX);
		return;
	}
	if (file->part.form == SAVED_CIB && !file->part.has_sections) {
		intake_add_cib(intake, file);
		return;
	}
	if (!decode_whole(file->data, file->len, SAVED_DOCUMENT_MAX, &text, &err))
		store_note(intake->list, "cannot read %s to the end: %s", file->part.name,
			   err.text);
	if (text.len > 0 && file->part.has_sections)
		intake_add_sections(intake, file, &text);
	else if (text.len > 0)
		intake_add_status(intake, file, &text);
	bytes_done(&text);
}

bool intake_adopt_piece(const struct intake_piece *piece, struct bytes *file, struct bytes *out)
{
	if (piece->len != SIZE_MAX || piece->is_xml || out->len > 0 || file->len == 0 ||
	    exported_detect(file->data, file->len) || !decode_is_text(file->data, file->len))
		return false;
	bytes_done(out);
	*out = *file;
	*file = (struct bytes){ 0 };
	return true;
}

bool intake_read_piece(const struct intake_piece *piece, bool packed, const char *data, size_t len,
		       struct bytes *out, struct error *err)
{
	size_t before = out->len;
	if (len == 0)
		return true;
	if (packed && piece->len == SIZE_MAX) {
		bytes_append(out, data, len);
		return true;
	}
	bool whole = decode_whole(data, len, SAVED_DOCUMENT_MAX, out, err);
	/* An incomplete last line could mean something else than the whole line. */
	if (!whole && out->len > before) {
		const char *newline = memrchr(out->data + before, '\n', out->len - before);
		bytes_truncate(out, newline == NULL ? before : (size_t)(newline + 1 - out->data));
	}
	if (piece->len == SIZE_MAX) {
		if (piece->is_xml)
			xml_found_keep_last(out, before);
		else if (!exported_convert(out, before, whole ? err : NULL))
			return false;
		return whole;
	}
	if (out->len - before < piece->begin + piece->len)
		return error_set(err, "the file has changed");
	memmove(out->data + before, out->data + before + piece->begin, piece->len);
	bytes_truncate(out, before + piece->len);
	return true;
}
