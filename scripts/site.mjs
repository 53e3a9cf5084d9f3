// Copies the front page, the manual and the explorer to site/. "Save as page" fills one-file.html with a spec and a trace.
import { cpSync, rmSync } from "node:fs";

const path = (name) => new URL(`../${name}`, import.meta.url);

rmSync(path("site"), { recursive: true, force: true });
cpSync(path("dist/site"), path("site"), { recursive: true, filter: (file) => !file.endsWith(".gz") });
cpSync(path("dist/site.html"), path("site/one-file.html"));
