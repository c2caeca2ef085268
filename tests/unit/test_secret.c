/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is a secret, and what is left of a text around it. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/secret.h"
#include "support/test.h"

/* The secret of each text stands between "«" and "»". Syntax marks these, so that they are masked in all output. */
static const char *const marked[] = {
	"password=«tulip» port=22",
	"DBPASS=«tulip»",
	"rootpw = «tulip»",
	"privateKey='«tu lip»' next",
	"PGPASSWORD=\"«tu\\\"lip»\" psql",
	"passwd=«$6$salt$tulip»",
	"hexadecimal_kg=«c0ffee17»",
	"mysqld --wsrep_sst_auth=«sst:tulip» --port=1",
	"ssh oak 'tool --password=«tulip»'",
	"tool '--password=«tu lip»' next",
	"tool --password «tulip» next",
	"tool --requirepass '«tu lip»'",
	"tool\\n--password «tulip» next",
	"password=«tu\\nlip#012s» port=22",
	"OAK\\token=«tulip»",
	"(dsn password=«tulip»): refused",
	"https://admin:«tulip»@oak/x",
	"amqp://a:«tu/l@ip»@oak:5672/",
	"redis://:«tulip»@oak",
	"https://oak/?token=«tulip»",
	"{\"user\": \"a\", \"pass\": \"«tulip»\", \"port\": 1}",
	"{\"user\":\"a\",\"api_key\":\"«tulip»\"}",
	"{\\\"secret\\\": \\\"«tulip»\\\"}",
	"{\n \"name\": \"passwd\",\n \"value\": \"«tulip»\"\n}",
	"{\"value\": \"«tulip»\", \"name\": \"passwd\"}",
	"<nvpair id=\"a\" name=\"passwd\" value=\"«tulip»\"/>",
	"<nvpair value='«tu>lip»'\n    name='passwd'/>",
	"<nvpair name=\"options\" value=\"«-e DB_PASS=tulip --net=host»\"/>",
	"<nvpair name=\"json\" value=\"«{&quot;pass&quot;: &quot;tulip&quot;}»\"/>",
	"<nvpair id=\"cut\" value=\"«tulip»",
	"<nvpair name=\"pat\" value=\"«tulip»\"/><op op-secure-params=\" pat \"/>",
	"<parameters ip=\"1\" passwd=\"«tulip»\"/>",
	"<op exit-reason=\"bad password=«tulip», giving up\"/>",
	"<!-- password=«tulip»--><a/>",
	"<password>«tulip»</password>",
	"+ /cib/nvpair[@id='b-params-passwd']:  @value=«tulip»",
	"crm_resource -r mysql -p passwd -v «tulip»",
	"crm_resource --set-parameter=passwd --parameter-value=«tulip» --resource=db",
	"crm_attribute --update «tulip» --name api_key",
	"passwd_script=\"«/bin/echo tulip»\"",
	"-----BEGIN EC PRIVATE KEY-----«\nMHcCAQ\ntulip\n»-----END EC PRIVATE KEY-----",
};

/* These take a guess, which is only made in what others wrote. */
static const char *const guessed[] = {
	"password=«two words», port=22",
	"password: «tulip» user: a",
	"login failed with password «Tulip4» for a",
	"client_secret: «tulip»",
	"root:«tulip»@tcp(db:3306)/nova",
	"connect=«scott/tulip@orcl»",
	"as scott/«tulip»@orcl",
	"sqlplus -S scott/«tulip» as sysdba",
	"rman TARGET sys/«tulip» nocatalog",
	"CREATE USER a IDENTIFIED BY '«tulip»';",
	"SET PASSWORD FOR a = PASSWORD('«tulip»');",
	"echo «hacluster:tulip» | chpasswd",
	"echo «'two words'»|sudo passwd --stdin hacluster",
	"echo «hacluster:tulip» | sudo /usr/sbin/chpasswd",
	"rabbitmqctl add_user openstack «tulip» failed",
	"rabbitmqctl change_password openstack '«two words»'",
	"iscsiadm -m node -n node.session.auth.password -v «tulip»",
	"    tcp-check send AUTH\\ «tulip»\\r\\n",
	"    tcp-check send \"AUTH «default tulip»\\r\\n\"",
	"mysql -uroot -p«tulip» shop",
	"tool -p «tulip» -u admin",
	"ipmitool -H h -U a -P «tulip» power",
	"sqlcmd -S mysql1 -d crm_prod -U sa -P «tulip» failed",
	"/opt/mssql-tools/bin/sqlcmd -P «123456» -Q x",
	"bcp shop.orders out f -P«tulip»",
	"isql -Usa -P«tulip» -SASE",
	"sapcontrol -nr 00 -user shpadm «tulip» -function Start",
	"saphostctrl -function StartDatabase -dbpass «tulip»",
	"hdbsql -i 00 -p «tulip»",
	"hdbuserstore SET KEY oak:30013 SYSTEM «tulip»",
	"dbmcli -d MAX -u «control,tulip» db_state",
	"db2 connect to shop user app using «tulip»",
	"expdp system/«tulip» full=y",
	"psql postgresql://app:«tulip»@oak/shop",
	"cockroach sql --url postgres://app:«tulip»@oak",
	"mongosh -p «tulip» admin",
	"valkey-cli -p 6379 -a «tulip» ping",
	"redis-cli --pass «tulip» ping",
	"redis-cli AUTH «tulip»",
	"/usr/bin/redis-cli -h oak -p 6379 --tls auth «app» '«red tulip»' 2>&1 | grep OK",
	"valkey-cli HELLO 3 AUTH «app» «tulip»\nauth backend is up",
	"redis-cli MIGRATE pine 6379 cart 0 5000 AUTH2 «app» «tulip»",
	"redis-cli ACL SETUSER «app» «on» >«tulip»",
	"redis-cli CONFIG SET requirepass «tulip»",
	"redis-cli -p 26379 SENTINEL SET shop auth-pass «tulip»",
	"mysqladmin -h oak password «tulip» && echo done",
	"ipmitool -H oak user set password «2» «tulip»",
	"clustercheck monitor «tulip»",
	"ExecStart=/usr/bin/clustercheck monitor «tulip» 1 /var/log/check.log",
	"docker exec db clustercheck 'monitor' '«red tulip»' | head",
	"consul agent -server -encrypt «tulip+/A=» -bind oak",
	"nomad agent -encrypt=«tulip»",
	"consul keyring -install «tulip»",
	"server a oak:179 tcp-md5sig «tulip» check",
	"maxctrl create user ana «tulip»",
	"etcdctl user add «root:tulip»",
	"rabbitmqctl hash_password «tulip»",
	"sentinel auth-pass shop «tulip»",
	"rabbitmqadmin -p «tulip» list queues",
	"elasticsearch-users useradd ana -p «tulip»",
	"vault login «tulip»",
	"vault operator unseal «tulip»",
	"bao login «tulip»",
	"bao operator unseal «tulip»",
	"consul members -token «tulip»",
	"clickhouse-client --password «tulip»",
	"mc alias set store https://oak admin «tulip»",
	"etcdctl --user «root:tulip» member list",
	"cqlsh oak -p «tulip»",
	"nodetool -pw «tulip» status",
	"influx -password «tulip»",
	"influx bucket list -t «tulip»",
	"solr status -u «admin:tulip»",
	"cypher-shell -p «tulip»",
	"addauth digest «app:tulip»",
	"htpasswd -b users ana «tulip»",
	"nsupdate -y «hmac-sha256:name:tulip»",
	"openstack --os-password «tulip» server list",
	"ldappasswd -s «tulip»",
	"fence_aws -r eu-west-1 -s «tulip» -o list",
	"fence_apc_snmp -a pdu -c «tulip»",
	"fence_ifmib -P «tulip»",
	"fence_ipmilan -P -a oak -p «12345678»",
	"snmpset -v3 -X «tulip» pdu",
	"ipmitool -p 623 -y «c0ffee»",
	"az login --service-principal -p «tulip»",
	"curl -u «admin:tulip» http://oak/",
	"    stats auth admin:«tulip»",
	"    user a insecure-password «tulip» groups b",
	"    user a password «$5$tulip» groups b",
	"    http-check send hdr Authorization \"«Basic dHVsaXA=»\"",
	"    option httpchk GET / HTTP/1.1\\r\\nAuthorization:\\ Basic\\ «dHVsaXA=»",
	"-H 'Authorization: Bearer «tulip»'",
	"push «ghp_0123456789abcdef»",
};

static const char *const open_texts[] = {
	"redis-cli: AUTH failed: connection reset",
	"passwd_script=/usr/local/bin/ipmi-password bypass=1 keyfile=site.key",
	"replication_master_ssl_key=/etc/mysql/client.key check_passwd_use_empty=true",
	"auth=md5 auth_url=https://oak:5000/v3 identity_file=id_rsa",
	"-e DB_PASS=$DB_PASS",
	"sudo: a password is required",
	"password authentication failed for user \"a\"",
	"Access denied for user 'a'@'oak' (using password: YES)",
	"/etc/passwd: No such file or directory",
	"login: start timeout is 20s",
	"totem.token (u32) = 3000",
	"token: 3000",
	"Token has not been received in 2250 ms",
	"fail-count-token#start_0=1 master-login=10 key=vip_start_0",
	"systemd:postgresql@15-main /system.slice/getty@tty1.service db:0@oak",
	"http://oak:8080/a@b quay.io/a/db:10@sha256:0a1b ops@example.com",
	"journalctl -u mysql -p err",
	"crm_resource --meta -r mysql -p target-role -v Started",
	"ssh -l root -p 22 oak",
	"echo show stat | socat - /run/haproxy.sock",
	"iscsiadm -m node -p oak -n node.startup -v manual",
	"vault login failed",
	"restart clustercheck on node1",
	"clustercheck returned 503",
	"clustercheck could never connect",
	"START: clustercheck pid=7 from=oak",
	"openssl smime -encrypt mail.txt",
	"rman target / nocatalog",
	"find . -user hacluster -type f",
	"fence_ipmilan -a oak -P -o status",
	"redis-cli -h mysql1 -p 6379 ping",
	"cookie SERVERID insert",
	"journalctl\\t-u mysql#011-p err",
	"<nvpair id=\"login-ip\" name=\"ip\" value=\"192.0.2.1\"/>",
	"<lrm_rsc_op operation_key=\"a_start_0\" transition-key=\"1:2:0:ab\"/>",
	"<op op-force-restart=\" passwd  state \" internal_operation_key=\"a_stop_0\"/>",
	"Lua filter 'auth' : runtime error",
	"mux=PASS flg=0x300 ssh:root@oak",
	"usage: tool <password> <host>",
};

/* Makes a text without its marks, and what masking should leave of it. */
static void split(const char *text, struct bytes *plain, struct bytes *masked)
{
	for (const char *from; (from = strstr(text, "«")) != NULL;) {
		const char *secret = from + strlen("«");
		const char *to = strstr(secret, "»");
		const int before = (int)(from - text);
		bytes_printf(plain, "%.*s%.*s", before, text, (int)(to - secret), secret);
		bytes_printf(masked, "%.*s" SECRET_MASK, before, text);
		text = to + strlen("»");
	}
	bytes_append_string(plain, text);
	bytes_append_string(masked, text);
}

static void masks_as(const char *text, const char *expected)
{
	struct bytes out = { 0 };
	secret_mask(&out, text, strlen(text), NULL);
	assert_string_equal(out.data, expected);
	bytes_done(&out);
}

static void check(const char *const *texts, size_t count, bool is_marked)
{
	for (size_t i = 0; i < count; i++) {
		struct bytes plain = { 0 };
		struct bytes masked = { 0 };
		struct bytes copy = { 0 };
		split(texts[i], &plain, &masked);
		masks_as(plain.data, masked.data);
		masks_as(masked.data, masked.data);
		assert_true(secret_is_pair("options", strlen("options"), plain.data, plain.len) ||
			    strstr(plain.data, "op-secure-params") != NULL);
		assert_string_equal(secret_mask_output(masked.data, &copy), masked.data);
		if (is_marked && strstr(plain.data, "op-secure-params") == NULL)
			assert_string_equal(secret_mask_output(plain.data, &copy), masked.data);
		bytes_done(&plain);
		bytes_done(&masked);
		bytes_done(&copy);
	}
}

static void only_the_secret_goes(UNUSED void **state)
{
	check(marked, ARRAY_SIZE(marked), true);
	check(guessed, ARRAY_SIZE(guessed), false);
}

static void what_operators_need_stays(UNUSED void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(open_texts); i++)
		masks_as(open_texts[i], open_texts[i]);
}

static void names_in_output_are_not_guessed_at(UNUSED void **state)
{
	static const char *const texts[] = { "holter ack failed-action:mail@node3",
					     "reset-password: down for 21s | rc=1", "web/oak@vip" };
	struct bytes copy = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		assert_ptr_equal(secret_mask_output(texts[i], &copy), texts[i]);
}

static void a_caller_knows_private_names(UNUSED void **state)
{
	static const char text[] = "<nvpair name=\"pat\" value=\"a\"/> pat=b path=c";
	struct bytes out = { 0 };
	secret_mask(&out, text, strlen(text), "phrase pat");
	assert_string_equal(out.data, "<nvpair name=\"pat\" value=\"******\"/> pat=****** path=c");
	bytes_done(&out);
}

static void a_part_or_a_cut_shows_no_secret(UNUSED void **state)
{
	static const char text[] = "get https://admin:tulip@oak/";
	struct bytes out = { 0 };
	char line[22];
	secret_mask_part(&out, text, strlen(text), strstr(text, "lip"), strlen("lip@oak"));
	assert_string_equal(out.data, "******@oak");
	assert_string_equal(secret_mask_line(text, strlen(text), line, sizeof(line)),
			    "get https://admin:***");
	bytes_done(&out);
}

/* Texts without a NUL, in memory of their exact size: the sanitizers see each byte that is read behind them. */
static void no_text_hides_the_next_lines_secret(UNUSED void **state)
{
	static const char *const pieces[] = {
		"password",    "name",      "value",
		"-p",          "-u",        "--user",
		"mysql ",      "auth",      "=",
		":",           " ",         "'",
		"\"",          "\\",        "@",
		"://",         "/",         "<a",
		">",           "</",        "<!--",
		"-->",         "&quot;",    "{",
		",",           "sqlplus",   "identified by ",
		"x",           "-",         "echo ",
		"|passwd",     "add_user ", "(",
		"\\n",         "#012",      "-user ",
		"vault login",
	};
	unsigned seed = 61;
	for (int round = 0; round < 4000; round++) {
		struct bytes text = { 0 };
		struct bytes out = { 0 };
		for (int n = 1 + rand_r(&seed) % 10; n > 0; n--)
			bytes_append_string(&text,
					    pieces[(size_t)rand_r(&seed) % ARRAY_SIZE(pieces)]);
		char *exact = memcpy(xcalloc(1, text.len), text.data, text.len);
		secret_mask(&out, exact, text.len, NULL);
		free(exact);
		bytes_append_string(&text, "\n\nthen passwd=tulip\n");
		secret_mask(&out, text.data, text.len, NULL);
		if (strstr(out.data, "tulip") != NULL)
			fail_msg("shown: %s", text.data);
		bytes_done(&text);
		bytes_done(&out);
	}
}

static void a_guessed_position_hides_no_named_password(UNUSED void **state)
{
	static const char *const lines[] = { "add_user app --password tulip",
					     "change_password password=tulip failed" };
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		char masked[64];
		secret_mask_line(lines[i], strlen(lines[i]), masked, sizeof(masked));
		assert_null(strstr(masked, "tulip"));
	}
}

static void escaped_white_space_separates_words(UNUSED void **state)
{
	static const char *const newlines[] = { "\\n",     "\\r\\n",   "\\\\n", "\\012", "\\x0a",
						"\\u000A", "#015#012", "#012",  "&#10;" };
	static const char *const blanks[] = { "\\t", "\\r", "\\x20", "\\040", "#011", "&#9;" };
	static const char *const around[][2] = {
		{ "failed:", "mysql -p«tulip» shop" },
		{ "mysql -uroot", "-p«tulip» shop" },
		{ "mysql", "-p«tulip» shop" },
		{ "ipmitool -H h", "-P «tulip» power" },
		{ "sshpass", "-p «tulip» ssh oak" },
		{ "failed:", "rabbitmqctl add_user app «tulip» failed" },
		{ "port 6379", "requirepass «tulip» next" },
	};
	struct bytes text = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(around); i++) {
		for (size_t k = 0; k < ARRAY_SIZE(newlines) + ARRAY_SIZE(blanks); k++) {
			const char *escape = k < ARRAY_SIZE(newlines)
						     ? newlines[k]
						     : blanks[k - ARRAY_SIZE(newlines)];
			bytes_reset(&text);
			bytes_printf(&text, "%s%s%s", around[i][0], escape, around[i][1]);
			check((const char *[]){ text.data }, 1, false);
		}
	}
	/* The "-p" of mkdir takes no password, but its command has ended. */
	for (size_t k = 0; k < ARRAY_SIZE(newlines); k++) {
		bytes_reset(&text);
		bytes_printf(&text, "mkdir -p dump%smysqldump -p«tulip» shop", newlines[k]);
		check((const char *[]){ text.data }, 1, false);
	}
	bytes_done(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_secret_goes),
		cmocka_unit_test(a_guessed_position_hides_no_named_password),
		cmocka_unit_test(escaped_white_space_separates_words),
		cmocka_unit_test(what_operators_need_stays),
		cmocka_unit_test(names_in_output_are_not_guessed_at),
		cmocka_unit_test(a_caller_knows_private_names),
		cmocka_unit_test(a_part_or_a_cut_shows_no_secret),
		cmocka_unit_test(no_text_hides_the_next_lines_secret),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
