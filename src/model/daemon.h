/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the failure of a source shows about the daemon behind it. */

#pragma once

#include <stdbool.h>

#include "model/snapshot.h"

/* Whether the source reports that Pacemaker, or corosync, is not running on its host. Only a live reading does. */
bool daemon_is_not_running(const struct snapshot_source *source);

/* The source, local or over ssh, on whose host Pacemaker is not running; NULL: there is none. */
const struct snapshot_source *daemon_find_stopped_pacemaker(const struct snapshot *snapshot);
