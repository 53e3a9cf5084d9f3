import type { Plugin } from "vite";
import { licences } from "../scripts/licences.mjs";

/** The modules of the page and of its worker, which Vite bundles separately. */
const modules = new Set<string>();

/** Records the modules of a bundle. */
export const recordModules: Plugin = {
  name: "record-modules",
  renderChunk(_, { moduleIds }) {
    for (const id of moduleIds) modules.add(id);
  },
};

/** Puts the licences of all recorded modules into the document, for page/help.tsx. */
export const addLicences: Plugin = {
  name: "add-licences",
  transformIndexHtml(_, { path }) {
    if (path !== "/explorer.html") return undefined;
    const children = licences([...modules]).replace(/[&<]/g, (sign) => `&#${sign.charCodeAt(0)};`);
    return [{ tag: "template", attrs: { id: "licences" }, children, injectTo: "head" }];
  },
};
