/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches the hosts of a cluster through holter-service-ask (model/network/facts.h): those of its HAProxy sources, and if Pacemaker has VIPs, its
 * other configured hosts. One that should report and does not gets a document that says so. */
#pragma once

#include <stdbool.h>

#include "collectors/source.h"
#include "config/cluster.h"
#include "engine/discover.h"
#include "engine/follow_up.h"

extern const struct follow_up_kind network_hosts_follow_up;

struct inventory_file;
struct network_hosts;

/* `helper` is the path of holter-service-ask on this host, or NULL. `here`: this host is a node. All is borrowed. */
struct network_hosts *network_hosts_new(const struct cluster_settings *cluster,
					const struct inventory_file *inventory, const char *helper,
					bool here, struct query_scheduler *scheduler);

/* Lets the hosts use their own credentials to ask databases. Call it before any host is added. */
void network_hosts_allow_database_login(struct network_hosts *hosts);

/* Adds the host of an HAProxy source if holter can log in to it, and it has HAProxy or keepalived. */
void network_hosts_add(struct network_hosts *hosts, const struct discovered *item);

/* Whether a host has reported a change since the last call, such as a HAProxy that has started. `hosts` may be NULL. */
bool network_hosts_take_change(struct network_hosts *hosts);

/* Whether the host of a source reports that its HAProxy is suspended, so that no response will come. `hosts` may be NULL. */
bool network_hosts_is_suspended(const struct network_hosts *hosts, const struct source *haproxy);
