/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/stored/report_key.h"

#include <inttypes.h>
#include <locale.h>
#include <string.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/zone.h"
#include "config/option.h"
#include "config/settings.h"
#include "engine/stored/state.h"
#include "history/archives/past.h"
#include "model/application.h"

/* These do not affect how a recording is read. */
static const enum option_id output_options[] = { OPT_SINCE,  OPT_UNTIL,  OPT_MONTH,
						 OPT_TARGET, OPT_FORMAT, OPT_TABLE };

static void report_key_add_text(struct bytes *key, const char *text)
{
	if (text != NULL)
		bytes_printf(key, "%zu:%s", strlen(text), text);
	bytes_append_string(key, "\n");
}

static void report_key_add_list(struct bytes *key, const char *const *items, size_t count)
{
	bytes_printf(key, "%zu\n", count);
	for (size_t i = 0; i < count; i++)
		report_key_add_text(key, items[i]);
}

/* The options may hold passwords, so the key has only their hash. */
static void report_key_add_settings(struct bytes *key, const struct settings *settings)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct bytes all = { 0 };
	report_key_add_text(&all, cluster->name);
	report_key_add_list(&all, settings->words, settings->word_count);
	const char *values[OPTION_COUNT];
	memcpy(values, settings->values, sizeof(values));
	for (size_t i = 0; i < ARRAY_SIZE(output_options); i++)
		values[output_options[i]] = NULL;
	report_key_add_list(&all, values, OPTION_COUNT);
	for (size_t i = 0; cluster->config != NULL && i < CLUSTER_OPTION_COUNT; i++)
		report_key_add_list(&all, cluster->config->values[i].items,
				    cluster->config->values[i].count);
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application_rule *rule = &cluster->applications[i];
		const char *const texts[] = { rule->name, rule->agent, rule->role, rule->sync };
		report_key_add_list(&all, texts, ARRAY_SIZE(texts));
		report_key_add_list(&all, rule->good, rule->good_count);
		report_key_add_list(&all, rule->bad, rule->bad_count);
	}
	uint64_t hash = 0;
	for (size_t i = 0; i < all.len; i++)
		hash = hash_mix(hash, (unsigned char)all.data[i]);
	bytes_printf(key, "settings %" PRIx64 "\n", hash);
	bytes_done(&all);
}

static void report_key_add_zone(struct bytes *key, const struct zone *zone)
{
	report_key_add_text(key, zone->name);
	for (size_t i = 0; i < zone->count; i++)
		bytes_printf(key, "%" PRId64 " %" PRId32 " %s\n", zone->spans[i].since_s,
			     zone->spans[i].offset_s, zone->spans[i].name);
}

void report_key_write(const struct settings *settings, const struct past *past, int64_t from_ms,
		      int64_t to_ms, struct bytes *key)
{
	bytes_printf(key, "report %" PRId64 " %" PRId64 " %" PRIx64 " %" PRIx64 "\n", from_ms,
		     to_ms, past->stamp,
		     settings->word_count == 0 ? state_stamp("audit.log", NULL) : 0);
	/* These depend on the clock, too: whether the recorder has stopped. */
	for (size_t i = 0; i < past->silence_count; i++) {
		if (past->silences[i].to_ms == INT64_MAX &&
		    past->silences[i].from_ms <= past->until_ms)
			bytes_printf(key, "silent %" PRId64 "\n", past->silences[i].from_ms);
	}
	report_key_add_list(key, past->notes, past->note_count);
	for (size_t i = 0; i < ARRAY_SIZE(output_options); i++)
		report_key_add_text(key, settings->values[output_options[i]]);
	report_key_write_context(settings, key);
}

void report_key_write_context(const struct settings *settings, struct bytes *key)
{
	report_key_add_settings(key, settings);
	report_key_add_text(key, setlocale(LC_CTYPE, NULL));
	report_key_add_zone(key, zone_of_user(settings->arena));
	if (clock_shown_zone() != NULL)
		report_key_add_zone(key, clock_shown_zone());
}
