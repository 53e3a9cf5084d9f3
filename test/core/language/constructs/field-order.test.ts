import { expect, test } from "vitest";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { check } from "../../../../src/index.js";

const LEAST = "min({{id: 2, prio: 1}, {id: 1, prio: 2}})";
const QUEUE = "var q: set of {prio: 1..2, id: 1..2} = {{prio: 1, id: 2}, {prio: 2, id: 1}}";

const FILES: Readonly<Record<string, string>> = {
  // Only the variable, which an import leaves out, puts `prio` first.
  "queue.steps": `spec Queue\n${QUEUE}\nconst First = ${LEAST}\naction Pop { when size(q) == 2  q := q \\ {First} }`,
  "log.steps": "spec Log\ndef entry(i, p) = {id: i, prio: p}",
  "jobs.steps": `spec Jobs\ntype Job = {prio: 1..2, id: 1..2}\ndef sample = ${LEAST}`,
  "middle.steps": 'spec Middle\nimport "jobs.steps"',
  "outer.steps": `spec Outer\nimport "middle.steps"\ndef least = ${LEAST}`,
};

function compiled(text: string, files = FILES) {
  return compile(`spec S\n${text}\ndone when true`, { read: (path) => files[path] ?? "" });
}

async function verdict(text: string, files = FILES): Promise<string | undefined> {
  const { model, diagnostics } = compiled(text, files);
  if (model === undefined) return diagnostics.map(({ code }) => code).join();
  return (await check(model, { engine: "reference" })).claims.find(({ kind }) => kind !== "deadlock")?.status;
}

const claim = (condition: string): string => `\nvar x: bool = true\ninvariant I: x and ${condition}`;

test("declarations that an import leaves out still order the fields", async () => {
  expect(await verdict(`import "queue.steps"${claim("First.prio == 1")}`)).toBe("holds");
  expect(await verdict(`import "queue.steps"${claim("First.id == 1")}`)).toBe("fails");
});

test("importing the refined spec does not change its constants", async () => {
  const popping = (job: string): string => `import "queue.steps"\n${QUEUE}
action Pop { when size(q) == 2  q := q \\ {${job}} }\nstep refines Queue from "queue.steps"`;
  expect(await verdict(popping("{prio: 2, id: 1}"))).toBe("fails");
  expect(await verdict(popping("{prio: 1, id: 2}"))).toBe("holds");
});

test("literals take the order of a file that is imported, directly or not", async () => {
  expect(await verdict(`import "jobs.steps"${claim(`${LEAST}.prio == 1`)}`)).toBe("holds");
  expect(await verdict(`import "outer.steps"\nimport "queue.steps"${claim("least == First")}`)).toBe("holds");
});

test.each([
  ["log.steps", "jobs.steps"],
  ["jobs.steps", "log.steps"],
  ["log.steps", "queue.steps"],
  ["outer.steps", "log.steps"],
])("%s and %s disagree", async (one, other) => {
  expect(await verdict(`import "${one}" as A\nimport "${other}" as B${claim("true")}`)).toBe("E0232");
});

test("a type of the importer has to agree, and both ways of the hint work", async () => {
  const spec = (fields: string): string => `import "log.steps"\nvar r: {${fields}} = any\ninvariant I: r.prio > 0`;
  const [problem] = compiled(spec("prio: 1..2, id: 1..2")).diagnostics;
  expect(problem).toMatchObject({ code: "E0232", notes: [{ message: "the other order is here" }] });
  expect(problem?.message).toContain("`log.steps`");
  expect(problem?.hint).toContain("`{id: …, prio: …}`");
  expect(await verdict(spec("id: 1..2, prio: 1..2"))).toBe("holds");
  expect(await verdict(spec("prio: 1..2, job: 1..2"))).toBe("holds");
});
