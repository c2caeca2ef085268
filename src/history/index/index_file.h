/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The file of a period, beside the segments of its recording. */

#pragma once

#include "base/error.h"
#include "history/index/index.h"

struct index_files {
	const char *dir;
	uint32_t settings; /* a hash of those that affect the diagnosis; each has its own files */
	uint64_t program; /* identifies the build, since another one may diagnose differently */
};

/* Fills the parts. False if the file is missing or damaged, or from other inputs or another build. */
bool index_file_read(const struct index_files *files, struct index_period *period);

/* Writes the file completely or not at all. */
bool index_file_write(const struct index_files *files, const struct index_period *period,
		      struct error *err);
