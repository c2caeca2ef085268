/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Data that begins while the cluster starts cannot show whether anything ran before: a restart
 * erases the history of operations, and so looks like a first start. Pure. */

#pragma once

struct availability;
struct timeline;

/* If nothing ran at the first look and the cluster then started by itself, each entity is unknown
 * until its own start. That stays an outage if an earlier event shows that a resource has run. The
 * record must begin with the data, not in its middle. */
void first_start_doubt(struct availability *availability, const struct timeline *timeline);
