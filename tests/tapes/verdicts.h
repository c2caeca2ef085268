/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints what holter says about a cluster, whenever that changes. */

#pragma once

#include <stdio.h>

#include "base/bytes.h"
#include "model/world.h"

enum verdicts_form {
	VERDICTS_JSON = 0,
	VERDICTS_HEADLINES, /* the state and the first incident */
	VERDICTS_INCIDENTS, /* also each incident, with its root problems */
	VERDICTS_PROBLEMS, /* also their effects, reasons and first steps */
};

struct verdicts {
	FILE *out;
	enum verdicts_form form;
	int64_t began_ms; /* wall clock */
	struct bytes last;
};

void verdicts_look(struct verdicts *verdicts, const struct world *world);

/* `json` is the input of the on-problem command. */
void verdicts_notify(const struct verdicts *verdicts, const char *json, size_t len);
