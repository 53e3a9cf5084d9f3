import type { Node } from "ohm-js";
import grammar from "../../../../src/core/language/syntax/generated/everystep.ohm-bundle.js";
import { type Category, eachPiece, type Piece } from "./template.js";

/** The text around a template of each category that makes it a whole spec. */
const AROUND: Readonly<Record<Category, readonly [before: string, after: string]>> = {
  spec: ["", ""],
  declaration: ["spec T ", ""],
  local: ["spec T ", ""],
  statement: ["spec T process P { ", "\n}"],
  type: ["spec T var x: ", " = 0"],
  pattern: ["spec T assume match 0 { ", ": 0 }"],
  expression: ["spec T assume ", ""],
};

const used = new Set<string>();

const semantics = grammar.createSemantics().addOperation<void>("use", {
  _terminal() {},
  _nonterminal: visit,
  _iter: visit,
});

function visit(this: Node, ...children: readonly Node[]): void {
  used.add(this.ctorName);
  for (const child of children) child.use();
}

export function unusedRules(specs: Iterable<Piece>): readonly string[] {
  const seen = new Set<string>();
  for (const spec of specs) {
    eachPiece(spec, ({ category, template: { text } }) => {
      const [before, after] = AROUND[category];
      const whole = before + text + after;
      if (seen.has(whole)) return;
      seen.add(whole);
      semantics(grammar.match(whole, "Spec")).use();
    });
  }
  return Object.keys(grammar.rules).filter((rule) => !used.has(rule));
}
