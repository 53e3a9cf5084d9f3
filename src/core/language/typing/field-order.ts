import { differentFieldOrder } from "../errors/imports.js";
import type { Module } from "../modules/load.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, allTypes, declarationsOf, expressionsIn, typesIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import { displayedIn } from "./display.js";

/*
 * All records with the same field names share one order of fields, which decides how they compare. A file takes it from
 * the files that it imports, or else from its own text. An imported definition must mean what it means in its own file,
 * so the declarations that an import leaves out count too, and files that decide independently must agree.
 * Constants from outside, queries, answers and mutants change a copy of a spec, so its original comes first.
 * A record that is only displayed decides only if no other has its fields.
 */

type Written = ast.ExprNode<"record"> | Extract<ast.TypeExpr, { kind: "recordType" }>;

export function keyOf(names: readonly string[]): string {
  return names.toSorted().join(",");
}

/** Determines the order of fields for each set of field names, and reports files that disagree on it. */
export function orderFields(t: Inference): void {
  const { spec, parts, imported } = t.resolved;
  const deciding = new Map<string, { readonly record: Written; readonly module: Module }>();
  /** The keys in each file and in all that it imports, directly or not. */
  const keysIn = new Map<Module, ReadonlySet<string>>();
  const all: Written[] = [];
  for (const { module } of parts) {
    const isRoot = module === parts.at(-1)?.module;
    const texts = isRoot
      ? [spec.original ?? [], spec.declarations.filter((d) => !imported.has(d))]
      : [module.spec.declarations];
    const inherited = new Set(module.imports.flatMap((each) => [...(keysIn.get(each.module) ?? [])]));
    const objects = declarationsOf(texts.flat(), "linearizable").map(({ type }) => type);
    const displayed = new Set(recordsAmong(allExpressions(texts.flat().flatMap(displayedIn)), objects));
    const own = new Set<string>();
    for (const record of texts.flatMap(recordsIn)) {
      all.push(record);
      if (displayed.has(record)) continue;
      const names = namesOf(record);
      const key = keyOf(names);
      // A literal follows the imported order. A type states an order, so it has to agree.
      if (own.has(key) || (inherited.has(key) && record.kind === "record")) continue;
      own.add(key);
      const first = deciding.get(key);
      if (first === undefined) {
        deciding.set(key, { record, module });
        t.fieldOrder.set(key, names);
      } else if (namesOf(first.record).join() !== names.join()) {
        t.report(differentFieldOrder(record.span, first.record.span, first.module.path, namesOf(first.record)));
      }
    }
    keysIn.set(module, new Set([...inherited, ...own]));
  }
  const firstOrders = new Map(
    all
      .toReversed()
      .map(namesOf)
      .map((names) => [keyOf(names), names]),
  );
  for (const [key, names] of firstOrders) {
    t.fieldOrder.getOrInsert(key, names);
    t.hasOtherOrderInDisplay ||= t.fieldOrder.get(key)?.join() !== names.join();
  }
}

/** Returns the records and record types, in the order of the text. A part counts at its `include`. */
function recordsIn(declarations: readonly ast.Declaration[]): readonly Written[] {
  return declarations.flatMap((d) => recordsAmong(expressionsIn(d), typesIn(d)));
}

function recordsAmong(expressions: readonly ast.Expr[], types: readonly ast.TypeExpr[]): readonly Written[] {
  const sets = expressions.flatMap((e) => (e.kind === "typeSet" ? [e.type] : []));
  return [...allTypes([...types, ...sets]), ...expressions]
    .filter((node) => node.kind === "record" || node.kind === "recordType")
    .toSorted((a, b) => a.span.start - b.span.start);
}

function namesOf({ fields }: Written): readonly string[] {
  return fields.map(({ name }) => name.text);
}
