import { isError } from "../../../../../core/base/diagnostic.js";
import type { Compiler } from "../../../../../core/language/compilation.js";
import type { Block, Expr, Model } from "../../../../../core/model/ir.js";
import { hasCollections, sizeOf } from "../../../../../core/model/values/domain.js";
import { eachChild, eachStatement, ownExpressions } from "../../../../../core/model/visit.js";
import { createCompiler } from "../../../../../features/assembly/steps/compile.js";
import type { Size } from "../../../problem.js";
import { spend } from "../../../work.js";
import type { Parts } from "../../translate/parts/parts.js";
import { MAX_ELEMENTS } from "./forms.js";

/** Compiling a character for one more size takes as long as this many nodes. */
const CHARACTER_NODES = 8;
const MAX_ATTEMPTS = 4;

/** The spec of the probes, without those that do not compile. */
export class ProbeSpec {
  #lines: readonly string[];
  #compiler: Compiler | undefined;

  constructor(readonly parts: Parts) {
    this.#lines = parts.probes.flatMap(({ text }) => text ?? []);
  }

  /** The result lacks the probes that are too large at this size. */
  at(size: Size): Model | undefined {
    const { declarations } = this.parts;
    const constants = Object.fromEntries(Object.entries(size).map(([id, value]) => [id, `${value}`]));
    let [lines, compiler] = [this.#lines, this.#compiler];
    for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
      const text = declarations + lines.join("\n");
      compiler ??= createCompiler(text, {});
      spend("interpretedNode", CHARACTER_NODES * text.length);
      const { model, diagnostics, source } = compiler({ constants, every: [] });
      if (model !== undefined) {
        if (this.#compiler === undefined) [this.#lines, this.#compiler] = [lines, compiler];
        return { ...model, actions: model.actions.filter(({ body }) => !listsLargeType(body)) };
      }
      const wrong = new Set(
        diagnostics.filter(isError).map(({ span }) => span && source.line(source.lineOf(span.start))),
      );
      if (!lines.some((line) => wrong.has(line))) break;
      [lines, compiler] = [lines.filter((line) => !wrong.has(line)), undefined];
    }
    return undefined;
  }
}

/** The interpreter lists a type at once, and does not count that work. */
function listsLargeType(body: Block): boolean {
  let isLarge = false;
  const visit = (expr: Expr): void => {
    isLarge ||= expr.kind === "domain" && !hasCollections(expr.of) && sizeOf(expr.of) > MAX_ELEMENTS;
    eachChild(expr, (child) => {
      const isOnlyTested = expr.kind === "member" && child === expr.set && child.kind === "domain";
      if (!isOnlyTested) visit(child);
    });
  };
  eachStatement(body, { statement: (statement) => ownExpressions(statement).forEach(visit) });
  return isLarge;
}
