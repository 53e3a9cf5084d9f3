import type { Words } from "../../../core/contracts/remarks/words.js";

export const lateWaits: Words = {
  "wait after write": { button: "Add the label" },
};
