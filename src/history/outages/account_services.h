/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability of a service is the state of its path (diagnosis/path/graph.h) over time. */

#pragma once

#include "history/outages/account.h"

/* Notes the state of each service at a moment. Nodes and resources must be noted first: they lend their causes. Sets
 * account->path if it is NULL. */
void account_services_read(struct account *account, const struct cluster *cluster, int64_t at_ms);
