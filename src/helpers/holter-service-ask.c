/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports which units and containers of this node serve the given addresses, and why one does not run:
 * "holter-service-ask 10.0.0.2:8774". It changes nothing, and checks its arguments itself, so a sudoers rule can allow it with any.
 * With "network" it reports the node's VIPs, keepalived and haproxy.cfg instead (network_answer.h). */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/program.h"
#include "base/same.h"
#include "helpers/as_root.h"
#include "helpers/network_answer.h"
#include "helpers/proc/deadline.h"
#include "helpers/reader.h"
#include "helpers/service_answer.h"
#include "helpers/trait_answer.h"

#define DEADLINE_S 30

int holter_service_ask_main(int argc, char **argv)
{
	reader_begin("holter-service-ask", &argc, &argv);
	as_root_exit_if_noexec();
	if (getenv("SUDO_UID") != NULL)
		setenv("PATH", AS_ROOT_PATH, 1);
	/* `sudo holter` empties it. sudo itself always sets a number. */
	if (same_text(getenv("SUDO_UID"), ""))
		unsetenv("SUDO_UID");
	program_search_sbin();
	if (argc > 1 && strcmp(argv[1], "network") == 0)
		network_answer(argc, argv);
	deadline_end_when_abandoned(DEADLINE_S);
	const bool wants_traits = argc > 1 && strcmp(argv[1], "traits") == 0;
	if (wants_traits ? trait_answer(argc, argv) : service_answer(argc, argv))
		return EXIT_SUCCESS;
	fprintf(stderr,
		"usage: %s all | network | traits key=KEY... | ADDRESS:PORT...\nholter starts this "
		"program to find the "
		"services "
		"behind HAProxy's servers on this node.\n",
		argv[0]);
	return EXIT_FAILURE;
}
READER_DEFAULT_MAIN(holter_service_ask_main);
