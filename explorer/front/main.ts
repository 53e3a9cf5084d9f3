import "../polyfills.js";
import { restoreTheme, toggleTheme } from "../page/theme.js";
import { startPlayer } from "./player.js";

// Back can restore this page from a cache, after another page has changed the theme.
addEventListener("pageshow", restoreTheme);
document.querySelector(".theme")?.addEventListener("click", toggleTheme);
document.querySelectorAll(".player").forEach(startPlayer);
