/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes the status mark and text that screens show for a database or broker. */

#include "report/tables/datastore_status.h"

#include "diagnosis/path/daemon_faults.h"

/* Its worst daemon fault that is a problem, or NULL. */
static const struct daemon_fault *
datastore_status_find_daemon_fault(const struct problems *problems,
				   const struct datastore_report *report)
{
	const struct daemon_fault *worst = NULL;
	if (problems == NULL || problems->path == NULL)
		return NULL;
	VEC_FOREACH (const struct daemon_fault, fault, &problems->path->daemon_faults) {
		if (fault->datastore.report == report && fault->mark >= MARK_WARNING &&
		    (worst == NULL || fault->mark > worst->mark))
			worst = fault;
	}
	return worst;
}

struct datastore_status datastore_status_of_member(const struct world_cluster *wc,
						   const struct datastore_list_member *member)
{
	const struct datastore_report *report = member->datastore.report;
	const struct daemon_fault *fault = datastore_status_find_daemon_fault(wc->problems, report);
	if (fault != NULL) {
		const char *state =
			fault->kind->condition == DATASTORE_READ_ONLY ? "read-only" : "impaired";
		return (struct datastore_status){ member, fault->mark, state, fault->summary };
	}
	if (report->access == DATASTORE_PARTLY_CHECKED)
		return (struct datastore_status){ member, MARK_INFO, "partly checked", NULL };
	if (report->access != DATASTORE_CHECKED)
		return (struct datastore_status){ member, MARK_INFO, "not checked", NULL };
	/* No rule judges a server that no service needs, so it may well be broken. */
	const size_t usual = report->role == DATASTORE_REPLICA &&
			     reports_condition(report, DATASTORE_READ_ONLY) != NULL;
	if (report->condition_count > usual || member->is_behind)
		return (struct datastore_status){ member, MARK_INFO, "running", NULL };
	return (struct datastore_status){ member, MARK_OK, "OK", NULL };
}

struct datastore_status datastore_status_of_group(const struct world_cluster *wc,
						  const struct datastore_list_group *group)
{
	struct datastore_status worst = { 0 };
	for (size_t i = 0; i < group->count; i++) {
		const struct datastore_status standing =
			datastore_status_of_member(wc, &group->members[i]);
		if (standing.mark > worst.mark)
			worst = standing;
	}
	return worst;
}

enum mark datastore_status_part_mark(const struct world_cluster *wc,
				     const struct application_node *part,
				     const struct datastore_list_member *member)
{
	const struct daemon_fault *fault =
		member == NULL ? NULL
			       : datastore_status_find_daemon_fault(wc->problems,
								    member->datastore.report);
	return fault != NULL ? fault->mark : application_copy_mark(part->copy);
}
