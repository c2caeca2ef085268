/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the samples of a service into its outages. */

#pragma once

#include "history/outages/availability.h"
#include "history/outages/sample.h"

/* Notes a service at availability->looked_ms. Its resources must be noted first: they lend their
 * causes. */
void availability_services_read(struct availability *availability,
				const struct sample_entity *service);

/* Notes that a service is no longer observed from availability->looked_ms on. */
void availability_services_end(struct availability *availability,
			       struct availability_entity *service);

/* What shows a new backend to be unused is recorded a moment after its statistics. */
void availability_services_forget_unused(struct availability *availability, const char *name);
