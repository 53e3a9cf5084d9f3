import type { Words } from "../../../core/contracts/remarks/words.js";

export const falseEnds: Words = {
  "ends while done when is false": {
    button: "Add this claim",
    againstDeadlock: 'a run can end without meeting "done when"',
  },
};
