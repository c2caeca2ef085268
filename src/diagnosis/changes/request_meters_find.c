/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a proxy's request meter, for the updates of both meters and diversions. */

#include <stdlib.h>
#include <string.h>

#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/request_meters.h"

struct request_meter *request_meters_find(const struct history *history, enum hap_type type,
					  const char *name)
{
	char *key = keyed_join(hap_type_name(type), ':', name);
	struct request_meter *meter = keyed_find(&history->meters, key);
	free(key);
	return meter;
}

struct request_meter *request_meters_get(struct history *history, enum hap_type type,
					 const char *name)
{
	struct request_meter *meter = request_meters_find(history, type, name);
	if (meter != NULL)
		return meter;
	char *key = keyed_join(hap_type_name(type), ':', name);
	meter = keyed_add(&history->meters, key, sizeof(*meter));
	meter->name = key + strlen(key) - strlen(name);
	meter->series.type = type;
	meter->series.response_ms = -1;
	return meter;
}

const struct request_series *request_meters_find_strays(const struct history *history,
							const char *backend)
{
	const struct request_series *worst = NULL;
	for (size_t i = 0; i < history->meters.count; i++) {
		const struct request_meter *meter = history->meters.items[i];
		if (meter->turn == history->turn && same_text(meter->error_page, backend) &&
		    (worst == NULL ||
		     meter->series.failures.verdict.level > worst->failures.verdict.level))
			worst = &meter->series;
	}
	return worst;
}
