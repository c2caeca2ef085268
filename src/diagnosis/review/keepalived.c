/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Mistakes in keepalived.conf: hosts that disagree about a VIP, and a failed HAProxy that does not move it. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/inventory/vips.h"
#include "model/names.h"
#include "model/network/election.h"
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
	if (a->unresolved != NULL || b->unresolved != NULL)
		return NULL;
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

/* Whether HAProxy listens on a VIP. Of saved files, only a haproxy.cfg among them shows that. */
static bool keepalived_fronts_haproxy(struct review *review, const struct network_vip *vip)
{
	if (vip->frontends.count > 0)
		return true;
	VEC_FOREACH (const struct machine, machine, &review->machines) {
		const struct haproxy_model *model = machine->haproxy;
		for (size_t i = 0; model != NULL && i < model->proxy_count; i++) {
			const struct haproxy_proxy *proxy = &model->proxies[i];
			for (size_t k = 0; k < proxy->bind_count; k++) {
				struct network_endpoint at;
				if (facts_read_endpoint(proxy->binds[k].address, review->arena,
							&at) &&
				    facts_accepts(&at, vip->address, at.port))
					return true;
			}
		}
	}
	return false;
}

static const char *keepalived_advise_on_ignored(struct review *review,
						const struct vrrp_instance *v)
{
	switch (v->ignoring) {
	case IGNORING_UNUSED:
		return review_text(review, "add %s to a track_script or track_process block of %s",
				   v->ignored, v->name);
	case IGNORING_OWNER: return "remove the check's weight, or use a priority below 255";
	case IGNORING_GROUP:
	case IGNORING_LONE_WEIGHT:
		return review_text(review,
				   "remove the check's weight, or track it in vrrp_sync_group %s",
				   text_or(v->group, ""));
	default: return review_text(review, "define %s above the block that tracks it", v->ignored);
	}
}

static struct finding *keepalived_add_ignored(struct review *review, const struct network_vip *vip,
					      const struct network_member *member)
{
	static const char *const reasons[] = {
		[IGNORING_NONE] = "keepalived -t shows why",
		[IGNORING_UNDEFINED] = "it is not defined above its use",
		[IGNORING_UNUSED] = "no instance tracks it",
		[IGNORING_OWNER] = "priority 255 allows no weight",
		[IGNORING_GROUP] = "a member of a sync group allows no weight",
		[IGNORING_LONE_WEIGHT] = "its weight must apply to every member of the sync group",
	};
	const struct vrrp_instance *v = member->vrrp;
	struct finding *finding =
		review_add(review, vip->address, "keepalived on %s ignores the check %s: %s",
			   member->host->name, v->ignored, reasons[v->ignoring]);
	finding->remedy = keepalived_advise_on_ignored(review, v);
	return finding;
}

static struct finding *keepalived_add_stuck(struct review *review, const struct network_vip *vip,
					    const struct network_member *member,
					    const struct election *t)
{
	const char *host = member->host->name;
	struct finding *finding;
	if (t->outcome == ELECTION_UNTRACKED) {
		const char *service =
			keepalived_fronts_haproxy(review, vip) ? "HAProxy" : "a service";
		finding = review_add(review, vip->address, "keepalived on %s does not track %s",
				     host, service);
		finding->remedy = review_text(
			review,
			"add a track_script or track_process for %s, without a weight; if there is "
			"one, keepalived -t shows why it is ignored",
			service);
	} else if (t->outcome == ELECTION_NOPREEMPT) {
		finding = t->rival == member
				  ? review_add(review, vip->address,
					       "keepalived on %s combines a weight with nopreempt",
					       host)
				  : review_add(review, vip->address,
					       "nopreempt on %s keeps a weight from moving the VIP "
					       "off %s",
					       t->rival->host->name, host);
		finding->remedy =
			"remove the weight, so that a failed check puts the instance in FAULT";
	} else {
		finding = review_add(
			review, vip->address,
			"keepalived's weight on %s is too small to move the VIP: a failed "
			"check leaves priority %" PRId64 ", and %s has %" PRId64,
			host, t->holder_priority, t->rival->host->name, t->rival_priority);
		finding->remedy = "remove the weight, so that a failed check puts the instance in "
				  "FAULT; or bring the priorities closer together";
	}
	return finding;
}

/* True if it has added a finding. `untracked` is the severity for an instance that tracks nothing;
 * with SEVERITY_OK, that is skipped. */
static bool keepalived_check_member(struct review *review, const struct network_vip *vip,
				    const struct network_member *member, enum severity untracked)
{
	const struct vrrp_instance *v = member->vrrp;
	const struct election t = election_judge(vip, member);
	struct finding *finding;
	if (v->ignored != NULL && v->unresolved == NULL) {
		finding = keepalived_add_ignored(review, vip, member);
	} else if (t.outcome == ELECTION_NOPREEMPT || t.outcome == ELECTION_OUTRANKED) {
		finding = keepalived_add_stuck(review, vip, member, &t);
	} else if (t.outcome == ELECTION_UNTRACKED && untracked != SEVERITY_OK) {
		finding = keepalived_add_stuck(review, vip, member, &t);
		finding->severity = untracked;
	} else {
		return false;
	}
	finding->evidence = review_text(review,
					"keepalived.conf: vrrp_instance %s has priority %" PRId64
					", %" PRId64 " tracked checks and weight %" PRId64,
					v->name, v->priority, v->tracked, MAX(v->weight, 0));
	return true;
}

/* The note for a file's unresolved parts comes with the file. */
static void keepalived_note_undecided(struct review *review, const struct network_vip *vip)
{
	const char *why = NULL;
	for (size_t i = 0; why == NULL && i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		if (m->vrrp == NULL || (m->vrrp->unresolved != NULL && m->host->facts == NULL))
			continue;
		if (m->vrrp->unresolved != NULL)
			why = review_text(review, "cannot resolve \"%s\" on %s",
					  m->vrrp->unresolved, m->host->name);
		else if (m->vrrp->weight < 0)
			why = "it depends on the number in a track_file";
		else if (election_judge(vip, m).outcome == ELECTION_NO_RIVAL)
			why = "its weight must be compared with the other host's keepalived.conf";
	}
	if (why != NULL)
		check_add_note(review,
			       review_text(review, "the failover of VIP %s was not checked: %s",
					   vip->address, why));
}

static bool keepalived_check_any_member(struct review *review, const struct network_vip *vip,
					enum severity untracked)
{
	for (size_t i = 0; i < vip->member_count; i++) {
		if (vip->members[i].vrrp != NULL &&
		    keepalived_check_member(review, vip, &vip->members[i], untracked))
			return true;
	}
	return false;
}

/* keepalived also serves routers and LVS, which need no check. */
static void keepalived_check_members(struct review *review, const struct network_vip *vip)
{
	if (keepalived_check_any_member(review, vip, SEVERITY_OK))
		return;
	keepalived_note_undecided(review, vip);
	if (keepalived_fronts_haproxy(review, vip))
		keepalived_check_any_member(review, vip, SEVERITY_WARNING);
	else if (keepalived_check_any_member(review, vip, SEVERITY_INFO))
		check_add_note(review,
			       review_text(review,
					   "the failover of VIP %s was not checked: it tracks "
					   "nothing, and no haproxy.cfg shows what it serves",
					   vip->address));
}

/* Whether a VIP leads to HAProxy, and stands for its instance. */
static bool keepalived_is_haproxys(const struct cluster *c, const struct network_vip *vip)
{
	return vip->frontends.count > 0 && keepalived_first_member(vip) != NULL &&
	       (vips_has(c, vip->address, VIP_BOUND) || !vips_has(c, vip->address, VIP_CLAIMED));
}

/* Checks HAProxy's VIPs, and then those of saved files. */
static void keepalived_check_all(struct review *review,
				 void (*check)(struct review *, const struct network_vip *))
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (keepalived_is_haproxys(review->cluster, &network->vips[i]))
			check(review, &network->vips[i]);
	}
	keepalived_check_saved(review, check);
}

void keepalived_check_tracking(struct review *review)
{
	keepalived_check_all(review, keepalived_check_members);
}

static void keepalived_check_accept(struct review *review, const struct network_vip *vip)
{
	const struct network_member *found = NULL;
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		if (m->vrrp == NULL || m->vrrp->drop_setting == NULL ||
		    (m->vrrp->unresolved != NULL && !m->vrrp->is_dropping))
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
	if (v->tracked == 0 && v->ignored == NULL && !keepalived_fronts_haproxy(review, vip))
		finding->severity = SEVERITY_INFO;
}

void keepalived_check_drops(struct review *review)
{
	keepalived_check_all(review, keepalived_check_accept);
}

/* A list that has the host among others is harmless, and common in generated files. A loopback
 * address silences a single host on purpose. */
static bool keepalived_has_only_itself(const struct network_member *member)
{
	const struct vrrp_instance *v = member->vrrp;
	const struct network_facts *facts = member->host->facts;
	for (size_t i = 0; i < v->peers.count; i++) {
		char key[ADDRESS_KEY_SIZE];
		const char *peer = v->peers.items[i];
		const bool is_own = facts == NULL ? facts_is_same_address(peer, v->source)
						  : facts_has_address(&facts->addresses, peer);
		if (!is_own || !names_routable_key(peer, key))
			return false;
	}
	return v->peers.count > 0 && v->unresolved == NULL;
}

/* Without unicast_src_ip, a file does not show its host's address. But if the two files of a pair
 * name the same peer, it is one of them. Equal priorities suggest two copies of one host's file. */
static bool keepalived_shares_peer(const struct network_vip *vip)
{
	if (vip->member_count != 2 || vip->members[0].host->facts != NULL ||
	    vip->members[0].host == vip->members[1].host)
		return false;
	for (size_t i = 0; i < 2; i++) {
		const struct vrrp_instance *v = vip->members[i].vrrp;
		if (v->peers.count != 1 || v->source != NULL || v->unresolved != NULL)
			return false;
	}
	const struct vrrp_instance *a = vip->members[0].vrrp;
	const struct vrrp_instance *b = vip->members[1].vrrp;
	return a->priority != b->priority &&
	       facts_is_same_address(a->peers.items[0], b->peers.items[0]);
}

static void keepalived_check_own_peer(struct review *review, const struct network_vip *vip)
{
	for (size_t i = 0; keepalived_first_member(vip) != NULL && i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		struct finding *finding;
		if (m->vrrp != NULL && keepalived_has_only_itself(m))
			finding = review_add(
				review, vip->address,
				"keepalived on %s has only its own address %s as unicast_peer",
				m->host->name, m->vrrp->peers.items[0]);
		else if (m->vrrp != NULL && i == 1 && keepalived_shares_peer(vip))
			finding = review_add(
				review, vip->address, "%s and %s both have only %s as unicast_peer",
				vip->members[0].host->name, m->host->name, m->vrrp->peers.items[0]);
		else
			continue;
		finding->evidence =
			review_text(review, "keepalived.conf: vrrp_instance %s", m->vrrp->name);
		finding->remedy = "list the other hosts in unicast_peer, then reload keepalived";
		return;
	}
}

void keepalived_check_peers(struct review *review)
{
	const struct network *network = network_of(review->cluster);
	for (size_t i = 0; i < network->vip_count; i++)
		keepalived_check_own_peer(review, &network->vips[i]);
	keepalived_check_saved(review, keepalived_check_own_peer);
}
