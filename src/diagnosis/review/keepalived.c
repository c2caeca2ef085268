/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Mistakes in keepalived.conf: hosts that disagree about a VIP, and a failed HAProxy that does not move it. */

#include <inttypes.h>

#include "diagnosis/review/list.h"
#include "model/network/network.h"

static bool keepalived_has_all(const struct names *some, const struct names *others)
{
	for (size_t i = 0; i < others->count; i++) {
		if (!facts_has_address(some, others->items[i]))
			return false;
	}
	return true;
}

/* The first setting in which two hosts must agree and do not; NULL: there is none. */
static const char *keepalived_find_difference(const struct vrrp_instance *a,
					      const struct vrrp_instance *b)
{
	if (a->router_id != b->router_id)
		return "virtual_router_id";
	if (a->password_digest != b->password_digest)
		return "auth_pass";
	if (a->advert_ms != b->advert_ms)
		return "advert_int";
	if (!keepalived_has_all(&a->addresses, &b->addresses) ||
	    !keepalived_has_all(&b->addresses, &a->addresses))
		return "virtual_ipaddress";
	return NULL;
}

/* The first member with keepalived, if the VIP stands for its instance: an instance with several is reported once. */
static const struct network_member *keepalived_first_member(const struct network_vip *vip)
{
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct vrrp_instance *vrrp = vip->members[i].vrrp;
		if (vrrp != NULL)
			return facts_is_same_address(vrrp->addresses.items[0], vip->address)
				       ? &vip->members[i]
				       : NULL;
	}
	return NULL;
}

void keepalived_check_differs(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		const struct network_member *first = keepalived_first_member(vip);
		for (size_t k = 0; first != NULL && k < vip->member_count; k++) {
			const struct network_member *other = &vip->members[k];
			const char *setting =
				other->vrrp == NULL
					? NULL
					: keepalived_find_difference(first->vrrp, other->vrrp);
			if (setting == NULL)
				continue;
			struct finding *finding = review_add(
				review, vip->address, "%s for VIP %s differs between %s and %s",
				setting, vip->address, first->host->name, other->host->name);
			finding->evidence = review_text(review, "keepalived.conf: vrrp_instance %s",
							other->vrrp->name);
			finding->remedy = review_text(
				review, "use the same %s on all hosts, then reload keepalived",
				setting);
			break;
		}
	}
}

/* The highest priority of the other members; -1: there is none. */
static int64_t keepalived_best_other(const struct network_vip *vip,
				     const struct network_member *own)
{
	int64_t best = -1;
	for (size_t n = 0; n < vip->member_count; n++) {
		const struct network_member *m = &vip->members[n];
		if (m != own && m->vrrp != NULL && m->vrrp->priority > best)
			best = m->vrrp->priority;
	}
	return best;
}

/* True if it has added a finding. */
static bool keepalived_check_member(struct review *review, const struct network_vip *vip,
				    const struct network_member *member)
{
	const struct vrrp_instance *v = member->vrrp;
	const char *host = member->host->name;
	int64_t other = keepalived_best_other(vip, member);
	struct finding *finding;
	if (v->tracked == 0) {
		finding = review_add(review, vip->address,
				     "keepalived on %s does not track HAProxy", host);
		finding->remedy =
			"add a track_script or track_process for HAProxy, without a weight";
	} else if (v->weight > 0 && v->nopreempt) {
		finding = review_add(review, vip->address,
				     "keepalived on %s combines a weight with nopreempt", host);
		finding->remedy =
			"remove the weight, so that a failed check puts the instance in FAULT";
	} else if (v->weight > 0 && other >= 0 && v->priority - v->weight >= other) {
		finding =
			review_add(review, vip->address,
				   "keepalived's weight on %s is too small to move the VIP", host);
		finding->remedy =
			review_text(review, "raise the weight above %" PRId64 ", or remove it",
				    v->priority - other);
	} else {
		return false;
	}
	finding->evidence = review_text(review,
					"keepalived.conf: vrrp_instance %s has priority %" PRId64
					", %" PRId64 " tracked checks and weight %" PRId64,
					v->name, v->priority, v->tracked, v->weight);
	return true;
}

void keepalived_check_tracking(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->frontends.count == 0 || keepalived_first_member(vip) == NULL)
			continue;
		for (size_t k = 0; k < vip->member_count; k++) {
			if (vip->members[k].vrrp != NULL &&
			    keepalived_check_member(review, vip, &vip->members[k]))
				break;
		}
	}
}
