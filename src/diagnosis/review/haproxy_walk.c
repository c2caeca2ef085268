/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a review check on every proxy section of each haproxy.cfg. */

#include "diagnosis/review/haproxy_walk.h"

#include <ctype.h>
#include <string.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

static bool haproxy_walk_can_judge(const struct haproxy_proxy *proxy)
{
	return proxy->kind != HAPROXY_DEFAULTS && proxy->forwards && !proxy->is_disabled &&
	       !proxy->is_uncertain;
}

static void haproxy_walk_run(struct review *review, haproxy_walk_fn *judge, bool skips_none)
{
	size_t count;
	const struct machine **machines = review_machines(review, MACHINE_HAPROXY, &count);
	struct haproxy_walk walk = { .review = review };
	for (size_t i = 0; i < count; i++) {
		walk.machine = machines[i];
		walk.model = machines[i]->haproxy;
		for (size_t p = 0; p < walk.model->proxy_count; p++) {
			if (skips_none || haproxy_walk_can_judge(&walk.model->proxies[p]))
				judge(&walk, &walk.model->proxies[p]);
		}
		map_done(&walk.seen);
	}
	map_done(&walk.reported);
}

void haproxy_walk_all(struct review *review, haproxy_walk_fn *judge)
{
	haproxy_walk_run(review, judge, false);
}

void haproxy_walk_sections(struct review *review, haproxy_walk_fn *judge)
{
	haproxy_walk_run(review, judge, true);
}

const char *haproxy_walk_title(struct review *review, const struct haproxy_proxy *proxy)
{
	const char *kind = proxy->section.head->words[0];
	return *proxy->name == '\0' ? kind : review_text(review, "%s %s", kind, proxy->name);
}

const char *haproxy_walk_location(const struct haproxy_walk *walk, const struct haproxy_line *line)
{
	return review_text(walk->review, "%s line %zu", text_or(line->file, "haproxy.cfg"),
			   line->number);
}

void haproxy_walk_report(struct haproxy_walk *walk, const struct haproxy_risk *risk)
{
	if (!map_add(&walk->reported, text_or(risk->key, risk->subject), 0))
		return;
	const char *host = walk->machine->name;
	const char *place = haproxy_walk_location(walk, risk->line);
	if (host != NULL && !same_text(host, walk->model->lines[0].file))
		place = review_text(walk->review, "%s on %s", place, host);
	struct finding *finding = review_add(walk->review, risk->subject, "%s", risk->text);
	finding->evidence = review_text(walk->review, "%s: %s", place, risk->evidence);
	finding->remedy = risk->remedy;
	if (risk->is_minor)
		finding->severity = SEVERITY_INFO;
}

int haproxy_walk_port(const char *address)
{
	int64_t port;
	const char *colon = strrchr(address, ':');
	/* A port with a sign is an offset. */
	if (colon == NULL || !isdigit((unsigned char)colon[1]) ||
	    !num_i64(colon + 1, 1, UINT16_MAX, &port))
		return -1;
	return (int)port;
}
