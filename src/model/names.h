/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names and addresses, mostly of hosts, compared as people mean them and never guessed: case and domain do not
 * matter where the rest names one host only, and an address is the same however it is written. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/map.h"

struct arena;

#define NAMES_MAX 256 /* a host name has at most 253 bytes; longer ones are nobody's */
#define NAME_NONE ((size_t)-1)

#define ADDRESS_KEY_SIZE 36

/* Writes one form for all ways to write an IP address: brackets and zone are dropped, IPv4 in IPv6 is
 * IPv4. False where the text is no address. */
bool address_key(const char *text, char key[static ADDRESS_KEY_SIZE]);

/* True for the key of an address that every host has: loopback, unspecified, link-local. */
bool address_key_is_local(const char *key);

/* As address_key(), but also false for an address that every host has. */
bool names_routable_key(const char *text, char key[static ADDRESS_KEY_SIZE]);

/* The address_key() of the address_host() of a text. */
bool names_host_key(const char *text, char key[static ADDRESS_KEY_SIZE]);

/* Whether the address_host() of a text is an address that every host has. */
bool names_is_local_host(const char *text);

/* Whether two IP addresses of one family agree in their first `bits`. */
bool names_share_subnet(const char *a, const char *b, size_t bits);

/* Copies the host of "10.0.0.1:80", "[2001:db8::1]:80", "2001:db8::1" or "name:80". False where there is
 * none or it does not fit. */
bool address_host(const char *text, char *host, size_t size);

/* The port of "10.0.0.1:80" or "[2001:db8::1]:80"; -1 if there is none. `address` may be NULL. */
int names_address_port(const char *address);

/* Bytes of a resource's id without the number of an instance: 6 of "galera:0". */
size_t name_base_len(const char *id);

/* Whether Pacemaker makes a resource of this id for a bundle by itself: "web-ip-10.0.0.9", "web-podman-0", "web-0". */
bool name_is_of_bundle(const char *id, size_t len, const char *bundle);

/* Whether an id is this resource's, or that of an instance of it. */
bool name_is_of(const char *id, const char *resource);

/* The value of a resource's id, else of the id without the number of an instance; MAP_NONE: neither is there. `id` may be
 * NULL. */
size_t name_find_instance(const struct map *ids, const char *id);

/* Writes the name with small letters for ASCII's capitals, and returns its length; 0 where it is NULL, empty or too long. */
size_t name_fold(const char *name, char folded[static NAMES_MAX]);

/* Hosts by name. Zero-initialise it; its keys live in the arena of the caller. */
struct name_index {
	struct map full; /* in lower case */
	struct map brief; /* without the domain */
};

void name_index_done(struct name_index *index);
void name_index_add(struct name_index *index, struct arena *arena, const char *name, size_t value);

/* The value of the host of this name; else of the only host whose name is the same without domain; else
 * NAME_NONE. `name` may be NULL. */
size_t name_index_find(const struct name_index *index, const char *name);

/* As name_index_find(), by the whole name alone, and by the name without domain alone. */
size_t name_index_find_full(const struct name_index *index, const char *name);
size_t name_index_find_brief(const struct name_index *index, const char *name);

/* The addresses that the names of nodes resolve to: the join's last means to tell which node a server of HAProxy is. */
struct addresses {
	const char *name;
	const char *const *items; /* as getent prints them, each once */
	size_t count; /* 0: the name is not known */
};
