import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Source } from "../../core/base/source.js";
import type { Obligations } from "./check/obligations.js";
import { LISTS, Unencodable } from "./encode/system.js";
import { needsRoom } from "./encode/types.js";
import { candidatesOf, type ProofState } from "./proof-state.js";
import { UNBOUNDED } from "./result.js";

/** Returns a reason that names the construct which keeps sequences from being lists; undefined if there is none. */
export function describeGrowth(state: ProofState): string | undefined {
  const cause = findCause(state);
  return cause && `${UNBOUNDED}: a run makes one too long for the search for lemmas, and ${cause}`;
}

function findCause(state: ProofState): string | undefined {
  const { source } = state.problem.model;
  try {
    const induction = state.checker.induction(LISTS);
    const [refusal] = induction.refusalsAmong(candidatesOf(state)).values();
    if (refusal?.kind === "refused") return describeRefusal(refusal.diagnostic, source);
    return describeVariable(induction.obligations);
  } catch (error) {
    if (!(error instanceof Unencodable)) throw error;
    return describeRefusal(error.diagnostic, source);
  }
}

function describeRefusal({ span, source: own }: Diagnostic, table: Source): string | undefined {
  if (span === undefined) return undefined;
  const { source, span: place } = (own ?? table).locate(span);
  const [text = ""] = source.slice(place).split(/\s*\n/);
  return `\`${text}\` in line ${source.lineOf(place.start)} of ${source.name} needs a bound`;
}

function describeVariable({ system: { model }, steps }: Obligations): string | undefined {
  const fault = steps.flatMap(({ faults }) => faults).find(({ kind }) => kind === "room");
  const variable = model.variables.find(({ span }) => span === fault?.span);
  if (variable === undefined) return undefined;
  const { name, role } = variable;
  const message = role.kind === "channel" ? model.channels[role.channel]?.message : undefined;
  if (message === undefined) return `the sequences in the sets of \`${name}\` need a bound`;
  return `\`${name}\` needs a bound, because its messages ${needsRoom(message) ? "contain sequences" : "are optional"}`;
}
