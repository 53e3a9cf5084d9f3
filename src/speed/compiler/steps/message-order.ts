import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { testAfter, testDifferent } from "../values/compare.js";
import type { SequenceView } from "../values/sequences.js";
import { ifDistinct } from "./channels.js";

/** Visits each index whose message differs from the one before it, by message, then by index. */
export function forEachByMessage(mailbox: SequenceView, f: FunctionContext, body: (at: Local) => void): void {
  const { code } = f;
  const [last, best] = f.locals("i32", "i32");
  code.i32(-1).set(last);
  code.loop("none", (again) => {
    code.i32(-1).set(best);
    f.forEachIndex(mailbox.length, (at) =>
      ifDistinct(mailbox, at, f, () => {
        testUnset(last, f);
        code.orElse(() => testFollows(mailbox, at, last, f));
        testUnset(best, f);
        code.orElse(() => testAfter(mailbox.element(best), mailbox.element(at), f));
        code.op("i32.and").if("none", () => code.get(at).set(best));
      }),
    );
    testUnset(best, f);
    code.op("i32.eqz").if("none", () => {
      code.get(best).set(last);
      body(best);
      code.br(again);
    });
  });
}

function testUnset(at: Local, f: FunctionContext): void {
  f.code.get(at).i32(-1).op("i32.eq");
}

/** Pushes whether a message is after another one, or equal to it and later. */
function testFollows(mailbox: SequenceView, at: Local, other: Local, f: FunctionContext): void {
  const { code } = f;
  testAfter(mailbox.element(at), mailbox.element(other), f);
  code.get(at).get(other).op("i32.gt_u");
  testDifferent(mailbox.element(at), mailbox.element(other), f);
  code.op("i32.eqz", "i32.and", "i32.or");
}
