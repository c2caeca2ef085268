/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the hosts' own reports add to the sample of a service. They are prompt when Pacemaker's
 * status is late, and come from both sides of a partition. Pure. */

#pragma once

#include "base/map.h"
#include "history/outages/sample.h"

struct cluster;
struct hop;
struct path;

struct sample_hosts {
	struct path *path;
	struct map vips; /* from addresses to network.vips */
	bool has_silent_host;
};

struct sample_hosts sample_hosts_make(struct path *path);
void sample_hosts_done(struct sample_hosts *hosts);

/* Gives FAULT_UNREADABLE to each VIP that a host holds, and that is down only because Pacemaker
 * cannot check it. Returns whether the path must be solved again. */
bool sample_hosts_doubt_vips(const struct sample_hosts *hosts);

/* Adds the flags and the location that follow from one of a service's VIPs. */
void sample_hosts_read_vip(const struct sample_hosts *hosts, uint32_t vip,
			   struct sample_entity *service);

/* SAMPLE_HALTED, SAMPLE_ONLY_LATE or 0, for an HAProxy that is down. */
unsigned sample_hosts_judge_haproxy(const struct sample_hosts *hosts, const struct hop *haproxy);

/* Whether a lost node is still reporting from the other side of a partition. `node` may be NULL. */
bool sample_hosts_is_node_across(const struct cluster *cluster, const char *node);
