/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the sentences about a past incident that lists, pages and handovers share. */

#include "history/incident/incidents.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "history/incident/attach.h"
#include "history/outages/incident_log.h"
#include "history/timeline/sorted.h"
#include "history/timeline/timeline.h"
#include "model/action_note.h"
#include "model/profile_names.h"

/* Below this, a time is exact for people. */
#define ABOUT_MS 2000
/* A length that can be off by more than this, and by 5%, would mislead. */
#define BOUNDS_MS 3000

/* Appends to `out`, and cuts the text if there is no room. */
static void PRINTF_LIKE(3, 4) incident_text_add(char *out, size_t size, const char *fmt, ...)
{
	size_t len = strlen(out);
	va_list args;
	va_start(args, fmt);
	vsnprintf(out + len, size - len, fmt, args);
	va_end(args);
	text_trim_partial(out);
}

/* "n1 was lost, and so was n2": a failed switch or power cut can hit several. */
static void incident_text_add_other_losses(const struct incidents *incidents,
					   const struct incident *incident, char *out, size_t size)
{
	const struct timeline_event *events = incidents->timeline->events;
	const struct timeline_event *main = &events[incident->main];
	struct map lost = { 0 };
	const char *other = NULL;
	size_t count = 0;
	if (main->kind != TIMELINE_NODE_LOST)
		return;
	map_add(&lost, main->node, 0);
	INCIDENT_EVENTS(incidents, incident, at)
	{
		if (events[at].kind != TIMELINE_NODE_LOST || !map_add(&lost, events[at].node, 0))
			continue;
		other = events[at].node;
		count++;
	}
	if (count == 1)
		incident_text_add(out, size, ", as was %s", other);
	else if (count > 1)
		incident_text_add(out, size, ", as were %zu other nodes", count);
	map_done(&lost);
}

/* Planned work is named for what was done, not for its symptom. */
static bool incident_text_is_recorded(const struct incident *incident)
{
	return incident->recorded != NULL && !incident->planned;
}

/* `why` may be NULL. */
static char *incident_text_recorded(const char *what, const char *why, char *out, size_t size)
{
	out[0] = '\0';
	incident_text_add(out, size, "%s", what);
	if (why != NULL)
		incident_text_add(out, size, " (%s)", why);
	return out;
}

char *incident_what(const struct incidents *incidents, const struct incident *incident, char *out,
		    size_t size)
{
	if (incident_text_is_recorded(incident))
		return incident_text_recorded(incident->recorded->what, incident->recorded->why,
					      out, size);
	event_group_part(incidents->timeline, &incidents->groups, incident->main, EVENT_GROUP_ROOT,
			 out, size);
	incident_text_add_other_losses(incidents, incident, out, size);
	return out;
}

char *incident_headline(const struct incidents *incidents, const struct incident *incident,
			char *out, size_t size)
{
	if (incident_text_is_recorded(incident))
		return incident_text_recorded(incident->recorded->what, NULL, out, size);
	event_group_part(incidents->timeline, &incidents->groups, incident->main,
			 EVENT_GROUP_HEADLINE, out, size);
	incident_text_add_other_losses(incidents, incident, out, size);
	return out;
}

char *incident_effects(const struct incidents *incidents, const struct incident *incident,
		       char *out, size_t size)
{
	return event_group_part(incidents->timeline, &incidents->groups, incident->main,
				EVENT_GROUP_EFFECTS, out, size);
}

char *incident_text_outage_name(const struct outage *outage, char *out, size_t size)
{
	snprintf(out, size, "%s%s", outage->name,
		 outage->kind == AVAILABILITY_PROMOTED ? " primary" : "");
	return out;
}

static const char *incident_text_exactness(int64_t within_ms, bool at_most)
{
	return at_most                 ? "at most "
	       : within_ms == -1       ? "at least "
	       : within_ms >= ABOUT_MS ? "about "
				       : "";
}

char *incident_text_length(int64_t ms, int64_t within_ms, bool at_most,
			   struct availability_error error, char out[static INCIDENT_LENGTH_SIZE])
{
	const int64_t least_ms = at_most ? 0 : (ms - error.shorter_ms) / 1000 * 1000;
	const int64_t most_ms = (ms + error.longer_ms + 999) / 1000 * 1000;
	if (MAX(error.shorter_ms, error.longer_ms) <= MAX(BOUNDS_MS, ms / 20))
		snprintf(out, INCIDENT_LENGTH_SIZE, "%s%s",
			 incident_text_exactness(within_ms, at_most), CLOCK_DURATION(ms));
	else if (within_ms == -1 && !at_most)
		snprintf(out, INCIDENT_LENGTH_SIZE, "at least %s",
			 CLOCK_DURATION(MAX(least_ms, 0)));
	else if (least_ms <= 0)
		snprintf(out, INCIDENT_LENGTH_SIZE, "at most %s", CLOCK_DURATION(most_ms));
	else
		snprintf(out, INCIDENT_LENGTH_SIZE, "%s to %s", CLOCK_DURATION(least_ms),
			 CLOCK_DURATION(most_ms));
	return out;
}

char *incident_text_downtime(const struct outage *outage, char out[static INCIDENT_LENGTH_SIZE])
{
	const int64_t ms = MAX(outage->lost_ms / 1000, 1) * 1000;
	const struct availability_error error = {
		outage->error.shorter_ms - (outage->lost_ms - ms),
		outage->error.longer_ms + (outage->lost_ms - ms),
	};
	return incident_text_length(ms, outage->within_ms, outage->at_most, error, out);
}

/* An outage in a sentence. */
struct mention {
	const struct outage *outage;
	size_t addresses; /* that it stands for, as the longest of them; 0 or 1: it stands for itself */
	size_t services; /* the same for services */
	const char *colocated_with; /* of all these addresses, or NULL */
};

/* Whether a mention is of services, which people know better than resources. */
static bool incident_text_is_of_services(const struct mention *mention)
{
	return mention->outage->kind == AVAILABILITY_SERVICE || mention->addresses > 1;
}

/* Services stand first; then the longest outage. */
static int incident_text_compare_mentions(const void *a, const void *b)
{
	const struct outage *x = ((const struct mention *)a)->outage;
	const struct outage *y = ((const struct mention *)b)->outage;
	if (incident_text_is_of_services(a) != incident_text_is_of_services(b))
		return incident_text_is_of_services(a) ? -1 : 1;
	return x->lost_ms != y->lost_ms ? num_cmp(&y->lost_ms, &x->lost_ms) : (x > y) - (x < y);
}

static char *incident_text_mention_name(const struct mention *mention, char *out, size_t size)
{
	const char *whose = mention->colocated_with;
	if (mention->services > 1)
		snprintf(out, size, "%zu services", mention->services);
	else if (mention->addresses <= 1)
		incident_text_outage_name(mention->outage, out, size);
	else if (whose != NULL && mention->outage->services > 1)
		snprintf(out, size, "up to %zu HAProxy services", mention->outage->services);
	else
		snprintf(out, size, "%s%sservices on %zu VIPs", text_or(whose, ""),
			 whose == NULL ? "" : " ", mention->addresses);
	return out;
}

bool incident_text_is_repeat(const struct incident *incident, const struct outage *outage)
{
	for (size_t i = 0; outage->backend != NULL && i < incident->outage_count; i++) {
		if (incident->outages[i].kind == AVAILABILITY_SERVICE &&
		    same_text(incident->outages[i].name, outage->backend))
			return true;
	}
	return false;
}

/* If not all services can be named, those with the same downtime are one mention. */
static struct vec incident_text_find_services(const struct incident *incident)
{
	struct vec mentions = { 0 };
	struct mention *last = NULL;
	size_t count = 0;
	while (count < incident->outage_count &&
	       incident->outages[count].kind == AVAILABILITY_SERVICE)
		count++;
	for (const struct outage *o = incident->outages; o < incident->outages + count; o++) {
		if (incident_text_is_repeat(incident, o))
			continue;
		if (count <= INCIDENT_NAMED_MAX || last == NULL ||
		    o->lost_ms / 1000 != last->outage->lost_ms / 1000 ||
		    o->at_most != last->outage->at_most) {
			VEC_ADD(&mentions, struct mention, .outage = o);
			last = vec_last(&mentions, sizeof(*last));
		}
		last->services++;
	}
	return mentions;
}

/* If not all outages can be named, several addresses are one mention: they would leave no room for the others. */
static struct vec incident_text_find_mentions(const struct incident *incident)
{
	struct vec mentions = { 0 };
	struct mention folded = { .addresses = 0 };
	for (size_t i = 0; i < incident->outage_count; i++) {
		const struct outage *outage = &incident->outages[i];
		if (!outage->is_address || incident->outage_count <= INCIDENT_NAMED_MAX)
			VEC_ADD(&mentions, struct mention, .outage = outage);
		else if (folded.addresses++ == 0)
			folded = (struct mention){ .outage = outage,
						   .addresses = 1,
						   .colocated_with = outage->colocated_with };
		else if (!same_text(folded.colocated_with, outage->colocated_with))
			folded.colocated_with = NULL;
	}
	if (folded.outage != NULL)
		VEC_PUSH(&mentions, struct mention, folded);
	vec_sort(&mentions, sizeof(struct mention), incident_text_compare_mentions);
	return mentions;
}

void incident_list_missed(const struct incident *incident, struct incident_missed *out)
{
	char name[256];
	char length[INCIDENT_LENGTH_SIZE];
	/* The resources behind services would give other figures for the same outage. */
	const bool has_services = incident->outage_count > 0 && incident->outages->is_recorded;
	struct vec mentions = has_services ? incident_text_find_services(incident)
					   : incident_text_find_mentions(incident);
	const struct mention *items = mentions.items;
	out->count = 0;
	for (size_t i = 0; i < mentions.count && i < INCIDENT_NAMED_MAX; i++) {
		snprintf(out->items[out->count++], sizeof(out->items[0]), "%s down for %s",
			 incident_text_mention_name(&items[i], name, sizeof(name)),
			 incident_text_downtime(items[i].outage, length));
	}
	size_t others = 0;
	for (size_t i = out->count; i < mentions.count; i++)
		others += MAX(items[i].services, 1);
	if (others > 0)
		snprintf(out->items[out->count++], sizeof(out->items[0]), "%zu other%s", others,
			 others == 1 ? "" : "s");
	vec_done(&mentions);
}

char *incident_missed(const struct incident *incident, char *out, size_t size)
{
	struct incident_missed missed;
	incident_list_missed(incident, &missed);
	const char *last_link = missed.count > INCIDENT_NAMED_MAX ? ", and " : " and ";
	out[0] = '\0';
	for (size_t i = 0; i < missed.count; i++) {
		const char *link = i + 1 == missed.count ? last_link : ", ";
		incident_text_add(out, size, "%s%s", i == 0 ? "" : link, missed.items[i]);
	}
	return out;
}

char *incident_lasted(const struct incident *incident, int64_t now_ms, char *out, size_t size)
{
	bool over = incident->to_ms != CLOCK_UNKNOWN;
	int64_t ms = (over ? incident->to_ms : now_ms) - incident->from_ms;
	snprintf(out, size, "%s%s", EVENT_GROUP_SECONDS(ms), over ? "" : ", ongoing");
	return out;
}

char *incident_text_clue(const struct timeline_clue *clue, char *out, size_t size)
{
	if (clue->user != NULL)
		snprintf(out, size, "%s on %s: %s", clue->user, clue->node, clue->text);
	else if (clue->node == NULL || clue->names_node)
		snprintf(out, size, "%s", clue->text);
	else
		snprintf(out, size, "%s: %s", clue->node, clue->text);
	return out;
}

/* Whether the sentence about an incident with this main event names the node. */
static bool incident_text_is_node_named(const struct timeline_event *main, const char *node)
{
	if (node == NULL || main->kind == TIMELINE_QUORUM_LOST)
		return false;
	/* Servers are often named after their nodes. */
	if (KIND_IN(main->kind, KIND(SERVER_DOWN) | KIND(BACKEND_DOWN)))
		return profile_names_has_node(main->subject, node);
	return same_text(main->node, node) || same_text(main->peer, node);
}

static char *incident_text_list_reasons(const struct incidents *incidents,
					const struct incident *incident, bool with_stated,
					char *out, size_t size)
{
	const struct timeline_event *main = &incidents->timeline->events[incident->main];
	char text[512];
	out[0] = '\0';
	for (size_t i = 0; i < incident->why_count; i++) {
		const struct incident_reason *why = &incident->why[i];
		const struct timeline_clue *clue = why->clue;
		if (why->is_stated && !with_stated)
			continue;
		bool is_clear = clue == NULL || (clue->user == NULL &&
						 incident_text_is_node_named(main, clue->node));
		incident_text_add(out, size, "%s%s", out[0] == '\0' ? "" : ", or ",
				  is_clear ? why->text
					   : incident_text_clue(clue, text, sizeof(text)));
	}
	return out;
}

char *incident_why(const struct incidents *incidents, const struct incident *incident, char *out,
		   size_t size)
{
	return incident_text_list_reasons(incidents, incident, false, out, size);
}

void incident_drop_full_stop(char *words)
{
	for (size_t len = strlen(words); len > 0 && words[len - 1] == '.'; len--)
		words[len - 1] = '\0';
}

char *incident_explanation(const struct incidents *incidents, const struct incident *incident,
			   char *out, size_t size)
{
	const struct timeline_event *main = &incidents->timeline->events[incident->main];
	char why[1024];
	out[0] = '\0';
	const char *stated =
		incident->recorded != NULL ? incident->recorded->why : main->explanation;
	incident_text_add(out, size, "%s", text_or(stated, ""));
	if (incident_why(incidents, incident, why, sizeof(why))[0] != '\0')
		incident_text_add(out, size, "%s%s", out[0] == '\0' ? "" : ": ", why);
	incident_drop_full_stop(out);
	return out;
}

/* Whether the recorder saw services fail, and the availability report has none of them. */
static bool incident_text_lacks_recorded_outages(const struct incident *incident)
{
	struct map services = attach_index_services(incident->recorded);
	bool lacks_all = services.used > 0;
	for (size_t i = 0; i < incident->outage_count; i++)
		lacks_all &= map_get(&services, incident->outages[i].name) == MAP_NONE;
	map_done(&services);
	return lacks_all;
}

static int incident_text_compare_roots(const void *a, const void *b)
{
	const size_t x = ((const struct outage *)a)->incident;
	const size_t y = ((const struct outage *)b)->incident;
	return (x > y) - (x < y);
}

/* Adds the outages. Anyone may have written an action's note, so what that reports comes on top,
 * unless a recording knows better. */
static void incident_text_add_impact(const struct timeline_event *main,
				     const struct incident *incident, char *out, size_t size)
{
	char missed[1024];
	const bool is_recorded = incident->outage_count > 0 && incident->outages->is_recorded;
	const bool has_note = main->action != NULL && main->action->down_ms > 0 &&
			      incident->planned && !is_recorded;
	if (incident->outage_count > 0)
		incident_text_add(out, size, "; %s",
				  incident_missed(incident, missed, sizeof(missed)));
	if (!has_note)
		return;
	struct arena *arena = arena_new();
	incident_text_add(out, size, "; the action reported %s",
			  action_note_impact(main->action, arena));
	arena_free(arena);
}

char *incident_group_line(const struct incidents *incidents, size_t root, char *out, size_t size)
{
	const struct outage key = { .incident = root };
	const struct outage *items = incidents->brief_outages.items;
	const size_t count = incidents->brief_outages.count;
	struct incident work = { .planned = true };
	for (size_t i = sorted_find(&key, items, count, sizeof(key), incident_text_compare_roots);
	     i < count && items[i].incident == root; i++) {
		if (work.outage_count++ == 0)
			work.outages = &items[i];
	}
	const struct timeline *timeline = incidents->timeline;
	const bool is_action = timeline->events[root].action != NULL;
	char effects[1024];
	event_group_part(timeline, &incidents->groups, root,
			 is_action ? EVENT_GROUP_ROOT : EVENT_GROUP_WHOLE, out, size);
	incident_text_add_impact(&timeline->events[root], &work, out, size);
	if (is_action && event_group_part(timeline, &incidents->groups, root, EVENT_GROUP_EFFECTS,
					  effects, sizeof(effects))[0] != '\0')
		incident_text_add(out, size, "; %s", effects);
	return out;
}

/* "n1 was lost and fenced; web down for 5s (it was paused for 15s)" */
static char *incident_text_lost_node(const struct incidents *incidents,
				     const struct incident *incident, char *out, size_t size)
{
	const struct timeline_event *events = incidents->timeline->events;
	const struct timeline_event *main = &events[incident->main];
	char others[512] = "";
	char why[1024];
	bool is_fenced = false;
	INCIDENT_EVENTS(incidents, incident, at)
	{
		is_fenced |= events[at].kind == TIMELINE_FENCED &&
			     same_text(events[at].node, main->node);
	}
	incident_text_add_other_losses(incidents, incident, others, sizeof(others));
	out[0] = '\0';
	incident_text_add(out, size, "%s was lost%s", main->node,
			  is_fenced && others[0] == '\0' ? " and fenced" : others);
	incident_text_add_impact(main, incident, out, size);
	if (incident_text_list_reasons(incidents, incident, true, why, sizeof(why))[0] != '\0')
		incident_text_add(out, size, " (%s)", why);
	return out;
}

/* The impact comes before all reasons, because a screen cuts the end of a line. */
static char *incident_text_outage_line(const struct incidents *incidents,
				       const struct incident *incident, char *out, size_t size)
{
	const struct timeline_event *main = &incidents->timeline->events[incident->main];
	char text[1024];
	if (!incident_text_is_recorded(incident) && main->kind == TIMELINE_NODE_LOST)
		return incident_text_lost_node(incidents, incident, out, size);
	if (!incident_text_is_recorded(incident) && main->kind == TIMELINE_SERVER_DOWN) {
		incident_missed(incident, out, size);
		incident_text_add(out, size, ": %s",
				  event_group_part(incidents->timeline, &incidents->groups,
						   incident->main, EVENT_GROUP_CAUSE, text,
						   sizeof(text)));
		incident_why(incidents, incident, text, sizeof(text));
	} else {
		incident_headline(incidents, incident, out, size);
		incident_drop_full_stop(out);
		incident_text_add_impact(main, incident, out, size);
		/* The headline of work that went wrong names only the work. */
		if (timeline_event_is_work(main) && incident->recorded == NULL &&
		    event_group_part(incidents->timeline, &incidents->groups, incident->main,
				     EVENT_GROUP_ESCALATION, text, sizeof(text))[0] != '\0')
			incident_text_add(out, size, "; %s", text);
		incident_explanation(incidents, incident, text, sizeof(text));
	}
	if (text[0] != '\0')
		incident_text_add(out, size, " (%s)", text);
	return out;
}

char *incident_line(const struct incidents *incidents, const struct incident *incident, char *out,
		    size_t size)
{
	char why[1024];
	char back[64];
	const struct incident_log_entry *entry = incident->recorded;
	const bool is_over = entry != NULL && entry->summary != NULL;
	/* Without recorded outages, the report's estimates are more exact than that release's polls. */
	const bool is_summed = is_over && entry->services.count > 0 &&
			       incident_log_has_outages(entry) && !incident->planned;
	if (is_summed || (is_over && incident_text_lacks_recorded_outages(incident)))
		incident_text_recorded(entry->summary, entry->why, out, size);
	else if (incident->outage_count > 0 && !incident->planned)
		return incident_text_outage_line(incidents, incident, out, size);
	else
		incident_what(incidents, incident, out, size);
	if (incident_why(incidents, incident, why, sizeof(why))[0] != '\0')
		incident_text_add(out, size, ": %s", why);
	incident_drop_full_stop(out);
	if (!incident_text_is_recorded(incident) &&
	    event_group_part(incidents->timeline, &incidents->groups, incident->main,
			     EVENT_GROUP_ABSENCE, back, sizeof(back))[0] != '\0')
		incident_text_add(out, size, "; %s", back);
	if (!is_summed)
		incident_text_add_impact(&incidents->timeline->events[incident->main], incident,
					 out, size);
	return out;
}
