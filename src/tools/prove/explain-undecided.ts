import { closureOf } from "../../core/base/closure.js";
import { type Diagnostic, joinCode } from "../../core/base/diagnostic.js";
import type { Source } from "../../core/base/source.js";
import { isHypothesis, isStatePremise } from "./check/obligations.js";
import type { Deadline } from "./deadline.js";
import { unlessRefused } from "./encode/system.js";
import { type Gap, Obstacles } from "./obstacles.js";
import { type ProofState, provableSubjects } from "./proof-state.js";
import { NO_ANSWER, NO_BOUND, type ProofVerdict } from "./result.js";
import { describePlace } from "./unanswered.js";
import { type Subject, UNFINISHED } from "./verdicts.js";

type Why = Pick<ProofVerdict, "reason" | "cause">;

const MAY_LACK_LEAST =
  "the solver found neither a proof nor a counterexample, so a `least` line or an invariant may be missing";
const MAX_SUBJECT_SECONDS = 15;
/** Less would blame a subject for the work that those before it have taken. */
const MIN_SUBJECT_SECONDS = 4;

/**
 * Gives each open subject its reason. A root fails although all invariants are assumed, and gets the step and the
 * conjunct. Each other subject names the roots that it waits for.
 */
export function explainUndecided(state: ProofState, deadline: Deadline): void {
  const { verdicts, proof, written, doubt } = state;
  const subjects = provableSubjects(state);
  const room = (proof ?? written)?.induction.obligations.system.room;
  if (room === undefined || subjects.length === 0) return;
  const obstacles = unlessRefused(() => new Obstacles(state, room));
  if (obstacles === undefined) return;
  const lacksBound = proof === undefined && written?.failures.get("room")?.kind === "broken";
  const isUnbounded = doubt === undefined && lacksBound && !obstacles.isKept("room");
  const doubted = doubt === undefined ? undefined : { reason: doubt };
  const common: Why | undefined = isUnbounded ? { reason: state.growth ?? NO_BOUND, cause: "no bound" } : doubted;

  const dropped = [...(written?.failures.keys() ?? [])].filter((goal) => goal !== "room");
  const isAssumed = (goal: Subject): boolean => goal === "errors" || isHypothesis(goal, state.problem.model);
  const roots = new Set<Subject>();
  const supports = new Map<Subject, readonly Subject[]>();
  const reached = new Set([...dropped.filter((goal) => subjects.includes(goal)), ...subjects]);
  for (const subject of reached) {
    const seconds = Math.max(MIN_SUBJECT_SECONDS, Math.min(deadline.secondsLeft / 2, MAX_SUBJECT_SECONDS));
    const gap = unlessRefused(() => obstacles.gapOf(subject, deadline.renewed(seconds)));
    // A subject that broke only after a root was dropped is blamed only with a counterexample.
    const isBroken = written?.failures.get(subject)?.kind === "broken";
    const earlier = isBroken ? dropped.slice(0, dropped.indexOf(subject)) : [];
    const before = earlier.filter((goal) => roots.has(goal) && isAssumed(goal));
    if (gap !== undefined && (gap.counterexample !== undefined || before.length === 0)) {
      const { obstacle, counterexample, source, isUnanswered, isDoubtful } = gap;
      const mayLackLeast = state.sizes && (isUnanswered || isDoubtful) && isStatePremise(subject, state.problem.model);
      const why = common ?? (mayLackLeast ? { reason: MAY_LACK_LEAST } : describeGap(gap, subject));
      verdicts.set(subject, { status: "undecided", ...why, obstacle, counterexample }, source);
      roots.add(subject);
    } else {
      const support = gap === undefined ? (unlessRefused(() => obstacles.supportOf(subject)) ?? []) : before;
      supports.set(subject, support);
      for (const claim of support) reached.add(claim);
    }
  }

  const others = subjects.filter((subject) => !roots.has(subject));
  for (const subject of others) {
    // Each proof includes the absence of errors.
    const needed = closureOf<Subject>([subject, "errors"], (each) => supports.get(each));
    const waitsFor = [...roots].flatMap((root) => (root !== "errors" && needed.has(root) ? verdicts.nameOf(root) : []));
    verdicts.set(subject, {
      status: "undecided",
      ...(common ?? describeWait(waitsFor, roots.has("errors"))),
      counterexample: undefined,
      ...(waitsFor.length > 0 && { waitsFor }),
    });
  }
  for (const [index, subject] of others.entries()) {
    if (verdicts.of(subject).waitsFor === undefined) continue;
    const gap = obstacles.gapWithoutSupport(subject, deadline.share(1 / (others.length - index), MIN_SUBJECT_SECONDS));
    verdicts.set(subject, { ...verdicts.of(subject), counterexample: gap?.counterexample }, gap?.source);
  }
}

/** True if an open subject waits for an invariant that has got its verdict since. */
export function isExplanationStale({ verdicts, problem }: ProofState): boolean {
  const awaited = verdicts.open.flatMap((subject) => verdicts.of(subject).waitsFor ?? []);
  return problem.model.claims.some(
    ({ name }, claim) => awaited.includes(name) && verdicts.of(claim).status !== "undecided",
  );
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

function describeGap({ obstacle, counterexample, isUnanswered }: Gap, subject: Subject): Why {
  if (obstacle === undefined) return { reason: "it does not follow from the invariants" };
  const place = describePlace(obstacle.step);
  if (isUnanswered) return { reason: `${NO_ANSWER} for ${place}`, cause: "no answer" };
  if (counterexample === undefined) return { reason: `it could not be shown for ${place}` };
  if (subject === "errors") return { reason: `the invariants do not exclude an error in ${place}` };
  return { reason: `it is not inductive for ${place}` };
}

function describeWait(roots: readonly string[], mayHaveErrors: boolean): Why {
  if (roots.length > 0) return { reason: `it waits for ${joinCode(roots)}` };
  return mayHaveErrors ? { reason: "the absence of errors is not proved" } : UNFINISHED;
}
