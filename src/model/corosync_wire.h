/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The record that holter-corosync-watch prints, one in each frame (decimal length, newline, bytes).
 * A record is lines "KEY VALUE…" separated by one blank; a value that may hold blanks is the rest of
 * its line; control characters never occur. Unknown keys are skipped, so that old and new builds work
 * together. An empty frame is a heartbeat: what was said last is still so.
 *
 *   holter-corosync 1                      first line; the version of this format
 *   denied                                 before the error: corosync refused this user
 *   error TEXT                             corosync is not reachable; nothing else follows
 *   cluster NAME
 *   provider NAME                          absent: no quorum provider
 *   transport NAME
 *   ring-id TEXT
 *   local ID
 *   quorate 0|1
 *   token TOKEN-MS CONSENSUS-MS            how long a member is waited for, and an agreement on its loss
 *   votes EXPECTED HIGHEST TOTAL QUORUM    -1: not known
 *   flag NAME                              as corosync-quorumtool prints them, once for each
 *   qdevice MODEL VOTES EXPECTED ALIVE CASTS MASTER-WINS
 *   node ID MEMBER VOTES REACHABLE NAME    NAME may be empty
 *   address ID ADDRESS                     of a node above
 *   node-qdevice ID TEXT                   how the quorum device looks from there: "A,V,NMW", "NR"
 *   link PEER-ID LINK ENABLED CONNECTED LATENCY-US DOWN-COUNT ADDRESS
 *   end                                    last line: a record without it was cut short
 */

#pragma once

#define COROSYNC_HELPER "holter-corosync-watch"

#define COROSYNC_WIRE_DENIED "denied"

/* This error is part of the format: the helpers of every release send it. */
#define COROSYNC_WIRE_STOPPED "corosync is not running on this host"
#define COROSYNC_WIRE_MAGIC   "holter-corosync"
#define COROSYNC_WIRE_VERSION 1

/* How often the helper says that it lives, whether something changed or not. */
#define COROSYNC_WIRE_HEARTBEAT_MS 5000
