/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/xml/reader.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/SAX2.h>
#include <libxml/dict.h>
#include <libxml/parser.h>
#include <libxml/tree.h>
#include <libxml/xmlerror.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/xml/repair.h"

/* libxml2 moves its buffer at each piece, so that pieces are to be of moderate size. */
#define CHUNK_MAX ((size_t)64 * 1024)

/* libxml2 2.12 made the error that a handler gets const. */
#if LIBXML_VERSION >= 21200
#define XML_ERROR_CONST const
#else
#define XML_ERROR_CONST
#endif

/* A name as libxml2's dictionary holds it: one address for each name, so that a word is found by
 * comparing addresses. */
struct name {
	const xmlChar *address; /* NULL: free */
	int word;
};

/* A hash table of them. */
struct names {
	struct name *slots;
	size_t mask; /* slots - 1, a power of two less one */
};

/* libxml2 gives five pointers an attribute: name, prefix, URI, value, its end. */
#define GIVEN_EACH  5
#define GIVEN_VALUE 3

/* Which attributes an element had, in their order. The next of its name most often has the same, and then to
 * compare their names' addresses is enough to know where each is. */
struct form {
	size_t count;
	size_t cap;
	const xmlChar **names;
	int *words;
	uint32_t *places; /* by word, as in struct xml_attributes; NULL: no element has come yet */
};

/* So many are kept for each name, as some attributes are optional: by the count of the attributes. */
#define FORMS ((size_t)4)

struct xml_reader {
	xmlParserCtxtPtr parser;
	const struct xml_handler *handler;
	void *user;
	struct names names;
	size_t word_count;
	struct form *forms; /* FORMS of all unknown names, then of each word */
	struct xml_attributes attributes;
	bool begun; /* the first element */
	size_t depth;
	int open[XML_READER_DEPTH_MAX]; /* the words of the elements that are open */
	size_t since_token; /* bytes fed since the last thing that was told */
	size_t fed; /* bytes in all */
	size_t over_at; /* where the root element has ended; 0: it has not */
	size_t rest; /* how much came behind it */
	bool rest_taken;
	bool mends;
	struct xml_repair mend;
	struct bytes mended; /* the piece that is fed, where it was mended */
	const xmlChar **
		walked; /* the attributes of an element of a tree, as libxml2 gives those of a document */
	size_t walked_cap; /* pointers */
	bool is_walked; /* a tree was read whole */
	bool failed;
	struct error error; /* where failed */
};

static struct name *name_find(const struct names *names, const xmlChar *address)
{
	size_t at = (size_t)((uintptr_t)address * UINT64_C(0x9E3779B97F4A7C15) >> 32);
	for (;; at++) {
		struct name *name = &names->slots[at & names->mask];
		if (name->address == address || name->address == NULL)
			return name;
	}
}

static int word_of(const struct names *names, const xmlChar *name, const xmlChar *prefix)
{
	if (prefix != NULL)
		return XML_WORD_UNKNOWN;
	const struct name *found = name_find(names, name);
	return found->address == NULL ? XML_WORD_UNKNOWN : found->word;
}

int xml_reader_line(const struct xml_reader *reader)
{
	return reader->parser->input == NULL ? 1 : reader->parser->input->line;
}

/* Keeps the first error; what follows from it is no news. */
static void fail_at(struct xml_reader *reader, int line, const char *what, const char *text)
{
	if (reader->failed)
		return;
	reader->failed = true;
	char clean[sizeof(reader->error.text)];
	text_clean(text, clean, sizeof(clean));
	error_set(&reader->error, "line %d: %s%s", line, what, clean);
}

static void stop(struct xml_reader *reader, const char *text)
{
	fail_at(reader, xml_reader_line(reader), "", text);
	xmlStopParser(reader->parser);
}

static bool has_form(const struct form *form, size_t count, const xmlChar **attributes)
{
	if (form->places == NULL || form->count != count)
		return false;
	for (size_t i = 0; i < count; i++, attributes += GIVEN_EACH) {
		if (attributes[0] != form->names[i] || attributes[1] != NULL)
			return false;
	}
	return true;
}

static void learn_form(const struct xml_reader *reader, struct form *form, size_t count,
		       const xmlChar **attributes)
{
	if (form->places == NULL)
		form->places = xcalloc(reader->word_count, sizeof(*form->places));
	else
		memset(form->places, 0, reader->word_count * sizeof(*form->places));
	if (form->cap < count) {
		form->names = xreallocarray(form->names, count, sizeof(*form->names));
		form->words = xreallocarray(form->words, count, sizeof(*form->words));
		form->cap = count;
	}
	form->count = count;
	for (size_t i = 0; i < count; i++) {
		const xmlChar **a = attributes + i * GIVEN_EACH;
		int word = word_of(&reader->names, a[0], a[1]);
		/* With a prefix it is never the same again. */
		form->names[i] = a[1] == NULL ? a[0] : NULL;
		form->words[i] = word;
		if (word != XML_WORD_UNKNOWN)
			form->places[word] = (uint32_t)(i * GIVEN_EACH + GIVEN_VALUE);
	}
}

/* Finds out which attributes an element has. */
static void take_attributes(struct xml_reader *reader, int element, size_t count,
			    const xmlChar **attributes)
{
	struct form *form = &reader->forms[(size_t)(element + 1) * FORMS + count % FORMS];
	if (!has_form(form, count, attributes))
		learn_form(reader, form, count, attributes);
	reader->attributes.given = attributes;
	reader->attributes.places = form->places;
	reader->attributes.words = form->words;
	reader->attributes.count = form->count;
}

static void on_start(void *user, const xmlChar *name, const xmlChar *prefix,
		     UNUSED const xmlChar *uri, UNUSED int namespace_count,
		     UNUSED const xmlChar **namespaces, int attribute_count, UNUSED int defaulted,
		     const xmlChar **attributes)
{
	struct xml_reader *reader = user;
	reader->since_token = 0;
	reader->begun = true;
	if (reader->depth == XML_READER_DEPTH_MAX) {
		stop(reader, "elements are nested too deeply");
		return;
	}
	int element = word_of(&reader->names, name, prefix);
	reader->open[reader->depth++] = element;

	take_attributes(reader, element, (size_t)attribute_count, attributes);
	struct error err;
	if (!reader->handler->start(reader->user, element, (const char *)name, &err))
		stop(reader, err.text);
}

/* In bytes as they were fed. The successor of this function counts after the conversion to UTF-8,
 * which would cut the rest of a Latin-1 document in the wrong place. */
static size_t xml_reader_position(const struct xml_reader *reader)
{
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
	return (size_t)xmlByteConsumed(reader->parser);
#pragma GCC diagnostic pop
}

/* libxml2 sees to it that it is the element that began last. */
static void on_end(void *user, UNUSED const xmlChar *name, UNUSED const xmlChar *prefix,
		   UNUSED const xmlChar *uri)
{
	struct xml_reader *reader = user;
	reader->since_token = 0;
	reader->depth--;
	if (reader->depth == 0)
		reader->over_at = xml_reader_position(reader);

	struct error err;
	if (reader->handler->end != NULL &&
	    !reader->handler->end(reader->user, reader->open[reader->depth], &err))
		stop(reader, err.text);
}

static void on_text(void *user, const xmlChar *text, int len)
{
	struct xml_reader *reader = user;
	reader->since_token = 0;
	reader->handler->text(reader->user, (struct slice){ (const char *)text, (size_t)len });
}

/* The DOCTYPE's name was read and nothing of its contents. */
static void on_doctype(void *user, UNUSED const xmlChar *name, UNUSED const xmlChar *external_id,
		       UNUSED const xmlChar *system_id)
{
	stop(user, "a DOCTYPE is not accepted: Pacemaker writes none");
}

static void on_error(void *user, XML_ERROR_CONST xmlError *error)
{
	if (error->level != XML_ERR_FATAL)
		return;
	char text[256];
	const char *message = text_or(error->message, "unknown error");
	size_t len = strcspn(message, "\n");
	if (len > sizeof(text) - 1)
		len = sizeof(text) - 1;
	memcpy(text, message, len);
	text[len] = '\0';
	fail_at(user, error->line, "not well-formed XML: ", text);
}

/* Gives each word its address in the parser's dictionary. */
static void learn_words(struct xml_reader *reader, const char *const *words, size_t count)
{
	size_t slots = 16;
	while (slots < count * 2)
		slots *= 2;
	reader->names.mask = slots - 1;
	reader->names.slots = xcalloc(slots, sizeof(*reader->names.slots));
	reader->word_count = count;
	reader->forms = xcalloc((count + 1) * FORMS, sizeof(*reader->forms));
	for (size_t i = 0; i < count; i++) {
		if (words[i] == NULL)
			continue;
		const xmlChar *address =
			xmlDictLookup(reader->parser->dict, (const xmlChar *)words[i], -1);
		if (address == NULL)
			die("out of memory (XML dictionary)");
		struct name *name = name_find(&reader->names, address);
		assert(name->address == NULL);
		*name = (struct name){ .address = address, .word = (int)i };
	}
}

struct xml_reader *xml_reader_new(const char *const *words, size_t count,
				  const struct xml_handler *handler, void *user)
{
	assert(count > 0 && count < INT_MAX / 8);
	xmlSAXHandler sax = {
		.initialized = XML_SAX2_MAGIC,
		.internalSubset = on_doctype,
		.startElementNs = on_start,
		.endElementNs = on_end,
		.serror = on_error,
	};
	struct xml_reader *reader = xcalloc(1, sizeof(*reader));
	reader->handler = handler;
	reader->user = user;
	reader->parser = xmlCreatePushParserCtxt(&sax, reader, NULL, 0, NULL);
	if (reader->parser == NULL)
		die("out of memory (XML parser)");
	/* NOENT: otherwise SAX2 hands "&amp;" over as "&#38;". Not HUGE: its limits are wanted. */
	xmlCtxtUseOptions(reader->parser, XML_PARSE_NONET | XML_PARSE_NOENT);
	learn_words(reader, words, count);
	return reader;
}

void xml_reader_free(struct xml_reader *reader)
{
	if (reader == NULL)
		return;
	/* A document that a parser made (none here, as no handler makes nodes) would be ours to free. */
	xmlFreeParserCtxt(reader->parser);
	free(reader->names.slots);
	for (size_t i = 0; i < (reader->word_count + 1) * FORMS; i++) {
		free(reader->forms[i].names);
		free(reader->forms[i].words);
		free(reader->forms[i].places);
	}
	free(reader->forms);
	free(reader->walked);
	bytes_done(&reader->mended);
	free(reader);
}

void xml_reader_restart(struct xml_reader *reader)
{
	if (xmlCtxtResetPush(reader->parser, NULL, 0, NULL, NULL) != 0)
		die("out of memory (XML parser)");
#if LIBXML_VERSION < 21200
	/* As in a new one: the first bytes tell the encoding. */
	reader->parser->charset = XML_CHAR_ENCODING_NONE;
#endif
	reader->begun = false;
	reader->depth = 0;
	reader->since_token = 0;
	reader->fed = 0;
	reader->over_at = 0;
	reader->rest = 0;
	reader->rest_taken = false;
	reader->mend = (struct xml_repair){ 0 };
	reader->is_walked = false;
	reader->failed = false;
}

static bool report(const struct xml_reader *reader, struct error *err)
{
	return error_set(err, "%s", reader->error.text);
}

void xml_reader_mend(struct xml_reader *reader)
{
	reader->mends = true;
}

size_t xml_reader_mended(const struct xml_reader *reader)
{
	return reader->mend.count;
}

static void parse_piece(struct xml_reader *reader, const char *data, size_t len)
{
	reader->since_token += len;
	reader->fed += len;
	if (len > 0)
		xmlParseChunk(reader->parser, data, (int)len, 0);
}

/* What is behind the document is counted as it came. */
static void feed_piece(struct xml_reader *reader, const char *data, size_t len)
{
	struct xml_repair before = reader->mend;
	size_t fed = reader->fed;
	if (!reader->mends || reader->over_at > 0 ||
	    xml_repair_is_clean(&reader->mend, data, len)) {
		parse_piece(reader, data, len);
		return;
	}
	bytes_reset(&reader->mended);
	xml_repair_piece(&reader->mend, data, len, SIZE_MAX / 2, &reader->mended);
	parse_piece(reader, reader->mended.data, reader->mended.len);
	if (reader->over_at > fed) {
		bytes_reset(&reader->mended);
		size_t used = xml_repair_piece(&before, data, len, reader->over_at - fed,
					       &reader->mended);
		reader->over_at = reader->fed - (len - used);
		reader->mend.count = before.count;
	}
}

bool xml_reader_feed(struct xml_reader *reader, const char *data, size_t len, struct error *err)
{
	while (len > 0 && !reader->failed) {
		size_t n = len < CHUNK_MAX ? len : CHUNK_MAX;
		feed_piece(reader, data, n);
		data += n;
		len -= n;
		if (reader->since_token > XML_READER_TOKEN_MAX)
			stop(reader, "a tag, text or comment is longer than 1 MiB");
	}
	if (reader->over_at > 0)
		reader->rest = reader->fed + len - reader->over_at;
	/* What follows the document is an error only where nobody takes it. */
	return !reader->failed || reader->rest > 0 || report(reader, err);
}

/* The address of a name in the dictionary; NULL: it is none of the words. */
static const xmlChar *known_name(const struct xml_reader *reader, const xmlChar *name)
{
	return xmlDictExists(reader->parser->dict, name, -1);
}

/* Tells of an element of a tree. False where one of its values is no plain text, which no tool of Pacemaker's makes. */
static bool begin_node(struct xml_reader *reader, const xmlNode *node)
{
	static const xmlChar nothing[] = "";
	size_t count = 0;
	for (const xmlAttr *a = node->properties; a != NULL; a = a->next) {
		size_t at = count++ * GIVEN_EACH;
		if (at + GIVEN_EACH > reader->walked_cap) {
			reader->walked_cap = 2 * (at + GIVEN_EACH);
			reader->walked = xreallocarray(reader->walked, reader->walked_cap,
						       sizeof(*reader->walked));
		}
		if (a->children != NULL &&
		    (a->children->next != NULL || a->children->type != XML_TEXT_NODE))
			return false;
		const xmlChar *value = a->children == NULL ? NULL : a->children->content;
		value = value == NULL ? nothing : value;
		const xmlChar **given = reader->walked + at;
		given[0] = known_name(reader, a->name);
		given[1] = a->ns == NULL ? NULL : nothing;
		given[2] = NULL;
		given[GIVEN_VALUE] = value;
		given[GIVEN_VALUE + 1] = value + strlen((const char *)value);
	}
	const xmlChar *name = known_name(reader, node->name);
	on_start(reader, name == NULL ? node->name : name, node->ns == NULL ? NULL : nothing, NULL,
		 0, NULL, (int)count, 0, reader->walked);
	return true;
}

static void end_node(struct xml_reader *reader)
{
	struct error err;
	reader->depth--;
	if (reader->handler->end != NULL &&
	    !reader->handler->end(reader->user, reader->open[reader->depth], &err))
		stop(reader, err.text);
}

static const xmlNode *element_from(const xmlNode *node)
{
	while (node != NULL && node->type != XML_ELEMENT_NODE)
		node = node->next;
	return node;
}

bool xml_reader_walk(struct xml_reader *reader, const struct _xmlNode *root, struct error *err)
{
	const xmlNode *node = root;
	while (!reader->failed) {
		if (!begin_node(reader, node))
			fail_at(reader, 0, "", "a value refers to an entity");
		const xmlNode *next = reader->failed ? NULL : element_from(node->children);
		while (next == NULL && !reader->failed) {
			end_node(reader);
			if (node == root)
				break;
			next = element_from(node->next);
			node = node->parent;
		}
		if (next == NULL)
			break;
		node = next;
	}
	reader->is_walked = !reader->failed;
	return !reader->failed || report(reader, err);
}

size_t xml_reader_take_rest(struct xml_reader *reader)
{
	reader->rest_taken = reader->rest_taken || reader->rest > 0;
	return reader->rest;
}

bool xml_reader_end(struct xml_reader *reader, struct error *err)
{
	if (reader->rest_taken || reader->is_walked)
		return true;
	if (reader->failed)
		return report(reader, err);
	int line = xml_reader_line(reader);
	xmlParseChunk(reader->parser, NULL, 0, 1);
	if (!reader->begun)
		return error_set(err, "the XML ends before its first element");
	if (reader->depth > 0)
		return error_set(err, "line %d: the XML is truncated", line);
	return !reader->failed || report(reader, err);
}

/* Most documents hold nothing but blanks between their tags, and libxml2 asks at each. */
void xml_reader_want_text(struct xml_reader *reader, bool wanted)
{
	xmlSAXHandlerPtr sax = reader->parser->sax;
	sax->characters = wanted ? on_text : NULL;
	sax->ignorableWhitespace = sax->characters;
	sax->cdataBlock = sax->characters;
}

const char *xml_attribute_at(const struct xml_attributes *attributes, size_t at,
			     struct slice *value)
{
	const unsigned char **given = attributes->given + at * GIVEN_EACH;
	const unsigned char *begin = given[GIVEN_VALUE];
	*value = (struct slice){ (const char *)begin, (size_t)(given[GIVEN_VALUE + 1] - begin) };
	return (const char *)given[0];
}

const struct xml_attributes *xml_reader_attributes(const struct xml_reader *reader)
{
	return &reader->attributes;
}
