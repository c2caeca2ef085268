/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the new log records of the daemons around a problem into one ranked list. Pure. */

#pragma once

#include "base/vec.h"
#include "model/traits/trait_documents.h"

enum testimony_role {
	TESTIMONY_FAILING,
	TESTIMONY_NEIGHBOR, /* the failing one talks to it */
	TESTIMONY_PEER, /* it does the same job, and works */
};

struct testimony {
	const char *host;
	enum testimony_role role;
	const struct trait_daemon *report;
	const char *guess; /* the name of a failing daemon that may be unrelated; else NULL */
};

/* `all`: struct testimony. The result borrows their texts. */
struct quotes testimony_merge(const struct vec *all, struct arena *arena);
