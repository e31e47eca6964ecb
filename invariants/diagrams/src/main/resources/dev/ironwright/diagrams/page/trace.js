// Scrolls an element's pane, but not the page, until the element is visible.
function reveal(element, pane, margin) {
  const top = element.getBoundingClientRect().top - pane.getBoundingClientRect().top + pane.scrollTop;
  const least = top + element.offsetHeight + margin - pane.clientHeight;
  pane.scrollTop = Math.min(top - margin, Math.max(pane.scrollTop, least));
}

// Connects the viewer of a branch, until the signal is aborted.
function startTraceViewer(branch, signal) {
  const listen = (target, type, listener) => target.addEventListener(type, listener, {signal});
  const steps = all("#steps li"), codes = all("#step-code > div");
  const pane = byId("diagram"), band = byId("band"), diagram = pane.lastElementChild;
  band.style.minWidth = diagram.getAttribute("width") + "px";
  const overview = byId("overview"), rows = all("#overview .step");
  const slider = byId("strip").firstElementChild;
  const left = Number(slider.dataset.left), stateWidth = (slider.dataset.right - left) / steps.length;
  let here = 0;

  function show(step) {
    here = Math.max(0, Math.min(steps.length - 1, step));
    for (const list of [steps, rows, all("figure > svg"), all("figure > p")]) {
      list.forEach((each, i) => each.classList.toggle("here", i === here));
    }
    for (const list of [codes, all("#states section")]) {
      list.forEach((each, i) => each.hidden = i !== here);
    }
    all("#notes p").forEach(each => each.hidden = Number(each.dataset.state) !== here);
    if (codes[here]) fillExcerpts(codes[here]);
    byId("position").textContent = `State ${here + 1} of ${steps.length}`;
    byId("cursor").style.left = 100 * (left + (here + 0.5) * stateWidth) + "%";
    slider.ariaValueNow = here + 1;
    slider.ariaValueText = `State ${here + 1}: ${steps[here].innerText}`;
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
    history.replaceState(null, "", "#" + (here + 1) + (branch > 0 ? "," + branch : ""));
  }

  const keys = {ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, Home: -Infinity, End: Infinity};
  listen(window, "keydown", event => {
    const isInView = byId("trace").getBoundingClientRect().bottom > innerHeight / 2;
    if (isInView && event.target !== byId("branch") && event.key in keys && !event.ctrlKey && !event.altKey && !event.metaKey) {
      event.preventDefault();
      go(here + keys[event.key]);
    }
  });
  for (const list of [steps, rows]) {
    list.forEach((each, i) => listen(each, "click", () => go(i)));
  }
  all("#views button").forEach(each => listen(each, "click", () => {
    overview.hidden = each.id !== "show-overview";
    show(here);
  }));
  listen(byId("previous"), "click", () => go(here - 1));
  listen(byId("next"), "click", () => go(here + 1));
  listen(diagram, "click", event => {
    const y = event.clientY - diagram.getBoundingClientRect().top;
    const step = steps.findIndex(each => y < Number(each.dataset.top) + Number(each.dataset.height));
    go(step < 0 ? Infinity : step);
  });
  function goToPointer(event) {
    const box = slider.getBoundingClientRect();
    go(Math.floor(((event.clientX - box.left) / box.width - left) / stateWidth));
  }
  listen(slider, "pointerdown", event => {
    goToPointer(event);
    if (event.isTrusted) slider.setPointerCapture(event.pointerId);
  });
  listen(slider, "pointermove", event => event.buttons === 1 && goToPointer(event));
  return {show, go, position: () => here};
}

// Shows the state and the branch that the address names, as in #12 or #12,3.
function startBranches() {
  const parts = ["verdicts", "strip", "viewer"];
  const branches = [document, ...all("#trace > template").map(it => it.content)]
    .map(root => parts.map(id => root.getElementById(id)));
  let current = -1, viewer, listeners;

  function select(branch) {
    if (branch === current) return;
    current = branch;
    parts.forEach((id, i) => byId(id).replaceWith(branches[branch][i]));
    all("#controls p").forEach(each => each.hidden = branch > 0);
    if (byId("branch")) byId("branch").selectedIndex = branch;
    listeners?.abort();
    listeners = new AbortController();
    viewer = startTraceViewer(branch, listeners.signal);
  }

  function showLinkedState() {
    const [state, branch = 0] = location.hash.slice(1).split(",").map(it => parseInt(it));
    select(state && branches[branch] ? branch : Math.max(0, current));
    viewer.show(state ? state - 1 : viewer.position());
  }

  byId("branch")?.addEventListener("change", event => {
    const position = viewer.position();
    select(event.target.selectedIndex);
    viewer.go(position);
  });
  addEventListener("hashchange", showLinkedState);
  showLinkedState();
}

if (byId("trace")) startBranches();
