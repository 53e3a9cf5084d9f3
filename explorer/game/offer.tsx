import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { groupBy } from "../../src/core/report/plain-data.js";
import { sanitize } from "../../src/core/report/printable-text.js";
import { moveFocus } from "../page/widgets/roving-focus.js";
import type { Move } from "../worker/game.js";
import { placeBadge, placeBeside } from "./placement.js";
import { Switches } from "./switches.jsx";

export interface Choice {
  readonly text: string;
  readonly detail?: string | undefined;
  /** The word of a step that the spec marks, such as `lie`. */
  readonly mark?: string | undefined;
  readonly switched?: Move["switched"];
  /** True if the game has this value, or is at this move. */
  readonly isCurrent?: boolean;
  readonly choose: () => void;
}

interface OfferProps {
  readonly class: string;
  readonly style?: Readonly<Record<string, string>>;
  readonly name: string;
  readonly choices: readonly Choice[];
  /** False if even a single choice is listed. Otherwise a click takes it. */
  readonly isDirect?: boolean;
  /** A line below the choices. */
  readonly note?: string | undefined;
  /** What the button shows if it has a list. */
  readonly badge?: string;
}

/** A longer list has columns. */
const MAX_ROWS = 8;

/** It does not say which move breaks a claim: the player is to find that. */
export function choiceOf({ text, detail, step, switched }: Move, take: () => void): Choice {
  const mark = step.step.mark ?? (step.step.isCrash ? "crash" : undefined);
  return { text, detail, mark: mark && sanitize(mark), switched, choose: take };
}

/** A button that takes its only choice, or lists several beside itself. */
export function Offer({ name, choices, isDirect = true, note, badge, ...look }: OfferProps) {
  const isOpen = useSignal(false);
  const [button, list] = [useRef<HTMLButtonElement>(null), useRef<HTMLFieldSetElement>(null)];
  const direct = isDirect && choices.length === 1 ? choices[0] : undefined;
  useLayoutEffect(() => {
    if (list.current === null || button.current === null) return;
    // Escape returns the focus to where it was when the list opened.
    button.current.focus();
    list.current.showPopover();
    placeBeside(list.current, button.current.getBoundingClientRect());
    const first = (selector: string) => list.current?.querySelector<HTMLElement>(selector);
    (first("[aria-current=true]") ?? first("button:enabled"))?.focus();
  }, [isOpen.value]);
  const isCard = look.class.split(" ").includes("card");
  useLayoutEffect(() => {
    if (isCard && button.current !== null) placeBadge(button.current);
  });
  // A card needs no words for its only step, unless that is a fault.
  const directLabel = isCard ? direct?.mark && `${direct.mark}?` : `▶ ${direct?.text}`;
  const label = badge && (direct ? directLabel : `${badge} ▾`);
  const plain = choices.filter(({ switched }) => !switched);
  const panels = groupBy(
    choices.filter(({ switched }) => switched),
    ({ switched }) => `${switched?.panel}`,
  );
  const buttonOf = ({ text, detail, mark, isCurrent, choose }: Choice) => (
    <button
      type="button"
      class={mark ? "marked" : undefined}
      aria-current={isCurrent}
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
        data-name={name}
        aria-label={badge ? `${name}, ${direct?.text ?? badge}` : name}
        title={direct?.text}
        aria-expanded={direct ? undefined : isOpen.value}
        onClick={direct?.choose ?? (() => (isOpen.value = true))}
      >
        {label && <span>{label}</span>}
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
