/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ranks events, so that the gravest one can name its incident. */

#include "history/incident/incident_rank.h"

#include "history/timeline/timeline.h"

int incident_rank(const struct timeline_event *event)
{
	switch (event->kind) {
	case TIMELINE_TWO_PRIMARIES:
	case TIMELINE_RAN_TWICE: return 10;
	case TIMELINE_NODE_LOST: return 9;
	case TIMELINE_QUORUM_LOST: return 8;
	case TIMELINE_FENCED:
	case TIMELINE_FENCING_FAILED: return 7;
	case TIMELINE_SERVICE_DOWN:
	case TIMELINE_BACKEND_DOWN: return 6;
	case TIMELINE_FAILURE: return 5;
	case TIMELINE_STOP: return event->severity >= SEVERITY_WARNING ? 4 : 0;
	/* The log gives a reason only if the change was not requested. */
	case TIMELINE_PACEMAKER_STARTED:
	case TIMELINE_PACEMAKER_STOPPED: return event->detail != NULL ? 4 : 0;
	case TIMELINE_SERVER_DOWN: return 2;
	case TIMELINE_LINK_DOWN: return 1;
	default: return 0;
	}
}

bool incident_rank_is_of_node(const struct timeline_event *event)
{
	return (event->kind >= TIMELINE_NODE_LOST && event->kind <= TIMELINE_PACEMAKER_STOPPED) ||
	       event->kind == TIMELINE_QUORUM_LOST;
}
