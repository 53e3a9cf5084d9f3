import { describeMailboxes } from "../../../core/contracts/assumed.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import type { Remark } from "../../../core/contracts/remark.js";
import { toClause } from "../../../core/contracts/remarks/phrases.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatValue } from "../../../core/report/values.js";
import type { RemarkedClaim } from "./remarks.js";

/** The members in which a proof names what it rests on. */
export interface ProofAssumptions {
  readonly claims: readonly (RemarkedClaim & { readonly fairness?: readonly string[] | undefined })[];
  readonly boundedChannels?: readonly string[] | undefined;
  readonly errors?: { readonly mayBeEmpty?: boolean | undefined } | undefined;
}

export const MAY_BE_EMPTY =
  "The prover could not tell whether all values of the constants have an initial state. " +
  "Any claim is true for those without one.";

export function remarksOnProof({ claims, boundedChannels, errors }: ProofAssumptions): Remark[] {
  const proved = claims.filter(({ status }) => status === "proved");
  const assume = (code: string, message: string, some = proved): Remark[] =>
    some.length === 0
      ? []
      : [{ code, level: "assumption", claims: some.map(({ name }) => name), span: NO_PLACE, message }];
  return [
    ...proved.flatMap((claim) => {
      const { name, fairness = [] } = claim;
      return fairness.length === 0 ? [] : assume("fairness assumed", `${name} assumes ${joinWords(fairness)}`, [claim]);
    }),
    ...(boundedChannels ? assume("senders wait", toClause(describeMailboxes(boundedChannels).join(" "))) : []),
    ...(errors?.mayBeEmpty ? assume("initial state assumed", toClause(MAY_BE_EMPTY)) : []),
  ];
}

/** Returns ` at N = 2` for the search beside a proof, or nothing if the proof varies no constant. */
export function formatSearchedSize(constants: readonly NamedValue[] = []): string {
  const values = constants.map(({ name, value }) => `${sanitize(name)} = ${formatValue(value)}`);
  return values.length === 0 ? "" : ` at ${values.join(", ")}`;
}

/** Begins the message with the size, because it need not be true of another. */
export function atSearchedSize(remark: Remark, constants: readonly NamedValue[] | undefined): Remark {
  const size = formatSearchedSize(constants).trimStart();
  return size === "" ? remark : { ...remark, message: `${size}, ${remark.message}` };
}
