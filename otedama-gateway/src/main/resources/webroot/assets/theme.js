// Runs before the first paint, so that the wrong theme never flashes, and before any other file can fail to load.
(function () {
  let theme = null;
  try {
    theme = localStorage.getItem("theme");
  } catch (storageError) {
    // Without storage, the system theme applies.
  }
  if (theme === "dark" || theme === "light") {
    document.documentElement.dataset.theme = theme;
  }
  // Browsers do not retry a script or style sheet that a proxy rejected.
  addEventListener("error", (event) => {
    if (event.target.matches?.("script, link[rel=stylesheet]")) {
      setTimeout(() => location.reload(), 3000 + Math.random() * 7000);
    }
  }, true);
})();
