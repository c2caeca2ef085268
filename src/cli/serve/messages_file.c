/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves sent and pending notifications, so that a restart neither repeats nor loses one. */

#include "cli/serve/messages_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/fields.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/num.h"

#define TITLE "holter-messages\t1"

/* A message has its numbers first. Files of older versions have no texts from MESSAGE_USERS on. */
#define NUMBERS 5
#define FIELDS  (NUMBERS + MESSAGE_USERS)

#define RETURNS_FLAPPING 2

void messages_waiting_add(struct waiting_list *list, struct message *message, unsigned failures)
{
	list->items = xreallocarray(list->items, list->count + 1, sizeof(*list->items));
	list->items[list->count++] = (struct waiting){ .message = *message, .failures = failures };
	*message = (struct message){ 0 };
}

void messages_file_waiting_remove(struct waiting_list *list, size_t index)
{
	message_done(&list->items[index].message);
	list->count--;
	memmove(&list->items[index], &list->items[index + 1],
		(list->count - index) * sizeof(*list->items));
}

void messages_file_waiting_done(struct waiting_list *list)
{
	for (size_t i = 0; i < list->count; i++)
		message_done(&list->items[i].message);
	free(list->items);
	*list = (struct waiting_list){ 0 };
}

/* Writing. */

static void messages_file_put_message(FILE *out, const struct message *message)
{
	fprintf(out, "\t%d\t%d\t%d\t%" PRId64 "\t%" PRId64, (int)message->kind,
		(int)message->severity, message->again, message->since_ms, message->at_ms);
	for (size_t i = 0; i < MESSAGE_TEXT_COUNT; i++) {
		putc('\t', out);
		fields_put(out, message->texts[i]);
	}
	putc('\n', out);
}

void messages_save(const struct notification_filter *filter, const struct waiting_list *waiting,
		   FILE *out)
{
	size_t lines = waiting->count;
	fputs(TITLE "\n", out);
	for (size_t i = 0; i < filter->count; i++) {
		const struct alert *alert = &filter->alerts[i];
		if (alert->state == ALERT_PENDING)
			continue;
		fprintf(out, "told\t%d\t%d\t%" PRId64 "\t%" PRId64, (int)alert->state,
			alert->is_flapping ? RETURNS_FLAPPING : 0, alert->present_ms,
			alert->gone_ms);
		messages_file_put_message(out, &alert->message);
		fprintf(out, "harm\t%d\ncourse\t%d\t%d\n", (int)alert->harm, alert->is_planned,
			alert->was_waiting);
		VEC_FOREACH (const uint32_t, topic, &alert->topics)
			fprintf(out, "topic\t%" PRIu32 "\n", *topic);
		VEC_FOREACH (const struct alert_service, service, &alert->services) {
			fprintf(out, "service\t%d\t", service->is_released);
			fields_put(out, service->name);
			putc('\n', out);
		}
		lines += 3 + alert->topics.count + alert->services.count;
	}
	for (size_t i = 0; i < waiting->count; i++) {
		fprintf(out, "waits\t%u", waiting->items[i].failures);
		messages_file_put_message(out, &waiting->items[i].message);
	}
	fprintf(out, "end\t%zu\n", lines);
}

/* Reading. */

/* Reads numbers from field `first` on. Returns false if one exceeds its limit in `most`. */
static bool messages_file_numbers(const struct fields *line, size_t first, const int64_t *most,
				  int64_t *out, size_t count)
{
	if (!fields_numbers(line, first, out, count))
		return false;
	for (size_t i = 0; i < count; i++) {
		if (out[i] > most[i])
			return false;
	}
	return true;
}

/* Reads the message from field `first` on, which the caller frees. */
static bool messages_file_read_message(const struct fields *line, size_t first, struct message *out)
{
	static const int64_t most[NUMBERS] = { MESSAGE_KIND_COUNT - 1, SEVERITY_COUNT - 1, 1,
					       INT64_MAX / 2, INT64_MAX / 2 };
	int64_t n[NUMBERS];
	if (line->count < first + FIELDS || !messages_file_numbers(line, first, most, n, NUMBERS) ||
	    n[0] < 0 || n[1] < 0)
		return false;
	*out = (struct message){
		.kind = (enum message_kind)n[0],
		.severity = (enum severity)n[1],
		.again = n[2] == 1,
		.since_ms = n[3],
		.at_ms = n[4],
	};
	for (size_t i = 0; i < MESSAGE_TEXT_COUNT; i++) {
		size_t field = first + NUMBERS + i;
		out->texts[i] = xstrdup(field < line->count ? line->items[field] : "");
	}
	return true;
}

static bool messages_file_read_reported(const struct fields *line,
					struct notification_filter *filter)
{
	static const int64_t most[] = { ALERT_STATE_COUNT - 1, RETURNS_FLAPPING, INT64_MAX / 2,
					INT64_MAX / 2 };
	int64_t n[ARRAY_SIZE(most)];
	struct message message;
	if (!messages_file_numbers(line, 1, most, n, ARRAY_SIZE(n)) || n[0] <= ALERT_PENDING ||
	    n[1] < 0 || !messages_file_read_message(line, 1 + ARRAY_SIZE(n), &message))
		return false;
	struct alert *alert = notification_filter_add(filter, &message);
	alert->state = (enum alert_state)n[0];
	alert->is_flapping = alert->has_returned = n[1] == RETURNS_FLAPPING;
	alert->present_ms = n[2];
	alert->gone_ms = n[3];
	alert->harm = URGENCY_FAULT;
	alert->lacks_details = true;
	alert->is_restored = true;
	alert->extent = ALERT_GAPS;
	return true;
}

static bool messages_file_read_harm(const struct fields *line, struct alert *alert)
{
	int64_t harm;
	if (line->count < 2 || !num_i64(line->items[1], 0, URGENCY_OUTAGE, &harm))
		return false;
	alert->harm = (enum urgency_harm)harm;
	alert->lacks_details = false;
	return true;
}

static bool messages_file_read_course(const struct fields *line, struct alert *alert)
{
	int64_t flags[2];
	if (line->count < 3 || !fields_numbers(line, 1, flags, ARRAY_SIZE(flags)))
		return false;
	alert->is_planned = flags[0] == 1;
	alert->was_waiting = flags[1] == 1;
	return true;
}

static bool messages_file_read_topic(const struct fields *line, struct alert *alert)
{
	int64_t hash;
	if (line->count < 2 || !num_i64(line->items[1], 0, UINT32_MAX, &hash))
		return false;
	alert_add_topic_hash(alert, (uint32_t)hash);
	return true;
}

static bool messages_file_read_service(const struct fields *line, struct alert *alert)
{
	int64_t is_released;
	if (line->count < 3 || !num_i64(line->items[1], 0, 1, &is_released))
		return false;
	VEC_ADD(&alert->services, struct alert_service, .name = xstrdup(line->items[2]),
		.served_ms = -1, .is_released = is_released);
	/* An outage is gone only on evidence, which a restart does not put in doubt. */
	alert->is_restored = alert->gone_ms < 0;
	return true;
}

/* Returns false if the line is damaged. The last line sets `ended`. */
static bool messages_file_read_line(const struct fields *line, size_t number,
				    struct notification_filter *filter,
				    struct waiting_list *waiting, bool *ended)
{
	const char *what = line->items[0];
	int64_t lines;
	if (strcmp(what, "told") == 0)
		return messages_file_read_reported(line, filter);
	if (strcmp(what, "harm") == 0 && filter->count > 0)
		return messages_file_read_harm(line, &filter->alerts[filter->count - 1]);
	if (strcmp(what, "course") == 0 && filter->count > 0)
		return messages_file_read_course(line, &filter->alerts[filter->count - 1]);
	if (strcmp(what, "topic") == 0 && filter->count > 0)
		return messages_file_read_topic(line, &filter->alerts[filter->count - 1]);
	if (strcmp(what, "service") == 0 && filter->count > 0)
		return messages_file_read_service(line, &filter->alerts[filter->count - 1]);
	if (strcmp(what, "waits") == 0) {
		static const int64_t most[] = { 1000 };
		int64_t failures;
		struct message message;
		if (!messages_file_numbers(line, 1, most, &failures, 1) || failures < 0 ||
		    !messages_file_read_message(line, 2, &message))
			return false;
		messages_waiting_add(waiting, &message, (unsigned)failures);
		return true;
	}
	if (strcmp(what, "end") != 0)
		return true;
	*ended = line->count > 1 && num_i64(line->items[1], 0, INT64_MAX, &lines) &&
		 (size_t)lines == number - 2;
	return *ended;
}

bool messages_load(const char *data, size_t len, struct notification_filter *filter,
		   struct waiting_list *waiting, struct error *err)
{
	size_t title = strlen(TITLE);
	size_t damaged = 0;
	size_t number = 1;
	bool ended = false;
	struct fields line = { 0 };
	if (len == 0)
		return true;
	if (len <= title || memcmp(data, TITLE, title) != 0 || data[title] != '\n')
		return error_set(err, "line 1: not a holter notification state file, version 1");
	struct slice rest = slice_skip((struct slice){ data, len }, title + 1);
	for (struct slice text; !ended && lines_next(&rest, &text);) {
		number++;
		bool good = fields_read(&line, text.s, text.len) && lines_is_complete(text, rest) &&
			    messages_file_read_line(&line, number, filter, waiting, &ended);
		if (!good && damaged == 0)
			damaged = number;
	}
	fields_done(&line);
	if (damaged > 0)
		return error_set(err, "line %zu is corrupt", damaged);
	return ended || error_set(err, "the file is truncated");
}
