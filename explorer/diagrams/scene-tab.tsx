import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { Scene } from "../../src/pictures/scene/scene.js";
import { downloadFile, stemOf } from "../page/files/local-files.js";
import type { Session, Shown } from "../page/session/session.js";
import { Loading } from "../page/widgets/loading.jsx";
import "./diagram.css";
import { useExample } from "./example-run.jsx";
import "./scene.css";
import { inPage } from "./scene-in-page.js";
import { ScenePicture } from "./scene-picture.jsx";
import { requestOf, usePart } from "./space-time-walk.jsx";

/** The picture of the state that is shown. Until a step is taken, a model that holds shows the end of its example. */
export function SceneTab({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  return shown === undefined ? null : <ScenePanel session={session} shown={shown} />;
}

function ScenePanel({ session, shown }: { readonly session: Session; readonly shown: Shown }) {
  const { spec } = shown;
  const example = useExample(session, spec, shown.walk.steps.length === 0 ? shown.walk.start : undefined);
  const walk = example ?? shown.walk;
  const position = example?.steps.length ?? shown.position;
  const part = usePart({ ...requestOf(session, shown), walk }, position);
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
  if (reply.value?.part === part) drawn.current = { scene: reply.value.scene, index: position - (part.first ?? 0) };
  const { scene, index } = drawn.current;
  if (reply.value === undefined) return <Loading />;
  if (scene === undefined) return <p class="withheld">These steps have no scene. The tab Space-time shows them.</p>;
  const save = async (): Promise<void> =>
    downloadFile(
      `${stemOf(spec.file)}-${position}.svg`,
      await session.workers.stepper.call("sceneSvg", { request: part, index }),
    );
  return (
    <div class="diagram scene">
      <ScenePicture scene={scene} index={index} />
      <div class="tools">
        {example && <p class="muted">The end of one run, as an example</p>}
        {example && (
          <button type="button" onClick={() => session.enqueue(() => session.show(example, 0))}>
            Go to its start
          </button>
        )}
        {walk.back && position === walk.steps.length && (
          <p class="bad">The next step returns to state {walk.back.to}, and so on for ever.</p>
        )}
        <button type="button" onClick={() => save().catch(session.reportError)}>
          Save as SVG
        </button>
      </div>
    </div>
  );
}
