/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Services that are down while Pacemaker moves or restarts a resource. Nothing has failed, but clients are not served. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct rule_context;

/* The last part of rule_resource_stopped(): reports those that no problem explains yet. */
void interrupted_report(struct rule_context *ctx);

/* Whether a stopped leaf is a VIP that clients miss, so that there is no move or reprobe to wait out. */
bool interrupted_is_vip_lost(const struct rule_context *ctx, size_t leaf);
