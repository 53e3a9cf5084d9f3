import { join } from "node:path";
import { defineConfig, type Plugin } from "vite";
import { licences } from "../../scripts/licences.mjs";
import { writeManual } from "./manual.js";
import { root } from "./repository.js";

const pages: Plugin = {
  name: "manual-pages",
  renderChunk(_, { moduleIds }) {
    this.emitFile({ type: "asset", fileName: "licences.txt", source: licences(moduleIds) });
  },
  writeBundle: ({ dir = "" }) => writeManual(dir),
};

export default defineConfig({
  root: join(root, "website/manual"),
  plugins: [pages],
  build: {
    outDir: join(root, "dist/site/manual"),
    emptyOutDir: true,
    target: "es2024",
    // A module would run after the first paint, which would then have the wrong theme.
    lib: {
      entry: "browser/main.ts",
      formats: ["iife"],
      name: "manual",
      fileName: () => "manual.js",
      cssFileName: "manual",
    },
  },
});
