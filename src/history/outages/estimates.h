/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An outage that is estimated from states or events is an observation like any other
 * (model/downtime.h). Pure. */

#pragma once

#include "history/outages/availability.h"

/* Adds an estimate to an entity's outages, which are in order. If it is part of earlier ones, the
 * first of them keeps its cause. One whose end was not seen stays apart, since the state after it
 * was unknown. */
void estimates_add(struct vec *outages, struct availability_outage estimate);
