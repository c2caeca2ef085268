/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks the proxies and servers in HAProxy's files, for comparison with the running process. */

#include "helpers/declared_watch.h"

#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/remote_mounts.h"
#include "parsers/declared.h"
#include "parsers/haproxy_model.h"

static void declared_watch_load(struct declared_watch *watch, const struct daemon_process *master)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	struct bytes environment = daemons_read_environment(master->pid);
	daemons_read_haproxy(master, watch->arena, &files);
	/* An unknown environment may override "presetenv". */
	if (master->knows_files && text.len > 0 && daemons_text_is_whole(&files) &&
	    (environment.len > 0 || strstr(text.data, "presetenv") == NULL)) {
		const struct haproxy_file file = { .text = text.data, .len = text.len };
		watch->parsed =
			declared_read(haproxy_model_read(&file, 1, &environment, watch->arena),
				      watch->arena, &watch->count);
	}
	bytes_done(&environment);
	bytes_done(&text);
}

/* A read on a network or cluster file system can block. */
static void declared_watch_read_states(struct declared_proxy *proxies, size_t count,
				       const struct daemon_process *master, struct arena *arena)
{
	struct remote_mounts mounts = { 0 };
	struct map seen = { 0 };
	for (size_t i = 0; i < count; i++) {
		const char *name = proxies[i].state_file;
		if (name == NULL || name[0] != '/' || !map_add(&seen, name, i))
			continue;
		if (mounts.pid == 0)
			mounts = remote_mounts_read(master->pid != 0 ? master->pid : getpid(),
						    arena);
		struct bytes text = { 0 };
		if (!remote_mounts_contain(&mounts, name, arena))
			daemons_read_file(daemons_path(master, name, arena),
					  &(struct daemons_text){ .text = &text });
		if (text.len > 0)
			declared_read_state(text.data, name, proxies, count, arena);
		bytes_done(&text);
	}
	map_done(&seen);
}

const struct declared_proxy *declared_watch_refresh(struct declared_watch *watch,
						    const struct daemon_process *master,
						    int64_t changed_ms, struct arena *arena)
{
	if (watch->master != master->pid || watch->changed_ms != changed_ms) {
		arena_free(watch->arena);
		*watch = (struct declared_watch){ .arena = arena_new(),
						  .master = master->pid,
						  .changed_ms = changed_ms };
		declared_watch_load(watch, master);
	}
	struct declared_proxy *proxies =
		arena_copy(arena, watch->parsed, watch->count, sizeof(*proxies));
	declared_watch_read_states(proxies, watch->count, master, arena);
	return proxies;
}
