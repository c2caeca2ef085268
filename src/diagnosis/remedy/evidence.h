/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The gate for all steps, whichever rule or remedy has added them: one that changes something needs
 * evidence at its target, and must address the reason if that is known. */

#pragma once

#include <stdbool.h>

#include "diagnosis/remedy/finder.h"

struct node_service;
struct reason;

/* Removes the steps of the current problem that the facts do not support. */
void evidence_check_steps(struct remedy_finder *f);

/* Whether a problem reports on a server that passes its health checks, or on all of a backend's. */
bool evidence_is_of_servers(const struct problem *problem);

/* What problems say of one such server in particular. */
enum remedy_server_rating evidence_server_rating(const struct remedy_finder *f,
						 const struct hap_row *row);

bool evidence_starts_unit(const struct remedy_step *step);

/* The node's report on the unit or container that a step starts, or NULL. */
const struct node_service *evidence_find_unit(const struct remedy_finder *f,
					      const struct remedy_step *step);

/* Whether a program has logged that it cannot reach another one. `reason` may be NULL. */
bool evidence_points_to_peer(const struct reason *reason);
