/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/alert_rules.h"

#include <stdio.h>

#include "base/attr.h"

#define SCRAPE_S 15

/* It fires once the share of 5xx has been above the limit in both windows for `for_s`. */
struct alert_rule {
	const char *name;
	double limit;
	int short_s, long_s, for_s;
};

struct alert_figures {
	int messages, after_s;
};

/* Before the story, a service had its usual traffic. */
static bool alert_rules_is_above(const struct trace *trace, int service, int now_s, int window_s,
				 double limit)
{
	const struct story_service *usual = &trace->story->services[service];
	const int early_s = window_s > now_s ? window_s - now_s : 0;
	double all = usual->rate * early_s;
	double failed = all * usual->usual_share;
	for (int at_s = now_s - window_s + early_s; at_s < now_s; at_s++) {
		const struct traffic *traffic = &trace_truth(trace, at_s, service)->traffic;
		failed += traffic->counted;
		all += traffic->counted + traffic->served;
	}
	return failed > limit * all;
}

static void alert_rules_evaluate(const struct trace *trace, const struct alert_rule *rule,
				 int service, struct alert_figures *figures)
{
	const int fault_s = trace->story->first_fault_s;
	int true_s = -SCRAPE_S;
	for (int now_s = (int)(trace->story->seed % SCRAPE_S); now_s <= trace->length_s;
	     now_s += SCRAPE_S) {
		const bool was_firing = true_s >= rule->for_s;
		const bool is_true =
			alert_rules_is_above(trace, service, now_s, rule->short_s, rule->limit) &&
			alert_rules_is_above(trace, service, now_s, rule->long_s, rule->limit);
		true_s = is_true ? true_s + SCRAPE_S : -SCRAPE_S;
		const bool is_firing = true_s >= rule->for_s;
		figures->messages += is_firing != was_firing;
		if (is_firing && fault_s >= 0 && now_s > fault_s &&
		    (figures->after_s < 0 || now_s - fault_s < figures->after_s))
			figures->after_s = now_s - fault_s;
	}
}

void alert_rules_print(const struct trace *trace)
{
	static const struct alert_rule rules[] = {
		{ "threshold", 0.05, 60, 60, 60 },
		{ "burn", 14.4 * 0.001, 300, 3600, 0 }, /* of the error budget of a 99.9% target */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++) {
		struct alert_figures figures = { .after_s = -1 };
		for (int service = 0; service < trace->story->service_count; service++)
			alert_rules_evaluate(trace, &rules[i], service, &figures);
		printf(" %s_messages=%d %s_after=%d", rules[i].name, figures.messages,
		       rules[i].name, figures.after_s);
	}
}
