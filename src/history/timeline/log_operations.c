/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads Pacemaker's lines about operations on resources. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "history/timeline/log_reader.h"
#include "model/cluster_log.h"
#include "model/operation_key.h"

static bool log_read_task(struct slice name, enum operation_task *task, int64_t *interval_ms)
{
	struct slice interval[2];
	*interval_ms = -1;
	/* "10s-interval monitor" */
	if (log_match(name, "{}-interval {}", interval)) {
		char text[32];
		snprintf(text, sizeof(text), "%.*s", (int)interval[0].len, interval[0].s);
		if (!num_duration_ms(text, interval_ms))
			*interval_ms = -1;
		name = interval[1];
	}
	return reported_task(name.s, name.len, task);
}

/* The number after a word in the details, "call=42"; -1: there is none. */
static int64_t log_read_detail(const struct log_reader *r, const char *word)
{
	int64_t number;
	const struct slice rest = slice_after(r->line->details, word);
	return rest.s != NULL && num_i64_bytes(rest.s, slice_digits(rest), 0, INT32_MAX, &number)
		       ? number
		       : -1;
}

/* "ok", "0 (ok)", "not running", "7 (not running)", "Timed out after 20s (reason)", "error (reason)"; -1: it has no result. */
static int log_read_parse_result(struct slice words)
{
	static const struct {
		const char *word;
		int result;
	} rows[] = {
		{ "ok", RESULT_OK },
		{ "OK", RESULT_OK },
		{ "not running", RESULT_NOT_RUNNING },
		{ "Not running", RESULT_NOT_RUNNING },
		{ "promoted", RESULT_PROMOTED },
		{ "master", RESULT_PROMOTED },
		{ "Cancelled", -1 },
		{ "cancelled", -1 },
		{ "Pending", -1 },
	};
	int64_t number;
	size_t digits = slice_digits(words);
	if (digits > 0 && num_i64_bytes(words.s, digits, 0, 255, &number))
		return (int)number;
	if (slice_begins(words, "promoted (") || slice_begins(words, "master ("))
		return 9;
	/* Any result may have a reason; that of a systemd unit is its state: "not running (inactive)". */
	words = slice_before(words, " (");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (slice_is(words, rows[i].word))
			return rows[i].result;
	}
	return RESULT_ERROR;
}

/* Gives a failed operation the words of its result, and those of the lines before it. */
static void log_operations_add_reason(struct log_reader *r, struct reported_operation *operation,
				      struct slice result)
{
	struct reported *reported = r->reported;
	const struct failure_question question = {
		.operation = reported_task_name(operation->task),
		.resource = operation->resource,
		.agent = reported_entity(reported, operation->resource)->agent,
		.node = operation->node,
		.host = r->line->host,
		.result = failure_lines_plain(result),
		.at_ms = r->at_ms,
	};
	const struct failure_answer answer = failure_lines_find(&r->failure_lines, &question);
	if (answer.reason == NULL)
		operation->reason = log_read_name(r, question.result);
	else
		operation->reason =
			log_read_join(reported, question.result, slice_of(answer.reason->text));
	operation->has_timed_out = reported_is_timeout(operation->reason);
	if (answer.first != NULL)
		operation->first_error =
			log_plain(answer.first->text, strlen(answer.first->text), reported->intern);
}

/* `words`: the result as it is logged. */
static struct reported_operation *
log_read_add_operation(struct log_reader *r, enum operation_task task, int64_t interval_ms,
		       struct slice resource, const char *node, int result, struct slice words)
{
	struct slice key[3];
	struct pcmk_key split;
	struct reported_operation *operation =
		vec_add(&r->reported->operations, sizeof(*operation));
	*operation = (struct reported_operation){
		.ended_ms = r->at_ms,
		.within_ms = r->within_ms,
		.took_ms = -1,
		.task = task,
		.result = result,
		.expected = task == OPERATION_PROBE ? RESULT_NOT_RUNNING : RESULT_OK,
		.interval_ms = interval_ms,
		.call = log_read_detail(r, "call="),
		.node = node,
		.by = r->host,
		.resource = log_read_name(r, resource),
		.logged = true,
		.source = r->origin->source,
		.raw = log_read_quote(r),
	};
	if (result > 0 && words.len > 0)
		log_operations_add_reason(r, operation, words);
	if (log_match(r->line->details, "{}key={} {}", key) &&
	    operation_key_split(key[1].s, key[1].len, &split) && split.interval_ms > 0)
		operation->interval_ms = split.interval_ms;
	return operation;
}

/* Adds an operation with its result, unless it was cancelled or is a successful monitor. */
static void log_read_add_outcome(struct log_reader *r, enum operation_task task,
				 int64_t interval_ms, struct slice resource, const char *node,
				 struct slice words)
{
	int result = log_read_parse_result(words);
	bool well = result == RESULT_OK || result == RESULT_PROMOTED;
	if (result != -1 && !(task == OPERATION_MONITOR && well))
		log_read_add_operation(r, task, interval_ms, resource, node, result, words);
}

/* "Result of OPERATION operation for RSC on NODE: RESULT" */
static void log_read_result(struct log_reader *r, const struct slice *p)
{
	enum operation_task task;
	int64_t interval;
	if (log_read_task(p[0], &task, &interval))
		log_read_add_outcome(r, task, interval, p[1], log_read_name(r, p[2]), p[3]);
}

/* Splits the key of an operation. False if it is none, or the time line does not need its task. */
static bool log_read_key(struct slice name, struct pcmk_key *key, enum operation_task *task)
{
	int64_t interval;
	return operation_key_split(name.s, name.len, key) && key->task != NULL &&
	       log_read_task((struct slice){ key->task, key->task_len }, task, &interval);
}

/* Adds the result of an operation by its key. The words are those of versions up to 1.1.14. */
static void log_read_add_result(struct log_reader *r, struct slice name, const char *node,
				struct slice words)
{
	struct pcmk_key key;
	enum operation_task task;
	if (!log_read_key(name, &key, &task))
		return;
	if (task == OPERATION_MONITOR && key.interval_ms == 0)
		task = OPERATION_PROBE;
	name.len = key.resource_len;
	log_read_add_outcome(r, task, key.interval_ms, name, node, words);
}

/* "Operation RSC_start_0: ok (node=NODE, call=…": 1.1.12 to 1.1.14 */
static void log_read_old_result(struct log_reader *r, const struct slice *p)
{
	log_read_add_result(r, p[0], log_read_name(r, p[2]), p[1]);
}

/* "Operation RSC_start_0 (node=NODE, call=…, confirmed=true) Error": the same versions. "Transition 13 action 4 (RSC_stop_0 on NODE):
 * expected 'ok' but got 'error'": the DC logs the failures of all nodes, even if a node's own log is missing. */
static void log_read_error(struct log_reader *r, const struct slice *p)
{
	struct slice words = p[2];
	words.len -= slice_ends(words, "'");
	log_read_add_result(r, p[0], log_read_name(r, p[1]), words);
}

/* "Transition 10 action 25 (RSC_start_0 on NODE) confirmed: ok | rc=0 call-id=89": the DC logs successes, too. */
static void log_read_confirmation(struct log_reader *r, const struct slice *p)
{
	size_t before = r->reported->operations.count;
	log_read_add_result(r, p[0], log_read_name(r, p[1]), p[2]);
	if (r->reported->operations.count > before)
		((struct reported_operation *)r->reported->operations.items)[before].call =
			log_read_detail(r, "call-id=");
}

/* "LRM operation RSC_start_0 (call=61, rc=5, cib-update=90, confirmed=true) not installed": 1.1.10 and 1.1.11 */
static void log_read_oldest_result(struct log_reader *r, const struct slice *p)
{
	log_read_add_result(r, p[0], r->host, p[1]);
}

/* "Action 4 (RSC_stop_0) on NODE failed (target: 0 vs. rc: 1): Error": the same in 1.1 */
static void log_read_old_error(struct log_reader *r, const struct slice *p)
{
	const char *text = arena_printf(r->reported->arena, "%.*s (%.*s)", (int)p[4].len, p[4].s,
					(int)p[5].len, p[5].s);
	log_read_add_result(r, p[1], log_read_name(r, p[2]), slice_of(text));
}

/* "Initiating start operation KEY on NODE", also "KEY locally on NODE"; up to 1.1.14 "Initiating action 12: start KEY on NODE (local)";
 * "Asking X to execute KEY on NODE". These requests are most of what the log of the DC has about other nodes. */
static void log_read_request(struct log_reader *r, const struct slice *p)
{
	struct pcmk_key split;
	enum operation_task task;
	const struct slice none = { "", 0 };
	const struct slice key = slice_before(p[0], " ");
	/* "RSC_pre_notify_stop_0" is no stop. */
	if (slice_has(key, "_notify_") || !log_read_key(key, &split, &task) ||
	    task == OPERATION_MONITOR)
		return;
	log_read_add_operation(r, task, 0, (struct slice){ key.s, split.resource_len },
			       log_read_name(r, slice_before(p[1], " ")), RESULT_UNKNOWN, none)
		->initiated = true;
}

/* "Requesting local execution of start operation for RSC on NODE | transition_key=KEY op_key=…", from 3.0.1 on "| transition KEY": only
 * here a log names the decision. In the journal the line has no details, and only shows when the operation began. */
static void log_read_local_request(struct log_reader *r, const struct slice *p)
{
	static const char *const words[] = { "transition_key=", "transition " };
	const struct slice none = { "", 0 };
	enum operation_task task;
	int64_t interval;
	if (!log_read_task(p[0], &task, &interval) || task == OPERATION_MONITOR ||
	    task == OPERATION_PROBE)
		return;
	struct reported_operation *operation = log_read_add_operation(
		r, task, 0, p[1], log_read_name(r, p[2]), RESULT_UNKNOWN, none);
	for (size_t i = 0; i < ARRAY_SIZE(words) && operation->decision == NULL; i++) {
		const struct slice key = slice_before(slice_after(r->line->details, words[i]), " ");
		operation->decision =
			reported_decision(r->reported, key.s, key.len, &operation->expected);
	}
}

const struct log_row log_rows_of_operations[] = {
	{ BY_CONTROLLER, "Result of {} operation for {} on {}: {}", log_read_result, ANY },
	{ BY_CONTROLLER, "Operation {}: {} (node={}, {}", log_read_old_result, ANY },
	{ BY_CONTROLLER, "Operation {} (node={}, {-}) {}", log_read_error, ANY },
	{ BY_CONTROLLER, "LRM operation {} ({-}) {}", log_read_oldest_result, ANY },
	{ BY_CONTROLLER, "Transition {-} action {-} ({} on {}) confirmed: {}",
	  log_read_confirmation, ANY },
	{ BY_CONTROLLER, "Transition {-} action {-} ({} on {}): expected '{-}' but got '{}",
	  log_read_error, ANY },
	{ BY_CONTROLLER, "Action {} ({}) on {} failed (target: {} vs. rc: {}): {}",
	  log_read_old_error, ANY },
	{ BY_CONTROLLER, "Requesting local execution of {} operation for {} on {}",
	  log_read_local_request, ANY },
	{ BY_CONTROLLER, "Initiating {-} operation {} on {}", log_read_request, ANY },
	{ BY_CONTROLLER, "Initiating action {-}: {-} {} on {}", log_read_request, ANY },
	{ BY_CONTROLLER, "Asking {-} to execute {} on {}", log_read_request, ANY },
	{ .pattern = NULL },
};
