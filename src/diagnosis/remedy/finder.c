/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that all remedies use to add steps. */

#include "diagnosis/remedy/finder.h"

#include <inttypes.h>
#include <stdarg.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/inventory/runner.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/tri.h"

#define HAPROXY_CONF "/etc/haproxy/haproxy.cfg"

const char *remedy_text(struct remedy_finder *f, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	return arena_strdup(f->arena, text);
}

struct remedy_step *remedy_put(struct remedy_finder *f, struct remedy_step step)
{
	struct remedy *steps = &f->problem->steps;
	const size_t count = steps->count;
	remedy_add(steps, f->arena, step);
	if (steps->count > count)
		return &steps->items[count];
	return arena_copy(f->scratch, &step, 1, sizeof(step));
}

struct remedy_step *remedy_manual_step(struct remedy_finder *f, enum remedy_task task,
				       const char *subject, const char *node, const char *text)
{
	return remedy_put(f, remedy_manual(task, subject, node, text));
}

struct remedy_step *remedy_repair(struct remedy_finder *f, enum remedy_task task,
				  const char *subject, const char *node, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	struct remedy_step *step =
		remedy_manual_step(f, task, subject, node, arena_strdup(f->arena, text));
	step->goal = GOAL_PROBLEM_GONE;
	return step;
}

void remedy_set_goal(struct remedy_step *step, enum remedy_goal goal, const char *subject)
{
	step->goal = goal;
	step->goal_subject = subject;
}

void remedy_put_config_fix(struct remedy_finder *f, const char *instance, const char *text)
{
	const struct network *network = network_of(f->cluster);
	const struct network_host *host = network_find_host(f->cluster, instance);
	const struct network_host *any = network->host_count == 0 ? NULL : &network->hosts[0];
	const struct network_host *known = host == NULL ? any : host;
	const char *path =
		known == NULL ? HAPROXY_CONF : text_or(known->facts->haproxy_conf, HAPROXY_CONF);
	if (host != NULL && host->facts->haproxy_error != NULL)
		path = text_or(facts_find_invalid_file(host->facts, f->arena), path);
	const char *node = host == NULL ? instance : host->name;
	if (known != NULL && runner_is_unmatched(known)) {
		path = "haproxy.cfg";
		node = instance;
	}
	if (text == NULL)
		text = remedy_text(f, "fix %s on %s", path, text_or(node, "each load balancer"));
	struct remedy_step *step = remedy_manual_step(f, MANUAL_FIX_FILE, path, node, text);
	if (host != NULL && host->facts->haproxy_error != NULL)
		remedy_set_goal(step, GOAL_CONFIG_VALID, host->name);
}

struct remedy_step *remedy_put_selinux_ports(struct remedy_finder *f, const char *host,
					     const char *text)
{
	return remedy_put(f, REMEDY_RUN(f->arena, REMEDY_RISK_LOW, host, text, "setsebool", "-P",
					"haproxy_connect_any", "on"));
}

/* semanage comes second: a new type for a port such as 3306 would lock out its own daemon. */
void remedy_put_bind_permission(struct remedy_finder *f, const struct network_host *host)
{
	const int64_t port = host->facts->denied_port;
	if (port == 0)
		return;
	const char *text =
		remedy_text(f, "allow HAProxy to bind port %" PRId64 " on %s", port, host->name);
	if (!host->facts->enforces_selinux) {
		remedy_manual_step(
			f, MANUAL_UNBLOCK, host->name, host->name,
			remedy_text(f,
				    "%s: check its unit's user and its security policy "
				    "(for SELinux, haproxy_connect_any or semanage port)",
				    text));
		return;
	}
	text = remedy_text(f,
			   "%s, where SELinux is enforcing (for a port without a type, semanage "
			   "port can assign http_port_t instead)",
			   text);
	struct remedy_step *step = remedy_put_selinux_ports(f, host->name, text);
	/* HAProxy still needs a start. */
	step->goal = GOAL_NONE;
}

void remedy_put_interference(struct remedy_finder *f, const char *name, const char *node)
{
	remedy_manual_step(
		f, MANUAL_STOP_INTERFERENCE, name, node,
		remedy_text(f,
			    "find and disable what keeps stopping %s%s (a timer, cron job, "
			    "script or configuration management)",
			    name, arena_prefixed(f->arena, " on ", node)));
}

static size_t finder_count_inspections(const struct remedy_finder *f)
{
	size_t count = 0;
	while (count < f->advice.count && f->advice.items[count].kind == REMEDY_INSPECT)
		count++;
	return count;
}

static void finder_put_range(struct remedy_finder *f, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++)
		remedy_put(f, f->advice.items[i]);
}

void remedy_put_advice(struct remedy_finder *f)
{
	finder_put_range(f, 0, f->advice.count);
}

void remedy_put_inspections(struct remedy_finder *f)
{
	finder_put_range(f, 0, finder_count_inspections(f));
}

void remedy_put_rest(struct remedy_finder *f)
{
	finder_put_range(f, finder_count_inspections(f), f->advice.count);
}

bool remedy_advises_change(const struct remedy_finder *f)
{
	for (size_t i = 0; i < f->advice.count; i++) {
		if (f->advice.items[i].kind != REMEDY_INSPECT && f->advice.items[i].words.count > 0)
			return true;
	}
	return false;
}

int8_t remedy_host_responds(const struct cluster *cluster, const char *name)
{
	const struct liveness liveness = liveness_of(cluster, name);
	if (liveness.witness != WITNESS_NONE)
		return TRI_TRUE;
	return liveness.is_unreachable ? TRI_FALSE : TRI_UNKNOWN;
}
