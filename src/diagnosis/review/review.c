/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gathers the inputs of `holter review`, runs all checks, and sorts their findings. */

#include "diagnosis/review/review.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/slices.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/check.h"
#include "diagnosis/review/list.h"
#include "model/pacemaker.h"
#include "parsers/corosync_conf.h"

static const struct review_check checks[] = {
#define X(function, name, grade, consequence, from, ...) \
	{ .find = function, \
	  .code = name, \
	  .severity = grade, \
	  .effect = consequence, \
	  .source = from, \
	  __VA_ARGS__ },
	REVIEW_CHECKS(X)
#undef X
};

struct review *review_new(const struct cluster *cluster, int64_t now_ms)
{
	struct review *review = xcalloc(1, sizeof(*review));
	review->cluster = cluster;
	review->cib = cluster->cib;
	review->now_ms = now_ms;
	review->arena = arena_new();
	return review;
}

bool review_add_conf(struct review *review, const char *host, const char *text, size_t len,
		     struct error *err)
{
	size_t first = corosync_conf_first(text, len);
	for (size_t from = 0, number = 1; from < len || number == 1; number++) {
		struct corosync_conf *conf =
			corosync_conf_read(text + from, first, review->arena, err);
		if (conf == NULL)
			return false;
		conf->host = number == 1 ? arena_strdup(review->arena, host)
					 : arena_printf(review->arena, "%s (%zu)",
							text_or(host, "file"), number);
		VEC_PUSH(&review->confs, struct corosync_conf *, conf);
		if (review->conf == NULL)
			review->conf = conf;
		from += first;
		first = corosync_conf_first(text + from, len - from);
	}
	return true;
}

bool review_is_one_conf(const char *text, size_t len)
{
	struct error err;
	struct arena *arena = arena_new();
	const struct corosync_conf *conf = corosync_conf_read(text, len, arena, &err);
	const bool is_one =
		conf != NULL && !conf->is_running && corosync_conf_first(text, len) == len;
	arena_free(arena);
	return is_one;
}

/* The machine of this name (NULL: not known), added if missing. */
static struct machine *review_get_machine(struct review *review, const char *host)
{
	VEC_FOREACH (struct machine, machine, &review->machines) {
		if (same_or_none(machine->name, host))
			return machine;
	}
	struct machine *machine = vec_push(&review->machines, sizeof(*machine));
	machine_init(machine, arena_strdup(review->arena, host));
	return machine;
}

void review_add_machine(struct review *review, const char *host, enum machine_text what,
			const char *text, size_t len)
{
	struct machine *machine = review_get_machine(review, host);
	if (!machine->has[what])
		machine_read(machine, what, text, len, review->arena);
}

const struct haproxy_model *review_add_haproxy(struct review *review, const char *host,
					       const struct haproxy_file *files, size_t count)
{
	struct haproxy_file *copies = arena_copy(review->arena, files, count, sizeof(*files));
	for (size_t i = 0; i < count; i++)
		copies[i].name = arena_strdup(review->arena, files[i].name);
	const struct haproxy_model *model = haproxy_model_read(copies, count, NULL, review->arena);
	struct machine *machine = review_get_machine(review, host);
	if (!machine->has[MACHINE_HAPROXY])
		machine->haproxy = model;
	machine->has[MACHINE_HAPROXY] = true;
	return model;
}

const char *review_find_version(const struct review *review, const char *host, const char *package)
{
	const struct machine *listed = NULL;
	VEC_FOREACH (const struct machine, machine, &review->machines) {
		if (machine->has[MACHINE_PACKAGES] &&
		    (listed == NULL || same_or_none(machine->name, host)))
			listed = machine;
	}
	if (listed == NULL)
		return NULL;
	const struct machine_package *found =
		FIND_BY(listed->packages, listed->package_count, name, package);
	return found == NULL ? NULL : found->version;
}

void review_add_certificate(struct review *review, const char *host,
			    const struct machine_certificate *certificate)
{
	struct machine *machine = review_get_machine(review, host);
	struct machine_certificate *all =
		arena_array(review->arena, machine->certificate_count + 1, sizeof(*all));
	for (size_t i = 0; i < machine->certificate_count; i++)
		all[i] = machine->certificates[i];
	struct machine_certificate *added = &all[machine->certificate_count++];
	*added = *certificate;
	added->file = arena_strdup(review->arena, certificate->file);
	added->user = arena_strdup(review->arena, certificate->user);
	added->subject = arena_strdup(review->arena, certificate->subject);
	added->fingerprint = arena_strdup(review->arena, certificate->fingerprint);
	machine->certificates = all;
	machine->has[MACHINE_CERTIFICATES] = true;
}

void review_add_simulation(struct review *review, const struct review_simulation *simulation)
{
	struct review_simulation *added = vec_push(&review->simulations, sizeof(*added));
	*added = *simulation;
	added->node = arena_strdup(review->arena, simulation->node);
	added->resource = arena_strdup(review->arena, simulation->resource);
	added->reason = arena_strdup(review->arena, simulation->reason);
}

void review_add_conf_message(struct review *review, const struct conf_message *message,
			     const char *source)
{
	const char *key = arena_printf(review->arena, "%d %d %s %zu %s", (int)message->daemon,
				       (int)message->grade, text_or(message->file, ""),
				       message->line, message->text);
	const size_t at = map_add_or_get(&review->complained, key, review->conf_messages.count);
	if (at < review->conf_messages.count) {
		((struct review_conf_message *)review->conf_messages.items)[at]
			.conf_message.repeats += 1 + message->repeats;
		return;
	}
	struct review_conf_message *added = vec_push(&review->conf_messages, sizeof(*added));
	added->conf_message = *message;
	added->conf_message.text = arena_strdup(review->arena, message->text);
	added->conf_message.file = arena_strdup(review->arena, message->file);
	added->source = arena_strdup(review->arena, source);
}

void review_omit_level_ids(struct review *review)
{
	review->lacks_level_ids = true;
}

void review_set_excerpt(struct review *review)
{
	review->is_excerpt = true;
	review_note(review, "checks skipped: fencing, placement, cluster properties and defaults "
			    "need all of \"pcs config\"");
}

void review_add_earlier(struct review *review, const struct pacemaker *pacemaker)
{
	if (review->cib != NULL)
		operations_note_slow(review, pacemaker);
}

void review_accept(struct review *review, const struct accepted *accepted)
{
	struct finding *finding = vec_add(&review->accepted, sizeof(*finding));
	finding->code = arena_strdup(review->arena, accepted->code);
	finding->subject = arena_strdup(review->arena, accepted->subject);
	finding->accepted_until_ms = accepted->until_ms;
	finding->accepted_by = arena_strdup(review->arena, accepted->by);
	finding->accepted_reason = arena_strdup(review->arena, accepted->reason);
}

bool review_has_check(const char *code)
{
	return FIND_BY(checks, ARRAY_SIZE(checks), code, code) != NULL;
}

void review_note(struct review *review, const char *text)
{
	check_add_note(review, text);
}

void review_note_limit(struct review *review, const char *text)
{
	review_note(review, text);
	review->limit_count++;
}

void review_set_refuser(struct review *review, const char *daemon)
{
	review->refuser = arena_strdup(review->arena, daemon);
}

void review_set_balancer_file(struct review *review)
{
	review->has_balancer_file = true;
}

/* Finds where each resource is in the tree. The members of a resource follow it in the list. */
static void review_place_resources(struct review *review)
{
	const struct cib *cib = review->cib;
	review->tops = arena_array(review->arena, cib->resource_count, sizeof(uint32_t));
	review->ends = arena_array(review->arena, cib->resource_count, sizeof(uint32_t));
	for (uint32_t i = 0; i < cib->resource_count; i++) {
		int32_t parent = cib->resources[i].parent;
		review->tops[i] = parent < 0 ? i : review->tops[parent];
		review->ends[i] = i + 1;
	}
	for (size_t i = cib->resource_count; i-- > 0;) {
		const struct cib_resource *r = &cib->resources[i];
		if (r->parent >= 0 && review->ends[r->parent] < review->ends[i])
			review->ends[r->parent] = review->ends[i];
	}
}

void review_prepare(struct review *review)
{
	const struct cib *cib = review->cib;
	if (cib == NULL || review->members != NULL)
		return;
	review_place_resources(review);
	constraint_paths_find(review);
	review->members =
		arena_array(review->arena, cib->node_count, sizeof(const struct cib_node *));
	for (size_t i = 0; i < cib->node_count; i++) {
		const char *type = cib->nodes[i].type;
		if (type == NULL || text_is_choice("member|normal", type))
			review->members[review->member_count++] = &cib->nodes[i];
	}
	const bool is_in_conf = review->member_count == 0 && review->conf != NULL;
	review->is_single_node =
		(is_in_conf ? review->conf->node_count : review->member_count) == 1;
	review->fencing = value_true(review_option(review, "fencing-enabled", "true"));
}

static int review_by_text(const char *a, const char *b)
{
	return strcmp(text_or(a, ""), text_or(b, ""));
}

static int review_by_machine(const void *a, const void *b)
{
	return review_by_text(((const struct machine *)a)->name, ((const struct machine *)b)->name);
}

static int review_by_host(const void *a, const void *b)
{
	return review_by_text((*(struct corosync_conf *const *)a)->host,
			      (*(struct corosync_conf *const *)b)->host);
}

/* Machines come in any order. A finding about two of them must be the same each time, since it may be accepted. */
static void review_sort_machines(struct review *review)
{
	vec_sort(&review->machines, sizeof(struct machine), review_by_machine);
	vec_sort(&review->confs, sizeof(struct corosync_conf *), review_by_host);
	if (review->confs.count > 0)
		review->conf = *(struct corosync_conf **)review->confs.items;
}

/* Step 0 prepares the data that all checks need; each other step is a check. */
static void review_run_step(void *work, size_t step)
{
	struct review *review = work;
	if (step == 0) {
		review_sort_machines(review);
		keepalived_files_read(review);
		review_prepare(review);
		return;
	}
	const struct review_check *check = review->check = &checks[step - 1];
	const size_t known = review->findings.count;
	const bool has_cib = review->cib != NULL && (!review->is_excerpt || check->suits_excerpt);
	if (check->is_upgrade == review->upgrade &&
	    (has_cib || check->is_balancing || check->is_of_conf) &&
	    (review->conf != NULL || !(check->needs_conf || check->is_of_conf)))
		check->find(review);
	const struct finding *findings = review->findings.items;
	for (size_t i = known; check->refuser != NULL && i < review->findings.count; i++) {
		if (findings[i].severity == SEVERITY_CRITICAL)
			review->refuser = check->refuser;
	}
}

bool review_step(struct review *review, const struct review_wish *wish, int64_t budget_us)
{
	review->upgrade = wish->upgrade;
	return slices_run(&review->slices, 1 + ARRAY_SIZE(checks), review_run_step, review,
			  budget_us);
}

static void review_note_haproxy(struct review *review)
{
	size_t files;
	review_machines(review, MACHINE_HAPROXY, &files);
	const bool has_statistics = review->cluster->proxy_count > 0;
	if (files == 0 && has_statistics)
		review_note(review, "checks skipped: haproxy.cfg is unavailable");
	if (files > 0 && !has_statistics)
		review_note_limit(review, "certificate expiry and peak connections can be checked "
					  "only on a running HAProxy");
}

/* Notes the sources that are not known. */
static void review_note_unknown(struct review *review, bool upgrade)
{
	const struct snapshot *snapshot = review->cluster->snapshot;
	const bool has_only_files = snapshot->source_count == 0 && review->cib == NULL;
	if (!upgrade)
		review_note_haproxy(review);
	if (snapshot_is_haproxy_only(snapshot) ||
	    (has_only_files && review->has_balancer_file && review->conf == NULL && !upgrade))
		return;
	if (has_only_files && review->conf != NULL && !upgrade)
		review_note_limit(review, "Pacemaker's configuration was not among the files");
	else if (review->cib == NULL)
		review_note(review, "checks skipped: the Pacemaker configuration is unavailable");
	if (review->cib != NULL && review->cib->nameless > 0)
		review_note(
			review,
			review_text(
				review,
				"%zu resource%s skipped: Pacemaker ignores resources without an id",
				review->cib->nameless,
				review->cib->nameless == 1 ? " was" : "s were"));
	if (review->cib != NULL && review->member_count == 0 && !review->is_excerpt && !upgrade)
		review_note(review,
			    "checks skipped: fence races, each node's fencing, DLM's quorum "
			    "policy and simulated failures need the list of nodes");
	if (review->cib != NULL && review->machines.count == 0 && !upgrade)
		review_note_limit(review,
				  "packages, units, kernel settings and installed agents can "
				  "be checked only on the nodes, or in a support archive");
	if (review->conf == NULL && !upgrade)
		review_note(review, "checks skipped: the corosync configuration is unavailable");
}

/* Marks the findings that somebody has accepted. */
static void review_find_accepted(struct review *review)
{
	VEC_FOREACH (struct finding, finding, &review->findings) {
		VEC_FOREACH (const struct finding, accepted, &review->accepted) {
			if (strcmp(accepted->code, finding->code) != 0 ||
			    (accepted->subject[0] != '\0' &&
			     strcmp(accepted->subject, finding->subject) != 0))
				continue;
			finding->accepted_by = accepted->accepted_by;
			finding->accepted_reason = accepted->accepted_reason;
			finding->accepted_until_ms = accepted->accepted_until_ms;
		}
	}
}

/* The accepted findings, or the others: the most severe first, then in the order of the checks. */
static struct finding *review_select(struct review *review, const struct review_wish *wish,
				     bool accepted, size_t *count)
{
	struct finding *items = arena_array(review->arena, review->findings.count, sizeof(*items));
	int least = wish->all || wish->upgrade ? SEVERITY_OK : SEVERITY_INFO + 1;
	*count = 0;
	for (int severity = SEVERITY_COUNT - 1; severity >= least; severity--) {
		VEC_FOREACH (const struct finding, finding, &review->findings) {
			if ((int)finding->severity == severity &&
			    accepted == (finding->accepted_by != NULL))
				items[(*count)++] = *finding;
		}
	}
	return items;
}

/* Frees everything but the arena. */
static void review_drop(struct review *review)
{
	vec_done(&review->findings);
	vec_done(&review->untried);
	vec_done(&review->confs);
	vec_done(&review->machines);
	vec_done(&review->simulations);
	vec_done(&review->conf_messages);
	map_done(&review->complained);
	vec_done(&review->keepalived_files);
	vec_done(&review->offered_files);
	vec_done(&review->saved_instances);
	vec_done(&review->experiments);
	vec_done(&review->accepted);
	vec_done(&review->slow);
	map_done(&review->runs);
	map_done(&review->uneven);
	map_done(&review->judged_pools);
	map_done(&review->node_names);
	free(review);
}

void review_cancel(struct review *review)
{
	if (review == NULL)
		return;
	arena_free(review->arena);
	review_drop(review);
}

struct findings *review_end(struct review *review, const struct review_wish *wish)
{
	while (review_step(review, wish, INT32_MAX))
		;
	review_note_unknown(review, wish->upgrade);
	review_find_accepted(review);
	struct findings *findings = arena_alloc(review->arena, sizeof(*findings));
	findings->arena = review->arena;
	findings->items = review_select(review, wish, false, &findings->count);
	findings->accepted = review_select(review, wish, true, &findings->accepted_count);
	findings->is_partial = review->untried.count > review->limit_count;
	findings->refuser = review->refuser;
	findings->untried_count = review->untried.count;
	findings->untried = vec_give(&review->untried, sizeof(const char *), review->arena);
	review_drop(review);
	return findings;
}

void review_findings_free(struct findings *findings)
{
	if (findings != NULL)
		arena_free(findings->arena);
}
