import type { Words } from "../../../core/contracts/remarks/words.js";

export const busyWaits: Words = {
  "busy wait": { againstDeadlock: "a busy wait never ends" },
  "loop may hang": { againstDeadlock: "a loop may hang" },
};
