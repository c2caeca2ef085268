/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The files of the demo, as sources for the ordinary collectors. */

#pragma once

#include "collectors/source.h"

#define DEMO_NODES 3

struct demo_sources {
	struct source pacemaker; /* its `inputs` is the directory of all files */
	struct source corosync;
	struct source haproxy[DEMO_NODES]; /* while one is stopped, `absent` replaces its file */
	struct source network[DEMO_NODES];
};
