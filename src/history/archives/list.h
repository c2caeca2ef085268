/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of stores. */

#pragma once

#include "history/archives/store.h"

#define PAST_STORES(X) \
	X(past_store_snapshot) /* JSON written by holter snapshot */ \
	X(past_store_archive) /* a tar, packed or not */ \
	X(past_store_recording) /* written by holter record */ \
	X(past_store_directory) /* a directory, also with subfolders; or a single document */

#define X(name) extern const struct past_store name;
PAST_STORES(X)
#undef X

/* `open` of past_store_directory for several directories, archives and documents. */
void *directory_open_all(const char *const *paths, size_t count, struct past_list *list,
			 struct error *err);
