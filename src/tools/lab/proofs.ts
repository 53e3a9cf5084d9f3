import type { ModelDeclaration } from "../../core/language/syntax/ast.js";
import { DEADLOCK, NO_DEADLOCK } from "../../core/language/syntax/progress.js";
import { joinWords } from "../../core/report/phrases.js";
import type { Grade, LabProof } from "./lab.js";

/** The text after `@prove` that lets the prover search for lemmas. */
export const WITH_SEARCH = "with found lemmas";

export function proofsOf({ name, expectations }: ModelDeclaration, maySearch: boolean): LabProof[] {
  return expectations
    .filter((each) => each.kind === "proved")
    .map(({ claims, every }) => ({
      model: name.text,
      claims: claims.map(({ text }) => text),
      every: every.map(({ text }) => text),
      maySearch,
    }));
}

/** Returns the names that the prover takes. */
export function claimsOf({ claims }: LabProof): readonly string[] {
  return claims.map((name) => (name === NO_DEADLOCK ? DEADLOCK : name));
}

/** "`A` and `B` for every N" */
export function describeProof({ claims, every }: LabProof): string {
  return joinWords(claims.map((name) => `\`${name}\``)) + (every.length === 0 ? "" : ` for every ${joinWords(every)}`);
}

export function notEstablished(proof: LabProof, reason: string): Pick<Grade, "status" | "cause"> {
  return { status: "unproved", cause: `no proof of ${describeProof(proof)}: ${reason}` };
}
