/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the samples of a service into its outages. */

#pragma once

#include "history/outages/account.h"
#include "history/outages/sample.h"

/* Notes a service at account->looked_ms. Its resources must be noted first: they lend their causes. */
void account_services_read(struct account *account, const struct sample_entity *service);

/* Notes that a service is no longer observed from account->looked_ms on. */
void account_services_end(struct account *account, struct account_entity *service);

/* What shows a new backend to be unused is recorded a moment after its statistics. */
void account_services_forget_unused(struct account *account, const char *name);
