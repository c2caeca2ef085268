/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries docker and podman only if they are in use. Any query starts a stopped Docker through its
 * socket unit, and with it the containers. podman's first one sets up its storage and, for a user
 * other than root, leaves a process behind. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;
struct bytes;

/* Whether "docker" or "podman" can be queried without these effects. */
bool container_engine_is_up(const char *engine, struct arena *arena);

/* As output_run(). There is no output unless the engine, argv[0], is up. */
bool container_engine_query(const char *const *argv, struct arena *arena, struct bytes *out);

/* Fills in a Go template for a container. "" if it is unknown. */
char *container_engine_inspect(const char *engine, const char *container, const char *format,
			       struct arena *arena);

/* Appends the last lines that a container has printed to stdout or stderr, each after its time.
 * False if it is unknown. */
bool container_engine_read_log(const char *engine, const char *container, struct arena *arena,
			       struct bytes *out);

struct container {
	const char *id;
	const char *name;
	enum listener_state state; /* LISTENER_UNKNOWN unless it is down */
	const char *ports; /* "0.0.0.0:8080->80/tcp, 443/tcp"; "" unless it is running */
};

/* Appends all containers, also stopped ones. False if the engine is down or does not respond.
 * A listing is the slowest part of a search, so it is reused until one of the next two is called. */
bool container_engine_list(const char *engine, struct arena *arena, struct vec *out);
void container_engine_forget_lists(void);

/* Starts new listings, which run while the caller does other work. */
void container_engine_begin_lists(struct arena *arena);

/* Whether the engine has been set up on this host, so that it may have containers. */
bool container_engine_has_storage(const char *engine);
