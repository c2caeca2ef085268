/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What stands around every page of the wall: a title line, the verdict and the clock in block letters, a banner
 * where a source is lost, the age of each source's data, and the keys. */

#pragma once

#include "console/wall/page.h"
#include "ui/chrome.h"

struct frame {
	const char *turn; /* "Nodes 2/4, next in 9 s" */
	bool flash; /* the verdict is to catch the eye in this frame */
	const char *message; /* before the keys, or NULL */
	const struct chrome_key *keys;
	size_t key_count;
};

/* What is left for the page below and above all that, without drawing. Width or height may be
 * less than 1. */
struct rect frame_place(const struct picture *picture, const struct wall_page *page,
			const struct surface *surface);

/* Draws it on a cleared surface and returns the same. */
struct rect frame_draw(const struct frame *frame, const struct picture *picture,
		       const struct wall_page *page, struct surface *surface);
