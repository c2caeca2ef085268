/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What tells clusters apart if the configuration does not name them. Their own names cannot: many
 * are called "hacluster", and a keepalived site has none. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;
struct cluster;
struct cluster_settings;

#define SITE_KEYS_MAX 64

enum site_key {
	SITE_ROUTE, /* an ssh host, URL, file or command that leads to it, or this host */
	SITE_HOST, /* a host's name with its MAC address */
	SITE_NODE, /* the name of a Pacemaker member */
	SITE_RING, /* a corosync address */
	SITE_VIP,
	SITE_KEY_COUNT
};

/* Hashes, because a route can hold a secret. */
struct site_keys {
	uint32_t count;
	uint32_t items[SITE_KEYS_MAX];
};

struct site_id {
	const char *name; /* the configured one, which makes the keys unnecessary; or NULL */
	bool is_implied; /* no source was given, and none has been read */
	struct site_keys keys[SITE_KEY_COUNT];
};

/* Evidence that two sites are one cluster. A higher sum is stronger. */
enum {
	SITE_SAME_ROUTE = 1,
	SITE_SAME_PARTS = 2,
};

/* What is known before the cluster is read. It borrows the name. */
struct site_id site_of_settings(const struct cluster_settings *settings);

/* Adds what a reading shows. Returns whether that is new. */
bool site_observe(struct site_id *site, const struct cluster *cluster);

/* Adds the routes of `news`, and takes each other kind of key that it has. Returns whether anything
 * has changed. */
bool site_update(struct site_id *site, const struct site_id *news);

/* Ignores a key that is known or does not fit. */
void site_add_key(struct site_keys *keys, uint32_t key);
void site_drop_routes(struct site_id *site, const struct site_id *other);

/* Whether more than routes are known. */
bool site_has_parts(const struct site_id *site);

/* Returns SITE_SAME_* bits; 0 for different clusters. */
unsigned site_compare(const struct site_id *a, const struct site_id *b);

/* The first hosts through which a remote cluster is read: "lb1,lb2". NULL for any other. */
const char *site_label(const struct cluster_settings *settings, struct arena *arena);
