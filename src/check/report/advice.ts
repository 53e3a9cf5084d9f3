import type { LanguageName } from "../../core/contracts/result.js";
import { currentLanguage } from "../../core/report/values.js";

/** The parts of a report that name keywords of a language. */
interface Advice {
  /** Follows "state 4 has no enabled step". */
  readonly deadlock: string;
  /** What turns the check for deadlock off. */
  readonly deadlockSwitch: string;
  readonly noFairness: string;
  /** The text that lists the claims. */
  readonly claimsOwner: string;
}

const ADVICE: Readonly<Record<LanguageName, Advice>> = {
  steps: {
    deadlock: ", and no `done when` condition allows stopping there",
    deadlockSwitch: "`--no-deadlock`",
    noFairness: "no enabled action or process is declared `fair`",
    claimsOwner: "spec",
  },
  tla: {
    deadlock: "",
    deadlockSwitch: "`CHECK_DEADLOCK FALSE` or `--no-deadlock`",
    noFairness: "the specification has no `WF_` or `SF_` condition",
    claimsOwner: "configuration",
  },
};

export function advice(): Advice {
  return ADVICE[currentLanguage()];
}
