import type { StepperStep, TraceStep } from "everystep";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { tagsOf } from "../../../src/check/report/messages/step-tags.js";
import { formatLoopNote } from "../../../src/check/report/rising-loop.js";
import type { StepAccount } from "../../../src/check/report/steps/step-account.js";
import { phrasesOf, rowPhrasesOf } from "../../../src/check/report/steps/step-phrases.js";
import { firstOfRow, formatNumbers, formatTickRow, isMerged } from "../../../src/check/report/steps/ticks.js";
import { weaknessOf } from "../../induction/weakness.js";
import type { Session, Shown } from "../session/session.js";
import { moveFocus, rovingItem } from "../widgets/roving-focus.js";
import { colourByParticipant } from "./actors.js";
import { selectedStepsOf } from "./selected-call.js";
import { StepName } from "./step-name.jsx";
import { describeLast, describeTaken, NEARBY_STEPS, traceFrom } from "./step-phrases.js";
import { endOf } from "./trace-end.js";
import "./trace-list.css";

/** Steps per chunk. A move along a long trace renders only the chunks that change. */
const CHUNK_SIZE = 20;
/** The browser paints the whole list after each step, so it has only this many chunks around the current state. */
const MAX_CHUNKS = 7;

/** Scrolls the list. If it has no scroll bar of its own, the page stays where it is. */
function keepInView(list: HTMLElement | null, isAtEnd: boolean): void {
  if (list === null || list.scrollHeight <= list.clientHeight) return;
  if (isAtEnd) list.scrollTop = list.scrollHeight;
  list.querySelector("[aria-current]")?.parentElement?.scrollIntoView({ block: "nearest" });
}

/** The steps so far. Each is a place to return to. */
export function TraceList({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  const list = useRef<HTMLElement>(null);
  const isAtEnd = shown?.position === shown?.walk.steps.length;
  useEffect(() => keepInView(list.current, isAtEnd), [shown, session.run.value.kind]);
  if (shown === undefined) return null;
  const { walk, position, view, outcome } = shown;
  const { failure, loop, failing } = endOf(shown);
  const colourOf = colourByParticipant(walk, view);
  const weakness = weaknessOf(session);
  const origin =
    weakness?.firstState === "unreachable"
      ? "Unreachable"
      : weakness || outcome?.trace?.arbitrary
        ? "Arbitrary"
        : "Initial";
  const last = walk.steps.length;
  const all = Array.from({ length: Math.ceil(last / CHUNK_SIZE) }, (_, at) => at * CHUNK_SIZE);
  const skipped = Math.max(0, Math.min(Math.ceil(position / CHUNK_SIZE - MAX_CHUNKS / 2 - 1), all.length - MAX_CHUNKS));
  const chunks = all.slice(skipped, skipped + MAX_CHUNKS);
  const [start, end] = [skipped * CHUNK_SIZE, (skipped + MAX_CHUNKS) * CHUNK_SIZE];
  const jump = (sign: string, text: string, to: number) => (
    <li>
      <button type="button" {...rovingItem(false)} onClick={() => session.go(to)}>
        <span class="number">{sign}</span> <span class="what more">{text}</span>
      </button>
    </li>
  );
  return (
    <section class="trace" aria-labelledby="trace-title" ref={list}>
      <h2 id="trace-title">Steps so far</h2>
      <ol onKeyDown={moveFocus}>
        <li>
          <button type="button" {...rovingItem(position === 0)} onClick={() => session.go(0)}>
            <span class="number">0</span> <span class="what">{origin} state</span>
          </button>
        </li>
        {start > 0 && jump("↑", `${start} earlier`, start)}
        {chunks.map((first) => (
          <Steps
            key={first}
            session={session}
            shown={shown}
            steps={walk.steps.slice(first, first + CHUNK_SIZE)}
            first={first}
            current={first < position && position <= first + CHUNK_SIZE ? position : undefined}
            colourOf={colourOf}
            failure={loop === undefined && failing === undefined && first === all.at(-1) ? failure : undefined}
          />
        ))}
        {end < last && jump("↓", `${last - end} later`, end + 1)}
        {end >= last && (loop || failing) && (
          <li class={colourOfEnd(failing ?? loop?.back, colourOf)}>
            <button type="button" {...rovingItem(false)} onClick={() => session.go(loop?.start ?? last)}>
              <span class="number">{failing ? "✗" : "↺"}</span>{" "}
              <span class="what">
                {failing ? (
                  <>
                    <StepName step={failing} hasChoices />
                    <span class="breaks"> {failure}</span>
                    <Phrases account={describeLast(shown, failing, undefined)} />
                  </>
                ) : loop?.back ? (
                  <>
                    <StepName step={withoutTags(loop.back)} hasChoices={false} />
                    <Mark step={loop.back} />
                    <Phrases account={describeLast(shown, loop.back, loop.start)} />
                    <span class="loop"> {formatLoopNote({ ...traceFrom(shown, 0, walk.steps), loop })}</span>
                  </>
                ) : (
                  <span class="loop">stays here for ever</span>
                )}
              </span>
            </button>
          </li>
        )}
      </ol>
    </section>
  );
}

/** Omits what `Mark` shows. */
function withoutTags({ isCrash, branches, ...rest }: TraceStep): TraceStep {
  return rest;
}

function Mark({ step }: { readonly step: TraceStep }) {
  const mark = tagsOf(step).join(", ");
  return mark ? (
    <>
      {" "}
      <mark>{mark}</mark>
    </>
  ) : null;
}

function colourOfEnd(step: TraceStep | undefined, colourOf: StepsProps["colourOf"]): string {
  return step === undefined ? "" : colourOf(step);
}

interface StepsProps {
  readonly session: Session;
  readonly shown: Shown;
  readonly steps: readonly StepperStep[];
  /** Index of the first of them in the walk. */
  readonly first: number;
  readonly current: number | undefined;
  readonly colourOf: (step: TraceStep) => string;
  /** The claim that the last of them violates. */
  readonly failure: string | undefined;
}

function Steps({ session, shown, steps, first, current, colourOf, failure }: StepsProps) {
  const colours = steps.map(({ step }) => colourOf(step));
  const weak = weaknessOf(session)?.name;
  const ofCall = selectedStepsOf(shown);
  const end = first + steps.length;
  const { walk } = shown;
  const pathOf = () => ({
    states: [
      { ...walk.start, step: undefined },
      ...walk.steps.map(({ step, state = walk.start }) => ({ ...state, step })),
    ],
    isKept: (at: number) => at === current || at === walk.back?.to || Boolean(walk.steps[at - 1]?.breaks.length),
  });
  const lastNearby = shown.walk.steps[end + NEARBY_STEPS] ?? shown.walk.steps.at(-1);
  const accounts = useMemo(() => describeTaken(shown, first, end), [first, lastNearby]);
  // A step by hand replaces the rest of the walk, so the last step identifies a chunk.
  return useMemo(() => {
    const path = steps.some(({ step }) => step.isTick) ? pathOf() : undefined;
    return (
      <>
        {steps.map((step, index) => {
          const at = first + index + 1;
          if (path && isMerged(path, at)) return null;
          const ticks = path && step.step.isTick && formatTickRow(path, at);
          const isFailure = step === steps.at(-1) && failure !== undefined && !step.breaks.includes(failure);
          const breaks = isFailure ? [...step.breaks, failure] : step.breaks;
          return (
            // A step is identified by its index.
            <li key={at} class={colours[index]}>
              <button
                type="button"
                class={ofCall?.includes(at) ? "of-call" : undefined}
                {...rovingItem(at === current)}
                onClick={() => session.go(at)}
              >
                <span class="number">{formatNumbers(path ? firstOfRow(path, at) : at, at)}</span>{" "}
                <span class="what">
                  {ticks || <StepName step={withoutTags(step.step)} hasChoices={at === current} />}
                  <Mark step={step.step} />
                  {!weak && breaks.length > 0 && <span class="breaks"> ✗ {breaks.join(", ")}</span>}
                  {weak && breaks.includes(weak) && <span class="breaks"> ↛ {weak} is false</span>}
                  <Phrases account={accounts[index]} isWhole={at === current} />
                </span>
              </button>
            </li>
          );
        })}
      </>
    );
  }, [session, steps.at(-1), first, current, colours.join(), failure, accounts, weak, ofCall]);
}

/** `isWhole`: also with what the sentence stands for. */
function Phrases({ account, isWhole }: { readonly account: StepAccount | undefined; readonly isWhole?: boolean }) {
  const phrases = useMemo(() => (account ? (isWhole ? phrasesOf : rowPhrasesOf)(account) : []), [account, isWhole]);
  return (
    <span class="change">
      {phrases.flatMap(({ kind, text }, at) => [
        " ",
        <span key={at} class="phrase" data-kind={kind}>
          {at < phrases.length - 1 ? `${text};` : text}
        </span>,
      ])}
    </span>
  );
}
