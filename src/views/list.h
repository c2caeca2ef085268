/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All views, in the order of their tabs: X(symbol of the descriptor). */

#define VIEWS(X) \
	X(overview_view) \
	X(nodes_view) \
	X(resources_view) \
	X(haproxy_view) \
	X(corosync_view) \
	X(failures_view) \
	X(events_view) \
	X(applications_view) \
	X(services_view) \
	X(clusters_view) \
	X(details_view) \
	X(logs_view) \
	X(configuration_view) \
	X(review_view) \
	X(jobs_view) \
	X(help_view)

#define X(symbol) extern const struct view symbol;
VIEWS(X)
#undef X
