/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Removes timestamps and latencies from a document, so that only real changes get recorded. */

#include "history/recording/normalize.h"

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/slice.h"
#include "base/text.h"
#include "history/recording/cib.h"
#include "history/recording/haproxy_state.h"

const char *recording_form_word(enum recording_form form)
{
#define X(id, word) [id] = word,
	static const char *const words[] = { RECORDING_FORMS(X) };
#undef X
	return words[form];
}

const char *recording_split_label(const char *label, enum recording_form *form)
{
	const size_t len = strcspn(label, " ");
	for (*form = 0; *form < RECORDING_FORM_COUNT; (*form)++) {
		if (slice_is((struct slice){ label, len }, recording_form_word(*form)))
			break;
	}
	return label[len] == '\0' ? NULL : label + len + 1;
}

/* A part to leave out: the text after `before`, up to `end`. */
struct volatile_part {
	const char *before;
	char end;
};

static const struct volatile_part of_status[] = {
	{ "last_updated=\"", '"' },
	{ "<last_update time=\"", '"' },
	/* HANA's agents write the time of each monitor into an attribute of the node. */
	{ "_lpt\" value=\"", '"' },
};

/* It also grows with changes that are not recorded. */
static const struct volatile_part of_cib[] = { { " num_updates=\"", '"' } };

static const struct volatile_part of_corosync[] = { { "Date:", '\n' } };

static const char *normalize_find(const char *text, const char *end, const char *what)
{
	return memmem(text, (size_t)(end - text), what, strlen(what));
}

/* Appends a text without these parts, each of which may occur several times. */
static void normalize_leave_out(const struct volatile_part *parts, size_t count, const char *text,
				size_t len, struct bytes *out)
{
	const char *end = text + len;
	const char *next[ARRAY_SIZE(of_status)];
	for (size_t i = 0; i < count; i++)
		next[i] = normalize_find(text, end, parts[i].before);
	for (;;) {
		size_t first = count;
		for (size_t i = 0; i < count; i++) {
			if (next[i] != NULL && (first == count || next[i] < next[first]))
				first = i;
		}
		if (first == count)
			break;
		const char *from = next[first] + strlen(parts[first].before);
		const char *to = memchr(from, parts[first].end, (size_t)(end - from));
		bytes_append(out, text, (size_t)(from - text));
		text = to == NULL ? end : to;
		for (size_t i = 0; i < count; i++) {
			if (next[i] != NULL && next[i] < text)
				next[i] = normalize_find(text, end, parts[i].before);
		}
	}
	bytes_append(out, text, (size_t)(end - text));
}

/* Leaves out the latency, which always changes, in lines "link PEER LINK ENABLED CONNECTED LATENCY …" (model/corosync_wire.h). */
static void normalize_leave_out_latency(const char *text, size_t len, struct bytes *out)
{
	static const char word[] = "\nlink ";
	const char *end = text + len;
	for (const char *line; (line = normalize_find(text, end, word)) != NULL;) {
		const char *at = line + sizeof(word) - 1;
		for (int blanks = 0; at < end && *at != '\n' && blanks < 4; at++)
			blanks += *at == ' ';
		bytes_append(out, text, (size_t)(at - text));
		while (at < end && *at != ' ' && *at != '\n')
			at++;
		text = at;
	}
	bytes_append(out, text, (size_t)(end - text));
}

void normalize_text(enum recording_form form, const char *text, size_t len, struct bytes *out)
{
	struct bytes some = { 0 };
	switch (form) {
	case RECORDING_STATUS:
		normalize_leave_out(of_status, ARRAY_SIZE(of_status), text, len, out);
		break;
	case RECORDING_COROSYNC:
		normalize_leave_out(of_corosync, ARRAY_SIZE(of_corosync), text, len, &some);
		normalize_leave_out_latency(some.data, some.len, out);
		break;
	case RECORDING_CIB: normalize_leave_out(of_cib, ARRAY_SIZE(of_cib), text, len, out); break;
	case RECORDING_HAPROXY:
	case RECORDING_MOUNTS:
	case RECORDING_ANSWER:
	case RECORDING_NETWORK:
	case RECORDING_DIAGNOSIS:
	case RECORDING_FORM_COUNT: bytes_append(out, text, len); break;
	}
	bytes_done(&some);
}

bool recording_restore(enum recording_form form, const struct bytes *kept, int64_t at_ms,
		       struct bytes *out, struct error *err)
{
	const char *text = text_or(kept->data, "");
	switch (form) {
	case RECORDING_HAPROXY: haproxy_state_restore(text, kept->len, at_ms, out); return true;
	case RECORDING_CIB: return cib_restore(text, kept->len, out, err);
	default: bytes_append(out, text, kept->len); return true;
	}
}
