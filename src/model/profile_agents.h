/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How resource agents and fence agents behave, one row each. The agents of one application
 * (profile.h) differ in this, and most agents run none. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum agent_flag {
	AGENT_ADDRESS = 1 << 0, /* it leads clients to its node */
	AGENT_HOLDS_ADDRESS = 1 << 1, /* on the node itself; others make a cloud route it */
	AGENT_SHARES_ADDRESS = 1 << 2, /* that of another member of its group */

	AGENT_CARRIER = 1 << 3, /* it can run anything */
	AGENT_CONTAINER = 1 << 4, /* a bundle can use it */
	AGENT_DOCKER_CLI = 1 << 5, /* it is named after a program with Docker's commands */
	AGENT_COMPOSE = 1 << 6,
	AGENT_WATCHES = 1 << 7, /* it only measures or notifies */
	AGENT_PINGS = 1 << 8,
	AGENT_OWN_TOOLS = 1 << 9, /* only a tool on each node shows its state */
	AGENT_SAP_INSTANCE = 1 << 10,

	AGENT_MIRROR = 1 << 11, /* a replicated block device */
	AGENT_RAID = 1 << 12,
	AGENT_VOLUMES = 1 << 13, /* a volume group or pool */
	AGENT_FILESYSTEM = 1 << 14,
	AGENT_DISKLESS = 1 << 15, /* it needs none of these */
	AGENT_LOCK_MANAGER = 1 << 16,
	AGENT_GRANTS_LOCKS = 1 << 17, /* on shared storage */
	AGENT_NEEDS_LOCKS = 1 << 18,

	AGENT_NEEDS_NOTIFY = 1 << 19, /* in a promotable clone */
	AGENT_NEEDS_PROMOTION = 1 << 20, /* it never serves without one */
	AGENT_ONE_PRIMARY = 1 << 21, /* a database whose other instances reject writes */
	AGENT_ALL_PRIMARY = 1 << 22, /* every instance should be promoted */
	AGENT_FOLLOWS_VIP = 1 << 23, /* standbys reach the primary through a VIP */
	AGENT_REPLICA_QUERY = 1 << 24, /* only SHOW SLAVE STATUS shows whether it replicates */
	AGENT_ESSENTIAL = 1 << 25, /* a primary is of no use without it */

	AGENT_SBD = 1 << 26,
	AGENT_UNFENCES = 1 << 27, /* it cuts off storage, and must restore access */
	AGENT_AWAITS_DUMP = 1 << 28, /* it powers nothing off */
	AGENT_RACE_FREE = 1 << 29, /* two nodes cannot fence each other with it */
	AGENT_FOR_TESTS = 1 << 30, /* it cannot fence a dead node */
};

#define PROFILE_PARAMETERS 2

/* A flag that an agent has only if a parameter is set. */
struct profile_option {
	enum agent_flag flag;
	const char *parameter;
	const char *values; /* "a|b"; NULL: any */
};

/* A parameter that must differ from resource to resource. */
struct profile_unique {
	const char *parameter;
	const char *what;
};

/* The highest promotion score that an agent gives a replica beside a working primary. */
struct profile_score {
	int32_t most; /* 0: unknown */
	/* In either of these cases, it is 1: */
	const char *only_with; /* neither this parameter nor a replica's OCF_CHECK_LEVEL is set */
	const char *unless; /* this parameter is true */
};

struct profile_agent {
	const char *type;
	const char *providers; /* that publish it, as "a|b"; NULL: heartbeat */
	unsigned flags;
	bool needs_no_monitor; /* another agent monitors its processes */
	bool starts_as_primary; /* its server accepts writes until the agent has demoted it */
	const char *address[PROFILE_PARAMETERS]; /* the parameter with it, then its former name */
	struct profile_option options[PROFILE_PARAMETERS];
	struct profile_unique unique[PROFILE_PARAMETERS];
	struct profile_score replica_score;
	const char
		*attribute; /* a pattern for the node attributes that it sets by default, or NULL */
	int64_t token_ms; /* the token timeout that its cloud recommends, or 0 */
	int64_t fencing_ms; /* how long `cloud` can take to fence a node, or 0 */
	const char *cloud;
};

/* All rows in turn; NULL after the last. */
const struct profile_agent *profile_agents_at(size_t index);

/* The row of a type, whatever its class and provider. NULL and unknown types get an empty row. */
const struct profile_agent *profile_agents_find(const char *type);

/* The same for "ocf:PROVIDER:TYPE"; other classes get the empty row. */
const struct profile_agent *profile_agents_find_ocf(const char *agent);

/* The same, but only from its own publisher: a site's copy may behave differently. */
const struct profile_agent *profile_agents_find_stock(const char *agent);

/* Whether a type has one of these flags. */
bool profile_agents_has(const char *type, unsigned flags);

/* How a file system can be mounted more than once. */
enum profile_sharing {
	SHARING_NONE = 0,
	SHARING_LOCAL, /* on one node */
	SHARING_LOCKS, /* on several, through the DLM */
	SHARING_NETWORK,
};

/* By the Filesystem agent's fstype, which may be NULL. */
enum profile_sharing profile_agents_sharing(const char *fstype);
