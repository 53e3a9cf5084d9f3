import { createHash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "vite";
import { ALGORITHMS } from "../algorithms.js";
import { formatSiteHeader } from "../site-header/content.js";

/** Puts the counterexamples into index.html, and the hash of its inline script into its content security policy. */
export const frontPage: Plugin = {
  name: "front-page",
  async transformIndexHtml(html, { path }) {
    if (path !== "/index.html") return undefined;
    const { formatCard, formatPlayer } = await loadCounterexamples();
    const [player, ...cards] = await Promise.all([formatPlayer(), ...ALGORITHMS.map(formatCard)]);
    // A browser hashes the script after it has normalised the line ends.
    const script = /<script>(.*?)<\/script>/s.exec(html)?.[1]?.replaceAll("\r\n", "\n") ?? "";
    return html
      .replace("SCRIPT_HASH", createHash("sha256").update(script).digest("base64"))
      .replace("<!-- header -->", formatSiteHeader(""))
      .replace("<!-- player -->", () => player)
      .replace("<!-- cards -->", () => cards.join(""));
  },
};

/** A static import would make the checker a part of Vite's configuration, which then takes seconds to load. */
async function loadCounterexamples(): Promise<typeof import("./counterexamples.js")> {
  const entry = fileURLToPath(new URL("counterexamples.ts", import.meta.url));
  const rolldownOptions = { output: { codeSplitting: false } };
  const built = await build({
    configFile: false,
    logLevel: "error",
    build: { lib: { entry, formats: ["es"] }, write: false, minify: false, rolldownOptions },
  });
  const code = Array.isArray(built) ? built[0]?.output[0].code : undefined;
  // The name keeps the address out of stack traces.
  const named = Buffer.from(`${code}\n//# sourceURL=counterexamples.js`);
  return import(`data:text/javascript;base64,${named.toString("base64")}`);
}
