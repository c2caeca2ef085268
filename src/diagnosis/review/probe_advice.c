/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Chooses a probe's scheme by a service's port, or else by its health check. */

#include "diagnosis/review/probe_advice.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "diagnosis/review/check.h"
#include "diagnosis/wording/unprobed.h"
#include "model/names.h"
#include "model/network/network.h"
#include "parsers/haproxy_model.h"

/* Examples of what only the user knows. */
#define LOGIN        " login-file=/etc/holter/probe.login"
#define RECIPIENT    " to=postmaster@example.org"
#define EXAMPLE_HOST "host.example.org"

struct probe_advice {
	int port;
	const char *check; /* the option of haproxy.cfg, or NULL */
	const char *start; /* of the URL */
	const char
		*options; /* without which the probe would show little more than the health check */
	bool verifies; /* the certificate, which takes a host name */
};

static const struct probe_advice advices[] = {
	{ 25, "smtpchk", "smtp://", RECIPIENT, false },
	{ 587, NULL, "smtp://", LOGIN RECIPIENT, true },
	{ 465, NULL, "smtps://", LOGIN RECIPIENT, true },
	{ 143, NULL, "imap://", LOGIN, true },
	{ 993, NULL, "imaps://", LOGIN, true },
	{ 110, NULL, "pop3://", LOGIN, true },
	{ 995, NULL, "pop3s://", LOGIN, true },
	{ 389, "ldap-check", "ldap://", "", false },
	{ 636, NULL, "ldaps://", "", true },
	{ 21, NULL, "ftp://", LOGIN, true },
	{ 80, NULL, "http://", "", false },
	{ 443, NULL, "https://", "", true },
	{ 5432, "pgsql-check", "postgresql://holter@", "", false },
};

/* The name of a backend's "option ...check", or "". */
static const char *probe_advice_find_check(struct review *review, const char *backend)
{
	size_t count;
	const struct machine **machines = review_machines(review, MACHINE_HAPROXY, &count);
	const struct haproxy_proxy *proxy =
		count == 0 ? NULL : haproxy_model_find_backend(machines[0]->haproxy, backend);
	const struct haproxy_line *line = proxy == NULL ? NULL : proxy->settings[HAPROXY_CHECK];
	return line == NULL ? "" : line->words[1];
}

/* NULL if holter does not speak its protocol. */
static const struct probe_advice *probe_advice_choose(int port, const char *check)
{
	const struct probe_advice *by_check = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(advices); i++) {
		if (advices[i].port == port)
			return &advices[i];
		if (same_text(advices[i].check, check))
			by_check = &advices[i];
	}
	return by_check;
}

static const char *probe_advice_make(struct review *review, const struct cluster_service *service)
{
	const struct cluster *c = review->cluster;
	const struct network_endpoint *bind = network_find_bind(network_of(c), service->backend);
	const int port = bind != NULL
				 ? (int)bind->port
				 : names_address_port(
					   c->proxies[service->first_server].row->texts[HAP_ADDR]);
	const struct probe_advice *advice =
		probe_advice_choose(port, probe_advice_find_check(review, service->backend));
	if (advice == NULL)
		return "exec:/usr/lib/nagios/plugins/check_example";
	if (bind == NULL)
		return review_text(review, "%s" EXAMPLE_HOST "%s", advice->start, advice->options);
	const char *host = advice->verifies ? EXAMPLE_HOST : text_or(bind->address, "*");
	if (text_is_choice("*|0.0.0.0|::", host))
		host = EXAMPLE_HOST;
	if (strchr(host, ':') != NULL)
		host = review_text(review, "[%s]", host);
	return review_text(review, "%s%s:%d%s", advice->start, host, port, advice->options);
}

void probe_advice_note(struct review *review)
{
	struct vec services = unprobed_find(review->cluster);
	struct bytes items = { 0 };
	VEC_FOREACH (const struct cluster_service *, service, &services)
		bytes_join(&items, ", ", "\"%s=%s\"", (*service)->shared_name,
			   probe_advice_make(review, *service));
	if (items.len > 0) {
		check_add_note(review,
			       review_text(review,
					   "HAProxy sees only the connections of a TCP service. To "
					   "test its responses, adapt this line and add it to the "
					   "cluster in holter.conf: probe = {%s}",
					   items.data));
		review->limit_count++; /* the review is still complete */
	}
	bytes_done(&items);
	vec_done(&services);
}
