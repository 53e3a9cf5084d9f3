import { limits } from "../../base/limits.js";
import { chainTooLong, cycle } from "../errors/names.js";
import type * as ast from "../syntax/ast.js";
import { allTypes, declarationStatements, expressionsIn, typesIn } from "../syntax/visit.js";
import type { NameResolver } from "./scope.js";
import type { AnySymbol, ResolvedSpec } from "./symbols.js";

export type Ordered = ResolvedSpec["order"][number];

interface Visit {
  readonly declaration: Ordered;
  readonly uses: Iterator<Ordered>;
  /** The length of the longest chain of declarations that begins at one of those it uses. */
  chain: number;
}

/**
 * Returns types, constants, definitions and macros, each after those that it uses. Reports cyclic uses, and chains
 * longer than the limit, because later phases follow chains by recursion. In both cases there is no order.
 * Definitions that call each other come after all that any of them uses.
 */
export function orderDeclarations(
  r: NameResolver,
  recursion: ResolvedSpec["recursion"],
): readonly Ordered[] | undefined {
  const chains = new Map<Ordered, number>();
  const path: Visit[] = [];
  const begin = (declaration: Ordered): void => {
    path.push({ declaration, uses: neededBy(r, declaration, recursion).values(), chain: 0 });
  };
  for (const declaration of r.spec.declarations) {
    if (isOrdered(declaration) && !chains.has(declaration)) begin(declaration);
    for (let visit = path.at(-1); visit !== undefined; visit = path.at(-1)) {
      const next = visit.uses.next();
      if (next.done === true) {
        path.pop();
        const chain = visit.chain + 1;
        if (chain > limits.definitions.value) {
          r.report(chainTooLong(visit.declaration.name));
          return undefined;
        }
        chains.set(visit.declaration, chain);
        const user = path.at(-1);
        if (user !== undefined) user.chain = Math.max(user.chain, chain);
        continue;
      }
      const used = next.value;
      const length = chains.get(used);
      const at = length === undefined ? path.findIndex((each) => each.declaration === used) : -1;
      if (length !== undefined) visit.chain = Math.max(visit.chain, length);
      else if (at < 0) begin(used);
      else {
        const members = path.slice(at).map((each) => each.declaration.name);
        r.report(cycle(used.kind, members));
      }
    }
  }
  return [...chains.keys()];
}

function isOrdered(d: ast.Declaration): d is Ordered {
  return d.kind === "type" || d.kind === "const" || d.kind === "def" || d.kind === "macro" || d.kind === "procedure";
}

/** Leaves out recursive calls with arguments. A cycle without any would repeat the same evaluation, and is reported. */
function neededBy(r: NameResolver, d: Ordered, recursion: ResolvedSpec["recursion"]): ReadonlySet<Ordered> {
  const members = recursion.get(d);
  if (members === undefined) return usedBy(r, d);
  const outside = members
    .flatMap(({ declaration }) => [...usedBy(r, declaration)])
    .filter((used) => recursion.get(used) !== members);
  return new Set([...outside, ...[...usedBy(r, d)].filter((used) => used.kind === "def" && !used.parameters.length)]);
}

function usedBy(r: NameResolver, d: Ordered): ReadonlySet<Ordered> {
  const used = new Set<Ordered>();
  const add = (symbol: AnySymbol | undefined) => {
    if (symbol === undefined || !("declaration" in symbol)) return;
    if (symbol.kind === "variant") {
      if (symbol.type !== d) used.add(symbol.type);
    } else if (isOrdered(symbol.declaration)) used.add(symbol.declaration);
  };
  const addTypes = (types: readonly ast.TypeExpr[]): void => {
    for (const type of allTypes(types)) if (type.kind === "namedType") add(r.symbolOf.get(type.name));
  };
  addTypes(typesIn(d));
  for (const s of declarationStatements(d)) if (s.kind === "macro") add(r.symbolOf.get(s.name));
  for (const e of expressionsIn(d)) {
    if (e.kind === "name") add(r.symbolOf.get(e));
    if (e.kind === "call") add(r.symbolOf.get(e.callee));
    if (e.kind === "typeSet") addTypes([e.type]);
  }
  return used;
}
