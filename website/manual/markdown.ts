import { readFileSync } from "node:fs";
import { join } from "node:path";
import Slugger from "github-slugger";
import markdownIt, { type Token } from "markdown-it";
import { EXPLORER, errorCodeOf, relativeTo, targetOf } from "./addresses.js";
import { escapeHtml, highlight, highlightDiff } from "./highlight.js";
import { isBundled, read, root } from "./repository.js";
import { specLinksOf } from "./spec-links.js";

/** A heading, and the plain text up to the next one. */
export interface Section {
  readonly level: number;
  readonly anchor: string;
  readonly title: string;
  text: string;
}

export interface Article {
  readonly html: string;
  readonly sections: readonly Section[];
  /** The files of the repository that it shows or links to. */
  readonly needs: readonly string[];
}

/** Code in a sentence stays on one line, up to this number of characters. */
const MAX_UNBROKEN = 26;

const markdown = markdownIt({ html: true });
markdown.renderer.rules.table_open = () => '<div class="table" tabindex="0"><table>';
markdown.renderer.rules.table_close = () => "</table></div>";

/** Renders a Markdown file of the repository, with the anchors that GitHub gives it. */
export function render(path: string): Article {
  const text = read(path);
  const tokens = markdown.parse(text, {});
  const sections = anchorSections(tokens, errorCodeOf(path));
  const specLinks = specLinksOf(text);
  const needs = tokens.flatMap(({ children }) => translateLinks(children ?? [], path));
  for (const [at, token] of tokens.entries()) {
    if (token.type === "fence") replace(token, codeBlock(token, path, specLinks.get((token.map?.[0] ?? 0) + 1)));
    const alignment = token.attrGet("style");
    if (alignment) token.attrs = [["class", String(alignment).replace("text-align:", "")]];
    // An empty cell is not a header for a screen reader.
    if (token.type === "th_open" && tokens[at + 1]?.content === "")
      for (const each of tokens.slice(at, at + 3)) each.tag = "td";
  }
  return { html: markdown.renderer.render(tokens, markdown.options, {}), sections, needs };
}

/** Gives each heading its anchor. The title of an error becomes a heading of the page of all errors. */
function anchorSections(tokens: readonly Token[], errorCode: string | undefined): Section[] {
  const slugger = new Slugger();
  const sections: Section[] = [];
  // A site replaces some passages by its downloads, so the search must not quote them.
  let isReplaced = false;
  for (const [at, token] of tokens.entries()) {
    if (token.content.startsWith("<!-- site:")) isReplaced = true;
    if (token.content.startsWith("<!-- /site")) isReplaced = false;
    const [previous, next, section] = [tokens[at - 1], tokens[at + 1], sections.at(-1)];
    if (previous?.type === "heading_open" && next !== undefined) {
      const title = plainText(token);
      const level = Number(previous.tag[1]) + (errorCode === undefined ? 0 : 1);
      const anchor = errorCode !== undefined && section === undefined ? errorCode : slugger.slug(title);
      sections.push({ level, anchor, title, text: "" });
      replace(previous, `<h${level} id="${anchor}">`);
      replace(next, `<a class="anchor" href="#${anchor}" aria-hidden="true" tabindex="-1"></a></h${level}>\n`);
    } else if (section !== undefined && !isReplaced) {
      section.text += ` ${token.type === "fence" ? searchedLines(token, errorCode !== undefined) : plainText(token)}`;
    }
  }
  return sections;
}

/** Of the examples of errors, only the messages help a search. */
function searchedLines({ content }: Token, isError: boolean): string {
  return isError ? (content.match(/^(error|warning) .*/gm) ?? []).join(" ") : content;
}

function plainText({ children }: Token): string {
  const shown = (children ?? []).filter(({ type }) => type !== "html_inline" && type !== "image");
  return shown.map(({ type, content }) => (type === "softbreak" ? " " : content)).join("");
}

/** Returns the files that the links and images need. The path of a spec becomes a link too. */
function translateLinks(tokens: readonly Token[], from: string): string[] {
  let isInLink = false;
  return tokens.flatMap((token) => {
    if (token.tag === "a") isInLink = token.type === "link_open";
    if (token.type === "code_inline" && token.content.length > MAX_UNBROKEN) token.attrSet("class", "long");
    if (token.type === "code_inline" && !isInLink && isBundled(token.content))
      replace(token, specLink(from, token.content, `<code class="long">${token.content}</code>`, "spec"));
    const attribute = token.type === "image" ? "src" : "href";
    const link = token.attrGet(attribute);
    if (link === null) return [];
    const { href, path, isSpec } = targetOf(from, String(link));
    token.attrSet(attribute, href);
    if (isSpec) token.attrSet("class", "spec");
    if (token.type === "image" && path !== undefined) {
      for (const [name, value] of Object.entries(sizeOf(path))) token.attrSet(name, String(value));
      const lanes = shareOfLanes(path);
      if (lanes !== undefined) token.attrSet("data-lanes", lanes.toFixed(3));
      const image = markdown.renderer.renderInline([token], markdown.options, {});
      if (!isInLink) replace(token, `<a class="picture" href="${href}">${image}</a>${listRowsOf(path)}`);
    }
    return path ?? [];
  });
}

/** Repeats the rows of a space-time diagram as text, for a screen that shows only its lanes. SVG has escaped them. */
function listRowsOf(path: string): string {
  const groups = path.endsWith(".svg") ? read(path).matchAll(/<g class="number">(.*?)<\/g>(.*?)<\/g>/gs) : [];
  const textOf = (markup = ""): string => markup.replace(/(\s|<[^>]*>)+/g, " ").trim();
  const rows = [...groups].map(
    ([, number, texts]) =>
      `<b>${textOf(number)}</b><span>${textOf(texts?.replaceAll("<tspan dx", "· <tspan dx"))}</span>`,
  );
  return rows.length === 0 ? "" : `<span class="picture-rows">${rows.join("")}</span>`;
}

/** The left margin of a picture, and the gap after its step numbers. */
const LANE_MARGINS_PX = 26;

/** Returns the share of a space-time diagram's width that its lanes and step numbers take. */
function shareOfLanes(path: string): number | undefined {
  const end = path.endsWith(".svg") ? /<g class="number">.*?<text x="([\d.]+)"/s.exec(read(path))?.[1] : undefined;
  return end === undefined ? undefined : (Number(end) + LANE_MARGINS_PX) / Number(sizeOf(path).width);
}

/** With the size of a picture, the text does not move when it loads. */
function sizeOf(path: string): Record<string, number | string> {
  const bytes = readFileSync(join(root, path));
  if (path.endsWith(".png")) return { width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
  return /<svg[^>]* width="(?<width>[\d.]+)" height="(?<height>[\d.]+)"/.exec(String(bytes))?.groups ?? {};
}

function codeBlock({ info, content }: Token, from: string, fragment: string | undefined): string {
  const [kind = "", ...names] = info.trim().split(/ +/);
  const language = /\.(steps|tla|cfg)$/.exec(info)?.[1] ?? kind;
  const name = kind === "console" ? "Terminal" : kind === "diff" ? `Changes to ${names[0]}` : (names[0] ?? "");
  const open = fragment === undefined ? "" : specLink(from, fragment, "Open in the explorer", "open");
  const bar = name || open ? `<div class="bar"><span>${escapeHtml(name)}</span>${open}</div>` : "";
  const code = (kind === "diff" ? highlightDiff : highlight)(content.replace(/\n$/, ""), language);
  return `<div class="block ${kind}">${bar}<pre tabindex="0">${code}</pre></div>\n`;
}

function specLink(from: string, fragment: string, html: string, className: string): string {
  return `<a class="${className}" href="${relativeTo(from, EXPLORER)}#${fragment}">${html}</a>`;
}

function replace(token: Token, html: string): void {
  Object.assign(token, { type: "html_inline", content: html });
}
