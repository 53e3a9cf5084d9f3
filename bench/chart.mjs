// Draws the chart of docs/performance.md from the first table of that page, so that each figure is written once.
//
//   node bench/chart.mjs > docs/pictures/speed.svg
import { readFileSync } from "node:fs";

const [WIDTH, LEFT, RIGHT, ROW] = [640, 130, 60, 26];

/** Returns the cells of the rows below the head. */
function firstTable(page) {
  const [table] = /^(\|.*\n)+/m.exec(page.replaceAll("\r", ""));
  const cellsOf = (line) => line.split("|").slice(1, -1);
  const plain = (cell) =>
    cell
      .replace(/\[(.*)\]\(.*\)/, "$1")
      .replaceAll("*", "")
      .trim();
  return table
    .trim()
    .split("\n")
    .slice(2)
    .map((line) => cellsOf(line).map(plain));
}

/** Each machine has its own TLC, so a bar is a ratio within one column. */
function barsOf(rows, column) {
  const tlc = Number(rows.find(([name]) => name === "TLC")[column]);
  const measured = rows.filter((row) => row[column] !== "");
  return measured.map((row) => ({ name: row[0], ratio: tlc / Number(row[column]) }));
}

const rows = firstTable(readFileSync(new URL("../docs/performance.md", import.meta.url), "utf8"));
const groups = [
  { title: "On our machine", bars: barsOf(rows, 1) },
  { title: "In the public ranking", bars: barsOf(rows, 2) },
];
const scale = (WIDTH - LEFT - RIGHT) / Math.max(...groups.flatMap(({ bars }) => bars.map(({ ratio }) => ratio)));

let y = ROW;
const shapes = [`<text x="12" y="${y}" class="head">Times as fast as TLC, on 132 small and medium models</text>`];
for (const { title, bars } of groups) {
  y += 1.5 * ROW;
  shapes.push(`<text x="12" y="${y}" class="head">${title}</text>`);
  for (const { name, ratio } of bars) {
    y += ROW;
    const length = Math.round(ratio * scale);
    const fill = name === "Everystep" ? "#1565c0" : "#9e9e9e";
    shapes.push(
      `<text x="${LEFT - 8}" y="${y}" text-anchor="end">${name}</text>`,
      `<rect x="${LEFT}" y="${y - 14}" width="${length}" height="18" fill="${fill}"/>`,
      `<text x="${LEFT + length + 6}" y="${y}">${Math.round(ratio)}</text>`,
    );
  }
}

console.log(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${y + ROW}" width="${WIDTH}">
<style>text { font: 14px system-ui, sans-serif; fill: #1a1a1a } .head { font-weight: bold }</style>
<rect width="100%" height="100%" fill="#fff"/>
${shapes.join("\n")}
</svg>`);
