/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads one source again and again: its request, parser, timer, retries and last good section.
 *
 * If a source refuses this user, it is asked once more with `sudo -n`, and again after ten minutes, because sudo logs each attempt.
 * HAProxy is then asked by holter-haproxy-ask, whose arguments are the socket and the request: so a rule can allow single requests.
 *
 * The age of a saved document comes from the time in it, not from that of the file. A time without a zone can be wrong by up to 26
 * hours: until then the age is unknown, and after that the time is read as UTC. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/io/io.h"
#include "collectors/collector.h"
#include "engine/discover.h"
#include "engine/poller_options.h"
#include "model/snapshot.h"

struct notifier;
struct poller;

/* Whether a poller first tries the quicker way of single readings for this source (collector.h). */
bool poller_is_single(const struct source *source, const struct poller_options *options);

/* Makes a poller. Strings of `item` are borrowed; options are copied. */
struct poller *poller_new(const struct discovered *item, const struct poller_options *options);
void poller_free(struct poller *poller); /* NULL is fine */

/* Reads now, without waiting for the timer. */
void poller_read(struct poller *poller);

/* The same, and poller_is_answered() is false until this reading has ended. */
void poller_read_anew(struct poller *poller);

/* The same for callers that ask repeatedly while they wait for something. Does nothing during a reading, or if the cost
 * of the last one asks for a longer pause. */
void poller_read_again(struct poller *poller);

/* If the last reading has timed out, blames the network for that, and begins a new one. */
void poller_excuse_timeout(struct poller *poller);

/* The source has changed: reads again at once, or as soon as the last reading's cost allows; the last of many
 * changes is always read. */
void poller_nudge(struct poller *poller);

/* Shows a status from a helper at once, until the source's own answer, which can then come later. Takes ownership of
 * `reported`; NULL: the helper has no status. */
void poller_report(struct poller *poller, struct section *reported);

/* The source has not changed since it was read. Ignored while a change is still to be read. */
void poller_confirm(struct poller *poller);

/* From now on, poller_nudge() reports each change, and polling is only a safety net, except while the collector knows
 * of something that is not reported. */
void poller_stop_polling(struct poller *poller);

/* Sets whether the source's data is displayed. It is read more often then, if its collector wants that. */
void poller_set_looked_at(struct poller *poller, bool looked_at);

bool poller_is_looked_at(const struct poller *poller);

/* Something changes in the cluster: reads for some seconds as often as for displayed data. */
void poller_expect_changes(struct poller *poller);

/* Changes are not reported (any more): polls. The status gets the reason. */
void poller_start_polling(struct poller *poller, const char *reason);

/* Updates a source that cannot be asked with the result of discovery: it is expected, or off if `found` is NULL. Other sources
 * ignore this. */
void poller_expect(struct poller *poller, const struct discovered *found);

/* Stops reading a source that has turned out not to exist. */
void poller_turn_off(struct poller *poller, const char *reason);

/* Reverses poller_turn_off() for an ssh source, and reads it. */
void poller_turn_on(struct poller *poller);

/* While a source is passive (model/network/passive.h), it is off whenever a poll finds nothing. It is still
 * polled, and at once when that ends. `is_unused` says why it is passive. */
void poller_set_passive(struct poller *poller, bool is_passive, bool is_unused);

/* Reads with sudo from now on. */
void poller_use_sudo(struct poller *poller);

/* Fails a first reading that is still under way. */
void poller_give_up(struct poller *poller, const char *reason);

/* The same for a daemon that is known to be suspended, which is evidence without any waiting. */
void poller_give_up_suspended(struct poller *poller);

/* Notices old data, and when an earlier host is connected again. Call this each second. */
void poller_tick(struct poller *poller, int64_t now_wall_ms);

/* The section of another kind that came with an answer, borrowed; NULL: none. */
struct section *poller_beside(const struct poller *poller);

/* Whether the first reading has ended, successfully or not, or there will be none. */
bool poller_is_answered(const struct poller *poller);

bool poller_is_reading(const struct poller *poller);

const struct source *poller_get_source(const struct poller *poller);

/* Call this when the wall clock was set, so that older data keeps its age. */
void poller_clock_set(struct poller *poller);

/* The newest section, borrowed; NULL: there is none yet. */
struct section *poller_section(const struct poller *poller);

const struct fetch_status *poller_status(const struct poller *poller);

/* Returns the source with its status, and a new reference to its section. */
struct snapshot_source poller_source(const struct poller *poller);

/* Runs a helper that reports changes of a source at once, if its collector has one. Each change makes the source's poller read,
 * and each heartbeat confirms the last reading. While the helper is absent, dead, silent or not connected, the poller polls. */

/* The poller must outlive the notifier. NULL if there is no helper for its source. Starts nothing yet. */
struct notifier *notifier_new(struct poller *poller, struct io *io);
void notifier_free(struct notifier *notifier); /* NULL is fine */

/* Starts the helper, restarts it when that is due, and notices when it has gone silent. Call this at the start and then
 * each second. NULL is fine. */
void notifier_tick(struct notifier *notifier);
