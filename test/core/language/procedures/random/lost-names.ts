import { type Routine, statementsIn, type Term, takesStep } from "./program.js";
import { place } from "./terms.js";

type Body = Pick<Routine, "name" | "body" | "blanks">;

/** Returns the reads of all names that a crash of `P` can lose. `member` is `P(i)` or `P(1)`. */
export function lostNames(member: string, { name, body, blanks }: Body): readonly Term[] {
  const prefix = name === "P" ? "" : `${name}.`;
  const own = Object.keys(blanks).map((local) => place(`${member}.${prefix}${local}`));
  const others = statementsIn(body).flatMap((s) => {
    if (s.kind === "call" && s.callee.kind === "procedure") return lostNames(member, s.callee);
    if (s.kind !== "for" || s.binder.isUnordered || !statementsIn([s]).some(takesStep)) return [];
    return place(`${member}.${prefix}${s.binder.text.split(" ")[0]}`);
  });
  return [...own, ...others];
}
