/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the failure of a source shows about the daemon behind it. */

#pragma once

#include <stdbool.h>

#include "model/snapshot.h"

/* Whether the source reports that Pacemaker, or corosync, is not running on its host. Only a live reading does. */
bool daemon_is_not_running(const struct snapshot_source *source);

/* Whether Pacemaker is read on this host, and is not running. */
bool daemon_lacks_local_pacemaker(const struct snapshot *snapshot);
