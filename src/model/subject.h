/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a row, a page or a command is about: the entity's kind, and the key by which it is found
 * again in the next cluster. A value to copy about; that the entity is still there is for whoever
 * looks it up to see. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;

#define SUBJECT_KEY_SIZE 256

/* X(enumerator, word, key). The key is the one that the table of such entities gives a row. */
#define SUBJECTS(X) \
	X(SUBJECT_CLUSTER, "cluster", "none") \
	X(SUBJECT_NODE, "node", "cluster_node.name") \
	X(SUBJECT_RESOURCE, "resource", "cluster_resource.key") \
	X(SUBJECT_PROXY, "proxy", "any row of HAProxy: \"server haproxy1 nova_api/ctl2\"") \
	X(SUBJECT_SERVICE, "service", "instance and backend: \"haproxy1 nova_api\"") \
	X(SUBJECT_PATH, "path", "the name of a service, with or without HAProxy") \
	X(SUBJECT_PROBLEM, "problem", "code and subject: \"node-unclean:ctl2\"") \
	X(SUBJECT_FAILURE, "failed action", "history key, node and call") \
	X(SUBJECT_FENCING, "fencing", "target, time and client") \
	X(SUBJECT_EVENT, "event", "event.number") \
	X(SUBJECT_SOURCE, "source", "snapshot_source.name") \
	X(SUBJECT_LINK, "link", "corosync node, link and peer") \
	X(SUBJECT_BAN, "constraint", "id and node") \
	X(SUBJECT_TICKET, "ticket", "pcmk_ticket.id") \
	X(SUBJECT_HOP, "hop", "the URL of a probe, or the address of a VIP on no known node") \
	X(SUBJECT_INCIDENT, "incident", "live_incident.id")

#define X(id, ...) id,
enum subject_kind {
	SUBJECT_NONE = 0, /* nothing in particular */
	SUBJECTS(X) SUBJECT_KIND_COUNT
};
#undef X

struct subject {
	enum subject_kind kind;
	char key[SUBJECT_KEY_SIZE]; /* as the source wrote it: whoever prints cleans it */
	bool is_merged; /* a backend or server that also stands for its copies in other HAProxys */
};

/* The entity with this key; nothing where the key is NULL or too long, since half a key names
 * another entity. False then. */
bool subject_set(struct subject *subject, enum subject_kind kind, const char *key);

/* Writes the key of a problem. */
void subject_problem_key(const char *code, const char *about, char *out, size_t size);

/* What a problem is about; the key of any other subject. */
const char *subject_about(const struct subject *subject);

/* Nothing is the same as nothing. */
bool subject_is_same(const struct subject *a, const struct subject *b);

/* "node", "resource"; "nothing" for SUBJECT_NONE. */
const char *subject_word(enum subject_kind kind);

/* "node ctl2", "resource web/vip", "server haproxy1 nova_api/ctl2", "the cluster", cut to fit. Returns `out`. */
const char *subject_text(const struct subject *subject, char *out, size_t size);

/* A part of a cluster, by kind and name: a node, a group and a backend may all have the same name. Unlike a subject, which is one
 * row of a table, an entity covers all instances of a clone, and a server in every HAProxy. */
enum entity_kind {
	ENTITY_CLUSTER = 0, /* has no name */
	ENTITY_NODE,
	ENTITY_RESOURCE, /* by its id */
	ENTITY_APPLICATION, /* by the id of its resource */
	ENTITY_TICKET,
	ENTITY_LINK, /* of corosync: "node2/link0" */
	ENTITY_SOURCE, /* snapshot_source.name */
	ENTITY_HAPROXY, /* a process: cluster_instance.name */
	ENTITY_CERTIFICATE, /* by its file */
	ENTITY_FRONTEND,
	ENTITY_BACKEND,
	ENTITY_SERVER, /* "nova_api/ctl2" */
	ENTITY_LISTENER, /* "nova_api/sock-1" */
	ENTITY_VIP, /* by its address, if it is no resource */
	ENTITY_UNIT, /* or a container; the location of a fault, and never the subject of a problem */
};

/* Borrows its strings. */
struct entity {
	enum entity_kind kind;
	const char *name;
	const char *
		node; /* where a server, a link, a HAProxy or one instance of a resource is; or NULL */
	const char *proxy; /* the frontend or backend that it is, or is part of; or NULL */
};

struct entities {
	struct entity *items;
	size_t count;
	size_t cap;
};

/* The name of an ENTITY_LINK. `node` may be NULL. */
const char *subject_of_link(const char *node, int id, struct arena *arena);

bool subject_thing_is(const struct entity *entity, enum entity_kind kind, const char *name);

/* The id of the resource that an entity is, or whose application it is; else NULL. */
const char *subject_resource(const struct entity *entity);

/* Whether an entity is this resource, its application, or one of its instances ("web:1"). */
bool subject_is_of_resource(const struct entity *entity, const char *id);

/* The name of the node that an entity is, else NULL. */
const char *subject_node(const struct entity *entity);

/* Appends an entity, unless it has no name. */
void subject_add_thing(struct entities *entities, struct entity entity, struct arena *arena);
