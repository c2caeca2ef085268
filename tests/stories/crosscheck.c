/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/crosscheck.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "stories/plot.h"

#define SLACK_S     3 /* or 5% */
#define ROUNDING_MS 1000
#define EARLY_S     5 /* an account that begins so long before a chapter is still of it */
#define TIMEOUT_S   12 /* of a poll that has just begun */
#define BACKOFF_S   40
#define NOTICED_S   10 /* by a monitor or by corosync, and then by a poll */

#define X(name, meaning) CROSS_##name,
enum crosscheck_name { CROSSCHECKS(X) };
#undef X

/* How many incidents a plot is. Planned work need not be one, and a fault that returns to its place
 * within a minute, or overlaps another, can share one. holter's loss of access may be another. */
static const struct {
	int least, most;
	bool is_by_operator; /* an action leads to a fault */
} plots[PLOT_COUNT] = {
	[PLOT_CRASH] = { 1, 1, false },          [PLOT_BROKEN] = { 1, 1, false },
	[PLOT_LOST] = { 1, 1, false },           [PLOT_FAILED_STOP] = { 1, 1, false },
	[PLOT_LOST_TWICE] = { 1, 2, false },     [PLOT_AFTERSHOCK] = { 2, 2, false },
	[PLOT_OVERLAP] = { 1, 2, false },        [PLOT_TWO_FAULTS] = { 2, 2, false },
	[PLOT_MOVE] = { 0, 1, false },           [PLOT_BAD_MOVE] = { 1, 1, true },
	[PLOT_STUCK_MOVE] = { 1, 1, true },      [PLOT_STANDBY] = { 0, 1, false },
	[PLOT_STUCK_STANDBY] = { 1, 1, true },   [PLOT_STOP] = { 0, 1, false },
	[PLOT_UNSEEN_FENCING] = { 1, 1, false },
};

/* What an output has, besides a text with the longest outage. */
static const struct {
	bool has_services, has_facts;
} outputs[OUTPUT_COUNT] = {
	[OUTPUT_CARD] = { true, false },      [OUTPUT_EVENTS] = { true, true },
	[OUTPUT_NEW_EVENTS] = { true, true }, [OUTPUT_INCIDENT] = { true, true },
	[OUTPUT_OUTAGES] = { true, false },
};

/* A span of the clients' log of one service. */
struct crosscheck_log {
	int down_s; /* most requests failed */
	int hurt_s; /* some did */
	int failed;
	int outages; /* how often requests began to fail */
};

/* The accounts of one chapter in one output. */
struct crosscheck_sum {
	int incidents, from_s;
	int64_t down_ms[ACCOUNT_SERVICES], stated_ms, requests;
	bool is_at_most, is_at_least, says_fenced, names_operator, opens_another;
	int facts[FACT_COUNT], loose_facts[FACT_COUNT];
};

/* One chapter, with the healthy time after it; or the whole story. */
struct crosscheck {
	const struct trace *trace;
	const char *title;
	int from_s, until_s;
	int least, most;
	bool is_by_operator;
	int blind_s; /* for which no source covered it */
	int facts[FACT_COUNT];
	struct crosscheck_log logs[ACCOUNT_SERVICES];
	struct crosscheck_sum sums[OUTPUT_COUNT];
	unsigned violated;
};

static PRINTF_LIKE(4, 5) void crosscheck_expect(struct crosscheck *check, enum crosscheck_name name,
						bool holds, const char *fmt, ...)
{
#define X(name, meaning) #name ": " meaning,
	static const char *const texts[] = { CROSSCHECKS(X) };
#undef X
	char detail[ACCOUNT_TEXT_SIZE];
	if (holds || story_has(check->violated, name))
		return;
	check->violated |= 1U << name;
	TEXT_FORMAT(detail, fmt);
	printf("%s (seed %" PRIu64 ", %s): %s\n", texts[name], check->trace->story->seed,
	       check->title, detail);
}

static bool crosscheck_covers(const struct crosscheck *check, int at_s)
{
	return at_s >= check->from_s && at_s < check->until_s;
}

static bool crosscheck_is_blind(const struct trace *trace, int at_s)
{
	return trace->seconds[at_s].readable == 0;
}

static void crosscheck_read_truth(struct crosscheck *check)
{
	const struct trace *trace = check->trace;
	const struct plant *plant = &trace->plant;
	for (int at_s = check->from_s; at_s < check->until_s; at_s++) {
		check->blind_s += crosscheck_is_blind(trace, at_s);
		for (int i = 0; i < ACCOUNT_SERVICES; i++) {
			const struct truth *truth = trace_truth(trace, at_s, i);
			check->logs[i].down_s += truth->least_risk > 0.5;
			check->logs[i].hurt_s += truth->most_risk > 0;
			check->logs[i].outages += truth->most_risk > 0 &&
						  trace_truth(trace, at_s - 1, i)->most_risk <= 0;
			check->logs[i].failed += truth->traffic.failed;
		}
	}
	for (int i = 0; i < plant->crm.fencing_count; i++) {
		const struct crm_fencing *fencing = &plant->crm.fencings[i];
		check->facts[FACT_FENCING] += crosscheck_covers(check, fencing->at_s);
		check->facts[FACT_FAILED_STOP] +=
			crosscheck_covers(check, fencing->at_s) && fencing->condemned_s > 0;
	}
	for (int i = 0; i < plant->operator.count; i++)
		check->facts[FACT_ACTION] +=
			crosscheck_covers(check, plant->operator.actions[i].from_s);
}

static void crosscheck_add(struct crosscheck_sum *sum, const struct account *account)
{
	for (int i = 0; i < FACT_COUNT; i++)
		(account->is_incident ? sum->facts : sum->loose_facts)[i] += account->facts[i];
	if (!account->is_incident && account->output != OUTPUT_OUTAGES)
		return;
	sum->from_s = sum->incidents++ == 0 ? account->from_s : MIN(sum->from_s, account->from_s);
	for (int i = 0; i < ACCOUNT_SERVICES; i++)
		sum->down_ms[i] += account->down_ms[i];
	sum->stated_ms += account->stated_ms;
	sum->requests += account->requests;
	sum->is_at_most |= account->is_at_most;
	/* An outage that is told without a count leaves the sum of the others incomplete. */
	sum->is_at_least |=
		account->is_at_least || (account->requests == 0 && account->stated_ms > 0);
	sum->opens_another |= account->opens_another;
	sum->says_fenced |= strstr(account->text, " fenced") != NULL;
	sum->names_operator |= strstr(account->text, OPERATOR_LOGIN " ") != NULL;
}

static struct crosscheck crosscheck_begin(const struct trace *trace, const char *title, int from_s,
					  int until_s)
{
	struct crosscheck check = {
		.trace = trace, .title = title, .from_s = from_s, .until_s = until_s
	};
	crosscheck_read_truth(&check);
	ACCOUNTS_FOREACH (account, &trace->accounts) {
		if (crosscheck_covers(&check, MIN(account->from_s, trace->length_s - 1)))
			crosscheck_add(&check.sums[account->output], account);
	}
	return check;
}

static bool crosscheck_is_same(int64_t a_ms, int64_t b_ms, int count)
{
	return llabs(a_ms - b_ms) <= (int64_t)ROUNDING_MS * MAX(count, 1);
}

/* The hook, a replay and `incident` name an incident by its id. */
static void crosscheck_card(struct crosscheck *check, const struct account *card)
{
	const int64_t longest_ms = MAX(card->down_ms[0], card->down_ms[1]);
	bool is_recorded = check->least == 0;
	/* Failures that are not critical have a length, but are no downtime. */
	const bool has_no_downtime =
		longest_ms < ROUNDING_MS / 2 && strstr(card->text, "down for ") == NULL;
	crosscheck_expect(check, CROSS_shown,
			  has_no_downtime || crosscheck_is_same(card->stated_ms, longest_ms, 1),
			  "card has %" PRId64 "ms: %s", longest_ms, card->text);
	crosscheck_expect(check, CROSS_split,
			  card->outages <=
				  MAX(MAX(check->logs[0].outages, check->logs[1].outages), 1),
			  "card has %d outages", card->outages);
	ACCOUNTS_FOREACH (other, &check->trace->accounts) {
		if (!same_text(other->id, card->id))
			continue;
		is_recorded |=
			other->output == OUTPUT_INCIDENT && same_text(other->code, card->code);
		if (other->output < OUTPUT_HOOK || check->blind_s > 0)
			continue;
		crosscheck_expect(check, CROSS_duration,
				  crosscheck_is_same(other->stated_ms, card->stated_ms, 1),
				  "%s \"%s\", card \"%s\"", accounts_output_name(other->output),
				  other->text, card->text);
		crosscheck_expect(check, CROSS_requests, other->requests == card->requests,
				  "%s \"%s\", card \"%s\"", accounts_output_name(other->output),
				  other->text, card->text);
	}
	crosscheck_expect(check, CROSS_identity, is_recorded, "incident lacks %s with %s", card->id,
			  card->code);
}

static void crosscheck_with_card(struct crosscheck *check, enum account_output output)
{
	const struct crosscheck_sum *card = &check->sums[OUTPUT_CARD], *sum = &check->sums[output];
	const char *name = accounts_output_name(output);
	const bool is_outage = output == OUTPUT_OUTAGES;
	if (card->incidents == 0 || (sum->incidents == 0 && !is_outage))
		return;
	for (int i = 0; outputs[output].has_services && i < ACCOUNT_SERVICES; i++)
		crosscheck_expect(
			check, CROSS_duration,
			crosscheck_is_same(sum->down_ms[i], card->down_ms[i], card->incidents),
			"%s %" PRId64 "ms, card %" PRId64 "ms", name, sum->down_ms[i],
			card->down_ms[i]);
	if (is_outage)
		return;
	crosscheck_expect(
		check, CROSS_duration,
		output == OUTPUT_INCIDENT || sum->incidents != card->incidents ||
			crosscheck_is_same(sum->stated_ms, card->stated_ms, card->incidents),
		"%s says %" PRId64 "ms, card %" PRId64 "ms", name, sum->stated_ms, card->stated_ms);
	crosscheck_expect(check, CROSS_start, abs(sum->from_s - card->from_s) <= 1,
			  "%s %ds, card %ds", name, sum->from_s, card->from_s);
	/* A line may leave the count out, but the page of an incident may not. */
	crosscheck_expect(check, CROSS_requests,
			  sum->requests == card->requests ||
				  (sum->requests == 0 && output != OUTPUT_INCIDENT),
			  "%s %" PRId64 ", card %" PRId64, name, sum->requests, card->requests);
}

/* `figures`: how many separate outages, each in an incident of its own, add up to `truth_s`. */
static int64_t crosscheck_slack_ms(int truth_s, int figures)
{
	return MAX(SLACK_S * 1000 * MAX(figures, 1), truth_s * 50);
}

/* While only some requests fail, a service may count as down or as up. Blind time may be unknown. */
static void crosscheck_with_clients(struct crosscheck *check, enum account_output output)
{
	const struct crosscheck_sum *sum = &check->sums[output];
	const bool must_tell = sum->incidents > 0 || output == OUTPUT_OUTAGES;
	for (int i = 0; must_tell && outputs[output].has_services && i < ACCOUNT_SERVICES; i++) {
		const struct crosscheck_log *log = &check->logs[i];
		const int least_s = log->down_s - check->blind_s;
		const int figures = MIN(log->outages, check->sums[OUTPUT_CARD].incidents);
		crosscheck_expect(check, CROSS_shortened,
				  sum->down_ms[i] >= least_s * INT64_C(1000) -
							     crosscheck_slack_ms(least_s, figures),
				  "%s %" PRId64 "ms, clients %ds", accounts_output_name(output),
				  sum->down_ms[i], log->down_s);
		crosscheck_expect(check, CROSS_lengthened,
				  sum->is_at_most ||
					  sum->down_ms[i] <=
						  log->hurt_s * INT64_C(1000) +
							  crosscheck_slack_ms(log->hurt_s, figures),
				  "%s %" PRId64 "ms, clients %ds", accounts_output_name(output),
				  sum->down_ms[i], log->hurt_s);
	}
}

static double crosscheck_slack_requests(const struct crosscheck *check, int service)
{
	return MAX(SLACK_S * check->trace->story->services[service].rate,
		   check->logs[service].failed * 0.05);
}

static void crosscheck_requests(struct crosscheck *check)
{
	const struct crosscheck_sum *card = &check->sums[OUTPUT_CARD];
	const int failed = check->logs[0].failed + check->logs[1].failed;
	double slack = 0;
	for (int i = 0; i < ACCOUNT_SERVICES; i++)
		slack += check->logs[i].failed > 0 ? crosscheck_slack_requests(check, i) : 0;
	const double excess = (double)(card->requests - failed);
	crosscheck_expect(check, CROSS_miscounted,
			  card->requests == 0 ||
				  (excess <= slack && (card->is_at_least || excess >= -slack)),
			  "card %" PRId64 ", clients %d", card->requests, failed);
}

static void crosscheck_facts(struct crosscheck *check, enum account_output output)
{
	static const enum crosscheck_name names[] = { CROSS_fencing, CROSS_stop, CROSS_action };
	const struct crosscheck_sum *sum = &check->sums[output];
	const char *name = accounts_output_name(output);
	for (int i = 0; i < FACT_COUNT; i++) {
		const int listed = sum->facts[i] + sum->loose_facts[i];
		/* An action can have a line of its own, but `incident` has no such lines. A fencing
		 * erases the failure that led to it. */
		const bool is_due = i == FACT_ACTION        ? output != OUTPUT_INCIDENT
				    : i == FACT_FAILED_STOP ? check->blind_s == 0
							    : true;
		const int found = i == FACT_ACTION ? listed : sum->facts[i];
		crosscheck_expect(check, names[i], !is_due || found >= check->facts[i],
				  "%s has %d of %d", name, found, check->facts[i]);
		crosscheck_expect(check, CROSS_invented, listed <= check->facts[i],
				  "%s has %d of %d, of fact %d", name, listed, check->facts[i], i);
	}
	crosscheck_expect(check, CROSS_action,
			  !check->is_by_operator || sum->facts[FACT_ACTION] > 0 ||
				  sum->names_operator,
			  "%s has an incident without it", name);
}

static void crosscheck_incidents(struct crosscheck *check, enum account_output output)
{
	const struct crosscheck_sum *sum = &check->sums[output];
	const char *name = accounts_output_name(output);
	const bool was_fenced = check->facts[FACT_FENCING] > 0;
	crosscheck_expect(check, CROSS_split, sum->incidents <= check->most, "%s has %d", name,
			  sum->incidents);
	crosscheck_expect(check, CROSS_hidden, sum->incidents >= check->least, "%s has %d", name,
			  sum->incidents);
	crosscheck_expect(check, CROSS_fencing, sum->says_fenced || !was_fenced,
			  "%s does not say so", name);
	crosscheck_expect(check, CROSS_invented, was_fenced || !sum->says_fenced,
			  "%s says that a node was fenced", name);
	crosscheck_expect(check, CROSS_identity, !sum->opens_another, "its time opens another");
	if (outputs[output].has_facts)
		crosscheck_facts(check, output);
}

static bool crosscheck_was_down(const struct trace *trace, int at_s)
{
	bool was_down = false;
	for (int i = 0; i < ACCOUNT_SERVICES; i++) {
		int down_s = 0;
		while (down_s <= NOTICED_S &&
		       trace_truth(trace, at_s - down_s, i)->least_risk > 0.5)
			down_s++;
		was_down |= down_s > NOTICED_S;
	}
	return was_down;
}

static bool crosscheck_was_blind(const struct trace *trace, int at_s)
{
	return at_s >= TIMEOUT_S && crosscheck_is_blind(trace, at_s) &&
	       crosscheck_is_blind(trace, at_s - TIMEOUT_S);
}

static void crosscheck_moments(struct crosscheck *check, const struct account_replay *replay)
{
	const struct trace *trace = check->trace;
	for (int at_s = check->from_s; at_s < check->until_s; at_s++) {
		const struct trace_second *now = &trace->seconds[at_s];
		crosscheck_expect(check, CROSS_green,
				  !now->has_screen || now->status != SEVERITY_OK ||
					  !crosscheck_was_blind(trace, at_s),
				  "the status at %ds", at_s);
	}
	const bool may_be_ok = !crosscheck_was_blind(trace, replay->at_s) &&
			       !crosscheck_was_down(trace, replay->at_s);
	crosscheck_expect(check, CROSS_green, may_be_ok || strstr(replay->status, "OK") == NULL,
			  "replay at %ds: %s", replay->at_s, replay->status);
	crosscheck_expect(
		check, CROSS_unknown,
		crosscheck_is_blind(trace, replay->at_s) ||
			(replay->status[0] != '\0' && strstr(replay->status, "UNKNOWN") == NULL),
		"replay at %ds: %s", replay->at_s, replay->status);
}

/* What the screens say once the last chapter is over. */
static void crosscheck_screens(struct crosscheck *check)
{
	const struct accounts *all = &check->trace->accounts;
	const struct crosscheck_sum *card = &check->sums[OUTPUT_CARD];
	if (card->incidents != 1 || card->stated_ms == 0)
		return;
	crosscheck_expect(check, CROSS_shown, accounts_has_figure(all->overview, card->stated_ms),
			  "overview");
	crosscheck_expect(check, CROSS_shown, accounts_has_figure(all->page, card->stated_ms),
			  "page");
}

static bool crosscheck_chapter(const struct trace *trace, int index)
{
	const struct story_chapter *chapter = &trace->story->chapters[index];
	const bool is_last = index + 1 == trace->story->chapter_count;
	struct crosscheck check = crosscheck_begin(
		trace, plot_word(chapter->plot), index == 0 ? 0 : chapter->from_s - EARLY_S,
		is_last ? trace->length_s : chapter[1].from_s - EARLY_S);
	/* A node without a VIP has no stop that could fail. */
	const bool is_mere_standby =
		chapter->plot == PLOT_STUCK_STANDBY && check.facts[FACT_FENCING] == 0;
	const enum story_plot plot = is_mere_standby ? PLOT_STANDBY : chapter->plot;
	check.least = plots[plot].least;
	check.most = plots[plot].most + (check.blind_s > 0);
	check.is_by_operator = plots[plot].is_by_operator;
	for (enum account_output output = 0; output < OUTPUT_HOOK; output++) {
		crosscheck_with_card(&check, output);
		crosscheck_with_clients(&check, output);
		if (output != OUTPUT_OUTAGES)
			crosscheck_incidents(&check, output);
	}
	ACCOUNTS_FOREACH (card, &trace->accounts) {
		if (card->output == OUTPUT_CARD && card->is_incident &&
		    crosscheck_covers(&check, card->from_s))
			crosscheck_card(&check, card);
	}
	crosscheck_requests(&check);
	crosscheck_moments(&check, &trace->accounts.replays[index]);
	if (is_last)
		crosscheck_screens(&check);
	return check.violated == 0;
}

/* A service's row in the report, and its tile. */
static void crosscheck_totals(struct crosscheck *check, int service)
{
	const struct trace *trace = check->trace;
	const struct account_totals *totals = &trace->accounts.totals[service];
	const int chapters = trace->story->chapter_count;
	const int slack_s = SLACK_S * chapters;
	const int failed = check->logs[service].failed;
	bool is_tiled = totals->tile_ms == 0 && check->sums[OUTPUT_OUTAGES].down_ms[service] == 0;
	ACCOUNTS_FOREACH (outage, &trace->accounts)
		is_tiled |= outage->output == OUTPUT_OUTAGES && outage->down_ms[service] > 0 &&
			    crosscheck_is_same(outage->down_ms[service], totals->tile_ms, 1);
	crosscheck_expect(check, CROSS_shown, is_tiled, "tile %" PRId64 "ms", totals->tile_ms);
	crosscheck_expect(check, CROSS_green,
			  totals->up_ms <=
				  (trace->length_s - check->blind_s + slack_s) * INT64_C(1000),
			  "report has %" PRId64 "ms of uptime, but %ds of %ds were blind",
			  totals->up_ms, check->blind_s, trace->length_s);
	const int unseen_s = check->blind_s + (check->blind_s > 0 ? BACKOFF_S * chapters : 0);
	crosscheck_expect(check, CROSS_unknown,
			  totals->unknown_ms <= (unseen_s + slack_s) * INT64_C(1000),
			  "report %" PRId64 "ms, blind %ds", totals->unknown_ms, check->blind_s);
	crosscheck_expect(
		check, CROSS_miscounted,
		check->blind_s > 0 ||
			(totals->least_requests <= failed && failed <= totals->most_requests) ||
			(double)llabs(totals->requests - failed) <=
				crosscheck_slack_requests(check, service) * chapters,
		"report %" PRId64 ", clients %d", totals->requests, failed);
}

bool crosscheck_run(const struct trace *trace)
{
	const struct story *story = trace->story;
	struct crosscheck whole = crosscheck_begin(
		trace, story->chapter_count == 1 ? plot_word(story->chapters[0].plot) : "in all", 0,
		trace->length_s);
	bool ok = true;
	for (int i = 0; i < story->chapter_count; i++)
		ok &= crosscheck_chapter(trace, i);
	for (int i = 0; i < ACCOUNT_SERVICES; i++)
		crosscheck_totals(&whole, i);
	return ok && whole.violated == 0;
}
