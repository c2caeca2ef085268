/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names one incident in a URL or a command: "2026-11-24T21:15:46Z@5e0c19af". Incidents can overlap
 * and begin in the same second, so a tag follows the time. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct event;
struct incident;
struct incidents;

struct incident_link {
	int64_t at_ms;
	/* A digest of what the link's author knows: the ID of the incident or of one of its events, or
	 * the name of what was down at that time. 0: nothing. */
	uint32_t tag;
};

struct incident_link incident_link_of_name(int64_t at_ms, const char *name);
struct incident_link incident_link_of_event(const struct event *event);

#define INCIDENT_LINK_SIZE 48

/* Returns `out`. */
char *incident_link_text(struct incident_link link, char out[static INCIDENT_LINK_SIZE]);

#define INCIDENT_LINK_TEXT(link) incident_link_text(link, (char[INCIDENT_LINK_SIZE]){ 0 })

/* Removes the tag from such a text, which leaves its time. 0 if it has none. */
uint32_t incident_link_take_tag(char *text);

/* The incident with that tag. If there is none, as after it has become part of another, it is the
 * one of incidents_at(). */
const struct incident *incident_link_follow(const struct incidents *incidents,
					    struct incident_link link);
