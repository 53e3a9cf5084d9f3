import type { Finding } from "../../engine/result.js";
import type { Model } from "../model.js";
import { declarationsOf } from "../syntax/visit.js";

/** Imported procedures are left out: a spec may use only a part of a library. */
export function findUncalledProcedures({ processes, tree, source }: Model): Finding[] {
  const calls = processes.flatMap(({ labels }) => labels).flatMap(({ copyOf }) => copyOf?.calls ?? []);
  const called = new Set(calls.map(({ procedure }) => procedure));
  return declarationsOf(tree.spec.declarations, "procedure").flatMap(({ name: { text: name, span } }): Finding[] => {
    if (called.has(name) || source.fileAt(span.start).path !== undefined) return [];
    const message = `no process calls the procedure ${name}`;
    return [{ kind: "step never taken", code: "procedure never called", name, message, span }];
  });
}
