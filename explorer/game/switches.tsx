import { useSignal } from "@preact/signals";
import type { ComponentChild } from "preact";
import type { Choice } from "./offer.jsx";

interface SwitchesProps {
  /** One for each combination of the switches. */
  readonly choices: readonly [Choice, ...Choice[]];
  /** Draws the button that takes a choice. */
  readonly button: (choice: Choice) => ComponentChild;
}

/** One switch for each listener, and below them the move that they select. They start at a move without a mark. */
export function Switches({ choices, button }: SwitchesProps) {
  const settingsOf = ({ switched }: Choice) => switched?.settings ?? [];
  const valuesOf = (choice: Choice) => settingsOf(choice).map(({ value }) => value);
  const values = useSignal(valuesOf(choices.find(({ mark }) => !mark) ?? choices[0]));
  const selected = choices.find((each) => valuesOf(each).every((value, at) => value === values.value[at]));
  return (
    <div class="switches">
      {settingsOf(choices[0]).map(({ listener, label }, at) => (
        <fieldset key={listener} aria-label={label}>
          <span aria-hidden="true">{label}</span>
          <div>
            {[...new Set(choices.map((each) => valuesOf(each)[at] ?? ""))].sort().map((value) => (
              <button
                key={value}
                type="button"
                tabindex={0}
                aria-pressed={value === values.value[at]}
                onClick={() => (values.value = values.value.with(at, value))}
              >
                {value}
              </button>
            ))}
          </div>
        </fieldset>
      ))}
      {button({ ...(selected ?? choices[0]), detail: undefined })}
    </div>
  );
}
