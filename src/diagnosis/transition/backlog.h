/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The actions that are still to come. Only the scheduler knows them, so a stopped resource counts
 * only if nothing known keeps it stopped, and something ties it to the transition. */

#pragma once

#include "diagnosis/transition/work.h"

/* Completes the units, whose own actions and failures must be marked, and adds to the total. */
void backlog_find(struct pacemaker_work *work);
