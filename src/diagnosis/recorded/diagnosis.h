/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A cluster's diagnosis as a recording stores it (doc/formats/holter-diagnosis-1.md): its state, its
 * problems with their causes, and each service that is not OK. It has no steps, so a recording from
 * elsewhere cannot suggest a command. Pure. */

#pragma once

#include "base/vec.h"
#include "diagnosis/path/graph.h"
#include "model/problem.h"
#include "model/reason.h"

struct diagnosed_problem {
	struct problem problem; /* without its text, hop, reason, change and steps */
	struct reason reason; /* only its kind and subject */
	const char *later_verb; /* one that this build does not know, or NULL */
	/* How far it is from its cause, or 0. A position would change with each new problem above. */
	size_t below;
};

struct diagnosed_service {
	const char *name;
	enum hop_state state;
	enum severity severity; /* of its mark */
	enum severity losing;
	enum reach reach;
	bool probable;
	/* The hop at which its path breaks. */
	enum hop_kind root_kind;
	const char *root_name;
	enum hop_fault root_fault;
	size_t cause; /* the problem that is its root cause, or PROBLEM_NO_CAUSE */
};

struct diagnosis {
	enum severity verdict; /* without a problem, an incident can be worse */
	struct impact impact; /* without its application */
	const char *application; /* the title of that, or NULL */
	struct vec problems; /* struct diagnosed_problem, in the order of struct problems */
	struct vec services; /* struct diagnosed_service */
};

enum diagnosis_detail {
	DIAGNOSIS_FACTS, /* only states and causes: the rest changes while a problem lasts */
	DIAGNOSIS_WHOLE,
};

/* Appends the document, with secrets masked. stored_read() reads its incidents. */
void diagnosis_write(const struct problems *problems, enum diagnosis_detail detail,
		     struct bytes *out);

/* Reads a whole document, with its strings in the arena. False if it is damaged.
 * Otherwise the caller calls diagnosis_done(). */
bool diagnosis_read(const struct bytes *text, struct arena *arena, struct diagnosis *out);
void diagnosis_done(struct diagnosis *diagnosis);

static inline const struct problem *diagnosis_problem(const struct diagnosis *diagnosis, size_t i)
{
	return &((const struct diagnosed_problem *)diagnosis->problems.items)[i].problem;
}
