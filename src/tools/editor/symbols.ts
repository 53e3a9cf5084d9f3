import { rangeOf } from "../../core/base/editor/positions.js";
import type { DocumentSymbol } from "../../core/base/editor/protocol.js";
import type { Source } from "../../core/base/source.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { labelsIn, localsOf, variantsIn } from "../../core/language/syntax/visit.js";

/** For each kind of declaration: its name in words, and its `SymbolKind` in the protocol. */
const KINDS = {
  const: { detail: "constant", kind: 14 },
  type: { detail: "type", kind: 10 },
  variant: { detail: "variant", kind: 22 },
  process: { detail: "process", kind: 5 },
  local: { detail: "local variable", kind: 13 },
  label: { detail: "label", kind: 20 },
  var: { detail: "variable", kind: 13 },
  def: { detail: "definition", kind: 12 },
  procedure: { detail: "procedure", kind: 12 },
  macro: { detail: "definition", kind: 12 },
  action: { detail: "action", kind: 24 },
  claim: { detail: "claim", kind: 17 },
  constraint: { detail: "constraint", kind: 17 },
  channel: { detail: "channel", kind: 8 },
  show: { detail: "show", kind: 8 },
  refines: { detail: "refines", kind: 2 },
  linearizable: { detail: "linearizable", kind: 17 },
  progress: { detail: "progress", kind: 2 },
  model: { detail: "model", kind: 2 },
  run: { detail: "run", kind: 6 },
} as const;

/** Returns the declarations of a spec. Variants, and the locals and labels of a body, are children. */
export function symbolsIn(spec: ast.Spec, source: Source): readonly DocumentSymbol[] {
  const symbol = ({ name, span }: ast.Node & { readonly name: ast.Name }, kind: keyof typeof KINDS) => ({
    name: name.text,
    ...KINDS[kind],
    range: rangeOf(source, span),
    selectionRange: rangeOf(source, name.span),
    children: [],
  });
  const childrenOf = (d: ast.Declaration | ast.RunDeclaration): DocumentSymbol[] => {
    if (d.kind === "type") return variantsIn(d).map((each) => symbol(each, "variant"));
    if (d.kind !== "process" && d.kind !== "procedure") return [];
    const locals = d.kind === "process" ? d.locals : localsOf(d);
    return [...locals.map((each) => symbol(each, "local")), ...labelsIn(d.body).map((each) => symbol(each, "label"))];
  };
  return [...spec.declarations, ...(spec.runs ?? [])]
    .sort((one, other) => one.span.start - other.span.start)
    .map((d) => (d.kind === "progress" ? { ...d, name: d.claim } : d))
    .filter((d) => "name" in d)
    .map((d) => ({ ...symbol(d, d.kind), ...(d.kind === "claim" && { detail: d.claim }), children: childrenOf(d) }));
}
