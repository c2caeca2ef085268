/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/verdicts.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/headline.h"
#include "model/reason.h"
#include "report/report.h"

#define X(id, word) word,
static const char *const depth_words[] = { FAULT_DEPTHS(X) };
#undef X

static const char *verdicts_headline(const struct problems *problems, struct arena *arena)
{
	const struct live_incident *first = live_incident_first(problems);
	return first == NULL ? NULL : headline_text(problems->incidents, first, arena);
}

static void verdicts_add_problem(struct bytes *out, const struct problem *p, bool has_details)
{
	const int indent = p->cause == PROBLEM_NO_CAUSE ? 10 : 12;
	bytes_printf(out, "%*s%s %s:%s%s", indent, "", severity_name(p->severity), p->code,
		     p->subject, p->over ? " (over)" : "");
	if (has_details) {
		bytes_printf(out, "  %s", p->text);
		if (p->reason != NULL)
			bytes_printf(out, " | reason: %s", text_or(p->reason->text, ""));
		if (problem_with_steps(p)->steps.count > 0)
			bytes_printf(out, " | step: %s", text_or(p->steps.items[0].text, ""));
	}
	bytes_append_string(out, "\n");
}

static void verdicts_add_incident(struct bytes *out, const struct problems *problems,
				  const struct live_incident *incident, bool has_details,
				  struct arena *arena)
{
	const struct fault_location *location = &incident->location;
	bytes_printf(out, "        %s %s", incident->id, live_incident_phase_word(incident->phase));
	if (incident->merged_into != NULL) {
		bytes_printf(out, ": merged into %s\n", incident->merged_into);
		return;
	}
	if (incident->phase == LIVE_OVER) {
		bytes_printf(out, ": %s\n", headline_summary(incident, arena));
		return;
	}
	bytes_printf(out, " %s [%s %s@%s%s]: %s\n", severity_name(incident->severity),
		     depth_words[location->depth], text_or(location->at.name, ""),
		     text_or(location->at.node, ""), location->is_explained ? ", explained" : "",
		     headline_text(problems->incidents, incident, arena));
	for (size_t i = 0; i < incident->root_count; i++) {
		const size_t root = incident->roots[i];
		const size_t end = has_details ? problem_effects_end(problems, root) : root + 1;
		for (size_t k = root; k < end; k++)
			verdicts_add_problem(out, &problems->items[k], has_details);
	}
}

/* What else makes a new line of JSON. Evidence does not, because its counters always change. */
static void verdicts_add_rest(struct bytes *out, const struct problems *problems)
{
	bytes_append_string(out, text_or(problems->users, ""));
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		verdicts_add_problem(out, p, true);
		bytes_printf(out, "%zu %d %zu", p->cause, p->change != NULL, p->steps.count);
	}
	for (uint32_t i = 0; problems->path != NULL && i < problems->path->hops.count; i++) {
		const struct hop *hop = path_hop(problems->path, i);
		bytes_append(out, (char[]){ (char)('A' + hop->state), (char)('A' + hop->fault) },
			     2);
	}
}

static struct bytes verdicts_describe(const struct problems *problems, enum verdicts_form form,
				      struct arena *arena)
{
	struct bytes text = { 0 };
	const struct live_incidents *all = live_incident_list(problems);
	const struct live_incident *ended = live_incident_last_ended(problems);
	const char *headline = verdicts_headline(problems, arena);
	if (headline == NULL && ended != NULL)
		headline = headline_summary(ended, arena);
	bytes_printf(
		&text, "%-8s %s\n",
		severity_name(problems->verdict == SEVERITY_INFO ? SEVERITY_OK : problems->verdict),
		text_or(headline, "-"));
	for (size_t i = 0; form != VERDICTS_HEADLINES && i < all->count; i++)
		verdicts_add_incident(&text, problems, &all->items[i], form == VERDICTS_PROBLEMS,
				      arena);
	if (form == VERDICTS_JSON)
		verdicts_add_rest(&text, problems);
	return text;
}

/* Leaves out the joined cluster, whose tables would take most of the time. */
static json_t *verdicts_write_snapshot(const struct world *world)
{
	struct error err = { "out of memory" };
	struct world_cluster cluster = world->clusters[0];
	cluster.cluster = NULL;
	const struct world brief = { .clusters = &cluster, .count = 1, .now_ms = world->now_ms };
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	if (out == NULL || !report_format_find("json")->write(&brief, out, &err) ||
	    fclose(out) != 0)
		die("cannot write a snapshot: %s", err.text);
	json_t *snapshot = json_loadb(text, len, 0, NULL);
	free(text);
	return snapshot;
}

static json_t *verdicts_make_cluster(const struct world *world)
{
	static const char *const keys[] = { "state",    "users", "incidents",
					    "problems", "path",  "transition" };
	const struct problems *problems = world->clusters[0].problems;
	json_t *snapshot = verdicts_write_snapshot(world);
	const json_t *whole = json_array_get(json_object_get(snapshot, "clusters"), 0);
	json_t *cluster = json_object();
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		json_object_set(cluster, keys[i], json_object_get(whole, keys[i]));
	for (size_t i = 0; i < problems->count; i++) {
		json_t *problem = json_array_get(json_object_get(cluster, "problems"), i);
		json_object_set_new(problem, "of_clients",
				    json_boolean(problems->items[i].of_clients));
		json_object_set_new(problem, "over", json_boolean(problems->items[i].over));
	}
	json_decref(snapshot);
	return cluster;
}

/* Takes `line`. */
static void verdicts_print_json(const struct verdicts *verdicts, json_t *line)
{
	json_object_set_new(line, "time", json_real((double)clock_wall_ms() / 1000));
	json_dumpf(line, verdicts->out, JSON_COMPACT | JSON_REAL_PRECISION(13));
	fputc('\n', verdicts->out);
	json_decref(line);
}

static double verdicts_elapsed_s(const struct verdicts *verdicts)
{
	return (double)(clock_wall_ms() - verdicts->began_ms) / 1000;
}

void verdicts_look(struct verdicts *verdicts, const struct world *world)
{
	const struct problems *problems = world->clusters[0].problems;
	if (problems == NULL)
		return;
	struct arena *arena = arena_new();
	const struct bytes text = verdicts_describe(problems, verdicts->form, arena);
	const bool is_new = !same_text(text.data, verdicts->last.data);
	bytes_done(&verdicts->last);
	verdicts->last = text;
	if (is_new && verdicts->form == VERDICTS_JSON)
		verdicts_print_json(verdicts,
				    json_pack("{ss? s{s[o]}}", "headline",
					      verdicts_headline(problems, arena), "snapshot",
					      "clusters", verdicts_make_cluster(world)));
	else if (is_new)
		fprintf(verdicts->out, "%5.1fs %s", verdicts_elapsed_s(verdicts), text.data);
	arena_free(arena);
}

static const char *verdicts_member(const json_t *object, const char *key)
{
	return text_or(json_string_value(json_object_get(object, key)), "");
}

void verdicts_notify(const struct verdicts *verdicts, const char *json, size_t len)
{
	json_t *message = json_loadb(json, len, 0, NULL);
	if (verdicts->form == VERDICTS_JSON)
		verdicts_print_json(verdicts, json_pack("{sO}", "notification", message));
	else
		fprintf(verdicts->out, "%5.1fs NOTIFY   %s %s %s:%s: %s\n",
			verdicts_elapsed_s(verdicts), verdicts_member(message, "what"),
			verdicts_member(message, "severity"), verdicts_member(message, "code"),
			verdicts_member(message, "subject"), verdicts_member(message, "text"));
	json_decref(message);
}
