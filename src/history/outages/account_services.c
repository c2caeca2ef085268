/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account_services.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"

/* A monitor finds a fault within this time. */
#define FOUND_MS 60000

/* The sample of a service, completed from the account. */
struct entry {
	const struct sample_thing *sample;
	enum account_state state;
	unsigned traits; /* enum sample_trait */
	bool guessed;
	char cause[ACCOUNT_CAUSE_SIZE];
};

static bool account_services_has(const struct entry *entry, unsigned traits)
{
	return (entry->traits & traits) != 0;
}

/* Takes the state of a thing's current outage, and returns its cause. NULL: it is in none. */
static const char *account_services_adopt(struct account *account, enum account_kind kind,
					  const char *name, struct entry *entry)
{
	const struct account_outage *outage = account_current_outage(account, kind, name);
	if (outage == NULL)
		return NULL;
	entry->state = account_find_or_add(account, kind, name)->state;
	entry->guessed = outage->guessed;
	return outage->cause;
}

/* When a host is reachable again, its HAProxy stays silent until the next poll gets through. */
static bool account_services_is_still_unheard(const struct account *account,
					      const struct sample_thing *sample)
{
	if (sample->since_ms <= 0 || sample->since_ms > account->hung_ms)
		return false;
	const struct account_thing *known = account_find(account, ACCOUNT_SERVICE, sample->name);
	return known != NULL && known->in_unknown;
}

static struct entry account_services_complete(struct account *account,
					      const struct sample_thing *sample)
{
	struct entry entry = { .sample = sample,
			       .state = sample->state,
			       .traits = sample->traits,
			       .guessed = (sample->traits & SAMPLE_OF_START) != 0 };
	const char *cause = text_or(sample->cause, "");
	const char *own = NULL;
	const char *deeper = NULL;
	if (account_services_has(&entry, SAMPLE_IN_TRANSITION))
		own = account_services_adopt(account, ACCOUNT_SERVICE, sample->name, &entry);
	else if (sample->resource != NULL)
		deeper =
			account_services_adopt(account, ACCOUNT_RESOURCE, sample->resource, &entry);
	else if (account_services_is_still_unheard(account, sample))
		entry.state = ACCOUNT_UNKNOWN;
	/* An operation prolongs an outage, which keeps its cause. */
	if (own != NULL)
		entry.traits &= SAMPLE_IN_TRANSITION | SAMPLE_AT_MOST;
	if (deeper != NULL)
		snprintf(entry.cause, sizeof(entry.cause), "%.64s: %.130s", cause, deeper);
	else
		snprintf(entry.cause, sizeof(entry.cause), "%s", text_or(own, cause));
	return entry;
}

/* An HAProxy that was known to hang takes a service down only when the VIP comes to it. */
static int64_t account_services_began_ms(const struct account *account,
					 const struct sample_thing *sample)
{
	const int64_t at_ms = account->looked_ms;
	int64_t since_ms = sample->since_ms > account->hung_ms ? sample->since_ms : at_ms;
	if (sample->lasted_ms > 0)
		since_ms = at_ms - sample->lasted_ms;
	return since_ms > account->begun_ms ? MIN(since_ms, at_ms) : at_ms;
}

static void account_services_continue(struct account_outage *outage, const struct entry *entry,
				      int64_t at_ms)
{
	outage->at_most = outage->at_most && account_services_has(entry, SAMPLE_AT_MOST);
	if (account_services_has(entry, SAMPLE_OF_RESOURCE)) {
		outage->of_resource = true;
		/* Pacemaker has found the fault, too. A move away from it explains nothing. */
		if (outage->of_vip ||
		    (entry->state == ACCOUNT_DOWN && at_ms - outage->from_ms <= FOUND_MS))
			outage->is_unlogged = false;
	}
	outage->ends_with_resource =
		account_services_has(entry,
				     SAMPLE_OF_RESOURCE | SAMPLE_IN_TRANSITION | SAMPLE_OF_VIP) ||
		(outage->haproxy != 0 && outage->haproxy == entry->sample->haproxy);
	if (!outage->ends_with_resource)
		outage->other_fault_ms = at_ms;
}

/* Returns the outage that the service is in, or NULL. */
static struct account_outage *account_services_note(struct account *account,
						    const struct entry *entry)
{
	const char *name = entry->sample->name;
	const int64_t at_ms = account->looked_ms;
	struct account_outage *outage = account_current_outage(account, ACCOUNT_SERVICE, name);
	const bool begins = outage == NULL;
	/* The VIP is back, though the HAProxy on its node has not been read yet. */
	if (!begins && (outage->of_resource || outage->of_vip) &&
	    account_services_has(entry, SAMPLE_HAS_VIP))
		account_set(account, ACCOUNT_SERVICE, name, ACCOUNT_UP, NULL, NULL);
	if (begins)
		account_set_time(account, account_services_began_ms(account, entry->sample), -1);
	account->guesses = entry->guessed;
	account_set(account, ACCOUNT_SERVICE, name, entry->state, entry->cause, NULL);
	account->guesses = false;
	account_set_time(account, at_ms, -1);
	outage = account_current_outage(account, ACCOUNT_SERVICE, name);
	if (outage == NULL)
		return NULL;
	if (begins) {
		outage->at_most = account_services_has(entry, SAMPLE_AT_MOST);
		outage->is_unlogged = account_services_has(entry, SAMPLE_UNLOGGED);
		outage->of_vip = account_services_has(entry, SAMPLE_OF_VIP);
		outage->of_start = account_services_has(entry, SAMPLE_OF_START);
		outage->haproxy = entry->sample->haproxy;
	}
	account_services_continue(outage, entry, at_ms);
	return outage;
}

static void account_services_note_need(const struct account *account,
				       const struct sample_fact *fact, struct vec *needs)
{
	const size_t index = map_get(&account->names[ACCOUNT_RESOURCE], fact->text);
	struct account_need *need = NULL;
	if (index == MAP_NONE)
		return;
	VEC_FOREACH (struct account_need, known, needs) {
		if (known->resource == index)
			need = known;
	}
	if (need == NULL)
		need = vec_add(needs, sizeof(*need));
	need->resource = index;
	need->seen_ms = INT64_MAX;
	need->is_systemd = fact->kind == SAMPLE_NEEDS_UNIT;
	if (fact->kind == SAMPLE_ONLY_VIP && need->only_vip_ms == 0)
		need->only_vip_ms = account->looked_ms;
}

void account_services_read(struct account *account, const struct sample_thing *service)
{
	const struct entry entry = account_services_complete(account, service);
	struct account_outage *outage = account_services_note(account, &entry);
	struct account_thing *thing = account_find_or_add(account, ACCOUNT_SERVICE, service->name);
	if (outage != NULL && thing->has_stray_vip)
		outage->follows_stray = true;
	thing->has_stray_vip = (service->traits & SAMPLE_STRAY_VIP) != 0;
	thing->is_direct = thing->is_direct || (service->traits & SAMPLE_DIRECT) != 0;
	account_end_needs(account, thing);
	for (size_t i = 0; i < service->fact_count; i++) {
		const struct sample_fact *fact = &service->facts[i];
		if (fact->kind == SAMPLE_ONLY_VIP ? account->recorded
						  : outage != NULL || thing->is_direct)
			account_services_note_need(account, fact, &thing->needs);
	}
}

void account_services_forget_unused(struct account *account, const char *name)
{
	const struct account_outage *outage =
		account_current_outage(account, ACCOUNT_SERVICE, name);
	if (outage == NULL || account->looked_ms - outage->from_ms > FOUND_MS)
		return;
	struct account_thing *thing = account_find_or_add(account, ACCOUNT_SERVICE, name);
	if (thing->up_ms > 0 || thing->outages.count > 1)
		return;
	account_take_back(account, ACCOUNT_SERVICE, name);
	thing->known_ms = 0;
}
