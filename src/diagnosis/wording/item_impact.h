/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Who is affected by an item. Its statement and its impact together name nothing twice. */

#pragma once

#include "diagnosis/wording/item.h"

/* The impact that the rules have found, if it is known and about this item; else NULL. */
const struct impact *item_impact(const struct item *item);

/* problems.users, whose "every service is up" is a fixed value for scripts. People read which
 * services are degraded instead. */
const char *item_impact_overall(const struct problems *problems, struct arena *arena);

/* The same in fewer columns. Unlike impact_short(), it still names each service that is hit. NULL
 * if there is no such form. */
const char *item_impact_terse(const struct problems *problems, struct arena *arena);

/* Whether an item is critical, and its impact is good news. Only a row labeled as the impact may
 * then give it. Beside the state, it would read as a contradiction. */
bool item_impact_is_reassurance(const struct item *item);

/* What stands beside the state instead; or NULL. */
const char *item_impact_risk(const struct item *item, struct arena *arena);

/* The item's impact as a sentence, or else the services that its incident lists. NULL: unknown. */
const char *item_impact_text(const struct item *item, struct arena *arena);

/* What its outage has cost, once that is over: the record of a failure can keep an incident open for
 * days. NULL or "" if there is nothing to add. */
const char *item_impact_past(const struct item *item, struct arena *arena);

/* item_impact_text() without what its statement and the path of its service show. */
const char *item_impact_beside_path(const struct item *item, struct arena *arena);

/* Its statement, without the affected services that the impact names. */
struct statement item_impact_statement(const struct item *item, struct arena *arena);

/* The service whose path shows it best, or NULL. */
const char *item_impact_service(const struct item *item);
