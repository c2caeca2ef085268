/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the first page of a cluster shows besides tiles. */

#pragma once

#include "console/wall/page.h"

/* The incidents and notices of a cluster, each with the number of its effects, in their
 * order, but those that somebody has acknowledged last and dimmed. The first are told in block letters too, as many
 * as there is room for. How many there are: */
int troubles_count(const struct picture *picture);

/* The lines that they take of a place of this size. */
int troubles_height(const struct picture *picture, int width, int height);

void troubles_draw(const struct picture *picture, struct surface *surface, struct rect rect);

/* What has changed in a cluster, the newest first: the events that there are to tell. */
size_t ticker_count(const struct picture *picture);

/* A title and as many as there is room for. */
void ticker_draw(const struct picture *picture, struct surface *surface, struct rect rect);
