"use strict";
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const byId = id => document.getElementById(id);

const KEYWORDS = "assert boolean break case catch class continue default do else enum extends false "
  + "final for if implements import instanceof int interface long new null package permits private "
  + "public record return sealed static switch this throw true try var void when while yield";
const TOKEN = new RegExp([
  /(?<comment>\/\/.*|\/\*[^]*?\*\/)/.source,
  /(?<string>"""[^]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')/.source,
  `(?<keyword>(?:${KEYWORDS.replaceAll(" ", "|")})\\b)`,
  /(?<type>@?[A-Z]\w*)|\w+|[^]/.source,
].join("|"), "g");

// Splits source text into one highlighted element per line. The text is never parsed as HTML.
function highlight(source) {
  const lines = source.split("\n").map((text, index) => {
    const line = document.createElement("div");
    line.className = "line";
    line.dataset.number = index + 1;
    line.style.setProperty("--indent", indentOf(text));
    return line;
  });
  let index = 0;
  for (const token of source.matchAll(TOKEN)) {
    const className = Object.keys(token.groups).find(name => token.groups[name]);
    token[0].split("\n").forEach((textContent, part) => {
      if (part > 0) index++;
      lines[index].append(className
        ? Object.assign(document.createElement("span"), {className, textContent})
        : textContent);
    });
  }
  lines.forEach(line => line.normalize());
  return lines;
}

function indentOf(text) {
  return text.match(/^ */)[0].length;
}

all(".file pre").forEach((listing, file) => {
  const source = listing.textContent.replace(/^[ \t]+/gm, it => it.replaceAll("\t", "    "));
  const lines = highlight(source);
  lines.forEach(line => line.id = `f${file}-${line.dataset.number}`);
  listing.replaceChildren(...lines);
  JSON.parse(listing.dataset.added).forEach(number => lines[number - 1].classList.add("added"));
  for (const removed of all("del", listing.parentNode)) {
    removed.style.setProperty("--indent", indentOf(removed.textContent));
    listing.insertBefore(removed, lines[removed.dataset.before - 1] ?? null);
  }
});

// A browser without custom highlights shows the values, but not the path.
const executedCode = window.Highlight ? new Highlight() : new Set();
CSS.highlights?.set("executed", executedCode);

function rangeOf(line, start, end) {
  const range = document.createRange(), texts = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
  for (let offset = 0; offset < end && texts.nextNode(); offset += texts.currentNode.length) {
    const node = texts.currentNode;
    if (offset <= start) range.setStart(node, Math.min(node.length, start - offset));
    range.setEnd(node, Math.min(node.length, end - offset));
  }
  return range;
}

// Fills the excerpts within an element. Indentation is halved, because they have little room.
function fillExcerpts(root) {
  for (const excerpt of all("[data-file]:not(.filled)", root)) {
    let margin, indent;
    for (const row of excerpt.children) {
      if (row.dataset.number) {
        row.classList.add("line");
        row.append(...byId(`f${excerpt.dataset.file}-${row.dataset.number}`).cloneNode(true).childNodes);
      }
      if (row.matches(".line")) {
        const original = indentOf(row.textContent);
        margin ??= original;
        indent = Math.ceil(Math.max(0, original - margin) / 2);
        rangeOf(row, 0, original - indent).deleteContents();
        for (const [start, end] of JSON.parse(row.dataset.taken ?? "[]")) {
          executedCode.add(rangeOf(row, indent + start, indent + end));
        }
      }
      row.style.setProperty("--indent", indent);
    }
    excerpt.classList.add("filled");
  }
  all(".pane", root).forEach(scrollToStatement);
}

// Scrolls to a variant's change, or else to the last statement that the first method reached.
function scrollToStatement(pane) {
  const change = pane.querySelector(".added[data-taken]") ?? pane.querySelector("del");
  const line = change ?? all(".code:first-of-type [data-taken]", pane).at(-1);
  const roomBelow = change ? pane.clientHeight / 3 : 40;
  if (line) pane.scrollTop = line.offsetTop + line.offsetHeight + roomBelow - pane.clientHeight;
}

all(".claim").forEach(fillExcerpts);
for (const link of all(".location")) {
  link.addEventListener("click", () => byId(link.hash.slice(1)).closest("details").open = true);
}
addEventListener("beforeprint", () => all(".file").forEach(file => file.open = true));
