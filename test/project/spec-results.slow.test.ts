import { expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import { shownCountsOf } from "../../src/report/remarks/renumbering.js";
import { projectFiles } from "../support/files.js";
import { compileSpec, textOf, WITH_DEEP_BUGS } from "../support/models.js";

/* Pins the verdict and counts of each model of specs/, also if it states no counts. `-u` adds a new model. */

interface Row {
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  readonly outcome: string;
}

it("each model of specs/ keeps its result", async () => {
  const table = ["spec\tmodel\tstates\tsteps\tdepth\toutcome", ...(await rows())];
  await expect(`${table.join("\n")}\n`).toMatchFileSnapshot("spec-results.tsv");
});

async function rows(): Promise<string[]> {
  const folders = (path: string): number => path.split("/").length;
  const specs = projectFiles()
    .filter((path) => /^specs\/.*\.steps$/.test(path) && !WITH_DEEP_BUGS.includes(path))
    .sort((a, b) => folders(a) - folders(b) || (a < b ? -1 : 1));
  const found: string[] = [];
  for (const file of specs) {
    for (const model of compileSpec(file).models) found.push(rowText(file, model, await measured(file, model)));
  }
  return found;
}

/** What a model comes to. Counts that it writes itself are taken as they are: `everystep test specs` holds it to them. */
async function measured(file: string, name: string): Promise<Row> {
  const { model } = compileSpec(file, name);
  if (model?.chosen === undefined) throw new Error(`${file} does not compile`);
  const { expectations } = model.chosen;
  const written = (kind: "states" | "steps" | "depth") =>
    expectations.flatMap((each) => (each.kind === kind ? [each.count] : []))[0];
  const [states, steps, depth] = [written("states"), written("steps"), written("depth")];
  const failing = expectations.flatMap((each) => (each.kind === "fails" ? [each.claim] : []));
  const within = expectations.flatMap((each) => (each.kind === "holds" ? each.within : []));
  const holds = within.length === 0 ? "holds" : `holds within \`${within[0]}\``;
  const stuck = expectations.some((each) => each.kind === "deadlock") ? ["deadlock"] : [];
  const isGoal = (claim: string): boolean => new RegExp(`^reachable ${claim}\\b`, "m").test(textOf(file));
  const fails = failing.map((claim) => `${isGoal(claim) ? "does not reach" : "fails"} \`${claim}\``);
  const outcome = [...stuck, ...fails].join(", ") || holds;
  if (states !== undefined && steps !== undefined && depth !== undefined) return { states, steps, depth, outcome };
  return { ...shownCountsOf(await check(model, { continue: true })), outcome };
}

function rowText(file: string, model: string, { states, steps, depth, outcome }: Row): string {
  const spec = file.slice("specs/".length);
  const counts = [states, steps, depth].map((count) => count.toLocaleString("en"));
  return [spec, model, ...counts, outcome].join("\t");
}
