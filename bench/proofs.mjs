// Runs `everystep prove` on a list of proofs, and prints a table.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { measured } from "./processes.mjs";

export const root = fileURLToPath(new URL("../", import.meta.url));
export const folder = mkdtempSync(join(tmpdir(), "everystep-prove-"));
process.on("exit", () => rmSync(folder, { recursive: true }));

export const every = (...names) => names.flatMap((name) => ["--every", name]);
export const claims = (first, ...others) => [first, ...others.flatMap((name) => ["--claim", name])];

/**
 * A proof is a file, and perhaps a claim and further arguments. `limit` is that of each proof, in seconds.
 * Returns the answer and the processor seconds of each.
 */
export async function measureProofs(proofs, limit) {
  const rows = [];
  console.log(
    "| spec | claim | answer | lemmas found | seconds | processor s |\n| --- | --- | --- | ---: | ---: | ---: |",
  );
  for (const [file, ...claim] of proofs) {
    const args = [
      "dist/cli/main.js",
      "prove",
      resolve(root, "specs", file),
      ...(claim.length > 0 ? ["--claim", ...claim] : []),
      "--time",
      limit,
      "--format",
      "json",
    ];
    const { status, stdout, seconds, processor } = await measured(process.execPath, args, { cwd: root });
    const isSearched = status === 0 && JSON.parse(stdout).claims.some(({ method }) => method === "search");
    const answer = [isSearched ? "proved by search" : "proved", "fails", "refused", "undecided"][status] ?? "crashed";
    const lemmas = status === 0 ? (JSON.parse(stdout).lemmas?.count ?? 0) : "";
    const size = status === 1 && stdout ? JSON.parse(stdout).claims.find((each) => each.size)?.size : undefined;
    const shown = size === undefined ? answer : `${answer} at ${size}`;
    rows.push({ answer, seconds: processor ?? seconds });
    console.log(
      `| ${[basename(file), claim.join(" "), shown, lemmas, seconds.toFixed(1), processor?.toFixed(1)].join(" | ")} |`,
    );
  }
  console.log(`\n${rows.filter(({ answer }) => answer.startsWith("proved")).length} of ${proofs.length} proved.`);
  return rows;
}
