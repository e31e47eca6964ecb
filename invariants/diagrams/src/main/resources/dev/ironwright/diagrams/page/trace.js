// Scrolls an element's pane, but not the page, until the element is visible.
function reveal(element, pane, margin) {
  const top = element.getBoundingClientRect().top - pane.getBoundingClientRect().top + pane.scrollTop;
  const least = top + element.offsetHeight + margin - pane.clientHeight;
  pane.scrollTop = Math.min(top - margin, Math.max(pane.scrollTop, least));
}

function startTraceViewer() {
  const steps = all("#steps li"), codes = all("#step-code > div");
  const pane = byId("diagram"), band = byId("band"), diagram = pane.lastElementChild;
  band.style.minWidth = diagram.getAttribute("width") + "px";
  const overview = byId("overview"), rows = all("#overview .step");
  let here = 0;

  function show(step) {
    here = Math.max(0, Math.min(steps.length - 1, step));
    for (const list of [steps, rows, all("figure > svg")]) {
      list.forEach((each, i) => each.classList.toggle("here", i === here));
    }
    for (const list of [codes, all("#states section")]) {
      list.forEach((each, i) => each.hidden = i !== here);
    }
    all("#notes p").forEach(each => each.hidden = Number(each.dataset.state) !== here);
    if (codes[here]) fillExcerpts(codes[here]);
    byId("position").textContent = `State ${here + 1} of ${steps.length}`;
    byId("previous").disabled = here === 0;
    byId("next").disabled = here === steps.length - 1;
    band.style.top = steps[here].dataset.top + "px";
    band.style.height = steps[here].dataset.height + "px";
    reveal(steps[here], byId("steps"), 24);
    reveal(band, pane, 48);
    rows[here].closest("details")?.setAttribute("open", "");
    reveal(rows[here], overview, 32);
    const firstChange = document.querySelector("#states section:not([hidden]) .new");
    if (firstChange) reveal(firstChange, byId("states"), 48);
    byId("step-code").scrollTop = 0;
    const offset = diagram.getBoundingClientRect().left - pane.getBoundingClientRect().left;
    const x = offset + Number(steps[here].dataset.x);
    if (x < 80 || x > pane.clientWidth - 80) pane.scrollLeft += x - pane.clientWidth / 2;
  }

  function go(step) {
    show(step);
    history.replaceState(null, "", "#" + (here + 1));
  }

  const keys = {ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, Home: -Infinity, End: Infinity};
  addEventListener("keydown", event => {
    const isInView = byId("trace").getBoundingClientRect().bottom > innerHeight / 2;
    if (isInView && event.key in keys && !event.ctrlKey && !event.altKey && !event.metaKey) {
      event.preventDefault();
      go(here + keys[event.key]);
    }
  });
  for (const list of [steps, rows]) {
    list.forEach((each, i) => each.addEventListener("click", () => go(i)));
  }
  all("#views button").forEach(each => each.addEventListener("click", () => {
    overview.hidden = each.id !== "show-overview";
    show(here);
  }));
  byId("previous").addEventListener("click", () => go(here - 1));
  byId("next").addEventListener("click", () => go(here + 1));
  diagram.addEventListener("click", event => {
    const y = event.clientY - diagram.getBoundingClientRect().top;
    const step = steps.findIndex(each => y < Number(each.dataset.top) + Number(each.dataset.height));
    go(step < 0 ? Infinity : step);
  });
  const showLinkedStep = () => show((parseInt(location.hash.slice(1)) || here + 1) - 1);
  addEventListener("hashchange", showLinkedStep);
  showLinkedStep();
}

if (byId("trace")) startTraceViewer();
