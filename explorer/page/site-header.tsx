import type { ComponentChildren } from "preact";
import { LOGO_PATH, SITE_LINKS, THEME_LABEL } from "../site-header/content.js";
import { isCalm } from "./layout.js";
import { isInSite } from "./site-links.jsx";
import { toggleTheme } from "./theme.js";

/** The header of the site around the explorer's tools. A page without a site has no links. */
export function SiteHeader({ children }: { readonly children: ComponentChildren }) {
  return (
    <header class={isCalm.value ? "site-header calm" : "site-header"}>
      <h1>
        <a class="brand" {...(isInSite && { href: "index.html" })}>
          <svg viewBox="0 0 32 32" aria-hidden="true">
            <path d={LOGO_PATH} />
          </svg>
          Everystep
        </a>
      </h1>
      <div class="page-tools">{children}</div>
      {isInSite && (
        <nav aria-label="Site">
          {SITE_LINKS.map(({ title, address, rank }) =>
            // A link to the explorer would close the open spec.
            title === "Explorer" ? (
              <span key={title} aria-current="true">
                {title}
              </span>
            ) : (
              <a key={title} class={rank} href={address}>
                {title}
              </a>
            ),
          )}
        </nav>
      )}
      <button type="button" class="theme" aria-label={THEME_LABEL} title={THEME_LABEL} onClick={toggleTheme} />
    </header>
  );
}
