import type { Explanation, Trace, TraceStep } from "everystep";
import { useEffect, useMemo, useState } from "preact/hooks";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import { StateTables } from "../../src/check/report/state-tables/state-tables.js";
import { isInternal } from "../../src/core/contracts/scopes.js";
import { joinWords, pluralize } from "../../src/core/report/phrases.js";
import { sanitize } from "../../src/core/report/printable-text.js";
import { formatCalls, formatChoices, formatMessages, formatStep } from "../../src/core/report/step.js";
import { formatBindings, formatBrief } from "../../src/core/report/values.js";
import type { Session } from "../page/session/session.js";
import { Content, useRoom } from "../page/state/state-values.jsx";
import { Prose } from "../page/widgets/prose.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import type { SpecInput } from "../types.js";
import type { Counterexample, FirstState } from "../worker/induction.js";
import "./induction.css";

interface BreakingStepProps {
  readonly session: Session;
  readonly spec: SpecInput;
  /** Those of the counterexample, if they differ from the spec's. */
  readonly constants?: SpecInput["constants"] | undefined;
  /** The claim that the step breaks; undefined for the absence of errors. */
  readonly name: string | undefined;
  readonly counterexample: Counterexample;
  readonly firstState: FirstState | undefined;
  /** A hint may be about any variable, so it unfolds them all. */
  readonly hasHint?: boolean;
  /** What takes the step. Default: `algorithm`. */
  readonly subject?: string;
  /** Present if it breaks a line of an argument. The trace can then be a single state. */
  readonly line?: BrokenLine;
}

/** Both texts are sentences. */
interface BrokenLine {
  readonly flaw: string | undefined;
  readonly advice: string | undefined;
  readonly isClaimFalse: boolean;
}

const REACHABILITY = { reachable: "reachable", unreachable: "not reachable", unknown: "may be reachable" } as const;
const MAX_VALUE_TEXT = 80;

/** A counterexample to induction: its conclusion, and the state before, the step and the state after. */
export function BreakingStep(props: BreakingStepProps) {
  const { session, spec, constants, name, counterexample, firstState = "unknown" } = props;
  const { trace, why, error } = counterexample;
  const [hasAll, setHasAll] = useState(false);
  useEffect(() => setHasAll(props.hasHint ?? false), [props.hasHint]);
  const step = error?.step ?? trace.states[1]?.step;
  const request = { spec: { ...spec, constants: { ...spec.constants, ...constants } }, name, trace, step };
  const key = JSON.stringify(request);
  const reply = useReply(() => session.workers.stepper.call("describeBreak", request), [key]);
  const relevant = counterexample.relevant ?? reply?.value?.relevant;
  const needed = useMemo(() => restrict(trace, relevant), [key, relevant?.join()]);
  const omitted = trace.variables.filter((each) => !isInternal(each) && !needed.variables.includes(each)).length;
  const values = { trace: hasAll ? trace : needed, actors: session.shown.value?.view.actors ?? [] };
  return (
    <section class={`breaking-step ${firstState}`} aria-label="Counterexample to induction" aria-busy={!reply}>
      {props.line ? <LineConclusion {...props} {...props.line} /> : <Conclusion {...props} />}
      <div class={step ? "moments" : "moments single"}>
        <div class="moment before">
          <h3>
            {step ? "Before" : "State"} <span class="badge">{REACHABILITY[firstState]}</span>
          </h3>
          <Values {...values} at={0} />
          {name && why && <p class="truth">{name} is true</p>}
        </div>
        {step && <Step step={step} code={reply?.value?.code} />}
        {step && (
          <div class="moment after">
            <h3>After</h3>
            {error ? (
              <p>
                <Prose text={sanitize(error.fault.message)} />
              </p>
            ) : (
              <Values {...values} at={1} />
            )}
            <p class="truth">
              {error ? "The step ends in an error" : why ? `${name} is false` : `This breaks ${name}`}
            </p>
          </div>
        )}
      </div>
      {why && <Reason name={name} why={why} />}
      {omitted > 0 && (
        <button type="button" class="link" onClick={() => setHasAll(!hasAll)}>
          {hasAll ? "Show fewer variables" : `Show ${pluralize(omitted, "more variable")}`}
        </button>
      )}
    </section>
  );
}

/** An unreachable first state clears only this step. Another step may still violate the claim. */
function Conclusion(props: BreakingStepProps) {
  const { firstState = "unknown", constants, counterexample, name, subject = "algorithm" } = props;
  const run = runWith(constants);
  const [answer, reason] = {
    unreachable: [
      "The invariant is too weak.",
      `No ${run} reaches the left state, so this step shows no bug. Add a lemma that excludes the state.`,
    ],
    reachable: [
      counterexample.error ? `The ${subject} is at fault.` : `The ${subject} violates ${name}.`,
      `A ${run} reaches the left state, so no lemma can help.`,
    ],
    unknown: [
      "Not known: a weak invariant, or a bug.",
      `If no ${run} reaches the left state, add a lemma that excludes it.`,
    ],
  }[firstState];
  return (
    <p class="conclusion">
      <strong>{answer}</strong> {reason}
    </p>
  );
}

function LineConclusion(props: BreakingStepProps & BrokenLine) {
  const { firstState = "unknown", flaw = "This breaks the line.", advice = "" } = props;
  const run = runWith(props.constants);
  const state = props.counterexample.trace.states.length > 1 ? "the left state" : "this state";
  const reason = {
    unreachable: `No ${run} reaches ${state}. Add a lemma that excludes it.`,
    reachable: `A ${run} reaches ${state}, so no lemma can help. ${props.isClaimFalse ? "" : advice}`,
    unknown: `If no ${run} reaches ${state}, add a lemma that excludes it. ${advice && `Otherwise: ${advice}`}`,
  }[firstState];
  return (
    <p class="conclusion">
      <strong>
        <Prose text={sanitize(flaw)} />
      </strong>{" "}
      <Prose text={reason} />
    </p>
  );
}

function runWith(constants: SpecInput["constants"] = {}): string {
  const given = Object.entries(constants).map((entry) => entry.join(" = "));
  return given.length === 0 ? "run" : `run with ${joinWords(given)}`;
}

/** Keeps the relevant variables, those that change, and the labels of their processes. */
function restrict(trace: Trace, relevant: readonly number[] | undefined): Trace {
  const { variables, states } = trace;
  const changes = (slot: number) => new Set(states.map(({ values }) => JSON.stringify(values[slot]))).size > 1;
  const own = variables.filter((_, slot) => (relevant?.includes(slot) ?? true) || changes(slot));
  const isKept = variables.map(
    (each) => own.includes(each) || (each.role === "pc" && own.some(({ process }) => process === each.process)),
  );
  return {
    variables: variables.filter((_, slot) => isKept[slot]),
    states: states.map(({ step, values }) => ({ step, shows: [], values: values.filter((_, slot) => isKept[slot]) })),
  };
}

function Values(props: { readonly trace: Trace; readonly at: number; readonly actors: readonly string[] }) {
  const { trace, at, actors } = props;
  const { ruler, room } = useRoom();
  const blocks = useMemo(() => {
    const [before, state] = [trace.states[0], trace.states[at]];
    if (before === undefined || state === undefined) return [];
    const tables = new StateTables(trace.variables);
    tables.learn(trace.states);
    return tables.layOut(state, before, { room, hasIdleKeys: true }).blocks.filter(({ kind }) => kind !== "graph");
  }, [trace, at, room]);
  return (
    <div class="values">
      <div class="ruler" ref={ruler} aria-hidden="true">
        <span />
      </div>
      <div class="blocks">
        {blocks.map((block) => (
          <div key={block.id} class="block own-line">
            <Content block={block} actors={actors} room={room} showIdle={undefined} />
          </div>
        ))}
      </div>
    </div>
  );
}

function Step({ step, code }: { readonly step: TraceStep; readonly code: string | undefined }) {
  return (
    <div class="move">
      <h3>{formatStep(step) + formatChoices(step)}</h3>
      {code && <code>{code}</code>}
      <p>
        {sanitize(step.says || [...formatCalls(step), ...formatMessages(step), ...(step.effects ?? [])].join(", "))}
      </p>
    </div>
  );
}

/** Omits the part that only repeats the whole claim, unless there is no other. */
function Reason({ name, why }: { readonly name: string | undefined; readonly why: Explanation }) {
  const { text, bindings, parts } = why;
  const inner = parts.filter((part) => part.text !== text);
  return (
    <div class="false-parts">
      <h3>
        Why {name} is false after the step{bindings.length > 0 && `, for ${formatBindings(bindings)}`}:
      </h3>
      <ul>
        {(inner.length > 0 ? inner : [{ text, value: false }]).map((part, at) => (
          <li key={at}>
            <code>{formatOneLine(part.text)}</code> is <b>{formatBrief(part.value, MAX_VALUE_TEXT)}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
