// Adds the explorer as a single document to site/. "Save as page" fills it with a spec and a trace.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { oneFile } from "./one-file.mjs";

const workshop = mkdtempSync(join(tmpdir(), "everystep-"));
try {
  writeFileSync(new URL("../site/one-file.html", import.meta.url), await oneFile(workshop));
} finally {
  rmSync(workshop, { recursive: true, force: true });
}
