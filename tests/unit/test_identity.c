/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which evidence proves a host to be a node of a cluster, and which rules it out. */

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "engine/identity.h"
#include "support/test.h"

/* What a clone shares with the original. */
#define CLONED   "machine m\ncorosync shop\nring 10.0.0.1 oak\nring 10.0.0.2 elm\n"
#define UP(uuid) "running yes\ncluster shop\ncontroller " uuid "\n"

#define OAK       CLONED "boot 1\nhostname oak\naddress 10.0.0.1\n"
#define OAK_ALONE OAK UP("a") "online oak\n"
#define OAK_BOTH  OAK_ALONE "online elm\n"
#define SEES(mac) "neighbor 10.0.0.2 " mac "\n"
#define ELM_ON(boot) \
	CLONED "boot " boot \
	       "\nhostname elm.example.org\naddress 10.0.0.2\nmac 02:e\nserver 10.0.0.2 22\n"
#define ELM ELM_ON("2")
#define REMOTE \
	"boot 9\nhostname ash\naddress 10.0.0.9\ncorosync debian\nring 127.0.0.1 node1\naddress " \
	"127.0.0.1\n"

static struct identity *parse(const char *lines)
{
	char text[1024];
	if (lines == NULL)
		return NULL;
	snprintf(text, sizeof(text), "%send yes\n", lines);
	struct identity *identity = identity_parse(text, strlen(text));
	assert_non_null(identity);
	return identity;
}

static const struct {
	const char *what;
	enum identity_verdict verdict;
	const char *reference;
	const char *host;
	const char *earlier;
	bool configured;
	bool direct;
	bool old;
} cases[] = {
	{ "the same CIB", IDENTITY_PROVEN, OAK_BOTH, .host = ELM UP("a") },
	{ "a running clone", IDENTITY_FOREIGN, OAK_BOTH, ELM UP("b"), .configured = true },
	{ "a running clone with the same MAC address", IDENTITY_FOREIGN, OAK_BOTH SEES("02:e"),
	  ELM UP("b"), .configured = true },
	{ "a running clone of a stopped node", IDENTITY_FOREIGN, OAK_ALONE, ELM UP("b"),
	  .configured = true },
	{ "a stopped clone of a running node", IDENTITY_FOREIGN, OAK_BOTH, ELM,
	  .configured = true },
	{ "a renamed copy of the CIB", IDENTITY_FOREIGN, OAK_BOTH,
	  .host = ELM "cluster test\ncontroller a\n" },
	{ "stopped, and the neighbor", IDENTITY_PROVEN, OAK_ALONE SEES("02:e"), .host = ELM },
	{ "in a partition of its own", IDENTITY_PROVEN, OAK_ALONE SEES("02:e"),
	  .host = ELM UP("b") },
	{ "the whole cluster is stopped", IDENTITY_PROVEN, OAK SEES("02:e"), .host = ELM },
	{ "a stopped clone", IDENTITY_FOREIGN, OAK_ALONE SEES("02:f"), ELM, .configured = true },
	{ "a clone of a node that is off", IDENTITY_FOREIGN, OAK_ALONE SEES(""), ELM,
	  .configured = true },
	{ "an entry that nothing retries", IDENTITY_TRUSTED, OAK SEES(""), ELM,
	  .configured = true },
	{ "a clone on the same network", IDENTITY_FOREIGN, OAK_ALONE "neighbor 10.0.0.7 02:e\n",
	  "boot 7\nhostname elm\naddress 10.0.0.7\nmac 02:e\n", .configured = true },
	{ "proxy ARP", IDENTITY_TRUSTED,
	  OAK_ALONE SEES("12:34") "gateway 10.0.0.254\nneighbor 10.0.0.254 12:34\n", ELM,
	  .configured = true },
	{ "routed", IDENTITY_UNPROVEN, OAK_ALONE, .host = ELM },
	{ "routed, and configured", IDENTITY_TRUSTED, OAK_ALONE, ELM, .configured = true },
	{ "routed, and reached at its corosync address", IDENTITY_PROVEN, OAK_ALONE, ELM,
	  .direct = true },
	{ "routed, and rebooted since its proof", IDENTITY_PROVEN, OAK_ALONE, ELM_ON("3"),
	  .earlier = ELM },
	{ "rebooted without its corosync link", IDENTITY_PROVEN, OAK_ALONE SEES(""), ELM_ON("3"),
	  .earlier = ELM },
	{ "its name leads to a clone now", IDENTITY_FOREIGN, OAK_ALONE SEES("02:f"), ELM_ON("3"),
	  .earlier = ELM },
	{ "a failover after a restart of the cluster", IDENTITY_PROVEN, OAK_BOTH,
	  ELM_ON("3") UP("b"), ELM, .old = true },
	{ "a failover to a clone", IDENTITY_FOREIGN, OAK_BOTH, ELM UP("b"), .configured = true,
	  .old = true },
	{ "a remote node", IDENTITY_PROVEN, OAK_ALONE, .host = REMOTE UP("a") },
	{ "a stopped remote node", IDENTITY_UNPROVEN, OAK_ALONE, .host = REMOTE },
	{ "a stopped remote node, configured", IDENTITY_TRUSTED, OAK_ALONE, REMOTE,
	  .configured = true },
	{ "no reference", IDENTITY_UNPROVEN, NULL, .host = ELM UP("a") },
};

static void only_a_relation_to_the_reference_is_a_proof(UNUSED void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct identity *host = parse(cases[i].host);
		struct identity *reference = parse(cases[i].reference);
		struct identity *earlier = parse(cases[i].earlier);
		struct error why = { "" };
		const struct identity_case c = { host,    reference,           cases[i].old,
						 earlier, cases[i].configured, cases[i].direct };
		enum identity_verdict verdict = identity_judge(&c, &why);
		if (verdict != cases[i].verdict)
			fail_msg("%s: verdict %d (%s)", cases[i].what, (int)verdict, why.text);
		assert_int_equal(why.text[0] != '\0', verdict < IDENTITY_TRUSTED);
		identity_free(host);
		identity_free(reference);
		identity_free(earlier);
	}
}

static bool claims(const char *lines, const char *node)
{
	struct identity *identity = parse(lines);
	bool is = identity_claims(identity, node);
	identity_free(identity);
	return is;
}

static void pacemaker_and_corosync_name_a_node_before_its_hostname(UNUSED void **state)
{
	assert_true(claims("hostname db7.example.org\n", "db7"));
	assert_false(claims("hostname db7.example.org\n", "db7.test.org"));
	assert_true(claims(CLONED "hostname oak\naddress 10.0.0.2\n", "elm"));
	assert_false(claims(CLONED "hostname oak\naddress 10.0.0.2\n", "oak"));
	assert_true(claims("hostname oak\nring 10.0.0.1 10.0.0.1\naddress 10.0.0.1\n", "oak"));
	assert_true(claims("hostname oak\nnode guest\n", "guest"));
	assert_false(claims("hostname oak\nnode guest\n", "oak"));
}

static void a_connection_is_direct_if_this_machine_has_both_its_ends(UNUSED void **state)
{
	char sockets[128];
	struct identity *identity =
		parse("hostname elm\nclient 10.0.0.9 4660\nserver 10.0.0.2 22\n");
	for (unsigned port = 4660; port <= 4661; port++) {
		snprintf(sockets, sizeof(sockets), " 1: %08X:%04X %08X:0016 01\n",
			 inet_addr("10.0.0.9"), port, inet_addr("10.0.0.2"));
		assert_int_equal(identity_is_connected(identity, sockets), port == 4660);
	}
	identity_free(identity);
}

/* Whatever is cut off or overwritten, a running clone is never proven. */
static void a_damaged_identity_proves_nothing(UNUSED void **state)
{
	static const char whole[] = ELM UP("bbbb") "end yes\n";
	struct identity *reference = parse(OAK "running yes\ncontroller aaaa\nonline elm\n");
	uint64_t seed = 61;
	for (size_t len = 0; len < sizeof(whole) - 5; len++)
		assert_null(identity_parse(whole, len));
	for (int round = 0; round < 5000; round++) {
		char text[sizeof(whole)];
		struct error why;
		memcpy(text, whole, sizeof(text));
		for (int i = 0; i < 3; i++) {
			seed = hash_mix(seed, (uint64_t)round);
			text[(seed >> 8) % sizeof(text)] = " \n\r\0\xff\033x:"[(seed >> 40) % 8];
		}
		struct identity *host = identity_parse(text, sizeof(text) - 1);
		const struct identity_case c = { .host = host, .reference = reference };
		if (host != NULL)
			assert_int_not_equal(identity_judge(&c, &why), IDENTITY_PROVEN);
		identity_free(host);
	}
	identity_free(reference);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_relation_to_the_reference_is_a_proof),
		cmocka_unit_test(pacemaker_and_corosync_name_a_node_before_its_hostname),
		cmocka_unit_test(a_connection_is_direct_if_this_machine_has_both_its_ends),
		cmocka_unit_test(a_damaged_identity_proves_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
