/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What stands around every page of the wall: a title line, a band with the status and its cause in
 * block letters, the other clusters, and the keys. */

#pragma once

#include "console/wall/page.h"
#include "ui/chrome.h"

struct frame {
	const char *turn; /* "Services  paused" */
	bool flash; /* the band is to catch the eye in this frame */
	const char *message; /* before the keys, or NULL */
	const struct chrome_key *keys;
	size_t key_count;
};

/* Draws it on a cleared surface. Returns what is left for the page, which may be less than a line. */
struct rect frame_draw(const struct frame *frame, const struct picture *picture,
		       const struct wall_page *page, struct surface *surface);
