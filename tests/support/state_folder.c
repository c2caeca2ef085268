/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/state_folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/attr.h"

static char folder[64];

int state_folder_make(void **state)
{
	(void)state;
	snprintf(folder, sizeof(folder), "/tmp/holter-state-XXXXXX");
	return mkdtemp(folder) == NULL || setenv("XDG_STATE_HOME", folder, 1) != 0;
}

int state_folder_remove(void **state)
{
	static const char *const names[] = {
		"audit.log",          "journal-lab",   "journal-lab.lock",   "journal-a%2Fb",
		"journal-a%2Fb.lock", "inventory-lab", "inventory-lab.lock", ".owners",
	};
	char path[128];
	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		snprintf(path, sizeof(path), "%s/holter/%s", folder, names[i]);
		unlink(path);
	}
	snprintf(path, sizeof(path), "%s/holter", folder);
	rmdir(path);
	return rmdir(folder);
}

const char *state_folder(void)
{
	return folder;
}
