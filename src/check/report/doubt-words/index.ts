import type { Wording, Words } from "../../../core/contracts/remarks/words.js";

/** The page loads these without the checker. Only a doubt with words besides its messages has an entry. */
const WORDS: Words = {
  "depends on atomicity": {
    button: "Show the race",
    reasonForModel: "A machine takes one step for each read and write.",
  },
  "local joins an access": { button: "Add the label" },
  "busy wait": { againstDeadlock: "a busy wait never ends" },
  "loop may hang": { againstDeadlock: "a loop may hang" },
  "hidden race": {
    button: "Add the label",
    rule: () => "Only labels end steps: a call and its return do not. With the proposed label",
  },
  "crash at done": {
    button: "Check that crash",
    rule: ({ isRepaired }) =>
      `A process at \`done\` cannot crash. ${isRepaired ? "With the last label proposed below" : "If it could"}`,
  },
  "possible only by crash": { button: "Let crashes stop" },
  "ends while done when is false": {
    button: "Add this claim",
    againstDeadlock: 'a run can end without meeting "done when"',
  },
  "wait after write": { button: "Add the label" },
};

export const WORDINGS: ReadonlyMap<string, Wording> = new Map(Object.entries<Wording>(WORDS));

export function wordsOf(code: string): Wording {
  return WORDINGS.get(code) ?? {};
}
