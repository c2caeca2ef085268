/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The program that holter sends to a node without the package: "holter-reader HELPER ARGUMENT...".
 * Unlike an installed helper, it never runs sudo, and no sudo role may name it. */

#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/program.h"
#include "helpers/cib_follow.h"
#include "helpers/reader.h"
#include "helpers/session_server.h"

static const struct {
	const char *name;
	int (*run)(int argc, char **argv);
} helpers[] = {
	{ "holter-channel", holter_channel_main },
	{ "holter-cib-watch", cib_follow_main },
#ifdef HAVE_COROSYNC
	{ "holter-corosync-watch", holter_corosync_watch_main },
#endif
	{ "holter-haproxy-ask", holter_haproxy_ask_main },
	{ "holter-service-ask", holter_service_ask_main },
	{ "holter-session", session_server_main },
};

int main(int argc, char **argv)
{
	if (argc < 2) {
		fputs("usage: holter-reader HELPER [ARGUMENT...]\n"
		      "holter sends this program to read a node.\n",
		      stderr);
		return EXIT_FAILURE;
	}
	program_set_standalone();
	for (size_t i = 0; i < ARRAY_SIZE(helpers); i++) {
		if (strcmp(argv[1], helpers[i].name) == 0)
			return helpers[i].run(argc - 1, argv + 1);
	}
	fprintf(stderr, "%s: not found\n", argv[1]);
	return READER_EXIT_UNAVAILABLE;
}
