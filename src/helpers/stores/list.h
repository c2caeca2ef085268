/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The servers that the node reader asks, one row each: X(asker, members of struct store_kind). */

#pragma once

#define STORE_KINDS(X) \
	X(redis_asker, .profile = "Redis", .programs = "keydb-server|redis-server|valkey-server", \
	  .excluded = "--sentinel|[sentinel]")
