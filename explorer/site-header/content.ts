/* The header of every page of the site: the logo, the tools of that page, links, and the choice of a theme. */

/** Addresses start at the root of the site. A narrow screen has only the main links. */
export const SITE_LINKS = [
  { title: "Guide", address: "manual/tutorial/index.html", rank: "minor" },
  { title: "Manual", address: "manual/index.html", rank: "main" },
  { title: "Install", address: "manual/install.html", rank: "minor" },
  { title: "Explorer", address: "explorer.html", rank: "main" },
] as const;

export const LOGO_PATH = "M7 24h6v-6h6v-6h6";
export const THEME_LABEL = "Light or dark";

/**
 * Returns the header of a static page. page/site-header.tsx renders the same elements.
 *
 * @param root the path from the page to the root of the site
 * @param current the title of the link to the page's part of the site
 * @param tools markup
 */
export function formatSiteHeader(root: string, current = "", tools = ""): string {
  const logo = `<svg viewBox="0 0 32 32" aria-hidden="true"><path d="${LOGO_PATH}"/></svg>`;
  const links = SITE_LINKS.map(({ title, address, rank }) => {
    const mark = title === current ? ' aria-current="true"' : "";
    return `<a class="${rank}" href="${root}${address}"${mark}>${title}</a>`;
  });
  return [
    '<header class="site-header">',
    `<a class="brand" href="${root}index.html">${logo}Everystep</a>`,
    `<div class="page-tools">${tools}</div>`,
    `<nav aria-label="Site">${links.join("")}</nav>`,
    `<button type="button" class="theme" aria-label="${THEME_LABEL}" title="${THEME_LABEL}"></button>`,
    "</header>",
  ].join("");
}
