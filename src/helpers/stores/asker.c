/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/asker.h"

#include "base/arena.h"

void asker_add_condition(struct store_poll *poll, struct store_condition condition)
{
	struct store_report *report = &poll->report;
	if (report->condition_count == ASKER_LIST_MAX)
		return;
	if (report->condition_count == 0)
		poll->conditions = arena_array(poll->arena, ASKER_LIST_MAX, sizeof(condition));
	poll->conditions[report->condition_count++] = condition;
	report->conditions = poll->conditions;
}

void asker_report(struct store_poll *poll, enum store_condition_kind kind, const char *subject,
		  int64_t figure)
{
	const struct store_condition condition = { .kind = kind,
						   .subject = subject,
						   .figure = figure };
	asker_add_condition(poll, condition);
}

void asker_add_follower(struct store_poll *poll, struct store_follower follower)
{
	struct store_report *report = &poll->report;
	if (report->follower_count == ASKER_LIST_MAX)
		return;
	if (report->follower_count == 0)
		poll->followers = arena_array(poll->arena, ASKER_LIST_MAX, sizeof(follower));
	poll->followers[report->follower_count++] = follower;
	report->followers = poll->followers;
}

int64_t asker_round(int64_t figure)
{
	int64_t unit = 1;
	while (figure / unit >= 100)
		unit *= 10;
	return figure / unit * unit;
}
