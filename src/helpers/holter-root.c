/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a command as root for the sudoers file, if its role allows it: "holter-root-read crm_mon …".
 * This file is compiled into one program for each role, so a sudo rule only has to name that. */

#include <errno.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/num.h"
#include "base/program.h"
#include "base/text.h"
#include "helpers/as_root.h"
#include "helpers/masked.h"
#include "helpers/proc/output_read.h"
#include "helpers/rights/rights.h"
#include "model/cib_wire.h"

#define SBD_CONFIG_MAX ((size_t)1 << 20)

/* Makefile.am names it. */
#ifndef ROLE
#define ROLE RIGHTS_NONE
#endif

/* sbd opens its device for writing, which would arm /dev/watchdog. collectors/node_tools.c reads the same files. */
static bool holter_root_is_sbd_device(const char *device)
{
	struct bytes config = { 0 };
	output_read_tail("/etc/sysconfig/sbd", SBD_CONFIG_MAX, &config);
	bytes_append_string(&config, "\n");
	output_read_tail("/etc/default/sbd", SBD_CONFIG_MAX, &config);
	bool listed = rights_is_sbd_device(config.data, device);
	bytes_done(&config);
	return listed;
}

/* For any other path, stat would reveal whether it exists. */
static bool holter_root_is_mount_point(const char *path)
{
	FILE *table = setmntent("/proc/self/mounts", "re");
	if (table == NULL)
		return false;
	const struct mntent *entry = getmntent(table);
	while (entry != NULL && strcmp(entry->mnt_dir, path) != 0)
		entry = getmntent(table);
	bool found = entry != NULL;
	endmntent(table);
	return found;
}

/* A name like "db" or "cafe" can also be the prefix of a container ID, so the engine has to resolve it. */
static bool holter_root_is_open_container(const char *engine, const char *name)
{
	if (name[strspn(name, "0123456789abcdef")] != '\0')
		return true;
	const char *const argv[] = {
		engine, "inspect", "--type=container", "--format={{.Name}}", "--", name, NULL,
	};
	struct bytes answer = { 0 };
	char *rest = output_run(argv, &answer) ? answer.data : NULL;
	const char *resolved = rest == NULL ? NULL : output_next_line(&rest);
	bool is_open = resolved != NULL && !rights_is_bundle_container(resolved);
	bytes_done(&answer);
	return is_open;
}

/* Returns why the role may not run a command of `count` words, or NULL. */
static const char *holter_root_refusal(enum rights role, const char *const *words, int count,
				       bool was_split)
{
	static const char not_in_role[] = "this role does not allow the command";
	if (!rights_include(role, rights_for(words)) || (was_split && !rights_may_split(words)))
		return not_in_role;
	if (strcmp(words[0], "tail") == 0 && count != 5)
		return not_in_role;
	if (strcmp(words[0], "sbd") == 0 && (count != 4 || !holter_root_is_sbd_device(words[2])))
		return "the device is not in SBD_DEVICE";
	if (strcmp(words[0], "stat") == 0 && (count != 5 || !holter_root_is_mount_point(words[4])))
		return "the directory is not a mount point";
	if (text_is_choice("docker|podman", words[0]) &&
	    !holter_root_is_open_container(words[0], words[count - 1]))
		return "the container does not exist or belongs to a Pacemaker bundle";
	return NULL;
}

/* Runs an allowed command, and returns its exit status. */
static int holter_root_run(const char *self, char **words, struct arena *arena)
{
	int64_t size;
	/* "tail -c SIZE -- LOG" */
	if (strcmp(words[0], "tail") == 0)
		return num_i64(words[2], 0, INT32_MAX, &size) ? masked_tail(words[4], (size_t)size)
							      : EXIT_FAILURE;
	if (rights_prints_secrets(words[0]))
		return masked_run(words, rights_find_identifier((const char *const *)words));
	int directory = (int)(strrchr(self, '/') + 1 - self);
	execvp(text_has_prefix(words[0], "holter-")
		       ? arena_printf(arena, "%.*s%s", directory, self, words[0])
		       : words[0],
	       words);
	fprintf(stderr, "%s: %s\n", words[0], strerror(errno));
	return 127;
}

int main(int argc, char **argv)
{
	const char *self = program_self();
	argv = hidden_args_erase(argv, 1);
	const int given_count = argc;
	argc = hidden_args_join(argc, argv);
	as_root_exit_if_noexec();
	if (argc == 2 && strcmp(argv[1], AS_ROOT_PROBE) == 0)
		return EXIT_SUCCESS;
	if (argc < 2 || self == NULL) {
		fprintf(stderr, "usage: %s PROGRAM [ARGUMENT...]\n", argv[0]);
		return EXIT_FAILURE;
	}
	setenv("PATH", AS_ROOT_PATH, 1);
	setenv(RIGHTS_BY_ROLE, "1", 1);
	/* holter-cib-watch would not mask its status. */
	unsetenv(CIB_WIRE_STATUS_VARIABLE);
	const char *refusal = holter_root_refusal(ROLE, (const char *const *)argv + 1, argc - 1,
						  argc != given_count);
	if (refusal != NULL) {
		fprintf(stderr, "%s: %s\n", argv[0], refusal);
		return EXIT_FAILURE;
	}
	struct arena *arena = arena_new();
	int status =
		holter_root_run(self, rights_reduce((const char *const *)argv + 1, arena), arena);
	arena_free(arena);
	return status;
}
