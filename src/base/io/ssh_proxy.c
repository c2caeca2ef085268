/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers for a few seconds whether a jump host has let a login through. */

#include "base/io/ssh_proxy.h"

#include <stddef.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"

static const int64_t lifetime_ms[] = {
	/* Half of ConnectTimeout: a dead host must not hold up the others. */
	[SSH_PROXY_TRYING] = 2000,
	/* Only for the hosts that were waiting: a jump host that comes back may deny the next. */
	[SSH_PROXY_SILENT] = 250,
	[SSH_PROXY_PASSED] = 10000,
	/* Longer than sshd's penalty for one failure, so that they cannot add up. */
	[SSH_PROXY_DENIED] = 10000,
};

static struct ssh_proxy *proxies;

struct ssh_proxy *ssh_proxy_of(const char *name, int agent_keys)
{
	struct ssh_proxy *proxy = proxies;
	while (proxy != NULL && !same_text(proxy->name, name))
		proxy = proxy->next;
	if (proxy == NULL) {
		proxy = xcalloc(1, sizeof(*proxy));
		*proxy = (struct ssh_proxy){ .next = proxies, .name = xstrdup(name) };
		proxies = proxy;
	}
	if (agent_keys > proxy->agent_keys ||
	    clock_mono_ms() - proxy->changed_ms >= lifetime_ms[proxy->state])
		proxy->state = SSH_PROXY_UNKNOWN;
	proxy->agent_keys = agent_keys;
	return proxy;
}

void ssh_proxy_set_state(struct ssh_proxy *proxy, enum ssh_proxy_state state)
{
	proxy->state = state;
	proxy->changed_ms = clock_mono_ms();
}

void ssh_proxy_retry(void)
{
	for (struct ssh_proxy *each = proxies; each != NULL; each = each->next)
		each->state = SSH_PROXY_UNKNOWN;
}
