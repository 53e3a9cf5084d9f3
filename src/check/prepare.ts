import { requireWholeSteps } from "../core/base/whole-steps.js";
import type { Engine, EngineFactory } from "../core/contracts/engine.js";
import type { Outline } from "../core/contracts/outline.js";
import { searchedClaims, selectClaims } from "../core/verdict/select-claims.js";
import { watchFailures } from "../core/verdict/untraced.js";
import { languageOf } from "../speed/language.js";
import type { Clock } from "./clock.js";
import { MemoryWatch } from "./memory-watch.js";
import { type Options, startClockOf } from "./options.js";
import { ProgressReporter } from "./progress.js";
import type { StartSearch } from "./search.js";
import { Slowdowns } from "./slowdowns.js";
import { refutable } from "./temporal/early-refutation.js";
import { MappedInitialStates } from "./temporal/mapped-initial-states.js";

/** A check before its first search. All of its searches share these members. */
export interface PreparedCheck<S> extends Options {
  readonly make: EngineFactory<S>;
  readonly model: Outline;
  /** All claims of the check, as indices into `Outline.claims`. */
  readonly selected: readonly number[];
  /** The selected claims that a search decides. */
  readonly claims: readonly number[];
  /** The selected claims that a part of the states can refute. */
  readonly toRefute: readonly number[];
  /** The engine of the spec itself, without reduction. */
  readonly engine: Engine<S>;
  /** If defined, it starts each search in place of `startSearch`, as on a cluster. */
  readonly startElsewhere: StartSearch<S> | undefined;
  readonly initialStates: MappedInitialStates<S>;
  readonly slowdowns: Slowdowns;
  readonly clock: Clock;
  readonly progress: ProgressReporter;
  readonly memory: MemoryWatch;
  /** True if the check is aborted, its time is up, or `memory` is full. */
  readonly stop: () => boolean;
}

/** Starts the clock, selects the claims and makes their engine. */
export function prepare<S>(make: EngineFactory<S>, model: Outline, options: Options): PreparedCheck<S> {
  const { request, role, session } = options;
  const clock = startClockOf(options);
  const selected = selectClaims(model, request.claims);
  refuseInductionWithMemory(model, selected, request.induct !== undefined);
  if (request.induct !== undefined && languageOf(model).compiling === undefined)
    throw new RangeError("inductive steps are checked only for .steps specs, whose variables have types");
  const claims = searchedClaims(model, selected);
  const engine = make(model, claims);
  watchFailures(engine, session.onDecided);
  const slowdowns = new Slowdowns((note) => session.onSlowdown?.(note, model));
  engine.reportSlowdowns?.(slowdowns.add);
  const memory = new MemoryWatch(session);
  const { seconds = Number.POSITIVE_INFINITY } = request;
  return {
    memory,
    slowdowns,
    make,
    model,
    request,
    role,
    session,
    selected,
    claims,
    engine,
    startElsewhere: session.remote?.startSearch,
    initialStates: new MappedInitialStates(engine),
    toRefute: refutable(model, selected),
    clock,
    progress: new ProgressReporter(session, clock),
    stop: () => session.signal?.aborted === true || clock.elapsed() >= seconds || memory.isFull(),
  };
}

function refuseInductionWithMemory(model: Outline, selected: readonly number[], isInduct: boolean): void {
  if (isInduct) requireWholeSteps(model, "`induct`");
  const claim = selected.map((index) => model.claims[index]).find((each) => each?.kind === "inductive invariant");
  const hint = "list only other claims after `holds`, or declare it as a plain `invariant`";
  if (claim !== undefined) requireWholeSteps(model, `the inductive invariant \`${claim.name}\``, hint);
}
