/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/metrics/metric_family.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/secret.h"
#include "base/text.h"

struct sample {
	const char *labels; /* in their written form */
	double value;
};

static void metric_family_append_label(struct bytes *text, const char *name, const char *value)
{
	char piece[5];
	struct bytes masked = { 0 };
	value = secret_mask_output(text_or(value, ""), &masked);
	bytes_printf(text, "%s%s=\"", text->len == 0 ? "{" : ",", name);
	for (size_t taken; (taken = text_clean_next(value, piece)) > 0; value += taken) {
		if (piece[0] == '"' || piece[0] == '\\')
			bytes_append_string(text, "\\");
		bytes_append_string(text, piece);
	}
	bytes_append_string(text, "\"");
	bytes_done(&masked);
}

void metrics_put(struct metrics *m, double value, const struct metric_label *labels)
{
	struct bytes *text = &m->text;
	bytes_reset(text);
	if (m->cluster != NULL)
		metric_family_append_label(text, "cluster", m->cluster);
	for (; labels != NULL && labels->name != NULL; labels++)
		metric_family_append_label(text, labels->name, labels->value);
	if (text->len > 0)
		bytes_append_string(text, "}");
	const char *key = arena_strndup(m->arena, text->len > 0 ? text->data : "", text->len);
	size_t at = map_add_or_get(&m->keys, key, m->samples.count);
	struct sample *samples = m->samples.items;
	if (at < m->samples.count)
		samples[at].value = fmax(samples[at].value, value);
	else
		VEC_ADD(&m->samples, struct sample, key, value);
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

/* A double holds each whole number up to 2^53. */
static void metric_family_write_value(FILE *out, double value)
{
	if (isinf(value))
		fputs(value > 0 ? "+Inf" : "-Inf", out);
	else if (fabs(value) < 9007199254740992.0 && value == floor(value))
		fprintf(out, "%" PRId64, (int64_t)value);
	else
		fprintf(out, "%.15g", value);
}

/* OpenMetrics announces a counter without its suffix. */
static void metric_family_write(const struct metrics *m, const char *name, const char *help)
{
	static const char end[] = "_total";
	size_t len = strlen(name);
	const bool counter = len >= sizeof(end) && strcmp(name + len + 1 - sizeof(end), end) == 0;
	if (counter && m->open)
		len -= sizeof(end) - 1;
	fprintf(m->out, "# HELP %.*s %s\n# TYPE %.*s %s\n", (int)len, name, help, (int)len, name,
		counter ? "counter" : "gauge");
	VEC_FOREACH (const struct sample, sample, &m->samples) {
		fprintf(m->out, "%s%s ", name, sample->labels);
		metric_family_write_value(m->out, sample->value);
		putc('\n', m->out);
	}
}

void metrics_family(struct metrics *m, const char *name, const char *help, metrics_putter *put,
		    const void *of)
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
	if (m->samples.count > 0)
		metric_family_write(m, name, help);
	vec_done(&m->samples);
	map_done(&m->keys);
	arena_free(m->arena);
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
