import { useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Scene } from "../../src/tools/pictures/scene/scene.js";
import { play } from "../game/game.js";
import "../game/game.css";
import { useKeptFocus } from "../game/focus.js";
import { GameBar } from "../game/game-bar.jsx";
import { GameExports } from "../game/game-exports.jsx";
import { TargetsWithRoads } from "../game/road-targets.jsx";
import { downloadFile, stemOf } from "../page/files/local-files.js";
import { failingSpan, isSceneTable } from "../page/layout.js";
import type { Session, Shown } from "../page/session/session.js";
import { Loading } from "../page/widgets/loading.jsx";
import { useReply } from "../page/widgets/use-reply.js";
import "./diagram.css";
import { describeExample, useExample } from "./example-run.jsx";
import "./scene.css";
import { useBeforeFailure } from "./failing-step.js";
import { subjectOf } from "./frame-table.js";
import { inPage } from "./scene-in-page.js";
import { ScenePicture } from "./scene-picture.jsx";
import { SceneTable } from "./scene-table.jsx";
import { requestOf, usePart } from "./space-time-walk.jsx";

/** The picture of the state that is shown. Until a step is taken, a model that holds shows the end of its example. */
export function SceneTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  return shown === undefined ? null : <ScenePanel session={session} shown={shown} />;
}

function ScenePanel({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { spec } = shown;
  const isPlaying = session.isPlaying.value && shown.outcome === undefined;
  const example = useExample(session, spec, shown.walk.steps.length === 0 && !isPlaying ? shown.walk.start : undefined);
  const walk = example ?? shown.walk;
  const position = example?.steps.length ?? shown.position;
  const plain = usePart({ ...requestOf(session, shown), walk }, position);
  const part = useMemo(() => (isPlaying ? { ...plain, isPlaying, game: walk } : plain), [plain, isPlaying]);
  const played = useMemo(() => {
    const { start, steps, end } = walk;
    return { start, steps: steps.slice(0, position), end: position === steps.length ? end : undefined };
  }, [walk, position]);
  const turn = useReply(() => session.workers.stepper.call("turnAfter", { spec, walk: played }), [spec, played])?.value;
  const reply = useSignal<{ readonly part: unknown; readonly scene: Scene | undefined } | undefined>(undefined);
  useEffect(() => {
    let isCurrent = true;
    session.workers.stepper.call("sceneOfWalk", part).then((scene) => {
      if (isCurrent) reply.value = { part, scene: scene && inPage(scene, part, session.shown.peek()?.view) };
    }, session.reportError);
    return () => {
      isCurrent = false;
    };
  }, [session, part, reply]);
  // Until the worker answers, the picture stays as it is.
  const drawn = useRef({ scene: reply.value?.scene, index: 0 });
  const [isBefore, toggleBefore] = useBeforeFailure(walk, position);
  const hasFailed =
    position === walk.steps.length && (part.failure?.failing ?? (isPlaying && typeof walk.end === "object"));
  const isFailing = Boolean(hasFailed) && !isBefore;
  if (reply.value?.part === part) {
    const frame = position - (part.first ?? 0) + (isFailing ? 1 : 0);
    drawn.current = { scene: reply.value.scene, index: Math.min(frame, (reply.value.scene?.frames.length ?? 0) - 1) };
  }
  const { scene, index } = drawn.current;
  const moves = reply.value?.part === part ? turn?.moves : undefined;
  const span = isFailing ? (typeof walk.end === "object" ? walk.end.fault?.span : part.failure?.span) : undefined;
  useEffect(() => {
    failingSpan.value = span;
    return () => (failingSpan.value = undefined);
  }, [span]);
  const panel = useKeptFocus();
  if (reply.value === undefined) return <Loading />;
  const bar = isPlaying && <GameBar session={session} shown={shown} walk={played} turn={turn} />;
  if (scene === undefined)
    return (
      <>
        {bar}
        <p class="withheld">These steps have no scene. The tab Space-time shows them.</p>
      </>
    );
  const save = async (): Promise<void> =>
    downloadFile(
      `${stemOf(spec.file)}-${position}.svg`,
      await session.workers.stepper.call("sceneSvg", { request: part, index }),
    );
  const hasTable = !isPlaying && subjectOf(scene) !== undefined;
  const isTable = hasTable && isSceneTable.value;
  return (
    <div class={isPlaying ? "diagram scene playing" : "diagram scene"} ref={panel}>
      {bar}
      {isTable ? (
        <SceneTable scene={scene} index={index} />
      ) : (
        <ScenePicture
          scene={scene}
          index={index}
          overlay={(stage, drawn) =>
            moves && (
              <TargetsWithRoads
                {...{ session, spec, index }}
                walk={played}
                stage={stage}
                drawn={drawn}
                moves={moves}
                take={({ step }) => play(session, played, [step])}
              />
            )
          }
        />
      )}
      <div class="tools">
        {example && <p class="muted">{describeExample(example)}</p>}
        {example && (
          <button type="button" onClick={() => session.enqueue(() => session.show(example, 0))}>
            Go to its start
          </button>
        )}
        {walk.back && position === walk.steps.length && (isTable || scene.ending.steps === "") && (
          <p class="bad">
            The next step {walk.back.rising ? "leads to a state like" : "returns to"} state {walk.back.to}, and so on
            for ever.
          </p>
        )}
        {hasFailed && (
          <button type="button" class="failing-step" onClick={toggleBefore}>
            {isBefore ? "The failing step" : "The step before"}
          </button>
        )}
        {hasTable && (
          <button type="button" class={isTable ? "" : "as-table"} onClick={() => (isSceneTable.value = !isTable)}>
            {isTable ? "As cards" : "As a table"}
          </button>
        )}
        {isPlaying && <GameExports session={session} spec={spec} walk={walk} />}
        <button type="button" class="save" onClick={() => save().catch(session.reportError)}>
          Save as SVG
        </button>
      </div>
    </div>
  );
}
