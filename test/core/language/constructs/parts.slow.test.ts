import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { isByEvents } from "../../../../src/core/base/bounds.js";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import type { Compilation } from "../../../../src/core/language/compilation.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { check } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";

/* The oracle of `include`: each shipped spec means the same if its declarations are spread over four parts. */

const PARTS = 4;
const SPECS = ["specs", "examples"].flatMap((folder) =>
  readdirSync(folder).flatMap((name) => (name.endsWith(".steps") ? join(folder, name) : [])),
);

/** The second quarter of the declarations stays in the main file, so offsets and declarations differ in order. */
function split(text: string): ReadonlyMap<string, string> {
  const { name, declarations, span } = present(parse(new Source("", text)).spec);
  const cuts = Array.from({ length: PARTS + 1 }, (_, at) => {
    const before = declarations[Math.floor((at * declarations.length) / PARTS) - 1];
    return at === PARTS ? span.end : (before ?? name).span.end;
  });
  const pieces = cuts.slice(1).map((end, at) => text.slice(cuts[at], end));
  const aliases = declarations.flatMap((d) =>
    d.kind === "import" && d.alias ? text.slice(d.span.start, d.span.end) : [],
  );
  const withAliases = (piece: string): string => [...aliases.filter((each) => !piece.includes(each)), piece].join("\n");
  const own = pieces.map((piece, at) => (at === 1 ? withAliases(piece) : `\ninclude "part${at}.steps"\n`));
  return new Map([
    ["main.steps", text.slice(0, cuts[0]) + own.join("")],
    ...pieces.map((piece, at) => [`part${at}.steps`, `part of "main.steps"\n${withAliases(piece)}`] as const),
  ]);
}

const PLACES = /^(span|\w+Spans?|source|tree|line|file|seconds|elapsed|start|end|edits|repair|memory|timings|instant)$/;

function withoutPlaces(value: unknown): unknown {
  const keep = (key: string, part: unknown) => {
    if (PLACES.test(key)) return undefined;
    // The spans and the ages of instants have places as their keys.
    return part instanceof Map ? [...(key === "spans" || key === "ages" ? part.values() : part)] : part;
  };
  return JSON.parse(JSON.stringify(value, keep));
}

async function meaningOf({ model, models, diagnostics }: Compilation) {
  const bounds = model?.chosen?.bounds;
  // The reference interpreter has no search by events.
  const engine = typeof bounds === "object" && isByEvents(bounds) ? "generated" : "reference";
  const { counts, claims, findings } = byGroup(await check(present(model), { maxStates: 300, engine }));
  return {
    models,
    warnings: diagnostics.map(({ code }) => code).sort(),
    model: withoutPlaces(model),
    result: withoutPlaces({ counts, claims, findings: findings.map(({ code }) => code).sort() }),
  };
}

test.each(SPECS)("%s means the same in parts", async (path) => {
  const text = readFileSync(path, "utf8");
  const files = split(text);
  const read = (name: string): string => files.get(name) ?? readFileSync(join(dirname(path), name), "utf8");
  const options = { name: "main.steps", read };
  const parts = compile(read("main.steps"), options);
  expect(parts.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  expect(await meaningOf(parts)).toEqual(await meaningOf(compile(text, options)));
});
