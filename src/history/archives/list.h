/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of stores. */

#pragma once

#include "history/archives/store.h"

#define SAVED_STORES(X) \
	X(saved_store_snapshot) /* JSON written by holter snapshot */ \
	X(saved_store_archive) /* a tar, packed or not */ \
	X(saved_store_recording) /* written by holter record */ \
	X(saved_store_directory) /* a directory, also with subfolders; or a single document */

#define X(name) extern const struct saved_store name;
SAVED_STORES(X)
#undef X

/* `open` of saved_store_directory for several directories, archives and documents. */
void *directory_open_all(const char *const *paths, size_t count, struct saved_list *list,
			 struct error *err);
