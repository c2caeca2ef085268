/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds TLS mistakes in haproxy.cfg, such as an ssl bind without a certificate. */

#include "parsers/sanitize/haproxy_tls.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "parsers/haproxy_model.h"
#include "parsers/sanitize/conf_messages.h"

static void haproxy_tls_complain(struct conf_message *message, const struct haproxy_line *line,
				 const char *text)
{
	if (message->text != NULL) {
		message->repeats++;
		return;
	}
	*message = (struct conf_message){ .daemon = CONF_HAPROXY,
					  .grade = CONF_MESSAGE_REFUSAL,
					  .file = line->file,
					  .line = line->number,
					  .text = text };
}

static void haproxy_tls_judge_servers(const struct haproxy_model *model,
				      const struct haproxy_proxy *proxy, struct arena *arena,
				      struct conf_message *message)
{
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		if (haproxy_model_lacks_ca(model, server))
			haproxy_tls_complain(
				message, server->line,
				arena_printf(arena,
					     "server %s/%s uses TLS without ca-file or verify none",
					     proxy->name, server->name));
	}
}

static bool haproxy_tls_lacks_certificate(const struct haproxy_bind *bind)
{
	for (const char *const *word = bind->line->words; *word != NULL; word++) {
		if (text_is_choice("crt|crt-list|default-crt|strict-sni|generate-certificates",
				   *word))
			return false;
	}
	return bind->is_tls && bind->line->unknown == 0;
}

static void haproxy_tls_judge_binds(const struct haproxy_proxy *proxy, struct arena *arena,
				    struct conf_message *message)
{
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		if (strcmp(proxy->section.lines[i].words[0], "ssl-f-use") == 0)
			return;
	}
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct haproxy_bind *bind = &proxy->binds[i];
		if (haproxy_tls_lacks_certificate(bind))
			haproxy_tls_complain(message, bind->line,
					     arena_printf(arena,
							  "bind %s of %s has ssl, but no crt",
							  bind->address, proxy->name));
	}
}

struct vec haproxy_tls_find_refusals(const struct haproxy_model *model, struct arena *arena)
{
	struct conf_message servers = { .text = NULL };
	struct conf_message binds = { .text = NULL };
	struct vec found = { 0 };
	for (size_t i = 0; i < model->proxy_count; i++) {
		const struct haproxy_proxy *proxy = &model->proxies[i];
		if (proxy->is_uncertain || proxy->is_disabled)
			continue;
		if ((proxy->kind & HAPROXY_BACKEND) != 0)
			haproxy_tls_judge_servers(model, proxy, arena, &servers);
		if ((proxy->kind & HAPROXY_FRONTEND) != 0)
			haproxy_tls_judge_binds(proxy, arena, &binds);
	}
	if (binds.text != NULL)
		VEC_PUSH(&found, struct conf_message, binds);
	if (servers.text != NULL)
		VEC_PUSH(&found, struct conf_message, servers);
	return found;
}
