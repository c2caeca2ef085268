/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds lines of logs that can explain an event. */

#include "history/timeline/log_reader.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/secret.h"
#include "base/text.h"
#include "history/timeline/log_meaning.h"
#include "model/cib.h"
#include "model/cluster_log.h"
#include "model/pacemaker.h"
#include "parsers/catalogue/catalogue.h"

#define PARTS_MAX 8
/* The scheduler repeats its lines with each transition, between others. */
#define REPEATED_MAX 8
/* If a process ends again after more than this, it had been restarted. */
#define DEATH_MS 1000

static const int64_t lasts[] = {
#define X(id, name, explains, lasts_ms) lasts_ms,
	CLUE_KINDS(X)
#undef X
};

struct finder {
	struct reported *reported;
	const struct log_position *position;
	const struct log_line *line;
	struct timeline_clue clue; /* made from the line */
	bool is_refused; /* a check refused the line */
};

static const char *log_clues_name(const struct finder *f, struct slice piece)
{
	return reported_name(f->reported, piece.s, piece.len);
}

/* Makes a part of the line a value of the clue, which tells it from others of its kind. */
static void log_clues_note(struct finder *f, struct slice value)
{
	f->clue.values = hash_mix(f->clue.values, hash_bytes(value.s, value.len));
}

/* Checks for rows whose lines are not always clues. Each corrects the fields of the clue, and returns false if the line is
 * none. */

/* "15230.4121": the machine was paused, and the others gave it up. */
static bool log_clues_check_pause(struct finder *f, const struct slice *p)
{
	int64_t ms;
	if (!num_i64_bytes(p->s, slice_digits(*p), 1, INT32_MAX, &ms))
		return false;
	f->clue.from_ms -= ms;
	ms = ms < 1000 ? ms : ms / 1000 * 1000;
	f->clue.values = (uint64_t)ms;
	f->clue.text = arena_printf(f->reported->arena, "it was paused for %s", CLOCK_DURATION(ms));
	return true;
}

/* The log has "<anyone>" for an unknown node. */
static bool log_clues_check_told(struct finder *f, const struct slice *p)
{
	bool known = p->len > 0 && *p->s != '<';
	log_clues_note(f, *p);
	f->clue.text = arena_printf(f->reported->arena, "it was notified that %.*s had fenced it",
				    known ? (int)p->len : 12, known ? p->s : "another node");
	return true;
}

/* "venus will be fenced: shop failed there", before 1.1.17 "venus will be fenced because of resource failure(s)". The loss of the node as a
 * reason is an event already. */
static bool log_clues_check_fencing(struct finder *f, const struct slice *p)
{
	struct slice why = slice_trim_left(p[1], ": ");
	if (slice_begins(why, "because "))
		why = slice_after(why, "because ");
	f->clue.node = log_clues_name(f, p[0]);
	log_clues_note(f, why);
	f->clue.text = log_clues_name(f, why);
	if (slice_ends(why, " was requested"))
		f->clue.fences = f->clue.node;
	return why.len > 0 && !slice_has(why, "no longer part of") &&
	       !slice_has(why, "thought to be active there");
}

/* "CPU#3 stuck for 23s": it began that long before. */
static bool log_clues_check_stuck(struct finder *f, const struct slice *p)
{
	int64_t seconds;
	if (num_i64_bytes(p[1].s, p[1].len, 0, 100000, &seconds))
		f->clue.from_ms -= seconds * CLOCK_SECOND_MS;
	return true;
}

/* The clue is not about the node that logs it. */
static bool log_clues_check_target(struct finder *f, const struct slice *p)
{
	f->clue.node = log_clues_name(f, p[0]);
	return true;
}

static bool log_clues_check_second_target(struct finder *f, const struct slice *p)
{
	return log_clues_check_target(f, p + 1);
}

/* "[812.4] nginx[812]: segfault at 0": finds the name of the program. */
static bool log_clues_check_segfault(struct finder *f, const struct slice *p)
{
	const char *end = memrchr(p->s, '[', p->len);
	if (end == NULL)
		return false;
	const char *blank = memrchr(p->s, ' ', (size_t)(end - p->s));
	const char *begin = blank == NULL ? p->s : blank + 1;
	f->clue.process = reported_name(f->reported, begin, (size_t)(end - begin));
	log_clues_note(f, slice_between(begin, end));
	f->clue.text = arena_printf(f->reported->arena, "%s crashed", f->clue.process);
	return true;
}

static bool log_clues_set_process(struct finder *f, const struct slice *p)
{
	f->clue.process = reported_name(f->reported, p->s, p->len);
	return true;
}

static bool log_clues_set_second_process(struct finder *f, const struct slice *p)
{
	return log_clues_set_process(f, p + 1);
}

/* A service that somebody stops ends by SIGTERM, too. */
static bool log_clues_check_signal(struct finder *f, const struct slice *p)
{
	return !slice_has(p[1], "TERM") && log_clues_set_process(f, p);
}

/* XFS logs successes, too. */
static bool log_clues_is_fault(struct finder *f, const struct slice *p)
{
	static const char *const words[] = { "rror", "orrupt", "hut down", "hutting down", NULL };
	log_clues_note(f, slice_of("XFS")); /* not an error of the disk itself */
	return slice_has_one_of(p[1], words);
}

/* Virtual machines have empty drives, "fd0" and "sr0", which fail each time somebody searches for volume groups. */
static bool log_clues_check_disk(UNUSED struct finder *f, const struct slice *p)
{
	return !slice_begins(p[0], "fd") && !slice_begins(p[0], "sr");
}

/* Containers and virtual machines have network cards on their host, which lose their link whenever one of them ends. */
static bool log_clues_is_host_card(struct finder *f, UNUSED const struct slice *p)
{
	static const char *const others[] = { "veth",   "vnet", "tap",   "docker",
					      "podman", "cni",  "virbr", NULL };
	return !slice_has_one_of(f->line->text, others);
}

/* False if the kernel has already reported the process that it ended. */
static bool log_clues_is_first_report(struct finder *f, UNUSED const struct slice *p)
{
	const struct timeline_clue *clues = f->reported->clues.items;
	size_t end = f->reported->clues.count;
	for (size_t i = end; i > 0 && end - i < REPEATED_MAX; i--) {
		if (clues[i - 1].kind == CLUE_MEMORY && clues[i - 1].node == f->position->host &&
		    f->position->at_ms - clues[i - 1].at_ms < CLOCK_MINUTE_MS)
			return false;
	}
	return true;
}

/* False if the reason for the end of corosync was already logged. */
static bool log_clues_is_first_end(struct finder *f, UNUSED const struct slice *p)
{
	const struct timeline_clue *clues = f->reported->clues.items;
	size_t end = f->reported->clues.count;
	for (size_t i = end; i > 0 && end - i < REPEATED_MAX; i--) {
		if (clues[i - 1].kind <= CLUE_KILLED && clues[i - 1].node == f->position->host &&
		    f->position->at_ms - clues[i - 1].at_ms <
			    (clues[i - 1].kind == CLUE_KILLED ? DEATH_MS : CLOCK_MINUTE_MS))
			return false;
	}
	return true;
}

/* Only the first error of a fence agent is a clue: the others sum it up. The line does not name the node that was to be fenced. */
static bool log_clues_check_agent(struct finder *f, UNUSED const struct slice *p)
{
	struct failure_line parsed;
	if (!failure_lines_parse(f->line, &parsed) || parsed.kind != FAILURE_FENCE_AGENT ||
	    !parsed.is_error)
		return false;
	f->clue.node = NULL;
	f->clue.text = log_plain(parsed.text.s, parsed.text.len, f->reported->intern);
	f->clue.values = hash_text(0, f->clue.text);
	if (f->reported->clues.count == 0)
		return true;
	const struct timeline_clue *last = vec_last(&f->reported->clues, sizeof(*last));
	return last->kind != CLUE_AGENT || last->by != f->position->host ||
	       last->values == f->clue.values || f->position->at_ms - last->at_ms > DEATH_MS;
}

/* Most warnings of HAProxy are harmless. */
static bool log_clues_is_alert(struct finder *f, UNUSED const struct slice *p)
{
	return slice_has(f->position->whole, "[ALERT]");
}

/* "shop cannot run on venus due to reaching migration threshold": it stays away until somebody clears its failures. */
static bool log_clues_check_barred(struct finder *f, const struct slice *p)
{
	f->clue.resource = log_clues_name(f, p[0]);
	log_clues_note(f, p[0]);
	f->clue.node = log_clues_name(f, p[1]);
	f->clue.text = arena_printf(f->reported->arena,
				    "%s is banned there until its failures are cleaned up",
				    f->clue.resource);
	return true;
}

/* The node that reports the server as down may be another one. */
static bool log_clues_check_service(struct finder *f, const struct slice *p)
{
	f->clue.resource = log_clues_name(f, p[0]);
	f->clue.node = NULL;
	return true;
}

/* One device failed; another may work. */
static bool log_clues_set_device(struct finder *f, struct slice action, struct slice target,
				 struct slice device)
{
	log_clues_note(f, device);
	f->clue.node = log_clues_name(f, target);
	f->clue.text = arena_printf(f->reported->arena, "fence device %.*s failed", (int)device.len,
				    device.s);
	return slice_is(action, "reboot") || slice_is(action, "off");
}

/* "returned 1", "could not be executed: Timed Out"; "returned 0 (1 device remaining)" is a success. */
static bool log_clues_check_device(struct finder *f, const struct slice *p)
{
	return !slice_is(p[4], "returned 0") && !slice_begins(p[4], "returned 0 ") &&
	       log_clues_set_device(f, p[0], p[2], p[3]);
}

/* "returned: -201 (Generic Pacemaker error)", also "returned (merged): 0 (OK)": before 2.1 */
static bool log_clues_check_old_device(struct finder *f, const struct slice *p)
{
	return !slice_is(p[6], "0") && log_clues_set_device(f, p[0], p[3], p[4]);
}

/* The program of a command, without its directory. */
static struct slice log_clues_program(struct slice command)
{
	const struct slice name = slice_before(command, " ");
	const char *slash = memrchr(name.s, '/', name.len);
	return slash == NULL ? name : slice_between(slash + 1, name.s + name.len);
}

static bool log_clues_is_change(struct slice command)
{
	/* `acting` are programs that can change what runs, `looking` words with which they do not. */
	static const char *const acting[] = { "pcs",
					      "crm",
					      "crm_resource",
					      "crm_standby",
					      "crm_attribute",
					      "cibadmin",
					      "crm_node",
					      "stonith_admin",
					      "systemctl",
					      "service",
					      "reboot",
					      "shutdown",
					      "poweroff",
					      "halt",
					      "kill",
					      "killall",
					      "pkill",
					      "ip",
					      "ifdown",
					      "ifup",
					      "nmcli",
					      "iptables",
					      "nft",
					      "haproxy",
					      "drbdadm",
					      "crm_failcount",
					      "crm_ticket",
					      "firewall-cmd",
					      "corosync-cfgtool",
					      "mount",
					      "umount",
					      "sbd",
					      NULL };
	static const char *const looking[] = { " status",    " show",   " config",   " list",
					       " is-active", " cat",    " --query",  " -Q",
					       " --locate",  " report", " --list",   " -s",
					       " addr",      " events", " snapshot", " check",
					       " dump",      NULL };
	/* holter's lock and its record of a job are in the CIB, but change nothing that runs. */
	static const char *const records[] = { CIB_LOCK_ATTRIBUTE, CIB_JOB_SET, NULL };
	return slice_is_one_of(log_clues_program(command), acting) &&
	       !slice_has_one_of(command, looking) && !slice_has_one_of(command, records);
}

/* Makes a clue of a command. The part of the line before it contains no secret. */
static void log_clues_quote_command(struct finder *f, struct slice user, struct slice command)
{
	char text[LOG_QUOTE_MAX];
	secret_mask_line(command.s, command.len, text, sizeof(text));
	size_t before = (size_t)(command.s - f->position->whole.s);
	f->clue.user = user.len == 0 ? NULL : log_clues_name(f, user);
	log_clues_note(f, slice_of(text));
	f->clue.text = reported_text(f->reported, text);
	f->clue.quote.line =
		arena_printf(f->reported->arena, "%.*s%s", (int)MIN(before, LOG_QUOTE_MAX),
			     f->position->whole.s, text);
	f->clue.quote.number = f->position->number;
}

static bool log_clues_set_command(struct finder *f, struct slice user, struct slice command)
{
	if (!log_clues_is_change(command))
		return false;
	log_clues_quote_command(f, user, command);
	return true;
}

/* An audit record (actions/audit.h). A refused or read-only action has none with a step. */
static bool log_clues_check_audit(struct finder *f, const struct slice *p)
{
	log_clues_quote_command(f, p[0], p[2]);
	f->clue.text = arena_printf(f->reported->arena, "holter %s", f->clue.text);
	return true;
}

/* "ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/pcs node standby venus" */
static bool log_clues_check_sudo(struct finder *f, const struct slice *p)
{
	const struct slice user = slice_trim_right(slice_trim_left(p[0], " "), " ");
	/* By the sudoers file, holter runs "/usr/libexec/holter/holter-root-act crm_attribute …". */
	const struct slice rest = slice_after(p[2], " ");
	bool is_own = rest.s != NULL && slice_begins(log_clues_program(p[2]), "holter-root-");
	return user.len > 0 && log_clues_set_command(f, user, is_own ? rest : p[2]);
}

/* "ada ran command pcs node standby venus as root from /root" */
static bool log_clues_check_doas(struct finder *f, const struct slice *p)
{
	return log_clues_set_command(f, p[0], p[1]);
}

/* "Invoked with _raw_params=pcs node standby venus _uses_shell=False …": older versions have "warn" after the command. */
static bool log_clues_check_ansible(struct finder *f, const struct slice *p)
{
	static const char *const ends[] = { " _uses_shell=", " warn=", " expand_argument_vars=" };
	const struct slice nobody = { NULL, 0 };
	struct slice command = p[1];
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++)
		command = slice_before(command, ends[i]);
	return log_clues_set_command(f, nobody, command);
}

/* "Invoked with name=pacemaker enabled=False state=stopped …": a module changed a service. Its other parameters may be
 * secrets. */
static bool log_clues_check_ansible_service(struct finder *f, const struct slice *p)
{
	const struct slice name = slice_before(p[1], " ");
	log_clues_note(f, name);
	log_clues_note(f, p[2]);
	f->clue.text = arena_printf(f->reported->arena, "ansible: %.*s %.*s", (int)name.len, name.s,
				    (int)p[2].len, p[2].s);
	return !slice_is(p[2], "None");
}

/* "Invoked: crm_resource --ban -r till": agents and status commands also call these tools, but not with such options. */
static bool log_clues_check_invoked(struct finder *f, const struct slice *p)
{
	static const char *const tools[] = { "crm_resource",  "crm_standby", "cibadmin",
					     "stonith_admin", "crm_ticket",  NULL };
	static const char *const options[] = {
		" --ban",     " -B",          " --move",     " -M",        " --clear",
		" -U",        " --cleanup",   " -C",         " --refresh", " -R",
		" --restart", " --set-param", " --delete",   " -D",        " --fence",
		" -F",        " --reboot",    " --confirm",  " --replace", " --modify",
		" --create",  " --patch",     " -P",         " -v",        " --grant",
		" --revoke",  " --standby",   " --activate", NULL
	};
	/* booth grants and revokes tickets with these, which mean something else for other tools. */
	static const char *const of_tickets[] = { " -g", " -r", NULL };
	const struct slice nobody = { NULL, 0 };
	struct slice tool = log_clues_program(p[0]);
	bool acts = slice_has_one_of(p[0], options) ||
		    (slice_is(tool, "crm_ticket") && slice_has_one_of(p[0], of_tickets));
	return slice_is_one_of(tool, tools) && acts && log_clues_set_command(f, nobody, p[0]);
}

/* "Client stonith_admin.812 wants to fence (reboot) venus using any device": the controller also does, for the cluster. */
static bool log_clues_check_fence_request(struct finder *f, const struct slice *p)
{
	const struct slice client = slice_before(p[0], ".");
	log_clues_note(f, client);
	log_clues_note(f, p[1]);
	log_clues_note(f, p[2]);
	f->clue.text = arena_printf(f->reported->arena, "%.*s: %.*s %.*s", (int)client.len,
				    client.s, (int)p[1].len, p[1].s, (int)p[2].len, p[2].s);
	if (!slice_is(p[1], "on") && reported_fencing_tool(p[0].s, p[0].len) != NULL)
		f->clue.fences = log_clues_name(f, p[2]);
	return !pcmk_is_daemon(log_clues_name(f, client));
}

static bool log_clues_check_not_http(struct finder *f, UNUSED const struct slice *p)
{
	return !log_line_is_request(f->line);
}

/* The clues that need code; all others are rows of the catalogue. In a pattern each "{}" stands for any text up to what follows it; in the
 * words "{N}" is the Nth of these. The program of a row must be that of the line; with "*" at its end, that of the line only begins
 * so. The text before the first "{}" may be anywhere in the line. */
static const struct row {
	enum clue_kind kind;
	const char *program;
	const char *pattern;
	const char *words; /* NULL: `check` makes them */
	bool (*check)(struct finder *f, const struct slice *parts);
} rows[] = {
	{ CLUE_PAUSE, "corosync", "main process was not scheduled{-} for {} ms", NULL,
	  log_clues_check_pause },
	{ CLUE_PAUSE, "corosync", "Process pause detected for {} ms", NULL, log_clues_check_pause },
	{ CLUE_PAUSE, "kernel", "soft lockup - CPU#{} stuck for {}s",
	  "soft lockup: CPU {1} was stuck for {2}s", log_clues_check_stuck },
	{ CLUE_MEMORY, "systemd", "{}: A process of this unit has been killed by the OOM killer",
	  "out of memory: the kernel killed a process of {1}", log_clues_is_first_report },
	{ CLUE_CRASH, "kernel", "{}: segfault at ", NULL, log_clues_check_segfault },
	{ CLUE_CRASH, "kernel", "traps: {}[{}] ", "{1} crashed", log_clues_set_process },
	{ CLUE_CRASH, "systemd-coredump", "Process {} ({}) of user {} dumped core", "{2} crashed",
	  log_clues_set_second_process },
	{ CLUE_CRASH, "systemd", "{}: Main process exited, code=killed, status={}",
	  "{1} was killed by signal {2}", log_clues_check_signal },
	{ CLUE_CRASH, "systemd", "{}: Main process exited, code=dumped, status={}",
	  "{1} was killed by signal {2}", log_clues_set_process },
	{ CLUE_KILLED, "pacemakerd", "{}[{}] terminated with signal {}",
	  "{1} was killed by signal {3}", log_clues_set_process },
	{ CLUE_KILLED, "pacemakerd", "hild process {} terminated with signal {}",
	  "{1} was killed by signal {2}", log_clues_set_process },
	{ CLUE_KILLED, "pacemakerd", "The {} process ({}) terminated with signal {}",
	  "{1} was killed by signal {3}", log_clues_set_process },
	{ CLUE_KILLED, "pacemaker-controld", "Lost connection to cluster layer", "corosync exited",
	  log_clues_is_first_end },
	{ CLUE_DISK, "kernel", " error, dev {},", "I/O errors on disk {1}", log_clues_check_disk },
	{ CLUE_DISK, "kernel", "Buffer I/O error on dev{-} {},", "I/O errors on disk {1}",
	  log_clues_check_disk },
	{ CLUE_DISK, "kernel", "XFS ({}): {}", "file system errors on {1}", log_clues_is_fault },
	{ CLUE_NETWORK, "systemd-networkd", "{}: Lost carrier",
	  "its network interface {1} lost carrier", log_clues_is_host_card },
	{ CLUE_NETWORK, "NetworkManager", "(reason 'carrier-changed'", "its network link was down",
	  log_clues_is_host_card },
	{ CLUE_TOLD, "pacemaker-controld", "ly just fenced by {} for {}", NULL,
	  log_clues_check_told },
	{ CLUE_FENCING, "pacemaker-schedulerd", "ode {} will be fenced{}", NULL,
	  log_clues_check_fencing },
	{ CLUE_DEVICE, "pacemaker-controld", "No devices found in cluster to fence {},",
	  "no fence device can fence it", log_clues_check_target },
	{ CLUE_DEVICE, "pacemaker-fenced", "Couldn't find anyone to fence ({}) {} ",
	  "no fence device can fence it", log_clues_check_second_target },
	{ CLUE_DEVICE, "pacemaker-controld", "Too many failures ({}) to fence {}, giving up",
	  "the cluster gave up fencing it after {1} failures", log_clues_check_second_target },
	{ CLUE_SETTINGS, "haproxy", "parsing [{}] : {}", "{1}: {2}", log_clues_is_alert },
	{ CLUE_SETTINGS, "nginx", "[emerg] {}", "{1}", log_clues_check_not_http },
	{ CLUE_TRIED, "pacemaker-fenced", "Operation '{}' [{}] targeting {} using {} {}", NULL,
	  log_clues_check_device },
	{ CLUE_TRIED, "pacemaker-fenced",
	  "Operation '{}' [{}] ({}) for host '{}' with device '{}' returned{}: {} (", NULL,
	  log_clues_check_old_device },
	{ CLUE_BARRED, "pacemaker-schedulerd",
	  "{} cannot run on {} due to reaching migration threshold", NULL, log_clues_check_barred },
	{ CLUE_BARRED, "pacemaker-schedulerd", "Forcing {} away from {} after ", NULL,
	  log_clues_check_barred },
	{ CLUE_BARRED, "pacemaker-schedulerd", "Preventing {} from restarting on {} because ", NULL,
	  log_clues_check_barred },
	{ CLUE_BARRED, "pacemaker-schedulerd", "Preventing {} from re-starting on {}: ", NULL,
	  log_clues_check_barred },
	{ CLUE_SERVICE, "holter-service-ask", "{} lost its service: {}", "{2}",
	  log_clues_check_service },
	{ CLUE_AGENT, "pacemaker-fenced", " [ ", NULL, log_clues_check_agent },
	{ CLUE_AGENT, "fence_*", "", NULL, log_clues_check_agent },
	{ CLUE_COMMAND, "sudo", "{}: {}COMMAND={}", NULL, log_clues_check_sudo },
	{ CLUE_COMMAND, "holter", "{} : USER={} ; COMMAND={}", NULL, log_clues_check_sudo },
	{ CLUE_COMMAND, "holter", " user=\"{}\" {}command=\"{}\" step=", NULL,
	  log_clues_check_audit },
	{ CLUE_COMMAND, "doas", "{} ran command {} as ", NULL, log_clues_check_doas },
	{ CLUE_COMMAND, "ansible-*", "Invoked with {}_raw_params={}", NULL,
	  log_clues_check_ansible },
	{ CLUE_COMMAND, "python*", "Invoked with {}_raw_params={}", NULL, log_clues_check_ansible },
	{ CLUE_COMMAND, "ansible-*", "Invoked with {}name={} state={} ", NULL,
	  log_clues_check_ansible_service },
	{ CLUE_COMMAND, "crm_*", "Invoked: {}", NULL, log_clues_check_invoked },
	{ CLUE_COMMAND, "cibadmin", "Invoked: {}", NULL, log_clues_check_invoked },
	{ CLUE_COMMAND, "stonith_admin", "Invoked: {}", NULL, log_clues_check_invoked },
	{ CLUE_COMMAND, "pacemaker-fenced", "Client {} wants to fence ({}) {} using", NULL,
	  log_clues_check_fence_request },
	{ CLUE_COMMAND, "pacemaker-fenced", "Client {} wants to fence ({}) '{}' with", NULL,
	  log_clues_check_fence_request },
};

/* Puts the parts of the line into the words of a row, and masks secrets. */
static const char *log_clues_fill(struct finder *f, const char *text, const struct slice *parts)
{
	char out[256];
	char masked[sizeof(out)];
	size_t len = 0;
	for (; *text != '\0' && len + 1 < sizeof(out); text++) {
		struct slice part = { text, 1 };
		if (text[0] == '{') {
			part = parts[text[1] - '1'];
			log_clues_note(f, part);
			text += 2;
		}
		if (part.len > sizeof(out) - 1 - len)
			part.len = sizeof(out) - 1 - len;
		memcpy(out + len, part.s, part.len);
		len += part.len;
	}
	secret_mask_line(out, len, masked, sizeof(masked));
	return reported_text(f->reported, masked);
}

/* Whether the clue is known already, because a log was written twice, or a program repeats itself. Counts it there. */
static bool log_clues_is_repeated(struct reported *reported, const struct timeline_clue *clue)
{
	struct timeline_clue *items = reported->clues.items;
	size_t end = reported->clues.count;
	for (size_t i = end; i > 0 && end - i < REPEATED_MAX; i--) {
		struct timeline_clue *last = &items[i - 1];
		if (clue_fact(last) != clue_fact(clue) || last->node != clue->node ||
		    clue->from_ms < last->from_ms ||
		    clue->from_ms > last->to_ms + CLOCK_MINUTE_MS ||
		    (clue->kind == CLUE_KILLED && clue->at_ms > last->at_ms + DEATH_MS))
			continue;
		last->to_ms = MAX(clue->to_ms, last->to_ms);
		last->count++;
		return true;
	}
	return false;
}

/* A node is lost without some daemons. The crash of any other program does not affect it. */
static enum clue_kind log_clues_crash_kind(const char *process)
{
	static const char *const needed[] = { "corosync", "sbd", "dlm_controld", NULL };
	if (strstr(process, "pacemaker") != NULL)
		return CLUE_KILLED;
	return slice_has_one_of(slice_of(process), needed) ? CLUE_PANIC : CLUE_CRASH;
}

struct timeline_clue log_clues_make(const struct log_position *position, enum clue_kind kind,
				    int64_t lasts_ms)
{
	return (struct timeline_clue){
		.kind = kind,
		.at_ms = position->at_ms,
		.from_ms = position->at_ms,
		.to_ms = position->at_ms + lasts_ms,
		.node = position->host,
		.by = position->host,
		.source = position->source,
		.count = 1,
	};
}

static bool log_clues_match_row(struct finder *f, const struct row *row)
{
	struct slice parts[PARTS_MAX];
	struct slice text = f->line->text;
	/* The beginning of a pattern may come after a time, or the name of a component. */
	size_t first = strcspn(row->pattern, "{");
	const char *s = slice_find(text, row->pattern, first);
	if (s == NULL || !log_match(slice_between(s, text.s + text.len), row->pattern, parts))
		return false;
	f->clue = log_clues_make(f->position, row->kind, lasts[row->kind]);
	f->is_refused = !row->check(f, parts);
	if (f->is_refused)
		return false;
	if (row->words != NULL)
		f->clue.text = log_clues_fill(f, row->words, parts);
	if (row->kind == CLUE_CRASH && f->clue.process != NULL)
		f->clue.kind = log_clues_crash_kind(f->clue.process);
	return true;
}

/* Each line is compared with all rows: most programs differ in the first letter. */
static bool log_clues_is_program(struct slice program, const char *name)
{
	if (program.len == 0 || *name != *program.s)
		return false;
	size_t len = strlen(name);
	if (name[len - 1] == '*')
		return program.len >= len - 1 && memcmp(program.s, name, len - 1) == 0;
	/* The unit can be any of Pacemaker's daemons. */
	return slice_is(program, name) ||
	       (slice_is(program, "pacemaker") && strncmp(name, "pacemaker", 9) == 0);
}

/* Parses kinds of events: "node-lost failure". */
static uint64_t log_clues_parse_events(const char *text)
{
	uint64_t events = 0;
	for (enum timeline_kind kind = 0; kind < TIMELINE_KIND_COUNT; kind++)
		events |= text_has_word(text, change_kind_name(kind)) ? UINT64_C(1) << kind : 0;
	return events;
}

/* Makes a clue of a row that has one. */
static bool log_clues_read_row(struct finder *f, const struct log_meaning *meaning)
{
	struct log_meaning found;
	if (!meaning->found.has_clue)
		return false;
	const struct catalogue_row *row =
		log_meaning_find_clue(catalogue_shared(), f->line, f->reported->arena, &found);
	const enum clue_kind kind = row == NULL ? CLUE_KIND_COUNT : clue_kind_find(row->clue);
	if (kind == CLUE_KIND_COUNT)
		return false;
	f->clue = log_clues_make(f->position, kind, lasts[kind]);
	f->clue.text = reported_text(f->reported, found.means);
	f->clue.values = log_meaning_digest(&found, row->reason, f->reported->arena);
	return true;
}

/* Makes a clue of a message that the catalogue knows as a reason. */
static bool log_clues_read_message(struct finder *f, const struct log_meaning *meaning)
{
	if (f->is_refused || f->line->program.len == 0 || meaning->row == NULL ||
	    meaning->row->explains == NULL || meaning->means == NULL)
		return false;
	f->clue = log_clues_make(f->position, CLUE_MESSAGE, meaning->row->lasts_ms);
	f->clue.node = text_or(reported_text(f->reported, meaning->node), f->position->host);
	f->clue.text = meaning->means;
	f->clue.values = log_meaning_digest(meaning, meaning->row->means, f->reported->arena);
	f->clue.resource = meaning->resource;
	f->clue.service = meaning->unit;
	f->clue.explains = log_clues_parse_events(meaning->row->explains);
	return true;
}

static bool log_clues_match_rows(struct finder *f)
{
	const struct slice daemon = log_daemon(f->line->program);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (log_clues_is_program(daemon, rows[i].program) &&
		    log_clues_match_row(f, &rows[i]))
			return true;
	}
	return false;
}

void log_clues_read(struct reported *reported, const struct log_position *position,
		    const struct log_line *line)
{
	struct finder f = { .reported = reported, .position = position, .line = line };
	struct log_meaning meaning;
	log_meaning_find(catalogue_shared(), line, reported->arena, &meaning);
	if (!(log_clues_read_row(&f, &meaning) || log_clues_match_rows(&f) ||
	      log_clues_read_message(&f, &meaning)) ||
	    log_clues_is_repeated(reported, &f.clue))
		return;
	if (f.clue.quote.line == NULL)
		f.clue.quote = reported_quote(reported, position->whole.s, position->whole.len,
					      position->number);
	VEC_PUSH(&reported->clues, struct timeline_clue, f.clue);
}
