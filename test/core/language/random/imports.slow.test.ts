import { expect, test } from "vitest";
import type { Span } from "../../../../src/core/base/source.js";
import { exportsOf } from "../../../../src/core/language/modules/exports.js";
import { resolveNames } from "../../../../src/core/language/names/resolve-names.js";
import type * as ast from "../../../../src/core/language/syntax/ast.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { seeded } from "../../../support/mutations.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { byCompiled, byReference, difference, type Outcome, usual } from "./compare.js";
import { randomPiece } from "./spec.js";

/* A random spec imports its constants, types and stateless definitions from a copy of itself. Nothing may change. */

useSmallBatches();

const SPECS = Number(process.env.SPECS ?? 16);

/** Returns the text without what an import of it brings, and with that import. */
function importing(text: string, spec: ast.Spec, alias: string | undefined): string {
  const moved = new Set(exportsOf(spec).declarations);
  const isIn = (inner: Span, { span }: ast.Node): boolean => span.start <= inner.start && inner.end <= span.end;
  const isMoved = (span: Span): boolean => [...moved].some((each) => isIn(span, each));
  const edits = [...moved].map(({ span }) => ({ ...span, text: "" }));
  for (const [{ span }, symbol] of alias === undefined ? [] : resolveNames(spec).resolved.symbolOf) {
    if ("declaration" in symbol && isMoved(symbol.declaration.span) && !isMoved(span))
      edits.push({ start: span.start, end: span.start, text: `${alias}.` });
  }
  const edited = edits
    .sort((one, other) => other.start - one.start)
    .reduce((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), text);
  return `${edited}\nimport "whole.steps"${alias === undefined ? "" : ` as ${alias}`}\n`;
}

function summary(outcome: Outcome): unknown {
  if (!("result" in outcome)) return outcome;
  const { status, counts, claims, faults } = outcome.result;
  return [status, counts.states, counts.steps, claims.map((claim) => claim.status), faults.length];
}

test(`${SPECS} random specs come out the same if they import their declarations`, { timeout: 600_000 }, async () => {
  let compared = 0;
  for (let seed = 0; seed < SPECS; seed++) {
    const { text } = randomPiece(seeded(seed));
    const whole = compile(text).model;
    if (whole === undefined) continue;
    const split = importing(text, whole.tree.spec, seed % 4 === 0 ? undefined : "Lib");
    const { model, diagnostics } = compile(split, { read: () => text });
    if (model === undefined) throw new Error(`seed ${seed}: ${diagnostics[0]?.message}\n${split}`);
    const reference = await byReference(model, true);
    expect(summary(reference), `seed ${seed}`).toEqual(summary(await byReference(whole, true)));
    expect(difference(reference, await byCompiled(model, true, usual(seed))), `seed ${seed}`).toBeUndefined();
    compared += 1;
  }
  expect(compared).toBeGreaterThan(SPECS / 2);
});
