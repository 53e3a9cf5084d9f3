import { present } from "../../src/core/base/present.js";
import type { Scene } from "../../src/tools/pictures/scene/scene.js";
import { ValueTable } from "../page/state/state-table.jsx";
import "../page/state/state-tables.css";
import { tableOf } from "./frame-table.js";

/** One frame of a scene, with a table in place of its cards. */
export function SceneTable({ scene, index }: { readonly scene: Scene; readonly index: number }) {
  const at = Math.min(index, scene.frames.length - 1);
  const { number, caption, shared } = present(scene.frames[at]);
  const { verdict, reason } = scene.ending;
  return (
    <section class="picture values" aria-label={`State ${number}: ${caption}`}>
      <p class="prose sentence" role="status">
        <b>{number}</b> {caption}
      </p>
      <ValueTable table={tableOf(scene, at)} actors={[]} room={Infinity} showIdle={undefined} />
      <p class="prose shared">
        {shared.map(({ name, text }) => (
          <span key={name}>
            {text && <span class="name">{name}</span>} {text}
          </span>
        ))}
      </p>
      {verdict && at >= scene.endsAt && (
        <p class="prose violation">
          <b>{verdict}</b> {reason}
        </p>
      )}
    </section>
  );
}
