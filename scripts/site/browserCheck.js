// The first script of the page. It has old syntax, because it must also run in the browsers that it refuses.
try {
  // These features are the youngest that the program uses.
  [/(?:)/v, new DecompressionStream('gzip'), [].toSorted(), new Intl.Segmenter(), WebAssembly.Module, Worker];
} catch (_error) {
  document.getElementById('page').hidden = true;
  document.getElementById('old-browser').hidden = false;
}
