/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches the CIB of the local Pacemaker and reports each change (model/cib_wire.h), on request with the new status of the
 * cluster: for that, it applies the changes to a copy of the CIB. Every five seconds it checks that the CIB manager answers,
 * and prints a heartbeat: if the manager hangs, the heartbeats stop. Ends when its standard input or output is closed. With
 * --once it prints the CIB and the status, and ends. */

#include "config.h"

#include <dlfcn.h>
#include <grp.h>
#include <malloc.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#include <glib-unix.h>
#include <glib.h>

#include <crm/cib.h>
#include <crm/common/ipc.h>
#include <crm/common/ipc_pacemakerd.h>
#include <crm/common/results.h>
#include <crm/common/xml.h>
#include <crm/stonith-ng.h>
#include <crm_config.h>
#include <errno.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/whole_file.h"
#include "base/order.h"
#include "base/program.h"
#include "base/xml/node.h"
#include "helpers/as_root.h"
#include "helpers/datastores/unprivileged.h"
#include "helpers/frame.h"
#include "helpers/proc/child.h"
#include "helpers/reader.h"
#include "helpers/worker.h"
#include "model/cib_wire.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/histories.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/cib_status/print.h"

/* --once: prints the CIB, and then the status that follows from it, in crm_mon's XML. This is faster than crm_mon, for which
 * Pacemaker's scheduler looks at each resource. */

#define CLIENT "holter"

/* The same as in crm_mon. */
#define FENCER_TIMEOUT_S 120

static bool holter_cib_fail(const char *who, const char *why)
{
	fprintf(stderr, "%s: %s\n", who, why);
	return false;
}

static void holter_cib_on_pacemakerd(UNUSED pcmk_ipc_api_t *api, enum pcmk_ipc_event event,
				     UNUSED crm_exit_t status, void *data, void *user)
{
	const pcmk_pacemakerd_api_reply_t *reply = data;
	enum pcmk_pacemakerd_state *state = user;
	if (event == pcmk_ipc_event_reply && reply->reply_type == pcmk_pacemakerd_reply_ping)
		*state = reply->data.ping.state;
}

/* While Pacemaker starts or ends, there may be a CIB that does not show that. */
static bool holter_cib_is_running(void)
{
	enum pcmk_pacemakerd_state state = pcmk_pacemakerd_state_invalid;
	pcmk_ipc_api_t *api = NULL; /* never freed: disconnecting would delay the answer */
	int rc = pcmk_new_ipc_api(&api, pcmk_ipc_pacemakerd);
	if (rc == pcmk_rc_ok) {
		pcmk_register_ipc_callback(api, holter_cib_on_pacemakerd, &state);
		rc = pcmk_connect_ipc(api, pcmk_ipc_dispatch_sync);
	}
	if (rc == pcmk_rc_ok)
		rc = pcmk_pacemakerd_api_ping(api, CLIENT);
	if (rc != pcmk_rc_ok)
		return holter_cib_fail("pacemakerd", pcmk_rc_str(rc));
	return state == pcmk_pacemakerd_state_running ||
	       holter_cib_fail("pacemakerd", "is not running");
}

/* Prints the CIB, and returns its status; NULL: the CIB does not determine it. */
static struct pacemaker *holter_cib_read_cib(cib_t *cib, struct arena *arena)
{
	xmlNode *tree = NULL; /* never freed: the process ends soon */
	struct cib_status_verdict verdict = { 0 };
	struct error err;
	struct pacemaker *model = NULL;
	int rc = cib == NULL ? -ENOMEM : cib->cmds->signon(cib, CLIENT, cib_query);
	if (rc == pcmk_ok)
		rc = cib->cmds->query(cib, NULL, &tree, cib_sync_call | cib_scope_local);
	if (rc != pcmk_ok || tree == NULL) {
		holter_cib_fail("the CIB", pcmk_strerror(rc));
		return NULL;
	}
	/* Printed at once, so that the reader can parse it while the status is worked out. */
	struct bytes out = { 0 };
	xml_node_print(tree, false, &out);
	frame_write(out.data, out.len);
	bytes_done(&out);
	struct cib_status *status = cib_status_new();
	if (cib_status_walk(status, tree, NULL, &err))
		model = cib_status_end(status, (int64_t)time(NULL) * 1000, arena, &verdict, &err);
	if (model != NULL && verdict.doubtful == 0 && !verdict.has_doubtful_bans)
		return model;
	holter_cib_fail("the CIB", model == NULL ? err.text : "does not determine all states");
	return NULL;
}

/* Actions that are under way come first, then the latest, as in crm_mon. */
static int holter_cib_compare_fencing(const void *a, const void *b)
{
	const stonith_history_t *const *x = a;
	const stonith_history_t *const *y = b;
	bool x_ended = (*x)->state == st_done || (*x)->state == st_failed;
	bool y_ended = (*y)->state == st_done || (*y)->state == st_failed;
	if (x_ended != y_ended)
		return order_of(x_ended, y_ended);
	if ((*x)->completed != (*y)->completed)
		return order_of((*y)->completed, (*x)->completed);
#ifdef HAVE_STONITH_HISTORY_T_COMPLETED_NSEC
	if ((*x)->completed_nsec != (*y)->completed_nsec)
		return order_of((*y)->completed_nsec, (*x)->completed_nsec);
#endif
	return 0;
}

static struct pcmk_fencing holter_cib_make_fencing(const stonith_history_t *event,
						   struct arena *arena)
{
	struct pcmk_fencing fencing = {
		.target = event->target,
		.action = event->action,
		.status = event->state == st_done     ? "success"
			  : event->state == st_failed ? "failed"
						      : "pending",
		.delegate = event->delegate,
		.client = event->client,
		.origin = event->origin,
#ifdef HAVE_STONITH_HISTORY_T_EXIT_REASON
		.exit_reason = event->exit_reason,
#endif
	};
	char text[sizeof("2026-12-22 16:00:00Z")];
	struct tm utc;
	bool ended = event->state == st_done || event->state == st_failed;
	if (ended && gmtime_r(&event->completed, &utc) != NULL &&
	    strftime(text, sizeof(text), "%Y-%m-%d %H:%M:%SZ", &utc) > 0)
		fencing.completed.text = arena_strdup(arena, text);
	return fencing;
}

/* Writes the fencing history. Its strings belong to the fencer library until this process ends. */
static bool holter_cib_print_fencing(struct arena *arena, struct bytes *out)
{
	stonith_history_t *first = NULL;
	stonith_t *fencer = stonith_api_new();
	int rc = fencer == NULL ? -ENOMEM : fencer->cmds->connect(fencer, CLIENT, NULL);
	if (rc == pcmk_ok)
		rc = fencer->cmds->history(fencer, st_opt_sync_call, NULL, &first,
					   FENCER_TIMEOUT_S);
	if (rc != pcmk_ok)
		return holter_cib_fail("fencing history", pcmk_strerror(rc));
	size_t count = 0;
	for (const stonith_history_t *event = first; event != NULL; event = event->next)
		count++;
	const stonith_history_t **events = arena_array(arena, count, sizeof(*events));
	struct pcmk_fencing *fencing = arena_array(arena, count, sizeof(*fencing));
	count = 0;
	for (const stonith_history_t *event = first; event != NULL; event = event->next)
		events[count++] = event;
	qsort(events, count, sizeof(*events), holter_cib_compare_fencing);
	for (size_t i = 0; i < count; i++)
		fencing[i] = holter_cib_make_fencing(events[i], arena);
	cib_status_print_fencing(fencing, count, out);
	return true;
}

/* Asks the other daemons while the CIB is read, since connecting takes longer than their answer: a child process writes the
 * fencing history, or nothing if Pacemaker does not run. Returns the pipe to read from, or -1. */
static int holter_cib_query_daemons(void)
{
	int fd;
	struct bytes out = { 0 };
	const pid_t pid = child_fork(CHILD_PIPE, &fd);
	if (pid == -1) {
		holter_cib_fail("holter-cib-watch", strerror(errno));
		return -1;
	}
	if (pid > 0)
		return fd;
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	dup2(fd, STDOUT_FILENO);
	if (holter_cib_is_running() && holter_cib_print_fencing(arena_new(), &out))
		frame_write(out.data, out.len);
	/* An exiting process closes its files only after it has unmapped its 40 libraries. */
	close(fd);
	close(STDOUT_FILENO);
	_exit(EXIT_SUCCESS);
}

static bool holter_cib_read_answer(int from, struct bytes *out)
{
	return contents_read(from, SIZE_MAX, out) && out->len > 0;
}

/* Prints the CIB and the status, and ends the process. If a part of the status is uncertain, prints the reason on standard
 * error instead and returns the exit status: the reader can use crm_mon then. */
static int holter_cib_print_once(cib_t *cib)
{
	struct arena *arena = arena_new();
	struct bytes out = { 0 };
	struct bytes fencing = { 0 };
	int others = holter_cib_query_daemons();
	struct pacemaker *model = others == -1 ? NULL : holter_cib_read_cib(cib, arena);
	if (model == NULL || !holter_cib_read_answer(others, &fencing))
		return EXIT_FAILURE;
	model->summary.daemon_state = "running";
	cib_status_print_with(model, &fencing, &out);
	frame_write(out.data, out.len);
	close(STDOUT_FILENO);
	/* The reader waits for the end, and Pacemaker's libraries need no cleanup. */
	_exit(EXIT_SUCCESS);
}

#define RETRY_MS      1000
#define QUERY_LIMIT_S 15
#define TOOL_MAX      ((size_t)16 << 20)

/* No copy is kept of a larger CIB, to save memory of the node. 64,000 histories take 14 MB. */
#define COPY_MAX ((size_t)32 * 1024 * 1024)

/* An older copy is replaced at the next change, so that an error in it does not last. */
#define COPY_AGE_US ((gint64)3600 * G_USEC_PER_SEC)

/* Pause after a status, as a multiple of the time that it took. */
#define STATUS_REST 4

/* holter joins and draws each status, and nobody can read fifty a second. So only the first ones of
 * a burst, enough for a failover, are sent at once. The credit returns at the rate of the later ones. */
#define STATUS_CREDIT  32
#define STATUS_PACE_US ((gint64)200000)

/* Pause after reading the CIB, as a multiple of the time that it took. */
#define COPY_REST 20

/* Before Pacemaker 2.1.8, tools must call it before they change XML; later versions may not have it. */
#pragma weak crm_xml_init

/* Also frees the data that later versions keep beside each element. */
#pragma weak free_xml

struct watch {
	cib_t *cib;
	bool connected;
	bool unreported; /* a change was not reported, because the reader was too slow */
	char why[256]; /* last reported reason for having no connection; "": connected */

	bool sends_status;
	xmlNode *copy; /* CIB without the nodes' histories; NULL: none, or outdated */
	struct histories *histories; /* of the nodes */
	gint64 copied_us; /* when the CIB was read */
	gint64 copy_after_us; /* earliest time to read it again */
	guint status_timer; /* for the next status; 0: none is planned */
	gint64 status_after_us; /* earliest time for that */
	gint64 repaid_us; /* when all of STATUS_CREDIT is back */
};

static void holter_cib_report(const char *line)
{
	frame_print(line, strlen(line));
}

/* A slow reader gets one report for many changes. This program must never wait for it, because the CIB manager disconnects
 * clients that do not read. */
static bool holter_cib_can_write(void)
{
	struct pollfd out = { .fd = STDOUT_FILENO, .events = POLLOUT };
	return poll(&out, 1, 0) == 1 && (out.revents & POLLOUT) != 0;
}

static gboolean holter_cib_report_later(UNUSED gint fd, UNUSED GIOCondition condition,
					gpointer user)
{
	struct watch *w = user;
	w->unreported = false;
	holter_cib_report(CIB_WIRE_CHANGED);
	return G_SOURCE_REMOVE;
}

/* Reports that there are no more statuses: a reader without this report would wait for one after each change. */
static gboolean holter_cib_report_unsure(UNUSED gint fd, UNUSED GIOCondition condition,
					 UNUSED gpointer user)
{
	holter_cib_report(CIB_WIRE_UNSURE);
	return G_SOURCE_REMOVE;
}

/* Prints the status of the copy, unless it is too large. */
static void holter_cib_print_status(struct watch *w)
{
	struct bytes out = { 0 };
	struct cib_status_verdict verdict = { 0 };
	struct error err;
	struct arena *arena = arena_new();
	struct cib_status *status = cib_status_new();
	const struct pacemaker *model = NULL;
	if (cib_status_walk(status, w->copy, w->histories, &err))
		model = cib_status_end(status, (int64_t)time(NULL) * 1000, arena, &verdict, &err);
	if (model != NULL && verdict.doubtful == 0 && !verdict.has_doubtful_bans) {
		bytes_append_string(&out, CIB_WIRE_STATUS);
		cib_status_print(model, &out);
	} else {
		bytes_append_string(&out, CIB_WIRE_UNSURE);
	}
	cib_status_free(status);
	arena_free(arena);
	w->sends_status = out.len <= CIB_WIRE_STATUS_MAX;
	if (w->sends_status)
		frame_print(out.data, out.len);
	bytes_done(&out);
}

static void holter_cib_drop_copy(struct watch *w)
{
	(free_xml != NULL ? free_xml : xml_node_free)(w->copy);
	w->copy = NULL;
	histories_free(w->histories);
	w->histories = NULL;
}

/* Reads the CIB again, unless it is too large. libcib returns all of it as a tree, of which little is kept. */
static void holter_cib_read_copy(struct watch *w)
{
	gint64 began_us = g_get_monotonic_time();
	w->cib->cmds->query(w->cib, NULL, &w->copy, cib_sync_call | cib_scope_local);
	if (w->copy == NULL)
		return;
	w->histories = histories_new(free_xml != NULL ? free_xml : xml_node_remove);
	histories_take(w->histories, w->copy);
	w->copied_us = g_get_monotonic_time();
	w->copy_after_us = w->copied_us + COPY_REST * (w->copied_us - began_us);
	w->sends_status = histories_size(w->histories) <= COPY_MAX;
	if (!w->sends_status)
		holter_cib_drop_copy(w);
#ifdef __GLIBC__
	malloc_trim(0);
#endif
}

static void holter_cib_plan_status(struct watch *w);

static gboolean holter_cib_update_status(gpointer user)
{
	struct watch *w = user;
	bool may_copy = g_get_monotonic_time() >= w->copy_after_us;
	w->status_timer = 0;
	if (w->copy != NULL && may_copy &&
	    (histories_are_worn(w->histories) ||
	     g_get_monotonic_time() - w->copied_us > COPY_AGE_US))
		holter_cib_drop_copy(w);
	/* The copy was dropped after this call had been planned. */
	if (w->copy == NULL && !may_copy) {
		holter_cib_plan_status(w);
		return G_SOURCE_REMOVE;
	}
	if (w->copy == NULL && w->connected)
		holter_cib_read_copy(w);
	gint64 began_us = g_get_monotonic_time();
	if (w->copy != NULL && holter_cib_can_write())
		holter_cib_print_status(w);
	if (!w->sends_status) {
		holter_cib_drop_copy(w);
		g_unix_fd_add(STDOUT_FILENO, G_IO_OUT, holter_cib_report_unsure, NULL);
	}
	gint64 now_us = g_get_monotonic_time();
	w->repaid_us = MAX(w->repaid_us, now_us) + STATUS_PACE_US;
	w->status_after_us = MAX(now_us + STATUS_REST * (now_us - began_us),
				 w->repaid_us - (STATUS_CREDIT - 1) * STATUS_PACE_US);
	return G_SOURCE_REMOVE;
}

/* Several changes at once lead to one status. */
static void holter_cib_plan_status(struct watch *w)
{
	if (!w->sends_status || w->status_timer != 0)
		return;
	gint64 after_us =
		w->copy == NULL ? MAX(w->status_after_us, w->copy_after_us) : w->status_after_us;
	gint64 wait_us = after_us - g_get_monotonic_time();
	w->status_timer = g_timeout_add(wait_us > 0 ? (guint)(wait_us / 1000 + 1) : 0,
					holter_cib_update_status, w);
}

/* Compares two versions of the CIB, as strcmp(). */
static int holter_cib_compare_versions(const xmlNode *a, const xmlNode *b)
{
	static const char *const parts[] = { "admin_epoch", "epoch", "num_updates" };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		const char *x = xml_node_get(a, parts[i]);
		const char *y = xml_node_get(b, parts[i]);
		gint64 difference = (x == NULL ? 0 : g_ascii_strtoll(x, NULL, 10)) -
				    (y == NULL ? 0 : g_ascii_strtoll(y, NULL, 10));
		if (difference != 0)
			return order_of(difference, 0);
	}
	return 0;
}

/* Applies a patchset to the copy. False if it does not fit. libcib's own cib_apply_patch_event() would copy everything first,
 * which takes longer than all the rest. The digest in some patchsets is for the whole CIB, so it is removed. */
static bool holter_cib_patch_copy(struct watch *w, xmlNode *patch)
{
	const xmlNode *version = xml_node_child(patch, "version");
	const xmlNode *source = xml_node_child(version, "source");
	const xmlNode *target = xml_node_child(version, "target");
	if (source == NULL || target == NULL)
		return false;
	/* A joining node gets the DC's CIB, which can have the same version as its own. */
	if (holter_cib_compare_versions(source, target) >= 0)
		return false;
	/* The copy was made after this change, and has it already. */
	if (holter_cib_compare_versions(w->copy, target) >= 0)
		return true;
	if (holter_cib_compare_versions(w->copy, source) != 0 ||
	    !histories_change(w->histories, patch))
		return false;
	xml_node_unset(patch, "digest");
	if (xml_apply_patchset(w->copy, patch, true) != pcmk_ok)
		return false;
	histories_take(w->histories, w->copy);
	return true;
}

static struct watch *the_watch; /* for libcib's callbacks, which have no user argument */

static void holter_cib_report_change(struct watch *w)
{
	if (w->unreported)
		return;
	if (holter_cib_can_write()) {
		holter_cib_report(CIB_WIRE_CHANGED);
		return;
	}
	w->unreported = true;
	g_unix_fd_add(STDOUT_FILENO, G_IO_OUT, holter_cib_report_later, w);
}

static void holter_cib_on_change(UNUSED const char *event, xmlNode *message)
{
	holter_cib_report_change(the_watch);
	xmlNode *patch = xml_node_child(xml_node_child(message, "cib_update_result"), NULL);
	if (!the_watch->sends_status)
		return;
	if (the_watch->copy != NULL && (patch == NULL || !holter_cib_patch_copy(the_watch, patch)))
		holter_cib_drop_copy(the_watch);
	holter_cib_plan_status(the_watch);
}

static void holter_cib_report_lost(struct watch *w, const char *why)
{
	char line[sizeof(CIB_WIRE_LOST) + 1 + sizeof(w->why)];
	if (strcmp(w->why, why) == 0)
		return;
	snprintf(w->why, sizeof(w->why), "%s", why);
	snprintf(line, sizeof(line), CIB_WIRE_LOST " %s", w->why);
	holter_cib_report(line);
}

/* Continues as root if Pacemaker refuses this user: HOLTER_READ learns when the CIB changes, but not
 * how. libcib reports a refusal like a stopped daemon, so this asks pacemakerd. `option` can be NULL. */
static void holter_cib_try_root(const cib_t *cib, const char *option)
{
	static bool is_refused;
	pcmk_ipc_api_t *api = NULL;
	if (is_refused || geteuid() == 0 || cib->variant != cib_native ||
	    pcmk_new_ipc_api(&api, pcmk_ipc_pacemakerd) != pcmk_rc_ok)
		return;
	is_refused = pcmk_connect_ipc(api, pcmk_ipc_dispatch_sync) == EACCES;
	pcmk_free_ipc_api(api);
	if (!is_refused)
		return;
	alarm(0); /* sudo would inherit a worker's */
	as_root_run((const char *const[]){ CIB_HELPER, option, NULL });
}

/* After an upgrade of Pacemaker, the old libcib can stay installed because this program needs it.
 * The new daemons fail an assertion on its requests. So it must be the one that cibadmin names,
 * also at each later connection. */
static void holter_cib_require_host_library(void)
{
	static const char prefix[] = "libcib.so.";
	struct arena *arena = arena_new();
	struct bytes image = { 0 };
	const char *path = program_find("cibadmin", arena);
	const char *needed = NULL;
	if (path != NULL && whole_file_read(path, TOOL_MAX, &image, NULL) && image.len > 0)
		needed = memmem(image.data, image.len, prefix, strlen(prefix));
	if (needed != NULL && dlopen(needed, RTLD_LAZY | RTLD_NOLOAD) == NULL) {
		fprintf(stderr, CIB_HELPER " was built for another version of Pacemaker\n");
		_exit(READER_EXIT_UNAVAILABLE);
	}
	bytes_done(&image);
	arena_free(arena);
}

static int holter_cib_sign_on(cib_t *cib)
{
	holter_cib_require_host_library();
	return cib->cmds->signon(cib, CLIENT, cib_query);
}

static gboolean holter_cib_connect(gpointer user);

/* Without a connection, tries again each RETRY_MS. With one, only changes and heartbeats wake the program. */
static void holter_cib_disconnect(struct watch *w, const char *why)
{
	if (!w->connected)
		return;
	w->connected = false;
	holter_cib_drop_copy(w);
	holter_cib_report_lost(w, why);
	g_timeout_add(RETRY_MS, holter_cib_connect, w);
}

static void holter_cib_on_disconnect(UNUSED gpointer user)
{
	holter_cib_disconnect(the_watch, "the CIB manager closed the connection");
}

static gboolean holter_cib_connect(gpointer user)
{
	struct watch *w = user;
	w->cib->cmds->signoff(w->cib);
	/* Up to Pacemaker 2.0.5, the callback outlives signoff(), and would be refused as a duplicate. */
	w->cib->cmds->del_notify_callback(w->cib, T_CIB_DIFF_NOTIFY, holter_cib_on_change);
	cib_api_operations_t *ops = w->cib->cmds;
	int rc = holter_cib_sign_on(w->cib);
	if (rc == pcmk_ok)
		rc = ops->set_connection_dnotify(w->cib, holter_cib_on_disconnect);
	if (rc == pcmk_ok)
		rc = ops->add_notify_callback(w->cib, T_CIB_DIFF_NOTIFY, holter_cib_on_change);
	if (rc != pcmk_ok) {
		w->cib->cmds->signoff(w->cib);
		holter_cib_report_lost(w, pcmk_strerror(rc));
		holter_cib_try_root(w->cib, NULL);
		return G_SOURCE_CONTINUE;
	}
	w->connected = true;
	w->why[0] = '\0';
	holter_cib_report(CIB_WIRE_WATCHING);
	holter_cib_plan_status(w);
	return G_SOURCE_REMOVE;
}

/* The call blocks while the CIB manager hangs: then the reader gets no heartbeats. */
static gboolean holter_cib_send_heartbeat(gpointer user)
{
	struct watch *w = user;
	if (!w->connected)
		return G_SOURCE_CONTINUE;
	int rc = w->cib->cmds->noop(w->cib, cib_sync_call | cib_scope_local);
	if (rc != pcmk_ok)
		holter_cib_disconnect(w, pcmk_strerror(rc));
	else if (!w->unreported && holter_cib_can_write())
		frame_print(NULL, 0);
	return G_SOURCE_CONTINUE;
}

static gboolean holter_cib_on_input(UNUSED gint fd, UNUSED GIOCondition condition,
				    UNUSED gpointer user)
{
	frame_take_input();
	return G_SOURCE_CONTINUE;
}

static gboolean holter_cib_on_output_end(UNUSED gint fd, UNUSED GIOCondition condition,
					 UNUSED gpointer user)
{
	exit(EXIT_SUCCESS);
}

/* Prints the root element of this node's CIB. cibadmin explains any failure. */
static enum channel_reply holter_cib_answer(void *user, struct bytes *out)
{
	cib_t *cib = user;
	xmlNode *root = NULL;
	if (cib == NULL)
		return CHANNEL_DECLINED;
	int rc = cib->state == cib_disconnected ? holter_cib_sign_on(cib) : pcmk_ok;
	if (rc == pcmk_ok)
		rc = cib->cmds->query(cib, NULL, &root,
				      cib_sync_call | cib_scope_local | cib_no_children);
	else
		holter_cib_try_root(cib, CHANNEL_REPEAT);
	const bool is_read = rc == pcmk_ok && root != NULL && root->children == NULL;
	if (is_read)
		xml_node_print(root, false, out);
	else
		cib->cmds->signoff(cib);
	(free_xml != NULL ? free_xml : xml_node_free)(root);
	return is_read ? CHANNEL_DONE : CHANNEL_DECLINED;
}

/* The CIB manager's own user is the only other one whom ACLs do not restrict. */
static void holter_cib_leave_root(void)
{
	const struct passwd *user = geteuid() == 0 ? getpwnam(CRM_DAEMON_USER) : NULL;
	const struct group *group = user == NULL ? NULL : getgrnam(CRM_DAEMON_GROUP);
	if (group != NULL)
		unprivileged_become_user(user->pw_uid, group->gr_gid);
}

int main(int argc, char **argv)
{
	reader_begin(CIB_HELPER, &argc, &argv);
	bool once = argc == 2 && strcmp(argv[1], CIB_WIRE_ONCE) == 0;
	const bool repeats = argc == 2 && worker_is_wanted(argc, argv);
	if (argc > 1 && !once && !repeats) {
		fprintf(stderr,
			"usage: %s [" CIB_WIRE_ONCE
			"]\nholter starts this program to watch the CIB.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	program_search_sbin();
	holter_cib_require_host_library();
	signal(SIGPIPE, SIG_IGN);
	if (crm_xml_init != NULL)
		crm_xml_init();
	cib_t *cib = cib_new();
	if (cib != NULL && cib->variant == cib_native)
		holter_cib_leave_root();
	/* During a blocked call of the library, the end of standard input goes unnoticed. */
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (once)
		return holter_cib_print_once(cib);
	if (repeats) {
		worker_run(holter_cib_answer, cib, QUERY_LIMIT_S);
		_exit(EXIT_SUCCESS);
	}
	struct watch w = { .cib = cib, .sends_status = getenv(CIB_WIRE_STATUS_VARIABLE) != NULL };
	holter_cib_report(w.sends_status ? CIB_WIRE_HELLO_STATUS : CIB_WIRE_HELLO);

	if (w.cib == NULL) {
		holter_cib_report(CIB_WIRE_LOST " libcib cannot create a connection");
		return EXIT_FAILURE;
	}
	the_watch = &w;
	g_unix_fd_add(STDIN_FILENO, G_IO_IN | G_IO_HUP | G_IO_ERR, holter_cib_on_input, NULL);
	g_unix_fd_add(STDOUT_FILENO, G_IO_HUP | G_IO_ERR, holter_cib_on_output_end, NULL);
	if (holter_cib_connect(&w) == G_SOURCE_CONTINUE)
		g_timeout_add(RETRY_MS, holter_cib_connect, &w);
	g_timeout_add(CIB_WIRE_HEARTBEAT_MS, holter_cib_send_heartbeat, &w);
	g_main_loop_run(g_main_loop_new(NULL, FALSE));
	return EXIT_SUCCESS;
}
