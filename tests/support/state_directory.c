/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/state_directory.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/attr.h"

static char directory[64];

int state_directory_make(void **state)
{
	(void)state;
	snprintf(directory, sizeof(directory), "/tmp/holter-state-XXXXXX");
	return mkdtemp(directory) == NULL || setenv("XDG_STATE_HOME", directory, 1) != 0;
}

int state_directory_remove(void **state)
{
	static const char *const names[] = {
		"audit.log",          "journal-lab",   "journal-lab.lock",   "journal-a%2Fb",
		"journal-a%2Fb.lock", "inventory-lab", "inventory-lab.lock", ".owners",
	};
	char path[128];
	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		snprintf(path, sizeof(path), "%s/holter/%s", directory, names[i]);
		unlink(path);
	}
	snprintf(path, sizeof(path), "%s/holter", directory);
	rmdir(path);
	return rmdir(directory);
}

const char *state_directory(void)
{
	return directory;
}
