import { fileURLToPath } from "node:url";
import { defineConfig, normalizePath, type Plugin } from "vite";
import { frontPage } from "./front/plugin.js";
import { addLicences, recordModules } from "./licences-plugin.js";
import { menuPlugin } from "./menu-plugin.js";

/** The ids of Vite have `/` on Windows too. */
const path = (relative: string): string => normalizePath(fileURLToPath(new URL(relative, import.meta.url)));

/** The browser fetches the page while the first script starts the checker. */
const preloadPage: Plugin = {
  name: "preload-page",
  transformIndexHtml(_, { bundle = {}, path: document }) {
    const page = Object.values(bundle).find(({ name }) => name === "start-page");
    if (document !== "/explorer.html" || page?.type !== "chunk") return undefined;
    return [page.fileName, ...page.imports].map((file) => ({
      tag: "link",
      attrs: { rel: "modulepreload", href: `./${file}` },
      injectTo: "head",
    }));
  },
};

export default defineConfig({
  root: path("."),
  /** Relative addresses: the folder works under any path. */
  base: "./",
  plugins: [menuPlugin(), frontPage, preloadPage, recordModules, addLicences],
  resolve: { alias: { everystep: path("../src/index.ts") } },
  worker: {
    format: "es",
    plugins: () => [recordModules],
    // Otherwise the first script has all that the index of the library exports, also for calls that load later.
    rolldownOptions: { treeshake: { moduleSideEffects: (id) => !id.startsWith(path("../src/")) } },
  },
  build: {
    outDir: path("../site"),
    emptyOutDir: true,
    target: "es2024",
    assetsInlineLimit: 0,
    rolldownOptions: { input: [path("index.html"), path("explorer.html")] },
    modulePreload: { polyfill: false },
  },
});
