import { CopyLink } from "../page/files/share.jsx";
import { showSource } from "../page/panels.js";
import { isEmbedded } from "../page/session/embedded.js";
import type { Session } from "../page/session/session.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput, Walk } from "../types.js";

interface ExportProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly walk: Walk;
}

/** Ends a game, or turns its moves into a link or a run. */
export function GameExports({ session, spec, walk }: ExportProps) {
  const isWritable = !isEmbedded && !isTla(spec) && spec.lab === undefined && !session.isStale.value;
  const write = async (): Promise<void> => {
    const run = await session.workers.stepper.call("runOfGame", { spec, walk });
    const [before, linked] = [`${session.spec.peek().text.trimEnd()}\n\n`, session.linkedWalk.peek()];
    session.edit(spec.file, before + run);
    session.edits.showFile(spec.file);
    // The game goes on in the new text, so that a link still has it.
    const opening = session.open(session.spec.peek(), { walk: linked, isPlaying: true });
    showSource();
    // Without the focus, the editor would follow the game back to its last step.
    session.line.value = { line: before.split("\n").length };
    await opening;
  };
  const answer = (
    <button type="button" onClick={() => session.showAnswer().catch(session.reportError)} title="What the check found">
      Show the answer
    </button>
  );
  if (walk.steps.length === 0 && walk.end === undefined) return answer;
  return (
    <>
      {answer}
      <button type="button" onClick={() => (session.isPlaying.value = false)} title="Keep the moves as a trace">
        End game
      </button>
      {isWritable && (
        <button type="button" onClick={() => write().catch(session.reportError)} title="Add these moves to the spec">
          Write as run
        </button>
      )}
      {!isEmbedded && <CopyLink session={session} />}
    </>
  );
}
