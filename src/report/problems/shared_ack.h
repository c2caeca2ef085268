/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Acknowledgments that the cluster keeps for all operators (model/shared_state.h). They only add
 * words. The problems never have them, so they cannot reach a status, a notification or the bell. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/shared_state.h"
#include "model/world.h"

/* Sets `ack` unless the result is SHARED_COVERS_NOT. */
enum shared_cover shared_ack_find(const struct item *item, int64_t now_ms,
				  const struct shared_entry **ack);

/* Lets the acknowledgments of new problems remember their incidents, from `before`, which may be
 * NULL. Each then lasts through any cause that follows, and ends for good once the incident is worse. */
void shared_ack_follow(struct problems *problems, const struct problems *before);

/* The change that shares an acknowledgment of each matching problem, or removes it if `like` has
 * expired. `like` has its times, user and reason. `subject` may be NULL. Texts are copied. */
struct shared_change shared_ack_make(const struct world_cluster *wc, const char *code,
				     const char *subject, struct shared_entry like,
				     struct arena *arena);
