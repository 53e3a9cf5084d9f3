import { joinList } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import type { Engine } from "../../../core/contracts/engine.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { AlgorithmProcess, Trace, TraceStep, Wait } from "../../../core/contracts/result.js";
import type { PathState } from "../../../core/search/path.js";
import { claimResult } from "../../../core/verdict/claim-outcome.js";
import { describeActor, traceOf } from "../../../core/verdict/trace.js";
import type { BusyWaitVariant, ModelKind, WaitLoop } from "./variant.js";

/** A process that takes more steps without repeating a state counts as looping through them. */
const MAX_STEPS = 200;
const MAX_NAMED = 4;

const REASON = "no step can change a shared variable again";
const NO_END = { steps: "no `done when` condition allows stopping there", tla: "the algorithm has not terminated" };

/** Makes the remarks for a trace that breaks the claim of a variant. */
export function describeHang<S>(engine: Engine<S>, found: Trace, variant: BusyWaitVariant, kind: ModelKind): Remark[] {
  if (variant.purpose !== "exits") return [describeBusyWait(engine, found, kind, variant.mayIdle)];
  const branches = engine.branches(engine.stateOf(present(found.states.at(-1)).values), true);
  const running = branches.map(({ step }) => nameOf({ ...step, ...step.written }));
  const stuck = variant.loops.filter(({ steps }) => steps.some((name) => running.includes(name)));
  return (stuck.length > 0 ? stuck : variant.loops).map(describeOpenLoop);
}

export function describeOpenLoop({ process, label, span, property }: WaitLoop): Remark {
  const message = `${process} may loop at \`${label}\` for ever: with fairness, \`${property.text}\` decides it`;
  return remarkOn("loop may hang", { claims: ["deadlock"], span, message });
}

function nameOf({ name, from }: Pick<TraceStep, "name" | "from">): string {
  return from === undefined ? name : `${name}.${from}`;
}

/** Makes the remark for a trace that ends in a deadlock of busy waits. It goes on until each process is in its loop. */
function describeBusyWait<S>(engine: Engine<S>, found: Trace, kind: ModelKind, mayIdle = false): Remark {
  const path: PathState<S>[] = [{ state: engine.stateOf(present(found.states.at(-1)).values), branch: 0 }];
  const last = (): PathState<S> => present(path.at(-1));
  const loops = new Map<string, readonly TraceStep[]>();
  for (const actor of new Set(engine.branches(last().state, true).map(({ step }) => actorOf(step, engine)))) {
    const { approach, loop } = runAlone(engine, last(), actor);
    path.push(...approach);
    if (loop.length > 0) loops.set(actor, loop);
    if (loops.size > MAX_NAMED && loop[0]?.kind === "action" && !loop[0].process) break;
  }
  if (kind === "renumbered") {
    const cause = `after renumbering, ${describeLoops(loops)} for ever`;
    const message = `busy waiting may hide a deadlock: ${cause}, but no real trace was found`;
    return remarkOn("possible busy wait", { claims: ["deadlock"], span: NO_PLACE, message });
  }
  const trace = { ...found, states: [...found.states, ...traceOf(engine, path).states.slice(1)] };
  const language = engine.model.language.name;
  const waits = engine.blocked(last().state).flatMap((wait): Wait[] => {
    // The other actions of a translation belong to labels at which no process is.
    if (language === "tla" && wait.process === undefined) return [];
    const ways = wait.ways.filter((way) => !loops.has(actorOf({ ...wait, ...way, kind: "label" }, engine)));
    return ways.length === 0 ? [] : [{ ...wait, ways }];
  });
  const reason = `${REASON}, and ${NO_END[language]}`;
  const claim = claimResult("deadlock", { status: "fails", trace, waits, reason });
  const names = [...loops.values()].flat().map(nameOf);
  const span = engine.system.transitions.find(({ name }) => names.includes(name))?.span ?? NO_PLACE;
  const message = `busy waiting ${mayIdle ? "may hide" : "hides"} a deadlock: ${describeLoops(loops)} for ever`;
  const code = mayIdle ? "busy wait may be meant" : "busy wait";
  return remarkOn(code, { claims: ["deadlock"], span, message, evidence: { claims: [claim], faults: [] } });
}

type Actor = Pick<TraceStep, "kind" | "name" | "arguments"> & { readonly process?: AlgorithmProcess | undefined };

/** A step of PlusCal is an action that is named after its label. */
function actorOf<S>(step: Actor, { model }: Engine<S>): string {
  return describeActor({ ...step, ...step.process }, model.language.name);
}

/** Takes the first branch of an actor until a state repeats. `loop` is empty if the actor ends or is blocked. */
function runAlone<S>(engine: Engine<S>, first: PathState<S>, actor: string) {
  const path = [first];
  const steps: TraceStep[] = [];
  while (steps.length < MAX_STEPS) {
    const branches = engine.branches(present(path.at(-1)).state, true);
    const branch = branches.findIndex(({ step }) => !step.isCrash && actorOf(step, engine) === actor);
    const state = branches[branch]?.next;
    if (state === undefined) return { approach: path.slice(1), loop: [] };
    steps.push(present(branches[branch]).step);
    const start = path.findIndex((each) => engine.system.equals(each.state, state));
    if (start >= 0) return { approach: path.slice(1, start + 1), loop: steps.slice(start) };
    path.push({ state, branch });
  }
  return { approach: [], loop: steps };
}

/** "P(1) and P(2) loop at `wait`, and Tick repeats" */
function describeLoops(loops: ReadonlyMap<string, readonly TraceStep[]>): string {
  const byPlace = new Map<string, string[]>();
  for (const [actor, steps] of loops) {
    const labels = new Set(steps.flatMap((step) => (step.process ?? step.written ?? step).from ?? []));
    const place = listSome([...labels].sort().map((label) => `\`${label}\``));
    byPlace.getOrInsert(place, []).push(actor);
  }
  const clauses = [...byPlace].map(([place, actors]) => {
    const ending = actors.length === 1 ? "s" : "";
    return `${listSome(actors)} ${place === "" ? `repeat${ending}` : `loop${ending} at ${place}`}`;
  });
  return clauses.join(", and ") || "a process can loop";
}

function listSome(all: readonly string[]): string {
  return joinList(all.length > MAX_NAMED ? [...all.slice(0, MAX_NAMED - 1), "others"] : all);
}
