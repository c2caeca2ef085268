/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the log line with the real reason for a failed operation, such as the agent's error. */

#include "history/timeline/failure_lines.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"
#include "base/text.h"
#include "model/operation_key.h"
#include "model/profile.h"
#include "model/profile_names.h"

/* After a longer pause, a line belongs to another operation. */
#define PAUSE_MS INT64_C(5000)
/* A fence agent exits soon after its error, and so does a service that cannot start. */
#define FENCE_AGENT_MS INT64_C(10000)
#define SERVICE_MS     INT64_C(30000)

struct slice failure_lines_plain(struct slice result)
{
	size_t digits = slice_digits(result);
	if (digits == 0 || result.len < digits + 4 || result.s[digits + 1] != '(' ||
	    result.s[result.len - 1] != ')')
		return result;
	return (struct slice){ result.s + digits + 2, result.len - digits - 3 };
}

struct slice failure_lines_exit_reason(struct slice result)
{
	result = failure_lines_plain(result);
	const size_t colon = slice_before(result, ": ").len;
	if (colon < slice_before(result, " (").len)
		return slice_skip(result, colon + 2);
	struct slice reason = slice_after(result, " (");
	reason.len -= slice_ends(reason, ")");
	return reason;
}

/* Whether a text reads like an error: programs also print their progress. */
static bool failure_lines_is_error(struct slice text)
{
	static const char *const words[] = { "rror",     "RROR",   "ailed",    "nable to",
					     "imed out", "efused", "nvalid",   "oes not",
					     "annot",    "enied",  "ot found", "o such ",
					     "ould not", "n't ",   "nknown ",  "wrong ",
					     " busy",    NULL };
	return slice_has_one_of(text, words);
}

/* The length of the level before the reason in an agent's line: "ERROR: no such file", but also "INFO: RabbitMQ is a minority partition,
 * failing monitor". 0: the line has no reason. */
static size_t failure_lines_level_len(struct slice text)
{
	static const char *const levels[] = { "ERROR: ", "WARNING: ", "INFO: " };
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		if (slice_begins(text, levels[i]))
			return i == 0 || slice_has(text, ", failing ") ? strlen(levels[i]) : 0;
	}
	return 0;
}

/* Finds the resource in the program's name, "apache(web)". */
static bool failure_lines_find_own(const struct log_line *line, struct slice *resource,
				   struct slice *text)
{
	const struct slice *program = &line->program;
	const char *open = memchr(program->s, '(', program->len);
	if (open == NULL || program->s[program->len - 1] != ')')
		return false;
	size_t level = failure_lines_level_len(line->text);
	if (level == 0 || line->text.len <= level)
		return false;
	*resource = slice_between(open + 1, program->s + program->len - 1);
	*text = slice_trim_left(slice_skip(line->text, level), " ");
	return true;
}

/* Cuts the end of quoted output: " ]", and before it a line end, which is written as two characters. */
static void failure_lines_trim(struct slice *text)
{
	static const char *const ends[] = { " ]", "\\n" };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		if (text->len > 2 && slice_ends(*text, ends[i]))
			text->len -= 2;
	}
}

/* The length of a key without the number and the channel after it: "web:1_start_0:812:stderr" */
static size_t failure_lines_key_len(const char *s, size_t len)
{
	for (;;) {
		const char *colon = memrchr(s, ':', len);
		if (colon == NULL || memchr(colon, '_', (size_t)(s + len - colon)) != NULL)
			return len;
		len = (size_t)(colon - s);
	}
}

/* Finds the resource before quoted output: "web_start_0:812:stderr", "web_start_0[812] error output", and in the controller
 * "node1-web_start_0:44" or "web_start_0@node1 output". */
static bool failure_lines_find_resource(const struct log_line *line, struct slice head,
					struct slice *resource)
{
	struct pcmk_key key;
	struct slice own = slice_before(slice_before(slice_before(head, " "), "["), "@");
	own.len = failure_lines_key_len(own.s, own.len);
	if (line->host.len > 0 && own.len > line->host.len && own.s[line->host.len] == '-' &&
	    memcmp(own.s, line->host.s, line->host.len) == 0)
		own = slice_skip(own, line->host.len + 1);
	if (!operation_key_split(own.s, own.len, &key))
		return false;
	*resource = (struct slice){ own.s, key.resource_len };
	return true;
}

/* Reads what Pacemaker quotes of a resource agent's output. */
static bool failure_lines_parse_output(const struct log_line *line, struct slice head,
				       struct failure_line *out)
{
	const struct slice reason = slice_after(out->text, "ocf-exit-reason:");
	if (!failure_lines_find_resource(line, head, &out->speaker))
		return false;
	out->kind = FAILURE_OUTPUT;
	if (reason.s != NULL) {
		out->kind = FAILURE_AGENT;
		out->text = slice_before(reason, "\\n");
	} else if (slice_ends(head, "] error output") && slice_begins(out->text, "[ALERT]")) {
		/* "[ALERT] (814) : config : parsing [/etc/haproxy/haproxy.cfg:69] : unknown keyword 'bimd'" */
		out->kind = FAILURE_ALERT;
		out->text = slice_after(out->text, ") : ");
	} else if (!slice_ends(head, "] error output") && !slice_ends(head, ":stderr") &&
		   !slice_has(head, "@")) {
		return false;
	}
	/* The last of several lines is the most useful. */
	while (slice_has(out->text, "\\n"))
		out->text = slice_after(out->text, "\\n");
	return out->text.len > 0;
}

/* "2026-01-12 02:10:04,123 ERROR: Failed: Unable to connect": keeps the words after the marks. */
static void failure_lines_set_fence_agent(struct failure_line *out, struct slice name)
{
	static const char *const marks[] = { "ERROR: ", "Failed: " };
	out->kind = FAILURE_FENCE_AGENT;
	out->speaker = name;
	out->is_error = failure_lines_is_error(out->text);
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		const struct slice rest = slice_after(out->text, marks[i]);
		if (rest.len > 0)
			out->text = rest;
	}
}

/* Reads a line of Pacemaker that ends with a quote, "HEAD [ TEXT ]". */
static bool failure_lines_parse_quote(const struct log_line *line, struct failure_line *out)
{
	const struct slice head = slice_before(line->text, " [ ");
	const struct slice name = slice_before(slice_before(head, "["), ":");
	if (head.len == line->text.len)
		return false;
	out->text = slice_skip(line->text, head.len + strlen(" [ "));
	failure_lines_trim(&out->text);
	/* "fence_ipmilan[812] stderr:", and in 1.1 the device, "ipmi-venus:812" */
	if (!slice_has(name, " ") && !slice_has(head, "stdout") &&
	    (slice_is(log_daemon(line->program), "pacemaker-fenced") ||
	     slice_ends(head, "] stderr:"))) {
		failure_lines_set_fence_agent(out, name);
		return true;
	}
	return failure_lines_parse_output(line, head, out);
}

bool failure_lines_parse(const struct log_line *line, struct failure_line *out)
{
	static const char *const cluster[] = { "pacemaker", "corosync", "crm", "sbd",
					       "kernel",    "systemd",  NULL };
	const struct slice program = log_daemon(line->program);
	*out = (struct failure_line){ .kind = FAILURE_AGENT, .text = line->text, .is_error = true };
	if (slice_ends(program, ")"))
		return failure_lines_find_own(line, &out->speaker, &out->text);
	if (program.len == 0 || slice_begins(program, "pacemaker"))
		return failure_lines_parse_quote(line, out);
	if (slice_begins(program, "fence_")) {
		failure_lines_set_fence_agent(out, program);
		return true;
	}
	out->kind = FAILURE_SERVICE;
	out->speaker = program;
	return line->level == LOG_FAILS && !slice_begins_one_of(program, cluster);
}

bool failure_lines_is_service(struct slice service, const char *resource, const char *agent)
{
	char name[256];
	service = slice_before(slice_before(service, "."), "@");
	snprintf(name, sizeof(name), "%.*s", (int)service.len, service.s);
	agent = text_or(agent, "");
	const struct profile *profile = profile_of_program(name);
	if (profile != NULL && (profile_name_has_word(resource, profile->words) ||
				profile_name_has_word(agent, profile->words)))
		return true;
	return *name != '\0' &&
	       (strcasestr(resource, name) != NULL || strcasestr(name, resource) != NULL ||
		strcasestr(agent, name) != NULL);
}

/* Whether a resource can be the device of a fence agent. A log alone does not have its class, only its name. */
static bool failure_lines_is_device(const char *fence_agent,
				    const struct failure_question *question)
{
	if (question->agent != NULL)
		return text_has_prefix(question->agent, "stonith:");
	return profile_names_is_fence_device(question->resource, fence_agent);
}

static void failure_lines_copy(char *out, size_t size, struct slice piece)
{
	snprintf(out, size, "%.*s", (int)piece.len, text_or(piece.s, ""));
}

/* Finds the speaker of a word, or else replaces the one that has been silent longest. */
static struct failure_speaker *failure_lines_speaker(struct failure_lines *lines,
						     const struct log_line *line,
						     const struct failure_line *parsed)
{
	const enum failure_line_kind kind =
		parsed->kind < FAILURE_FENCE_AGENT ? FAILURE_AGENT : parsed->kind;
	const struct slice host = slice_before(line->host, ".");
	struct failure_speaker *oldest = lines->speakers;
	for (size_t i = 0; i < FAILURE_SPEAKERS_MAX; i++) {
		struct failure_speaker *speaker = &lines->speakers[i];
		if (speaker->kind == kind && slice_is(parsed->speaker, speaker->name) &&
		    slice_is(host, speaker->host))
			return speaker;
		if (speaker->turn < oldest->turn)
			oldest = speaker;
	}
	*oldest = (struct failure_speaker){ .kind = kind };
	failure_lines_copy(oldest->name, sizeof(oldest->name), parsed->speaker);
	failure_lines_copy(oldest->host, sizeof(oldest->host), host);
	return oldest;
}

static bool failure_lines_is_within(const struct failure_quote *quote, int64_t at_ms,
				    int64_t span_ms)
{
	return *quote->text != '\0' && at_ms - quote->at_ms <= span_ms &&
	       quote->at_ms - at_ms <= FAILURE_OUTPUT_MS;
}

/* Whether a word is the first of another operation. The controller repeats the output after the result. */
static bool failure_lines_is_fresh(const struct failure_speaker *speaker,
				   const struct log_line *line, int64_t at_ms)
{
	if (at_ms - speaker->at_ms > PAUSE_MS ||
	    (*speaker->first.text != '\0' && at_ms - speaker->first.at_ms > FAILURE_BEFORE_MS))
		return true;
	return *speaker->operation != '\0' &&
	       !slice_is(log_daemon(line->program), "pacemaker-controld");
}

bool failure_lines_add(struct failure_lines *lines, const struct log_line *line,
		       const struct failure_line *parsed, int64_t at_ms, size_t tag)
{
	struct failure_quote quote = { .at_ms = at_ms, .tag = tag };
	if (!parsed->is_error)
		return false;
	struct failure_speaker *speaker = failure_lines_speaker(lines, line, parsed);
	if (failure_lines_is_fresh(speaker, line, at_ms)) {
		*speaker->first.text = *speaker->first_output.text = *speaker->last_output.text =
			'\0';
		/* The output of a slow operation comes long after its errors. */
		if (*speaker->operation != '\0')
			*speaker->last.text = *speaker->operation = '\0';
	}
	speaker->at_ms = at_ms;
	speaker->turn = ++lines->turns;
	if (slice_ends(line->program, ")"))
		failure_lines_copy(speaker->agent, sizeof(speaker->agent),
				   slice_before(line->program, "("));
	failure_lines_copy(quote.text, sizeof(quote.text), parsed->text);
	const bool has_reason = failure_lines_is_within(&speaker->last, at_ms, FAILURE_OUTPUT_MS);
	if (parsed->kind == FAILURE_OUTPUT || (parsed->kind == FAILURE_ALERT && has_reason)) {
		if (parsed->kind == FAILURE_OUTPUT && *speaker->first_output.text == '\0' &&
		    failure_lines_is_error(parsed->text))
			speaker->first_output = quote;
		if (!has_reason)
			speaker->last_output = quote;
		return !has_reason;
	}
	if (*speaker->first.text == '\0')
		speaker->first = quote;
	speaker->last = quote;
	*speaker->last_output.text = '\0';
	return true;
}

static bool failure_lines_is_there(const struct failure_speaker *speaker,
				   const struct failure_question *question)
{
	const struct slice node = slice_of(text_or(question->node, ""));
	return *speaker->host == '\0' || question->host.len == 0 ||
	       slice_is(slice_before(question->host, "."), speaker->host) ||
	       slice_is(slice_before(node, "."), speaker->host);
}

/* Whether the words of a speaker can be about a failure. Those that explain one operation do not explain the next. */
static bool failure_lines_fits(const struct failure_speaker *speaker,
			       const struct failure_question *question)
{
	const char *resource = question->resource;
	if (speaker->turn == 0 || !failure_lines_is_there(speaker, question) ||
	    (*speaker->operation != '\0' && strcmp(speaker->operation, question->operation) != 0))
		return false;
	if (speaker->kind == FAILURE_FENCE_AGENT)
		return failure_lines_is_within(&speaker->last, question->at_ms, FENCE_AGENT_MS) &&
		       (resource == NULL || failure_lines_is_device(speaker->name, question));
	if (resource == NULL)
		return false;
	/* A service that runs logs errors of its clients all day. */
	if (speaker->kind == FAILURE_SERVICE)
		return strcmp(question->operation, "start") == 0 &&
		       failure_lines_is_within(&speaker->first, question->at_ms, SERVICE_MS) &&
		       failure_lines_is_service(slice_of(speaker->name), resource, question->agent);
	return strcmp(speaker->name, resource) == 0 &&
	       (failure_lines_is_within(&speaker->last, question->at_ms, FAILURE_BEFORE_MS) ||
		failure_lines_is_within(&speaker->last_output, question->at_ms, FAILURE_OUTPUT_MS));
}

/* The speaker that fits and spoke last, among agents or else among the others. */
static struct failure_speaker *failure_lines_latest(struct failure_lines *lines,
						    const struct failure_question *question,
						    bool is_agent)
{
	struct failure_speaker *latest = NULL;
	for (size_t i = 0; i < FAILURE_SPEAKERS_MAX; i++) {
		struct failure_speaker *speaker = &lines->speakers[i];
		if ((speaker->kind == FAILURE_AGENT) == is_agent &&
		    (latest == NULL || speaker->turn > latest->turn) &&
		    failure_lines_fits(speaker, question))
			latest = speaker;
	}
	return latest;
}

/* Takes a quote as the first specific line, unless there is one or the failure has these words already. */
static void failure_lines_offer(struct failure_answer *answer, const struct failure_quote *quote,
				struct slice result)
{
	if (answer->first == NULL && *quote->text != '\0' && !slice_has(result, quote->text) &&
	    (answer->reason == NULL || strcmp(answer->reason->text, quote->text) != 0))
		answer->first = quote;
}

static void failure_lines_claim(struct failure_speaker *speaker, const char *operation,
				struct failure_answer *answer)
{
	answer->speaker = speaker;
	answer->is_new |= *speaker->operation == '\0';
	failure_lines_copy(speaker->operation, sizeof(speaker->operation), slice_of(operation));
}

struct failure_answer failure_lines_find(struct failure_lines *lines,
					 const struct failure_question *question)
{
	struct failure_answer answer = { 0 };
	struct failure_question asked = *question;
	struct failure_speaker *agent = failure_lines_latest(lines, &asked, true);
	if (agent != NULL) {
		const bool has_output = failure_lines_is_within(&agent->last_output, asked.at_ms,
								FAILURE_OUTPUT_MS);
		if (failure_lines_exit_reason(asked.result).len == 0)
			answer.reason = has_output ? &agent->last_output : &agent->last;
		if (asked.agent == NULL && *agent->agent != '\0')
			asked.agent = agent->agent;
		answer.agent = *agent->agent != '\0' ? agent->agent : NULL;
		failure_lines_claim(agent, asked.operation, &answer);
	}
	struct failure_speaker *other = failure_lines_latest(lines, &asked, false);
	if (other != NULL) {
		failure_lines_offer(&answer, &other->first, asked.result);
		failure_lines_claim(other, asked.operation, &answer);
	}
	if (agent != NULL) {
		failure_lines_offer(&answer, &agent->first, asked.result);
		failure_lines_offer(&answer, &agent->first_output, asked.result);
	}
	return answer;
}
