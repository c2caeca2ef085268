/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits an operation key such as "web_monitor_10000" into resource, action and interval. */

#include "model/operation_key.h"

#include <ctype.h>
#include <string.h>

#include "base/attr.h"
#include "base/num.h"

/* Returns where `word` begins if s[0..len) ends with it and has at least one byte before it; else 0. */
static size_t operation_key_suffix_at(const char *s, size_t len, const char *word)
{
	size_t n = strlen(word);
	return len > n && memcmp(s + len - n, word, n) == 0 ? len - n : 0;
}

bool operation_key_split(const char *s, size_t len, struct pcmk_key *out)
{
	/* Tasks that contain a "_". */
	static const char *const long_tasks[] = { "_migrate_to", "_migrate_from", "_lrm_delete" };
	static const char *const history[] = { "_last_failure", "_last" };

	size_t number = len;
	while (number > 0 && isdigit((unsigned char)s[number - 1]))
		number--;
	int64_t interval;
	if (number < 2 || s[number - 1] != '_' ||
	    !num_i64_bytes(s + number, len - number, 0, INT64_MAX, &interval))
		return false;

	size_t task_end = number - 1;
	size_t at;
	for (size_t i = 0; i < ARRAY_SIZE(history); i++) {
		at = operation_key_suffix_at(s, task_end, history[i]);
		if (at > 0) {
			*out = (struct pcmk_key){ .resource_len = at, .interval_ms = -1 };
			return true;
		}
	}
	for (size_t i = 0; i < ARRAY_SIZE(long_tasks); i++) {
		at = operation_key_suffix_at(s, task_end, long_tasks[i]);
		if (at > 0)
			goto found;
	}
	at = task_end - 1;
	while (at > 0 && s[at] != '_')
		at--;
	if (at == 0 || at + 1 == task_end)
		return false;
found:
	*out = (struct pcmk_key){
		.resource_len = at,
		.task = s + at + 1,
		.task_len = task_end - at - 1,
		.interval_ms = interval,
	};
	return true;
}
