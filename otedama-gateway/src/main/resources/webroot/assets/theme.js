// Runs before the first paint, so that a remembered theme never flashes the other one; and before the files that may fail.
(function () {
  let theme = null;
  try {
    theme = localStorage.getItem("theme");
  } catch (blocked) {
    // storage may be forbidden: the system's theme it is
  }
  if (theme === "dark" || theme === "light") {
    document.documentElement.dataset.theme = theme;
  }
  // a browser does not ask again for a script or a style sheet that a proxy has refused
  addEventListener("error", (event) => {
    if (event.target.matches?.("script, link[rel=stylesheet]")) {
      setTimeout(() => location.reload(), 3000 + Math.random() * 7000);
    }
  }, true);
})();
