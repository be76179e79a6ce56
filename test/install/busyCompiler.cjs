// Loaded before a command. When the command ends, a compiler thread of V8 still has many functions to optimize.

// Node 20 does not know these options, and ignores them with a warning.
require('node:v8').setFlagsFromString('--invocation-count-for-maglev=20 --minimum-invocations-after-ic-update=20');

function makeFunctionsHot() {
  const body = 'value = library.test(value);'.repeat(2000);
  const functions = Array.from(
    { length: 30 },
    (_, index) => new Function('library', 'value', `${body} return ${index}`),
  );
  const library = { test: Number.isInteger };
  for (let call = 0; call < 40; call++) for (const each of functions) each(library, call);
}

// The command adds its own listener first.
process.nextTick(() => process.on('exit', makeFunctionsHot));

// As on a busy computer, the last turns of the event loop take long.
function takeSlowTurns(count) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  if (count > 1) setImmediate(takeSlowTurns, count - 1);
}
setImmediate(takeSlowTurns, 3);
