/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/question.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"

/* A script is known by its beginning, so that most edits leave the tapes valid. */
#define SCRIPT_HEAD 60

/* Marks a quick poll of crm_mon. Timing decides which polls are quick. */
#define QUICK_OPTION "--exclude="

#define EVIDENCE_QUERIES " inquiries"

static const char *question_program(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash == NULL ? path : slash + 1;
}

bool question_runs_holter(const struct request *request, const char *subcommand)
{
	const char *const *argv = request->argv;
	return argv != NULL && text_has_prefix(question_program(argv[0]), "holter") &&
	       same_text(argv[1], subcommand);
}

static bool question_is_quick(const struct request *request)
{
	for (size_t i = 0; request->argv != NULL && request->argv[i] != NULL; i++) {
		if (text_has_prefix(request->argv[i], QUICK_OPTION))
			return true;
	}
	return false;
}

bool question_is_covered(const struct request *request, const struct request *taped)
{
	return question_is_quick(request) || !question_is_quick(taped);
}

static void question_add(struct bytes *out, const char *word, size_t len)
{
	if (len > 0)
		bytes_append_string(out, " ");
	for (size_t i = 0; i < len; i++) {
		if (word[i] >= ' ' && word[i] <= '~')
			bytes_append(out, &word[i], 1);
		else
			bytes_printf(out, "\\x%02x", (unsigned char)word[i]);
	}
}

static bool question_is_evidence_query(const char *word)
{
	return text_has_prefix_of("resource:|unit:|log:", word);
}

/* The rules choose its subjects and hints, but the response names what it is about.
 * "discovered" is a hint too. */
static void question_add_helper(struct bytes *out, const char *const *words)
{
	if (*words != NULL && question_is_evidence_query(*words))
		bytes_append_string(out, EVIDENCE_QUERIES);
	for (; *words != NULL; words++) {
		if (strpbrk(*words, ":= ") == NULL && !same_text(*words, "discovered"))
			question_add(out, *words, strlen(*words));
	}
}

static void question_add_events(struct bytes *out, const char *const *words)
{
	bytes_append_string(out, " holter events");
	for (words += 2; *words != NULL; words++) {
		const bool is_time = text_has_prefix_of("--since=|--until=", *words) &&
				     strchr(*words, ':') != NULL;
		if (!is_time && strchr(*words, '/') == NULL)
			question_add(out, *words, strlen(*words));
	}
}

static void question_add_command(struct bytes *out, const struct request *request)
{
	const char *const *words = request->reader != NULL ? request->reader : request->argv;
	const char *program = question_program(words[0]);
	bytes_printf(out, "%s %s", same_text(request->argv[0], "sudo") ? " sudo" : "", program);
	if (same_text(program, "holter-service-ask")) {
		question_add_helper(out, words + 1);
		return;
	}
	for (size_t i = 1; words[i] != NULL; i++) {
		if (text_has_prefix(words[i], QUICK_OPTION))
			continue;
		const bool is_script = same_text(words[i - 1], "-c");
		question_add(out, words[i],
			     is_script ? strnlen(words[i], SCRIPT_HEAD) : strlen(words[i]));
	}
}

/* The input of `sh -s` is a script too. */
static size_t question_measure_payload(const struct request *request)
{
	for (size_t i = 0; request->argv != NULL && request->argv[i] != NULL; i++) {
		if (strstr(request->argv[i], " sh -s ") != NULL &&
		    request->payload_len > SCRIPT_HEAD)
			return SCRIPT_HEAD;
	}
	return request->payload_len;
}

const char *question_of(const struct request *request, struct arena *arena)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%s:%s", text_or(request->node, text_or(request->host, "local")),
		     request->kind == REQUEST_STREAM ? " stream" : "");
	if (question_runs_holter(request, "report"))
		bytes_append_string(&text, " holter report");
	else if (question_runs_holter(request, "events"))
		question_add_events(&text, request->argv);
	else if (request->argv != NULL)
		question_add_command(&text, request);
	else
		bytes_printf(&text, " %s", text_or(request->target, ""));
	question_add(&text, request->payload, question_measure_payload(request));
	return arena_take(arena, &text);
}

const char *question_of_evidence_queries(const struct request *request, struct arena *arena)
{
	const char *const *words = request->reader != NULL ? request->reader : request->argv;
	if (words == NULL || !same_text(question_program(words[0]), "holter-service-ask"))
		return NULL;
	for (size_t i = 1; words[i] != NULL; i++) {
		if (question_is_evidence_query(words[i]))
			return i == 1 ? NULL
				      : arena_printf(arena, "%s" EVIDENCE_QUERIES,
						     question_of(request, arena));
	}
	return NULL;
}
