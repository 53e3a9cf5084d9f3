import { createHighlighterCoreSync, type HighlighterCore, type LanguageRegistration } from "shiki/core";
import { createJavaScriptRegexEngine } from "shiki/engine/javascript";
import dark from "shiki/themes/dark-plus.mjs";
import light from "shiki/themes/light-plus.mjs";
import grammar from "../../../grammar/everystep.tmLanguage.json" with { type: "json" };

/** The part of markdown-it that turns a block of code into HTML. An empty result leaves the block plain. */
export interface Markdown {
  readonly options: { highlight?: (code: string, language: string, attributes: string) => string };
}

/** What an extension returns to take part in the preview of Markdown. */
export interface PreviewPlugin {
  extendMarkdownIt(markdown: Markdown): Markdown;
}

/** Highlights the specs in a page with the TextMate grammar. `preview.css` chooses the light or the dark colours. */
export function highlightSpecs(markdown: Markdown): Markdown {
  const { highlight } = markdown.options;
  let shiki: HighlighterCore | undefined;
  markdown.options.highlight = (code, lang, attributes) => {
    if (!grammar.aliases.includes(lang)) return highlight?.(code, lang, attributes) ?? "";
    const langs = [grammar as unknown as LanguageRegistration];
    shiki ??= createHighlighterCoreSync({ langs, themes: [light, dark], engine: createJavaScriptRegexEngine() });
    const themes = { light: "light-plus", dark: "dark-plus" };
    // The first line also compiles the patterns, which can take longer than Shiki's limit on a busy machine.
    const options = { lang, themes, defaultColor: false, structure: "inline", tokenizeTimeLimit: 5000 } as const;
    return `<span class="everystep">${shiki.codeToHtml(code, options).replaceAll("<br>", "\n")}</span>`;
  };
  return markdown;
}
