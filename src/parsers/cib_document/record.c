/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses <lrm_resource> and <lrm_rsc_op> elements into compact records. */

#include "parsers/cib_document/record.h"

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "model/cluster_log.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/words.h"

/* A copy of a value, or the shared one if there is no arena; or NULL. */
static const char *record_copy(const struct record_source *source, int word)
{
	if (source->arena == NULL)
		return record_shared(source, word);
	struct slice value = xml_attribute(source->attributes, word);
	return arena_strndup(source->arena, value.s, value.len);
}

const char *record_plain(const struct record_source *source, int word)
{
	struct slice value = xml_attribute(source->attributes, word);
	return log_plain(value.s, value.len, source->intern);
}

/* The start of a slice, which is enough for a number, as a string. */
static const char *record_string(struct slice value, char *out, size_t size)
{
	size_t len = value.len < size - 1 ? value.len : size - 1;
	memcpy(out, value.s, len);
	out[len] = '\0';
	return out;
}

int64_t record_number(const struct record_source *source, int word, int64_t other)
{
	char text[32];
	struct slice value = xml_attribute(source->attributes, word);
	if (value.s == NULL)
		return other;
	int32_t plain = num_digits(value.s, value.len);
	return plain >= 0 ? plain : value_int(record_string(value, text, sizeof(text)), other);
}

/* The same for a value of 32 bits. */
static int32_t record_small(const struct record_source *source, int word, int32_t other)
{
	int64_t value = record_number(source, word, other);
	return value > INT32_MAX ? INT32_MAX : value < -INT32_MAX ? other : (int32_t)value;
}

/* Reads "12:3:0:7f0c…": the action, the transition, the expected result, and the scheduler that counts. */
static bool record_read_transition(const struct record_source *source, const char *s,
				   struct status_transition *out)
{
	int64_t numbers[3];
	for (size_t i = 0; i < 3; i++) {
		numbers[i] = value_int(s, INT64_MIN);
		s = strchr(s, ':');
		if (numbers[i] == INT64_MIN || s == NULL)
			return false;
		s++;
	}
	s += strspn(s, " ");
	size_t len = strcspn(s, " \t\n");
	if (len == 0)
		return false;
	*out = (struct status_transition){
		.uuid = intern_bytes(source->intern, s, len < 36 ? len : 36),
		.number = (int32_t)numbers[1],
		.expected = (int32_t)numbers[2],
	};
	return true;
}

/* transition-key has the expected result; transition-magic has the same after the real one ("0:7;12:3:…"). */
static void record_read_keys(const struct record_source *source, struct status_operation *out)
{
	char text[128];
	struct slice key = xml_attribute(source->attributes, SW_TRANSITION_KEY);
	struct slice magic = xml_attribute(source->attributes, SW_TRANSITION_MAGIC);
	out->transition = (struct status_transition){ .expected = -1 };
	if (key.s != NULL)
		out->is_old = !record_read_transition(
			source, record_string(key, text, sizeof(text)), &out->transition);
	if (magic.s != NULL && key.s != NULL && magic.len >= key.len &&
	    memcmp(magic.s + magic.len - key.len, key.s, key.len) == 0)
		return;
	struct status_transition from_magic = { 0 };
	const char *behind =
		magic.s == NULL ? NULL : strchr(record_string(magic, text, sizeof(text)), ';');
	if (behind != NULL)
		record_read_transition(source, behind + 1, &from_magic);
	out->transition.uuid = from_magic.uuid;
	out->transition.number = from_magic.number;
}

int64_t record_presence(const struct record_source *source, int word)
{
	const char *text = record_shared(source, word);
	if (text == NULL)
		return -1;
	return value_true(text) || value_same(text, "online") ? STATUS_SINCE_UNKNOWN
							      : value_int(text, 0);
}

bool record_result(const struct record_source *source, struct status_operation *o)
{
	*o = (struct status_operation){ .task = record_shared(source, SW_OPERATION) };
	if (o->task == NULL)
		return false;
	o->is_monitor = strcmp(o->task, "monitor") == 0;
	o->interval_ms = record_small(source, SW_INTERVAL, 0);
	o->call = record_small(source, SW_CALL_ID, -1);
	o->rc = record_small(source, SW_RC_CODE, STATUS_ABSENT);
	o->status = record_small(source, SW_OP_STATUS, STATUS_ABSENT);
	o->changed_s = record_number(source, SW_LAST_RC_CHANGE, STATUS_ABSENT);
	return true;
}

void record_details(const struct record_source *source, struct status_operation *o)
{
	o->node = record_shared(source, SW_ON_NODE);
	record_read_keys(source, o);
	if (source->arena == NULL)
		o->id = record_shared(source, SW_ID);
	/* A probe that found nothing, as expected. Most operations of a large CIB are. */
	if (record_is_probe(o) && o->rc == 7 && o->transition.expected == 7 && o->status == 0)
		return;
	o->id = record_copy(source, SW_ID);
	o->key = record_copy(source, SW_OPERATION_KEY);
	o->reason = record_plain(source, SW_EXIT_REASON);
	o->source = record_shared(source, SW_MIGRATE_SOURCE);
	o->target = record_shared(source, SW_MIGRATE_TARGET);
	o->exec_ms = record_small(source, SW_EXEC_TIME, -1);
	o->queue_ms = record_small(source, SW_QUEUE_TIME, -1);
}

void record_entry(const struct record_source *source, struct status_entry *entry)
{
	*entry = (struct status_entry){
		.id = record_shared(source, SW_ID),
		.class = record_shared(source, SW_CLASS),
		.provider = record_shared(source, SW_PROVIDER),
		.type = record_shared(source, SW_TYPE),
		.container = record_shared(source, SW_CONTAINER),
		.locked_s = record_number(source, SW_SHUTDOWN_LOCK, 0),
	};
}
