/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HTML building blocks: the page frame, the style sheet, escaping and links. */

#include "report/html.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/percent.h"
#include "base/secret.h"
#include "base/short_names.h"
#include "base/slice.h"
#include "base/text.h"

/* Each rule has its own colours, since many mail programs do not support CSS variables. Paper is always light. */
/* clang-format off */
static const char style[] =
	"html{font-size:max(16px,1.15vw)}\n"
	"body{margin:0 auto;padding:1rem 1.5rem 3rem;max-width:80rem;font:.9375rem/1.45 system-ui,sans-serif;color:#1c2128;background:#f5f6f8;overflow-wrap:anywhere}\n"
	"h1{font-size:1.05rem;margin:0 0 .5rem}\n"
	"h2{font-size:.85rem;color:#59636e;margin:1.6rem 0 .4rem}\n"
	"ul+h1,section+h1{margin-top:4rem}\n"
	"a{color:#0a5e9c}\n"
	"p{margin:.2rem 0}\n"
	"code{font:.92em ui-monospace,monospace;padding:.1rem .35rem;border-radius:.25rem;background:#e9ecef}\n"
	"code span{display:inline-block}\n"
	".dim{color:#59636e}\n"
	"header{display:flex;flex-wrap:wrap;justify-content:space-between;gap:0 1.5rem;margin-bottom:.6rem}\n"
	"header h1,header p{margin:0}\n"
	"header time{white-space:nowrap}\n"
	"header p{margin-left:auto;color:#59636e}\n"
	".mark{display:inline-block;min-width:1.4em;font-weight:700}\n"
	".critical>.mark,.mark.critical,.overall.critical{color:#b3261e}\n"
	".mark.warning,.overall.warning{color:#8a4b00}\n"
	".mark.unknown,.overall.unknown{color:#7a3fa0}\n"
	".mark.info,.overall.busy{color:#0a5e9c}\n"
	".mark.ok,.overall.ok,.overall.info{color:#1a7f37}\n"
	".mark.off{color:#59636e}\n"
	".now,.tile{border:1px solid #d5dae0;border-radius:.4rem;background:#fff}\n"
	".now{padding:1rem 1.25rem;border-left:.35rem solid #59636e}\n"
	".now.critical{border-left-color:#b3261e}\n"
	".now.warning{border-left-color:#b26a00}\n"
	".now.unknown{border-left-color:#7a3fa0}\n"
	".now.ok,.now.info{border-left-color:#1a7f37}\n"
	".now.busy{border-left-color:#0a5e9c}\n"
	".lost{margin:.6rem 0 0}\n"
	".lost.critical{font-weight:700}\n"
	".overall{margin:0;font-size:.9rem}\n"
	".whose{margin:.3rem 0 0}\n"
	".what{margin:.2rem 0;font-size:1.1rem}\n"
	".what strong{display:block;font-size:1.75rem;line-height:1.2}\n"
	".what .dim{font-size:1.1rem;font-weight:400}\n"
	".joint{display:none}\n"
	".ok .what strong::first-letter,.info .what strong::first-letter{text-transform:uppercase}\n"
	"dl{display:grid;grid-template-columns:max-content 1fr;gap:.3rem 1.25rem;margin:.6rem 0 0}\n"
	"dt{color:#59636e}\n"
	"dd{margin:0;min-width:0}\n"
	".hop{display:inline-block;margin:.1rem 0;padding:0 .5rem;border:1px solid #8c959f;border-radius:1rem}\n"
	".hop.broken{border:2px solid #cf222e;font-weight:600}\n"
	"ul{list-style:none;margin:0;padding:0}\n"
	"li{padding:.4rem 0 .4rem 1.5rem;border-bottom:1px solid #d5dae0}\n"
	"li>.mark{margin-left:-1.5rem;min-width:1.5rem}\n"
	"li li{padding:.1rem 0 .1rem 1.5rem;border:0;font-size:.9rem}\n"
	".more{font-size:.9rem}\n"
	".others{margin-top:.8rem;padding-top:.6rem;border-top:1px solid #d5dae0}\n"
	".others li{padding:.1rem 0 .1rem 1.5rem;border:0}\n"
	".all{margin:.6rem 0 0}\n"
	".board{display:flex;flex-wrap:wrap;gap:0 2rem;align-items:start}\n"
	".board>div{flex:1 1 21rem;min-width:0}\n"
	".board>:first-child{flex:999 1 min-content}\n"
	".board h2{margin-top:1.1rem}\n"
	".tiles{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,13rem),1fr));gap:.5rem}\n"
	".told{grid-template-columns:repeat(auto-fill,minmax(min(100%,24rem),1fr))}\n"
	".tiles+.tiles{margin-top:.5rem}\n"
	".tile{position:relative;display:flex;flex-wrap:wrap;align-content:start;column-gap:.5rem;padding:.45rem .7rem;font-size:.9rem;line-height:1.35}\n"
	".tile>.mark{margin:0;min-width:0}\n"
	".tile b,.tile a{margin-right:auto}\n"
	".tile .is{color:#59636e}\n"
	".tile.critical .is{font-weight:600;color:#b3261e}\n"
	".tile.warning .is{font-weight:600;color:#8a4b00}\n"
	".tile p{flex:0 0 100%;margin:0}\n"
	".tile p{color:#59636e}\n"
	".tile a{font-weight:700}\n"
	".tile a::after{content:\"\";position:absolute;inset:0}\n"
	".tile details{flex:0 0 100%}\n"
	".tile details a{margin:0 .5rem 0 0;font-weight:400}\n"
	".tile details a::after{content:none}\n"
	".old{border-style:dashed}\n"
	".what a,dd a,td a,li a,article a{color:inherit;text-decoration:underline;text-decoration-color:#8c959f;text-underline-offset:.2em}\n"
	"article{display:none}\n"
	"article:target{display:block;position:fixed;z-index:8;inset:auto 0 0;max-height:80vh;overflow:auto;margin:auto;max-width:60rem;padding:1rem 1.25rem;border:1px solid #59636e;border-radius:.4rem .4rem 0 0;background:#fff;box-shadow:0 0 2rem #0006}\n"
	"article h3{margin:0;font-size:1.2rem}\n"
	"article h4{margin:1rem 0 0}\n"
	".close{float:right}\n"
	".copy{display:none;margin-left:.4rem;font:inherit;font-size:.85rem;cursor:pointer}\n"
	".live .copy{display:inline}\n"
	".copy::before{content:attr(aria-label)}\n"
	"code{user-select:all}\n"
	"#holter-silent{position:sticky;top:0;z-index:9;margin:0;padding:.5em 1em;background:#a40000;color:#fff;font-weight:bold}\n"
	".silent header,.silent main>*{filter:grayscale(1)}\n"
	".silent header,.silent main>:not(article){opacity:.75}\n"
	"nav .critical{font-size:1.2em}\n"
	".legend{margin:.4rem 0 0;font-size:.85rem}\n"
	".past li,.past li li{padding:.3rem 0 .3rem 3.4rem;font-size:.9rem}\n"
	".past time{float:left;margin-left:-3.4rem;color:#59636e;font-variant-numeric:tabular-nums}\n"
	".past a time{color:#0a5e9c;text-decoration:underline}\n"
	".past .day{padding-left:0;color:#59636e}\n"
	".past li li{padding-left:0}\n"
	".past .mark{margin:0;min-width:1.3em}\n"
	"summary{cursor:pointer}\n"
	".earlier>summary{padding:.4rem 0;color:#0a5e9c}\n"
	"table{border-collapse:collapse;width:100%;font-size:.9rem}\n"
	"th,td{text-align:left;vertical-align:top;padding:.25rem .6rem .25rem 0;border-bottom:1px solid #d5dae0}\n"
	"td{min-width:5rem}\n"
	"td:first-child{min-width:8rem}\n"
	"td.number{min-width:3.5rem}\n"
	"td.time{white-space:nowrap}\n"
	"th{color:#59636e;font-size:.8rem;overflow-wrap:normal}\n"
	".number{text-align:right;padding-right:1.5rem;font-variant-numeric:tabular-nums;overflow-wrap:normal}\n"
	".matrix{overflow-x:auto}\n"
	".matrix th{padding:.1rem .6rem .1rem 0;white-space:nowrap}\n"
	".matrix tr td{min-width:0;padding:.1rem .6rem .1rem 1.1em;overflow-wrap:normal}\n"
	".matrix tr td:first-child{min-width:9.5em;padding:.1rem .6rem .1rem 1.1em;font-weight:600;overflow-wrap:anywhere}\n"
	".matrix td[data-title=state]{padding-left:0}\n"
	".matrix td>.mark{min-width:1.1em;margin-left:-1.1em}\n"
	".trends li{display:grid;grid-template-columns:minmax(9.5rem,.5fr) repeat(3,minmax(0,1fr));gap:0 1rem;align-items:center;padding:.2rem 0;font-size:.9rem}\n"
	".trends li>span{font-weight:600}\n"
	".axes,.trends small{color:#59636e}\n"
	".axes b{text-transform:capitalize}\n"
	".axes p{display:flex;justify-content:space-between;margin:0 4.4rem 0 0;font-size:.7rem}\n"
	"article .trends{margin-top:.8rem}\n"
	"figure{display:flex;align-items:center;margin:0}\n"
	"figcaption{flex:0 0 4.4rem;text-align:right;line-height:1.15;white-space:nowrap;font-variant-numeric:tabular-nums}\n"
	"figcaption small{display:block;font-size:.68rem}\n"
	"svg{display:block;width:100%;min-width:0;height:1.9rem}\n"
	".trends svg{background:#ebedf0}\n"
	".trends .down{fill:#e5534b59}\n"
	".trends .planned{fill:#8c959f59}\n"
	".trends .action{fill:none;stroke:#8c959f;stroke-dasharray:3 2;vector-effect:non-scaling-stroke}\n"
	".month{position:relative;height:.75rem;margin:.35rem 0 .1rem;border:0;flex:0 0 100%;pointer-events:none;shape-rendering:crispEdges}\n"
	".month a{pointer-events:auto}\n"
	".month path{fill:none;stroke:#2f8f4e;stroke-width:8;stroke-dasharray:8 2}\n"
	".month .down{fill:#b3261e}\n"
	".month .planned{fill:#0a5e9c}\n"
	".month .gap{fill:#fff;stroke:#8c959f}\n"
	".month~p{font-size:.85em}\n"
	".alike{grid-column:1/-1}\n"
	".alike summary .is{margin-left:.5rem}\n"
	".alike .tiles{margin:.5rem 0 .2rem}\n"
	".alike .tile a{margin-right:auto;font-weight:700}\n"
	".alike .tile a::after{content:\"\"}\n"
	".part{border-top:1px solid #d5dae0}\n"
	".board+.part,.legend+.part,section+.part{margin-top:1rem}\n"
	".part>summary{padding:.3rem 0}\n"
	".part>summary h2{display:inline;margin:0}\n"
	"polyline{fill:none;stroke:#0a5e9c;stroke-width:1.5;stroke-linecap:round;vector-effect:non-scaling-stroke}\n"
	/* The traffic is beside the grid, so that both are on the first screen. The events follow them. */
	"@media screen and (min-width:60.01rem){\n"
	".board:has(.traffic)>:first-child{display:contents}\n"
	".board:has(.traffic)>:first-child>*{flex:0 0 100%;min-width:0;order:1}\n"
	".board:has(.traffic)>div+div{flex-basis:100%}\n"
	".board:has(.traffic)>:first-child>.matrix{flex:1 1 min-content;min-width:35rem;order:0}\n"
	".board:has(.traffic)>:first-child>.traffic{flex:999 1 21rem;order:0}\n"
	"}\n"
	/* Where there is little room, a service has one line, and its latency is only in its details. */
	".traffic{container-type:inline-size}\n"
	".traffic time{white-space:nowrap}\n"
	".traffic time:nth-child(2){display:none}\n"
	"@container (max-width:36rem){\n"
	".traffic .trends li{grid-template-columns:minmax(8rem,.6fr) repeat(2,minmax(0,1fr));column-gap:.5rem;align-items:center;font-size:.8rem}\n"
	".traffic .trends li>span{grid-column:auto}\n"
	".traffic li>:nth-child(4),.traffic small{display:none}\n"
	".traffic .axes p{margin-right:2.6rem;font-size:.6rem}\n"
	".traffic figure{display:flex}\n"
	".traffic figcaption{flex:0 0 2.6rem;text-align:right;font-size:.75rem}\n"
	".traffic svg{height:1.4rem}\n"
	"}\n"
	"@media screen and (max-width:60rem){\n"
	".board{display:block}\n"
	"}\n"
	"@media screen and (max-width:48rem){\n"
	"body{padding:.75rem .75rem 2rem}\n"
	".now{padding:.75rem 1rem}\n"
	".what strong{font-size:1.45rem}\n"
	"dl{display:block}\n"
	"dt{margin-top:.4rem;font-size:.85rem}\n"
	"thead{display:none}\n"
	"table,tbody,tr,td{display:block}\n"
	"tr{padding:.4rem 0;border-bottom:1px solid #d5dae0}\n"
	"td,td:first-child,td.number{min-width:0;border:0;padding:.05rem 0}\n"
	"td:not(:first-child){display:inline-block;margin-right:1rem}\n"
	"td:empty,td:empty:not(:first-child){display:none}\n"
	".tiles:not(.told){grid-template-columns:repeat(auto-fill,minmax(9.5rem,1fr))}\n"
	"td:first-child{font-weight:600}\n"
	"td:not(:first-child)::before{content:attr(data-title) \": \";color:#59636e}\n"
	".number{text-align:left}\n"
	".trends li{grid-template-columns:repeat(3,minmax(0,1fr));column-gap:.6rem;align-items:start}\n"
	".trends li>span{grid-column:1/-1}\n"
	".axes p{margin:0}\n"
	".axes time:nth-child(2){display:none}\n"
	"figure{display:block}\n"
	"figcaption{text-align:left}\n"
	".matrix table{display:table;font-size:.75rem}\n"
	".matrix th{font-size:1em}\n"
	".matrix thead{display:table-header-group}\n"
	".matrix tbody{display:table-row-group}\n"
	".matrix tr{display:table-row}\n"
	".matrix tr td:nth-child(n){display:table-cell;padding-right:.3rem}\n"
	".matrix td:not(:first-child)::before{content:none}\n"
	"}\n"
	/* On a phone, a row's name and state are one line, and its cells the next. That makes the grid long, so the traffic comes first. */
	"@media screen and (max-width:36rem){\n"
	".board>:first-child{display:flex;flex-direction:column}\n"
	".traffic{order:-1}\n"
	".matrix table,.matrix thead,.matrix tbody{display:block}\n"
	".matrix tr{display:grid;grid-template-columns:repeat(auto-fill,minmax(6rem,1fr));padding:.1rem 0}\n"
	".matrix th{padding-right:0;border:0;white-space:normal;overflow-wrap:anywhere}\n"
	".matrix th:first-child{display:none}\n"
	".matrix table:has([data-title=state]) th:last-child{display:none}\n"
	".matrix tr td:nth-child(n){margin:0;overflow-wrap:anywhere}\n"
	".matrix tr td:first-child{grid-area:1/1/2/-1}\n"
	".matrix tr:has([data-title=state]) td:first-child{grid-column-end:-2}\n"
	".matrix td[data-title=state]{grid-area:1/-2;text-align:right;font-weight:600}\n"
	"}\n"
	"@media screen and (prefers-color-scheme:dark){\n"
	"body{color:#dfe3e8;background:#14171a}\n"
	".now,.tile,article:target{background:#1c2025}\n"
	".now,.tile,th,td,tr,li,svg,.others,.part{border-color:#343b43}\n"
	"code{background:#2a3037}\n"
	"a,.past a time,.earlier>summary,.mark.info,.overall.busy{color:#7cc4f5}\n"
	"h2,th,dt,td:not(:first-child)::before,.mark.off,.dim,header p,.tile .is,.tile p,.axes,.trends small,.past time,.past .day{color:#a3acb6}\n"
	".mark.ok,.overall.ok,.overall.info{color:#6fce87}\n"
	".mark.unknown,.overall.unknown{color:#d3a4f0}\n"
	".mark.warning,.overall.warning,.tile.warning .is{color:#f2b84b}\n"
	".mark.critical,.overall.critical,.tile.critical .is{color:#ff8f85}\n"
	".now.critical{border-left-color:#e5534b}\n"
	".now.warning{border-left-color:#d0902a}\n"
	".now.unknown{border-left-color:#b07cd6}\n"
	".now.ok,.now.info{border-left-color:#3f9d58}\n"
	".now.busy{border-left-color:#4c9ad6}\n"
	"polyline{stroke:#7cc4f5}\n"
	".trends svg{background:#23282e}\n"
	".month path{stroke:#3f9d58}\n"
	".month .down{fill:#e5534b}\n"
	".month .planned{fill:#7cc4f5}\n"
	".month .gap{fill:#1c2025;stroke:#7d8590}\n"
	"}\n"
	"@media print{\n"
	HTML_UNFOLDED
	"html{font-size:10pt}\n"
	"body{padding:0 2px;background:none}\n"
	".board{display:block}\n"
	"td{min-width:4.5rem}\n"
	"td:first-child{min-width:6rem}\n"
	"td.number{min-width:2.5rem}\n"
	".number{padding-right:.6rem}\n"
	"table{font-size:.78rem}\n"
	".matrix th,.matrix tr td{white-space:normal;overflow-wrap:anywhere}\n"
	".live .copy{display:none}\n"
	"tr,li:not(:has(ul)),figure,.now{break-inside:avoid}\n"
	"h2,summary{break-after:avoid}\n"
	"}\n";
/* clang-format on */

void html_head_styled(FILE *out, const char *title, const char *css)
{
	fputs("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
	      "<meta http-equiv=\"Content-Security-Policy\" "
	      "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
	      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	      "<meta name=\"color-scheme\" content=\"light dark\">\n<title>",
	      out);
	html_text(out, title);
	fprintf(out, "</title>\n<style>\n%s</style>\n</head>\n<body>\n", css);
}

void html_head(FILE *out, const char *title)
{
	html_head_styled(out, title, style);
}

void html_begin(FILE *out, const char *title)
{
	html_head(out, title);
	html_between(out, "<h1>", title, "</h1>\n");
}

void html_end(FILE *out)
{
	fputs("</body>\n</html>\n", out);
}

/* Returns how many characters from here on need no escaping: in most texts, all. */
static size_t html_plain(const char *text)
{
	size_t len = 0;
	while (text[len] >= ' ' && text[len] <= '~' && strchr("&<>\"'", text[len]) == NULL)
		len++;
	return len;
}

void html_text(FILE *out, const char *text)
{
	char piece[5];
	struct bytes shorter = { 0 };
	struct bytes masked = { 0 };
	if (text == NULL)
		return;
	text = secret_mask_output(short_names_apply(text, &shorter), &masked);
	for (size_t taken = 1; taken > 0; text += taken) {
		const size_t plain = html_plain(text);
		fwrite(text, 1, plain, out);
		text += plain;
		taken = text_clean_next(text, piece);
		switch (piece[0]) {
		case '&': fputs("&amp;", out); break;
		case '<': fputs("&lt;", out); break;
		case '>': fputs("&gt;", out); break;
		case '"': fputs("&quot;", out); break;
		case '\'': fputs("&#39;", out); break;
		default: fputs(piece, out); break;
		}
	}
	bytes_done(&masked);
	bytes_done(&shorter);
}

void html_between(FILE *out, const char *before, const char *text, const char *after)
{
	fputs(before, out);
	html_text(out, text);
	fputs(after, out);
}

void html_optional(FILE *out, const char *before, const char *text, const char *after)
{
	if (text != NULL)
		html_between(out, before, text, after);
}

void html_link(FILE *out, const char *href, const char *text)
{
	fprintf(out, "<a href=\"%s\">", href);
	html_between(out, "", text, "</a>");
}

void html_textf(FILE *out, const char *fmt, ...)
{
	char *text = NULL;
	va_list args;
	va_start(args, fmt);
	if (vasprintf(&text, fmt, args) >= 0)
		html_text(out, text);
	va_end(args);
	free(text);
}

void html_begin_fold(FILE *out, const char *class, const char *key, bool is_open)
{
	fprintf(out, "<details class=\"%s\" data-key=\"", class);
	html_between(out, "", key, is_open ? "\" open><summary>" : "\"><summary>");
}

void html_command(FILE *out, const char *command)
{
	struct short_names *names = short_names_suspend();
	fputs("<code>", out);
	while (*command != '\0') {
		int len = (int)strcspn(command, " ");
		bool whole = memchr(command, '-', (size_t)len) != NULL;
		fputs(whole ? "<span>" : "", out);
		html_textf(out, "%.*s", len, command);
		fputs(whole ? "</span>" : "", out);
		command += len;
		for (; *command == ' '; command++)
			fputc(' ', out);
	}
	fputs("</code><button type=\"button\" class=\"copy\" aria-label=\"Copy\"></button>", out);
	short_names_resume(names);
}

const char *html_class(enum mark mark)
{
	static const char *const classes[] = {
		[MARK_NONE] = "",           [MARK_OK] = "ok",
		[MARK_OFF] = "off",         [MARK_INFO] = "info",
		[MARK_BUSY] = "info",       [MARK_UNKNOWN] = "unknown",
		[MARK_WARNING] = "warning", [MARK_CRITICAL] = "critical",
	};
	_Static_assert(ARRAY_SIZE(classes) == MARK_COUNT, "each mark has its class");
	assert(mark < MARK_COUNT);
	return classes[mark];
}

void html_mark(FILE *out, enum mark mark)
{
	if (mark != MARK_NONE)
		fprintf(out,
			"<span class=\"mark %s\" role=\"img\" aria-label=\"%s\" "
			"title=\"%s\">%s</span>",
			html_class(mark), mark_word(mark), mark_word(mark),
			mark_glyph(mark, false));
}

const char *html_url_encode(const char *text, struct arena *arena)
{
	struct bytes word = { 0 };
	percent_append(&word, slice_of(text), "-_");
	return arena_take(arena, &word);
}
