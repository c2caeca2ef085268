/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The allow list of the commands that each sudo role may run as root. */

#include "helpers/rights/rights.h"

#include <ctype.h>
#include <regex.h>
#include <string.h>
#include <syslog.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/vec.h"

/* Between the devices of SBD_DEVICE, and around them. */
#define SBD_SEPARATORS "\"'; \t\r"

/* The arguments of each program, with blanks between them, as an extended regular expression that must match all of them. */
static const struct {
	enum rights rights;
	const char *program;
	const char *arguments;
} rules[] = {
	{ RIGHTS_STATUS, "holter-haproxy-ask",
	  "(--repeat )?(page|(/\\.?[^ ./][^ /]*)+) show (info; show "
	  "stat|servers state|table; show resolvers|cli level|cli sockets)" },
	{ RIGHTS_STATUS, "holter-haproxy-ask",
	  "(page|(/\\.?[^ ./][^ /]*)+) show ssl cert( [^ ;]+(;show ssl cert [^ "
	  ";]+)*)?" },
	{ RIGHTS_STATUS, "holter-haproxy-ask", "page locate" },
	{ RIGHTS_STATUS, "holter-corosync-watch", "(--repeat)?" },
	{ RIGHTS_STATUS, "corosync-quorumtool", "-s" },
	{ RIGHTS_STATUS, "corosync-cfgtool", "-s" },
	{ RIGHTS_STATUS, "corosync-cmapctl",
	  "totem\\.crypto_ totem\\.secauth runtime\\.members\\." },
	{ RIGHTS_READ, "holter-cib-watch", "(--repeat)?" },
	{ RIGHTS_READ, "crm_mon", "--one-shot --inactive --output-as=xml" },
	{ RIGHTS_READ, "crm_mon",
	  "--one-shot --inactive --output-as=xml --exclude=operations,failcounts" },
	{ RIGHTS_READ, "cibadmin", "--query" },
	{ RIGHTS_READ, "cibadmin", "--query --local --xpath /cib --no-children" },
	{ RIGHTS_READ, "crm_simulate", "--show-scores --live-check --output-as=xml" },
	{ RIGHTS_READ, "crm_simulate", "--live-check --run( --output-as=xml)?" },
	{ RIGHTS_READ, "crm_simulate",
	  "--run --output-as=xml --live-check --node-fail=[^ ]+( --quorum=false)?" },
	{ RIGHTS_READ, "crm_resource", "--(why|constraints) --resource=[^ ]+ --output-as=xml" },
	{ RIGHTS_READ, "attrd_updater",
	  "--query --all --name=holter-(action|result|shared|job-stop)" },
	{ RIGHTS_READ, "crmadmin", "--status=[^ ]+" },
	{ RIGHTS_READ, "stonith_admin", "--history=\\* --verbose --output-as=xml" },
	{ RIGHTS_STATUS, "corosync-qdevice-tool", "-sv" },
	{ RIGHTS_STATUS, "drbdsetup", "status --json" },
	{ RIGHTS_STATUS, "drbdsetup", "events2 --now all" },
	{ RIGHTS_STATUS, "sbd", "-d /dev/[^ ]+ (list|dump)" },
	{ RIGHTS_STATUS, "stat", "--file-system --format=%S,%b,%f,%a,%c,%d,%T -- /.*" },
	{ RIGHTS_READ, "booth", "list" },
	{ RIGHTS_READ, "booth", "peers" },
	{ RIGHTS_READ, "journalctl",
	  "--no-pager --quiet --output=short-iso( "
	  "--unit=(pacemaker|pacemaker_remote|corosync|sbd|haproxy))+ --since=@[0-9]+ "
	  "--until=@[0-9]+" },
	/* For the last two identifiers, see rights_reduce(). */
	{ RIGHTS_READ, "journalctl",
	  "--since=@[0-9]+ --no-pager --quiet --output=(short-iso-precise|cat)( "
	  "--identifier=(pacemaker-(controld|fenced|attrd|schedulerd)|pacemakerd|crmd|stonith-ng|"
	  "attrd|pengine|corosync|sbd|holter))+( --identifier=sudo --identifier=systemd-logind)?" },
	/* See rights_find_identifier(). */
	{ RIGHTS_READ, "journalctl",
	  "--since=@[0-9]+ --no-pager --quiet --output=short-iso-precise "
	  "(--priority=notice _TRANSPORT=syslog|--grep=\\^\\.\\(WARNING\\|ALERT\\)) "
	  "_TRANSPORT=stdout" },
	{ RIGHTS_READ, "tail", "-c 4194304 -- /var/log/pacemaker/pacemaker\\.log" },
	{ RIGHTS_READ, "tail", "-c 16777216 -- /var/log/pacemaker/pacemaker\\.log" },
	{ RIGHTS_READ, "journalctl",
	  "--no-pager --quiet --output=short-iso --lines=20000 --unit=pacemaker "
	  "--unit=pacemaker_remote --unit=corosync --unit=sbd" },
	{ RIGHTS_ACT, "crm_resource",
	  "--(move|ban) --resource=[^ ]+ --node=[^ ]+( --master)?( --lifetime=[A-Z0-9.]+)?" },
	{ RIGHTS_ACT, "crm_resource", "--clear --resource=[^ ]+( --node=[^ ]+)?" },
	{ RIGHTS_ACT, "crm_resource", "--(cleanup|refresh)( --resource=[^ ]+)?( --node=[^ ]+)?" },
	{ RIGHTS_ACT, "crm_resource",
	  "--meta --resource=[^ ]+ --set-parameter=(target-role|is-managed|maintenance) "
	  "--parameter-value=[A-Za-z0-9]+( --force)?" },
	{ RIGHTS_ACT, "crm_resource",
	  "--meta --resource=[^ ]+ --delete-parameter=(target-role|is-managed|maintenance)( "
	  "--force)?" },
	{ RIGHTS_ACT, "crm_attribute",
	  "--node=[^ ]+ --name=(standby|maintenance) (--delete|--update=[a-z0-9]+) "
	  "--lifetime=(forever|reboot)" },
	{ RIGHTS_ACT, "crm_attribute",
	  "--type=crm_config --name=(maintenance-mode|stonith-enabled|fencing-enabled) "
	  "(--delete|--update=[a-z0-9]+)" },
	{ RIGHTS_ACT, "crm_ticket", "--ticket=[^ ]+ --(grant|revoke|standby|activate) --force" },
	{ RIGHTS_ACT, "cibadmin",
	  "--(create|replace|delete) --scope=constraints --xml-text=<rsc_location "
	  "id=\"cli-(prefer|ban)-([^ ]| [^ -])+" },
	/* The lease of actions/lease.c. */
	{ RIGHTS_ACT, "cibadmin", "--query --xpath=/cib/status --no-children" },
	{ RIGHTS_ACT, "cibadmin",
	  "--modify "
	  "--xpath=/cib/"
	  "status(\\[(not\\(string\\(@holter-lock\\)\\)|starts-with\\(@holter-lock,'[0-9a-f./"
	  "]+'\\))\\])? --xml-text=<status holter-lock=\"[A-Za-z0-9._@/-]*\"/>" },
	/* The notes of actions/announce.c, and the state of actions/share.c. */
	{ RIGHTS_ACT, "attrd_updater",
	  "--private --name=holter-(action|result|shared) (--delete|--update=[A-Za-z0-9._@%,/-]+) "
	  "--node=[^ ]+" },
	{ RIGHTS_ACT, "stonith_admin", "--(reboot|fence|confirm)=[^ ]+" },
	{ RIGHTS_ACT, "stonith_admin", "--cleanup --history=[^ ]+" },
	{ RIGHTS_ACT, "holter-haproxy-ask",
	  "(/\\.?[^ ./][^ /]*)+ set server [^ ;]+ (state|health|weight) "
	  "[a-z0-9%]+(;get weight [^ ;]+)?" },
	{ RIGHTS_ACT, "holter-haproxy-ask",
	  "(/\\.?[^ ./][^ /]*)+ set server [^ ;]+ state drain;set server "
	  "[^ ;]+ health down;set server [^ ;]+ state ready" },
	{ RIGHTS_ACT, "holter-haproxy-ask",
	  "(/\\.?[^ ./][^ /]*)+ (shutdown sessions "
	  "server|(enable|disable) frontend) [^ ;]+" },
	{ RIGHTS_ACT, "holter-haproxy-ask", "--lock (/\\.?[^ ./][^ /]*)+" },
	{ RIGHTS_ACT, "systemctl",
	  "(reset-failed|start|restart) -- "
	  "(tripleo_[a-z0-9_]+|kolla-[a-z0-9_]+-container)\\.service" },
	{ RIGHTS_ACT, "systemctl", "(start|stop) pacemaker" },
	{ RIGHTS_ACT, "systemctl", "(restart|reload) haproxy" },
	{ RIGHTS_ACT, "systemctl", "kill haproxy --signal=KILL" },
	{ RIGHTS_ACT, "systemctl", "restart keepalived" },
	{ RIGHTS_ACT, "podman",
	  "(inspect --format=ok|restart|unpause) -- [A-Za-z0-9][A-Za-z0-9_.-]*" },
	{ RIGHTS_ACT, "docker", "(inspect --format=ok|restart) -- [A-Za-z0-9][A-Za-z0-9_.-]*" },
	{ RIGHTS_JOB, "attrd_updater", "--private --name=holter-job-stop --update=[0-9a-f.]+" },
	{ RIGHTS_JOB, "crm_resource", "--validate --resource=[^ ]+" },
	{ RIGHTS_JOB, "cibadmin",
	  "--create --scope=crm_config --xml-text=<cluster_property_set id=\"holter-job\">(<nvpair "
	  "id=\"holter-job-[a-z0-9_-]+\" name=\"holter-job-[a-z0-9_-]+\" value=\"[^\" "
	  "]*\"/>)+</cluster_property_set>" },
	{ RIGHTS_JOB, "cibadmin",
	  "--replace "
	  "--xpath=//"
	  "cluster_property_set\\[@id='holter-job'\\]\\[nvpair\\[@name='holter-job-owner'\\]\\[@"
	  "value='[0-9a-f.]+'\\]\\] --xml-text=<cluster_property_set id=\"holter-job\">(<nvpair "
	  "id=\"holter-job-[a-z0-9_-]+\" name=\"holter-job-[a-z0-9_-]+\" value=\"[^\" "
	  "]*\"/>)+</cluster_property_set>" },
	{ RIGHTS_JOB, "cibadmin",
	  "--delete "
	  "--xpath=//"
	  "cluster_property_set\\[@id='holter-job'\\]\\[nvpair\\[@name='holter-job-owner'\\]\\[@"
	  "value='[0-9a-f.]+'\\]\\]" },
	{ RIGHTS_JOB, "cibadmin",
	  "--modify --allow-create --scope=crm_config --xml-text=<cluster_property_set "
	  "id=\"holter-job-proofs\">(<nvpair id=\"holter-proof-[A-Za-z0-9._-]+\" "
	  "name=\"holter-proof-[A-Za-z0-9._-]+\" value=\"[^\" ]*\"/>)+</cluster_property_set>" },
};

static bool rights_fit(const char *pattern, const char *text)
{
	regex_t regex;
	struct bytes whole = { 0 };
	bytes_printf(&whole, "^(%s)$", pattern);
	bool fits = regcomp(&regex, whole.data, REG_EXTENDED | REG_NOSUB) == 0;
	if (fits) {
		fits = regexec(&regex, text, 0, NULL, 0) == 0;
		regfree(&regex);
	}
	bytes_done(&whole);
	return fits;
}

/* Joins the arguments with blanks. False if one has a control character, or would look like two with an option as the second. */
static bool rights_join(const char *const *words, struct bytes *out)
{
	bytes_append_string(out, "");
	for (size_t i = 0; words[i] != NULL; i++) {
		if (strstr(words[i], " -") != NULL)
			return false;
		for (const char *c = words[i]; *c != '\0'; c++) {
			if (iscntrl((unsigned char)*c))
				return false;
		}
		bytes_printf(out, "%s%s", i == 0 ? "" : " ", words[i]);
	}
	return true;
}

bool rights_is_haproxy_directory(const char *socket)
{
	return rights_fit("/(run|var/run|var/lib)/haproxy/[A-Za-z0-9_.-]+", socket);
}

const char *rights_find_socket(const char *const *words)
{
	if (strcmp(words[0], "holter-haproxy-ask") != 0 || words[1] == NULL)
		return NULL;
	return words[1][0] == '-' ? words[2] : words[1];
}

bool rights_is_bundle_container(const char *name)
{
	return rights_fit(".+-(docker|podman|rkt)-[0-9]+", name);
}

/* Whether a command ends with a container that belongs to a bundle, or with a container ID, which could. */
static bool rights_names_closed_container(const char *program, const char *arguments)
{
	const char *blank = strrchr(arguments, ' ');
	if (!text_is_choice("docker|podman", program) || blank == NULL)
		return false;
	return rights_is_bundle_container(blank + 1) || rights_fit("[0-9a-f]{12,}", blank + 1);
}

enum rights rights_for(const char *const *words)
{
	struct bytes text = { 0 };
	enum rights found = RIGHTS_NONE;
	bool possible = words[0] != NULL && rights_join(words + 1, &text) &&
			!rights_names_closed_container(words[0], text.data);
	/* With a blank, the rest of a path would pass for the start of the line. */
	possible = possible && strchr(text_or(rights_find_socket(words), ""), ' ') == NULL;
	for (size_t i = 0; possible && found == RIGHTS_NONE && i < ARRAY_SIZE(rules); i++) {
		if (strcmp(rules[i].program, words[0]) == 0 &&
		    rights_fit(rules[i].arguments, text.data))
			found = rules[i].rights;
	}
	bytes_done(&text);
	return found;
}

bool rights_include(enum rights role, enum rights needed)
{
	if (needed == RIGHTS_NONE)
		return false;
	return role == needed || (role == RIGHTS_READ && needed == RIGHTS_STATUS);
}

bool rights_may_split(const char *const *words)
{
	return rights_include(RIGHTS_READ, rights_for(words)) ||
	       (rights_find_socket(words) != NULL && strcmp(words[1], "--lock") == 0);
}

const char *rights_program(enum rights role)
{
	static const char *const programs[] = { [RIGHTS_STATUS] = "holter-root-status",
						[RIGHTS_READ] = "holter-root-read",
						[RIGHTS_ACT] = "holter-root-act",
						[RIGHTS_JOB] = "holter-root-job",
						[RIGHTS_NONE] = NULL };
	return programs[role];
}

bool rights_prints_secrets(const char *program)
{
	/* This includes changes: cibadmin prints the whole CIB if an update violates the schema. */
	return text_has_prefix(program, "crm_") ||
	       text_is_choice("cibadmin|stonith_admin|journalctl|tail", program);
}

const char *rights_find_identifier(const char *const *words)
{
	/* Only an option is sure to begin a word: the rules cannot tell where a value ends. */
	for (; *words != NULL; words++) {
		if (text_has_prefix_of("--priority=|--grep=", *words))
			return "haproxy";
	}
	return NULL;
}

/* holter requests these along with the cluster's journal, to show who ran a command. They have every user's command lines. */
static bool rights_drops(const char *argument)
{
	return text_is_choice("--identifier=sudo|--identifier=systemd-logind", argument);
}

/* HAProxy's journal has a line for each request, at the priority info. */
#define HAPROXY_UNIT "--unit=haproxy"

bool rights_is_reduced(const char *const *words)
{
	for (; *words != NULL; words++) {
		if (rights_drops(*words) || strcmp(*words, HAPROXY_UNIT) == 0)
			return true;
	}
	return false;
}

/* Adds the matches for "--unit=NAME": systemd's messages about the unit, and its own. Unlike the
 * option, matches can limit the priority of one unit among several. */
static void rights_add_unit(const char *option, struct arena *arena, struct vec *words)
{
	const char *unit = strchr(option, '=') + 1;
	VEC_PUSH(words, char *, arena_printf(arena, "UNIT=%s.service", unit));
	VEC_PUSH(words, char *, arena_strdup(arena, "_PID=1"));
	VEC_PUSH(words, char *, arena_strdup(arena, "+"));
	VEC_PUSH(words, char *, arena_printf(arena, "_SYSTEMD_UNIT=%s.service", unit));
	if (strcmp(option, HAPROXY_UNIT) != 0)
		return;
	for (int priority = LOG_EMERG; priority <= LOG_NOTICE; priority++)
		VEC_PUSH(words, char *, arena_printf(arena, "PRIORITY=%d", priority));
}

char **rights_reduce(const char *const *words, struct arena *arena)
{
	const bool is_reduced = rights_is_reduced(words);
	struct vec reduced = { 0 };
	for (size_t units = 0; *words != NULL; words++) {
		if (is_reduced && text_has_prefix(*words, "--unit=")) {
			if (units++ > 0)
				VEC_PUSH(&reduced, char *, arena_strdup(arena, "+"));
			rights_add_unit(*words, arena, &reduced);
		} else if (!rights_drops(*words)) {
			VEC_PUSH(&reduced, char *, arena_strdup(arena, *words));
		}
	}
	VEC_PUSH(&reduced, char *, NULL);
	return vec_give(&reduced, sizeof(char *), arena);
}

/* Returns the value of the last assignment to SBD_DEVICE, up to the end of the text; "" if there is none. */
static const char *rights_find_sbd_devices(const char *config)
{
	static const char assignment[] = "SBD_DEVICE=";
	const char *value = "";
	for (const char *line = config; *line != '\0'; line += strcspn(line, "\n")) {
		line += strspn(line, " \t\n");
		if (text_has_prefix(line, assignment))
			value = line + strlen(assignment);
	}
	return value;
}

bool rights_is_sbd_device(const char *config, const char *device)
{
	const char *at = rights_find_sbd_devices(config);
	for (at += strspn(at, SBD_SEPARATORS); strchr("#\n", *at) == NULL;
	     at += strspn(at, SBD_SEPARATORS)) {
		size_t len = strcspn(at, SBD_SEPARATORS "\n");
		if (len == strlen(device) && memcmp(at, device, len) == 0)
			return true;
		at += len;
	}
	return false;
}
