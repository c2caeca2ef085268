/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the host's IP and MAC addresses for the network document. */

#pragma once

#include <ifaddrs.h>

#include "model/network/facts.h"

void host_addresses_report(const struct ifaddrs *all, struct arena *arena,
			   struct network_facts *facts);
