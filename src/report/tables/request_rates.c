/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a proxy's recent request and error rates for display. */

#include "report/tables/request_rates.h"

#include <sys/param.h>

struct request_rates request_rates(const struct served_proxy *served)
{
	const struct served_readings *r = served->readings;
	if (r == NULL || requests_span_ms(r) < 0)
		return (struct request_rates){ .span_ms = -1 };
	const struct served_counts *from =
		served->is_current && r->changed.ms > r->first.ms ? &r->changed : &r->first;
	const int64_t requests = requests_increase(from, &r->last, SERVED_REQUESTS);
	struct request_rates rates = { .span_ms = r->last.ms - from->ms,
				       .all = requests,
				       .usual = (int64_t)(served->usual * 1000),
				       .level = served->level };
	/* A frontend does not count which backend has lost a request. */
	if (served->proxy->row->type == HAP_FRONTEND) {
		rates.failed = requests_count_errors(from, &r->last);
		return rates;
	}
	const bool is_http = served->proxy->row->numbers[HAP_HRSP_5XX] >= 0;
	int64_t most = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++) {
		const struct failure_mode *mode = requests_mode_at(i);
		if (mode->type != HAP_BACKEND || mode->refusal.kind != REFUSAL_NONE)
			continue;
		int64_t lost = requests_count_lost(mode, served, from);
		lost = mode->of == SERVED_HANGING ? requests_count_hanging(served).lost
						  : MIN(lost, requests);
		rates.refused += mode->fate == SERVED_REFUSED ? lost : 0;
		rates.failed +=
			mode->fate == SERVED_FAILED || mode->fate == SERVED_WAITING ? lost : 0;
		/* A request by HTTP counts when it ends. */
		rates.all += mode->fate == SERVED_WAITING && is_http ? lost : 0;
		rates.cut += mode->fate >= SERVED_CUT_OFF ? lost : 0;
		if (lost > most) {
			most = lost;
			rates.why = mode->why;
		}
	}
	return rates;
}

int64_t request_rates_answered(const struct request_rates *rates)
{
	int64_t lost = rates->refused + rates->failed + rates->cut;
	if (rates->span_ms < 0 || rates->all == 0)
		return -1;
	if (lost >= rates->all)
		return 0;
	const int64_t rounded = ((rates->all - lost) * 1000 + rates->all / 2) / rates->all;
	return rounded == 1000 && lost > 0 ? 999 : rounded;
}
