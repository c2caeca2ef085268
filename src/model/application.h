/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The replicated databases and storage that Pacemaker runs, and whether another node would take over if the one that
 * serves were lost. Found by src/model/applications in the data of all sources. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/remedy.h"
#include "model/severity.h"

/* The role of a node in an application. X(enumerator, word). */
#define APPLICATION_ROLES(X) \
	X(APPLICATION_NONE, "none") /* has no part: by a constraint, or as a majority maker */ \
	X(APPLICATION_PRIMARY, "primary") \
	X(APPLICATION_SECONDARY, "secondary") \
	X(APPLICATION_WORKER, "worker") /* of a site, but not its master nameserver */ \
	X(APPLICATION_MEMBER, "member") /* all are equal */ \
	X(APPLICATION_PROMOTING, "promoting") \
	X(APPLICATION_STARTING, "starting") \
	X(APPLICATION_WAITING, "waiting") /* for a person, or for others */ \
	X(APPLICATION_STOPPED, "stopped") \
	X(APPLICATION_OFFLINE, "offline")

/* The state of an application; the first that applies counts. X(enumerator, word, severity). */
#define APPLICATION_CLASSES(X) \
	X(APPLICATION_TWO_PRIMARIES, "two-primaries", SEVERITY_CRITICAL) \
	X(APPLICATION_TRANSITIONAL, "transitional", SEVERITY_WARNING) \
	X(APPLICATION_NOT_SERVED, "not-served", SEVERITY_CRITICAL) \
	X(APPLICATION_PLANNED, "planned", SEVERITY_WARNING) \
	X(APPLICATION_BY_DESIGN, "by-design", SEVERITY_OK) \
	X(APPLICATION_UNPROTECTED, "unprotected", SEVERITY_CRITICAL) \
	X(APPLICATION_UNKNOWN, "unknown", SEVERITY_WARNING) \
	X(APPLICATION_DEGRADED, "degraded", SEVERITY_WARNING) \
	X(APPLICATION_HEALTHY, "healthy", SEVERITY_OK)

#define X(id, ...) id,
enum application_role { APPLICATION_ROLES(X) APPLICATION_ROLE_COUNT };
enum application_class { APPLICATION_CLASSES(X) APPLICATION_CLASS_COUNT };
#undef X

/* Whether another node would serve if the primary were lost now. */
enum application_takeover {
	TAKEOVER_NONE = 0, /* no question: there is no primary, or no second copy is wanted */
	TAKEOVER_YES,
	TAKEOVER_NO,
	TAKEOVER_UNKNOWN,
};

/* The state of a node's copy. */
enum application_copy {
	COPY_NONE = 0, /* the node has no part */
	COPY_SERVES,
	COPY_READY, /* takes over if the primary is lost */
	COPY_SPARE, /* good, but not meant to take over */
	COPY_BUSY, /* starts, is promoted, or copies missing data */
	COPY_PLANNED, /* a person has taken it out: standby, maintenance */
	COPY_UNKNOWN, /* a fact is missing */
	COPY_BAD,
};

/* An application that holter does not know, as described in the configuration. Names of attributes may have a "%" for
 * the resource's id. */
struct application_rule {
	const char *name;
	const char *agent; /* "ocf:acme:store" */
	const char *role; /* attribute that marks the primary; NULL: Pacemaker's roles do */
	const char *sync; /* attribute with the state of the replication, or NULL */
	const char *const *good; /* values of `sync`; none: all that are not bad */
	size_t good_count;
	const char *const *bad;
	size_t bad_count;
};

struct application_node {
	const char *node;
	const char *site; /* NULL: it has none, or that is not known */
	const char *sync; /* the state of the replication as the agent writes it, or NULL */
	const char *note; /* a fault, or a change under way, with the node's name; NULL: none */
	enum application_role role;
	enum application_copy copy;
	bool out_of_sync; /* the fault of a bad copy: it runs, but does not follow the primary */
	bool is_synchronous; /* each commit on the primary waits for it, until the agent has noticed that it is gone */
	bool current; /* it has the primary's data, even if something else keeps it from taking over */
	/* its agent refuses to start it until a person has acted; a cleanup does not help */
	bool needs_person;
	/* For a primary that another node takes over from only when it is stopped, since its agent only notes a demotion (SAP
	 * HANA): that node, and the step that makes the old primary its secondary. NULL: there is none. */
	const char *successor;
	const struct remedy_step *rejoin;
	bool rejoins_async; /* as an asynchronous secondary */
};

/* The agents whose behavior matters outside of src/model/applications. */
enum application_agent {
	AGENT_OTHER = 0,
	AGENT_DRBD,
	AGENT_GALERA,
	AGENT_HANA,
	AGENT_MYSQL,
	AGENT_PAF,
	AGENT_PGSQL,
	AGENT_PING,
	AGENT_RABBITMQ,
	AGENT_COUNT
};

struct application {
	enum application_agent agent;
	const struct cluster_service *service; /* its backend; NULL: Pacemaker runs it */
	const char *kind; /* for output: "hana" */
	const char *label; /* as shown: "SAP HANA" */
	const char *title; /* with the application's name, if that adds something: "SAP HANA QAS" */
	const char *name; /* "QAS" */
	const char *resource; /* the primitive's id, or the backend's name */
	const char *primary_address; /* the VIP from which its replicas replicate, or NULL */
	const struct application_node *nodes; /* in the order of the cluster's */
	size_t node_count;
	const uint32_t *parts; /* those of `nodes` that have a part */
	size_t part_count;
	size_t first_row; /* its first row in a table with a row for each application and part */
	enum application_takeover takeover;
	enum application_class class;
	const char *state; /* a sentence without its subject: "no node serves" */
	const char *why; /* the reason, or NULL if there is none or `state` has it */
	const char *text; /* `state` and `why` */
	struct advice advice;
	/* a further task for a person: "by hand, and then a cleanup"; or NULL */
	const char *by_hand;
	int64_t since_ms; /* wall clock; -1: not known */
	int64_t after_ms; /* if since_ms is not known: the change came after this; -1: not known */
	int64_t read_ms; /* when the status was read or written; -1: not known */
	int64_t normal_ms; /* how long it may be transitional */
	bool equals; /* all nodes serve */
	/* its agent writes into the CIB, with crm_attribute as root: HANA's each minute */
	bool writes;
	size_t unit; /* the clone, the bundle or the resource: index into cluster.resources, or CLUSTER_NONE */
};

const char *application_role_word(enum application_role role);
const char *application_class_word(enum application_class class);
enum severity application_severity(const struct application *application);

enum mark application_copy_mark(enum application_copy copy);

/* "yes", "no", "unknown"; NULL: no question. */
const char *application_takeover_word(enum application_takeover takeover);

/* The application's entry for a node, or NULL. */
const struct application_node *application_on(const struct application *application,
					      const char *node);

/* The same, or NULL if the node has no part in it. Fast even in a large cluster. */
const struct application_node *application_part(const struct application *application,
						const char *node);
