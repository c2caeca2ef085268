/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/review_file.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/text.h"
#include "cli/trials.h"
#include "collectors/collector.h"
#include "diagnosis/review/review.h"
#include "parsers/sanitize/crm_show.h"
#include "parsers/sanitize/haproxy_cfg.h"

/* Line numbers in a note. */
#define LINES_NAMED 12

static void review_file_note_skipped(struct review *review, const struct vec *lines)
{
	const size_t *numbers = lines->items;
	struct bytes note = { 0 };
	if (lines->count == 0)
		return;
	bytes_printf(
		&note,
		"haproxy -c did not check files, TLS, variables, scripts and host settings (%s",
		lines->count == 1 ? "line" : "lines");
	for (size_t i = 0; i < lines->count && i < LINES_NAMED; i++)
		bytes_printf(&note, "%s %zu", i == 0 ? "" : ",", numbers[i]);
	if (lines->count > LINES_NAMED)
		bytes_printf(&note, " and %zu more", lines->count - LINES_NAMED);
	bytes_append_string(&note, ")");
	review_note(review, note.data);
	bytes_done(&note);
}

static void review_file_add_alert(struct review *review, const struct haproxy_alert *alert,
				  const char *version, struct arena *arena)
{
	const char *line =
		alert->line == 0 ? "haproxy.cfg" : arena_printf(arena, "line %zu", alert->line);
	const struct review_refusal refusal = {
		.program = REVIEW_HAPROXY,
		.subject = line,
		.text = alert->text,
		.evidence = arena_printf(arena, "haproxy -c of this host%s: %s", version, line),
	};
	review_add_refusal(review, &refusal);
}

/* Checks one of the two copies. */
static bool review_file_run_haproxy(struct review *review, struct trials *trials,
				    const struct bytes *copy, bool of_keywords, struct error *err)
{
	static const char notice[] = "haproxy version is ";
	struct outcome outcome;
	const char *path = trials_file(trials, "haproxy.cfg", copy->data, copy->len, err);
	const char *const argv[] = { "haproxy", "-c", "-f", path, NULL };
	if (path == NULL)
		return false;
	if (!trials_command(trials, argv, NULL, &outcome))
		return error_set(err, "out of time (--timeout)");
	/* 1: it has errors. 2: it has no listener. */
	if (!collector_outcome_check(&outcome, 2, err))
		return false;
	struct arena *arena = arena_new();
	struct vec alerts = { 0 };
	const char *version = strstr(outcome.stderr_text, notice);
	if (version != NULL) {
		version += strlen(notice);
		version = arena_printf(arena, " (%.*s)", (int)strcspn(version, "-\n"), version);
	}
	haproxy_cfg_read_alerts(outcome.stderr_text, path, of_keywords, arena, &alerts);
	VEC_FOREACH (const struct haproxy_alert, alert, &alerts)
		review_file_add_alert(review, alert, text_or(version, ""), arena);
	vec_done(&alerts);
	arena_free(arena);
	return true;
}

int review_file_check_haproxy(struct review *review, const struct bytes *text, int64_t limit_ms)
{
	struct haproxy_cfg cfg = { .skipped = { 0 } };
	struct error err;
	haproxy_cfg_copy(&cfg, text->data, text->len);
	struct trials *trials = trials_new("", 0, limit_ms, &err);
	if (trials != NULL && review_file_run_haproxy(review, trials, &cfg.keywords, true, &err) &&
	    review_file_run_haproxy(review, trials, &cfg.checked, false, &err)) {
		review_file_note_skipped(review, &cfg.skipped);
	} else {
		error_prefix(&err, "haproxy -c was not run");
		review_note(review, err.text);
	}
	int signal = trials == NULL ? 0 : trials_signal(trials);
	trials_free(trials);
	haproxy_cfg_done(&cfg);
	return signal;
}

/* The first schema with the roles Promoted and Unpromoted, which still has the old ones. */
static const char empty_cib[] =
	"<cib crm_feature_set=\"3.10.2\" validate-with=\"pacemaker-3.7\" epoch=\"1\" "
	"num_updates=\"0\" "
	"admin_epoch=\"0\"><configuration><crm_config/><nodes/><resources/><constraints/>"
	"</configuration><status/></cib>\n";

/* crmsh's first error, but for those about the agents that it was not to find. */
static bool review_file_crm_error(const struct outcome *outcome, struct error *err)
{
	/* crmsh 4.4 ends with a traceback if it cannot open its log file. */
	if (strstr(outcome->stderr_text, "Permission denied: '/var/log/crmsh") != NULL)
		return error_set(err, "crmsh runs only for root and the group haclient");
	struct bytes words = { 0 };
	crm_show_decode(outcome->stderr_text, &words);
	const char *line = words.data;
	for (size_t len; (line = strstr(line, "ERROR")) != NULL; line += len) {
		char text[300];
		len = strcspn(line, "\n");
		size_t label = strcspn(line, " \n");
		text_one_line(line + label, len - label, text, sizeof(text));
		if (strstr(text, "meta-data") != NULL ||
		    strstr(text, "no such resource agent") != NULL)
			continue;
		error_set(err, "crmsh cannot read it (%s)", text);
		break;
	}
	if (line == NULL)
		error_set(err, "crmsh cannot read it");
	bytes_done(&words);
	return false;
}

/* Lets crmsh load the encoded statements into the CIB of `trials`, and appends the result to `cib`. */
static bool review_file_run_crm(struct trials *trials, const struct bytes *statements,
				struct bytes *cib, struct error *err)
{
	struct outcome outcome;
	struct bytes variable = { 0 };
	const char *path = trials_file(trials, "show.txt", statements->data, statements->len, err);
	if (path == NULL)
		return false;
	bytes_printf(&variable, "CIB_file=%s", trials_path(trials));
	const char *const argv[] = { "crm", "--force", "configure", "load", "replace", path, NULL };
	const char *const env[] = { variable.data, NULL };
	bool ran = trials_command(trials, argv, env, &outcome);
	bytes_done(&variable);
	if (!ran)
		return error_set(err, "crmsh did not finish in time (--timeout)");
	if (outcome.transport != TRANSPORT_OK)
		return error_set(err, "crmsh is needed to read it (%s)", outcome.reason);
	if (!whole_file_read(trials_path(trials), SIZE_MAX, cib, err))
		return false;
	return (outcome.exit_status == 0 && cib->len > strlen(empty_cib)) ||
	       review_file_crm_error(&outcome, err);
}

bool review_file_convert_crm(const struct bytes *text, int64_t limit_ms, struct bytes *cib,
			     struct error *err)
{
	struct bytes statements = { 0 };
	struct bytes encoded = { 0 };
	struct trials *trials = NULL;
	if (crm_show_encode(text->data, text->len, &statements) > 0)
		error_set(err, "it contains raw XML");
	else
		trials = trials_new(empty_cib, strlen(empty_cib), limit_ms, err);
	bool ok = trials != NULL && review_file_run_crm(trials, &statements, &encoded, err);
	trials_free(trials);
	if (ok)
		crm_show_decode(encoded.data, cib);
	bytes_done(&statements);
	bytes_done(&encoded);
	return ok;
}
