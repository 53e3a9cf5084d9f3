import { describe, expect, it } from "vitest";
import { ALGORITHMS } from "../../explorer/algorithms.js";
import { fencesOf, filesOf } from "../../scripts/manual/blocks.mjs";
import { proofTable } from "../../src/tools/prove/table/proof-table.js";
import type { ProofTable } from "../../src/tools/prove/table/result.js";
import { projectFiles } from "../support/files.js";
import { compileSpec, textOf } from "../support/models.js";
import { AMPLE_SECONDS, testSolver } from "../tools/prove/support.js";

const solver = await testSolver();
const tableOf = (text: string, every: readonly string[] = []) =>
  proofTable({ text }, solver, { every, seconds: AMPLE_SECONDS });
const falseRows = ({ rows }: ProofTable) => rows.filter(({ violation }) => violation).map(({ name }) => name);

describe("the tutorial on induction", () => {
  const page = textOf("docs/tutorial/08-induction.md");
  const spec = textOf("examples/08-neighbours.steps");
  const [wrong = "", right = ""] = fencesOf(page)
    .filter(({ language }) => language === "text")
    .map(({ lines }) => `${spec}invariant Lemma: ${lines.join("\n")}\n`);

  it("begins with one failing cell, whose first state is unreachable", async () => {
    const { rows, columns } = await tableOf(spec);
    const failing = rows.flatMap(({ name, cells }) =>
      cells.flatMap(({ status, firstState }, at) => (status === "kept" ? [] : [[name, columns[at]?.name, firstState]])),
    );
    expect(failing).toEqual([["Someone", "P.read", "unreachable"]]);
  });

  it("has a false lemma, and one that completes the proof for every N", async () => {
    expect(falseRows(await tableOf(wrong))).toEqual(["Lemma"]);
    expect((await tableOf(right, ["N"])).status).toBe("proved");
  });

  it("ends with a wrong algorithm", async () => {
    expect(falseRows(await tableOf(filesOf(page).at(-1)?.text ?? ""))).toEqual(["Someone"]);
  });
});

describe("the proofs of the algorithms", () => {
  const linksOf = (page: string) =>
    (textOf(page).match(/\w[\w/-]*\.steps#proof[^)]*/g) ?? []).map((link) => link.replace("#", "?"));
  const pages = projectFiles().filter((path) => /^docs\/.*\.md$/.test(path));

  it.each(ALGORITHMS)("$title has the same one on its card and its page", ({ page, proof }) => {
    expect(linksOf(page.replace(/^manual(.*)html$/, "docs$1md"))).toContain(proof);
  });

  it.each([...new Set(pages.flatMap(linksOf))])("%s is one that `everystep test` runs", (link) => {
    const [path = "", query] = link.split("?");
    const names = (key: string) => new URLSearchParams(query).get(key)?.split(",") ?? [];
    const { model } = compileSpec(path);
    expect(model?.chosen?.proofs?.map(({ every }) => every)).toContainEqual(names("every"));
    expect(model?.claims.map(({ name }) => name)).toEqual(expect.arrayContaining(names("without")));
  });

  it.each(["dijkstra", "bakery"])(
    "that of %s has the code of its spec in the library, and needs no found lemma",
    async (name) => {
      const proof = textOf(`specs/proofs/${name}_invariant.steps`);
      const codeOf = (text: string) => /^(fair )?process .*?^\}/ms.exec(text)?.[0].replace(/\s*\/\/.*/g, "");
      expect(codeOf(proof)).toContain("cs:");
      expect(codeOf(proof)).toBe(codeOf(textOf(`specs/${name}.steps`)));
      expect((await tableOf(proof, ["N"])).status).toBe("proved");
    },
  );
});
