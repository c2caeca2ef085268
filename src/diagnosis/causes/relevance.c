/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Filters out log lines that are unrelated to a problem, such as those of an earlier incident. */

#include "diagnosis/causes/relevance.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/mentions.h"
#include "diagnosis/changes/history.h"
#include "model/cluster.h"
#include "model/excerpt.h"
#include "model/live_incident.h"
#include "model/units/error_text.h"

/* Checks and monitors notice most faults within this time. */
#define NOTICED_MS 10000
/* Counters of failed requests can take this long. */
#define COUNTED_MS 30000

/* One problem's lines, as they are judged from the best to the worst. */
struct relevance {
	const struct causes *causes;
	const struct problem *problem;
	int64_t onset_ms; /* 0: unknown */
	int64_t from_ms; /* earlier lines are of another fault; 0: none has qualified yet */
};

bool relevance_has_daemon_fault(const struct problem *p)
{
	switch (p->id) {
	case PROBLEM_BACKEND_MARGIN:
	case PROBLEM_DRAIN_LOST:
	case PROBLEM_SHUTDOWN_LOCK:
	case PROBLEM_STOPGAP_LEFT: return false;
	/* A stop can be planned, and the next start still fail. */
	case PROBLEM_NODE_OFFLINE: return true;
	default:
		return !p->by_person && !problem_has_fact(p, GRADE_PLANNED) &&
		       !problem_is_standing_risk(p) && !problem_is_own_fault(p);
	}
}

int64_t relevance_onset_ms(const struct cluster *c, const struct problem *p, int64_t now_ms)
{
	int64_t onset_ms = 0;
	if (p->since_ms > 0 || p->about.proxy == NULL || p->of_clients)
		return MAX(p->since_ms, 0);
	for (size_t i = 0; i < c->odd_proxy_count; i++) {
		const struct cluster_proxy *server = &c->proxies[c->odd_proxies[i]];
		if (server->row->type != HAP_SERVER || !cluster_is_down(server) ||
		    !same_text(server->row->proxy, p->about.proxy))
			continue;
		/* Where servers have roles, the failed one may have been DOWN all along. */
		if (server->standby != STANDBY_NONE)
			return 0;
		const int64_t age_ms = clock_span_ms(server->row->numbers[HAP_LASTCHG]);
		if (age_ms >= 0)
			onset_ms = MAX(onset_ms, now_ms - age_ms);
	}
	return onset_ms;
}

static bool relevance_has_hit(const struct live_incident *incident, const char *service)
{
	return FIND_BY(incident->costs, incident->cost_count, service, service) != NULL;
}

static bool relevance_is_caused_at(const struct live_incident *incident, const struct problem *p)
{
	const struct entity *at = &incident->cause.about;
	return same_text(at->proxy, p->about.proxy) ||
	       subject_thing_is(at, p->about.kind, p->about.name);
}

int64_t relevance_worked_ms(const struct live_incidents *all, const struct problem *p,
			    int64_t onset_ms)
{
	int64_t worked_ms = 0;
	for (size_t i = 0; all != NULL && i < all->count; i++) {
		const struct live_incident *it = &all->items[i];
		if (it->phase == LIVE_OVER && it->merged_into == NULL && it->ended_ms <= onset_ms &&
		    (relevance_is_caused_at(it, p) ||
		     relevance_has_hit(it, text_or(p->about.proxy, p->service))))
			worked_ms = MAX(worked_ms, MIN(it->ended_ms, onset_ms - NOTICED_MS));
	}
	return worked_ms;
}

int64_t relevance_errors_from_ms(const struct live_incidents *incidents, const struct problem *p)
{
	if (p->since_ms <= 0)
		return 0;
	const int64_t worked_ms = relevance_worked_ms(incidents, p, p->since_ms);
	return MAX(p->since_ms - COUNTED_MS, worked_ms);
}

/* Whether a service fails because of something else. Its incident knows that even after the cause
 * has gone. */
static bool relevance_is_victim(const struct causes *causes, const struct problem *p)
{
	const struct live_incidents *all =
		causes->history == NULL ? NULL : causes->history->incidents;
	for (size_t i = 0; all != NULL && i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		if (relevance_has_hit(it, p->about.proxy) && !relevance_is_caused_at(it, p))
			return true;
	}
	return p->cause != PROBLEM_NO_CAUSE;
}

/* systemd's account of an ordinary start or stop. */
static bool relevance_is_routine(const char *text)
{
	const char *after_unit = text + strcspn(text, " ");
	if (text_has_prefix_of(" Deactivated successfully| Succeeded.| Consumed ", after_unit))
		return true;
	return text_has_prefix_of("Starting |Started |Stopping |Stopped |Reloading|Reloaded ",
				  text) &&
	       error_text_rank(text) == ERROR_RANK_NONE && !error_text_is_complaint(text);
}

/* What HAProxy logs at each reload. The old worker stops all its proxies, which is news only if a
 * frontend is closed. */
static bool relevance_is_of_reload(const struct problem *p, const char *text)
{
	if (text_has_prefix(text, "Proxy ") && strstr(text, " stopped (") != NULL)
		return p->id != PROBLEM_FRONTEND_CLOSED;
	if (text_has_prefix(text, "Former worker "))
		return strstr(text, " exited with code 0 ") != NULL;
	return text_has_prefix_of(
		"New worker |Loading success.|haproxy version is |path to executable is ", text);
}

/* Lines that give no cause: Apache's at each start, corosync's at any loss of a node, and a daemon's
 * last one when Pacemaker is stopping it. */
static bool relevance_is_causeless(const struct problem *p, const char *text)
{
	return text_has_prefix_of("AH00094: Command line|AH00558: |A processor failed|"
				  "A new membership|Failed to receive the leave message|"
				  "Token has not been received|Sync members|Sync left|Members[|"
				  "Completed service synchronization",
				  text) ||
	       (p->id == PROBLEM_TRANSITION_RUNNING && text_contains(text, ", shutting down"));
}

/* systemd's verdict on a unit, which says less than any better line. */
static bool relevance_is_verdict(const char *text)
{
	return strstr(text, ".service: Failed with result") != NULL ||
	       (text_has_prefix(text, "Failed to start ") && strstr(text, ".service") != NULL);
}

static struct relevance relevance_begin(const struct causes *causes, const struct problem *p)
{
	return (struct relevance){ causes, p,
				   relevance_onset_ms(causes->cluster, p, causes->now_ms), 0 };
}

/* How long a fault went unnoticed is unknown, so the best line may precede the onset. But what is
 * much older than both is from when the service worked. */
static bool relevance_accept(struct relevance *r, const struct mention *line, int64_t at_ms)
{
	if (relevance_is_routine(line->text) || relevance_is_of_reload(r->problem, line->text) ||
	    relevance_is_causeless(r->problem, line->text) ||
	    (r->from_ms != 0 && relevance_is_verdict(line->text)) ||
	    mentions_is_of_other(r->causes->cluster, r->problem, line, r->causes->scratch))
		return false;
	if (r->from_ms == 0 && at_ms > NOTICED_MS)
		r->from_ms = (r->onset_ms == 0 ? at_ms : MIN(at_ms, r->onset_ms)) - NOTICED_MS;
	return at_ms == 0 || at_ms >= r->from_ms;
}

/* A plain line from well before the fault shows only that the daemon worked. */
static bool relevance_is_everyday(const struct relevance *r, const struct quote *quote)
{
	return r->from_ms == 0 && quote->score < QUOTE_SCORE_PLAIN + QUOTE_SCORE_NEW &&
	       quote->first_ms != 0 && quote->first_ms < r->onset_ms - NOTICED_MS;
}

struct quotes relevance_sort_quotes(const struct causes *causes, const struct problem *p,
				    struct quotes quotes)
{
	struct relevance r = relevance_begin(causes, p);
	struct quote *sorted = arena_array(causes->arena, quotes.count, sizeof(*sorted));
	size_t related = 0;
	for (size_t i = 0; i < quotes.count; i++) {
		const struct quote *quote = &quotes.items[i];
		const struct mention line = { quote->source, quote->host, quote->text };
		if (!relevance_is_everyday(&r, quote) &&
		    relevance_accept(&r, &line, quote->first_ms)) {
			memmove(&sorted[related + 1], &sorted[related],
				(i - related) * sizeof(*sorted));
			sorted[related++] = *quote;
		} else {
			sorted[i] = *quote;
			sorted[i].score = 0;
		}
	}
	return (struct quotes){ sorted, quotes.count };
}

void relevance_sort_excerpt(const struct causes *causes, const struct problem *p,
			    const struct remedy_step *step, struct excerpt *excerpt)
{
	struct relevance r = relevance_begin(causes, p);
	/* A failed request shows what fails, but never why. */
	if (!relevance_has_daemon_fault(p) ||
	    (step->reads_requests && relevance_is_victim(causes, p)))
		return;
	struct excerpt_line *sorted =
		arena_copy(causes->arena, excerpt->lines, excerpt->count, sizeof(*sorted));
	for (size_t i = 0; i < excerpt->count; i++) {
		const struct excerpt_line found = sorted[i];
		const struct mention line = { excerpt->source, excerpt->node, found.text };
		const size_t related = excerpt->related_count;
		if (!relevance_accept(&r, &line, found.at_ms))
			continue;
		memmove(&sorted[related + 1], &sorted[related], (i - related) * sizeof(*sorted));
		sorted[excerpt->related_count++] = found;
	}
	excerpt->lines = sorted;
}
