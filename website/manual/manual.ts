import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import Eleventy from "@11ty/eleventy";
import { formatSiteHeader } from "../../explorer/site-header/content.js";
import { addressOf, ERRORS, errorCodeOf, relativeTo } from "./addresses.js";
import type { SearchEntry } from "./browser/search-index.js";
import { placeOf, readContents } from "./contents.js";
import { type Article, render } from "./markdown.js";
import { read, root } from "./repository.js";

/** Writes the pages of docs/ into a folder, with all that they link to, and the text for the search. */
export async function writeManual(folder: string): Promise<void> {
  const names = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" });
  const docs = names.map((name) => `docs/${name.replaceAll(sep, "/")}`).sort();
  const paths = new Set(docs.filter((path) => path.endsWith(".md")));
  const articles = new Map<string, Article>();
  for (const path of paths) {
    if (!path.endsWith(".md")) cpSync(join(root, path), join(folder, addressOf(path)));
    else if (errorCodeOf(path) === undefined) {
      const article = path === ERRORS ? renderErrors(docs.filter(errorCodeOf)) : render(path);
      articles.set(path, article);
      for (const needed of article.needs) paths.add(needed);
    }
  }
  await writePages(articles, folder);
  writeFileSync(join(folder, "search.json"), JSON.stringify([...articles].flatMap(searchEntries)));
}

/** Puts the errors in the place of their list. */
function renderErrors(paths: readonly string[]): Article {
  const { html, sections, needs } = render(ERRORS);
  const errors = paths.map(render);
  return {
    html: html.split("<ul>")[0] + errors.map((error) => error.html).join(""),
    sections: [...sections.map((section) => ({ ...section, text: "" })), ...errors.flatMap((error) => error.sections)],
    needs: [...needs, ...errors.flatMap((error) => error.needs)],
  };
}

async function writePages(articles: ReadonlyMap<string, Article>, folder: string): Promise<void> {
  const parts = readContents();
  const { version } = JSON.parse(read("package.json"));
  const eleventy = new Eleventy(relative(".", join(root, "website/manual")), relative(".", folder), {
    configPath: false,
    config(config) {
      config.setIncludesDirectory("layouts");
      config.addNunjucksGlobal("siteHeader", formatSiteHeader);
      config.setTemplateFormats(["html"]);
      for (const [path, { html, sections }] of articles) {
        const permalink = addressOf(path);
        config.addTemplate(permalink, html, {
          layout: "page.njk",
          templateEngineOverride: false,
          permalink,
          base: relativeTo(path, ""),
          title: sections[0]?.title,
          outline: sections.filter(({ level }) => level === 2 || level === 3),
          version,
          parts,
          ...placeOf(permalink, parts),
        });
      }
    },
  });
  eleventy.disableLogger();
  await eleventy.write();
}

function searchEntries([path, { sections }]: [string, Article]): SearchEntry[] {
  // A student who looks up a word must not be shown the answer to a lab.
  if (path === "docs/teaching/labs/solutions.md") return [];
  return sections.map(({ level, anchor, title, text }) => ({
    id: addressOf(path) + (level === 1 ? "" : `#${anchor}`),
    page: level === 1 ? "" : (sections[0]?.title ?? ""),
    title,
    text: text.replace(/[\s─-◿]+/g, " ").trim(),
  }));
}
