/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/requests_account.h"

#include <sys/param.h>

struct requests_account requests_account(const struct served_proxy *served)
{
	const struct served_readings *r = served->readings;
	if (r == NULL || requests_span_ms(r) < 0)
		return (struct requests_account){ .span_ms = -1 };
	const struct served_counts *from =
		served->is_current && r->changed.ms > r->first.ms ? &r->changed : &r->first;
	const int64_t requests = requests_increase(from, &r->last, SERVED_REQUESTS);
	struct requests_account account = { .span_ms = r->last.ms - from->ms,
					    .all = requests,
					    .usual = (int64_t)(served->usual * 1000),
					    .level = served->level };
	/* A frontend does not count which backend has lost a request. */
	if (served->proxy->row->type == HAP_FRONTEND) {
		account.failed = requests_count_errors(from, &r->last);
		return account;
	}
	const bool is_http = served->proxy->row->numbers[HAP_HRSP_5XX] >= 0;
	int64_t most = 0;
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++) {
		const struct failure_mode *mode = requests_mode_at(i);
		if (mode->type != HAP_BACKEND || mode->surge.least > 0)
			continue;
		int64_t lost = requests_count_lost(mode, served, from);
		lost = mode->of == SERVED_HANGING ? requests_count_hanging(served).lost
						  : MIN(lost, requests);
		account.refused += mode->fate == SERVED_REFUSED ? lost : 0;
		account.failed +=
			mode->fate == SERVED_FAILED || mode->fate == SERVED_WAITING ? lost : 0;
		/* A request by HTTP counts when it ends. */
		account.all += mode->fate == SERVED_WAITING && is_http ? lost : 0;
		account.cut += mode->fate >= SERVED_CUT_OFF ? lost : 0;
		if (lost > most) {
			most = lost;
			account.why = mode->why;
		}
	}
	return account;
}

int64_t requests_account_answered(const struct requests_account *account)
{
	int64_t lost = account->refused + account->failed + account->cut;
	if (account->span_ms < 0 || account->all == 0)
		return -1;
	if (lost >= account->all)
		return 0;
	const int64_t rounded = ((account->all - lost) * 1000 + account->all / 2) / account->all;
	return rounded == 1000 && lost > 0 ? 999 : rounded;
}
