/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What all users of libcurl share. Only for src/base/io. */

#pragma once

#include <stdbool.h>

#include <curl/curl.h>

#include "base/error.h"
#include "base/io/request.h"
#include "base/library.h"

/* libcurl is loaded when the first URL is read: it brings thirty libraries, which are two thirds of the time in which
 * holter starts and a third of its memory, and most clusters are read without it. Its functions are called as
 * curl->easy_init() and so on. */
#define LIBCURL_FUNCTIONS(F) \
	F(curl_, easy_cleanup) \
	F(curl_, easy_getinfo) \
	F(curl_, easy_init) \
	F(curl_, easy_perform) \
	F(curl_, easy_setopt) \
	F(curl_, easy_strerror) \
	F(curl_, global_cleanup) \
	F(curl_, global_init) \
	F(curl_, multi_add_handle) \
	F(curl_, multi_assign) \
	F(curl_, multi_cleanup) \
	F(curl_, multi_info_read) \
	F(curl_, multi_init) \
	F(curl_, multi_remove_handle) \
	F(curl_, multi_setopt) \
	F(curl_, multi_socket_action) \
	F(curl_, multi_strerror) \
	F(curl_, slist_append) \
	F(curl_, slist_free_all)

struct libcurl {
	LIBCURL_FUNCTIONS(LIBRARY_MEMBER)
};

/* NULL with `err` if it is not installed. */
const struct libcurl *libcurl_load(struct error *err);

/* Sets a request's URL, login and TLS settings, and turns off redirects and proxies. False if this
 * libcurl lacks one of these. */
bool libcurl_set_up(CURL *easy, const struct request *request);
