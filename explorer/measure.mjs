// Prints the size and the speed of the built site: `npm run site && node explorer/measure.mjs`.
// With `--proofs`, it measures only the table of a proof.
import { fileURLToPath } from "node:url";
import { runnerImport } from "vite";

const { module } = await runnerImport(fileURLToPath(new URL("test/measure.ts", import.meta.url)));
await module.measure();
