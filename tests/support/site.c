/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/site.h"

#include <string.h>

#include "base/bytes.h"
#include "collectors/collector.h"
#include "model/inventory/update.h"
#include "model/join/join.h"
#include "support/test.h"

static bool site_server(struct builder *b, const char *backend, const char *name,
			const char *address)
{
	const bool is_up = address[0] != '!';
	builder_row(b, HAP_SERVER, backend, name, is_up ? "UP" : "DOWN")->texts[HAP_ADDR] =
		address + !is_up;
	return is_up;
}

struct hap_row *site_backend(struct builder *b, const char *name, const char *first,
			     const char *second)
{
	bool is_up = site_server(b, name, "s1", first);
	if (second != NULL)
		is_up |= site_server(b, name, "s2", second);
	return builder_row(b, HAP_BACKEND, name, "BACKEND", is_up ? "UP" : "DOWN");
}

struct pcmk_resource *site_resource(struct builder *b, struct pcmk_resource *parent, const char *id,
				    const char *agent, const char *node)
{
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, id, agent);
	if (node != NULL)
		builder_run(b, r, PCMK_ROLE_STARTED, node);
	return r;
}

static void site_add_document(struct snapshot *snapshot, const char *name, struct bytes *text)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_NETWORK };
	struct error err;
	struct section *section = collector_parse(collector_for(SECTION_NETWORK), &source,
						  text->data, text->len, NULL, &err);
	if (section == NULL)
		fail_msg("%s: %s", name, err.text);
	snapshot_add_network(snapshot, name, NULL, section);
	section_unref(section);
	bytes_done(text);
}

static void site_add_host(struct snapshot *snapshot, const char *name, int n, const char *lines)
{
	struct bytes text = { 0 };
	bytes_append_string(&text, "holter-network 1\n");
	if (lines != NULL)
		bytes_printf(&text,
			     "host n%d unknown unknown  \naddress 10.0.0.%d\nall-sockets\n%s", n, n,
			     lines);
	bytes_append_string(&text, "end\n");
	for (char *space = text.data; (space = strchr(space, ' ')) != NULL;)
		*space = '\t';
	site_add_document(snapshot, name, &text);
}

struct snapshot *site_snapshot(struct builder *b, const char *n1, const char *n2,
			       const struct inventory *known)
{
	struct snapshot *snapshot = builder_snapshot(b);
	struct bytes text = { 0 };
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].kind = "ssh";
	site_add_host(snapshot, "network:lb1", 1, n1);
	site_add_host(snapshot, "network:lb2", 2, n2);
	if (known != NULL) {
		inventory_write(known, &text);
		site_add_document(snapshot, INVENTORY_SOURCE, &text);
	}
	return snapshot;
}

struct cluster *site_join(struct builder *b, const char *n1, const char *n2,
			  const struct inventory *known)
{
	struct snapshot *snapshot = site_snapshot(b, n1, n2, known);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}

void site_learn(struct inventory *known, struct cluster *cluster, int64_t after_s,
		struct arena *arena)
{
	struct bytes text = { 0 };
	struct error err;
	*known = inventory_update(known, cluster, BUILDER_NOW_MS + 1000 * after_s, arena);
	inventory_write(known, &text);
	assert_true(inventory_read(text.data, text.len, arena, known, &err));
	bytes_done(&text);
	cluster_free(cluster);
}
