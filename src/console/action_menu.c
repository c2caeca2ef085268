/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/short_names.h"
#include "console/action_dialog.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/lookup.h"
#include "base/arena.h"
#include "base/ascii.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "config/own_command.h"
#include "console/action_dialog.h"
#include "console/palette.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "console/user_commands.h"
#include "model/loss.h"
#include "model/node_names.h"
#include "model/tri.h"
#include "report/tables/cell.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/terms.h"
#include "views/view.h"

/* One entry: a command with its words, one of the configuration, a page, or another menu. */
struct choice {
	const struct own_command *own; /* or NULL */
	const char *view; /* or NULL */
	const struct subject *part; /* of a backend; or NULL */
	const char *line; /* for the palette, which asks for the other arguments; or NULL */
	const struct command *command;
	const char *words[COMMAND_ARGUMENTS_MAX];
	size_t count;
};

struct act_choices {
	struct console_actions *act;
	struct arena *arena;
	size_t cluster; /* of the world */
	struct subject *subjects; /* what is meant */
	size_t subject_count;
	struct vec targets; /* struct subject: the same, with the keys that commands take */
	char *title;
	struct vec entries; /* of struct menu_entry */
	struct vec choices; /* of struct choice */
	struct error refusal; /* why the first that is not offered cannot be done now */
};

static void choices_free(void *user)
{
	struct act_choices *choices = user;
	vec_done(&choices->entries);
	vec_done(&choices->targets);
	vec_done(&choices->choices);
	arena_free(choices->arena);
	free(choices->subjects);
	free(choices->title);
	free(choices);
}

static void chosen(void *user, struct screen *screen, const struct world *world, size_t entry)
{
	const struct act_choices *choices = user;
	const struct choice *all = choices->choices.items;
	const struct choice *choice = &all[entry];
	const struct world its = action_dialog_world(world, choices->cluster);
	struct error err;
	if (choice->view != NULL)
		screen_show(screen, choice->view);
	else if (choice->line != NULL)
		palette_open(screen, choice->line);
	else if (choice->part != NULL)
		act_menu(choices->act, &its, choice->part, 1);
	else if (choice->own != NULL)
		user_command_begin(choices->act, &its, choice->own, choices->subjects,
				   choices->subject_count);
	else if (!action_dialog_begin(choices->act, &its, choice->command, choice->words,
				      choice->count, choices->targets.items, choices->targets.count,
				      &err))
		screen_message(screen, "%s", err.text);
}

/* The word of a choice "a|b|c" at an index, or NULL. */
static const char *choice_word(struct arena *arena, const char *choices, size_t index)
{
	while (index > 0 && choices != NULL) {
		choices = strchr(choices, '|');
		choices = choices == NULL ? NULL : choices + 1;
		index--;
	}
	return choices == NULL ? NULL : arena_strndup(arena, choices, strcspn(choices, "|"));
}

/* How an entry is chosen, and what it does. */
struct way {
	char letter;
	const char *note;
};

static struct way way_of(const struct act_choices *choices, const struct command *command,
			 size_t index)
{
	/* The phrases are about one thing. */
	const char *ways = choices->subject_count > 1 ? NULL : command->letter_labels;
	const char *note = choice_word(choices->arena, ways, index);
	return (struct way){ command->letters[index], text_or(note, command->help) };
}

/* Adds an entry where the command applies with these words; what cannot be done now does not stand there. */
static void offer(struct act_choices *choices, const struct cluster *cluster,
		  const struct command *command, const char *const *words, size_t count,
		  struct way way)
{
	const char **targets =
		arena_array(choices->arena, choices->targets.count + 1, sizeof(*targets));
	struct command_input input = { .cluster = cluster, .targets = targets };
	struct choice choice = { .command = command, .count = count };
	const char *label = command->name;
	VEC_FOREACH (const struct subject, target, &choices->targets)
		targets[input.target_count++] = target->key;
	for (size_t i = 0; i < count; i++) {
		choice.words[i] = arena_strdup(choices->arena, words[i]);
		if (command->arguments[i].kind == ARGUMENT_CHOICE ||
		    (int)i != command_target(command))
			label = arena_printf(choices->arena, "%s %s", label, words[i]);
	}
	struct error err = { "" };
	if (!command_read(command, choice.words, count, &input, &err) ||
	    !command_applies(&input, &err)) {
		if (choices->refusal.text[0] == '\0')
			choices->refusal = err;
		return;
	}
	const struct menu_entry entry = {
		.label = label,
		.note = way.note,
		.letter = way.letter,
	};
	struct menu_entry *entries = vec_push(&choices->entries, sizeof(*entries));
	*entries = entry;
	struct choice *items = vec_push(&choices->choices, sizeof(*items));
	*items = choice;
}

/* The kind of target that a subject is for commands, or -1. */
static int action_menu_target_kind(const struct world_cluster *wc, const struct subject *subject)
{
	switch (subject->kind) {
	case SUBJECT_NODE: return ARGUMENT_NODE;
	case SUBJECT_RESOURCE: return ARGUMENT_RESOURCE;
	case SUBJECT_TICKET: return ARGUMENT_TICKET;
	case SUBJECT_CLUSTER: return ARGUMENT_NONE;
	case SUBJECT_PROXY: break;
	default: return -1;
	}
	const size_t row = table_find_subject(&proxies_table, wc, subject);
	if (row >= wc->cluster->proxy_count)
		return -1;
	switch (wc->cluster->proxies[proxies_row_index(wc, row)].row->type) {
	case HAP_SERVER: return ARGUMENT_SERVER;
	case HAP_FRONTEND: return ARGUMENT_FRONTEND;
	default: return -1;
	}
}

static bool fits(const struct command *command, int target_kind)
{
	const int target = command_target(command);
	return target_kind == (target < 0 ? ARGUMENT_NONE : (int)command->arguments[target].kind);
}

/* Every way of a command for this thing: with each word of a choice before or behind it. */
static void offer_ways(struct act_choices *choices, const struct cluster *cluster,
		       const struct command *command, const char *target)
{
	int at = command_target(command);
	const struct argument *first = &command->arguments[0];
	const struct argument *second = &command->arguments[1];
	const char *words[2];
	const char *word;
	if (at <= 0 && first->kind != ARGUMENT_CHOICE && second->kind != ARGUMENT_CHOICE) {
		words[0] = target;
		if (at == 0 && (second->kind == ARGUMENT_NONE || second->optional))
			offer(choices, cluster, command, words, 1, way_of(choices, command, 0));
		return;
	}
	const char *list = first->kind == ARGUMENT_CHOICE ? first->choices : second->choices;
	for (size_t i = 0; (word = choice_word(choices->arena, list, i)) != NULL; i++) {
		words[first->kind == ARGUMENT_CHOICE ? 0 : 1] = word;
		words[first->kind == ARGUMENT_CHOICE ? 1 : 0] = target;
		offer(choices, cluster, command, words, at < 0 ? 1 : 2,
		      way_of(choices, command, i));
	}
}

static bool takes_resources(const struct cluster_node *node)
{
	return pacemaker_node_is_online(node->pcmk) && node->pcmk->standby != TRI_TRUE &&
	       node->pcmk->maintenance != TRI_TRUE;
}

/* The digit that a node's name ends in, where no other one ends in it: who presses 2 means node2. '\0' where it is not that
 * clear: then no node has a key. */
static char node_digit(const struct cluster *cluster, size_t node)
{
	char digit = '\0';
	bool seen[256] = { false };
	for (size_t i = 0; i < cluster->node_count; i++) {
		const char *name = cluster->nodes[i].name;
		size_t len = strlen(name);
		unsigned char last = len == 0 ? '\0' : (unsigned char)name[len - 1];
		bool is_one = ascii_is_digit(last) && (len < 2 || !ascii_is_digit(name[len - 2]));
		if (!is_one || seen[last])
			return '\0';
		seen[last] = true;
		if (i == node)
			digit = (char)last;
	}
	return digit;
}

/* A resource to each node that would take it. */
static void offer_moves(struct act_choices *choices, const struct cluster *cluster,
			const char *resource)
{
	const struct command *move = command_find("move", NULL);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const char *words[2] = { resource, cluster->nodes[i].name };
		const struct way way = {
			node_digit(cluster, i),
			arena_printf(choices->arena, "Move it to %s", cluster->nodes[i].name),
		};
		if (takes_resources(&cluster->nodes[i]))
			offer(choices, cluster, move, words, 2, way);
	}
}

/* Notes on which nodes a resource has failed. */
static void find_failures(const struct cluster *cluster, const char *resource, bool *nodes)
{
	size_t index = lookup_resource(cluster, resource, NULL);
	for (size_t i = 0; index != CLUSTER_NONE && i < cluster->node_count; i++) {
		const struct condition well = { .kind = CONDITION_NO_FAILURE,
						.name = cluster->resources[index].pcmk->id,
						.place = cluster->nodes[i].name };
		nodes[i] = nodes[i] || condition_judge(cluster, &well) == TRI_FALSE;
	}
}

/* The failures on one node, each where one of the resources has some. */
static void offer_cleanups(struct act_choices *choices, const struct cluster *cluster,
			   const char *resource)
{
	const struct command *cleanup = command_find("cleanup", NULL);
	const char *whose = choices->subject_count > 1 ? "their" : "its";
	bool *failed = arena_array(choices->arena, cluster->node_count, sizeof(*failed));
	for (size_t i = 0; i < choices->subject_count; i++)
		find_failures(cluster, choices->subjects[i].key, failed);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const char *node = cluster->nodes[i].name;
		const char *words[2] = { resource, node };
		const struct way way = {
			'\0',
			arena_printf(choices->arena, "Clean up %s failures on %s only", whose,
				     node),
		};
		if (failed[i])
			offer(choices, cluster, cleanup, words, 2, way);
	}
}

/* Whether a command ends what is wrong with a thing. Of a node that is unclean that is its fencing, and nothing less. */
static bool is_remedy(const struct command *command, const struct cluster *cluster,
		      const struct subject *subject)
{
	const struct cluster_node *node =
		subject->kind == SUBJECT_NODE ? cluster_node_find(cluster, subject->key) : NULL;
	return command->fixes || (node != NULL && pacemaker_node_is_unclean(node->pcmk) &&
				  command == command_find("fence", NULL));
}

/* The commands that fit, of those that mend something or of the others. */
static void offer_commands(struct act_choices *choices, const struct world_cluster *wc,
			   const struct subject *subject, bool mends)
{
	const struct cluster *cluster = wc->cluster;
	const int target_kind = action_menu_target_kind(wc, subject);
	const struct subject *first = choices->targets.count > 0 ? choices->targets.items : subject;
	for (size_t i = 0; i < command_count(); i++) {
		const struct command *command = command_at(i);
		if (is_remedy(command, cluster, subject) != mends)
			continue;
		/* Without its target it is about the whole cluster. */
		if (subject->kind == SUBJECT_CLUSTER && command->arguments[0].optional)
			offer(choices, cluster, command, NULL, 0, way_of(choices, command, 0));
		else if (fits(command, target_kind))
			offer_ways(choices, cluster, command, first->key);
	}
}

static bool action_menu_is_term(void *name, const struct term *term)
{
	return strcmp(term->text, name) == 0;
}

static bool action_menu_is_constrained(const struct cib *cib, const char *name)
{
	char wanted[SUBJECT_KEY_SIZE];
	const struct terms_visitor visitor = { .visit = action_menu_is_term, .user = wanted };
	snprintf(wanted, sizeof(wanted), "%s", name);
	for (size_t i = 0; i < cib->constraint_count; i++) {
		if (terms_of_constraint(&cib->constraints[i], &visitor))
			return true;
	}
	return false;
}

/* The name by which constraints know a node, or a resource or what it is part of; NULL: none does. */
static const char *action_menu_constrained_name(const struct cluster *cluster,
						const struct subject *subject)
{
	if (cluster->cib == NULL)
		return NULL;
	if (subject->kind == SUBJECT_NODE)
		return action_menu_is_constrained(cluster->cib, subject->key) ? subject->key : NULL;
	const size_t at = subject->kind == SUBJECT_RESOURCE
				  ? lookup_resource(cluster, subject->key, NULL)
				  : CLUSTER_NONE;
	const struct cib_resource *r = at == CLUSTER_NONE ? NULL : cluster->resources[at].cib;
	while (r != NULL && !action_menu_is_constrained(cluster->cib, r->id))
		r = cib_parent(cluster->cib, r);
	return r == NULL ? NULL : r->id;
}

/* The first argument of a command that needs more to be typed, "" if that is the one to type, or
 * NULL if the command does not apply. */
static const char *action_menu_first_word(const struct act_choices *choices,
					  const struct world_cluster *wc,
					  const struct command *command)
{
	const struct cluster *cluster = wc->cluster;
	const struct subject *subject = choices->subjects;
	const struct subject *target = choices->targets.items;
	const struct argument *second = &command->arguments[1];
	if (command->arguments[0].kind == ARGUMENT_CONSTRAINT)
		return action_menu_constrained_name(cluster, subject);
	if (command->arguments[0].kind == ARGUMENT_PROPERTY)
		return subject->kind <= SUBJECT_CLUSTER && cluster->cib != NULL ? "" : NULL;
	if (choices->targets.count != 1 || command_target(command) != 0 || second->optional ||
	    second->kind == ARGUMENT_NONE || second->kind == ARGUMENT_CHOICE ||
	    !fits(command, action_menu_target_kind(wc, subject)))
		return NULL;
	if (subject->kind == SUBJECT_PROXY) {
		const char *name = strrchr(target->key, ' ');
		if (name == NULL || cluster->instance_count == 1)
			return name == NULL ? target->key : name + 1;
		return arena_printf(choices->arena, "\"%s\"", target->key);
	}
	if (cluster->cib == NULL || subject->kind == SUBJECT_NODE)
		return cluster->cib == NULL ? NULL : subject->key;
	struct error err;
	const size_t at = lookup_resource(cluster, subject->key, &err);
	const struct cib_resource *r = at == CLUSTER_NONE ? NULL : cluster->resources[at].cib;
	if (r != NULL && second->kind != ARGUMENT_META)
		r = lookup_primitive(cluster, r->id, &err);
	return r == NULL ? NULL : r->id;
}

/* Adds the commands that change a setting. The palette lists the settings with their values. */
static void action_menu_offer_settings(struct act_choices *choices, const struct world_cluster *wc)
{
	/* The palette acts on the cluster that is open. */
	if (choices->subject_count > 1 ||
	    (wc->world != NULL && wc->world->current != choices->cluster))
		return;
	for (size_t i = 0; i < command_count(); i++) {
		const struct command *command = command_at(i);
		const char *word = action_menu_first_word(choices, wc, command);
		if (word == NULL)
			continue;
		/* A resource's name is only the beginning of a search for its constraints. */
		const bool is_search = command->arguments[0].kind == ARGUMENT_CONSTRAINT;
		VEC_ADD(&choices->entries, struct menu_entry,
			.label = arena_printf(choices->arena, "%s…", command->name),
			.note = command->help, .letter = is_search ? '\0' : command->letters[0]);
		VEC_ADD(&choices->choices, struct choice,
			.line = arena_printf(choices->arena, "%s %s%s", command->name, word,
					     is_search || word[0] == '\0' ? "" : " "));
	}
}

/* Those of the configuration, by the keys that they have outside of the menu, too. */
static void offer_own(struct act_choices *choices, const struct world *world)
{
	const struct console_actions *act = choices->act;
	for (size_t i = 0; i < act->own.count; i++) {
		const struct own_command *own = &act->own.commands[i];
		/* Small letters are those of the commands, and move. */
		bool letter = own->key.kind == KEY_CHAR && own->key.code > ' ' &&
			      own->key.code < 0x7f && !islower((int)own->key.code);
		if (!user_command_is_possible(act, world, own, choices->subjects,
					      choices->subject_count))
			continue;
		struct menu_entry *entry = vec_push(&choices->entries, sizeof(*entry));
		*entry = (struct menu_entry){
			.label = own->name,
			.note = own->run,
			.letter = letter ? (char)own->key.code : '\0',
		};
		struct choice *choice = vec_push(&choices->choices, sizeof(*choice));
		*choice = (struct choice){ .own = own };
	}
}

/* Pages of the whole cluster that have no tab. */
static void offer_pages(struct act_choices *choices)
{
	static const struct {
		const char *view;
		const char *note;
		char letter;
	} pages[] = {
		{ "config", "Show the configuration", 'c' },
		{ "review", "Check the configuration for risks", 'v' },
		{ "jobs", "Run a multi-step procedure, such as a rolling patch or replica recovery",
		  'j' },
	};
	for (size_t i = 0; i < ARRAY_SIZE(pages); i++) {
		struct menu_entry *entry = vec_push(&choices->entries, sizeof(*entry));
		*entry = (struct menu_entry){ .label = pages[i].view,
					      .note = pages[i].note,
					      .letter = pages[i].letter };
		struct choice *choice = vec_push(&choices->choices, sizeof(*choice));
		*choice = (struct choice){ .view = pages[i].view };
	}
}

static void action_menu_offer_part(struct act_choices *choices, const struct subject *part,
				   const char *kind, const char *name)
{
	VEC_ADD(&choices->entries, struct menu_entry,
		.label = arena_printf(choices->arena, "%s %s", kind, name),
		.note = "Show its actions");
	VEC_ADD(&choices->choices, struct choice,
		.part = arena_copy(choices->arena, part, 1, sizeof(*part)));
}

/* HAProxy has no commands for a whole backend, so its menu leads to those of its parts. */
static void action_menu_offer_parts(struct act_choices *choices, const struct world_cluster *wc,
				    const struct subject *backend)
{
	const struct cluster *cluster = wc->cluster;
	const size_t row = table_find_subject(&services_table, wc, backend);
	struct subject part;
	if (row >= cluster->service_count)
		return;
	const struct cluster_service *service = &cluster->services[row];
	const struct merged_row *merged = copies_find(wc, backend);
	const size_t count = merged == NULL ? service->servers_total : merged->server_count;
	for (size_t i = 0; i < count; i++) {
		const size_t at = merged == NULL ? service->first_server + i : merged[1 + i].first;
		if (merged == NULL)
			proxies_subject(&cluster->proxies[at], &part);
		else
			copies_subject(wc, &merged[1 + i], &part);
		action_menu_offer_part(choices, &part, "server", cluster->proxies[at].row->name);
	}
	if (service->resource == CLUSTER_NONE)
		return;
	const struct cluster_resource *resource = &cluster->resources[service->resource];
	if (subject_set(&part, SUBJECT_RESOURCE, resource->key))
		action_menu_offer_part(choices, &part, "resource", resource->key);
}

/* Whether "BACKEND/SERVER" names all copies of a server, and nothing else. */
static bool action_menu_names_copies(const struct cluster *cluster, const char *name,
				     const struct merged_row *server)
{
	struct vec rows = { 0 };
	struct error err;
	size_t copies = 0;
	bool is_exact = lookup_rows(cluster, HAP_SERVER, name, &rows, &err);
	for (uint32_t at = server->first; at != MERGED_NONE; at = cluster->merged.copies[at].next)
		copies++;
	VEC_FOREACH (const size_t, row, &rows)
		is_exact &= merged_row_of(cluster, *row) == server;
	is_exact &= rows.count == copies;
	vec_done(&rows);
	return is_exact;
}

/* A command on a merged server acts in every instance: by one name if they share it. */
static void action_menu_add_target(struct act_choices *choices, const struct world_cluster *wc,
				   const struct subject *subject)
{
	const struct merged_row *merged = copies_find(wc, subject);
	if (merged != NULL && subject->kind == SUBJECT_PROXY) {
		const struct hap_row *row = wc->cluster->proxies[merged->first].row;
		const char *name = arena_printf(choices->arena, "%s/%s", row->proxy, row->name);
		struct subject target;
		if (action_menu_names_copies(wc->cluster, name, merged) &&
		    subject_set(&target, SUBJECT_PROXY, name)) {
			VEC_PUSH(&choices->targets, struct subject, target);
			return;
		}
	}
	copies_expand(wc, subject, &choices->targets);
}

void act_menu(struct console_actions *act, const struct world *world,
	      const struct subject *subjects, size_t count)
{
	const struct world_cluster *wc = view_cluster(world);
	static const struct subject whole = { .kind = SUBJECT_CLUSTER };
	const struct subject *subject = count > 0 ? subjects : &whole;
	char title[SUBJECT_KEY_SIZE + 32];
	for (size_t i = 1; i < count; i++) {
		if (subjects[i].kind != subjects[0].kind) {
			screen_message(act->screen, "the marked rows are of different types");
			return;
		}
	}
	if (world_joined(wc) == NULL) {
		screen_message(act->screen, "no cluster data yet");
		return;
	}
	struct act_choices *choices = xcalloc(1, sizeof(*choices));
	choices->act = act;
	choices->arena = arena_new();
	choices->cluster = world->current;
	choices->subjects = xcalloc(count + 1, sizeof(*choices->subjects));
	for (size_t i = 0; i < count; i++) {
		choices->subjects[choices->subject_count++] = subjects[i];
		action_menu_add_target(choices, wc, &subjects[i]);
	}
	/* Who comes from a problem wants its end, and Enter is for the first entry. */
	if (subject->kind == SUBJECT_RESOURCE)
		offer_cleanups(choices, wc->cluster, subject->key);
	offer_commands(choices, wc, subject, true);
	if (subject->kind == SUBJECT_RESOURCE)
		offer_moves(choices, wc->cluster, subject->key);
	offer_commands(choices, wc, subject, false);
	action_menu_offer_settings(choices, wc);
	offer_own(choices, world);
	if (subject->kind == SUBJECT_SERVICE && count == 1)
		action_menu_offer_parts(choices, wc, subject);
	if (subject->kind == SUBJECT_CLUSTER)
		offer_pages(choices);
	if (count > 1)
		snprintf(title, sizeof(title), "%zu marked: %ss", count,
			 subject->kind == SUBJECT_PROXY ? "HAProxy row"
							: subject_word(subject->kind));
	else
		subject_text(subject, title, sizeof(title));
	if (count == 1 && subject->is_merged)
		cell_append(title, sizeof(title), " ", "in all instances");
	node_names_begin(wc, 1);
	choices->title = xstrdup(action_dialog_title(
		choices->arena, action_dialog_cluster_name(world), short_names_in(title)));
	short_names_end();
	if (choices->entries.count == 0) {
		bool told = choices->refusal.text[0] != '\0';
		screen_message(act->screen, "no actions available for %s%s%s", choices->title,
			       told ? ": " : "", choices->refusal.text);
		choices_free(choices);
		return;
	}
	struct menu_layer *layer = screen_open_menu(act->screen);
	layer->menu.title = choices->title;
	layer->menu.entries = choices->entries.items;
	layer->menu.count = choices->entries.count;
	layer->chosen = chosen;
	layer->closed = choices_free;
	layer->user = choices;
}

/* What the loss of a node, or the failure of a resource, would do: tried on a copy, whoever may act. */

/* The row of what is only supposed. */
static const struct command what_if_command = { .name = "what-if", .risk = RISK_LOW };

static struct plan *suppose(const char *summary, enum step_simulation trial, const char *resource,
			    const char *node)
{
	const char *const nothing[] = { "true", NULL };
	const struct step step = { .kind = STEP_TOOL, .text = summary, .argv = nothing };
	struct plan *plan = plan_of_steps(&what_if_command, summary, &step, 1, clock_wall_ms());
	struct step *made = plan->steps.items;
	plan->supposed = true;
	made->simulate = trial;
	made->simulate_resource = arena_strdup(plan->arena, resource);
	made->simulate_node = arena_strdup(plan->arena, node);
	return plan;
}

static struct plan *lose_node(const struct cluster *cluster, const char *name, struct error *err)
{
	const struct cluster_node *node = lookup_node(cluster, name, err);
	if (node == NULL)
		return NULL;
	struct arena *arena = arena_new();
	bool online = node->pcmk->online == TRI_TRUE;
	struct plan *plan = suppose(
		arena_printf(arena, "what if %s %s", node->name, online ? "fails" : "comes back"),
		online ? SIMULATE_FENCE : SIMULATE_RETURN,
		online ? lookup_loss(cluster, node, arena) : NULL, node->name);
	struct step *step = plan->steps.items;
	step->turns_quorum = loss_turns_quorum(cluster, node);
	arena_free(arena);
	return plan;
}

static struct plan *fail_resource(const struct cluster *cluster, const char *key, struct error *err)
{
	size_t index = lookup_resource(cluster, key, err);
	size_t leaf = index == CLUSTER_NONE ? index : lookup_first_leaf(cluster, index);
	while (leaf != CLUSTER_NONE && cluster->resources[leaf].pcmk->node_count == 0)
		leaf = lookup_next_leaf(cluster, index, leaf);
	if (index == CLUSTER_NONE)
		return NULL;
	if (leaf == CLUSTER_NONE)
		return error_null(err, "%s is not running", cluster->resources[index].pcmk->id);
	struct arena *arena = arena_new();
	const struct pcmk_resource *r = cluster->resources[leaf].pcmk;
	const char *id = arena_strndup(arena, r->id, strcspn(r->id, ":"));
	struct plan *plan =
		suppose(arena_printf(arena, "what if the %s monitor fails on %s", id, r->nodes[0]),
			SIMULATE_FAIL,
			arena_printf(arena, "%s_monitor_%lld", id,
				     (long long)lookup_monitor_ms(cluster, id)),
			r->nodes[0]);
	arena_free(arena);
	return plan;
}

bool act_what_if(struct console_actions *act, const struct world *world,
		 const struct subject *subject, struct error *err)
{
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL)
		return error_set(err, "no cluster data yet");
	struct plan *plan = NULL;
	if (subject->kind == SUBJECT_NODE)
		plan = lose_node(wc->cluster, subject->key, err);
	else if (subject->kind == SUBJECT_RESOURCE)
		plan = fail_resource(wc->cluster, subject->key, err);
	else
		error_set(err, "select a node or resource to see what happens if it fails");
	if (plan != NULL)
		action_dialog_begin_plan(act, world, plan);
	return plan != NULL;
}
