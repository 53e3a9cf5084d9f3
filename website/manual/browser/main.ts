import "../../../explorer/polyfills.js";
import { restoreTheme, toggleTheme } from "../../../explorer/page/theme.js";
import { showDownloadAddress } from "./downloads.js";
import { startSearch } from "./search.js";
import "../../../explorer/theme.css";
import "../../../explorer/site-header/site-header.css";
import "./layout.css";
import "./article.css";
import "./search.css";

const COPIED_MS = 1500;
/** A section is the current one once its heading is this near to the top of the window. */
const READING_LINE_PX = 140;

restoreTheme();
addEventListener("pageshow", restoreTheme);
addEventListener("DOMContentLoaded", () => {
  document.querySelector("button.theme")?.addEventListener("click", toggleTheme);
  // Only secure contexts have a clipboard.
  if (navigator.clipboard) document.querySelectorAll(".block:not(.diff)").forEach(addCopyButton);
  reveal(document.querySelector(".contents [aria-current]"));
  // The content security policy forbids a `style` attribute in the markup.
  for (const image of document.querySelectorAll<HTMLElement>("img[data-lanes]"))
    image.style.setProperty("--lanes", image.getAttribute("data-lanes"));
  followSections();
  startSearch();
  showDownloadAddress();
});

/** Of a terminal, the button copies only the commands. */
function addCopyButton(block: Element): void {
  const button = Object.assign(document.createElement("button"), { textContent: "Copy" });
  button.addEventListener("click", async () => {
    const parts = block.querySelectorAll(block.querySelector(".command") ? ".command" : "pre");
    button.textContent = await navigator.clipboard
      .writeText([...parts].map((part) => part.textContent).join("\n"))
      .then(
        () => "Copied",
        () => "Not copied",
      );
    setTimeout(() => button.replaceChildren("Copy"), COPIED_MS);
  });
  (block.querySelector(".bar") ?? block).append(button);
}

/** Marks the current section in "On this page". */
function followSections(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>(".outline a")];
  const headings = links.map(({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1))));
  let marked: HTMLElement | undefined;
  addEventListener("scroll", () => {
    const link = links[headings.findLastIndex((each) => each && each.getBoundingClientRect().top < READING_LINE_PX)];
    if (link === marked) return;
    marked?.removeAttribute("aria-current");
    link?.setAttribute("aria-current", "location");
    marked = link;
    reveal(link);
  });
}

/** Scrolls a sidebar to a link. `scrollIntoView` would also move the place where the Tab key starts. */
function reveal(link: HTMLElement | null | undefined): void {
  const sidebar = link?.closest("nav");
  if (link && sidebar) sidebar.scrollTop = link.offsetTop - 0.75 * sidebar.clientHeight;
}
