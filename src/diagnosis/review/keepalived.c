/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Mistakes in keepalived.conf: hosts that disagree about a VIP, and a failed HAProxy that does not move it. */

#include <inttypes.h>
#include <string.h>

#include "diagnosis/review/list.h"
#include "model/inventory/vips.h"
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

static int keepalived_by_vip(const void *pa, const void *pb)
{
	const struct network_member *a = pa;
	const struct network_member *b = pb;
	const int order = strcmp(a->vrrp->addresses.items[0], b->vrrp->addresses.items[0]);
	return order != 0 ? order : strcmp(a->host->name, b->host->name);
}

/* Checks the instances of saved files, as the members of their first VIP. */
static void keepalived_check_saved(struct review *review,
				   void (*check)(struct review *, const struct network_vip *))
{
	struct network_member *members = review->saved_instances.items;
	const size_t count = review->saved_instances.count;
	vec_sort(&review->saved_instances, sizeof(*members), keepalived_by_vip);
	for (size_t i = 0; i < count;) {
		struct network_vip vip = { .address = members[i].vrrp->addresses.items[0],
					   .members = &members[i] };
		for (; i < count && strcmp(members[i].vrrp->addresses.items[0], vip.address) == 0;
		     i++)
			vip.member_count++;
		check(review, &vip);
	}
}

static void keepalived_compare_members(struct review *review, const struct network_vip *vip)
{
	const struct network_member *first = keepalived_first_member(vip);
	for (size_t k = 0; first != NULL && k < vip->member_count; k++) {
		const struct network_member *other = &vip->members[k];
		const char *setting =
			other->vrrp == NULL || other->host == first->host
				? NULL
				: keepalived_find_difference(first->vrrp, other->vrrp);
		if (setting == NULL)
			continue;
		struct finding *finding =
			review_add(review, vip->address, "%s for VIP %s differs between %s and %s",
				   setting, vip->address, first->host->name, other->host->name);
		finding->evidence =
			review_text(review, "keepalived.conf: vrrp_instance %s", other->vrrp->name);
		finding->remedy = review_text(
			review, "use the same %s on all hosts, then reload keepalived", setting);
		break;
	}
}

void keepalived_check_differs(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++)
		keepalived_compare_members(review, &network->vips[i]);
	keepalived_check_saved(review, keepalived_compare_members);
}

/* True if it has added a finding. */
static bool keepalived_check_member(struct review *review, const struct network_vip *vip,
				    const struct network_member *member)
{
	const struct vrrp_instance *v = member->vrrp;
	const char *host = member->host->name;
	int64_t other = v->weight > 0 ? network_rival_priority(vip, member) : -1;
	struct finding *finding;
	if (v->ignored != NULL) {
		finding = review_add(review, vip->address, "keepalived on %s ignores the check %s",
				     host, v->ignored);
		finding->remedy =
			review_text(review, "define %s above the block that tracks it", v->ignored);
	} else if (v->tracked == 0) {
		finding = review_add(review, vip->address,
				     "keepalived on %s does not track HAProxy", host);
		finding->remedy = "add a track_script or track_process for HAProxy, without a "
				  "weight; if there is one, keepalived -t shows why it is ignored";
		/* A saved file does not show whether HAProxy is behind the VIP. */
		if (vip->frontends.count == 0)
			finding->severity = SEVERITY_INFO;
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

static void keepalived_check_members(struct review *review, const struct network_vip *vip)
{
	for (size_t i = 0; i < vip->member_count; i++) {
		if (vip->members[i].vrrp != NULL &&
		    keepalived_check_member(review, vip, &vip->members[i]))
			return;
	}
}

/* Whether a VIP leads to HAProxy, and stands for its instance. */
static bool keepalived_is_haproxys(const struct cluster *c, const struct network_vip *vip)
{
	return vip->frontends.count > 0 && keepalived_first_member(vip) != NULL &&
	       (vips_has(c, vip->address, VIP_BOUND) || !vips_has(c, vip->address, VIP_CLAIMED));
}

void keepalived_check_tracking(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (keepalived_is_haproxys(review->cluster, vip))
			keepalived_check_members(review, vip);
	}
	keepalived_check_saved(review, keepalived_check_members);
}

static void keepalived_check_accept(struct review *review, const struct network_vip *vip)
{
	const struct network_member *found = NULL;
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		if (m->vrrp == NULL || m->vrrp->drop_setting == NULL)
			continue;
		/* Not every build of keepalived adds the rule. */
		if (m->holds && !m->vrrp->is_dropping)
			return;
		if (found == NULL)
			found = m;
	}
	if (found == NULL)
		return;
	const struct vrrp_instance *v = found->vrrp;
	struct finding *finding = review_add(
		review, vip->address, "%s makes keepalived on %s drop the packets for VIP %s",
		v->drop_setting, found->host->name, vip->address);
	finding->evidence = review_text(review, "keepalived.conf: vrrp_instance %s", v->name);
	finding->remedy =
		review_text(review, "remove %s, then restart keepalived", v->drop_setting);
	/* A saved file that tracks no daemon may be a router's, which only forwards. */
	if (vip->frontends.count == 0 && v->tracked == 0)
		finding->severity = SEVERITY_INFO;
}

void keepalived_check_drops(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (keepalived_is_haproxys(review->cluster, &network->vips[i]))
			keepalived_check_accept(review, &network->vips[i]);
	}
	keepalived_check_saved(review, keepalived_check_accept);
}
