import { useSignal } from "@preact/signals";
import type { Ending, StepperStep } from "everystep";
import { useLayoutEffect, useRef } from "preact/hooks";
import { sanitize } from "../../../src/core/report/printable-text.js";
import { weaknessOf } from "../../induction/weakness.js";
import { isVisible, sizeOf } from "../panels.js";
import type { Session, Shown } from "../session/session.js";
import { colourByParticipant } from "../trace/actors.js";
import { takeRandomStep } from "../trace/playback.js";
import { nameUnderActor } from "../trace/step-name.js";
import { describeNext } from "../trace/step-phrases.js";
import { Fold } from "../widgets/fold.jsx";
import { Prose } from "../widgets/prose.jsx";
import { Avoidability } from "./avoidability.jsx";
import { byProcess } from "./by-process.js";
import { PassTime } from "./pass-time.jsx";
import { stepNumbers } from "./step-keys.js";

/** More steps than these are shown on request. */
const MAX_LISTED = 60;
/** Except in a deadlock, a longer list of blocked steps starts collapsed, as does any at a violation. */
const MAX_BLOCKED = 4;

/** The steps that are enabled, by process, and the conditions that block the others. */
export function NextSteps({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  if (shown === undefined) return null;
  const isOpen = isVisible("Next steps");
  return (
    <section class={isOpen ? "next" : "next folded"} aria-labelledby="next-title" style={sizeOf("next")}>
      <div class="title">
        <h3 id="next-title">
          <Fold panel="Next steps">Next steps</Fold>
        </h3>
        {isOpen && (
          <PassTime
            session={session}
            shown={shown}
            class="link"
            take={(ticks) => session.enqueue(() => session.extend(ticks))}
          />
        )}
        {isOpen && shown.view.steps.length > 1 && (
          <button
            type="button"
            class="link"
            onClick={() => session.enqueue((at) => takeRandomStep(session, at))}
            title="Take a random step (r)"
          >
            Random step
          </button>
        )}
      </div>
      {isOpen && <Steps session={session} shown={shown} />}
    </section>
  );
}

function Steps({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { view, walk } = shown;
  const all = useSignal(false);
  const { steps, blocked, processes, ending, claims } = view;
  const colourOf = colourByParticipant(walk, view);
  const violated = claims.filter(({ kind, value }) => kind !== "reachable" && value === false).map(({ name }) => name);
  const listed = all.value ? steps : steps.slice(0, MAX_LISTED);
  const groups = new Map<string, { readonly step: StepperStep; readonly number: number }[]>();
  const numbers = stepNumbers(view);
  for (const [at, step] of listed.entries()) {
    const { actor } = byProcess(step);
    groups.set(actor, [...(groups.get(actor) ?? []), { step, number: numbers[at] ?? 0 }]);
  }
  const rankOf = (actor: string): number => (processes.includes(actor) ? processes.indexOf(actor) : processes.length);
  // A translation of PlusCal lists procedures and single processes first.
  const isAlgorithm = steps.some(({ step }) => step.process !== undefined);
  const sorted = [...groups].sort(([one], [other]) => (isAlgorithm ? rankOf(one) - rankOf(other) : 0));
  const list = useRef<HTMLDivElement>(null);
  // Taking a step can remove its button. The focus then stays in the list.
  const hadFocus = list.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    list.current?.querySelector<HTMLElement>(".step:enabled, summary")?.focus({ preventScroll: true });
  });
  return (
    <div class="enabled-steps" ref={list}>
      {ending && (
        <p class={ending === "deadlock" ? "ending bad" : "ending"}>
          <Prose text={endingText(ending, steps.length > 0)} />
        </p>
      )}
      {sorted.map(([actor, group]) => (
        <div key={actor} class="group" data-actor={actor}>
          <h4 class={processes.includes(actor) && group[0] ? colourOf(group[0].step.step) : undefined}>{actor}</h4>
          <ol>
            {group.map(({ step, number }) => (
              <li key={number} class={colourOf(step.step)}>
                <Step
                  session={session}
                  changes={describeNext(shown, step)}
                  step={step}
                  number={number}
                  violated={violated}
                />
              </li>
            ))}
          </ol>
        </div>
      ))}
      {listed.length < steps.length && (
        <button type="button" onClick={() => (all.value = true)}>
          Show {steps.length - listed.length} more
        </button>
      )}
      {blocked.length > 0 && (
        <details class="blocked" open={steps.length === 0 || (blocked.length <= MAX_BLOCKED && violated.length === 0)}>
          <summary>Waiting</summary>
          <ul>
            {blocked.map(({ text, values }) => (
              <li key={text + values}>
                {text} <span class="change">{values}</span>
              </li>
            ))}
          </ul>
        </details>
      )}
      {session.verdict.value !== "hidden" && <Avoidability session={session} />}
    </div>
  );
}

interface StepProps {
  readonly session: Session;
  readonly step: StepperStep;
  readonly changes: readonly string[];
  readonly number: number;
  /** Invariants that are false before the step. */
  readonly violated: readonly string[];
}

function Step({ session, step: given, changes, number, violated }: StepProps) {
  const step = byProcess(given);
  const weak = weaknessOf(session)?.name;
  const breaks = step.breaks.filter((name) => !violated.includes(name) && (weak ?? name) === name);
  const name = nameUnderActor(step.step);
  return (
    <button
      type="button"
      class={step.step.says ? "step has-sentence" : "step"}
      title={step.changes.join("\n")}
      disabled={step.state === undefined}
      onClick={() => session.take(given)}
    >
      <span class="number">{number}</span>{" "}
      <span class="what">
        {!step.step.says ? (
          name
        ) : (
          <>
            {sanitize(step.step.says)} <span class="muted">{name}</span>
          </>
        )}
        {changes.map((change) => (
          <span key={change} class="change">
            {change}
          </span>
        ))}
        {breaks.length > 0 && (
          <span class="breaks">
            {weak ? "↛" : "✗"} breaks {breaks.join(", ")}
          </span>
        )}
        {step.fault && <span class="breaks">✗ ends in an error: {step.fault.message}</span>}
      </span>
    </button>
  );
}

function endingText(ending: Ending, mayCrash: boolean): string {
  if (ending === "done") return "The run may stop here.";
  if (ending === "deadlock")
    return `Deadlock: no step${mayCrash ? " but a crash" : ""} is enabled, and the run may not stop here.`;
  if ("outside" in ending)
    return `This state is outside the constraint ${ending.outside}. A check takes no steps from here.`;
  return `\`done when\` has no value here: ${ending.fault.message}`;
}
