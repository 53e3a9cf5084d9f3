import { HELP, keys } from "./keys.js";
import { Dialog } from "./widgets/dialog.jsx";

const names: Readonly<Record<string, string>> = { ArrowLeft: "←", ArrowRight: "→" };

export function Help() {
  const content = () => (
    <>
      <KeyTable />
      <Licences />
    </>
  );
  return <Dialog title={HELP} content={content} />;
}

/** Shows the text that licences-plugin.ts puts into the document. */
function Licences() {
  return (
    <details class="licences">
      <summary>Licences</summary>
      <pre>{document.querySelector<HTMLTemplateElement>("#licences")?.content.textContent}</pre>
    </details>
  );
}

/** Each row has the keys, separated by blanks, and their effect. */
const rows = [
  ["Ctrl Enter", "check the spec"],
  ...keys.map(({ keys: [first = "", ...others], help }) => [
    others.length > 0 ? `${first}–${others.at(-1)}` : (names[first] ?? first),
    help,
  ]),
  ["↑ ↓", "move within a trace or a diagram"],
  ["Escape", "leave the editor or a field"],
  ["Ctrl Space", "editor: complete a word"],
  ["Ctrl Shift M", "editor: list the errors with their corrections"],
  ["Ctrl /", "editor: comment lines out or in"],
  ["Shift Alt F", "editor: format the spec"],
];

function KeyTable() {
  return (
    <table class="keys">
      <tbody>
        {rows.map(([pressed = "", help]) => (
          <tr key={pressed}>
            <th scope="row">
              {pressed.split(" ").map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </th>
            <td>{help}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
