/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads optional shared libraries on demand with dlopen(). */

#include "base/library.h"

#include <dlfcn.h>
#include <string.h>

#ifdef __has_feature
#if __has_feature(address_sanitizer)
/* Up to LLVM 16, the leak check can crash on the thread-local storage of a loaded library
 * (google/sanitizers#1322). */
const char *__asan_default_options(void);
const char *__asan_default_options(void)
{
	return "intercept_tls_get_addr=0";
}
#endif
#endif

static void *library_open(const char *title, const char *const *files, struct error *err)
{
	for (size_t i = 0; files[i] != NULL; i++) {
		void *handle = dlopen(files[i], RTLD_LAZY | RTLD_LOCAL);
		if (handle != NULL)
			return handle;
		/* The error for the usual file is more helpful. */
		if (i == 0)
			error_set(err, "cannot load %s: %s", title, dlerror());
	}
	return NULL;
}

void *library_load(const char *title, const char *const *files, const char *const *functions,
		   void *table, struct error *err)
{
	/* POSIX lets a data pointer hold a function's address, C has no cast for that. */
	void *function;
	memcpy(&function, table, sizeof(function));
	if (function != NULL)
		return table;
	void *handle = library_open(title, files, err);
	if (handle == NULL)
		return NULL;
	for (size_t i = 0; functions[i] != NULL; i++) {
		function = dlsym(handle, functions[i]);
		if (function == NULL) {
			error_set(err, "%s is too old: it has no %s", title, functions[i]);
			dlclose(handle);
			memset(table, 0, sizeof(function));
			return NULL;
		}
		memcpy((char *)table + i * sizeof(function), &function, sizeof(function));
	}
	return table;
}
