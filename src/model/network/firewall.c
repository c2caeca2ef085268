/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches the output of iptables-save for a rule that blocks a port or a VIP. */

#include "model/network/firewall.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/network/facts.h"

/* Cuts the next word off a rule; "" at its end. A comment is one word, in quotes. */
static char *firewall_next_word(char **rest)
{
	char *word = *rest;
	char *end = word;
	for (bool is_quoted = false; *end != '\0' && (is_quoted || *end != ' '); end++) {
		if (*end == '"')
			is_quoted = !is_quoted;
		else if (*end == '\\' && end[1] != '\0')
			end++;
	}
	*rest = end + (*end != '\0');
	*end = '\0';
	return word;
}

/* `ports`: "80,6000:7000" */
static bool firewall_has_port(const char *ports, int port)
{
	for (char *end;; ports = end + 1) {
		const long first = strtol(ports, &end, 10);
		const long last = *end == ':' ? strtol(end + 1, &end, 10) : first;
		if (first <= port && port <= last)
			return true;
		if (*end != ',')
			return false;
	}
}

/* ufw and firewalld name their chains after the direction: ufw-user-output, OUTPUT_direct. */
static bool firewall_is_chain_for(const char *chain, enum firewall_direction direction)
{
	return strcasestr(chain, "forward") == NULL &&
	       (strcasestr(chain, "output") != NULL) == (direction == FIREWALL_OUT);
}

/* Whether "-d 192.0.2.1/32" is for a single host, and not that of `address`. */
static bool firewall_is_other_host(char *destination, const char *address)
{
	char keys[2][ADDRESS_KEY_SIZE];
	const char *base = strsep(&destination, "/");
	return same_text(destination, strchr(base, ':') == NULL ? "32" : "128") &&
	       names_host_key(address, keys[0]) && address_key(base, keys[1]) &&
	       !same_text(keys[0], keys[1]);
}

/* The target of a rule that names the port of `address`, and may apply to it; else "". */
static const char *firewall_read_target(char *rule, enum firewall_direction direction,
					const char *address)
{
	bool is_tcp = false;
	bool has_port = false;
	if (!firewall_is_chain_for(firewall_next_word(&rule), direction))
		return "";
	while (*rule != '\0') {
		const char *word = firewall_next_word(&rule);
		if (same_text(word, "!"))
			firewall_next_word(&rule);
		else if (same_text(word, "-p"))
			is_tcp = same_text(firewall_next_word(&rule), "tcp");
		else if (text_is_choice("--dport|--dports", word))
			has_port = firewall_has_port(firewall_next_word(&rule),
						     names_address_port(address));
		else if (same_text(word, "-d") && direction == FIREWALL_IN &&
			 firewall_is_other_host(firewall_next_word(&rule), address))
			return "";
		else if (same_text(word, "-j"))
			break;
	}
	return is_tcp && has_port ? firewall_next_word(&rule) : "";
}

/* A rule reads "[PACKETS:BYTES] -A CHAIN …". */
const char *firewall_find_rule(const char *saved, enum firewall_direction direction,
			       const char *address, struct arena *arena)
{
	static const char mark[] = "] -A ";
	char *rest = arena_strdup(arena, saved);
	for (const char *line; (line = strsep(&rest, "\r\n")) != NULL;) {
		const char *rule = strstr(line, mark);
		if (line[0] != '[' || line[1] == '0' || rule == NULL)
			continue;
		rule += strlen(mark);
		const char *target =
			firewall_read_target(arena_strdup(arena, rule), direction, address);
		if (text_is_choice("ACCEPT|RETURN", target))
			return NULL;
		if (text_is_choice("DROP|REJECT", target))
			return rule;
	}
	return NULL;
}

/* keepalived names the address, or else an ipset that has all those of its masters. */
static bool firewall_is_vip_rule(char *rule, const char *address)
{
	if (text_is_choice("-m set --match-set keepalived dst -j DROP|"
			   "-m set --match-set keepalived6 dst -j DROP",
			   rule))
		return true;
	if (!same_text(firewall_next_word(&rule), "-d"))
		return false;
	char *destination = firewall_next_word(&rule);
	return same_text(rule, "-j DROP") &&
	       facts_is_same_address(strsep(&destination, "/"), address);
}

static bool firewall_may_accept_tcp(char *rule)
{
	while (*rule != '\0') {
		const char *word = firewall_next_word(&rule);
		if (same_text(word, "!"))
			firewall_next_word(&rule);
		else if (same_text(word, "-p") && !same_text(firewall_next_word(&rule), "tcp"))
			return false;
		else if (text_is_choice("-j|-g", word))
			return !text_is_choice("DROP|REJECT|LOG", firewall_next_word(&rule));
	}
	return false;
}

bool firewall_drops_vip(const char *saved, const char *address, struct arena *arena)
{
	static const char mark[] = "-A INPUT ";
	char *rest = arena_strdup(arena, strstr(saved, "*filter\n"));
	for (char *line; (line = strsep(&rest, "\n")) != NULL && !same_text(line, "COMMIT");) {
		if (!text_has_prefix(line, mark))
			continue;
		if (firewall_is_vip_rule(arena_strdup(arena, line + strlen(mark)), address))
			return true;
		if (firewall_may_accept_tcp(line + strlen(mark)))
			break;
	}
	return false;
}
