import type { Session, Shown } from "../page/session/session.js";
import { CorrectLink, correctionOf } from "../page/site-links.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import type { SpecInput } from "../types.js";
import { Offer } from "./offer.jsx";

/* What a player can do after a win. */

/** Leads to the right algorithm: one of the site, or else a model of this spec in which the broken claim is to hold. */
export function RightModel({ session, spec }: { readonly session: Session; readonly spec: SpecInput }) {
  const model = useReply(() => session.workers.stepper.call("rightModelOf", spec), [spec])?.value;
  if (correctionOf(spec) !== undefined && !session.edits.isUnsaved.value) return <CorrectLink spec={spec} />;
  if (model === undefined) return null;
  const open = (): void => {
    session.open({ ...session.spec.peek(), model, constants: {}, allClaims: undefined }).catch(session.reportError);
  };
  return (
    <button type="button" class="link correct" onClick={open}>
      See the model {model}, where this should hold
    </button>
  );
}

/** Lists all moves of the game. Choosing one shows the state after it, and keeps the later moves. */
export function Review({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { spec, walk, position } = shown;
  const moves = useReply(() => session.workers.stepper.call("describeMoves", { spec, walk }), [spec, walk])?.value;
  if (moves === undefined) return null;
  const choices = moves.map(({ number, text, detail }) => ({
    text: `${number}. ${text}`,
    detail,
    isCurrent: number === position,
    choose: () => session.enqueue(() => session.go(number)),
  }));
  return <Offer class="review" name="Your moves" badge="Review" choices={choices} isDirect={false} />;
}
