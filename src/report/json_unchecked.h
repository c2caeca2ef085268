/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a status does not cover, in JSON. */

#pragma once

struct cluster;
struct emitter;
struct problems;

/* Writes `not_checked`, and `unread_hosts` if there are any. Both arguments may be NULL. */
void json_unchecked_emit(struct emitter *e, const struct cluster *cluster,
			 const struct problems *problems);
