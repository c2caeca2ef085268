/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the rules about VIPs share. */

#pragma once

#include "diagnosis/rules/context.h"

struct network_vip;

/* Why a VIP stays on a holder without a working HAProxy; NULL: unknown. `vip` may be NULL. */
const char *vip_why_stays(struct rule_context *ctx, const struct network_vip *vip);

/* Lists a problem below that of another VIP with the same `fault`, which is any unique key. */
void vip_share_fault(struct rule_context *ctx, const struct problem *p, const char *fault);

/* The part of rule_vip_unreachable() for keepalived's own drop rule. */
void vip_report_dropped(struct rule_context *ctx);

/* The part for a holder that has lost its link to the VIP's subnet. IPaddr2 only checks that the
 * address is assigned, so with a second corosync link, the VIP stays there. */
void vip_report_cut_off(struct rule_context *ctx);
