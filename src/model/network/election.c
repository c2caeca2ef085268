/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts keepalived's VRRP election: whether a backup would take over a VIP if the master's
 * checks failed and lowered its priority. */

#include "model/network/election.h"

#include <sys/param.h>

#include "model/network/keepalived.h"
#include "model/network/network.h"

static int64_t election_limit(int64_t priority)
{
	return MAX(1, MIN(priority, KEEPALIVED_OWNER_PRIORITY - 1));
}

/* A tie is not enough: a backup preempts only a lower priority. */
static struct election election_compare(const struct vrrp_instance *own,
					const struct network_member *rival)
{
	const struct vrrp_instance *other = rival->vrrp;
	/* An earlier release does not report positive weights, which the hosts usually share. */
	const bool knows_best = own->best_priority > 0 && other->best_priority > 0;
	struct election t = {
		.outcome = ELECTION_OUTRANKED,
		.rival = rival,
		.holder_priority = election_limit(
			(knows_best ? own->best_priority : own->priority) - own->weight),
		.rival_priority = other->priority,
	};
	if (knows_best && other->priority != KEEPALIVED_OWNER_PRIORITY)
		t.rival_priority = election_limit(other->best_priority);
	if (other->unresolved != NULL || other->weight < 0)
		t.outcome = ELECTION_UNKNOWN;
	else if (t.rival_priority > t.holder_priority)
		t.outcome = other->nopreempt ? ELECTION_NOPREEMPT : ELECTION_MOVES_VIP;
	return t;
}

struct election election_judge(const struct network_vip *vip, const struct network_member *holder)
{
	const struct vrrp_instance *own = holder->vrrp;
	if (own->unresolved != NULL || own->weight < 0)
		return (struct election){ .outcome = ELECTION_UNKNOWN };
	if (own->tracked == 0)
		return (struct election){ .outcome = ELECTION_UNTRACKED };
	if (own->weight == 0)
		return (struct election){ .outcome = ELECTION_MOVES_VIP };
	struct election best = { .outcome = ELECTION_NO_RIVAL };
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		if (m->vrrp == NULL || m->host == holder->host)
			continue;
		const struct election t = election_compare(own, m);
		if (t.outcome == ELECTION_MOVES_VIP || t.outcome == ELECTION_UNKNOWN)
			return t;
		if (best.rival == NULL || t.rival_priority > best.rival_priority)
			best = t;
	}
	if (best.rival == NULL && own->nopreempt)
		return (struct election){ .outcome = ELECTION_NOPREEMPT, .rival = holder };
	return best;
}
