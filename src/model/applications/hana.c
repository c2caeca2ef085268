/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* SAP HANA system replication: the classic agents, those for scale-out, and SAPHanaSR-angi. Depending on the version, the state of a site
 * is in cluster properties or in attributes of its nodes. Source: SUSE/SAPHanaSR, ra/SAPHana, ra/SAPHanaController, ra/saphana-common-lib,
 * man/SAPHanaSR-showAttr.8. */

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/hana_shown.h"
#include "model/pacemaker.h"

/* The monitor of SAPHanaTopology runs every 50 s: a report that is missing two minutes after a start is a fault. */
#define ROLES_MS INT64_C(120000)

/* A secondary that has just started copies the missing data. SUSE's own tests allow 20 minutes with an empty
 * database. */
#define RESYNC_MS INT64_C(1200000)

/* The reports of one node, or of its site. */
struct hana_node {
	const char *site;
	const char *word; /* the sync state of the site; NULL: unknown */
	const char *clone_state;
	char lss; /* '0' to '4': how much of HANA runs; 0: unknown */
	char srr; /* 'P', 'S', 'N'; 0: unknown */
	bool is_master; /* the site's master nameserver, or its only node */
	char acts; /* 'T': a takeover runs, 'R': a registration; 'F': a takeover has failed; 0: none */
};

struct hana {
	struct app *a;
	char sid[16]; /* in lower case */
	struct hana_node *nodes;
	const char *leading_site;
	/* A node that has the cluster properties, which SAPHanaSR-showAttr has printed; or NULL. */
	const struct app_node *shown;
	bool never; /* the configuration forbids takeovers */
	bool registers; /* AUTOMATED_REGISTER */
	int64_t doubt_ms; /* how long an old primary waits if both sites were primary lately */
};

/* Field `n` of "4:P:master1:master:worker:master"; "" where there is none. */
static const char *hana_field(const char *roles, size_t n, char *out, size_t size)
{
	for (; roles != NULL && n > 0; n--) {
		roles = strchr(roles, ':');
		roles = roles == NULL ? NULL : roles + 1;
	}
	snprintf(out, size, "%.*s", roles == NULL ? 0 : (int)strcspn(roles, ":"),
		 text_or(roles, ""));
	return out;
}

static const char *hana_property(const struct hana *h, const char *name)
{
	return h->shown != NULL ? app_attribute(h->shown, "hana_%s_%s", h->sid, name)
				: app_property(h->a, "hana_%s_%s", h->sid, name);
}

static const char *hana_site_property(const struct hana *h, const char *what, const char *site)
{
	char name[128];
	snprintf(name, sizeof(name), "site_%s_%s", what, text_or(site, ""));
	return hana_property(h, name);
}

static bool hana_is_secondary_site(const struct hana *h, const char *site)
{
	return site != NULL && !same_text(site, h->leading_site);
}

/* The sync state of a site from HANA's hook. Before multi-target there was only one, for the secondary. */
static const char *hana_hook_state(const struct hana *h, const char *site)
{
	const char *word = hana_site_property(h, "srHook", site);
	if (word == NULL && hana_is_secondary_site(h, site))
		word = hana_property(h, "glob_srHook");
	return word;
}

/* The sync state that the agent has polled, up to a minute ago. */
static const char *hana_polled_state(const struct hana *h, const struct app_node *n,
				     const char *site)
{
	const char *word = hana_site_property(h, "srPoll", site);
	if (word == NULL)
		word = app_attribute(n, "hana_%s_sync_state", h->sid);
	if (word == NULL && hana_is_secondary_site(h, site))
		word = hana_property(h, "glob_sync_state");
	return word;
}

/* The sync state as the agent decides: that of the hook, else the polled one. PRIM on a site that is not primary any more is a leftover. */
static const char *hana_sync_state(const struct hana *h, const struct app_node *n, const char *site)
{
	const char *word = hana_hook_state(h, site);
	const char *poll = hana_polled_state(h, n, site);
	bool leads = same_text(site, h->leading_site);
	if (word == NULL || strcmp(word, "SWAIT") == 0)
		word = poll;
	if (same_text(word, "PRIM") && !leads)
		word = poll != NULL && strcmp(poll, "PRIM") != 0 ? poll : NULL;
	return word;
}

static size_t hana_count_nodes(const struct hana *h, const char *site)
{
	size_t nodes = 0;
	for (size_t i = 0; i < h->a->count; i++)
		nodes += same_text(h->nodes[i].site, site);
	return nodes;
}

/* Whether another node of the site is its master nameserver, by its name or its virtual one. */
static bool hana_is_worker(const struct hana *h, const struct app_node *n, const char *roles,
			   const char *site)
{
	char actual[16];
	if (hana_count_nodes(h, site) < 2)
		return false;
	const char *master = hana_site_property(h, "mns", site);
	const char *host = app_attribute(n, "hana_%s_vhost", h->sid);
	if (master != NULL)
		return strcmp(master, n->node->name) != 0 && !same_text(master, host);
	return strcmp(hana_field(roles, 1, actual, sizeof(actual)), "slave") == 0;
}

static void hana_read_node(const struct hana *h, const struct app_node *n, struct hana_node *out)
{
	char text[16];
	const char *roles = app_attribute(n, "hana_%s_roles", h->sid);
	const char *sra = app_attribute(n, "hana_%s_sra", h->sid);
	const char *srah = app_attribute(n, "hana_%s_srah", h->sid);
	size_t colons = 0;
	for (const char *at = roles; !text_is_empty(at); at++)
		colons += *at == ':';
	bool classic = colons > 3;
	const char *lss = classic ? hana_field(roles, 0, text, sizeof(text))
				  : hana_site_property(h, "lss", out->site);
	out->lss = lss == NULL ? 0 : lss[0];
	const char *srr = classic ? hana_field(roles, 1, text, sizeof(text))
				  : hana_site_property(h, "srr", out->site);
	out->srr = srr == NULL ? 0 : srr[0];
	/* A site's reports are old if its node has no roles; values that no agent writes are ignored. */
	if (roles == NULL || strchr(roles, ':') == NULL || out->lss < '0' || out->lss > '4' ||
	    strchr("PSND-", out->srr) == NULL)
		out->lss = out->srr = 0;
	out->clone_state = app_attribute(n, "hana_%s_clone_state", h->sid);
	out->is_master = classic || !hana_is_worker(h, n, roles, out->site);
	/* The agent's present action on the replication is in one of two attributes; "-" means none. */
	const char *action = text_is_choice("T|R|F", sra) ? sra : srah;
	out->acts = text_is_choice("T|R|F", action) ? action[0] : 0;
}

/* A replication setting: SAPHanaSR-angi stores it for the site, the classic agent for the node, and the one for scale-out for the
 * system. */
struct mode {
	const char *of_site;
	const char *elsewhere;
	const char *usual;
	const char *choices;
};

static const char *hana_mode(const struct hana *h, const struct app_node *n, const char *site,
			     const struct mode *mode)
{
	const char *const values[] = {
		hana_site_property(h, mode->of_site, site),
		app_attribute(n, "hana_%s_%s", h->sid, mode->elsewhere),
		app_property(h->a, "hana_%s_glob_%s", h->sid, mode->elsewhere),
	};
	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		if (text_is_choice(mode->choices, values[i]))
			return values[i];
	}
	return mode->usual;
}

static const struct mode replication = { "srMode", "srmode", "sync",
					 "sync|syncmem|async|fullsync" };

/* The step that registers an old primary as secondary of the new one (`leader`, or NULL). */
static const struct remedy_step *hana_register_step(const struct hana *h, const struct app_node *n,
						    const char *site, const struct app_node *leader)
{
	static const struct mode operation = {
		"opMode", "op_mode", "logreplay",
		"logreplay|logreplay_readaccess|delta_datashipping"
	};
	const struct app *a = h->a;
	const char *instance = app_parameter(a, "InstanceNumber");
	const char *host = leader == NULL ? NULL : app_attribute(leader, "hana_%s_vhost", h->sid);
	if (leader == NULL || site == NULL || instance == NULL)
		return NULL;
	const char *register_it = app_command(
		a, "hdbnsutil", "-sr_register", app_text(a, "--name=%s", site),
		app_text(a, "--remoteHost=%s", text_or(host, leader->node->name)),
		app_text(a, "--remoteInstance=%s", instance),
		app_text(a, "--replicationMode=%s", hana_mode(h, n, site, &replication)),
		app_text(a, "--operationMode=%s", hana_mode(h, n, site, &operation)));
	return app_run_as(a, n, app_text(a, "%sadm", h->sid), register_it);
}

/* Judges an old primary that must not start again before it follows the new one; only the master nameserver of its site registers it.
 * False: it is none. */
static bool hana_judge_waiting(const struct hana *h, struct app_node *n, const struct hana_node *f)
{
	const char *name = n->node->name;
	bool was_primary = f->srr == 'P' && f->lss >= '0' && f->lss <= '1' &&
			   n->role <= PCMK_ROLE_STOPPED && app_has_other_leader(h->a, n);
	const char *state =
		f->clone_state == NULL || n->role == PCMK_ROLE_PROMOTED ? "" : f->clone_state;
	if (was_primary && !f->is_master) {
		app_set(n, APPLICATION_WORKER, COPY_BAD, NULL);
	} else if (strcmp(state, "WAITING4LPA") == 0) {
		app_say(h->a, n, APPLICATION_WAITING, COPY_BUSY,
			"%s is waiting to learn which site was last primary", name);
		h->a->normal_ms = h->doubt_ms;
	} else if (strcmp(state, "WAITING4REG") == 0 || (was_primary && !h->registers)) {
		app_say(h->a, n, APPLICATION_WAITING, COPY_BAD,
			"former primary %s must be registered as secondary manually", name);
		n->step = hana_register_step(h, n, f->site, app_leader(h->a));
		n->by_hand = app_text(h->a, "or manually, followed by a cleanup of %s", h->a->id);
		n->out.needs_person = true;
	} else if (was_primary) {
		app_say(h->a, n, APPLICATION_WAITING, COPY_BAD,
			"former primary %s is not registered as secondary yet", name);
	} else if (text_has_prefix(state, "WAITING4")) {
		app_say(h->a, n, APPLICATION_WAITING, COPY_BAD, "%s is waiting for %s", name,
			strcmp(state, "WAITING4PRIM") == 0    ? "the primary"
			: strcmp(state, "WAITING4NODES") == 0 ? "more nodes at its site"
							      : "its replication source");
	} else {
		return false;
	}
	return true;
}

static void hana_set_resync(const struct hana *h, struct app_node *n, enum application_role role)
{
	app_say(h->a, n, role, COPY_BUSY, "%s has started, but is not in sync yet", n->node->name);
	h->a->normal_ms = MAX(h->a->normal_ms, RESYNC_MS);
}

/* Only HANA's primary knows why a copy does not follow it. */
static void hana_set_out_of_sync(const struct hana *h, struct app_node *n,
				 enum application_role role)
{
	const struct app_node *leader = app_leader(h->a);
	app_set_out_of_sync(h->a, n, role, "SFAIL");
	if (leader != NULL)
		n->step = app_look_as(h->a, leader, app_text(h->a, "%sadm", h->sid),
				      "HDBSettings.sh systemReplicationStatus.py");
}

static void hana_judge_secondary(const struct hana *h, struct app_node *n,
				 const struct hana_node *f)
{
	const char *name = n->node->name;
	const char *word = f->word;
	enum application_role role = f->is_master ? APPLICATION_SECONDARY : APPLICATION_WORKER;
	if (f->site == NULL)
		app_say(h->a, n, role, COPY_UNKNOWN,
			"the sync state of %s is unknown because its site is unknown", name);
	else if (!app_has_properties(h->a) && h->shown == NULL && !same_text(word, "SFAIL"))
		app_say(h->a, n, role, COPY_UNKNOWN,
			"the sync state of %s is unknown (cluster properties unavailable)", name);
	else if (word == NULL && hana_hook_state(h, f->site) == NULL &&
		 hana_polled_state(h, n, f->site) == NULL)
		app_say(h->a, n, role, COPY_UNKNOWN, "the sync state of %s is unknown", name);
	else if (word == NULL)
		app_say(h->a, n, role, COPY_BAD, "the agent does not report %s as in sync", name);
	else if (text_is_choice("SREG|SWAIT", word))
		app_say(h->a, n, role, COPY_BUSY, "%s is joining replication", name);
	else if (text_is_choice("SNA|DR", word))
		app_say(h->a, n, role, COPY_SPARE, "%s is configured not to take over", name);
	else if (strcmp(word, "SFAIL") == 0 && !app_has_run_for(h->a, n, RESYNC_MS))
		hana_set_resync(h, n, role);
	else if (strcmp(word, "SFAIL") == 0)
		hana_set_out_of_sync(h, n, role);
	else if (strcmp(word, "SOK") != 0)
		app_say(h->a, n, role, COPY_UNKNOWN, "%s reports unrecognized sync state \"%s\"",
			name, word);
	else if (h->never)
		app_say(h->a, n, role, COPY_SPARE, "%s is configured not to take over", name);
	else if (!app_judge_barred(h->a, n, role))
		app_set(n, role, f->is_master ? COPY_READY : COPY_SPARE, NULL);
}

/* Judges a node on which the agent runs, by the state of HANA. */
static void hana_judge_running(const struct hana *h, struct app_node *n, const struct hana_node *f)
{
	const char *name = n->node->name;
	bool leads = n->role == PCMK_ROLE_PROMOTED;
	int64_t score;
	/* The configuration, or else the attributes, may have the reason. */
	bool is_explained = h->a->cib != NULL || same_text(f->word, "SFAIL") || f->srr == 'P';
	bool is_refused = !is_explained && n->role == PCMK_ROLE_UNPROMOTED &&
			  app_score(h->a, n, &score) && score <= -PCMK_INFINITY;
	if (is_refused) {
		app_say(h->a, n, APPLICATION_SECONDARY, COPY_BAD,
			"the agent prevents %s from taking over, which is normal while HANA is out "
			"of sync",
			name);
	} else if (f->acts == 'F' && f->srr != 'P') {
		app_say(h->a, n, APPLICATION_SECONDARY, COPY_BAD, "takeover failed on %s", name);
	} else if (f->acts == 'R') {
		app_say(h->a, n, APPLICATION_STARTING, COPY_BUSY,
			"%s is being registered as secondary", name);
	} else if (n->role == PCMK_ROLE_PROMOTING || f->acts == 'T' || (leads && f->srr == 'S')) {
		app_say(h->a, n, APPLICATION_PROMOTING, COPY_BUSY, "takeover in progress on %s",
			name);
	} else if (f->srr == 0 || f->lss == 0 || (f->srr == '-' && f->lss >= '2')) {
		app_say(h->a, n, leads ? APPLICATION_PRIMARY : APPLICATION_SECONDARY,
			app_after_grace(h->a, n, ROLES_MS, COPY_UNKNOWN), "%s has not reported %s",
			name, f->site == NULL ? "its HANA site and role" : "its HANA role");
	} else if (f->lss < '2') {
		app_set(n, APPLICATION_STOPPED, COPY_BAD,
			f->is_master ? app_text(h->a, "HANA is down on %s", name) : NULL);
	} else if (!f->is_master) {
		app_set(n, APPLICATION_WORKER, COPY_SPARE, NULL);
	} else if (f->srr == 'P' || (f->srr == 'N' && leads)) {
		app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	} else {
		hana_judge_secondary(h, n, f);
	}
}

static void hana_judge_node(const struct hana *h, struct app_node *n, const struct hana_node *f)
{
	n->out.site = f->site;
	n->out.sync = f->word;
	/* A status has no attributes of an offline node, so only a missing instance shows its part. */
	bool is_missed = h->a->cib == NULL && n->offline && h->a->running < h->a->capacity;
	bool has_part = f->site != NULL || n->role > PCMK_ROLE_STOPPED || is_missed;
	if (!has_part || (n->runs == BAR_DESIGN && n->role <= PCMK_ROLE_STOPPED)) {
		app_set(n, APPLICATION_NONE, COPY_NONE, NULL);
	} else if (n->offline) {
		app_say(h->a, n, APPLICATION_OFFLINE, n->standby ? COPY_PLANNED : COPY_BAD,
			"%s is offline", n->node->name);
	} else if (hana_judge_waiting(h, n, f)) {
		return;
	} else if (!app_judge_down(h->a, n)) {
		hana_judge_running(h, n, f);
	} else if (f->srr == 'N' && f->is_master && n->out.copy == COPY_BAD) {
		/* The agent starts only a primary or a registered secondary. */
		app_say(h->a, n, n->out.role, COPY_BAD,
			"system replication is not set up on %s (hdbnsutil -sr_enable or "
			"-sr_register)",
			n->node->name);
	} else if (n->out.role == APPLICATION_NONE) {
		app_say(h->a, n, APPLICATION_STOPPED, COPY_BAD, "stopped on %s", n->node->name);
	}
}

/* Whether SAPHanaTopology runs on a node; also true if this system has none. */
static bool hana_is_watched(const struct hana *h, const struct app_node *n)
{
	const struct cluster *cluster = h->a->cluster;
	bool known = false;
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct cib_resource *r = cluster->resources[i].cib;
		const char *sid = cib_parameter(r, "SID");
		if (!value_same(sid, h->sid) || !text_has_prefix(r->type, "SAPHanaTopology"))
			continue;
		known = true;
		if (pcmk_is_on(cluster->resources[i].pcmk, n->node->name))
			return true;
	}
	return !known;
}

/* Without SAPHanaTopology, the last reports of a node remain, and can be old. */
static void hana_distrust_unwatched(const struct hana *h)
{
	for (size_t i = 0; i < h->a->count; i++) {
		struct app_node *n = &h->a->nodes[i];
		if ((n->out.copy != COPY_READY && n->out.copy != COPY_SERVES) ||
		    hana_is_watched(h, n))
			continue;
		const char *note = app_text(
			h->a,
			"SAPHanaTopology is not running on %s, so the HANA state there is stale",
			n->node->name);
		if (n->out.copy == COPY_READY)
			app_set(n, n->out.role, COPY_UNKNOWN, note);
		else
			h->a->doubt = note;
	}
}

/* Finds the site that takes over as planned when the primary is stopped. A demotion is not enough: the agent only notes
 * it, and HANA remains primary. If a site has several nodes, the cluster cannot do this. Source: SUSE/SAPHanaSR,
 * man/SAPHanaSR_maintenance_examples.7. */
static void hana_find_successor(const struct hana *h, struct app_node *leader)
{
	for (size_t i = 0; i < h->a->count && leader->out.successor == NULL; i++) {
		const struct app_node *n = &h->a->nodes[i];
		if (n->out.copy != COPY_READY || hana_count_nodes(h, h->nodes[i].site) > 1 ||
		    hana_count_nodes(h, h->leading_site) > 1)
			continue;
		leader->out.successor = n->node->name;
		leader->out.rejoin = hana_register_step(h, leader, h->leading_site, n);
		leader->out.rejoins_async =
			leader->out.rejoin != NULL &&
			same_text(hana_mode(h, leader, h->leading_site, &replication), "async");
	}
}

/* Finds a site outside of the cluster that is out of sync, by the hook: the protection here is not affected. */
static void hana_find_third_site(const struct hana *h)
{
	char prefix[64];
	const struct cib *cib = h->a->cluster->cib;
	snprintf(prefix, sizeof(prefix), "hana_%s_site_srHook_", h->sid);
	for (size_t i = 0; cib != NULL && i < cib->properties.count; i++) {
		const struct cib_pair *pair = &cib->properties.items[i];
		if (!text_has_prefix(pair->name, prefix) || !same_text(pair->value, "SFAIL"))
			continue;
		const char *site = pair->name + strlen(prefix);
		if (hana_count_nodes(h, site) == 0)
			h->a->fault = app_text(h->a, "site %s (outside the cluster) is out of sync",
					       site);
	}
}

/* Only a whole word counts, since "SAPHana_QAS_HDB10" is not of the system HDB. */
static bool hana_is_named_after(const char *id, const char *sid)
{
	for (const char *at = id; (at = strcasestr(at, sid)) != NULL; at++) {
		if ((at == id || !isalnum((unsigned char)at[-1])) &&
		    !isalnum((unsigned char)at[strlen(sid)]))
			return true;
	}
	return false;
}

/* Without the configuration: takes the SID from the nodes' attributes. Of several, the one in the
 * resource's ID counts, or else none. */
static void hana_find_sid(struct hana *h)
{
	const struct app *a = h->a;
	bool is_ambiguous = false;
	for (size_t i = 0; i < a->count; i++) {
		const struct pcmk_node *p = a->nodes[i].node->pcmk;
		for (size_t k = 0; k < p->attribute_count; k++) {
			char sid[sizeof(h->sid)];
			int len = 0;
			if (sscanf(p->attributes[k].name, "hana_%15[^_]_clone_state%n", sid,
				   &len) != 1 ||
			    len == 0)
				continue;
			is_ambiguous |= h->sid[0] != '\0' && strcmp(sid, h->sid) != 0;
			snprintf(h->sid, sizeof(h->sid), "%s", sid);
			if (hana_is_named_after(a->id, sid))
				return;
		}
	}
	if (is_ambiguous)
		h->sid[0] = '\0';
}

/* Without a resource, the roles are those that the agent has noted. */
static void hana_take_roles(const struct hana *h)
{
	for (size_t i = 0; i < h->a->count; i++) {
		struct app_node *n = &h->a->nodes[i];
		const char *state = app_attribute(n, "hana_%s_clone_state", h->sid);
		n->role = same_text(state, "PROMOTED")  ? PCMK_ROLE_PROMOTED
			  : same_text(state, "DEMOTED") ? PCMK_ROLE_UNPROMOTED
							: PCMK_ROLE_STOPPED;
	}
	h->a->promotable = true;
}

static void hana_read_parameters(struct hana *h)
{
	struct app *a = h->a;
	const char *sid = app_parameter(a, "SID");
	const char *prefer = app_parameter(a, "PREFER_SITE_TAKEOVER");
	const char *registers = app_parameter(a, "AUTOMATED_REGISTER");
	a->name = sid;
	for (size_t i = 0; sid != NULL && sid[i] != '\0' && i + 1 < sizeof(h->sid); i++)
		h->sid[i] = (char)tolower((unsigned char)sid[i]);
	if (a->cib == NULL)
		hana_find_sid(h);
	h->never = value_same(prefer, "never") || value_same(prefer, "dr");
	/* If this is unknown, do not claim that a registration needs a person. */
	h->registers = a->cib == NULL || value_true(registers);
	h->doubt_ms = value_ms(app_parameter(a, "DUPLICATE_PRIMARY_TIMEOUT"), -1);
	if (h->doubt_ms < 0)
		h->doubt_ms = INT64_C(7200000);
	a->normal_ms = INT64_C(900000);
	for (size_t i = 0; a->cib != NULL && i < a->cib->operation_count; i++) {
		const struct cib_operation *op = &a->cib->operations[i];
		if (same_text(op->name, "promote") && op->timeout_ms > 0)
			a->normal_ms = op->timeout_ms;
	}
}

/* Without the SID, attributes cannot be assigned to this HANA. */
static void hana_judge_without_sid(struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (!app_judge_down(a, n))
			app_set(n,
				n->role == PCMK_ROLE_PROMOTED ? APPLICATION_PRIMARY
							      : APPLICATION_SECONDARY,
				COPY_UNKNOWN, "no SID found in the configuration");
	}
}

static void hana_judge(struct app *a)
{
	struct hana h = { .a = a };
	hana_read_parameters(&h);
	if (h.sid[0] == '\0') {
		hana_judge_without_sid(a);
		return;
	}
	if (a->cib == NULL && a->capacity == 0)
		hana_take_roles(&h);
	h.nodes = arena_array(a->arena, a->count, sizeof(*h.nodes));
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (app_attribute(n, HANA_SHOWN_ATTRIBUTE) != NULL)
			h.shown = n;
		const char *site = app_attribute(n, "hana_%s_site", h.sid);
		h.nodes[i].site =
			site == NULL ? NULL : arena_strndup(a->arena, site, strcspn(site, ":"));
		if (app_is_leader(n))
			h.leading_site = h.nodes[i].site;
	}
	for (size_t i = 0; i < a->count; i++) {
		hana_read_node(&h, &a->nodes[i], &h.nodes[i]);
		h.nodes[i].word = hana_sync_state(&h, &a->nodes[i], h.nodes[i].site);
		hana_judge_node(&h, &a->nodes[i], &h.nodes[i]);
	}
	hana_find_third_site(&h);
	hana_distrust_unwatched(&h);
	struct app_node *leader = app_leader(a);
	if (leader != NULL && leader->out.copy == COPY_SERVES)
		hana_find_successor(&h, leader);
	if (leader != NULL && h.leading_site == NULL)
		a->doubt = app_text(a, "the site of %s is unknown", leader->node->name);
	const char *mode = leader == NULL ? NULL : app_attribute(leader, "hana_%s_srmode", h.sid);
	if (mode == NULL)
		mode = hana_site_property(&h, "srMode", h.leading_site);
	if (same_text(mode, "async"))
		a->design = "replication is asynchronous, so recent changes may be lost";
	if (h.shown == NULL)
		app_show_with(a, "SAPHanaSR-showAttr");
}

const struct application_kind hana_application = {
	.agent = AGENT_HANA,
	.name = "hana",
	.title = "SAP HANA",
	.types = "SAPHana|SAPHanaController",
	.writes = true,
	.look = hana_judge,
};
