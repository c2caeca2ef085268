/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks for the firewall rule by which keepalived drops the packets for a VIP. Needs root. */

#pragma once

#include "model/network/facts.h"

/* For the first address of an instance. False if that is unknown. */
bool drop_rule_exists(const struct vrrp_instance *instance, struct arena *arena);
