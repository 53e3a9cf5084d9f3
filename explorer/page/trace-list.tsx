import type { StepperStep } from "everystep";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { actorClass } from "./actors.js";
import { moveFocus, rovingItem } from "./roving-focus.js";
import type { Session } from "./session.js";
import { textAfterActor } from "./step-text.js";

/** Steps per chunk. A move along a long trace renders only the chunks that change. */
const CHUNK_SIZE = 100;

/** Scrolls the list. If it has no scroll bar of its own, the page stays where it is. */
function keepInView(list: HTMLElement | null): void {
  if (list === null || list.scrollHeight <= list.clientHeight) return;
  list.querySelector("[aria-current]")?.parentElement?.scrollIntoView({ block: "nearest" });
}

/** The steps so far. Each is a place to return to. */
export function TraceList({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  const list = useRef<HTMLElement>(null);
  useEffect(() => keepInView(list.current), [shown, session.run.value.kind]);
  if (shown === undefined) return null;
  const { walk, position, view, outcome } = shown;
  const isLoop = outcome?.trace?.loop !== undefined;
  const failure = outcome?.status === "fails" && !isLoop ? outcome.name.replace(/^no /, "") : undefined;
  const chunks = Array.from({ length: Math.ceil(walk.steps.length / CHUNK_SIZE) }, (_, at) => at * CHUNK_SIZE);
  return (
    <section class="trace" aria-labelledby="trace-title" ref={list}>
      <h2 id="trace-title">Steps so far</h2>
      <ol onKeyDown={moveFocus}>
        <li>
          <button type="button" {...rovingItem(position === 0)} onClick={() => session.go(0)}>
            <span class="number">1</span>{" "}
            <span class="what">{outcome?.trace?.arbitrary ? "Arbitrary state" : "Initial state"}</span>
          </button>
        </li>
        {chunks.map((first) => (
          <Steps
            key={first}
            session={session}
            steps={walk.steps}
            first={first}
            current={first < position && position <= first + CHUNK_SIZE ? position : undefined}
            actors={view.actors}
            failure={failure}
          />
        ))}
        {walk.back && (
          <li class={actorClass(walk.back.step.actor, view.actors)}>
            <button type="button" {...rovingItem(false)} onClick={() => session.go(walk.back?.to ?? 0)}>
              <span class="number">↺</span>{" "}
              <span class="what">
                <StepText step={walk.back.step} />
                <span class="loop"> back to state {walk.back.to + 1}, forever</span>
              </span>
            </button>
          </li>
        )}
      </ol>
    </section>
  );
}

interface StepsProps {
  readonly session: Session;
  readonly steps: readonly StepperStep[];
  readonly first: number;
  readonly current: number | undefined;
  readonly actors: readonly string[];
  /** The claim that the last step violates. */
  readonly failure: string | undefined;
}

function Steps({ session, steps, first, current, actors, failure }: StepsProps) {
  const names = actors.join("\n");
  return useMemo(
    () => (
      <>
        {steps.slice(first, first + CHUNK_SIZE).map((step, index) => {
          const at = first + index + 1;
          const isFailure = at === steps.length && failure !== undefined && !step.breaks.includes(failure);
          const breaks = isFailure ? [...step.breaks, failure] : step.breaks;
          return (
            // A step is identified by its index.
            <li key={at} class={actorClass(step.actor, actors)}>
              <button type="button" {...rovingItem(at === current)} onClick={() => session.go(at)}>
                <span class="number">{at + 1}</span>{" "}
                <span class="what">
                  <StepText step={step} />
                  {breaks.length > 0 && <span class="breaks"> ✗ {breaks.join(", ")}</span>}
                  {(at === current || isBrief(step)) &&
                    step.changes.map((change) => <span key={change} class="change">{` ${change}`}</span>)}
                </span>
              </button>
            </li>
          );
        })}
      </>
    ),
    [session, steps, first, current, names, failure],
  );
}

/** True if the list always shows the changes of a step: they are few, and no sentence of the spec describes them. */
function isBrief({ step, changes }: StepperStep): boolean {
  return step.says === undefined && changes.length <= 4;
}

function StepText({ step }: { readonly step: StepperStep }) {
  return (
    <>
      <span class="actor">{step.actor}</span>
      {textAfterActor(step)}
    </>
  );
}
