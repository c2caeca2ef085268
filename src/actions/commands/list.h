/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All families of commands: X(symbol of the family). Help and menus have this order. */

#pragma once

#define COMMAND_FAMILIES(X) \
	X(placement_commands) \
	X(resource_commands) \
	X(parameter_commands) \
	X(operation_commands) \
	X(constraint_commands) \
	X(node_commands) \
	X(pacemaker_commands) \
	X(cluster_commands) \
	X(attribute_commands) \
	X(haproxy_commands) \
	X(service_commands) \
	X(daemon_commands) \
	X(evacuate_commands)

struct command_family;

#define COMMAND_DECLARE(symbol) extern const struct command_family symbol;
COMMAND_FAMILIES(COMMAND_DECLARE)
#undef COMMAND_DECLARE
