/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Brings the recorded diagnosis into an account. It has the causes, while states, operations and
 * counters have the more exact times. Pure. */

#pragma once

#include "history/outages/account.h"

/* A time in which the recorder had a service down for one root cause. */
struct diagnosed_outage {
	const char *service;
	const char *problem; /* its code and subject */
	const char *cause;
	int64_t cause_ms; /* how long the problem had this sentence */
	int64_t from_ms;
	int64_t to_ms;
	/* Neither inferred, nor from counters, whose problems outlast a fault, nor from Pacemaker's
	 * status of a resource, which the account checks against the hosts' reports. */
	bool is_observed;
};

/* `diagnosed` has struct diagnosed_outage, by time for each service. Time in which the state of a
 * service is unknown stays unknown. */

/* Adds the observed outages during which the account has no failure. Then explains all outages,
 * so that their events have the cause. */
void account_diagnosed_add(struct account *account, const struct vec *diagnosed);

/* Adds the remaining time, such as that around a restart. Call it after account_correct(). */
void account_diagnosed_extend(struct account *account, const struct vec *diagnosed);

/* Gives each outage of a service the root cause that held longest during it, unless that was for
 * less than a quarter of it. Call it again when their times are final. */
void account_diagnosed_explain(struct account *account, const struct vec *diagnosed);
