/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes metric families, labels and values in the Prometheus and OpenMetrics text formats. */

#include "report/metrics/metric_family.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/secret.h"
#include "base/text.h"

#define NO_SAMPLE SIZE_MAX

/* Lines are written in pieces of about this size. */
#define PIECE_BYTES 65536

struct subject {
	const char *labels; /* in their written form, without the closing brace */
	size_t len;
	size_t newest; /* its last sample in this family, or NO_SAMPLE */
};

struct sample {
	size_t subject;
	const struct metric_label *last; /* or NULL */
	size_t previous; /* of the same subject, or NO_SAMPLE */
	double value;
};

static void metric_family_append_label(struct bytes *text, const char *name, const char *value)
{
	char piece[5];
	struct bytes masked = { 0 };
	value = secret_mask_output(text_or(value, ""), &masked);
	bytes_append_string(text, text->len == 0 ? "{" : ",");
	bytes_append_string(text, name);
	bytes_append_string(text, "=\"");
	for (size_t taken; (taken = text_clean_next(value, piece)) > 0; value += taken) {
		if (piece[0] == '"' || piece[0] == '\\')
			bytes_append_string(text, "\\");
		bytes_append_string(text, piece);
	}
	bytes_append_string(text, "\"");
	bytes_done(&masked);
}

size_t metrics_subject(struct metrics *m, const struct metric_label *labels)
{
	struct bytes *text = &m->text;
	bytes_reset(text);
	if (m->cluster != NULL)
		metric_family_append_label(text, "cluster", m->cluster);
	for (; labels != NULL && labels->name != NULL; labels++)
		metric_family_append_label(text, labels->name, labels->value);
	const char *key = arena_strndup(m->arena, text->len > 0 ? text->data : "", text->len);
	const size_t at = map_add_or_get(&m->keys, key, m->subjects.count);
	if (at == m->subjects.count)
		VEC_ADD(&m->subjects, struct subject, key, text->len, NO_SAMPLE);
	return at;
}

void metrics_put_subject(struct metrics *m, size_t subject, double value,
			 const struct metric_label *last)
{
	struct subject *subjects = m->subjects.items;
	struct sample *samples = m->samples.items;
	const size_t newest = subjects[subject].newest;
	for (size_t at = newest; at != NO_SAMPLE; at = samples[at].previous) {
		if (samples[at].last == last) {
			samples[at].value = fmax(samples[at].value, value);
			return;
		}
	}
	subjects[subject].newest = m->samples.count;
	VEC_ADD(&m->samples, struct sample, subject, last, newest, value);
}

void metrics_put(struct metrics *m, double value, const struct metric_label *labels)
{
	metrics_put_subject(m, metrics_subject(m, labels), value, NULL);
}

const char *metrics_number(const struct metrics *m, int64_t number)
{
	return number < 0 ? "" : arena_printf(m->arena, "%" PRId64, number);
}

void metrics_put_known(struct metrics *m, int64_t value, const struct metric_label *labels)
{
	if (value >= 0)
		metrics_put(m, (double)value, labels);
}

/* printf() would take as long as the rest of the line. */
static void metric_family_append_whole(struct bytes *text, uint64_t number)
{
	char digits[20];
	size_t at = sizeof(digits);
	do {
		digits[--at] = (char)('0' + number % 10);
		number /= 10;
	} while (number > 0);
	bytes_append(text, digits + at, sizeof(digits) - at);
}

/* Most fractions are milliseconds as seconds. Returns false for the others. */
static bool metric_family_append_thousandths(struct bytes *text, double value)
{
	if (!(value > 0 && value < 1e9))
		return false;
	const uint64_t thousandths = (uint64_t)(value * 1000 + 0.5);
	if (thousandths == 0 || fabs((double)thousandths / 1000 - value) > value * 3e-16)
		return false;
	metric_family_append_whole(text, thousandths / 1000);
	char digits[4] = ".";
	size_t len = 1;
	for (unsigned rest = thousandths % 1000; rest > 0; rest = rest % 100 * 10)
		digits[len++] = (char)('0' + rest / 100);
	bytes_append(text, digits, len == 1 ? 0 : len);
	return true;
}

/* A double holds each whole number up to 2^53. */
static void metric_family_append_value(struct bytes *text, double value)
{
	const bool is_whole = fabs(value) < 9007199254740992.0 && value == floor(value);
	if (isinf(value))
		bytes_append_string(text, value > 0 ? "+Inf" : "-Inf");
	else if (is_whole && value >= 0)
		metric_family_append_whole(text, (uint64_t)value);
	else if (is_whole)
		bytes_printf(text, "%" PRId64, (int64_t)value);
	else if (!metric_family_append_thousandths(text, value))
		bytes_printf(text, "%.15g", value);
}

/* Appends what follows the name in a sample's line. */
static void metric_family_append_sample(struct bytes *text, const struct subject *subject,
					const struct sample *sample)
{
	bytes_append(text, subject->labels, subject->len);
	if (sample->last != NULL) {
		bytes_append_string(text, subject->len > 0 ? "," : "{");
		bytes_append_string(text, sample->last->name);
		bytes_append_string(text, "=\"");
		bytes_append_string(text, sample->last->value);
		bytes_append_string(text, "\"");
	}
	bytes_append_string(text, subject->len > 0 || sample->last != NULL ? "} " : " ");
	metric_family_append_value(text, sample->value);
	bytes_append_string(text, "\n");
}

/* OpenMetrics announces a counter without its suffix. */
static void metric_family_announce(const struct metrics *m, const char *name, const char *help)
{
	static const char end[] = "_total";
	size_t len = strlen(name);
	const bool counter = len >= sizeof(end) && strcmp(name + len + 1 - sizeof(end), end) == 0;
	if (counter && m->open)
		len -= sizeof(end) - 1;
	fprintf(m->out, "# HELP %.*s %s\n# TYPE %.*s %s\n", (int)len, name, help, (int)len, name,
		counter ? "counter" : "gauge");
}

void metrics_flush(struct metrics *m, const char *name, const char *help)
{
	struct subject *subjects = m->subjects.items;
	const size_t name_len = strlen(name);
	if (m->samples.count == 0)
		return;
	metric_family_announce(m, name, help);
	bytes_reset(&m->text);
	VEC_FOREACH (const struct sample, sample, &m->samples) {
		if (m->text.len >= PIECE_BYTES) {
			fwrite(m->text.data, 1, m->text.len, m->out);
			bytes_reset(&m->text);
		}
		bytes_append(&m->text, name, name_len);
		metric_family_append_sample(&m->text, &subjects[sample->subject], sample);
		subjects[sample->subject].newest = NO_SAMPLE;
	}
	fwrite(m->text.data, 1, m->text.len, m->out);
	m->samples.count = 0;
}

void metrics_collect(struct metrics *m, metrics_putter *put, const void *of)
{
	static const struct cluster unread;
	m->of = of;
	m->arena = arena_new();
	for (size_t i = 0; i < m->world->count; i++) {
		struct world_cluster wc = m->world->clusters[i];
		if (wc.cluster == NULL)
			wc.cluster = &unread;
		m->cluster = m->world->count > 1 ? wc.name : NULL;
		put(m, &wc);
	}
}

void metrics_release(struct metrics *m)
{
	vec_done(&m->samples);
	vec_done(&m->subjects);
	map_done(&m->keys);
	arena_free(m->arena);
}

void metrics_family(struct metrics *m, const char *name, const char *help, metrics_putter *put,
		    const void *of)
{
	metrics_collect(m, put, of);
	metrics_flush(m, name, help);
	metrics_release(m);
}

void metrics_families(struct metrics *m, const struct metric_family *families, size_t count)
{
	for (size_t i = 0; i < count; i++)
		metrics_family(m, families[i].name, families[i].help, families[i].put, NULL);
}

const struct pacemaker *metrics_status(const struct world_cluster *wc)
{
	static const struct pacemaker none = {
		.summary.stonith_enabled = TRI_UNKNOWN,
		.summary.maintenance_mode = TRI_UNKNOWN,
		.summary.last_change.ms = CLOCK_UNKNOWN,
	};
	return wc->cluster->pacemaker == NULL ? &none : wc->cluster->pacemaker;
}

const char *metrics_lower(const char *word, char *out, size_t size)
{
	snprintf(out, size, "%s", text_or(word, ""));
	for (char *c = out; *c != '\0'; c++)
		*c = (char)tolower((unsigned char)*c);
	return out;
}
