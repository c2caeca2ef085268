/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/remedy/advice.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/text.h"

#define ADVICE_WORDS_MAX 5

/* An operator command: "WORD" in `text` stands for its first name, and `joiner` comes before its second one. */
static const struct advice_command {
	const char *name;
	const char *text;
	const char *joiner;
	enum remedy_risk risk;
	bool overrules;
	size_t choices; /* words such as "off" before the first name */
	enum remedy_goal goal; /* about the first name; GOAL_NONE: the problem ends */
} commands[] = {
#define LOW   REMEDY_RISK_LOW
#define STOPS REMEDY_RISK_STOPS
#define DATA  REMEDY_RISK_DATA
	{ "cleanup", "clean up WORD", " on ", LOW, false, 0, GOAL_NONE },
	{ "node-cleanup", "clean up the failures on WORD", NULL, LOW, false, 0, GOAL_NONE },
	{ "refresh", "re-probe WORD", " on ", LOW, false, 0, GOAL_NONE },
	{ "clear", "clear the move and ban constraints of WORD", " on ", LOW, true, 0, GOAL_NONE },
	{ "start", "enable WORD", NULL, LOW, true, 0, GOAL_RESOURCE_RUNNING },
	{ "restart", "restart WORD", NULL, STOPS, false, 0, GOAL_NONE },
	{ "move", "move WORD", " to ", STOPS, false, 0, GOAL_NONE },
	{ "set-parameter", "change a parameter of WORD", ": ", STOPS, true, 0, GOAL_NONE },
	{ "delete-parameter", "delete a parameter of WORD", ": ", STOPS, true, 0, GOAL_NONE },
	{ "set-meta", "change a meta attribute of WORD", ": ", STOPS, true, 0, GOAL_NONE },
	{ "unstandby", "take WORD out of standby", NULL, LOW, true, 0, GOAL_NONE },
	/* Pacemaker then recovers whatever it finds stopped, which no preview shows. */
	{ "manage", "return WORD to Pacemaker's control", NULL, STOPS, true, 0, GOAL_NONE },
	{ "node-maintenance", "end the maintenance of WORD", NULL, STOPS, true, 1, GOAL_NONE },
	{ "maintenance-mode", "end maintenance mode", NULL, STOPS, true, 1, GOAL_NONE },
	{ "delete-property", "reset WORD to its default", NULL, LOW, true, 0, GOAL_NONE },
	{ "delete-constraint", "delete constraint WORD", NULL, STOPS, true, 0, GOAL_NONE },
	{ "fencing", "enable fencing", NULL, STOPS, true, 1, GOAL_NONE },
	{ "fencing-cleanup", "clear the failed fencing of WORD", NULL, LOW, false, 0, GOAL_NONE },
	{ "fence", "fence WORD", NULL, DATA, false, 0, GOAL_NODE_FENCED },
	{ "confirm-fenced", "confirm that WORD is off", NULL, DATA, false, 0, GOAL_NODE_FENCED },
	{ "ticket", "activate ticket WORD", NULL, DATA, true, 1, GOAL_NONE },
	{ "pacemaker-start", "start Pacemaker on WORD", NULL, LOW, true, 0, GOAL_NODE_ONLINE },
	{ "server-ready", "put WORD back into rotation", NULL, LOW, true, 0, GOAL_NONE },
	{ "server-weight", "set the weight of WORD", " to ", LOW, true, 0, GOAL_NONE },
	{ "server-drain", "drain WORD", NULL, STOPS, false, 0, GOAL_NONE },
	{ "server-maint", "take WORD out of rotation", NULL, STOPS, false, 0, GOAL_NONE },
	{ "frontend-enable", "enable frontend WORD", NULL, LOW, true, 0, GOAL_NONE },
	{ "service-restart", "restart the service behind WORD", NULL, LOW, false, 0,
	  GOAL_SERVER_UP },
	{ "haproxy-restart", "restart HAProxy on WORD", NULL, LOW, false, 0, GOAL_NONE },
	{ "haproxy-reload", "reload HAProxy on WORD", NULL, LOW, true, 0, GOAL_NONE },
	{ "keepalived-restart", "restart keepalived on WORD", NULL, LOW, false, 0, GOAL_NONE },
#undef DATA
#undef STOPS
#undef LOW
};

/* "*" stands for any word. `command` is the operator command that does the same, with those words as its arguments; if there are none,
 * with the node that the tool runs on. */
static const struct {
	const char *tool;
	const char *command;
} changing_tools[] = {
	{ "crm_resource --cleanup -r * -N *", "cleanup" },
	{ "crm_resource --cleanup -r *", "cleanup" },
	{ "crm_resource --cleanup -N *", "node-cleanup" },
	{ "crm_resource --refresh -r * -N *", "refresh" },
	{ "crm_resource --refresh -r *", "refresh" },
	{ "crm_resource --refresh --resource *", "refresh" },
	{ "crm_resource --clear -r * -N *", "clear" },
	{ "crm_resource --meta -r * -p is-managed -v true", "manage" },
	{ "crm_resource --meta -r * -p maintenance -v false", "manage" },
	{ "crm_resource --meta -r * -p target-role -v Started", "start" },
	{ "crm_standby --delete -N *", "unstandby" },
	{ "crm_attribute --delete -N * -n maintenance", "node-maintenance off" },
	{ "crm_attribute --delete -N * -n maintenance -l reboot", "node-maintenance off" },
	{ "crm_attribute --type=crm_config --name=maintenance-mode --delete",
	  "maintenance-mode off" },
	{ "crm_attribute --type=crm_config --name=stop-all-resources --delete",
	  "delete-property stop-all-resources" },
	{ "crm_attribute --type=crm_config --name=stonith-enabled --update=true", "fencing on" },
	{ "crm_attribute --type=crm_config --name=fencing-enabled --update=true", "fencing on" },
	{ "crm_ticket --activate --ticket *", "ticket grant" },
	{ "stonith_admin --cleanup --history *", "fencing-cleanup" },
	{ "systemctl start pacemaker", "pacemaker-start" },
};

/* Commands that begin with these words only read. */
static const char *const reading_tools[] = {
	"attrd_updater --query",
	"booth list",
	"booth status",
	"cibadmin --query",
	"corosync-cfgtool -s",
	"corosync-qdevice-tool -s",
	"corosync-quorumtool -l",
	"corosync-quorumtool -s",
	"crm_failcount --query",
	"crm_mon",
	"crm_node --list",
	"crm_resource --constraints",
	"crm_resource --list-operations",
	"crm_resource --locate",
	"crm_resource --query-xml",
	"crm_resource --why",
	"crm_simulate --live-check",
	"crm_ticket --info",
	"crmadmin -D",
	"curl -i",
	"curl -ik",
	"curl -v",
	"dlm_tool ls",
	"drbdadm status",
	"grep",
	"ip address show",
	"journalctl",
	"lsof",
	"nc -zv",
	"openssl s_client -connect",
	"ping -c",
	"sbd -d * list",
	"ss",
	"stonith_admin --history",
	"stonith_admin --list",
	"stonith_admin --list-registered",
	"systemctl status",
	"timedatectl",
};

/* Commands without a preview that begin with these words cannot destroy data. Any other one may. */
static const char *const harmless_tools[] = {
	"crm_attribute --delete", "ip address",     "mysqladmin flush-hosts", "mount -o remount,rw",
	"systemctl restart",      "systemctl stop", "cibadmin --delete",
};

static const struct advice_command *advice_find_command(const char *name)
{
	return FIND_BY(commands, ARRAY_SIZE(commands), name, name);
}

static const char *advice_command_text(const struct advice_command *command,
				       const char *const *names, size_t count, struct arena *arena)
{
	const char *word = strstr(command->text, "WORD");
	if (word == NULL || count == 0 || names[0] == NULL)
		return command->text;
	const bool has_second = count > 1 && names[1] != NULL && command->joiner != NULL;
	return arena_printf(arena, "%.*s%s%s%s%s", (int)(word - command->text), command->text,
			    names[0], word + strlen("WORD"), has_second ? command->joiner : "",
			    has_second ? names[1] : "");
}

struct remedy_step advice_command(struct arena *arena, const char *const *words, size_t count)
{
	const char **all = arena_array(arena, count + 1, sizeof(*all));
	all[0] = "do";
	memcpy(all + 1, words, count * sizeof(*all));
	struct remedy_step step = remedy_act(arena, REMEDY_RISK_STOPS, words[0], all, count + 1);
	const struct advice_command *command = advice_find_command(words[0]);
	if (command == NULL || count <= command->choices)
		return step;
	const char *const *names = step.words.items + 2 + command->choices;
	const size_t name_count = count - 1 - command->choices;
	step.text = advice_command_text(command, names, name_count, arena);
	step.risk = command->risk;
	step.overrules = command->overrules;
	if (command->goal != GOAL_NONE) {
		step.goal = command->goal;
		step.goal_subject = names[0];
	}
	if (name_count > 1 && same_text(command->joiner, " on "))
		step.node = names[1];
	else if (text_is_choice("node-cleanup|unstandby|node-maintenance|fence|confirm-fenced|"
				"pacemaker-start|haproxy-restart|haproxy-reload|keepalived-restart",
				command->name))
		step.node = names[0];
	return step;
}

const char *advice_target(const struct names *words, const char *cluster, struct arena *arena)
{
	const struct advice_command *command = advice_find_command(words->items[1]);
	const size_t first = 2 + (command == NULL ? 0 : command->choices);
	if (first >= words->count ||
	    text_is_choice("set-property|delete-property", words->items[1]))
		return cluster;
	const char *name = words->items[first];
	const char *slash = strchr(name, '/');
	if (slash == NULL)
		return name;
	return strcmp(slash, "/*") == 0 ? arena_strndup(arena, name, (size_t)(slash - name))
					: slash + 1;
}

/* Matches the first words against a pattern, and appends those for "*" to `values`. Returns the rest; NULL: they differ. */
static const char *const *advice_match(const char *pattern, const char *const *words,
				       const char *values[static ADVICE_WORDS_MAX], size_t *count)
{
	if (*words == NULL || **words != *pattern)
		return NULL;
	for (; *pattern != '\0'; words++) {
		const size_t len = strcspn(pattern, " ");
		if (*words == NULL)
			return NULL;
		if (len == 1 && *pattern == '*')
			values[(*count)++] = *words;
		else if (strncmp(*words, pattern, len) != 0 || (*words)[len] != '\0')
			return NULL;
		pattern += len + (pattern[len] == ' ');
	}
	return words;
}

static bool advice_is_among(const char *const *patterns, size_t pattern_count,
			    const char *const *words)
{
	for (size_t i = 0; i < pattern_count; i++) {
		const char *values[ADVICE_WORDS_MAX];
		size_t count = 0;
		if (advice_match(patterns[i], words, values, &count) != NULL)
			return true;
	}
	return false;
}

/* Finds the operator command that does the same as a tool. */
static bool advice_translate(const char *const *words, const char *node, struct remedy_step *step,
			     struct arena *arena)
{
	for (size_t i = 0; i < ARRAY_SIZE(changing_tools); i++) {
		const char *values[ADVICE_WORDS_MAX];
		size_t count = 0;
		const char *const *rest =
			advice_match(changing_tools[i].tool, words, values, &count);
		if (rest == NULL || *rest != NULL)
			continue;
		if (count == 0 && node != NULL)
			values[count++] = node;
		const char *all[2 * ADVICE_WORDS_MAX] = { "" };
		size_t len = 0;
		for (char *name = arena_strdup(arena, changing_tools[i].command); name != NULL;)
			all[len++] = strsep(&name, " ");
		memcpy(all + len, values, count * sizeof(*all));
		*step = advice_command(arena, all, len + count);
		return true;
	}
	return false;
}

static size_t advice_count_words(const char *const *words)
{
	size_t count = 0;
	while (words[count] != NULL)
		count++;
	return count;
}

/* A command line that begins with "holter". */
static struct remedy_step advice_read_own(const char *const *words, struct arena *arena)
{
	const size_t count = advice_count_words(words);
	if (count > 2 && same_text(words[1], "do"))
		return advice_command(arena, words + 2, count - 2);
	if (count > 2 && same_text(words[1], "job"))
		return remedy_act(arena, REMEDY_RISK_DATA, "step through the guided recovery",
				  words + 1, count - 1);
	return remedy_inspect(arena, NULL, "inspect the details", words, count);
}

/* With ssh, a shell on the node splits the words after its name again. */
static const char *const *advice_split_remote(const char *const *words, struct arena *arena)
{
	struct bytes line = { 0 };
	for (; *words != NULL; words++)
		bytes_printf(&line, "%s ", *words);
	return shell_split(arena_take(arena, &line), arena, NULL);
}

static struct remedy_step advice_read_words(const char *const *words, const char *node, bool looks,
					    struct arena *arena)
{
	struct remedy_step step;
	if (words != NULL && node == NULL && same_text(words[0], "holter"))
		return advice_read_own(words, arena);
	if (words != NULL && advice_translate(words, node, &step, arena))
		return step;
	if (words != NULL &&
	    (looks || advice_is_among(reading_tools, ARRAY_SIZE(reading_tools), words)))
		return (struct remedy_step){ .kind = REMEDY_INSPECT,
					     .text = "look for the cause",
					     .node = node,
					     .words = { words, advice_count_words(words) } };
	step = remedy_manual(MANUAL_RUN_COMMAND, NULL, node, "run this command");
	step.goal = GOAL_PROBLEM_GONE;
	step.risk =
		words != NULL && advice_is_among(harmless_tools, ARRAY_SIZE(harmless_tools), words)
			? REMEDY_RISK_STOPS
			: REMEDY_RISK_DATA;
	return step;
}

static struct remedy_step advice_read(const char *line, bool looks, struct arena *arena)
{
	const char *const *words = shell_split(line, arena, NULL);
	const char *node = NULL;
	if (words != NULL && same_text(words[0], "ssh") && words[1] != NULL && words[2] != NULL) {
		node = words[1];
		words = advice_split_remote(words + 2, arena);
	}
	struct remedy_step step = advice_read_words(words, node, looks, arena);
	step.command = line;
	return step;
}

/* `otherwise` leads up to its command in a sentence, which a list of steps does not need. */
static const char *advice_trim(const char *text, struct arena *arena)
{
	static const char ending[] = ", then";
	const size_t len = strlen(text);
	if (len > strlen(ending) && strcmp(text + len - strlen(ending), ending) == 0)
		return arena_strndup(arena, text, len - strlen(ending));
	return text;
}

struct remedy advice_steps(const struct problem *problem, struct arena *arena)
{
	struct remedy steps = { 0 };
	bool follows_change = false;
	if (problem->command != NULL) {
		const struct remedy_step first =
			advice_read(problem->command, problem->command_looks, arena);
		follows_change = first.kind == REMEDY_ACT && first.risk != REMEDY_RISK_DATA;
		remedy_add(&steps, arena, first);
	}
	if (problem->otherwise == NULL)
		return steps;
	const char *condition = advice_trim(problem->otherwise, arena);
	const struct remedy_step manual = remedy_manual(MANUAL_OTHER, NULL, NULL, condition);
	if (problem->otherwise_command == NULL) {
		remedy_add(&steps, arena, manual);
		return steps;
	}
	struct remedy_step second = advice_read(problem->otherwise_command, false, arena);
	if (second.kind != REMEDY_ACT)
		second.text = condition;
	else if (!follows_change)
		remedy_add(&steps, arena, manual);
	remedy_add(&steps, arena, second);
	return steps;
}
