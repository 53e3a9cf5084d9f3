import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { groupBy } from "../../src/report/plain-data.js";
import { sanitize } from "../../src/report/printable-text.js";
import { moveFocus } from "../page/widgets/roving-focus.js";
import type { Move } from "../worker/game.js";
import { Switches } from "./switches.jsx";

export interface Choice {
  readonly text: string;
  readonly detail?: string | undefined;
  /** The word of a step that the spec marks, such as `lie`. */
  readonly mark?: string | undefined;
  readonly switched?: Move["switched"];
  readonly choose: () => void;
}

interface OfferProps {
  readonly class: string;
  readonly style?: Readonly<Record<string, string>>;
  readonly name: string;
  readonly choices: readonly Choice[];
  /** True if a click takes a single choice without the list. */
  readonly isDirect?: boolean;
  readonly startsOpen?: boolean;
  /** A line below the choices. */
  readonly note?: string | undefined;
  /** What the button shows. */
  readonly badge?: string;
}

/** Pixels between a list and its button, or the edge of the window. */
const GAP = 6;
/** A longer list has columns. */
const MAX_ROWS = 8;

/** It does not say which move breaks a claim: the player is to find that. */
export function choiceOf({ text, detail, step, switched }: Move, take: () => void): Choice {
  const mark = step.step.mark ?? (step.step.isCrash ? "crash" : undefined);
  return { text, detail, mark: mark && sanitize(mark), switched, choose: take };
}

/** A button that lists choices beside itself. */
export function Offer({ name, choices, isDirect, startsOpen = false, note, badge, ...look }: OfferProps) {
  const isOpen = useSignal(startsOpen);
  const [button, list] = [useRef<HTMLButtonElement>(null), useRef<HTMLFieldSetElement>(null)];
  const direct = isDirect && choices.length === 1 ? choices[0] : undefined;
  useLayoutEffect(() => {
    if (list.current === null || button.current === null) return;
    // Escape returns the focus to where it was when the list opened.
    button.current.focus();
    list.current.showPopover();
    const place = () =>
      list.current && button.current && placeBeside(list.current, button.current.getBoundingClientRect());
    place();
    // As a game starts, the verdict above the button goes away.
    requestAnimationFrame(place);
    list.current.querySelector<HTMLElement>("button:enabled")?.focus();
  }, [isOpen.value]);
  const plain = choices.filter(({ switched }) => !switched);
  const panels = groupBy(
    choices.filter(({ switched }) => switched),
    ({ switched }) => `${switched?.panel}`,
  );
  const buttonOf = ({ text, detail, mark, choose }: Choice) => (
    <button
      type="button"
      class={mark ? "marked" : undefined}
      tabindex={0}
      onClick={() => {
        list.current?.hidePopover();
        choose();
      }}
    >
      {mark && <b>{mark}</b>} {text} {detail && <small>{detail}</small>}
    </button>
  );
  return (
    <>
      <button
        type="button"
        {...look}
        ref={button}
        aria-label={badge ? `${name}, ${badge}` : name}
        title={direct?.text}
        aria-expanded={direct ? undefined : isOpen.value}
        onClick={direct?.choose ?? (() => (isOpen.value = true))}
      >
        {badge && <span>{badge} ▾</span>}
      </button>
      {isOpen.value && (
        <fieldset
          class={plain.length > MAX_ROWS ? "choices many" : "choices"}
          ref={list}
          popover="auto"
          aria-label={name}
          onToggle={({ newState }) => (isOpen.value = newState === "open")}
          onKeyDown={moveFocus}
        >
          <p aria-hidden="true">{name}</p>
          {[...panels].map(([panel, own]) => (
            <Switches key={panel} choices={own} button={buttonOf} />
          ))}
          {plain.map(buttonOf)}
          {note && <p>{note}</p>}
        </fieldset>
      )}
    </>
  );
}

/** Puts a list below its button, or else above it, and always inside the window. */
function placeBeside(list: HTMLElement, { top, bottom, left, width }: DOMRect): void {
  const within = (wish: number, room: number): string => `${Math.max(GAP, Math.min(wish, room - GAP))}px`;
  const { offsetWidth, offsetHeight } = list;
  const above = top - GAP - offsetHeight;
  const isAbove = bottom + 2 * GAP + offsetHeight > innerHeight && above >= GAP;
  list.style.left = within(left + (width - offsetWidth) / 2, innerWidth - offsetWidth);
  list.style.top = within(isAbove ? above : bottom + GAP, innerHeight - offsetHeight);
}
