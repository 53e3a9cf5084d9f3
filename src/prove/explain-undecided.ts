import { type Diagnostic, joinCode } from "../base/diagnostic.js";
import type { Source } from "../base/source.js";
import { findCounterexample } from "./check/counterexample.js";
import type { Failure } from "./check/induction.js";
import type { Deadline } from "./deadline.js";
import { Unencodable } from "./encode/system.js";
import { candidatesOf, isSmall, type ProofState, problemAt, provableSubjects } from "./proof-state.js";
import { NO_BOUND, type ProofVerdict } from "./result.js";
import { withSize } from "./scope.js";
import type { Subject } from "./verdicts.js";

const MAX_SUBJECT_SECONDS = 15;

/** Gives each open subject its reason, and a counterexample to induction that all proved invariants allow. */
export function explainUndecided(state: ProofState, deadline: Deadline): void {
  const subjects = provableSubjects(state);
  for (const [index, subject] of subjects.entries()) {
    const found = counterexampleOf(subject, state, deadline.share(1 / (subjects.length - index), MAX_SUBJECT_SECONDS));
    const reason = reasonFor(subject, state, found !== undefined);
    state.verdicts.set(subject, { status: "undecided", reason, counterexample: found?.counterexample }, found?.source);
  }
}

/** Returns the verdict on a claim that cannot be encoded. `table` is the file table of the result. */
export function refusedVerdict({ source, span, ...rest }: Diagnostic, table: Source): ProofVerdict {
  const place = span && (source ?? table).locate(span);
  const file = [table.fileAt(0), ...table.others].find((each) => each.source.name === place?.source.name);
  const moved = place && file && { span: { start: file.start + place.span.start, end: file.start + place.span.end } };
  const where = place && !file ? `, in line ${place.source.lineOf(place.span.start)} of ${place.source.name}` : "";
  const notes = rest.notes.map(({ message }) => ({ message }));
  const message = rest.message + where;
  return { status: "undecided", reason: message, refusal: { ...rest, message, notes, ...moved } };
}

function counterexampleOf(goal: Subject, state: ProofState, deadline: Deadline) {
  const { proof, proposal, written, sizes } = state;
  const room = (proof ?? written)?.induction.obligations.system.room;
  if (room === undefined) return undefined;
  // The report prints the conjectures, so its counterexamples satisfy them.
  const assumed = proof?.claims ?? (proposal ? [state.problem.model.claims.length] : []);
  // One that the unproved invariants allow too shows best what is missing.
  const strong = [...new Set([...assumed, ...candidatesOf(state)])];
  // If only a bound is missing, a state that the invariants exclude would mislead.
  const lacksOnlyRoom = proof === undefined && written?.failures.size === 1 && written.failures.has("room");
  const weak = lacksOnlyRoom ? strong : goal === "errors" ? assumed : [...assumed, goal];
  const suspects = [...state.suspectSizes].filter(isSmall);
  for (const size of sizes ? new Set([...sizes.confirming, ...suspects]) : [undefined]) {
    if (deadline.isOver || problemAt(state, size).compilation.model === undefined) continue;
    try {
      const induction = (proof ?? proposal ?? state).checker.induction(room, size);
      const found =
        (strong.length > weak.length &&
          findCounterexample({ induction, goal, deadline: deadline.share(0.6) }, strong)) ||
        findCounterexample({ induction, goal, deadline }, weak);
      if (found)
        return { counterexample: withSize(found, size, state), source: induction.obligations.system.model.source };
    } catch (error) {
      if (!(error instanceof Unencodable)) throw error;
    }
  }
  return undefined;
}

function reasonFor(subject: Subject, { written, proof, doubt, verdicts }: ProofState, isBroken: boolean): string {
  if (doubt !== undefined) return doubt;
  if (written === undefined) return "the proof is not finished";
  const { failures } = written;
  if (proof === undefined && failures.get("room")?.kind === "broken") return NO_BOUND;
  const failure = failures.get(subject);
  const broken = subject === "errors" ? "the proved invariants do not exclude an error" : "it is not inductive";
  if (failure === undefined && !isBroken)
    return proof || subject === "errors" ? "the proof is not finished" : "the absence of errors is not proved";
  const goals = [...failures.keys()];
  const dropped = goals.slice(0, failure && goals.indexOf(subject)).filter((goal) => typeof goal === "number");
  const unused = dropped.filter((claim) => !verdicts.selected.includes(claim) && !proof?.claims.includes(claim));
  const names = joinCode(unused.map((claim) => verdicts.nameOf(claim)));
  const suffix = unused.length > 0 ? `, and ${names} could not be proved to support it` : "";
  return ((failure && describe(failure, isBroken)) ?? broken) + suffix;
}

/** Returns undefined for a plain counterexample to induction. */
function describe(failure: Failure, isConfirmed: boolean): string | undefined {
  if (failure.kind === "refused") return failure.diagnostic.message;
  const { step } = failure.obligation;
  const place = step === undefined ? "the initial states" : `the step \`${step.name}\``;
  if (isConfirmed && step !== undefined) return undefined;
  return failure.kind === "unknown" ? `the solver gave no answer for ${place}` : `it could not be shown for ${place}`;
}
