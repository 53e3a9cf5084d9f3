import { findingOn } from "../../../../core/contracts/finding.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { Model } from "../../../../core/language/model.js";
import { declarationsOf } from "../../../../core/language/syntax/visit.js";

/** Imported procedures are left out: a spec may use only a part of a library. */
export function findUncalledProcedures({ processes, tree }: Model): Remark[] {
  const calls = processes.flatMap(({ labels }) => labels).flatMap(({ copyOf }) => copyOf?.calls ?? []);
  const called = new Set(calls.map(({ procedure }) => procedure));
  return declarationsOf(tree.spec.declarations, "procedure").flatMap((declaration): Remark[] => {
    const { text: name, span } = declaration.name;
    if (called.has(name) || tree.imported.has(declaration)) return [];
    const message = `no process calls the procedure ${name}`;
    return [findingOn("procedure never called", { name, message, span })];
  });
}
