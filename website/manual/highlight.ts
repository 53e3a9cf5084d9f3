import { createHighlighterCore } from "shiki/core";
import { createOnigurumaEngine } from "shiki/engine/oniguruma";
import { tlaTokens } from "../../explorer/tla-tokens.js";
import { read } from "./repository.js";

/* Colours code by classes, because the content security policy forbids `style` attributes. */

/** The TextMate scopes of each class. The theme has the class in place of a colour. */
const SCOPES = {
  comment: ["comment"],
  keyword: ["keyword", "storage", "keyword.operator.word", "keyword.operator.new"],
  string: ["string"],
  number: ["constant", "entity.name.type", "entity.name.class", "support.type", "variable.other.enummember"],
  function: ["entity.name.function", "entity.name.tag", "support.function"],
  label: ["entity.name.label"],
  variable: ["keyword.operator", "meta.embedded"],
};

const settings = Object.entries(SCOPES).map(([foreground, scope]) => ({ scope, settings: { foreground } }));
const shiki = await createHighlighterCore({
  engine: createOnigurumaEngine(import("shiki/wasm")),
  themes: [{ name: "classes", fg: "variable", bg: "none", settings }],
  langs: [
    JSON.parse(read("grammar/everystep.tmLanguage.json")),
    import("shiki/langs/javascript.mjs"),
    import("shiki/langs/json.mjs"),
    import("shiki/langs/yaml.mjs"),
  ],
});

export function escapeHtml(text: string): string {
  return text.replace(/[&<]/g, (sign) => (sign === "&" ? "&amp;" : "&lt;"));
}

/** Returns code as HTML. */
export function highlight(code: string, language: string): string {
  if (language === "tla" || language === "cfg") return highlightTla(code, language === "cfg");
  if (language === "console") return code.split("\n").map(consoleLine).join("\n");
  if (!shiki.getLoadedLanguages().includes(language)) return escapeHtml(code);
  const lines = shiki.codeToTokensBase(code, { lang: language, theme: "classes", tokenizeTimeLimit: 0 });
  return lines.map((tokens) => tokens.map(({ content, color }) => span(content, color)).join("")).join("\n");
}

export function highlightDiff(code: string, language: string): string {
  const lines = code.split("\n").map((line) => {
    const sign = line.slice(0, 1);
    const tag = { "+": "ins", "-": "del" }[sign] ?? "span";
    return `<${tag} class="line">${span(sign, "sign")}${highlight(line.slice(1), language)}\n</${tag}>`;
  });
  return lines.join("");
}

function highlightTla(code: string, isConfig: boolean): string {
  let [html, at] = ["", 0];
  for (const { start, end, type } of tlaTokens(code, isConfig)) {
    html += escapeHtml(code.slice(at, start)) + span(code.slice(start, end), type);
    at = end;
  }
  return html + escapeHtml(code.slice(at));
}

function consoleLine(line: string): string {
  if (line.startsWith("$ ")) return span("$", "sign") + span(line.slice(2), "command");
  return escapeHtml(line)
    .replace(/^(error( E\d+)?(?=:)| *(fails|violated)\b)|✗/i, (word) => span(word, "bad"))
    .replace(/^ *holds\b|✓/i, (word) => span(word, "good"))
    .replace(/^warning( W\d+)?(?=:)/, (word) => span(word, "warn"));
}

function span(text: string, type = "variable"): string {
  return type === "variable" || text === "" ? escapeHtml(text) : `<span class="${type}">${escapeHtml(text)}</span>`;
}
