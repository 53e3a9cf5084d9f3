import { fileURLToPath } from "node:url";
import { mergeConfig, normalizePath, type Plugin } from "vite";
import { addLicences, recordModules } from "./licences-plugin.js";
import pageConfig from "./vite.config.js";

/* The page with one script, and one for its worker. scripts/one-file.mjs puts both into one document. */

const id = "virtual:menu";
/** No other spec lies beside the document. */
const noMenu: Plugin = {
  name: "no-menu",
  resolveId: (source) => (source === id ? `\0${id}` : undefined),
  load: (module) => (module === `\0${id}` ? "export default []" : undefined),
};
const noProver: Plugin = {
  name: "no-prover",
  enforce: "pre",
  resolveId: (source, importer) =>
    ["./solver.js", "./proof.js", "./proof-supervisor.js", "./run-proof.js"].includes(source) &&
    /\/(explorer\/worker|src\/tools\/lab)\//.test(normalizePath(importer ?? ""))
      ? normalizePath(fileURLToPath(new URL("worker/without-solver.ts", import.meta.url)))
      : undefined,
};
const input = fileURLToPath(new URL("explorer.html", import.meta.url));
const output = { codeSplitting: false };

export default mergeConfig(
  {
    ...pageConfig,
    plugins: [noMenu, recordModules, addLicences],
    build: { ...pageConfig.build, rolldownOptions: { input } },
  },
  {
    build: { rolldownOptions: { output } },
    worker: { format: "iife", plugins: () => [noProver], rolldownOptions: { output } },
  },
);
