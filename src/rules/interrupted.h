/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Services that are down while Pacemaker moves or restarts a resource. Nothing has failed, but clients are not served. */

#pragma once

struct rule_context;

/* The last part of rule_resource_stopped(): reports those that no problem explains yet. */
void interrupted_report(struct rule_context *ctx);
