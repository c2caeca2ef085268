/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds a CIB from one file's configuration and another's status. */

#include "actions/sandbox/combine_cib.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/text.h"
#include "base/xml/edit.h"

static struct xml_edit *combine_cib_read(const struct bytes *text, const char *which,
					 struct error *err)
{
	struct xml_edit *cib = xml_edit_parse(text_or(text->data, ""), text->len, err);
	if (cib == NULL) {
		error_prefix(err, "the %s configuration", which);
		return NULL;
	}
	if (strcmp(xml_edit_name(xml_edit_root(cib)), "cib") == 0)
		return cib;
	error_set(err, "the %s configuration is not a CIB", which);
	xml_edit_free(cib);
	return NULL;
}

/* Writes a CIB with the status of another. The tags can be searched for, since a written CIB has no "<" in its values. */
static bool combine_cib_write(const struct xml_edit *cib, const struct xml_edit *cluster,
			      struct bytes *out, struct error *err)
{
	static const char end[] = "</status>";
	struct bytes text = { 0 };
	struct bytes status = { 0 };
	xml_edit_write(cib, &text);
	xml_edit_write(cluster, &status);
	const char *from = strstr(status.data, "<status");
	const char *to = from == NULL ? NULL : strstr(from, end);
	const char *rest = strstr(text.data, "</cib>");
	bool ok = to != NULL && rest != NULL;
	if (ok) {
		bytes_append(out, text.data, (size_t)(rest - text.data));
		bytes_append(out, from, (size_t)(to - from) + sizeof(end) - 1);
		bytes_append_string(out, "</cib>\n");
	} else {
		error_set(err,
			  "the cluster's CIB has no status section, so resource state is unknown");
	}
	bytes_done(&text);
	bytes_done(&status);
	return ok;
}

bool combine_cib(const struct bytes *cluster, const struct bytes *wanted, struct bytes *out,
		 struct error *err)
{
	struct xml_edit *old = combine_cib_read(cluster, "first", err);
	struct xml_edit *new = old == NULL ? NULL : combine_cib_read(wanted, "second", err);
	bool ok = new != NULL;
	if (ok) {
		struct xml_element *status = xml_edit_child(xml_edit_root(new), "status");
		if (status != NULL)
			xml_edit_remove(status);
		/* Pacemaker accepts only a newer version. */
		static const char *const counters[] = { "admin_epoch", "epoch", "num_updates" };
		for (size_t i = 0; i < ARRAY_SIZE(counters); i++) {
			int64_t number = 0;
			char text[24];
			num_i64(xml_edit_get(xml_edit_root(old), counters[i]), 0, INT32_MAX,
				&number);
			snprintf(text, sizeof(text), "%lld", (long long)number + (i == 1));
			xml_edit_set(xml_edit_root(new), counters[i], text);
		}
		ok = combine_cib_write(new, old, out, err);
	}
	xml_edit_free(old);
	xml_edit_free(new);
	return ok;
}
