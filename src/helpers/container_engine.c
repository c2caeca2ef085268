/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists containers and reads their logs with docker or podman, without waking an idle engine. */

#include "helpers/container_engine.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"

#define LISTING_FORMAT "--format={{.ID}}|{{.Names}}|{{.Status}}|{{.Ports}}"

/* Live until the process exits. */
static struct container_listing {
	const char *engine;
	bool has_begun;
	struct output_job job;
	bool ok;
	struct bytes text;
} listings[] = { { .engine = "docker" }, { .engine = "podman" } };

bool container_engine_is_up(const char *engine, struct arena *arena)
{
	if (strcmp(engine, "docker") == 0)
		return daemons_has_dockerd(arena);
	return geteuid() == 0 && access("/run/libpod", F_OK) == 0;
}

bool container_engine_query(const char *const *argv, struct arena *arena, struct bytes *out)
{
	bytes_append_string(out, "");
	return container_engine_is_up(argv[0], arena) && output_run(argv, out);
}

/* An ID keeps the name out of the process list (base/hidden_args.h). NULL if there is no such container. */
static const char *container_engine_find_id(const char *engine, const char *name,
					    struct arena *arena)
{
	struct vec all = { 0 };
	const char *id = NULL;
	container_engine_list(engine, arena, &all);
	VEC_FOREACH (const struct container, each, &all) {
		if (strcmp(each->name, name) == 0 ||
		    (id == NULL && text_has_prefix(each->id, name)))
			id = each->id;
	}
	vec_done(&all);
	return id;
}

char *container_engine_inspect(const char *engine, const char *container, const char *format,
			       struct arena *arena)
{
	const char *id = container_engine_find_id(engine, container, arena);
	const char *const argv[] = {
		engine, "inspect", "--type=container", arena_printf(arena, "--format=%s", format),
		id,     NULL
	};
	struct bytes text = { 0 };
	if (id == NULL || !output_run(argv, &text))
		bytes_reset(&text);
	bytes_append_string(&text, "");
	return arena_take(arena, &text);
}

bool container_engine_read_log(const char *engine, const char *container, struct arena *arena,
			       struct bytes *out)
{
	const char *id = container_engine_find_id(engine, container, arena);
	const char *const argv[] = { engine, "logs", "--timestamps", "--tail=1000", id, NULL };
	return id != NULL && output_run_merged(argv, out);
}

/* "Up 2 hours", "Exited (137) 5 seconds ago". 143 is SIGTERM, with which an engine stops it. */
static enum listener_state container_engine_read_status(const char *status)
{
	if (text_has_prefix_of("Exited (0)|Exited (143)|Created", status))
		return LISTENER_STOPPED;
	if (text_has_prefix_of("Exited|Restarting|Dead", status))
		return LISTENER_FAILED;
	return LISTENER_UNKNOWN;
}

static void container_engine_begin(struct container_listing *listing, struct arena *arena)
{
	const char *const argv[] = { listing->engine, "ps",           "--all",
				     "--no-trunc",    LISTING_FORMAT, NULL };
	listing->has_begun = true;
	if (!output_programs_are_late() && container_engine_is_up(listing->engine, arena))
		output_begin(&listing->job, argv);
}

void container_engine_forget_lists(void)
{
	for (size_t i = 0; i < ARRAY_SIZE(listings); i++) {
		output_end(&listings[i].job, NULL);
		bytes_reset(&listings[i].text);
		listings[i].has_begun = listings[i].ok = false;
	}
}

void container_engine_begin_lists(struct arena *arena)
{
	container_engine_forget_lists();
	for (size_t i = 0; i < ARRAY_SIZE(listings); i++)
		container_engine_begin(&listings[i], arena);
}

static void container_engine_add_line(char *line, struct vec *out)
{
	const char *id = strsep(&line, "|");
	char *names = strsep(&line, "|");
	const char *status = strsep(&line, "|");
	if (line == NULL)
		return;
	/* podman also lists the ports of a stopped container. */
	const char *ports = text_has_prefix(status, "Up") ? line : "";
	/* Docker adds a name such as "web/db" for each link to it. */
	for (const char *name; (name = strsep(&names, ",")) != NULL;) {
		if (strchr(name, '/') == NULL)
			VEC_ADD(out, struct container, id, name,
				container_engine_read_status(status), ports);
	}
}

bool container_engine_list(const char *engine, struct arena *arena, struct vec *out)
{
	struct container_listing *listing = &listings[strcmp(engine, "docker") == 0 ? 0 : 1];
	if (!listing->has_begun)
		container_engine_begin(listing, arena);
	if (listing->job.pid != 0)
		listing->ok = output_finish(&listing->job, &listing->text);
	if (!listing->ok)
		return false;
	char *rest = arena_strdup(arena, listing->text.data);
	for (char *line; (line = output_next_line(&rest)) != NULL;)
		container_engine_add_line(line, out);
	return true;
}

bool container_engine_has_storage(const char *engine)
{
	if (strcmp(engine, "docker") == 0)
		return access("/var/lib/docker", F_OK) == 0;
	return access("/var/lib/containers", F_OK) == 0;
}
