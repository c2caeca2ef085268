/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter-cib-watch prints: in each frame (decimal length, newline, bytes) one line.
 *
 *   holter-cib 1      the first frame; the version of this format
 *   watching          the CIB is connected to: from here on each change is told
 *   changed           it changed at least once since the last frame
 *   lost TEXT         it is not connected to, and why; changes go unseen until the next "watching"
 *
 * Where its environment has HOLTER_CIB_STATUS it speaks version 2 ("holter-cib 2"): behind a change, as soon as it is worked
 * out, and when it begins to watch, comes a frame of
 *
 *   status            and behind a newline the cluster's status, in crm_mon's XML (parsers/cib_status/print.h)
 *
 * or, where the CIB does not tell enough,
 *
 *   unsure            only crm_mon can tell the status
 *
 * which is the last word of a cluster that is too large for it. An older helper knows nothing of the variable, and an older
 * holter does not set it.
 *
 * With the argument CIB_WIRE_ONCE it prints the CIB, and behind it the status that this has, without frames, and ends. An older helper
 * refuses the argument.
 *
 * Unknown lines are skipped, so that old and new builds work together. An empty frame is a heartbeat: the
 * CIB has just answered, and nothing that changed is untold. Whoever wants to know what changed reads the
 * status: this says only when. */

#pragma once

#define CIB_HELPER "holter-cib-watch"

#define CIB_WIRE_HELLO    "holter-cib 1"
#define CIB_WIRE_WATCHING "watching"
#define CIB_WIRE_CHANGED  "changed"
#define CIB_WIRE_LOST     "lost"

#define CIB_WIRE_HELLO_STATUS    "holter-cib 2"
#define CIB_WIRE_STATUS          "status\n"
#define CIB_WIRE_UNSURE          "unsure"
#define CIB_WIRE_STATUS_VARIABLE "HOLTER_CIB_STATUS"
#define CIB_WIRE_ONCE            "--once"

/* Prints the root element of this node's copy of the CIB, as the helper does for a channel. */
#define CIB_WIRE_ROOT_COMMAND "cibadmin", "--query", "--local", "--xpath", "/cib", "--no-children"

/* A status is read in one go, which a key must not wait for: about 2,400 resources take 4 ms. */
#define CIB_WIRE_STATUS_MAX 1572864

/* How often the helper says that it lives and sees. A sent reader takes up to twice as long. */
#define CIB_WIRE_HEARTBEAT_MS 5000
