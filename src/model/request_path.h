/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reduces a logged request line to what can be shown: its method and a masked path. */

#pragma once

struct arena;

/* "GET http://u:pw@host/users/8f14e45f/keys?all HTTP/2.0" becomes "GET /users/…/keys", with an
 * asterisk for the ellipsis. Only segments that look like words stay. Accepts any text, and returns
 * printable ASCII; "" if it has no method. */
const char *request_path_mask(const char *line, struct arena *arena);
