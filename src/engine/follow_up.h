/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A follow-up decides from the polls which queries are needed (query.h), and adds their answers to
 * the snapshots. */

#pragma once

#include "collectors/source.h"
#include "engine/query.h"
#include "model/snapshot.h"

struct cluster;

/* One kind of follow-up question. All functions may be NULL. `asked` is the kind's own data. */
struct follow_up_kind {
	void (*publish)(void *asked,
			struct snapshot *snapshot); /* adds the newest answers to the snapshot */
	void (*follow)(void *asked,
		       const struct snapshot *snapshot); /* called for each new snapshot */
	void (*joined)(void *asked,
		       const struct cluster *cluster); /* called for each newly joined cluster */
	/* Called each second. `cluster` is the last joined one, or NULL. */
	void (*tick)(void *asked, const struct cluster *cluster);
	void (*refresh)(void *asked); /* reads everything again */
	void (*free)(void *asked); /* after query_done() */
};
